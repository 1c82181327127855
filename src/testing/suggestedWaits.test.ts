// Tests the waits that the recorder suggests after trying seeds.

import { expect, test } from 'vitest';
import { minimalFailureReasonFormatter } from '../scenarios/decodedScenario.ts';
import { addWaits } from '../scenarios/recording/editSteps.ts';
import { sweepAndSuggestWaits } from '../scenarios/recording/suggestWaits.ts';
import { countFailedSeeds } from '../scenarios/seedSweep.ts';
import { sandboxJobsByName } from '../session/sandbox/jobTable.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';

const count = 12;
const elect = { until: { leader: { not: null } } };
const scenarioOf = (...steps: StepDocument[]): ScenarioDocument => ({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps });

function trySeeds(document: ScenarioDocument) {
  const job = sandboxJobsByName.seeds({ text: JSON.stringify(document), count }, () => 0, minimalFailureReasonFormatter);
  let failed = 0;
  let next = job.next();
  for (; next.done !== true; next = job.next()) if (next.value !== null) failed = countFailedSeeds(next.value);
  return { failed, waits: next.value };
}

test('waits are suggested for a heal in the middle of an election, and make all seeds pass', () => {
  const old = { who: 'old' };
  const document = scenarioOf(
    elect,
    { run: 100 },
    { let: { old: { who: 'leader' } } },
    { partition: [[old], 'rest'] },
    { propose: { to: old, set: ['x', 'apple'] } },
    { run: 150 },
    { heal: true },
    { expect: { requests: { last: { status: 'unknown' } } } },
  );
  expect(trySeeds(document).waits).toEqual({ index: 7, electionBefore: 6, changesAssertion: true, passed: count });
  expect(trySeeds(addWaits(document, 7)).waits).toMatchObject({ electionBefore: 6, changesAssertion: false });
  expect(trySeeds(addWaits(document, 7, 6))).toEqual({ failed: 0, waits: null });
});

test('one wait is suggested if it is enough', () => {
  const { waits } = trySeeds(scenarioOf({ crash: 'S1' }, { restart: 'S1' }, { run: 180 }, { expect: elect.until }));
  expect(waits).toEqual({ index: 3, electionBefore: undefined, changesAssertion: true, passed: count });
});

test('no wait is suggested if it doesn’t help', () => {
  const { failed, waits } = trySeeds(scenarioOf(elect, { expect: { leader: 'S2' } }));
  expect([failed > 0, waits]).toEqual([true, null]);
});

test('no wait is suggested that could hide a violation', () => {
  const document = scenarioOf({ expect: elect.until });
  const problems = [
    { problem: { kind: 'assertion', step: 1 }, firstSeed: 1, count: 5 },
    { problem: { kind: 'violation', property: 'Election Safety' }, firstSeed: 2, count: 1 },
  ] as const;
  const job = sweepAndSuggestWaits(document, function* (tried) {
    yield null;
    return { tried: count, hasAssertions: true, problems: tried === document ? problems : [] };
  });
  job.next();
  expect(job.next()).toEqual({ done: true, value: null });
});
