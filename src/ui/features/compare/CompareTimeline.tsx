// Renders the timeline for a side-by-side comparison of two runs, with both on one axis, and its legend.

import { useEffect, useRef } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { timelineAxisOf, cursorAxisPosition, getSimulationEndPosition } from '../../../session/facts/timeline/timelineData.ts';
import { animationFrameLoop, oncePerFrame } from '../../../session/page/animationFrameLoop.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { PlayheadSlider } from '../../components/Slider.tsx';
import { useAllWords, useLazyDialogWords } from '../../state/language.tsx';
import { usePage } from '../../state/PageProvider.tsx';
import { onCanvasInvalidated, resizeCanvas } from '../../state/canvas.ts';
import { timelineOf } from '../../state/timelineStore.ts';
import { type MeasuredSize, useElementSize } from '../../state/useElementSize.ts';
import { usePinch } from '../../state/usePinch.ts';
import { useWheel, wheelPanPx, wheelZoomFactor } from '../../state/wheel.ts';
import { type CanvasPalette, readCanvasPalette } from '../../viz/canvasPalette.ts';
import { useComparisonLabels, useHasOwnSteps } from './useComparison.ts';
import {
  type ClusterTimelineRow,
  paintAxis,
  paintCommandFlags,
  paintDivergence,
  paintPlayhead,
  paintClusterTimelineRow,
} from './paintCompare.ts';
import { pxToAxis, AXIS_HEIGHT, timelineRowBounds, visibleTimeSpan, DEFAULT_VISIBLE_TIME_MS } from './compareLayout.ts';
import styles from './CompareTimeline.module.css';

/**
 * Shows the leaders, elections and commits of two runs that are being compared, on one axis that the user can scrub. `gutter` is
 * the width reserved for the row names, in px.
 */
export function CompareTimeline({ second, gutter }: { second: ClusterHandle; gutter: number }) {
  const page = usePage();
  const words = useAllWords();
  const { playhead } = useLazyDialogWords().compare;
  const sides = useComparisonLabels(second);
  const hasOwnSteps = useHasOwnSteps(second);
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const view = useRef<TimelineView>({ windowMs: DEFAULT_VISIBLE_TIME_MS });
  const box = useElementSize(slider);
  useEffect(() => {
    if (box === null || canvas.current === null || slider.current === null) return undefined;
    return attachCanvas({ page, second, canvas: canvas.current, slider: slider.current, box, gutter, words, view: view.current });
  }, [page, second, box, gutter, words]);

  const scrub = (px: number): void => {
    if (box === null) return;
    const [row] = rowsOf(page, second, box, gutter, view.current.windowMs);
    goTo(page, pxToAxis(row.box, row.span, px));
  };
  /** Returns a function that zooms relative to the range shown now. Null for a manual run, which is always shown whole. */
  const startZoom = () => {
    if (box === null || timelineAxisOf(page.first.store.getState()) !== 'time') return null;
    const { windowMs } = view.current;
    const [from, to] = rowsOf(page, second, box, gutter, windowMs)[0].span;
    // A short run fills only part of the window, and zooming out must not make the window smaller.
    return (factor: number) => zoomTo(view.current, (factor > 1 ? to - from : windowMs) / factor);
  };
  useWheel(slider, (event) => {
    // The view follows the playhead, so it can't be panned.
    if (wheelPanPx(event) === null) startZoom()?.(wheelZoomFactor(event));
  });
  const timeBeforeTouch = useRef(0);
  const pinch = usePinch(
    () => {
      const zoom = startZoom();
      if (zoom === null) return () => undefined;
      // The first finger has already moved the playhead.
      page.seekTime(timeBeforeTouch.current);
      return zoom;
    },
    () => (timeBeforeTouch.current = page.clock.now()),
  );
  const [a, b] = box === null ? [null, null] : timelineRowBounds(box.width, box.height, gutter, hasOwnSteps);
  return (
    <PlayheadSlider ref={slider} className={styles.timeline} aria-label={playhead} onScrub={scrub} {...pinch}>
      <canvas ref={canvas} className={styles.canvas} aria-hidden />
      {a !== null && <RowName letter="A" title={sides.a} top={a.top} height={a.bottom - a.top} width={gutter} />}
      {b !== null && <RowName letter="B" title={sides.b} top={b.top} height={b.bottom - b.top} width={gutter} />}
    </PlayheadSlider>
  );
}

function RowName({ letter, title, top, height, width }: { letter: string; title: string; top: number; height: number; width: number }) {
  return (
    <p className={styles.name} style={{ top, height, width }} title={title}>
      <b>{letter}</b>
      <span>{title}</span>
    </p>
  );
}

interface TimelineView {
  windowMs: number;
  redraw?: () => void;
}

function zoomTo(view: TimelineView, windowMs: number): void {
  view.windowMs = Math.min(60_000, Math.max(100, windowMs));
  view.redraw?.();
}

function goTo(page: PageController, at: number): void {
  if (timelineAxisOf(page.first.store.getState()) === 'time') page.seekTime(at);
  else page.first.seekEvent(Math.round(at));
}

/** Returns the data for drawing both rows. In a manual run, each row has its own axis, which counts events. */
function rowsOf(
  { first, clock }: PageController,
  second: ClusterHandle,
  box: MeasuredSize,
  gutter: number,
  windowMs: number,
): readonly [ClusterTimelineRow, ClusterTimelineRow] {
  const [upper, lower] = timelineRowBounds(box.width, box.height, gutter, second.store.getState().derived?.change.steps !== undefined);
  const facts = (of: ClusterHandle) => {
    const state = of.store.getState();
    return { timeline: timelineOf(of), cursor: cursorAxisPosition(state, clock.now()), end: getSimulationEndPosition(state) };
  };
  const [a, b] = [facts(first), facts(second)];
  if (timelineAxisOf(first.store.getState()) === 'time') {
    const start = Math.min(a.timeline.start, b.timeline.start);
    const end = Math.max(a.end, b.end);
    const span = visibleTimeSpan(start, end, a.cursor, windowMs);
    return [
      { ...a, end: Math.max(a.end, a.cursor), box: upper, span },
      { ...b, end: Math.max(b.end, b.cursor), box: lower, span },
    ];
  }
  const own = (of: typeof a) => visibleTimeSpan(of.timeline.start, of.end, of.cursor, Infinity);
  return [
    { ...a, box: upper, span: own(a) },
    { ...b, box: lower, span: own(b) },
  ];
}

interface TimelineCanvasContext {
  readonly page: PageController;
  readonly second: ClusterHandle;
  readonly canvas: HTMLCanvasElement;
  readonly slider: HTMLElement;
  readonly box: MeasuredSize;
  readonly gutter: number;
  readonly words: CoreUiWords;
  readonly view: TimelineView;
}

function paint(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  { page, second, box, gutter, view, words }: TimelineCanvasContext,
): void {
  const [a, b] = rowsOf(page, second, box, gutter, view.windowMs);
  const timed = timelineAxisOf(page.first.store.getState()) === 'time';
  ctx.clearRect(0, 0, box.width, box.height);
  if (timed) paintAxis(ctx, palette, a, box.height);
  const { derived } = second.store.getState();
  // Commands that both clusters get are drawn only once.
  if (derived?.change.steps === undefined) paintCommandFlags(ctx, palette, a, timed ? b.box.bottom : a.box.bottom, words.timeline.flag);
  else for (const row of [a, b]) paintCommandFlags(ctx, palette, row, row.box.bottom, words.timeline.flag);
  paintClusterTimelineRow(ctx, palette, a, words.timeline.leads);
  paintClusterTimelineRow(ctx, palette, b, words.timeline.leads);
  const divergesAt = derived?.separate.divergesAt ?? null;
  if (timed && divergesAt !== null) paintDivergence(ctx, palette, b, divergesAt);
  paintPlayhead(ctx, palette, a, 2, timed ? box.height - AXIS_HEIGHT + 4 : a.box.bottom);
  if (!timed) paintPlayhead(ctx, palette, b, b.box.top, b.box.bottom);
}

/** Redraws the canvas whenever the time, the events or the theme change. Returns a function that unsubscribes. */
function attachCanvas(all: TimelineCanvasContext): () => void {
  const { page, second, canvas, slider, box, view, words } = all;
  const ctx = resizeCanvas(canvas, box);
  let palette = readCanvasPalette(canvas);
  const draw = (): void => {
    if (ctx === null) return;
    paint(ctx, palette, all);
    if (page.store.getState().playing) return;
    const state = page.first.store.getState();
    const cursor = cursorAxisPosition(state, page.clock.now());
    slider.setAttribute('aria-valuemax', String(Math.ceil(Math.max(getSimulationEndPosition(state), cursor))));
    slider.setAttribute('aria-valuenow', String(Math.round(cursor)));
    slider.setAttribute('aria-valuetext', words.ui.place(timelineAxisOf(state), cursor));
  };
  const soon = oncePerFrame<null>(animationFrameLoop, 'paint', draw);
  view.redraw = () => soon(null);
  const stops = [
    page.clock.subscribe(
      () => soon(null),
      () => box.width / view.windowMs,
    ),
    page.store.subscribe(() => soon(null)),
    page.first.store.subscribe(() => soon(null)),
    second.store.subscribe(() => soon(null)),
    onCanvasInvalidated(() => {
      palette = readCanvasPalette(canvas);
      resizeCanvas(canvas, box);
      draw();
    }),
    soon.cancel,
  ];
  draw();
  return () => {
    for (const stop of stops) stop();
  };
}

/** Explains the symbols on the timeline of a side-by-side comparison of two clusters. */
export function CompareLegend({ second }: { second: ClusterHandle }) {
  const hasOwnSteps = useHasOwnSteps(second);
  const words = useLazyDialogWords().compare.key;
  return (
    <ul className={styles.key} aria-label={words.label}>
      <li>
        <svg width={18} height={12} aria-hidden>
          <rect y={1} width={18} height={10} fill="var(--n-6)" />
        </svg>
        {words.leader}
      </li>
      <li>
        <svg width={18} height={12} aria-hidden>
          <line x2={18} y1={6} y2={6} stroke="var(--n-5)" />
        </svg>
        {words.nobody}
      </li>
      <li>
        <svg width={11} height={12} fill="none" aria-hidden>
          <path d="M1 2h9L5.500 9.500z" stroke="var(--n-6)" strokeWidth={1.5} />
        </svg>
        {words.election}
      </li>
      <li>
        <svg width={3} height={12} aria-hidden>
          <rect x={0.5} y={2} width={2} height={8} fill="var(--n-6)" />
        </svg>
        {words.commit}
      </li>
      <li>
        <svg width={10} height={12} fill="none" aria-hidden>
          <path d="M1.500 2.500l7 7m0-7l-7 7" stroke="var(--bad)" strokeWidth={1.75} />
        </svg>
        {words.crash}
      </li>
      {hasOwnSteps && (
        <li>
          <svg width={3} height={12} aria-hidden>
            <path d="M1.500 0v12" stroke="var(--text-2)" strokeWidth={3} strokeDasharray="4 3" />
          </svg>
          {words.diverges}
        </li>
      )}
    </ul>
  );
}
