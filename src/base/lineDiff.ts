/**
 * Compares two texts line by line. The functions that take whole texts only skip the lines that both share at the start and at
 * the end, which is fast enough for every keystroke. `diffLines` finds each separate change, in quadratic time.
 */

/** The lines of two texts, with the number of lines that they share at the start (`head`) and, after those, at the end (`tail`). */
interface SharedEnds {
  readonly old: readonly string[];
  readonly current: readonly string[];
  readonly head: number;
  readonly tail: number;
}

/** Finds the lines that two texts share at both ends. The head never includes the last line of either text. */
function findSharedEnds(before: string, after: string): SharedEnds {
  const [old, current] = [before.split('\n'), after.split('\n')];
  const shortest = Math.min(old.length, current.length);
  let [head, tail] = [0, 0];
  while (head < shortest - 1 && old[head] === current[head]) head += 1;
  while (tail < shortest - head && old.at(-1 - tail) === current.at(-1 - tail)) tail += 1;
  return { old, current, head, tail };
}

/** Returns the number, from 1, of the line that holds the first character in which the texts differ. */
export function firstChangedLine(before: string, after: string): number {
  return findSharedEnds(before, after).head + 1;
}

/**
 * Returns the first and last line of `after` that differ from `before`, counted from 1. If lines were only removed, both are the
 * line after the removal.
 */
export function changedLineRange(before: string, after: string): [first: number, last: number] {
  const { current, head, tail } = findSharedEnds(before, after);
  // If lines were only appended, the last line of `before` is unchanged too.
  if (after.startsWith(`${before}\n`)) return [head + 2, current.length];
  return [head + 1, Math.max(head + 1, current.length - tail)];
}

/**
 * Returns the numbers, from 1, of the lines in `after` that aren't in `before`. If lines were only deleted, returns the line
 * after the deletion.
 */
export function changedLineNumbers(before: string, after: string): number[] {
  if (before === after) return [];
  const { old, current, head, tail } = findSharedEnds(before, after);
  const known = new Set(old.slice(head, old.length - tail));
  const lines = current.slice(head, current.length - tail).flatMap((line, i) => (known.has(line) ? [] : [head + i + 1]));
  return lines.length > 0 ? lines : [head + 1];
}

/** One hunk of a diff: the lines `from` (inclusive) to `to` (exclusive), counted from 0, replace the lines `original`. */
export interface DiffHunk {
  readonly from: number;
  readonly to: number;
  readonly original: readonly string[];
}

/**
 * Diffs `lines` against `original` by their longest common subsequence. Lines are compared after `normalize`, and those that it
 * makes empty are ignored.
 */
export function diffLines(lines: readonly string[], original: readonly string[], normalize: (line: string) => string): DiffHunk[] {
  const [a, b] = [lines.map(normalize), original.map(normalize)];
  const width = b.length + 1;
  const common = new Uint16Array((a.length + 1) * width);
  const at = (i: number, j: number): number => common[i * width + j] ?? 0;
  // Numbers compare faster than strings. An empty line of `a` matches nothing.
  const idByLine = new Map(b.map((line, j) => [line, j]));
  const ids = b.map((line) => idByLine.get(line));
  for (let i = a.length - 1; i >= 0; i -= 1) {
    const id = a[i] === '' ? -1 : (idByLine.get(a[i] ?? '') ?? -1);
    for (let j = b.length - 1; j >= 0; j -= 1) {
      common[i * width + j] = id === ids[j] ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  const changes: DiffHunk[] = [];
  let [i, j, fromI, fromJ] = [0, 0, 0, 0];
  const close = (): void => {
    const [theirs, ours] = [a.slice(fromI, i), b.slice(fromJ, j)];
    if (theirs.join('') === ours.join('')) return;
    const first = theirs.findIndex((line) => line !== '');
    const [from, to] = first < 0 ? [fromI, fromI] : [fromI + first, fromI + theirs.findLastIndex((line) => line !== '') + 1];
    changes.push({ from, to, original: original.slice(fromJ, j).filter((line) => normalize(line) !== '') });
  };
  while (i < a.length || j < b.length) {
    if (i < a.length && a[i] === b[j] && a[i] !== '') {
      close();
      [i, j] = [i + 1, j + 1];
      [fromI, fromJ] = [i, j];
    } else if (j === b.length || (i < a.length && at(i + 1, j) >= at(i, j + 1))) i += 1;
    else j += 1;
  }
  close();
  return changes;
}
