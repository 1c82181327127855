/** Gives each term that had a leader the next colour of the palette. */
import type { Term } from '../../raft/types.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import { TERM_COLOR_COUNT, type TermColorSlots } from './termColorSlots.ts';

export const emptyTermColorSlots: TermColorSlots = { terms: Array.from({ length: TERM_COLOR_COUNT }, () => 0), next: 0 };

/** Gives `term` the next colour, because a leader was elected in it. Returns `before` if the term already has a colour. */
export function assignTermColor(before: TermColorSlots, term: Term): TermColorSlots {
  if (term < 1 || before.terms.includes(term)) return before;
  return { terms: before.terms.with(before.next, term), next: (before.next + 1) % TERM_COLOR_COUNT };
}

/** Assigns colours to terms in ascending order, for when the order of their elections is unknown. */
export function colorTermsInOrder(led: readonly Term[]): TermColorSlots {
  return [...new Set(led)].sort((a, b) => a - b).reduce(assignTermColor, emptyTermColorSlots);
}

/**
 * Returns the colours assigned to Raft terms before a run's first event. Terms in the initial logs get a colour, because only a
 * leader can have written those entries.
 */
export function initialTermColorSlots({ nodes }: ClusterSetup): TermColorSlots {
  return colorTermsInOrder(nodes.flatMap(({ log }) => log.map(({ term }) => term)));
}
