/** Ranks the fuzzer's failures by severity, and recognises the violations that don't count as failures in user code. */
import type { Violation } from '../trace/verdict.ts';
import type { FailureKind } from './fuzzTypes.ts';

/** Returns whether a violation describes something that the built-in Raft never does, but that a correct implementation may do. */
export function isAllowedByPaper({ detail }: Violation): boolean {
  // A duplicated rejection lowers nextIndex twice, which only resends some entries.
  if (detail.kind === 'nextNotAfterMatch') return true;
  // Figure 2's own min(leaderCommit, index of last new entry) lowers commitIndex when a message ends before it.
  if (detail.kind === 'fell' && detail.what === 'commitIndex') return true;
  return (
    detail.kind === 'indexesOutOfOrder' && !detail.isUncommitted && Math.max(detail.commitIndex, detail.lastApplied) <= detail.lastIndex
  );
}

/**
 * Returns whether a violation contradicts the paper without endangering any data or election. In a user's complete Raft, such a
 * violation is only a remark and not a failure.
 */
export function isHarmlessViolation({ detail }: Violation): boolean {
  // A vote request promises nothing. If the candidate also becomes leader before its vote is saved, it can break Election Safety,
  // which is reported.
  if (detail.kind === 'voteNotDurable') return detail.isSaving === true;
  // No other node has heard of that vote. After a crash it only keeps the node from voting for another candidate in that term.
  // A spec test checks that the node doesn't repeat the vote for a shorter log.
  if (detail.kind === 'savesOldVote') return true;
  // A leader that lowers a follower's matchIndex just asks again. A later term may be adopted at any time, and a second vote
  // would break One Vote. A candidate that ignores its win is like one that crashed; if it always does, the liveness check fails.
  return detail.kind === 'matchFell' || detail.kind === 'preVoteBinds' || detail.kind === 'wonAndDoesNotLead';
}

/**
 * The properties whose violation clients can observe, or soon will. The other invariants are intermediate guarantees that lead up
 * to these.
 */
const SEVERE_PROPERTIES = new Set([
  'Election Safety',
  'Leader Append-Only',
  'Log Matching',
  'Leader Completeness',
  'State Machine Safety',
  'Truncation Safety',
  'Linearizability',
]);

export const MAX_FAILURE_SEVERITY = 2;

/**
 * Ranks a failure from 0 to 2.
 * - 2: data is lost, two nodes lead one term, or a client gets a wrong reply.
 * - 1: another invariant is violated, or a node throws an error.
 * - 0: the cluster makes no progress.
 */
export function fuzzFailureSeverity(failure: FailureKind): number {
  if (failure.kind === 'stopped') return 1;
  if (failure.kind === 'misled' || failure.kind === 'wrongResult') return MAX_FAILURE_SEVERITY;
  if (failure.kind !== 'violated') return 0;
  const { property, detail } = failure.violation;
  // A leader without a majority is bad because a second leader can follow. Rank it lower, so that the fuzzer looks for the run
  // that shows both.
  return SEVERE_PROPERTIES.has(property) && detail.kind !== 'electedWithoutQuorum' ? MAX_FAILURE_SEVERITY : 1;
}
