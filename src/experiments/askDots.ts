/**
 * Plans an experiment and runs its trials. An experiment has columns, each with its own settings, and runs many numbered trials
 * in each column. A trial is a pure function of the experiment, its field values, the column and the trial's number, so any
 * thread can run it at any time and get the same result.
 */
import { present } from '../base/assert.ts';
import { type ExportedRun, exportedRun } from '../scenarios/export/exportedRun.ts';
import { toMicros } from '../simulation/clock.ts';
import { advisesTimeout, type AskColumn, type AskQuestion } from './askQuestion.ts';
import { type AskSettings, type AskValues, type MsSpan, stallProofMs, timingOf, usualSettings } from './askSettings.ts';
import { type DotReason, type Measured, measures } from './measures.ts';
import { type FlagSystem, hasMultiplier, minimumTimeout, settableTimeout, systemProfiles } from './systems.ts';
import { TrialRun, TrialTooLong } from './trialRun.ts';

export interface PlannedColumn extends AskColumn {
  readonly settings: AskSettings;
}

/** An experiment that is ready to run: its fields are filled in and its columns are chosen. Plain data, so it can be sent to a worker. */
export interface AskPlan {
  /** The experiment's definition. */
  readonly question: AskQuestion;
  /** The value of every field, including those that the user didn't change. */
  readonly values: AskValues;
  readonly columns: readonly PlannedColumn[];
  /**
   * The index of the baseline column that the others are compared with. Null if the experiment has no baseline, or it isn't among
   * these columns.
   */
  readonly usual: number | null;
  /**
   * The real system, such as etcd, whose timers the trials use and whose accepted timeouts form the columns. Null to run the
   * experiment as it is defined.
   */
  readonly system: FlagSystem | null;
}

/**
 * Fills in an experiment's fields and chooses its columns. `changed` holds the field values that differ from the definition's.
 * `chosenSystem` is ignored unless the experiment advises an election timeout.
 */
export function planQuestion(question: AskQuestion, changed: AskValues = {}, chosen: FlagSystem | null = null): AskPlan {
  const values: AskValues = Object.fromEntries(question.fields.map(({ name, value }) => [name, changed[name] ?? value]));
  const system = advisesTimeout(question) ? chosen : null;
  // Current versions of all the modelled systems have PreVote. An experiment can override this to model older ones.
  const shared = {
    ...usualSettings,
    ...(system && { preVote: true }),
    ...question.given,
    ...values,
    ...(system && systemProfiles[system].model),
  };
  const all = (system === null ? question.columns : systemColumns(question, system, shared)).map((column) => ({
    ...column,
    settings: { ...shared, ...column.values },
  }));
  const possible = all.filter(({ values: { slowNodes = 0 }, settings }) => slowNodes <= settings.nodes);
  const usualValues = usualOf(question, system);
  const isUsual = ({ settings }: PlannedColumn): boolean =>
    usualValues !== null &&
    Object.entries(usualValues).every(([key, value]) => JSON.stringify(settings[key as keyof AskSettings]) === JSON.stringify(value));
  const tried = suiting(possible.length > 0 ? possible : all, question.atMost);
  // Always keep the baseline column, for comparison.
  const kept = all.filter((column) => tried.includes(column) || (isUsual(column) && possible.includes(column)));
  // Also keep at least one timeout that is long enough to be advised. Without a system it is only ever added at the end, because
  // links refer to columns by index.
  const reachesMinimum = ({ settings }: PlannedColumn): boolean => timingOf(settings).nominalMs >= minimumTimeout(settings).ms;
  const lacksMinimum = advisesTimeout(question) && !(system === null ? kept : tried).some(reachesMinimum);
  const least = lacksMinimum ? all.find(reachesMinimum) : undefined;
  const columns = all.filter((column) => kept.includes(column) || column === least);
  const usual = columns.findIndex(isUsual);
  return { question, values, columns, usual: usual < 0 ? null : usual, system };
}

/**
 * Returns whether the plan's baseline column is the chosen system's default timeout, rather than the baseline that the experiment
 * names.
 */
export function comparesWithDefault({ question, system }: Pick<AskPlan, 'question' | 'system'>): boolean {
  return system !== null && question.usual?.isDefault !== false;
}

function usualOf(question: AskQuestion, system: FlagSystem | null): AskValues | null {
  if (system !== null && comparesWithDefault({ question, system })) return { timeoutMs: systemProfiles[system].defaultMs };
  return question.usual?.values ?? null;
}

/**
 * Returns the columns for a real system: the experiment's timeouts and the advisable minimum, rounded up to values that the
 * system accepts, plus the baseline. A system that is configured with a multiplier gets one column per multiplier instead.
 */
function systemColumns(question: AskQuestion, system: FlagSystem, shared: AskSettings): AskColumn[] {
  const { stepMs, mostMs } = systemProfiles[system];
  const nominalOf = (values: AskValues): number => timingOf({ ...shared, ...values }).nominalMs;
  const wanted = hasMultiplier(system)
    ? Array.from({ length: mostMs / stepMs }, (_, i) => (i + 1) * stepMs)
    : [...question.columns.map(({ values }) => nominalOf(values)), minimumTimeout(shared).ms];
  const settable = wanted.flatMap((ms) => settableTimeout(system, ms, shared) ?? []);
  const timeouts = new Set([...settable, nominalOf(usualOf(question, system) ?? {})]);
  return [...timeouts].sort((a, b) => a - b).map((timeoutMs) => ({ label: null, values: { timeoutMs }, printed: {} }));
}

/**
 * Selects at most `atMost` consecutive columns: the shortest timeouts that still extend a few columns beyond what stalls and
 * elections need.
 */
function suiting(columns: readonly PlannedColumn[], atMost: number): readonly PlannedColumn[] {
  const enough = columns.findIndex(({ settings }) => {
    const { nominalMs, roundTrip, write } = timingOf(settings);
    return nominalMs > Math.max(stallProofMs(settings), 4 * (roundTrip[1] + write[0] + write[1]));
  });
  const end = Math.min(columns.length, Math.max(atMost, enough < 0 ? Infinity : enough + 4));
  return columns.slice(Math.max(0, end - atMost), end);
}

/** A one-word summary of a `TrialReason`, by which trials are counted and labelled. */
export type DotCause =
  | Exclude<DotReason['kind'], 'failover' | 'stall' | 'write' | 'rollingRestart' | 'read'>
  | ('firstTry' | 'splitVote' | 'oldLog' | 'lateVotes' | 'leaderKept')
  | ('waitedOut' | 'replaced')
  | ('majority' | 'slowNode' | 'leaderLost')
  | ('handedOver' | 'leaderStopped' | 'disturbed')
  | ('fresh' | 'behind' | 'cutOff' | 'noAnswer');

/** The result of one simulated run of an experiment. The plot draws it as one dot. */
export interface AskDot {
  /** The index into the plan's columns, from 0. */
  readonly column: number;
  /** The trial's number within its column, from 1. */
  readonly number: number;
  /** The measured time. Null if the awaited leader, commit or reply never came. */
  readonly ms: number | null;
  readonly cause: DotCause;
  readonly elections: number;
  readonly tally: Measured['tally'] | null;
}

/** A trial together with its recorded run and its explanation, so that the page can play it. */
export interface PlayedDot extends ExportedRun {
  /** The trial's result. */
  readonly dot: AskDot;
  /** The intervals of virtual time that add up to the trial's `ms`. */
  readonly spans: readonly MsSpan[];
  readonly reason: DotReason;
}

/** Multiplies the experiment's seed, so that experiments with different seeds share no trial seed. */
const DOTS_OF_SEED = 1_000_000;

/** Simulates trial `number` (from 1) of the column with index `column` (from 0), and returns it with its recorded run. */
export function playDot({ question, columns }: AskPlan, column: number, number: number): PlayedDot {
  // The seed doesn't depend on the column, so that columns differ by their settings more than by chance.
  const trial = new TrialRun(present(columns[column], `column ${column}`).settings, question.seed * DOTS_OF_SEED + number);
  const { spans, ended, reason, elections, tally = null } = measure(question, trial);
  const ms = ended ? toMicros(spans.reduce((sum, [from, to]) => sum + to - from, 0)) : null;
  const dot = { column, number, ms, cause: causeOf(reason, ended), elections, tally };
  return { ...exportedRun(trial.simulation, null), dot, spans, reason };
}

function measure(question: AskQuestion, trial: TrialRun): Measured {
  try {
    return measures[question.measure](trial);
  } catch (error) {
    if (error instanceof TrialTooLong) return { spans: [], ended: false, reason: { kind: 'tooLong' }, elections: trial.term - 1 };
    throw error;
  }
}

const CAUSE_OF_LOSS = { split: 'splitVote', behind: 'oldLog', late: 'lateVotes', kept: 'leaderKept' } as const;

function causeOf(reason: DotReason, ended: boolean): DotCause {
  switch (reason.kind) {
    case 'failover': {
      const { lost, won } = reason.elections;
      const times = (by: string): number => lost.filter((each) => each.by === by).length;
      const [most] = lost.toSorted((a, b) => times(b.by) - times(a.by));
      return most !== undefined ? CAUSE_OF_LOSS[most.by] : won.length > 1 ? 'leaderLost' : ended ? 'firstTry' : 'lateVotes';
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

/** A unit of work for one thread: the trials numbered `from` to `to`, inclusive, in every column. */
export interface DotBatch {
  readonly from: number;
  readonly to: number;
}

/** Splits a plan's trials into batches of `size` trials per column, in the order in which they should run. */
export function dotBatches({ question: { times } }: AskPlan, size = 10): DotBatch[] {
  return Array.from({ length: Math.ceil(times / size) }, (_, i) => ({ from: i * size + 1, to: Math.min(times, (i + 1) * size) }));
}

/**
 * Runs a batch of trials (by default all of them) and yields after each, so that the caller can stop at any point. Runs a trial
 * number in every column before it moves to the next number.
 */
export function* dotsOf(plan: AskPlan, { from, to }: DotBatch = { from: 1, to: plan.question.times }): Generator<AskDot, void, undefined> {
  for (let number = from; number <= to; number += 1) {
    for (let column = 0; column < plan.columns.length; column += 1) yield playDot(plan, column, number).dot;
  }
}
