// Who leads: the one answer that every view gives.
//
// A leader that reaches a majority and hasn't been replaced leads. That some other node is in a higher term changes
// nothing: it may ask for votes for ever and not win. A majority counts as long as it can still follow the leader: each
// of them is up, both ways to it are open, and it is in no later term, in which it would refuse whatever the leader sends.
// So it is read off a moment alone, and a moment of the past says the same as when it was live.

import { allVoters, otherMembers } from '../../raft/quorum.ts';
import type { Configuration, NodeId, Role, Term } from '../../raft/types.ts';
import type { LinkEnd } from '../../trace/command.ts';

/** What counts of a node here. */
export interface Ranked extends Reachable {
  readonly role: Role;
  readonly currentTerm: Term;
}

export interface LedCluster<N extends Ranked = Ranked> extends Connected<N> {
  /** The highest term in which a leader has been elected so far; absent: that of those who are here. */
  readonly ledTerm?: Term;
}

/**
 * Why a leader can't commit. `paused`: its process stands still. `reach`: too few voters are up and can talk to it.
 * `terms`: a majority has gone on to a later term.
 */
export type Hindrance = 'paused' | 'reach' | 'terms';

export interface Leadership<N extends Ranked = Ranked> {
  /** Of the latest term that has a leader; null: no node leads, or only leaders are left that were replaced since. */
  readonly leader: N | null;
  /** Null: it can commit, or there is no leader. */
  readonly hindrance: Hindrance | null;
  /** Others that lead the very same term, which no rule of the paper allows. P5.2 */
  readonly rivals: readonly N[];
  /** Those who still think they lead, and were replaced. */
  readonly replaced: readonly N[];
  /** Leaders that can't commit any more: replaced, or without a majority while others are in a later term. */
  readonly old: ReadonlySet<NodeId>;
}

/** Who leads by their own account, and nothing of what they can do: that may be what somebody is asked. */
export function claimedBy<N extends Ranked>({ nodes }: LedCluster<N>): Leadership<N> {
  const leaders = nodes.filter(({ role, status }) => role === 'leader' && status !== 'down');
  const leader = leaders.reduce<N | null>((best, node) => (best === null || node.currentTerm > best.currentTerm ? node : best), null);
  return { leader, hindrance: null, rivals: [], replaced: [], old: new Set() };
}

export function leadershipOf<N extends Ranked>(moment: LedCluster<N>): Leadership<N> {
  const leaders = moment.nodes.filter(({ role, status }) => role === 'leader' && status !== 'down');
  const [first, ...others] = leaders;
  if (first === undefined) return { leader: null, hindrance: null, rivals: [], replaced: [], old: new Set() };
  const newest = others.reduce((best, node) => (node.currentTerm > best.currentTerm ? node : best), first);
  const highest = Math.max(...moment.nodes.map(({ currentTerm }) => currentTerm));
  // With a bug on, fewer may be enough, so that one that was replaced can commit as well.
  const old = leaders.filter(
    (each) => each.currentTerm < newest.currentTerm && !isMajority(moment, each.config, followersOf(moment, each)),
  );
  const follows = isMajority(moment, newest.config, followersOf(moment, newest));
  if (!follows && highest > newest.currentTerm) old.push(newest);
  // Whoever replaced it is gone already.
  const isReplaced = !follows && (moment.ledTerm ?? 0) > newest.currentTerm;
  const current = isReplaced ? [] : leaders.filter(({ currentTerm }) => currentTerm === newest.currentTerm);
  return {
    leader: isReplaced ? null : newest,
    hindrance: isReplaced ? null : hindranceOf(moment, newest, follows),
    rivals: current.filter((node) => node !== newest),
    replaced: leaders.filter((node) => !current.includes(node)),
    old: new Set(old.map(({ id }) => id)),
  };
}

/** Voters that `leader` has with it, itself among them: they can talk to it, and are in no later term. A pause of its own changes nothing. */
export function followersOf<N extends Ranked>(moment: LedCluster<N>, leader: N): NodeId[] {
  const voters = new Set(allVoters(leader.config));
  return [leader, ...peersOf(moment, leader)]
    .filter(({ id, currentTerm }) => voters.has(id) && currentTerm <= leader.currentTerm)
    .map(({ id }) => id);
}

function hindranceOf<N extends Ranked>(moment: LedCluster<N>, leader: N, follows: boolean): Hindrance | null {
  if (leader.status === 'paused') return 'paused';
  if (follows) return null;
  return isMajority(moment, leader.config, [leader.id, ...peersOf(moment, leader).map(({ id }) => id)]) ? 'terms' : 'reach';
}

// Who is up, and whom a node can talk to: what every sentence about a leader or a candidate depends on.

/** What counts of a node here. */
export interface Reachable {
  readonly id: NodeId;
  readonly status: 'up' | 'paused' | 'down';
  readonly config: Configuration;
}

/** Nodes, and the network between them. */
export interface Connected<N extends Reachable = Reachable> {
  readonly nodes: readonly N[];
  readonly cuts: readonly LinkEnd[];
  /** How many of so many voters are enough for these nodes, by the number of voters; absent: more than half, as in the paper. */
  readonly enough?: readonly number[];
}

export function isUp({ status }: Pick<Reachable, 'status'>): boolean {
  return status === 'up';
}

/** Members that a node can exchange messages with: both ways are open, and they are up to answer. */
export function peersOf<N extends Reachable>({ nodes, cuts }: Connected<N>, node: N): N[] {
  const members = new Set(otherMembers(node.config, node.id));
  const apart = new Set<NodeId>();
  for (const { from, to } of cuts) {
    if (from === node.id) apart.add(to);
    if (to === node.id) apart.add(from);
  }
  return nodes.filter((peer) => members.has(peer.id) && isUp(peer) && !apart.has(peer.id));
}

/** What says how these nodes count; a frame is one. */
export type Counting = Pick<Connected, 'enough'>;

/** How many of so many voters these nodes take for a majority. P5.2 */
export function majorityOf(voters: number, { enough }: Counting): number {
  return enough?.[voters] ?? Math.floor(voters / 2) + 1;
}

/** Are these nodes a majority of the configuration, of each half while it is joint? P5.2, P6 */
export function isMajority(counting: Counting, { voters, votersOutgoing }: Configuration, ids: Iterable<NodeId>): boolean {
  const counted = new Set(ids);
  const holds = (half: readonly NodeId[]) => half.filter((voter) => counted.has(voter)).length >= majorityOf(half.length, counting);
  return holds(voters) && (votersOutgoing.length === 0 || holds(votersOutgoing));
}

/** Whom a node can exchange messages with now, and whether they and it are a majority of its voters. */
export function canReach<N extends Reachable>(
  connected: Connected<N>,
  node: N,
): { readonly peers: readonly NodeId[]; readonly majority: boolean } {
  const peers = peersOf(connected, node).map(({ id }) => id);
  return { peers, majority: isMajority(connected, node.config, [node.id, ...peers]) };
}
