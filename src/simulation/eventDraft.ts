/** An event that is being made, between `next` and `complete`. */
import type { Mutable } from '../base/typeLevel.ts';
import type { Message } from '../raft/messages.ts';
import type { Envelope, EventKind, TraceEvent } from '../trace/event.ts';
import type { EventId } from '../trace/names.ts';
import type { Slot } from './slots.ts';
import type { SimulationState } from './simulationState.ts';

/** Shared by every event that sends, removes or answers nothing. */
export const NOTHING: never[] = [];

export interface EventDraft {
  /** The event itself, as far as it is known. */
  readonly event: Mutable<Omit<TraceEvent, 'sent'>> & { sent: Envelope[] };
  /** The node it is about. */
  slot: Slot | null;
  /** Messages that waited for the disk and leave with this event. */
  gated: readonly Message[];
}

/** The next event of the run, which happens now, with nothing in it yet. */
export function draftOf({ eventCount, now }: SimulationState, kind: EventKind, slot: Slot | null, cause: EventId | null): EventDraft {
  const event = {
    id: eventCount + 1,
    time: now,
    kind,
    node: null,
    cause,
    message: null,
    command: null,
    sent: NOTHING,
    removed: NOTHING,
    persist: NOTHING,
    replies: NOTHING,
    notes: NOTHING,
    error: null,
  };
  return { event, slot, gated: NOTHING };
}
