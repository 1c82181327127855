/**
 * Which line of somebody's code did it. Where the code is a right text with a few changes, each change is taken back by
 * itself, and the find is played again: that is proof. Else it's the line that decided in the mistaken step.
 */
import type { CodeMark, CodeTrace } from '../trace/code.ts';
import type { EventId } from '../trace/names.ts';
import type { ClusterCode, Run } from '../trace/run.ts';
import type { Departure, FindBlame, KeptFind, StepAspect } from './huntFind.ts';
import { replayFind } from './replayFind.ts';

/** What a hunt has to be given to name lines. */
export interface CodeLens {
  /** What the code did in one event of a run. */
  readonly trace: (run: Run, event: EventId) => CodeTrace | null;
  /** Texts in which nothing is known to be wrong, and from which the code may have been made. */
  readonly rightTexts: readonly string[];
}

/** Lines `from` up to `to` of the code, counted from 0, stand where the right text has `right`. */
interface TextChange {
  readonly from: number;
  readonly to: number;
  readonly right: readonly string[];
}

/** With more changes than these the text is another one, and a change of more lines names no line. */
const MOST_CHANGES = 12;
const LONGEST_CHANGE = 4;
const MOST_LINES = 1500;

/** The one change without which the find is mended; null: there is none. */
export function blameByChange(kept: KeptFind, code: ClusterCode, rightTexts: readonly string[]): Omit<FindBlame, 'effectLine'> | null {
  return mendingChange(code.text, rightTexts, (text) => replayFind(kept, { ...code, text }).harm === null);
}

/** The one change in `code` without which the text `isRight`; null: there is none. */
export function mendingChange(
  code: string,
  rightTexts: readonly string[],
  isRight: (text: string) => boolean,
): Omit<FindBlame, 'effectLine'> | null {
  const lines = code.split('\n');
  if (lines.length > MOST_LINES) return null;
  const [changes = []] = rightTexts
    .map((text) => changesIn(lines, text.split('\n')))
    .filter(({ length }) => length > 0 && length <= MOST_CHANGES)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  const mends = (undone: readonly TextChange[]): boolean => {
    const text = undone.reduceRight((all, { from, to, right }) => all.toSpliced(from, to - from, ...right), lines).join('\n');
    return isRight(text);
  };
  const small = changes.filter(({ from, to }) => to - from <= LONGEST_CHANGE);
  const single = small.find((change) => mends([change]));
  // A line that was moved is two changes, and its new place is the one to show.
  const moved = single === undefined && small.length === changes.length && sizeOf(small) <= 2 * LONGEST_CHANGE && mends(small);
  const change = single ?? (moved ? small.find(({ from, to }) => to > from) : undefined);
  if (change === undefined) return null;
  const written = lines.slice(change.from, change.to).findIndex((line) => codeOf(line) !== '');
  if (written >= 0) return { line: change.from + written + 1, by: 'change' };
  return { line: Math.max(1, lines.slice(0, change.from).findLastIndex((line) => codeOf(line) !== '') + 1), by: 'gap' };
}

function sizeOf(changes: readonly TextChange[]): number {
  return changes.reduce((size, { from, to, right }) => size + to - from + right.length, 0);
}

/** A line without what doesn't run. */
function codeOf(line: string): string {
  return line.replace(/\/\/.*|^\s*\/?\*.*/, '').replace(/\s+/g, '');
}

/** By the longest common subsequence. Changes of comments and spaces are none. */
function changesIn(lines: readonly string[], right: readonly string[]): TextChange[] {
  const [a, b] = [lines.map(codeOf), right.map(codeOf)];
  const width = b.length + 1;
  const common = new Uint16Array((a.length + 1) * width);
  const at = (i: number, j: number): number => common[i * width + j] ?? 0;
  for (let i = a.length - 1; i >= 0; i -= 1) {
    for (let j = b.length - 1; j >= 0; j -= 1) {
      common[i * width + j] = a[i] === b[j] && a[i] !== '' ? at(i + 1, j + 1) + 1 : Math.max(at(i + 1, j), at(i, j + 1));
    }
  }
  const changes: TextChange[] = [];
  let [i, j, fromI, fromJ] = [0, 0, 0, 0];
  const close = (): void => {
    const [theirs, ours] = [a.slice(fromI, i), b.slice(fromJ, j)];
    if (theirs.join('') === ours.join('')) return;
    const first = theirs.findIndex((line) => line !== '');
    const [from, to] = first < 0 ? [fromI, fromI] : [fromI + first, fromI + theirs.findLastIndex((line) => line !== '') + 1];
    changes.push({ from, to, right: right.slice(fromJ, j).filter((line) => codeOf(line) !== '') });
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

const fields: Readonly<Partial<Record<StepAspect, string>>> = {
  term: 'currentTerm',
  vote: 'votedFor',
  grants: 'votedFor',
  role: 'role',
  lastIndex: 'log',
  lastTerm: 'log',
  matchIndex: 'matchIndex',
  commitIndex: 'commitIndex',
  lastApplied: 'lastApplied',
};

/**
 * The line that tells one moment. In the mistaken step, `departure` says what came out wrong: that is the line that wrote
 * it, or else the one that decided. In the other steps it's the line that wrote what the mistake is about.
 */
export function lineOf(trace: CodeTrace, departure: Departure | null, ofMistake: Departure | null): number | null {
  const { marks, decided, slip } = trace;
  if (slip !== null) return slip.line;
  const answered = marks.findLast(({ kind }) => kind === 'returned');
  if (answered !== undefined) return answered.line;
  const aspect = (departure ?? ofMistake)?.aspect;
  const field = aspect && fields[aspect];
  const writes = (mark: CodeMark): boolean => {
    if (aspect === 'timer') return mark.kind === 'did' && mark.what === 'resetElectionTimer';
    if (aspect === 'acknowledges') return mark.kind === 'sent';
    return mark.kind === 'set' && mark.field.split(/[.[]/)[0] === field && mark.from.text !== mark.to.text;
  };
  // A wrong yes or no, and a wrong leader, come of a condition: the line that writes them down is as it should be.
  const isChoice = departure !== null && (aspect === 'grants' || aspect === 'accepts' || departure.is === 'leader');
  const written = isChoice ? undefined : marks.findLast(writes);
  return (written ?? marks[decided ?? -1] ?? marks.findLast(({ kind }) => kind === 'set'))?.line ?? null;
}
