import { expect, test } from 'vitest';
import type { TrackedWrite } from '../../../session/contract/userActions.ts';
import type { Timeline } from '../../../session/facts/timeline/timelineData.ts';
import {
  axisToMiniTimelineX,
  deletedWriteMarks,
  layOutTermBands,
  miniTimelineRange,
  miniTimelineXToAxis,
  placeMarkLabels,
} from './miniTimelineLayout.ts';

const box = { left: 16, right: 374 };
const words = { term: (term: number) => `term ${term}`, noLeader: 'no leader' };
const timelineOf = (terms: Timeline['terms'], start = 0): Timeline => ({
  axis: 'time',
  lanes: ['S1'],
  segments: [[]],
  messages: [],
  status: [],
  elections: [],
  commits: [],
  milestones: [],
  flags: [],
  manualSteps: [],
  terms,
  start,
  lastEvent: 0,
  revision: 0,
});

test('converts between axis positions and pixels, clamping at both ends', () => {
  const span = [1000, 3000] as const;
  expect(axisToMiniTimelineX(box, span, 2000)).toBe(195);
  expect(miniTimelineXToAxis(box, span, 195)).toBe(2000);
  expect(miniTimelineXToAxis(box, span, -50)).toBe(1000);
  expect(miniTimelineXToAxis(box, span, 5000)).toBe(3000);
});

test('the mini timeline’s range is never empty', () => {
  expect(miniTimelineRange(timelineOf([]), 0, 0)).toEqual([0, 1]);
  expect(miniTimelineRange(timelineOf([], 500), 900, 700)).toEqual([500, 900]);
});

test('each term is a band up to the next; labels without room are left out', () => {
  const timeline = timelineOf([
    { at: 0, term: 0, hasLeader: false },
    { at: 50, term: 2, hasLeader: true },
    { at: 600, term: 3, hasLeader: true },
    { at: 605, term: 4, hasLeader: true },
    { at: 800, term: 5, hasLeader: true },
    { at: 860, term: 6, hasLeader: true },
  ]);
  const found = layOutTermBands(timeline, box, [0, 1000], words);
  expect(found.map(({ term, label }) => [term, label])).toEqual([
    [0, null],
    [2, 'term 2'],
    [3, null],
    [4, 'term 4'],
    [5, '5'],
    [6, 'term 6'],
  ]);
  expect(found[0]?.to).toBe(found[1]?.from);
  expect(found.at(-1)?.to).toBe(374);
});

test('the time from a leader’s crash to the next election’s end is one grey band', () => {
  const timeline = timelineOf([
    { at: 0, term: 0, hasLeader: false },
    { at: 250, term: 1, hasLeader: false },
    { at: 270, term: 1, hasLeader: true },
    { at: 500, term: 1, hasLeader: false },
    { at: 650, term: 2, hasLeader: false },
    { at: 750, term: 3, hasLeader: true },
  ]);
  expect(layOutTermBands(timeline, { left: 0, right: 1000 }, [0, 1000], words)).toEqual([
    { from: 0, to: 270, term: 0, label: null },
    { from: 270, to: 500, term: 1, label: 'term 1' },
    { from: 500, to: 750, term: 0, label: 'no leader' },
    { from: 750, to: 1000, term: 3, label: 'term 3' },
  ]);
});

test('a write is marked as deleted only when its last copy is gone', () => {
  const command = { set: ['x', 'pear'] } as const;
  const deletion = (event: number, time: number) => ({ event, time, node: 'S2', leader: 'S4', term: 2 });
  const write = (fate: TrackedWrite['fate'], deletions: TrackedWrite['deletions']): TrackedWrite => ({
    number: 1,
    request: 1,
    to: 'S2',
    command,
    reply: 'pending',
    entry: null,
    fate,
    settledAfter: null,
    holders: [],
    had: [],
    deletions,
  });
  const writes = [write('gone', [deletion(7, 1258), deletion(9, 1261)]), write('superseded', [deletion(7, 1258)]), write('gone', [])];
  expect(deletedWriteMarks(writes, 'time')).toEqual([{ at: 1261, command }]);
  expect(deletedWriteMarks(writes, 'events')).toEqual([{ at: 9, command }]);
});

test('a label moves or shrinks to avoid the next mark and the end of the bar', () => {
  const place = (...xs: number[]) =>
    placeMarkLabels(
      xs.map((x) => ({ x, labelWidth: 50, room: 50 })),
      500,
    ).map(({ labelX, room }) => [labelX, room]);
  expect(place(100)).toEqual([[110, 50]]);
  expect(place(490)).toEqual([[434, 50]]);
  expect(place(100, 140, 180)).toEqual([
    [44, 50],
    [150, 24],
    [190, 50],
  ]);
});
