/**
 * The fuzzer's fault scripts: short sequences of faults that known Raft bugs have needed, and that purely random commands rarely
 * produce. Each script randomises its details, such as the nodes and the delays.
 */
import { lastIndex } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { Envelope } from '../trace/event.ts';
import { usesLeaseReads } from './randomSetup.ts';
import { randomChance, pickRandomElement } from '../base/random.ts';
import { nodesClaimingLeadership } from './staleReads.ts';
import type { FaultScriptDriver } from './faultScriptDriver.ts';

/** A scripted sequence of faults and requests, for a cluster whose current leader is `leader`. */
export type FaultScript = (driver: FaultScriptDriver, leader: NodeId) => void;

/**
 * A leader with a slow clock is partitioned. The others elect a new leader and write, and then the old leader gets reads
 * (dissertation §6.4.1).
 */
function leaderWithSlowClock(driver: FaultScriptDriver, leader: NodeId): void {
  const { clockDriftBound } = driver.run.simulation.setup.cluster.options;
  for (const node of driver.others(leader)) driver.inject({ type: 'clockRate', node, rate: 1 + clockDriftBound });
  driver.inject(
    { type: 'clockRate', node: leader, rate: 1 },
    { type: 'network', link: null, settings: { latencyMs: [0, driver.minTimeout / 100] } },
  );
  driver.write(leader);
  driver.wait(0, driver.minTimeout / 2);
  driver.partition(leader);
  const next = driver.waitForLeader(leader);
  if (next === null || !driver.write(next)) return;
  for (let reads = 0; reads < 3; reads += 1) {
    driver.read(leader);
    driver.wait(0, driver.minTimeout / 10);
  }
  driver.heal();
}

/**
 * A partitioned leader doesn't know that it has been replaced. Both leaders get reads, and replies sent to the old one before the
 * partition arrive late (dissertation §6.4).
 */
function readFromDeposedLeader(driver: FaultScriptDriver, leader: NodeId): void {
  if (randomChance(driver.prng, 0.5)) driver.write(leader);
  const late = driver.hold(
    driver.minTimeout / pickRandomElement(driver.prng, [100, 4]),
    ({ to, type }) => to === leader && type === 'AppendEntriesReply',
  );
  driver.partition(leader);
  const next = driver.waitForLeader(leader);
  if (next === null) return;
  if (randomChance(driver.prng, 0.5)) driver.read(next);
  if (randomChance(driver.prng, 0.8)) driver.write(next);
  driver.read(leader);
  driver.release(late);
  driver.heal();
}

/** Returns whether the leader's current configuration is committed and is not a joint one. */
function isConfigCommitted(driver: FaultScriptDriver, leader: NodeId): boolean {
  const node = driver.node(leader);
  return node !== null && node.configIndex <= node.commitIndex && node.config.votersOutgoing.length === 0;
}

/** Returns whether the leader knows that node `id` has its whole log. */
function hasWholeLog(driver: FaultScriptDriver, leader: NodeId, id: NodeId): boolean {
  const node = driver.node(leader);
  return node !== null && node.progress[id]?.matchIndex === lastIndex(node.log);
}

/** A learner is promoted but doesn't hear of it, and its vote is needed when the leader crashes (dissertation §4.2.1). */
function missedPromotion(driver: FaultScriptDriver, leader: NodeId): void {
  const { config } = driver.node(leader) ?? {};
  if (config === undefined || !driver.write(leader)) return;
  const learner = config.learners[0] ?? driver.randomNode(leader);
  if (!config.learners.includes(learner)) {
    driver.inject({ type: 'change', via: leader, voters: config.voters.filter((id) => id !== learner), learners: [learner] });
    driver.waitUntil(
      () => isConfigCommitted(driver, leader) && driver.node(learner)?.role === 'learner' && hasWholeLog(driver, leader, learner),
      3,
    );
  }
  const voters = driver.node(leader)?.config.voters ?? [];
  driver.inject({ type: 'cut', links: driver.others(learner).map((from) => ({ from, to: learner })) });
  driver.inject({ type: 'change', via: leader, voters: [...voters, learner], learners: [] });
  const usesNewConfig = (id: NodeId): boolean =>
    driver.node(id)?.config.voters.includes(learner) === true && driver.node(id)?.config.votersOutgoing.length === 0;
  driver.waitUntil(() => isConfigCommitted(driver, leader) && driver.others(learner).every(usesNewConfig), 3);
  driver.inject({ type: 'crash', node: leader });
  driver.heal();
}

/**
 * Two nodes start elections, sometimes repeatedly. Their requests and votes are held back and then arrive in any order, some of
 * them twice (paper §5.2).
 */
function competingCandidates(driver: FaultScriptDriver, leader: NodeId): void {
  const one = driver.randomNode(leader);
  const two = driver.randomNode(one, leader);
  const isVote = ({ type }: Message): boolean => type === 'RequestVote' || type === 'RequestVoteReply';
  if (randomChance(driver.prng, 0.7)) {
    driver.inject({ type: 'crash', node: leader });
    // Wait until the followers stop ignoring vote requests in favour of the old leader.
    driver.wait(0.8 * driver.minTimeout, 1.1 * driver.minTimeout);
  }
  driver.campaign(one);
  const first = driver.hold(driver.minTimeout / pickRandomElement(driver.prng, [50, 50, 4]), isVote);
  driver.campaign(two);
  if (randomChance(driver.prng, 0.15)) driver.campaign(one);
  const held = [...first, ...driver.hold(driver.minTimeout / pickRandomElement(driver.prng, [50, 4]), isVote)];
  for (const { id } of held) if (randomChance(driver.prng, 0.2)) driver.inject({ type: 'duplicate', message: id });
  driver.inject({ type: 'restart', node: leader });
  // The losing candidate may hear from the winner as leader before it receives the winner's vote request.
  const toWin = ({ message: { from, to } }: Envelope): boolean => from === one && to !== two;
  driver.release(held.filter((envelope) => toWin(envelope) || randomChance(driver.prng, 0.2)));
  driver.wait(driver.minTimeout / 10, driver.minTimeout / 2);
  driver.release(held);
}

/**
 * A voter crashes between granting a vote and writing it to disk, restarts, and gets a request from another candidate (paper,
 * Figure 2).
 */
function forgottenVote(driver: FaultScriptDriver, leader: NodeId): void {
  driver.inject({ type: 'disk', settings: { fsyncMs: [driver.minTimeout / 20, driver.minTimeout / 5] } });
  const candidate = driver.randomNode(leader);
  const voter = driver.randomNode(candidate);
  driver.partition(...driver.others(leader));
  driver.campaign(candidate);
  const late = driver.hold(driver.minTimeout / 2, ({ type, to }) => type === 'RequestVote' && to !== voter);
  driver.inject({ type: 'crash', node: voter });
  driver.wait(0, driver.minTimeout / 10);
  driver.inject({ type: 'restart', node: voter });
  driver.campaign(driver.randomNode(candidate, voter));
  driver.release(late);
  driver.heal();
}

/**
 * A leader keeps appending, alone or with one follower, while the rest elect another. Then the old leader returns with
 * uncommitted entries (paper §5.3 and §5.4.2).
 */
function oldLeaderReturns(driver: FaultScriptDriver, leader: NodeId): void {
  const leaderSide = randomChance(driver.prng, 0.6) ? [leader, driver.randomNode(leader)] : [leader];
  driver.partition(...leaderSide);
  driver.propose(leader, pickRandomElement(driver.prng, [1, 2, 4]));
  driver.wait(driver.minTimeout / 10, driver.minTimeout);
  const next = driver.waitForLeader(...leaderSide);
  if (next === null) return driver.heal();
  driver.propose(next, pickRandomElement(driver.prng, [0, 1, 3]));
  driver.wait(0, driver.minTimeout / 4);
  if (randomChance(driver.prng, 0.4)) driver.inject({ type: 'crash', node: next });
  driver.heal();
  driver.wait(0, driver.minTimeout / 4);
  if (randomChance(driver.prng, 0.4)) driver.campaign(leader);
  driver.inject({ type: 'restart', node: next });
  driver.wait(0, driver.minTimeout);
}

/** A node that lacks the newest entries has a fast clock, so it starts elections before the nodes that could win (paper §5.2). */
function outdatedNodeWithFastClock(driver: FaultScriptDriver, leader: NodeId): void {
  const loser = driver.randomNode(leader);
  driver.partition(loser);
  for (let i = 0; i < 2; i += 1) driver.write(leader);
  driver.wait(0, driver.minTimeout / 2);
  if (!usesLeaseReads(driver.run.simulation.setup))
    driver.inject({ type: 'clockRate', node: loser, rate: pickRandomElement(driver.prng, [2, 2.5, 3, 4]) });
  driver.inject({ type: 'crash', node: leader });
  driver.heal();
}

/**
 * A partitioned node, perhaps with uncommitted entries of its own, returns after the others have compacted their logs (paper §7,
 * Figure 13).
 */
function returnToCompactedLog(driver: FaultScriptDriver, leader: NodeId): void {
  const away = randomChance(driver.prng, 0.6) ? leader : driver.randomNode(leader);
  driver.partition(away);
  driver.propose(away, pickRandomElement(driver.prng, [0, 1, 4]));
  const next = driver.waitForLeader(away);
  if (next === null) return driver.heal();
  for (let i = 0; i < 3; i += 1) if (randomChance(driver.prng, 0.8)) driver.write(next);
  driver.wait(0, driver.minTimeout / 2);
  for (const node of driver.others(away)) if (randomChance(driver.prng, 0.8)) driver.inject({ type: 'compact', node, upTo: null });
  driver.heal();
  driver.wait(driver.minTimeout / 4, driver.minTimeout);
}

/** An old AppendEntries arrives after its receiver has compacted those entries (paper §7). */
function lateEntries(driver: FaultScriptDriver, leader: NodeId): void {
  const follower = driver.randomNode(leader);
  driver.propose(leader, 2);
  const late = driver.hold(driver.minTimeout / 10, ({ to, type }) => to === follower && type === 'AppendEntries');
  for (const { id } of late) driver.inject({ type: 'duplicate', message: id });
  driver.release(late);
  driver.write(leader);
  driver.wait(driver.minTimeout / 4, driver.minTimeout / 2);
  driver.inject({ type: 'compact', node: follower, upTo: null });
  driver.propose(leader, 2);
  driver.wait(0, driver.minTimeout / 10);
  const again = driver.run.simulation.inFlight().filter(({ deliverAt }) => deliverAt === null);
  driver.release(again);
}

/** A client gets no reply and sends its command again, possibly to the next leader (dissertation §6.3). */
function retriedRequest(driver: FaultScriptDriver, leader: NodeId): void {
  const seq = driver.run.simulation.requests.length + 1;
  const command = { append: ['list', `v${seq}`], client: 'c1', seq } as const;
  driver.inject({ type: 'propose', to: leader, command });
  driver.wait(0, driver.minTimeout / 4);
  if (randomChance(driver.prng, 0.5)) driver.inject({ type: 'crash', node: leader });
  const next = driver.waitForLeader();
  if (next !== null) driver.inject({ type: 'propose', to: next, command }, { type: 'propose', to: next, command });
  driver.wait(0, driver.minTimeout / 4);
  driver.inject({ type: 'restart', node: leader });
}

/**
 * A new leader changes the membership immediately after its election, while the previous leader is making a different change
 * (dissertation §4.1).
 */
function concurrentMembershipChanges(driver: FaultScriptDriver, leader: NodeId): void {
  const change = (via: NodeId, leavingNode: NodeId): void => {
    const voters = driver.node(via)?.config.voters ?? [];
    driver.inject({
      type: 'change',
      via,
      voters: voters.filter((id) => id !== leavingNode),
      learners: driver.node(via)?.config.learners ?? [],
    });
  };
  driver.partition(leader);
  change(leader, driver.randomNode(leader));
  const next = driver.waitForLeader(leader);
  if (next === null) return driver.heal();
  change(next, driver.randomNode(next));
  driver.read(next);
  driver.wait(0, driver.minTimeout / 2);
  if (randomChance(driver.prng, 0.5)) driver.partition(next);
  else driver.heal();
  driver.wait(driver.minTimeout, 2 * driver.maxTimeout);
  driver.heal();
}

/**
 * The network is partitioned during a leadership transfer. Either the successor wins and the old leader gets reads, or the others
 * carry on without the successor (dissertation §3.10 and §6.4.1).
 */
function interruptedTransfer(driver: FaultScriptDriver, leader: NodeId): void {
  const successor = driver.randomNode(leader);
  driver.write(leader);
  driver.inject({ type: 'transfer', from: leader, to: successor });
  const isTimeoutNowSent = (): boolean => driver.node(leader)?.transfer?.told === true;
  if (!driver.waitUntil(isTimeoutNowSent, 1)) return;
  if (randomChance(driver.prng, 0.5)) {
    // The successor wins, and the old leader doesn't hear of it.
    driver.inject({ type: 'cut', links: driver.others(leader).map((from) => ({ from, to: leader })) });
    const next = driver.waitForLeader(leader);
    if (next !== null && driver.write(next)) for (let reads = 0; reads < 3; reads += 1) driver.read(leader);
  } else {
    // The successor's vote requests are lost, and the others continue without it in the earlier term.
    driver.inject({ type: 'cut', links: driver.others(successor).map((to) => ({ from: successor, to })) });
    driver.wait(driver.minTimeout, 1.5 * driver.minTimeout);
    driver.propose(leader, 2);
    driver.partition(successor);
    driver.wait(driver.minTimeout / 4, driver.minTimeout);
    driver.inject({ type: 'crash', node: leader });
  }
  driver.heal();
}

/**
 * One node's vote requests are lost again and again, which raises its term. The others continue in an earlier term and then lose
 * their leader (dissertation §9.6).
 */
function lostVoteRequests(driver: FaultScriptDriver, leader: NodeId): void {
  const candidate = driver.randomNode(leader);
  driver.partition(...driver.others(leader));
  driver.drop(
    pickRandomElement(driver.prng, [2, 4, 6]) * driver.maxTimeout,
    ({ type, from }) => type === 'RequestVote' || (type === 'PreVote' && from !== candidate),
  );
  driver.partition(candidate);
  const next = driver.waitForLeader(candidate);
  if (next === null) return driver.heal();
  driver.write(next);
  driver.wait(0, driver.minTimeout / 2);
  driver.inject({ type: 'crash', node: next });
  driver.heal();
}

/**
 * A deposed leader has its log truncated by its successor, and then becomes leader again. Acknowledgements from its first term
 * arrive only now (paper §5.1).
 */
function lateAcknowledgements(driver: FaultScriptDriver, leader: NodeId): void {
  // The leader and one follower must be a minority, and the other nodes a majority.
  if (driver.ids.length < 5) return;
  const follower = driver.randomNode(leader);
  driver.partition(leader, follower);
  driver.propose(leader, 3);
  const late = driver.hold(
    driver.minTimeout / pickRandomElement(driver.prng, [4, 1]),
    ({ to, type }) => to === leader && type === 'AppendEntriesReply',
  );
  if (driver.waitForLeader(leader, follower) === null) return driver.heal();
  driver.heal();
  const next = driver.waitForLeader(leader, follower);
  if (next === null) return;
  driver.write(next);
  driver.waitUntil(() => driver.node(leader)?.leaderId === next && driver.node(leader)?.commitIndex === driver.node(next)?.commitIndex, 4);
  driver.inject({ type: 'transfer', from: next, to: leader });
  driver.waitUntil(() => driver.node(leader)?.role === 'leader', 2);
  driver.inject({ type: 'cut', links: [{ from: leader, to: follower }] });
  driver.propose(leader, 3);
  driver.wait(0, driver.minTimeout / 4);
  driver.release(late, true);
  driver.heal();
}

/** All or most nodes lose power at once, at a random moment during some writes (paper, Figure 2). */
function powerCut(driver: FaultScriptDriver, leader: NodeId): void {
  driver.inject({ type: 'disk', settings: { fsyncMs: [0, driver.minTimeout / pickRandomElement(driver.prng, [2, 10, 50])] } });
  driver.propose(leader, 2);
  driver.wait(0, driver.minTimeout / 4);
  const crashed = driver.ids.filter(() => randomChance(driver.prng, 0.8));
  for (const node of crashed) driver.inject({ type: 'crash', node });
  driver.wait(0, driver.minTimeout);
  for (const node of crashed) driver.inject({ type: 'restart', node });
}

/**
 * A scripted sequence of faults for the fuzzer, which forces other nodes to start elections while `leader` may still serve reads
 * from its lease. One of them may not have heard from the leader for a whole lease (dissertation §6.4.1).
 */
export function forceElectionDuringLease(driver: FaultScriptDriver, leader: NodeId): void {
  driver.inject({ type: 'network', link: null, settings: { latencyMs: [0, driver.minTimeout / 50], loss: 0 } });
  driver.write(leader);
  driver.inject({ type: 'cut', links: [{ from: leader, to: driver.randomNode(leader) }] });
  driver.wait(0, 1.2 * driver.minTimeout);
  driver.partition(leader);
  for (let left = 3; left > 0; left -= 1) {
    driver.campaign(driver.randomNode(leader));
    driver.wait(0, driver.minTimeout / 10);
    const [next] = nodesClaimingLeadership(driver.run.simulation);
    if (next !== undefined && next !== leader && driver.write(next)) driver.read(leader);
  }
  if (randomChance(driver.prng, 0.5)) driver.heal();
}

export const faultScripts: readonly FaultScript[] = [
  leaderWithSlowClock,
  readFromDeposedLeader,
  missedPromotion,
  competingCandidates,
  forgottenVote,
  outdatedNodeWithFastClock,
  oldLeaderReturns,
  returnToCompactedLog,
  lateEntries,
  retriedRequest,
  concurrentMembershipChanges,
  interruptedTransfer,
  lostVoteRequests,
  lateAcknowledgements,
  powerCut,
];
