/**
 * Defines the lines of evidence that are listed under a "why?" explanation: the Raft rules that were evaluated, with the values
 * that they compared, and supporting facts.
 */
import type { Note } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleDescriptions.ts';
import type { HardState } from '../../../raft/rules.ts';
import type { Configuration, LogIndex, NodeId, Role, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { VoteCount } from '../entryCopies.ts';

/** One line of evidence in an explanation: a Raft rule that was evaluated, or a supporting fact. */
export type ExplanationEvidenceLine = RaftRuleCheck | SupportingEvidenceLine;

export interface RaftRuleCheck {
  /**
   * The rule's id. `commits` stands for both conditions of the leader's commit rule in Figure 2 (a majority, and the current
   * term), which are documented as separate rules.
   */
  readonly rule: RuleId | 'commits';
  /** `decides`: this rule determined the outcome. `passes`: it raised no objection. `moot`: it was never reached. */
  readonly state: 'decides' | 'passes' | 'moot';
  readonly value: DisplayedEvidenceValue | null;
  /** The result under the paper's rule, if a bug made this rule's result differ. */
  readonly paper?: { readonly says: boolean | DisplayedEvidenceValue | null };
}

export interface SupportingEvidenceLine {
  readonly fact: SupportingEvidenceKind;
  /** The node or log index that the fact refers to, for facts that need one. */
  readonly of?: NodeId | LogIndex;
  readonly value: DisplayedEvidenceValue;
}

export type SupportingEvidenceKind =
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
  | 'requestedMembers'
  | 'goesBy'
  | 'inForceOn'
  | 'unsent'
  | 'unknown'
  | 'unread'
  | 'leadsThen';

/** The value displayed beside one line of evidence in a "why?" explanation. */
export type DisplayedEvidenceValue =
  | SingleEvidenceValue
  | ExplanationValueComparison
  | VoteCount
  | { readonly told: ExplanationPhraseId }
  /** The comparison that is recorded in this note. */
  | { readonly note: Note; readonly event: TraceEvent }
  /** The range of entries to delete, or null if there are none. */
  | { readonly deletes: { readonly from: LogIndex; readonly to: LogIndex } | null };

/**
 * A single value displayed in a "why?" explanation, such as one side of a comparison. Null is displayed as none. For a term, `at`
 * is the log index of the entry that has it.
 */
export type SingleEvidenceValue =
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

/**
 * Two values that a "Why?" explanation shows with the relation between them, such as `2 < 4`. The sign `→` means a change from
 * `left` to `right`.
 */
export interface ExplanationValueComparison {
  readonly left: SingleEvidenceValue;
  readonly is: '<' | '=' | '>' | '≤' | '≥' | '≠' | '→';
  readonly right: SingleEvidenceValue;
  /** The log index to which both values refer. */
  readonly at?: LogIndex;
}

/** Identifies a fixed phrase that a line of evidence in a "Why?" explanation displays in place of numbers. */
export type ExplanationPhraseId =
  | 'restarts'
  | 'runsOn'
  | 'askedAgain'
  | 'confirmed'
  | 'unconfirmed'
  | 'beforeRemoval'
  | 'answered'
  | 'isntAsking'
  | 'fromTheStart'
  | 'voter'
  | 'noVoter'
  | 'learner'
  | 'joint'
  | 'handingOver';

/** Builds one row of the evidence in a "why?" explanation: a Raft rule, how it came out, and optionally the values involved. */
export function buildRaftRuleEvidence(
  id: RaftRuleCheck['rule'],
  state: RaftRuleCheck['state'],
  value: DisplayedEvidenceValue | null = null,
): ExplanationEvidenceLine {
  return { rule: id, state, value };
}

/** Builds one line of evidence for a "why?" explanation from a named supporting fact. */
export function buildSupportingFactEvidence(
  name: SupportingEvidenceKind,
  value: DisplayedEvidenceValue,
  of?: NodeId | LogIndex,
): ExplanationEvidenceLine {
  return of === undefined ? { fact: name, value } : { fact: name, value, of };
}

/** Compares two numbers for display, as in `2 < 4`, `4 = 4` or `5 > 4`. */
export function buildNumberComparison(left: number, right: number): ExplanationValueComparison {
  return { left, is: left < right ? '<' : left > right ? '>' : '=', right };
}
