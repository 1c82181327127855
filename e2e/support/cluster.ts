/** Tests of what a cluster does, as anybody writes them, on the site that is served for all browser tests. They share one page. */
import { expect, type RaftCluster } from '../../src/cli/playwright/playwright.ts';
import { test as pageTest } from './test.ts';

export { expect };

export const test = pageTest.extend<{ cluster: RaftCluster }>({
  cluster: async ({ sharedCluster }, use) => {
    await use(sharedCluster);
    await expect(sharedCluster).toHoldEveryProperty();
  },
});
