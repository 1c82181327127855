// A compact timeline that shows the whole run as one bar: terms as coloured bands, commands as flags, and the playback position
// as a knob that can be dragged.

import { useEffect, useRef } from 'react';
import type { Term } from '../../../raft/types.ts';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { type ChapterSpan, chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import {
  timelineAxisOf,
  cursorAxisPosition,
  getSimulationEndPosition,
  type Timeline,
} from '../../../session/facts/timeline/timelineData.ts';
import { animationFrameLoop, oncePerFrame } from '../../../session/page/animationFrameLoop.ts';
import type { FirstRenderWords } from '../../../i18n/catalogue.ts';
import { PlayheadSlider } from '../../components/Slider.tsx';
import { useWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { pixelRatio } from '../../state/layoutStore.ts';
import { timelineOf } from '../../state/timelineStore.ts';
import { type MeasuredSize, useElementSize } from '../../state/useElementSize.ts';
import { onThemeChange, canvasColorsOf, type CanvasPalette, readCanvasPalette } from '../../viz/canvasPalette.ts';
import styles from './MobileTransport.module.css';

const PADDING = 16;

function goTo(page: PageController, cluster: ClusterHandle, at: number): void {
  if (timelineAxisOf(cluster.store.getState()) === 'time') page.seekTime(at);
  else cluster.seekEvent(Math.round(at));
}

function cursorNow(page: PageController, cluster: ClusterHandle): number {
  return cursorAxisPosition(cluster.store.getState(), page.clock.now());
}

/** Paints the mini timeline whenever the time, the events or the theme change. Returns a function that stops this. */
function attachMiniTimeline(
  page: PageController,
  cluster: ClusterHandle,
  canvas: HTMLCanvasElement,
  slider: HTMLElement,
  box: MeasuredSize,
  words: FirstRenderWords,
  bare: boolean,
): () => void {
  const ratio = pixelRatio();
  canvas.width = Math.round(box.width * ratio);
  canvas.height = Math.round(box.height * ratio);
  let palette = readCanvasPalette(canvas);
  let pace = 0;
  const draw = (): void => {
    const ctx = canvas.getContext('2d');
    if (ctx === null) return;
    const state = cluster.store.getState();
    const timeline = timelineOf(cluster);
    const cursor = cursorNow(page, cluster);
    const span = miniTimelineRange(timeline, getSimulationEndPosition(state), cursor);
    // Report the fastest movement, which sets the frame rate. At the end of the run the knob stays put while the bar is
    // compressed under it, and then the start of the newest term's band moves fastest.
    const fastest = cursor < span[1] ? span[1] : (timeline.terms.at(-1)?.at ?? 0);
    pace = (box.width * (fastest - span[0])) / (span[1] - span[0]) ** 2;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    ctx.clearRect(0, 0, box.width, box.height);
    paintMiniTimeline(
      ctx,
      palette,
      timeline,
      { left: PADDING, right: box.width - PADDING },
      span,
      cursor,
      words.transport.term,
      bare ? null : chapterSpans(state),
    );
    if (page.store.getState().playing) return;
    slider.setAttribute('aria-valuemin', String(Math.floor(span[0])));
    slider.setAttribute('aria-valuemax', String(Math.ceil(span[1])));
    slider.setAttribute('aria-valuenow', String(Math.round(cursor)));
    slider.setAttribute('aria-valuetext', words.ui.place(timeline.axis, cursor));
  };
  const soon = oncePerFrame<null>(animationFrameLoop, 'paint', draw);
  const stops = [
    page.clock.subscribe(
      () => soon(null),
      () => pace,
    ),
    page.store.subscribe(() => soon(null)),
    // While time plays, new events are drawn with the clock.
    cluster.store.subscribe(() => page.store.getState().playing || soon(null)),
    onThemeChange(() => {
      palette = readCanvasPalette(canvas);
      soon(null);
    }),
    soon.cancel,
  ];
  draw();
  return () => {
    for (const stop of stops) stop();
  };
}

/**
 * Renders the whole run as one bar that can be scrubbed. `bare` omits the term labels, the letters of the narration's chapters,
 * and the flags that mark commands.
 */
export function MiniTimeline({ bare = false }: { bare?: boolean }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords();
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const box = useElementSize(slider);
  useEffect(() => {
    if (box === null || canvas.current === null || slider.current === null) return undefined;
    return attachMiniTimeline(page, cluster, canvas.current, slider.current, box, words, bare);
  }, [page, cluster, box, words, bare]);

  const scrub = (px: number): void => {
    if (box === null) return;
    const span = miniTimelineRange(timelineOf(cluster), getSimulationEndPosition(cluster.store.getState()), cursorNow(page, cluster));
    goTo(page, cluster, miniTimelineXToAxis({ left: PADDING, right: box.width - PADDING }, span, px));
  };

  return (
    <PlayheadSlider ref={slider} className={styles.strip} aria-label={words.transport.playhead} onScrub={scrub}>
      <canvas ref={canvas} className={styles.canvas} aria-hidden />
    </PlayheadSlider>
  );
}

// The left and right ends of the playback bar's miniature timeline, in px.

export interface MiniTimelineBounds {
  readonly left: number;
  readonly right: number;
}

/** One term's section of the playback bar's miniature timeline, from `from` to `to` in px. */
export interface TimelineTermBand {
  readonly from: number;
  readonly to: number;
  readonly term: Term;
  /** The band's label, or null if it is too narrow for one. The first label includes the word "term", and the others are only numbers. */
  readonly label: string | null;
}

/** Returns the range of the axis that the mini timeline covers: from the first loaded event to the end of the run. */
export function miniTimelineRange(timeline: Timeline, knownEnd: number, cursor: number): [from: number, to: number] {
  const from = Math.min(timeline.start, cursor);
  return [from, Math.max(knownEnd, cursor, from + 1)];
}

/** Converts a position in the run (a virtual time or an event number) to an x coordinate on the playback bar's small timeline. */
export function axisToMiniTimelineX(box: MiniTimelineBounds, [from, to]: readonly [number, number], at: number): number {
  return box.left + ((at - from) / (to - from)) * (box.right - box.left);
}

/**
 * Converts an x coordinate on the playback bar's small timeline to a position in the run (a virtual time or an event number),
 * clamped to the range shown.
 */
export function miniTimelineXToAxis(box: MiniTimelineBounds, [from, to]: readonly [number, number], px: number): number {
  const share = Math.min(1, Math.max(0, (px - box.left) / (box.right - box.left)));
  return from + share * (to - from);
}

/**
 * Lays out the coloured bands of the playback bar's miniature timeline. Each shows the leader's term, or the highest term while
 * there is no leader.
 */
export function layOutTermBands(
  timeline: Timeline,
  box: MiniTimelineBounds,
  span: readonly [number, number],
  termText: (term: Term) => string,
): TimelineTermBand[] {
  let lastLabelEnd = -Infinity;
  return timeline.terms.map(({ at, term }, i) => {
    const from = Math.max(box.left, axisToMiniTimelineX(box, span, at));
    const to = Math.max(from, axisToMiniTimelineX(box, span, timeline.terms[i + 1]?.at ?? span[1]));
    const text = lastLabelEnd === -Infinity ? termText(term) : String(term);
    const width = text.length * 6.2;
    const fits = term > 0 && from > lastLabelEnd + 6 && from + width <= box.right && to - from > Math.min(12, width);
    if (fits) lastLabelEnd = from + width;
    return { from, to, term, label: fits ? text : null };
  });
}

// The y of the bar's top edge, in px.

const BAR_TOP = 17;
const BAR_HEIGHT = 6;
const LABELS_Y = 32;

function paintMiniTimeline(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  timeline: Timeline,
  box: MiniTimelineBounds,
  span: readonly [number, number],
  cursor: number,
  /** Formats the label of the first band that has space for one. The others show only their number. */
  termText: (term: Term) => string,
  /** The story's chapters. Null paints the bar without labels, letters or flags. */
  chapters: readonly ChapterSpan[] | null,
): void {
  const px = axisToMiniTimelineX(box, span, cursor);
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  ctx.font = `11px ${palette.fontUi}`;
  for (const { from, to, term, label } of layOutTermBands(timeline, box, span, termText)) {
    ctx.fillStyle = canvasColorsOf(palette, term).fill;
    ctx.fillRect(from, BAR_TOP, to - from, BAR_HEIGHT);
    if (label === null || chapters === null) continue;
    ctx.fillStyle = palette.textMuted;
    ctx.fillText(label, from + 2, LABELS_Y);
  }
  // Fade the part of the run after the cursor.
  ctx.globalAlpha = 0.7;
  ctx.fillStyle = palette.background;
  ctx.fillRect(px, BAR_TOP, box.right - px, BAR_HEIGHT);
  ctx.globalAlpha = 1;
  if (chapters?.length === 0) paintFlags(ctx, palette, timeline, box, span);
  else if (chapters !== null) paintChapterLetters(ctx, palette, chapters, box, span);
  ctx.fillStyle = palette.foreground;
  ctx.fillRect(px - 1, BAR_TOP - 8, 2, BAR_HEIGHT + 16);
  ctx.beginPath();
  ctx.arc(px, BAR_TOP + BAR_HEIGHT / 2, 6.5, 0, 2 * Math.PI);
  ctx.fillStyle = palette.background;
  ctx.fill();
  ctx.strokeStyle = palette.foreground;
  ctx.lineWidth = 2;
  ctx.stroke();
}

/** Paints each chapter's letter at the point where it begins. */
function paintChapterLetters(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  chapters: readonly ChapterSpan[],
  box: MiniTimelineBounds,
  span: readonly [number, number],
): void {
  let free = box.left;
  for (const { from, letter, current } of chapters) {
    const x = Math.max(free, axisToMiniTimelineX(box, span, from));
    free = x + 12;
    ctx.font = `${current ? 700 : 400} 11px ${palette.fontUi}`;
    ctx.fillStyle = current ? palette.foreground : palette.textMuted;
    ctx.fillText(letter, x, 7);
  }
}

function paintFlags(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  timeline: Timeline,
  box: MiniTimelineBounds,
  span: readonly [number, number],
): void {
  ctx.fillStyle = palette.foreground;
  let last = -Infinity;
  for (const { at } of timeline.flags) {
    const x = axisToMiniTimelineX(box, span, at);
    if (x < last + 7) continue;
    last = x;
    ctx.fillRect(x - 0.75, 5, 1.5, 9);
    ctx.fillRect(x, 5, 5.5, 4.5);
  }
}
