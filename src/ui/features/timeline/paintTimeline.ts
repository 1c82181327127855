// Paints the whole timeline once: the background, messages, one row per node, event marks, the causes of the selected item, and the axis.

import { ticks } from 'd3';
import { formatMsAsSeconds } from '../../../base/numberFormat.ts';
import type { CausePathEdge, CausePathPoint } from '../../../session/facts/timeline/timelineCauses.ts';
import {
  addCrossToPath,
  type PlayheadPositionAndLabel,
  fillRoundedRect,
  paintOutlinedText,
  paintAxis,
  paintGrid,
  paintPlayhead,
  paintNodeRoleSegment,
  paintElectionMark,
  type PositionedAxisTick,
  ELECTION_MARK_OFFSET,
} from '../../viz/lanePainting.ts';
import { paintCommandFlagPoles, paintCommandFlags, paintLaneEventMarks, paintManualStepTicks } from './paintMarks.ts';
import { isInView, laneY, type TimelinePaintContext, type TimelineScene } from './timelineScene.ts';
import { CHAPTER_MARKER_SIZE, type PlacedChapter } from './timelineLabels.ts';
import { paintMessages } from './paintMessages.ts';

/** Clears the canvas and paints everything in the timeline, back to front. */
export function paintTimeline(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const { ctx } = paintContext;
  const { layout } = scene;
  ctx.clearRect(0, 0, layout.width, layout.height);
  const places = axisTicks(scene);
  ctx.save();
  ctx.beginPath();
  // The clip extends 5 px past the lanes, so that marks at the very edge stay whole. Lines are kept off the names and the axis.
  ctx.rect(layout.left - 5, 0, layout.right - layout.left + 10, layout.lanesBottom + 1);
  ctx.clip();
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left, 0, layout.right - layout.left, layout.lanesBottom + 1);
  ctx.clip();
  shadeFuture(paintContext, scene, 1);
  paintGrid(paintContext, layout, places);
  paintSelectedLane(paintContext, scene);
  paintCommandFlagPoles(paintContext, scene);
  paintMessages(paintContext, scene);
  ctx.restore();
  paintLanes(paintContext, scene);
  paintLaneEventMarks(paintContext, scene);
  // Shade the future a second time, translucently, so that its recorded events are visible but faint.
  shadeFuture(paintContext, scene, 0.64);
  paintEarlierEventsHint(paintContext, scene);
  paintInitialTimers(paintContext, scene);
  ctx.restore();
  paintChapters(paintContext, scene);
  paintManualStepTicks(paintContext, scene);
  paintCommandFlags(paintContext, scene);
  paintPlayhead(paintContext, layout, playheadPositionAndLabel(scene));
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 5, 0, layout.width - layout.left + 5, layout.lanesBottom + 1);
  ctx.clip();
  paintCausePath(paintContext, scene);
  paintRuleEvents(paintContext, scene);
  paintNumberedEvents(paintContext, scene);
  ctx.restore();
  paintAxis(paintContext, layout, places, playheadPositionAndLabel(scene));
}

function paintLanes(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const { layout, view, timeline } = scene;
  for (const segments of timeline.segments) {
    for (const { role, old, paused, term, from, to, lane } of segments) {
      const form = role === 'leader' && old ? 'oldLeader' : role;
      paintContext.ctx.globalAlpha = paused ? 0.35 : 1;
      if (
        !paintNodeRoleSegment(paintContext, layout, {
          form,
          term,
          from: view.applyX(from),
          to: view.applyX(to ?? scene.lanesEnd),
          y: laneY(scene, lane),
        })
      )
        continue;
      if (paused) paintContext.seen.add('paused');
      if (form !== null) paintContext.seen.add(form);
    }
  }
  paintContext.ctx.globalAlpha = 1;
}

function paintSelectedLane({ ctx, palette }: TimelinePaintContext, scene: TimelineScene): void {
  if (scene.selectedLane === null) return;
  const { left, right, pitch } = scene.layout;
  const y = laneY(scene, scene.selectedLane);
  ctx.fillStyle = palette.subtle;
  ctx.fillRect(left, y - pitch / 2 + 1, right - left, pitch - 2);
}

// The size of the bar that marks an event decided by the highlighted rule. It matches the bar in the list of rules.

const RULE_BAR_WIDTH = 3;
const RULE_BAR_HEIGHT = 12;
/** Bars closer together than this many px are drawn as one. */
const MIN_RULE_BAR_GAP = 2;

function paintRuleEvents({ ctx, palette }: TimelinePaintContext, scene: TimelineScene): void {
  const last = new Map<number, number>();
  for (const { at, lane } of scene.ruleEvents) {
    const px = scene.view.applyX(at);
    if (!isInView(scene, at) || px - (last.get(lane) ?? -Infinity) < MIN_RULE_BAR_GAP) continue;
    last.set(lane, px);
    const y = laneY(scene, lane);
    ctx.fillStyle = palette.background;
    fillRoundedRect(ctx, px - RULE_BAR_WIDTH / 2 - 1, y - RULE_BAR_HEIGHT / 2 - 1, RULE_BAR_WIDTH + 2, RULE_BAR_HEIGHT + 2, 2);
    ctx.fillStyle = palette.foreground;
    fillRoundedRect(ctx, px - RULE_BAR_WIDTH / 2, y - RULE_BAR_HEIGHT / 2, RULE_BAR_WIDTH, RULE_BAR_HEIGHT, 1);
  }
}

const NUMBER_RADIUS = 8;

function paintNumberedEvents({ ctx, palette }: TimelinePaintContext, scene: TimelineScene): void {
  ctx.font = `600 11px ${palette.fontUi}`;
  ctx.textAlign = 'center';
  ctx.textBaseline = 'middle';
  scene.numbered.forEach(({ at, lane }, i) => {
    if (lane < 0 || !isInView(scene, at)) return;
    const [x, y] = [scene.view.applyX(at), laneY(scene, lane)];
    for (const [fill, radius] of [
      [palette.background, NUMBER_RADIUS + 1.5],
      [palette.foreground, NUMBER_RADIUS],
    ] as const) {
      ctx.fillStyle = fill;
      fillRoundedRect(ctx, x - radius, y - radius, 2 * radius, 2 * radius, radius);
    }
    ctx.fillStyle = palette.background;
    ctx.fillText(String(i + 1), x, y + 0.5);
  });
}

// Paints when each node's election timer will fire, before the first event. These are the timers as set, and not predictions.

function paintInitialTimers(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const { ctx, palette, words } = paintContext;
  const { left } = scene.layout;
  const from = Math.max(left, scene.view.applyX(scene.cursor));
  for (const timer of scene.initialTimers) {
    const x = scene.view.applyX(timer.at);
    const y = laneY(scene, timer.lane);
    ctx.strokeStyle = palette.guideLine;
    ctx.lineWidth = 1.5;
    ctx.setLineDash([1.5, 4]);
    ctx.beginPath();
    ctx.moveTo(from, y);
    ctx.lineTo(x, y);
    ctx.stroke();
    ctx.setLineDash([]);
    paintElectionMark(
      paintContext,
      x,
      y + ELECTION_MARK_OFFSET / 4,
      timer.first ? palette.foreground : palette.textMuted,
      timer.first ? 2 : 1.25,
    );
    if (!timer.first) continue;
    paintContext.seen.add('election');
    ctx.font = `11px ${palette.fontUi}`;
    ctx.textAlign = 'left';
    ctx.textBaseline = 'middle';
    paintOutlinedText(paintContext, words.firstTimer(scene.timeline.lanes[timer.lane] ?? '', timer.at), x + 11, y, palette.foreground);
  }
}

// Paints the row of a story's chapters: each one's letter and name, and a line under its range.

function paintChapters(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const y = scene.layout.chapters;
  if (y === null) return;
  for (const placed of scene.chapters) paintChapter(paintContext, scene, placed, y);
  paintContext.ctx.globalAlpha = 1;
}

function paintChapter(
  { ctx, palette }: TimelinePaintContext,
  scene: TimelineScene,
  { chapter, x, to, label }: PlacedChapter,
  y: number,
): void {
  const { current, from, letter } = chapter;
  const ahead = !current && from >= scene.cursor;
  ctx.fillStyle = current ? palette.foreground : palette.guideLine;
  ctx.globalAlpha = current ? 1 : 0.6;
  ctx.fillRect(x, y + 10, Math.max(2, to - x - 3), current ? 2 : 1);
  ctx.globalAlpha = 1;
  const middle = x + CHAPTER_MARKER_SIZE / 2;
  ctx.beginPath();
  ctx.arc(middle, y, CHAPTER_MARKER_SIZE / 2 - 0.5, 0, 2 * Math.PI);
  ctx.fillStyle = current ? palette.foreground : palette.background;
  ctx.fill();
  ctx.strokeStyle = current ? palette.foreground : palette.guideLine;
  ctx.lineWidth = 1;
  ctx.stroke();
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'center';
  ctx.font = `600 10px ${palette.fontUi}`;
  ctx.fillStyle = current ? palette.background : palette.textSecondary;
  ctx.fillText(letter, middle, y + 0.5);
  ctx.textAlign = 'left';
  ctx.font = `${current ? 600 : 400} 11px ${palette.fontUi}`;
  ctx.fillStyle = current ? palette.foreground : ahead ? palette.textMuted : palette.textSecondary;
  ctx.fillText(label, x + CHAPTER_MARKER_SIZE + 5, y + 0.5);
}

// The radius of a point on the path of causes. The path is painted over everything else, and dotted after the playhead.

const CAUSE_POINT_RADIUS = 3.75;

function paintCausePath(paintContext: TimelinePaintContext, scene: TimelineScene): void {
  const { edges, points } = scene.path;
  if (edges.length === 0 && points.length === 0) return;
  const { ctx, palette, seen } = paintContext;
  for (const edge of edges) paintEdge(paintContext, scene, edge);
  ctx.setLineDash([]);
  ctx.strokeStyle = palette.error;
  ctx.lineWidth = 2;
  ctx.beginPath();
  for (const edge of edges) {
    const end = pointOnEdge(edge, edge.share);
    if (edge.share === 1 || end.at > scene.cursor) continue;
    seen.add('lost');
    addCrossToPath(ctx, scene.view.applyX(end.at), yOf(scene, end.lane), 3.5);
  }
  ctx.stroke();
  for (const point of points) paintPoint(paintContext, scene, point);
  ctx.setLineDash([]);
}

/** Returns the point at a fraction of an edge. Its lane number can be fractional. */
function pointOnEdge(edge: CausePathEdge, share: number): { at: number; lane: number } {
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

function paintEdge({ ctx, palette }: TimelinePaintContext, scene: TimelineScene, edge: CausePathEdge): void {
  const way = edge.toAt - edge.fromAt;
  const past = way === 0 ? 1 : Math.min(1, Math.max(0, (scene.cursor - edge.fromAt) / way));
  ctx.strokeStyle = palette.foreground;
  ctx.lineWidth = edge.selected ? 2.5 : 2;
  const part = (from: number, to: number, dash: number[]): void => {
    if (to <= from) return;
    const a = pointOnEdge(edge, from);
    const b = pointOnEdge(edge, to);
    ctx.setLineDash(dash);
    ctx.beginPath();
    ctx.moveTo(scene.view.applyX(a.at), yOf(scene, a.lane));
    ctx.lineTo(scene.view.applyX(b.at), yOf(scene, b.lane));
    ctx.stroke();
  };
  part(0, Math.min(past, edge.share), []);
  part(Math.min(past, edge.share), edge.share, [1.5, 3.5]);
}

function paintPoint({ ctx, palette }: TimelinePaintContext, scene: TimelineScene, point: CausePathPoint): void {
  if (!isInView(scene, point.at)) return;
  const x = scene.view.applyX(point.at);
  const y = laneY(scene, point.lane);
  const ahead = point.at > scene.cursor || point.event === null;
  ctx.setLineDash(ahead ? [2, 1.8] : []);
  ctx.strokeStyle = palette.foreground;
  ctx.lineWidth = 1.5;
  ctx.fillStyle = point.selected && !ahead ? palette.foreground : palette.background;
  ctx.beginPath();
  ctx.arc(x, y, CAUSE_POINT_RADIUS, 0, 2 * Math.PI);
  ctx.fill();
  ctx.stroke();
  if (!ahead || !point.selected || scene.ahead === null) return;
  ctx.setLineDash([]);
  ctx.font = `600 11px ${palette.fontUi}`;
  ctx.textBaseline = 'middle';
  ctx.textAlign = 'left';
  const width = ctx.measureText(scene.ahead).width;
  const fits = x + 10 + width < scene.layout.width - 4;
  paintOutlinedText({ ctx, palette }, scene.ahead, fits ? x + 10 : x - 10 - width, y, palette.foreground);
}

/** The minimum distance between two labels of the axis, in px. */
const MIN_TICK_SPACING = 78;

/** Returns the ticks of the axis, at round values within the visible range. */
function axisTicks(scene: TimelineScene): PositionedAxisTick[] {
  const { layout, view, timeline } = scene;
  const from = Math.max(0, view.invertX(layout.left));
  const to = view.invertX(layout.right);
  const count = Math.max(2, Math.floor((layout.right - layout.left) / MIN_TICK_SPACING));
  const places = ticks(from, to, count);
  const step = (places[1] ?? 1) - (places[0] ?? 0);
  const strong = (at: number): boolean => Math.abs(at / (step * 5) - Math.round(at / (step * 5))) < 1e-6;
  if (timeline.axis === 'events') {
    return places.filter(Number.isInteger).map((at) => ({ px: view.applyX(at), label: String(at), isStrong: strong(at) }));
  }
  const decimals = Math.min(6, Math.max(0, Math.ceil(3 - Math.log10(step) - 1e-9)));
  return places.map((at) => ({ px: view.applyX(at), label: formatMsAsSeconds(at, decimals), isStrong: strong(at) }));
}

/** Shades the area to the right of the playhead, which hasn't happened yet. */
function shadeFuture({ ctx, palette }: TimelinePaintContext, scene: TimelineScene, strength: number): void {
  const { layout, view, cursor } = scene;
  const from = Math.max(layout.left, view.applyX(cursor));
  if (from >= layout.right) return;
  const { lanesTop, lanesBottom } = layout;
  ctx.globalAlpha = strength;
  ctx.fillStyle = palette.recessed;
  ctx.fillRect(from, lanesTop, layout.right - from, lanesBottom - lanesTop);
  ctx.globalAlpha = 1;
}

/** Paints a hint on how to reach earlier events, in the area before the first event that the page has loaded. */
function paintEarlierEventsHint({ ctx, palette, words }: TimelinePaintContext, scene: TimelineScene): void {
  const { layout, view, timeline } = scene;
  const edge = view.applyX(timeline.start);
  if (timeline.start === 0 || edge <= layout.left + 8) return;
  ctx.font = `11px ${palette.fontUi}`;
  ctx.fillStyle = palette.textMuted;
  ctx.textAlign = 'right';
  ctx.textBaseline = 'middle';
  const middle = (layout.lanesTop + layout.lanesBottom) / 2;
  ctx.fillText(words.earlier, Math.min(edge, layout.right) - 10, middle);
}

/**
 * Returns the x position and label of the timeline's playhead. The label is the time in seconds, or the event number in a run
 * whose events are triggered by hand.
 */
export function playheadPositionAndLabel({ timeline, view, cursor }: TimelineScene): PlayheadPositionAndLabel {
  return { px: view.applyX(cursor), text: timeline.axis === 'time' ? formatMsAsSeconds(cursor) : `#${Math.round(cursor)}` };
}
