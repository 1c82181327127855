/** How tests of the sentences share out the kinds of notes, so that a new kind can't come without its sentences. */
import type { Note } from '../../../raft/notes.ts';
import type { Text } from '../../text.ts';

/** What of a sentence has a place on the page and yet can't be clicked: `S1`, `term 4`, `entry 16`. */
export function unnamed(text: Text): string[] {
  return text.flatMap((part) => (typeof part === 'string' ? (part.match(/\bS\d|\bterm \d+|\bentry \d+/g) ?? []) : []));
}

/** A note, its sentence, and the numbers that it compares. */
export type NoteCase = readonly [note: Note, text: string, comparison: string | null];

/** Elections, replication, committing: what Figure 2 of the paper has. */
export type BasicNoteKind =
  | 'electionStarted'
  | 'campaignIgnored'
  | 'becameLeader'
  | 'steppedDown'
  | 'voteVoid'
  | 'leaderKnown'
  | 'voteGranted'
  | 'voteRefused'
  | 'voteCounted'
  | 'replyIgnored'
  | 'heartbeatSent'
  | 'heartbeatAccepted'
  | 'appendRefused'
  | 'truncated'
  | 'appended'
  | 'ackedLess'
  | 'proposed'
  | 'proposalRefused'
  | 'proposalLost'
  | 'durable'
  | 'matchAdvanced'
  | 'ackStale'
  | 'rolledBack'
  | 'commitAdvanced'
  | 'commitHeld'
  | 'applied';
