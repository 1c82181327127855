/** Connects the simulation worker's long-running calls to the page's progress indicator and its Cancel button. */
import type { StoreApi } from 'zustand/vanilla';
import type { PageState } from '../../contract/pageState.ts';
import type { SlowEngineCall } from './engineClient.ts';

/** Publishes the progress of a long call to the simulation worker in the page's store, and lets the user cancel the call. */
export class SlowEngineCallTracker {
  readonly #store: StoreApi<PageState>;
  #call: SlowEngineCall | null = null;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Stores the latest progress of a long call, or clears it for null. */
  readonly onLongCall = (call: SlowEngineCall | null): void => {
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
