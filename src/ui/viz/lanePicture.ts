// What lanes are drawn with, for a run and for another system's logs: form is role, colour is term. All places are px.

import type { Role, Term } from '../../raft/types.ts';
import type { MilestoneMark, StatusMark } from '../../session/facts/timeline/timelineData.ts';
import { paintOf, type Palette, type Pen } from './canvasPalette.ts';
import { boltCorners } from './glyphPaths.ts';

export interface LaneBrush {
  readonly ctx: Pen;
  readonly palette: Palette;
}

/** From a lane up to the middle of its election triangle. */
export const TRIANGLE_UP = 8;
const DASH: readonly number[] = [7, 4];
const HATCH_STEP = 6;

interface RoleStretch {
  /** `oldLeader` can't commit any more. null: the node is down, or no line says what it is. */
  readonly form: Role | 'oldLeader' | null;
  readonly term: Term;
  /** Either end may lie outside the picture. Dashes begin at `from`, so that they don't crawl when the stretch is cut. */
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

/** Gives whether any of it is in sight. */
export function paintRole(brush: LaneBrush, { left, right, bar }: Layout, { form, term, from, to, y }: RoleStretch): boolean {
  const { ctx, palette } = brush;
  const x0 = Math.max(left, from);
  const x1 = Math.min(right, to);
  if (x1 <= x0) return false;
  const { fill, line } = paintOf(palette, term);
  ctx.strokeStyle = line;
  if (form === 'leader') {
    ctx.fillStyle = fill;
    ctx.fillRect(x0, y - bar / 2, x1 - x0, bar);
    ctx.lineWidth = 1;
    edges(ctx, x0, x1, y, (bar - 1) / 2);
  } else if (form === 'oldLeader') paintHatched(brush, x0, x1, y, bar, line, from);
  else if (form === 'candidate') paintLine(ctx, x0, x1, y, Math.max(2.5, bar * 0.57), DASH, x0 - from);
  else if (form === 'preCandidate') paintLine(ctx, x0, x1, y, 1.75, DASH, x0 - from);
  else if (form === 'learner') paintLine(ctx, x0, x1, y, 1.75, [1.75, 3.5], x0 - from);
  else if (form === 'follower') paintLine(ctx, x0, x1, y, 1.75, [], 0);
  else paintLine(ctx, x0, x1, y, 1, [1, 3], x0 - from);
  return true;
}

export interface MessageWay {
  readonly term: Term;
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

/** Messages between lanes, in their terms' colours unless `colour` is given. Those of one colour are one path. */
export function paintWays({ ctx, palette }: LaneBrush, ways: Iterable<MessageWay>, width: number, colour?: string): void {
  const byColour = new Map<string, MessageWay[]>();
  for (const way of ways) {
    const line = colour ?? paintOf(palette, way.term).line;
    if (byColour.get(line)?.push(way) === undefined) byColour.set(line, [way]);
  }
  ctx.lineWidth = width;
  for (const [line, group] of byColour) {
    ctx.strokeStyle = line;
    ctx.beginPath();
    for (const { x0, y0, x1, y1 } of group) {
      ctx.moveTo(x0, y0);
      ctx.lineTo(x1, y1);
    }
    ctx.stroke();
  }
}

/** A red line through all lanes at the moment a property broke, with a tooth on top. */
export function paintViolation({ ctx, palette }: LaneBrush, { lanesTop, lanesBottom }: Layout, x: number): void {
  ctx.fillStyle = palette.bad;
  ctx.fillRect(x - 1, lanesTop, 2, lanesBottom - lanesTop);
  ctx.beginPath();
  ctx.moveTo(x - 5, lanesTop);
  ctx.lineTo(x + 5, lanesTop);
  ctx.lineTo(x, lanesTop + 7);
  ctx.fill();
}

function paintLine(ctx: Pen, x0: number, x1: number, y: number, width: number, dash: readonly number[], offset: number): void {
  ctx.lineWidth = width;
  ctx.setLineDash([...dash]);
  ctx.lineDashOffset = offset;
  ctx.beginPath();
  ctx.moveTo(x0, y);
  ctx.lineTo(x1, y);
  ctx.stroke();
  ctx.setLineDash([]);
}

function edges(ctx: Pen, x0: number, x1: number, y: number, half: number): void {
  ctx.beginPath();
  for (const at of [y - half, y + half]) {
    ctx.moveTo(x0, at);
    ctx.lineTo(x1, at);
  }
  ctx.stroke();
}

function paintHatched({ ctx, palette }: LaneBrush, x0: number, x1: number, y: number, bar: number, line: string, origin: number): void {
  const half = (bar - 1) / 2;
  ctx.fillStyle = palette.ground;
  ctx.fillRect(x0, y - bar / 2, x1 - x0, bar);
  ctx.save();
  ctx.beginPath();
  ctx.rect(x0, y - bar / 2, x1 - x0, bar);
  ctx.clip();
  ctx.strokeStyle = line;
  ctx.lineWidth = 1.5;
  const strength = ctx.globalAlpha;
  ctx.globalAlpha = strength * palette.hatch;
  ctx.beginPath();
  // Anchored to where the segment begins, so that the hatch moves with time.
  const first = x0 - HATCH_STEP - ((x0 - origin) % HATCH_STEP);
  for (let x = first; x < x1 + bar; x += HATCH_STEP) {
    ctx.moveTo(x, y + half);
    ctx.lineTo(x + bar, y - half);
  }
  ctx.stroke();
  ctx.restore();
  ctx.strokeStyle = line;
  ctx.lineWidth = 1;
  edges(ctx, x0, x1, y, half);
}

export function addCross(ctx: Pen, x: number, y: number, r: number): void {
  ctx.moveTo(x - r, y - r);
  ctx.lineTo(x + r, y + r);
  ctx.moveTo(x + r, y - r);
  ctx.lineTo(x - r, y + r);
}

export function box(ctx: Pen, x: number, y: number, w: number, h: number, r: number): void {
  ctx.beginPath();
  ctx.roundRect(x, y, w, h, r);
  ctx.fill();
}

export function paintStatusMark({ ctx, palette }: LaneBrush, kind: StatusMark['kind'], x: number, y: number): void {
  ctx.beginPath();
  switch (kind) {
    case 'crash':
    case 'stopped':
      ctx.strokeStyle = palette.bad;
      ctx.lineWidth = 2;
      addCross(ctx, x, y, 4);
      break;
    case 'start':
    case 'restart':
      ctx.strokeStyle = palette.ink;
      ctx.fillStyle = palette.ground;
      ctx.lineWidth = 1.5;
      ctx.arc(x, y, 3.75, 0, 2 * Math.PI);
      ctx.fill();
      break;
    case 'pause':
      ctx.strokeStyle = palette.ink;
      ctx.lineWidth = 1.75;
      ctx.moveTo(x - 2, y - 4);
      ctx.lineTo(x - 2, y + 4);
      ctx.moveTo(x + 2, y - 4);
      ctx.lineTo(x + 2, y + 4);
      break;
    case 'resume':
      ctx.strokeStyle = palette.ink;
      ctx.lineWidth = 1.5;
      ctx.moveTo(x, y - 4);
      ctx.lineTo(x, y + 4);
      break;
  }
  ctx.stroke();
}

/** The mark of an election timeout, with its middle at `y`. */
export function paintTriangle({ ctx, palette }: LaneBrush, x: number, y: number, colour: string, width = 1.25): void {
  ctx.beginPath();
  ctx.moveTo(x - 4.5, y - 3.5);
  ctx.lineTo(x + 4.5, y - 3.5);
  ctx.lineTo(x, y + 3.5);
  ctx.closePath();
  ctx.fillStyle = palette.ground;
  ctx.fill();
  ctx.strokeStyle = colour;
  ctx.lineWidth = width;
  ctx.stroke();
}

/** Text that stays legible over lines. */
export function haloText({ ctx, palette }: LaneBrush, text: string, x: number, y: number, colour: string): void {
  ctx.lineJoin = 'round';
  ctx.strokeStyle = palette.ground;
  ctx.lineWidth = 4;
  ctx.strokeText(text, x, y);
  ctx.fillStyle = colour;
  ctx.fillText(text, x, y);
  ctx.lineJoin = 'miter';
}

export function paintMilestone(
  { ctx, palette }: LaneBrush,
  { kind, term }: Pick<MilestoneMark, 'kind' | 'term'>,
  x: number,
  y: number,
): void {
  const { fill, line } = paintOf(palette, term);
  ctx.save();
  ctx.translate(x, y);
  ctx.lineWidth = 1.25;
  ctx.strokeStyle = palette.ink;
  ctx.fillStyle = palette.ground;
  ctx.beginPath();
  switch (kind) {
    case 'preVote':
      // An election's triangle, faint: nothing has come of it yet. Dashes would be dots at this size.
      ctx.lineWidth = 1;
      ctx.moveTo(-4.5, -3.5);
      ctx.lineTo(4.5, -3.5);
      ctx.lineTo(0, 3.5);
      ctx.closePath();
      ctx.fill();
      ctx.globalAlpha = 0.5;
      ctx.stroke();
      break;
    case 'snapshot':
    case 'installed':
      page(ctx, kind === 'snapshot' ? fill : palette.ground, line, palette.ground);
      break;
    case 'config':
    case 'joint':
      ctx.rect(-4, -4, 8, 8);
      ctx.fill();
      ctx.stroke();
      ctx.fillStyle = palette.ink;
      // Two halves while joint.
      if (kind === 'joint') ctx.fillRect(-4, -4, 4, 8);
      break;
    case 'handover':
      ctx.scale(0.55, 0.55);
      ctx.lineWidth = 3;
      ctx.strokeStyle = palette.ground;
      ctx.fillStyle = line;
      for (const [x, y] of boltCorners) ctx.lineTo(x, y);
      ctx.closePath();
      ctx.stroke();
      ctx.fill();
      break;
  }
  ctx.restore();
}

/** A page with its spine: filled where the snapshot was taken, hollow where it came from another. */
function page(ctx: Pen, fill: string, line: string, ground: string): void {
  ctx.strokeStyle = ground;
  ctx.lineWidth = 3.5;
  ctx.strokeRect(-4.5, -5, 9, 10);
  ctx.fillStyle = fill;
  ctx.fillRect(-4.5, -5, 9, 10);
  ctx.strokeStyle = line;
  ctx.lineWidth = 1.25;
  ctx.strokeRect(-4.5, -5, 9, 10);
  ctx.strokeStyle = fill === ground ? line : ground;
  ctx.lineWidth = 1;
  ctx.beginPath();
  ctx.moveTo(-2, -3.5);
  ctx.lineTo(-2, 3.5);
  ctx.stroke();
}

// Where everything of the timeline stands, in CSS px of its own box.

export interface Layout {
  readonly width: number;
  readonly height: number;
  /** Between these lie the lanes; left of them the nodes' names. */
  readonly left: number;
  readonly right: number;
  /** Middle of the row of chapters; null: there is none. */
  readonly chapters: number | null;
  /** Middles of the rows of flags, top first. */
  readonly flagRows: readonly number[];
  readonly lanesTop: number;
  readonly lanesBottom: number;
  readonly pitch: number;
  readonly lanes: readonly number[];
  /** Thickness of a leader's bar. */
  readonly bar: number;
  /** Middle of the axis labels. */
  readonly axis: number;
}

const AXIS = 26;
const FLAG_ROW = 16;
/** What stands above a lane, such as an election's triangle and term. */
const MARKS = 14;
const CHAPTER_ROW = 22;
/** With chapters above them, lanes closer than this give a row of flags away. */
const TIGHT = 17;

/** Lays out `count` lanes in a box. Nine lanes fit where five do; a tall box gives them air. `told`: a story's chapters have a row above. */
export function layoutOf(width: number, height: number, count: number, told = false): Layout {
  const top = told ? CHAPTER_ROW : 0;
  const tight = told && (height - top - 2 * FLAG_ROW - AXIS) / count < TIGHT;
  const rows = height < 140 || tight ? 1 : 2;
  const lanesTop = top + rows * FLAG_ROW;
  const most = height > 240 ? 96 : 42;
  const room = height - lanesTop - AXIS;
  // 0.6 of a pitch above the first lane, and never less than its marks need; 0.52 below the last.
  const pitch = Math.max(6, Math.min(most, room / (count + 0.12), (room - MARKS) / (count - 0.48)));
  const first = lanesTop + Math.max(MARKS, 0.6 * pitch);
  const lanes = Array.from({ length: count }, (_, i) => Math.round(first + i * pitch) + 0.5);
  const lanesBottom = Math.round(first + (count - 1 + 0.52) * pitch);
  return {
    width,
    height,
    left: width < 432 ? 50 : 64,
    right: Math.max(80, width - (width < 600 ? 8 : 16)),
    chapters: told ? 9 : null,
    flagRows: Array.from({ length: rows }, (_, i) => top + 9 + i * 15),
    lanesTop,
    lanesBottom,
    pitch,
    lanes,
    bar: Math.max(4, Math.min(7, pitch * 0.3)),
    axis: lanesBottom + 11.5,
  };
}

// The axis under lanes, its grid and the playhead, for a run and for another system's logs.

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
