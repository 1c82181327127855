/**
 * Computes the layout of an experiment's plot, and finds dots by pointer position or key press. Trials are drawn either as
 * columns of dots, or as one cumulative distribution curve per column, as papers print them.
 */
import { scaleLinear, scaleLog } from 'd3';
import type { ExperimentTrial } from '../../../experiments/trials.ts';
import type { TrialId } from '../../../session/experiments/trialProtocol.ts';
import { getRecommendedSettingsIndex, type ExperimentState } from '../../state/experiments/experimentStore.ts';
import type { Box, Point } from '../../viz/geometry.ts';

export type PlotChartType = 'dots' | 'curves';
export interface PlotData extends Pick<ExperimentState, 'plan' | 'columns' | 'answer'> {
  /** The column of the selected trial, which is drawn even if a narrow plot leaves others out. */
  readonly selectedColumn?: number | null;
}

/** A plot's data together with its layout in px. */
export interface PlotGeometry extends PlotData {
  readonly form: PlotChartType;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
  readonly scrolls: boolean;
  /** The area inside the axes. */
  readonly box: Box;
  /** The columns that are drawn, each with the x coordinate of its centre. */
  readonly visibleColumns: readonly { readonly column: number; readonly x: number }[];
  /** The lines of each column's label. */
  readonly labels: readonly (readonly string[])[];
  /** The y coordinate of the row of figures below the labels, such as commands a second. */
  readonly figureY: number;
  /** The smallest distance between two neighbouring columns, in px. */
  readonly pitch: number;
  /** The width over which a column's dots are scattered, in px. */
  readonly spread: number;
  readonly ticks: readonly number[];
  /** Converts a time to a coordinate on the time axis: y for columns of dots, x for curves. */
  timeToPx(ms: number): number;
  /**
   * Returns the position of a trial's dot. `rank` is the trial's index in its sorted column. A trial beyond the end of the axis
   * is placed just outside the plot area.
   */
  positionOf(dot: ExperimentTrial, rank: number): Point;
}

const NARROW_WIDTH = 560;
const PHONE_COLUMNS = 7;
/** The minimum distance between columns in px that leaves space for their labels, for numeric and for text labels. */
const MIN_COLUMN_PITCH = { number: 36, words: 50 };
const OVERFLOW_OFFSET = 9;
export const PLOT_LINE_HEIGHT = 13;
/** The least space between the labels of neighbouring columns, in px. */
export const PLOT_LABEL_GAP = 4;

/**
 * Returns whether the settings compared in an experiment's plot differ only in their election timeout, and each timeout is a
 * single number rather than a range.
 */
export function variesOnlyElectionTimeout({ plan }: PlotData): boolean {
  return plan.question.varies.join() === 'timeoutMs' && plan.columns.every(({ settings }) => typeof settings.timeoutMs === 'number');
}

/** The space that a plot has, in px. */
interface PlotRoom {
  readonly width: number;
  readonly height: number;
  /** True if the plot may be wider than `width`, and scroll sideways. */
  readonly canScroll: boolean;
}

/** Lays out a plot. `wrapLabel` breaks a column's label into lines of at most `maxWidth` px. */
export function computePlotGeometry(
  data: PlotData,
  form: PlotChartType,
  room: PlotRoom,
  wrapLabel: (column: number, maxWidth: number) => string[],
): PlotGeometry {
  const { plan, columns, answer } = data;
  const { height } = room;
  const isNarrow = room.width < NARROW_WIDTH;
  const [left, rightMargin] = isNarrow ? [46, 8] : [56, form === 'curves' ? 24 : 72];
  // Curves always fit, and so do election timeouts, of which a narrow plot shows only seven.
  const alwaysFits = !room.canScroll || form === 'curves' || variesOnlyElectionTimeout(data);
  const width = Math.max(room.width, alwaysFits ? 0 : left + rightMargin + MIN_COLUMN_PITCH.words * plan.columns.length);
  const right = width - rightMargin;
  const visibleColumns = layOutColumns(data, left, right, form);
  const pitch = Math.min(right - left, ...visibleColumns.slice(1).map(({ x }, i) => x - (visibleColumns[i]?.x ?? 0)));
  const labels = plan.columns.map((_, column) => wrapLabel(column, pitch - PLOT_LABEL_GAP));
  const labelHeight = PLOT_LINE_HEIGHT * Math.max(2, ...labels.map((lines) => lines.length));
  // A narrow plot has no margin for the unit of its figures, so the unit gets a line below them.
  const figureHeight = answer.columns.some(({ figure }) => figure !== null) ? 16 + (isNarrow ? PLOT_LINE_HEIGHT : 0) : 0;
  const below = form === 'curves' ? 22 : 10 + labelHeight + figureHeight;
  const box = { left, right, top: form === 'curves' ? 14 : 36, bottom: Math.max(80, height - below) };
  const figureY = box.bottom + 18 + labelHeight;
  const { scale, ticks } = timeScale(data, form === 'curves' ? [box.left, box.right] : [box.bottom, box.top], form);
  const timeToPx = (ms: number): number => scale(ms);
  const spread = Math.min(variesOnlyElectionTimeout(data) ? 34 : 96, 0.7 * pitch);
  const middles = new Map(visibleColumns.map(({ column, x }) => [column, x]));
  const positionOf = ({ column, number, ms }: ExperimentTrial, rank: number): Point => {
    const isBeyond = ms === null || ms > answer.axisMs;
    if (form === 'curves')
      return { x: isBeyond ? box.right + OVERFLOW_OFFSET : timeToPx(ms), y: quantileToY(box, (rank + 1) / (columns[column]?.length ?? 1)) };
    return { x: (middles.get(column) ?? -100) + spread * (jitter(number) - 0.5), y: isBeyond ? box.top - OVERFLOW_OFFSET : timeToPx(ms) };
  };
  return {
    plan,
    columns,
    answer,
    form,
    width,
    height,
    isNarrow,
    scrolls: width > room.width,
    box,
    visibleColumns,
    labels,
    figureY,
    pitch,
    spread,
    ticks,
    timeToPx,
    positionOf,
  };
}

/** Returns the y coordinate of a fraction (0 to 1) of the trials for one experiment setting, in a plot of cumulative distributions. */
export function quantileToY({ top, bottom }: Box, share: number): number {
  return bottom - share * (bottom - top);
}

/** Hashes a trial's number to a value from 0 to 1, which fixes its dot's horizontal position within the column. */
function jitter(number: number): number {
  const mixed = Math.imul(number ^ (number >>> 5), 0x9e3779b1);
  return (Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32;
}

function timeScale({ plan, columns, answer: { axisMs } }: PlotData, range: readonly [number, number], form: PlotChartType) {
  const maxTicks = Math.abs(range[1] - range[0]) / (form === 'curves' ? 90 : 60);
  if (plan.question.scale === 'linear') {
    const scale = scaleLinear([0, axisMs], range).clamp(true);
    return { scale, ticks: scale.ticks(Math.max(2, Math.min(6, maxTicks))) };
  }
  const smallest = Math.min(
    axisMs / 10,
    ...columns.map((columnTrials) => columnTrials.find(({ ms }) => ms !== null && ms > 0)?.ms ?? Infinity),
  );
  const power = 10 ** Math.floor(Math.log10(smallest));
  const low = power * ([5, 2].find((step) => step * power <= smallest) ?? 1);
  const scale = scaleLog([low, axisMs], range).clamp(true);
  const decades = Math.log10(axisMs / low);
  const steps = 3 * decades <= 1.6 * maxTicks ? [1, 2, 5] : [1];
  const ticks = Array.from({ length: Math.ceil(decades) + 2 }, (_, i) => steps.map((step) => step * power * 10 ** i)).flat();
  return { scale: (ms: number) => scale(Math.max(low, ms)), ticks: ticks.filter((ms) => ms >= 0.999 * low && ms <= 1.001 * axisMs) };
}

function layOutColumns(data: PlotData, left: number, right: number, form: PlotChartType): PlotGeometry['visibleColumns'] {
  const { plan, answer, selectedColumn = null } = data;
  const all = [...plan.columns.keys()];
  const evenly = (columns: readonly number[]) =>
    columns.map((column, i) => ({ column, x: left + ((i + 0.5) * (right - left)) / columns.length }));
  if (form === 'curves' || !variesOnlyElectionTimeout(data) || all.length < 2) return evenly(all);
  if ((right - left) / all.length < MIN_COLUMN_PITCH.number) {
    const named = [getRecommendedSettingsIndex(answer), plan.usual];
    const sample = sampleColumns(all, named);
    return evenly(selectedColumn === null || sample.includes(selectedColumn) ? sample : sampleColumns(all, [...named, selectedColumn]));
  }
  const timeouts = plan.columns.map(({ settings }) => Number(settings.timeoutMs));
  const scale = scaleLog([timeouts[0] ?? 1, timeouts.at(-1) ?? 1], [left + 30, right - 30]);
  const xs = timeouts.map((ms) => scale(ms));
  const fits = xs.every((x, i) => x - (xs[i - 1] ?? -Infinity) >= MIN_COLUMN_PITCH.number);
  return fits ? xs.map((x, column) => ({ column, x })) : evenly(all);
}

/** Picks seven evenly spread columns for a narrow plot. The `named` columns are always included, in place of their nearest neighbours. */
function sampleColumns(all: readonly number[], named: readonly (number | null)[]): number[] {
  if (all.length <= PHONE_COLUMNS) return [...all];
  const kept = [...new Set(named.flatMap((column) => column ?? []))];
  const spread = Array.from({ length: PHONE_COLUMNS }, (_, i) => Math.round((i * (all.length - 1)) / (PHONE_COLUMNS - 1)));
  const distance = (column: number): number => Math.min(all.length, ...kept.map((each) => Math.abs(each - column)));
  const others = spread.sort((a, b) => distance(b) - distance(a)).slice(0, PHONE_COLUMNS - kept.length);
  return [...kept, ...others].sort((a, b) => a - b);
}

export interface PositionedTrialDot extends Point {
  readonly dot: ExperimentTrial;
  readonly rank: number;
}

/**
 * Returns the dot (one simulated run) at index `rank` in a sorted column of an experiment's plot, with its position. Null if
 * there is none or the column isn't drawn.
 */
export function trialDotAtRank(geometry: PlotGeometry, column: number, rank: number): PositionedTrialDot | null {
  const dot = geometry.visibleColumns.some((each) => each.column === column) ? geometry.columns[column]?.[rank] : undefined;
  return dot === undefined ? null : { dot, rank, ...geometry.positionOf(dot, rank) };
}

/**
 * Returns the dot that stands for one trial (simulated run) in an experiment's plot, with its position. Null if the trial hasn't
 * finished yet or its column of the plot isn't drawn.
 */
export function dotForTrial(geometry: PlotGeometry, { column, number }: TrialId): PositionedTrialDot | null {
  return trialDotAtRank(geometry, column, geometry.columns[column]?.findIndex((dot) => dot.number === number) ?? -1);
}

/** The maximum distance in px between the pointer and the dot that it selects. */
const MAX_POINTER_DISTANCE = 40;

export function nearestTrialDot(geometry: PlotGeometry, { x, y }: Point): PositionedTrialDot | null {
  let [nearest, smallest]: [PositionedTrialDot | null, number] = [null, MAX_POINTER_DISTANCE];
  for (const { column, x: middle } of geometry.visibleColumns) {
    if (geometry.form === 'dots' && Math.abs(middle - x) > geometry.spread / 2 + MAX_POINTER_DISTANCE) continue;
    for (const [rank, dot] of (geometry.columns[column] ?? []).entries()) {
      const at = geometry.positionOf(dot, rank);
      const distance = Math.hypot(at.x - x, at.y - y);
      if (distance < smallest) [nearest, smallest] = [{ dot, rank, ...at }, distance];
    }
  }
  return nearest;
}

/**
 * Returns the dot (one simulated run) in an experiment's plot that a key press selects, starting at the dot `from`, or at the
 * middle of the column with the recommended settings if `from` is null. With `isFine`, the up and down keys move by a single dot.
 * Null if there is no such dot; undefined if the plot doesn't handle the key.
 */
export function moveDotSelection(
  geometry: PlotGeometry,
  from: PositionedTrialDot | null,
  key: string,
  isFine: boolean,
): PositionedTrialDot | null | undefined {
  const { visibleColumns, columns, answer } = geometry;
  const column = from?.dot.column ?? getRecommendedSettingsIndex(answer) ?? visibleColumns[0]?.column ?? 0;
  const sizeOf = (of: number): number => columns[of]?.length ?? 0;
  const size = sizeOf(column);
  const rank = from?.rank ?? size >> 1;
  const across = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (across !== undefined) {
    const next = visibleColumns[visibleColumns.findIndex((each) => each.column === column) + across]?.column ?? column;
    return trialDotAtRank(geometry, next, Math.min(sizeOf(next) - 1, Math.round((rank / Math.max(1, size)) * sizeOf(next))));
  }
  const step = isFine ? 1 : Math.ceil(size / 50);
  const by = { ArrowUp: step, ArrowDown: -step, PageUp: 5 * step, PageDown: -5 * step, End: size, Home: -size }[key];
  return by === undefined ? undefined : trialDotAtRank(geometry, column, Math.max(0, Math.min(size - 1, rank + by)));
}
