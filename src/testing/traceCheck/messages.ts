/** The trace check that accounts for every message, from sending to delivery or loss. */
import type { TraceFileLine, TraceLineCheck, TracedEnvelope } from './format.ts';

interface PendingMessages {
  readonly inFlight: Set<number>;
  readonly inboxes: Map<string, Set<number>>;
}

/**
 * Checks that every message is sent once and is then handled once, lost or still pending. The messages in flight and in inboxes
 * must be exactly those sent minus those handled or lost.
 */
export function messagesAreAccountedFor(): TraceLineCheck {
  const sent = new Map<number, TracedEnvelope>();
  const gone = new Set<number>();
  const carried: PendingMessages = { inFlight: new Set(), inboxes: new Map() };
  let highest = 0;
  return function* ({ line }) {
    for (const envelope of line.sent) {
      const { id, message } = envelope;
      if (id > highest) {
        if (id !== highest + 1) yield `message ${id} follows message ${highest}`;
        highest = id;
        if (envelope.copyOf === null && message.from !== line.node) yield `${line.node} sends a message of ${message.from}`;
        if (envelope.sentAt !== line.time) yield `message ${id} was sent at ${envelope.sentAt}, its event is at ${line.time}`;
        const original = envelope.copyOf === null ? undefined : sent.get(envelope.copyOf);
        if (envelope.copyOf !== null && !same(original?.message, message)) yield `message ${id} is no copy of ${envelope.copyOf}`;
      } else {
        if (!line.removed.includes(id)) yield `message ${id} is sent a second time`;
        if (!same(sent.get(id)?.message, message)) yield `message ${id} has changed since it was sent`;
      }
      if (envelope.lost !== null && !line.lost.includes(id)) yield `message ${id} is lost when sent, and not among the lost`;
      sent.set(id, envelope);
    }
    yield* removeDeparted(line, carried, sent, gone);
    for (const { id, lost } of line.sent) if (lost === null && !gone.has(id)) carried.inFlight.add(id);
    yield* comparePending(line, carried, sent);
  };
}

/** Removes the messages that this event delivered, queued or lost from the tracked network, and yields any inconsistency. */
function* removeDeparted(
  line: TraceFileLine,
  { inFlight, inboxes }: PendingMessages,
  sent: ReadonlyMap<number, TracedEnvelope>,
  gone: Set<number>,
): Iterable<string> {
  const { kind, message, node } = line;
  for (const id of line.removed) if (!inFlight.delete(id)) yield `message ${id} is removed and was not in flight`;
  const waiting = inboxes.get(node ?? '') ?? new Set<number>();
  inboxes.set(node ?? '', waiting);
  if (message !== null && !same(sent.get(message.id)?.message, message.message)) yield `message ${message.id} is not as it was sent`;
  if (kind === 'inbox' && message !== null) {
    if (!inFlight.delete(message.id) && !waiting.has(message.id)) yield `message ${message.id} arrives and was not in flight`;
    waiting.add(message.id);
  }
  const { consumed } = line;
  if (consumed !== null) {
    if (kind !== 'deliver' || message?.id !== consumed) yield `message ${consumed} is consumed by an event that is no delivery of it`;
    if (sent.get(consumed)?.message.to !== node) yield `message ${consumed} is consumed by ${node}, to whom it was not sent`;
    if (gone.has(consumed)) yield `message ${consumed} is consumed after it was gone`;
    else if (!inFlight.delete(consumed) && !waiting.delete(consumed)) yield `message ${consumed} is consumed and was not under way`;
    gone.add(consumed);
  } else if (kind === 'deliver') yield 'a delivery without a consumed message';
  for (const id of line.lost) {
    if (gone.has(id)) yield `message ${id} is lost after it was gone`;
    gone.add(id);
    inFlight.delete(id);
    waiting.delete(id);
  }
}

function* comparePending(
  line: TraceFileLine,
  { inFlight, inboxes }: PendingMessages,
  sent: ReadonlyMap<number, TracedEnvelope>,
): Iterable<string> {
  const listed = line.inFlight.map(({ id }) => id);
  const expected = [...inFlight].sort((a, b) => a - b);
  if (!same(listed, expected)) yield `in flight are ${listed.join(' ')}; by what was sent and taken it is ${expected.join(' ')}`;
  for (const { id, sentBy, sentAt, deliverAt, lost, copyOf, ...message } of line.inFlight) {
    if (!same(sent.get(id), { id, message, sentBy, sentAt, deliverAt, lost, copyOf }))
      yield `message ${id} in flight is not as it was sent`;
    if (deliverAt !== null && deliverAt < line.time) yield `message ${id} should have arrived at ${deliverAt}, it is ${line.time}`;
  }
  for (const [id, { inbox }] of Object.entries(line.processes)) {
    const waiting = [...(inboxes.get(id) ?? [])].sort((a, b) => a - b);
    if (
      !same(
        [...inbox].sort((a, b) => a - b),
        waiting,
      )
    )
      yield `in ${id}'s inbox are ${inbox.join(' ')}; by the events it is ${waiting.join(' ')}`;
  }
}

/** Compares two values that were parsed from JSON, ignoring the order of keys. A missing field equals an undefined one. */
function same(a: unknown, b: unknown): boolean {
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) return a === b;
  if (Array.isArray(a) !== Array.isArray(b)) return false;
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>];
  for (const key in left) if (!same(left[key], right[key])) return false;
  for (const key in right) if (left[key] === undefined && right[key] !== undefined) return false;
  return true;
}
