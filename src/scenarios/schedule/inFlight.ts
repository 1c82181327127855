// While a run is being exported as a step-by-step scenario, tracks which messages will be in flight at each step when that
// scenario is replayed.

import { assertDefined } from '../../base/assert.ts';
import type { Message } from '../../raft/messages.ts';
import type { Envelope } from '../../trace/event.ts';
import type { MessageId } from '../../trace/ids.ts';
import type { FilterDocument } from '../../trace/scenario.ts';
import { countDeliveredMessageCopies, type EventWithExportContext, type DuplicateToOriginalIds } from './record.ts';
import { type FilterableMessage, findExactMessageFilter } from './messageFilters.ts';

interface TrackedMessage extends FilterableMessage {
  origin: MessageId;
}

/**
 * Models the messages in flight while a schedule (a scenario with an explicit step for every delivery, loss and timer) is
 * replayed, so that each `deliver`, `drop` or `duplicate` step gets a filter that selects the right ones. Messages are identified
 * by their ids in the original run, and copies of one message are interchangeable.
 */
export class InFlightMessageTracker {
  readonly #messages: TrackedMessage[] = [];
  #nextId = 1;
  readonly #origins: DuplicateToOriginalIds;
  readonly #needed: Map<MessageId, number>;
  readonly #dropped = new Set<MessageId>();
  /**
   * True for the schedule of a whole run. Its links are cut as in the run, so a cut loses messages by itself, and other losses
   * need a `drop` step.
   */
  readonly #isWholeRun: boolean;

  constructor(events: readonly EventWithExportContext[], origins: DuplicateToOriginalIds, isWholeRun: boolean) {
    this.#isWholeRun = isWholeRun;
    this.#origins = origins;
    this.#needed = countDeliveredMessageCopies(events, origins, isWholeRun);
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
    const match = new Set(wanted).size < wanted.length ? null : findExactMessageFilter(this.#messages, wanted);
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
    const { filter } = assertDefined(findExactMessageFilter(this.#messages, [original]), 'a filter of one');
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
