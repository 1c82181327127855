/** The trace event under construction between `Simulation.next` and `Simulation.complete`. */
import type { Mutable } from '../base/typeLevel.ts';
import { isJoint } from '../raft/configAt.ts';
import type { Message } from '../raft/messages.ts';
import type { Envelope, EventKind, TraceEvent } from '../trace/event.ts';
import type { EventId } from '../trace/ids.ts';
import type { SimulatedNode } from './slots.ts';
import type { SimulationState } from './simulationState.ts';

/** The empty array shared by all events that have no messages, writes, replies or recorded reasons for decisions. Must never be mutated. */
export const EMPTY_LIST: never[] = [];

export interface TraceEventDraft {
  /** The event, with the fields that are known so far. */
  readonly event: Mutable<Omit<TraceEvent, 'sent'>> & { sent: Envelope[] };
  /** The node that the event concerns, if any. */
  slot: SimulatedNode | null;
  /** The messages that were waiting for the disk and are sent with this event. */
  gated: readonly Message[];
}

/** Creates an empty record of the run's next event, at the current virtual time, to be filled in while that event is simulated. */
export function createEventDraft(
  { eventCount, now }: SimulationState,
  kind: EventKind,
  slot: SimulatedNode | null,
  cause: EventId | null,
): TraceEventDraft {
  const event = {
    id: eventCount + 1,
    time: now,
    kind,
    node: null,
    cause,
    message: null,
    command: null,
    sent: EMPTY_LIST,
    removed: EMPTY_LIST,
    persist: EMPTY_LIST,
    replies: EMPTY_LIST,
    notes: EMPTY_LIST,
    error: null,
  };
  return { event, slot, gated: EMPTY_LIST };
}

/** Adds a step's notes to its event, with the facts that their sentences need. A note can't hold those, because links contain its hash. */
export function setEventNotes({ event, slot }: TraceEventDraft, notes: TraceEvent['notes']): void {
  event.notes = notes;
  const node = slot?.node;
  if (!node) return;
  const configAtStart = notes.find((note) => note.what === 'configInForce')?.values.before ?? node.config;
  if (isJoint(configAtStart)) event.isJoint = true;
  if (!node.options.checkQuorum && notes.some(({ what }) => what === 'leaseMissing')) event.lacksCheckQuorum = true;
}
