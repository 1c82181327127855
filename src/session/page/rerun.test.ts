import { describe, expect, it } from 'vitest';
import { bugZoo } from '../../bugs/zoo.ts';
import { libraryScenarios } from '../../scenarios/library.ts';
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

describe('a manual run whose steps have times', () => {
  /** S1 steps down only if the last step keeps its time, which is more than an election timeout after S1 last heard from a follower. */
  const document = JSON.stringify({
    version: 1,
    network: { mode: 'manual' },
    cluster: { nodes: ['S1', 'S2', 'S3'], options: { checkQuorum: true }, bugs: ['clears-its-vote'] },
    steps: [
      { campaign: 'S1' },
      { deliver: { from: 'S1', to: 'S2' } },
      { deliver: { from: 'S2', to: 'S1' } },
      { timer: 'S1', which: 'clock', at: 400 },
    ],
  });

  it.each(['rerun', 'comparison'])('keeps them in a %s', async (kind) => {
    const page = createPlaygroundPage(new FakeBrowser());
    await page.openScenario(document, 'timed steps');
    expect(await (kind === 'rerun' ? page.rerun({ bugs: [] }, null) : page.compare({ bugs: [] }))).toBe(true);
    page.seekEnd();
    await waitForEngines();
    const { time, nodes } = (page.store.getState().second ?? page.first).store.getState().frame;
    expect([time, nodes[0]?.role, nodes[0]?.votedFor]).toEqual([400, 'follower', 'S1']);
  });
});

it.each(sampleForTestTier(libraryScenarios, 1))('$id: a rerun without a change is the same run', async ({ text }) => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.openScenario(text, '');
  const before = page.toSavedRun()?.branches;
  expect(await page.rerun({}, null)).toBe(true);
  expect(page.toSavedRun()?.branches).toEqual(before);
});
