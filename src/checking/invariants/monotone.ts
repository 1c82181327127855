// Checks the invariants about a node's term and indexes: Monotone State (7), State Order (8) and a leader's Match Index (10).

import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { Rising } from '../../trace/verdict.ts';
import { lastEntryOf, lastIndexOf, type SeenDisk, type SeenNode, termAt } from '../logView.ts';
import type { Scene, Shadow } from '../shadow.ts';

// Invariants 7 and 8: Monotone State and State Order (paper §5.1, Figure 2).

/**
 * Checks that a node's term, `commitIndex`, `lastApplied` and snapshot index haven't decreased. After a restart they are compared
 * with the disk.
 */
export function checkMonotone(scene: Scene, s: Shadow, n: SeenNode): void {
  const { id, log } = n;
  if (n.currentTerm < s.currentTerm) fell(scene, id, 'currentTerm', s.currentTerm, n.currentTerm, null);
  if (n.commitIndex < s.commitIndex) {
    fell(scene, id, 'commitIndex', s.commitIndex, n.commitIndex, n.commitIndex);
  }
  if (n.lastApplied < s.lastApplied) {
    fell(scene, id, 'lastApplied', s.lastApplied, n.lastApplied, n.lastApplied);
  }
  if (log.snapshotIndex < s.snapshotIndex) {
    fell(scene, id, 'snapshotIndex', s.snapshotIndex, log.snapshotIndex, log.snapshotIndex);
  }
}

/** Checks that the term and snapshot index on disk haven't decreased, and that the term in memory isn't behind the one on disk. */
export function checkDiskMonotone(scene: Scene, s: Shadow, id: NodeId, disk: SeenDisk): void {
  if (disk.currentTerm < s.diskTerm) {
    fell(scene, id, 'durable currentTerm', s.diskTerm, disk.currentTerm, null);
  }
  const { snapshotIndex } = disk.log;
  if (snapshotIndex < s.diskSnapshotIndex) {
    fell(scene, id, 'durable snapshotIndex', s.diskSnapshotIndex, snapshotIndex, snapshotIndex);
  }
  if (s.up && s.currentTerm < disk.currentTerm) {
    scene.report('Monotone State', { kind: 'memoryBehindDisk', node: id, term: s.currentTerm, diskTerm: disk.currentTerm }, [id], null);
  }
}

/** Reports that a leader's `matchIndex` for `peer` has decreased within one term. */
function reportMatchFell(scene: Scene, n: SeenNode, peer: NodeId, from: LogIndex, to: LogIndex): void {
  scene.report('Monotone State', { kind: 'matchFell', node: n.id, peer, from, to, term: n.currentTerm }, [n.id, peer], to);
}

function fell(scene: Scene, id: NodeId, what: Rising, from: number, to: number, index: LogIndex | null): void {
  scene.report('Monotone State', { kind: 'fell', node: id, what, from, to }, [id], index);
}

/**
 * Checks that snapshotIndex ≤ lastApplied ≤ commitIndex ≤ last index, and that the last entry's term doesn't exceed
 * `currentTerm`. The order of terms within the log is checked in logMatching.ts.
 */
export function checkOrder(scene: Scene, n: SeenNode): void {
  const { id, log, lastApplied, commitIndex } = n;
  const last = lastIndexOf(log);
  if (log.snapshotIndex > lastApplied || lastApplied > commitIndex || commitIndex > last) {
    scene.report(
      'State Order',
      { kind: 'indexesOutOfOrder', node: id, snapshotIndex: log.snapshotIndex, lastApplied, commitIndex, lastIndex: last },
      [id],
      commitIndex,
    );
  }
  const lastTerm = lastEntryOf(log)?.term ?? log.snapshotTerm;
  if (lastTerm > n.currentTerm) {
    scene.report('State Order', { kind: 'lastTermAboveOwn', node: id, lastIndex: last, lastTerm, currentTerm: n.currentTerm }, [id], last);
  }
}

// Invariant 10: Match Index. A leader must not overestimate what its followers have on disk (paper, Figure 2).

/**
 * Checks a leader's `nextIndex` and `matchIndex` for each follower. Runs after every event of a leader, so it looks at a
 * follower's disk only if that `matchIndex` has changed.
 */
export function checkProgress(scene: Scene, at: number, s: Shadow, n: SeenNode): void {
  const { ids, thorough } = scene;
  const { match } = s;
  for (let peer = 0; peer < ids.length; peer += 1) {
    if (peer === at) continue;
    const progress = n.progress[ids[peer] as string];
    if (progress === undefined) {
      match[peer] = 0;
      continue;
    }
    const { matchIndex, nextIndex } = progress;
    // User code may lower nextIndex too far after a duplicated rejection. That is harmless: it only resends some entries.
    if (nextIndex <= matchIndex && n.own === undefined) {
      scene.report(
        'Match Index',
        { kind: 'nextNotAfterMatch', node: n.id, peer: ids[peer] as string, nextIndex, matchIndex },
        [n.id, ids[peer] as string],
        nextIndex,
      );
    }
    const before = match[peer] as number;
    if (matchIndex === before && !thorough) continue;
    if (matchIndex < before) reportMatchFell(scene, n, ids[peer] as string, before, matchIndex);
    match[peer] = matchIndex;
    checkHeld(scene, n, peer, matchIndex);
  }
}

/** Checks every leader's `matchIndex` for the node at position `peer` against that node's disk. Call it when the disk has lost entries. */
export function checkLeadersOf(scene: Scene, peer: number): void {
  const id = scene.ids[peer] as string;
  for (const { node } of scene.observed) {
    if (node === null || node.role !== 'leader') continue;
    const progress = node.progress[id];
    if (progress !== undefined && node.id !== id) checkHeld(scene, node, peer, progress.matchIndex);
  }
}

/**
 * Checks that the follower's disk holds the leader's entry at `matchIndex`. A follower in a later term is exempt, because a newer
 * leader may have overwritten it.
 */
function checkHeld(scene: Scene, n: SeenNode, peer: number, matchIndex: LogIndex): void {
  const other = scene.observed[peer];
  if (other === undefined || matchIndex === 0 || other.disk.currentTerm > n.currentTerm) return;
  const { log } = other.disk;
  const last = lastIndexOf(log);
  if (matchIndex > last) {
    scene.report(
      'Match Index',
      { kind: 'matchBeyondDisk', node: n.id, term: n.currentTerm, peer: other.id, matchIndex, lastIndex: last },
      [n.id, other.id],
      matchIndex,
    );
    return;
  }
  if (matchIndex < log.snapshotIndex || matchIndex < n.log.snapshotIndex) return;
  const theirs = termAt(log, matchIndex);
  const own = termAt(n.log, matchIndex);
  if (theirs === own) return;
  scene.report(
    'Match Index',
    { kind: 'matchOfOtherTerm', node: n.id, term: n.currentTerm, peer: other.id, matchIndex, ownTerm: own, peerTerm: theirs },
    [n.id, other.id],
    matchIndex,
  );
}
