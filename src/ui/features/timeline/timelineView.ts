/** Which stretch of the axis is in view: `applyX` gives the px of a place on it, `invertX` the place. These are the moves that the timeline makes by itself. */
import { ZoomTransform } from 'd3';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { TimelineAxis } from '../../../session/facts/timeline/timeline.ts';
import type { Layout } from '../../viz/laneLayout.ts';

export type TimelineView = ZoomTransform;

export function viewAt(k: number, x: number): TimelineView {
  return new ZoomTransform(k, x, 0);
}

/** From where to where the page shows each cluster's axis, so that a picture can show the same. */
export const spansInView = new WeakMap<Cluster, readonly [from: number, to: number]>();

/** Where the playhead stands while time runs, as a share of the width. */
const PLAYHEAD = 0.92;

/** Smallest and largest px per unit of the axis. */
export function scaleLimits(axis: TimelineAxis, layout: Layout): [number, number] {
  const width = Math.max(1, layout.right - layout.left);
  return axis === 'time' ? [width / 300_000, 80] : [width / 6000, 90];
}

/**
 * A scale that suits the speed: some election timeouts across the picture, and
 * at high speeds no less than what passes in four seconds.
 */
export function usualScale(axis: TimelineAxis, layout: Layout, speed: number, electionTimeoutMs: number): number {
  if (axis === 'events') return 22;
  const passing = Number.isFinite(speed) ? speed * 4000 : 20_000;
  const span = Math.min(120_000, Math.max(4 * electionTimeoutMs, passing));
  return Math.max(600, layout.right - layout.left) / span;
}

/** The scale at which a story ends at the right, unless it is too long to be read like that. Events never stand wider than usual. */
export function storyScale(axis: TimelineAxis, usual: number, layout: Layout, end: number): number {
  const whole = (0.97 * (layout.right - layout.left)) / Math.max(1e-6, end);
  if (whole < usual / 16) return usual;
  return Math.min(axis === 'events' ? usual : 8 * usual, whole);
}

/** With `cursor` at a share of the width. */
export function placed(view: TimelineView, layout: Layout, cursor: number, share = PLAYHEAD): TimelineView {
  const px = layout.left + share * (layout.right - layout.left);
  return viewAt(view.k, px - cursor * view.k);
}

/** The view of a run that has just been opened: its beginning at the left, or the cursor in sight. */
export function opened(k: number, layout: Layout, start: number, cursor: number): TimelineView {
  const atStart = viewAt(k, layout.left - start * k);
  return follow(atStart, layout, cursor);
}

/** Slides on so that the playhead goes no further than its place. */
export function follow(view: TimelineView, layout: Layout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  const most = layout.left + PLAYHEAD * (layout.right - layout.left);
  return px > most || px < layout.left ? placed(view, layout, cursor) : view;
}

/** Brings a cursor that has jumped out of sight back, with more of what lies ahead of the jump in view. */
export function reveal(view: TimelineView, layout: Layout, cursor: number): TimelineView {
  const px = view.applyX(cursor);
  if (px > layout.right) return placed(view, layout, cursor, 0.8);
  if (px < layout.left) return placed(view, layout, cursor, 0.2);
  return view;
}

/** Keeps the known run in reach: its end not left of the picture, and nothing blank before its beginning. */
export function bounded(view: TimelineView, layout: Layout, knownEnd: number): TimelineView {
  const width = layout.right - layout.left;
  const most = layout.left;
  const least = layout.left + 0.08 * width - knownEnd * view.k;
  return viewAt(view.k, Math.min(most, Math.max(Math.min(least, most), view.x)));
}

/** Everything from `start` to `end` in view. */
export function fitted(layout: Layout, start: number, end: number, limits: readonly [number, number]): TimelineView {
  const width = 0.94 * (layout.right - layout.left);
  const k = Math.min(limits[1], Math.max(limits[0], width / Math.max(1e-6, end - start)));
  return viewAt(k, layout.left - start * k + 0.02 * width);
}

/** Zoomed by `factor` around a px. */
export function zoomed(view: TimelineView, factor: number, px: number, [low, high]: readonly [number, number]): TimelineView {
  const k = Math.min(high, Math.max(low, view.k * factor));
  return viewAt(k, px - view.invertX(px) * k);
}
