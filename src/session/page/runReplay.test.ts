/** Tests that a replay shows any moment of a run, and leaves the original alone. */
import { expect, it } from 'vitest';
import { assertDefined } from '../../base/assert.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { FakeBrowser } from './fakeBrowser.testkit.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { RunReplay } from './runReplay.ts';

async function replayCrash() {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun(threeNodeSetup);
  await page.playTo(400);
  await page.first.command({ type: 'crash', node: 'S1' });
  const run = assertDefined(page.toSavedRun(), 'the run');
  const { engine, line } = new FakeBrowser();
  return { page, run, line, replay: new RunReplay(run, { engine }) };
}

it('updates the views before each seek resolves, even past the end, and leaves the original run unchanged', async () => {
  const { page, run, line, replay } = await replayCrash();
  let shown = NaN;
  replay.page.clock.subscribe((now) => (shown = now));
  for (const time of [399.5, 0, 0, 900, 401]) {
    await replay.seek(time);
    expect([shown, replay.page.first.store.getState().frame.nodes[0]?.status]).toEqual([time, time < 400 ? 'up' : 'down']);
  }
  expect(page.toSavedRun()).toEqual(run);
  replay.close();
  expect(line.closed).toBe(true);
});

it('stops between two events of one instant', async () => {
  const { run, replay } = await replayCrash();
  await replay.seek(400, run.events - 1);
  expect(replay.page.first.store.getState().frame).toMatchObject({ time: 400, eventCount: run.events - 1 });
});

it('fails instead of repeating a frame when its engine has died', async () => {
  const { line, replay } = await replayCrash();
  await replay.seek(100);
  line.die('out of memory');
  await expect(replay.seek(200)).rejects.toThrow('out of memory');
});
