/**
 * Finds the edit that broke a correct source. Each difference from that source is reverted on its own, and the failure is tried
 * again. For example, if the user turned `>=` into `>` in line 30 and added a counter in line 52, only reverting line 30 helps.
 */
import { diffLines, type DiffHunk } from '../../base/lineDiff.ts';

/**
 * A source that differs in more places than this is treated as unrelated. A change longer than `MAX_CHANGE_LINES` is too large to
 * point to a line.
 */
const MAX_CHANGES = 12;
const MAX_CHANGE_LINES = 4;
const MAX_SOURCE_LINES = 1500;

/** Removes the comments and white space from one line of source. */
export function codeOfLine(line: string): string {
  return line.replace(/\/\/.*|^\s*\/?\*.*/, '').replace(/\s+/g, '');
}

function sizeOf(changes: readonly DiffHunk[]): number {
  return changes.reduce((size, { from, to, original }) => size + to - from + original.length, 0);
}

/** Returns the differences between `code` and the closest of `correctSources`. Empty if the code is too long to compare. */
export function diffWithClosest(code: string, correctSources: readonly string[]): DiffHunk[] {
  const lines = code.split('\n');
  if (lines.length > MAX_SOURCE_LINES) return [];
  const diffs = correctSources.map((source) => diffLines(lines, source.split('\n'), codeOfLine));
  return diffs.filter(({ length }) => length > 0).sort((a, b) => sizeOf(a) - sizeOf(b))[0] ?? [];
}

/**
 * Returns a small change whose reversal makes `isCorrect` true, with the source in which it is reverted. Null if there is none.
 * If the failure needs several changes together, `together` lists the small ones. Any of them may be a legal variation, such as
 * pipelining, that only exposes the mistake.
 */
export function findFaultyEdit(
  code: string,
  differences: readonly DiffHunk[],
  isCorrect: (source: string) => boolean,
  mayBlame: (change: DiffHunk) => boolean = () => true,
): { readonly change: DiffHunk; readonly fixed: string; readonly together?: readonly DiffHunk[] } | null {
  const changes = differences.filter(mayBlame);
  if (changes.length > MAX_CHANGES) return null;
  const revert = (reverted: readonly DiffHunk[]): string =>
    reverted.reduceRight((all, { from, to, original }) => all.toSpliced(from, to - from, ...original), code.split('\n')).join('\n');
  const small = changes.filter(({ from, to }) => to - from <= MAX_CHANGE_LINES);
  const together: DiffHunk[] = [];
  for (const change of small) {
    if (!isCorrect(revert([change]))) continue;
    const others = differences.filter((each) => each !== change);
    if (others.length === 0 || !isCorrect(revert(others))) return { change, fixed: revert([change]) };
    together.push(change);
  }
  const last = together.at(-1);
  if (last !== undefined) return { change: last, fixed: revert([last]), together };
  // A moved line appears as two changes, which must be reverted together. Its new position is the one to blame.
  const areAllSmall = small.length > 1 && small.length === changes.length && sizeOf(small) <= 2 * MAX_CHANGE_LINES;
  const change = areAllSmall && isCorrect(revert(small)) ? small.find(({ from, to }) => to > from) : undefined;
  if (change === undefined) return null;
  const removed = small.flatMap(({ original }) => original.map(codeOfLine));
  const isMove = small.length === 2 && removed.includes(codeOfLine(code.split('\n')[change.from] ?? ''));
  return { change, fixed: revert(small), ...(!isMove && { together: small }) };
}
