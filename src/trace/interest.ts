/** Which events a reader can pass over. */
import type { Note, NoteKind } from '../raft/notes.ts';
import type { TraceEvent } from './event.ts';

/**
 * `heartbeat`: part of an idle leader's rhythm, on both sides. `decision`: a
 * rule decided on something that could have gone otherwise, or somebody acted.
 * `step`: what follows from decisions.
 */
export type Interest = 'heartbeat' | 'step' | 'decision';

/** How much `event` tells. */
export function interestOf(event: TraceEvent): Interest {
  if (event.stall !== undefined) return 'step';
  if (event.kind === 'command' || event.error !== null) return 'decision';
  if (event.notes.some(decides)) return 'decision';
  return isHeartbeat(event) ? 'heartbeat' : 'step';
}

function isHeartbeat(event: TraceEvent): boolean {
  const message = event.message?.message;
  switch (event.kind) {
    case 'timer':
      return event.notes.every((note) => note.what === 'heartbeatSent') && !event.sent.some(carriesEntries);
    case 'deliver':
      return event.notes.every(isIdleNote) && message?.type.startsWith('AppendEntries') === true;
    case 'lost':
    case 'inbox':
      return message?.type === 'AppendEntries' && message.entries.length === 0;
    case 'disk':
    case 'command':
    case 'client':
      return false;
  }
}

function carriesEntries({ message }: TraceEvent['sent'][number]): boolean {
  return message.type === 'AppendEntries' && message.entries.length > 0;
}

function isIdleNote(note: Note): boolean {
  return note.what === 'heartbeatAccepted' || note.what === 'ackStale' || note.what === 'ackedLess';
}

/** Kinds of notes that tell of nothing decided. */
const minor: ReadonlySet<NoteKind> = new Set([
  'voteVoid',
  'leaderKnown',
  'voteCounted',
  'replyIgnored',
  'heartbeatSent',
  'heartbeatAccepted',
  'appended',
  'ackedLess',
  'proposed',
  'durable',
  'matchAdvanced',
  'ackStale',
  'applied',
  'preVoteCounted',
  'sentAgain',
  'chunkTaken',
  'snapshotStale',
  'readStarted',
  'sessionOpened',
]);

function decides(note: Note): boolean {
  if (note.what === 'snapshotSent') return note.values.offset === 0;
  if (note.what === 'commitAdvanced') return note.values.copies !== null;
  return !minor.has(note.what);
}
