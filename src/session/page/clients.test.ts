import { expect, it } from 'vitest';
import { defaultAutoClientSettings } from '../../trace/client.ts';
import { emptyClusterSetup, defaultDiskSettings, defaultNetworkSettings } from '../../trace/run.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';

async function opened() {
  const bench = new FakeBrowser();
  const page = createPlaygroundPage(bench);
  await page.newRun({ seed: 3, cluster: emptyClusterSetup(3), network: defaultNetworkSettings, disk: defaultDiskSettings });
  void page.first.command({ type: 'startClient', client: 'c1', settings: defaultAutoClientSettings });
  await waitForEngines();
  page.setSpeed(100);
  page.play();
  for (let i = 0; i < 8; i += 1) await bench.frame(50);
  page.pause();
  await waitForEngines();
  return page;
}

it('the frame has the clients and their operations as of the cursor', async () => {
  const page = await opened();
  const { frame } = page.first.store.getState();
  expect(frame.clients.map(({ id }) => id)).toEqual(['c1']);
  expect(Object.keys(frame.clients[0] ?? {})).not.toContain('prng');
  const { list } = frame.operations;
  const done = list.filter(({ outcome }) => outcome === 'ok');
  expect(done.length).toBeGreaterThan(3);

  const third = done[2]?.endedAt ?? 0;
  page.seekTime(third - 0.001);
  await waitForEngines();
  const past = page.first.store.getState().frame;
  expect(past.operations.list.map(({ number, outcome }) => [number, outcome])).toEqual([
    [1, 'ok'],
    [2, 'ok'],
    [3, 'open'],
  ]);

  page.seekEnd();
  await waitForEngines();
  expect(page.first.store.getState().frame.operations).toEqual(frame.operations);
});

it('a new run has none of the previous run’s clients or operations', async () => {
  const page = await opened();
  await page.newRun({ seed: 4, cluster: emptyClusterSetup(3), network: defaultNetworkSettings, disk: defaultDiskSettings });
  const { clients, operations } = page.first.store.getState().frame;
  expect([clients, operations.list]).toEqual([[], []]);
});
