// Lays out and draws the timeline of imported logs: each node's roles, events and messages, and the periods in which the cluster
// had no leader.

import { scaleUtc, ticks } from 'd3';
import type { ImportedMessage, ProcessLifetime } from '../../../importers/importedTrace.ts';
import { clockKindOf } from '../../../importers/timestamps.ts';
import type { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import type { ImportedLogWords } from '../../../i18n/catalogue.ts';
import { type LeaderChangeSelection, numberedStatementsOf } from '../../state/importedLogs/importedLogsStore.ts';
import { canvasColorsOf } from '../../viz/canvasPalette.ts';
import {
  type AxisPlayhead,
  paintOutlinedText,
  type LanePaintContext,
  type LaneLayout,
  layoutLanes,
  type MessageLine,
  paintAxis,
  paintGrid,
  paintMilestone,
  paintPlayhead,
  paintRoleStretch,
  paintStatusMark,
  paintElectionMark,
  paintViolation,
  paintMessageLines,
  ELECTION_MARK_OFFSET,
} from '../../viz/lanePainting.ts';

interface LogPaintContext extends LanePaintContext {
  readonly words: ImportedLogWords;
}

const TICK_SPACING_PX = 90;
/** The drawn length, in px, of a message of which only one end was logged. */
const STUB_LENGTH_PX = 16;

/** Draws the whole timeline of imported logs, including its axis and playhead. */
export function paintLogTimeline(brush: LogPaintContext, scene: LogTimelineScene): void {
  const { ctx, palette } = brush;
  const { logs, layout, view } = scene;
  const count = Math.max(2, Math.floor((layout.right - layout.left) / TICK_SPACING_PX));
  const ticks = ticksOf(logs, view, count).map((tick) => ({ ...tick, px: xOf(scene, tick.at) }));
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
  scene.lanes.forEach((_, row) => paintLane(brush, scene, row));
  paintMarks(brush, scene);
  paintDelays(brush, scene);
  ctx.restore();
  if (playhead !== null) paintPlayhead(brush, layout, playhead);
  paintAxis(brush, layout, ticks, playhead);
}

function playheadOf(scene: LogTimelineScene): AxisPlayhead | null {
  const { logs, moment, time } = scene;
  const { axis } = logs.read;
  const at = axis.at[moment];
  if (axis.of === 'order' || time === null) return at === undefined ? null : { px: xOf(scene, at), text: `#${moment + 1}` };
  return {
    px: xOf(scene, time === logs.event(moment)?.time ? (at ?? time) : time),
    text: formatLogTime(logs, time, axis.resolution < 1000),
  };
}

/**
 * Shades each second that contains events, if timestamps have only whole seconds. Within a shaded second, positions show order
 * rather than time.
 */
function paintWholeSeconds({ ctx, palette }: LanePaintContext, scene: LogTimelineScene): void {
  const { of, at, resolution } = scene.logs.read.axis;
  const { left, lanesTop, lanesBottom } = scene.layout;
  const cell = xOf(scene, scene.view.from + resolution) - left;
  if (of !== 'time' || resolution < 1000 || cell <= 5) return;
  ctx.fillStyle = palette.recessed;
  for (const second of new Set(at.map((each) => Math.floor(each / resolution) * resolution)))
    ctx.fillRect(xOf(scene, second), lanesTop, cell, lanesBottom - lanesTop);
}

/** Marks the periods without a leader: red if the leader was lost, grey if the change was intended. The selected change gets a label. */
function paintGaps(brush: LogPaintContext, scene: LogTimelineScene): void {
  const { ctx, palette, words } = brush;
  const { left, right, lanesTop, lanesBottom } = scene.layout;
  for (const change of scene.answer?.report.changes ?? []) {
    const [min = 0] = change.withoutLeaderMs ?? [];
    const from = Math.max(left, xOf(scene, Math.min(change.at, change.until - min)));
    const to = Math.min(right, xOf(scene, change.until));
    if (to < from) continue;
    const colour = change.wanted ? palette.textSecondary : palette.error;
    ctx.fillStyle = colour;
    ctx.fillRect(from, lanesTop - 2, Math.max(2, to - from), 2);
    ctx.globalAlpha = 0.1;
    ctx.fillRect(from, lanesTop, Math.max(2, to - from), lanesBottom - lanesTop);
    ctx.globalAlpha = 1;
    if (change !== scene.answer?.change) continue;
    const text = words.lostLeader.band(change);
    paintOutlinedText(brush, text, Math.min(from, right - ctx.measureText(text).width), lanesTop - 10, colour);
  }
}

/** Draws each slow operation as a bar under its node's lane, from the time at which it started. */
function paintDelays(brush: LogPaintContext, scene: LogTimelineScene): void {
  const { ctx, palette, words } = brush;
  const labelledTo = new Map<number, number>();
  for (const { kind, who, at, ms, count } of scene.answer === null ? [] : numberedStatementsOf(scene.answer)) {
    const isOne =
      kind === 'chore' || (kind === 'slowSync' && count === 1) || (kind === 'lateHeartbeat' && count < Math.max(3, scene.lanes.length));
    if (!isOne || ms === null) continue;
    const [from, to, y] = [xOf(scene, at), xOf(scene, at + ms), rowY(scene, scene.names.indexOf(who[0] ?? '')) + 11];
    ctx.fillStyle = palette.foreground;
    ctx.fillRect(from, y - 1.5, Math.max(3, to - from), 3);
    if (to < (labelledTo.get(y) ?? 0)) continue;
    const text = words.lostLeader.length(ms);
    const { width } = ctx.measureText(text);
    paintOutlinedText(brush, text, to + 6 + width > scene.layout.right ? from - 6 - width : to + 6, y, palette.foreground);
    labelledTo.set(y, to + 44);
  }
}

function paintLane(brush: LogPaintContext, scene: LogTimelineScene, row: number): void {
  const { logs, layout, view } = scene;
  const { spans = [], lives = [] } = logs.read.trace.lanes[scene.lanes[row] ?? -1] ?? {};
  const { at } = logs.read.axis;
  const y = rowY(scene, row);
  const ends = lives.map((life) => ({ from: at[life.from] ?? 0, to: endOf(logs, life) }));
  // The role is unknown before the first process lifetime, between two lifetimes, and after the last.
  let known = view.from;
  for (const { from, to } of [...ends, { from: view.to, to: view.to }]) {
    paintRoleStretch(brush, layout, { form: null, term: 0, from: xOf(scene, known), to: xOf(scene, from), y });
    known = Math.max(known, to);
  }
  for (const { role, term, from: first, to: last } of spans) {
    const begin = at[first] ?? 0;
    const [from, to] = [xOf(scene, begin), xOf(scene, (last === null ? ends.find((life) => life.to >= begin)?.to : at[last]) ?? begin)];
    if (
      !paintRoleStretch(brush, layout, { form: role, term: term ?? 0, from, to, y }) ||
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
function paintMarks(brush: LanePaintContext, scene: LogTimelineScene): void {
  const { logs, lanes, layout } = scene;
  logs.read.trace.events.forEach((event, i) => {
    const [x, row] = [xOf(scene, logs.read.axis.at[i] ?? 0), lanes.indexOf(event.lane)];
    if (row < 0 || x < layout.left - 5 || x > layout.width) return;
    if (logs.violationAt(event) === 'breaks') paintViolation(brush, layout, x);
    if (event.kind === 'timeout') paintElectionMark(brush, x, rowY(scene, row) - ELECTION_MARK_OFFSET, brush.palette.foreground);
    else if (event.kind === 'transfer')
      paintMilestone(brush, { kind: 'handover', term: logs.termAt(i) ?? 0 }, x, rowY(scene, row) - ELECTION_MARK_OFFSET);
    else if (event.kind === 'start' || event.kind === 'stop')
      paintStatusMark(brush, event.kind === 'stop' ? 'stopped' : 'start', x, rowY(scene, row));
  });
}

/** Draws messages: a solid line if both ends were logged, and a dotted stub if only one was. */
function paintMessages(brush: LanePaintContext, scene: LogTimelineScene): void {
  const { trace } = scene.logs.read;
  const rows = new Map(scene.lanes.map((lane, row) => [trace.lanes[lane]?.node, row]));
  for (const isWhole of [false, true]) {
    const ways = new Map<string, MessageLine>();
    const selected: MessageLine[] = [];
    for (const message of trace.messages) {
      const way = isWhole === (message.sent !== null && message.received !== null) ? messageLineOf(scene, message, rows) : null;
      if (way === null) continue;
      if (message.sent === scene.moment || message.received === scene.moment) selected.push(way);
      // Draw messages that fall on the same pixels only once.
      else ways.set(`${Math.round(way.x0)} ${Math.round(way.x1)} ${way.y0} ${way.y1}`, way);
    }
    brush.ctx.setLineDash(isWhole ? [] : [2, 3]);
    paintMessageLines(brush, ways.values(), 1.25);
    paintMessageLines(brush, selected, 2, brush.palette.foreground);
  }
}

/** Returns a message's line in px, or null if the message is out of view or belongs to another cluster. */
function messageLineOf(
  scene: LogTimelineScene,
  { from, to, term, sent, received }: ImportedMessage,
  rows: ReadonlyMap<string | undefined, number>,
): MessageLine | null {
  const { trace, axis } = scene.logs.read;
  const [fromRow, toRow, first] = [rows.get(from), rows.get(to), sent ?? received ?? -1];
  if (fromRow === undefined || toRow === undefined || !scene.lanes.includes(trace.events[first]?.lane ?? -1)) return null;
  const [x0, x1, y0, y1] = [
    xOf(scene, axis.at[first] ?? 0),
    xOf(scene, axis.at[received ?? first] ?? 0),
    rowY(scene, fromRow),
    rowY(scene, toRow),
  ];
  if (x1 + STUB_LENGTH_PX < scene.layout.left || x0 > scene.layout.width) return null;
  const way = { term: term ?? 0, x0, y0, x1, y1 };
  if (sent === null) return { ...way, x0: x0 - STUB_LENGTH_PX, y0: y1 + (y0 - y1) * 0.7 };
  return received === null ? { ...way, x1: x1 + STUB_LENGTH_PX, y1: y0 + (y1 - y0) * 0.7 } : way;
}

/** The visible range of the timeline's axis. */
export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** Everything needed to draw the timeline of imported logs once. */
export interface LogTimelineScene {
  readonly logs: ImportedLogs;
  /** The indexes of one cluster's lanes, from top to bottom. */
  readonly lanes: readonly number[];
  readonly view: AxisRange;
  readonly layout: LaneLayout;
  readonly names: readonly string[];
  /** The leader report whose leaderless periods are marked, if any. */
  readonly answer: LeaderChangeSelection | null;
  /** The timestamp of the selected line, or null if unknown. */
  readonly time: number | null;
  /** The index of the last event at or before the selected line, or -1 if there is none. */
  readonly moment: number;
}

/** Returns the main timeline's layout, with a wider left margin for long node names. */
export function logTimelineLayout(width: number, height: number, names: readonly string[]): LaneLayout {
  const longest = names.reduce((max, name) => Math.max(max, name.length), 0);
  return { ...layoutLanes(width, height, Math.max(1, names.length)), left: Math.max(84, Math.min(width / 5, 44 + 7.5 * longest)) };
}

/** Returns the y position of the centre of the lane in row `row`, in px. */
export function rowY({ layout }: LogTimelineScene, row: number): number {
  return layout.lanes[row] ?? -100;
}

function xOf({ view, layout: { left, right } }: LogTimelineScene, at: number): number {
  return left + ((at - view.from) / (view.to - view.from)) * (right - left);
}

/** Converts an x position in px to a position on the timeline's axis. */
export function xToAxis({ view, layout: { left, right } }: LogTimelineScene, x: number): number {
  return view.from + ((x - left) / (right - left)) * (view.to - view.from);
}

/** Returns the axis position at which a process lifetime ends. That is its last log line, whether or not Raft wrote it. */
function endOf(logs: ImportedLogs, { until }: ProcessLifetime): number {
  const { axis } = logs.read;
  const last = axis.at[logs.momentAt(until)] ?? 0;
  return axis.of === 'time' && until.time !== null ? Math.max(last, until.time) : last;
}

/** Returns the axis range that covers all events of the given lanes, with a small margin. */
export function fullAxisRange(logs: ImportedLogs, lanes: readonly number[]): AxisRange {
  const { axis, trace } = logs.read;
  const lives = lanes.flatMap((lane) => trace.lanes[lane]?.lives ?? []);
  // The cause of a lost leader can be logged before Raft's first line.
  const report = axis.of === 'time' ? trace.why.find(({ cluster }) => cluster === trace.lanes[lanes[0] ?? 0]?.cluster) : undefined;
  const causes = report?.changes[0]?.went.filter(({ kind }) => kind !== 'led') ?? report?.closeCalls ?? [];
  const from = lives.reduce((min, life) => Math.min(min, axis.at[life.from] ?? 0), causes[0]?.at ?? Infinity);
  const to = lives.reduce((max, life) => Math.max(max, endOf(logs, life)), -Infinity);
  if (!Number.isFinite(from) || !Number.isFinite(to)) return { from: 0, to: 1 };
  const margin = Math.max(axis.of === 'time' ? 1 : 2, to - from) * 0.02;
  return { from: from - margin, to: to + margin };
}

/** Zooms a view around the axis position `at`, which stays in place. A `factor` above 1 zooms in. */
export function zoomRange({ from, to }: AxisRange, factor: number, at: number, whole: AxisRange): AxisRange {
  const min = (whole.to - whole.from) / 1e6;
  const span = Math.min(whole.to - whole.from, Math.max(min, (to - from) / factor));
  const start = at - ((at - from) / (to - from)) * span;
  return clampRange({ from: start, to: start + span }, whole);
}

/** Shifts a view so that it lies within `whole`. */
export function clampRange({ from, to }: AxisRange, whole: AxisRange): AxisRange {
  const move = Math.max(0, whole.from - from) - Math.max(0, to - whole.to);
  return { from: from + move, to: to + move };
}

/** Returns the view unchanged if it contains the axis position `at`, and otherwise centres it there. */
export function scrollRangeTo(view: AxisRange, at: number, whole: AxisRange): AxisRange {
  if (at >= view.from && at <= view.to) return view;
  const half = (view.to - view.from) / 2;
  return clampRange({ from: at - half, to: at + half }, whole);
}

/** Returns the index of the event nearest to a pointer, on the nearest lane. Null if none is within 40 px. */
export function findEventNear(scene: LogTimelineScene, x: number, y: number): number | null {
  const { logs, lanes } = scene;
  const row = lanes.reduce((best, _, i) => (Math.abs(rowY(scene, i) - y) < Math.abs(rowY(scene, best) - y) ? i : best), 0);
  let found: number | null = null;
  let nearest = 40;
  logs.read.trace.events.forEach(({ lane }, i) => {
    const away = Math.abs(xOf(scene, logs.read.axis.at[i] ?? 0) - x);
    if (lane !== lanes[row] || away >= nearest) return;
    found = i;
    nearest = away;
  });
  return found;
}

// A labelled position on the timeline's axis.

export interface AxisTick {
  readonly at: number;
  /** The full time, or only the part that differs from the previous tick. */
  readonly label: string;
  readonly isStrong: boolean;
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;

function ticksOf(logs: ImportedLogs, { from, to }: AxisRange, count: number): AxisTick[] {
  const { axis } = logs.read;
  if (axis.of === 'order')
    return ticks(from, to, count)
      .filter((at) => Number.isInteger(at) && at >= 0)
      .map((at) => ({ at, label: `#${at + 1}`, isStrong: false }));
  if (!isDated(logs)) {
    const places = ticks(from, to, count).filter((at) => at >= 0);
    const withMillis = (places[1] ?? 0) - (places[0] ?? 0) < SECOND;
    return places.map((at) => ({ at, label: formatLogTime(logs, at, withMillis), isStrong: false }));
  }
  const scale = scaleUtc([from, to], [0, 1]);
  const near = scale.ticks(2 * count);
  // Rounding can produce far more ticks than requested, and their labels would then touch.
  const places = (near.length > 1.75 * count ? scale.ticks(count) : near).map(Number);
  const step = (places[1] ?? 0) - (places[0] ?? 0);
  if (step >= MINUTE || step < SECOND)
    return places.filter((_, i) => i % 2 === 0).map((at) => ({ at, label: formatLogTime(logs, at, step < SECOND), isStrong: false }));
  return places.map((at) => {
    const isStrong = at % (5 * step) === 0;
    return { at, label: formatLogTime(logs, at, false).slice(isStrong ? 0 : 6), isStrong };
  });
}

/**
 * Formats a timestamp as a time of day (`17:44:34`), or as seconds since the start if the logs have no wall clock. `withMillis`
 * adds milliseconds.
 */
export function formatLogTime(logs: ImportedLogs, ms: number, withMillis: boolean): string {
  if (isDated(logs) || clockKindOf(ms) !== 'run') return new Date(ms).toISOString().slice(11, withMillis ? 23 : 19);
  return `${(ms / SECOND).toFixed(withMillis ? 3 : 0)} s`;
}

function isDated({ read }: ImportedLogs): boolean {
  return read.trace.files.some(({ clock }) => clock !== null && clock !== 'run');
}
