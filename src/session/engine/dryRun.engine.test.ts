/** Tests that the engine's dry runs predict what happens at the cursor, and that they leave the run unchanged. */
import { beforeEach, expect, it } from 'vitest';
import type { HypotheticalInput } from '../../simulation/hypothetical.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { TestPage } from './page.testkit.ts';

let page: TestPage;
const everything = (): HypotheticalInput[] => [
  ...page.state.frame.inFlight.map((envelope): HypotheticalInput => ({ kind: 'message', envelope, from: 'network' })),
  ...page.state.frame.nodes.flatMap(({ id: node }) =>
    (['crash', 'restart', 'campaign', 'heartbeat'] as const).map((type): HypotheticalInput => ({
      kind: 'command',
      command: { type, node },
    })),
  ),
];
const ask = () => page.dryRun(everything(), page.state.frame.time);

beforeEach(async () => {
  page = new TestPage();
  await page.open();
});

it('dry runs don’t change the run, whether at its end or in the past', async () => {
  const quiet = new TestPage();
  await quiet.open();
  for (let time = 100; time <= 1500; time += 100) {
    await page.play(time);
    ask();
    await quiet.play(time);
  }
  page.applyUpdate(await page.engine.seekTime(700));
  ask();
  await page.play(3000);
  await quiet.play(3000);
  expect(page.verify()).toEqual(quiet.verify());
  expect(page.state.frame.nodes).toEqual(quiet.state.frame.nodes);
});

it('a dry run predicts the event for the next message to arrive', async () => {
  await page.play(1000);
  let deliveries = 0;
  for (let next = 0; next < 20; next += 1) {
    const before = page.state.frame;
    const [soonest] = [...before.inFlight].sort((a, b) => (a.deliverAt ?? Infinity) - (b.deliverAt ?? Infinity));
    const at = before.nextEventAt ?? 0;
    const told = soonest === undefined ? null : page.dryRun([{ kind: 'message', envelope: soonest, from: 'network' }], at)[0];
    page.applyUpdate(await page.engine.step(null));
    const happened = page.state.events[page.state.frame.eventCount - (page.state.events[0]?.id ?? 1)];
    if (happened?.kind !== 'deliver') continue;
    expect(told?.event).toEqual(happened);
    deliveries += 1;
  }
  expect(deliveries).toBeGreaterThan(10);
});

it('a dry run returns null for an impossible command', async () => {
  await page.play(500);
  const foreseen = page.dryRun(
    [
      { kind: 'command', command: { type: 'restart', node: 'S1' } },
      { kind: 'command', command: { type: 'crash', node: 'S9' } },
    ],
    500,
  );
  expect(foreseen).toEqual([null, null]);
});

it('a dry run after seeking back uses the state at the cursor', async () => {
  await page.play(2000);
  const leader = page.leader.id;
  page.applyUpdate(await page.engine.seekEvent(0));
  const [told] = page.dryRun([{ kind: 'command', command: { type: 'campaign', node: leader } }], 0);
  expect(told?.after).toMatchObject({ role: 'candidate', term: 1 });
});

it('the result of a dry run stays small with a log of 10,000 entries', async () => {
  const log = Array.from({ length: 10_000 }, (_, i) => ({ index: i + 1, term: 1, command: null }));
  const cluster = emptyClusterSetup(5);
  await page.open({
    seed: 1,
    cluster: { ...cluster, nodes: cluster.nodes.map((node) => ({ ...node, log, term: 1 })) },
    network: defaultNetworkSettings,
    disk: defaultDiskSettings,
  });
  const [told] = page.dryRun([{ kind: 'command', command: { type: 'campaign', node: 'S1' } }], 0);
  expect(JSON.stringify(told).length).toBeLessThan(4000);
});
