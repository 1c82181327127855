/**
 * Whatever the page answers is so. Every question about every node, entry and message is asked at many moments, and each
 * claim of the answer is held against the simulation itself: what it says of now against the nodes, what it says will or
 * can’t be against the rest of the run, what would happen against a copy in which it does.
 *
 * The full tier has runs in which every question comes up, and the quick tier some of them.
 */
import { expect, it } from 'vitest';
import { fullOnly, sampleOf, sweep } from '../../sweep.ts';
import { kindsOfAnswers } from './held.ts';
import { type HowOften, Asked, untrueIn } from './hold.ts';
import { fuzzedRun, libraryRuns } from './runs.ts';

const often: HowOften = { asked: 17, foreseen: 120 };
const asked = new Asked();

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
];

const random = [...[2, 3, 4].map((seed) => fuzzedRun(seed)), ...infected.map((bug, i) => fuzzedRun(i + 1, [bug]))];
const runs = [...libraryRuns(sampleOf(stories, 3)), ...sweep([], random)];

it.each(runs.map(({ name, make }) => [name, make] as const))(
  '%s',
  (_name, make) => {
    expect(untrueIn(make(), often, asked)).toEqual([]);
  },
  600_000,
);

fullOnly(it)('has asked everything that can be asked', () => {
  expect([...asked.kinds.keys()].sort()).toEqual([...kindsOfAnswers].sort());
});
