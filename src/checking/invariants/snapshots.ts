/**
 * Snapshots stand for entries that are gone, so they are held to what those
 * entries made: the same committed prefix must give the same text on every
 * node, and the term at its end must be the committed one. P7, T5
 */
import { createHash, hashDigest, hashText } from '../../base/hash.ts';
import { decodeState } from '../../raft/snapshotState.ts';
import type { DictValue, LogIndex, NodeId } from '../../raft/types.ts';
import type { KnownSnapshot } from '../ghost.ts';
import { entryAt, type SeenEntry, type SeenLog, type SeenNode, type SeenSnapshot } from '../logView.ts';
import { Replica } from '../replica.ts';
import type { Scene } from '../shadow.ts';

/** The log of node `id` begins elsewhere than before: looks at where, and at what stands for the entries before. */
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

/** The last term of a snapshot has to be the committed one. */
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

/** The entry after the snapshot follows the snapshot's last, as it does in every log: else a conflicting tail was kept. */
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

/** What is in force after the snapshot is kept apart, so that nobody has to read the text again. */
function knownSnapshot(snapshot: SeenSnapshot, hash: string, node: NodeId): KnownSnapshot {
  const { config, configIndex } = decodeState(snapshot);
  return { hash, node, config, configIndex };
}

/** The text again from the committed entries, for thorough mode. */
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

/** `n` has just taken its state from its snapshot: is it what the snapshot says? O(snapshot) */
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

/** The entries from `from` on that `log` has compacted away, as every log that holds the snapshot's last entry had them, or as `old` did. */
export function compactedEntries(scene: Scene, log: SeenLog, from: LogIndex, old: SeenLog | null): SeenEntry[] {
  const entries = scene.ghost.entriesOf(log.snapshotIndex, log.snapshotTerm, from);
  if (old === null) return entries;
  return entries.map((entry) => {
    const own = entryAt(old, entry.index);
    return own?.term === entry.term ? own : entry;
  });
}
