/** Finds a Raft message in the recorded events, and reports what has happened to it so far. */
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import type { Frame } from '../contract/frame.ts';
import type { EventWindow } from './eventWindow.ts';
import { findEventForward, findEventBackward } from './findEvents.ts';

/**
 * Where a message is at the current playback position. `inbox` means that it is queued at a paused node, and `removed` that a
 * command took it off the network. For a message that was `lost` with an inbox, `event` is the one in which its receiver went down.
 */
export type MessageDeliveryStatus =
  | { readonly kind: 'inFlight' }
  | { readonly kind: 'notSent' }
  | { readonly kind: 'lost'; readonly event: TraceEvent | null }
  | { readonly kind: 'removed'; readonly event: TraceEvent }
  | { readonly kind: 'inbox'; readonly event: TraceEvent }
  | { readonly kind: 'delivered'; readonly event: TraceEvent };

/** Finds the message with this id among those in flight, or in the recent events that the page holds. Null if it is in neither. */
export function findEnvelope(frame: Frame, events: EventWindow, id: MessageId): Envelope | null {
  const flying = frame.inFlight.find((envelope) => envelope.id === id);
  if (flying !== undefined) return flying;
  const carries = (event: TraceEvent): boolean => event.message?.id === id || event.sent.some((envelope) => envelope.id === id);
  const event = findEventBackward(events, frame.eventCount, carries) ?? findEventForward(events, frame.eventCount, carries);
  if (event === null) return null;
  // Delaying a message removes it and sends it again with a new arrival time, so prefer the copy in `sent`.
  return event.sent.find((envelope) => envelope.id === id) ?? event.message;
}

/** Returns the delivery status of a message at the current playback position, with the event that decided it, if any. */
export function messageDeliveryStatus(frame: Frame, events: EventWindow, envelope: Envelope): MessageDeliveryStatus {
  if (frame.inFlight.some((each) => each.id === envelope.id)) return { kind: 'inFlight' };
  if (envelope.sentBy > frame.eventCount) return { kind: 'notSent' };
  const event = findEventBackward(
    events,
    frame.eventCount,
    (each) => each.message?.id === envelope.id || each.removed.includes(envelope.id),
  );
  if (event === null) return envelope.lost === null ? { kind: 'inFlight' } : { kind: 'lost', event };
  if (event.removed.includes(envelope.id)) {
    // A delayed or held message is removed and sent again under the same id.
    const again = event.sent.some((each) => each.id === envelope.id);
    return again ? { kind: 'inFlight' } : { kind: 'removed', event };
  }
  if (event.kind === 'lost') return { kind: 'lost', event };
  if (event.kind !== 'inbox') return { kind: 'delivered', event };
  const end = findEventForward(events, event.id, (each) => each.node === event.node && endsProcess(each));
  return end === null || end.id > frame.eventCount ? { kind: 'inbox', event } : { kind: 'lost', event: end };
}

/** Returns whether the event's node crashed or stopped in it, which discards its inbox. */
export function endsProcess({ command, error }: TraceEvent): boolean {
  return command?.type === 'crash' || error !== null;
}
