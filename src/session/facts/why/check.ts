/** What was looked at for an answer: rules by their ids with what they compared, and named facts beside them. */
import type { Note } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleBook.ts';
import type { HardState } from '../../../raft/rules.ts';
import type { Configuration, LogIndex, NodeId, Role, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/names.ts';
import type { VoteCount } from '../entryCopies.ts';

/** One rule that was looked at, or one fact beside it. */
export type Check = RuleCheck | FactCheck;

export interface RuleCheck {
  /** `commits`: both halves of Figure 2's last rule for leaders, which the book has apart. */
  readonly rule: RuleId | 'commits';
  /** `decides`: it settled the matter. `passes`: it did not stand in the way. `moot`: never reached. */
  readonly state: 'decides' | 'passes' | 'moot';
  readonly value: Value | null;
  /** Under a bug: what the paper's rule says instead. */
  readonly paper?: { readonly says: boolean | Value | null };
}

export interface FactCheck {
  readonly fact: FactName;
  /** What `fact` is of, where its name says so. */
  readonly of?: NodeId | LogIndex;
  readonly value: Value;
}

export type FactName =
  | 'role'
  | 'currentTerm'
  | 'votedFor'
  | 'logEnd'
  | 'commitIndex'
  | 'reached'
  | 'notBeyond'
  | 'wouldVote'
  | 'commitIndexes'
  | 'nextIndex'
  | 'matchIndex'
  | 'copies'
  | 'copiesThen'
  | 'entryTerm'
  | 'members'
  | 'goesBy'
  | 'inForceOn'
  | 'unsent'
  | 'unknown'
  | 'unread'
  | 'leadsThen';

/** What a check shows at its side. */
export type Value =
  | Quantity
  | Compared
  | VoteCount
  | { readonly told: StatedFact }
  /** What the note itself compares. */
  | { readonly note: Note; readonly event: TraceEvent }
  /** null: nothing. */
  | { readonly deletes: { readonly from: LogIndex; readonly to: LogIndex } | null };

/** null: none. `at` of a term: the index where it stands. */
export type Quantity =
  | number
  | null
  | { readonly term: Term; readonly at?: LogIndex }
  | { readonly ms: number }
  | { readonly time: VirtualMs }
  | { readonly nodes: readonly NodeId[] }
  | { readonly votedFor: NodeId | null }
  | { readonly role: Role | 'down' }
  | { readonly config: Configuration }
  | { readonly writes: readonly HardState[] };

export interface Compared {
  readonly left: Quantity;
  readonly is: '<' | '=' | '>' | '≤' | '≥' | '≠' | '→';
  readonly right: Quantity;
  /** The index at which both stand. */
  readonly at?: LogIndex;
}

export type StatedFact =
  | 'restarts'
  | 'runsOn'
  | 'askedAgain'
  | 'answered'
  | 'isntAsking'
  | 'fromTheStart'
  | 'voter'
  | 'noVoter'
  | 'learner'
  | 'joint'
  | 'handingOver';

/** A rule of the book as a check. */
export function rule(id: RuleCheck['rule'], state: RuleCheck['state'], value: Value | null = null): Check {
  return { rule: id, state, value };
}

/** A named value. */
export function fact(name: FactName, value: Value, of?: NodeId | LogIndex): Check {
  return of === undefined ? { fact: name, value } : { fact: name, value, of };
}

/** `2 < 4`, `4 = 4`, `5 > 4`. */
export function order(left: number, right: number): Compared {
  return { left, is: left < right ? '<' : left > right ? '>' : '=', right };
}
