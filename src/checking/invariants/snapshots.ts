/**
 * Checks snapshots against the entries that they replace. The same committed prefix must give identical snapshot data on every
 * node, and a snapshot's last term must be that of the entry committed at its index (paper §7, dissertation chapter 5).
 */
import { createHash, hashDigest, addTextToHash } from '../../base/hash.ts';
import { decodeSnapshotState } from '../../raft/snapshotState.ts';
import type { DictValue, LogIndex, NodeId } from '../../raft/types.ts';
import type { FirstSeenSnapshot } from '../ghostState.ts';
import { entryAt, type ObservedEntry, type ObservedLog, type ObservedNodeMemory, type ObservedSnapshot } from '../logView.ts';
import { ReferenceStateMachine } from '../referenceStateMachine.ts';
import type { InvariantCheckContext } from '../checkContext.ts';

/** Checks a node's snapshot after the start of its log has moved: its last term, its data, and the entry that follows it. */
export function checkSnapshot(context: InvariantCheckContext, id: NodeId, log: ObservedLog, snapshot: ObservedSnapshot | null): void {
  if (log.snapshotIndex === 0) return;
  checkLastTerm(context, id, log);
  checkBoundary(context, id, log);
  if (snapshot?.lastIncludedIndex !== log.snapshotIndex || snapshot.lastIncludedTerm !== log.snapshotTerm) {
    const has = snapshot === null ? null : { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm };
    context.report(
      'Log Matching',
      { kind: 'snapshotMissing', node: id, index: log.snapshotIndex, term: log.snapshotTerm, has },
      [id],
      log.snapshotIndex,
    );
  }
  if (snapshot !== null) checkData(context, id, snapshot);
}

/** Checks that the snapshot's last term is that of the entry committed at its index. */
function checkLastTerm(context: InvariantCheckContext, id: NodeId, { snapshotIndex, snapshotTerm }: ObservedLog): void {
  const committed = context.ghost.committed.get(snapshotIndex);
  if (committed?.entry.term === snapshotTerm || (committed === undefined && context.ghost.hasCommitConflict)) return;
  const instead = committed === undefined ? null : { node: committed.node, term: committed.entry.term };
  context.report(
    'State Machine Safety',
    { kind: 'snapshotOfUncommitted', node: id, index: snapshotIndex, term: snapshotTerm, committed: instead },
    [id],
    snapshotIndex,
  );
}

/**
 * Checks that the first entry after the snapshot follows the snapshot's last term in other logs too. Otherwise the node has kept
 * a conflicting log suffix.
 */
function checkBoundary(context: InvariantCheckContext, id: NodeId, log: ObservedLog): void {
  const index = log.snapshotIndex + 1;
  const first = entryAt(log, index);
  const known = first === undefined ? null : context.ghost.findEntry(index, first.term);
  if (first === undefined || known === null || known.prevTerm === log.snapshotTerm) return;
  context.ghost.isLogMatchingBroken = true;
  context.report(
    'Log Matching',
    {
      kind: 'snapshotFollowedByOther',
      node: id,
      index,
      term: first.term,
      snapshotTerm: log.snapshotTerm,
      other: known.node,
      otherPrevTerm: known.prevTerm,
    },
    [...new Set([known.node, id])],
    index,
  );
}

function checkData(context: InvariantCheckContext, id: NodeId, snapshot: ObservedSnapshot): void {
  const { lastIncludedIndex: index, data } = snapshot;
  const hash = hashOf(data);
  const known = context.ghost.snapshots.get(index);
  if (known === undefined) context.ghost.snapshots.set(index, toRecordedSnapshot(snapshot, hash, id));
  else if (known.hash !== hash) {
    context.report(
      'Log Matching',
      { kind: 'snapshotsDiffer', node: id, index, hash, other: known.node, otherHash: known.hash },
      [...new Set([known.node, id])],
      index,
    );
  }
  if (context.thorough) checkRebuiltData(context, id, snapshot);
}

function hashOf(text: string): string {
  const hash = createHash();
  addTextToHash(hash, text);
  return hashDigest(hash);
}

/** Extracts the configuration from the snapshot, so that later checks needn't parse its data again. */
function toRecordedSnapshot(snapshot: ObservedSnapshot, hash: string, node: NodeId): FirstSeenSnapshot {
  const { config, configIndex } = decodeSnapshotState(snapshot);
  return { hash, node, config, configIndex };
}

/** Rebuilds the snapshot's data from the committed entries and compares the two. Used only in thorough mode. */
function checkRebuiltData(context: InvariantCheckContext, id: NodeId, { lastIncludedIndex, data }: ObservedSnapshot): void {
  const { ghost } = context;
  const reference = new ReferenceStateMachine(ghost.bootConfig, ghost.maxSessions);
  for (let index = 1; index <= lastIncludedIndex; index += 1) {
    const committed = ghost.committed.get(index);
    if (committed === undefined) return;
    reference.apply({ index, command: committed.entry.command });
  }
  const wanted = reference.toSnapshotData();
  if (wanted === data) return;
  context.report('Log Matching', { kind: 'snapshotHoldsOther', node: id, index: lastIncludedIndex, data, wanted }, [id], lastIncludedIndex);
}

/** Checks that a node that has just restored its snapshot has exactly the snapshot's dictionary. Linear in the size of the snapshot. */
export function checkStateMatchesSnapshot(context: InvariantCheckContext, node: ObservedNodeMemory): void {
  const { snapshot } = node;
  if (snapshot === null || node.lastApplied !== snapshot.lastIncludedIndex) return;
  const { dict } = decodeSnapshotState(snapshot);
  const differing = firstDifference(dict, node.dict);
  if (differing === null) return;
  context.report(
    'State Machine Safety',
    { kind: 'restoredOther', node: node.id, index: snapshot.lastIncludedIndex, key: differing },
    [node.id],
    snapshot.lastIncludedIndex,
  );
}

function firstDifference(a: ReadonlyMap<string, DictValue>, b: ReadonlyMap<string, DictValue>): string | null {
  for (const key of new Set([...a.keys(), ...b.keys()])) {
    if (JSON.stringify(a.get(key)) !== JSON.stringify(b.get(key))) return key;
  }
  return null;
}

/**
 * Returns the entries from index `from` on that `log` has compacted, reconstructed from the recorded history. If `old`, the same
 * log before compaction, is given, its version of an entry is preferred.
 */
export function reconstructCompactedEntries(
  context: InvariantCheckContext,
  log: ObservedLog,
  from: LogIndex,
  old: ObservedLog | null,
): ObservedEntry[] {
  const entries = context.ghost.entriesEndingAt(log.snapshotIndex, log.snapshotTerm, from);
  if (old === null) return entries;
  return entries.map((entry) => {
    const oldEntry = entryAt(old, entry.index);
    return oldEntry?.term === entry.term ? oldEntry : entry;
  });
}
