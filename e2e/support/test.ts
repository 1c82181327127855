/**
 * Extends Playwright's `test` for this project. By default a test gets the page as a new visitor sees it, in a browser context
 * that is reset and reused.
 */
import type { BrowserContext, BrowserContextOptions } from 'playwright/test';
import { test as packageTest } from '../../src/cli/playwright/playwright.ts';
import { showEverything } from '../../src/cli/playwright/showEverything.ts';
import { slowDownWorkers } from './slowWorkers.ts';
import { keepTapsSeparate } from './taps.ts';
import { WarmContext } from './warmContext.ts';

export { expect, type FrameLocator, type Locator, type Page, type Worker } from 'playwright/test';
export { showEverything };

interface PageOptions {
  /** Whether to start with *Show everything* switched on. */
  readonly everything: boolean;
  /** The test needs a browser context that no other test has used: an empty cache and a new process. */
  readonly fresh: boolean;
}

interface WorkerFixtures {
  /** Idle browser contexts that can be reused, keyed by their options. */
  readonly warmContexts: Map<string, WarmContext>;
}

/** A fixture of Playwright that its types leave out: all options that `browser.newContext()` applies in this test. */
interface CombinedOptions {
  readonly _combinedContextOptions: BrowserContextOptions;
}

// Playwright starts another worker and browser for every set of worker fixtures. By extending the package's `test`, journeys have the
// same set as the tests that use `cluster.ts`.
const baseTest = packageTest.extend<CombinedOptions>({});

export const test = baseTest.extend<PageOptions, WorkerFixtures>({
  playgroundAddress: [`http://127.0.0.1:${process.env['SITE_PORT'] ?? '0'}/`, { scope: 'worker' }],
  browser: async ({ browser }, use) => {
    const delayMs = Number(process.env['SLOW_WORKERS'] ?? 0);
    if (delayMs > 0) slowDownWorkers(browser, delayMs);
    await use(browser);
  },
  everything: [false, { option: true }],
  fresh: [false, { option: true }],
  warmContexts: [({}, use) => use(new Map()), { scope: 'worker' }],
  context: async ({ browser, browserName, warmContexts, _combinedContextOptions: options, everything, fresh }, use, testInfo) => {
    const newContext = async (): Promise<BrowserContext> => {
      const context = await browser.newContext();
      if (everything) await showEverything(context);
      if (options.hasTouch === true) await keepTapsSeparate(context);
      return context;
    };
    // A reset empties only the storage of the usual site, and removes no service worker.
    const isUsual = options.baseURL === testInfo.project.use.baseURL && options.serviceWorkers === 'block';
    if (fresh || browserName !== 'chromium' || !isUsual) {
      const context = await newContext();
      await use(context);
      // Playwright takes a screenshot of every tab that is open when a context closes, in case the test fails later.
      if (testInfo.status === 'passed') await Promise.all(context.pages().map((page) => page.close()));
      await context.close();
      return;
    }
    const key = JSON.stringify({ ...options, everything });
    const warm = warmContexts.get(key) ?? (await WarmContext.of(await newContext()));
    warmContexts.delete(key);
    await use(warm.context);
    if (testInfo.status === 'passed' && (await warm.reset())) warmContexts.set(key, warm);
    else await warm.context.close();
  },
  page: async ({ context }, use) => use(context.pages()[0] ?? (await context.newPage())),
});
