/** Manages the page's notices: short messages to the user, each with an optional action button. */
import type { StoreApi } from 'zustand/vanilla';
import type { Notice, NoticeAction, NoticeScope, PageState } from '../contract/pageState.ts';

/** Maximum number of notices shown at once. The oldest is dropped first. */
const MAX_NOTICES = 5;

/** Adds and removes the notices in the page's store, and holds the callbacks of their buttons. */
export class NoticeManager {
  readonly #store: StoreApi<PageState>;
  readonly #details = new WeakMap<Notice, { readonly action: NoticeAction | undefined; readonly scope: NoticeScope }>();
  #lastId = 0;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Shows a notice, replacing any existing notice with the same message. */
  add(tone: Notice['tone'], message: Notice['message'], action: NoticeAction | undefined, scope: NoticeScope): void {
    this.#lastId += 1;
    const notice: Notice = { id: this.#lastId, tone, message, action: action?.label ?? null };
    this.#details.set(notice, { action, scope });
    const same = JSON.stringify(message);
    this.#store.setState(({ notices }) => ({
      notices: [...notices.filter((other) => JSON.stringify(other.message) !== same), notice].slice(-MAX_NOTICES),
    }));
  }

  removeAllAboutRun(): void {
    this.#keepOnly((notice) => this.#details.get(notice)?.scope === 'page');
  }

  remove(id: number): void {
    this.#keepOnly((notice) => notice.id !== id);
  }

  /** Closes a notice and runs the action of its button. */
  runAction(id: number): void {
    const notice = this.#store.getState().notices.find((each) => each.id === id);
    this.remove(id);
    if (notice !== undefined) this.#details.get(notice)?.action?.run();
  }

  #keepOnly(isKept: (notice: Notice) => boolean): void {
    this.#store.setState(({ notices }) => ({ notices: notices.filter(isKept) }));
  }
}
