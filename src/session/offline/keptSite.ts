/**
 * The page's side of offline support. Registers the service worker, and tracks whether the site is cached and whether a newer
 * version is waiting.
 */
import { createStore } from 'zustand/vanilla';
import { cachesOf, TAKE_OVER } from './siteCopy.ts';

const SCRIPT = 'serviceWorker.js';

export interface KeptSite {
  /** True if the whole site is cached, so that the page works without a connection. */
  readonly whole: boolean;
  /** True if a newer version than the open page is available. `reloadWithNewVersion` switches to it. */
  readonly newer: boolean;
}

export const keptSite = createStore<KeptSite>(() => ({ whole: false, newer: false }));

/** Registers the service worker that caches the site, and checks for a newer version whenever the tab becomes visible. */
export async function keepSite(): Promise<void> {
  const { serviceWorker } = navigator;
  /** The service worker of the open page's version. Null on a first visit. */
  let own = serviceWorker.controller;
  const registration = await serviceWorker.register(SCRIPT);
  const look = (): void => {
    const { controller } = serviceWorker;
    own ??= controller;
    keptSite.setState({ whole: controller !== null, newer: own !== null && (registration.waiting !== null || controller !== own) });
  };
  const follow = (): void => {
    const { installing } = registration;
    if (installing !== null) installing.onstatechange = look;
  };
  registration.onupdatefound = follow;
  serviceWorker.addEventListener('controllerchange', look);
  document.addEventListener('visibilitychange', () => {
    if (document.visibilityState === 'visible') registration.update().catch(() => undefined);
  });
  follow();
  look();
}

/**
 * Unregisters the site's service worker and deletes its caches. Used at addresses where nothing should be cached but an earlier
 * version may have left a copy.
 */
export async function forgetSite(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.active?.scriptURL === new URL(SCRIPT, document.baseURI).href) await registration.unregister();
  const own = cachesOf(new URL('./', document.baseURI).href);
  for (const name of await caches.keys()) if (name.startsWith(own)) await caches.delete(name);
}

/**
 * Activates the waiting service worker and reloads the page in the newer version. Other tabs keep their version until they are
 * reloaded.
 */
export async function takeNewer(): Promise<void> {
  const { serviceWorker } = navigator;
  const waiting = (await serviceWorker.getRegistration())?.waiting ?? null;
  if (waiting !== null) {
    const taken = new Promise((resolve) => serviceWorker.addEventListener('controllerchange', resolve, { once: true }));
    waiting.postMessage(TAKE_OVER);
    await taken;
  }
  location.reload();
}
