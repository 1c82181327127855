// Switches a Playwright browser to the page's layout with all panels.

import type { BrowserContext, Page } from '@playwright/test';

/**
 * Preselects *Show everything* on every site that the browser opens, instead of the default, simplified layout. A stored choice
 * is left as it is.
 */
export async function showEverything(browser: BrowserContext | Page): Promise<void> {
  await browser.addInitScript(() => {
    // An embedded page doesn't store settings.
    if (window !== window.top) return;
    try {
      const key = 'raft-playground.room';
      if (localStorage.getItem(key) === null) localStorage.setItem(key, '{"everything":true}');
    } catch {
      // A blank page has no storage.
    }
  });
}
