// How much of a run anybody can wait for or look at. Beyond it a run stops, and says at which limit.

import type { NodeInput } from '../raft/contract.ts';
import type { NodeStart } from '../raft/node.ts';
import type { NodeId } from '../raft/types.ts';
import type { InFlightLimit, RunLimit } from '../trace/command.ts';
import { EVENTS_OF_INSTANT_MAX, IN_FLIGHT_MAX, REQUESTS_MAX } from '../trace/inputLimits.ts';
import type { MessageId } from '../trace/names.ts';
import { countInFlight } from './queue.ts';
import type { SimulationState } from './simulationState.ts';

/** Thrown instead of one more event. The run is whole, can be looked at, and takes commands. */
export class LimitReached extends Error {
  override readonly name = 'LimitReached';
  readonly limit: RunLimit;

  constructor(limit: RunLimit) {
    super(limit.kind);
    this.limit = limit;
  }
}

/** What `work` gives; or the limit at which it stopped. */
export async function unlessAtLimit<T>(work: () => Promise<T>): Promise<T | RunLimit> {
  try {
    return await work();
  } catch (error) {
    if (error instanceof LimitReached) return error.limit;
    throw error;
  }
}

/** Why nothing more may happen by itself before the next command, or at all; null: it may. `time`: that of the next event. */
export function limitReached(state: SimulationState, time: number): RunLimit | null {
  const { now, instantEvents, requests } = state;
  if (time === now && instantEvents >= EVENTS_OF_INSTANT_MAX) {
    return { kind: 'timeStandsStill', now, events: EVENTS_OF_INSTANT_MAX };
  }
  if (requests.length > REQUESTS_MAX) {
    return { kind: 'tooManyRequests', now, most: REQUESTS_MAX };
  }
  return unlessRoomInFlight(state);
}

/** Why no message more can be on its way; null: it can. */
export function unlessRoomInFlight(state: SimulationState): InFlightLimit | null {
  const inFlight = countInFlight(state, IN_FLIGHT_MAX);
  return inFlight <= IN_FLIGHT_MAX ? null : { kind: 'tooManyInFlight', now: state.now, inFlight, most: IN_FLIGHT_MAX };
}

/** Is a limit so far away that steps can begin ahead of their turn? None of them may find that its turn never comes. */
export function isFarFromLimits(state: SimulationState): boolean {
  const { instantEvents, requests } = state;
  return (
    countInFlight(state, IN_FLIGHT_MAX / 2) < IN_FLIGHT_MAX / 2 &&
    instantEvents < EVENTS_OF_INSTANT_MAX / 2 &&
    requests.length < REQUESTS_MAX / 2
  );
}

// What a node has to do for an event that the simulation named.

export type NodeWork =
  /** Nothing: no node is concerned. */
  | { readonly op: 'none' }
  | {
      readonly op: 'step';
      readonly id: NodeId;
      readonly input: NodeInput;
      /** The message whose arrival this is; null: it is something else. */
      readonly message: MessageId | null;
    }
  /** A process starts from its disk. */
  | { readonly op: 'start'; readonly id: NodeId; readonly start: NodeStart }
  /** A process is killed. */
  | { readonly op: 'stop'; readonly id: NodeId };

export const NO_WORK: NodeWork = { op: 'none' };
