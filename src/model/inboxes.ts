// Interns inboxes, each of which is the set of messages sent to one node. Delivery never removes a message, so it may arrive at
// any later time, repeatedly or never. One set therefore models unbounded delay, reordering, loss and duplication, and resending
// a message changes nothing.

import { Interner } from './interning.ts';

export class InternedNodeInboxes {
  readonly #all = new Interner<Inbox>(({ messages }) => messages.join());
  readonly #bundles = new Interner<readonly number[]>((messages) => messages.join());

  /** Returns the ids of the messages in `inbox`, in ascending order. */
  messagesOf(inbox: number): readonly number[] {
    return this.#all.get(inbox).messages;
  }

  /** Returns the id of the inbox that holds exactly `messages`. */
  intern(messages: readonly number[]): number {
    return this.#all.intern({ messages: sortedUnique(messages), withBundle: new Map() });
  }

  /** Returns the id of a bundle: a set of messages that one step sends to one node. */
  internBundle(messages: readonly number[]): number {
    return this.#bundles.intern(sortedUnique(messages));
  }

  /** Returns the id of the inbox that results from adding `bundle` to `inbox`. */
  add(inbox: number, bundle: number): number {
    const { withBundle, messages } = this.#all.get(inbox);
    const known = withBundle.get(bundle);
    if (known !== undefined) return known;
    const added = this.intern([...messages, ...this.#bundles.get(bundle)]);
    withBundle.set(bundle, added);
    return added;
  }
}

interface Inbox {
  readonly messages: readonly number[];
  /** Caches the results of `add`, by bundle id. */
  readonly withBundle: Map<number, number>;
}

function sortedUnique(messages: readonly number[]): number[] {
  return [...new Set(messages)].sort((a, b) => a - b);
}
