// Picks the most important of the reasons recorded in an event (`Note`s) to show to the user.

import type { Note, NoteKind } from '../raft/notes.ts';
import type { Role } from '../raft/types.ts';
import type { TraceEvent } from './event.ts';
import { isClientRequestCommand } from './request.ts';

/**
 * Returns the `Note` (a recorded decision of a node) that best summarises `event`. Null if the event's kind, message or command
 * describes it better than any note.
 */
export function pickEventSummaryNote({ kind, error, refused, command, notes }: TraceEvent): Note | null {
  if (error !== null || refused !== undefined || kind === 'lost' || kind === 'inbox' || kind === 'client') return null;
  if (kind !== 'command') return mostImportantNote(notes);
  if (command === null) return null;
  return isClientRequestCommand(command)
    ? mostImportantNote(notes.filter(({ what }) => responseNoteKinds.has(what)))
    : mostImportantNote(notes);
}

/**
 * Returns, among an event's notes (the reasons that a node recorded for its decisions), the one of most interest to a user, or
 * null if there are none. Ties go to the earlier note.
 */
export function mostImportantNote(notes: readonly Note[]): Note | null {
  let best: Note | null = null;
  for (const note of notes) {
    if (best === null || weight(note) > weight(best)) best = note;
  }
  return best;
}

/** The kinds of notes that record a node's immediate response to a request. */
const responseNoteKinds: ReadonlySet<NoteKind> = new Set([
  'proposed',
  'proposalRefused',
  'requestRefused',
  'readStarted',
  'leaseMissing',
  'leaseUnsafe',
  'readServed',
  'readIndexAsked',
  'readAwaitsApply',
  'catchUpStarted',
  'configInForce',
  'transferStarted',
]);

/** Returns the priority of a note. Higher is more important. */
function weight(note: Note): number {
  if (note.what === 'steppedDown') return steppedDownWeight[note.values.from];
  if (note.what === 'commitAdvanced') return note.values.copies === null ? 44 : 80;
  if (note.what === 'appended') return note.values.to < note.values.from ? 18 : 60;
  return weights[note.what];
}

const steppedDownWeight: Record<Role, number> = {
  leader: 95,
  candidate: 90,
  preCandidate: 59,
  follower: 25,
  learner: 25,
};

const weights: Record<Exclude<NoteKind, 'steppedDown' | 'commitAdvanced' | 'appended'>, number> = {
  unlikePaper: 101,
  becameLeader: 100,
  truncated: 85,
  electionStarted: 78,
  appendRefused: 77,
  voteRefused: 76,
  voteGranted: 75,
  rolledBack: 70,
  proposalRefused: 66,
  proposed: 65,
  proposalLost: 64,
  voteCounted: 58,
  commitHeld: 55,
  leaderKnown: 50,
  applied: 43,
  matchAdvanced: 40,
  sentAgain: 37,
  heartbeatSent: 36,
  durable: 35,
  ackedLess: 17,
  voteVoid: 10,
  replyIgnored: 30,
  ackStale: 29,
  campaignIgnored: 28,
  heartbeatAccepted: 20,
  requestRefused: 66,
  requestLost: 64,
  preVoteStarted: 77,
  preVoteGranted: 75,
  preVoteRefused: 76,
  preVoteDropped: 76,
  preVoteCounted: 58,
  voteIgnored: 76,
  ownVoteWaits: 74,
  contactChecked: 22,
  answeredAheadOfDisk: 21,
  quorumLost: 96,
  transferStarted: 68,
  timeoutNowSent: 84,
  timeoutNowTaken: 72,
  timeoutNowIgnored: 72,
  transferDone: 83,
  transferGivenUp: 83,
  transferTargetLeft: 83,
  changeRests: 67,
  snapshotTaken: 62,
  compactRefused: 62,
  logKept: 41,
  logReleased: 71,
  snapshotSent: 61,
  chunkTaken: 57,
  chunkRefused: 77,
  snapshotInstalled: 88,
  snapshotStale: 56,
  configInForce: 82,
  configReverted: 86,
  catchUpStarted: 67,
  caughtUp: 69,
  catchUpGivenUp: 71,
  changeDone: 87,
  readStarted: 63,
  readWaits: 54,
  leaseMissing: 64,
  readServed: 73,
  leaseUnsafe: 64,
  readAwaitsApply: 63,
  readIndexAsked: 63,
  readIndexStarted: 63,
  readIndexAnswered: 72,
  readIndexIgnored: 30,
  applyStarted: 34,
  sessionOpened: 31,
  sessionExpired: 45,
  commandRepeated: 81,
  sessionRefused: 81,
};
