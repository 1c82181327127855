// Handles pointer and keyboard input on the timeline: zooming, panning, scrubbing, hovering and clicking. Also finds what lies
// under the pointer.

import { type D3ZoomEvent, select, zoom, type ZoomBehavior } from 'd3';
import type { Page } from '../../../session/contract/page.ts';
import type { TimelineHoverTarget } from '../../../session/facts/timeline/timelineDescriptions.ts';
import type { TimelineMessage } from '../../../session/facts/timeline/timelineData.ts';
import { pointerPositionIn } from '../../state/highlights.ts';
import { layoutStore } from '../../state/layoutStore.ts';
import { stepBack, stepForward } from '../../state/stepping.ts';
import { ELECTION_MARK_OFFSET } from '../../viz/lanePainting.ts';
import { commitBoxHalfWidth, formatCommitRange, milestoneOffset, MANUAL_TICK_HEIGHT } from './paintMarks.ts';
import { isMessageVisible, messageStrokeOf } from './paintTimeline.ts';
import { FLAG_LABEL_GAP, laneY, type TimelineScene, type TimelineView, createTimelineView, violationPosition } from './timelineScene.ts';

// The elements of the timeline that receive pointer input.

export interface TimelineGestureTargets {
  /** Receives wheel, drag, double-click, hover and click events. Covers the whole timeline. */
  readonly surface: HTMLElement;
  /** The axis with the playhead's handle, which receives scrubbing. */
  readonly axis: HTMLElement;
}

/** The callbacks through which the timeline's gestures read the current view and report the user's input. */
export interface TimelineGestureHandlers {
  view(): TimelineView;
  limits(): readonly [number, number];
  /** Called when the user has zoomed or panned. `onBusy` reports the start and end of such a gesture. */
  onView(view: TimelineView): void;
  onBusy(busy: boolean): void;
  onScrub(px: number): void;
  onScrubEnd(): void;
  onHover(point: { readonly x: number; readonly y: number } | null): void;
  onClick(x: number, y: number): void;
}

/** The handle returned by `attachTimelineGestures`, for keeping d3-zoom in step with the timeline and for removing the listeners. */
export interface TimelineGestures {
  /** Reports a change of the view that didn't come from a gesture, so that the next gesture starts from it. */
  syncView(view: TimelineView): void;
  /** Reads the zoom limits again and applies them. */
  applyLimits(): void;
  destroy(): void;
}

/**
 * Adds the listeners for zooming, panning, scrubbing, hovering and clicking to the timeline's elements. d3-zoom recognises the
 * zoom and pan gestures.
 */
export function attachTimelineGestures({ surface, axis }: TimelineGestureTargets, on: TimelineGestureHandlers): TimelineGestures {
  const stop = new AbortController();
  const behaviour = createZoomBehavior(surface, on);
  select(surface).call(behaviour);
  const options = { signal: stop.signal };
  surface.addEventListener('wheel', (event) => panByWheel(event, on, syncView), { ...options, passive: false });
  surface.addEventListener(
    'pointermove',
    (event) => {
      if (event.pointerType === 'mouse' && event.buttons === 0) on.onHover(pointerPositionIn(surface, event));
    },
    options,
  );
  surface.addEventListener('pointerdown', () => on.onHover(null), options);
  surface.addEventListener('pointerleave', () => on.onHover(null), options);
  surface.addEventListener(
    'click',
    (event) => {
      const { x, y } = pointerPositionIn(surface, event);
      on.onClick(x, y);
    },
    options,
  );
  attachScrubbing(axis, surface, on, options);

  function syncView(view: TimelineView): void {
    // d3 stores its transform on the element, and starts the next gesture from it.
    const s = pageZoom();
    select(surface).property('__zoom', createTimelineView(view.k * s, view.x * s));
  }
  return {
    syncView,
    applyLimits: () => {
      const [low, high] = on.limits();
      behaviour.scaleExtent([low * pageZoom(), high * pageZoom()]);
    },
    destroy: () => {
      stop.abort();
      select(surface).on('.zoom', null);
    },
  };
}

/** Returns the page's zoom factor. d3 measures pointers in window px, which differ from the page's px when larger text is switched on. */
const pageZoom = (): number => layoutStore.getState().scale;

function createZoomBehavior(surface: HTMLElement, on: TimelineGestureHandlers): ZoomBehavior<HTMLElement, unknown> {
  return (
    zoom<HTMLElement, unknown>()
      .extent(() => [
        [0, 0],
        [surface.clientWidth * pageZoom(), surface.clientHeight * pageZoom()],
      ])
      .clickDistance(4)
      // Horizontal scrolling is handled by panByWheel, and the right button opens a context menu.
      .filter((event: Event) => !isSideways(event) && !(event instanceof MouseEvent && event.button !== 0))
      .on('start', () => on.onBusy(true))
      .on('end', () => on.onBusy(false))
      .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
        if (sourceEvent !== null) on.onView(createTimelineView(transform.k / pageZoom(), transform.x / pageZoom()));
      })
  );
}

function isSideways(event: Event): boolean {
  return event instanceof WheelEvent && (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY));
}

function panByWheel(event: WheelEvent, on: TimelineGestureHandlers, syncView: (view: TimelineView) => void): void {
  if (!isSideways(event)) return;
  event.preventDefault();
  const by = Math.abs(event.deltaX) > Math.abs(event.deltaY) ? event.deltaX : event.deltaY;
  const { k, x } = on.view();
  on.onView(createTimelineView(k, x - by));
  syncView(on.view());
}

/** Adds the listeners for scrubbing. Written without d3-drag, which would have to be loaded just for this. */
function attachScrubbing(axis: HTMLElement, surface: HTMLElement, on: TimelineGestureHandlers, options: { signal: AbortSignal }): void {
  let held: number | null = null;
  axis.addEventListener(
    'pointerdown',
    (event) => {
      if (event.button !== 0) return;
      held = event.pointerId;
      axis.setPointerCapture(held);
      on.onHover(null);
      on.onScrub(pointerPositionIn(surface, event).x);
    },
    options,
  );
  axis.addEventListener(
    'pointermove',
    (event) => {
      if (event.pointerId === held) on.onScrub(pointerPositionIn(surface, event).x);
    },
    options,
  );
  const end = (event: PointerEvent): void => {
    if (event.pointerId !== held) return;
    held = null;
    on.onScrubEnd();
  };
  axis.addEventListener('pointerup', end, options);
  axis.addEventListener('pointercancel', end, options);
}

// The hit radius of a mark, in px.

const MARK_HIT_RADIUS = 6;
/** Within this many px of a lane's centre, the lane takes priority over a message that ends there. */
const LANE_HIT_RADIUS = 4;
const LINE_HIT_RADIUS = 4;

/**
 * Returns the topmost item of the timeline at a point, or null if there is none. The point is in px from the timeline's top left
 * corner.
 */
export function hitTest(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  const { layout } = scene;
  if (x < layout.left - MARK_HIT_RADIUS || x > layout.width || y > layout.lanesBottom) return null;
  const chapter = hitChapter(scene, x, y);
  if (chapter !== null) return chapter;
  if (y < layout.lanesTop) return hitFlag(scene, x, y) ?? hitManualStep(scene, x, y);
  return (
    hitPath(scene, x, y) ??
    hitMark(scene, x, y) ??
    hitViolation(scene, x) ??
    hitLane(scene, x, y, LANE_HIT_RADIUS) ??
    hitMessage(scene, x, y) ??
    hitLane(scene, x, y, layout.pitch / 2)
  );
}

function hitChapter({ layout, chapters }: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  if (layout.chapters === null || Math.abs(y - layout.chapters) > 11) return null;
  const placed = chapters.find((each) => x >= each.x && x < each.to);
  return placed === undefined ? null : { kind: 'chapter', chapter: placed.chapter };
}

function hitFlag(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  for (const { flag, row, room } of scene.flags) {
    const px = scene.view.applyX(flag.at);
    const to = px + Math.max(8, FLAG_LABEL_GAP + room);
    const middle = scene.layout.flagRows[row] ?? 9;
    if (x >= px - 4 && x <= to + 2 && Math.abs(y - middle) <= 8) return { kind: 'event', event: flag.event };
  }
  return null;
}

function hitManualStep(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  if (y < scene.layout.lanesTop - 2 * MANUAL_TICK_HEIGHT) return null;
  const near = scene.timeline.manualSteps.find(({ at }) => Math.abs(scene.view.applyX(at) - x) <= 3);
  return near === undefined ? null : { kind: 'event', event: near.event };
}

function hitPath(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  const point = scene.path.points.find(
    ({ at, lane, event }) => event !== null && Math.hypot(scene.view.applyX(at) - x, laneY(scene, lane) - y) <= MARK_HIT_RADIUS,
  );
  return point === undefined || point.event === null ? null : { kind: 'event', event: point.event };
}

function hitMark(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  const { commits, elections, milestones, status } = scene.timeline;
  const near = (at: number, lane: number, up: number, reach: number): boolean =>
    Math.abs(scene.view.applyX(at) - x) <= reach && Math.abs(laneY(scene, lane) - up - y) <= MARK_HIT_RADIUS;
  const commit = commits.findLast(({ at, lane, from, to }) => near(at, lane, 0, commitBoxHalfWidth(formatCommitRange(from, to)) + 1));
  const election = elections.findLast(({ at, lane }) => near(at, lane, ELECTION_MARK_OFFSET, MARK_HIT_RADIUS));
  const change = status.findLast(({ at, lane }) => near(at, lane, 0, MARK_HIT_RADIUS));
  const milestone = milestones.findLast(({ at, lane, kind }) => near(at, lane, milestoneOffset(kind), MARK_HIT_RADIUS));
  const found = change ?? election ?? milestone ?? commit;
  return found === undefined ? null : { kind: 'event', event: found.event };
}

function hitViolation(scene: TimelineScene, x: number): TimelineHoverTarget | null {
  const violation = [...scene.violations, ...scene.violationsAhead].find(
    (each) => Math.abs(scene.view.applyX(violationPosition(scene, each)) - x) <= 4,
  );
  return violation === undefined ? null : { kind: 'violation', violation };
}

function hitMessage(scene: TimelineScene, x: number, y: number): TimelineHoverTarget | null {
  let best: TimelineMessage | null = null;
  let minDistance = LINE_HIT_RADIUS;
  const from = scene.view.invertX(x - LINE_HIT_RADIUS);
  for (const message of scene.timeline.messages) {
    if ((message.to !== null && message.to < from) || scene.view.applyX(message.from) > x + LINE_HIT_RADIUS) continue;
    if (!isMessageVisible(message, scene.filter)) continue;
    const line = messageStrokeOf(scene, message);
    if (line === null) continue;
    const distance = distanceToSegment(x, y, line.x0, line.y0, line.x1, line.y1);
    if (distance > minDistance) continue;
    minDistance = distance;
    best = message;
  }
  return best === null ? null : { kind: 'message', message: best };
}

/** Returns the distance from the point (x, y) to the line segment from (x0, y0) to (x1, y1). */
export function distanceToSegment(x: number, y: number, x0: number, y0: number, x1: number, y1: number): number {
  const dx = x1 - x0;
  const dy = y1 - y0;
  const length = dx * dx + dy * dy;
  const along = length === 0 ? 0 : Math.min(1, Math.max(0, ((x - x0) * dx + (y - y0) * dy) / length));
  return Math.hypot(x - x0 - along * dx, y - y0 - along * dy);
}

function hitLane(scene: TimelineScene, x: number, y: number, reach: number): TimelineHoverTarget | null {
  const lane = scene.layout.lanes.findIndex((middle) => Math.abs(middle - y) <= reach);
  if (lane < 0) return null;
  const at = scene.view.invertX(x);
  if (at < scene.timeline.start || at > scene.lanesEnd) return null;
  const segments = scene.timeline.segments[lane] ?? [];
  const segment = segments.findLast((each) => each.from <= at && at < (each.to ?? scene.lanesEnd)) ?? null;
  return { kind: 'lane', lane, segment };
}

// The keys of the playhead's slider handle. They do the same as the page's global shortcuts.

const keyActions: Readonly<Record<string, (page: Page) => void>> = {
  ArrowLeft: (page) => stepBack(page),
  ArrowDown: (page) => stepBack(page),
  ArrowRight: (page) => stepForward(page),
  ArrowUp: (page) => stepForward(page),
  Home: (page) => page.seekStart(),
  End: (page) => page.seekEnd(),
  ' ': (page) => page.toggle(),
};

/** Returns the playback action for a key pressed on the playhead's handle, or null if the key has none. */
export function playheadKeyAction(event: Pick<KeyboardEvent, 'key' | 'altKey' | 'ctrlKey' | 'metaKey'>): ((page: Page) => void) | null {
  if (event.altKey || event.ctrlKey || event.metaKey) return null;
  return keyActions[event.key] ?? null;
}
