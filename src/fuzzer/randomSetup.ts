/**
 * Generates the random starting configuration of a fuzz run: cluster size, Raft options, network and disk. The choices include
 * both ordinary and extreme values.
 */
import type { Prng } from '../base/prng.ts';
import type { NodeId } from '../raft/types.ts';
import { emptyClusterSetup, type ClusterSetup, type RunSetup } from '../trace/run.ts';
import { pickRandomElement, randomChance } from '../base/random.ts';

/** Cluster sizes from one to seven nodes, weighted towards three and five. */
const ANY_SIZE: readonly number[] = [1, 2, 3, 3, 3, 4, 5, 5, 5, 6, 7];

/** Returns a cluster with random options and a size picked from `sizes`. Sometimes one node is a learner, or not yet a member. */
function randomCluster(prng: Prng, sizes: readonly number[]): ClusterSetup {
  const size = pickRandomElement(prng, sizes);
  const electionTimeoutMs = pickRandomElement(prng, [
    [150, 300],
    [150, 300],
    [60, 120],
    [20, 60],
    [500, 1500],
  ] as const);
  const cluster = emptyClusterSetup(size, {
    electionTimeoutMs,
    heartbeatMs: electionTimeoutMs[0] / pickRandomElement(prng, [2.5, 5, 10]),
    noOpOnElection: randomChance(prng, 0.6),
    fastBacktracking: randomChance(prng, 0.6),
    maxEntriesPerAppend: pickRandomElement(prng, [null, null, 1, 3]),
    maxInflightAppends: pickRandomElement(prng, [null, null, 1, 2, 4]),
    probeWithEntries: randomChance(prng, 0.8),
    preVote: randomChance(prng, 0.4),
    checkQuorum: randomChance(prng, 0.4),
    snapshotThreshold: pickRandomElement(prng, [null, null, null, 1, 3, 20]),
    snapshotChunkBytes: pickRandomElement(prng, [null, 1024, 100, 17]),
    membership: pickRandomElement(prng, ['joint', 'single'] as const),
    // With 0, clocks may drift freely and no reads use leases.
    clockDriftBound: pickRandomElement(prng, [0, 0.1, 1]),
    maxSessions: pickRandomElement(prng, [null, null, 2]),
  });
  const ids: NodeId[] = cluster.nodes.map(({ id }) => id);
  const learners = size > 2 && randomChance(prng, 0.2) ? ids.slice(-1) : [];
  // An outsider is in no configuration until a membership change adds it.
  const outsiders = size > 3 && randomChance(prng, 0.2) ? ids.slice(2, 3) : [];
  return { ...cluster, voters: ids.filter((id) => !learners.includes(id) && !outsiders.includes(id)), learners };
}

/**
 * Returns whether a fuzz run with this starting configuration makes lease reads. Its faults must then keep all clocks within the
 * drift bound, on which leases rely (dissertation §6.4.1).
 */
export function usesLeaseReads({ cluster }: RunSetup): boolean {
  return cluster.options.checkQuorum && cluster.options.clockDriftBound > 0;
}

/**
 * Returns a random cluster, network and disk for the run with `seed`. `prng` should be freshly seeded, so that the result depends
 * only on the seed.
 */
export function randomRunSetup(prng: Prng, seed: number, sizes: readonly number[] = ANY_SIZE): RunSetup {
  const faultRates = [0, 0, 0.02, 0.1, 0.3];
  return {
    seed,
    cluster: randomCluster(prng, sizes),
    network: {
      mode: 'timed',
      latencyMs: pickRandomElement(prng, [
        [10, 15],
        [1, 5],
        [1, 60],
        [0, 0],
        [0, 200],
      ] as const),
      loss: pickRandomElement(prng, faultRates),
      duplicate: pickRandomElement(prng, faultRates),
      reorder: randomChance(prng, 0.7),
    },
    disk: {
      fsyncMs: pickRandomElement(prng, [
        [0, 0],
        [0, 5],
        [5, 80],
        [0, 300],
      ] as const),
    },
  };
}
