/** How each thing that happens is told: twice, in a few words and in full. */
import type { Note, NoteKind, NoteValues } from '../../../raft/notes.ts';
import type { RuleId } from '../../../raft/ruleBook.ts';
import type { LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import { say, type Piece, type Text } from '../../text.ts';
import { entry, node, term } from '../nouns.ts';

export interface EventSentence {
  /** What was done, without the reason and without a full stop: a line in a chain of causes. */
  readonly brief: Text;
  /** The same with its reason, so that it can stand alone. */
  readonly full: Text;
  /** The numbers that decided, as short as in a table cell: `2 < 4`; null: none were compared. */
  readonly numbers: string | null;
}

/** Tells `done`, and in full what comes after it as well; the full stop is added. */
export function tell(done: Piece, rest: Piece = '', numbers: string | null = null): EventSentence {
  return { brief: say`${done}`, full: say`${done}${rest}.`, numbers };
}

export function because(done: Piece, reason: Piece, numbers: string | null = null): EventSentence {
  return tell(done, say`: ${reason}`, numbers);
}

/** Where a note stands. */
export interface NoteSite {
  readonly event: TraceEvent;
  readonly rule: RuleId;
  /** The node that the event is about. */
  readonly who: Piece;
}

/** The words of some kinds of notes. */
export type Tellers<K extends NoteKind> = { readonly [P in K]: (values: NoteValues[P], place: NoteSite) => EventSentence };

/** The node's name, or a stand-in where an event names none. */
export function whoOf({ node: id }: TraceEvent): Piece {
  return id === null ? 'The node' : node(id);
}

/** Timers fire by themselves or by a command. */
export function fires({ event, who }: NoteSite, timer: 'election' | 'heartbeat'): Text {
  return say`${who}’s ${timer} timer ${event.kind === 'command' ? 'is made to fire' : 'fires'}`;
}

/** `S3’s AppendEntries`: what `peer` sent, if the event handles it, can be clicked. */
export function sentBy(peer: NodeId, noun: string, { event }: NoteSite): Text {
  return say`${node(peer)}’s ${event.message === null ? noun : { text: noun, names: { message: event.message.id } }}`;
}

export function has(event: TraceEvent, what: Note['what']): boolean {
  return event.notes.some((note) => note.what === what);
}

/** `2 < 4` */
export function compared(a: number, b: number): string {
  return `${a} ${a < b ? '<' : a > b ? '>' : '='} ${b}`;
}

/** What there is against what is needed: `3 ≥ 3`. */
export function reached(have: number, needed: number): string {
  return `${have} ${have >= needed ? '≥' : '<'} ${needed}`;
}

/** Enough votes in all, and yet no election won: the configuration is joint. P6 */
export const NOT_BOTH = 'not yet a majority of both halves of the joint configuration';

/** The two logs that a vote, real or not, is about. */
interface ComparedLogEnds {
  readonly candidate: NodeId;
  readonly candidateLastTerm: Term;
  readonly candidateLastIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly lastLogIndex: LogIndex;
}

/** Compares the two log ends of a vote decision. P5.4.1 */
export function logEnds({ candidate, candidateLastTerm, candidateLastIndex, lastLogTerm, lastLogIndex }: ComparedLogEnds): Text {
  const end = (at: LogIndex, of: Term): Text => (at === 0 ? ['is empty'] : say`ends with ${entry(at)} from ${term(of)}`);
  if (candidateLastTerm !== lastLogTerm || candidateLastIndex !== lastLogIndex) {
    return say`${node(candidate)}’s log ${end(candidateLastIndex, candidateLastTerm)}, and its own ${end(lastLogIndex, lastLogTerm)}`;
  }
  return lastLogIndex === 0 ? ['both logs are empty'] : say`both logs end with ${entry(lastLogIndex)} from ${term(lastLogTerm)}`;
}

/** `t3@17 ≥ t3@16`: the candidate's log first. */
export function comparedEnds(values: ComparedLogEnds, sign: '≥' | '<'): string {
  return `t${values.candidateLastTerm}@${values.candidateLastIndex} ${sign} t${values.lastLogTerm}@${values.lastLogIndex}`;
}
