/** Computes how the timeline zooms, pans and follows the playhead. */
import { ZoomTransform } from 'd3';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { TimelineAxis } from '../../../session/facts/timeline/timelineData.ts';
import type { LaneLayout } from '../../viz/lanePainting.ts';

/** The timeline's zoom and pan, as a d3 transform. `applyX` converts a position on the axis to px, and `invertX` converts back. */
export type TimelineZoomTransform = ZoomTransform;

/** Creates a timeline view with a scale of `k` px per unit of the axis, and with position 0 at `x` px. */
export function createTimelineZoomTransform(k: number, x: number): TimelineZoomTransform {
  return new ZoomTransform(k, x, 0);
}

/** The range of the axis that each cluster's timeline is showing, so that an exported image can show the same range. */
export const visibleTimelineRanges = new WeakMap<ClusterHandle, readonly [from: number, to: number]>();

/** The playhead's position during playback, as a fraction of the timeline's width. */
const PLAYHEAD_FRACTION = 0.92;

/** Returns the minimum and maximum zoom, in px per unit of the axis. */
export function timelineZoomLimits(axis: TimelineAxis, layout: LaneLayout): [number, number] {
  const width = Math.max(1, layout.right - layout.left);
  return axis === 'time' ? [width / 300_000, 80] : [width / 6000, 90];
}

/**
 * Returns the default zoom for a playback speed, in px per unit of the axis. A time axis spans four election timeouts or four
 * real seconds of playback, whichever is longer, up to two virtual minutes.
 */
export function defaultTimelineScale(axis: TimelineAxis, layout: LaneLayout, speed: number, electionTimeoutMs: number): number {
  if (axis === 'events') return 22;
  const passing = Number.isFinite(speed) ? speed * 4000 : 20_000;
  const span = Math.min(120_000, Math.max(4 * electionTimeoutMs, passing));
  return Math.max(600, layout.right - layout.left) / span;
}

/**
 * Returns the timeline zoom at which a whole story (a narrated run) fits the width, or `baseScale` if the story is too long to be
 * readable that way. A short story is magnified at most eightfold, and not at all if the axis counts events instead of time.
 */
export function computeStoryFitZoom(axis: TimelineAxis, baseScale: number, layout: LaneLayout, end: number): number {
  const whole = (0.97 * (layout.right - layout.left)) / Math.max(1e-6, end);
  if (whole < baseScale / 16) return baseScale;
  return Math.min(axis === 'events' ? baseScale : 8 * baseScale, whole);
}

/** Pans the timeline so that the playback position `cursor` is at the given fraction of the timeline's width. */
export function panToCursor(
  view: TimelineZoomTransform,
  layout: LaneLayout,
  cursor: number,
  share = PLAYHEAD_FRACTION,
): TimelineZoomTransform {
  const px = layout.left + share * (layout.right - layout.left);
  return createTimelineZoomTransform(view.k, px - cursor * view.k);
}

/**
 * Returns the timeline's visible range for a newly opened run. The run's start is at the left edge, unless the view has to pan to
 * show the current playback position.
 */
export function initialTimelineViewport(k: number, layout: LaneLayout, start: number, cursor: number): TimelineZoomTransform {
  const atStart = createTimelineZoomTransform(k, layout.left - start * k);
  return followPlayhead(atStart, layout, cursor);
}

/** Pans the timeline, if necessary, so that the playhead is visible and no further right than `PLAYHEAD_FRACTION` of the width. */
export function followPlayhead(view: TimelineZoomTransform, layout: LaneLayout, cursor: number): TimelineZoomTransform {
  const px = view.applyX(cursor);
  const maxX = layout.left + PLAYHEAD_FRACTION * (layout.right - layout.left);
  return px > maxX || px < layout.left ? panToCursor(view, layout, cursor) : view;
}

/**
 * Adapts a view to a new width. The right edge stays fixed, because that is where new events appear. But a timeline that gets narrower
 * first gives up the space beyond a visible playhead.
 */
export function resizeTimelineViewport(
  view: TimelineZoomTransform,
  before: LaneLayout,
  layout: LaneLayout,
  cursor: number,
): TimelineZoomTransform {
  const growth = layout.right - before.right;
  const px = view.applyX(cursor);
  if (growth < 0 && px >= before.left && px <= before.right) return followPlayhead(view, layout, cursor);
  return createTimelineZoomTransform(view.k, view.x + growth);
}

/** Pans the timeline if the playback position has jumped out of sight, leaving some space beyond it in the direction of the jump. */
export function panCursorIntoView(view: TimelineZoomTransform, layout: LaneLayout, cursor: number): TimelineZoomTransform {
  const px = view.applyX(cursor);
  if (px > layout.right) return panToCursor(view, layout, cursor, 0.8);
  if (px < layout.left) return panToCursor(view, layout, cursor, 0.2);
  return view;
}

/** Limits panning, so that the end of the recorded run can't leave the view on the left and no blank space appears before its start. */
export function clampTimelineViewport(view: TimelineZoomTransform, layout: LaneLayout, knownEnd: number): TimelineZoomTransform {
  const width = layout.right - layout.left;
  const maxX = layout.left;
  const minX = layout.left + 0.08 * width - knownEnd * view.k;
  return createTimelineZoomTransform(view.k, Math.min(maxX, Math.max(Math.min(minX, maxX), view.x)));
}

/** Returns a view that shows everything from `start` to `end`, as far as the zoom limits allow. */
export function viewportForAxisRange(
  layout: LaneLayout,
  start: number,
  end: number,
  limits: readonly [number, number],
): TimelineZoomTransform {
  const width = 0.94 * (layout.right - layout.left);
  const k = Math.min(limits[1], Math.max(limits[0], width / Math.max(1e-6, end - start)));
  return createTimelineZoomTransform(k, layout.left - start * k + 0.02 * width);
}

/** Zooms a view by `factor` within the given limits, keeping the point at `px` fixed. */
export function zoomTimelineViewport(
  view: TimelineZoomTransform,
  factor: number,
  px: number,
  [low, high]: readonly [number, number],
): TimelineZoomTransform {
  const k = Math.min(high, Math.max(low, view.k * factor));
  return createTimelineZoomTransform(k, px - view.invertX(px) * k);
}
