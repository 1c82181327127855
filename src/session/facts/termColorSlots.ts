/**
 * Assigns display colours to Raft terms. A term gets one of seven colours when its leader is elected, and keeps it until seven
 * more terms have had a leader.
 */
import type { Term } from '../../raft/types.ts';

export const TERM_COLOR_COUNT = 7;

/** Records which term holds each colour. Colours are handed out round-robin. */
export interface TermColorSlots {
  /** For each colour, the term that has it, or 0 if it is free. */
  readonly terms: readonly Term[];
  /** The colour that the next term with a leader will get. */
  readonly next: number;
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
