/**
 * The service worker: a third composition root, beside the page's and the network worker's. It keeps the whole site in the browser, and
 * never takes an open page over to another version by itself. On a machine's own addresses there is none, since it would hide the next
 * project that is served there: this one takes the place of what an earlier version has left, and goes.
 */
import { isLocalName } from './base/localName.ts';
import { type Site, SiteCopy, TAKE_OVER } from './session/offline/siteCopy.ts';

declare const self: ServiceWorkerGlobalScope;
/** The build writes it in. */
declare const SITE: Site;

const copy = new SiteCopy(SITE, self.registration.scope, caches);

const goes = isLocalName(self.location.hostname);

self.addEventListener('install', (event) => event.waitUntil(goes ? self.skipWaiting() : copy.fill()));
// The page of a first visit has its parts from here as well. One that goes still answers pages that are open.
self.addEventListener('activate', (event) => event.waitUntil(goes ? self.registration.unregister() : self.clients.claim()));
self.addEventListener('message', (event) => {
  if (event.data === TAKE_OVER) event.waitUntil(self.skipWaiting());
});
self.addEventListener('fetch', (event) => {
  const { request } = event;
  const path = request.method === 'GET' ? copy.pathOf(request.url) : null;
  if (path === null) return;
  event.respondWith(copy.find(path).then((kept) => kept ?? fetch(request)));
  if (path === '') event.waitUntil(copy.forgetOthers(areNeeded));
});

/** An open page may be of an older version, and a newer one be on its way. */
async function areNeeded(): Promise<boolean> {
  const open = await self.clients.matchAll({ type: 'window', includeUncontrolled: true });
  return open.length > 0 || self.registration.installing !== null || self.registration.waiting !== null;
}
