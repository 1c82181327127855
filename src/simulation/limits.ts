// Enforces the limits on the size of a run: events per instant, client requests, and messages in flight. At a limit, the run
// stops before its next event and reports which limit it reached.

import type { InFlightLimitReached, ReachedRunLimit } from '../trace/command.ts';
import { EVENTS_OF_INSTANT_MAX, IN_FLIGHT_MAX, REQUESTS_MAX } from '../trace/inputLimits.ts';
import { countMessagesInFlight } from './queue.ts';
import type { SimulationState } from './simulationState.ts';

/**
 * Thrown instead of simulating an event that would exceed a limit. The run stays consistent: it can still be inspected, and
 * accepts commands.
 */
export class LimitReached extends Error {
  override readonly name = 'LimitReached';
  readonly limit: ReachedRunLimit;

  constructor(limit: ReachedRunLimit) {
    super(limit.kind);
    this.limit = limit;
  }
}

/** Returns the result of `work`, or the limit that stopped it if it throws `LimitReached`. */
export async function catchRunLimit<T>(work: () => Promise<T>): Promise<T | ReachedRunLimit> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof LimitReached) return error.limit;
    throw error;
  }
}

/** Returns the limit that prevents the next event, which is due at `time`, or null if the run may continue. */
export function checkRunLimits(state: SimulationState, time: number): ReachedRunLimit | null {
  const { now, instantEvents, requests } = state;
  if (time === now && instantEvents >= EVENTS_OF_INSTANT_MAX) {
    return { kind: 'timeStandsStill', now, events: EVENTS_OF_INSTANT_MAX };
  }
  if (requests.length > REQUESTS_MAX) {
    return { kind: 'tooManyRequests', now, most: REQUESTS_MAX };
  }
  return checkInFlightLimit(state);
}

/** Returns a description of the exceeded limit if there are too many messages in flight to add another, and null otherwise. */
export function checkInFlightLimit(state: SimulationState): InFlightLimitReached | null {
  const inFlight = countMessagesInFlight(state, IN_FLIGHT_MAX);
  return inFlight <= IN_FLIGHT_MAX ? null : { kind: 'tooManyInFlight', now: state.now, inFlight, most: IN_FLIGHT_MAX };
}

/**
 * Returns true if the run has used less than half of each of the simulation's limits, such as that on messages in flight.
 * Starting nodes' steps ahead of their turn (lookahead) needs this margin, because such a step must be certain to get its turn.
 */
export function isFarFromLimits(state: SimulationState): boolean {
  const { instantEvents, requests } = state;
  return (
    countMessagesInFlight(state, IN_FLIGHT_MAX / 2) < IN_FLIGHT_MAX / 2 &&
    instantEvents < EVENTS_OF_INSTANT_MAX / 2 &&
    requests.length < REQUESTS_MAX / 2
  );
}
