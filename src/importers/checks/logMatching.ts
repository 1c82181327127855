// Checks Log Matching (paper §5.3) using only terms: if two logs have an entry with the same index and term, they must have the
// same terms at all earlier indexes.
//
// Comparing every pair of logs in full would be too slow. Instead, the checker remembers for each term the log that reaches
// furthest into it, one for each index at which the term starts. (A correct cluster has only one such index.) A new run of that
// term is compared with the remembered logs at a single index: the nearest earlier one whose term both logs know. The rest
// follows by induction, because the run at that index was compared in the same way.
//
// For example, the logs 1 1 3 and 1 2 3 both have term 3 at index 3. They are compared at index 2, where they differ.

import type { LogIndex, Term } from '../../raft/types.ts';
import { type ObservedRaftLog, knownTermIndexRanges, lastIndexWithKnownTerm, type RunLengthEncodedLog, termOfEntry } from '../termRuns.ts';
import type { LogCheckAccumulator } from './findings.ts';

interface SeenRun {
  readonly log: ObservedRaftLog;
  readonly from: LogIndex;
  readonly to: LogIndex;
  /** True if no earlier term is known, as after a snapshot, so that the term may really start before `from`. */
  readonly isOpen: boolean;
}

/** A term has more start indexes than this only in logs with many unknown terms or many violations. */
const MAX_RUNS_PER_TERM = 16;

/** Checks the Log Matching property across all Raft logs that are passed to `add`. */
export class LogMatchingChecker {
  readonly #findings: LogCheckAccumulator;
  readonly #terms = new Map<Term, { readonly seen: SeenRun[]; comparedTo: LogIndex }>();

  constructor(findings: LogCheckAccumulator) {
    this.#findings = findings;
  }

  /** Compares those runs of `log` that have an entry at or after index `changed` with the logs seen so far. */
  add(log: ObservedRaftLog, changed: LogIndex): void {
    const first = log.runs.findLast(({ from }) => from <= changed)?.from ?? changed;
    for (const { from, to, term } of changed > log.last ? [] : knownTermIndexRanges(log, first, log.last)) {
      const run = { log, from, to, isOpen: from > 1 && lastIndexWithKnownTerm(log, from - 1) === 0 };
      const known = this.#terms.get(term) ?? { seen: [], comparedTo: 0 };
      this.#terms.set(term, known);
      for (const other of known.seen) {
        const [low, high] = [Math.max(from, other.from), Math.min(to, other.to)];
        if (low > high) continue;
        const earlier = lastKnownInBoth(log, other.log, low - 1);
        if (earlier > 0) this.#compare(other.log, log, low, term, earlier);
        // Don't count a node's own earlier log, or a single shared entry with no known term before it. Neither tests anything.
        if (other.log.lane === log.lane || (low === high && low > 1 && earlier === 0)) continue;
        this.#findings.asked += Math.max(0, high - Math.max(known.comparedTo, low - 1));
        known.comparedTo = Math.max(known.comparedTo, high);
      }
      remember(known.seen, run);
    }
  }

  #compare(first: ObservedRaftLog, second: ObservedRaftLog, index: LogIndex, term: Term, earlier: LogIndex): void {
    const terms = [termOfEntry(first, earlier) ?? 0, termOfEntry(second, earlier) ?? 0] as const;
    if (terms[0] === terms[1]) return;
    this.#findings.add(`${term} ${earlier} ${Math.min(...terms)} ${Math.max(...terms)}`, {
      kind: 'logsDiffer',
      index,
      term,
      earlier,
      terms,
      lanes: [first.lane, second.lane],
      events: [first.at, second.at],
    });
  }
}

function remember(seen: SeenRun[], run: SeenRun): void {
  const at = seen.findIndex(({ from, isOpen }) => (run.isOpen ? isOpen : !isOpen && from === run.from));
  if (at < 0 && seen.length < MAX_RUNS_PER_TERM) seen.push(run);
  else if (run.to > (seen[at]?.to ?? Infinity)) seen[at] = run;
}

function lastKnownInBoth(a: RunLengthEncodedLog, b: RunLengthEncodedLog, upTo: LogIndex): LogIndex {
  for (let index = upTo; ;) {
    const lower = lastIndexWithKnownTerm(b, lastIndexWithKnownTerm(a, index));
    if (lower === index) return index;
    index = lower;
  }
}
