/**
 * Converts each known bug's run to a schedule. Both the full schedule and the part that causally leads to the violation must
 * reproduce it, and both must be clean under the paper's rules.
 */
import { describe, expect, it } from 'vitest';
import { bugZoo } from '../../bugs/zoo.ts';
import { compareReplayWithOriginal } from '../../cli/fuzz/schedules.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenario } from '../../scenarios/runner.ts';
import { buildCausalSchedule, type ScenarioEnvironmentFactory } from '../../scenarios/schedule/schedule.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { sampleForTestTier } from '../sweep.ts';

const makeWorld: ScenarioEnvironmentFactory = (setup, commands) => createSameThreadSimulation(setup, { commands });

function violated(document: ScenarioDocument, bugs: readonly string[]): string[] {
  const scenario = decodeScenario(JSON.stringify({ ...document, cluster: { ...document.cluster, bugs } }));
  return runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter).state.violations.map(
    ({ property }) => property,
  );
}

function played(text: string) {
  const scenario = decodeScenario(text);
  const world = createSameThreadSimulation(scenario.setup);
  const { run, state } = runScenario(scenario, world, englishScenarioReasonFormatter);
  return { run, state, events: world.simulation.eventCount };
}

const zoo = sampleForTestTier(
  bugZoo.map((bug, i) => [bug.name, bug, knownBugScenarios[i]?.text ?? ''] as const),
  4,
);

it.each(zoo)('the schedule of %s reproduces its run', (_name, _bug, text) => {
  const { run, events } = played(text);
  expect(compareReplayWithOriginal(run, events).differences).toEqual([]);
});

// Liveness bugs are excluded: they depend on timing, and a schedule dictates which node campaigns when.
describe.each(zoo.filter(([, { breaks }]) => breaks !== 'Liveness'))('the schedule of %s', (name, bug, text) => {
  const { run, state, events } = played(text);

  it(`violates ${bug.breaks} with the bug, and nothing without it`, () => {
    const { document } = compareReplayWithOriginal(run, events).schedule;
    expect(violated(document, [name])).toEqual(state.violations.map(({ property }) => property));
    expect(violated(document, [])).toEqual([]);
  });

  it('still reproduces the violation when cut to its causes', () => {
    const found = state.violations.find(({ property }) => property === bug.breaks);
    const { document } = buildCausalSchedule({ run, title: null, endEvents: events }, found?.event ?? 0, makeWorld);
    expect(violated(document, [name])).toContain(bug.breaks);
    expect(violated(document, [])).toEqual([]);
    expect(document.steps?.length).toBeLessThanOrEqual(events);
  });
});
