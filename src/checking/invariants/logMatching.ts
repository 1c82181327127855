// The invariants about what logs hold and may lose: 3, 4 and 14.

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { Ghost, KnownEntry, PastLog } from '../ghost.ts';
import { entryAt, lastIndexOf, sameEntry, type SeenEntry, type SeenLog, type SeenNode, termAt } from '../logView.ts';
import type { Scene, Shadow } from '../shadow.ts';

// Invariant 4: Log Matching, over all time. P5.3, Figure 3
//
// Every (index, term) that ever stood in a log has one command and one term
// before it. If that holds for all entries, two logs that agree in one entry
// agree in every entry before it, by induction on the index. So only entries
// that are new in a log have to be compared, each with one remembered entry.

/**
 * The first index at which `log` no longer holds what `old` held; the one after
 * its last when all of that is still there. Walks back from the end to the first
 * entry that is the same, and at least to `downTo`.
 */
export function firstReplaced(ghost: Ghost, log: SeenLog, old: PastLog, downTo: LogIndex): LogIndex {
  if (old.log !== null) return firstDifference(old.log, log);
  let first = old.lastIndex + 1;
  let term = old.lastTerm;
  for (let index = old.lastIndex; index > log.snapshotIndex; index -= 1) {
    const known = ghost.known(index, term);
    if (known === null) break;
    const entry = entryAt(log, index);
    if (entry === undefined || !sameEntry(entry, known.entry)) first = index;
    else if (index <= downTo) break;
    term = known.prevTerm;
  }
  return first;
}

/** The same of two whole logs. What only one of them has compacted can't be compared. */
function firstDifference(old: SeenLog, log: SeenLog): LogIndex {
  const [oldLast, last] = [lastIndexOf(old), lastIndexOf(log)];
  for (let index = Math.max(old.snapshotIndex, log.snapshotIndex) + 1; index <= Math.min(oldLast, last); index += 1) {
    const [was, is] = [entryAt(old, index), entryAt(log, index)];
    if (was !== undefined && is !== undefined && !sameEntry(was, is)) return index;
  }
  return Math.min(oldLast, last) + 1;
}

/**
 * Compares the entries of `log` from `from` on with all that was ever seen at their index and term. True when one of
 * them brings a configuration.
 */
export function checkLogMatching(scene: Scene, id: NodeId, log: SeenLog, from: LogIndex): boolean {
  const { ghost } = scene;
  const last = lastIndexOf(log);
  let index = Math.max(from, log.snapshotIndex + 1);
  let prevTerm = termAt(log, index - 1) ?? 0;
  let configures = false;
  for (; index <= last; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) return configures;
    const known = ghost.known(index, entry.term);
    if (known === null) ghost.remember(entry, index, prevTerm, id);
    else if (known.entry !== entry || known.prevTerm !== prevTerm) {
      compare(scene, id, known, entry, index, prevTerm);
    }
    checkPlace(scene, id, entry, index, prevTerm);
    if (entry.command !== null && 'config' in entry.command) configures = true;
    prevTerm = entry.term;
  }
  return configures;
}

function compare(scene: Scene, id: NodeId, known: KnownEntry, entry: SeenEntry, index: LogIndex, prevTerm: Term): void {
  const nodes = known.node === id ? [id] : [known.node, id];
  if (known.prevTerm !== prevTerm || !sameEntry(known.entry, entry)) scene.ghost.isMatchingBroken = true;
  if (!sameEntry(known.entry, entry)) {
    scene.report('Log Matching', { kind: 'entriesDiffer', node: id, entry, other: known.node, otherEntry: known.entry }, nodes, index);
  }
  if (known.prevTerm !== prevTerm) {
    scene.report(
      'Log Matching',
      { kind: 'entriesBeforeDiffer', node: id, index, term: entry.term, prevTerm, other: known.node, otherPrevTerm: known.prevTerm },
      nodes,
      index,
    );
  }
}

/** The part of State Order (invariant 8) that is about single entries. */
function checkPlace(scene: Scene, id: NodeId, entry: SeenEntry, index: LogIndex, prevTerm: Term): void {
  if (entry.index !== index) {
    scene.report('State Order', { kind: 'entryMisplaced', node: id, index, itsIndex: entry.index }, [id], index);
  }
  if (entry.term < prevTerm) {
    scene.report('State Order', { kind: 'termFallsInLog', node: id, index, term: entry.term, prevTerm }, [id], index);
  }
}

// Invariants 3 and 14: Leader Append-Only, and Truncation Safety. P5.3, Figure 3

/** A log before the step, and what its node took for committed. */
export interface OldLog extends PastLog {
  readonly snapshotIndex: LogIndex;
  readonly commitIndex: LogIndex;
}

/** Entries from `cut` on were removed or overwritten in the log of `s`'s node while it led this term. */
export function checkAppendOnly(scene: Scene, s: Shadow, n: SeenNode, cut: LogIndex): void {
  if (s.role !== 'leader' || n.role !== 'leader' || s.currentTerm !== n.currentTerm) return;
  scene.report(
    'Leader Append-Only',
    { kind: 'leaderOverwrites', node: n.id, term: n.currentTerm, index: cut, lastIndex: s.lastIndex },
    [n.id],
    cut,
  );
}

/**
 * Entries from `cut` on were removed or overwritten in a log of node `id`. An
 * entry that conflicts with the committed one may go, so the terms decide.
 * It is enough to look at `cut` itself: by Log Matching, a log that holds a
 * later committed entry holds the committed one at `cut` too.
 *
 * `term` is the one in which the cut was made. What is committed in a later
 * term only is no promise to a leader before it: a node that was not in the
 * quorum may still hear that old leader and give its copy away (P5.4.2).
 */
export function checkTruncation(scene: Scene, id: NodeId, old: OldLog, cut: LogIndex, term: Term, where: 'log' | 'disk'): void {
  const made = { node: id, where, index: cut, lastIndex: old.lastIndex };
  if (cut <= old.snapshotIndex) {
    scene.report('Truncation Safety', { kind: 'cutIntoSnapshot', ...made, snapshotIndex: old.snapshotIndex }, [id], cut);
    return;
  }
  const committed = scene.ghost.committed.get(cut);
  const oldTerm = scene.ghost.termInLog(old, cut);
  if (committed !== undefined && committed.entry.term === oldTerm && committed.commitTerm <= term) {
    scene.report(
      'Truncation Safety',
      { kind: 'cutCommitted', ...made, term: oldTerm, other: committed.node, commitTerm: committed.commitTerm },
      [id],
      cut,
    );
  } else if (cut <= old.commitIndex) {
    scene.report('Truncation Safety', { kind: 'cutBelowCommitIndex', ...made, commitIndex: old.commitIndex }, [id], cut);
  }
}
