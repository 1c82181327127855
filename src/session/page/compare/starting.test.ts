/** Tests what the user can do while the second cluster of a comparison is still starting. */
import { beforeEach, expect, it } from 'vitest';
import type { PageController } from '../../contract/page.ts';
import { threeNodeSetup } from '../../engine/page.testkit.ts';
import { FakeBrowser, waitForEngines } from '../fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../playgroundPage.ts';
import { captureViewSettings } from '../savedView.ts';

let browser: FakeBrowser;
let page: PageController;
/** Called when the page starts an engine. */
let onEngineStart: () => void;

beforeEach(async () => {
  browser = new FakeBrowser();
  onEngineStart = () => undefined;
  const engine = () => {
    const channel = browser.engine();
    onEngineStart();
    return channel;
  };
  page = createPlaygroundPage({ engine, frames: browser.frames, beats: browser.beats });
  await page.newRun(threeNodeSetup);
});

/** Resolves when the next engine has started. That engine answers no call. */
function stallNextEngine(): Promise<void> {
  return new Promise((started) => {
    onEngineStart = () => {
      for (const engine of browser.others) engine.busy = true;
      onEngineStart = () => undefined;
      started();
    };
  });
}

const runningSecondEngines = () => browser.others.filter(({ closed }) => !closed).length;
const phases = [
  { phase: 'its code loads', reach: () => Promise.resolve() },
  { phase: 'its engine starts', reach: stallNextEngine },
];

it.each(phases)('a comparison that is closed while $phase doesn’t open, and reports no error', async ({ reach }) => {
  const opened = page.compare({});
  await reach();
  page.endComparison();
  expect(await opened).toBe(false);
  expect(page.store.getState()).toMatchObject({ second: null, notices: [], pending: 0 });
  expect(runningSecondEngines()).toBe(0);
});

it.each(phases)('a comparison that is replaced while $phase leaves only the newer one', async ({ reach }) => {
  const older = page.compare({});
  await reach();
  const change = { options: { preVote: true } };
  expect(await Promise.all([older, page.compare(change)])).toEqual([false, true]);
  expect(page.store.getState().second?.store.getState().derived?.change).toEqual(change);
  expect(page.store.getState().notices).toEqual([]);
  expect(runningSecondEngines()).toBe(1);
});

it('a run that is opened while a comparison starts has no second cluster and no error', async () => {
  const opened = page.compare({});
  await stallNextEngine();
  await page.newRun({ ...threeNodeSetup, seed: 2 });
  expect(await opened).toBe(false);
  expect(page.store.getState()).toMatchObject({ second: null, compared: null, notices: [] });
});

it('a comparison belongs to the saved view while it starts, and is dropped with an error if its engine dies', async () => {
  const opened = page.compare({});
  expect(captureViewSettings(page).compared).toEqual({});
  await stallNextEngine();
  await waitForEngines();
  browser.others[0]?.die('out of memory');
  expect(await opened).toBe(false);
  expect(page.store.getState()).toMatchObject({ compared: null, notices: [{ message: { kind: 'twinNotStarted' } }] });
});
