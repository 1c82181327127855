/** Playwright's `test`, in a browser that shows everything. With `test.use({ newcomer: true })` it has never been here. */
import { test as plainTest } from 'playwright/test';
import { showEverything } from '../../src/cli/playwright/showEverything.ts';

export { expect, type FrameLocator, type Locator, type Page, type Worker } from 'playwright/test';
export { showEverything };

export const test = plainTest.extend<{ newcomer: boolean }>({
  newcomer: [false, { option: true }],
  context: async ({ context, newcomer }, use) => {
    if (!newcomer) await showEverything(context);
    await use(context);
  },
});
