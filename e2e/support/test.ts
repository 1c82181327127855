/** Playwright's `test`, on the page that a new visitor gets. */
import { test as plainTest } from 'playwright/test';
import { showEverything } from '../../src/cli/playwright/showEverything.ts';

export { expect, type FrameLocator, type Locator, type Page, type Worker } from 'playwright/test';
export { showEverything };

interface PageOptions {
  /** The visitor has chosen *Show everything*. */
  readonly everything: boolean;
  /** The test needs a browser context that no other test has used. */
  readonly fresh: boolean;
}

export const test = plainTest.extend<PageOptions>({
  everything: [false, { option: true }],
  fresh: [false, { option: true }],
  context: async ({ context, everything }, use) => {
    if (everything) await showEverything(context);
    await use(context);
  },
});
