/**
 * Plans an experiment (a measurement over many simulated runs) and runs its trials (the individual runs). An experiment has
 * columns, each a variant of the settings to compare, and runs many numbered trials in each column. A trial is a pure function of
 * the experiment, its field values, the column and the trial's number, so any thread can run it at any time and get the same
 * result.
 */
import { assertDefined } from '../base/assert.ts';
import { type ExportedRun, captureRunForExport } from '../scenarios/export/exportedRun.ts';
import { roundToMicros } from '../simulation/clock.ts';
import { recommendsElectionTimeout, type ExperimentVariant, type ExperimentDefinition } from './experimentDefinition.ts';
import {
  type ExperimentSettings,
  type PartialExperimentSettings,
  type MillisecondRange,
  minStallSafeTimeoutMs,
  resolveClusterTiming,
  defaultExperimentSettings,
} from './experimentSettings.ts';
import { type TrialDurationExplanation, type TrialMeasurement, trialMeasurersByMetric } from './measures.ts';
import {
  type ModelledRaftSystem,
  usesTimeoutMultiplier,
  minAdvisedTimeout,
  nextConfigurableElectionTimeout,
  realSystemProfiles,
} from './systems.ts';
import { TrialCluster, TrialTooLong } from './trialCluster.ts';

export interface ResolvedExperimentVariant extends ExperimentVariant {
  readonly settings: ExperimentSettings;
}

/**
 * An experiment that is ready to run: its inputs are filled in, and the combinations of settings to compare (its columns) are
 * chosen. Plain data, so it can be sent to a worker.
 */
export interface ExperimentPlan {
  /** The experiment's definition. */
  readonly question: ExperimentDefinition;
  /** The value of every field, including those that the user didn't change. */
  readonly values: PartialExperimentSettings;
  readonly columns: readonly ResolvedExperimentVariant[];
  /**
   * The index of the baseline column that the others are compared with. Null if the experiment has no baseline, or it isn't among
   * these columns.
   */
  readonly usual: number | null;
  /**
   * The real system, such as etcd, whose timers the trials use and whose accepted timeouts form the columns. Null to run the
   * experiment as it is defined.
   */
  readonly system: ModelledRaftSystem | null;
}

/**
 * Fills in an experiment's input fields and chooses its columns (the variants of the settings to compare). `changed` holds the
 * field values that differ from the definition's. `chosenSystem`, the real system (such as etcd) that the user picked, is ignored
 * unless the experiment recommends an election timeout.
 */
export function planExperiment(
  question: ExperimentDefinition,
  changed: PartialExperimentSettings = {},
  chosenSystem: ModelledRaftSystem | null = null,
): ExperimentPlan {
  const values: PartialExperimentSettings = Object.fromEntries(question.fields.map(({ name, value }) => [name, changed[name] ?? value]));
  const system = recommendsElectionTimeout(question) ? chosenSystem : null;
  // Current versions of all the modelled systems have PreVote. An experiment can override this to model older ones.
  const shared = {
    ...defaultExperimentSettings,
    ...(system && { preVote: true }),
    ...question.given,
    ...values,
    ...(system && realSystemProfiles[system].model),
  };
  const all = (system === null ? question.columns : systemColumns(question, system, shared)).map((column) => ({
    ...column,
    settings: { ...shared, ...column.values },
  }));
  const possible = all.filter(({ values: { slowNodes = 0 }, settings }) => slowNodes <= settings.nodes);
  const baseline = baselineValues(question, system);
  const isBaseline = ({ settings }: ResolvedExperimentVariant): boolean =>
    baseline !== null &&
    Object.entries(baseline).every(([key, value]) => JSON.stringify(settings[key as keyof ExperimentSettings]) === JSON.stringify(value));
  const tried = selectTimeoutColumns(possible.length > 0 ? possible : all, question.atMost);
  // Always keep the baseline column, for comparison.
  const kept = all.filter((column) => tried.includes(column) || (isBaseline(column) && possible.includes(column)));
  // Also keep at least one timeout that is long enough to be advised. Without a system it is only ever added at the end, because
  // links refer to columns by index.
  const reachesMinimum = ({ settings }: ResolvedExperimentVariant): boolean =>
    resolveClusterTiming(settings).nominalMs >= minAdvisedTimeout(settings).ms;
  const lacksMinimum = recommendsElectionTimeout(question) && !(system === null ? kept : tried).some(reachesMinimum);
  const shortestAdvisable = lacksMinimum ? all.find(reachesMinimum) : undefined;
  const columns = all.filter((column) => kept.includes(column) || column === shortestAdvisable);
  const usual = columns.findIndex(isBaseline);
  return { question, values, columns, usual: usual < 0 ? null : usual, system };
}

/**
 * Returns whether an experiment uses the default election timeout of the chosen real system (such as etcd) as its baseline,
 * rather than the baseline in the experiment's definition.
 */
export function baselineIsSystemDefault({ question, system }: Pick<ExperimentPlan, 'question' | 'system'>): boolean {
  return system !== null && question.usual?.isDefault !== false;
}

function baselineValues(question: ExperimentDefinition, system: ModelledRaftSystem | null): PartialExperimentSettings | null {
  if (system !== null && baselineIsSystemDefault({ question, system })) return { timeoutMs: realSystemProfiles[system].defaultMs };
  return question.usual?.values ?? null;
}

/**
 * Returns the columns for a real system: the experiment's timeouts and the advisable minimum, rounded up to values that the
 * system accepts, plus the baseline. A system that is configured with a multiplier gets one column per multiplier instead.
 */
function systemColumns(question: ExperimentDefinition, system: ModelledRaftSystem, shared: ExperimentSettings): ExperimentVariant[] {
  const { stepMs, maxMs } = realSystemProfiles[system];
  const nominalOf = (values: PartialExperimentSettings): number => resolveClusterTiming({ ...shared, ...values }).nominalMs;
  const wanted = usesTimeoutMultiplier(system)
    ? Array.from({ length: maxMs / stepMs }, (_, i) => (i + 1) * stepMs)
    : [...question.columns.map(({ values }) => nominalOf(values)), minAdvisedTimeout(shared).ms];
  const settable = wanted.flatMap((ms) => nextConfigurableElectionTimeout(system, ms, shared) ?? []);
  const timeouts = new Set([...settable, nominalOf(baselineValues(question, system) ?? {})]);
  return [...timeouts].sort((a, b) => a - b).map((timeoutMs) => ({ label: null, values: { timeoutMs }, printed: {} }));
}

/**
 * Selects at most `atMost` consecutive columns: the shortest timeouts that still extend a few columns beyond what stalls and
 * elections need.
 */
function selectTimeoutColumns(columns: readonly ResolvedExperimentVariant[], atMost: number): readonly ResolvedExperimentVariant[] {
  const enough = columns.findIndex(({ settings }) => {
    const { nominalMs, roundTrip, write } = resolveClusterTiming(settings);
    return nominalMs > Math.max(minStallSafeTimeoutMs(settings), 4 * (roundTrip[1] + write[0] + write[1]));
  });
  const end = Math.min(columns.length, Math.max(atMost, enough < 0 ? Infinity : enough + 4));
  return columns.slice(Math.max(0, end - atMost), end);
}

/**
 * A one-word summary of why one run (trial) of an experiment measured what it did, such as `splitVote`. It is derived from a
 * `TrialDurationExplanation`, and trials are counted and labelled by it.
 */
export type TrialExplanationCategory =
  | Exclude<TrialDurationExplanation['kind'], 'failover' | 'stall' | 'write' | 'rollingRestart' | 'read'>
  | ('firstTry' | 'splitVote' | 'oldLog' | 'lateVotes' | 'leaderKept')
  | ('waitedOut' | 'replaced')
  | ('majority' | 'slowNode' | 'leaderLost')
  | ('handedOver' | 'leaderStopped' | 'disturbed')
  | ('fresh' | 'behind' | 'cutOff' | 'noAnswer');

/** The result of one simulated run of an experiment. The plot draws it as one dot. */
export interface ExperimentTrial {
  /** The index into the plan's columns, from 0. */
  readonly column: number;
  /** The trial's number within its column, from 1. */
  readonly number: number;
  /** The measured time. Null if the awaited leader, commit or reply never came. */
  readonly ms: number | null;
  readonly cause: TrialExplanationCategory;
  readonly elections: number;
  readonly tally: TrialMeasurement['tally'] | null;
}

/** One measured run of an experiment, with its recording and an explanation of the result, so that the page can play it. */
export interface ReplayableTrial extends ExportedRun {
  /** The trial's result. */
  readonly dot: ExperimentTrial;
  /** The intervals of virtual time that add up to the trial's `ms`. */
  readonly spans: readonly MillisecondRange[];
  readonly reason: TrialDurationExplanation;
}

/** Multiplies the experiment's seed, so that experiments with different seeds share no trial seed. */
const TRIAL_SEED_STRIDE = 1_000_000;

/**
 * Simulates one trial (a single measured run) of an experiment, and returns it with its recorded run. `column` is the index (from
 * 0) of the combination of settings to use, and `number` is the trial's number (from 1).
 */
export function runTrial({ question, columns }: ExperimentPlan, column: number, number: number): ReplayableTrial {
  // The seed doesn't depend on the column, so that columns differ by their settings more than by chance.
  const trialRun = new TrialCluster(
    assertDefined(columns[column], `column ${column}`).settings,
    question.seed * TRIAL_SEED_STRIDE + number,
  );
  const { spans, ended, reason, elections, tally = null } = measure(question, trialRun);
  const ms = ended ? roundToMicros(spans.reduce((sum, [from, to]) => sum + to - from, 0)) : null;
  const trial = { column, number, ms, cause: causeOf(reason, ended), elections, tally };
  return { ...captureRunForExport(trialRun.simulation, null), dot: trial, spans, reason };
}

function measure(question: ExperimentDefinition, trialRun: TrialCluster): TrialMeasurement {
  try {
    return trialMeasurersByMetric[question.measure](trialRun);
  } catch (error) {
    if (error instanceof TrialTooLong) return { spans: [], ended: false, reason: { kind: 'tooLong' }, elections: trialRun.term - 1 };
    throw error;
  }
}

const CAUSE_OF_LOSS = { split: 'splitVote', behind: 'oldLog', late: 'lateVotes', kept: 'leaderKept' } as const;

function causeOf(reason: TrialDurationExplanation, ended: boolean): TrialExplanationCategory {
  switch (reason.kind) {
    case 'failover': {
      const { lost, won } = reason.elections;
      const times = (by: string): number => lost.filter((each) => each.by === by).length;
      const [commonest] = lost.toSorted((a, b) => times(b.by) - times(a.by));
      return commonest !== undefined ? CAUSE_OF_LOSS[commonest.by] : won.length > 1 ? 'leaderLost' : ended ? 'firstTry' : 'lateVotes';
    }
    case 'stall':
      return reason.elections.waitedMs === null ? 'waitedOut' : 'replaced';
    case 'write':
      if (reason.elections.won.length > 0 || !ended) return 'leaderLost';
      return reason.lastIsSlow ? 'slowNode' : 'majority';
    case 'rollingRestart':
      return reason.disturbedBy.length > 0 ? 'disturbed' : reason.stopped > 0 ? 'leaderStopped' : 'handedOver';
    case 'read':
      if (!ended) return 'noAnswer';
      return reason.missed === 0 ? 'fresh' : reason.cutOffMs === null ? 'behind' : 'cutOff';
    default:
      return reason.kind;
  }
}

/**
 * A unit of an experiment's work for one thread: the runs (trials) numbered `from` to `to`, inclusive, for every combination of
 * settings.
 */
export interface TrialBatch {
  readonly from: number;
  readonly to: number;
}

/**
 * Splits an experiment's trials into batches, each with `size` trials for every setting that is compared, in the order in which
 * they should run.
 */
export function trialBatches({ question: { times } }: ExperimentPlan, size = 10): TrialBatch[] {
  return Array.from({ length: Math.ceil(times / size) }, (_, i) => ({ from: i * size + 1, to: Math.min(times, (i + 1) * size) }));
}

/**
 * Runs a batch of an experiment's trials (measured runs; by default all of them) and yields after each, so that the caller can
 * stop at any point. Runs trial n for every combination of settings before it moves to trial n + 1.
 */
export function* runTrials(
  plan: ExperimentPlan,
  { from, to }: TrialBatch = { from: 1, to: plan.question.times },
): Generator<ExperimentTrial, void, undefined> {
  for (let number = from; number <= to; number += 1) {
    for (let column = 0; column < plan.columns.length; column += 1) yield runTrial(plan, column, number).dot;
  }
}
