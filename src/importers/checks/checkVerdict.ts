/** What can be asked of a foreign trace, and what came of it. Facts only: `words/en/importerWords.ts` makes the sentences. */
import type { LogIndex, NodeId, Term } from '../../raft/types.ts';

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
  | 'stateMachineSafety';

export type CheckVerdict =
  /** `asked`: how many leaders, votes, terms, … it rests on. */
  | { readonly check: CheckId; readonly result: 'holds'; readonly asked: number }
  /** `found`: the first of them; `count`: how many there are. */
  | {
      readonly check: CheckId;
      readonly result: 'violated';
      readonly asked: number;
      readonly count: number;
      readonly found: readonly LogViolation[];
    }
  | { readonly check: CheckId; readonly result: 'undecided'; readonly asked: number }
  | { readonly check: CheckId; readonly result: 'unasked'; readonly why: WhyUnchecked };

export type WhyUnchecked =
  /** No line says anything of the kind. */
  | 'notSaid'
  /** Needs what entries hold, which isn't read. */
  | 'needsEntries'
  /** Operations of a kind that no model here knows. */
  | 'unreadOperations'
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
  | { readonly kind: 'notLinearizable'; readonly history: FalseHistory };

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
