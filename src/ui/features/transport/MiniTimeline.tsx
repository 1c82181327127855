// A compact timeline that shows the whole run as one bar: terms as coloured bands, commands as flags, and the playback position
// as a knob that can be dragged.

import { useEffect, useRef } from 'react';
import type { ClusterHandle } from '../../../session/contract/cluster.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { chapterSpans } from '../../../session/facts/story/chapterSpans.ts';
import { timelineAxisOf, cursorAxisPosition, getSimulationEndPosition } from '../../../session/facts/timeline/timelineData.ts';
import { animationFrameLoop, oncePerFrame } from '../../../session/page/animationFrameLoop.ts';
import type { CoreUiWords } from '../../../i18n/catalogue.ts';
import { PlayheadSlider } from '../../components/Slider.tsx';
import { useAllWords } from '../../state/language.tsx';
import { useCluster, usePage } from '../../state/PageProvider.tsx';
import { timelineOf } from '../../state/timelineStore.ts';
import { type MeasuredSize, useElementSize } from '../../state/useElementSize.ts';
import { onCanvasInvalidated, resizeCanvas } from '../../state/canvas.ts';
import { readCanvasPalette } from '../../viz/canvasPalette.ts';
import { deletedWriteMarks, miniTimelineRange, miniTimelineXToAxis, PADDING } from './miniTimelineLayout.ts';
import { paintMiniTimeline } from './paintMiniTimeline.ts';
import styles from './MiniTimeline.module.css';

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
  words: CoreUiWords,
  bare: boolean,
): () => void {
  const ctx = resizeCanvas(canvas, box);
  let palette = readCanvasPalette(canvas);
  let pace = 0;
  const draw = (): void => {
    if (ctx === null) return;
    const state = cluster.store.getState();
    const timeline = timelineOf(cluster);
    const cursor = cursorNow(page, cluster);
    const span = miniTimelineRange(timeline, getSimulationEndPosition(state), cursor);
    // Report the fastest movement, which sets the frame rate. At the end of the run the knob stays put while the bar is
    // compressed under it, and then the start of the newest term's band moves fastest.
    const fastest = cursor < span[1] ? span[1] : (timeline.terms.at(-1)?.at ?? 0);
    pace = (box.width * (fastest - span[0])) / (span[1] - span[0]) ** 2;
    ctx.clearRect(0, 0, box.width, box.height);
    paintMiniTimeline(ctx, palette, words, {
      timeline,
      box: { left: PADDING, right: box.width - PADDING },
      span,
      cursor,
      chapters: bare ? null : chapterSpans(state),
      deletions: deletedWriteMarks(state.frame.userActions?.writes ?? [], timeline.axis),
    });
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

/**
 * Renders the whole run as one bar that can be scrubbed. `bare` omits the term labels, the letters of the narration's chapters,
 * and the flags that mark commands.
 */
export function MiniTimeline({ bare = false }: { bare?: boolean }) {
  const page = usePage();
  const cluster = useCluster();
  const words = useAllWords();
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
