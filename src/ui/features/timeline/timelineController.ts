/**
 * Runs the timeline's canvas outside React: tracks the visible range, follows the playhead, repaints on changes, and turns
 * gestures into seeks and selections.
 *
 * Most changes only schedule a repaint, so the canvas is painted once per animation frame. The scale is chosen to suit the
 * playback speed until the user zooms. During playback the view slides to keep the playhead visible; that stops if the user pans
 * the playhead out of view, and resumes the next time that playback starts. While the user scrubs, the playhead is drawn at the
 * pointer, because the simulation worker answers each seek a little later.
 */
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import { timelineTooltipFacts, type TimelineTooltipFacts } from '../../../session/facts/timeline/timelineDescriptions.ts';
import { animationFrameLoop, oncePerFrame } from '../../../session/page/animationFrameLoop.ts';
import { FRAME_INTERVAL_MS } from '../../../session/page/framePacing.ts';
import type { PageController } from '../../../session/contract/page.ts';
import {
  timelineAxisOf,
  cursorAxisPosition,
  getSimulationEndPosition,
  eventAxisPosition,
} from '../../../session/facts/timeline/timelineData.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { goToStoryMoment } from '../../state/storyNavigation.ts';
import { type TimelineMarkKind, setVisibleMarkKinds, timelineStore } from '../../state/timelineStore.ts';
import { onCanvasInvalidated, resizeCanvas } from '../../state/canvas.ts';
import { type CanvasPalette, readCanvasPalette } from '../../viz/canvasPalette.ts';
import { type LaneLayout, playheadLabelXRange } from '../../viz/lanePainting.ts';
import { attachTimelineGestures, playheadKeyAction, type TimelineGestures } from './timelineGestures.ts';
import { hitTestTimeline } from './hitTest.ts';
import { paintTimeline, playheadPositionAndLabel } from './paintTimeline.ts';
import { TimelineSceneBuilder, type TimelineScene } from './timelineScene.ts';
import {
  clampTimelineViewport,
  viewportForAxisRange,
  followPlayhead,
  resizeTimelineViewport,
  initialTimelineViewport,
  panToCursor,
  panCursorIntoView,
  timelineZoomLimits,
  visibleTimelineRanges,
  computeStoryFitZoom,
  type TimelineZoomTransform,
  defaultTimelineScale,
  createTimelineZoomTransform,
  zoomTimelineViewport,
} from './timelineView.ts';

/** The DOM elements that `TimelineController` draws on and listens to. */
export interface TimelineElements {
  /** The container of all the other elements. */
  readonly picture: HTMLElement;
  readonly canvas: HTMLCanvasElement;
  readonly surface: HTMLElement;
  readonly axis: HTMLElement;
  readonly handle: HTMLElement;
  readonly tip: HTMLElement;
}

/** Paints one cluster's timeline and handles zooming, panning, scrubbing and clicks on it. Call `destroy` to remove its listeners. */
export class TimelineController {
  readonly #page: PageController;
  readonly #cluster: ClusterHandle;
  readonly #words: CoreUiWords;
  readonly #el: TimelineElements;
  readonly #scenes: TimelineSceneBuilder;
  readonly #gestures: TimelineGestures;
  readonly #stop = new AbortController();
  readonly #unsubscribers: (() => void)[] = [];
  readonly #draw = oncePerFrame<null>(animationFrameLoop, 'paint', () => this.#drawNow());
  readonly #seek = oncePerFrame<number>(animationFrameLoop, 'move', (at) => this.#goTo(at));
  readonly #widths = new Map<string, number>();
  #layout: LaneLayout;
  #palette: CanvasPalette;
  #view: TimelineZoomTransform | null = null;
  #scene: TimelineScene | null = null;
  /** Identifies the run being shown. When it changes, the view is reset. */
  #openedRun: unknown = null;
  #following = true;
  #userScale = false;
  #inGesture = false;
  /** The pointer's position on the axis while the user scrubs, otherwise null. The engine reaches it a little later. */
  #scrubPosition: number | null = null;
  #lastCursor = NaN;
  #viewStyle = '';

  constructor(page: PageController, cluster: ClusterHandle, words: CoreUiWords, el: TimelineElements, layout: LaneLayout) {
    this.#page = page;
    this.#cluster = cluster;
    this.#words = words;
    this.#el = el;
    this.#layout = layout;
    this.#palette = readCanvasPalette(el.canvas);
    this.#scenes = new TimelineSceneBuilder(cluster, words.timeline);
    this.#gestures = attachTimelineGestures(el, {
      view: () => this.#view ?? createTimelineZoomTransform(1, 0),
      limits: () => this.#limits(),
      onView: (view) => this.#userMoved(view),
      onBusy: (busy) => {
        this.#inGesture = busy;
      },
      onScrub: (px) => this.#scrub(px),
      onScrubEnd: () => {
        this.#scrubPosition = null;
        this.#draw(null);
      },
      onHover: (point) => this.#hover(point),
      onClick: (x, y) => this.#click(x, y),
    });
    this.#listen();
    this.resize(layout);
  }

  /** Adapts to a new size or a new number of lanes, and repaints. */
  resize(layout: LaneLayout): void {
    const before = this.#layout;
    this.#layout = layout;
    const { canvas, picture } = this.#el;
    timelineStore.setState({ picture: { element: picture, layout } });
    resizeCanvas(canvas, layout);
    if (this.#view !== null && !this.#fitRequestedRange()) {
      if (this.#userScale || this.#cluster.store.getState().story === null)
        this.#setView(resizeTimelineViewport(this.#view, before, layout, this.#cursor()));
      else
        this.#setView(
          initialTimelineViewport(
            this.#defaultScale(this.#page.store.getState().speed),
            layout,
            this.#scene?.timeline.start ?? 0,
            this.#cursor(),
          ),
        );
    }
    this.#gestures.applyLimits();
    this.#drawNow();
  }

  /** Zooms around the playhead, or around the centre if the playhead isn't visible. */
  zoomBy(factor: number): void {
    if (this.#view === null) return;
    const { left, right } = this.#layout;
    const px = this.#view.applyX(this.#cursor());
    this.#userScale = true;
    this.#setView(zoomTimelineViewport(this.#view, factor, px >= left && px <= right ? px : (left + right) / 2, this.#limits()));
    this.#draw(null);
  }

  /** Zooms so that the whole recorded run is visible. */
  fit(): void {
    this.#userScale = true;
    const state = this.#cluster.store.getState();
    const start = this.#scene?.timeline.start ?? 0;
    this.#setView(viewportForAxisRange(this.#layout, start, Math.max(getSimulationEndPosition(state), this.#cursor()), this.#limits()));
    this.#draw(null);
  }

  /** Zooms to the range that the timeline store requests. Returns false if it requests none. */
  #fitRequestedRange(): boolean {
    const { stretch } = timelineStore.getState();
    if (stretch === null) return false;
    this.#userScale = true;
    this.#setView(viewportForAxisRange(this.#layout, ...stretch, this.#limits()));
    return true;
  }

  destroy(): void {
    this.#stop.abort();
    for (const unsubscribe of this.#unsubscribers) unsubscribe();
    this.#gestures.destroy();
    this.#draw.cancel();
    this.#seek.cancel();
  }

  #listen(): void {
    const { clock, store } = this.#page;
    this.#unsubscribers.push(
      clock.subscribe(
        () => (store.getState().playing ? this.#drawInNextFrame() : this.#draw(null)),
        () => this.#view?.k,
      ),
      store.subscribe((state, before) => {
        if (state.playing && !before.playing) this.#following = true;
        if (state.speed !== before.speed) this.#rescale(state.speed);
        this.#draw(null);
      }),
      this.#cluster.store.subscribe((state, before) => {
        // During playback, new events are painted on the clock's next tick.
        if (!store.getState().playing || state.selection !== before.selection) this.#draw(null);
      }),
      // Numbered events belong to a fuzzer's counterexample, which is short and best seen as a whole.
      timelineStore.subscribe(({ numbered }, before) =>
        numbered !== before.numbered && numbered.length > 0 ? this.fit() : this.#draw(null),
      ),
    );
    this.#unsubscribers.push(
      onCanvasInvalidated(() => {
        this.#palette = readCanvasPalette(this.#el.canvas);
        resizeCanvas(this.#el.canvas, this.#layout);
        this.#drawNow();
      }),
    );
    const { signal } = this.#stop;
    void document.fonts.ready.then(() => {
      this.#widths.clear();
      if (!signal.aborted) this.#draw(null);
    });
    this.#el.handle.addEventListener('keydown', (event) => this.#key(event), { signal });
  }

  /**
   * Slow views all get the clock's tick in the same frame. Laying out their texts and painting the timeline each take about a
   * millisecond, so the timeline goes one frame later, with that frame's time.
   */
  #drawInNextFrame(): void {
    animationFrameLoop.onFrame('move', () => this.#stop.signal.aborted || this.#draw(null), FRAME_INTERVAL_MS.slow);
  }

  #limits(): [number, number] {
    return timelineZoomLimits(timelineAxisOf(this.#cluster.store.getState()), this.#layout);
  }

  #cursor(): number {
    const state = this.#cluster.store.getState();
    return this.#scrubPosition ?? cursorAxisPosition(state, this.#page.clock.now());
  }

  #setView(view: TimelineZoomTransform): void {
    const knownEnd = Math.max(getSimulationEndPosition(this.#cluster.store.getState()), this.#cursor());
    this.#view = clampTimelineViewport(view, this.#layout, knownEnd);
    this.#gestures.syncView(this.#view);
  }

  #userMoved(view: TimelineZoomTransform): void {
    if (this.#view !== null && Math.abs(view.k - this.#view.k) > 1e-9 * view.k) this.#userScale = true;
    const knownEnd = Math.max(getSimulationEndPosition(this.#cluster.store.getState()), this.#cursor());
    this.#view = clampTimelineViewport(view, this.#layout, knownEnd);
    const px = this.#view.applyX(this.#cursor());
    this.#following = px >= this.#layout.left && px <= this.#layout.right;
    this.#hover(null);
    this.#draw(null);
  }

  #rescale(speed: number): void {
    if (this.#userScale || this.#view === null) return;
    const k = this.#defaultScale(speed);
    const start = this.#scene?.timeline.start ?? 0;
    if (this.#following) this.#setView(initialTimelineViewport(k, this.#layout, start, this.#cursor()));
    else this.#setView(zoomTimelineViewport(this.#view, k / this.#view.k, this.#view.applyX(this.#cursor()), this.#limits()));
  }

  #defaultScale(speed: number): number {
    const { setup, story, frame } = this.#cluster.store.getState();
    const axis = timelineAxisOf({ setup });
    // A short test ends long before its timers fire, so the election timeout says nothing about its length.
    if (story?.passing === true && story.speed !== null) {
      return computeStoryFitZoom(axis, defaultTimelineScale(axis, this.#layout, speed, 0), this.#layout, frame.endTime * 1.2);
    }
    const usual = defaultTimelineScale(axis, this.#layout, speed, setup.cluster.options.electionTimeoutMs[1]);
    if (story === null || story.changed) return usual;
    return computeStoryFitZoom(axis, usual, this.#layout, eventAxisPosition(axis, { id: story.end.event, time: story.end.time }));
  }

  /**
   * Returns the view for the next repaint: the initial view for a newly opened run, or else the current view, moved to follow the
   * playhead.
   */
  #moveView(cursor: number): TimelineZoomTransform {
    const state = this.#cluster.store.getState();
    const { playing, speed } = this.#page.store.getState();
    const start = this.#scene?.timeline.start ?? 0;
    if (this.#view === null || this.#openedRun !== state.openedAs) {
      this.#openedRun = state.openedAs;
      this.#following = true;
      this.#userScale = false;
      const k = this.#defaultScale(speed);
      this.#gestures.applyLimits();
      if (!this.#fitRequestedRange()) this.#setView(initialTimelineViewport(k, this.#layout, Math.min(start, cursor), cursor));
    } else if (cursor !== this.#lastCursor && this.#scrubPosition === null && !this.#inGesture) {
      if (playing && this.#following) this.#setView(followPlayhead(this.#view, this.#layout, cursor));
      else if (!playing) this.#revealCursor(cursor, getSimulationEndPosition(state));
    }
    this.#lastCursor = cursor;
    return this.#view ?? createTimelineZoomTransform(1, 0);
  }

  /** Brings the playhead into view after a seek or a step while paused. */
  #revealCursor(cursor: number, knownEnd: number): void {
    if (this.#view === null) return;
    const next = panCursorIntoView(this.#view, this.#layout, cursor);
    if (next !== this.#view) this.#setView(cursor >= knownEnd ? panToCursor(next, this.#layout, cursor) : next);
  }

  #drawNow(): void {
    this.#draw.cancel();
    const { canvas } = this.#el;
    const ctx = canvas.getContext('2d');
    if (ctx === null || this.#layout.width < 100) return;
    const cursor = this.#cursor();
    const view = this.#moveView(cursor);
    visibleTimelineRanges.set(this.#cluster, [view.invertX(this.#layout.left), view.invertX(this.#layout.right)]);
    const scene = this.#scenes.build(this.#layout, view, cursor, (label) => this.#widthOf(ctx, label));
    this.#scene = scene;
    const ratio = canvas.width / this.#layout.width;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    const seen = new Set<TimelineMarkKind>();
    paintTimeline({ ctx, palette: this.#palette, seen, words: this.#words.timeline }, scene);
    // Publish the view as CSS variables, so that elements which other features put on the timeline move with it.
    const place = `--k:${view.k};--x:${view.x}`;
    if (place !== this.#viewStyle) this.#el.picture.style.cssText = this.#viewStyle = place;
    this.#placeHandle(scene);
    setVisibleMarkKinds(seen);
  }

  #placeHandle(scene: TimelineScene): void {
    const { handle } = this.#el;
    const [from, to] = playheadLabelXRange(scene.layout, playheadPositionAndLabel(scene));
    handle.style.transform = `translateX(${(from + to) / 2}px)`;
    if (this.#page.store.getState().playing) return;
    handle.setAttribute('aria-valuenow', String(Math.round(scene.cursor)));
    handle.setAttribute('aria-valuemax', String(Math.round(scene.knownEnd)));
    handle.setAttribute('aria-valuetext', this.#words.ui.place(scene.timeline.axis, scene.cursor));
  }

  #widthOf(ctx: CanvasRenderingContext2D, label: string): number {
    const known = this.#widths.get(label);
    if (known !== undefined) return known;
    ctx.font = `11px ${this.#palette.fontUi}`;
    const { width } = ctx.measureText(label);
    this.#widths.set(label, width);
    return width;
  }

  #scrub(px: number): void {
    if (this.#view === null) return;
    const state = this.#cluster.store.getState();
    const { left, right } = this.#layout;
    const at = this.#view.invertX(Math.min(right, Math.max(left, px)));
    this.#scrubPosition = Math.min(getSimulationEndPosition(state), Math.max(0, at));
    this.#seek(this.#scrubPosition);
    this.#draw(null);
  }

  #goTo(at: number): void {
    if (timelineAxisOf(this.#cluster.store.getState()) === 'time') this.#page.seekTime(at);
    else this.#cluster.seekEvent(Math.round(at));
  }

  #click(x: number, y: number): void {
    if (this.#scene === null || this.#view === null || x < this.#layout.left || y > this.#layout.lanesBottom) return;
    const hit = hitTestTimeline(this.#scene, x, y);
    if (hit?.kind === 'message') this.#cluster.select({ kind: 'message', message: hit.message.envelope.id });
    else if (hit?.kind === 'event') this.#cluster.select({ kind: 'event', event: hit.event });
    else if (hit?.kind === 'chapter') goToStoryMoment(this.#page, hit.chapter.until);
    else if (hit?.kind === 'violation') this.#cluster.select({ kind: 'event', event: hit.violation.event });
    else if (y >= this.#layout.lanesTop) {
      this.#goTo(Math.min(getSimulationEndPosition(this.#cluster.store.getState()), Math.max(0, this.#view.invertX(x))));
    }
  }

  #key(event: KeyboardEvent): void {
    const command = playheadKeyAction(event);
    if (command === null) return;
    event.preventDefault();
    event.stopPropagation();
    command(this.#page);
  }

  #hover(point: { readonly x: number; readonly y: number } | null): void {
    const scene = this.#scene;
    const hit = point === null || scene === null ? null : hitTestTimeline(scene, point.x, point.y);
    this.#el.surface.dataset['over'] = hit === null ? '' : hit.kind;
    const facts =
      hit === null || point === null || scene === null
        ? null
        : timelineTooltipFacts(scene.timeline, this.#cluster.store.getState().events, hit, scene.view.invertX(point.x));
    this.#showTooltip(facts, point);
  }

  #showTooltip(facts: TimelineTooltipFacts | null, point: { readonly x: number; readonly y: number } | null): void {
    const { tip } = this.#el;
    tip.hidden = facts === null;
    if (facts === null || point === null) return;
    const words = this.#words.timeline.tip(facts);
    const [when, what] = tip.children;
    if (when !== undefined) when.textContent = words.when;
    if (what !== undefined) what.textContent = words.what;
    const { width } = this.#layout;
    const left = Math.min(Math.max(8, point.x + 12), Math.max(8, width - tip.offsetWidth - 8));
    tip.style.transform = `translate(${left}px, ${point.y - 12}px) translateY(-100%)`;
  }
}
