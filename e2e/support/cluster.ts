/**
 * Provides `test` with the package's public `cluster` fixture, pointed at the site that all browser tests use. These tests share
 * one page, and each ends by asserting that every Raft property holds.
 */
import { expect, type RaftCluster } from '../../src/cli/playwright/playwright.ts';
import { test as pageTest } from './test.ts';

export { expect };

export const test = pageTest.extend<{ cluster: RaftCluster }>({
  cluster: async ({ sharedCluster }, use) => {
    await use(sharedCluster);
    await expect(sharedCluster).toHoldEveryProperty();
  },
});
