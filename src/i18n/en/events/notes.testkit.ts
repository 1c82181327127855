/**
 * Provides helpers for the tests of event sentences. It divides the kinds of notes between the test files, so that a new kind
 * without a test case is a compile error.
 */
import type { Note } from '../../../raft/notes.ts';
import type { RichText } from '../../text.ts';

/** Returns the mentions such as `S1`, `term 4` or `entry 16` that are plain text, although they should be clickable references. */
export function findUnlinkedMentions(text: RichText): string[] {
  return text.flatMap((part) => (typeof part === 'string' ? (part.match(/\bS\d|\bterm \d+|\bentry \d+/g) ?? []) : []));
}

/** A test case: a note, its expected sentence, and the expected comparison of numbers. */
export type NoteTestCase = readonly [note: Note, text: string, comparison: string | null];

/** The kinds of notes that belong to basic Raft, as in the paper's Figure 2: elections, replication and committing. */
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
