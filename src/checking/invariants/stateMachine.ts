// Checks invariant 6, State Machine Safety (paper §5.4.3, Figure 3).
//
// The first entry committed at each index is recorded. Every node must then commit and apply exactly that entry, in index order.
// It follows that no two nodes apply different commands at the same index.

import type { DictValue, LogIndex } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { entryAt, lastIndexOf, sameEntry, type ObservedEntry, type ObservedNodeMemory } from '../logView.ts';
import { type AppliedEntryEffect, matchesValueSummary } from '../referenceStateMachine.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';
import { checkLaterLeadersComplete } from './completeness.ts';
import { reconstructCompactedEntries } from './snapshots.ts';

/**
 * Records the entries that a node has newly committed, or compares them with those already recorded at their indexes. `installed`
 * means that the node has just restored a snapshot; the entries that it covers were committed earlier and are skipped.
 */
export function checkCommittedEntriesAgree(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  installed: boolean,
): void {
  const { log } = node;
  const old = previous.commitIndex;
  let isNewCommit = false;
  if (old < log.snapshotIndex && !installed) {
    // These entries were committed and compacted in the same step, so they have to be taken from the recorded history.
    for (const entry of reconstructCompactedEntries(context, log, old + 1, previous.log)) {
      const result = recordCommit(context, node, entry.index, entry);
      if (result === 'conflict') return;
      if (result === 'news') isNewCommit = true;
    }
  }
  const to = Math.min(node.commitIndex, lastIndexOf(log));
  for (let index = Math.max(old, log.snapshotIndex) + 1; index <= to; index += 1) {
    const entry = entryAt(log, index);
    if (entry === undefined) break;
    const result = recordCommit(context, node, index, entry);
    if (result === 'conflict') return;
    if (result === 'news') isNewCommit = true;
  }
  if (!isNewCommit) return;
  context.ghost.applyCommitted();
  checkLaterLeadersComplete(context, to, node.currentTerm);
}

/**
 * Records that `node` considers `entry` committed. Returns `news` if no commit was known at this index or only one in a later
 * term, `conflict` if a different entry was committed there, and `known` otherwise.
 */
function recordCommit(
  context: InvariantCheckContext,
  node: ObservedNodeMemory,
  index: LogIndex,
  entry: ObservedEntry,
): 'news' | 'known' | 'conflict' {
  const { committed } = context.ghost;
  const term = node.currentTerm;
  const before = committed.get(index);
  if (before === undefined) {
    committed.set(index, { entry, commitTerm: term, node: node.id });
    return 'news';
  }
  if (before.entry !== entry && !sameEntry(before.entry, entry)) {
    context.ghost.hasCommitConflict = true;
    context.report(
      'State Machine Safety',
      { kind: 'commitsOther', node: node.id, entry, other: before.node, otherEntry: before.entry, commitTerm: before.commitTerm },
      [...new Set([before.node, node.id])],
      index,
    );
    return 'conflict';
  }
  if (before.commitTerm <= term) return 'known';
  committed.set(index, { ...before, commitTerm: term, node: node.id });
  return 'news';
}

/**
 * Checks that the entries a node has newly applied are the committed ones, and that it applied them in order. Skips entries that
 * it committed in the same step, since `checkCommittedEntriesAgree` has just compared those.
 */
export function checkAppliedEntriesCommitted(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  event: TraceEvent | null,
): void {
  const first = Math.max(previous.lastApplied, node.log.snapshotIndex) + 1;
  const to = Math.min(node.lastApplied, context.thorough ? node.lastApplied : previous.commitIndex);
  for (let index = context.thorough ? node.log.snapshotIndex + 1 : first; index <= to; index += 1) {
    const entry = entryAt(node.log, index);
    const committed = context.ghost.committed.get(index);
    if (entry === undefined || committed === undefined) break;
    if (sameEntry(entry, committed.entry)) continue;
    context.report(
      'State Machine Safety',
      { kind: 'appliesOther', node: node.id, entry, other: committed.node, otherEntry: committed.entry },
      [...new Set([committed.node, node.id])],
      index,
    );
    break;
  }
  if (event !== null && node.lastApplied > previous.lastApplied) checkInOrder(context, previous, node, event);
}

/** Checks from the event's notes that each applied range starts right after the previous one. An installed snapshot counts as applied. */
function checkInOrder(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory, event: TraceEvent): void {
  let applied = previous.lastApplied;
  for (const { what, values } of event.notes) {
    if (what === 'snapshotInstalled') applied = values.lastIncludedIndex;
    if (what !== 'applied') continue;
    if (values.from !== applied + 1) {
      context.report(
        'State Machine Safety',
        { kind: 'appliesOutOfOrder', node: node.id, from: values.from, lastApplied: applied },
        [node.id],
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
export function checkStoreAfterApply(context: InvariantCheckContext, node: ObservedNodeMemory, from: LogIndex): void {
  const to = node.lastApplied;
  const { effects } = context.ghost;
  if (to === from + 1) {
    const effect = effects.get(to);
    if (effect?.key !== null && effect !== undefined) checkEffect(context, node, to, effect, effect.key, effect.ifReapplied !== null);
    return;
  }
  const seen = new Map<string, { readonly index: LogIndex; readonly effect: AppliedEntryEffect; repeated: boolean }>();
  for (let index = to; index > from; index -= 1) {
    const effect = effects.get(index);
    if (effect === undefined || effect.key === null) continue;
    const last = seen.get(effect.key);
    if (last === undefined) seen.set(effect.key, { index, effect, repeated: effect.ifReapplied !== null });
    else if (effect.ifReapplied !== null) last.repeated = true;
  }
  for (const [key, { index, effect, repeated }] of seen) checkEffect(context, node, index, effect, key, repeated);
}

function checkEffect(
  context: InvariantCheckContext,
  node: ObservedNodeMemory,
  index: LogIndex,
  effect: AppliedEntryEffect,
  key: string,
  repeated: boolean,
): void {
  const actual = node.dict.get(key);
  const { reportedWrongValues } = context.ghost;
  const isRight = matchesValueSummary(actual, effect.value);
  if (isRight && reportedWrongValues.size === 0) return;
  const nodeAndKey = `${node.id} ${key}`;
  if (isRight) {
    reportedWrongValues.delete(nodeAndKey);
    return;
  }
  const has = actual ?? null;
  // Don't blame an entry that merely left an already reported wrong value unchanged.
  const text = JSON.stringify(has);
  if (reportedWrongValues.get(nodeAndKey) === text) return;
  reportedWrongValues.set(nodeAndKey, text);
  if (repeated && wasAppliedTwice(actual, effect)) {
    context.report('Linearizability', { kind: 'effectTwice', node: node.id, index, key, has }, [node.id], index);
    return;
  }
  context.report('State Machine Safety', { kind: 'otherEffect', node: node.id, index, key, has, wanted: effect.value }, [node.id], index);
}

/**
 * Returns true if a repeated command seems to have been applied again: the key holds the value that this would give, or a list
 * that is too long.
 */
function wasAppliedTwice(actual: DictValue | undefined, { value, ifReapplied }: AppliedEntryEffect): boolean {
  const isLonger = Array.isArray(actual) && typeof value === 'object' && actual.length > (value?.length ?? 0);
  return isLonger || (ifReapplied !== null && matchesValueSummary(actual, ifReapplied.value));
}
