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

/** The one change in `code` without which the text `isRight`; null: there is none. Of several lines it names `suspect`, or the first. */
export function mendingChange(
  code: string,
  rightTexts: readonly string[],
  isRight: (text: string) => boolean,
  suspect: number | null = null,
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
  if (suspect !== null && suspect > change.from && suspect <= change.to) return { line: suspect, by: 'change' };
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

/** The line that wrote what `aspect` is about, in one step; null: none did. */
function writerOf({ marks }: CodeTrace, aspect: StepAspect): CodeMark | undefined {
  if (aspect === 'timer') return marks.findLast((mark) => mark.kind === 'did' && mark.what === 'resetElectionTimer');
  if (aspect === 'acknowledges' || aspect === 'claims') return marks.find(({ kind }) => kind === 'sent');
  return marks.findLast((mark) => mark.kind === 'set' && mark.field.split(/[.[]/)[0] === fields[aspect] && mark.from.text !== mark.to.text);
}

/** The line that tells a moment beside the mistake: the one that wrote what the mistake is about, else the one that decided. */
export function lineOfMoment(trace: CodeTrace, ofMistake: Departure | null): number | null {
  const { marks, decided, slip } = trace;
  if (slip !== null) return slip.line;
  const written = ofMistake === null ? undefined : writerOf(trace, ofMistake.aspect);
  return (written ?? marks.findLast(({ kind }) => kind === 'returned') ?? marks[decided ?? -1])?.line ?? null;
}

/** What the paper looks at before it does otherwise than the code did. */
export type PaperAsks = 'term' | 'votedFor' | 'granted' | 'role' | 'logs' | 'entryTerm' | 'count';

/** How conditions about these are usually written. */
const wordings: Readonly<Record<PaperAsks, RegExp>> = {
  term: /^(?!.*(last|prev|log)).*currentTerm/is,
  votedFor: /voted/i,
  granted: /grant/i,
  role: /role/,
  logs: /last|prev|log/i,
  entryTerm: /\.term\b|termAt/,
  count: /count|votes|size|length|majority|quorum/i,
};

/**
 * The line of the mistaken step. Where the paper asks something first, it's the condition that asks that. Otherwise it's
 * the line that wrote the wrong value. If there is no such line, it's the head of the handler that lacks it.
 */
export function lineOfMistake(trace: CodeTrace, { aspect }: Departure, asks: PaperAsks | null, isLaterTerm: boolean): number | null {
  const { marks, handlers } = trace;
  // A later term may be looked at before the message's own handler. An earlier one has to stop that handler.
  const handler = isLaterTerm && ['term', 'vote', 'role'].includes(aspect) ? handlers[0] : handlers.at(-1);
  const head = marks.findIndex((mark) => mark.kind === 'called' && mark.name === handler);
  const within = marks.slice(Math.max(0, head));
  const asking = asks && within.filter((mark) => (mark.kind === 'compared' || mark.kind === 'tested') && wordings[asks].test(mark.text));
  const written = asking ? (asking.find(({ kind }) => kind === 'compared') ?? asking[0]) : writerOf(trace, aspect);
  return (marks.findLast(({ kind }) => kind === 'returned') ?? written ?? marks[head])?.line ?? null;
}

/** Where the text declares a field that should have survived a crash. */
export function lineOfField(text: string, aspect: StepAspect): number | null {
  const lines = text.split('\n');
  const from = lines.findIndex((line) => line.includes('volatileState'));
  const at = lines.findIndex((line, i) => from >= 0 && i >= from && new RegExp(`^\\s*${fields[aspect]}\\s*:`).test(line));
  return at < 0 ? null : at + 1;
}
