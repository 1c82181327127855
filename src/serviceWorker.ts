/**
 * Entry point of the service worker, which caches the whole site for offline use. It never switches an open page to a new version
 * unless the page asks for that.
 *
 * On local addresses such as localhost, a service worker would hide the next project that is served there. In that case this
 * worker only replaces the one that an earlier version installed, and then unregisters itself.
 */
import { isLoopbackHost } from './base/loopback.ts';
import { type SiteManifest, REFILL_CACHE_MESSAGE, SiteCache, SKIP_WAITING_MESSAGE } from './session/offline/siteCache.ts';

declare const self: ServiceWorkerGlobalScope;
/** The site's version and file list, injected by the build. */
declare const SITE: SiteManifest;

const siteCache = new SiteCache(SITE, self.registration.scope, caches);

const shouldUnregister = isLoopbackHost(self.location.hostname);

self.addEventListener('install', (event) => event.waitUntil(shouldUnregister ? self.skipWaiting() : siteCache.precache()));
// Claim open pages, so that a first visit also loads its remaining files from the cache. A worker that unregisters still serves
// the pages that are already open.
self.addEventListener('activate', (event) => event.waitUntil(shouldUnregister ? self.registration.unregister() : self.clients.claim()));
self.addEventListener('message', (event) => {
  if (event.data === SKIP_WAITING_MESSAGE) event.waitUntil(self.skipWaiting());
  if (event.data === REFILL_CACHE_MESSAGE) event.waitUntil(refillCache(event));
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = request.method === 'GET' ? siteCache.pathOf(request.url) : null;
  if (path === null) return;
  event.respondWith(siteCache.find(path).then((cached) => cached ?? fetch(request)));
  if (path === '') event.waitUntil(siteCache.deleteOtherVersions(areOtherVersionsNeeded));
});

async function refillCache({ source }: ExtendableMessageEvent): Promise<void> {
  const isComplete = await siteCache.precache().then(
    () => true,
    () => false,
  );
  source?.postMessage(isComplete);
}

/**
 * Returns whether the caches of other versions must stay: an open page may belong to an older version, or a newer version may be
 * installing or waiting.
 */
async function areOtherVersionsNeeded(): Promise<boolean> {
  const open = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return open.length > 0 || self.registration.installing !== null || self.registration.waiting !== null;
}
