/** Computes the geometry of the timeline of imported logs: its rows, visible range and ticks, and the event under the pointer. */
import { range, scaleUtc, ticks } from 'd3';
import { timestampCompletenessOf } from '../../../importers/timestamps.ts';
import type { ImportedLogs } from '../../../session/importedLogs/logs.ts';
import type { LeaderChangeSelection } from '../../state/importedLogs/leaderSelection.ts';
import { type LaneLayout, layoutLanes } from '../../viz/lanePainting.ts';

/** The visible range of the timeline's axis. */
export interface AxisRange {
  readonly from: number;
  readonly to: number;
}

/** Everything needed to draw the timeline of imported logs once. */
export interface LogTimelineDrawingInput {
  readonly logs: ImportedLogs;
  /** The indexes of one cluster's lanes, from top to bottom. */
  readonly lanes: readonly number[];
  readonly view: AxisRange;
  readonly layout: LaneLayout;
  readonly names: readonly string[];
  /** The leader report whose leaderless periods are marked, if any. */
  readonly answer: LeaderChangeSelection | null;
  /** For a lab's run, the line of its failure, which is marked in place of the violations. */
  readonly failureLine: number | null;
  /** The timestamp of the selected line, or null if unknown. */
  readonly time: number | null;
  /** The index of the last event at or before the selected line, or -1 if there is none. */
  readonly moment: number;
}

/**
 * Returns the layout for the timeline of imported logs. It is that of the simulation's timeline, with a wider left margin for
 * long node names.
 */
export function logTimelineLayout(width: number, height: number, names: readonly string[]): LaneLayout {
  const longest = names.reduce((max, name) => Math.max(max, name.length), 0);
  return { ...layoutLanes(width, height, Math.max(1, names.length)), left: Math.max(84, Math.min(width / 5, 44 + 7.5 * longest)) };
}

/** Returns the y position, in px, of the centre of the node's row number `row` in the timeline of imported logs. */
export function laneCenterY({ layout }: LogTimelineDrawingInput, row: number): number {
  return layout.lanes[row] ?? -100;
}

/** Converts a position on the time axis of the imported logs' timeline to an x coordinate in px. */
export function axisToX({ view, layout: { left, right } }: LogTimelineDrawingInput, at: number): number {
  return left + ((at - view.from) / (view.to - view.from)) * (right - left);
}

/** Converts an x position in px to a position on the timeline's axis. */
export function xToAxis({ view, layout: { left, right } }: LogTimelineDrawingInput, x: number): number {
  return view.from + ((x - left) / (right - left)) * (view.to - view.from);
}

/** Returns the range of the timeline's axis that covers all imported events in the given rows (`lanes`), with a small margin. */
export function fullAxisRange(logs: ImportedLogs, lanes: readonly number[]): AxisRange {
  const { axis, trace } = logs.read;
  const lives = lanes.flatMap((lane) => logs.read.laneExtents[lane]?.lives ?? []);
  // The cause of a lost leader can be logged before Raft's first line.
  const report = axis.of === 'time' ? trace.why.find(({ cluster }) => cluster === trace.lanes[lanes[0] ?? 0]?.cluster) : undefined;
  const causes = report?.changes[0]?.went.filter(({ kind }) => kind !== 'led') ?? report?.closeCalls ?? [];
  const from = lives.reduce((min, life) => life.from.reduce((a, b) => Math.min(a, b), min), causes[0]?.at ?? Infinity);
  const to = lives.reduce((max, life) => life.to.reduce((a, b) => Math.max(a, b), max), -Infinity);
  if (!Number.isFinite(from) || !Number.isFinite(to)) return { from: 0, to: 1 };
  const margin = Math.max(axis.of === 'time' ? 1 : 2, to - from) * 0.02;
  return { from: from - margin, to: to + margin };
}

/** Zooms a view around the axis position `at`, which stays in place. A `factor` above 1 zooms in. */
export function zoomAxisRange({ from, to }: AxisRange, factor: number, at: number, whole: AxisRange): AxisRange {
  const min = (whole.to - whole.from) / 1e6;
  const span = Math.min(whole.to - whole.from, Math.max(min, (to - from) / factor));
  const start = at - ((at - from) / (to - from)) * span;
  return clampAxisRange({ from: start, to: start + span }, whole);
}

/** Shifts the visible range of the timeline's axis so that it lies within the range `whole`. */
export function clampAxisRange({ from, to }: AxisRange, whole: AxisRange): AxisRange {
  const move = Math.max(0, whole.from - from) - Math.max(0, to - whole.to);
  return { from: from + move, to: to + move };
}

/** Returns the view unchanged if it contains the axis position `at`, and otherwise centres it there. */
export function scrollAxisRangeTo(view: AxisRange, at: number, whole: AxisRange): AxisRange {
  if (at >= view.from && at <= view.to) return view;
  const half = (view.to - view.from) / 2;
  return clampAxisRange({ from: at - half, to: at + half }, whole);
}

/**
 * Returns the index of the imported event nearest to the pointer, in the nearest node's row of the timeline. Null if none is
 * within 40 px.
 */
export function findEventNearPointer(scene: LogTimelineDrawingInput, x: number, y: number): number | null {
  const { logs, lanes } = scene;
  const row = lanes.reduce((best, _, i) => (Math.abs(laneCenterY(scene, i) - y) < Math.abs(laneCenterY(scene, best) - y) ? i : best), 0);
  let found: number | null = null;
  const { axis, trace } = logs.read;
  const pointer = xToAxis(scene, x);
  let nearest = xToAxis(scene, x + 40) - pointer;
  for (let i = 0; i < axis.at.length; i += 1) {
    const away = Math.abs((axis.at[i] as number) - pointer);
    if (away >= nearest || trace.events.laneOf(i) !== lanes[row]) continue;
    found = i;
    nearest = away;
  }
  return found;
}

/** A labelled position on the timeline's axis. */
export interface AxisTick {
  readonly at: number;
  /** The full time, or only the part that differs from the previous tick. */
  readonly label: string;
  readonly isStrong: boolean;
}

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const DAY = 24 * 60 * MINUTE;

export function logAxisTicks(logs: ImportedLogs, { from, to }: AxisRange, count: number): AxisTick[] {
  const { axis } = logs.read;
  if (axis.of === 'order')
    return ticks(from, to, count)
      .filter((at) => Number.isInteger(at) && at >= 0)
      .map((at) => ({ at, label: `#${at + 1}`, isStrong: false }));
  // Within a whole-second timestamp, positions aren't times, so they get no ticks.
  if (axis.resolution >= SECOND && to - from < 1.5 * count * SECOND) {
    const step = to - from < count * SECOND ? SECOND : 2 * SECOND;
    const seconds = range(Math.max(0, Math.ceil(from / step)) * step, to, step);
    return seconds.map((at) => ({ at, label: formatLogTime(logs, at, false), isStrong: false }));
  }
  if (!isDated(logs)) {
    // Labels end at milliseconds, so a tick between two would repeat its neighbour's.
    const places = ticks(from, to, count).filter((at) => Number.isInteger(at) && at >= 0);
    const withMillis = (places[1] ?? 0) - (places[0] ?? 0) < SECOND;
    return places.map((at) => ({ at, label: formatLogTime(logs, at, withMillis), isStrong: false }));
  }
  const scale = scaleUtc([from, to], [0, 1]);
  const near = scale.ticks(2 * count);
  // Rounding can produce far more ticks than requested, and their labels would then touch.
  const places = (near.length > 1.75 * count ? scale.ticks(count) : near).map(Number);
  const step = (places[1] ?? 0) - (places[0] ?? 0);
  if (step >= MINUTE || step < SECOND || to - from >= DAY) {
    // Every other tick is left out, but not those at midnight, which show the date.
    const parity =
      Math.max(
        0,
        places.findIndex((at) => at % DAY === 0),
      ) % 2;
    const label = (at: number): string => (to - from >= DAY && at % DAY === 0 ? formatLogDate(at) : formatLogTime(logs, at, step < SECOND));
    return places.filter((_, i) => i % 2 === parity).map((at) => ({ at, label: label(at), isStrong: false }));
  }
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
  if (isDated(logs) || timestampCompletenessOf(ms) !== 'run') return new Date(ms).toISOString().slice(11, withMillis ? 23 : 19);
  return `${(ms / SECOND).toFixed(withMillis ? 3 : 0)} s`;
}

/** Formats a date, without the year if the logs have none. */
const formatLogDate = (ms: number): string => new Date(ms).toISOString().slice(timestampCompletenessOf(ms) === 'year' ? 5 : 0, 10);

function isDated({ read }: ImportedLogs): boolean {
  return read.trace.files.some(({ clock }) => clock !== null && clock !== 'run');
}
