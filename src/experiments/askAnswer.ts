/** What the dots come to: figures for each column, and one piece of advice as data. Their order doesn't matter. */
import { present } from '../base/assert.ts';
import type { AskDot, AskPlan, DotCause } from './askDots.ts';
import type { AdviceRule } from './askQuestion.ts';
import { type AskSettingName, type AskSettings, longestStall, stallProofMs, timingOf } from './askSettings.ts';
import { isSettable, minimumTimeout, type TimeoutMinimum } from './systems.ts';

/** Times in ms. A share that reaches into the dots that never ended is null; for reads, only answered ones count. */
export interface ColumnSummary {
  readonly dots: number;
  /** No leader, commit or answer ever came. */
  readonly never: number;
  /** Ended, but later than the axis reaches. */
  readonly beyond: number;
  readonly aboveZero: number;
  readonly half: number | null;
  readonly p95: number | null;
  readonly p999: number | null;
  readonly longest: number | null;
  /** Of those that ended. */
  readonly mean: number | null;
  /** Elections a day for `stall`, writes a second for `write` with clients, the mean time to an answer for `read`. */
  readonly figure: number | null;
  /** The cluster's own stalls can depose a leader with this timeout. */
  readonly trippedByStalls: boolean;
  readonly causes: Partial<Record<DotCause, number>>;
}

/** Numbers are places of columns. */
export type AskAdvice =
  | { readonly kind: 'counting' }
  /** Too few nodes are up, or no column gets an answer often enough. */
  | { readonly kind: 'noMajority' | 'noAnswer' }
  /** Every timeout that was tried is shorter than `neededMs`. */
  | { readonly kind: 'stallsTooLong'; readonly stallMs: number; readonly neededMs: number }
  /** Every timeout that does well is below the minimum. `best`: the one that does best. */
  | { readonly kind: 'belowMinimum'; readonly best: number; readonly minimum: TimeoutMinimum }
  /**
   * `best`: what the runs alone would advise; `column` is longer where that is below the minimum. `shorter`: what speaks
   * against the column before it; null: there is none.
   */
  | {
      readonly kind: 'timeout';
      readonly column: number;
      readonly best: number;
      readonly minimum: TimeoutMinimum;
      readonly shorter: 'gainsLittle' | 'stalls' | 'minimum' | null;
      readonly stallMs: number;
    }
  /** From `best` on there are no elections without a failure, and `column` is the first such that may be advised; null: not even the last is calm. */
  | { readonly kind: 'fewElections'; readonly column: number | null; readonly best: number | null; readonly minimum: TimeoutMinimum }
  /** The last column that is at most twice as slow as the first, and the one after it. */
  | { readonly kind: 'slowNodes'; readonly column: number; readonly next: number | null }
  /** The first column that is about as good as any. */
  | { readonly kind: 'best'; readonly column: number }
  /** The quickest kind of read that can be trusted and was never stale, and the one that was most. */
  | { readonly kind: 'freshRead'; readonly column: number | null; readonly stalest: number | null }
  /** `factors`: how many times slower the last value of each varied setting is than its first. */
  | {
      readonly kind: 'compare';
      readonly column: number;
      readonly slowest: number;
      readonly factors: readonly { readonly setting: AskSettingName; readonly times: number }[];
    };

export interface AskAnswer {
  readonly columns: readonly ColumnSummary[];
  /** Where the axis of the dots ends. */
  readonly axisMs: number;
  readonly advice: AskAdvice;
  readonly isComplete: boolean;
}

/** The column whose timeout may be exported; null: the answer advises none. */
export function advisedTimeout({ advice }: AskAnswer): number | null {
  return advice.kind === 'timeout' || advice.kind === 'fewElections' ? advice.column : null;
}

/** Advice waits for this many dots in each column. */
const ENOUGH_DOTS = 200;
/** What is at most this many times the best is as good. */
const AS_GOOD = 1.15;
const DAY_MS = 86_400_000;

export function answerOf(plan: AskPlan, dots: readonly AskDot[]): AskAnswer {
  const byColumn = plan.columns.map((): AskDot[] => []);
  for (const dot of dots) byColumn[dot.column]?.push(dot);
  // Sums of fractions depend on their order.
  for (const own of byColumn) own.sort((a, b) => a.number - b.number);
  const summaries = byColumn.map((own, column) => summarize(plan, column, own));
  const axisMs = axisOf(plan, summaries);
  const columns = summaries.map((summary, i) => ({ ...summary, beyond: byColumn[i]?.filter(({ ms }) => (ms ?? 0) > axisMs).length ?? 0 }));
  const { times, advice } = plan.question;
  const least = Math.min(...columns.map((column) => column.dots));
  const isComplete = least >= times;
  if (least < Math.min(ENOUGH_DOTS, times)) return { columns, axisMs, advice: { kind: 'counting' }, isComplete };
  const noMajority = columns.every(({ causes, dots: all }) => causes.noMajority === all);
  return { columns, axisMs, advice: noMajority ? { kind: 'noMajority' } : RULES[advice](plan, columns), isComplete };
}

function summarize(plan: AskPlan, column: number, dots: readonly AskDot[]): ColumnSummary {
  const { settings } = present(plan.columns[column], 'the column');
  const { measure } = plan.question;
  const ended = Float64Array.from(dots.flatMap(({ ms }) => ms ?? [])).sort();
  const among = measure === 'read' ? ended.length : dots.length;
  const share = (part: number): number | null => ended[Math.ceil(part * among - 1e-9) - 1] ?? null;
  const sum = (of: (dot: AskDot) => number | null | undefined): number => dots.reduce((all, dot) => all + (of(dot) ?? 0), 0);
  const [count, ms] = [sum(({ tally }) => tally?.[0]), sum(({ tally }) => tally?.[1])];
  const figures = {
    stall: (DAY_MS * count) / ms + (settings.stallsPerDay * sum(({ elections }) => elections)) / dots.length,
    write: (1000 * count) / ms,
    read: ms / count,
    failover: NaN,
    rollingRestart: NaN,
  };
  const causes: ColumnSummary['causes'] = {};
  for (const { cause } of dots) causes[cause] = (causes[cause] ?? 0) + 1;
  return {
    dots: dots.length,
    never: dots.length - ended.length,
    beyond: 0,
    aboveZero: ended.filter((each) => each > 0).length,
    half: share(0.5),
    p95: share(0.95),
    p999: share(0.999),
    longest: share(1),
    mean: ended.length === 0 ? null : sum((dot) => dot.ms) / ended.length,
    figure: Number.isFinite(figures[measure]) ? figures[measure] : null,
    trippedByStalls: longestStall(settings) > 0 && timingOf(settings).nominalMs <= stallProofMs(settings),
    causes,
  };
}

/** A round number above 95 of 100 of every column, unless a few columns would squeeze all the others flat. */
function axisOf({ question }: AskPlan, columns: readonly ColumnSummary[]): number {
  const highs = columns.flatMap(({ p95, half, mean }) => p95 ?? half ?? mean ?? []).sort((a, b) => a - b);
  const [middle = 0, highest = 0] = [highs[highs.length >> 1], highs.at(-1)];
  const longest = Math.max(0, ...columns.map((column) => column.longest ?? 0));
  const squeezes = question.varies.join() === 'timeoutMs' && middle > 0;
  const wanted =
    (question.scale === 'log' ? Math.max(longest, highest) : squeezes ? Math.min(highest, 4 * middle) : highest) || longest || 1;
  const power = 10 ** Math.floor(Math.log10(wanted));
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((step) => step * power >= 1.05 * wanted) ?? 10);
}

/** The places, among `places`, of the columns whose half and 95 of 100 are both about as good as the best. */
function nearBest(columns: readonly ColumnSummary[], places: readonly number[]): number[] {
  const known = places.flatMap((place) => {
    const { half = null, p95 = null } = columns[place] ?? {};
    return half === null || p95 === null ? [] : [{ place, half, p95 }];
  });
  const [half, p95] = [Math.min(...known.map((each) => each.half)), Math.min(...known.map((each) => each.p95))];
  const above = (each: (typeof known)[number]): number =>
    Math.max(each.half === half ? 1 : each.half / half, each.p95 === p95 ? 1 : each.p95 / p95);
  // The best half and the best 95 of 100 may lie so far apart that no column is near both.
  const allowed = Math.max(AS_GOOD, Math.min(...known.map(above)));
  return known.filter((each) => above(each) <= allowed).map(({ place }) => place);
}

function settingsAt({ columns }: AskPlan, place: number): AskSettings {
  return present(columns[place], 'the column').settings;
}

/** The system can be given this column's timeout, and that isn't below the minimum. */
function mayBeAdvised(plan: AskPlan, place: number): boolean {
  const settings = settingsAt(plan, place);
  return isSettable(plan.system, settings) && timingOf(settings).nominalMs >= minimumTimeout(settings).ms;
}

const RULES: Readonly<Record<AdviceRule, (plan: AskPlan, columns: readonly ColumnSummary[]) => AskAdvice>> = {
  /** Longer is safer, so of timeouts that are about as good the longest is advised. The runs have no outliers, so it's never below the minimum. */
  timeout(plan, columns) {
    const settings = settingsAt(plan, 0);
    const [stallMs, minimum] = [longestStall(settings), minimumTimeout(settings)];
    const all = [...columns.keys()].filter((place) => isSettable(plan.system, settingsAt(plan, place)));
    const safe = all.filter((place) => !columns[place]?.trippedByStalls);
    if (safe.length === 0 && all.length > 0) return { kind: 'stallsTooLong', stallMs, neededMs: stallProofMs(settings) };
    const best = nearBest(columns, safe).at(-1);
    if (best === undefined) return { kind: 'noAnswer' };
    const allowed = safe.filter((place) => place >= best && mayBeAdvised(plan, place));
    if (allowed.length === 0) return { kind: 'belowMinimum', best, minimum };
    const column = allowed.find((place) => columns[place]?.p95 !== null);
    if (column === undefined) return { kind: 'noAnswer' };
    const wouldGain = (nearBest(columns, all).at(-1) ?? column) < column;
    const shorter = column > best ? 'minimum' : column === 0 ? null : wouldGain ? 'stalls' : 'gainsLittle';
    return { kind: 'timeout', column, best, minimum, shorter, stallMs };
  },

  fewElections(plan, columns) {
    const settings = settingsAt(plan, 0);
    const [stalls, minimum] = [settings.stallsPerDay !== 0, minimumTimeout(settings)];
    const best =
      1 + columns.findLastIndex(({ figure, never, trippedByStalls }) => figure !== 0 || never > 0 || (stalls && trippedByStalls));
    if (best === columns.length) return { kind: 'fewElections', column: null, best: null, minimum };
    const column = [...columns.keys()].find((place) => place >= best && mayBeAdvised(plan, place));
    return column === undefined ? { kind: 'belowMinimum', best, minimum } : { kind: 'fewElections', column, best, minimum };
  },

  slowNodes(_plan, columns) {
    const { half = null, p95 = null } = columns[0] ?? {};
    if (half === null || p95 === null) return { kind: 'noAnswer' };
    const next = columns.findIndex((each) => (each.half ?? Infinity) > 2 * half || (each.p95 ?? Infinity) > 2 * p95);
    return next < 0 ? { kind: 'slowNodes', column: columns.length - 1, next: null } : { kind: 'slowNodes', column: next - 1, next };
  },

  best(_plan, columns) {
    const [column] = nearBest(columns, [...columns.keys()]);
    return column === undefined ? { kind: 'noAnswer' } : { kind: 'best', column };
  },

  freshRead(plan, columns) {
    const answered = [...columns.entries()].filter(([, { figure }]) => figure !== null);
    // A local read that happened to be fresh promises nothing.
    const fresh = answered.filter(([place, { aboveZero }]) => aboveZero === 0 && plan.columns[place]?.settings.read !== 'local');
    const [quickest] = fresh.sort(([, a], [, b]) => (a.figure ?? 0) - (b.figure ?? 0));
    const [stalest] = answered.filter(([, { aboveZero }]) => aboveZero > 0).sort(([, a], [, b]) => (b.longest ?? 0) - (a.longest ?? 0));
    return answered.length === 0
      ? { kind: 'noAnswer' }
      : { kind: 'freshRead', column: quickest?.[0] ?? null, stalest: stalest?.[0] ?? null };
  },

  compare(plan, columns) {
    const halfOf = (place: number): number => columns[place]?.half ?? Number.MAX_VALUE;
    const order = [...columns.keys()].sort((a, b) => halfOf(a) - halfOf(b));
    const [column = 0] = order;
    if (columns[column]?.half === null) return { kind: 'noAnswer' };
    const { varies } = plan.question;
    const first = present(plan.columns[0], 'a column').values;
    const factors = varies.flatMap((setting) => {
      const last = plan.columns.findLastIndex(({ values }) =>
        varies.every((other) => other === setting || JSON.stringify(values[other]) === JSON.stringify(first[other])),
      );
      const [from, to] = [columns[0]?.half, columns[last]?.half];
      return varies.length > 1 && from && to ? [{ setting, times: to / from }] : [];
    });
    return { kind: 'compare', column, slowest: order.at(-1) ?? 0, factors };
  },
};
