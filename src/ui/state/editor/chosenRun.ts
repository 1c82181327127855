/** Keeps the editor's background work from replacing a run that the user has chosen in the meantime. */
import type { StoreApi } from 'zustand/vanilla';
import type { PageController } from '../../../session/contract/page.ts';
import { navigationStore } from '../navigation.ts';
import { isPreviewOpening, waitForPreviews } from '../runPreview.ts';

/**
 * Resolves once no navigation is in progress and no run is opening. A preview that follows a verdict must wait for this, and then
 * check which run is open. Otherwise it would replace the run that the user has just chosen.
 */
export async function waitForChosenRun({ store }: PageController): Promise<void> {
  await navigationStore.getState().historyHandled;
  for (;;) {
    if (navigationStore.getState().current !== null) await nextChange(navigationStore);
    else if (isPreviewOpening('experiment')) await waitForPreviews('experiment');
    else if (store.getState().openingRuns > 0) await nextChange(store);
    else return;
  }
}

function nextChange(store: Pick<StoreApi<unknown>, 'subscribe'>): Promise<void> {
  return new Promise((resolve) => {
    const unsubscribe = store.subscribe(() => {
      unsubscribe();
      resolve();
    });
  });
}

/** The number of navigations that have started to open something. */
let navigationCount = 0;
navigationStore.subscribe(({ current }, before) => {
  if (current?.phase === 'open' && current !== before.current) navigationCount += 1;
});

/**
 * Returns a function that says whether the user has navigated to another run since this call. Check it before opening a run that took
 * a while to prepare, so that it doesn't replace their later choice. If that choice is still opening, the function waits for it.
 */
export function watchForLaterRun({ first: { store } }: PageController): () => Promise<boolean> {
  const before = { navigationCount, openedAs: store.getState().openedAs };
  const { historyHandled } = navigationStore.getState();
  let isHistoryPending = true;
  void historyHandled.then(() => (isHistoryPending = false));
  // Moves in the browser's history are handled in order. If the caller is part of one, waiting for the next would never end.
  const isQueuedBehindCaller = (): boolean => isHistoryPending && navigationStore.getState().historyHandled !== historyHandled;
  return async () => {
    // A run that opens late for an earlier navigation doesn't count, and neither does a navigation that keeps the run.
    if (navigationCount === before.navigationCount) return false;
    while (navigationStore.getState().current?.phase === 'open' && !isQueuedBehindCaller()) await nextChange(navigationStore);
    return store.getState().openedAs !== before.openedAs;
  };
}
