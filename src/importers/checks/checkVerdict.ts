/** What can be asked of a foreign trace, and what came of it. Facts only: `i18n/en/importerWords.ts` makes the sentences. */
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { LineRef } from '../stamps.ts';

export type CheckId =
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
  // Only our own traces have these three.
  | 'matchIndex'
  | 'configurations'
  | 'runInvariants';

/** Violations of one rule that are kept; further ones are only counted. */
export const KEPT_VIOLATIONS = 20;

export type CheckVerdict =
  /** `asked`: how many leaders, votes, terms, … it rests on. */
  | {
      readonly check: CheckId;
      readonly result: 'holds';
      readonly asked: number;
      /** Some input was left out, which may have nothing to do with these logs. */
      readonly isPartial?: true;
      /** Values that registers must have had before the history, which no operation wrote. */
      readonly initial?: readonly InitialValue[];
    }
  /** `found`: the first of them; `count`: how many there are. */
  | {
      readonly check: CheckId;
      readonly result: 'violated';
      readonly asked: number;
      readonly count: number;
      readonly found: readonly LogViolation[];
    }
  | { readonly check: CheckId; readonly result: 'undecided'; readonly asked: number; readonly why: WhyUndecided }
  | { readonly check: CheckId; readonly result: 'unasked'; readonly why: WhyUnchecked };

export interface InitialValue {
  readonly key: string;
  readonly value: string;
}

export type WhyUndecided =
  /** The search for an order of the operations reached its limit. */
  | 'searchLimit'
  /** A part of the logs wasn't read. */
  | 'inputUnread'
  /** The last line of a file would break the rule, but it may be cut off. */
  | 'lastLineOpen';

export type WhyUnchecked =
  /** No line says anything of the kind. */
  | 'notSaid'
  /** The rule compares two values, such as two commit indexes of one process, and the lines have only single ones. */
  | 'noPair'
  /** No line gives the term of a log entry. */
  | 'needsEntries'
  /** Lines give terms of entries, but no two that this rule compares. */
  | 'nothingToCompare'
  /** Operations of a kind that no model here knows, or answers that don't fit their requests. */
  | 'unreadOperations'
  /** No operation has an answer that says it took effect. */
  | 'noAnswers'
  /** Every operation that was answered is a plain write, and any order explains those. */
  | 'onlyWrites'
  /** What was written before the part that was read may explain any answer. */
  | 'needsBeginning';

/** `events` are places in the trace: the line that breaks the rule last, what it breaks it with before. */
export type LogViolation =
  | {
      readonly kind: 'twoLeaders';
      readonly term: Term;
      readonly leaders: readonly [NodeId, NodeId];
      /** Who says so: the leader itself, or a node that has heard it. */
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
  /** `termForgotten`: it comes back in an earlier term than one that was on its disk. */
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
  /** Both logs have entry `index` of `term`, but different `terms` at the index `earlier`. */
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
  /** `lanes`: who committed the entry, and the leader of `term`. `events`: the commit, the leader's log, its election. */
  | {
      readonly kind: 'leaderLacks';
      readonly term: Term;
      readonly index: LogIndex;
      readonly lanes: readonly [number, number];
      readonly events: readonly number[];
    }
  /** `events`: another node's commit if it takes one, then the log before and after. */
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
  | StateViolation
  | { readonly kind: 'notLinearizable'; readonly history: FalseHistory };

/** Found in one of our own traces while it was read. */
export interface StateViolation {
  readonly kind: 'state';
  readonly breach: StateBreach;
  readonly lines: readonly LineRef[];
}

export type StateBreach = { readonly nodes: readonly NodeId[] } &
  /** The run that wrote the trace found this invariant violated. */
  (
    | { readonly is: 'recorded'; readonly property: string }
    | { readonly is: 'commandsDiffer'; readonly index: LogIndex; readonly term: Term }
    | { readonly is: 'resultsDiffer'; readonly client: string; readonly seq: number }
    | { readonly is: 'electedByMinority'; readonly term: Term }
    | { readonly is: 'dictsDiffer' | 'configsDiffer' | 'commitsWithoutQuorum' | 'matchFell' | 'matchNotOnDisk'; readonly index: LogIndex }
  );

/** What `linesOf` needs of a trace. */
interface TraceLineRefs {
  readonly events: readonly LineRef[];
  readonly operations: readonly { readonly asked: LineRef; readonly answered: LineRef | null }[];
}

/** The lines that a violation rests on, in the order of what happened. */
export function linesOf({ events, operations }: TraceLineRefs, found: LogViolation): LineRef[] {
  if (found.kind === 'state') return [...found.lines];
  if (found.kind !== 'notLinearizable') return found.events.flatMap((event) => events[event] ?? []);
  return found.history.part
    .flatMap((id) => operations[id] ?? [])
    .flatMap(({ asked, answered }) => (answered === null ? [asked] : [asked, answered]));
}

/** Operations are places in the trace's `operations`. */
export interface FalseHistory {
  readonly key: string;
  /** Whose answer no order of the operations explains; all answers before it can be explained. */
  readonly operation: number;
  /** The line of that answer. */
  readonly line: number;
  /** How many operations on the key had begun by then. */
  readonly of: number;
  /** The fewest that show it, `operation` among them, in the order of asking. */
  readonly part: readonly number[];
  /** Whether nothing more can be left out; false: looking for it took too long. */
  readonly isSmallest: boolean;
  /** What the register could hold from a line on, up to the answer; empty for anything but a register. */
  readonly held: readonly { readonly line: number; readonly values: readonly (string | null)[] }[];
}
