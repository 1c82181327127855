/**
 * Waits that use a MutationObserver, so they end as soon as the page changes. Playwright's `expect` only polls, after 100, 250,
 * 500 and then every 1,000 ms.
 */
import { expect, type Locator, type Page } from 'playwright/test';

/** After this long the observer gives up, and `expect` takes over. It is no limit for the test. */
const OBSERVE_MS = 10_000;

/** Waits until the page has an element that matches a CSS selector. */
export async function waitForSelector(page: Page, selector: string): Promise<void> {
  // A navigation ends the observer with an error. `expect` then looks at the new document, and reports a failure well.
  const matches = await page.evaluate(observePage, { selector, limit: OBSERVE_MS }).catch(() => false);
  if (!matches) await expect(page.locator(selector).first()).toBeAttached();
}

/** Waits until an element is visible and matches a CSS selector. */
export async function waitUntilElementMatches(element: Locator, selector: string): Promise<void> {
  await element.evaluate(observeElement, selector, { timeout: OBSERVE_MS }).catch(() => undefined);
  await expect(element.and(element.page().locator(selector))).toBeVisible();
}

/** Runs in the page. */
function observePage({ selector, limit }: { selector: string; limit: number }): boolean | Promise<boolean> {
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

/** Runs in the page. It also ends when the element is replaced by another. */
async function observeElement(element: Element, selector: string): Promise<void> {
  while (element.isConnected && !element.matches(selector)) {
    await new Promise<void>((changed) => {
      new MutationObserver((_, observer) => changed(observer.disconnect())).observe(document, {
        subtree: true,
        childList: true,
        attributes: true,
      });
    });
  }
}
