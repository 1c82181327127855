/** Connects the engine's long-running calls to the page's progress indicator and its Cancel button. */
import type { StoreApi } from 'zustand/vanilla';
import type { PageState } from '../../contract/pageState.ts';
import type { LongCall } from './engineClient.ts';

/** Publishes the progress of a long engine call in the page's store, and lets the user cancel it. */
export class LongCallTracker {
  readonly #store: StoreApi<PageState>;
  #call: LongCall | null = null;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Stores the latest progress of a long call, or clears it for null. */
  readonly onLongCall = (call: LongCall | null): void => {
    this.#call = call;
    this.#store.setState(({ work }) => ({
      work: call === null ? null : { op: call.op, progress: call.progress, cancelling: work?.cancelling ?? false },
    }));
  };

  cancel(): void {
    this.#call?.cancel();
    this.#store.setState(({ work }) => ({ work: work === null ? null : { ...work, cancelling: true } }));
  }
}
