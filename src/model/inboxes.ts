// Interns inboxes, each of which is the set of messages sent to one node. Delivery never removes a message, so it may arrive at
// any later time, repeatedly or never. One set therefore models unbounded delay, reordering, loss and duplication, and resending
// a message changes nothing.

import { Interner, IntPairHashMap } from './interning.ts';

export class InternedNodeInboxes {
  readonly #all = new Interner<readonly number[]>((messages) => messages.join());
  readonly #bundles = new Interner<readonly number[]>((messages) => messages.join());
  /** Caches the results of `add`. */
  readonly #sums = new IntPairHashMap();

  /** Returns the ids of the messages in `inbox`, in ascending order. */
  messagesOf(inbox: number): readonly number[] {
    return this.#all.get(inbox);
  }

  /** Returns the id of the inbox that holds exactly `messages`. */
  intern(messages: readonly number[]): number {
    return this.#all.intern(sortedUnique(messages));
  }

  /** Returns the id of a bundle: a set of messages that one step sends to one node. */
  internBundle(messages: readonly number[]): number {
    return this.#bundles.intern(sortedUnique(messages));
  }

  /** Returns the id of the inbox that results from adding `bundle` to `inbox`. */
  add(inbox: number, bundle: number): number {
    const known = this.#sums.get(inbox, bundle);
    if (known >= 0) return known;
    const messages = this.#all.get(inbox);
    const missing = this.#bundles.get(bundle).filter((message) => !messages.includes(message));
    const added = missing.length === 0 ? inbox : this.intern(messages.concat(missing));
    this.#sums.add(inbox, bundle, added);
    return added;
  }
}

function sortedUnique(messages: readonly number[]): number[] {
  return messages.toSorted((a, b) => a - b).filter((message, i, sorted) => i === 0 || message !== sorted[i - 1]);
}
