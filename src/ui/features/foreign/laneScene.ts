/** What one drawing of the lanes is made of, and where things stand in it, in px. */
import type { Life } from '../../../importers/trace.ts';
import type { ForeignLogs } from '../../../session/foreign/logs.ts';
import type { LeaderChoice } from '../../state/foreign/leaderChoice.ts';
import { type Layout, layoutOf } from '../../viz/laneLayout.ts';

/** The stretch of the axis that is in view. */
export interface AxisView {
  readonly from: number;
  readonly to: number;
}

export interface LaneScene {
  readonly logs: ForeignLogs;
  /** Of one cluster, top first. */
  readonly lanes: readonly number[];
  readonly view: AxisView;
  readonly layout: Layout;
  readonly names: readonly string[];
  /** Its times without a leader are marked. */
  readonly answer: LeaderChoice | null;
  /** Of the selected line; null: unknown. */
  readonly time: number | null;
  /** The event at the selected line, or the last before it; -1: none. */
  readonly moment: number;
}

/** The timeline's own, with room for longer names. */
export function logLayout(width: number, height: number, names: readonly string[]): Layout {
  const longest = names.reduce((most, name) => Math.max(most, name.length), 0);
  return { ...layoutOf(width, height, Math.max(1, names.length)), left: Math.max(84, Math.min(width / 5, 44 + 7.5 * longest)) };
}

/** The middle of the lane that stands at place `row`. */
export function rowY({ layout }: LaneScene, row: number): number {
  return layout.lanes[row] ?? -100;
}

export function xOf({ view, layout: { left, right } }: LaneScene, at: number): number {
  return left + ((at - view.from) / (view.to - view.from)) * (right - left);
}

export function atOf({ view, layout: { left, right } }: LaneScene, x: number): number {
  return view.from + ((x - left) / (right - left)) * (view.to - view.from);
}

/** Where a life ends: at its last line, whoever wrote that. */
export function endOf(logs: ForeignLogs, { until }: Life): number {
  const { axis } = logs.read;
  const last = axis.at[logs.momentAt(until)] ?? 0;
  return axis.of === 'time' && until.time !== null ? Math.max(last, until.time) : last;
}

/** All that these lanes tell. */
export function wholeView(logs: ForeignLogs, lanes: readonly number[]): AxisView {
  const { axis, trace } = logs.read;
  const lives = lanes.flatMap((lane) => trace.lanes[lane]?.lives ?? []);
  // What explains a loss can stand before Raft's first line.
  const report = axis.of === 'time' ? trace.why.find(({ cluster }) => cluster === trace.lanes[lanes[0] ?? 0]?.cluster) : undefined;
  const causes = report?.changes[0]?.went.filter(({ kind }) => kind !== 'led') ?? report?.closeCalls ?? [];
  const from = lives.reduce((least, life) => Math.min(least, axis.at[life.from] ?? 0), causes[0]?.at ?? Infinity);
  const to = lives.reduce((most, life) => Math.max(most, endOf(logs, life)), -Infinity);
  if (!Number.isFinite(from) || !Number.isFinite(to)) return { from: 0, to: 1 };
  const room = Math.max(axis.of === 'time' ? 1 : 2, to - from) * 0.02;
  return { from: from - room, to: to + room };
}

/** `factor` above 1 shows less; what stands at `at` stays there. */
export function zoomed({ from, to }: AxisView, factor: number, at: number, whole: AxisView): AxisView {
  const least = (whole.to - whole.from) / 1e6;
  const span = Math.min(whole.to - whole.from, Math.max(least, (to - from) / factor));
  const start = at - ((at - from) / (to - from)) * span;
  return inside({ from: start, to: start + span }, whole);
}

/** Moved so that it stays within what there is. */
export function inside({ from, to }: AxisView, whole: AxisView): AxisView {
  const move = Math.max(0, whole.from - from) - Math.max(0, to - whole.to);
  return { from: from + move, to: to + move };
}

/** With `at` in it. */
export function revealing(view: AxisView, at: number, whole: AxisView): AxisView {
  if (at >= view.from && at <= view.to) return view;
  const half = (view.to - view.from) / 2;
  return inside({ from: at - half, to: at + half }, whole);
}

/** The event that a pointer means: the nearest on the nearest lane; null: there is none near. */
export function eventUnder(scene: LaneScene, x: number, y: number): number | null {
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
