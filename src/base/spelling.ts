/** Suggests the intended word for a misspelt one, using edit distance. */
import { quoteForMessage } from './quote.ts';

/** Words longer than this are not treated as typos. */
const MAX_WORD_LENGTH = 40;

/**
 * Returns the entry of `words` that is closest to `word` by case-insensitive edit distance, or null if none is close enough to be
 * a likely typo. Ties go to the earlier entry.
 */
export function findClosestSpelling(word: string, words: readonly string[]): string | null {
  if (word.length === 0 || word.length > MAX_WORD_LENGTH) return null;
  const meant = word.toLowerCase();
  let found: string | null = null;
  // Up to a third of the letters may be wrong. A short name such as S9 therefore gets no suggestion: S1 is no closer than S2.
  let bestDistance = Math.floor(word.length / 3) + 1;
  for (const candidate of words) {
    const distance = editDistance(meant, candidate.toLowerCase());
    if (distance >= bestDistance) continue;
    bestDistance = distance;
    found = candidate;
  }
  return found;
}

/** Returns a suffix for an error message, such as ` (did you mean "deliver"?)`, or an empty string if no word is close. */
export function didYouMean(word: string, words: readonly string[]): string {
  const meant = findClosestSpelling(word, words);
  return meant === null ? '' : ` (did you mean ${quoteForMessage(meant)}?)`;
}

/** Returns the number of insertions, deletions, substitutions and adjacent swaps needed to turn `a` into `b`. */
function editDistance(a: string, b: string): number {
  if (Math.abs(a.length - b.length) > MAX_WORD_LENGTH) return Infinity;
  let before: number[] = [];
  let row = Array.from({ length: b.length + 1 }, (_, j) => j);
  for (let i = 1; i <= a.length; i += 1) {
    const next = [i];
    for (let j = 1; j <= b.length; j += 1) {
      const same = a[i - 1] === b[j - 1];
      let cost = Math.min((row[j] ?? 0) + 1, (next[j - 1] ?? 0) + 1, (row[j - 1] ?? 0) + (same ? 0 : 1));
      if (i > 1 && j > 1 && a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1]) cost = Math.min(cost, (before[j - 2] ?? 0) + 1);
      next.push(cost);
    }
    before = row;
    row = next;
  }
  return row[b.length] ?? 0;
}
