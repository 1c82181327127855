import { expect, it } from 'vitest';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { FakeBrowser } from './fakeBrowser.testkit.ts';

it('injects faults while time plays, until it is stopped or another run is shown', async () => {
  const bench = new FakeBrowser();
  const page = createPlaygroundPage(bench);
  await page.newRun(threeNodeSetup);
  const given = () => bench.calls.filter(({ request }) => request.op === 'commands').length;
  page.setSpeed(10);
  page.setAutopilot('wild');
  expect(page.store.getState()).toMatchObject({ autopilot: 'wild', playing: true });
  for (let i = 0; i < 100; i += 1) await bench.frame(50);
  const before = given();
  expect(before).toBeGreaterThan(5);
  expect(page.store.getState().notices).toEqual([]);

  page.setAutopilot(null);
  for (let i = 0; i < 20; i += 1) await bench.frame(50);
  expect(given()).toBe(before);

  page.setAutopilot('calm');
  await page.newRun(threeNodeSetup);
  expect(page.store.getState().autopilot).toBeNull();
});

it('the autopilot refuses to start in manual mode, with a notice', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun({ ...threeNodeSetup, network: { ...threeNodeSetup.network, mode: 'manual' } });
  page.setAutopilot('wild');
  expect(page.store.getState().autopilot).toBeNull();
  expect(page.store.getState().notices.map(({ message }) => message)).toEqual([{ kind: 'autopilotNeedsTime' }]);
});
