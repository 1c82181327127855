/** Tests the package's public Playwright fixture against the promises in docs/implement/playwright.md. */
import { mergeExpects, mergeTests, test as plainTest } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import type { RaftCluster } from '../src/cli/playwright/playwright.ts';
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { expect, test } from './support/cluster.ts';
import { runGeneratedTest } from './support/generatedTest.ts';

const others = plainTest.extend<{ readonly key: string }>({ key: ({}, use) => use('colour') });
const merged = mergeTests(test, others);
const mergedExpect = mergeExpects(
  expect,
  expect.extend({
    toBeShouted: (text: unknown) => ({ pass: text === String(text).toUpperCase(), message: () => `“${String(text)}” is not shouted.` }),
  }),
);

test('a leader that is cut off commits nothing', async ({ cluster }) => {
  await cluster.open({ nodes: 5, seed: 7 });
  const old = await cluster.leader();
  await cluster.cutOff(old);
  const { leaders } = await cluster.until((now) => now.leaders.length === 2);
  expect(leaders).toContain(old);
  expect((await cluster.write('x', 'lost', { to: old, within: 300 })).status).toBe('pending');
  const answer = await cluster.write('x', 'kept');
  expect(answer.status).toBe('ok');
  const { nodes, requests } = await cluster.run(1000);
  expect(requests[0]).toMatchObject({ to: old, status: 'pending' });
  expect(nodes[old]?.state).toEqual({});
  await cluster.heal();
  await cluster.until((now) => now.nodes[old]?.state['x'] === 'kept');
});

test.describe('a run is copied to the clipboard', { tag: '@full' }, () => {
  test.beforeEach(async ({ cluster }) => {
    await cluster.open({ nodes: 3, seed: 3 });
    const old = await cluster.leader();
    await cluster.write('x', 'it’s "1"');
    await cluster.crash(old);
    await cluster.write('x', '2');
    await cluster.restart(old);
    await cluster.run(300);
  });

  const copied = async ({ page }: RaftCluster, name: string): Promise<string> => {
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: 'More', exact: true }).click();
    await page.getByRole('menuitem', { name }).click();
    await expect(page.getByRole('status', { name: 'Messages' })).toContainText('is on the clipboard.');
    return page.evaluate(() => navigator.clipboard.readText());
  };

  test('as a Playwright test that passes and reaches the same state', async ({ cluster }) => {
    const before = await cluster.now();
    const source = await copied(cluster, 'Copy as Playwright test');
    await cluster.open();
    await runGeneratedTest(source, cluster);
    expect(await cluster.now()).toEqual(before);
  });

  test('as a scenario that reaches the same state', async ({ cluster }) => {
    const before = await cluster.now();
    const scenario = await copied(cluster, 'Copy as scenario');
    await cluster.open({ scenario });
    expect(await cluster.run(before.time)).toEqual(before);
  });
});

test('invalid calls and timed-out waits reject with descriptive errors', { tag: '@full' }, async ({ cluster }) => {
  await expect(cluster.open({ scenario: '{"version":1,"cluster":{"nodes":[]}}' })).rejects.toThrow('cluster.nodes');
  await cluster.open({ nodes: 3 });
  await expect(cluster.crash('S4')).rejects.toThrow('S4');
  await cluster.crash('S1');
  await expect(cluster.crash('S1')).rejects.toThrow('S1 is down');
  await cluster.crash('S2');
  await expect(cluster.until((now) => now.leader !== null, { within: 2000 })).rejects.toThrow('within 2000 ms of virtual time');
  expect((await cluster.now()).nodes['S1']?.up).toBe(false);
});

test('an error gives its cause, and its stack trace starts in the test file', { tag: '@full' }, async ({ cluster }) => {
  await cluster.open({ nodes: 3 });
  const leader = await cluster.leader();
  await cluster.cutOff(leader);
  await cluster.write('x', '1');
  const mistake = new Error('my own');
  const calls: readonly [call: () => Promise<unknown>, says: RegExp][] = [
    [async () => await cluster.agreement({ within: 100 }), new RegExp(`^Waited for agreement[^]*100 ms[^]*${leader} is cut off`)],
    [async () => await cluster.agreement(leader, 'S9'), /^agreement: .*"S9"/],
    [async () => await cluster.cutOff('S9'), /^step\.partition.*"S9"/],
    [async () => await cluster.until((now) => now.term === 42, { within: 10 }), /^Waited for the condition .*now\.term === 42/],
    [async () => await cluster.until(() => Promise.reject(mistake)), /^my own$/],
    [async () => await cluster.step({ expect: { time: 0 } }), /^time: expected 0, got \d/],
  ];
  for (const [call, says] of calls) {
    const { message, stack = '' } = (await call().catch((error: unknown) => error)) as Error;
    expect(message).toMatch(says);
    expect(/^\s+at .*/m.exec(stack)?.[0]).toContain('driving.spec.ts');
    expect(stack).not.toMatch(/http:|page\.evaluate|raftCluster/);
  }
});

test('an exception in user code reports its line and fails toHoldEveryProperty', { tag: '@full' }, async ({ sharedCluster: cluster }) => {
  const text = WHOLE_RAFT.replace('export function onElectionTimeout(node) {', "$& throw new Error('boom');");
  const line = text.split('\n').findIndex((each) => each.includes('boom')) + 1;
  await cluster.open({ nodes: 3, code: { text } });
  await expect(cluster.leader()).rejects.toThrow(new RegExp(`S1 stopped.* line ${line} .*boom`));
  await expect(Promise.resolve(expect(cluster).toHoldEveryProperty())).rejects.toThrow('boom');
  await cluster.open({ nodes: 3, network: { mode: 'manual' }, code: { text: WHOLE_RAFT } });
  await cluster.timeout('S2');
  expect((await cluster.step({ settle: true, at: 50 })).leader).toBe('S2');
  await cluster.step({ expect: { time: 50, inFlight: [] } });
});

test('every documented test id is on the page', { tag: '@full' }, async ({ cluster }) => {
  const { page } = cluster;
  const manual = await readFile(new URL('../docs/implement/playwright.md', import.meta.url), 'utf8');
  const rows = (manual.split('| `data-testid`')[1] ?? '').split('\n').filter((line) => line.startsWith('| `'));
  const kept = rows.flatMap((row) => [...(row.split('|')[1] ?? '').matchAll(/`(.+?)`/g)].map(([, name = '']) => name));
  expect(kept.length).toBeGreaterThan(15);

  await cluster.step({ startClient: { client: 'c1', does: 'append', key: 'x' } });
  const leader = await cluster.leader();
  const [behind = '', compacted = ''] = ['S3', 'S4', 'S5'].filter((node) => node !== leader);
  await cluster.run(1000);
  await cluster.step({ compact: { node: compacted } });
  await cluster.step({ cut: { from: leader, to: behind } });
  await cluster.step({ propose: { to: leader, set: ['y', '1'] } });

  const missing = new Set(kept);
  const look = async (): Promise<void> => {
    await expect(page.locator('html')).toHaveAttribute('data-idle', 'true');
    // The numbers in the documented ids are examples, so match any number.
    for (const name of missing)
      if ((await page.getByTestId(new RegExp(`^${name.replace(/\d+/g, '\\d+')}$`)).count()) > 0) missing.delete(name);
  };
  await expect
    .poll(async () => {
      await look();
      return [...missing];
    })
    .not.toContain('cell-S1-3');
  for (const tab of ['Clients', 'Events']) {
    await page.getByRole('tab', { name: tab }).click();
    await expect(page.getByRole('tabpanel', { name: tab })).toBeVisible();
    await look();
  }
  await page
    .getByTestId(/^event-\d+$/)
    .last()
    .click();
  await expect(page.getByRole('group', { name: 'Inspector' })).toBeVisible();
  await look();
  await page.getByTestId('node-S1').click();
  await expect
    .poll(async () => {
      await look();
      return [...missing];
    })
    .toEqual([]);
});

plainTest('a new browser has the ids of the stage, but not the clock and the pill', { tag: '@full' }, async ({ page }) => {
  await page.goto(`http://127.0.0.1:${process.env['SITE_PORT'] ?? '0'}/`);
  const counts = (...ids: string[]): Promise<number[]> => Promise.all(ids.map((id) => page.getByTestId(id).count()));
  await expect.poll(() => counts('node-S1', 'link-S1-S2', 'clock', 'invariants-pill')).toEqual([1, 1, 0, 0]);
});

merged('works with fixtures and matchers of others', { tag: '@full' }, async ({ cluster, key }) => {
  expect((await cluster.write(key, 'TEAL')).status).toBe('ok');
  mergedExpect((await cluster.read(key)).result).toBeShouted();
  await mergedExpect(cluster).toHoldEveryProperty();
});
