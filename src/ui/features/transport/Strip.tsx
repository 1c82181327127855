// The whole run as one strip: its data, its drawing and its gestures.

import { useEffect, useRef } from 'react';
import type { Term } from '../../../raft/types.ts';
import type { Cluster } from '../../../session/contract/cluster.ts';
import type { Page } from '../../../session/contract/page.ts';
import { type ChapterSpan, chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import { axisOf, cursorAxisPosition, recordedEndPosition, type Timeline } from '../../../session/facts/timeline/timelineData.ts';
import { frameLoop, oncePerFrame } from '../../../session/page/frameLoop.ts';
import type { FirstWords } from '../../../i18n/catalogue.ts';
import { PlayheadSlider } from '../../components/Slider.tsx';
import { useWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { pixelRatio } from '../../state/roomStore.ts';
import { timelineOf } from '../../state/timelineStore.ts';
import { type BoxSize, useBox } from '../../state/useBox.ts';
import { onThemeChange, canvasColorsOf, type CanvasPalette, readCanvasPalette } from '../../viz/canvasPalette.ts';
import styles from './MobileTransport.module.css';

const PADDING = 16;

function goTo(page: Page, cluster: Cluster, at: number): void {
  if (axisOf(cluster.store.getState()) === 'time') page.seekTime(at);
  else cluster.seekEvent(Math.round(at));
}

function cursorNow(page: Page, cluster: Cluster): number {
  return cursorAxisPosition(cluster.store.getState(), page.clock.now());
}

/** Draws the strip whenever time, events or theme have changed. */
function attachStrip(
  page: Page,
  cluster: Cluster,
  canvas: HTMLCanvasElement,
  slider: HTMLElement,
  box: BoxSize,
  words: FirstWords,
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
    const span = stripSpan(timeline, recordedEndPosition(state), cursor);
    // At the end of the run the knob stands still and the strip shrinks under it. The newest term's band begins at its fastest point.
    const fastest = cursor < span[1] ? span[1] : (timeline.terms.at(-1)?.at ?? 0);
    pace = (box.width * (fastest - span[0])) / (span[1] - span[0]) ** 2;
    ctx.setTransform(ratio, 0, 0, ratio, 0, 0);
    ctx.clearRect(0, 0, box.width, box.height);
    paintStrip(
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
  const soon = oncePerFrame<null>(frameLoop, 'paint', draw);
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

/** The run in one strip, to be scrubbed with a finger. `bare`: without terms and chapters by their names. */
export function Strip({ bare = false }: { bare?: boolean }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useWords();
  const slider = useRef<HTMLDivElement>(null);
  const canvas = useRef<HTMLCanvasElement>(null);
  const box = useBox(slider);
  useEffect(() => {
    if (box === null || canvas.current === null || slider.current === null) return undefined;
    return attachStrip(page, cluster, canvas.current, slider.current, box, words, bare);
  }, [page, cluster, box, words, bare]);

  const scrub = (px: number): void => {
    if (box === null) return;
    const span = stripSpan(timelineOf(cluster), recordedEndPosition(cluster.store.getState()), cursorNow(page, cluster));
    goTo(page, cluster, stripAt({ left: PADDING, right: box.width - PADDING }, span, px));
  };

  return (
    <PlayheadSlider ref={slider} className={styles.strip} aria-label={words.transport.playhead} onScrub={scrub}>
      <canvas ref={canvas} className={styles.canvas} aria-hidden />
    </PlayheadSlider>
  );
}

// The whole known run as one strip for small screens: terms as bands, commands as flags, the cursor as a knob.

export interface StripBox {
  readonly left: number;
  readonly right: number;
}

export interface Band {
  readonly from: number;
  readonly to: number;
  readonly term: Term;
  /** null: too narrow for one. The first with room says the word. */
  readonly label: string | null;
}

/** What the strip spans: the events that the page has, and on to the end of the run. */
export function stripSpan(timeline: Timeline, knownEnd: number, cursor: number): [from: number, to: number] {
  const from = Math.min(timeline.start, cursor);
  return [from, Math.max(knownEnd, cursor, from + 1)];
}

export function stripPx(box: StripBox, [from, to]: readonly [number, number], at: number): number {
  return box.left + ((at - from) / (to - from)) * (box.right - box.left);
}

export function stripAt(box: StripBox, [from, to]: readonly [number, number], px: number): number {
  const share = Math.min(1, Math.max(0, (px - box.left) / (box.right - box.left)));
  return from + share * (to - from);
}

/** The term of who leads, or without a leader the highest, as bands in px. */
export function bands(timeline: Timeline, box: StripBox, span: readonly [number, number], termText: (term: Term) => string): Band[] {
  let told = -Infinity;
  return timeline.terms.map(({ at, term }, i) => {
    const from = Math.max(box.left, stripPx(box, span, at));
    const to = Math.max(from, stripPx(box, span, timeline.terms[i + 1]?.at ?? span[1]));
    const text = told === -Infinity ? termText(term) : String(term);
    const width = text.length * 6.2;
    const fits = term > 0 && from > told + 6 && from + width <= box.right && to - from > Math.min(12, width);
    if (fits) told = from + width;
    return { from, to, term, label: fits ? text : null };
  });
}

// Draws the strip of small screens.

const BAR = 17;
const BAR_HEIGHT = 6;
const LABELS = 32;

function paintStrip(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  timeline: Timeline,
  box: StripBox,
  span: readonly [number, number],
  cursor: number,
  /** What the first band with room says; the others have the number alone. */
  termText: (term: Term) => string,
  /** Null: they stand elsewhere, and the line is there without words. */
  chapters: readonly ChapterSpan[] | null,
): void {
  const px = stripPx(box, span, cursor);
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  ctx.font = `11px ${palette.fontUi}`;
  for (const { from, to, term, label } of bands(timeline, box, span, termText)) {
    ctx.fillStyle = canvasColorsOf(palette, term).fill;
    ctx.fillRect(from, BAR, to - from, BAR_HEIGHT);
    if (label === null || chapters === null) continue;
    ctx.fillStyle = palette.textMuted;
    ctx.fillText(label, from + 2, LABELS);
  }
  // Ahead of the cursor lies the known future: weaker.
  ctx.globalAlpha = 0.7;
  ctx.fillStyle = palette.background;
  ctx.fillRect(px, BAR, box.right - px, BAR_HEIGHT);
  ctx.globalAlpha = 1;
  if (chapters?.length === 0) paintFlags(ctx, palette, timeline, box, span);
  else if (chapters !== null) paintLetters(ctx, palette, chapters, box, span);
  ctx.fillStyle = palette.foreground;
  ctx.fillRect(px - 1, BAR - 8, 2, BAR_HEIGHT + 16);
  ctx.beginPath();
  ctx.arc(px, BAR + BAR_HEIGHT / 2, 6.5, 0, 2 * Math.PI);
  ctx.fillStyle = palette.background;
  ctx.fill();
  ctx.strokeStyle = palette.foreground;
  ctx.lineWidth = 2;
  ctx.stroke();
}

/** Where each of a story's chapters begins. */
function paintLetters(
  ctx: CanvasRenderingContext2D,
  palette: CanvasPalette,
  chapters: readonly ChapterSpan[],
  box: StripBox,
  span: readonly [number, number],
): void {
  let free = box.left;
  for (const { from, letter, current } of chapters) {
    const x = Math.max(free, stripPx(box, span, from));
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
  box: StripBox,
  span: readonly [number, number],
): void {
  ctx.fillStyle = palette.foreground;
  let last = -Infinity;
  for (const { at } of timeline.flags) {
    const x = stripPx(box, span, at);
    if (x < last + 7) continue;
    last = x;
    ctx.fillRect(x - 0.75, 5, 1.5, 9);
    ctx.fillRect(x, 5, 5.5, 4.5);
  }
}
