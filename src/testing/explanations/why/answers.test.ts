/**
 * Checks that the page's "Why?" explanations are true. At many moments it requests every explanation for every node, entry and
 * message, and verifies each claim against the simulation: claims about the present against the nodes, predictions against the
 * rest of the run, and what-if claims against a copy in which the action is taken.
 *
 * The full tier's runs cover every kind of explanation; the quick tier uses some of those runs.
 */
import { expect, it } from 'vitest';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../../sweep.ts';
import { playAnyControls } from '../narration/anyControl.testkit.ts';
import { explanationKinds } from './checkExplanation.ts';
import { type EventsBetweenExplanationChecks, ExplanationCoverage, findFalseClaimsInRun } from './checkRun.ts';
import { fuzzedRun, libraryScenarioRuns } from './runs.ts';

const often: EventsBetweenExplanationChecks = { nodesAndEntries: 17, dryRuns: 120 };
const asked = new ExplanationCoverage();

/** One bug each. */
const infected = ['returns-with-empty-disk', 'commits-old-term'];

const stories = [
  'old-leader-returns',
  'paused-leader',
  'figure-8-overwritten',
  'transfer',
  'snapshot-chunks',
  'joint-consensus',
  'change-before-own-commit',
  'promoted-learner-votes',
  'removed-node-ignored',
  'replace-node',
  'lost-quorum',
  'lost-quorum-split',
  'full-disk',
];

const fullTierRuns = [
  ...libraryScenarioRuns(['replace-node-wiped', 'restore-backup', 'restore-backup-stale', 'full-disk-deleted']),
  ...[1, 2, 5, 12, 14, 16, 20, 22, 32, 43, 56, 59, 71].map((seed) => fuzzedRun(seed, [], 'operations')),
  ...[4, 8, 10, 45, 57, 60, 79].map((seed) => fuzzedRun(seed, [], 'operations', true)),
  ...[2, 3, 4].map((seed) => fuzzedRun(seed)),
  ...infected.map((bug, i) => fuzzedRun(i + 1, [bug])),
];
const runs = [...libraryScenarioRuns(sampleForTestTier(stories, 3)), ...chooseByTestTier([], fullTierRuns)];

it.each(runs.map(({ name, make }) => [name, make] as const))(
  'the "Why?" explanations are true in %s',
  (_name, make) => {
    expect(findFalseClaimsInRun(make(), often, asked)).toEqual([]);
  },
  600_000,
);

onlyInFullTier(it)('the runs cover every kind of explanation', () => {
  expect([...asked.kinds.keys()].sort()).toEqual([...explanationKinds].sort());
});

it.each([
  ['total loss under a leader', 14],
  ...chooseByTestTier<[string, number][]>(
    [],
    [
      ['total loss without a leader', 27],
      ['total loss and a crash', 36],
      ['a request that is lost with a frozen voter’s inbox', 72],
      ['a candidate that stops on a full disk', 5],
      ['a removed node and a stale leader', 6],
      ['a slow disk behind a one-way cut', 73],
    ],
  ),
])('the "Why?" explanations are true in free play with %s', async (_name, seed) => {
  expect(await falseClaimsInFreePlay(seed, 'settings')).toEqual([]);
});

it.each([
  ['a new voter that is about to count', 1138],
  ['committed voters that no running node knows', 1016],
  ['a message in the inbox of a node that crashes', 1248],
])('the "Why?" explanations are true with stalls and %s', async (_name, seed) => {
  expect(await falseClaimsInFreePlay(seed, 'stalls')).toEqual([]);
});

// In run 101, a vote request that still waits for a disk write will make the leader step down.
it.each([101, ...chooseByTestTier([], [1, 2, 3, 4])])(
  'the "Why?" explanations are true in run %i with total loss on single links',
  async (seed) => {
    expect(await falseClaimsInFreePlay(seed, 'links')).toEqual([]);
  },
);

onlyInFullTier(it)('an entry is known to be doomed after the other nodes have compacted its index', async () => {
  expect(await falseClaimsInFreePlay(2292, 'stalls')).toEqual([]);
});

async function falseClaimsInFreePlay(...play: Parameters<typeof playAnyControls>): Promise<string[]> {
  const { simulation } = await playAnyControls(...play);
  const run = { setup: simulation.setup, commands: simulation.toRun().commands, events: simulation.eventCount };
  return findFalseClaimsInRun(run, { nodesAndEntries: 7, dryRuns: 60 }, new ExplanationCoverage());
}
