/**
 * Turns the trials of an experiment into its result: statistics for each column, and one piece of advice as data. The order of
 * the trials doesn't affect the result.
 */
import { present } from '../base/assert.ts';
import type { AskDot, AskPlan, DotCause } from './askDots.ts';
import type { AdviceRule } from './askQuestion.ts';
import { type AskSettingName, type AskSettings, longestStall, stallProofMs, timingOf } from './askSettings.ts';
import { isSettable, minimumTimeout, type TimeoutMinimum } from './systems.ts';

/**
 * Statistics of the trials in one column of an experiment, with times in ms. A percentile is null if it falls among the trials
 * that never ended. For the `read` measure, percentiles cover only the reads that were answered. `ask --json` prints these fields
 * under these names.
 */
export interface ColumnSummary {
  /** The number of trials. */
  readonly dots: number;
  /** The number of trials in which the awaited leader, commit or reply never came. */
  readonly never: number;
  /** The number of trials that ended, but beyond the end of the plot's axis. */
  readonly beyond: number;
  /** The number of trials that measured more than 0 ms. For the `read` measure, these are the stale reads. */
  readonly aboveZero: number;
  /** The median. */
  readonly half: number | null;
  readonly p95: number | null;
  readonly p999: number | null;
  readonly longest: number | null;
  /** The mean of the trials that ended. Null if none did. */
  readonly mean: number | null;
  /**
   * An extra metric that depends on the measure: elections per day for `stall`, writes per second for `write` with clients, and
   * the mean time to a reply for `read`. Otherwise null.
   */
  readonly figure: number | null;
  /** True if the cluster's own stalls can depose a leader at this column's election timeout. */
  readonly trippedByStalls: boolean;
  /** The number of trials for each cause. */
  readonly causes: Partial<Record<DotCause, number>>;
}

/**
 * The recommendation that an experiment arrives at, as data without text. `column`, `best`, `next`, `stalest` and `slowest` are
 * indexes into the plan's columns. The kind `counting` means that too few trials have finished to give advice.
 */
export type AskAdvice =
  | { readonly kind: 'counting' }
  /** No advice is possible: too few nodes are up for a majority, or too few trials ended in every column. */
  | { readonly kind: 'noMajority' | 'noAnswer' }
  /** The cluster's stalls would trip every timeout that was tried. The timeout has to be longer than `neededMs`. */
  | { readonly kind: 'stallsTooLong'; readonly stallMs: number; readonly neededMs: number }
  /** Every timeout that performs well is below the advisable minimum. `best` is the column that performs best. */
  | { readonly kind: 'belowMinimum'; readonly best: number; readonly minimum: TimeoutMinimum }
  /**
   * Recommends the election timeout of `column`. `best` is the column that the trials alone favour; `column` has a longer timeout
   * if that one is below the minimum. `shorter` is the reason against the next shorter timeout, or null if there is no shorter
   * one.
   */
  | {
      readonly kind: 'timeout';
      readonly column: number;
      readonly best: number;
      readonly minimum: TimeoutMinimum;
      readonly shorter: 'gainsLittle' | 'stalls' | 'minimum' | null;
      readonly stallMs: number;
    }
  /**
   * From column `best` on, no election happens unless a node fails, and `column` is the first of those columns that may be
   * advised. Both are null if even the longest timeout has such elections.
   */
  | { readonly kind: 'fewElections'; readonly column: number | null; readonly best: number | null; readonly minimum: TimeoutMinimum }
  /** `next` is the first column that is more than twice as slow as column 0, or null if none is. `column` is the last one before it. */
  | { readonly kind: 'slowNodes'; readonly column: number; readonly next: number | null }
  /** Recommends the first column that performs about as well as the best one. */
  | { readonly kind: 'best'; readonly column: number }
  /**
   * `column` is the fastest read mode that guarantees fresh values and never returned a stale one. `stalest` is the mode that
   * returned the stalest value.
   */
  | { readonly kind: 'freshRead'; readonly column: number | null; readonly stalest: number | null }
  /**
   * Names the columns with the lowest and the highest median. If two settings vary, `factors` says for each how many times slower
   * its last value is than its first.
   */
  | {
      readonly kind: 'compare';
      readonly column: number;
      readonly slowest: number;
      readonly factors: readonly { readonly setting: AskSettingName; readonly times: number }[];
    };

/** The statistics and the advice of an experiment, computed from the trials that have finished so far. */
export interface AskAnswer {
  readonly columns: readonly ColumnSummary[];
  /** The upper end of the plot's time axis. */
  readonly axisMs: number;
  readonly advice: AskAdvice;
  readonly isComplete: boolean;
}

/** Returns the index of the column whose election timeout is advised and may be exported. Null if the result advises no timeout. */
export function advisedTimeout({ advice }: AskAnswer): number | null {
  return advice.kind === 'timeout' || advice.kind === 'fewElections' ? advice.column : null;
}

/** No advice is given until every column has this many trials (or all of its trials, if the experiment has fewer). */
const ENOUGH_DOTS = 200;
/** A time of at most this multiple of the best time counts as equally good. */
const AS_GOOD = 1.15;
const DAY_MS = 86_400_000;

/** Computes the result of an experiment from its trials, which may be incomplete and in any order. */
export function answerOf(plan: AskPlan, dots: readonly AskDot[]): AskAnswer {
  const byColumn = plan.columns.map((): AskDot[] => []);
  for (const dot of dots) byColumn[dot.column]?.push(dot);
  // Sort first, because floating-point sums depend on the order of their terms.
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

/**
 * Returns the end of the time axis in ms: a round number above every column's 95th percentile. If only the timeout varies, a
 * linear axis is capped near four times the middle column's value, so that a few slow columns don't flatten the others.
 */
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

/** Returns those of `columnIndexes` whose median and 95th percentile are both close to the best. */
function nearBest(columns: readonly ColumnSummary[], places: readonly number[]): number[] {
  const known = places.flatMap((place) => {
    const { half = null, p95 = null } = columns[place] ?? {};
    return half === null || p95 === null ? [] : [{ place, half, p95 }];
  });
  const [half, p95] = [Math.min(...known.map((each) => each.half)), Math.min(...known.map((each) => each.p95))];
  const above = (each: (typeof known)[number]): number =>
    Math.max(each.half === half ? 1 : each.half / half, each.p95 === p95 ? 1 : each.p95 / p95);
  // Widen the tolerance if the best median and the best 95th percentile are so far apart that no column is near both.
  const allowed = Math.max(AS_GOOD, Math.min(...known.map(above)));
  return known.filter((each) => above(each) <= allowed).map(({ place }) => place);
}

function settingsAt({ columns }: AskPlan, place: number): AskSettings {
  return present(columns[place], 'the column').settings;
}

/** Returns whether the plan's system accepts this column's timeout, and the timeout isn't below the advisable minimum. */
function mayBeAdvised(plan: AskPlan, place: number): boolean {
  const settings = settingsAt(plan, place);
  return isSettable(plan.system, settings) && timingOf(settings).nominalMs >= minimumTimeout(settings).ms;
}

const RULES: Readonly<Record<AdviceRule, (plan: AskPlan, columns: readonly ColumnSummary[]) => AskAdvice>> = {
  /**
   * Advises the longest of the timeouts that perform about equally well, because longer is safer. The simulated network has no
   * sudden delays, so the advice never goes below the minimum, whatever the trials show.
   */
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
    // Exclude local reads: even if all of them happened to be fresh, they guarantee nothing.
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
