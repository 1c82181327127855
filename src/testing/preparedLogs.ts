// Builds initial node states for tests in the paper's notation, where a log is a list of terms.

import type { Entry } from '../raft/types.ts';
import { emptyInitialNode, type InitialNodeState } from '../trace/run.ts';

/** Returns no-op entries with these terms, starting at index 1. */
export const entriesWithTerms = (...of: number[]): Entry[] => of.map((term, i) => ({ index: i + 1, term, command: null }));

/** Returns nodes S1, S2, … in `term` with these logs. S1's commit index is `committed`, and that of the others is 0. */
export function nodesWithLogs(term: number, logs: readonly (readonly Entry[])[], committed = 0): InitialNodeState[] {
  return logs.map((log, i) => ({
    ...emptyInitialNode(`S${i + 1}`),
    term,
    log,
    commitIndex: i === 0 ? committed : 0,
  }));
}
