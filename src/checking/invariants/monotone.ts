// Checks the invariants about a node's term and indexes: Monotone State, State Order and a leader's Match Index. They are numbers
// 7, 8 and 10 in the list of invariants.

import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { MonotonicField } from '../../trace/verdict.ts';
import { lastEntryOf, lastIndexOf, type ObservedDisk, type ObservedNodeMemory, termAt } from '../logView.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';
import { isCertainlyUncommitted } from './completeness.ts';

// Invariants 7 and 8: Monotone State and State Order (paper §5.1, Figure 2).

/**
 * Checks that a node's term, `commitIndex`, `lastApplied` and snapshot index haven't decreased. After a restart they are compared
 * with the disk.
 */
export function checkNodeStateMonotone(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  const { id, log } = node;
  if (node.currentTerm < previous.currentTerm) reportDecrease(context, id, 'currentTerm', previous.currentTerm, node.currentTerm, null);
  if (node.commitIndex < previous.commitIndex) {
    reportDecrease(context, id, 'commitIndex', previous.commitIndex, node.commitIndex, node.commitIndex);
  }
  if (node.lastApplied < previous.lastApplied) {
    reportDecrease(context, id, 'lastApplied', previous.lastApplied, node.lastApplied, node.lastApplied);
  }
  if (log.snapshotIndex < previous.snapshotIndex) {
    reportDecrease(context, id, 'snapshotIndex', previous.snapshotIndex, log.snapshotIndex, log.snapshotIndex);
  }
}

/** Checks that the term and snapshot index on disk haven't decreased, and that the term in memory isn't behind the one on disk. */
export function checkDiskMonotone(context: InvariantCheckContext, previous: PreviousNodeState, id: NodeId, disk: ObservedDisk): void {
  if (disk.currentTerm < previous.diskTerm) {
    reportDecrease(context, id, 'durable currentTerm', previous.diskTerm, disk.currentTerm, null);
  }
  const { snapshotIndex } = disk.log;
  if (snapshotIndex < previous.diskSnapshotIndex) {
    reportDecrease(context, id, 'durable snapshotIndex', previous.diskSnapshotIndex, snapshotIndex, snapshotIndex);
  }
  if (previous.up && previous.currentTerm < disk.currentTerm) {
    context.report(
      'Monotone State',
      { kind: 'memoryBehindDisk', node: id, term: previous.currentTerm, diskTerm: disk.currentTerm },
      [id],
      null,
    );
  }
}

/** Reports that a leader's `matchIndex` for `peer` has decreased within one term. */
function reportMatchDecrease(context: InvariantCheckContext, node: ObservedNodeMemory, peer: NodeId, from: LogIndex, to: LogIndex): void {
  context.report('Monotone State', { kind: 'matchFell', node: node.id, peer, from, to, term: node.currentTerm }, [node.id, peer], to);
}

function reportDecrease(
  context: InvariantCheckContext,
  id: NodeId,
  what: MonotonicField,
  from: number,
  to: number,
  index: LogIndex | null,
): void {
  context.report('Monotone State', { kind: 'fell', node: id, what, from, to }, [id], index);
}

/**
 * Checks that snapshotIndex ≤ lastApplied ≤ commitIndex ≤ last index, and that the last entry's term doesn't exceed
 * `currentTerm`. The order of terms within the log is checked in logMatching.ts.
 */
export function checkIndexOrdering(context: InvariantCheckContext, node: ObservedNodeMemory): void {
  const { id, log, lastApplied, commitIndex } = node;
  const last = lastIndexOf(log);
  if (log.snapshotIndex > lastApplied || lastApplied > commitIndex || commitIndex > last) {
    const isUncommitted = lastApplied > commitIndex && isCertainlyUncommitted(context, node, lastApplied);
    context.report(
      'State Order',
      {
        kind: 'indexesOutOfOrder',
        node: id,
        snapshotIndex: log.snapshotIndex,
        lastApplied,
        commitIndex,
        lastIndex: last,
        ...(isUncommitted && { isUncommitted }),
      },
      [id],
      commitIndex,
    );
  }
  const lastTerm = lastEntryOf(log)?.term ?? log.snapshotTerm;
  if (lastTerm > node.currentTerm) {
    context.report(
      'State Order',
      { kind: 'lastTermAboveOwn', node: id, lastIndex: last, lastTerm, currentTerm: node.currentTerm },
      [id],
      last,
    );
  }
}

// Invariant 10: Match Index. A leader must not overestimate what its followers have on disk (paper, Figure 2).

/**
 * Checks a leader's `nextIndex` and `matchIndex` for each follower. Runs after every event of a leader, so it looks at a
 * follower's disk only if that `matchIndex` has changed.
 */
export function checkMatchIndexes(context: InvariantCheckContext, at: number, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  const { ids, thorough } = context;
  const { match } = previous;
  for (let peer = 0; peer < ids.length; peer += 1) {
    if (peer === at) continue;
    const progress = node.progress[ids[peer] as string];
    if (progress === undefined) {
      match[peer] = 0;
      continue;
    }
    const { matchIndex, nextIndex } = progress;
    // User code may lower nextIndex too far after a duplicated rejection. That is harmless: it only resends some entries.
    if (nextIndex <= matchIndex && node.own === undefined) {
      context.report(
        'Match Index',
        { kind: 'nextNotAfterMatch', node: node.id, peer: ids[peer] as string, nextIndex, matchIndex },
        [node.id, ids[peer] as string],
        nextIndex,
      );
    }
    const before = match[peer] as number;
    if (matchIndex === before && !thorough) continue;
    if (matchIndex < before) reportMatchDecrease(context, node, ids[peer] as string, before, matchIndex);
    match[peer] = matchIndex;
    checkPeerHoldsMatch(context, node, peer, matchIndex);
  }
}

/** Checks every leader's `matchIndex` for the node at position `peer` against that node's disk. Call it when the disk has lost entries. */
export function checkMatchIndexesForPeer(context: InvariantCheckContext, peer: number): void {
  const id = context.ids[peer] as string;
  for (const { node } of context.observed) {
    if (node === null || node.role !== 'leader') continue;
    const progress = node.progress[id];
    if (progress !== undefined && node.id !== id) checkPeerHoldsMatch(context, node, peer, progress.matchIndex);
  }
}

/**
 * Checks that the follower's disk holds the leader's entry at `matchIndex`. A follower in a later term is exempt, because a newer
 * leader may have overwritten it.
 */
function checkPeerHoldsMatch(context: InvariantCheckContext, node: ObservedNodeMemory, peer: number, matchIndex: LogIndex): void {
  const other = context.observed[peer];
  if (other === undefined || matchIndex === 0 || other.disk.currentTerm > node.currentTerm) return;
  // A leader can't know that acknowledged entries were taken from the disk.
  const lost = context.previousStates[peer]?.lostDisk;
  if (lost && node.currentTerm <= lost.term && matchIndex <= lost.lastIndex) return;
  const { log } = other.disk;
  const last = lastIndexOf(log);
  if (matchIndex > last) {
    context.report(
      'Match Index',
      { kind: 'matchBeyondDisk', node: node.id, term: node.currentTerm, peer: other.id, matchIndex, lastIndex: last },
      [node.id, other.id],
      matchIndex,
    );
    return;
  }
  if (matchIndex < log.snapshotIndex || matchIndex < node.log.snapshotIndex) return;
  const peerTerm = termAt(log, matchIndex);
  const leaderTerm = termAt(node.log, matchIndex);
  if (peerTerm === leaderTerm) return;
  context.report(
    'Match Index',
    { kind: 'matchOfOtherTerm', node: node.id, term: node.currentTerm, peer: other.id, matchIndex, ownTerm: leaderTerm, peerTerm },
    [node.id, other.id],
    matchIndex,
  );
}
