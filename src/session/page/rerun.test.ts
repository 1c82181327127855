import { expect, it } from 'vitest';
import { bugZoo } from '../../bugs/zoo.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { createPlaygroundPage } from './playgroundPage.ts';
import { threeNodeSetup } from '../engine/page.testkit.ts';
import { FakeBrowser, waitForEngines } from './fakeBrowser.testkit.ts';

async function violatedAtEnd(page: ReturnType<typeof createPlaygroundPage>): Promise<string[]> {
  page.seekEnd();
  await waitForEngines();
  return page.first.store
    .getState()
    .frame.invariants.filter(({ violation }) => violation !== null)
    .map(({ property }) => property);
}

it.each(
  sampleForTestTier(
    bugZoo.filter(({ breaks }) => breaks !== 'Liveness'),
    2,
  ),
)('$name: violates its property, and a rerun without the bug violates none', async ({ name, breaks }) => {
  const page = createPlaygroundPage(new FakeBrowser());
  const scenario = knownBugScenarios.find(({ id }) => id === name);
  expect(await page.openScenario(scenario?.text ?? '', name)).toBe(true);
  expect(await violatedAtEnd(page)).toContain(breaks);

  const { seed } = page.first.store.getState().setup;
  expect(await page.rerun({ bugs: [] }, 'clean')).toBe(true);
  const { setup, title, frame } = page.first.store.getState();
  expect([setup.cluster.bugs, setup.seed, title, frame.eventCount]).toEqual([[], seed, 'clean', 0]);
  expect(await violatedAtEnd(page)).toEqual([]);

  expect(await page.rerun({ bugs: [name] }, null)).toBe(true);
  expect(await violatedAtEnd(page)).toContain(breaks);
});

it('a rerun ends at the same event as the original, even if more events were due at that time', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.newRun({ ...threeNodeSetup, seed: 103, network: { ...threeNodeSetup.network, latencyMs: [10, 10] } });
  for (let i = 0; i < 12; i += 1) {
    page.stepForward();
    await waitForEngines();
  }
  const { time, nextEventAt } = page.first.store.getState().frame;
  expect(nextEventAt).toBe(time);
  expect(await page.rerun({}, 'again')).toBe(true);
  page.seekEnd();
  await waitForEngines();
  expect(page.first.store.getState().frame).toMatchObject({ time, eventCount: 12, endEvents: 12 });
});
