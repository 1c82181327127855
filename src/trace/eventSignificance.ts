/**
 * Classifies an event as a routine heartbeat, an ordinary step or a decision, so that the step buttons and the list of events can
 * skip routine events.
 */
import type { Note, NoteKind } from '../raft/notes.ts';
import type { Envelope, TraceEvent } from './event.ts';

/**
 * How significant an event is to a user. `heartbeat`: routine traffic of an idle leader or its followers. `decision`: a command,
 * a failure, or a rule that could have decided otherwise. `step`: a consequence of earlier decisions.
 */
export type EventSignificance = 'heartbeat' | 'step' | 'decision';

/** Classifies `event` as a routine heartbeat, an ordinary step or a decision. */
export function classifyEventSignificance(event: TraceEvent): EventSignificance {
  if (event.stall !== undefined) return 'step';
  if (event.kind === 'command' || event.error !== null) return 'decision';
  if (event.notes.some(isDecisionNote)) return 'decision';
  return isHeartbeat(event) ? 'heartbeat' : 'step';
}

function isHeartbeat(event: TraceEvent): boolean {
  const message = event.message?.message;
  // User code may send or ignore any message without a note.
  if (event.notes.length === 0 && ![event.message ?? [], event.sent].flat().every(isHeartbeatOrReply)) return false;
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

function isHeartbeatOrReply(envelope: Envelope): boolean {
  return envelope.message.type.startsWith('AppendEntries') && !carriesEntries(envelope);
}

function carriesEntries({ message }: Envelope): boolean {
  return message.type === 'AppendEntries' && message.entries.length > 0;
}

function isIdleNote(note: Note): boolean {
  return note.what === 'heartbeatAccepted' || note.what === 'ackStale' || note.what === 'ackedLess';
}

/** The kinds of notes that don't indicate a decision. */
const minorNoteKinds: ReadonlySet<NoteKind> = new Set([
  'voteVoid',
  'leaderKnown',
  'voteCounted',
  'replyIgnored',
  'heartbeatSent',
  'heartbeatAccepted',
  'contactChecked',
  'answeredAheadOfDisk',
  'appended',
  'ackedLess',
  'proposed',
  'durable',
  'matchAdvanced',
  'ackStale',
  'applied',
  'preVoteCounted',
  'sentAgain',
  'logKept',
  'chunkTaken',
  'snapshotStale',
  'readStarted',
  'sessionOpened',
]);

function isDecisionNote(note: Note): boolean {
  if (note.what === 'snapshotSent') return note.values.offset === 0;
  if (note.what === 'commitAdvanced') return note.values.copies !== null;
  return !minorNoteKinds.has(note.what);
}
