// Tests the playback clock on screens with different refresh rates: how often it draws, and that the rate doesn't affect the run.

import { expect, it } from 'vitest';
import type { PageController } from '../contract/page.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser } from './fakeBrowser.testkit.ts';

interface Screen {
  readonly page: PageController;
  readonly bench: FakeBrowser;
  readonly watch: (realMs: number) => Promise<void>;
}

async function playing(hertz: number, speed: number): Promise<Screen> {
  const bench = new FakeBrowser();
  const page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  page.setSpeed(speed);
  page.play();
  await bench.frame();
  const watch = async (realMs: number): Promise<void> => {
    for (let i = 0; i < (realMs * hertz) / 1000; i += 1) await bench.frame(1000 / hertz);
  };
  return { page, bench, watch };
}

/** Subscribes a view with this pace, and collects the times that it receives. */
function view(page: PageController, pace: number): number[] {
  const told: number[] = [];
  page.clock.subscribe(
    (now) => told.push(now),
    () => pace,
  );
  return told;
}

it.each([
  { hertz: 60, fast: 60, slow: 30 },
  { hertz: 120, fast: 60, slow: 30 },
  { hertz: 144, fast: 48, slow: 29 },
])('draws $fast frames a second at $hertz Hz, $slow while all marks are slow, and keeps the speed', async ({ hertz, fast, slow }) => {
  for (const [pxPerVirtualMs, frames] of [
    [10, fast],
    [1, slow],
  ] as const) {
    // No timer runs out in the first 50 virtual ms.
    const { page, bench, watch } = await playing(hertz, 1 / 20);
    view(page, pxPerVirtualMs);
    await watch(1000);
    expect(Math.abs(bench.frames.timings.length - 1 - frames)).toBeLessThanOrEqual(1);
    expect(page.clock.now()).toBeGreaterThan(50 - 35 / 20);
    expect(page.clock.now()).toBeLessThanOrEqual(50.001);
  }
});

it('updates text ten times a second beside a fast mark, gives it the exact time on pause, and then draws no more', async () => {
  const { page, bench, watch } = await playing(60, 1 / 20);
  const [mark, text] = [view(page, 10), view(page, 0)];
  await watch(1030);
  expect(mark).toHaveLength(62);
  expect(text).toHaveLength(10);
  expect(text.at(-1)).toBeLessThan(page.clock.now());
  page.pause();
  await watch(50);
  expect(text.at(-1)).toBe(page.clock.now());
  const drawn = bench.frames.timings.length;
  await watch(500);
  expect(bench.frames.timings).toHaveLength(drawn);
});

it('plays the same events at every refresh rate', async () => {
  const runs = [];
  for (const hertz of [20, 60, 144]) {
    const { page, watch } = await playing(hertz, 1);
    view(page, 0);
    await watch(1000);
    runs.push(page.first.store.getState().events.filter(({ time }) => time < 900));
  }
  expect(runs[0]?.length).toBeGreaterThan(20);
  expect(runs[1]).toEqual(runs[0]);
  expect(runs[2]).toEqual(runs[0]);
});
