// Draws the timeline of imported logs: each node's roles, events and messages, and the periods in which the cluster had no
// leader.

import type { AxisExtents } from '../../../session/importedLogs/eventIndexes.ts';
import type { ImportedMessage } from '../../../importers/importedTrace.ts';
import type { MemberState } from '../../../importers/why/leaderReport.ts';
import type { ImportedLogWords } from '../../../i18n/catalogue.ts';
import { listSentencesCitingLogs } from '../../state/importedLogs/leaderSelection.ts';
import { canvasColorsOf } from '../../viz/canvasPalette.ts';
import { type LaneStateSpan, paintLaneStateBox, paintLaneStateLabel } from '../../viz/laneStates.ts';
import {
  type PlayheadPositionAndLabel,
  paintOutlinedText,
  type LanePaintContext,
  type TimelineMessageLine,
  paintAxis,
  paintGrid,
  paintNodeMilestoneMark,
  paintPlayhead,
  paintNodeRoleSegment,
  paintProcessStatusMark,
  paintElectionMark,
  paintViolation,
  paintMessageLines,
  ELECTION_MARK_OFFSET,
} from '../../viz/lanePainting.ts';
import { type LogTimelineDrawingInput, laneCenterY, axisToX, xToAxis, logAxisTicks, formatLogTime } from './logTimelineGeometry.ts';
import { type VisibleItem, visibleItems } from './visibleItems.ts';

interface LogPaintContext extends LanePaintContext {
  readonly words: ImportedLogWords;
}

const TICK_SPACING_PX = 90;
/** The drawn length, in px, of a message of which only one end was logged. */
const STUB_LENGTH_PX = 16;
/** A leader that was elected in the last line has led for no time yet. */
const MIN_LEADER_PX = 4;
const CROWDED_MESSAGES = 100;
const MIN_MESSAGE_OPACITY = 0.12;

/** Beyond these numbers in view, only a selection is drawn: of a lane's periods, of its marks of one kind, and of the messages. */
const MAX_DRAWN = { periods: 400, marks: 120, messages: 3000 };
/** A mark or a stub reaches into the view from this far outside. */
const MARGIN_PX = 20;

function inView(
  scene: LogTimelineDrawingInput,
  extents: AxisExtents | undefined,
  count: number,
  isWanted?: (index: number) => boolean,
): VisibleItem[] {
  const view = { from: xToAxis(scene, scene.layout.left - MARGIN_PX), to: xToAxis(scene, scene.layout.width) };
  return extents === undefined ? [] : visibleItems(extents, view, count, isWanted);
}

/** Draws the whole timeline of imported logs, including its axis and playhead. */
export function paintLogTimeline(brush: LogPaintContext, scene: LogTimelineDrawingInput): void {
  const { ctx, palette } = brush;
  const { logs, layout, view } = scene;
  const count = Math.max(2, Math.floor((layout.right - layout.left) / TICK_SPACING_PX));
  const ticks = logAxisTicks(logs, view, count).map((tick) => ({ ...tick, px: axisToX(scene, tick.at) }));
  const playhead = playheadOf(scene);
  ctx.save();
  ctx.beginPath();
  ctx.rect(layout.left - 5, 0, layout.right - layout.left + 10, layout.lanesBottom + 1);
  ctx.clip();
  ctx.font = `600 11px ${palette.fontUi}`;
  ctx.textAlign = 'left';
  ctx.textBaseline = 'middle';
  paintWholeSeconds(brush, scene);
  paintGrid(brush, layout, ticks);
  paintGaps(brush, scene);
  paintMessages(brush, scene);
  const states = scene.lanes.flatMap((_, row) => [...laneStatesOf(brush, scene, row), ...memberStatesOf(brush, scene, row)]);
  for (const span of states) paintLaneStateBox(brush, layout, span);
  scene.lanes.forEach((_, row) => paintLane(brush, scene, row));
  for (const span of states) paintLaneStateLabel(brush, layout, span);
  paintMarks(brush, scene);
  paintDelays(brush, scene);
  ctx.restore();
  if (playhead !== null) paintPlayhead(brush, layout, playhead);
  paintAxis(brush, layout, ticks, playhead);
}

function playheadOf(scene: LogTimelineDrawingInput): PlayheadPositionAndLabel | null {
  const { logs, moment, time } = scene;
  const { axis } = logs.read;
  const at = axis.at[moment];
  if (axis.of === 'order' || time === null) return at === undefined ? null : { px: axisToX(scene, at), text: `#${moment + 1}` };
  return {
    px: axisToX(scene, time === logs.event(moment)?.time ? (at ?? time) : time),
    text: formatLogTime(logs, time, axis.resolution < 1000),
  };
}

/**
 * Shades each second that contains events, if timestamps have only whole seconds. Within a shaded second, positions show order
 * rather than time.
 */
function paintWholeSeconds({ ctx, palette }: LanePaintContext, scene: LogTimelineDrawingInput): void {
  const { of, at, resolution } = scene.logs.read.axis;
  const { left, lanesTop, lanesBottom } = scene.layout;
  const cell = axisToX(scene, scene.view.from + resolution) - left;
  if (of !== 'time' || resolution < 1000 || cell <= 5) return;
  ctx.fillStyle = palette.recessed;
  const [from, to] = [scene.view.from - 2 * resolution, scene.view.to + 2 * resolution];
  const seconds = new Set<number>();
  for (let i = 0; i < at.length; i += 1) {
    const each = at[i] as number;
    if (each > from && each < to) seconds.add(Math.floor(each / resolution) * resolution);
  }
  for (const second of seconds) ctx.fillRect(axisToX(scene, second), lanesTop, cell, lanesBottom - lanesTop);
}

/** Marks the periods without a leader: red if the leader was lost, grey if the change was intended. The selected change gets a label. */
function paintGaps(brush: LogPaintContext, scene: LogTimelineDrawingInput): void {
  const { ctx, palette, words } = brush;
  const { left, right, lanesTop, lanesBottom } = scene.layout;
  const painted = new Set<number>();
  for (const change of scene.answer?.report.changes ?? []) {
    const [min = 0] = change.withoutLeaderMs ?? [];
    const from = Math.max(left, axisToX(scene, Math.min(change.at, change.until - min)));
    const to = Math.min(right, axisToX(scene, change.until));
    if (to < from) continue;
    // Short periods of one colour on the same pixels are drawn only once.
    const pixel = 2 * Math.floor(from / 2) + Number(change.wanted);
    if (to - from < 2 && painted.has(pixel) && change !== scene.answer?.change) continue;
    painted.add(pixel);
    const colour = change.wanted ? palette.textSecondary : palette.error;
    ctx.fillStyle = colour;
    ctx.fillRect(from, lanesTop - 2, Math.max(2, to - from), 2);
    ctx.globalAlpha = 0.1;
    ctx.fillRect(from, lanesTop, Math.max(2, to - from), lanesBottom - lanesTop);
    ctx.globalAlpha = 1;
    if (change !== scene.answer?.change) continue;
    const text = words.lostLeader.inProductTerms(scene.answer.report, words.lostLeader.band(scene.answer.report, change));
    paintOutlinedText(brush, text, Math.min(from, right - ctx.measureText(text).width), lanesTop - 10, colour);
  }
}

/** Draws each slow operation as a bar under its node's lane, from the time at which it started. */
function paintDelays(brush: LogPaintContext, scene: LogTimelineDrawingInput): void {
  const { ctx, palette, words } = brush;
  const labelledTo = new Map<number, number>();
  for (const { kind, who, at, ms, count } of scene.answer === null ? [] : listSentencesCitingLogs(scene.answer)) {
    const isOne =
      kind === 'chore' || (kind === 'slowSync' && count === 1) || (kind === 'lateHeartbeat' && count < Math.max(3, scene.lanes.length));
    if (!isOne || ms === null) continue;
    const [from, to, y] = [axisToX(scene, at), axisToX(scene, at + ms), laneCenterY(scene, scene.names.indexOf(who[0] ?? '')) + 11];
    ctx.fillStyle = palette.foreground;
    ctx.fillRect(from, y - 1.5, Math.max(3, to - from), 3);
    if (to < (labelledTo.get(y) ?? 0)) continue;
    const text = words.lostLeader.length(ms);
    const { width } = ctx.measureText(text);
    paintOutlinedText(brush, text, to + 6 + width > scene.layout.right ? from - 6 - width : to + 6, y, palette.foreground);
    labelledTo.set(y, to + 44);
  }
}

function laneStatesOf({ words }: LogPaintContext, scene: LogTimelineDrawingInput, row: number): LaneStateSpan[] {
  const { trace, laneExtents } = scene.logs.read;
  const label = (node: string): string => scene.names[scene.lanes.findIndex((lane) => trace.lanes[lane]?.node === node)] ?? node;
  const lane = scene.lanes[row] ?? -1;
  return inView(scene, laneExtents[lane]?.faults, MAX_DRAWN.periods).flatMap(({ index, from, to }) => {
    const fault = trace.lanes[lane]?.faults[index];
    if (fault === undefined) return [];
    return {
      state: fault.state,
      label: words.fault(fault, label),
      from: axisToX(scene, from),
      to: axisToX(scene, fault.to === null ? scene.view.to : to),
      y: laneCenterY(scene, row),
    };
  });
}

const MEMBER_STATE_LOOKS: Partial<Record<MemberState, LaneStateSpan['state']>> = {
  stopped: 'down',
  sealed: 'down',
  down: 'down',
  removed: 'linksCut',
  frozen: 'frozen',
  unreachable: 'partitioned',
};

/** Returns the states that the explanation of a server's logs has inferred, so that the lanes show what its sentences say. */
function memberStatesOf({ words }: LogPaintContext, scene: LogTimelineDrawingInput, row: number): LaneStateSpan[] {
  const absences = scene.logs.read.laneExtents[scene.lanes[row] ?? -1]?.absences;
  return inView(scene, absences, MAX_DRAWN.periods).flatMap(({ index }) => {
    const span = scene.answer?.report.memberStates[absences?.states[index] ?? -1];
    const state = span && MEMBER_STATE_LOOKS[span.state];
    if (span === undefined || state === undefined || span.until < scene.view.from || span.from > scene.view.to) return [];
    return {
      state,
      label: words.lostLeader.state(span),
      from: axisToX(scene, span.from),
      to: axisToX(scene, span.until),
      y: laneCenterY(scene, row),
    };
  });
}

function paintLane(brush: LogPaintContext, scene: LogTimelineDrawingInput, row: number): void {
  const { logs, layout, view } = scene;
  const lane = scene.lanes[row] ?? -1;
  const extents = logs.read.laneExtents[lane];
  const y = laneCenterY(scene, row);
  const ends = inView(scene, extents?.lives, MAX_DRAWN.periods);
  // The role is unknown before the first process lifetime, between two lifetimes, and after the last.
  let known = view.from;
  for (const { from, to } of [...ends, { from: view.to, to: view.to }]) {
    paintNodeRoleSegment(brush, layout, { form: null, term: 0, from: axisToX(scene, known), to: axisToX(scene, from), y });
    known = Math.max(known, to);
  }
  for (const span of inView(scene, extents?.spans, MAX_DRAWN.periods)) {
    const { role = null, term = null } = logs.read.trace.lanes[lane]?.spans[span.index] ?? {};
    const from = axisToX(scene, span.from);
    const to = Math.max(axisToX(scene, span.to), role === 'leader' ? from + MIN_LEADER_PX : -Infinity);
    if (
      !paintNodeRoleSegment(brush, layout, { form: role, term: term ?? 0, from, to, y }) ||
      role !== 'leader' ||
      term === null ||
      layout.pitch < 20
    )
      continue;
    const [text, x] = [brush.words.term(term), Math.max(layout.left, from) + 8];
    if (x + brush.ctx.measureText(text).width < to)
      paintOutlinedText(brush, text, x, y - ELECTION_MARK_OFFSET - 3, canvasColorsOf(brush.palette, term).ink);
  }
}

/** Draws starts, stops, timeouts, leadership transfers and violations. */
function paintMarks(brush: LanePaintContext, scene: LogTimelineDrawingInput): void {
  const { logs, lanes, layout } = scene;
  const lines = scene.failureLine === null ? logs.violatingLines() : [{ file: 0, line: scene.failureLine }];
  const violations = new Set(lines.flatMap((line) => logs.eventsAt(line)));
  const marked = lanes
    .flatMap((lane) => logs.read.laneExtents[lane]?.marks ?? [])
    .flatMap((marks) => inView(scene, marks, MAX_DRAWN.marks).map(({ index }) => marks.events[index] ?? 0));
  Int32Array.from(new Set([...violations, ...marked]))
    .sort()
    .forEach((i) => {
      const event = logs.event(i);
      if (event === null) return;
      const [x, row] = [axisToX(scene, logs.read.axis.at[i] ?? 0), lanes.indexOf(event.lane)];
      if (row < 0 || x < layout.left - 5 || x > layout.width) return;
      if (violations.has(i)) paintViolation(brush, layout, x);
      if (event.kind === 'timeout') paintElectionMark(brush, x, laneCenterY(scene, row) - ELECTION_MARK_OFFSET, brush.palette.foreground);
      else if (event.kind === 'transfer')
        paintNodeMilestoneMark(brush, { kind: 'handover', term: logs.termAt(i) ?? 0 }, x, laneCenterY(scene, row) - ELECTION_MARK_OFFSET);
      else if (event.kind === 'start' || event.kind === 'stop')
        paintProcessStatusMark(brush, event.kind === 'stop' ? 'stopped' : 'start', x, laneCenterY(scene, row));
    });
}

/** Draws messages: a solid line if both ends were logged, and a dotted stub if only one was. */
function paintMessages(brush: LanePaintContext, scene: LogTimelineDrawingInput): void {
  const { trace } = scene.logs.read;
  const rows = new Map(scene.lanes.map((lane, row) => [trace.lanes[lane]?.node, row]));
  const isOwn = (index: number): boolean => {
    const { sent, received } = trace.messages[index] as ImportedMessage;
    return scene.lanes.includes(trace.events.laneOf(sent ?? received ?? 0));
  };
  const visible = inView(scene, scene.logs.read.messageExtents, MAX_DRAWN.messages, trace.clusters.length > 1 ? isOwn : undefined);
  const { sends = [], receives } = scene.logs.event(scene.moment) ?? {};
  const messages = [...new Set([...visible.map(({ index }) => index), ...sends, receives ?? -1])].flatMap(
    (index) => trace.messages[index] ?? [],
  );
  for (const isWhole of [false, true]) {
    const ways = new Map<string, TimelineMessageLine>();
    const selected: TimelineMessageLine[] = [];
    for (const message of messages) {
      const way = isWhole === (message.sent !== null && message.received !== null) ? messageLineOf(scene, message, rows) : null;
      if (way === null) continue;
      if (message.sent === scene.moment || message.received === scene.moment) selected.push(way);
      // Draw messages that fall on the same pixels only once.
      else ways.set(`${Math.round(way.x0)} ${Math.round(way.x1)} ${way.y0} ${way.y1}`, way);
    }
    brush.ctx.setLineDash(isWhole ? [] : [2, 3]);
    // So many lines would hide the lanes, so they fade until the user zooms in.
    brush.ctx.globalAlpha = Math.max(MIN_MESSAGE_OPACITY, Math.min(1, CROWDED_MESSAGES / ways.size));
    paintMessageLines(brush, ways.values(), 1.25);
    brush.ctx.globalAlpha = 1;
    paintMessageLines(brush, selected, 2, brush.palette.foreground);
  }
}

/** Returns a message's line in px, or null if the message is out of view or one of its nodes has no row. */
function messageLineOf(
  scene: LogTimelineDrawingInput,
  { from, to, term, sent, received }: ImportedMessage,
  rows: ReadonlyMap<string | undefined, number>,
): TimelineMessageLine | null {
  const { axis } = scene.logs.read;
  const [fromRow, toRow, first] = [rows.get(from), rows.get(to), sent ?? received ?? -1];
  if (fromRow === undefined || toRow === undefined) return null;
  const [x0, x1, y0, y1] = [
    axisToX(scene, axis.at[first] ?? 0),
    axisToX(scene, axis.at[received ?? first] ?? 0),
    laneCenterY(scene, fromRow),
    laneCenterY(scene, toRow),
  ];
  if (x1 + STUB_LENGTH_PX < scene.layout.left || x0 > scene.layout.width) return null;
  const way = { term: term ?? 0, x0, y0, x1, y1 };
  if (sent === null) return { ...way, x0: x0 - STUB_LENGTH_PX, y0: y1 + (y0 - y1) * 0.7 };
  return received === null ? { ...way, x1: x1 + STUB_LENGTH_PX, y1: y0 + (y1 - y0) * 0.7 } : way;
}
