/**
 * `import { test, expect } from 'raft-playground/playwright'`: scenario tests of Raft, docs/implement/playwright.md. The fixture
 * serves the page by itself; a test that fails leaves a picture and the command that opens its run at that moment.
 */
import { expect as plainExpect, test as plainTest, type TestInfo } from '@playwright/test';
import { join } from 'node:path';
import { packageFolder } from '../io/packageFolder.ts';
import { serveSite } from '../site/siteServer.ts';
import { RaftCluster } from './raftCluster.ts';
import { showEverything } from './showEverything.ts';

export type { Condition } from './raftCluster.ts';
export type { Answer, ClusterNow, NewCluster, PropertyCheck, RunSource } from '../../session/driving/drivingContract.ts';
export type { RaftCluster };

export interface PlaygroundFixtures {
  /** On the page of the test. */
  readonly cluster: RaftCluster;
  /** On a page that is loaded once for many tests. */
  readonly sharedCluster: RaftCluster;
}

export interface PlaygroundOptions {
  /** Where the playground is served; null: the fixture serves it itself. */
  readonly playgroundAddress: string | null;
  readonly playgroundServed: string;
  readonly playgroundShared: RaftCluster;
}

export const test = plainTest.extend<PlaygroundFixtures, PlaygroundOptions>({
  playgroundAddress: [null, { option: true, scope: 'worker' }],
  playgroundServed: [
    async ({ playgroundAddress }, use) => {
      if (playgroundAddress !== null) return use(playgroundAddress);
      const server = await serveSite(join(packageFolder(), 'dist'), { port: 0, host: '127.0.0.1' });
      await use(`http://127.0.0.1:${server.port}/`);
      server.close();
    },
    { scope: 'worker' },
  ],
  playgroundShared: [
    async ({ browser, playgroundServed }, use) => {
      // Nobody watches it: what moves on the way would only cost time.
      const page = await browser.newPage({ reducedMotion: 'reduce' });
      await showEverything(page);
      await use(new RaftCluster(page, playgroundServed));
      await page.close();
    },
    { scope: 'worker' },
  ],
  cluster: async ({ page, playgroundServed }, use, testInfo) => {
    await showEverything(page);
    const cluster = new RaftCluster(page, playgroundServed);
    await use(cluster);
    await reportRun(cluster, testInfo);
  },
  sharedCluster: async ({ playgroundShared }, use, testInfo) => {
    playgroundShared.beginAnew();
    await use(playgroundShared);
    await reportRun(playgroundShared, testInfo);
  },
});

/** Of a test that failed: how to open its run at that moment, and a picture. */
async function reportRun(cluster: RaftCluster, testInfo: TestInfo): Promise<void> {
  if (testInfo.status === testInfo.expectedStatus || !cluster.isOpen) return;
  // As an error of its own it is in every report, whole. A report from CI is read on any system, and only double quotes work in
  // sh, PowerShell and cmd alike. A link has no character that these expand inside them.
  testInfo.errors.push({ message: `This run at this moment:\n\n  npx raft-playground "${await cluster.link()}"\n` });
  await testInfo.attach('the page at this moment', { body: await cluster.page.screenshot(), contentType: 'image/png' });
}

export const expect = plainExpect.extend({
  /**
   * The run is played, and no property of Raft is violated, linearizability included. With `.not`: one is violated. Where neither is
   * known, as in a scenario with unplayed steps, both fail.
   */
  async toHoldEveryProperty(cluster: RaftCluster) {
    const { verdict, reasons } = await cluster.checkProperties();
    const message = verdict === 'holds' ? 'Every property holds, and one was expected not to.' : reasons.join('\n');
    // Playwright fails a matcher whose `pass` equals `isNot`.
    return { pass: verdict === 'unknown' ? this.isNot : verdict === 'holds', message: () => message };
  },
});
