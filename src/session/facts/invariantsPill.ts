/** Summarises the status of all invariants for the small badge that shows whether Raft's properties hold. */
import type { InvariantStatus } from '../contract/frame.ts';

export interface InvariantsSummary {
  /** `stuck`: all invariants hold, but no leader is elected although one could be. `undecided`: a check gave up. */
  readonly state: 'checking' | 'holds' | 'violated' | 'stuck' | 'undecided';
  /** How many of the five properties in the paper's Figure 3 hold. `of` is their total. */
  readonly holding: number;
  readonly of: number;
  /** The name of the first violated property, with those of Figure 3 sorted first. */
  readonly first: string | null;
  /** The number of violated properties besides `first`. */
  readonly more: number;
}

/**
 * Summarises the invariants for the status badge. Only the five properties of the paper's Figure 3 are counted, but any violated
 * or undecided invariant affects `state`.
 */
export function summarizeInvariants(invariants: readonly InvariantStatus[], isStuck: boolean): InvariantsSummary {
  const five = invariants.filter((invariant) => invariant.figure3);
  const violated = invariants
    .filter((invariant) => invariant.violation !== null)
    .sort((a, b) => Number(b.figure3) - Number(a.figure3) || a.number - b.number);
  const unviolated = isStuck ? 'stuck' : invariants.some(({ undecided }) => undecided) ? 'undecided' : 'holds';
  return {
    state: invariants.length === 0 ? 'checking' : violated.length > 0 ? 'violated' : unviolated,
    holding: five.filter((invariant) => invariant.violation === null).length,
    of: five.length,
    first: violated[0]?.property ?? null,
    more: Math.max(0, violated.length - 1),
  };
}
