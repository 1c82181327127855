/**
 * The page's side of offline support. Registers the service worker, and tracks whether the site is cached and whether a newer
 * version is waiting.
 */
import { createStore } from 'zustand/vanilla';
import { cacheNamePrefix, REFILL_CACHE_MESSAGE, SKIP_WAITING_MESSAGE } from './siteCache.ts';

const SERVICE_WORKER_SCRIPT = 'serviceWorker.js';

export interface OfflineStatus {
  /** True if the whole site is cached, so that the page works without a connection. */
  readonly worksOffline: boolean;
  /** True if a newer version than the open page is available. `reloadWithNewVersion` switches to it. */
  readonly hasUpdate: boolean;
}

export const offlineStatusStore = createStore<OfflineStatus>(() => ({ worksOffline: false, hasUpdate: false }));

/** Registers the service worker that caches the site, and checks the cache and the version whenever the tab becomes visible. */
export async function registerServiceWorker(): Promise<void> {
  const { serviceWorker } = navigator;
  /** The service worker of the open page's version. Null on a first visit. */
  let own = serviceWorker.controller;
  const registration = await serviceWorker.register(SERVICE_WORKER_SCRIPT);
  const updateStatus = (): void => {
    const { controller } = serviceWorker;
    own ??= controller;
    offlineStatusStore.setState({ hasUpdate: own !== null && (registration.waiting !== null || controller !== own) });
  };
  const watchInstallation = (): void => {
    const { installing } = registration;
    if (installing !== null) installing.onstatechange = updateStatus;
  };
  const checkCache = (): void => serviceWorker.controller?.postMessage(REFILL_CACHE_MESSAGE);
  serviceWorker.onmessage = ({ data }) => offlineStatusStore.setState({ worksOffline: data === true });
  registration.onupdatefound = watchInstallation;
  serviceWorker.addEventListener('controllerchange', updateStatus);
  serviceWorker.addEventListener('controllerchange', checkCache);
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState !== 'visible') return;
    registration.update().catch(() => undefined);
    checkCache();
  });
  watchInstallation();
  updateStatus();
  checkCache();
}

/**
 * Unregisters the site's service worker and deletes its caches. Used at addresses where nothing should be cached but an earlier
 * version may have left a copy.
 */
export async function removeOfflineSiteCache(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.active?.scriptURL === new URL(SERVICE_WORKER_SCRIPT, document.baseURI).href) await registration.unregister();
  const own = cacheNamePrefix(new URL('./', document.baseURI).href);
  for (const name of await caches.keys()) if (name.startsWith(own)) await caches.delete(name);
}

/**
 * Activates the waiting service worker and reloads the page in the newer version. Other tabs keep their version until they are
 * reloaded.
 */
export async function reloadWithNewVersion(): Promise<void> {
  const { serviceWorker } = navigator;
  const waiting = (await serviceWorker.getRegistration())?.waiting ?? null;
  if (waiting !== null) {
    const taken = new Promise((resolve) => serviceWorker.addEventListener('controllerchange', resolve, { once: true }));
    waiting.postMessage(SKIP_WAITING_MESSAGE);
    await taken;
  }
  location.reload();
}
