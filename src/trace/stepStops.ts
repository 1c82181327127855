// Decides where the Step button stops in a run.

import type { Term } from '../raft/types.ts';
import type { TraceEvent } from './event.ts';
import { classifyEventSignificance } from './eventSignificance.ts';
import type { StepUnit } from './stepUnit.ts';

/** What `stepStopsAt` must know about earlier events to decide whether stepping through a run stops at an event. */
export interface StepButtonStopContext {
  /** The highest term of any node before the event. */
  readonly highestTerm: Term;
  /** True if the event violates an invariant that held until then. */
  readonly breaksInvariant: boolean;
}

/** Returns true if stepping by `unit` should stop at `event`. */
export function stepStopsAt(
  unit: Exclude<StepUnit, 'auto'>,
  event: TraceEvent,
  { highestTerm, breaksInvariant }: StepButtonStopContext,
): boolean {
  switch (unit) {
    case 'event':
      return true;
    case 'decision':
      return classifyEventSignificance(event) === 'decision';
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

/**
 * How far the step button, in its `auto` setting, looks for the next significant event (one in which a node decides something).
 * Measured in heartbeat intervals.
 */
export const AUTO_STEP_LOOKAHEAD_HEARTBEATS = 2;

/**
 * Picks the event at which stepping through a run in the `auto` unit stops: the first event in `near` that could have gone
 * another way, otherwise the first delivery, otherwise the first event. `near` is ordered in the direction of the step.
 */
export function pickAutoStepStop(near: readonly TraceEvent[]): TraceEvent | undefined {
  return near.find((event) => classifyEventSignificance(event) === 'decision') ?? near.find(({ kind }) => kind === 'deliver') ?? near[0];
}

/** Returns the term of the election that `event` starts, or 0 if it starts none. */
export function startedElectionTerm({ notes }: TraceEvent): Term {
  return Math.max(0, ...notes.map((note) => (note.what === 'electionStarted' ? note.values.term : 0)));
}
