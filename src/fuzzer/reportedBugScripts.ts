/**
 * Fault scripts that reproduce the conditions of bugs reported in real Raft implementations. Each needs a specially configured
 * cluster, such as one with a node that has never started, and the fuzzer's other strategies are slow to reach it.
 */
import type { Prng } from '../base/prng.ts';
import type { NodeId, RaftOptions } from '../raft/types.ts';
import { defaultDiskSettings, defaultNetworkSettings, emptyClusterSetup, type RunSetup } from '../trace/run.ts';
import { requireConvergence } from './converge.ts';
import { requireLeaderInRandomMajority, requireLeaderInMajority } from './liveness.ts';
import { randomChance, pickRandomElement } from '../base/random.ts';
import type { FaultScript } from './faultScripts.ts';
import type { FaultScriptDriver } from './faultScriptDriver.ts';

export interface RealWorldBugScript {
  readonly sizes: readonly number[];
  readonly options: Partial<RaftOptions>;
  /** If true, the last node starts outside the configuration. */
  readonly hasOutsider?: boolean;
  readonly run: FaultScript;
}

export function realWorldBugSetup(prng: Prng, seed: number, { sizes, options, hasOutsider = false }: RealWorldBugScript): RunSetup {
  const cluster = emptyClusterSetup(pickRandomElement(prng, sizes), {
    membership: pickRandomElement(prng, ['joint', 'single'] as const),
    ...options,
  });
  const voters = hasOutsider ? cluster.voters.slice(0, -1) : cluster.voters;
  return { seed, cluster: { ...cluster, voters }, network: defaultNetworkSettings, disk: defaultDiskSettings };
}

function votersOf(driver: FaultScriptDriver, id: NodeId): readonly NodeId[] {
  return driver.node(id)?.config.voters ?? [];
}

/**
 * A key is deleted, or the membership changes, while a node is partitioned. The node learns of it from a snapshot (paper §7,
 * Figure 13).
 */
function changeMissedBeforeSnapshot(driver: FaultScriptDriver, leader: NodeId): void {
  const away = driver.randomNode(leader);
  driver.write(leader);
  driver.wait(driver.minTimeout / 2);
  driver.partition(away);
  if (randomChance(driver.prng, 0.5)) {
    driver.inject({ type: 'propose', to: leader, command: { delete: 'x' } });
  } else {
    const leavingNode = driver.randomNode(leader, away);
    driver.inject({
      type: 'change',
      via: leader,
      voters: votersOf(driver, leader).filter((id) => id !== leavingNode),
      learners: [leavingNode],
    });
  }
  driver.wait(driver.minTimeout, driver.maxTimeout);
  for (const node of driver.others(away)) driver.inject({ type: 'compact', node, upTo: null });
  driver.heal();
  driver.wait(driver.maxTimeout, 3 * driver.maxTimeout);
}

/** A leader removes itself, and only half of the remaining nodes receive the change (paper §6, dissertation §4.2.2). */
function leaderRemovesItself(driver: FaultScriptDriver, leader: NodeId): void {
  driver.write(leader);
  driver.partition(driver.randomNode(leader));
  driver.inject({ type: 'change', via: leader, voters: driver.others(leader), learners: [] });
  driver.wait(driver.minTimeout / 2, driver.minTimeout);
}

/** The leader crashes, and the node that could win needs the vote of a node whose log is too old to win (dissertation §9.6). */
function outdatedVoterNeeded(driver: FaultScriptDriver, leader: NodeId): void {
  driver.partition(driver.randomNode(leader));
  driver.write(leader);
  driver.wait(0, driver.maxTimeout);
  driver.inject({ type: 'crash', node: leader });
  requireLeaderInRandomMajority(driver.run, driver.prng);
}

/** Two logs differ by so much that backtracking one entry at a time takes longer than an election timeout (paper §5.2 and §5.3). */
function longLogRepair(driver: FaultScriptDriver, leader: NodeId): void {
  const entries = pickRandomElement(driver.prng, [16, 24]);
  driver.partition(leader);
  driver.propose(leader, entries);
  const next = driver.waitForLeader(leader);
  if (next === null) return;
  driver.propose(next, entries);
  driver.wait(driver.minTimeout / 2);
  // Elect another leader, because only one that is elected after those entries starts backtracking from their end.
  driver.campaign(driver.randomNode(leader, next));
  driver.wait(driver.minTimeout / 2);
  driver.heal();
  requireConvergence(driver.run);
}

/** A node that has never started is proposed as a voter while only a bare majority is up (dissertation §4.2.1). */
function absentVoter(driver: FaultScriptDriver, leader: NodeId): void {
  const voters = votersOf(driver, leader);
  const [absent] = driver.others(...voters);
  if (absent === undefined || !driver.write(leader)) return;
  const majority = [leader, ...voters.filter((id) => id !== leader)].slice(0, Math.floor(voters.length / 2) + 1);
  for (const node of driver.others(...majority)) driver.inject({ type: 'crash', node });
  driver.inject({ type: 'change', via: leader, voters: [...voters, absent], learners: [] });
  driver.wait(2 * driver.maxTimeout);
  requireLeaderInMajority(driver.run, majority);
}

export const realWorldBugScripts: readonly RealWorldBugScript[] = [
  { sizes: [3, 4, 5], options: {}, run: changeMissedBeforeSnapshot },
  { sizes: [3], options: {}, run: leaderRemovesItself },
  { sizes: [3], options: { preVote: true }, run: outdatedVoterNeeded },
  { sizes: [3], options: { fastBacktracking: false }, run: longLogRepair },
  { sizes: [4, 6], options: { checkQuorum: true }, hasOutsider: true, run: absentVoter },
];
