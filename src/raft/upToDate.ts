/**
 * The log comparison that voters use. It has its own file so that the page can import it without loading the rest of the Raft
 * implementation.
 */
import type { LogIndex, Term } from './types.ts';

/**
 * Returns true if the candidate's log is at least as up to date as the voter's. The later last term wins; with equal terms, the
 * longer log does (paper §5.4.1).
 */
export function isLogUpToDate(candidateLastTerm: Term, candidateLastIndex: LogIndex, lastLogTerm: Term, lastLogIndex: LogIndex): boolean {
  return candidateLastTerm > lastLogTerm || (candidateLastTerm === lastLogTerm && candidateLastIndex >= lastLogIndex);
}
