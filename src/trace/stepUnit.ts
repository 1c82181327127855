// Decides where the Step button stops in a run, and which events are routine enough to skip.

import type { Note, NoteKind } from '../raft/notes.ts';
import type { Term } from '../raft/types.ts';
import type { TraceEvent } from './event.ts';

/**
 * The units by which the user can step through a run. After `auto`, they go from fine to coarse.
 *
 * - `auto`: a nearby decision, otherwise the next message delivery, otherwise any event.
 * - `event`: any event.
 * - `decision`: an event that could have gone another way.
 * - `commit`: a leader commits new entries.
 * - `election`: a node wins an election.
 * - `term`: a node starts a term higher than any before.
 * - `violation`: an invariant is violated for the first time.
 */
export const stepUnits = ['auto', 'event', 'decision', 'commit', 'election', 'term', 'violation'] as const;
export type StepUnit = (typeof stepUnits)[number];

/** The facts about earlier events that `stepStopsAt` needs in addition to the event itself. */
export interface StepStopFacts {
  /** The highest term of any node before the event. */
  readonly highestTerm: Term;
  /** True if the event violates an invariant that held until then. */
  readonly breaksInvariant: boolean;
}

/** Returns true if stepping by `unit` should stop at `event`. */
export function stepStopsAt(unit: Exclude<StepUnit, 'auto'>, event: TraceEvent, { highestTerm, breaksInvariant }: StepStopFacts): boolean {
  switch (unit) {
    case 'event':
      return true;
    case 'decision':
      return significanceOf(event) === 'decision';
    case 'commit':
      return event.notes.some((note) => note.what === 'commitAdvanced' && note.values.copies !== null);
    case 'election':
      return event.notes.some(({ what }) => what === 'becameLeader');
    case 'term':
      return startedElectionTerm(event) > highestTerm;
    case 'violation':
      return breaksInvariant;
  }
}

/** The distance, in heartbeat intervals, within which an `auto` step looks for a decision. */
export const AUTO_STEP_RANGE_HEARTBEATS = 2;

/**
 * Picks the event at which an `auto` step stops: the first decision in `near`, otherwise the first delivery, otherwise the first
 * event. `near` is ordered in the direction of the step.
 */
export function pickAutoStepStop(near: readonly TraceEvent[]): TraceEvent | undefined {
  return near.find((event) => significanceOf(event) === 'decision') ?? near.find(({ kind }) => kind === 'deliver') ?? near[0];
}

/** Returns the term of the election that `event` starts, or 0 if it starts none. */
export function startedElectionTerm({ notes }: TraceEvent): Term {
  return Math.max(0, ...notes.map((note) => (note.what === 'electionStarted' ? note.values.term : 0)));
}

/**
 * How significant an event is to a user. `heartbeat`: routine traffic of an idle leader or its followers. `decision`: a command,
 * a failure, or a rule that could have decided otherwise. `step`: a consequence of earlier decisions.
 */
export type EventSignificance = 'heartbeat' | 'step' | 'decision';

/** Classifies `event` as a routine heartbeat, an ordinary step or a decision. */
export function significanceOf(event: TraceEvent): EventSignificance {
  if (event.stall !== undefined) return 'step';
  if (event.kind === 'command' || event.error !== null) return 'decision';
  if (event.notes.some(isDecisionNote)) return 'decision';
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
