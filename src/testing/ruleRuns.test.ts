import { describe, expect, it } from 'vitest';
import { type RuleId } from '../raft/ruleDescriptions.ts';
import { createSameThreadSimulation } from '../session/engine/inlineWorld.ts';
import { didRuleAffectEvent } from '../trace/ruleFirings.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { libraryScenarios } from '../scenarios/library.ts';
import { exampleScenariosByRule, type RuleExampleScenarioRef } from '../scenarios/ruleExamples.ts';
import { runScenario } from '../scenarios/runner.ts';
import { minimalFailureReasonFormatter } from '../scenarios/decodedScenario.ts';
import { knownBugScenarios } from '../scenarios/scenarioZoo.ts';

function textOf(run: RuleExampleScenarioRef): string {
  const found = 'bug' in run ? knownBugScenarios.find(({ id }) => id === run.bug) : libraryScenarios.find(({ id }) => id === run.scenario);
  return found?.text ?? '';
}

describe('a rule’s example scenario', () => {
  it.each(Object.entries(exampleScenariosByRule) as [RuleId, RuleExampleScenarioRef][])('exercises %s', (rule, run) => {
    const scenario = decodeScenario(textOf(run));
    let seen = false;
    const world = createSameThreadSimulation(scenario.setup, { listener: (event) => void (seen ||= didRuleAffectEvent(event, rule)) });
    runScenario(scenario, world, minimalFailureReasonFormatter);
    expect(seen).toBe(true);
  });
});
