// Derives cluster-wide facts from one snapshot of the cluster (`Frame`): who the leader is, how far the log is committed, and the
// status of each log entry. The results are cached per frame, so that the UI can cheaply query them for every log cell.
//
// These facts take an outside observer's view, and can go beyond what any node knows. For example, if S1 has commitIndex 5 and S2
// holds the same entry 5 with commitIndex 3, S2's entry is reported as committed. If S2's entry 5 had another term, it would be
// reported as doomed. Such conclusions rely on Raft's guarantees, so they are weakened when a bug is switched on, user code runs
// or an invariant has been violated.

import type { Configuration, Entry, LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { Frame, NodeFrame } from '../contract/frame.ts';
import type { PageState } from '../contract/pageState.ts';
import {
  findSelfDeclaredLeadership,
  type QuorumSizes,
  type ClusterLeadership,
  computeLeadership,
  majoritySize,
} from '../../trace/whoLeads.ts';
import { isLogUpToDate } from '../../raft/upToDate.ts';

/**
 * The status of one log entry on one node, as an outside observer sees it (paper §5.3).
 * - `committed`: the entry is committed, whether or not this node knows.
 * - `believed`: some node considers it committed, but Raft's guarantees do not apply to this run (see `raftGuaranteesApply`).
 * - `durable`: it is on this node's disk, but not committed yet.
 * - `memory`: it is only in memory, so a crash would lose it.
 * - `doomed`: it conflicts with the committed log at this index or an earlier one, so a leader will remove it.
 */
export type EntryCommitStatus = 'committed' | 'believed' | 'durable' | 'memory' | 'doomed';

/**
 * An entry's status in the view of the nodes' logs. `committedHere` means that the entry is committed in the cluster, but is not
 * yet on the disk of the node shown.
 */
export type LogCellStatus = EntryCommitStatus | 'committedHere';

/** Returns the node with this id, or null if the cluster has none. */
export function findNode(frame: Frame, id: NodeId): NodeFrame | null {
  return frame.nodes.find((node) => node.id === id) ?? null;
}

/** Returns whether the link is cut in the direction from `from` to `to`. */
export function isLinkCut(frame: Frame, from: NodeId, to: NodeId): boolean {
  return frame.cuts.some((cut) => cut.from === from && cut.to === to);
}

/** Returns the settings that apply to messages from `from` to `to`. */
export function settingsOfLink(frame: Frame, from: NodeId, to: NodeId): Frame['network'] {
  return frame.customLinks?.find((link) => link.from === from && link.to === to) ?? frame.network;
}

/** Returns whether a message that is sent now can arrive. For one that is already in flight, only `isLinkCut` matters. */
export function canSend(frame: Frame, from: NodeId, to: NodeId): boolean {
  return !frame.deadLinks?.some((link) => link.from === from && link.to === to) && !isLinkCut(frame, from, to);
}

/** Returns the last index of a node's log, or 0 if the log is empty. */
export function lastLogIndex(node: NodeFrame): LogIndex {
  return node.snapshotIndex + node.entries.length;
}

/** Returns the node's entry at `index`, or null if the log is shorter or the entry has been compacted. */
export function logEntryAt(node: NodeFrame, index: LogIndex): Entry | null {
  return node.entries[index - node.snapshotIndex - 1] ?? null;
}

/** Returns the last index that the node has only in its snapshot. With `keepEntries`, that is before the snapshot's end. */
export function lastDiscardedIndex({ snapshotIndex, snapshot }: NodeFrame): LogIndex {
  return snapshotIndex - (snapshot?.trailing?.length ?? 0);
}

/** Like `logEntryAt`, but also returns an entry that the node has kept although its snapshot covers it. */
export function storedEntryAt(node: NodeFrame, index: LogIndex): Entry | null {
  return node.snapshot?.trailing?.[index - lastDiscardedIndex(node) - 1] ?? logEntryAt(node, index);
}

/**
 * Returns the term of the node's entry at `index`, which may be the snapshot's last entry. Null if the log is shorter or the
 * entry has been compacted.
 */
export function termAt(node: NodeFrame, index: LogIndex): Term | null {
  if (index === node.snapshotIndex) return node.snapshotTerm;
  return logEntryAt(node, index)?.term ?? null;
}

/**
 * Returns the leader in the cluster state `frame`, what keeps that leader from committing, and any stale leaders. The result is
 * cached; whoLeads.ts explains how it is decided.
 */
export function leadershipInFrame(frame: Frame): ClusterLeadership<NodeFrame> {
  return cachedFactsOf(frame).leadership;
}

/** Returns the leader of the latest term, or null if there is none. It may be unable to commit; `leadershipInFrame` gives the reason. */
export function currentLeader(frame: Frame): NodeFrame | null {
  return leadershipInFrame(frame).leader;
}

/**
 * Returns the current leader, followed by any other leaders of the same term. There is more than one only if Election Safety is
 * violated.
 */
export function currentLeaders(frame: Frame): readonly NodeFrame[] {
  const { leader, rivals } = leadershipInFrame(frame);
  return leader === null ? [] : [leader, ...rivals];
}

/**
 * Returns whether there is a leader that cannot commit. Always false while a lesson hides such analysis so as not to give away an
 * answer.
 */
export function isLeaderBlocked(frame: Frame): boolean {
  return frame.hidesConclusions !== true && leadershipInFrame(frame).blockedBy !== null;
}

/**
 * Returns the term to display for the cluster as a whole: the leader's term, even if other nodes are in a later one, or else the
 * highest term.
 */
export function displayedClusterTerm(frame: Frame): Term {
  return currentLeader(frame)?.currentTerm ?? highestTerm(frame);
}

/**
 * Returns whether the node considers itself leader but can no longer commit, because it was replaced, or has lost its majority
 * while others are in a later term.
 */
export function isStaleLeader({ id }: NodeFrame, frame: Frame): boolean {
  return leadershipInFrame(frame).old.has(id);
}

/** Returns the highest term of any node, including nodes that are down. */
export function highestTerm(frame: Frame): Term {
  return cachedFactsOf(frame).highestTerm;
}

/**
 * Returns the highest committed index. This is the highest commitIndex of any node, or more if every node that knew of a later
 * commit has crashed.
 */
export function highestCommittedIndex(frame: Frame): LogIndex {
  return cachedFactsOf(frame).committedIndex;
}

/**
 * Returns the live nodes whose commitIndex is `committedIndex`. It is meant for runs in which a commit may be wrong, because of
 * an enabled bug, user code or a violated invariant. Null in other runs, or if nothing is committed.
 */
export function nodesAtHighestCommit(frame: Frame): NodeId[] | null {
  const upTo = highestCommittedIndex(frame);
  if (upTo === 0 || raftGuaranteesApply(frame)) return null;
  return frame.nodes.filter(({ commitIndex, status }) => status !== 'down' && commitIndex === upTo).map(({ id }) => id);
}

/**
 * Returns the term of the committed entry at `index`. Null if the index is not committed, or the nodes that know of the commit
 * have all compacted it.
 */
export function committedTermAt(frame: Frame, index: LogIndex): Term | null {
  for (const { node, upTo } of cachedFactsOf(frame).witnesses) {
    if (upTo < index) return null;
    const term = termAt(node, index);
    if (term !== null) return term;
  }
  return null;
}

/**
 * Returns the commit status of the entry that `node` holds at `index`. An index beyond the end of its log gets the status
 * `memory` (not on disk).
 */
export function entryCommitStatus(frame: Frame, node: NodeFrame, index: LogIndex): EntryCommitStatus {
  if (index <= node.snapshotIndex) return 'committed';
  const entry = logEntryAt(node, index);
  if (entry === null) return 'memory';
  if (isCommittedEntry(frame, node, entry)) return raftGuaranteesApply(frame) ? 'committed' : 'believed';
  if (index >= firstDoomedIndex(frame, node)) return 'doomed';
  return index > node.durableIndex ? 'memory' : 'durable';
}

/** Returns whether Raft's guarantees can be assumed: no bug is switched on, no user code runs, and no assumption or invariant is broken. */
export function raftGuaranteesApply({ bugs = [], nodes, hasCode, invariants, brokenAssumption }: Frame): boolean {
  if (brokenAssumption) return false;
  // A node whose list is empty may have had a bug before it was restarted.
  return bugs.length === 0 && !nodes.some((node) => node.bugs) && !hasCode && invariants.every(({ violation }) => violation === null);
}

/**
 * Returns whether the page may predict what will happen, for example to an entry. This requires that Raft's guarantees apply and
 * that no lesson is waiting to reveal the answer to its question.
 */
export function mayShowPredictions(frame: Frame): boolean {
  return frame.hidesConclusions !== true && raftGuaranteesApply(frame);
}

/**
 * Returns the first index at which the node's log conflicts with the committed log, so that a leader will remove the entry.
 * Infinity if there is none, or if `mayShowPredictions` is false.
 *
 * A conflict with the current leader's uncommitted entries does not count: that leader may fail before overwriting them, and this
 * node may then be elected (paper, Figure 8).
 */
export function firstDoomedIndex(frame: Frame, node: NodeFrame): LogIndex {
  return mayShowPredictions(frame) ? firstConflictWithCommitted(frame, node) : Infinity;
}

/**
 * Returns the first index at which the node's log conflicts with the committed log or with the current leader's log. Infinity if
 * there is none.
 */
export function firstConflictIndex(frame: Frame, node: NodeFrame): LogIndex {
  const leader = currentLeader(frame);
  const withLeader = leader === null || leader === node ? Infinity : cachedFirstConflict(node.entries, leader.entries);
  return Math.min(firstConflictWithCommitted(frame, node), withLeader);
}

function firstConflictWithCommitted(frame: Frame, node: NodeFrame): LogIndex {
  const { witnesses, overruled, committedIndex } = cachedFactsOf(frame);
  const known = overruled.get(node);
  if (known !== undefined) return known;
  const prefix = frame.committedPrefixes?.[frame.nodes.indexOf(node)] ?? Infinity;
  const from = prefix < Math.min(lastLogIndex(node), committedIndex) ? prefix + 1 : conflictWithCommitted(witnesses, node);
  overruled.set(node, from);
  return from;
}

/**
 * Returns the number of votes or copies that make a majority of the voters. A joint configuration needs a majority of both the
 * old and the new voters; the larger of the two is returned (paper §5.2, §6).
 */
export function votesForMajority(config: Configuration, counting: QuorumSizes = {}): number {
  const majority = (voters: readonly unknown[]) => majoritySize(voters.length, counting);
  if (config.votersOutgoing.length === 0) return majority(config.voters);
  return Math.max(majority(config.voters), majority(config.votersOutgoing));
}

/** A node whose log is known to equal the committed log up to index `upTo`. */
interface CommittedLogSource {
  readonly node: NodeFrame;
  readonly upTo: LogIndex;
}

interface ClusterFacts {
  readonly leadership: ClusterLeadership<NodeFrame>;
  readonly highestTerm: Term;
  readonly committedIndex: LogIndex;
  /** The nodes from which the committed log can be read, sorted by the highest `upTo` and then by the least compaction. */
  readonly witnesses: readonly CommittedLogSource[];
  /** Caches, per node, the first index at which its log conflicts with the committed log. */
  readonly overruled: Map<NodeFrame, LogIndex>;
}

const factsByFrame = new WeakMap<Frame, ClusterFacts>();

function cachedFactsOf(frame: Frame): ClusterFacts {
  const known = factsByFrame.get(frame);
  if (known !== undefined) return known;
  let highest = 0;
  let committed = 0;
  for (const node of frame.nodes) {
    highest = Math.max(highest, node.currentTerm);
    committed = Math.max(committed, node.commitIndex);
  }
  const witnesses = frame.nodes
    .map((node, i) => ({ node, upTo: Math.max(node.commitIndex, frame.committedPrefixes?.[i] ?? everCommittedIn(frame, node)) }))
    .filter(({ upTo }) => upTo > 0)
    .sort((a, b) => b.upTo - a.upTo || a.node.snapshotIndex - b.node.snapshotIndex);
  committed = Math.max(committed, frame.committedEver?.index ?? 0);
  const facts = {
    leadership: frame.hidesConclusions === true ? findSelfDeclaredLeadership(frame) : computeLeadership(frame),
    highestTerm: highest,
    committedIndex: committed,
    witnesses,
    overruled: new Map(),
  };
  factsByFrame.set(frame, facts);
  return facts;
}

/**
 * Returns the highest index ever committed if the node holds that entry, and otherwise 0. By Log Matching, the node then holds
 * all earlier committed entries too (paper §5.3).
 */
function everCommittedIn(frame: Frame, node: NodeFrame): LogIndex {
  const ever = frame.committedEver;
  return ever !== null && termAt(node, ever.index) === ever.term ? ever.index : 0;
}

function isCommittedEntry(frame: Frame, node: NodeFrame, entry: Entry): boolean {
  if (entry.index > highestCommittedIndex(frame)) return false;
  // After a violation, nodes can consider different entries at one index committed.
  if (entry.index <= node.commitIndex) return true;
  const term = committedTermAt(frame, entry.index);
  if (term !== null) return term === entry.term;
  // Every node that knows of the commit has compacted this entry. If this log contains the last entry of such a snapshot, all
  // earlier entries match as well (Log Matching, paper §5.3).
  const witness = cachedFactsOf(frame).witnesses[0]?.node;
  if (witness === undefined) return true;
  return termAt(node, witness.snapshotIndex) === witness.snapshotTerm;
}

/**
 * Returns the first index at which `node` conflicts with the committed log, or Infinity. A source is consulted only if it has
 * compacted less than the earlier ones, because otherwise it adds no information.
 */
function conflictWithCommitted(witnesses: readonly CommittedLogSource[], node: NodeFrame): LogIndex {
  let from = Infinity;
  let reachesBackTo = Infinity;
  for (const { node: witness, upTo: knows } of witnesses) {
    if (witness.snapshotIndex >= reachesBackTo) continue;
    const upTo = Math.min(knows, reachesBackTo);
    reachesBackTo = witness.snapshotIndex;
    if (witness === node) continue;
    const conflict = cachedFirstConflict(node.entries, witness.entries);
    if (conflict <= upTo) from = Math.min(from, conflict);
    else if (node.snapshotIndex < witness.snapshotIndex && !agreesAt(node, witness)) {
      from = Math.min(from, witness.snapshotIndex);
    }
  }
  return from;
}

/** Returns false if the node holds a different entry at the index where the witness's snapshot ends. */
function agreesAt(node: NodeFrame, witness: NodeFrame): boolean {
  const term = termAt(node, witness.snapshotIndex);
  return term === null || term === witness.snapshotTerm;
}

// Logs change much less often than frames, so each pair of logs is compared only once.
const conflictCache = new WeakMap<readonly Entry[], WeakMap<readonly Entry[], LogIndex>>();

/** Returns the first index at which both logs have an entry and the terms differ, or Infinity if there is none. */
function cachedFirstConflict(a: readonly Entry[], b: readonly Entry[]): LogIndex {
  if (a === b) return Infinity;
  let known = conflictCache.get(a);
  if (known === undefined) conflictCache.set(a, (known = new WeakMap()));
  const before = known.get(b);
  if (before !== undefined) return before;
  const found = findConflict(a, b);
  known.set(b, found);
  return found;
}

function findConflict(a: readonly Entry[], b: readonly Entry[]): LogIndex {
  const startA = a[0]?.index;
  const startB = b[0]?.index;
  if (startA === undefined || startB === undefined) return Infinity;
  const end = Math.min(startA + a.length, startB + b.length);
  for (let index = Math.max(startA, startB); index < end; index += 1) {
    if (a[index - startA]?.term !== b[index - startB]?.term) return index;
  }
  return Infinity;
}

/**
 * Returns whether playback can advance. It always can in timed mode. In manual mode, where the user triggers events, an event
 * must already be recorded after the playback position or be due without a command.
 */
export function canPlaybackAdvance({ frame }: Pick<ClusterState, 'frame'>): boolean {
  return frame.network.mode === 'timed' || frame.nextEventAt !== null || frame.eventCount < frame.endEvents;
}

/** The cluster status that is shown in the title of the browser tab. */
export type DocumentTitleFacts =
  | { readonly is: 'starting' | 'stopped' }
  | { readonly is: 'violated'; readonly property: string }
  /** `hindered` means that the leader cannot commit. */
  | { readonly is: 'leads'; readonly leaders: readonly NodeId[]; readonly term: Term; readonly hindered: boolean }
  | { readonly is: 'leaderless'; readonly term: Term };

export function documentTitleFacts({
  phase,
  trouble,
  frame,
}: Pick<PageState, 'phase' | 'trouble'> & Pick<ClusterState, 'frame'>): DocumentTitleFacts {
  if (phase === 'boot') return { is: 'starting' };
  if (phase === 'failed' || trouble?.is === 'died') return { is: 'stopped' };
  const violated = frame.invariants.find((invariant) => invariant.violation !== null);
  if (violated !== undefined) return { is: 'violated', property: violated.property };
  const leaders = currentLeaders(frame).map(({ id }) => id);
  const term = displayedClusterTerm(frame);
  return leaders.length === 0 ? { is: 'leaderless', term } : { is: 'leads', leaders, term, hindered: isLeaderBlocked(frame) };
}

/** Returns whether the paper's log comparison allows `voter` to vote for `candidate` (§5.4.1). */
export function hasNoNewerLog(voter: NodeFrame, candidate: NodeFrame): boolean {
  const [mine, theirs] = [lastLogIndex(candidate), lastLogIndex(voter)];
  return isLogUpToDate(termAt(candidate, mine) ?? 0, mine, termAt(voter, theirs) ?? 0, theirs);
}
