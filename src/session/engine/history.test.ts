import { expect, it, test } from 'vitest';
import { createChecker } from '../../checking/checker.ts';
import { startSameThreadRun, applyCommandNow, runUntilTime } from '../../hosts/inline/sameThreadHost.ts';
import { Simulation } from '../../simulation/simulation.ts';
import { defaultNetworkSettings, emptyClusterSetup } from '../../trace/run.ts';
import { RunMetricsCounter } from './runMetricsCounter.ts';
import { BranchHistory } from './history.ts';
import { compactCheckpointState, ListChunkDeduplicator } from './compactState.ts';
import { threeNodeSetup } from './page.testkit.ts';

it('in a run of 3 million events, the previous checkpoint is never more than 1/128 of the run away', () => {
  const simulation = Simulation.create(threeNodeSetup);
  const checker = createChecker(threeNodeSetup.cluster, simulation.observed);
  const history = new BranchHistory(0, 0, 0, null);
  for (let event = 0; event <= 3_000_000; event += 100) {
    if (!history.isCheckpointDue(event)) continue;
    history.addCheckpoint({
      time: event,
      eventCount: event,
      state: simulation.checkpoint(),
      checker,
      tally: new RunMetricsCounter(),
      marker: null,
    });
  }
  let furthest = 0;
  for (let event = 0; event <= 3_000_000; event += 1000) {
    furthest = Math.max(furthest, event - history.checkpointBefore(({ eventCount }) => eventCount <= event).eventCount);
  }
  expect(furthest).toBeLessThanOrEqual(3_000_000 / 128);
});

/** A cluster of three with 300 entries in every log, and writes and messages under way. */
function busy(): Simulation {
  const { simulation, host } = startSameThreadRun({
    seed: 7,
    cluster: emptyClusterSetup(3),
    network: defaultNetworkSettings,
    disk: { fsyncMs: [5, 20] },
  });
  runUntilTime(simulation, host, 2000);
  const leader = simulation.observed.find(({ node }) => node?.role === 'leader')?.id ?? '';
  for (let i = 0; i < 300; i += 1) {
    applyCommandNow(simulation, host, { type: 'propose', to: leader, command: { set: ['x', String(i)] } });
    runUntilTime(simulation, host, simulation.now + 3);
  }
  return simulation;
}

test('a saved state is restored in full, any number of times', () => {
  const simulation = busy();
  const kept = compactCheckpointState(simulation.checkpoint(), new ListChunkDeduplicator());
  const wanted = simulation.checkpoint();
  expect(wanted.slots[0]?.disk.log.entries.length).toBeGreaterThan(256);
  expect(kept()).toEqual(wanted);
  kept().slots.forEach(({ disk }) => disk.log.entries.splice(0));
  expect(kept()).toEqual(wanted);
  expect(Simulation.restore(kept()).checkpoint()).toEqual(wanted);
});

test('chunks that two lists share are stored once', () => {
  const pieces = new ListChunkDeduplicator();
  const items = Array.from({ length: 300 }, (_, i) => ({ i }));
  const before = pieces.intern(items);
  const longer = pieces.intern([...items, { i: 300 }]);
  expect(longer.flat()).toHaveLength(301);
  expect(longer.map((piece, at) => piece === before[at])).toEqual([true, true, false]);
  const [first, ...rest] = items;
  const other = pieces.intern([{ i: -1 }, ...rest]);
  expect(other.flat()[0]).toEqual({ i: -1 });
  expect(before.flat()[0]).toBe(first);
});
