import { describe, expect, it } from 'vitest';
import type { NodeRoleSegment, Timeline } from '../../../session/facts/timeline/timelineData.ts';
import { pxToAxis, axisToPx, findLeaderPeriods, timelineRowBounds, visibleTimeSpan, axisTicks } from './compareLayout.ts';

const leads = (lane: number, term: number, from: number, to: number | null): NodeRoleSegment => ({
  lane,
  role: 'leader',
  term,
  paused: false,
  from,
  to,
  old: false,
});
const timeline = (...all: NodeRoleSegment[]): Timeline =>
  ({ lanes: ['S1', 'S2', 'S3'], segments: [0, 1, 2].map((lane) => all.filter((each) => each.lane === lane)) }) as unknown as Timeline;

describe('the comparison’s timeline', () => {
  it('shows a short run whole, and a long one around its cursor', () => {
    expect(visibleTimeSpan(0, 800, 100, 3000)).toEqual([0, 800]);
    expect(visibleTimeSpan(0, 10_000, 0, 3000)).toEqual([0, 3000]);
    expect(visibleTimeSpan(0, 10_000, 10_000, 3000)).toEqual([7000, 10_000]);
    const [from, to] = visibleTimeSpan(0, 10_000, 5000, 3000);
    expect(to - from).toBe(3000);
    expect(from < 5000 && 5000 < to).toBe(true);
  });

  it('maps axis positions to pixels and back', () => {
    const [box] = timelineRowBounds(900, 186, 120);
    expect(axisToPx(box, [0, 100], 0)).toBe(120);
    expect(pxToAxis(box, [0, 100], axisToPx(box, [0, 100], 37))).toBeCloseTo(37, 9);
  });

  it('has room for two rows that don’t touch', () => {
    const [a, b] = timelineRowBounds(900, 186, 120);
    expect(b.top).toBeGreaterThan(a.bottom);
    expect(b.bottom).toBeLessThan(186);
  });

  it('ends an old leader’s reign where the next one’s begins', () => {
    const found = findLeaderPeriods(timeline(leads(0, 1, 100, null), leads(2, 2, 400, null)), 900);
    expect(found.map(({ name, from, to }) => [name, from, to])).toEqual([
      ['S1', 100, 400],
      ['S3', 400, 900],
    ]);
  });

  it('leaves a gap while nobody leads', () => {
    const found = findLeaderPeriods(timeline(leads(0, 1, 100, 300), leads(1, 2, 500, null)), 900);
    expect(found.map(({ from, to }) => [from, to])).toEqual([
      [100, 300],
      [500, 900],
    ]);
  });

  it('keeps one leader period across a pause and a partition', () => {
    const parts = [leads(0, 1, 100, 200), { ...leads(0, 1, 200, 300), paused: true }, { ...leads(0, 1, 300, null), old: true }];
    expect(findLeaderPeriods(timeline(...parts), 900)).toEqual([{ name: 'S1', term: 1, from: 100, to: 900 }]);
  });

  it('puts round numbers on the axis', () => {
    const [box] = timelineRowBounds(900, 186, 120);
    expect(axisTicks(box, [130, 930], 80)).toEqual([200, 300, 400, 500, 600, 700, 800, 900]);
  });
});
