/**
 * Checks invariant 13, Configurations, which keeps membership changes safe (paper §6, dissertation §4.1).
 *
 * A configuration entry is checked once, in the first log in which it appears, which is its leader's. By Log Matching, every
 * other log has the same entries before it. Quorums are counted independently of the rules under test.
 */
import type { LogIndex, NodeId } from '../../raft/types.ts';
import { lastEntryOf, lastIndexOf, overlap, type SeenConfig, type SeenEntry, type SeenNode, termAt } from '../logView.ts';
import type { Scene, Shadow } from '../shadow.ts';

interface InForce {
  readonly config: SeenConfig;
  /** The index of the entry that introduced the configuration; 0 for the initial configuration. */
  readonly index: LogIndex;
}

/** Returns the cluster configuration in a log entry, or null if it isn't a configuration entry. */
export function configOf({ command }: SeenEntry): SeenConfig | null {
  return command !== null && 'config' in command ? command.config : null;
}

/**
 * Marks the configuration entries of a prepared initial log as checked. They can't be checked, since it is unknown what was
 * committed when they were appended.
 */
export function noteConfigurations(scene: Scene, id: NodeId, entries: readonly SeenEntry[]): void {
  for (const entry of entries) {
    if (configOf(entry) !== null) scene.ghost.configurations.set(nameOf(entry), id);
  }
}

/**
 * Checks the new configuration entries in a node's log, and that the node uses the latest one. Call it when the node's log,
 * snapshot or configuration has changed. Linear in the length of the log.
 */
export function checkConfigurations(scene: Scene, s: Shadow, n: SeenNode): void {
  let before = atSnapshot(scene, n);
  for (const entry of n.log.entries) {
    const config = configOf(entry);
    if (config === null) continue;
    if (scene.ghost.configurations.get(nameOf(entry)) === undefined) {
      scene.ghost.configurations.set(nameOf(entry), n.id);
      checkAlone(scene, n, before, config, entry);
      checkOwnTermCommit(scene, s, n, config, entry);
      checkOverlap(scene, n, before, config, entry);
    }
    before = { config, index: entry.index };
  }
  checkInForce(scene, n, before);
}

function nameOf({ index, term }: SeenEntry): string {
  return `${index}.${term}`;
}

/** Returns the configuration that applies before the node's first log entry: its snapshot's, or else the initial one. */
function atSnapshot(scene: Scene, n: SeenNode): InForce {
  const known = n.log.snapshotIndex > 0 ? scene.ghost.snapshots.get(n.log.snapshotIndex) : undefined;
  if (known === undefined) return { config: n.bootConfig, index: 0 };
  return { config: known.config, index: known.configIndex };
}

/** Checks that the previous configuration was committed before the next one was appended. */
function checkAlone(scene: Scene, n: SeenNode, before: InForce, config: SeenConfig, entry: SeenEntry): void {
  if (before.index <= n.log.snapshotIndex) return;
  const committed = scene.ghost.committed.get(before.index);
  const term = termAt(n.log, before.index);
  if (committed?.entry.term === term || before.index <= n.commitIndex) return;
  scene.report(
    'Configurations',
    { kind: 'twoChanges', node: n.id, index: entry.index, term: entry.term, config, before },
    [n.id],
    entry.index,
  );
}

/**
 * Checks that a leader commits an entry of its own term before it changes the membership. Until then it can't know which
 * configuration is committed (the bug that Ongaro described on raft-dev in 2015).
 */
function checkOwnTermCommit(scene: Scene, s: Shadow, n: SeenNode, config: SeenConfig, entry: SeenEntry): void {
  const led = n.role === 'leader' || s.role === 'leader';
  if (!led || entry.term !== n.currentTerm) return;
  const commitTerm = termAt(n.log, n.commitIndex);
  if (commitTerm === entry.term) return;
  scene.report(
    'Configurations',
    {
      kind: 'changedTooSoon',
      node: n.id,
      index: entry.index,
      term: entry.term,
      config,
      commitIndex: n.commitIndex,
      commitTerm: commitTerm ?? 0,
    },
    [n.id],
    entry.index,
  );
}

function checkOverlap(scene: Scene, n: SeenNode, before: InForce, config: SeenConfig, { index }: SeenEntry): void {
  if (config.voters.length === 0) {
    scene.report('Configurations', { kind: 'noVoter', node: n.id, index }, [n.id], index);
  } else if (!overlap(before.config, config)) {
    scene.report('Configurations', { kind: 'quorumsApart', node: n.id, index, config, before: before.config }, [n.id], index);
  }
}

/** Checks that the node uses the latest configuration in its log, whether that is committed or not. */
function checkInForce(scene: Scene, n: SeenNode, latest: InForce): void {
  if (n.configIndex === latest.index && sameConfig(n.config, latest.config)) return;
  const lastIndex = lastEntryOf(n.log)?.index ?? lastIndexOf(n.log);
  scene.report(
    'Configurations',
    { kind: 'goesByOther', node: n.id, goesBy: { config: n.config, index: n.configIndex }, latest, lastIndex },
    [n.id],
    latest.index,
  );
}

function sameConfig(a: SeenConfig, b: SeenConfig): boolean {
  return a === b || JSON.stringify([a.voters, a.votersOutgoing, a.learners]) === JSON.stringify([b.voters, b.votersOutgoing, b.learners]);
}
