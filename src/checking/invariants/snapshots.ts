/**
 * Checks snapshots against the entries that they replace. The same committed prefix must give identical snapshot data on every
 * node, and a snapshot's last term must be that of the entry committed at its index (paper §7, dissertation chapter 5).
 */
import { createHash, hashDigest, hashText } from '../../base/hash.ts';
import { decodeState } from '../../raft/snapshotState.ts';
import type { DictValue, LogIndex, NodeId } from '../../raft/types.ts';
import type { KnownSnapshot } from '../ghost.ts';
import { entryAt, type SeenEntry, type SeenLog, type SeenNode, type SeenSnapshot } from '../logView.ts';
import { Replica } from '../replica.ts';
import type { Scene } from '../shadow.ts';

/** Checks a node's snapshot after the start of its log has moved: its last term, its data, and the entry that follows it. */
export function checkSnapshot(scene: Scene, id: NodeId, log: SeenLog, snapshot: SeenSnapshot | null): void {
  if (log.snapshotIndex === 0) return;
  checkEnd(scene, id, log);
  checkBoundary(scene, id, log);
  if (snapshot?.lastIncludedIndex !== log.snapshotIndex || snapshot.lastIncludedTerm !== log.snapshotTerm) {
    const has = snapshot === null ? null : { index: snapshot.lastIncludedIndex, term: snapshot.lastIncludedTerm };
    scene.report(
      'Log Matching',
      { kind: 'snapshotMissing', node: id, index: log.snapshotIndex, term: log.snapshotTerm, has },
      [id],
      log.snapshotIndex,
    );
  }
  if (snapshot !== null) checkText(scene, id, snapshot);
}

/** Checks that the snapshot's last term is that of the entry committed at its index. */
function checkEnd(scene: Scene, id: NodeId, { snapshotIndex, snapshotTerm }: SeenLog): void {
  const committed = scene.ghost.committed.get(snapshotIndex);
  if (committed?.entry.term === snapshotTerm || (committed === undefined && scene.ghost.isCommitTorn)) return;
  const instead = committed === undefined ? null : { node: committed.node, term: committed.entry.term };
  scene.report(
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
function checkBoundary(scene: Scene, id: NodeId, log: SeenLog): void {
  const index = log.snapshotIndex + 1;
  const first = entryAt(log, index);
  const known = first === undefined ? null : scene.ghost.known(index, first.term);
  if (first === undefined || known === null || known.prevTerm === log.snapshotTerm) return;
  scene.ghost.isMatchingBroken = true;
  scene.report(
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

function checkText(scene: Scene, id: NodeId, snapshot: SeenSnapshot): void {
  const { lastIncludedIndex: index, data } = snapshot;
  const hash = hashOf(data);
  const known = scene.ghost.snapshots.get(index);
  if (known === undefined) scene.ghost.snapshots.set(index, knownSnapshot(snapshot, hash, id));
  else if (known.hash !== hash) {
    scene.report(
      'Log Matching',
      { kind: 'snapshotsDiffer', node: id, index, hash, other: known.node, otherHash: known.hash },
      [...new Set([known.node, id])],
      index,
    );
  }
  if (scene.thorough) checkMadAgain(scene, id, snapshot);
}

function hashOf(text: string): string {
  const hash = createHash();
  hashText(hash, text);
  return hashDigest(hash);
}

/** Extracts the configuration from the snapshot, so that later checks needn't parse its data again. */
function knownSnapshot(snapshot: SeenSnapshot, hash: string, node: NodeId): KnownSnapshot {
  const { config, configIndex } = decodeState(snapshot);
  return { hash, node, config, configIndex };
}

/** Rebuilds the snapshot's data from the committed entries and compares the two. Used only in thorough mode. */
function checkMadAgain(scene: Scene, id: NodeId, { lastIncludedIndex, data }: SeenSnapshot): void {
  const { ghost } = scene;
  const replica = new Replica(ghost.bootConfig, ghost.maxSessions);
  for (let index = 1; index <= lastIncludedIndex; index += 1) {
    const committed = ghost.committed.get(index);
    if (committed === undefined) return;
    replica.apply({ index, command: committed.entry.command });
  }
  const wanted = replica.text();
  if (wanted === data) return;
  scene.report('Log Matching', { kind: 'snapshotHoldsOther', node: id, index: lastIncludedIndex, data, wanted }, [id], lastIncludedIndex);
}

/** Checks that a node that has just restored its snapshot has exactly the snapshot's dictionary. Linear in the size of the snapshot. */
export function checkRestored(scene: Scene, n: SeenNode): void {
  const { snapshot } = n;
  if (snapshot === null || n.lastApplied !== snapshot.lastIncludedIndex) return;
  const { dict } = decodeState(snapshot);
  const differing = firstDifference(dict, n.dict);
  if (differing === null) return;
  scene.report(
    'State Machine Safety',
    { kind: 'restoredOther', node: n.id, index: snapshot.lastIncludedIndex, key: differing },
    [n.id],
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
export function compactedEntries(scene: Scene, log: SeenLog, from: LogIndex, old: SeenLog | null): SeenEntry[] {
  const entries = scene.ghost.entriesOf(log.snapshotIndex, log.snapshotTerm, from);
  if (old === null) return entries;
  return entries.map((entry) => {
    const own = entryAt(old, entry.index);
    return own?.term === entry.term ? own : entry;
  });
}
