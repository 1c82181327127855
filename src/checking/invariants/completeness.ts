// Checks the two invariants about committed entries: Leader Completeness (invariant 5) and the Commit Rule (invariant 9).

import type { LogIndex, NodeId, Term } from '../../raft/types.ts';
import type { CommittedEntry, GhostState, ElectedLeader } from '../ghostState.ts';
import { type ObservedLog, type ObservedNodeMemory, termAt } from '../logView.ts';
import { hasQuorum } from '../quorums.ts';
import type { InvariantCheckContext, PreviousNodeState } from '../checkContext.ts';

// Invariant 5: Leader Completeness (paper §5.4.3, Figure 3).
//
// By Log Matching, a log that holds a committed entry also holds all earlier ones. So only the last committed entry is looked up,
// except in thorough mode.

/** Checks that a newly elected leader holds the entries committed in earlier terms. */
export function checkLeaderCompleteness(context: InvariantCheckContext, node: ObservedNodeMemory): void {
  const { committed } = context.ghost;
  for (let index = committed.length - 1; index > 0; index -= 1) {
    const entry = committed.get(index);
    if (entry === undefined || entry.commitTerm >= node.currentTerm) continue;
    if (!holds(node.log, index, entry.entry.term)) {
      const has = termAt(node.log, index);
      reportMissing(context, node.id, node.currentTerm, entry, index, has);
      return;
    }
    if (!context.thorough) return;
  }
}

/**
 * Checks that the leaders of all terms after `commitTerm` held the entry at `index` when they were elected. Needed because a node
 * in an old term can commit an entry after a later leader has already been elected.
 */
export function checkLaterLeadersComplete(context: InvariantCheckContext, index: LogIndex, commitTerm: Term): void {
  const { ghost } = context;
  if (commitTerm >= ghost.highestLedTerm) return;
  const entry = ghost.committed.get(index);
  if (entry === undefined) return;
  for (const [term, leader] of ghost.leaders.entries()) {
    if (term <= commitTerm) continue;
    const had = ghost.termInLog(leader, index);
    if (had !== entry.entry.term) reportMissing(context, leader.node, term, entry, index, had);
  }
}

/**
 * Checks Leader Completeness for every leader of the run so far against every committed entry. Used only in the invariant
 * checker's slower, thorough mode.
 */
export function checkAllLeadersComplete(context: InvariantCheckContext): void {
  const { ghost } = context;
  for (const [term, leader] of ghost.leaders.entries()) {
    const missing = firstMissing(ghost, term, leader);
    if (missing === null) continue;
    const entry = ghost.committed.get(missing);
    const had = ghost.termInLog(leader, missing);
    if (entry !== undefined) reportMissing(context, leader.node, term, entry, missing, had);
  }
}

function firstMissing(ghost: GhostState, term: Term, leader: ElectedLeader): LogIndex | null {
  for (let index = 1; index < ghost.committed.length; index += 1) {
    const entry = ghost.committed.get(index);
    if (entry === undefined || entry.commitTerm >= term) continue;
    if (ghost.termInLog(leader, index) !== entry.entry.term) return index;
  }
  return null;
}

function holds(log: ObservedLog, index: LogIndex, term: Term): boolean {
  return index < log.snapshotIndex || termAt(log, index) === term;
}

function reportMissing(
  context: InvariantCheckContext,
  leader: NodeId,
  term: Term,
  missing: CommittedEntry,
  index: LogIndex,
  has: Term | null,
): void {
  const now = context.observed[context.ids.indexOf(leader)]?.node;
  const isPast = now?.role !== 'leader' || now.currentTerm !== term || termAt(now.log, index) !== has;
  context.report(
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
export function checkCommitRule(context: InvariantCheckContext, previous: PreviousNodeState, node: ObservedNodeMemory): void {
  const leads = node.role === 'leader' || (previous.role === 'leader' && previous.currentTerm === node.currentTerm);
  if (!leads) return;
  const index = node.commitIndex;
  // If the entry was compacted in the same step, this is the snapshot's term.
  const term = termAt(node.log, index);
  if (term === null) return;
  const holders = holdersOf(context, index, term);
  if (term !== node.currentTerm && !(previous.runsUserCode && isOldTermCommitSafe(context, node, term, holders))) {
    context.report(
      'Commit Rule',
      { kind: 'commitsOfOldTerm', node: node.id, currentTerm: node.currentTerm, from: previous.commitIndex, index, term },
      [node.id],
      index,
    );
  }
  // The step that commits may also switch to the next configuration, but the quorum is that of the configuration before the step.
  const config = previous.config ?? node.config;
  const { voters, votersOutgoing } = config;
  if (hasQuorum(config, (id) => holders.includes(id))) return;
  context.report(
    'Commit Rule',
    { kind: 'commitsWithoutQuorum', node: node.id, index, term, voters, votersOutgoing, holders },
    [node.id],
    index,
  );
}

/**
 * Returns true if committing an entry of an earlier term is safe: either every voter has it (paper §5.4.2), or it is already
 * committed, which the leader may have learned from a follower. The built-in Raft uses neither case, but user code may.
 */
function isOldTermCommitSafe({ ghost }: InvariantCheckContext, node: ObservedNodeMemory, term: Term, holders: readonly NodeId[]): boolean {
  const committed = ghost.committed.get(node.commitIndex);
  if (committed?.entry.term === term && committed.commitTerm <= node.currentTerm) return true;
  return node.config.voters.every((id) => holders.includes(id));
}

function holdersOf(context: InvariantCheckContext, index: number, term: Term): NodeId[] {
  const holders: NodeId[] = [];
  for (const { id, disk } of context.observed) {
    if (index < disk.log.snapshotIndex || termAt(disk.log, index) === term) holders.push(id);
  }
  return holders;
}

/** Returns whether no node has committed the entry that `node` has at `index`, and too few have saved it for that. */
export function isCertainlyUncommitted(context: InvariantCheckContext, node: ObservedNodeMemory, index: LogIndex): boolean {
  const term = termAt(node.log, index);
  if (term === null || context.ghost.committed.get(index)?.entry.term === term) return false;
  const holders = holdersOf(context, index, term);
  return !hasQuorum(node.config, (id) => holders.includes(id));
}
