/** The axis under lanes, its grid and the playhead, for a run and for another system's logs. */
import type { Layout } from './laneLayout.ts';
import { box, type LaneBrush } from './lanePicture.ts';

export interface PlacedTick {
  readonly px: number;
  readonly label: string;
  /** Every fifth step, or so: printed stronger. */
  readonly isStrong: boolean;
}

export interface AxisPlayhead {
  readonly px: number;
  readonly text: string;
}

const PILL_HEIGHT = 16;
/** At least this far from the lanes' edge to the pill's middle when the playhead is out of sight. */
const PILL_INSET = 18;

export function paintGrid({ ctx, palette }: LaneBrush, { lanesTop, lanesBottom }: Layout, ticks: readonly PlacedTick[]): void {
  ctx.fillStyle = palette.soft;
  for (const { px } of ticks) ctx.fillRect(Math.round(px), lanesTop, 1, lanesBottom - lanesTop);
}

/** Labels that the playhead's pill would touch are left out. */
export function paintAxis({ ctx, palette }: LaneBrush, layout: Layout, ticks: readonly PlacedTick[], playhead: AxisPlayhead | null): void {
  const [from, to] = playhead === null ? [0, 0] : pillSpan(layout, playhead);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  for (const { px, label, isStrong } of ticks) {
    const half = label.length * 3 + 5;
    if (px < layout.left - 1 || px > layout.right || px + half - 5 > layout.width || (px + half > from && px - half < to)) continue;
    ctx.font = `${isStrong ? 600 : 400} 11px ${palette.fontData}`;
    ctx.fillStyle = isStrong ? palette.text2 : palette.mute;
    ctx.fillText(label, px, layout.axis);
  }
}

/** Where the pill lies, in px. It stays in sight when the playhead doesn't. */
export function pillSpan({ left, right, width }: Layout, { px, text }: AxisPlayhead): [from: number, to: number] {
  const half = text.length * 3.35 + 7;
  const middle = Math.min(right, width - half - 2, Math.max(left + PILL_INSET, px));
  return [middle - half, middle + half];
}

/** An ink line over the lanes, and its time on the axis. */
export function paintPlayhead({ ctx, palette }: LaneBrush, layout: Layout, playhead: AxisPlayhead): void {
  const { px, text } = playhead;
  const [from, to] = pillSpan(layout, playhead);
  const visible = px >= layout.left - 1 && px <= layout.right + 1;
  ctx.fillStyle = palette.ink;
  const top = layout.axis - PILL_HEIGHT / 2;
  if (visible) {
    ctx.fillRect(px - 0.875, layout.lanesTop - 4, 1.75, layout.lanesBottom - layout.lanesTop + 4);
    ctx.beginPath();
    ctx.moveTo(px - 4, top + 0.5);
    ctx.lineTo(px, top - 3.5);
    ctx.lineTo(px + 4, top + 0.5);
    ctx.fill();
  }
  box(ctx, from, top, to - from, PILL_HEIGHT, 3);
  ctx.fillStyle = palette.ground;
  ctx.font = `600 11px ${palette.fontData}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  const arrow = px > layout.right + 1 ? ' ›' : px < layout.left - 1 ? '‹ ' : '';
  ctx.fillText(arrow === '‹ ' ? `‹${text}` : arrow === '' ? text : `${text}›`, (from + to) / 2, layout.axis + 0.5);
}
