/** Waits that end as soon as the page has changed. `expect` asks again after 100, 250, 500 and then every 1,000 ms. */
import { expect, type Page } from 'playwright/test';

/** After this long the observer gives up, and `expect` takes over. It is no limit for the test. */
const OBSERVE_MS = 10_000;

/** Waits until the page has an element that matches a CSS selector. */
export async function untilMatches(page: Page, selector: string): Promise<void> {
  // A navigation ends the observer with an error. `expect` then looks at the new document, and reports a failure well.
  const matches = await page.evaluate(observe, { selector, limit: OBSERVE_MS }).catch(() => false);
  if (!matches) await expect(page.locator(selector).first()).toBeAttached();
}

/** Runs in the page. */
function observe({ selector, limit }: { selector: string; limit: number }): boolean | Promise<boolean> {
  if (document.querySelector(selector) !== null) return true;
  return new Promise((resolve) => {
    const end = (matches: boolean): void => {
      observer.disconnect();
      clearTimeout(timer);
      resolve(matches);
    };
    const timer = setTimeout(() => end(false), limit);
    const observer = new MutationObserver(() => document.querySelector(selector) !== null && end(true));
    observer.observe(document, { subtree: true, childList: true, attributes: true });
  });
}
