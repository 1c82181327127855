/** Where a question's dots stand: side by side in columns, or as one rising curve for each column, as papers print them. */
import { scaleLinear, scaleLog } from 'd3';
import type { AskDot } from '../../../experiments/askDots.ts';
import type { DotPlace } from '../../../session/experiments/dotCalls.ts';
import { advisedColumn, type AskState } from '../../state/experiments/askStore.ts';
import type { Box, Point } from '../../viz/plane.ts';

export type PlotForm = 'dots' | 'curves';
export type Plotted = Pick<AskState, 'plan' | 'columns' | 'answer'>;

export interface PlotGeometry extends Plotted {
  readonly form: PlotForm;
  readonly width: number;
  readonly height: number;
  readonly isNarrow: boolean;
  /** Inside the axes. */
  readonly box: Box;
  /** The columns that are drawn, each with its middle. */
  readonly shown: readonly { readonly column: number; readonly x: number }[];
  /** px from one column to its nearest neighbour, and across its dots. */
  readonly pitch: number;
  readonly spread: number;
  readonly ticks: readonly number[];
  /** The px of a time: down the page for dots, across it for curves. */
  along(ms: number): number;
  /** `rank`: its place in its column. A dot beyond the axis stands just outside it. */
  placeOf(dot: AskDot, rank: number): Point;
}

const NARROW = 560;
const PHONE_COLUMNS = 7;
/** Less than this leaves no room for a column's label. */
const LEAST_PITCH = { number: 36, words: 52 };
const BEYOND = 9;

export function isByTimeout({ plan }: Plotted): boolean {
  return plan.question.varies.join() === 'timeoutMs' && plan.columns.every(({ settings }) => typeof settings.timeoutMs === 'number');
}

/** A narrower plot scrolls sideways. Of many timeouts it shows seven instead. */
export function leastWidth(plotted: Plotted, form: PlotForm): number {
  return form === 'curves' || isByTimeout(plotted) ? 0 : 60 + LEAST_PITCH.words * plotted.plan.columns.length;
}

export function plotGeometry(plotted: Plotted, form: PlotForm, width: number, height: number): PlotGeometry {
  const { plan, columns, answer } = plotted;
  const isNarrow = width < NARROW;
  const hasFigure = answer.columns.some(({ figure }) => figure !== null);
  const below = form === 'curves' ? 22 : 36 + (hasFigure ? 16 : 0);
  const box = {
    left: isNarrow ? 46 : 56,
    right: width - (isNarrow ? 8 : form === 'curves' ? 24 : 72),
    top: form === 'curves' ? 14 : 36,
    bottom: Math.max(80, height - below),
  };
  const { scale, ticks } = timeScale(plotted, form === 'curves' ? [box.left, box.right] : [box.bottom, box.top], form);
  const along = (ms: number): number => scale(ms);
  const shown = columnsShown(plotted, box, form);
  const pitch = Math.min(box.right - box.left, ...shown.slice(1).map(({ x }, i) => x - (shown[i]?.x ?? 0)));
  const spread = Math.min(isByTimeout(plotted) ? 34 : 96, 0.7 * pitch);
  const middles = new Map(shown.map(({ column, x }) => [column, x]));
  const placeOf = ({ column, number, ms }: AskDot, rank: number): Point => {
    const isBeyond = ms === null || ms > answer.axisMs;
    if (form === 'curves')
      return { x: isBeyond ? box.right + BEYOND : along(ms), y: shareAt(box, (rank + 1) / (columns[column]?.length ?? 1)) };
    return { x: (middles.get(column) ?? -100) + spread * (scatter(number) - 0.5), y: isBeyond ? box.top - BEYOND : along(ms) };
  };
  return { plan, columns, answer, form, width, height, isNarrow, box, shown, pitch, spread, ticks, along, placeOf };
}

/** The height of a share of a column's dots, among curves. */
export function shareAt({ top, bottom }: Box, share: number): number {
  return bottom - share * (bottom - top);
}

/** From 0 to 1, the same for the same number. */
function scatter(number: number): number {
  const mixed = Math.imul(number ^ (number >>> 5), 0x9e3779b1);
  return (Math.imul(mixed ^ (mixed >>> 15), 0x85ebca6b) >>> 0) / 2 ** 32;
}

function timeScale({ plan, columns, answer: { axisMs } }: Plotted, range: readonly [number, number], form: PlotForm) {
  const room = Math.abs(range[1] - range[0]) / (form === 'curves' ? 90 : 60);
  if (plan.question.scale === 'linear') {
    const scale = scaleLinear([0, axisMs], range).clamp(true);
    return { scale, ticks: scale.ticks(Math.max(2, Math.min(6, room))) };
  }
  const least = Math.min(axisMs / 10, ...columns.map((own) => own.find(({ ms }) => ms !== null && ms > 0)?.ms ?? Infinity));
  const power = 10 ** Math.floor(Math.log10(least));
  const low = power * ([5, 2].find((step) => step * power <= least) ?? 1);
  const scale = scaleLog([low, axisMs], range).clamp(true);
  const decades = Math.log10(axisMs / low);
  const steps = 3 * decades <= 1.6 * room ? [1, 2, 5] : [1];
  const ticks = Array.from({ length: Math.ceil(decades) + 2 }, (_, i) => steps.map((step) => step * power * 10 ** i)).flat();
  return { scale: (ms: number) => scale(Math.max(low, ms)), ticks: ticks.filter((ms) => ms >= 0.999 * low && ms <= 1.001 * axisMs) };
}

function columnsShown(plotted: Plotted, { left, right }: Box, form: PlotForm): PlotGeometry['shown'] {
  const { plan, answer } = plotted;
  const all = [...plan.columns.keys()];
  const evenly = (columns: readonly number[]) =>
    columns.map((column, i) => ({ column, x: left + ((i + 0.5) * (right - left)) / columns.length }));
  if (form === 'curves' || !isByTimeout(plotted) || all.length < 2) return evenly(all);
  if ((right - left) / all.length < LEAST_PITCH.number) return evenly(fewer(all, [advisedColumn(answer), plan.usual]));
  const timeouts = plan.columns.map(({ settings }) => Number(settings.timeoutMs));
  const scale = scaleLog([timeouts[0] ?? 1, timeouts.at(-1) ?? 1], [left + 30, right - 30]);
  const xs = timeouts.map((ms) => scale(ms));
  const fits = xs.every((x, i) => x - (xs[i - 1] ?? -Infinity) >= LEAST_PITCH.number);
  return fits ? xs.map((x, column) => ({ column, x })) : evenly(all);
}

/** Seven columns spread over all, with those that the advice names in place of their neighbours. */
function fewer(all: readonly number[], named: readonly (number | null)[]): number[] {
  if (all.length <= PHONE_COLUMNS) return [...all];
  const kept = [...new Set(named.flatMap((column) => column ?? []))];
  const spread = Array.from({ length: PHONE_COLUMNS }, (_, i) => Math.round((i * (all.length - 1)) / (PHONE_COLUMNS - 1)));
  const distance = (column: number): number => Math.min(all.length, ...kept.map((each) => Math.abs(each - column)));
  const others = spread.sort((a, b) => distance(b) - distance(a)).slice(0, PHONE_COLUMNS - kept.length);
  return [...kept, ...others].sort((a, b) => a - b);
}

export interface PlacedDot extends Point {
  readonly dot: AskDot;
  readonly rank: number;
}

export function placedAt(geometry: PlotGeometry, column: number, rank: number): PlacedDot | null {
  const dot = geometry.shown.some((each) => each.column === column) ? geometry.columns[column]?.[rank] : undefined;
  return dot === undefined ? null : { dot, rank, ...geometry.placeOf(dot, rank) };
}

/** Null: it isn't made yet, or its column isn't drawn. */
export function placed(geometry: PlotGeometry, { column, number }: DotPlace): PlacedDot | null {
  return placedAt(geometry, column, geometry.columns[column]?.findIndex((dot) => dot.number === number) ?? -1);
}

/** How far a pointer may be from the dot that it means. */
const REACH = 40;

export function dotNear(geometry: PlotGeometry, { x, y }: Point): PlacedDot | null {
  let [nearest, least]: [PlacedDot | null, number] = [null, REACH];
  for (const { column, x: middle } of geometry.shown) {
    if (geometry.form === 'dots' && Math.abs(middle - x) > geometry.spread / 2 + REACH) continue;
    for (const [rank, dot] of (geometry.columns[column] ?? []).entries()) {
      const at = geometry.placeOf(dot, rank);
      const distance = Math.hypot(at.x - x, at.y - y);
      if (distance < least) [nearest, least] = [{ dot, rank, ...at }, distance];
    }
  }
  return nearest;
}

/** Where a key leads from a dot, or at first; undefined: the key isn't the plot's. */
export function dotByKey(geometry: PlotGeometry, from: PlacedDot | null, key: string, isFine: boolean): PlacedDot | null | undefined {
  const { shown, columns, answer } = geometry;
  const column = from?.dot.column ?? advisedColumn(answer) ?? shown[0]?.column ?? 0;
  const sizeOf = (of: number): number => columns[of]?.length ?? 0;
  const size = sizeOf(column);
  const rank = from?.rank ?? size >> 1;
  const across = { ArrowLeft: -1, ArrowRight: 1 }[key];
  if (across !== undefined) {
    const next = shown[shown.findIndex((each) => each.column === column) + across]?.column ?? column;
    return placedAt(geometry, next, Math.min(sizeOf(next) - 1, Math.round((rank / Math.max(1, size)) * sizeOf(next))));
  }
  const step = isFine ? 1 : Math.ceil(size / 50);
  const by = { ArrowUp: step, ArrowDown: -step, PageUp: 5 * step, PageDown: -5 * step, End: size, Home: -size }[key];
  return by === undefined ? undefined : placedAt(geometry, column, Math.max(0, Math.min(size - 1, rank + by)));
}
