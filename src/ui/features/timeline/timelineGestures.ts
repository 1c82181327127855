// Handles pointer and keyboard input on the timeline: zooming, panning, scrubbing, hovering and clicking.

import { type D3ZoomEvent, select, zoom, type ZoomBehavior } from 'd3';
import type { PageController } from '../../../session/contract/page.ts';
import { pointerPositionIn } from '../../state/highlights.ts';
import { dragThreshold } from '../../state/pointerDrag.ts';
import { layoutStore } from '../../state/layoutStore.ts';
import { stepBack, stepForward } from '../../state/stepping.ts';
import { wheelPanPx, wheelZoomFactor } from '../../state/wheel.ts';
import { type TimelineZoomTransform, createTimelineZoomTransform } from './timelineView.ts';

// The elements of the timeline that receive pointer input.

export interface TimelineGestureTargets {
  /** Receives wheel, drag, double-click, hover and click events. Covers the whole timeline. */
  readonly surface: HTMLElement;
  /** The axis with the playhead's handle, which receives scrubbing. */
  readonly axis: HTMLElement;
}

/** The callbacks through which the timeline's gestures read the current view and report the user's input. */
export interface TimelineGestureHandlers {
  view(): TimelineZoomTransform;
  limits(): readonly [number, number];
  /** Called when the user has zoomed or panned. `onBusy` reports the start and end of such a gesture. */
  onView(view: TimelineZoomTransform): void;
  onBusy(busy: boolean): void;
  onScrub(px: number): void;
  onScrubEnd(): void;
  onHover(point: { readonly x: number; readonly y: number } | null): void;
  onClick(x: number, y: number): void;
}

/** The handle returned by `attachTimelineGestures`, for keeping d3-zoom in step with the timeline and for removing the listeners. */
export interface TimelineGestures {
  /** Reports a change of the view that didn't come from a gesture, so that the next gesture starts from it. */
  syncView(view: TimelineZoomTransform): void;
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
  // The view stops at the ends of the run, but d3's transform doesn't.
  behaviour.on('end.sync', () => syncView(on.view()));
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
  surface.addEventListener(
    'pointerdown',
    (event) => {
      behaviour.clickDistance(dragThreshold(event));
      on.onHover(null);
    },
    options,
  );
  // d3 takes a finger anywhere on the screen for half of a pinch, and never sees it lift. Show it only those on the timeline.
  surface.addEventListener('touchstart', (event) => Object.defineProperty(event, 'touches', { value: event.targetTouches }), {
    ...options,
    capture: true,
    passive: true,
  });
  surface.addEventListener('pointerleave', () => on.onHover(null), options);
  surface.addEventListener(
    'click',
    (event) => {
      const { x, y } = pointerPositionIn(surface, event);
      on.onClick(x, y);
    },
    options,
  );
  ignoreVerticalSwipes(surface, options);
  attachScrubbing(axis, surface, on, options);

  function syncView(view: TimelineZoomTransform): void {
    // d3 stores its transform on the element, and starts the next gesture from it.
    const s = pageZoom();
    select(surface).property('__zoom', createTimelineZoomTransform(view.k * s, view.x * s));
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
  return zoom<HTMLElement, unknown>()
    .extent(() => [
      [0, 0],
      [surface.clientWidth * pageZoom(), surface.clientHeight * pageZoom()],
    ])
    // A touch screen can be plugged in after the page has loaded.
    .touchable(true)
    // Horizontal scrolling is handled by panByWheel, and the right button opens a context menu.
    .filter((event: Event) =>
      event instanceof WheelEvent ? wheelPanPx(event) === null : !(event instanceof MouseEvent && event.button !== 0),
    )
    .wheelDelta((event) => Math.log2(wheelZoomFactor(event)))
    .on('start', () => on.onBusy(true))
    .on('end', () => on.onBusy(false))
    .on('zoom', ({ transform, sourceEvent }: D3ZoomEvent<HTMLElement, unknown>) => {
      if (sourceEvent !== null) on.onView(createTimelineZoomTransform(transform.k / pageZoom(), transform.x / pageZoom()));
    });
}

function panByWheel(event: WheelEvent, on: TimelineGestureHandlers, syncView: (view: TimelineZoomTransform) => void): void {
  const by = wheelPanPx(event);
  // At a zoom limit, d3 leaves the event to the browser. A pinch would then zoom the whole page.
  if (by !== null || event.ctrlKey) event.preventDefault();
  if (by === null) return;
  const { k, x } = on.view();
  on.onView(createTimelineZoomTransform(k, x - by));
  syncView(on.view());
}

/** Hides a finger's moves from d3 until it goes sideways or pinches. d3 cancels every move, so the page around an embed couldn't scroll. */
function ignoreVerticalSwipes(surface: HTMLElement, { signal }: { signal: AbortSignal }): void {
  let start: Touch | undefined;
  const onStart = ({ targetTouches }: TouchEvent): void => {
    start = targetTouches.length === 1 ? targetTouches[0] : undefined;
  };
  const onMove = (event: TouchEvent): void => {
    const now = event.targetTouches[0];
    if (start === undefined || now === undefined) return;
    const needed = Math.max(dragThreshold({ pointerType: 'touch' }), Math.abs(now.screenY - start.screenY));
    if (Math.abs(now.screenX - start.screenX) >= needed) start = undefined;
    else event.stopImmediatePropagation();
  };
  surface.addEventListener('touchstart', onStart, { signal, capture: true, passive: true });
  surface.addEventListener('touchmove', onMove, { signal, capture: true, passive: true });
}

/** Adds the listeners for scrubbing. Written without d3-drag, which would have to be loaded just for this. */
function attachScrubbing(axis: HTMLElement, surface: HTMLElement, on: TimelineGestureHandlers, options: { signal: AbortSignal }): void {
  let held: number | null = null;
  axis.addEventListener(
    'pointerdown',
    (event) => {
      if (event.button !== 0 || held !== null) return;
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
  axis.addEventListener('lostpointercapture', end, options);
}

// The keys of the playhead's slider handle. They do the same as the page's global shortcuts.

const keyActions: Readonly<Record<string, (page: PageController) => void>> = {
  ArrowLeft: (page) => stepBack(page),
  ArrowDown: (page) => stepBack(page),
  ArrowRight: (page) => stepForward(page),
  ArrowUp: (page) => stepForward(page),
  Home: (page) => page.seekStart(),
  End: (page) => page.seekEnd(),
  ' ': (page) => page.toggle(),
};

/** Returns the playback action for a key pressed on the playhead's handle, or null if the key has none. */
export function playheadKeyAction(
  event: Pick<KeyboardEvent, 'key' | 'altKey' | 'ctrlKey' | 'metaKey'>,
): ((page: PageController) => void) | null {
  if (event.altKey || event.ctrlKey || event.metaKey) return null;
  return keyActions[event.key] ?? null;
}
