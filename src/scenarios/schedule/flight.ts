// Supports writing a schedule: tracks which messages will be in flight when the schedule is replayed, finds readable filters that
// select given messages, and reorders independent events so that fewer steps are needed.

import { assertDefined } from '../../base/assert.ts';
import type { Message } from '../../raft/messages.ts';
import type { NodeId } from '../../raft/types.ts';
import type { Envelope } from '../../trace/event.ts';
import type { EventId, MessageId } from '../../trace/names.ts';
import type { FilterDocument } from '../../trace/scenario.ts';
import type { MessageFilter } from '../decodedScenario.ts';
import { isMeant, matching } from '../world.ts';
import { copiesNeeded, type Happening, type Origins } from './record.ts';

interface InFlight extends Flying {
  origin: MessageId;
}

/**
 * Models the messages in flight while a schedule is replayed, so that each `deliver`, `drop` or `duplicate` step gets a filter
 * that selects the right ones. Messages are identified by their ids in the original run, and copies of one message are
 * interchangeable.
 */
export class Flight {
  readonly #flying: InFlight[] = [];
  #nextId = 1;
  readonly #origins: Origins;
  readonly #needed: Map<MessageId, number>;
  readonly #vanished = new Set<MessageId>();
  /**
   * True for the schedule of a whole run. Its links are cut as in the run, so a cut loses messages by itself, and other losses
   * need a `drop` step.
   */
  readonly #whole: boolean;

  constructor(happenings: readonly Happening[], origins: Origins, whole: boolean) {
    this.#whole = whole;
    this.#origins = origins;
    this.#needed = copiesNeeded(happenings, origins, whole);
  }

  /** Adds the messages that an event sent. Returns the ids of those that the network lost at random, which may need a `drop` step. */
  post(sent: readonly Envelope[]): MessageId[] {
    const lost: MessageId[] = [];
    for (const { id, message, lost: how } of sent) {
      if (this.#originOf(id) !== id || (how === 'cut' && this.#whole)) continue;
      this.#add(id, message);
      if (how !== null && this.#whole) lost.push(id);
    }
    return lost;
  }

  /**
   * Records that the run lost message `id`, and returns true if that needs a `drop` step. It doesn't if another copy is still
   * needed, or if the message has already been dropped.
   */
  isDropped(id: MessageId): boolean {
    const origin = this.#originOf(id);
    if (this.#vanished.has(origin) || (this.#needed.get(origin) ?? 0) > 0) return false;
    this.#vanished.add(origin);
    return this.#count(origin) > 0;
  }

  has(id: MessageId): boolean {
    return this.#count(this.#originOf(id)) > 0;
  }

  /** Returns `ids` sorted so that the message sent first comes first. */
  inOrder(ids: readonly MessageId[]): MessageId[] {
    const placeOf = (id: MessageId): number => this.#flying.indexOf(this.#first(id));
    return [...ids].sort((a, b) => placeOf(a) - placeOf(b));
  }

  /** Returns true if only one copy of the message is in flight and more are needed. */
  needsCopy(id: MessageId): boolean {
    const origin = this.#originOf(id);
    return this.#count(origin) === 1 && (this.#needed.get(origin) ?? 0) > 1;
  }

  /** Returns the messages that need more copies in flight at the end of the schedule, each once per missing copy. */
  lacking(): MessageId[] {
    return [...this.#needed].flatMap(([origin, count]) => new Array<MessageId>(Math.max(0, count - this.#count(origin))).fill(origin));
  }

  /**
   * Removes these messages, for a delivery or a drop, and returns a filter that selects exactly them in this order. Returns null
   * and removes nothing if there is no such filter. A single message always has one.
   */
  take(ids: readonly MessageId[]): FilterDocument | null {
    const wanted = ids.map((id) => this.#first(id));
    const meant = new Set(wanted).size < wanted.length ? null : meansExactly(this.#flying, wanted);
    if (meant === null) return null;
    const { filter, found } = meant;
    for (const gone of found) this.#flying.splice(this.#flying.indexOf(gone), 1);
    // The filter may select other messages with identical content. The wanted ones then stay in flight and take over their identity.
    const others = found.filter((each) => !wanted.includes(each));
    for (const stays of wanted.filter((each) => !found.includes(each))) {
      const at = others.findIndex(({ text }) => text === stays.text);
      stays.origin = others.splice(at, 1)[0]?.origin ?? stays.origin;
    }
    return filter;
  }

  /** Records that one copy of the message has reached its receiver. */
  arrived(id: MessageId): void {
    const origin = this.#originOf(id);
    this.#needed.set(origin, assertDefined(this.#needed.get(origin), `a need of message ${id}`) - 1);
  }

  /** Adds another copy of the message, and returns the filter for the `duplicate` step. */
  copy(id: MessageId): FilterDocument {
    const original = this.#first(id);
    const { filter } = assertDefined(meansExactly(this.#flying, [original]), 'a filter of one');
    this.#add(original.origin, original.message);
    return filter;
  }

  #originOf(id: MessageId): MessageId {
    return this.#origins.get(id) ?? id;
  }

  #count(origin: MessageId): number {
    return this.#flying.reduce((count, each) => count + (each.origin === origin ? 1 : 0), 0);
  }

  #first(id: MessageId): InFlight {
    const origin = this.#originOf(id);
    return assertDefined(
      this.#flying.find((each) => each.origin === origin),
      `message ${origin} in flight`,
    );
  }

  #add(origin: MessageId, message: Message): void {
    this.#flying.push({ id: this.#nextId, origin, message, text: JSON.stringify(message) });
    this.#nextId += 1;
  }
}

// Finding the simplest filter that selects given messages and no others.

export interface Flying {
  readonly id: number;
  readonly message: Message;
  /** The message as JSON. Messages with the same text are interchangeable. */
  readonly text: string;
}

/** A message filter and the messages that it selects: the wanted ones, or others with identical content. */
export interface Meant<T extends Flying> {
  readonly filter: FilterDocument;
  readonly found: readonly T[];
}

/** Returns a filter that selects exactly `wanted`, in this order, or null if there is none. A single message always has one. */
function meansExactly<T extends Flying>(inFlight: readonly T[], wanted: readonly T[]): Meant<T> | null {
  const [first, ...more] = wanted;
  if (first === undefined) return null;
  const filters = more.length === 0 ? [filterOfOne(inFlight, first)] : filtersOfMany(wanted);
  for (const filter of filters) {
    const found = foundBy(filter, inFlight, wanted);
    if (found !== null) return { filter, found };
  }
  return null;
}

/**
 * Returns the messages that `filter` selects if they have the same content as `wanted`, otherwise null. Works like
 * `filterMessages`, but stops at the first mismatch.
 */
function foundBy<T extends Flying>(filter: FilterDocument, inFlight: readonly T[], wanted: readonly T[]): readonly T[] | null {
  const meant = filterOf(filter);
  if (meant.newest || meant.nth !== null) {
    const found = matching(inFlight, meant);
    return found.length === wanted.length && found.every(({ text }, i) => text === wanted[i]?.text) ? found : null;
  }
  const found: T[] = [];
  for (const each of inFlight) {
    if (!isMeant(each, meant)) continue;
    if (each.text !== wanted[found.length]?.text) return null;
    found.push(each);
    if (found.length === meant.count) break;
  }
  return found.length === wanted.length ? found : null;
}

/** Returns a filter for one message: its sender, receiver and type, plus further fields only if those would be ambiguous. */
function filterOfOne(inFlight: readonly Flying[], wanted: Flying): FilterDocument {
  const { message } = wanted;
  const { from, to, type, term } = message;
  const base = { from, to, type };
  const alike = matching(inFlight, filterOf(base));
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
      if (foundBy(filter, alike, [wanted]) !== null) return filter;
    }
  }
  return { ...base, nth: alike.indexOf(wanted) + 1 };
}

function filtersOfMany(wanted: readonly Flying[]): FilterDocument[] {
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

function filterOf({ from, to, type, ...rest }: FilterDocument): MessageFilter {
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
const FAR = 200;

/**
 * Returns the same events in an order that needs fewer schedule steps, keeping each node's own order. Must not be used if the run
 * depends on clock readings.
 */
export function gathered(happenings: readonly Happening[]): Happening[] {
  return new Gathering(happenings).all();
}

class Gathering {
  readonly #happenings: readonly Happening[];
  readonly #done: boolean[];
  readonly #told: Happening[] = [];
  /** The position of each emitted event in the output, by event id. */
  readonly #toldAt = new Map<EventId, number>();
  /** For each node, the indexes of its events. */
  readonly #ofNode = new Map<NodeId, EventQueue>();
  /** The indexes of the events that cut or heal links. No event may be moved ahead of one of these. */
  readonly #links: EventQueue;
  readonly #inboxed = new Set<number>();

  constructor(happenings: readonly Happening[]) {
    this.#happenings = happenings;
    this.#done = happenings.map(() => false);
    const links: number[] = [];
    happenings.forEach(({ event: { node, kind, command } }, at) => {
      if (command?.type === 'cut' || command?.type === 'heal' || command?.type === 'partition') links.push(at);
      if (node === null || kind === 'lost') return;
      const line = this.#ofNode.get(node) ?? { places: [], next: 0 };
      line.places.push(at);
      this.#ofNode.set(node, line);
    });
    this.#links = { places: links, next: 0 };
  }

  all(): Happening[] {
    this.#happenings.forEach((_, at) => {
      if (this.#done[at] === true) return;
      const message = this.#arriving(at);
      const start = this.#told.length;
      this.#tell(at);
      if (message !== null) this.#bringAlong(message, at, start);
    });
    return this.#told;
  }

  /** Emits the event at index `at`, followed by the completions of its disk writes where possible. */
  #tell(at: number): void {
    const happening = assertDefined(this.#happenings[at], 'a happening');
    const { node, message, kind, id } = happening.event;
    this.#done[at] = true;
    this.#toldAt.set(id, this.#told.length);
    this.#told.push(happening);
    if (kind === 'inbox' && message !== null) this.#inboxed.add(message.id);
    if (node === null) return;
    for (let left = happening.event.persist.length; left > 0; left -= 1) {
      const write = this.#first(this.#ofNode.get(node));
      const next = write === null ? undefined : this.#happenings[write];
      if (write === null || next === undefined) return;
      const completes = next.completesWrite && next.event.cause === id && next.before?.status === 'up';
      if (!completes || !this.#mayComeNow(write)) return;
      this.#tell(write);
    }
  }

  /** Emits later deliveries that can share a step with `message`: same type, same sender or same receiver, and already in flight. */
  #bringAlong(message: Message, at: number, start: number): void {
    let same: 'from' | 'to' | null = null;
    const starts = [start];
    for (let next = at + 1; next < Math.min(this.#happenings.length, at + FAR); next += 1) {
      const other = this.#done[next] === true ? null : this.#arriving(next);
      const happening = this.#happenings[next];
      if (other?.type !== message.type || happening === undefined) continue;
      const shared: 'from' | 'to' = same ?? (other.from === message.from ? 'from' : 'to');
      if (other[shared] !== message[shared] || !this.#isUnderWay(happening, start) || !this.#mayComeNow(next)) continue;
      if (this.#first(this.#ofNode.get(other.to)) !== next) continue;
      if (other.from !== message.from || other.to !== message.to) same = shared;
      starts.push(this.#told.length);
      this.#tell(next);
    }
    if (same === 'from') this.#inSendingOrder(starts);
  }

  /** Sorts a group of deliveries into sending order, provided that all their receivers differ. */
  #inSendingOrder(starts: readonly number[]): void {
    const parts = starts.map((start, i) => this.#told.slice(start, starts[i + 1]));
    if (new Set(parts.map(([first]) => first?.event.node)).size < parts.length) return;
    parts.sort(([a], [b]) => (a?.event.message?.id ?? 0) - (b?.event.message?.id ?? 0));
    this.#told.splice(starts[0] ?? 0, Infinity, ...parts.flat());
  }

  /** Returns true if the event's message was sent before the group's first delivery, at output position `start`. */
  #isUnderWay({ event: { message } }: Happening, start: number): boolean {
    return message !== null && (this.#toldAt.get(message.sentBy) ?? Infinity) < start;
  }

  #mayComeNow(at: number): boolean {
    return (this.#first(this.#links) ?? Infinity) > at;
  }

  /** Returns the message that leaves the network in the event at index `at`, or null. */
  #arriving(at: number): Message | null {
    const { kind, message } = assertDefined(this.#happenings[at], 'a happening').event;
    if (message === null || (kind !== 'deliver' && kind !== 'inbox')) return null;
    return this.#inboxed.has(message.id) ? null : message.message;
  }

  /** Returns the first index in the queue whose event hasn't been emitted yet, or null. */
  #first(line: EventQueue | undefined): number | null {
    if (line === undefined) return null;
    while (this.#done[line.places[line.next] ?? -1] === true) line.next += 1;
    return line.places[line.next] ?? null;
  }
}

/** Event indexes in ascending order. Those before `next` have been emitted. */
interface EventQueue {
  readonly places: number[];
  next: number;
}
