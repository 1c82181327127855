// Counts votes and the copies of log entries against the majority that is required (paper §5.2, §5.3, §6).

import type { Configuration, LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import { highestCommittedIndex, committedTermAt, lastLogIndex, currentLeader, termAt } from './clusterFacts.ts';
import { displayedClusterMembership, type VoterSet, voterSetsOf } from './members/memberFacts.ts';
import type { QuorumSizes } from '../../trace/whoLeads.ts';

// Counting the copies of an entry (paper §5.3, §5.4.2).

/**
 * Selects how a log entry's copies are counted: by the current leader's matchIndex values (`leader`), or by what is really on the
 * nodes' disks (`disks`), which no node knows.
 */
export type ReplicaCountingMode = 'leader' | 'disks';

/**
 * Returns, for each voter in cluster order, whether it counts as holding the entry at `index`. If logs disagree there, the entry
 * meant is the committed one, else the leader's, else the most common one. If `view` is `leader`, the leader's
 * matchIndex values decide instead of the disks, and without a leader every element is false.
 */
export function votersHoldingEntry(frame: Frame, index: LogIndex, view: ReplicaCountingMode): boolean[] {
  if (view === 'leader') {
    const leader = currentLeader(frame);
    return votersOf(frame).map((node) => leader !== null && knownMatch(leader, node.id) >= index);
  }
  const term = referenceTermAt(frame, index);
  return votersOf(frame).map((node) => holdsDurably(node, index, term));
}

/**
 * Returns the voters of the cluster's current configuration, in cluster order. For a joint configuration these are both the old
 * and the new voters.
 */
export function votersOf(frame: Frame): NodeFrame[] {
  const { config } = displayedClusterMembership(frame);
  const voters = new Set<NodeId>([...config.voters, ...config.votersOutgoing]);
  return frame.nodes.filter((node) => voters.has(node.id));
}

/** Describes what is still needed before the next log entry can be committed. */
export type CommitBlocker =
  | { readonly kind: 'none' }
  /** A lesson is hiding conclusions, so the reason is not given. */
  | { readonly kind: 'asked' }
  /** There is no leader, so nothing can be committed. */
  | { readonly kind: 'leader' }
  /**
   * `missing` more copies are needed. If that is 0 when counting disks, only the acknowledgements are outstanding. `of` is set if
   * the copies are those of a later entry, for which entries from older terms are waiting.
   */
  | { readonly kind: 'copies'; readonly missing: number; readonly of?: LogIndex }
  /**
   * An entry of the leader's current term must be committed first, because entries from older terms are never committed by
   * counting copies (paper §5.4.2).
   */
  | { readonly kind: 'ownTerm'; readonly term: Term };

/** Works out what the current leader still needs to advance the commit index. `view` selects how the replicas of an entry are counted. */
export function findCommitBlocker(frame: Frame, view: ReplicaCountingMode): CommitBlocker {
  const commit = highestCommittedIndex(frame);
  const leader = currentLeader(frame);
  if (frame.hidesConclusions === true) return { kind: frame.nodes.some((node) => lastLogIndex(node) > commit) ? 'asked' : 'none' };
  if (leader === null) {
    return frame.nodes.some((node) => lastLogIndex(node) > commit) ? { kind: 'leader' } : { kind: 'none' };
  }
  const next = firstCurrentTermIndex(leader, commit);
  if (next === null) {
    return lastLogIndex(leader) > commit ? { kind: 'ownTerm', term: leader.currentTerm } : { kind: 'none' };
  }
  const copies = votersHoldingEntry(frame, next, view);
  const holders = votersOf(frame).filter((_, i) => copies[i]);
  const holds = (voter: NodeId) => holders.some(({ id }) => id === voter);
  // In a joint configuration, the old and the new voters each need their own majority (paper §6). Only a copy on a node that is in
  // both sets counts towards both.
  const [first = 0, second = 0] = countVotes(leader.config, holds, leader).halves.map(({ majority, have }) => majority - have);
  const inBoth = leader.config.votersOutgoing.filter((id) => leader.config.voters.includes(id) && !holds(id)).length;
  return { kind: 'copies', missing: Math.max(0, first, second, first + second - inBoth), ...(next > commit + 1 ? { of: next } : {}) };
}

/**
 * Returns the first index above `commit` whose entry has the leader's current term, or null. Terms never decrease along a log, so
 * the last entry shows whether there is one.
 */
function firstCurrentTermIndex(leader: NodeFrame, commit: LogIndex): LogIndex | null {
  const last = lastLogIndex(leader);
  if (last <= commit || termAt(leader, last) !== leader.currentTerm) return null;
  let index = last;
  while (index - 1 > commit && termAt(leader, index - 1) === leader.currentTerm) index -= 1;
  return index;
}

function knownMatch(leader: NodeFrame, id: NodeId): LogIndex {
  return id === leader.id ? leader.durableIndex : (leader.progress[id]?.matchIndex ?? 0);
}

/**
 * Returns the term of the entry at `index` whose copies are counted: the committed entry, else the leader's, else the most common
 * one, with ties going to the highest term. Null if no node has an entry there.
 */
function referenceTermAt(frame: Frame, index: LogIndex): Term | null {
  const committed = committedTermAt(frame, index);
  if (committed !== null) return committed;
  const leader = currentLeader(frame);
  const led = leader === null ? null : termAt(leader, index);
  if (led !== null) return led;
  const terms = frame.nodes.flatMap((node) => termAt(node, index) ?? []);
  const copies = (term: Term): number => terms.filter((each) => each === term).length;
  return terms.toSorted((a, b) => copies(b) - copies(a) || b - a)[0] ?? null;
}

/** Returns whether the node has this entry on disk. Entries covered by its snapshot count as held. */
function holdsDurably(node: NodeFrame, index: LogIndex, term: Term | null): boolean {
  if (index <= node.snapshotIndex) return true;
  return term !== null && index <= node.durableIndex && termAt(node, index) === term;
}

// Counting votes (paper §5.2, §6).

/** A set of voters that needs its own majority, with the number of them (`have`) that agree. */
export interface VoterSetTally extends VoterSet {
  readonly have: number;
}

/** The result of counting votes or acknowledgements in a configuration. */
export interface VoteCount {
  /** One count for a normal configuration. For a joint configuration, the old voters and then the new. */
  readonly halves: readonly VoterSetTally[];
  /** True if every set of voters has a majority. */
  readonly reached: boolean;
}

/** Counts the voters of `config` for which `agrees` is true, and reports whether they form a quorum. */
export function countVotes(config: Configuration, agrees: (voter: NodeId) => boolean, counting: QuorumSizes = {}): VoteCount {
  const halves = voterSetsOf(config, counting).map((half) => ({ ...half, have: half.voters.filter(agrees).length }));
  return { halves, reached: halves.every(({ have, majority }) => have >= majority) };
}
