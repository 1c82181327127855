import { describe, expect, it, test } from 'vitest';
import type { CommandMark } from '../../../session/facts/timeline/timelineData.ts';
import { layoutLanes } from '../../viz/lanePainting.ts';
import { truncateCommandFlagLabel, placeCommandFlags } from '../../viz/commandFlags.ts';
import {
  clampTimelineViewport,
  viewportForAxisRange,
  followPlayhead,
  initialTimelineViewport,
  panCursorIntoView,
  resizeTimelineViewport,
  timelineZoomLimits,
  defaultTimelineScale,
  createTimelineZoomTransform,
  zoomTimelineViewport,
} from './timelineView.ts';

const flag = (at: number): CommandMark => ({
  at,
  command: { type: 'heal', links: null },
  toLeader: false,
  link: null,
  refused: false,
  event: at,
});
const place = (flags: CommandMark[], k = 1) =>
  placeCommandFlags(
    flags,
    k,
    2,
    () => 'ten chars!',
    (label) => label.length * 6,
  );

test('labels go to the first free row', () => {
  expect(place([flag(0), flag(40), flag(80), flag(125)]).map(({ row }) => row)).toEqual([0, 1, 0, 1]);
});

test('no label covers the next flag of its row', () => {
  const many = Array.from({ length: 40 }, (_, i) => flag(i * 17));
  // Also with flags at nearly the same position, whose count is part of the label.
  for (const [flags, row] of [many, many.flatMap(({ at }) => [flag(at * 4), flag(at * 4 + 1), flag(at * 4 + 2)])].flatMap(
    (each) =>
      [
        [each, 0],
        [each, 1],
      ] as const,
  )) {
    const placed = place(flags);
    const inRow = placed.filter((each) => each.row === row);
    inRow.forEach((each, i) => {
      const next = inRow[i + 1];
      if (next !== undefined)
        expect(
          each.flag.at + 10 + (truncateCommandFlagLabel(each) === each.label ? each.label.length * 6 : Math.max(0, each.room)),
        ).toBeLessThanOrEqual(next.flag.at);
    });
  }
});

test('overlapping flags are merged with a count, and a truncated label ends in an ellipsis', () => {
  const placed = place([flag(0), flag(1), flag(2), flag(3)]);
  expect(placed.map(({ more }) => more).reduce((a, b) => a + b)).toBe(2);
  expect(placed.map(truncateCommandFlagLabel).filter((label) => label.includes('+')).length).toBeGreaterThan(0);
  const [cut] = place([flag(0), flag(30), flag(50)]);
  expect(cut && truncateCommandFlagLabel(cut)).toBe('ten…');
});

test('a label that doesn’t fit falls back to its short form', () => {
  const labelOf = (_: CommandMark, isShort: boolean) => (isShort ? 'heal' : 'heal the network');
  const placed = placeCommandFlags([flag(0), flag(50)], 1, 1, labelOf, (label) => label.length * 6);
  expect(placed.map(truncateCommandFlagLabel)).toEqual(['heal', 'heal the network']);
});

test('zooming in gives labels their room', () => {
  const flags = [flag(0), flag(10), flag(20)];
  expect(place(flags, 1).every((each) => each.room >= each.labelWidth)).toBe(false);
  expect(place(flags, 20).every((each) => each.room >= each.labelWidth)).toBe(true);
});

const layout = layoutLanes(1440, 185, 5);
const playhead = layout.left + 0.92 * (layout.right - layout.left);

describe('following the playhead', () => {
  it('scrolls only once the playhead nears the right edge', () => {
    const view = initialTimelineViewport(1, layout, 0, 0);
    expect(followPlayhead(view, layout, 500)).toBe(view);
    expect(followPlayhead(view, layout, 5000).applyX(5000)).toBeCloseTo(playhead);
  });

  it('pans the playhead back into view after a jump', () => {
    const view = initialTimelineViewport(1, layout, 0, 0);
    expect(panCursorIntoView(view, layout, 9000).applyX(9000)).toBeLessThan(layout.right);
    expect(panCursorIntoView(initialTimelineViewport(1, layout, 0, 9000), layout, 10).applyX(10)).toBeGreaterThan(layout.left);
    expect(panCursorIntoView(view, layout, 100)).toBe(view);
  });
});

describe('resizing', () => {
  const narrow = layoutLanes(800, 185, 5);
  const view = initialTimelineViewport(1, layout, 0, 0);

  it('keeps the start and the playhead in view while both fit', () => {
    expect(resizeTimelineViewport(view, layout, narrow, 300)).toEqual(view);
  });

  it('scrolls to keep the playhead in view', () => {
    expect(resizeTimelineViewport(view, layout, narrow, 1000)).toEqual(initialTimelineViewport(1, narrow, 0, 1000));
  });

  it('keeps the right edge fixed if the timeline grows or the playhead is elsewhere', () => {
    expect(resizeTimelineViewport(view, narrow, layout, 300).invertX(layout.right)).toBe(view.invertX(narrow.right));
    expect(resizeTimelineViewport(view, layout, narrow, 9000).invertX(narrow.right)).toBe(view.invertX(layout.right));
  });
});

describe('zoom', () => {
  it('keeps the point under the pointer fixed, and respects the zoom limits', () => {
    const view = createTimelineZoomTransform(0.5, 30);
    const limits = timelineZoomLimits('time', layout);
    const near = zoomTimelineViewport(view, 3, 700, limits);
    expect(near.invertX(700)).toBeCloseTo(view.invertX(700));
    expect(zoomTimelineViewport(view, 1e9, 700, limits).k).toBe(limits[1]);
    expect(zoomTimelineViewport(view, 1e-9, 700, limits).k).toBe(limits[0]);
  });

  it('can fit a whole run, and can’t pan it out of view', () => {
    const limits = timelineZoomLimits('time', layout);
    const all = viewportForAxisRange(layout, 0, 40_000, limits);
    expect(all.applyX(0)).toBeGreaterThanOrEqual(layout.left);
    expect(all.applyX(40_000)).toBeLessThanOrEqual(layout.right);
    expect(clampTimelineViewport(createTimelineZoomTransform(1, -1e9), layout, 1000).applyX(1000)).toBeGreaterThan(layout.left);
    expect(clampTimelineViewport(createTimelineZoomTransform(1, 1e9), layout, 1000).applyX(0)).toBeLessThan(layout.right);
  });

  it('defaults to a wider time range at higher playback speeds', () => {
    const slow = defaultTimelineScale('time', layout, 1 / 20, 300);
    expect((layout.right - layout.left) / slow).toBeCloseTo(1200);
    expect(defaultTimelineScale('time', layout, 10, 300)).toBeLessThan(slow);
    expect(defaultTimelineScale('time', layout, Infinity, 300)).toBeGreaterThan(0);
  });
});

describe('the layout', () => {
  it('has room for nine lanes where five fit, and keeps them apart from flags and axis', () => {
    for (const [height, count] of [
      [185, 5],
      [185, 9],
      [141, 9],
      [111, 5],
      [600, 3],
    ] as const) {
      const { lanes, lanesTop, lanesBottom, axis, pitch } = layoutLanes(1440, height, count);
      expect(lanes[0]).toBeGreaterThan(lanesTop);
      expect(lanes.at(-1)).toBeLessThan(lanesBottom);
      expect(axis + 8).toBeLessThanOrEqual(height);
      expect(pitch).toBeGreaterThan(8);
    }
  });
});
