/** One whole drawing of the timeline, back to front. */
import type { CauseEdge, CausePoint } from '../../../session/facts/timeline/timelineCauses.ts';
import { addCross, box, haloText, paintRole, paintTriangle, TRIANGLE_UP } from '../../viz/lanePicture.ts';
import { paintAxis, paintGrid, paintPlayhead } from '../../viz/timeAxis.ts';
import { paintDropLines, paintFlags, paintTouches } from './paintFlags.ts';
import { axisTicks, paintForgotten, paintSunk, playheadOf } from './paintGround.ts';
import { paintMarks } from './paintMarks.ts';
import { paintMessages } from './paintMessages.ts';
import { DISC, type PlacedChapter } from './placeChapters.ts';
import { inSight, laneY, type TimelineBrush, type TimelineScene } from './timelineScene.ts';

export function paint(brush: TimelineBrush, scene: TimelineScene): void {
  const { ctx } = brush;
  const { layout } = scene;
  ctx.clearRect(0, 0, layout.width, layout.height);
  const places = axisTicks(scene);
  ctx.save();
  ctx.beginPath();
  // Marks at the very edge keep their outer half; names and axis stay free of lines.
  ctx.rect(layout.left - 5, 0, layout.right - layout.left + 10, layout.lanesBottom + 1);
  ctx.clip();
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left, 0, layout.right - layout.left, layout.lanesBottom + 1);
  ctx.clip();
  paintSunk(brush, scene, 1);
  paintGrid(brush, layout, places);
  paintSelectedLane(brush, scene);
  paintDropLines(brush, scene);
  paintMessages(brush, scene);
  ctx.restore();
  paintLanes(brush, scene);
  paintMarks(brush, scene);
  // Over what is known of the future, so that it is there but weak.
  paintSunk(brush, scene, 0.64);
  paintForgotten(brush, scene);
  paintArmed(brush, scene);
  ctx.restore();
  paintChapters(brush, scene);
  paintTouches(brush, scene);
  paintFlags(brush, scene);
  paintPlayhead(brush, layout, playheadOf(scene));
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 5, 0, layout.width - layout.left + 5, layout.lanesBottom + 1);
  ctx.clip();
  paintPath(brush, scene);
  paintRuled(brush, scene);
  ctx.restore();
  paintAxis(brush, layout, places, playheadOf(scene));
}

function paintLanes(brush: TimelineBrush, scene: TimelineScene): void {
  const { layout, view, timeline } = scene;
  for (const segments of timeline.segments) {
    for (const { role, old, paused, term, from, to, lane } of segments) {
      const form = role === 'leader' && old ? 'oldLeader' : role;
      brush.ctx.globalAlpha = paused ? 0.35 : 1;
      if (!paintRole(brush, layout, { form, term, from: view.applyX(from), to: view.applyX(to ?? scene.lanesEnd), y: laneY(scene, lane) }))
        continue;
      if (paused) brush.seen.add('paused');
      if (form !== null) brush.seen.add(form);
    }
  }
  brush.ctx.globalAlpha = 1;
}

function paintSelectedLane({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  if (scene.selectedLane === null) return;
  const { left, right, pitch } = scene.layout;
  const y = laneY(scene, scene.selectedLane);
  ctx.fillStyle = palette.soft;
  ctx.fillRect(left, y - pitch / 2 + 1, right - left, pitch - 2);
}

// Where one rule has decided something: the bar that it has in its list, on the lane of each event.

const WIDE = 3;
const HIGH = 12;
/** Closer ones are one bar. */
const APART = 2;

function paintRuled({ ctx, palette }: TimelineBrush, scene: TimelineScene): void {
  const last = new Map<number, number>();
  for (const { at, lane } of scene.ruled) {
    const px = scene.view.applyX(at);
    if (!inSight(scene, at) || px - (last.get(lane) ?? -Infinity) < APART) continue;
    last.set(lane, px);
    const y = laneY(scene, lane);
    ctx.fillStyle = palette.ground;
    box(ctx, px - WIDE / 2 - 1, y - HIGH / 2 - 1, WIDE + 2, HIGH + 2, 2);
    ctx.fillStyle = palette.ink;
    box(ctx, px - WIDE / 2, y - HIGH / 2, WIDE, HIGH, 1);
  }
}

// Before the first event: how far each election timer has to run. These are timers that are set, no predictions.

function paintArmed(brush: TimelineBrush, scene: TimelineScene): void {
  const { ctx, palette, words } = brush;
  const { left } = scene.layout;
  const from = Math.max(left, scene.view.applyX(scene.cursor));
  for (const timer of scene.armed) {
    const x = scene.view.applyX(timer.at);
    const y = laneY(scene, timer.lane);
    ctx.strokeStyle = palette.dots;
    ctx.lineWidth = 1.5;
    ctx.setLineDash([1.5, 4]);
    ctx.beginPath();
    ctx.moveTo(from, y);
    ctx.lineTo(x, y);
    ctx.stroke();
    ctx.setLineDash([]);
    paintTriangle(brush, x, y + TRIANGLE_UP / 4, timer.first ? palette.ink : palette.mute, timer.first ? 2 : 1.25);
    if (!timer.first) continue;
    brush.seen.add('election');
    ctx.font = `11px ${palette.fontUi}`;
    ctx.textAlign = 'left';
    ctx.textBaseline = 'middle';
    haloText(brush, words.firstTimer(scene.timeline.lanes[timer.lane] ?? '', timer.at), x + 11, y, palette.ink);
  }
}

// The row of a story's chapters: letter, name, and a rule under each one's stretch.

function paintChapters(brush: TimelineBrush, scene: TimelineScene): void {
  const y = scene.layout.chapters;
  if (y === null) return;
  for (const placed of scene.chapters) paintChapter(brush, scene, placed, y);
  brush.ctx.globalAlpha = 1;
}

function paintChapter({ ctx, palette }: TimelineBrush, scene: TimelineScene, { chapter, x, to, label }: PlacedChapter, y: number): void {
  const { current, from, letter } = chapter;
  const ahead = !current && from >= scene.cursor;
  ctx.fillStyle = current ? palette.ink : palette.dots;
  ctx.globalAlpha = current ? 1 : 0.6;
  ctx.fillRect(x, y + 10, Math.max(2, to - x - 3), current ? 2 : 1);
  ctx.globalAlpha = 1;
  const middle = x + DISC / 2;
  ctx.beginPath();
  ctx.arc(middle, y, DISC / 2 - 0.5, 0, 2 * Math.PI);
  ctx.fillStyle = current ? palette.ink : palette.ground;
  ctx.fill();
  ctx.strokeStyle = current ? palette.ink : palette.dots;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'center';
  ctx.font = `600 10px ${palette.fontUi}`;
  ctx.fillStyle = current ? palette.ground : palette.text2;
  ctx.fillText(letter, middle, y + 0.5);
  ctx.textAlign = 'left';
  ctx.font = `${current ? 600 : 400} 11px ${palette.fontUi}`;
  ctx.fillStyle = current ? palette.ink : ahead ? palette.mute : palette.text2;
  ctx.fillText(label, x + DISC + 5, y + 0.5);
}

// The selection's causes, in ink over everything else; what lies ahead of the playhead is dotted.

const NODE = 3.75;

function paintPath(brush: TimelineBrush, scene: TimelineScene): void {
  const { edges, points } = scene.path;
  if (edges.length === 0 && points.length === 0) return;
  const { ctx, palette, seen } = brush;
  for (const edge of edges) paintEdge(brush, scene, edge);
  ctx.setLineDash([]);
  ctx.strokeStyle = palette.bad;
  ctx.lineWidth = 2;
  ctx.beginPath();
  for (const edge of edges) {
    const end = endOf(edge, edge.share);
    if (edge.share === 1 || end.at > scene.cursor) continue;
    seen.add('lost');
    addCross(ctx, scene.view.applyX(end.at), yOf(scene, end.lane), 3.5);
  }
  ctx.stroke();
  for (const point of points) paintPoint(brush, scene, point);
  ctx.setLineDash([]);
}

/** A place between lanes, as a fraction of lanes. */
function endOf(edge: CauseEdge, share: number): { at: number; lane: number } {
  return {
    at: edge.fromAt + (edge.toAt - edge.fromAt) * share,
    lane: edge.fromLane + (edge.toLane - edge.fromLane) * share,
  };
}

function yOf(scene: TimelineScene, lane: number): number {
  return (
    laneY(scene, 0) + lane * ((laneY(scene, scene.layout.lanes.length - 1) - laneY(scene, 0)) / Math.max(1, scene.layout.lanes.length - 1))
  );
}

function paintEdge({ ctx, palette }: TimelineBrush, scene: TimelineScene, edge: CauseEdge): void {
  const way = edge.toAt - edge.fromAt;
  const past = way === 0 ? 1 : Math.min(1, Math.max(0, (scene.cursor - edge.fromAt) / way));
  ctx.strokeStyle = palette.ink;
  ctx.lineWidth = edge.selected ? 2.5 : 2;
  const part = (from: number, to: number, dash: number[]): void => {
    if (to <= from) return;
    const a = endOf(edge, from);
    const b = endOf(edge, to);
    ctx.setLineDash(dash);
    ctx.beginPath();
    ctx.moveTo(scene.view.applyX(a.at), yOf(scene, a.lane));
    ctx.lineTo(scene.view.applyX(b.at), yOf(scene, b.lane));
    ctx.stroke();
  };
  part(0, Math.min(past, edge.share), []);
  part(Math.min(past, edge.share), edge.share, [1.5, 3.5]);
}

function paintPoint({ ctx, palette }: TimelineBrush, scene: TimelineScene, point: CausePoint): void {
  if (!inSight(scene, point.at)) return;
  const x = scene.view.applyX(point.at);
  const y = laneY(scene, point.lane);
  const ahead = point.at > scene.cursor || point.event === null;
  ctx.setLineDash(ahead ? [2, 1.8] : []);
  ctx.strokeStyle = palette.ink;
  ctx.lineWidth = 1.5;
  ctx.fillStyle = point.selected && !ahead ? palette.ink : palette.ground;
  ctx.beginPath();
  ctx.arc(x, y, NODE, 0, 2 * Math.PI);
  ctx.fill();
  ctx.stroke();
  if (!ahead || !point.selected || scene.ahead === null) return;
  ctx.setLineDash([]);
  ctx.font = `600 11px ${palette.fontUi}`;
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  const width = ctx.measureText(scene.ahead).width;
  const fits = x + 10 + width < scene.layout.width - 4;
  haloText({ ctx, palette }, scene.ahead, fits ? x + 10 : x - 10 - width, y, palette.ink);
}
