/** Runs generated Playwright tests, and compares their verdicts and traces with those of the scenarios that they were made from. */
import { readFileSync } from 'node:fs';
import { assertDefined } from '../src/base/assert.ts';
import { runToCompletion } from '../src/base/resumable.ts';
import type { RaftCluster } from '../src/cli/playwright/playwright.ts';
import { runFuzzer } from '../src/fuzzer/fuzzer.ts';
import { fuzzWords } from '../src/i18n/en/fuzzWords.ts';
import { englishScenarioReasonFormatter } from '../src/i18n/en/scenarioReasons.ts';
import { decodeScenario } from '../src/scenarios/decode/decode.ts';
import { runScenario } from '../src/scenarios/runner.ts';
import { counterexampleToPlaywrightTest } from '../src/session/driving/counterexampleExport.ts';
import { scenarioToPlaywrightTest } from '../src/session/driving/playwrightExport.ts';
import { createSameThreadSimulation } from '../src/session/engine/inlineWorld.ts';
import type { ExpectationDocument, ScenarioDocument, StepDocument } from '../src/trace/scenario.ts';
import { expect, test } from './support/cluster.ts';
import { runGeneratedTest } from './support/generatedTest.ts';

const old = { who: 'old' };
const leader = { who: 'leader' };
const apple = { command: { set: ['x', 'apple'] } };
const scenarioOf = (...steps: StepDocument[]): ScenarioDocument => ({
  version: 1,
  cluster: { nodes: ['S1', 'S2', 'S3'] },
  steps: [{ until: { leader: { not: null } } }, { let: { old: leader } }, ...steps],
});
const read = (path: string) => JSON.parse(readFileSync(`src/scenarios/${path}`, 'utf8')) as ScenarioDocument;

function outcomeOf(document: ScenarioDocument) {
  const scenario = decodeScenario(JSON.stringify(document));
  return runScenario(scenario, createSameThreadSimulation(scenario.setup), englishScenarioReasonFormatter);
}

async function expectSameRun(cluster: RaftCluster, document: ScenarioDocument): Promise<void> {
  const { ok, state } = outcomeOf(document);
  expect(ok).toBe(true);
  await runGeneratedTest(scenarioToPlaywrightTest(document, { hasRefusals: state.refusals.length > 0 }), cluster);
  await cluster.step({ expect: { traceHash: state.traceHash } });
}

async function expectBothToFail(cluster: RaftCluster, document: ScenarioDocument): Promise<void> {
  const source = scenarioToPlaywrightTest(document);
  expect(outcomeOf(document).ok, source).toBe(false);
  await expect(runGeneratedTest(source, cluster), source).rejects.toThrow(/expected|No node is up/i);
}

test.describe('a generated test', { tag: '@full' }, () => {
  test('loses the write to a partitioned leader, and fails without the heal', async ({ cluster }) => {
    const isGone = { everyNode: { log: { not: { contains: apple } } } };
    const steps: StepDocument[] = [{ partition: [[old], 'rest'] }, { propose: { to: old, set: ['x', 'apple'] } }, { run: 1000 }];
    const healed = scenarioOf(...steps, { heal: true }, { until: isGone }, { until: { agree: [] } }, { expect: isGone });
    await expectSameRun(cluster, healed);
    await expectSameRun(cluster, { ...healed, disk: { fsyncMs: [2, 6] } });
    await expectBothToFail(cluster, scenarioOf(...steps, { expect: isGone }));
    await expectBothToFail(cluster, scenarioOf(...steps, { until: isGone, within: 100 }));
    await expectBothToFail(cluster, scenarioOf({ repeat: 3, steps: [{ crash: 'S{i}' }] }, { expect: isGone }));
  });

  test('agrees with the scenario on each kind of assertion', async ({ cluster }) => {
    const steps: StepDocument[] = [
      { propose: { to: old, set: ['x', 'apple'], client: 'Ann', seq: 1 } },
      { until: { agree: [] } },
      { let: { down: { who: 'follower', nth: 2 } } },
      { crash: { who: 'down' } },
    ];
    const onOld = (fields: ExpectationDocument['everyNode']) => ({ node: { id: old, ...fields } });
    const onDown = (fields: ExpectationDocument['everyNode']) => ({ node: { id: { who: 'down' }, ...fields } });
    const pairs: [holds: ExpectationDocument, fails: ExpectationDocument][] = [
      [{ leader: old }, { leader: { not: leader } }],
      [{ leaders: { length: 1, contains: old } }, { leaders: { length: { atLeast: 2 } } }],
      [{ requests: { last: { status: 'ok' } } }, { requests: [{ status: 'pending' }] }],
      [{ agree: [] }, { agree: ['S1', 'S2', 'S3'] }],
      [onOld({ role: { oneOf: ['leader'] }, term: { atLeast: 1 } }), onOld({ term: { atMost: 0 } })],
      [onOld({ log: { contains: apple } }), onOld({ log: { not: { contains: apple } } })],
      [onOld({ log: [1, 1] }), onOld({ log: { not: [1, 1] } })],
      [onOld({ state: { x: 'apple', y: { absent: true } } }), onOld({ state: { x: { length: 5 } } })],
      [onOld({ state: { valueOf: { absent: true } } }), onOld({ state: { who: 'old' } })],
      [onDown({ up: false, role: 'follower', leader: null, commitIndex: 0, lastApplied: 0 }), onDown({ state: { x: 'apple' } })],
    ];
    await expectSameRun(cluster, scenarioOf(...steps, ...pairs.map(([holds]) => ({ expect: holds }))));
    for (const [, fails] of pairs) await expectBothToFail(cluster, scenarioOf(...steps, { expect: fails }));
  });

  test('handles loops, special characters and reserved names, and continues after a refused step', async ({ cluster }) => {
    const value = '`${i}` ${x} \\ "it\'s"';
    const write: StepDocument[] = [{ propose: { to: leader, set: ['k{i}', value] }, note: 'two\nlines' }, { run: 100 }];
    const stored = { everyNode: { state: { 'k{i}': value } } };
    const round: StepDocument[] = [
      { let: { new: { who: 'follower' }, '1 b': 'S{i}', old: leader } },
      { repeat: 2, steps: [...write, { until: stored }, { expect: { ...stored, leader: old } }] },
      { expect: { node: { id: { who: '1 b' }, up: true } } },
    ];
    await expectSameRun(cluster, scenarioOf({ repeat: 2, steps: round }, { crash: { who: 'new' } }, { expect: { leader: old } }));
    await expectSameRun(cluster, scenarioOf({ crash: old }, { crash: old }));
  });

  test('passes on an expected violation, and fails without it', async ({ cluster }) => {
    for (const file of ['05-votes-blindly', '19-no-deduplication']) {
      const story = read(`zoo/${file}.json`);
      const violated = [...new Set(outcomeOf(story).state.violations.map(({ property }) => property))];
      const steps = [...(story.steps ?? []).filter((step) => !('expect' in step)), { expect: { violated } }];
      await expectSameRun(cluster, { ...story, steps });
      await expectBothToFail(cluster, scenarioOf({ expect: { violated } }));
    }
  });

  for (const [bug, error] of Object.entries({ 'votes-blindly': /^Leader Completeness/, 'drops-stale-pre-votes': /expected/i })) {
    test(`made from a counterexample fails with ${bug}, and passes without it`, async ({ cluster }) => {
      const { counterexample } = runToCompletion(runFuzzer({ bugs: [bug] }, 1, { events: 200_000, polish: 0 }));
      const found = assertDefined(counterexample, 'a counterexample');
      const source = counterexampleToPlaywrightTest(found, fuzzWords.exported(found));
      await expect(runGeneratedTest(source, cluster), source).rejects.toThrow(error);
      await runGeneratedTest(source.replace(`['${bug}']`, '[]'), cluster);
    });
  }

  test('gives nodes their own settings', async ({ cluster }) => {
    const steps: StepDocument[] = [
      { addNode: { id: 'S4', options: { keepEntries: 5 } } },
      { slow: { node: old, applyMs: [5, 10] } },
      { crash: old },
      { restart: { node: old, options: { preVote: true } } },
      { until: { agree: [] } },
      { read: { to: { who: 'follower' }, key: 'x', mode: 'follower' } },
      { until: { requests: { last: { status: 'ok' } } } },
    ];
    await expectSameRun(cluster, scenarioOf(...steps));
  });

  test('reproduces scenarios with disk faults', async ({ cluster }) => {
    for (const name of ['replace-node', 'restore-backup-stale', 'full-disk-deleted', 'lost-quorum']) {
      await expectSameRun(cluster, read(`library/${name}.json`));
    }
  });

  test('reproduces library stories', async ({ cluster }) => {
    for (const name of ['figure-8-overwritten', 'snapshot-by-hand', 'joint-consensus', 'lease-read', 'refused']) {
      await expectSameRun(cluster, read(`library/${name}.json`));
    }
  });
});
