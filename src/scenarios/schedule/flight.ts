// The messages that are in flight while a schedule is carried out.

import { present } from '../../base/assert.ts';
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

/** Messages are named by the run's numbers; copies of one message are as good as each other. */
export class Flight {
  readonly #flying: InFlight[] = [];
  #nextId = 1;
  readonly #origins: Origins;
  readonly #needed: Map<MessageId, number>;
  readonly #vanished = new Set<MessageId>();
  /** Links are cut as in the run, so what goes into a cut is lost by itself, and what is lost has to be dropped. */
  readonly #whole: boolean;

  constructor(happenings: readonly Happening[], origins: Origins, whole: boolean) {
    this.#whole = whole;
    this.#origins = origins;
    this.#needed = copiesNeeded(happenings, origins, whole);
  }

  /** What an event has sent is in flight. Gives those that chance has lost. */
  post(sent: readonly Envelope[]): MessageId[] {
    const lost: MessageId[] = [];
    for (const { id, message, lost: how } of sent) {
      if (this.#originOf(id) !== id || (how === 'cut' && this.#whole)) continue;
      this.#add(id, message);
      if (how !== null && this.#whole) lost.push(id);
    }
    return lost;
  }

  /** Must `id` be dropped, now that it is lost? Not when another copy goes on; and no message twice. */
  isDropped(id: MessageId): boolean {
    const origin = this.#originOf(id);
    if (this.#vanished.has(origin) || (this.#needed.get(origin) ?? 0) > 0) return false;
    this.#vanished.add(origin);
    return this.#count(origin) > 0;
  }

  has(id: MessageId): boolean {
    return this.#count(this.#originOf(id)) > 0;
  }

  /** The same, oldest first. */
  inOrder(ids: readonly MessageId[]): MessageId[] {
    const placeOf = (id: MessageId): number => this.#flying.indexOf(this.#first(id));
    return [...ids].sort((a, b) => placeOf(a) - placeOf(b));
  }

  /** Is there one copy where more are needed? */
  needsCopy(id: MessageId): boolean {
    const origin = this.#originOf(id);
    return this.#count(origin) === 1 && (this.#needed.get(origin) ?? 0) > 1;
  }

  /** Messages of which there should be one more copy at the end, each as often as that. */
  lacking(): MessageId[] {
    return [...this.#needed].flatMap(([origin, count]) => new Array<MessageId>(Math.max(0, count - this.#count(origin))).fill(origin));
  }

  /** These leave the network, for a process or for good: by a filter that means exactly them, in this order; null: there is none. A single one always has one. */
  take(ids: readonly MessageId[]): FilterDocument | null {
    const wanted = ids.map((id) => this.#first(id));
    const meant = new Set(wanted).size < wanted.length ? null : meansExactly(this.#flying, wanted);
    if (meant === null) return null;
    const { filter, found } = meant;
    for (const gone of found) this.#flying.splice(this.#flying.indexOf(gone), 1);
    // Others that read the same may be the ones that go: then these stand for them.
    const others = found.filter((each) => !wanted.includes(each));
    for (const stays of wanted.filter((each) => !found.includes(each))) {
      const at = others.findIndex(({ text }) => text === stays.text);
      stays.origin = others.splice(at, 1)[0]?.origin ?? stays.origin;
    }
    return filter;
  }

  /** It has come to a process. */
  arrived(id: MessageId): void {
    const origin = this.#originOf(id);
    this.#needed.set(origin, present(this.#needed.get(origin), `a need of message ${id}`) - 1);
  }

  /** Puts one more of it in flight. */
  copy(id: MessageId): FilterDocument {
    const original = this.#first(id);
    const { filter } = present(meansExactly(this.#flying, [original]), 'a filter of one');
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
    return present(
      this.#flying.find((each) => each.origin === origin),
      `message ${origin} in flight`,
    );
  }

  #add(origin: MessageId, message: Message): void {
    this.#flying.push({ id: this.#nextId, origin, message, text: JSON.stringify(message) });
    this.#nextId += 1;
  }
}

// From messages to the plainest filter that means them and no others.

export interface Flying {
  readonly id: number;
  readonly message: Message;
  /** The message as text: two with the same text can stand for each other. */
  readonly text: string;
}

/** A filter, and what it means: the messages wanted, or others with the same text. */
export interface Meant<T extends Flying> {
  readonly filter: FilterDocument;
  readonly found: readonly T[];
}

/** null: no filter means exactly `wanted`, in this order. One message always has one. */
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

/** What `filter` means, if that reads as `wanted` does; null: it doesn't. As `matching`, but it ends at the first that is another. */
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

/** Says from whom to whom and what, and more only where that could be another. */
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

// Brings together what one step can say. Events of different nodes that don't depend on each other may come in either order, and every
// node goes through the same: so a write comes right after what wrote it, and the messages of one broadcast arrive one after the other, as
// do the answers to it.

/** How far ahead a delivery is looked for that may come along. */
const FAR = 200;

/** The same happenings in an order that takes fewer steps. Not for runs in which somebody looks at clocks. */
export function gathered(happenings: readonly Happening[]): Happening[] {
  return new Gathering(happenings).all();
}

class Gathering {
  readonly #happenings: readonly Happening[];
  readonly #done: boolean[];
  readonly #told: Happening[] = [];
  /** By an event's number: how many were told before it. */
  readonly #toldAt = new Map<EventId, number>();
  /** Places of each node's events that are still to come. */
  readonly #ofNode = new Map<NodeId, EventQueue>();
  /** What nothing that sends may overtake: the links change. */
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

  /** Tells what is at `at` and the writes that follow from it. */
  #tell(at: number): void {
    const happening = present(this.#happenings[at], 'a happening');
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

  /** Deliveries of the same kind from the same node, or to the same node, that are on their way already. */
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

  /** Receivers that are all different may have theirs in the order in which they were sent. */
  #inSendingOrder(starts: readonly number[]): void {
    const parts = starts.map((start, i) => this.#told.slice(start, starts[i + 1]));
    if (new Set(parts.map(([first]) => first?.event.node)).size < parts.length) return;
    parts.sort(([a], [b]) => (a?.event.message?.id ?? 0) - (b?.event.message?.id ?? 0));
    this.#told.splice(starts[0] ?? 0, Infinity, ...parts.flat());
  }

  /** Was it sent before the first delivery of the group? */
  #isUnderWay({ event: { message } }: Happening, start: number): boolean {
    return message !== null && (this.#toldAt.get(message.sentBy) ?? Infinity) < start;
  }

  #mayComeNow(at: number): boolean {
    return (this.#first(this.#links) ?? Infinity) > at;
  }

  /** The message that comes out of the network at `at`; null: none does. */
  #arriving(at: number): Message | null {
    const { kind, message } = present(this.#happenings[at], 'a happening').event;
    if (message === null || (kind !== 'deliver' && kind !== 'inbox')) return null;
    return this.#inboxed.has(message.id) ? null : message.message;
  }

  /** The first of a line's places that is still to come. */
  #first(line: EventQueue | undefined): number | null {
    if (line === undefined) return null;
    while (this.#done[line.places[line.next] ?? -1] === true) line.next += 1;
    return line.places[line.next] ?? null;
  }
}

/** Places in order, of which those before `next` are done. */
interface EventQueue {
  readonly places: number[];
  next: number;
}
