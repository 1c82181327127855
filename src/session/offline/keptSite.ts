/** The page's end of the service worker: whether this browser has the whole site, and whether a newer version of it waits. */
import { createStore } from 'zustand/vanilla';
import { cachesOf, TAKE_OVER } from './siteCopy.ts';

const SCRIPT = 'serviceWorker.js';

export interface KeptSite {
  /** The page works without a connection. */
  readonly whole: boolean;
  /** Than that of the open page; `takeNewer` opens it. */
  readonly newer: boolean;
}

export const keptSite = createStore<KeptSite>(() => ({ whole: false, newer: false }));

/** Has the browser keep the site, and look for a newer version whenever somebody comes back to the page. */
export async function keepSite(): Promise<void> {
  const { serviceWorker } = navigator;
  /** Of the open page's version; null: this is a first visit. */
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

/** Takes away what an earlier version has left at an address where the browser is to keep nothing. */
export async function forgetSite(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (registration?.active?.scriptURL === new URL(SCRIPT, document.baseURI).href) await registration.unregister();
  const own = cachesOf(new URL('./', document.baseURI).href);
  for (const name of await caches.keys()) if (name.startsWith(own)) await caches.delete(name);
}

/** Loads the page again, in the newer version. Other tabs stay in theirs until they are loaded again. */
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
