/**
 * Assigns display colours to Raft terms. A term gets one of seven colours when its leader is elected, and keeps it until seven
 * more terms have had a leader.
 */
import type { Term } from '../../raft/types.ts';
import type { ClusterSetup } from '../../trace/run.ts';

export const TERM_COLOR_COUNT = 7;

/** Records which term holds each colour. Colours are handed out round-robin. */
export interface TermColorSlots {
  /** For each colour, the term that has it, or 0 if it is free. */
  readonly terms: readonly Term[];
  /** The colour that the next term with a leader will get. */
  readonly next: number;
}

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
 * Returns the colours before a run's first event. Terms in the initial logs get a colour, because only a leader can have written
 * those entries.
 */
export function initialTermColorSlots({ nodes }: ClusterSetup): TermColorSlots {
  return colorTermsInOrder(nodes.flatMap(({ log }) => log.map(({ term }) => term)));
}

/**
 * Merges the term colours of two compared clusters, so that a term has the same colour in both. The first cluster takes
 * precedence. Terms that had a leader only in the second get the free colours that the first will need last.
 */
export function mergeTermColorSlots(first: readonly Term[], second: readonly Term[]): Term[] {
  const free = first.filter((term) => term === 0).length;
  const onlyInSecond = second.filter((term) => term > 0 && !first.includes(term)).sort((a, b) => a - b);
  const newest = onlyInSecond.slice(Math.max(0, onlyInSecond.length - free));
  return first.map((term, color) => (term > 0 ? term : (newest[TERM_COLOR_COUNT - 1 - color] ?? 0)));
}
