/** Finds the servers that lost their stored term, because they were restored from a backup or their data was deleted. */
import type { LossEvidenceLine } from './evidenceLine.ts';

/** A server without data starts in term 0, and one that `etcdctl snapshot restore` prepared starts in term 1. */
const MAX_INITIAL_TERM = 1;

export const isTermReset = (before: number, after: number): boolean => before > MAX_INITIAL_TERM && after <= MAX_INITIAL_TERM;

/** Returns the evidence with a `termReset` before each line in which a restarted server is back in its initial term. */
export function addTermResets(items: readonly LossEvidenceLine[]): LossEvidenceLine[] {
  const lastTerms = new Map<string, number>();
  const restarted = new Set<string>();
  const result: LossEvidenceLine[] = [];
  for (const item of items) {
    const { kind, by, term } = item;
    if (kind === 'start') restarted.add(by);
    else if (term !== undefined && (kind === 'follower' || kind === 'follows' || kind === 'won')) {
      if (restarted.delete(by) && isTermReset(lastTerms.get(by) ?? 0, term)) result.push(item.with({ kind: 'termReset', peer: undefined }));
      lastTerms.set(by, term);
    }
    result.push(item);
  }
  return result;
}
