/**
 * Caches the site for offline use once the browser is idle, and offers a newer version when one is available. The page never
 * updates without the user's click.
 */
import { isLoopbackHost } from '../../base/loopback.ts';
import {
  removeOfflineSiteCache,
  registerServiceWorker,
  offlineStatusStore,
  reloadWithNewVersion,
} from '../../session/offline/offlineStatus.ts';
import type { PageController } from '../../session/contract/page.ts';
import { whenBrowserIdle } from '../../session/page/idle.ts';
import { dismissLatestNoticeWhen } from './outdatedNotices.ts';

/** The longest wait for the browser to become idle. */
const IDLE_TIMEOUT_MS = 2000;

export async function watchForUpdates(page: PageController): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  if (isLoopbackHost(location.hostname)) return removeOfflineSiteCache();
  // The browser updates an existing service worker in any case, and only the offer gets an open tab to the new version.
  if (savesData() && navigator.serviceWorker.controller === null) return;
  // Let the page's own pending work finish first.
  do await whenBrowserIdle(IDLE_TIMEOUT_MS);
  while (page.store.getState().pending > 0);
  await registerServiceWorker();
  let offered = false;
  const showOffer = (): void => {
    if (offered || !offlineStatusStore.getState().hasUpdate || page.store.getState().playing) return;
    offered = true;
    page.notify('info', { kind: 'newerVersion' }, { label: { kind: 'takeNewer' }, run: () => switchToNewerVersion(page) }, 'page');
    // Don't cover a playing run with the offer. The Help dialog still has it.
    dismissLatestNoticeWhen(page, page.first, () => page.store.getState().playing);
  };
  page.store.subscribe(showOffer);
  offlineStatusStore.subscribe(showOffer);
  showOffer();
}

/** Pauses the run and reloads into the newer version. The run is restored as after any reload. */
export function switchToNewerVersion(page: PageController): void {
  page.pause();
  void reloadWithNewVersion();
}

/** Returns true if the user has asked the browser to save data, in which case the whole site is too much to download. */
function savesData(): boolean {
  const { connection } = navigator as Navigator & { readonly connection?: { readonly saveData?: boolean } };
  return connection?.saveData === true;
}
