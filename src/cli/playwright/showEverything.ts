import type { BrowserContext, Page } from '@playwright/test';

/** A new browser gets the calm page. This one has chosen *Show everything* on every site that it opens, until it chooses otherwise. */
export async function showEverything(browser: BrowserContext | Page): Promise<void> {
  await browser.addInitScript(() => {
    // A page inside another one remembers nothing.
    if (window !== window.top) return;
    try {
      const key = 'raft-playground.room';
      if (localStorage.getItem(key) === null) localStorage.setItem(key, '{"everything":true}');
    } catch {
      // A blank page has no storage.
    }
  });
}
