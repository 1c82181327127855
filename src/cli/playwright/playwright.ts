/**
 * The Playwright fixture for scenario tests of Raft, imported from 'raft-playground/playwright' (see docs/implement/playwright.md). It
 * serves the page itself. A failed test reports a screenshot, and a command that opens its run at the moment of failure.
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
  /** A cluster on the test's own page. */
  readonly cluster: RaftCluster;
  /** A cluster on a page that is loaded once and shared by many tests. */
  readonly sharedCluster: RaftCluster;
}

export interface PlaygroundOptions {
  /** The URL of a running playground, or null to let the fixture serve one. */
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
      // Nobody watches this page, so animations would only cost time.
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

/** If the test failed, adds a screenshot and the command that opens its run to the report. */
async function reportRun(cluster: RaftCluster, testInfo: TestInfo): Promise<void> {
  if (testInfo.status === testInfo.expectedStatus || !cluster.isOpen) return;
  // A separate error is shown in full by every reporter. The link is in double quotes, because a CI report may be read on any system and
  // only these work in sh, PowerShell and cmd alike. A link contains no character that those shells would expand.
  testInfo.errors.push({ message: `This run at this moment:\n\n  npx raft-playground "${await cluster.link()}"\n` });
  await testInfo.attach('the page at this moment', { body: await cluster.page.screenshot(), contentType: 'image/png' });
}

export const expect = plainExpect.extend({
  /**
   * Passes if the run has been played and violates no Raft property, including linearizability. With `.not`, passes if one is violated.
   * If neither is known, as in a scenario with unplayed steps, both forms fail.
   */
  async toHoldEveryProperty(cluster: RaftCluster) {
    if (!('checkProperties' in Object(cluster))) throw new Error('toHoldEveryProperty() needs the fixture itself: expect(cluster).');
    const { verdict, reasons } = await cluster.checkProperties();
    const message = verdict === 'holds' ? 'Every property holds, and one was expected not to.' : reasons.join('\n');
    // Playwright fails a matcher whose `pass` equals `isNot`.
    return { pass: verdict === 'unknown' ? this.isNot : verdict === 'holds', message: () => message };
  },
});
