/** What a page opens with: what the first source has that has something, else the first run. */
import type { Page } from '../contract/page.ts';
import { firstRun } from './firstRun.ts';

/**
 * A place where somebody may have left a run to begin with, such as the page's address. Opens it and gives true; false:
 * nothing is there, or it can't be opened, and the page says why. The engine starts meanwhile. A source that has nothing
 * knows that without waiting for anything.
 */
export type Source = (page: Page) => Promise<boolean>;

/** `sources` by their rank: one that comes later is asked only when those before have nothing. */
export async function openFirst(page: Page, sources: readonly Source[]): Promise<void> {
  for (const source of sources) {
    // Whatever goes wrong there, a page has a run.
    const isOpen = await source(page).catch(() => false);
    // While a link's code waited for a click, the reader may have opened something else.
    if (isOpen || page.store.getState().phase === 'ready') return;
  }
  await page.newRun(firstRun);
}
