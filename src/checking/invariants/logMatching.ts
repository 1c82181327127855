// Checks the invariants about log contents and truncation: Leader Append-Only (3), Log Matching (4) and Truncation Safety (14).

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { GhostState, EverSeenLogEntry, EarlierLogVersion } from '../ghostState.ts';
import { entryAt, lastIndexOf, sameEntry, type ObservedEntry, type ObservedLog, type ObservedNodeMemory, termAt } from '../logView.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';

// Invariant 4: Log Matching (paper §5.3, Figure 3), checked across all logs and all times.
//
// Every (index, term) that has ever been in a log must always have the same command and the same preceding term. By induction on
// the index, two logs that share one entry then share all earlier ones. So it is enough to compare each entry that is new in a
// log with the one entry recorded for its index and term.

/**
 * Returns the first index at which `log` has lost or replaced an entry of its earlier state `old`, or `old.lastIndex + 1` if it
 * still has them all. Walks backwards from the end, and stops at the first unchanged entry at or below `downTo`.
 */
export function firstReplacedIndex(ghost: GhostState, log: ObservedLog, old: EarlierLogVersion, downTo: LogIndex): LogIndex {
  if (old.log !== null) return firstDifference(old.log, log);
  let first = old.lastIndex + 1;
  let term = old.lastTerm;
  for (let index = old.lastIndex; index > log.snapshotIndex; index -= 1) {
    const known = ghost.findEntry(index, term);
    if (known === null) break;
    const entry = entryAt(log, index);
    if (entry === undefined || !sameEntry(entry, known.entry)) first = index;
    else if (index <= downTo) break;
    term = known.prevTerm;
  }
  return first;
}

/** Does the job of `firstReplacedIndex` by comparing two complete logs. Skips entries that either log has compacted. */
function firstDifference(old: ObservedLog, log: ObservedLog): LogIndex {
  const [oldLast, last] = [lastIndexOf(old), lastIndexOf(log)];
  for (let index = Math.max(old.snapshotIndex, log.snapshotIndex) + 1; index <= Math.min(oldLast, last); index += 1) {
    const [was, is] = [entryAt(old, index), entryAt(log, index)];
    if (was !== undefined && is !== undefined && !sameEntry(was, is)) return index;
  }
  return Math.min(oldLast, last) + 1;
}

/**
 * Compares each entry of `log`, starting at index `from`, with the entry recorded for the same index and term, and records new
 * entries. Returns true if any of them is a configuration entry.
 */
export function checkLogMatching(context: InvariantCheckContext, id: NodeId, log: ObservedLog, from: LogIndex): boolean {
  const { ghost } = context;
  const last = lastIndexOf(log);
  let index = Math.max(from, log.snapshotIndex + 1);
  let prevTerm = termAt(log, index - 1) ?? 0;
  let hasConfigEntry = false;
  for (; index <= last; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) return hasConfigEntry;
    const known = ghost.findEntry(index, entry.term);
    if (known === null) ghost.recordEntry(entry, index, prevTerm, id);
    else if (known.entry !== entry || known.prevTerm !== prevTerm) {
      compareWithRecorded(context, id, known, entry, index, prevTerm);
    }
    checkEntryOrder(context, id, entry, index, prevTerm);
    if (entry.command !== null && 'config' in entry.command) hasConfigEntry = true;
    prevTerm = entry.term;
  }
  return hasConfigEntry;
}

function compareWithRecorded(
  context: InvariantCheckContext,
  id: NodeId,
  known: EverSeenLogEntry,
  entry: ObservedEntry,
  index: LogIndex,
  prevTerm: Term,
): void {
  const nodes = known.node === id ? [id] : [known.node, id];
  if (known.prevTerm !== prevTerm || !sameEntry(known.entry, entry)) context.ghost.isLogMatchingBroken = true;
  if (!sameEntry(known.entry, entry)) {
    context.report('Log Matching', { kind: 'entriesDiffer', node: id, entry, other: known.node, otherEntry: known.entry }, nodes, index);
  }
  if (known.prevTerm !== prevTerm) {
    context.report(
      'Log Matching',
      { kind: 'entriesBeforeDiffer', node: id, index, term: entry.term, prevTerm, other: known.node, otherPrevTerm: known.prevTerm },
      nodes,
      index,
    );
  }
}

/** Checks the per-entry part of State Order (invariant 8): an entry's index matches its position, and terms never decrease. */
function checkEntryOrder(context: InvariantCheckContext, id: NodeId, entry: ObservedEntry, index: LogIndex, prevTerm: Term): void {
  if (entry.index !== index) {
    context.report('State Order', { kind: 'entryMisplaced', node: id, index, itsIndex: entry.index }, [id], index);
  }
  if (entry.term < prevTerm) {
    context.report('State Order', { kind: 'termFallsInLog', node: id, index, term: entry.term, prevTerm }, [id], index);
  }
}

// Invariants 3 and 14: Leader Append-Only and Truncation Safety (paper §5.3, Figure 3).

/** A node's log before the current event, with the snapshot index and commit index that the node had then. */
export interface LogBeforeEvent extends EarlierLogVersion {
  readonly snapshotIndex: LogIndex;
  readonly commitIndex: LogIndex;
}

/** Reports a violation if a node was leader of the same term before and after removing or overwriting its entries from index `cut` on. */
export function checkAppendOnly(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  cut: LogIndex,
): void {
  if (previous.role !== 'leader' || node.role !== 'leader' || previous.currentTerm !== node.currentTerm) return;
  context.report(
    'Leader Append-Only',
    { kind: 'leaderOverwrites', node: node.id, term: node.currentTerm, index: cut, lastIndex: previous.lastIndex },
    [node.id],
    cut,
  );
}

/**
 * Checks that node `id` didn't lose a committed entry when it removed or overwrote its entries from index `cut` on.
 *
 * An entry that conflicts with the committed one may be removed, so the terms are compared. Checking `cut` alone is enough: by
 * Log Matching, a log that holds a later committed entry also holds the committed entry at `cut`.
 *
 * `term` is the term in which the truncation happened. Entries committed only in a later term don't count: a node outside that
 * quorum may still follow the older leader and legitimately drop its copy (paper §5.4.2).
 *
 * The entries from `cut` to just before `firstChanged` were written again as they were.
 */
export function checkTruncationKeepsCommitted(
  context: InvariantCheckContext,
  id: NodeId,
  old: LogBeforeEvent,
  cut: LogIndex,
  term: Term,
  where: 'log' | 'disk',
  firstChanged = cut,
): void {
  const truncation = { node: id, where, index: cut, lastIndex: old.lastIndex };
  if (cut <= old.snapshotIndex) {
    context.report('Truncation Safety', { kind: 'cutIntoSnapshot', ...truncation, snapshotIndex: old.snapshotIndex }, [id], cut);
    return;
  }
  const commitOf = (index: LogIndex) => {
    const found = context.ghost.committed.get(index);
    return found?.entry.term === context.ghost.termInLog(old, index) && found.commitTerm <= term ? found : null;
  };
  const committed = commitOf(cut);
  if (committed !== null) {
    const changed = firstChanged <= old.lastIndex ? commitOf(firstChanged) : null;
    const lost = changed && { index: firstChanged, other: changed.node, commitTerm: changed.commitTerm };
    context.report(
      'Truncation Safety',
      {
        kind: 'cutCommitted',
        ...truncation,
        term: committed.entry.term,
        other: committed.node,
        commitTerm: committed.commitTerm,
        ...(firstChanged > cut && { rewrite: { lost } }),
      },
      [id],
      lost?.index ?? cut,
    );
  } else if (cut <= old.commitIndex) {
    context.report('Truncation Safety', { kind: 'cutBelowCommitIndex', ...truncation, commitIndex: old.commitIndex }, [id], cut);
  }
}
