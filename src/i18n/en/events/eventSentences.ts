/** Defines the shape of an event's description, and the helpers that the tables of event sentences share. */
import type { Note, NoteKind, NoteValuesByKind } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleDescriptions.ts';
import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { say, type RichTextTemplateArgument, type RichText } from '../../text.ts';
import { entry, node, term } from '../nouns.ts';
import { isLogUpToDate } from '../../../raft/upToDate.ts';

/** The description of an event, or of the reason for a node's decision (`Note`), in a brief form and a full form. */
export interface EventSentence {
  /** The action without its reason and without a full stop, for a line in a chain of causes. */
  readonly brief: RichText;
  /** The action with its reason, as a complete sentence. */
  readonly full: RichText;
  /** The comparison that decided the outcome, short enough for a table cell: `2 < 4`. Null if nothing was compared. */
  readonly numbers: string | null;
}

/** Builds the description of an event, whose brief form is `done`, and whose full form is `done`, then `rest`, then a full stop. */
export function eventSentence(
  done: RichTextTemplateArgument,
  rest: RichTextTemplateArgument = '',
  numbers: string | null = null,
): EventSentence {
  return { brief: say`${done}`, full: say`${done}${rest}.`, numbers };
}

/** Builds a description whose full form is "`done`: `reason`." */
export function sentenceWithReason(
  done: RichTextTemplateArgument,
  reason: RichTextTemplateArgument,
  numbers: string | null = null,
): EventSentence {
  return eventSentence(done, say`: ${reason}`, numbers);
}

/** The context needed to put a note (a recorded reason for a node's decision) into a sentence: its event, its rule and the acting node. */
export interface NoteSentenceContext {
  readonly event: TraceEvent;
  readonly rule: RuleId;
  /** The name of the node that the event is about. */
  readonly who: RichTextTemplateArgument;
}

/** A table with a function for each of the `Note` kinds `K`, which builds a sentence about it. A note records one decision of a node. */
export type NoteSentenceTable<K extends NoteKind> = {
  readonly [P in K]: (values: NoteValuesByKind[P], place: NoteSentenceContext) => EventSentence;
};

/** Returns the name of the event's node, or "The node" if the event has none. */
export function eventNodeName({ node: id }: TraceEvent): RichTextTemplateArgument {
  return id === null ? 'The node' : node(id);
}

/** Says that a node's timer `fires`, or that it `is made to fire` if a command triggered it. */
export function describeTimerFiring({ event, who }: NoteSentenceContext, timer: 'election' | 'heartbeat'): RichText {
  return say`${who}’s ${timer} timer ${event.kind === 'command' ? 'is made to fire' : 'fires'}`;
}

/** Names a message from `peer`, as in `S3’s AppendEntries`. The noun is clickable if the event has a message. */
export function describeMessageFromPeer(peer: NodeId, noun: string, { event }: NoteSentenceContext): RichText {
  return say`${node(peer)}’s ${event.message === null ? noun : { text: noun, names: { message: event.message.id } }}`;
}

export function eventHasNoteKind(event: TraceEvent, what: Note['what']): boolean {
  return event.notes.some((note) => note.what === what);
}

/** Formats two numbers with the relation between them: `2 < 4`. */
export function formatNumberComparison(a: number, b: number): string {
  return `${a} ${a < b ? '<' : a > b ? '>' : '='} ${b}`;
}

/** What a node needs in a joint configuration, in place of a number. */
export const BOTH_MAJORITIES = 'a majority of both the old and the new voters';

/** Formats a count against the number needed: `3 ≥ 3` or `1 < 3`. */
export function formatQuorumCheck(have: number, needed: number): string {
  return `${have} ${have >= needed ? '≥' : '<'} ${needed}`;
}

/** The last entries of the candidate's log and the voter's log, which decide a vote or a pre-vote. */
interface ComparedLogEnds {
  readonly candidate: NodeId;
  readonly candidateLastTerm: Term;
  readonly candidateLastIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly lastLogIndex: LogIndex;
}

/** Describes how the candidate's log and the voter's log end, as the reason for a vote decision (paper §5.4.1). */
export function describeVoteLogComparison({
  candidate,
  candidateLastTerm,
  candidateLastIndex,
  lastLogTerm,
  lastLogIndex,
}: ComparedLogEnds): RichText {
  const end = (at: LogIndex, of: Term): RichText => (at === 0 ? ['is empty'] : say`ends with ${entry(at)} from ${term(of)}`);
  if (candidateLastTerm !== lastLogTerm || candidateLastIndex !== lastLogIndex) {
    return say`${node(candidate)}’s log ${end(candidateLastIndex, candidateLastTerm)}, and its own ${end(lastLogIndex, lastLogTerm)}`;
  }
  return lastLogIndex === 0 ? ['both logs are empty'] : say`both logs end with ${entry(lastLogIndex)} from ${term(lastLogTerm)}`;
}

/** Formats the comparison of two logs' last terms and indexes, the candidate's first: `t3@17 ≥ t3@16`. */
export function formatLogEndComparison(values: ComparedLogEnds): string {
  const sign = isCandidateUpToDate(values) ? '≥' : '<';
  return `t${values.candidateLastTerm}@${values.candidateLastIndex} ${sign} t${values.lastLogTerm}@${values.lastLogIndex}`;
}

/** Applies the paper's comparison, which a node with a bug may not have followed. */
export function isCandidateUpToDate(values: ComparedLogEnds): boolean {
  return isLogUpToDate(values.candidateLastTerm, values.candidateLastIndex, values.lastLogTerm, values.lastLogIndex);
}
