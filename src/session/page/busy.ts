/** Counts the operations that the page is waiting for. The page is idle when `PageState.pending` is zero. */
import type { StoreApi } from 'zustand/vanilla';
import type { PageState } from '../contract/pageState.ts';

/** Increments or decrements the page's count of pending operations. */
export function changePendingOperationCount(store: StoreApi<PageState>, change: 1 | -1): void {
  store.setState(({ pending }) => ({ pending: pending + change }));
}

/** Runs `work`, and marks the page as busy until `work` has finished. */
export async function runAsPendingOperation<T>(store: StoreApi<PageState>, work: () => Promise<T>): Promise<T> {
  changePendingOperationCount(store, 1);
  try {
    return await work();
  } finally {
    changePendingOperationCount(store, -1);
  }
}

/** Runs `work`, which opens another run, and counts it in `PageState.openingRuns` until it has finished. */
export function runAsOpeningRun<T>(store: StoreApi<PageState>, work: () => Promise<T>): Promise<T> {
  const count = (change: 1 | -1): void => store.setState(({ openingRuns }) => ({ openingRuns: openingRuns + change }));
  count(1);
  return work().finally(() => count(-1));
}
