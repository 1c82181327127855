/**
 * Finds the line of user code that is responsible for a counterexample, in one of two ways.
 *
 * 1. By reverting. If the code differs from a known correct source in only a few places, each change is reverted on its own and
 *    the counterexample is replayed. If the failure disappears, that change is proven to matter. For example, if the user turned
 *    `>=` into `>` in line 30 and also added a counter in line 52, only reverting line 30 fixes the run, so line 30 is blamed.
 * 2. By tracing. Otherwise the blame goes to the line that made the decision in the step where the node diverged from the paper.
 *    This is only a hint.
 */
import { diffLines, type DiffHunk } from '../base/lineDiff.ts';
import type { ExecutedLineAction, CodeTrace } from '../trace/userCodeReport.ts';
import type { EventId } from '../trace/ids.ts';
import type { ClusterUserCode, Run } from '../trace/run.ts';
import type { DivergenceFromPaper, BlamedSourceLine, SavedCounterexample, ComparedOutputField } from './fuzzTypes.ts';
import { replayCounterexample } from './replayCounterexample.ts';

/** The tools that the fuzzer needs to blame a failure on a line of user code. */
export interface LineBlameTools {
  /** Returns the trace of the user code that ran during one event of a run. */
  readonly trace: (run: Run, event: EventId) => CodeTrace | null;
  /** Sources with no known bugs, from which the user's code may have been derived. */
  readonly correctSources: readonly string[];
}

/**
 * A source that differs in more places than this is treated as unrelated. A change longer than `MAX_CHANGE_LINES` is too large to
 * point to a line.
 */
const MAX_CHANGES = 12;
const MAX_CHANGE_LINES = 4;
const MAX_SOURCE_LINES = 1500;

/**
 * Finds the line to blame for a fuzzer counterexample. It compares the user's `code` with a correct source, and looks for the one
 * change whose reversal makes the saved counterexample pass. Null if there is no such change.
 */
export function blameLineByReverting(
  saved: SavedCounterexample,
  code: ClusterUserCode,
  correctSources: readonly string[],
): Omit<BlamedSourceLine, 'effectLine'> | null {
  return findFaultyEditLine(code.text, correctSources, (source) => replayCounterexample(saved, { ...code, text: source }).harm === null);
}

/**
 * Diffs `code` against the closest of `correctSources`, and returns the line of the one small change whose reversal makes
 * `isCorrect` true. Null if there is no such change. If the change spans several lines, returns `suspect` if it is among them,
 * otherwise the first.
 */
export function findFaultyEditLine(
  code: string,
  correctSources: readonly string[],
  isCorrect: (source: string) => boolean,
  suspect: number | null = null,
): Omit<BlamedSourceLine, 'effectLine'> | null {
  const lines = code.split('\n');
  if (lines.length > MAX_SOURCE_LINES) return null;
  const [changes = []] = correctSources
    .map((source) => diffLines(lines, source.split('\n'), stripCommentsAndSpace))
    .filter(({ length }) => length > 0 && length <= MAX_CHANGES)
    .sort((a, b) => sizeOf(a) - sizeOf(b));
  const isFixedByReverting = (reverted: readonly DiffHunk[]): boolean => {
    const source = reverted.reduceRight((all, { from, to, original }) => all.toSpliced(from, to - from, ...original), lines).join('\n');
    return isCorrect(source);
  };
  const small = changes.filter(({ from, to }) => to - from <= MAX_CHANGE_LINES);
  const single = small.find((change) => isFixedByReverting([change]));
  // A moved line appears as two changes, which must be reverted together. Blame its new position.
  const moved =
    single === undefined && small.length === changes.length && sizeOf(small) <= 2 * MAX_CHANGE_LINES && isFixedByReverting(small);
  const change = single ?? (moved ? small.find(({ from, to }) => to > from) : undefined);
  if (change === undefined) return null;
  if (suspect !== null && suspect > change.from && suspect <= change.to) return { line: suspect, by: 'change' };
  const written = lines.slice(change.from, change.to).findIndex((line) => stripCommentsAndSpace(line) !== '');
  if (written >= 0) return { line: change.from + written + 1, by: 'change' };
  return { line: Math.max(1, lines.slice(0, change.from).findLastIndex((line) => stripCommentsAndSpace(line) !== '') + 1), by: 'gap' };
}

function sizeOf(changes: readonly DiffHunk[]): number {
  return changes.reduce((size, { from, to, original }) => size + to - from + original.length, 0);
}

function stripCommentsAndSpace(line: string): string {
  return line.replace(/\/\/.*|^\s*\/?\*.*/, '').replace(/\s+/g, '');
}

const fieldOfAspect: Readonly<Partial<Record<ComparedOutputField, string>>> = {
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

/** Returns the trace point at which the user code wrote the state that `aspect` describes, during one step. Undefined if it didn't. */
function findWriter({ marks }: CodeTrace, aspect: ComparedOutputField): ExecutedLineAction | undefined {
  if (aspect === 'timer') return marks.findLast((mark) => mark.kind === 'did' && mark.what === 'resetElectionTimer');
  if (aspect === 'acknowledges' || aspect === 'claims') return marks.find(({ kind }) => kind === 'sent');
  return marks.findLast(
    (mark) => mark.kind === 'set' && mark.field.split(/[.[]/)[0] === fieldOfAspect[aspect] && mark.from.text !== mark.to.text,
  );
}

/**
 * Returns the line of user code to show for one of the events highlighted in a fuzzer counterexample, other than the mistake
 * itself. This is the line that raised an error, else the line that wrote the state that `divergence` concerns, else the line
 * that made the step's decision. Null if there is none.
 */
export function findLineExplainingEvent(trace: CodeTrace, divergence: DivergenceFromPaper | null): number | null {
  const { marks, decided, slip } = trace;
  if (slip !== null) return slip.line;
  const written = divergence === null ? undefined : findWriter(trace, divergence.aspect);
  return (written ?? marks.findLast(({ kind }) => kind === 'returned') ?? marks[decided ?? -1])?.line ?? null;
}

/**
 * The condition that the paper checks in a step where user code diverged from it, such as the message's term or whether a log is
 * up to date.
 */
export type RaftPaperCheckKind = 'term' | 'votedFor' | 'granted' | 'role' | 'logs' | 'entryTerm' | 'count';

/** Patterns that match how each check is usually written in user code. */
const checkPatterns: Readonly<Record<RaftPaperCheckKind, RegExp>> = {
  term: /^(?!.*(last|prev|log)).*currentTerm/is,
  votedFor: /voted/i,
  granted: /grant/i,
  role: /role/,
  logs: /last|prev|log/i,
  entryTerm: /\.term\b|termAt/,
  count: /count|votes|size|length|majority|quorum/i,
};

/**
 * Returns the line of user code to blame for a step that diverged from the Raft paper. In order of preference, this is the line
 * at which the code returned, the condition that corresponds to `referenceCheck` (or, if that is null, the line that wrote the
 * wrong value), and the first line of the handler that lacks such a line.
 */
export function lineOfDivergence(
  trace: CodeTrace,
  { aspect }: DivergenceFromPaper,
  referenceCheck: RaftPaperCheckKind | null,
  isLaterTerm: boolean,
): number | null {
  const { marks, handlers } = trace;
  // A later term may be handled before the message's own handler runs. An earlier term has to be rejected by that handler.
  const handler = isLaterTerm && ['term', 'vote', 'role'].includes(aspect) ? handlers[0] : handlers.at(-1);
  const head = marks.findIndex((mark) => mark.kind === 'called' && mark.name === handler);
  const handlerMarks = marks.slice(Math.max(0, head));
  const conditions =
    referenceCheck &&
    handlerMarks.filter((mark) => (mark.kind === 'compared' || mark.kind === 'tested') && checkPatterns[referenceCheck].test(mark.text));
  const written = conditions ? (conditions.find(({ kind }) => kind === 'compared') ?? conditions[0]) : findWriter(trace, aspect);
  return (marks.findLast(({ kind }) => kind === 'returned') ?? written ?? marks[head])?.line ?? null;
}

/**
 * Returns the line (from 1) at which the user's Raft code declares the field for `aspect` in its `volatileState`. Used to point
 * at a field that should have survived a crash. Null if it isn't declared there.
 */
export function findVolatileFieldLine(source: string, aspect: ComparedOutputField): number | null {
  const lines = source.split('\n');
  const from = lines.findIndex((line) => line.includes('volatileState'));
  const at = lines.findIndex((line, i) => from >= 0 && i >= from && new RegExp(`^\\s*${fieldOfAspect[aspect]}\\s*:`).test(line));
  return at < 0 ? null : at + 1;
}
