import { describe, expect, it } from 'vitest';
import { makeEntries, makeNodeFrame } from '../../../session/facts/frame.testkit.ts';
import {
  logColumnRangeOf,
  chooseCellWidth,
  visibleLogColumns,
  columnX,
  scrollLeftFollowingCommit,
  logIndexAtX,
  xAfterColumn,
  scrollLeftForCell,
  matrixSizesFor,
  hasRoomForWords,
  rowTop,
} from './geometry.ts';

const sizes = matrixSizesFor(5, 41, 'tall');
const axis = { base: 12, last: 20, hasSnapshot: true };
const long = { base: 0, last: 10_001, hasSnapshot: false };

describe('cells', () => {
  it('get narrower in steps as the number of columns grows', () => {
    const widths = Array.from({ length: 12 }, (_, i) => chooseCellWidth(600, i + 1, false));
    expect(widths).toEqual([96, 96, 96, 96, 96, 66, 66, 50, 50, 41, 41, 41]);
    expect(chooseCellWidth(290, 9, true)).toBe(38);
  });

  it('shrink to one digit for the twelve entries of Figure 7, but not for a term with two', () => {
    expect([chooseCellWidth(411, 13, false, 8), chooseCellWidth(411, 13, false, 10), chooseCellWidth(500, 13, false, 8)]).toEqual([
      22, 27, 27,
    ]);
  });
});

describe('the axis', () => {
  it('begins after what every node has compacted and ends with the next free slot', () => {
    const compacted = makeNodeFrame('S1', { snapshotIndex: 12, entries: makeEntries([1, 1], 12) });
    const older = makeNodeFrame('S2', { snapshotIndex: 4, entries: makeEntries([1], 4) });
    expect(logColumnRangeOf([compacted, older])).toEqual({ base: 4, last: 15, hasSnapshot: true });
    expect(logColumnRangeOf([makeNodeFrame('S1')])).toEqual({ base: 0, last: 1, hasSnapshot: false });
  });

  it('puts the first column after the snapshot slot, and at the left end without one', () => {
    expect(columnX(axis, sizes, 13)).toBe(sizes.snapshot);
    expect(columnX(axis, sizes, 14) - columnX(axis, sizes, 13)).toBe(44);
    expect(columnX(long, sizes, 1)).toBeLessThan(5);
  });

  it('maps an x position back to its log index', () => {
    for (const index of [13, 17, 20]) {
      expect(logIndexAtX(axis, sizes, columnX(axis, sizes, index))).toBe(index);
      expect(logIndexAtX(axis, sizes, columnX(axis, sizes, index) + 43)).toBe(index);
    }
    expect(logIndexAtX(axis, sizes, sizes.snapshot - 1)).toBeNull();
    expect(logIndexAtX(axis, sizes, columnX(axis, sizes, 21))).toBeNull();
  });

  it('draws the commit line between two cells, and at the left end when nothing is committed', () => {
    const x = xAfterColumn(axis, sizes, 18);
    expect(x).toBeGreaterThan(columnX(axis, sizes, 18) + sizes.cell);
    expect(x).toBeLessThan(columnX(axis, sizes, 19));
    expect(xAfterColumn(long, sizes, 0)).toBeGreaterThanOrEqual(0);
    expect(xAfterColumn(long, sizes, 0)).toBeLessThan(columnX(long, sizes, 1) - 1.5);
  });
});

describe('the rendered columns', () => {
  it('cover the view and little more, wherever a long log is scrolled', () => {
    for (const scrollLeft of [0, 1, 43, 44, 4_321, 219_999, 439_000]) {
      const { first, last, firstVisible } = visibleLogColumns(long, sizes, scrollLeft, 430);
      expect(columnX(long, sizes, first)).toBeLessThanOrEqual(Math.max(scrollLeft, columnX(long, sizes, 1)));
      expect(columnX(long, sizes, last + 1)).toBeGreaterThanOrEqual(Math.min(scrollLeft + 430, columnX(long, sizes, long.last + 1)));
      expect(last - first).toBeLessThan(35);
      expect(Math.abs(columnX(long, sizes, firstVisible) - scrollLeft)).toBeLessThanOrEqual(22);
    }
  });

  it('stay within the log', () => {
    expect(visibleLogColumns(axis, sizes, 0, 2_000)).toMatchObject({ first: 13, last: 20 });
  });

  it('change seldom while scrolling', () => {
    const seen = new Set<number>();
    for (let x = 10_000; x < 10_000 + 44 * 40; x += 1) seen.add(visibleLogColumns(long, sizes, x, 430).first);
    expect(seen.size).toBeLessThanOrEqual(12);
  });
});

describe('following the commit line', () => {
  it('scrolls to the end if the log ends shortly after the commit line', () => {
    expect(scrollLeftFollowingCommit(1_000, 1_100, 400)).toBe(700);
  });

  it('keeps the line in the middle when much lies beyond it', () => {
    expect(scrollLeftFollowingCommit(1_000, 50_000, 400)).toBe(800);
  });

  it('does not scroll what fits', () => {
    expect(scrollLeftFollowingCommit(100, 300, 400)).toBe(0);
    expect(scrollLeftFollowingCommit(300, 430, 400)).toBe(0);
  });

  it('scrolls a little to show the end of a note', () => {
    expect(scrollLeftFollowingCommit(300, 430, 400, true)).toBe(30);
  });
});

describe('revealing a cell', () => {
  it('scrolls only when it is out of view', () => {
    expect(scrollLeftForCell(long, sizes, 50, 44 * 45, 440)).toBe(44 * 45);
    expect(scrollLeftForCell(long, sizes, 50, 44 * 60, 440)).toBe(columnX(long, sizes, 49));
    expect(scrollLeftForCell(long, sizes, 100, 0, 440)).toBe(columnX(long, sizes, 102) - 440);
    expect(scrollLeftForCell(long, sizes, 1, 500, 440)).toBe(0);
  });
});

it('spells out "entry" and "term" only in wide cells', () => {
  expect([50, 66, 96].map((cell) => hasRoomForWords(cell))).toEqual([false, true, true]);
  expect([66, 96].map((cell) => hasRoomForWords(cell, true))).toEqual([false, true]);
});

it('moves a row down by the extra heights of the rows above it', () => {
  expect([0, 1, 2].map((row) => rowTop(sizes, [0, 26, 26], row) - rowTop(sizes, [], row))).toEqual([0, 0, 26]);
});
