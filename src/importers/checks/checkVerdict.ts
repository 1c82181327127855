/** Defines the checks on imported logs and their possible results, as plain data. `i18n/en/importerWords.ts` turns them into sentences. */
import type { EventList } from '../eventList.ts';
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { LineRef } from '../references.ts';

/** Identifies one of the safety checks on imported logs. */
export type LogCheckId =
  | 'electionSafety'
  | 'oneVote'
  | 'monotoneTerm'
  | 'monotoneCommit'
  | 'commitWithinLog'
  | 'receiveHasSend'
  | 'linearizability'
  | 'logMatching'
  | 'leaderCompleteness'
  | 'stateMachineSafety'
  | 'truncationSafety'
  | 'leaderAppendOnly'
  | 'commitRule'
  // These two are checked only in `@raft` lines.
  | 'electionMajority'
  | 'commitMajority'
  // These three can be checked only in the playground's own traces.
  | 'matchIndex'
  | 'configurations'
  | 'runInvariants';

/** The maximum number of violations that are stored for one check. Further ones are only counted. */
export const MAX_STORED_VIOLATIONS = 20;

/** The result of one check on imported logs. `unasked` means that the logs don't have the information to run it. */
export type LogCheckVerdict =
  /** `asked` is the number of items (leaders, votes, terms, …) that the check compared. */
  | {
      readonly check: LogCheckId;
      readonly result: 'holds';
      readonly asked: number;
      /** Set if some input was skipped, but that input may be unrelated to these logs. */
      readonly isPartial?: true;
      /** Set if the lines before a `TermReset` weren't compared with those after it. */
      readonly excludesTermResets?: true;
      /** The values that registers must have held before the history started, since no operation wrote them. */
      readonly initial?: readonly InitialRegisterValue[];
    }
  /** `found` has the first violations, and `count` is their total number. */
  | {
      readonly check: LogCheckId;
      readonly result: 'violated';
      readonly asked: number;
      readonly count: number;
      readonly found: readonly LogViolation[];
    }
  | {
      readonly check: LogCheckId;
      readonly result: 'undecided';
      readonly asked: number;
      readonly why: CheckUndecidedReason;
      /** A violation that `why` leaves in doubt, if particular lines conflict. */
      readonly conflict?: LogViolation;
    }
  | {
      readonly check: LogCheckId;
      readonly result: 'unasked';
      readonly why: CheckSkippedReason;
      readonly suspected?: SuspectedViolation;
      readonly unconfirmed?: UnconfirmedMajority;
    };

export type UncheckedLogVerdict = Extract<LogCheckVerdict, { result: 'unasked' }>;

/** What would be a violation, unless some of the nodes weren't voters, or a stopped node restarted in a log that is missing. */
export interface SuspectedViolation {
  readonly found: MajorityViolation;
  readonly unless: 'notVoters' | 'restarted';
}

/** The first of `count` wins or commits, out of `of`, for which the lines neither show a majority nor rule it out. */
export interface UnconfirmedMajority extends Pick<MajorityViolation, 'leader' | 'term' | 'index'> {
  readonly count: number;
  readonly of: number;
  /** The index of the leader's event. */
  readonly at: number;
  /** The voters whose support no line shows by then. */
  readonly unseen: readonly NodeId[];
  /** Those of them that have no lines at all. */
  readonly unlogged: readonly NodeId[];
  /** Those of them whose votes the leader received only after its win. */
  readonly receivedLater: readonly NodeId[];
  /** How much later the lines show a majority. Null if they don't. */
  readonly delayMs: number | null;
  /** False if the leader's list of voters leaves it out. */
  readonly isVoter: boolean;
}

/** The value that a register held before a client history started. */
export interface InitialRegisterValue {
  readonly key: string;
  readonly value: string;
}

/** The reason why a check ran but couldn't reach a result. */
export type CheckUndecidedReason =
  /** The search for a linearization reached its limit. */
  | 'searchLimit'
  /** A part of the logs couldn't be read. */
  | 'inputUnread'
  /** The rule would be violated, but the timestamps of a node that is involved step back. */
  | 'linesOutOfOrder'
  /** The rule would be violated, but a node that is involved has two files for the same time. */
  | 'filesOverlap'
  /** The rule would be violated, but one line may be from before a restore and another from after it. */
  | 'maySpanRestore'
  /** Followed logs would violate the rule, but a line that is late could explain that. */
  | 'linesMayBeLate'
  /** A client history would violate the rule, but an operation from before its first line could explain that. */
  | 'beginningMissing'
  /** The last line of a file would violate the rule, but that line may be truncated. */
  | 'lastLineOpen'
  /** The rule would be violated if a line in which the user's expression finds no term is in the node's previous term. */
  | 'termAssumed'
  /** A node restarts in term 0, but may have printed that line before it loaded its term. */
  | 'mayPrecedeLoad'
  /** A commit index falls, and the user's expression has no group that would show a restart. */
  | 'mayHaveRestarted';

/** The reason why the logs don't allow a check to run. */
export type CheckSkippedReason =
  /** No line has the kind of information that the check needs. */
  | 'notSaid'
  /** The rule doesn't hold for the system that wrote the logs, or that system never logs what it needs. */
  | 'notForSystem'
  /** The check compares two values, such as two commit indexes of one process, and the logs have only single values. */
  | 'noPair'
  /** No line gives the term of a log entry. */
  | 'needsEntries'
  /** The logs give terms of entries, but no pair that this check compares. */
  | 'nothingToCompare'
  /** No line shows a leader committing an entry of its own term. */
  | 'needsOwnCommit'
  /** A leader's lines don't list its voters. */
  | 'needsVoters'
  /** Without timestamps, the lines don't show that a vote or a copy came first. */
  | 'needsTimes'
  /** A majority rests on a line that has the leader's own time, in another file. */
  | 'needsFinerTimes'
  /** For some win or commit, the lines don't show a majority. */
  | 'majorityNotShown'
  /** No line shows who won the term of some entries. */
  | 'leaderNotShown'
  /** The history has operations that none of our models supports, or responses that don't match their requests. */
  | 'unreadOperations'
  /** No operation is known to have succeeded. */
  | 'noAnswers'
  /** All successful operations are plain writes, which are linearizable in any order. */
  | 'onlyWrites'
  /** The start of the history is missing, and unseen earlier writes could explain any response. */
  | 'needsBeginning';

/**
 * A violation of a Raft rule in imported logs. `events` are indexes into the trace's events. The last one breaks the rule, and
 * the others are the events that it conflicts with.
 */
export type LogViolation =
  | {
      readonly kind: 'twoLeaders';
      readonly term: Term;
      readonly leaders: readonly [NodeId, NodeId];
      /** The lanes that report the two leaders. Each belongs to the leader itself or to a node that heard from it. */
      readonly lanes: readonly [number, number];
      readonly events: readonly [number, number];
    }
  | {
      readonly kind: 'twoVotes';
      readonly voter: NodeId;
      readonly term: Term;
      readonly candidates: readonly [NodeId, NodeId];
      readonly events: readonly [number, number];
    }
  /** `termForgotten` means that the node restarted in a lower term than one that was already on its disk. */
  | {
      readonly kind: 'termFell' | 'termForgotten';
      readonly lane: number;
      readonly from: Term;
      readonly to: Term;
      readonly events: readonly [number, number];
    }
  | {
      readonly kind: 'commitFell';
      readonly lane: number;
      readonly from: LogIndex;
      readonly to: LogIndex;
      readonly events: readonly [number, number];
    }
  | {
      readonly kind: 'commitBeyondLog';
      readonly lane: number;
      readonly commit: LogIndex;
      readonly last: LogIndex;
      readonly events: readonly [number];
    }
  | { readonly kind: 'noSend'; readonly message: number; readonly events: readonly [number] }
  /** Both logs have an entry with this `index` and `term`, but they have different `terms` at the index `earlier`. */
  | {
      readonly kind: 'logsDiffer';
      readonly index: LogIndex;
      readonly term: Term;
      readonly earlier: LogIndex;
      readonly terms: readonly [Term, Term];
      readonly lanes: readonly [number, number];
      readonly events: readonly [number, number];
    }
  | {
      readonly kind: 'commitsDiffer';
      readonly index: LogIndex;
      readonly terms: readonly [Term, Term];
      readonly lanes: readonly [number, number];
      readonly events: readonly [number, number];
    }
  /**
   * `lanes` are the node that committed the entry and the one whose lines show the leader of `term`: that leader, or a node that voted
   * for it. `events` report the commit, the leader's log and its election.
   */
  | {
      readonly kind: 'leaderLacks';
      readonly leader: NodeId;
      readonly term: Term;
      /** The entries from `index` to `lastIndex` are certainly missing. Others may be too. */
      readonly index: LogIndex;
      readonly lastIndex: LogIndex;
      readonly lanes: readonly [number, number];
      readonly events: readonly number[];
    }
  /** `events` are another node's commit, if the proof needs one, and then the log before and after the truncation. */
  | {
      readonly kind: 'removesCommitted';
      readonly lane: number;
      readonly index: LogIndex;
      readonly committedBy: number;
      readonly events: readonly number[];
    }
  | {
      readonly kind: 'leaderOverwrites';
      readonly lane: number;
      readonly term: Term;
      readonly index: LogIndex;
      readonly events: readonly [number, number];
    }
  | {
      readonly kind: 'commitsOldTerm';
      readonly lane: number;
      readonly term: Term;
      readonly index: LogIndex;
      readonly entryTerm: Term;
      readonly events: readonly number[];
    }
  | MajorityViolation
  | TraceStateViolation
  | { readonly kind: 'notLinearizable'; readonly history: NonLinearizableHistory };

/** A win of `term` without a majority, or a commit without one if there is an `index`. */
export interface MajorityViolation {
  readonly kind: 'noMajority';
  readonly leader: NodeId;
  readonly term: Term;
  readonly index: LogIndex | null;
  /** The number of voters. */
  readonly voters: number;
  readonly against: readonly MissingSupport[];
  readonly events: readonly number[];
}

/** The proof, in the event `at`, that a voter didn't support a win or a commit. */
export interface MissingSupport {
  readonly node: NodeId;
  readonly reason:
    | 'votedForOther'
    | 'followedWithoutVote'
    | 'hadNotVoted'
    | 'inEarlierTerm'
    | 'leftTermWithoutEntry'
    | 'lacksEntry'
    | 'stopped';
  /** The node that it voted for instead. */
  readonly candidate?: NodeId;
  readonly at: number;
}

/** A violation that was found in the node states of one of the playground's own traces, while the trace was parsed. */
export interface TraceStateViolation {
  readonly kind: 'state';
  /** The details of the violation. */
  readonly detail: TraceStateViolationDetail;
  readonly lines: readonly LineRef[];
}

/** Describes a `TraceStateViolation`: the rule that was broken and the nodes involved. */
export type TraceStateViolationDetail = { readonly nodes: readonly NodeId[] } &
  /** `recorded` means that the run that wrote the trace had itself reported a violation of this invariant. */
  (
    | { readonly is: 'recorded'; readonly property: string }
    | { readonly is: 'commandsDiffer'; readonly index: LogIndex; readonly term: Term }
    | { readonly is: 'resultsDiffer'; readonly client: string; readonly seq: number }
    | { readonly is: 'electedByMinority'; readonly term: Term }
    | { readonly is: 'dictsDiffer' | 'configsDiffer' | 'commitsWithoutQuorum' | 'matchFell' | 'matchNotOnDisk'; readonly index: LogIndex }
  );

/** The part of a trace that `logLinesProvingViolation` needs. */
interface TraceLineRefs {
  readonly events: EventList;
  readonly operations: readonly { readonly asked: LineRef; readonly answered: LineRef | null }[];
}

/** Returns the log lines that prove a violation. The last one breaks the rule. */
export function logLinesProvingViolation({ events, operations }: TraceLineRefs, found: LogViolation): LineRef[] {
  if (found.kind === 'state') return [...found.lines];
  if (found.kind !== 'notLinearizable') return found.events.flatMap((event) => events.get(event) ?? []);
  return found.history.part
    .flatMap((id) => operations[id] ?? [])
    .flatMap(({ asked, answered }) => (answered === null ? [asked] : [asked, answered]));
}

/** The evidence that the history of one key isn't linearizable. Operations are given as indexes into the trace's `operations`. */
export interface NonLinearizableHistory {
  readonly key: string;
  /** The first operation whose response no linearization can explain. */
  readonly operation: number;
  /** The line number of that operation's response. */
  readonly line: number;
  /** The number of operations on the key that had been invoked by then. */
  readonly of: number;
  /** A minimal set of operations that shows the violation, in the order of invocation. It includes `operation`. */
  readonly part: readonly number[];
  /** True if no more operations can be removed from `part`. False if minimising stopped at its work limit. */
  readonly isSmallest: boolean;
  /** The values that the register could have held from each line on, up to the response. Empty if the object isn't a register. */
  readonly held: readonly { readonly line: number; readonly values: readonly (string | null)[] }[];
}
