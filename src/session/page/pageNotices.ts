/** Manages the page's notices: short messages to the user, each with an optional action button. */
import type { StoreApi } from 'zustand/vanilla';
import type { Notice, NoticeAction, PageState } from '../contract/pageState.ts';

/** Maximum number of notices shown at once. The oldest is dropped first. */
const MAX_NOTICES = 5;

/** Adds and removes the notices in the page's store, and holds the callbacks of their buttons. */
export class NoticeManager {
  readonly #store: StoreApi<PageState>;
  readonly #actions = new Map<number, () => void>();
  #lastId = 0;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Shows a notice, replacing any existing notice with the same message. */
  add(tone: Notice['tone'], message: Notice['message'], action: NoticeAction | null): void {
    this.#lastId += 1;
    const id = this.#lastId;
    if (action !== null) this.#actions.set(id, action.run);
    const notice: Notice = { id, tone, message, action: action?.label ?? null };
    const same = JSON.stringify(message);
    this.#store.setState(({ notices }) => ({
      notices: [...notices.filter((other) => JSON.stringify(other.message) !== same), notice].slice(-MAX_NOTICES),
    }));
  }

  /** Removes all notices. Called when another run is opened, since they were about the previous one. */
  clear(): void {
    this.#actions.clear();
    this.#store.setState({ notices: [] });
  }

  remove(id: number): void {
    this.#actions.delete(id);
    this.#store.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) }));
  }

  /** Closes a notice and runs the action of its button. */
  runAction(id: number): void {
    const run = this.#actions.get(id);
    this.remove(id);
    run?.();
  }
}
