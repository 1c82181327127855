/**
 * The fuzzer's fault scripts: short sequences of faults that known Raft bugs have needed, and that purely random commands rarely
 * produce. Each script randomises its details, such as the nodes and the delays.
 */
import { lastIndex } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { Envelope } from '../trace/event.ts';
import { chance, pick, trustsClocks } from './randomSetup.ts';
import { believers } from './swarm.ts';
import type { Teller } from './teller.ts';

/** A scripted sequence of faults and requests, for a cluster whose current leader is `leader`. */
export type FuzzStory = (teller: Teller, leader: NodeId) => void;

/**
 * A leader with a slow clock is partitioned. The others elect a new leader and write, and then the old leader gets reads
 * (dissertation §6.4.1).
 */
function slowLeader(t: Teller, leader: NodeId): void {
  const { clockDriftBound } = t.run.simulation.setup.cluster.options;
  for (const node of t.others(leader)) t.give({ type: 'clockRate', node, rate: 1 + clockDriftBound });
  t.give({ type: 'clockRate', node: leader, rate: 1 }, { type: 'network', link: null, settings: { latencyMs: [0, t.low / 100] } });
  t.write(leader);
  t.wait(0, t.low / 2);
  t.apart(leader);
  const next = t.leader(leader);
  if (next === null || !t.write(next)) return;
  for (let reads = 0; reads < 3; reads += 1) {
    t.read(leader);
    t.wait(0, t.low / 10);
  }
  t.heal();
}

/**
 * A partitioned leader doesn't know that it has been replaced. Both leaders get reads, and replies sent to the old one before the
 * partition arrive late (dissertation §6.4).
 */
function blindLeader(t: Teller, leader: NodeId): void {
  if (chance(t.prng, 0.5)) t.write(leader);
  const late = t.hold(t.low / pick(t.prng, [100, 4]), ({ to, type }) => to === leader && type === 'AppendEntriesReply');
  t.apart(leader);
  const next = t.leader(leader);
  if (next === null) return;
  if (chance(t.prng, 0.5)) t.read(next);
  if (chance(t.prng, 0.8)) t.write(next);
  t.read(leader);
  t.release(late);
  t.heal();
}

/** Returns whether the leader's current configuration is committed and is not a joint one. */
function isSettled(t: Teller, leader: NodeId): boolean {
  const node = t.node(leader);
  return node !== null && node.configIndex <= node.commitIndex && node.config.votersOutgoing.length === 0;
}

/** Returns whether the leader knows that node `id` has its whole log. */
function holdsAll(t: Teller, leader: NodeId, id: NodeId): boolean {
  const node = t.node(leader);
  return node !== null && node.progress[id]?.matchIndex === lastIndex(node.log);
}

/** A learner is promoted but doesn't hear of it, and its vote is needed when the leader crashes (dissertation §4.2.1). */
function unheardPromotion(t: Teller, leader: NodeId): void {
  const { config } = t.node(leader) ?? {};
  if (config === undefined || !t.write(leader)) return;
  const learner = config.learners[0] ?? t.any(leader);
  if (!config.learners.includes(learner)) {
    t.give({ type: 'change', via: leader, voters: config.voters.filter((id) => id !== learner), learners: [learner] });
    t.until(() => isSettled(t, leader) && t.node(learner)?.role === 'learner' && holdsAll(t, leader, learner), 3);
  }
  const voters = t.node(leader)?.config.voters ?? [];
  t.give({ type: 'cut', links: t.others(learner).map((from) => ({ from, to: learner })) });
  t.give({ type: 'change', via: leader, voters: [...voters, learner], learners: [] });
  const goesByIt = (id: NodeId): boolean =>
    t.node(id)?.config.voters.includes(learner) === true && t.node(id)?.config.votersOutgoing.length === 0;
  t.until(() => isSettled(t, leader) && t.others(learner).every(goesByIt), 3);
  t.give({ type: 'crash', node: leader });
  t.heal();
}

/**
 * Two nodes start elections, sometimes repeatedly. Their requests and votes are held back and then arrive in any order, some of
 * them twice (paper §5.2).
 */
function rivals(t: Teller, leader: NodeId): void {
  const one = t.any(leader);
  const two = t.any(one, leader);
  const isVote = ({ type }: Message): boolean => type === 'RequestVote' || type === 'RequestVoteReply';
  if (chance(t.prng, 0.7)) {
    t.give({ type: 'crash', node: leader });
    // Wait until the followers stop ignoring vote requests in favour of the old leader.
    t.wait(0.8 * t.low, 1.1 * t.low);
  }
  t.campaign(one);
  const first = t.hold(t.low / pick(t.prng, [50, 50, 4]), isVote);
  t.campaign(two);
  if (chance(t.prng, 0.15)) t.campaign(one);
  const held = [...first, ...t.hold(t.low / pick(t.prng, [50, 4]), isVote)];
  for (const { id } of held) if (chance(t.prng, 0.2)) t.give({ type: 'duplicate', message: id });
  t.give({ type: 'restart', node: leader });
  // The losing candidate may hear from the winner as leader before it receives the winner's vote request.
  const toWin = ({ message: { from, to } }: Envelope): boolean => from === one && to !== two;
  t.release(held.filter((envelope) => toWin(envelope) || chance(t.prng, 0.2)));
  t.wait(t.low / 10, t.low / 2);
  t.release(held);
}

/**
 * A voter crashes between granting a vote and writing it to disk, restarts, and gets a request from another candidate (paper,
 * Figure 2).
 */
function forgottenVote(t: Teller, leader: NodeId): void {
  t.give({ type: 'disk', settings: { fsyncMs: [t.low / 20, t.low / 5] } });
  const candidate = t.any(leader);
  const voter = t.any(candidate);
  t.apart(...t.others(leader));
  t.campaign(candidate);
  const late = t.hold(t.low / 2, ({ type, to }) => type === 'RequestVote' && to !== voter);
  t.give({ type: 'crash', node: voter });
  t.wait(0, t.low / 10);
  t.give({ type: 'restart', node: voter });
  t.campaign(t.any(candidate, voter));
  t.release(late);
  t.heal();
}

/**
 * A leader keeps appending, alone or with one follower, while the rest elect another. Then the old leader returns with
 * uncommitted entries (paper §5.3 and §5.4.2).
 */
function oldLeaderReturns(t: Teller, leader: NodeId): void {
  const friends = chance(t.prng, 0.6) ? [leader, t.any(leader)] : [leader];
  t.apart(...friends);
  t.propose(leader, pick(t.prng, [1, 2, 4]));
  t.wait(t.low / 10, t.low);
  const next = t.leader(...friends);
  if (next === null) return t.heal();
  t.propose(next, pick(t.prng, [0, 1, 3]));
  t.wait(0, t.low / 4);
  if (chance(t.prng, 0.4)) t.give({ type: 'crash', node: next });
  t.heal();
  t.wait(0, t.low / 4);
  if (chance(t.prng, 0.4)) t.campaign(leader);
  t.give({ type: 'restart', node: next });
  t.wait(0, t.low);
}

/** A node that lacks the newest entries has a fast clock, so it starts elections before the nodes that could win (paper §5.2). */
function eagerLoser(t: Teller, leader: NodeId): void {
  const loser = t.any(leader);
  t.apart(loser);
  for (let i = 0; i < 2; i += 1) t.write(leader);
  t.wait(0, t.low / 2);
  if (!trustsClocks(t.run.simulation.setup)) t.give({ type: 'clockRate', node: loser, rate: pick(t.prng, [2, 2.5, 3, 4]) });
  t.give({ type: 'crash', node: leader });
  t.heal();
}

/**
 * A partitioned node, perhaps with uncommitted entries of its own, returns after the others have compacted their logs (paper §7,
 * Figure 13).
 */
function compacted(t: Teller, leader: NodeId): void {
  const away = chance(t.prng, 0.6) ? leader : t.any(leader);
  t.apart(away);
  t.propose(away, pick(t.prng, [0, 1, 4]));
  const next = t.leader(away);
  if (next === null) return t.heal();
  for (let i = 0; i < 3; i += 1) if (chance(t.prng, 0.8)) t.write(next);
  t.wait(0, t.low / 2);
  for (const node of t.others(away)) if (chance(t.prng, 0.8)) t.give({ type: 'compact', node, upTo: null });
  t.heal();
  t.wait(t.low / 4, t.low);
}

/** An old AppendEntries arrives after its receiver has compacted those entries (paper §7). */
function lateEntries(t: Teller, leader: NodeId): void {
  const follower = t.any(leader);
  t.propose(leader, 2);
  const late = t.hold(t.low / 10, ({ to, type }) => to === follower && type === 'AppendEntries');
  for (const { id } of late) t.give({ type: 'duplicate', message: id });
  t.release(late);
  t.write(leader);
  t.wait(t.low / 4, t.low / 2);
  t.give({ type: 'compact', node: follower, upTo: null });
  t.propose(leader, 2);
  t.wait(0, t.low / 10);
  const again = t.run.simulation.inFlight().filter(({ deliverAt }) => deliverAt === null);
  t.release(again);
}

/** A client gets no reply and sends its command again, possibly to the next leader (dissertation §6.3). */
function retried(t: Teller, leader: NodeId): void {
  const seq = t.run.simulation.requests.length + 1;
  const command = { append: ['list', `v${seq}`], client: 'c1', seq } as const;
  t.give({ type: 'propose', to: leader, command });
  t.wait(0, t.low / 4);
  if (chance(t.prng, 0.5)) t.give({ type: 'crash', node: leader });
  const next = t.leader();
  if (next !== null) t.give({ type: 'propose', to: next, command }, { type: 'propose', to: next, command });
  t.wait(0, t.low / 4);
  t.give({ type: 'restart', node: leader });
}

/**
 * A new leader changes the membership immediately after its election, while the previous leader is making a different change
 * (dissertation §4.1).
 */
function earlyChange(t: Teller, leader: NodeId): void {
  const change = (via: NodeId, leaves: NodeId): void => {
    const voters = t.node(via)?.config.voters ?? [];
    t.give({ type: 'change', via, voters: voters.filter((id) => id !== leaves), learners: t.node(via)?.config.learners ?? [] });
  };
  t.apart(leader);
  change(leader, t.any(leader));
  const next = t.leader(leader);
  if (next === null) return t.heal();
  change(next, t.any(next));
  t.read(next);
  t.wait(0, t.low / 2);
  if (chance(t.prng, 0.5)) t.apart(next);
  else t.heal();
  t.wait(t.low, 2 * t.high);
  t.heal();
}

/**
 * The network is partitioned during a leadership transfer. Either the successor wins and the old leader gets reads, or the others
 * carry on without the successor (dissertation §3.10 and §6.4.1).
 */
function handover(t: Teller, leader: NodeId): void {
  const successor = t.any(leader);
  t.write(leader);
  t.give({ type: 'transfer', from: leader, to: successor });
  const isTold = (): boolean => t.node(leader)?.transfer?.told === true;
  if (!t.until(isTold, 1)) return;
  if (chance(t.prng, 0.5)) {
    // The successor wins, and the old leader doesn't hear of it.
    t.give({ type: 'cut', links: t.others(leader).map((from) => ({ from, to: leader })) });
    const next = t.leader(leader);
    if (next !== null && t.write(next)) for (let reads = 0; reads < 3; reads += 1) t.read(leader);
  } else {
    // The successor's vote requests are lost, and the others continue without it in the earlier term.
    t.give({ type: 'cut', links: t.others(successor).map((to) => ({ from: successor, to })) });
    t.wait(t.low, 1.5 * t.low);
    t.propose(leader, 2);
    t.apart(successor);
    t.wait(t.low / 4, t.low);
    t.give({ type: 'crash', node: leader });
  }
  t.heal();
}

/**
 * One node's vote requests are lost again and again, which raises its term. The others continue in an earlier term and then lose
 * their leader (dissertation §9.6).
 */
function lostRequests(t: Teller, leader: NodeId): void {
  const candidate = t.any(leader);
  t.apart(...t.others(leader));
  t.lose(pick(t.prng, [2, 4, 6]) * t.high, ({ type, from }) => type === 'RequestVote' || (type === 'PreVote' && from !== candidate));
  t.apart(candidate);
  const next = t.leader(candidate);
  if (next === null) return t.heal();
  t.write(next);
  t.wait(0, t.low / 2);
  t.give({ type: 'crash', node: next });
  t.heal();
}

/**
 * A deposed leader has its log truncated by its successor, and then becomes leader again. Acknowledgements from its first term
 * arrive only now (paper §5.1).
 */
function lateAcknowledgements(t: Teller, leader: NodeId): void {
  // The leader and one follower must be a minority, and the other nodes a majority.
  if (t.ids.length < 5) return;
  const friend = t.any(leader);
  t.apart(leader, friend);
  t.propose(leader, 3);
  const late = t.hold(t.low / pick(t.prng, [4, 1]), ({ to, type }) => to === leader && type === 'AppendEntriesReply');
  if (t.leader(leader, friend) === null) return t.heal();
  t.heal();
  const next = t.leader(leader, friend);
  if (next === null) return;
  t.write(next);
  t.until(() => t.node(leader)?.leaderId === next && t.node(leader)?.commitIndex === t.node(next)?.commitIndex, 4);
  t.give({ type: 'transfer', from: next, to: leader });
  t.until(() => t.node(leader)?.role === 'leader', 2);
  t.give({ type: 'cut', links: [{ from: leader, to: friend }] });
  t.propose(leader, 3);
  t.wait(0, t.low / 4);
  t.release(late, true);
  t.heal();
}

/** All or most nodes lose power at once, at a random moment during some writes (paper, Figure 2). */
function powerCut(t: Teller, leader: NodeId): void {
  t.give({ type: 'disk', settings: { fsyncMs: [0, t.low / pick(t.prng, [2, 10, 50])] } });
  t.propose(leader, 2);
  t.wait(0, t.low / 4);
  const struck = t.ids.filter(() => chance(t.prng, 0.8));
  for (const node of struck) t.give({ type: 'crash', node });
  t.wait(0, t.low);
  for (const node of struck) t.give({ type: 'restart', node });
}

/**
 * A fault script that forces other nodes to start elections while `leader` may still serve reads from its lease. One of them may
 * not have heard from the leader for a whole lease (dissertation §6.4.1).
 */
export function earlyCampaign(t: Teller, leader: NodeId): void {
  t.give({ type: 'network', link: null, settings: { latencyMs: [0, t.low / 50], loss: 0 } });
  t.write(leader);
  t.give({ type: 'cut', links: [{ from: leader, to: t.any(leader) }] });
  t.wait(0, 1.2 * t.low);
  t.apart(leader);
  for (let left = 3; left > 0; left -= 1) {
    t.campaign(t.any(leader));
    t.wait(0, t.low / 10);
    const [next] = believers(t.run.simulation);
    if (next !== undefined && next !== leader && t.write(next)) t.read(leader);
  }
  if (chance(t.prng, 0.5)) t.heal();
}

export const stories: readonly FuzzStory[] = [
  slowLeader,
  blindLeader,
  unheardPromotion,
  rivals,
  forgottenVote,
  eagerLoser,
  oldLeaderReturns,
  compacted,
  lateEntries,
  retried,
  earlyChange,
  handover,
  lostRequests,
  lateAcknowledgements,
  powerCut,
];
