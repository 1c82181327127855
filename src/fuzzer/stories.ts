/** What mistakes have needed, told with chance in every detail: a dozen short sequences that random commands hardly come to. */
import { lastIndex } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { NodeId } from '../raft/types.ts';
import type { Envelope } from '../trace/event.ts';
import { chance, pick, trustsClocks } from './randomSetup.ts';
import { believers } from './swarm.ts';
import type { Teller } from './teller.ts';

/** One story, for a cluster that `leader` leads now. */
export type FuzzStory = (teller: Teller, leader: NodeId) => void;

/** A leader whose clock is slow is cut off; the others elect and write; it is read from (T6.4.1). */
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

/** A leader is cut off and doesn't know of the next one; both are read from at once, and what the first heard before comes late (T6.4). */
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

/** Has this leader committed the configuration that it goes by, and is it no joint one? */
function isSettled(t: Teller, leader: NodeId): boolean {
  const node = t.node(leader);
  return node !== null && node.configIndex <= node.commitIndex && node.config.votersOutgoing.length === 0;
}

/** Does this leader know that `id` has all of its log? */
function holdsAll(t: Teller, leader: NodeId, id: NodeId): boolean {
  const node = t.node(leader);
  return node !== null && node.progress[id]?.matchIndex === lastIndex(node.log);
}

/** A learner is promoted, doesn't hear of it, and is needed when the leader crashes (T4.2.1). */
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

/** Two campaign, more than once; requests and votes are held, and arrive in any order, some twice (P5.2). */
function rivals(t: Teller, leader: NodeId): void {
  const one = t.any(leader);
  const two = t.any(one, leader);
  const isVote = ({ type }: Message): boolean => type === 'RequestVote' || type === 'RequestVoteReply';
  if (chance(t.prng, 0.7)) {
    t.give({ type: 'crash', node: leader });
    // Until nobody keeps to the leader that it heard.
    t.wait(0.8 * t.low, 1.1 * t.low);
  }
  t.campaign(one);
  const first = t.hold(t.low / pick(t.prng, [50, 50, 4]), isVote);
  t.campaign(two);
  if (chance(t.prng, 0.15)) t.campaign(one);
  const held = [...first, ...t.hold(t.low / pick(t.prng, [50, 4]), isVote)];
  for (const { id } of held) if (chance(t.prng, 0.2)) t.give({ type: 'duplicate', message: id });
  t.give({ type: 'restart', node: leader });
  // The other candidate may hear of the winner before it hears its request.
  const toWin = ({ message: { from, to } }: Envelope): boolean => from === one && to !== two;
  t.release(held.filter((envelope) => toWin(envelope) || chance(t.prng, 0.2)));
  t.wait(t.low / 10, t.low / 2);
  t.release(held);
}

/** A voter crashes between the vote and the disk, comes back, and is asked by another (P Fig. 2). */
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

/** A leader goes on with one follower, the rest elects another; then the old one is back with a tail (P5.3, P5.4.2). */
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

/** A node without the newest entries has a fast clock: it campaigns before those that could win (P5.2). */
function eagerLoser(t: Teller, leader: NodeId): void {
  const loser = t.any(leader);
  t.apart(loser);
  for (let i = 0; i < 2; i += 1) t.write(leader);
  t.wait(0, t.low / 2);
  if (!trustsClocks(t.run.simulation.setup)) t.give({ type: 'clockRate', node: loser, rate: pick(t.prng, [2, 2.5, 3, 4]) });
  t.give({ type: 'crash', node: leader });
  t.heal();
}

/** Who was away, perhaps with a tail of its own, finds the log compacted (P7, Fig. 13). */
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

/** What a leader sent long ago arrives when its receiver has compacted it away (P7). */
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

/** A client hears nothing, and asks again, at the next leader too (T6.3). */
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

/** Members change as soon as somebody leads, while an earlier leader is at it too (T4.1). */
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

/** A leader hands over, and the network parts then: it goes on alone, or its successor does, and is read from (T3.10, T6.4.1). */
function handover(t: Teller, leader: NodeId): void {
  const successor = t.any(leader);
  t.write(leader);
  t.give({ type: 'transfer', from: leader, to: successor });
  const isTold = (): boolean => t.node(leader)?.transfer?.told === true;
  if (!t.until(isTold, 1)) return;
  if (chance(t.prng, 0.5)) {
    // The successor wins, and its old leader doesn't hear of it.
    t.give({ type: 'cut', links: t.others(leader).map((from) => ({ from, to: leader })) });
    const next = t.leader(leader);
    if (next !== null && t.write(next)) for (let reads = 0; reads < 3; reads += 1) t.read(leader);
  } else {
    // The successor campaigns and isn't heard; the others go on without it, in the earlier term.
    t.give({ type: 'cut', links: t.others(successor).map((to) => ({ from: successor, to })) });
    t.wait(t.low, 1.5 * t.low);
    t.propose(leader, 2);
    t.apart(successor);
    t.wait(t.low / 4, t.low);
    t.give({ type: 'crash', node: leader });
  }
  t.heal();
}

/** One asks for votes again and again, and its requests are lost; the others go on in an earlier term, and lose their leader (T9.6). */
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

/** A leader leads again, after another that had its log cut; what was acknowledged in between times arrives now (P5.1). */
function lateAcknowledgements(t: Teller, leader: NodeId): void {
  // The two have to be fewer than half, and the others a majority.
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

/** The power goes, everywhere or nearly, at any moment (P Fig. 2). */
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
 * Others than `leader` are told to campaign while it still reads by what they promised it; one of them may have heard
 * nothing of it for as long as a promise holds (T6.4.1).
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
