/**
 * From a question and its fields to dots. A dot follows from question, values, column and number alone, so whoever makes
 * it, and whenever, gets the same one.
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

/** A question with its fields filled in. Plain data, for a worker. */
export interface AskPlan {
  readonly question: AskQuestion;
  /** Of every field. */
  readonly values: AskValues;
  readonly columns: readonly PlannedColumn[];
  /** The place of the question's usual column; null: it has none, or not among these. */
  readonly usual: number | null;
  /** The system whose timers the runs have, and whose timeouts the columns are; null: the question as it is written. */
  readonly system: FlagSystem | null;
}

/** `changed`: the values of fields that were changed. `chosen` counts only for a question that advises a timeout. */
export function planQuestion(question: AskQuestion, changed: AskValues = {}, chosen: FlagSystem | null = null): AskPlan {
  const values: AskValues = Object.fromEntries(question.fields.map(({ name, value }) => [name, changed[name] ?? value]));
  const system = advisesTimeout(question) ? chosen : null;
  // Today's versions of all the systems have PreVote. A question may ask about older ones.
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
  // What people have is always there to compare with.
  const kept = all.filter((column) => tried.includes(column) || (isUsual(column) && possible.includes(column)));
  // So is a timeout that may be advised. Without a system it's added only at the end, since links name columns by their place.
  const reachesMinimum = ({ settings }: PlannedColumn): boolean => timingOf(settings).nominalMs >= minimumTimeout(settings).ms;
  const lacksMinimum = advisesTimeout(question) && !(system === null ? kept : tried).some(reachesMinimum);
  const least = lacksMinimum ? all.find(reachesMinimum) : undefined;
  const columns = all.filter((column) => kept.includes(column) || column === least);
  const usual = columns.findIndex(isUsual);
  return { question, values, columns, usual: usual < 0 ? null : usual, system };
}

/** Is the plan's usual column its system's default, rather than what the question names? */
export function comparesWithDefault({ question, system }: Pick<AskPlan, 'question' | 'system'>): boolean {
  return system !== null && question.usual?.isDefault !== false;
}

function usualOf(question: AskQuestion, system: FlagSystem | null): AskValues | null {
  if (system !== null && comparesWithDefault({ question, system })) return { timeoutMs: systemProfiles[system].defaultMs };
  return question.usual?.values ?? null;
}

/** The question's timeouts as the system can be given them, or every multiplier; with its minimum and the usual timeout. */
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

/** The shortest timeouts that still reach well beyond what stalls and elections need. */
function suiting(columns: readonly PlannedColumn[], atMost: number): readonly PlannedColumn[] {
  const enough = columns.findIndex(({ settings }) => {
    const { nominalMs, roundTrip, write } = timingOf(settings);
    return nominalMs > Math.max(stallProofMs(settings), 4 * (roundTrip[1] + write[0] + write[1]));
  });
  const end = Math.min(columns.length, Math.max(atMost, enough < 0 ? Infinity : enough + 4));
  return columns.slice(Math.max(0, end - atMost), end);
}

/** One word for a reason, to count and colour dots by. */
export type DotCause =
  | Exclude<DotReason['kind'], 'failover' | 'stall' | 'write' | 'rollingRestart' | 'read'>
  | ('firstTry' | 'splitVote' | 'oldLog' | 'lateVotes' | 'leaderKept')
  | ('waitedOut' | 'replaced')
  | ('majority' | 'slowNode' | 'leaderLost')
  | ('handedOver' | 'leaderStopped' | 'disturbed')
  | ('fresh' | 'behind' | 'cutOff' | 'noAnswer');

export interface AskDot {
  /** Its place among the plan's columns, from 0. */
  readonly column: number;
  /** From 1. */
  readonly number: number;
  /** Null: no leader, commit or answer ever came. */
  readonly ms: number | null;
  readonly cause: DotCause;
  readonly elections: number;
  readonly tally: Measured['tally'] | null;
}

/** A dot with all that is needed to watch it. */
export interface PlayedDot extends ExportedRun {
  readonly dot: AskDot;
  /** The stretches of virtual time that add up to the dot's `ms`. */
  readonly spans: readonly MsSpan[];
  readonly reason: DotReason;
}

/** Keeps the dots of different seeds of a question apart. */
const DOTS_OF_SEED = 1_000_000;

export function playDot({ question, columns }: AskPlan, column: number, number: number): PlayedDot {
  // The same number has the same luck in every column, so that columns differ by their settings more than by chance.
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

/** The dots `from` to `to` of every column, both included: a share of the work. */
export interface DotBatch {
  readonly from: number;
  readonly to: number;
}

/** All of a plan's dots in shares of `size` a column, in the order in which they should be made. */
export function dotBatches({ question: { times } }: AskPlan, size = 10): DotBatch[] {
  return Array.from({ length: Math.ceil(times / size) }, (_, i) => ({ from: i * size + 1, to: Math.min(times, (i + 1) * size) }));
}

/** One dot at a time, across the columns first; whoever asks can stop between any two. */
export function* dotsOf(plan: AskPlan, { from, to }: DotBatch = { from: 1, to: plan.question.times }): Generator<AskDot, void, undefined> {
  for (let number = from; number <= to; number += 1) {
    for (let column = 0; column < plan.columns.length; column += 1) yield playDot(plan, column, number).dot;
  }
}
