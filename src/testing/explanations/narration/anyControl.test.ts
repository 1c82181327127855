import { expect, it } from 'vitest';
import { chooseByTestTier } from '../../sweep.ts';
import { playAnyControls } from './anyControl.testkit.ts';
import { bugZoo } from '../../../bugs/zoo.ts';

const seeds = Array.from({ length: chooseByTestTier(1, 60) }, (_, i) => i + 1);

// In run 78, a node that is being removed campaigns. In run 260, a removed node times out first.
it.each([78, 260, ...seeds])('the narration of run %i is true', async (seed) => {
  expect((await playAnyControls(seed, 'faults')).untrue).toEqual([]);
});

// In run 652, a leader commits a write, compacts it and steps down in one event.
it.each([652, ...seeds])('the narration of run %i is true with other options, networks, disks and clocks', async (seed) => {
  expect((await playAnyControls(seed, 'settings')).untrue).toEqual([]);
});

// In run 1253, a stalled node has saved a write and its deletion, and has been told of neither.
// In runs 1212 and 3020, the only node that knows the committed voters is down.
it.each([1212, 1253, 3020, ...seeds.slice(0, 20)])('the narration of run %i is true while nodes wait for slow disks', async (seed) => {
  expect((await playAnyControls(seed, 'stalls')).untrue).toEqual([]);
});

it.each(seeds.slice(0, 20))('the narration of run %i is true while single links lose every message', async (seed) => {
  expect((await playAnyControls(seed, 'links')).untrue).toEqual([]);
});

// The checks count majorities as Raft does, whereas with `half-is-enough` the narration follows the bug.
const bugs = bugZoo.filter(({ name }) => name !== 'half-is-enough');

it.each(chooseByTestTier(bugs.slice(0, 1), bugs))('the narration is true with the bug $name', async ({ name, number }) => {
  expect((await playAnyControls(number, 'settings', [name])).untrue).toEqual([]);
});
