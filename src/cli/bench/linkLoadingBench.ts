// Measures how long a first visit through a link takes when the server is far away.

import { setTimeout } from 'node:timers/promises';
import type { Browser } from 'playwright';

/** The delay of every response. The bandwidth isn't limited, and any number of requests can be in flight, as with HTTP/2. */
export const RESPONSE_DELAY_MS = 100;

export interface MeasuredLink {
  readonly name: string;
  readonly hash: string;
  /** The selector of an element that appears with the link's content. */
  readonly content: string;
}

export const measuredLinks: readonly MeasuredLink[] = [
  { name: 'a story', hash: '#scenario=figure-8-overwritten', content: 'section[aria-label=Story] p' },
  { name: 'a lesson', hash: '#lesson=a-write', content: 'section[aria-label=Lesson] p' },
  { name: 'the editor', hash: '#write', content: '.cm-content' },
];

/** Returns the wall time, in ms, from the start of loading until the link's content is in the document. */
export async function timeLinkLoading(browser: Browser, url: string, { hash, content }: MeasuredLink): Promise<number> {
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 }, serviceWorkers: 'block' });
  await page.route('**', async (route) => {
    await setTimeout(RESPONSE_DELAY_MS);
    await route.continue();
  });
  await page.goto(url + hash, { waitUntil: 'commit' });
  const shownAt = await page.waitForFunction((selector) => document.querySelector(selector) !== null && performance.now(), content);
  const ms = Number(await shownAt.jsonValue());
  await page.unrouteAll({ behavior: 'ignoreErrors' });
  await page.close();
  return ms;
}
