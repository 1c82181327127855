/**
 * Checks liveness under load: every connected member must catch up while writes continue (paper §5.3 and §7, dissertation
 * §4.2.1). Also generates the runs for the fuzzer's `load` strategy, which end with this check.
 *
 * The other liveness checks stop the clients first, so they miss a follower that only catches up once the writes end. This check
 * writes at a fixed rate, regardless of the replies. No protocol can keep up with every rate, so the rate is derived from the
 * run's own limits: at most half of what the leader can deliver to a follower in the worst case.
 */
import { createPrng, type Prng } from '../base/prng.ts';
import type { ObservedNodeMemory } from '../checking/logView.ts';
import type { LogIndex, NodeId } from '../raft/types.ts';
import type { RunSetup } from '../trace/run.ts';
import { newestLeader } from './converge.ts';
import { repairAllFaults } from './repair.ts';
import type { CatchUpGoal } from './fuzzTypes.ts';
import { randomRunSetup } from './randomSetup.ts';
import { randomChance, pickRandomElement } from '../base/random.ts';
import { randomSwarmCommandMix, runSwarmFuzzing } from './swarm.ts';
import { randomIntBetween } from '../base/random.ts';
import { FaultScriptDriver } from './faultScriptDriver.ts';
import type { CheckedRun } from './checkedRun.ts';

/** The batch size from which the write rate is derived if `maxEntriesPerAppend` is unlimited. */
const NOMINAL_BATCH = 3;
/** A follower gets this multiple of the worst-case time for receiving its snapshot and the writes made meanwhile. */
const SAFETY_FACTOR = 4;
/** Extra round trips allowed for finding where the logs match, and for a membership change. */
const EXTRA_ROUND_TRIPS = 60;
/** Each new leader restarts every snapshot transfer. After this many leaders, the check ends as `undecided`. */
const MAX_LEADERS = 4;
/** The check also ends as `undecided` after this many write intervals in a row without a leader. Other checks cover elections. */
const MAX_LEADERLESS_WRITES = 100;

/**
 * The outcome of the check that followers catch up under load. `undecided` means that no leader lasted long enough, that the run
 * failed in another way, or that only safety is checked.
 */
export type CatchUpVerdict = 'caughtUp' | 'behind' | 'undecided';

/**
 * Repairs the cluster, applies the network conditions in `goal`, and keeps writing until every member has caught up. Reports a
 * failure to `run` if a member doesn't catch up in time.
 */
export function requireFollowersCatchUp(run: CheckedRun, goal: CatchUpGoal): CatchUpVerdict {
  if (run.options.safetyOnly === true) return 'undecided';
  run.beginLivenessCheck(goal);
  repairForCatchUp(run, goal);
  let term = 0;
  for (let leaders = 0, leaderless = 0; leaders < MAX_LEADERS && leaderless < MAX_LEADERLESS_WRITES && run.finding === null;) {
    const leader = newestLeader(run)?.node ?? null;
    if (leader === null || leader.currentTerm === term) {
      leaderless += 1;
      run.runUntil(run.simulation.now + writeIntervalMs(run, goal));
      continue;
    }
    term = leader.currentTerm;
    leaders += 1;
    leaderless = 0;
    const verdict = writeDuringTerm(run, goal, leader);
    if (verdict !== 'undecided') return verdict;
  }
  return 'undecided';
}

function repairForCatchUp(run: CheckedRun, { loss, duplicate, latency: [minLatency, maxLatency] }: CatchUpGoal): void {
  repairAllFaults(run);
  const [timeoutMs] = run.simulation.setup.cluster.options.electionTimeoutMs;
  run.apply({ type: 'network', link: null, settings: { loss, duplicate, latencyMs: [minLatency * timeoutMs, maxLatency * timeoutMs] } });
}

/** Returns the worst-case time for a request and its reply, plus the average wait for the heartbeat that repeats a lost one. */
function roundTripMs({ simulation }: CheckedRun, { loss }: CatchUpGoal): number {
  const { network, disk } = simulation.conditions;
  const arrives = (1 - loss) ** 2;
  return 2 * network.latencyMs[1] + disk.fsyncMs[1] + (simulation.setup.cluster.options.heartbeatMs * (1 - arrives)) / arrives;
}

/**
 * Returns the time between two writes. If messages are reordered, pipelining may gain nothing: a rejection and a probe, which
 * take two round trips, then deliver only one message's entries. The check writes at half of that rate.
 */
function writeIntervalMs(run: CheckedRun, goal: CatchUpGoal): number {
  return (4 * roundTripMs(run, goal)) / (run.simulation.setup.cluster.options.maxEntriesPerAppend ?? NOMINAL_BATCH);
}

/**
 * Keeps writing for as long as `leader` leads its current term. A member counts as caught up once it has applied everything that
 * the leader had committed a few round trips earlier, because under load no follower stays level with the leader.
 */
function writeDuringTerm(run: CheckedRun, goal: CatchUpGoal, leader: ObservedNodeMemory): CatchUpVerdict {
  const { simulation } = run;
  const { id, currentTerm } = leader;
  const { heartbeatMs, snapshotChunkBytes } = simulation.setup.cluster.options;
  const intervalMs = writeIntervalMs(run, goal);
  const lagInWrites = Math.ceil((2 * roundTripMs(run, goal) + heartbeatMs) / intervalMs);
  const began = { time: simulation.now, entries: leader.log.entries.length, commitIndex: leader.commitIndex };
  const commits: LogIndex[] = [];
  const caughtUp = new Set<NodeId>();
  for (let chunks = 0; run.finding === null;) {
    const current = newestLeader(run)?.node;
    if (current?.id !== id || current.currentTerm !== currentTerm) break;
    commits.push(current.commitIndex);
    const target = Math.max(commits.at(-1 - lagInWrites) ?? Infinity, began.commitIndex + 1);
    for (const other of simulation.observed) if ((other.node?.lastApplied ?? 0) >= target) caughtUp.add(other.id);
    const behind = firstBehind(current, caughtUp, goal.newVoter);
    if (behind === null) return 'caughtUp';
    // Allow one round trip per snapshot chunk, and one more for the writes made meanwhile. Each entry of the old log may take one
    // round trip to find and two to send.
    chunks = Math.max(chunks, Math.ceil((current.snapshot?.data.length ?? 0) / (snapshotChunkBytes ?? Infinity)));
    const roundTrips = SAFETY_FACTOR * (2 * chunks + 3 * began.entries) + EXTRA_ROUND_TRIPS;
    if (simulation.now - began.time > roundTrips * roundTripMs(run, goal)) {
      const applied = simulation.observed.find((other) => other.id === behind)?.node?.lastApplied ?? 0;
      run.report({ kind: 'neverCatchesUp', node: behind, leader: id, applied, committed: current.commitIndex, writes: commits.length - 1 });
      return 'behind';
    }
    requestPromotion(run, current, goal.newVoter);
    write(run, id);
    run.runUntil(simulation.now + intervalMs);
  }
  return 'undecided';
}

/** Returns `newVoter` if it isn't a voter yet, else the first member that hasn't caught up. Null if all have. */
function firstBehind({ config }: ObservedNodeMemory, caughtUp: ReadonlySet<NodeId>, newVoter: NodeId | null): NodeId | null {
  if (newVoter !== null && !config.voters.includes(newVoter)) return newVoter;
  return [...config.voters, ...config.learners].find((id) => !caughtUp.has(id)) ?? null;
}

/**
 * Asks the leader to make `newVoter` a voter, unless a change is in progress. Callers retry after every refusal, as an operator
 * would, because a few lost messages in a row can cause one.
 */
function requestPromotion(run: CheckedRun, { id, config, change }: ObservedNodeMemory, newVoter: NodeId | null): void {
  if (newVoter === null || change !== null || config.voters.includes(newVoter)) return;
  run.apply({ type: 'change', via: id, voters: [...config.voters, newVoter], learners: config.learners.filter((one) => one !== newVoter) });
}

/** Proposes a new value. Always uses the same key, so that the snapshot doesn't grow the longer the transfer takes. */
function write(run: CheckedRun, to: NodeId): void {
  run.apply({ type: 'propose', to, command: { set: ['x', `v${run.simulation.requests.length + 1}`] } });
}

// The fuzzer's `load` arm: a node falls behind a compacted log, and then the check above begins.

const STREAM = 0x6c6f_6164;

/**
 * Generates and executes the run for `seed` with the fuzzer's `load` strategy: a node falls behind a compacted log and must catch
 * up while writes continue. `start` creates the run from the generated starting configuration.
 */
export function runWriteLoadStrategy(
  seed: number,
  start: (generated: RunSetup) => CheckedRun,
): { run: CheckedRun; verdict: CatchUpVerdict } {
  const prng = createPrng(seed, STREAM);
  const run = start(loadSetup(prng, seed));
  if (randomChance(prng, 0.3)) {
    runSwarmFuzzing(run, prng, randomSwarmCommandMix(prng), randomIntBetween(prng, 30, 200));
    repairAllFaults(run);
  }
  const driver = new FaultScriptDriver(run, prng);
  const leader = driver.waitForLeader();
  const goal: CatchUpGoal = {
    for: 'catchUp',
    newVoter: leader === null ? null : leaveBehind(driver, leader),
    latency: pickRandomElement(prng, [
      [0.1, 0.1],
      [0.06, 0.1],
      [0, 0.1],
      [0.1, 0.16],
    ] as const),
    loss: pickRandomElement(prng, [0, 0, 0.02, 0.1]),
    duplicate: pickRandomElement(prng, [0, 0, 0.1]),
  };
  if (randomChance(prng, 0.3)) interruptTransfer(driver, goal);
  return { run, verdict: run.finding === null ? requireFollowersCatchUp(run, goal) : 'undecided' };
}

/** Returns a random cluster that takes snapshots, with a network and disks that are fast enough to elect a leader. */
function loadSetup(prng: Prng, seed: number): RunSetup {
  const { cluster, network } = randomRunSetup(prng, seed, [3, 3, 3, 4, 5]);
  const [timeoutMs] = cluster.options.electionTimeoutMs;
  const options = {
    ...cluster.options,
    snapshotThreshold: pickRandomElement(prng, [1, 3, 4, 20]),
    snapshotChunkBytes: pickRandomElement(prng, [8, 8, 17, 100, null]),
    maxEntriesPerAppend: pickRandomElement(prng, [1, 3, 3, 8, null]),
    maxInflightAppends: pickRandomElement(prng, [1, 1, 2, 4, null]),
  };
  return {
    seed,
    cluster: { ...cluster, options },
    network: { ...network, latencyMs: [0, timeoutMs / 20], loss: 0, duplicate: 0 },
    disk: { fsyncMs: [0, pickRandomElement(prng, [0, 0, timeoutMs / 30])] },
  };
}

/**
 * Leaves a node behind: either a member is down or partitioned during some writes, or a new node joins after them. Returns the
 * new node if it is to become a voter, otherwise null.
 */
function leaveBehind(driver: FaultScriptDriver, leader: NodeId): NodeId | null {
  const { prng } = driver;
  const how = pickRandomElement(prng, ['crash', 'partition', 'learner', 'voter'] as const);
  if (how === 'crash') driver.inject({ type: 'crash', node: driver.randomNode(leader) });
  if (how === 'partition') driver.partition(driver.randomNode(leader));
  for (let left = randomIntBetween(prng, 5, 25); left > 0; left -= 1) {
    driver.inject({ type: 'propose', to: leader, command: { set: [`k${left % 8}`, `v${driver.run.simulation.requests.length + 1}`] } });
    driver.wait(0, driver.minTimeout / 10);
  }
  const node = `S${driver.ids.length + 1}`;
  const config = driver.node(leader)?.config;
  if (how === 'crash' || how === 'partition' || config === undefined || !driver.run.injectFault({ type: 'addNode', node })) return null;
  if (how === 'voter') return node;
  driver.inject({ type: 'change', via: leader, voters: config.voters, learners: [...config.learners, node] });
  return null;
}

/** Lets the catch-up begin, then interrupts it with a crash, an election or a leadership transfer. */
function interruptTransfer(driver: FaultScriptDriver, goal: CatchUpGoal): void {
  const { run, prng } = driver;
  repairForCatchUp(run, goal);
  for (let left = randomIntBetween(prng, 2, 12); left > 0; left -= 1) {
    const leader = newestLeader(run)?.node ?? null;
    if (leader !== null) {
      requestPromotion(run, leader, goal.newVoter);
      write(run, leader.id);
    }
    driver.wait(writeIntervalMs(run, goal));
  }
  const node = driver.randomNode();
  const from = newestLeader(run)?.id ?? node;
  driver.inject(
    pickRandomElement(prng, [
      { type: 'crash', node },
      { type: 'campaign', node },
      { type: 'transfer', from, to: node },
    ] as const),
  );
}
