// Decides which node counts as the cluster's leader. Every view uses this module, so that views cannot disagree.
//
// A leader can commit as long as a majority of voters can still follow it. A voter can follow if it is up, its link to the leader
// works in both directions, and it is not in a later term (in which it would reject the leader's messages).
//
// A higher term elsewhere does not by itself depose a leader. For example, if S1 leads term 2 with S2, and the isolated S3 has
// reached term 9 by timing out repeatedly, S1 is still the leader. If S2 also moves to term 9, S1 has lost its majority and is
// stale.
//
// The decision uses only the state at one moment, so a past moment gives the same answer as it did live.

import { allVoters, otherMembers } from '../raft/members.ts';
import type { Configuration, NodeId, Role, Term } from '../raft/types.ts';
import type { LinkEnd, NodeStallPeriod } from './command.ts';

/** The fields of a node that are needed to decide who the leader is. */
export interface NodeWithRole extends NetworkNode {
  readonly role: Role;
  readonly currentTerm: Term;
}

/** The cluster state from which the leader is decided. A `Frame` satisfies this type. */
export interface LeaderDetectionInput<N extends NodeWithRole = NodeWithRole> extends NetworkTopology<N> {
  /** The highest term in which a leader has been elected so far. If absent, only the current leaders' terms are considered. */
  readonly ledTerm?: Term;
}

/**
 * Why a leader cannot commit.
 * - `paused`: its process is paused.
 * - `reach`: too few voters are up and connected to it.
 * - `terms`: it reaches a majority, but too many of those voters are in a later term.
 */
export type LeaderCannotCommitReason = 'paused' | 'reach' | 'terms';

/** The cluster's leader at one moment, and every other node that considers itself leader. */
export interface ClusterLeadership<N extends NodeWithRole = NodeWithRole> {
  /** The leader with the highest term. Null if there is none, or if all remaining leaders have been replaced. */
  readonly leader: N | null;
  /** Why `leader` cannot commit. Null if it can, or if there is no leader. */
  readonly blockedBy: LeaderCannotCommitReason | null;
  /** Other leaders of the same term as `leader`, which violates Election Safety (paper §5.2). */
  readonly rivals: readonly N[];
  /** Nodes that still consider themselves leader although a leader was elected in a later term. */
  readonly replaced: readonly N[];
  /** The stale leaders, which can no longer commit: they were replaced, or have lost their majority while others are in a later term. */
  readonly old: ReadonlySet<NodeId>;
}

/**
 * Returns the self-declared leader with the highest term, without analysing whether it can commit. Used while a lesson hides
 * conclusions, because that may be the lesson's question.
 */
export function findSelfDeclaredLeadership<N extends NodeWithRole>({ nodes }: LeaderDetectionInput<N>): ClusterLeadership<N> {
  const leaders = nodes.filter(({ role, status }) => role === 'leader' && status !== 'down');
  const leader = leaders.reduce<N | null>((best, node) => (best === null || node.currentTerm > best.currentTerm ? node : best), null);
  return { leader, blockedBy: null, rivals: [], replaced: [], old: new Set() };
}

/** Decides who the leader is, whether it can commit, and which other leaders are stale. */
export function computeLeadership<N extends NodeWithRole>(moment: LeaderDetectionInput<N>): ClusterLeadership<N> {
  const leaders = moment.nodes.filter(({ role, status }) => role === 'leader' && status !== 'down');
  const [first, ...others] = leaders;
  if (first === undefined) return { leader: null, blockedBy: null, rivals: [], replaced: [], old: new Set() };
  const newest = others.reduce((best, node) => (node.currentTerm > best.currentTerm ? node : best), first);
  const highest = Math.max(...moment.nodes.map(({ currentTerm }) => currentTerm));
  // A bug can shrink the quorum, so that a replaced leader can still commit. Such a leader does not count as stale.
  const old = leaders.filter(
    (each) => each.currentTerm < newest.currentTerm && !isMajority(moment, each.config, votersSupportingLeader(moment, each)),
  );
  const follows = isMajority(moment, newest.config, votersSupportingLeader(moment, newest));
  if (!follows && highest > newest.currentTerm) old.push(newest);
  // A leader was elected in a later term, but has since crashed or stepped down.
  const isReplaced = !follows && (moment.ledTerm ?? 0) > newest.currentTerm;
  const current = isReplaced ? [] : leaders.filter(({ currentTerm }) => currentTerm === newest.currentTerm);
  return {
    leader: isReplaced ? null : newest,
    blockedBy: isReplaced ? null : blockReasonOf(moment, newest, follows),
    rivals: current.filter((node) => node !== newest),
    replaced: leaders.filter((node) => !current.includes(node)),
    old: new Set(old.map(({ id }) => id)),
  };
}

/**
 * Returns the voters that can follow `leader`, including itself: they can exchange messages with it and are not in a later term.
 * Whether the leader itself is paused is ignored.
 */
export function votersSupportingLeader<N extends NodeWithRole>(moment: LeaderDetectionInput<N>, leader: N): NodeId[] {
  const voters = new Set(allVoters(leader.config));
  return [leader, ...reachablePeers(moment, leader)]
    .filter(({ id, currentTerm }) => voters.has(id) && currentTerm <= leader.currentTerm)
    .map(({ id }) => id);
}

function blockReasonOf<N extends NodeWithRole>(
  moment: LeaderDetectionInput<N>,
  leader: N,
  follows: boolean,
): LeaderCannotCommitReason | null {
  if (leader.status === 'paused') return 'paused';
  if (follows) return null;
  return isMajority(moment, leader.config, [leader.id, ...reachablePeers(moment, leader).map(({ id }) => id)]) ? 'terms' : 'reach';
}

// Connectivity and quorums.

/** The fields of a node that are needed to decide which peers it can reach. */
export interface NetworkNode {
  readonly id: NodeId;
  readonly status: 'up' | 'paused' | 'down';
  readonly config: Configuration;
  readonly slow?: { readonly stall: NodeStallPeriod | null };
}

/** A set of nodes and the links between them that are cut. A `Frame` satisfies this type. */
export interface NetworkTopology<N extends NetworkNode = NetworkNode> {
  readonly nodes: readonly N[];
  readonly cuts: readonly LinkEnd[];
  /** The links that lose every new message. Unlike a cut, that doesn't affect messages in flight. */
  readonly deadLinks?: readonly LinkEnd[];
  /** The quorum size that these nodes use, indexed by the number of voters. If absent, it is more than half, as in the paper. */
  readonly enough?: readonly number[];
}

export function isUp({ status }: Pick<NetworkNode, 'status'>): boolean {
  return status === 'up';
}

/** Returns whether the node is up, or is slow and only stalled, so that it will reply without anybody's help. */
export function isAvailable(node: NetworkNode): boolean {
  return isUp(node) || (node.status === 'paused' && Boolean(node.slow?.stall));
}

/** Returns the members of the node's configuration that are available and connected to it in both directions. */
export function reachablePeers<N extends NetworkNode>({ nodes, cuts, deadLinks = [] }: NetworkTopology<N>, node: N): N[] {
  const members = new Set(otherMembers(node.config, node.id));
  const apart = new Set<NodeId>();
  for (const { from, to } of [...cuts, ...deadLinks]) {
    if (from === node.id) apart.add(to);
    if (to === node.id) apart.add(from);
  }
  return nodes.filter((peer) => members.has(peer.id) && isAvailable(peer) && !apart.has(peer.id));
}

/**
 * The quorum sizes that a cluster's nodes use, which a bug can change. A `Frame` satisfies this type, and `{}` selects the
 * paper's majorities.
 */
export type QuorumSizes = Pick<NetworkTopology, 'enough'>;

/**
 * Returns how many out of `voters` voters make a majority (paper §5.2), according to the given quorum sizes if they override the
 * usual one.
 */
export function majoritySize(voters: number, { enough }: QuorumSizes): number {
  return enough?.[voters] ?? Math.floor(voters / 2) + 1;
}

/**
 * Returns whether `ids` form a majority of the configuration. A joint configuration requires a majority of both the old and the
 * new voters (paper §5.2, §6).
 */
export function isMajority(quorumSizes: QuorumSizes, { voters, votersOutgoing }: Configuration, ids: Iterable<NodeId>): boolean {
  const counted = new Set(ids);
  const holds = (half: readonly NodeId[]) => half.filter((voter) => counted.has(voter)).length >= majoritySize(half.length, quorumSizes);
  return holds(voters) && (votersOutgoing.length === 0 || holds(votersOutgoing));
}

/** Returns the peers with which a node can exchange messages, and whether the node and those peers form a majority of its voters. */
export function quorumReachabilityOf<N extends NetworkNode>(
  connected: NetworkTopology<N>,
  node: N,
): { readonly peers: readonly NodeId[]; readonly majority: boolean } {
  const peers = reachablePeers(connected, node).map(({ id }) => id);
  return { peers, majority: isMajority(connected, node.config, [node.id, ...peers]) };
}
