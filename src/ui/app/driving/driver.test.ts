import { beforeEach, expect, it, vi } from 'vitest';
import type { PlaygroundDriver } from '../../../session/driving/drivingContract.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { FakeBrowser } from '../../../session/page/fakeBrowser.testkit.ts';
import { createAutomationDriver } from './driver.ts';

let page: PageController;
let driver: PlaygroundDriver;

beforeEach(async () => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  page = createPlaygroundPage(new FakeBrowser());
  driver = createAutomationDriver(page);
  const opened = driver.open({ nodes: 3, seed: 4 });
  await page.openScenario('{"version":1,"cluster":{"nodes":["S1"]}}', 'the first run');
  await opened;
});

it('until() checks its condition after every event, but notifies subscribers only at the end', async () => {
  const heard: number[] = [];
  page.first.store.subscribe(({ frame }) => heard.push(frame.eventCount));
  const asked: number[] = [];
  const { event, leader } = await driver.until((now) => {
    asked.push(now.event);
    return now.leader !== null;
  });
  expect(leader).toMatch(/^S\d$/);
  expect(asked).toEqual(Array.from({ length: event + 1 }, (_, i) => i));
  expect(heard).toEqual([event]);
});

it('now() leaves playback running, and until() pauses it', async () => {
  page.play();
  expect((await driver.now()).event).toBe(0);
  expect(page.store.getState().playing).toBe(true);
  await driver.until(() => true);
  expect(page.store.getState().playing).toBe(false);
});

it('until() rejects if its condition throws, and the run can continue from that event', async () => {
  await expect(
    driver.until(({ event }) => {
      if (event === 3) throw new Error('my mistake');
      return false;
    }),
  ).rejects.toThrow('my mistake');
  expect((await driver.now()).event).toBe(3);
  expect((await driver.step({ runEvents: 2 })).event).toBe(5);
});
