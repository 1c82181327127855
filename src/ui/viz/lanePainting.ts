// Lays out and paints timeline lanes, one per node, with their messages, markers, time axis and playhead. Simulated runs and
// imported logs both use it. A line's shape shows the node's role and its colour shows the term. All coordinates are in px.

import type { Role, Term } from '../../raft/types.ts';
import type { NodeMilestoneMark, ProcessStatusMark } from '../../session/facts/timeline/timelineData.ts';
import { canvasColorsOf, type CanvasPalette, type DrawingContext } from './canvasPalette.ts';
import { lightningBoltCorners } from './glyphPaths.ts';

/** The drawing context and palette taken by every function that paints the rows (lanes) of a timeline. */
export interface LanePaintContext {
  readonly ctx: DrawingContext;
  readonly palette: CanvasPalette;
}

/** The distance in px from a node's line in the timeline up to the centre of the triangle that marks an election timeout. */
export const ELECTION_MARK_OFFSET = 8;
const DASH: readonly number[] = [7, 4];
const HATCH_STEP = 6;

/** A stretch of a lane during which a node keeps the same role and term. */
interface RoleStretch {
  /**
   * The role to draw. `oldLeader` is a leader that can no longer commit. Null if the node is down or the imported logs don't show
   * its role.
   */
  readonly form: Role | 'oldLeader' | null;
  readonly term: Term;
  /**
   * The x coordinates of the two ends, either of which may be off screen. Dashes are anchored at `from`, so that they don't crawl
   * when the stretch is clipped.
   */
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

/**
 * Paints one stretch of a node's row on the timeline, in the style of the role that the node had then. Returns whether any of the
 * stretch is visible.
 */
export function paintNodeRoleSegment(
  brush: LanePaintContext,
  { left, right, bar }: LaneLayout,
  { form, term, from, to, y }: RoleStretch,
): boolean {
  const { ctx, palette } = brush;
  const x0 = Math.max(left, from);
  const x1 = Math.min(right, to);
  if (x1 <= x0) return false;
  const { fill, line } = canvasColorsOf(palette, term);
  ctx.strokeStyle = line;
  if (form === 'leader') {
    ctx.fillStyle = fill;
    ctx.fillRect(x0, y - bar / 2, x1 - x0, bar);
    ctx.lineWidth = 1;
    strokeBarEdges(ctx, x0, x1, y, (bar - 1) / 2);
  } else if (form === 'oldLeader') paintHatched(brush, x0, x1, y, bar, line, from);
  else if (form === 'candidate') paintLine(ctx, x0, x1, y, Math.max(2.5, bar * 0.57), DASH, x0 - from);
  else if (form === 'preCandidate') paintLine(ctx, x0, x1, y, 1.75, DASH, x0 - from);
  else if (form === 'learner') paintLine(ctx, x0, x1, y, 1.75, [1.75, 3.5], x0 - from);
  else if (form === 'follower') paintLine(ctx, x0, x1, y, 1.75, [], 0);
  else paintLine(ctx, x0, x1, y, 1, [1, 3], x0 - from);
  return true;
}

/** The line of one message on the timeline, from where it was sent (x0, y0) to where it ends (x1, y1). */
export interface TimelineMessageLine {
  readonly term: Term;
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

/**
 * Paints messages as lines between lanes, in their terms' colours unless `color` is given. Lines of the same colour are batched
 * into one path.
 */
export function paintMessageLines(
  { ctx, palette }: LanePaintContext,
  messageLines: Iterable<TimelineMessageLine>,
  width: number,
  color?: string,
): void {
  const byColor = new Map<string, TimelineMessageLine[]>();
  for (const messageLine of messageLines) {
    const line = color ?? canvasColorsOf(palette, messageLine.term).line;
    if (byColor.get(line)?.push(messageLine) === undefined) byColor.set(line, [messageLine]);
  }
  ctx.lineWidth = width;
  for (const [line, group] of byColor) {
    ctx.strokeStyle = line;
    ctx.beginPath();
    for (const { x0, y0, x1, y1 } of group) {
      ctx.moveTo(x0, y0);
      ctx.lineTo(x1, y1);
    }
    ctx.stroke();
  }
}

/** Paints a red line across all rows of the timeline, with a triangle on top, where a safety property was violated. */
export function paintViolation({ ctx, palette }: LanePaintContext, { lanesTop, lanesBottom }: LaneLayout, x: number): void {
  ctx.fillStyle = palette.error;
  ctx.fillRect(x - 1, lanesTop, 2, lanesBottom - lanesTop);
  ctx.beginPath();
  ctx.moveTo(x - 5, lanesTop);
  ctx.lineTo(x + 5, lanesTop);
  ctx.lineTo(x, lanesTop + 7);
  ctx.fill();
}

function paintLine(ctx: DrawingContext, x0: number, x1: number, y: number, width: number, dash: readonly number[], offset: number): void {
  ctx.lineWidth = width;
  ctx.setLineDash([...dash]);
  ctx.lineDashOffset = offset;
  ctx.beginPath();
  ctx.moveTo(x0, y);
  ctx.lineTo(x1, y);
  ctx.stroke();
  ctx.setLineDash([]);
}

function strokeBarEdges(ctx: DrawingContext, x0: number, x1: number, y: number, half: number): void {
  ctx.beginPath();
  for (const at of [y - half, y + half]) {
    ctx.moveTo(x0, at);
    ctx.lineTo(x1, at);
  }
  ctx.stroke();
}

function paintHatched(
  { ctx, palette }: LanePaintContext,
  x0: number,
  x1: number,
  y: number,
  bar: number,
  line: string,
  origin: number,
): void {
  const half = (bar - 1) / 2;
  ctx.fillStyle = palette.background;
  ctx.fillRect(x0, y - bar / 2, x1 - x0, bar);
  ctx.save();
  ctx.beginPath();
  ctx.rect(x0, y - bar / 2, x1 - x0, bar);
  ctx.clip();
  ctx.strokeStyle = line;
  ctx.lineWidth = 1.5;
  const opacity = ctx.globalAlpha;
  ctx.globalAlpha = opacity * palette.hatchOpacity;
  ctx.beginPath();
  // Anchor the hatching to the start of the stretch, so that it scrolls with time.
  const first = x0 - HATCH_STEP - ((x0 - origin) % HATCH_STEP);
  for (let x = first; x < x1 + bar; x += HATCH_STEP) {
    ctx.moveTo(x, y + half);
    ctx.lineTo(x + bar, y - half);
  }
  ctx.stroke();
  ctx.restore();
  ctx.strokeStyle = line;
  ctx.lineWidth = 1;
  strokeBarEdges(ctx, x0, x1, y, half);
}

/** Adds an × centred on (x, y) to the current path, without stroking it. */
export function addCrossToPath(ctx: DrawingContext, x: number, y: number, r: number): void {
  ctx.moveTo(x - r, y - r);
  ctx.lineTo(x + r, y + r);
  ctx.moveTo(x + r, y - r);
  ctx.lineTo(x - r, y + r);
}

export function fillRoundedRect(ctx: DrawingContext, x: number, y: number, w: number, h: number, r: number): void {
  ctx.beginPath();
  ctx.roundRect(x, y, w, h, r);
  ctx.fill();
}

/** Paints the marker for a node's crash, start, freeze or resumption, centred on (x, y). */
export function paintProcessStatusMark({ ctx, palette }: LanePaintContext, kind: ProcessStatusMark['kind'], x: number, y: number): void {
  ctx.beginPath();
  switch (kind) {
    case 'crash':
    case 'stopped':
      ctx.strokeStyle = palette.error;
      ctx.lineWidth = 2;
      addCrossToPath(ctx, x, y, 4);
      break;
    case 'start':
    case 'restart':
      ctx.strokeStyle = palette.foreground;
      ctx.fillStyle = palette.background;
      ctx.lineWidth = 1.5;
      ctx.arc(x, y, 3.75, 0, 2 * Math.PI);
      ctx.fill();
      break;
    case 'pause':
      ctx.strokeStyle = palette.foreground;
      ctx.lineWidth = 1.75;
      ctx.moveTo(x - 2, y - 4);
      ctx.lineTo(x - 2, y + 4);
      ctx.moveTo(x + 2, y - 4);
      ctx.lineTo(x + 2, y + 4);
      break;
    case 'resume':
      ctx.strokeStyle = palette.foreground;
      ctx.lineWidth = 1.5;
      ctx.moveTo(x, y - 4);
      ctx.lineTo(x, y + 4);
      break;
  }
  ctx.stroke();
}

/** Paints the triangle that marks an election timeout on the timeline, centred on (x, y). */
export function paintElectionMark({ ctx, palette }: LanePaintContext, x: number, y: number, color: string, width = 1.25): void {
  ctx.beginPath();
  ctx.moveTo(x - 4.5, y - 3.5);
  ctx.lineTo(x + 4.5, y - 3.5);
  ctx.lineTo(x, y + 3.5);
  ctx.closePath();
  ctx.fillStyle = palette.background;
  ctx.fill();
  ctx.strokeStyle = color;
  ctx.lineWidth = width;
  ctx.stroke();
}

/** Paints text with an outline in the background colour, so that it stays legible over lines. */
export function paintOutlinedText({ ctx, palette }: LanePaintContext, text: string, x: number, y: number, color: string): void {
  ctx.lineJoin = 'round';
  ctx.strokeStyle = palette.background;
  ctx.lineWidth = 4;
  ctx.strokeText(text, x, y);
  ctx.fillStyle = color;
  ctx.fillText(text, x, y);
  ctx.lineJoin = 'miter';
}

/** Paints the marker for a pre-vote, snapshot, configuration change or leadership transfer, centred on (x, y). */
export function paintNodeMilestoneMark(
  { ctx, palette }: LanePaintContext,
  { kind, term }: Pick<NodeMilestoneMark, 'kind' | 'term'>,
  x: number,
  y: number,
): void {
  const { fill, line } = canvasColorsOf(palette, term);
  ctx.save();
  ctx.translate(x, y);
  ctx.lineWidth = 1.25;
  ctx.strokeStyle = palette.foreground;
  ctx.fillStyle = palette.background;
  ctx.beginPath();
  switch (kind) {
    case 'preVote':
      // A faint election triangle, since no real election has started yet. Dashes would look like dots at this size.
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
      paintSnapshotIcon(ctx, kind === 'snapshot' ? fill : palette.background, line, palette.background);
      break;
    case 'config':
    case 'joint':
      ctx.rect(-4, -4, 8, 8);
      ctx.fill();
      ctx.stroke();
      ctx.fillStyle = palette.foreground;
      // A joint configuration is shown half filled.
      if (kind === 'joint') ctx.fillRect(-4, -4, 4, 8);
      break;
    case 'handover':
      ctx.scale(0.55, 0.55);
      ctx.lineWidth = 3;
      ctx.strokeStyle = palette.background;
      ctx.fillStyle = line;
      for (const [x, y] of lightningBoltCorners) ctx.lineTo(x, y);
      ctx.closePath();
      ctx.stroke();
      ctx.fill();
      break;
  }
  ctx.restore();
}

/** Paints the page icon of a snapshot: filled if the node took the snapshot itself, hollow if it was installed from another node. */
function paintSnapshotIcon(ctx: DrawingContext, fill: string, line: string, ground: string): void {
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

/** The positions of the timeline's rows, including the horizontal lane of each node, in CSS px relative to the timeline's own box. */
export interface LaneLayout {
  readonly width: number;
  readonly height: number;
  /** The lanes run from `left` to `right`. The node names are to the left of them. */
  readonly left: number;
  readonly right: number;
  /** The vertical centre of the row of story chapters. Null if there is no such row. */
  readonly chapters: number | null;
  /** The vertical centres of the rows of flags, from the top down. */
  readonly flagRows: readonly number[];
  readonly lanesTop: number;
  readonly lanesBottom: number;
  /** The vertical distance between two lanes. */
  readonly pitch: number;
  /** The y coordinate of each node's lane. */
  readonly lanes: readonly number[];
  /** The thickness of a leader's bar. */
  readonly bar: number;
  /** The vertical centre of the axis labels. */
  readonly axis: number;
}

const AXIS_HEIGHT = 26;
const FLAG_ROW_HEIGHT = 16;
/** The height needed above a lane for its markers, such as an election's triangle and term. */
const MARKER_HEIGHT = 14;
const CHAPTER_ROW_HEIGHT = 22;
/** When chapters are shown and the lanes would be closer than this, one row of flags is dropped. */
const TIGHT_PITCH = 17;

/**
 * Lays out `count` timeline rows (lanes) in a box of the given size. The spacing adapts, so nine rows fit where five do, and a
 * tall box spreads them out. `hasChapters` reserves a row at the top for the chapters of a narrated run.
 */
export function layoutLanes(width: number, height: number, count: number, hasChapters = false): LaneLayout {
  const top = hasChapters ? CHAPTER_ROW_HEIGHT : 0;
  const tight = hasChapters && (height - top - 2 * FLAG_ROW_HEIGHT - AXIS_HEIGHT) / count < TIGHT_PITCH;
  const rows = height < 140 || tight ? 1 : 2;
  const lanesTop = top + rows * FLAG_ROW_HEIGHT;
  const maxPitch = height > 240 ? 96 : 42;
  const availableHeight = height - lanesTop - AXIS_HEIGHT;
  // Leave 0.6 of the lane spacing above the first lane (at least enough for its markers), and 0.52 below the last.
  const pitch = Math.max(6, Math.min(maxPitch, availableHeight / (count + 0.12), (availableHeight - MARKER_HEIGHT) / (count - 0.48)));
  const first = lanesTop + Math.max(MARKER_HEIGHT, 0.6 * pitch);
  const lanes = Array.from({ length: count }, (_, i) => Math.round(first + i * pitch) + 0.5);
  const lanesBottom = Math.round(first + (count - 1 + 0.52) * pitch);
  return {
    width,
    height,
    left: width < 432 ? 50 : 64,
    right: Math.max(80, width - (width < 600 ? 8 : 16)),
    chapters: hasChapters ? 9 : null,
    flagRows: Array.from({ length: rows }, (_, i) => top + 9 + i * 15),
    lanesTop,
    lanesBottom,
    pitch,
    lanes,
    bar: Math.max(4, Math.min(7, pitch * 0.3)),
    axis: lanesBottom + 11.5,
  };
}

/** A tick of the time axis, with its x coordinate and label. */
export interface PositionedAxisTick {
  readonly px: number;
  readonly label: string;
  /** True for major ticks, roughly every fifth, whose labels are bold. */
  readonly isStrong: boolean;
}

/** The playhead's x coordinate, and the time label shown for it on the axis. */
export interface PlayheadPositionAndLabel {
  readonly px: number;
  readonly text: string;
}

const PILL_HEIGHT = 16;
/** The minimum distance from the lanes' left edge to the centre of the playhead's label. */
const PILL_INSET = 18;

/** Paints a vertical grid line behind the timeline's rows for each tick of the axis. */
export function paintGrid(
  { ctx, palette }: LanePaintContext,
  { lanesTop, lanesBottom }: LaneLayout,
  ticks: readonly PositionedAxisTick[],
): void {
  ctx.fillStyle = palette.subtle;
  for (const { px } of ticks) ctx.fillRect(Math.round(px), lanesTop, 1, lanesBottom - lanesTop);
}

/** Paints the labels of the time axis, omitting those that would overlap the playhead's label. */
export function paintAxis(
  { ctx, palette }: LanePaintContext,
  layout: LaneLayout,
  ticks: readonly PositionedAxisTick[],
  playhead: PlayheadPositionAndLabel | null,
): void {
  const [from, to] = playhead === null ? [0, 0] : playheadLabelXRange(layout, playhead);
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  for (const { px, label, isStrong } of ticks) {
    const half = label.length * 3 + 5;
    if (px < layout.left - 1 || px > layout.right || px + half - 5 > layout.width || (px + half > from && px - half < to)) continue;
    ctx.font = `${isStrong ? 600 : 400} 11px ${palette.fontData}`;
    ctx.fillStyle = isStrong ? palette.textSecondary : palette.textMuted;
    ctx.fillText(label, px, layout.axis);
  }
}

/**
 * Returns the horizontal extent of the playhead's time label, in px. The label stays visible even when the playhead is scrolled
 * out of view.
 */
export function playheadLabelXRange(
  { left, right, width }: LaneLayout,
  { px, text }: PlayheadPositionAndLabel,
): [from: number, to: number] {
  const half = text.length * 3.35 + 7;
  const middle = Math.min(right, width - half - 2, Math.max(left + PILL_INSET, px));
  return [middle - half, middle + half];
}

/** Paints the playback position as a line across a timeline's rows, with its time in a label on the axis. */
export function paintPlayhead({ ctx, palette }: LanePaintContext, layout: LaneLayout, playhead: PlayheadPositionAndLabel): void {
  const { px, text } = playhead;
  const [from, to] = playheadLabelXRange(layout, playhead);
  const visible = px >= layout.left - 1 && px <= layout.right + 1;
  ctx.fillStyle = palette.foreground;
  const top = layout.axis - PILL_HEIGHT / 2;
  if (visible) {
    ctx.fillRect(px - 0.875, layout.lanesTop - 4, 1.75, layout.lanesBottom - layout.lanesTop + 4);
    ctx.beginPath();
    ctx.moveTo(px - 4, top + 0.5);
    ctx.lineTo(px, top - 3.5);
    ctx.lineTo(px + 4, top + 0.5);
    ctx.fill();
  }
  fillRoundedRect(ctx, from, top, to - from, PILL_HEIGHT, 3);
  ctx.fillStyle = palette.background;
  ctx.font = `600 11px ${palette.fontData}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  const arrow = px > layout.right + 1 ? ' ›' : px < layout.left - 1 ? '‹ ' : '';
  ctx.fillText(arrow === '‹ ' ? `‹${text}` : arrow === '' ? text : `${text}›`, (from + to) / 2, layout.axis + 0.5);
}
