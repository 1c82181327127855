/** Tests the suggested time range of a clip, and the positions of its frames. */
import { expect, it } from 'vitest';
import type { SavedRun } from '../../../../session/contract/engineProtocol.ts';
import { threeNodeSetup } from '../../../../session/engine/page.testkit.ts';
import {
  clipFramePositions,
  type ClipPlan,
  findClipPlanProblem,
  findInvalidClipEdges,
  secondsWithinGifTarget,
  suggestClipPlan,
} from './clipPlan.ts';

function freePlay(commandTimes: number[], endTime: number, playhead = endTime): SavedRun {
  const commands = commandTimes.map((time) => ({ time, afterEvents: 0, command: { type: 'crash', node: 'S1' } as const }));
  const branch = { id: 0, partedAt: 0, partedAfter: 0, endTime, endEvents: 0, begunBy: null, commands };
  return { setup: threeNodeSetup, title: null, story: null, branches: [branch], branch: 0, time: playhead, events: 0 };
}

const tenSeconds: ClipPlan = { axis: 'time', from: 100, to: 600, speed: 1 / 20, end: 9000 };

it.each([
  ['the first election of a new run', freePlay([], 0), 0, 500],
  ['what a command will lead to', freePlay([2000], 2000), 1950, 2450],
  ['the latest commands, without an old one', freePlay([300, 5000, 5400], 60_000), 4950, 5850],
  ['the command before the playhead', freePlay([300, 5000], 60_000, 400), 250, 750],
])('suggests %s', (_, run, from, to) => {
  expect(suggestClipPlan(run, 1 / 20, [])).toMatchObject({ from, to });
  for (const speed of [1 / 1000, 1, 100, Infinity]) expect(findClipPlanProblem(suggestClipPlan(run, speed, []))).toBeNull();
});

it.each([
  ['includes a late election', 1300, 1500],
  ['leaves out an election that would make it too long', 5000, 1220],
])('the suggestion %s', (_, electedAt, to) => {
  const terms = [240, 1000, electedAt].map((at, i) => ({ at, term: i + 1, hasLeader: i !== 1 }));
  expect(suggestClipPlan(freePlay([770], 6000), 1 / 20, terms)).toMatchObject({ from: 720, to });
});

it('has frames from the first moment to the last', () => {
  const positions = clipFramePositions(tenSeconds, 20);
  expect([new Set(positions).size, positions[0], positions.at(-1)]).toEqual([200, 100, 600]);
});

it('says how much of a large GIF would be under 3 MB', () => {
  expect([2_999_999, 3e6, 3.7e6, 90e6].map((bytes) => secondsWithinGifTarget(tenSeconds, bytes))).toEqual([null, 9, 8, 1]);
});

it('shows each event equally long in a run without a clock', () => {
  expect(clipFramePositions({ axis: 'events', from: 4, to: 6, speed: 1 / 10, end: 9 }, 10)).toEqual([4, 4, 4, 5, 5, 5, 6, 6, 6]);
});

it.each([
  [{ from: NaN }, 'range'],
  [{ from: -1 }, 'range'],
  [{ from: 600 }, 'range'],
  [{ to: 9001 }, 'range'],
  [{ to: 6100 }, null],
  [{ to: 6150 }, 'tooLong'],
  [{ end: 0 }, 'empty'],
])('%o has the problem %s', (change, problem) => {
  expect(findClipPlanProblem({ ...tenSeconds, ...change })).toBe(problem);
});

it.each([
  [{}, []],
  [{ from: -1 }, ['from']],
  [{ from: 9001 }, ['from']],
  [{ to: NaN }, ['to']],
  [{ from: tenSeconds.to }, ['from', 'to']],
])('%o makes the ends %o invalid', (change, edges) => {
  expect(findInvalidClipEdges({ ...tenSeconds, ...change })).toEqual(edges);
});
