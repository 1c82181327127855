/**
 * Checks invariant 13, Configurations, which keeps membership changes safe (paper §6, dissertation §4.1).
 *
 * A configuration entry is checked once, in the first log in which it appears, which is its leader's. By Log Matching, every
 * other log has the same entries before it. Quorums are counted independently of the rules under test.
 */
import type { LogIndex, NodeId } from '../../raft/types.ts';
import { lastEntryOf, lastIndexOf, type ObservedConfig, type ObservedEntry, type ObservedNodeMemory, termAt } from '../logView.ts';
import { quorumsOverlap } from '../quorums.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';

interface ActiveConfig {
  readonly config: ObservedConfig;
  /** The index of the entry that introduced the configuration; 0 for the initial configuration. */
  readonly index: LogIndex;
}

/** Returns the cluster configuration in a log entry, or null if it isn't a configuration entry. */
export function configInEntry({ command }: ObservedEntry): ObservedConfig | null {
  return command !== null && 'config' in command ? command.config : null;
}

/**
 * Marks as checked the configuration entries that a node's log already holds when the run starts. They can't be checked, since it
 * is unknown what was committed when they were appended.
 */
export function markInitialConfigsChecked(context: InvariantCheckContext, id: NodeId, entries: readonly ObservedEntry[]): void {
  for (const entry of entries) {
    if (configInEntry(entry) !== null) context.ghost.configurations.set(entryKey(entry), id);
  }
}

/**
 * Checks the new configuration entries in a node's log, and that the node uses the latest one. Call it when the node's log,
 * snapshot or configuration has changed. Linear in the length of the log.
 */
export function checkConfigurations(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  let before = configAtSnapshot(context, node);
  for (const entry of node.log.entries) {
    const config = configInEntry(entry);
    if (config === null) continue;
    if (context.ghost.configurations.get(entryKey(entry)) === undefined) {
      context.ghost.configurations.set(entryKey(entry), node.id);
      checkOneChangeAtATime(context, node, before, config, entry);
      checkOwnTermCommit(context, previous, node, config, entry);
      checkOverlap(context, node, before, config, entry);
    }
    before = { config, index: entry.index };
  }
  checkUsesLatest(context, node, before);
}

function entryKey({ index, term }: ObservedEntry): string {
  return `${index}.${term}`;
}

/** Returns the configuration that applies before the node's first log entry: its snapshot's, or else the initial one. */
function configAtSnapshot(context: InvariantCheckContext, node: ObservedNodeMemory): ActiveConfig {
  const known = node.log.snapshotIndex > 0 ? context.ghost.snapshots.get(node.log.snapshotIndex) : undefined;
  if (known === undefined) return { config: node.bootConfig, index: 0 };
  return { config: known.config, index: known.configIndex };
}

/** Checks that the previous configuration was committed before the next one was appended. */
function checkOneChangeAtATime(
  context: InvariantCheckContext,
  node: ObservedNodeMemory,
  before: ActiveConfig,
  config: ObservedConfig,
  entry: ObservedEntry,
): void {
  if (before.index <= node.log.snapshotIndex) return;
  const committed = context.ghost.committed.get(before.index);
  const term = termAt(node.log, before.index);
  if (committed?.entry.term === term || before.index <= node.commitIndex) return;
  context.report(
    'Configurations',
    { kind: 'twoChanges', node: node.id, index: entry.index, term: entry.term, config, before },
    [node.id],
    entry.index,
  );
}

/**
 * Checks that a leader commits an entry of its own term before it changes the membership. Until then it can't know which
 * configuration is committed (the bug that Ongaro described on raft-dev in 2015).
 */
function checkOwnTermCommit(
  context: InvariantCheckContext,
  previous: PreviousNodeState,
  node: ObservedNodeMemory,
  config: ObservedConfig,
  entry: ObservedEntry,
): void {
  const isLeader = node.role === 'leader' || previous.role === 'leader';
  if (!isLeader || entry.term !== node.currentTerm) return;
  const commitTerm = termAt(node.log, node.commitIndex);
  if (commitTerm === entry.term) return;
  context.report(
    'Configurations',
    {
      kind: 'changedTooSoon',
      node: node.id,
      index: entry.index,
      term: entry.term,
      config,
      commitIndex: node.commitIndex,
      commitTerm: commitTerm ?? 0,
    },
    [node.id],
    entry.index,
  );
}

function checkOverlap(
  context: InvariantCheckContext,
  node: ObservedNodeMemory,
  before: ActiveConfig,
  config: ObservedConfig,
  { index }: ObservedEntry,
): void {
  if (config.voters.length === 0) {
    context.report('Configurations', { kind: 'noVoter', node: node.id, index }, [node.id], index);
  } else if (!quorumsOverlap(before.config, config)) {
    context.report('Configurations', { kind: 'quorumsApart', node: node.id, index, config, before: before.config }, [node.id], index);
  }
}

/** Checks that the node uses the latest configuration in its log, whether that is committed or not. */
function checkUsesLatest(context: InvariantCheckContext, node: ObservedNodeMemory, latest: ActiveConfig): void {
  if (node.configIndex === latest.index && sameConfig(node.config, latest.config)) return;
  const lastIndex = lastEntryOf(node.log)?.index ?? lastIndexOf(node.log);
  context.report(
    'Configurations',
    { kind: 'goesByOther', node: node.id, goesBy: { config: node.config, index: node.configIndex }, latest, lastIndex },
    [node.id],
    latest.index,
  );
}

function sameConfig(a: ObservedConfig, b: ObservedConfig): boolean {
  return a === b || JSON.stringify([a.voters, a.votersOutgoing, a.learners]) === JSON.stringify([b.voters, b.votersOutgoing, b.learners]);
}
