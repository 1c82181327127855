/** Short messages to the user, and what their buttons do. */
import type { StoreApi } from 'zustand/vanilla';
import type { Notice, NoticeAction, PageState } from '../contract/pageState.ts';

/** More than this many at once and the oldest goes. */
const LIMIT = 5;

export class Notices {
  readonly #store: StoreApi<PageState>;
  readonly #actions = new Map<number, () => void>();
  #lastId = 0;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Shows a notice; the same is not shown twice at once. */
  add(tone: Notice['tone'], told: Notice['told'], action: NoticeAction | null): void {
    this.#lastId += 1;
    const id = this.#lastId;
    if (action !== null) this.#actions.set(id, action.run);
    const notice: Notice = { id, tone, told, action: action?.label ?? null };
    const same = JSON.stringify(told);
    this.#store.setState(({ notices }) => ({
      notices: [...notices.filter((other) => JSON.stringify(other.told) !== same), notice].slice(-LIMIT),
    }));
  }

  /** Another run is shown, and what was said of the one before is over. */
  clear(): void {
    this.#actions.clear();
    this.#store.setState({ notices: [] });
  }

  remove(id: number): void {
    this.#actions.delete(id);
    this.#store.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.id !== id) }));
  }

  /** Does what the notice's button says, and closes it. */
  act(id: number): void {
    const run = this.#actions.get(id);
    this.remove(id);
    run?.();
  }
}
