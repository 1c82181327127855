// Opens what the user has chosen, so that on a slow network their latest choice wins.
//
// A navigation first downloads code, and can be cancelled until that has arrived. Then it opens a run or a page, which can't be
// interrupted. If the user moves to an overlay page in that second phase, the run opens behind that page, paused. A later
// choice doesn't wait for that phase, because it must also work when the engine has stopped responding. It does wait for
// Back, Forward or a typed address, because until then its run would get no history entry.

import { createStore } from 'zustand/vanilla';
import type { PageController } from '../../session/contract/page.ts';
import { runAsPendingOperation } from '../../session/page/busy.ts';
import { isOverlayPageShown, screenStore, showOverlayPage } from './mode.ts';
import { uiStore } from './uiStore.ts';

interface Navigation {
  readonly phase: 'download' | 'open';
}

interface NavigationState {
  /** The navigation that the user is waiting for, if any. */
  readonly current: Navigation | null;
  /** Resolves once the page has followed the moves in the browser's history so far. */
  readonly historyHandled: Promise<void>;
}

export const navigationStore = createStore<NavigationState>(() => ({ current: null, historyHandled: Promise.resolve() }));

/** The number of navigations in the phase `open`, including cancelled ones. */
let opening = 0;

/** Stops waiting for the current navigation, because the user has chosen something else. */
export function cancelNavigation(): void {
  navigationStore.setState({ current: null });
}

/** Calls `open` with the result of `download`, unless the user has chosen something else by then. In that case it resolves to false. */
export function navigateAfter<T, R>(
  page: PageController,
  download: Promise<T>,
  open: (loaded: T, isCurrent: () => boolean) => R | Promise<R>,
): Promise<R | false> {
  // An error about an earlier link or file would seem to be about this one. An error with a button still needs an answer.
  for (const { id, tone, action } of page.store.getState().notices) if (tone === 'bad' && action === null) page.dismissNotice(id);
  return track(page, { phase: 'download' }, async (isCurrent) => {
    await Promise.allSettled([download, waitForHistory(page)]);
    return isCurrent() && navigateNow(page, async (isStillCurrent) => open(await download, isStillCurrent));
  });
}

/** Waits for Back, Forward or a typed address, but only while the engine responds: opening another run is a way to replace it. */
function waitForHistory({ store }: PageController): Promise<void> {
  return new Promise((resolve) => {
    if (store.getState().trouble !== null) return resolve();
    const unsubscribe = store.subscribe(({ trouble }) => trouble !== null && resolve());
    void navigationStore.getState().historyHandled.then(resolve).finally(unsubscribe);
  });
}

/** Like `navigateAfter`, for a choice that needs no download. */
export function navigate<R>(page: PageController, open: (isCurrent: () => boolean) => Promise<R>): Promise<R | false> {
  return navigateAfter(page, Promise.resolve(), (_, isCurrent) => open(isCurrent));
}

/** Calls `open` at once, in place of any navigation that is in progress. `isCurrent` is false after the user has chosen something else. */
export function navigateNow<R>(page: PageController, open: (isCurrent: () => boolean) => Promise<R>): Promise<R> {
  return track(page, { phase: 'open' }, async (isCurrent) => {
    opening += 1;
    try {
      return await open(isCurrent);
    } finally {
      opening -= 1;
      if (!isCurrent() && isOverlayPageShown()) page.pause();
    }
  });
}

/** Closes the overlay page to show a run that has just opened, unless the user has chosen something else since asking for that run. */
export function revealOpenedRun(): void {
  if (opening === 0 || navigationStore.getState().current?.phase === 'open') showOverlayPage(null);
}

/** Makes `navigation` the current one until `work` has finished or the user goes elsewhere. */
async function track<R>(page: PageController, navigation: Navigation, work: (isCurrent: () => boolean) => Promise<R>): Promise<R> {
  const isCurrent = (): boolean => navigationStore.getState().current === navigation;
  navigationStore.setState({ current: navigation });
  // An earlier navigation may be waiting for consent to run code, and this one for the earlier one.
  page.store.getState().codeAwaitingConsent?.drop();
  const unsubscribe = screenStore.subscribe(() => {
    // Opening a run closes the overlay page, which is no choice of the user's.
    if (isCurrent() && (navigation.phase === 'download' || isOverlayPageShown())) cancelNavigation();
  });
  const unsubscribeFromDialogs = uiStore.subscribe(({ dialog }, before) => {
    if (isCurrent() && navigation.phase === 'download' && dialog !== null && dialog !== before.dialog) cancelNavigation();
  });
  try {
    return await runAsPendingOperation(page.store, () => work(isCurrent));
  } finally {
    unsubscribe();
    unsubscribeFromDialogs();
    if (isCurrent()) cancelNavigation();
  }
}
