// Reorders a run's events before they are exported as a scenario, so that one scenario step can cover several. Independent events
// on different nodes can happen in either order without changing what any node sees. So a disk write is moved right after the
// event that issued it, and the deliveries of one broadcast are moved next to each other, as are the replies to it.

import { assertDefined } from '../../base/assert.ts';
import type { Message } from '../../raft/messages.ts';
import type { NodeId } from '../../raft/types.ts';
import type { EventId } from '../../trace/ids.ts';
import type { EventWithExportContext } from './record.ts';

/** How many events ahead to look for a delivery that can join the current group. */
const LOOKAHEAD_EVENTS = 200;

/**
 * Returns the same events in an order that needs fewer steps when it is written as a scenario, keeping each node's own order.
 * Must not be used if the run depends on clock readings.
 */
export function reorderForFewerSteps(events: readonly EventWithExportContext[]): EventWithExportContext[] {
  return new EventReorderer(events).all();
}

class EventReorderer {
  readonly #events: readonly EventWithExportContext[];
  readonly #done: boolean[];
  readonly #output: EventWithExportContext[] = [];
  /** The position of each emitted event in the output, by event id. */
  readonly #outputIndex = new Map<EventId, number>();
  /** For each node, the indexes of its events. */
  readonly #queueByNode = new Map<NodeId, EventQueue>();
  /** The indexes of the events that cut or heal links. No event may be moved ahead of one of these. */
  readonly #linkChanges: EventQueue;
  readonly #inboxed = new Set<number>();

  constructor(events: readonly EventWithExportContext[]) {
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

  all(): EventWithExportContext[] {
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
  #wasSentBefore({ event: { message } }: EventWithExportContext, start: number): boolean {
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
