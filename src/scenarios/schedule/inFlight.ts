// Supports writing a schedule: tracks which messages will be in flight when the schedule is replayed, finds readable filters that
// select given messages, and reorders independent events so that fewer steps are needed.

import { assertDefined } from '../../base/assert.ts';
import type { Message } from '../../raft/messages.ts';
import type { NodeId } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/ids.ts';
import type { FilterDocument } from '../../trace/scenario.ts';
import type { MessageFilter } from '../decodedScenario.ts';
import { matchesFilter, filterMessages } from '../world.ts';
import { countCopiesNeeded, type RecordedEvent, type MessageOrigins } from './record.ts';

interface TrackedMessage extends FilterableMessage {
  origin: MessageId;
}

/**
 * Models the messages in flight while a schedule is replayed, so that each `deliver`, `drop` or `duplicate` step gets a filter
 * that selects the right ones. Messages are identified by their ids in the original run, and copies of one message are
 * interchangeable.
 */
export class InFlightTracker {
  readonly #messages: TrackedMessage[] = [];
  #nextId = 1;
  readonly #origins: MessageOrigins;
  readonly #needed: Map<MessageId, number>;
  readonly #dropped = new Set<MessageId>();
  /**
   * True for the schedule of a whole run. Its links are cut as in the run, so a cut loses messages by itself, and other losses
   * need a `drop` step.
   */
  readonly #isWholeRun: boolean;

  constructor(events: readonly RecordedEvent[], origins: MessageOrigins, isWholeRun: boolean) {
    this.#isWholeRun = isWholeRun;
    this.#origins = origins;
    this.#needed = countCopiesNeeded(events, origins, isWholeRun);
  }

  /** Adds the messages that an event sent. Returns the ids of those that the network lost at random, which may need a `drop` step. */
  addSent(sent: readonly Envelope[]): MessageId[] {
    const lost: MessageId[] = [];
    for (const { id, message, lost: how } of sent) {
      if (this.#originOf(id) !== id || (how === 'cut' && this.#isWholeRun)) continue;
      this.#add(id, message);
      if (how !== null && this.#isWholeRun) lost.push(id);
    }
    return lost;
  }

  /**
   * Records that the run lost message `id`, and returns true if that needs a `drop` step. It doesn't if another copy is still
   * needed, or if the message has already been dropped.
   */
  markLost(id: MessageId): boolean {
    const origin = this.#originOf(id);
    if (this.#dropped.has(origin) || (this.#needed.get(origin) ?? 0) > 0) return false;
    this.#dropped.add(origin);
    return this.#count(origin) > 0;
  }

  has(id: MessageId): boolean {
    return this.#count(this.#originOf(id)) > 0;
  }

  /** Returns `ids` sorted so that the message sent first comes first. */
  sortOldestFirst(ids: readonly MessageId[]): MessageId[] {
    const indexOf = (id: MessageId): number => this.#messages.indexOf(this.#first(id));
    return [...ids].sort((a, b) => indexOf(a) - indexOf(b));
  }

  /** Returns true if only one copy of the message is in flight and more are needed. */
  needsCopy(id: MessageId): boolean {
    const origin = this.#originOf(id);
    return this.#count(origin) === 1 && (this.#needed.get(origin) ?? 0) > 1;
  }

  /** Returns the messages that need more copies in flight at the end of the schedule, each once per missing copy. */
  missingCopies(): MessageId[] {
    return [...this.#needed].flatMap(([origin, count]) => new Array<MessageId>(Math.max(0, count - this.#count(origin))).fill(origin));
  }

  /**
   * Removes these messages, for a delivery or a drop, and returns a filter that selects exactly them in this order. Returns null
   * and removes nothing if there is no such filter. A single message always has one.
   */
  take(ids: readonly MessageId[]): FilterDocument | null {
    const wanted = ids.map((id) => this.#first(id));
    const match = new Set(wanted).size < wanted.length ? null : findExactFilter(this.#messages, wanted);
    if (match === null) return null;
    const { filter, found } = match;
    for (const gone of found) this.#messages.splice(this.#messages.indexOf(gone), 1);
    // The filter may select other messages with identical content. The wanted ones then stay in flight and take over their identity.
    const others = found.filter((each) => !wanted.includes(each));
    for (const stays of wanted.filter((each) => !found.includes(each))) {
      const at = others.findIndex(({ text }) => text === stays.text);
      stays.origin = others.splice(at, 1)[0]?.origin ?? stays.origin;
    }
    return filter;
  }

  /** Records that one copy of the message has reached its receiver. */
  markArrived(id: MessageId): void {
    const origin = this.#originOf(id);
    this.#needed.set(origin, assertDefined(this.#needed.get(origin), `a need of message ${id}`) - 1);
  }

  /** Adds another copy of the message, and returns the filter for the `duplicate` step. */
  duplicate(id: MessageId): FilterDocument {
    const original = this.#first(id);
    const { filter } = assertDefined(findExactFilter(this.#messages, [original]), 'a filter of one');
    this.#add(original.origin, original.message);
    return filter;
  }

  #originOf(id: MessageId): MessageId {
    return this.#origins.get(id) ?? id;
  }

  #count(origin: MessageId): number {
    return this.#messages.reduce((count, each) => count + (each.origin === origin ? 1 : 0), 0);
  }

  #first(id: MessageId): TrackedMessage {
    const origin = this.#originOf(id);
    return assertDefined(
      this.#messages.find((each) => each.origin === origin),
      `message ${origin} in flight`,
    );
  }

  #add(origin: MessageId, message: Message): void {
    this.#messages.push({ id: this.#nextId, origin, message, text: JSON.stringify(message) });
    this.#nextId += 1;
  }
}

// Finding the simplest filter that selects given messages and no others.

export interface FilterableMessage {
  readonly id: number;
  readonly message: Message;
  /** The message as JSON. Messages with the same text are interchangeable. */
  readonly text: string;
}

/** A message filter and the messages that it selects: the wanted ones, or others with identical content. */
export interface FilterMatch<T extends FilterableMessage> {
  readonly filter: FilterDocument;
  readonly found: readonly T[];
}

/** Returns a filter that selects exactly `wanted`, in this order, or null if there is none. A single message always has one. */
function findExactFilter<T extends FilterableMessage>(inFlight: readonly T[], wanted: readonly T[]): FilterMatch<T> | null {
  const [first, ...more] = wanted;
  if (first === undefined) return null;
  const filters = more.length === 0 ? [filterForOne(inFlight, first)] : candidateFilters(wanted);
  for (const filter of filters) {
    const found = selectIfExact(filter, inFlight, wanted);
    if (found !== null) return { filter, found };
  }
  return null;
}

/**
 * Returns the messages that `filter` selects if they have the same content as `wanted`, otherwise null. Works like
 * `filterMessages`, but stops at the first mismatch.
 */
function selectIfExact<T extends FilterableMessage>(
  filter: FilterDocument,
  inFlight: readonly T[],
  wanted: readonly T[],
): readonly T[] | null {
  const match = toMessageFilter(filter);
  if (match.newest || match.nth !== null) {
    const found = filterMessages(inFlight, match);
    return found.length === wanted.length && found.every(({ text }, i) => text === wanted[i]?.text) ? found : null;
  }
  const found: T[] = [];
  for (const each of inFlight) {
    if (!matchesFilter(each, match)) continue;
    if (each.text !== wanted[found.length]?.text) return null;
    found.push(each);
    if (found.length === match.count) break;
  }
  return found.length === wanted.length ? found : null;
}

/** Returns a filter for one message: its sender, receiver and type, plus further fields only if those would be ambiguous. */
function filterForOne(inFlight: readonly FilterableMessage[], wanted: FilterableMessage): FilterDocument {
  const { message } = wanted;
  const { from, to, type, term } = message;
  const base = { from, to, type };
  const alike = filterMessages(inFlight, toMessageFilter(base));
  const details: FilterDocument[] = [
    {},
    { count: 1 },
    ...('entries' in message ? [{ prevLogIndex: message.prevLogIndex }] : []),
    ...('offset' in message ? [{ offset: message.offset }] : []),
    { newest: true, count: 1 },
    ...('entries' in message ? [{ entries: message.entries.length > 0 }] : []),
    { term },
    ...('round' in message ? [{ round: message.round }] : []),
  ];
  for (const detail of details) {
    for (const count of [{}, { count: 1 }]) {
      const filter = { ...base, ...detail, ...count };
      if (selectIfExact(filter, alike, [wanted]) !== null) return filter;
    }
  }
  return { ...base, nth: alike.indexOf(wanted) + 1 };
}

function candidateFilters(wanted: readonly FilterableMessage[]): FilterDocument[] {
  const from = oneOrMore(wanted.map(({ message }) => message.from));
  const to = oneOrMore(wanted.map(({ message }) => message.to));
  const type = oneOrMore(wanted.map(({ message }) => message.type));
  const plain = [{ type }, { from, type }, { to, type }, { from, to, type }, {}, { from }, { to }, { from, to }];
  return [...plain, ...plain.map((filter) => ({ ...filter, count: wanted.length }))];
}

function oneOrMore<T>(values: readonly T[]): T | readonly T[] {
  const [first, ...more] = new Set(values);
  return first !== undefined && more.length === 0 ? first : [...new Set(values)];
}

function toMessageFilter({ from, to, type, ...rest }: FilterDocument): MessageFilter {
  return {
    id: null,
    from: from === undefined ? null : [from].flat(),
    to: to === undefined ? null : [to].flat(),
    types: type === undefined ? null : [type].flat(),
    term: rest.term ?? null,
    entries: rest.entries ?? null,
    prevLogIndex: rest.prevLogIndex ?? null,
    round: rest.round ?? null,
    offset: rest.offset ?? null,
    nth: rest.nth ?? null,
    count: rest.count ?? null,
    newest: rest.newest ?? false,
  };
}

// Reordering events so that one step can cover several. Independent events on different nodes can happen in either order without
// changing what any node sees. So a disk write is moved right after the event that issued it, and the deliveries of one broadcast
// are moved next to each other, as are the replies to it.

/** How many events ahead to look for a delivery that can join the current group. */
const LOOKAHEAD_EVENTS = 200;

/**
 * Returns the same events in an order that needs fewer schedule steps, keeping each node's own order. Must not be used if the run
 * depends on clock readings.
 */
export function reorderForFewerSteps(events: readonly RecordedEvent[]): RecordedEvent[] {
  return new EventReorderer(events).all();
}

class EventReorderer {
  readonly #events: readonly RecordedEvent[];
  readonly #done: boolean[];
  readonly #output: RecordedEvent[] = [];
  /** The position of each emitted event in the output, by event id. */
  readonly #outputIndex = new Map<EventId, number>();
  /** For each node, the indexes of its events. */
  readonly #queueByNode = new Map<NodeId, EventQueue>();
  /** The indexes of the events that cut or heal links. No event may be moved ahead of one of these. */
  readonly #linkChanges: EventQueue;
  readonly #inboxed = new Set<number>();

  constructor(events: readonly RecordedEvent[]) {
    this.#events = events;
    this.#done = events.map(() => false);
    const links: number[] = [];
    events.forEach(({ event: { node, kind, command } }, at) => {
      if (command?.type === 'cut' || command?.type === 'heal' || command?.type === 'partition') links.push(at);
      if (node === null || kind === 'lost') return;
      const queue = this.#queueByNode.get(node) ?? { places: [], next: 0 };
      queue.places.push(at);
      this.#queueByNode.set(node, queue);
    });
    this.#linkChanges = { places: links, next: 0 };
  }

  all(): RecordedEvent[] {
    this.#events.forEach((_, at) => {
      if (this.#done[at] === true) return;
      const message = this.#arriving(at);
      const start = this.#output.length;
      this.#emit(at);
      if (message !== null) this.#emitRelatedDeliveries(message, at, start);
    });
    return this.#output;
  }

  /** Emits the event at index `at`, followed by the completions of its disk writes where possible. */
  #emit(at: number): void {
    const recorded = assertDefined(this.#events[at], 'a happening');
    const { node, message, kind, id } = recorded.event;
    this.#done[at] = true;
    this.#outputIndex.set(id, this.#output.length);
    this.#output.push(recorded);
    if (kind === 'inbox' && message !== null) this.#inboxed.add(message.id);
    if (node === null) return;
    for (let left = recorded.event.persist.length; left > 0; left -= 1) {
      const write = this.#first(this.#queueByNode.get(node));
      const next = write === null ? undefined : this.#events[write];
      if (write === null || next === undefined) return;
      const completes = next.completesWrite && next.event.cause === id && next.before?.status === 'up';
      if (!completes || !this.#precedesLinkChange(write)) return;
      this.#emit(write);
    }
  }

  /** Emits later deliveries that can share a step with `message`: same type, same sender or same receiver, and already in flight. */
  #emitRelatedDeliveries(message: Message, at: number, start: number): void {
    let same: 'from' | 'to' | null = null;
    const starts = [start];
    for (let next = at + 1; next < Math.min(this.#events.length, at + LOOKAHEAD_EVENTS); next += 1) {
      const other = this.#done[next] === true ? null : this.#arriving(next);
      const recorded = this.#events[next];
      if (other?.type !== message.type || recorded === undefined) continue;
      const shared: 'from' | 'to' = same ?? (other.from === message.from ? 'from' : 'to');
      if (other[shared] !== message[shared] || !this.#wasSentBefore(recorded, start) || !this.#precedesLinkChange(next)) continue;
      if (this.#first(this.#queueByNode.get(other.to)) !== next) continue;
      if (other.from !== message.from || other.to !== message.to) same = shared;
      starts.push(this.#output.length);
      this.#emit(next);
    }
    if (same === 'from') this.#sortBySendingOrder(starts);
  }

  /** Sorts a group of deliveries into sending order, provided that all their receivers differ. */
  #sortBySendingOrder(starts: readonly number[]): void {
    const parts = starts.map((start, i) => this.#output.slice(start, starts[i + 1]));
    if (new Set(parts.map(([first]) => first?.event.node)).size < parts.length) return;
    parts.sort(([a], [b]) => (a?.event.message?.id ?? 0) - (b?.event.message?.id ?? 0));
    this.#output.splice(starts[0] ?? 0, Infinity, ...parts.flat());
  }

  /** Returns true if the event's message was sent before the group's first delivery, at output position `start`. */
  #wasSentBefore({ event: { message } }: RecordedEvent, start: number): boolean {
    return message !== null && (this.#outputIndex.get(message.sentBy) ?? Infinity) < start;
  }

  #precedesLinkChange(at: number): boolean {
    return (this.#first(this.#linkChanges) ?? Infinity) > at;
  }

  /** Returns the message that leaves the network in the event at index `at`, or null. */
  #arriving(at: number): Message | null {
    const { kind, message } = assertDefined(this.#events[at], 'a happening').event;
    if (message === null || (kind !== 'deliver' && kind !== 'inbox')) return null;
    return this.#inboxed.has(message.id) ? null : message.message;
  }

  /** Returns the first index in the queue whose event hasn't been emitted yet, or null. */
  #first(queue: EventQueue | undefined): number | null {
    if (queue === undefined) return null;
    while (this.#done[queue.places[queue.next] ?? -1] === true) queue.next += 1;
    return queue.places[queue.next] ?? null;
  }
}

/** Event indexes in ascending order. Those before `next` have been emitted. */
interface EventQueue {
  readonly places: number[];
  next: number;
}
