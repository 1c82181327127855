/** Which terms have a colour. A term gets one with its leader, and keeps it until seven more terms have had a leader. */
import type { Term } from '../../raft/types.ts';
import type { ClusterSetup } from '../../trace/run.ts';

export const COLOURS = 7;

export interface ColouredTerms {
  /** By colour, the term that has it; 0: the colour is free. */
  readonly terms: readonly Term[];
  /** The colour of the next leader's term. */
  readonly next: number;
}

export const noColouredTerms: ColouredTerms = { terms: Array.from({ length: COLOURS }, () => 0), next: 0 };

/** After a leader was elected in `term`. */
export function withLeader(before: ColouredTerms, term: Term): ColouredTerms {
  if (term < 1 || before.terms.includes(term)) return before;
  return { terms: before.terms.with(before.next, term), next: (before.next + 1) % COLOURS };
}

/** For terms that had leaders, where the order of their elections isn't known. */
export function colouredByNumber(led: readonly Term[]): ColouredTerms {
  return [...new Set(led)].sort((a, b) => a - b).reduce(withLeader, noColouredTerms);
}

/** Before the first event. Only leaders write entries, so the terms of prepared logs had one. */
export function colouredAtStart({ nodes }: ClusterSetup): ColouredTerms {
  return colouredByNumber(nodes.flatMap(({ log }) => log.map(({ term }) => term)));
}

/** Of two clusters the first decides. Terms that had a leader only in the second take the free colours that the first will need last. */
export function colouredForBoth(first: readonly Term[], second: readonly Term[]): Term[] {
  const free = first.filter((term) => term === 0).length;
  const own = second.filter((term) => term > 0 && !first.includes(term)).sort((a, b) => a - b);
  const newest = own.slice(Math.max(0, own.length - free));
  return first.map((term, colour) => (term > 0 ? term : (newest[COLOURS - 1 - colour] ?? 0)));
}
