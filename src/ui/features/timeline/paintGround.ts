/** What lies under the lanes: the future's ground, and what stands on the axis. */
import { ticks } from 'd3';
import { seconds } from '../../../base/figures.ts';
import type { AxisPlayhead, PlacedTick } from '../../viz/timeAxis.ts';
import type { TimelineBrush, TimelineScene } from './timelineScene.ts';

/** Least px from one label of the axis to the next. */
const TICK_ROOM = 78;

/** Round places of the axis in view. */
export function axisTicks(scene: TimelineScene): PlacedTick[] {
  const { layout, view, timeline } = scene;
  const from = Math.max(0, view.invertX(layout.left));
  const to = view.invertX(layout.right);
  const count = Math.max(2, Math.floor((layout.right - layout.left) / TICK_ROOM));
  const places = ticks(from, to, count);
  const step = (places[1] ?? 1) - (places[0] ?? 0);
  const strong = (at: number): boolean => Math.abs(at / (step * 5) - Math.round(at / (step * 5))) < 1e-6;
  if (timeline.axis === 'events') {
    return places.filter(Number.isInteger).map((at) => ({ px: view.applyX(at), label: String(at), isStrong: strong(at) }));
  }
  const decimals = Math.min(6, Math.max(0, Math.ceil(3 - Math.log10(step) - 1e-9)));
  return places.map((at) => ({ px: view.applyX(at), label: seconds(at, decimals), isStrong: strong(at) }));
}

/** What is right of the playhead hasn't happened yet at the cursor: its ground is sunk. */
export function paintSunk({ ctx, palette }: TimelineBrush, scene: TimelineScene, strength: number): void {
  const { layout, view, cursor } = scene;
  const from = Math.max(layout.left, view.applyX(cursor));
  if (from >= layout.right) return;
  const { lanesTop, lanesBottom } = layout;
  ctx.globalAlpha = strength;
  ctx.fillStyle = palette.sunk;
  ctx.fillRect(from, lanesTop, layout.right - from, lanesBottom - lanesTop);
  ctx.globalAlpha = 1;
}

/** Before the window events are not kept on the page; a word says how to get at them. */
export function paintForgotten({ ctx, palette, words }: TimelineBrush, scene: TimelineScene): void {
  const { layout, view, timeline } = scene;
  const edge = view.applyX(timeline.start);
  if (timeline.start === 0 || edge <= layout.left + 8) return;
  ctx.font = `11px ${palette.fontUi}`;
  ctx.fillStyle = palette.mute;
  ctx.textAlign = 'right';
  ctx.textBaseline = 'middle';
  const middle = (layout.lanesTop + layout.lanesBottom) / 2;
  ctx.fillText(words.earlier, Math.min(edge, layout.right) - 10, middle);
}

export function playheadOf({ timeline, view, cursor }: TimelineScene): AxisPlayhead {
  return { px: view.applyX(cursor), text: timeline.axis === 'time' ? seconds(cursor) : `#${Math.round(cursor)}` };
}
