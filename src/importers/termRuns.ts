// Stores the terms of a Raft log in run-length encoding. For example, the terms 1 1 1 4 4 become two runs: term 1 from index 1,
// and term 4 from index 4.
//
// Even a log with a million entries has only one run for each leader that wrote to it. So every event can carry its node's whole
// log, and the time to compare two logs doesn't depend on their length.

import { partitionPoint } from '../base/partitionPoint.ts';
import type { LogIndex, Term } from '../raft/types.ts';

/** Consecutive entries with the same term, from index `from` up to the next run or the end of the log. `term` is null if it is unknown. */
export interface SameTermEntryRun {
  readonly from: LogIndex;
  readonly term: Term | null;
}

/**
 * A Raft log whose terms are run-length encoded. Entries before the first run have unknown terms. Appending to the last run only
 * raises `last`, so `runs` stays the same array.
 */
export interface RunLengthEncodedLog {
  readonly runs: readonly SameTermEntryRun[];
  readonly last: LogIndex;
}

/** Run-length encodes `terms`, whose first element is at log index `first`. Returns `before` itself if the result equals it. */
export function runLengthEncodeTerms(
  terms: readonly (Term | null)[],
  first: LogIndex,
  before: readonly SameTermEntryRun[] = [],
): readonly SameTermEntryRun[] {
  const runs: SameTermEntryRun[] = [];
  terms.forEach((term, i) => {
    if (term !== (runs.at(-1)?.term ?? null)) runs.push({ from: first + i, term });
  });
  const isSame = runs.length === before.length && runs.every(({ from, term }, i) => before[i]?.from === from && before[i].term === term);
  return isSame ? before : runs;
}

/** Returns the position of the run that contains `index`, or -1 if `index` is before the first run. */
function runAt(runs: readonly SameTermEntryRun[], index: LogIndex): number {
  return partitionPoint(runs, ({ from }) => from <= index) - 1;
}

/** Returns the term of the entry at `index`, or null if the term is unknown or the log has no such entry. */
export function termOfEntry({ runs, last }: RunLengthEncodedLog, index: LogIndex): Term | null {
  return index > last ? null : (runs[runAt(runs, index)]?.term ?? null);
}

/** The log entries from `from` to `to` inclusive, which all have the same known term. */
export interface SameTermIndexRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
  readonly term: Term;
}

/** Returns the spans of entries from `from` to `to` whose terms are known, in ascending order. */
export function knownTermIndexRanges({ runs, last }: RunLengthEncodedLog, from: LogIndex, to: LogIndex): SameTermIndexRange[] {
  const spans: SameTermIndexRange[] = [];
  const end = Math.min(to, last);
  for (let i = Math.max(0, runAt(runs, from)); from <= end; i += 1) {
    const run = runs[i];
    if (run === undefined || run.from > end) break;
    const runEnd = (runs[i + 1]?.from ?? Infinity) - 1;
    if (run.term !== null) spans.push({ from: Math.max(from, run.from), to: Math.min(end, runEnd), term: run.term });
  }
  return spans;
}

/** Returns the highest index up to `index` whose term is known, or 0 if there is none. */
export function lastIndexWithKnownTerm({ runs, last }: RunLengthEncodedLog, index: LogIndex): LogIndex {
  const end = Math.min(index, last);
  const run = runs[runAt(runs, end)];
  if (run === undefined) return 0;
  // Neighbouring runs have different terms, so the run before an unknown one is known.
  return run.term === null ? (run === runs[0] ? 0 : run.from - 1) : end;
}

/** Returns the lowest index up to `to` at which both logs have an entry and `differ` is true of the two terms, or null if there is none. */
function firstWhere(
  a: RunLengthEncodedLog,
  b: RunLengthEncodedLog,
  to: LogIndex,
  differ: (a: Term | null, b: Term | null) => boolean,
): LogIndex | null {
  if (a.runs === b.runs) return null;
  const end = Math.min(to, a.last, b.last);
  for (let [i, j] = [0, 0]; ;) {
    const [nextA, nextB] = [a.runs[i]?.from ?? Infinity, b.runs[j]?.from ?? Infinity];
    const index = Math.min(nextA, nextB);
    if (index > end) return null;
    if (nextA === index) i += 1;
    if (nextB === index) j += 1;
    if (differ(a.runs[i - 1]?.term ?? null, b.runs[j - 1]?.term ?? null)) return index;
  }
}

/** Returns the lowest index up to `to` at which both logs have a known term and the terms differ, or null if there is none. */
export function firstConflictIndex(a: RunLengthEncodedLog, b: RunLengthEncodedLog, to: LogIndex = Infinity): LogIndex | null {
  return firstWhere(a, b, to, (one, other) => one !== null && other !== null && one !== other);
}

/** Returns the lowest index from which `log` may have a known term that `before` didn't have. */
export function firstNewlyKnownIndex(before: RunLengthEncodedLog, log: RunLengthEncodedLog): LogIndex {
  return firstWhere(before, log, Infinity, (was, is) => is !== null && was !== is) ?? Math.min(before.last, log.last) + 1;
}

/** Returns the lowest index at which the two logs differ. Here an unknown term differs from a known one. */
export function firstChangedIndex(before: RunLengthEncodedLog, log: RunLengthEncodedLog): LogIndex {
  return firstWhere(before, log, Infinity, (was, is) => was !== is) ?? Math.min(before.last, log.last) + 1;
}

/** Returns `log` with the entries from `from` to `to` set to `term`. The log is extended if it ends before `to`. */
export function replaceTermsInRange(log: RunLengthEncodedLog, from: LogIndex, to: LogIndex, term: Term | null): RunLengthEncodedLog {
  if (to < from) return log;
  const last = Math.max(log.last, to);
  const tail = log.runs.at(-1) ?? { from: 1, term: null };
  if (tail.term === term && from >= tail.from && from <= log.last + 1) return { runs: log.runs, last };
  const runs = [
    ...log.runs.filter((run) => run.from < from),
    ...(from > log.last + 1 ? [{ from: log.last + 1, term: null }] : []),
    { from, term },
    ...(to < log.last ? [{ from: to + 1, term: termOfEntry(log, to + 1) }] : []),
    ...log.runs.filter((run) => run.from > to + 1),
  ];
  return { runs: runs.filter((run, i) => run.term !== (runs[i - 1]?.term ?? null)), last };
}

/** Returns `log` without the entries after index `last`. */
export function truncateLogAfter(log: RunLengthEncodedLog, last: LogIndex): RunLengthEncodedLog {
  if (last >= log.last) return log;
  return { runs: (log.runs.at(-1)?.from ?? 0) > last ? log.runs.filter(({ from }) => from <= last) : log.runs, last };
}

/** A node's whole Raft log, as reported by the event with index `at`. */
export interface ObservedRaftLog extends RunLengthEncodedLog {
  readonly lane: number;
  readonly at: number;
  /** The node's current term at that event. Null if it is unknown. */
  readonly nodeTerm: Term | null;
  /** True if the node was the leader at that event. */
  readonly leads: boolean;
}
