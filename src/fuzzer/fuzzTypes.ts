/**
 * Defines the fuzzer's inputs and outputs: targets, budgets, progress, failures and counterexamples. All of them are plain data,
 * so they can be sent between threads.
 */
import type { LogIndex, NodeId, RequestId } from '../raft/types.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import type { ClusterUserCode, Run, RunSetup } from '../trace/run.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import type { Violation } from '../trace/verdict.ts';

/** Describes what the fuzzer should test. An empty object means the built-in Raft, in random clusters of every kind. */
export interface FuzzTargetSpec {
  /** User code to test: a complete Raft or a single rule. The thread must have called `allowUserCode`. */
  readonly code?: ClusterUserCode;
  /** The names of known bugs to switch on. */
  readonly bugs?: readonly string[];
  /**
   * A fixed cluster, network and disk that every run starts with, instead of random ones. The bugs and code of this cluster are
   * tested too.
   */
  readonly setup?: Omit<RunSetup, 'seed'>;
  /** Restricts the fuzzer to these categories of faults. By default it uses all that the target supports. */
  readonly faults?: readonly FaultCategory[];
  /**
   * Skips the liveness checks, so that only violated invariants and thrown errors count. Meant for code that isn't expected to
   * make progress yet.
   */
  readonly safetyOnly?: boolean;
}

/** The number of simulated events after which the fuzzer gives up by default. This takes 30 to 60 seconds on one CPU core. */
export const DEFAULT_FUZZ_EVENT_BUDGET = 4_000_000;

/** The categories of faults that the user can allow or forbid in a fuzz test. */
export const FAULT_CATEGORIES = ['crashes', 'pauses', 'partitions', 'messages', 'clocks', 'disks', 'snapshots', 'members'] as const;
export type FaultCategory = (typeof FAULT_CATEGORIES)[number];

/** Limits how long the fuzzer runs. The limits count work instead of time, so the result is the same on every machine. */
export interface FuzzBudget {
  /** The search gives up after this many runs or after `events` events, whichever comes first. */
  readonly runs?: number;
  readonly events?: number;
  /** The number of extra events to spend, after the first counterexample, on finding a more severe or shorter one. 0 accepts the first. */
  readonly polish?: number;
}

/**
 * The strategies among which the fuzzer divides its budget. `again` continues an earlier run differently from a promising point;
 * `FUZZ_STRATEGIES` describes the others.
 */
export type BudgetedFuzzStrategy = 'stories' | 'again' | 'swarm' | 'liveness' | 'hands' | 'broad' | 'slow' | 'reported' | 'operations';

/** Counts of the runs in a fuzz test. They show how much confidence to place in a result without a counterexample. */
export interface FuzzRunCounts {
  readonly runs: number;
  /** The number of runs that were abandoned as too long, or whose linearizability couldn't be decided. */
  readonly incomplete: number;
  /** The number of runs that failed, but didn't fail again after being shrunk and converted to a scenario. */
  readonly unreproduced: number;
}

export const ZERO_FUZZ_RUN_COUNTS: FuzzRunCounts = { runs: 0, incomplete: 0, unreproduced: 0 };

export function sumFuzzRunCounts(a: FuzzRunCounts, b: FuzzRunCounts): FuzzRunCounts {
  return { runs: a.runs + b.runs, incomplete: a.incomplete + b.incomplete, unreproduced: a.unreproduced + b.unreproduced };
}

/**
 * Returns whether a fuzz test without a counterexample may be reported as passed: no run failed, and more than half of the runs
 * were checked to their end.
 */
export function isFuzzPassConclusive({ runs, incomplete, unreproduced }: FuzzRunCounts): boolean {
  return unreproduced === 0 && incomplete < runs / 2;
}

/** The state of a fuzz test while it runs, and its result once `phase` is `done`. */
export interface FuzzProgress extends FuzzRunCounts {
  /**
   * `shrinking`: a run has failed and is being reduced. `polishing`: the fuzzer has a counterexample and is looking for a more
   * severe or shorter one.
   */
  readonly phase: 'searching' | 'shrinking' | 'polishing' | 'done';
  readonly events: number;
  /** Statistics for each arm. `departed` counts the runs in which a node diverged from the paper. */
  readonly arms: readonly {
    readonly arm: BudgetedFuzzStrategy;
    readonly runs: number;
    readonly events: number;
    readonly departed: number;
  }[];
  /** The best counterexample so far, already shrunk. Null if none has been found. */
  readonly counterexample: FuzzCounterexample | null;
}

/** The part of a counterexample that is needed to replay it with other code, for example as a regression test. It is stored as JSON. */
export interface SavedCounterexample {
  /** The property that failed, as `violatedPropertyName` names it. */
  readonly property: string;
  /** The steps that lead to the failure, without the user's code. */
  readonly scenario: ScenarioDocument;
  /** The liveness goal that the cluster must reach after the steps. Null if the steps themselves show the failure. */
  readonly wait: LivenessGoal | null;
}

/**
 * The state that a cluster must reach once the faults stop.
 * - `leader`: the majority `core`, isolated from the other nodes, elects a leader.
 * - `agreement`: after all faults are repaired, all members converge.
 * - `catchUp`: after all faults are repaired, all members catch up while writes continue.
 */
export type LivenessGoal = { readonly for: 'leader'; readonly core: readonly NodeId[] } | { readonly for: 'agreement' } | CatchUpGoal;

/**
 * A liveness goal: every member must catch up on the network described here while writes continue, and `newVoter`, if given, must
 * become a voter.
 */
export interface CatchUpGoal {
  readonly for: 'catchUp';
  readonly newVoter: NodeId | null;
  /** The range of message latencies, as fractions of the minimum election timeout. */
  readonly latency: readonly [least: number, most: number];
  readonly loss: number;
  readonly duplicate: number;
}

/** A short failing run that the fuzzer found, together with its explanation. */
export interface FuzzCounterexample {
  readonly property: string;
  /** The failure that the run shows. */
  readonly harm: FailureKind;
  /** The recorded run. It includes the target's code and bugs, so it can be played on its own. */
  readonly run: Run;
  /** The event at which the failure shows. A liveness failure's `time` may be long after this event. */
  readonly event: EventId;
  readonly time: VirtualMs;
  /** The same run as a scenario file, including the code and the wait for the liveness goal. */
  readonly scenario: ScenarioDocument;
  /** The steps to append to `scenario` so that it fails. Empty if it does already, and null if no such steps were found. */
  readonly assertions: readonly StepDocument[] | null;
  /** The form in which the counterexample is saved and replayed with other code. */
  readonly kept: SavedCounterexample;
  /** Up to three events that explain the failure, oldest first. */
  readonly moments: readonly CounterexampleKeyEvent[];
  /** The line of user code that is responsible. Null if there is no user code or no line can be named. */
  readonly blame: BlamedSourceLine | null;
  /** The name of a known bug that fails in the same way as the user's code in these steps. Null if there is none. */
  readonly similarBug: string | null;
  /** The random run that was shrunk to this one: its number within the fuzz test, and its number of events up to the failure. */
  readonly origin: { readonly run: number; readonly events: number };
}

/** One of the few events that explain a counterexample to the user. */
export interface CounterexampleKeyEvent {
  readonly event: TraceEvent;
  /**
   * The event's role. `mistake`: a node diverges from the paper. `before` and `effect`: an earlier or later event that makes the
   * mistake matter. `harm`: the failure itself. `deviation`: a node diverges from the paper, but nothing shows that this causes the
   * failure. `repeats`: a delivery that recurs throughout a message storm.
   */
  readonly part: 'before' | 'mistake' | 'deviation' | 'repeats' | 'effect' | 'harm';
  readonly divergence: DivergenceFromPaper | null;
  /** The line of user code that made the decision in this event, from 1. Null if it is unknown. */
  readonly line: number | null;
}

/**
 * The parts of a step's outcome that are compared with the paper. The less obvious ones are:
 * - `claims`: the last log index and term that a vote request states.
 * - `grants`, `accepts`: whether the reply grants the vote or accepts the entries.
 * - `acknowledges`: the index that a successful AppendEntries reply confirms.
 * - `timer`: whether the election timer was reset.
 * - `writes`, `replies`, `sends`: the output to the disk, to clients and to other nodes.
 */
export type ComparedOutputField =
  | 'term'
  | 'claims'
  | 'grants'
  | 'vote'
  | 'accepts'
  | 'role'
  | 'lastIndex'
  | 'lastTerm'
  | 'acknowledges'
  | 'matchIndex'
  | 'commitIndex'
  | 'lastApplied'
  | 'writes'
  | 'replies'
  | 'sends'
  | 'timer';

/**
 * The first aspect in which a node's step differs from what the Raft paper prescribes. `is` holds the node's value and `paper`
 * the expected one.
 */
export interface DivergenceFromPaper {
  readonly aspect: ComparedOutputField;
  readonly is: string | number | boolean | null;
  readonly paper: string | number | boolean | null;
}

/** The place in user code that is held responsible for a failure. */
export interface BlamedCode {
  /** The line, counted from 1. */
  readonly line: number;
  /**
   * What is known about the line.
   * - `change`: it is wrong. It threw an error, or changing it alone makes the failure disappear.
   * - `unsaved`: it changes persistent state, and calling `node.save()` afterwards makes the failure disappear.
   * - `gap`: adding a statement or a check here makes the failure disappear.
   * - `trace`: it wrote or sent a wrong value, although the mistake may be in its inputs.
   * - `function`: nothing. It is the first line of the function in which the mistake probably is.
   */
  readonly by: 'change' | 'unsaved' | 'gap' | 'trace' | 'function';
  /** The name of the function or top-level variable that contains the line, if there is one. */
  readonly function: string | null;
}

/** Returns how the editor marks a blamed place. Only a line that is known to be at fault is `blamed`, which is red. */
export function markOfBlame(blame: BlamedCode | undefined): { readonly line: number; readonly tone: 'blamed' | 'warn' } | null {
  if (blame === undefined || blame.by === 'function') return null;
  return { line: blame.line, tone: blame.by === 'change' || blame.by === 'unsaved' ? 'blamed' : 'warn' };
}

/** The place in user code that is held responsible for a counterexample. */
export interface BlamedSourceLine extends BlamedCode {
  /** The line at which the bug took effect. Null if that is the same line or is unknown. */
  readonly effectLine: number | null;
}

/** The ways in which a fuzz run can fail, each with the details needed to describe it. */
export type FailureKind =
  | { readonly kind: 'violated'; readonly violation: Violation }
  /** A node threw an error. For user code, `slip` holds the diagnostic. */
  | { readonly kind: 'stopped'; readonly node: NodeId; readonly error: string; readonly slip?: Diagnostic }
  /** The run was abandoned at its event limit. This proves nothing about user code, which may only be inefficient. */
  | { readonly kind: 'overlong'; readonly events: number }
  /** Nodes keep replying to each other without end: after the repair, this many events in a row came far faster than heartbeats explain. */
  | { readonly kind: 'storm'; readonly events: number }
  | { readonly kind: 'restless'; readonly elections: number }
  /**
   * No working leader emerged in time. `core` is the isolated majority that should have had one, or null if all faults were repaired.
   * It is a majority without `emptyVoters`, which became voters before they had any entry.
   */
  | {
      readonly kind: 'noLeader';
      readonly core: readonly NodeId[] | null;
      readonly timeouts: number;
      readonly emptyVoters?: readonly NodeId[];
    }
  | { readonly kind: 'noCommit'; readonly core: readonly NodeId[] }
  | { readonly kind: 'unequal'; readonly lag: NonConvergenceReason }
  /** After this many `writes` under one leader, `node` is still far behind, or still hasn't been promoted to voter. */
  | {
      readonly kind: 'neverCatchesUp';
      readonly node: NodeId;
      readonly leader: NodeId;
      readonly applied: LogIndex;
      readonly committed: LogIndex;
      readonly writes: number;
    }
  | { readonly kind: 'unanswered'; readonly request: RequestId }
  /** A client's reply (`told`) contradicts the final log, which holds the command `times` times. */
  | { readonly kind: 'misled'; readonly request: RequestId; readonly told: 'ok' | 'refused'; readonly times: number }
  | { readonly kind: 'wrongResult'; readonly request: RequestId; readonly told: string; readonly right: string };

/** The reason why a cluster still hasn't converged long after all faults were repaired. */
export type NonConvergenceReason =
  | { readonly kind: 'leaderless' }
  | { readonly kind: 'joint' | 'down' | 'unsaved'; readonly node: NodeId }
  | { readonly kind: 'uncommitted' | 'unapplied'; readonly node: NodeId; readonly index: LogIndex; readonly last: LogIndex }
  | { readonly kind: 'astray'; readonly node: NodeId; readonly leader: NodeId }
  | { readonly kind: 'differs'; readonly node: NodeId; readonly leader: NodeId; readonly part: UnconvergedStatePart };

export type UnconvergedStatePart = 'log' | 'members' | 'sessions' | 'data';

/**
 * Returns the name of the property that a failure violates. The name is shown to the user, and used to decide whether two
 * failures are of the same kind.
 */
export function violatedPropertyName(failure: FailureKind): string {
  switch (failure.kind) {
    case 'violated':
      return failure.violation.property;
    case 'stopped':
      return 'No node stops by itself';
    case 'overlong':
      return 'A run ends';
    case 'storm':
      return 'Nodes come to rest';
    case 'restless':
      return 'A leader stays';
    case 'noLeader':
      return failure.core === null ? 'A leader emerges' : 'Liveness';
    case 'noCommit':
      return 'Liveness';
    case 'unequal':
      return 'All become equal';
    case 'neverCatchesUp':
      return 'Followers catch up under load';
    case 'unanswered':
    case 'misled':
    case 'wrongResult':
      return 'Clients are told the truth';
  }
}

export function scenarioWithAssertions({ scenario, assertions }: FuzzCounterexample): ScenarioDocument {
  return { ...scenario, steps: [...(scenario.steps ?? []), ...(assertions ?? [])] };
}
