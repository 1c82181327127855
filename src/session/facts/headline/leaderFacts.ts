// Derives the details about a leader for the headline above the cluster diagram: what keeps it from committing, what else it is
// doing, and how far its log is replicated.

import type { Configuration, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Frame, NodeFrame } from '../../contract/frame.ts';
import {
  nodesAtHighestCommit,
  highestCommittedIndex,
  entryCommitStatus,
  raftGuaranteesApply,
  lastLogIndex,
  leadershipInFrame,
} from '../clusterFacts.ts';
import { findCommitBlocker, countVotes, type VoterSetTally } from '../entryCopies.ts';
import { membershipStatus } from '../members/memberFacts.ts';
import { quorumReachabilityOf, reachablePeers, isUp } from '../../../trace/whoLeads.ts';
import {
  type UnavailableNodes,
  unavailableNodes,
  candidatesAboveTerm,
  type PredictedStepDown,
  predictStepDown,
  predictFirstTimeout,
} from './electionFacts.ts';

/**
 * Something in progress at the leader besides replication: a leadership transfer, a joint configuration, new voters catching up,
 * or (`asked`) a pre-vote by other nodes. See paper §6 and dissertation §3.10, §4.2.1 and §9.6.
 */
export type OngoingLeaderOperation =
  | { readonly kind: 'transfer'; readonly target: NodeId; readonly told: boolean; readonly isReachable: boolean }
  /**
   * `until` is the index of the joint entry, which must commit first. Null if it has committed but the final configuration is not
   * appended yet.
   */
  | { readonly kind: 'joint'; readonly config: Configuration; readonly until: LogIndex | null }
  | {
      readonly kind: 'catchUp';
      readonly target: LogIndex;
      readonly joining: readonly { readonly node: NodeId; readonly matchIndex: LogIndex }[];
    }
  | { readonly kind: 'asked'; readonly askers: readonly NodeId[] };

/**
 * A leader from an earlier term, and its situation. `told` means that a reply with a later term is on its way to it from `by`;
 * the `reaches…` variants say whether it is connected to a majority.
 */
export type StaleLeaderFacts = { readonly node: NodeId; readonly term: Term } & (
  | { readonly because: 'told'; readonly by: NodeId }
  /** It can still commit, because a bug lets it form a quorum. */
  | { readonly because: 'commits' }
  | { readonly because: 'paused' | 'reachesMajority' }
  | { readonly because: 'reachesFew'; readonly peers: readonly NodeId[] }
);

/** Summarises how far the leader's log has been replicated and committed. */
export type ReplicationStatus =
  | { readonly kind: 'ownTerm'; readonly term: Term }
  /**
   * `waiting` entries up to index `last` need `missing` more copies. If that is 0, the leader is only waiting for acknowledgements.
   * `of` is the entry whose copies count, if entries from older terms are waiting for it.
   * With `isLeadersCount`, only the copies that the leader knows of count, so 0 means that it could commit and doesn't.
   */
  | {
      readonly kind: 'copies';
      readonly last: LogIndex;
      readonly waiting: number;
      readonly missing: number;
      readonly of?: LogIndex;
      readonly isLeadersCount: boolean;
    }
  | { readonly kind: 'empty' }
  /** Raft's guarantees do not apply to this run, so it is only known that the nodes in `by` consider the log committed up to `commit`. */
  | { readonly kind: 'believed'; readonly commit: LogIndex; readonly by: readonly NodeId[]; readonly everybody: boolean }
  | { readonly kind: 'behind'; readonly commit: LogIndex; readonly nodes: readonly NodeId[] }
  /** Every running member has the whole committed log. `outsiders` is true if some running nodes are not members and so receive nothing. */
  | { readonly kind: 'whole'; readonly commit: LogIndex; readonly outsiders: boolean };

/** The followers to which the leader is sending a snapshot, with the progress if there is only one. */
export type SnapshotTransferStatus =
  | { readonly kind: 'several'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'one'; readonly node: NodeId; readonly through: LogIndex; readonly bytes: number; readonly total: number | null };

/** The detail about the leader that is shown under the headline, the one-line summary of the cluster's state. */
export type LeaderHeadlineDetail =
  /** A node in a later term will force the leader to step down. */
  | ({ readonly kind: 'deposed' } & PredictedStepDown)
  | { readonly kind: 'paused'; readonly leader: NodeId; readonly next: NodeId | null }
  | {
      readonly kind: 'noMajority';
      readonly leader: NodeId;
      readonly peers: readonly NodeId[];
      /** In a joint configuration, the sets of voters in which the leader lacks a majority (paper §6). */
      readonly short: readonly VoterSetTally[];
      readonly checkQuorum: boolean;
      readonly next: NodeId | null;
    }
  | { readonly kind: 'task'; readonly leader: NodeId; readonly task: OngoingLeaderOperation }
  | { readonly kind: 'olds'; readonly olds: readonly StaleLeaderFacts[] }
  | {
      readonly kind: 'log';
      readonly absent: UnavailableNodes;
      readonly cutOff: readonly NodeId[];
      readonly snapshot: SnapshotTransferStatus | null;
      readonly log: ReplicationStatus;
    };

/**
 * Chooses the most important detail about the leader, to show under the one-line summary of the cluster's state. In order of
 * priority: it is paused, it lacks a majority, stale leaders exist, it is about to be deposed, it has another activity, or else
 * the state of its log.
 */
export function leaderHeadlineDetail(frame: Frame, leader: NodeFrame, checkQuorum: boolean): LeaderHeadlineDetail {
  const { blockedBy, replaced } = leadershipInFrame(frame);
  const { peers } = quorumReachabilityOf(frame, leader);
  if (blockedBy === 'paused' || blockedBy === 'reach') {
    const hasCandidate = candidatesAboveTerm(frame, leader.currentTerm).length > 0;
    const next = hasCandidate ? null : (predictFirstTimeout(frame)?.id ?? null);
    if (blockedBy === 'paused') return { kind: 'paused', leader: leader.id, next };
    return {
      kind: 'noMajority',
      leader: leader.id,
      peers,
      short: voterSetsWithoutMajority(frame, leader, peers),
      checkQuorum: leader.quorumDeadline !== null,
      next,
    };
  }
  if (replaced.length > 0) return { kind: 'olds', olds: replaced.map((old) => staleLeaderFacts(frame, old)) };
  const deposing = predictStepDown(frame, leader, checkQuorum);
  if (deposing !== null) return { kind: 'deposed', ...deposing };
  const task = ongoingLeaderOperation(frame, leader);
  if (task !== null) return { kind: 'task', leader: leader.id, task };
  const members = frame.nodes.filter((node) => isMember(leader, node));
  return {
    kind: 'log',
    absent: unavailableNodes(members),
    cutOff: members.filter((node) => node !== leader && isUp(node) && !peers.includes(node.id)).map(({ id }) => id),
    snapshot: snapshotTransferStatus(frame, leader),
    log: replicationStatus(frame, leader),
  };
}

/** Returns the leadership transfer, configuration change or pre-vote that is in progress, or null if there is none. */
export function ongoingLeaderOperation(frame: Frame, leader: NodeFrame): OngoingLeaderOperation | null {
  const { transfer, change, config, configIndex, commitIndex } = leader;
  if (transfer !== null)
    return {
      kind: 'transfer',
      target: transfer.target,
      told: transfer.told,
      isReachable: quorumReachabilityOf(frame, leader).peers.includes(transfer.target),
    };
  if (config.votersOutgoing.length > 0) return { kind: 'joint', config, until: configIndex > commitIndex ? configIndex : null };
  if (change !== null && change.catchUp !== null) {
    const joining = change.voters
      .filter((peer) => peer !== leader.id && !config.voters.includes(peer))
      .map((peer) => ({ node: peer, matchIndex: leader.progress[peer]?.matchIndex ?? 0 }));
    return { kind: 'catchUp', target: change.catchUp.target, joining };
  }
  const preCandidates = preCandidatesIn(frame).map(({ id }) => id);
  return preCandidates.length === 0 ? null : { kind: 'asked', askers: preCandidates };
}

/** Returns the running nodes that are holding a pre-vote (dissertation §9.6). */
export function preCandidatesIn(frame: Frame): NodeFrame[] {
  return frame.nodes.filter((node) => isUp(node) && node.role === 'preCandidate');
}

function staleLeaderFacts(frame: Frame, old: NodeFrame): StaleLeaderFacts {
  const { id: node, currentTerm: term } = old;
  if (!leadershipInFrame(frame).old.has(node)) return { node, term, because: 'commits' };
  const laterTermReply = frame.inFlight.findLast(
    ({ message }) => message.to === node && message.term > term && message.type.endsWith('Reply'),
  );
  if (laterTermReply !== undefined) return { node, term, because: 'told', by: laterTermReply.message.from };
  if (old.status === 'paused') return { node, term, because: 'paused' };
  const { peers, majority } = quorumReachabilityOf(frame, old);
  return majority ? { node, term, because: 'reachesMajority' } : { node, term, because: 'reachesFew', peers };
}

function voterSetsWithoutMajority(frame: Frame, { id, config }: NodeFrame, peers: readonly NodeId[]): readonly VoterSetTally[] {
  if (config.votersOutgoing.length === 0) return [];
  const { halves } = countVotes(config, (voter) => voter === id || peers.includes(voter), frame);
  return halves.filter(({ have, majority }) => have < majority);
}

/** Reports which followers are receiving a snapshot from the leader. Null if none is (paper §7). */
function snapshotTransferStatus(frame: Frame, leader: NodeFrame): SnapshotTransferStatus | null {
  const receivers = reachablePeers(frame, leader).filter((node) => {
    const known = leader.progress[node.id];
    return known?.state === 'snapshot' && known.snapshotIndex > Math.min(node.commitIndex, lastLogIndex(node));
  });
  const [first] = receivers;
  if (first === undefined) return null;
  if (receivers.length > 1) return { kind: 'several', nodes: receivers.map(({ id }) => id) };
  const { incoming, id: node } = first;
  return {
    kind: 'one',
    node,
    through: leader.progress[node]?.snapshotIndex ?? 0,
    bytes: incoming?.bytes ?? 0,
    total: incoming?.total ?? null,
  };
}

function replicationStatus(frame: Frame, leader: NodeFrame): ReplicationStatus {
  const commit = highestCommittedIndex(frame);
  // Without Raft's guarantees, entries with the same term may differ, so use the leader's count rather than comparing disks.
  const isLeadersCount = !raftGuaranteesApply(frame);
  const need = findCommitBlocker(frame, isLeadersCount ? 'leader' : 'disks');
  if (need.kind === 'ownTerm') return { kind: 'ownTerm', term: need.term };
  if (need.kind === 'copies') {
    const last = lastLogIndex(leader);
    return { ...need, last, waiting: last - commit, isLeadersCount };
  }
  if (commit === 0) return { kind: 'empty' };
  const by = nodesAtHighestCommit(frame);
  if (by !== null) return { kind: 'believed', commit, by, everybody: by.length > 1 && by.length === frame.nodes.filter(isUp).length };
  const holdsAll = (node: NodeFrame) => lastLogIndex(node) >= commit && entryCommitStatus(frame, node, commit) === 'committed';
  const behind = frame.nodes.filter((node) => isUp(node) && isMember(leader, node) && !holdsAll(node)).map(({ id }) => id);
  return behind.length > 0
    ? { kind: 'behind', commit, nodes: behind }
    : { kind: 'whole', commit, outsiders: frame.nodes.some((node) => isUp(node) && !isMember(leader, node)) };
}

/** Returns whether the node is a voter or learner in the leader's configuration. Other nodes are not reported as behind or unavailable. */
function isMember(leader: NodeFrame, node: NodeFrame): boolean {
  return membershipStatus(leader.config, node.id) !== 'outside';
}
