// Checks State Machine Safety (paper §5.4.3) using only the terms of entries. Entries with different terms are different entries,
// so one index must never be committed with two terms.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogIndex, Term } from '../../raft/types.ts';
import type { SameTermIndexRange } from '../termRuns.ts';
import type { LogCheckAccumulator } from './findings.ts';

/** Committed entries of one term, with the lane and the event that first reported the commit. */
interface CommittedSpan extends SameTermIndexRange {
  readonly lane: number;
  readonly at: number;
  /** The entries up to this index have already been compared with another node's. */
  comparedTo: LogIndex;
}

/** Remembers the term with which each log index was first committed, and reports a commit of the same index with another term. */
export class CommittedEntriesChecker {
  readonly #findings: LogCheckAccumulator;
  /** Sorted and disjoint. New spans are nearly always appended, so inserting is cheap. */
  readonly #spans: CommittedSpan[] = [];

  constructor(findings: LogCheckAccumulator) {
    this.#findings = findings;
  }

  /** Returns the term with which `index` was first committed, or null if that is unknown. */
  termOf(index: LogIndex): Term | null {
    const span = this.#spans[this.#firstReaching(index)];
    return span !== undefined && span.from <= index ? span.term : null;
  }

  add({ from, to, term }: SameTermIndexRange, lane: number, at: number): void {
    for (let [index, i] = [from, this.#firstReaching(from)]; index <= to; i += 1) {
      const known = this.#spans[i];
      if (known === undefined || known.from > index) {
        const end = Math.min(to, (known?.from ?? Infinity) - 1);
        this.#spans.splice(i, 0, { from: index, to: end, term, lane, at, comparedTo: 0 });
        index = end + 1;
        continue;
      }
      const end = Math.min(to, known.to);
      if (known.lane !== lane) {
        this.#findings.asked += Math.max(0, end - Math.max(known.comparedTo, index - 1));
        known.comparedTo = Math.max(known.comparedTo, end);
      }
      if (known.term !== term)
        this.#findings.add(`${known.term} ${term}`, {
          kind: 'commitsDiffer',
          index,
          terms: [known.term, term],
          lanes: [known.lane, lane],
          events: [known.at, at],
        });
      index = end + 1;
    }
  }

  /** Returns the position of the first span that ends at or after `index`. */
  #firstReaching(index: LogIndex): number {
    return partitionPoint(this.#spans, ({ to }) => to < index);
  }
}
