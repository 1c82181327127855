/**
 * Liveness under load: every connected member catches up while writes continue. P5.3, P7, T4.2.1
 *
 * The other liveness checks stop the clients first, so they miss a follower that only gets there once the writes end.
 * This one writes at a fixed rate, whatever the replies say. No protocol could keep up with every rate, so the rate is
 * derived from the run's own limits: at most half of what the leader can get to a follower in the worst case.
 */
import { createPrng, type Prng } from '../base/prng.ts';
import type { SeenNode } from '../checking/logView.ts';
import type { LogIndex, NodeId } from '../raft/types.ts';
import type { RunSetup } from '../trace/run.ts';
import { healAll, newestLeader } from './converge.ts';
import type { CatchUpWait } from './huntFind.ts';
import { chance, pick, randomSetup } from './randomSetup.ts';
import { randomMixture, someOf, swarm } from './swarm.ts';
import { Teller } from './teller.ts';
import type { WatchedRun } from './watchedRun.ts';

/** Without a limit on entries per message, the load is that of this limit. */
const NOMINAL_BATCH = 3;
/** A follower has this many times as long as its snapshot and the writes meanwhile take at worst. */
const SAFETY_FACTOR = 4;
/** Round trips on top of that, for finding where the logs agree and for a change of members. */
const EXTRA_ROUND_TRIPS = 60;
/** A new leader starts every transfer over. After this many, the check ends without a verdict. */
const MOST_LEADERS = 4;
/** It also ends without one after this many writes in a row that found no leader: other checks are about elections. */
const MOST_LEADERLESS_WRITES = 100;

/** `undecided`: no leader lasted long enough, or the run has found something else. */
export type CatchUpVerdict = 'caughtUp' | 'behind' | 'undecided';

/** Repairs the cluster, sets the network of `wait`, and writes until every member has caught up. Reports one that doesn't. */
export function requireCatchUp(run: WatchedRun, wait: CatchUpWait): CatchUpVerdict {
  if (run.terms.safetyOnly === true) return 'undecided';
  run.waitFor(wait);
  connect(run, wait);
  let term = 0;
  for (let leaders = 0, leaderless = 0; leaders < MOST_LEADERS && leaderless < MOST_LEADERLESS_WRITES && run.finding === null;) {
    const leader = newestLeader(run)?.node ?? null;
    if (leader === null || leader.currentTerm === term) {
      leaderless += 1;
      run.to(run.simulation.now + writeIntervalMs(run, wait));
      continue;
    }
    term = leader.currentTerm;
    leaders += 1;
    leaderless = 0;
    const verdict = watchTerm(run, wait, leader);
    if (verdict !== 'undecided') return verdict;
  }
  return 'undecided';
}

function connect(run: WatchedRun, { loss, duplicate, latency: [least, most] }: CatchUpWait): void {
  healAll(run);
  const [timeoutMs] = run.simulation.setup.cluster.options.electionTimeoutMs;
  run.give({ type: 'network', link: null, settings: { loss, duplicate, latencyMs: [least * timeoutMs, most * timeoutMs] } });
}

/** The longest that a request and its reply take, plus the average wait for the heartbeat that repeats a lost one. */
function roundTripMs({ simulation }: WatchedRun, { loss }: CatchUpWait): number {
  const { network, disk } = simulation.conditions;
  const arrives = (1 - loss) ** 2;
  return 2 * network.latencyMs[1] + disk.fsyncMs[1] + (simulation.setup.cluster.options.heartbeatMs * (1 - arrives)) / arrives;
}

/**
 * Where messages overtake each other, pipelining may gain nothing: a refusal and a probe, two round trips, then move one
 * message's entries. Half of that rate is written.
 */
function writeIntervalMs(run: WatchedRun, wait: CatchUpWait): number {
  return (4 * roundTripMs(run, wait)) / (run.simulation.setup.cluster.options.maxEntriesPerAppend ?? NOMINAL_BATCH);
}

/**
 * Writes for as long as `leader` leads its term. A member has caught up when it has applied all that the leader had
 * committed a few round trips ago: under load nobody is level with the leader for long.
 */
function watchTerm(run: WatchedRun, wait: CatchUpWait, leader: SeenNode): CatchUpVerdict {
  const { simulation } = run;
  const { id, currentTerm } = leader;
  const { heartbeatMs, snapshotChunkBytes } = simulation.setup.cluster.options;
  const intervalMs = writeIntervalMs(run, wait);
  const lagInWrites = Math.ceil((2 * roundTripMs(run, wait) + heartbeatMs) / intervalMs);
  const began = { time: simulation.now, entries: leader.log.entries.length, commitIndex: leader.commitIndex };
  const commits: LogIndex[] = [];
  const caughtUp = new Set<NodeId>();
  for (let chunks = 0; run.finding === null;) {
    const current = newestLeader(run)?.node;
    if (current?.id !== id || current.currentTerm !== currentTerm) break;
    commits.push(current.commitIndex);
    const target = Math.max(commits.at(-1 - lagInWrites) ?? Infinity, began.commitIndex + 1);
    for (const other of simulation.observed) if ((other.node?.lastApplied ?? 0) >= target) caughtUp.add(other.id);
    const behind = firstBehind(current, caughtUp, wait.newVoter);
    if (behind === null) return 'caughtUp';
    // A chunk takes a round trip, and the writes meanwhile as long again. An entry of the old log may take one to find and two to send.
    chunks = Math.max(chunks, Math.ceil((current.snapshot?.data.length ?? 0) / (snapshotChunkBytes ?? Infinity)));
    const roundTrips = SAFETY_FACTOR * (2 * chunks + 3 * began.entries) + EXTRA_ROUND_TRIPS;
    if (simulation.now - began.time > roundTrips * roundTripMs(run, wait)) {
      const applied = simulation.observed.find((other) => other.id === behind)?.node?.lastApplied ?? 0;
      run.report({ kind: 'neverCatchesUp', node: behind, leader: id, applied, committed: current.commitIndex, writes: commits.length - 1 });
      return 'behind';
    }
    askForVoter(run, current, wait.newVoter);
    write(run, id);
    run.to(simulation.now + intervalMs);
  }
  return 'undecided';
}

/** A member that hasn't caught up yet, or the new voter while it isn't one. */
function firstBehind({ config }: SeenNode, caughtUp: ReadonlySet<NodeId>, newVoter: NodeId | null): NodeId | null {
  if (newVoter !== null && !config.voters.includes(newVoter)) return newVoter;
  return [...config.voters, ...config.learners].find((id) => !caughtUp.has(id)) ?? null;
}

/** Asks again after every refusal, as an operator would: a few lost messages in a row are reason enough for one. */
function askForVoter(run: WatchedRun, { id, config, change }: SeenNode, newVoter: NodeId | null): void {
  if (newVoter === null || change !== null || config.voters.includes(newVoter)) return;
  run.give({ type: 'change', via: id, voters: [...config.voters, newVoter], learners: config.learners.filter((one) => one !== newVoter) });
}

/** Always the same key, so that the snapshot doesn't grow with the time that it takes. */
function write(run: WatchedRun, to: NodeId): void {
  run.give({ type: 'propose', to, command: { set: ['x', `v${run.simulation.requests.length + 1}`] } });
}

// The fuzzer's `load` arm: a node falls behind a compacted log, and then the check above begins.

const STREAM = 0x6c6f_6164;

/** The run of `seed` in the load arm. `start` makes a run of the drawn setup. */
export function loadRun(seed: number, start: (drawn: RunSetup) => WatchedRun): { run: WatchedRun; verdict: CatchUpVerdict } {
  const prng = createPrng(seed, STREAM);
  const run = start(loadSetup(prng, seed));
  if (chance(prng, 0.3)) {
    swarm(run, prng, randomMixture(prng), someOf(prng, 30, 200));
    healAll(run);
  }
  const teller = new Teller(run, prng);
  const leader = teller.leader();
  const wait: CatchUpWait = {
    for: 'catchUp',
    newVoter: leader === null ? null : leaveBehind(teller, leader),
    latency: pick(prng, [
      [0.1, 0.1],
      [0.06, 0.1],
      [0, 0.1],
      [0.1, 0.16],
    ] as const),
    loss: pick(prng, [0, 0, 0.02, 0.1]),
    duplicate: pick(prng, [0, 0, 0.1]),
  };
  if (chance(prng, 0.3)) interruptTransfer(teller, wait);
  return { run, verdict: run.finding === null ? requireCatchUp(run, wait) : 'undecided' };
}

/** A random cluster that takes snapshots, on a network and disks that let it elect a leader. */
function loadSetup(prng: Prng, seed: number): RunSetup {
  const { cluster, network } = randomSetup(prng, seed, [3, 3, 3, 4, 5]);
  const [timeoutMs] = cluster.options.electionTimeoutMs;
  const options = {
    ...cluster.options,
    snapshotThreshold: pick(prng, [1, 3, 4, 20]),
    snapshotChunkBytes: pick(prng, [8, 8, 17, 100, null]),
    maxEntriesPerAppend: pick(prng, [1, 3, 3, 8, null]),
    maxInflightAppends: pick(prng, [1, 1, 2, 4, null]),
  };
  return {
    seed,
    cluster: { ...cluster, options },
    network: { ...network, latencyMs: [0, timeoutMs / 20], loss: 0, duplicate: 0 },
    disk: { fsyncMs: [0, pick(prng, [0, 0, timeoutMs / 30])] },
  };
}

/** A member is down or cut off during some writes, or a new node joins after them. Gives the node that is to become a voter. */
function leaveBehind(teller: Teller, leader: NodeId): NodeId | null {
  const { prng } = teller;
  const how = pick(prng, ['crash', 'partition', 'learner', 'voter'] as const);
  if (how === 'crash') teller.give({ type: 'crash', node: teller.any(leader) });
  if (how === 'partition') teller.apart(teller.any(leader));
  for (let left = someOf(prng, 5, 25); left > 0; left -= 1) {
    teller.give({ type: 'propose', to: leader, command: { set: [`k${left % 8}`, `v${teller.run.simulation.requests.length + 1}`] } });
    teller.wait(0, teller.low / 10);
  }
  const node = `S${teller.ids.length + 1}`;
  const config = teller.node(leader)?.config;
  if (how === 'crash' || how === 'partition' || config === undefined || !teller.run.try({ type: 'addNode', node })) return null;
  if (how === 'voter') return node;
  teller.give({ type: 'change', via: leader, voters: config.voters, learners: [...config.learners, node] });
  return null;
}

/** The catching up begins, and in the middle of it some node crashes or campaigns, or the leader hands over. */
function interruptTransfer(teller: Teller, wait: CatchUpWait): void {
  const { run, prng } = teller;
  connect(run, wait);
  for (let left = someOf(prng, 2, 12); left > 0; left -= 1) {
    const leader = newestLeader(run)?.node ?? null;
    if (leader !== null) {
      askForVoter(run, leader, wait.newVoter);
      write(run, leader.id);
    }
    teller.wait(writeIntervalMs(run, wait));
  }
  const node = teller.any();
  const from = newestLeader(run)?.id ?? node;
  teller.give(
    pick(prng, [
      { type: 'crash', node },
      { type: 'campaign', node },
      { type: 'transfer', from, to: node },
    ] as const),
  );
}
