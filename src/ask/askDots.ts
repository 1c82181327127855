/**
 * From a question and its fields to dots. A dot follows from question, values, column and number alone, so whoever makes
 * it, and whenever, gets the same one.
 */
import { present } from '../base/assert.ts';
import { type ExportedRun, exportedRun } from '../scenarios/export/exportedRun.ts';
import { toMicros } from '../simulation/clock.ts';
import type { AskColumn, AskQuestion } from './askQuestion.ts';
import { type AskSettings, type AskValues, type MsSpan, stallProofMs, timingOf, usualSettings } from './askSettings.ts';
import { type DotReason, type Measured, measures } from './measures.ts';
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
}

/** `values`: of fields that were changed. */
export function planQuestion(question: AskQuestion, changed: AskValues = {}): AskPlan {
  const values: AskValues = Object.fromEntries(question.fields.map(({ name, value }) => [name, changed[name] ?? value]));
  const all = question.columns.map((column) => ({
    ...column,
    settings: { ...usualSettings, ...question.given, ...values, ...column.values },
  }));
  const possible = all.filter(({ values: { slowNodes = 0 }, settings }) => slowNodes <= settings.nodes);
  const wanted = JSON.stringify(Object.entries(question.usual?.values ?? {}));
  const keys = Object.keys(question.usual?.values ?? {}) as (keyof AskSettings)[];
  const isUsual = ({ settings }: PlannedColumn): boolean =>
    question.usual !== null && JSON.stringify(keys.map((key) => [key, settings[key]])) === wanted;
  const tried = suiting(possible.length > 0 ? possible : all, question.atMost);
  // What people have is always there to compare with.
  const columns = all.filter((column) => tried.includes(column) || (isUsual(column) && possible.includes(column)));
  const usual = columns.findIndex(isUsual);
  return { question, values, columns, usual: usual < 0 ? null : usual };
}

/** The shortest timeouts that still reach well beyond what stalls and elections need. */
function suiting(columns: readonly PlannedColumn[], atMost: number): readonly PlannedColumn[] {
  const enough = columns.findIndex(({ settings }) => {
    const { timeout, roundTrip, write } = timingOf(settings);
    return timeout[0] > Math.max(stallProofMs(settings), 4 * (roundTrip[1] + write[0] + write[1]));
  });
  const end = Math.min(columns.length, Math.max(atMost, enough < 0 ? Infinity : enough + 4));
  return columns.slice(Math.max(0, end - atMost), end);
}

/** One word for a reason, to count and colour dots by. */
export type DotCause =
  | Exclude<DotReason['kind'], 'failover' | 'stall' | 'write' | 'rollingRestart' | 'read'>
  | ('firstTry' | 'splitVote' | 'oldLog' | 'lateVotes')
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

const CAUSE_OF_LOSS = { split: 'splitVote', behind: 'oldLog', late: 'lateVotes' } as const;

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
