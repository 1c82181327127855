import { describe, expect, it } from 'vitest';
import { type RuleId } from '../raft/ruleBook.ts';
import { createInlineWorld } from '../session/engine/inlineWorld.ts';
import { fires } from '../trace/reasonRanks.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { library } from '../scenarios/library.ts';
import { ruleRuns, type RuleRun } from '../scenarios/ruleRuns.ts';
import { runScenario } from '../scenarios/runner.ts';
import { kindsOnly } from '../scenarios/decodedScenario.ts';
import { zooScenarios } from '../scenarios/scenarioZoo.ts';

function textOf(run: RuleRun): string {
  const found = 'bug' in run ? zooScenarios.find(({ id }) => id === run.bug) : library.find(({ id }) => id === run.scenario);
  return found?.text ?? '';
}

describe('the run that is named for a rule', () => {
  it.each(Object.entries(ruleRuns) as [RuleId, RuleRun][])('shows %s at work', (rule, run) => {
    const scenario = decodeScenario(textOf(run));
    let seen = false;
    const world = createInlineWorld(scenario.setup, { listener: (event) => void (seen ||= fires(event, rule)) });
    runScenario(scenario, world, kindsOnly);
    expect(seen).toBe(true);
  });
});
