/**
 * Turns the trials (simulated runs) of an experiment into its result: statistics for each combination of settings that it
 * compares, and one piece of advice as data. The order of the trials doesn't affect the result.
 */
import { assertDefined } from '../base/assert.ts';
import type { ExperimentTrial, ExperimentPlan, TrialExplanationCategory } from './trials.ts';
import type { ExperimentAdviceMethod } from './experimentDefinition.ts';
import {
  type ExperimentSettingName,
  type ExperimentSettings,
  exceedsLeaseDrift,
  longestLeaderSilenceMs,
  minStallSafeTimeoutMs,
  resolveClusterTiming,
} from './experimentSettings.ts';
import { systemAcceptsTimeout, minAdvisedTimeout, type MinAdvisedTimeout } from './systems.ts';

/**
 * Statistics of an experiment's runs (trials) for one combination of settings (a column), with times in ms. A percentile is null
 * if it falls among the trials that never ended. For the `read` measure, percentiles cover only the reads that were answered.
 * `ask --json` prints these fields under these names.
 */
export interface ExperimentVariantStatistics {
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
  /**
   * For the `stall` measure, the counts that `figure` is scaled up from: the elections in `quietMs` of simulated time between
   * stalls, and those that followed a stall.
   */
  readonly elections?: { readonly quiet: number; readonly quietMs: number; readonly afterStalls: number };
  /** True if the cluster's own stalls can depose a leader at this column's election timeout. */
  readonly trippedByStalls: boolean;
  /** The number of trials for each cause. */
  readonly causes: Partial<Record<TrialExplanationCategory, number>>;
}

/**
 * The recommendation that an experiment arrives at, as data without text. `column`, `best`, `next`, `stalest` and `slowest` are
 * indexes into the experiment's columns (the combinations of settings that it compares). The kind `counting` means that too few
 * simulated runs have finished to give advice.
 */
export type ExperimentAdvice =
  | { readonly kind: 'counting' }
  /** No advice is possible: too few nodes are up for a majority, or too few trials ended in every column. */
  | { readonly kind: 'noMajority' | 'noAnswer' }
  /** The cluster's stalls would trip every timeout that was tried. The timeout has to be longer than `neededMs`. */
  | { readonly kind: 'stallsTooLong'; readonly stallMs: number; readonly neededMs: number }
  /** Every timeout that performs well is below the advisable minimum. `best` is the column that performs best. */
  | { readonly kind: 'belowMinimum'; readonly best: number; readonly minimum: MinAdvisedTimeout }
  /**
   * Recommends the election timeout of `column`. `best` is the column that the trials alone favour; `column` has a longer timeout
   * if that one is below the minimum. `shorter` is the reason against the next shorter timeout, or null if there is no shorter
   * one.
   */
  | {
      readonly kind: 'timeout';
      readonly column: number;
      readonly best: number;
      readonly minimum: MinAdvisedTimeout;
      readonly shorter: 'gainsLittle' | 'stalls' | 'minimum' | null;
      readonly stallMs: number;
    }
  /**
   * From column `best` on, no election happens unless a node fails, and `column` is the first of those columns that may be
   * advised. Both are null if even the longest timeout has such elections.
   */
  | { readonly kind: 'fewElections'; readonly column: number | null; readonly best: number | null; readonly minimum: MinAdvisedTimeout }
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
      readonly factors: readonly { readonly setting: ExperimentSettingName; readonly times: number }[];
    };

/** The statistics and the recommendation of an experiment, computed from the measured runs that have finished so far. */
export interface ExperimentResult {
  readonly columns: readonly ExperimentVariantStatistics[];
  /** The upper end of the plot's time axis. */
  readonly axisMs: number;
  readonly advice: ExperimentAdvice;
  readonly isComplete: boolean;
}

/**
 * Returns the index, among the settings that an experiment compared, of the one whose election timeout is advised and may be
 * exported. Null if the result advises no timeout.
 */
export function findRecommendedVariantIndex({ advice }: ExperimentResult): number | null {
  return advice.kind === 'timeout' || advice.kind === 'fewElections' ? advice.column : null;
}

/** No advice is given until every column has this many trials (or all of its trials, if the experiment has fewer). */
const MIN_TRIALS_FOR_ADVICE = 200;
/** A comparison recommends nothing and rests on medians, which settle sooner than the 95th percentile. */
const MIN_TRIALS_FOR_COMPARISON = 100;
/** A time of at most this multiple of the best time counts as equally good. */
export const NEAR_BEST_FACTOR = 1.15;
export const DAY_MS = 86_400_000;

/** Returns the number of trials per column below which an experiment's result needs a warning. */
export function minReliableTrials({ question }: ExperimentPlan): number {
  return question.advice === 'compare' ? MIN_TRIALS_FOR_COMPARISON : MIN_TRIALS_FOR_ADVICE;
}

/** Computes the result of an experiment from its trials, which may be incomplete and in any order. */
export function summarizeTrials(plan: ExperimentPlan, trials: readonly ExperimentTrial[]): ExperimentResult {
  const byColumn = plan.columns.map((): ExperimentTrial[] => []);
  for (const trial of trials) byColumn[trial.column]?.push(trial);
  // Sort first, because floating-point sums depend on the order of their terms.
  for (const columnTrials of byColumn) columnTrials.sort((a, b) => a.number - b.number);
  const summaries = byColumn.map((columnTrials, column) => summarizeColumn(plan, column, columnTrials));
  const axisMs = chooseAxisEnd(plan, summaries);
  const columns = summaries.map((summary, i) => ({ ...summary, beyond: byColumn[i]?.filter(({ ms }) => (ms ?? 0) > axisMs).length ?? 0 }));
  const { times, advice } = plan.question;
  const minTrials = Math.min(...columns.map((column) => column.dots));
  const isComplete = minTrials >= times;
  if (minTrials < Math.min(MIN_TRIALS_FOR_ADVICE, times)) return { columns, axisMs, advice: { kind: 'counting' }, isComplete };
  const noMajority = columns.every(({ causes, dots: all }) => causes.noMajority === all);
  return { columns, axisMs, advice: noMajority ? { kind: 'noMajority' } : ADVICE_RULES[advice](plan, columns), isComplete };
}

function summarizeColumn(plan: ExperimentPlan, column: number, trials: readonly ExperimentTrial[]): ExperimentVariantStatistics {
  const { settings } = assertDefined(plan.columns[column], 'the column');
  const { measure } = plan.question;
  const ended = Float64Array.from(trials.flatMap(({ ms }) => ms ?? [])).sort();
  const sampleSize = measure === 'read' ? ended.length : trials.length;
  const quantile = (part: number): number | null => ended[Math.ceil(part * sampleSize - 1e-9) - 1] ?? null;
  const sum = (of: (trial: ExperimentTrial) => number | null | undefined): number =>
    trials.reduce((all, trial) => all + (of(trial) ?? 0), 0);
  const [count, ms] = [sum(({ tally }) => tally?.[0]), sum(({ tally }) => tally?.[1])];
  const afterStalls = sum(({ elections }) => elections);
  const figures = {
    stall: (DAY_MS * count) / ms + (settings.stallsPerDay * afterStalls) / trials.length,
    write: (1000 * count) / ms,
    read: ms / count,
    failover: NaN,
    rollingRestart: NaN,
  };
  const causes: ExperimentVariantStatistics['causes'] = {};
  for (const { cause } of trials) causes[cause] = (causes[cause] ?? 0) + 1;
  return {
    dots: trials.length,
    never: trials.length - ended.length,
    beyond: 0,
    aboveZero: ended.filter((each) => each > 0).length,
    half: quantile(0.5),
    p95: quantile(0.95),
    p999: quantile(0.999),
    longest: quantile(1),
    mean: ended.length === 0 ? null : sum((trial) => trial.ms) / ended.length,
    figure: Number.isFinite(figures[measure]) ? figures[measure] : null,
    ...(measure === 'stall' && { elections: { quiet: count, quietMs: Math.round(ms), afterStalls } }),
    trippedByStalls: longestLeaderSilenceMs(settings) > 0 && resolveClusterTiming(settings).nominalMs <= minStallSafeTimeoutMs(settings),
    causes,
  };
}

/**
 * Returns the end of the time axis in ms: a round number above every column's 95th percentile. If only the timeout varies, a
 * linear axis is capped near four times the middle column's value, so that a few slow columns don't flatten the others.
 */
function chooseAxisEnd({ question }: ExperimentPlan, columns: readonly ExperimentVariantStatistics[]): number {
  const highs = columns.flatMap(({ p95, half, mean }) => p95 ?? half ?? mean ?? []).sort((a, b) => a - b);
  const [middle = 0, highest = 0] = [highs[highs.length >> 1], highs.at(-1)];
  const longest = Math.max(0, ...columns.map((column) => column.longest ?? 0));
  const capsOutliers = question.varies.join() === 'timeoutMs' && middle > 0;
  const wanted =
    (question.scale === 'log' ? Math.max(longest, highest) : capsOutliers ? Math.min(highest, 4 * middle) : highest) || longest || 1;
  const power = 10 ** Math.floor(Math.log10(wanted));
  return power * ([1, 1.5, 2, 3, 4, 5, 6, 8].find((step) => step * power >= 1.05 * wanted) ?? 10);
}

/** Returns those of `columnIndexes` whose median and 95th percentile are both close to the best. */
function nearBest(columns: readonly ExperimentVariantStatistics[], columnIndexes: readonly number[]): number[] {
  const known = columnIndexes.flatMap((columnIndex) => {
    const { half = null, p95 = null } = columns[columnIndex] ?? {};
    return half === null || p95 === null ? [] : [{ place: columnIndex, half, p95 }];
  });
  const [half, p95] = [Math.min(...known.map((each) => each.half)), Math.min(...known.map((each) => each.p95))];
  const above = (each: (typeof known)[number]): number =>
    Math.max(each.half === half ? 1 : each.half / half, each.p95 === p95 ? 1 : each.p95 / p95);
  // Widen the tolerance if the best median and the best 95th percentile are so far apart that no column is near both.
  const allowed = Math.max(NEAR_BEST_FACTOR, Math.min(...known.map(above)));
  return known.filter((each) => above(each) <= allowed).map(({ place }) => place);
}

function settingsAt({ columns }: ExperimentPlan, columnIndex: number): ExperimentSettings {
  return assertDefined(columns[columnIndex], 'the column').settings;
}

/** Returns whether the plan's system accepts this column's timeout, and the timeout isn't below the advisable minimum. */
function mayBeAdvised(plan: ExperimentPlan, columnIndex: number): boolean {
  const settings = settingsAt(plan, columnIndex);
  return systemAcceptsTimeout(plan.system, settings) && resolveClusterTiming(settings).nominalMs >= minAdvisedTimeout(settings).ms;
}

const ADVICE_RULES: Readonly<
  Record<ExperimentAdviceMethod, (plan: ExperimentPlan, columns: readonly ExperimentVariantStatistics[]) => ExperimentAdvice>
> = {
  /**
   * Advises the longest of the timeouts that perform about equally well, because longer is safer. The simulated network has no
   * sudden delays, so the advice never goes below the minimum, whatever the trials show.
   */
  timeout(plan, columns) {
    const settings = settingsAt(plan, 0);
    const [stallMs, minimum] = [longestLeaderSilenceMs(settings), minAdvisedTimeout(settings)];
    const all = [...columns.keys()].filter((columnIndex) => systemAcceptsTimeout(plan.system, settingsAt(plan, columnIndex)));
    const safe = all.filter((columnIndex) => !columns[columnIndex]?.trippedByStalls);
    if (safe.length === 0 && all.length > 0) return { kind: 'stallsTooLong', stallMs, neededMs: minStallSafeTimeoutMs(settings) };
    const best = nearBest(columns, safe).at(-1);
    if (best === undefined) return { kind: 'noAnswer' };
    const allowed = safe.filter((columnIndex) => columnIndex >= best && mayBeAdvised(plan, columnIndex));
    if (allowed.length === 0) return { kind: 'belowMinimum', best, minimum };
    const column = allowed.find((columnIndex) => columns[columnIndex]?.p95 !== null);
    if (column === undefined) return { kind: 'noAnswer' };
    const wouldGain = (nearBest(columns, all).at(-1) ?? column) < column;
    const shorter = column > best ? 'minimum' : column === 0 ? null : wouldGain ? 'stalls' : 'gainsLittle';
    return { kind: 'timeout', column, best, minimum, shorter, stallMs };
  },

  fewElections(plan, columns) {
    const settings = settingsAt(plan, 0);
    const [stalls, minimum] = [settings.stallsPerDay !== 0, minAdvisedTimeout(settings)];
    const best =
      1 + columns.findLastIndex(({ figure, never, trippedByStalls }) => figure !== 0 || never > 0 || (stalls && trippedByStalls));
    if (best === columns.length) return { kind: 'fewElections', column: null, best: null, minimum };
    const column = [...columns.keys()].find((columnIndex) => columnIndex >= best && mayBeAdvised(plan, columnIndex));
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
    // Local reads, and leases with too much clock drift, guarantee nothing, even if all of these reads happened to be fresh.
    const fresh = answered.filter(([columnIndex, { aboveZero }]) => {
      const settings = settingsAt(plan, columnIndex);
      return aboveZero === 0 && settings.read !== 'local' && !exceedsLeaseDrift(settings);
    });
    const [quickest] = fresh.sort(([, a], [, b]) => (a.figure ?? 0) - (b.figure ?? 0));
    const [stalest] = answered.filter(([, { aboveZero }]) => aboveZero > 0).sort(([, a], [, b]) => (b.longest ?? 0) - (a.longest ?? 0));
    return answered.length === 0
      ? { kind: 'noAnswer' }
      : { kind: 'freshRead', column: quickest?.[0] ?? null, stalest: stalest?.[0] ?? null };
  },

  compare(plan, columns) {
    const medianOf = (columnIndex: number): number => columns[columnIndex]?.half ?? Number.MAX_VALUE;
    const order = [...columns.keys()].sort((a, b) => medianOf(a) - medianOf(b));
    const [column = 0] = order;
    if (columns[column]?.half === null) return { kind: 'noAnswer' };
    const { varies } = plan.question;
    const first = assertDefined(plan.columns[0], 'a column').values;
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
