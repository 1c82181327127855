import { describe, expect, it } from 'vitest';
import { type Box, boxesOverlap } from '../geometry.ts';
import { pointOnTrack, messageTrackBetween } from '../messageTracks.ts';
import { chooseMessageLabelSides, resolveMessageLabelOverlaps, messageLabelOffset, type LabelledMessage } from './messageSides.ts';
import { type LabelCandidate, type LabelObstacles, solveLabelPlacement } from './labelSolver.ts';
import { truncateMiddleToWidth, estimateTextWidth } from './textWidth.ts';

const spot = (left: number, top: number, dislike = 0): LabelCandidate => ({
  penalty: dislike,
  box: { left, top, right: left + 40, bottom: top + 10 },
});
const ground: LabelObstacles = { stage: { left: 0, top: 0, right: 200, bottom: 100 }, taken: [], lines: [] };

describe('solveLabelPlacement', () => {
  it('gives each label its preferred position if that is free', () => {
    expect(
      solveLabelPlacement(
        [
          [spot(10, 10), spot(10, 50, 5)],
          [spot(100, 10), spot(100, 50, 5)],
        ],
        ground,
      ),
    ).toEqual([spot(10, 10), spot(100, 10)]);
  });

  it('moves one of two colliding labels, avoiding obstacles and staying on the stage', () => {
    const labels = [
      [spot(10, 10), spot(10, 40, 5)],
      [spot(20, 10), spot(20, 70, 5), spot(190, 10, 1)],
    ];
    const settled = solveLabelPlacement(labels, { ...ground, taken: [spot(10, 40).box] });
    expect(settled).toEqual([spot(10, 10), spot(20, 70, 5)]);
  });

  it('accepts a small penalty to keep a label off a line', () => {
    const line = { a: { x: 0, y: 15 }, b: { x: 200, y: 15 } };
    expect(solveLabelPlacement([[spot(10, 10), spot(10, 30, 10)]], { ...ground, lines: [line] })).toEqual([spot(10, 30, 10)]);
  });
});

describe('message labels', () => {
  const track = messageTrackBetween({ x: 0, y: 100 }, { x: 300, y: 100 }, 20);
  const refusal = (id: number): LabelledMessage => ({ id, track, sentAt: 0, deliverAt: 10, outward: 1, wide: 60, lines: 2 });
  const boxOf = (side: 1 | -1) => {
    const { x, y } = messageLabelOffset(track, side, 2);
    const at = pointOnTrack(track, 0.5);
    return { left: at.x + x - 30, top: at.y + y - 11, right: at.x + x + 30, bottom: at.y + y + 18 };
  };

  it('go on opposite sides when two messages travel together', () => {
    const sides = chooseMessageLabelSides([refusal(2), refusal(1)], [], new Map());
    expect([sides.get(1), sides.get(2)]).toEqual([1, -1]);
    expect(boxesOverlap(boxOf(1), boxOf(-1))).toBe(false);
  });

  it('keep their side when another message disappears', () => {
    const sides = chooseMessageLabelSides([refusal(1), refusal(2)], [], new Map());
    expect(chooseMessageLabelSides([refusal(2)], [], sides).get(2)).toBe(-1);
  });

  it('are left out where they would overlap, except for that of the selected message', () => {
    const messages = [refusal(1), refusal(2), refusal(3), { ...refusal(4), fixedProgress: 0.9 }];
    const sides = chooseMessageLabelSides(messages, [], new Map());
    const shown = (selected: number | null) => [
      ...resolveMessageLabelOverlaps(messages, sides, { now: 5, selected, symbols: [], taken: [], outside: [] }).keys(),
    ];
    expect(shown(null)).toEqual([1, 2, 4]);
    expect(shown(3)).toEqual([3, 1, 4]);
  });

  it('avoid another message’s symbol while paused, but not their own', () => {
    const own = pointOnTrack(track, 0.5);
    const paused = { now: 5, selected: null, symbols: [own, { x: own.x, y: own.y + 30 }], taken: [], outside: [] };
    const side = (changes: object) => resolveMessageLabelOverlaps([refusal(1)], new Map(), { ...paused, ...changes }).get(1);
    expect([side({ symbols: [own] }), side({}), side({ taken: [boxOf(-1)] }), side({ taken: [boxOf(-1)], selected: 1 })]).toEqual([
      1,
      -1,
      undefined,
      1,
    ]);
  });

  it('move away from the diagram’s edge while paused, or are left out', () => {
    const paused = { now: 5, selected: null, symbols: [], outside: [boxOf(1)] };
    const side = (taken: readonly Box[]) => resolveMessageLabelOverlaps([refusal(1)], new Map(), { ...paused, taken }).get(1);
    expect([side([]), side([boxOf(-1)])]).toEqual([-1, undefined]);
  });

  it('use the inner side if the outer side is occupied', () => {
    expect(chooseMessageLabelSides([refusal(1)], [{ left: 0, top: 110, right: 300, bottom: 160 }], new Map()).get(1)).toBe(-1);
  });
});

it('a long name is truncated in the middle to fit, and a short one is unchanged', () => {
  const type = { size: 15, strong: true };
  expect(truncateMiddleToWidth('S1', 30, type)).toBe('S1');
  const short = truncateMiddleToWidth('warehouse-eu-west-12', 100, type);
  expect(short).toMatch(/^wareh?.*….*-12$/);
  expect(estimateTextWidth(short, type)).toBeLessThanOrEqual(100);
});
