// Grades a whole class's answers to a homework task that is solved by acting on a cluster. Extracts the answer links from pasted
// text or a CSV export, grades each one, and flags answers that may have been copied.

import { dsvFormat } from 'd3';
import { assertDefined } from '../../base/assert.ts';
import type { Resumable } from '../../base/resumable.ts';
import { linkKindOf } from '../links/link.ts';
import { LinkError, type LinkErrorReason } from '../links/linkContents.ts';
import { taskStartWithSeed, isStudentSeed, normalizeStudentName } from './taskStart.ts';
import { type DuplicateRef, isCountedRow, markDuplicates } from './duplicates.ts';
import { gradeRunAnswer, type TaskVerdict, taskIdentityKey } from './gradeRunAnswer.ts';
import type { HomeworkAnswer, HomeworkTask } from './task.ts';
import { readAnswerLink, readTaskLink } from './taskLinks.ts';

/** One student's submission with its verdict, as a row of the results table. */
export interface GradedRow {
  readonly row: number;
  /** The student's name from the table, or else from the link. Null if neither has one. */
  readonly name: string | null;
  readonly verdict: TaskVerdict | UngradableAnswer;
  readonly answer: HomeworkAnswer | null;
  /** The answer's link, as a URL fragment starting with `#`. */
  readonly link: string | null;
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
  /** Set if an earlier student (`as`) performed the same actions. `times` is true if the times were identical too. */
  readonly same: { readonly as: string; readonly times: boolean } | null;
  /** True if the similarity in `same` is unlikely to be a coincidence. */
  readonly mayBeCopied: boolean;
  /** The row that is counted in place of this one. Absent if this row is counted. */
  readonly duplicateOf?: DuplicateRef;
}

/** Why a submission cannot be graded. */
export type UngradableAnswer =
  /** `trouble` is the link's error, or null if the text is not a link to this kind of answer. */
  | { readonly kind: 'unreadable'; readonly trouble: LinkErrorReason | null }
  /** The student's cell in the table is empty. */
  | { readonly kind: 'missing' };

/** The graded answers of a class. */
export interface GradedBatch {
  /**
   * The task that the answers are graded against: the given one, else one linked in the text, else the one that most answers
   * refer to. Null if there is none.
   */
  readonly task: HomeworkTask | null;
  readonly rows: readonly GradedRow[];
}

/**
 * Grades all answers found in `text`, against the task `given` if there is one. Yields its progress before each answer, so that
 * the caller can pause or cancel.
 */
export function* gradeBatch(
  text: string,
  given: HomeworkTask | null,
): Resumable<{ readonly done: number; readonly of: number }, GradedBatch> {
  const { submissions, tasks } = findSubmissions(text);
  const read = submissions.map(parseSubmission);
  const answers = read.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const task = given ?? firstReadableTask(tasks) ?? mostCommonTask(answers.map((answer) => answer.task));
  const rows: GradedRow[] = [];
  const before = new Map<string, GradedRow>();
  for (const each of read) {
    yield { done: rows.length, of: read.length };
    if (each.answer === null) rows.push({ ...each, ...NOT_SIMILAR });
    else rows.push(gradeRow(each, each.answer, assertDefined(task, 'the task of some answer'), answers, before));
  }
  return { task, rows: markDuplicates(rows) };
}

/** Counts a class's results by outcome, for the page and the command line. Each student is counted once. */
export function batchTotals({ rows }: GradedBatch): Record<'students' | 'passed' | 'notYet' | 'invalid' | 'notCounted', number> {
  const kinds = rows.filter(isCountedRow).map(({ verdict }) => verdict.kind);
  const passed = kinds.filter((kind) => kind === 'passed').length;
  const notYet = kinds.filter((kind) => kind === 'notYet' || kind === 'overLimit').length;
  return { students: kinds.length, passed, notYet, invalid: kinds.length - passed - notYet, notCounted: rows.length - kinds.length };
}

type Similarity = Pick<GradedRow, 'same' | 'mayBeCopied'>;

const NOT_SIMILAR: Similarity = { same: null, mayBeCopied: false };
/** Identical answers with fewer actions, such as a crash and a restart, are often just the obvious solution. */
const MIN_ACTIONS_FOR_COPY = 3;

type ParsedRow = Omit<GradedRow, 'verdict' | 'answer' | keyof Similarity> &
  ({ readonly answer: HomeworkAnswer } | { readonly answer: null; readonly verdict: UngradableAnswer });

function parseSubmission({ row, name, link, empty }: Submission): ParsedRow {
  const unread = { row, name, link, linkNames: null, answer: null };
  if (link === null) return { ...unread, verdict: empty ? { kind: 'missing' } : { kind: 'unreadable', trouble: null } };
  if (linkKindOf(link) === 'c') return { ...unread, verdict: { kind: 'unreadable', trouble: null } };
  try {
    const answer = readAnswerLink(link);
    const isOther = name !== null && normalizeStudentName(name) !== normalizeStudentName(answer.name);
    return { row, name: name ?? answer.name, link, linkNames: isOther ? answer.name : null, answer };
  } catch (error) {
    if (error instanceof LinkError) return { ...unread, verdict: { kind: 'unreadable', trouble: error.reason } };
    throw error;
  }
}

function gradeRow(
  row: Omit<GradedRow, 'verdict' | keyof Similarity>,
  answer: HomeworkAnswer,
  task: HomeworkTask,
  all: readonly HomeworkAnswer[],
  before: Map<string, GradedRow>,
): GradedRow {
  const found = gradeRunAnswer(answer, task);
  const verdict = found.kind === 'otherSeed' ? { ...found, of: findSeedOwner(answer, task, all) } : found;
  const graded = { ...row, verdict, ...NOT_SIMILAR };
  // Invalid answers take no part in the comparison for copying.
  return 'actions' in verdict ? { ...graded, ...findSimilarAnswer(graded, answer, task, before) } : graded;
}

function firstReadableTask(links: readonly string[]): HomeworkTask | null {
  for (const link of links) {
    try {
      return readTaskLink(link);
    } catch (error) {
      if (!(error instanceof LinkError)) throw error;
    }
  }
  return null;
}

function mostCommonTask(tasks: readonly HomeworkTask[]): HomeworkTask | null {
  const alike = new Map<string, HomeworkTask[]>();
  for (const task of tasks) {
    const key = taskIdentityKey(task);
    if (alike.get(key)?.push(task) === undefined) alike.set(key, [task]);
  }
  return [...alike.values()].sort((a, b) => b.length - a.length)[0]?.[0] ?? null;
}

/** Returns the name of another student whose seed this answer uses, or null. */
function findSeedOwner({ name, run }: HomeworkAnswer, task: HomeworkTask, others: readonly HomeworkAnswer[]): string | null {
  const { seed } = run.run.setup;
  if (seed === task.start.run.setup.seed) return null;
  return (
    others.find((other) => normalizeStudentName(other.name) !== normalizeStudentName(name) && isStudentSeed(task, other.name, seed))
      ?.name ?? null
  );
}

/** Finds the first earlier answer with the same actions, and records this answer's actions in `before`. */
function findSimilarAnswer(graded: GradedRow, { run }: HomeworkAnswer, task: HomeworkTask, before: Map<string, GradedRow>): Similarity {
  const begins = taskStartWithSeed(task, run.run.setup.seed);
  const studentCommands = run.run.branches[0]?.commands.slice(begins?.commands.length) ?? [];
  if (begins === null || studentCommands.length === 0) return NOT_SIMILAR;
  const withTimes = JSON.stringify(studentCommands.map(({ time, command }) => [time, command]));
  const alone = JSON.stringify(studentCommands.map(({ command }) => command));
  const atTimes = before.get(withTimes);
  const first = atTimes ?? before.get(alone);
  for (const key of [withTimes, alone]) if (!before.has(key)) before.set(key, graded);
  // A student who submits twice has not copied.
  if (first === undefined || first.name === null || normalizeStudentName(first.name) === normalizeStudentName(graded.name ?? ''))
    return NOT_SIMILAR;
  const times = atTimes !== undefined;
  // A task opens paused, so everybody who acts before pressing Play acts at the same time. Links round times to a microsecond.
  const hasChosenTime = studentCommands.some(({ time }) => time - begins.time > 0.001);
  return { same: { as: first.name, times }, mayBeCopied: (times && hasChosenTime) || studentCommands.length >= MIN_ACTIONS_FOR_COPY };
}

// Parsing submissions as teachers collect them: links in plain text, or a table exported from a course system with a column of links.

/** One student's submission in the pasted text or table, which may be empty or unreadable. */
export interface Submission {
  /** The line or row number in the text, starting at 1. */
  readonly row: number;
  /** The student's name in the table, or null if the table has none. */
  readonly name: string | null;
  /** The answer's link as a URL fragment starting with `#`. Null if the row has no answer link. */
  readonly link: string | null;
  /** True if the answer's cell is blank. */
  readonly empty: boolean;
}

export interface FoundSubmissions {
  readonly submissions: readonly Submission[];
  /** The task links found anywhere in the text. */
  readonly tasks: readonly string[];
}

const LINK = /#v\d{1,6}\.([a-z]+)\.[\w-]*/g;
const WHOLE_NAME = /^(full |student |display |your )?name( of student)?$|^student$|^who$/i;
const FIRST_NAME = /^(first|given) ?name$/i;
const LAST_NAME = /^(last|sur|family) ?name$/i;
/** The number of characters that are examined to guess a table's separator. */
const SEPARATOR_SAMPLE_CHARS = 100_000;

/** Finds the answer links and task links in any text. Accepts plain lines, and tables separated by commas, semicolons, tabs or pipes. */
export function findSubmissions(text: string): FoundSubmissions {
  // Mail programs that scan links rewrite their `#` as `%23`.
  const plain = text
    .normalize()
    .replace(/^\uFEFF/, '')
    .replaceAll(/%23(?=v\d)/gi, '#');
  const tasks = linksIn(plain, 't');
  const rows = parseTable(plain);
  const column = findLinkColumn(rows);
  if (column === null) return { submissions: submissionsFromLines(plain), tasks };
  const head = findHeaderRow(rows, column);
  const nameIn = nameReader(rows[head] ?? null, rows, column);
  const handed = rows.flatMap((row, i): Submission[] => {
    const whole = row.join('\n');
    const [link = null] = linksIn(row[column] ?? '', 'a').concat(linksIn(whole, 'a'));
    if (i <= head || /^(?:```\w*)?$/.test(whole.trim()) || (link === null && linksIn(whole, 't').length > 0)) return [];
    return [{ row: i + 1, name: nameIn(row), link, empty: (row[column] ?? '').trim() === '' }];
  });
  return { submissions: handed, tasks };
}

/** Formats `rows` as CSV. Text that a spreadsheet would interpret as a formula is prefixed with an apostrophe. */
export function formatCsv(rows: readonly (readonly (string | number | null)[])[]): string {
  return `${dsvFormat(',').formatRows(rows.map((row) => row.map((cell) => (typeof cell === 'number' ? String(cell) : escapeFormula(cell ?? '')))))}\n`;
}

function escapeFormula(text: string): string {
  return /^\s*[=+\-@\t\r]/.test(text) ? `'${text}` : text;
}

/** Returns the answer links (`a`) or the task links (`t`) in `text`, including those of coding homework. */
function linksIn(text: string, kind: 'a' | 't'): string[] {
  return [...text.matchAll(LINK)].flatMap(([link, of]) => (of === kind || of === (kind === 'a' ? 'c' : 'w') ? [link] : []));
}

/** Splits `text` into cells, using the separator in Excel's `sep=` line, or else the one that occurs in most rows. */
function parseTable(text: string): string[][] {
  const named = /^"?sep=([,;\t|])/i.exec(text)?.[1];
  const tried = ['\t', ';', ',', '|'].map((separator) => {
    const split = dsvFormat(separator)
      .parseRows(text.slice(0, SEPARATOR_SAMPLE_CHARS))
      .filter(({ length }) => length > 1);
    return { separator, rows: split.length, cells: split.flat().length };
  });
  const [best] = tried.sort((a, b) => b.rows - a.rows || b.cells - a.cells);
  return dsvFormat(named ?? best?.separator ?? ',').parseRows(text);
}

function widthOf(rows: readonly (readonly string[])[]): number {
  return rows.reduce((max, { length }) => Math.max(max, length), 0);
}

/**
 * Returns the index of the header row, or -1 if the table starts with an answer. A title may precede the header, and students
 * without an answer may follow it.
 */
function findHeaderRow(rows: readonly (readonly string[])[], links: number): number {
  const above = rows.slice(
    0,
    rows.findIndex((row) => linksIn(row.join('\n'), 'a').length > 0),
  );
  const isFilled = (row: readonly string[]): boolean =>
    (row[links] ?? '').trim() !== '' && row.filter((cell) => cell.trim() !== '').length > 1;
  const hasNames = (row: readonly string[]): boolean =>
    row.some((cell) => [WHOLE_NAME, FIRST_NAME, LAST_NAME].some((head) => head.test(cell.trim())));
  return [above.findIndex(hasNames), above.findIndex(isFilled)].find((at) => at >= 0) ?? Math.min(0, above.length - 1);
}

/** Returns the column with the most answer links, or null if the text is not a table of answers. */
function findLinkColumn(rows: readonly (readonly string[])[]): number | null {
  const counts = Array.from({ length: widthOf(rows) }, () => 0);
  if (counts.length < 2) return null;
  for (const row of rows)
    for (const [column, cell] of row.entries()) if (linksIn(cell, 'a').length > 0) counts[column] = (counts[column] ?? 0) + 1;
  const max = counts.reduce((a, b) => Math.max(a, b));
  return max === 0 ? null : counts.lastIndexOf(max);
}

/**
 * Returns a function that reads the student's name from a row. If no header identifies a name column and the table has two
 * columns, the one without the links is used.
 */
function nameReader(
  head: readonly string[] | null,
  rows: readonly (readonly string[])[],
  links: number,
): (row: readonly string[]) => string | null {
  const named = (pattern: RegExp): number => head?.findIndex((cell) => pattern.test(cell.trim())) ?? -1;
  const whole = named(WHOLE_NAME);
  const width = widthOf(rows);
  const columns = whole >= 0 ? [whole] : [named(FIRST_NAME), named(LAST_NAME)].filter((column) => column >= 0);
  const [only] = columns.length === 0 && width === 2 ? [1 - links] : [];
  const from = only === undefined ? columns : [only];
  // A row may consist of its link alone, which must not be taken for a name.
  return (row) =>
    from
      .map((column) => row[column] ?? '')
      .filter((cell) => linksIn(cell, 'a').length === 0)
      .join(' ')
      .trim() || null;
}

/**
 * Treats each answer link in plain text as a submission. A line with some other link, except a task link, is reported as
 * unreadable. All other lines are ignored.
 */
function submissionsFromLines(text: string): Submission[] {
  return text.split(/\r?\n/).flatMap((line, i): Submission[] => {
    const links = linksIn(line, 'a');
    if (links.length > 0) return links.map((link) => ({ row: i + 1, name: null, link, empty: false }));
    const isOther = /https?:\/\/|#v\d/.test(line) && linksIn(line, 't').length === 0;
    return isOther ? [{ row: i + 1, name: null, link: null, empty: false }] : [];
  });
}
