// Checks the two invariants about committed entries: Leader Completeness (5) and the Commit Rule (9).

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { CommittedEntry, Ghost, LedTerm } from '../ghost.ts';
import { hasQuorum, type SeenLog, type SeenNode, termAt } from '../logView.ts';
import type { Scene, Shadow } from '../shadow.ts';

// Invariant 5: Leader Completeness (paper §5.4.3, Figure 3).
//
// By Log Matching, a log that holds a committed entry also holds all earlier ones. So only the last committed entry is looked up,
// except in thorough mode.

/** Checks that a newly elected leader holds the entries committed in earlier terms. */
export function checkElected(scene: Scene, n: SeenNode): void {
  const { committed } = scene.ghost;
  for (let index = committed.length - 1; index > 0; index -= 1) {
    const entry = committed.get(index);
    if (entry === undefined || entry.commitTerm >= n.currentTerm) continue;
    if (!holds(n.log, index, entry.entry.term)) {
      const has = termAt(n.log, index);
      reportMissing(scene, n.id, n.currentTerm, entry, index, has);
      return;
    }
    if (!scene.thorough) return;
  }
}

/**
 * Checks that the leaders of all terms after `commitTerm` held the entry at `index` when they were elected. Needed because a node
 * in an old term can commit an entry after a later leader has already been elected.
 */
export function checkLaterLeaders(scene: Scene, index: LogIndex, commitTerm: Term): void {
  const { ghost } = scene;
  if (commitTerm >= ghost.highestLedTerm) return;
  const entry = ghost.committed.get(index);
  if (entry === undefined) return;
  for (const [term, leader] of ghost.leaders.entries()) {
    if (term <= commitTerm) continue;
    const had = ghost.termInLog(leader, index);
    if (had !== entry.entry.term) reportMissing(scene, leader.node, term, entry, index, had);
  }
}

/** Checks every leader of the run so far against every committed entry. Used only in thorough mode. */
export function checkEveryLeader(scene: Scene): void {
  const { ghost } = scene;
  for (const [term, leader] of ghost.leaders.entries()) {
    const missing = firstMissing(ghost, term, leader);
    if (missing === null) continue;
    const entry = ghost.committed.get(missing);
    const had = ghost.termInLog(leader, missing);
    if (entry !== undefined) reportMissing(scene, leader.node, term, entry, missing, had);
  }
}

function firstMissing(ghost: Ghost, term: Term, leader: LedTerm): LogIndex | null {
  for (let index = 1; index < ghost.committed.length; index += 1) {
    const entry = ghost.committed.get(index);
    if (entry === undefined || entry.commitTerm >= term) continue;
    if (ghost.termInLog(leader, index) !== entry.entry.term) return index;
  }
  return null;
}

function holds(log: SeenLog, index: LogIndex, term: Term): boolean {
  return index < log.snapshotIndex || termAt(log, index) === term;
}

function reportMissing(scene: Scene, leader: NodeId, term: Term, missing: CommittedEntry, index: LogIndex, has: Term | null): void {
  const now = scene.observed[scene.ids.indexOf(leader)]?.node;
  const isPast = now?.role !== 'leader' || now.currentTerm !== term || termAt(now.log, index) !== has;
  scene.report(
    'Leader Completeness',
    {
      kind: 'leaderLacks',
      node: leader,
      term,
      index,
      entryTerm: missing.entry.term,
      committedBy: missing.node,
      commitTerm: missing.commitTerm,
      has,
      ...(isPast && { past: true }),
    },
    [...new Set([missing.node, leader])],
    index,
  );
}

// Invariant 9: the Commit Rule (paper §5.4.2).
//
// Majorities are counted from the contents of the disks, independently of the rules under test. A leader that is not in its own
// configuration doesn't count. The rule doesn't apply to followers or to a prepared initial state.

/**
 * Checks that a leader that has advanced its `commitIndex` did so to an entry of its own term that a quorum has on disk. Does
 * nothing for other nodes.
 */
export function checkCommitRule(scene: Scene, s: Shadow, n: SeenNode): void {
  const leads = n.role === 'leader' || (s.role === 'leader' && s.currentTerm === n.currentTerm);
  if (!leads) return;
  const index = n.commitIndex;
  // If the entry was compacted in the same step, this is the snapshot's term.
  const term = termAt(n.log, index);
  if (term === null) return;
  const holders = holdersOf(scene, index, term);
  if (term !== n.currentTerm && !(s.isOwn && isSafeAnyway(scene, n, term, holders))) {
    scene.report(
      'Commit Rule',
      { kind: 'commitsOfOldTerm', node: n.id, currentTerm: n.currentTerm, from: s.commitIndex, index, term },
      [n.id],
      index,
    );
  }
  // The step that commits may also switch to the next configuration, but the quorum is that of the configuration before the step.
  const config = s.config ?? n.config;
  const { voters, votersOutgoing } = config;
  if (hasQuorum(config, (id) => holders.includes(id))) return;
  scene.report('Commit Rule', { kind: 'commitsWithoutQuorum', node: n.id, index, term, voters, votersOutgoing, holders }, [n.id], index);
}

/**
 * Returns true if committing an entry of an earlier term is safe: either every voter has it (paper §5.4.2), or it is already
 * committed, which the leader may have learned from a follower. The built-in Raft uses neither case, but user code may.
 */
function isSafeAnyway({ ghost }: Scene, n: SeenNode, term: Term, holders: readonly NodeId[]): boolean {
  const committed = ghost.committed.get(n.commitIndex);
  if (committed?.entry.term === term && committed.commitTerm <= n.currentTerm) return true;
  return n.config.voters.every((id) => holders.includes(id));
}

function holdersOf(scene: Scene, index: number, term: Term): NodeId[] {
  const holders: NodeId[] = [];
  for (const { id, disk } of scene.observed) {
    if (index < disk.log.snapshotIndex || termAt(disk.log, index) === term) holders.push(id);
  }
  return holders;
}
