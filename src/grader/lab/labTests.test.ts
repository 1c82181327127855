/** Runs the MIT lab's tests on the built-in core, which must also stay within the lab's limits on time and messages. */
import { expect, test } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { createNodeProgram } from '../../hosts/nodeProgram.ts';
import { sampleForTestTier, chooseByTestTier } from '../../testing/sweep.ts';
import { type LabTestId, labTestsByPart } from '../testList.ts';
import type { LabCluster } from './labCluster.ts';
import { type LabTest, labTests } from './labTests.ts';
import { runLabTest } from './runLabTest.ts';

const core = { program: createNodeProgram({ bugs: [] }) };

function passed(lab: LabTest, seed: number): LabCluster {
  const { cluster, finding } = runToCompletion(runLabTest(lab, core, seed));
  expect((finding ?? cluster.remark)?.mismatch).toBeUndefined();
  return cluster;
}

/** For the randomised tests: the number of seeds, and the minimum snapshot restores or terms that each run must reach. */
const chancy: Partial<Record<LabTestId, { readonly seeds: number; readonly restored?: number; readonly terms?: number }>> = {
  Figure8: { seeds: 3, terms: 10 },
  Figure8Unreliable: { seeds: 3, terms: 5 },
  ReliableChurn: { seeds: 2, terms: 2 },
  UnreliableChurn: { seeds: 2, terms: 2 },
  SnapshotInstall: { seeds: 2, restored: 6 },
  SnapshotInstallUnreliable: { seeds: 2, restored: 6 },
  SnapshotInstallCrash: { seeds: 2, restored: 21 },
  SnapshotInstallUnCrash: { seeds: 2, restored: 21 },
  SnapshotAllCrash: { seeds: 1, restored: 6 },
  SnapshotInit: { seeds: 1, restored: 6 },
};

test.each(
  sampleForTestTier(
    Object.entries(labTestsByPart).flatMap(([part, names]) => names.map((name) => [part, name] as const)),
    8,
  ),
)('%s %s', (_, name) => {
  const { seeds = 1, restored = 0, terms = 1 } = chancy[name] ?? {};
  for (let seed = 1; seed <= chooseByTestTier(1, seeds); seed += 1) {
    const cluster = passed(labTests[name], seed);
    expect(cluster.snapshotRestoreCount).toBeGreaterThanOrEqual(restored);
    expect(Math.max(...cluster.servers.map((server) => cluster.term(server)))).toBeGreaterThanOrEqual(terms);
  }
});

test('a follower that keeps up is never sent a snapshot, as long as no message overtakes another', () => {
  const { setup, play } = labTests.SnapshotBasic;
  expect(passed({ setup: { ...setup, inOrder: true }, play }, 1).snapshotRestoreCount).toBe(0);
});
