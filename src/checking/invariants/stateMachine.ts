// Checks invariant 6, State Machine Safety (paper §5.4.3, Figure 3).
//
// The first entry committed at each index is recorded. Every node must then commit and apply exactly that entry, in index order.
// It follows that no two nodes apply different commands at the same index.

import type { DictValue, LogIndex } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { entryAt, lastIndexOf, sameEntry, type SeenEntry, type SeenNode } from '../logView.ts';
import { type Effect, fits } from '../replica.ts';
import type { Scene, Shadow } from '../shadow.ts';
import { checkLaterLeaders } from './completeness.ts';
import { compactedEntries } from './snapshots.ts';

/**
 * Records the entries that a node has newly committed, or compares them with those already recorded at their indexes. `installed`
 * means that the node has just restored a snapshot; the entries that it covers were committed earlier and are skipped.
 */
export function checkCommitted(scene: Scene, s: Shadow, n: SeenNode, installed: boolean): void {
  const { log } = n;
  const old = s.commitIndex;
  let isNews = false;
  if (old < log.snapshotIndex && !installed) {
    // These entries were committed and compacted in the same step, so they have to be taken from the recorded history.
    for (const entry of compactedEntries(scene, log, old + 1, s.log)) {
      const heard = hearOf(scene, n, entry.index, entry);
      if (heard === 'conflict') return;
      if (heard === 'news') isNews = true;
    }
  }
  const to = Math.min(n.commitIndex, lastIndexOf(log));
  for (let index = Math.max(old, log.snapshotIndex) + 1; index <= to; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) break;
    const heard = hearOf(scene, n, index, entry);
    if (heard === 'conflict') return;
    if (heard === 'news') isNews = true;
  }
  if (!isNews) return;
  scene.ghost.advanceReplica();
  checkLaterLeaders(scene, to, n.currentTerm);
}

/**
 * Records that `node` considers `entry` committed. Returns `news` if no commit was known at this index or only one in a later
 * term, `conflict` if a different entry was committed there, and `known` otherwise.
 */
function hearOf(scene: Scene, n: SeenNode, index: LogIndex, entry: SeenEntry): 'news' | 'known' | 'conflict' {
  const { committed } = scene.ghost;
  const term = n.currentTerm;
  const before = committed.get(index);
  if (before === undefined) {
    committed.set(index, { entry, commitTerm: term, node: n.id });
    return 'news';
  }
  if (before.entry !== entry && !sameEntry(before.entry, entry)) {
    scene.ghost.isCommitTorn = true;
    scene.report(
      'State Machine Safety',
      { kind: 'commitsOther', node: n.id, entry, other: before.node, otherEntry: before.entry, commitTerm: before.commitTerm },
      [...new Set([before.node, n.id])],
      index,
    );
    return 'conflict';
  }
  if (before.commitTerm <= term) return 'known';
  committed.set(index, { ...before, commitTerm: term, node: n.id });
  return 'news';
}

/**
 * Checks that the entries a node has newly applied are the committed ones, and that it applied them in order. Skips entries that
 * it committed in the same step, since `checkCommitted` has just compared those.
 */
export function checkApplied(scene: Scene, s: Shadow, n: SeenNode, event: TraceEvent | null): void {
  const first = Math.max(s.lastApplied, n.log.snapshotIndex) + 1;
  const to = Math.min(n.lastApplied, scene.thorough ? n.lastApplied : s.commitIndex);
  for (let index = scene.thorough ? n.log.snapshotIndex + 1 : first; index <= to; index += 1) {
    const entry = entryAt(n.log, index);
    const committed = scene.ghost.committed.get(index);
    if (entry === undefined || committed === undefined) break;
    if (sameEntry(entry, committed.entry)) continue;
    scene.report(
      'State Machine Safety',
      { kind: 'appliesOther', node: n.id, entry, other: committed.node, otherEntry: committed.entry },
      [...new Set([committed.node, n.id])],
      index,
    );
    break;
  }
  if (event !== null && n.lastApplied > s.lastApplied) checkInOrder(scene, s, n, event);
}

/** Checks from the event's notes that each applied range starts right after the previous one. An installed snapshot counts as applied. */
function checkInOrder(scene: Scene, s: Shadow, n: SeenNode, event: TraceEvent): void {
  let applied = s.lastApplied;
  for (const { what, values } of event.notes) {
    if (what === 'snapshotInstalled') applied = values.lastIncludedIndex;
    if (what !== 'applied') continue;
    if (values.from !== applied + 1) {
      scene.report(
        'State Machine Safety',
        { kind: 'appliesOutOfOrder', node: n.id, from: values.from, lastApplied: applied },
        [n.id],
        values.from,
      );
    }
    applied = values.to;
  }
}

// The second half of invariants 6 and 15: after the same entries, every node's dictionary must hold the same values, and a
// repeated client command must have no effect (paper §5.3, dissertation §6.3).

/**
 * Compares a node's dictionary with the expected effects of the entries after index `from`, which it has just applied. If several
 * of them write the same key, only the last one's value can be checked.
 */
export function checkEffects(scene: Scene, n: SeenNode, from: LogIndex): void {
  const to = n.lastApplied;
  const { effects } = scene.ghost;
  if (to === from + 1) {
    const effect = effects.get(to);
    if (effect?.key !== null && effect !== undefined) checkEffect(scene, n, to, effect, effect.key, effect.again !== null);
    return;
  }
  const seen = new Map<string, { readonly index: LogIndex; readonly effect: Effect; repeated: boolean }>();
  for (let index = to; index > from; index -= 1) {
    const effect = effects.get(index);
    if (effect === undefined || effect.key === null) continue;
    const last = seen.get(effect.key);
    if (last === undefined) seen.set(effect.key, { index, effect, repeated: effect.again !== null });
    else if (effect.again !== null) last.repeated = true;
  }
  for (const [key, { index, effect, repeated }] of seen) checkEffect(scene, n, index, effect, key, repeated);
}

function checkEffect(scene: Scene, n: SeenNode, index: LogIndex, effect: Effect, key: string, repeated: boolean): void {
  const have = n.dict.get(key);
  const { toldWrong } = scene.ghost;
  const isRight = fits(have, effect.value);
  if (isRight && toldWrong.size === 0) return;
  const place = `${n.id} ${key}`;
  if (isRight) {
    toldWrong.delete(place);
    return;
  }
  const has = have ?? null;
  // Don't blame an entry that merely left an already reported wrong value unchanged.
  const text = JSON.stringify(has);
  if (toldWrong.get(place) === text) return;
  toldWrong.set(place, text);
  if (repeated && tookEffect(have, effect)) {
    scene.report('Linearizability', { kind: 'effectTwice', node: n.id, index, key, has }, [n.id], index);
    return;
  }
  scene.report('State Machine Safety', { kind: 'otherEffect', node: n.id, index, key, has, wanted: effect.value }, [n.id], index);
}

/**
 * Returns true if a repeated command seems to have been applied again: the key holds the value that this would give, or a list
 * that is too long.
 */
function tookEffect(have: DictValue | undefined, { value, again }: Effect): boolean {
  const isLonger = Array.isArray(have) && typeof value === 'object' && have.length > (value?.length ?? 0);
  return isLonger || (again !== null && fits(have, again.value));
}
