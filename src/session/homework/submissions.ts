/** Extracts the students' names and answer links from pasted text or a CSV export, and writes tables of results as CSV. */
import { dsvFormat } from 'd3';
import { isHtml, linksIn, repairLinks } from './linksInText.ts';
import { isNameHeader, readStudentNames } from './nameColumns.ts';

/** One student's homework submission in the text or table that the teacher pasted. The submission may be empty or unreadable. */
export interface Submission {
  /** The line or row number in the text, starting at 1. */
  readonly row: number;
  /** The student's name in the table, or null if the table has none. */
  readonly name: string | null;
  /** The answer's link as a URL fragment starting with `#`. Null if the row has no answer link. */
  readonly link: string | null;
  /** True if the answer's cell is blank. */
  readonly empty: boolean;
  /** Set if the student sent a task's link in place of an answer. */
  readonly isTaskLink?: true;
  /** Set if the row is part of a table in which no column of names was recognised. */
  readonly lacksNameColumn?: boolean;
  /** Set if the submission is in one of several files. `row` then counts across all of them. */
  readonly source?: SubmissionSource;
  /** Set if the submission is a file of a kind that has no readable link. */
  readonly fileKind?: UnreadableFileKind;
}

export type UnreadableFileKind = 'archive' | 'code' | 'document';

/** A file's name, and a line or row number in that file. */
export interface SubmissionSource {
  readonly file: string;
  readonly row: number;
}

export interface FoundSubmissions {
  readonly submissions: readonly Submission[];
  /** The task links that the teacher added to choose the task. Those that students sent are left out. */
  readonly tasks: readonly { readonly row: number; readonly link: string; readonly file?: string }[];
}

/** Marks a row or a column as the place of the teacher's task link. */
const TASK_LABEL = /^(the )?(task|homework|hw|assignment|exercise|teacher|lecturer|instructor)(?![\p{L}@])/iu;
/** Matches the start of a mail's greeting or sign-off. */
const MAIL_PHRASE =
  /^\s*(dear|hi|hello|hey|good (morning|afternoon|evening)|best|(kind |warm )?regards|thanks|thank you|cheers|sincerely|hallo|liebe[rs]?|sehr geehrter?|bonjour|hola)(\s|[.!]?$)/i;
const ANY_LINK = /https?:\/\/|#v\d/;
const MAIL_HEADER_OR_SIGNATURE = /^(From: |MIME-Version: |-- \r?$)/im;
/** The number of characters that are examined to guess a table's separator. */
const SEPARATOR_SAMPLE_CHARS = 100_000;

/**
 * Finds the links to students' homework answers, and to homework tasks, in any text. Accepts plain lines, mails, HTML, and tables separated by
 * commas, semicolons, tabs or pipes.
 */
export function findSubmissions(text: string): FoundSubmissions {
  const plain = repairLinks(text.normalize().replace(/^\uFEFF/, ''));
  const rows = isHtml(text) ? [] : parseTable(plain);
  const column = findLinkColumn(rows);
  if (column !== null && !isMail(rows)) return submissionsFromTable(rows, column);
  return { submissions: submissionsFromLines(plain), tasks: plain.split(/\r?\n/).flatMap(taskLinksInRow) };
}

/** Returns a submission for each answer link in a table, and one for each student without any. `column` has the answers. */
function submissionsFromTable(rows: readonly (readonly string[])[], column: number): FoundSubmissions {
  const head = findHeaderRow(rows, column);
  const names = namesInTable(rows, head, column);
  const students = new Set(
    rows.filter((row, i) => i > head && !/^(?:```\w*)?$/.test(row.join('').trim()) && !isTeachersRow(row, names?.[i] ?? null)),
  );
  const submissions = rows.flatMap((row, i): Submission[] => {
    if (!students.has(row)) return [];
    const cell = row[column] ?? '';
    const student = { row: i + 1, name: names?.[i] ?? null, empty: cell.trim() === '', ...(names === null && { lacksNameColumn: true }) };
    const links = linksIn([cell, ...row].join('\n'), 'a');
    if (links.length > 0) return links.map((link) => ({ ...student, link }));
    return [{ ...student, link: null, ...(hasTaskLink(cell) && { isTaskLink: true }) }];
  });
  const studentRows = [...students];
  const isTaskColumn = Array.from(
    { length: widthOf(rows) },
    (_, at) => at !== column && (TASK_LABEL.test(rows[head]?.[at]?.trim() ?? '') || studentRows.every((row) => hasTaskLink(row[at] ?? ''))),
  );
  const tasks = rows.flatMap((row, i) => taskLinksInRow(row.filter((_, at) => !students.has(row) || isTaskColumn[at]).join('\n'), i));
  return { submissions, tasks };
}

/** Returns whether a row has a task's link, but no answer and nothing that could identify a student. */
function isTeachersRow(row: readonly string[], name: string | null): boolean {
  if (!row.some(hasTaskLink) || linksIn(row.join('\n'), 'a').length > 0) return false;
  const labels = name === null ? row.filter((cell) => cell.trim() !== '' && !hasTaskLink(cell)) : [name];
  return labels.every((label) => TASK_LABEL.test(label.trim()));
}

function hasTaskLink(text: string): boolean {
  return linksIn(text, 't').length > 0;
}

function taskLinksInRow(text: string, index: number): FoundSubmissions['tasks'] {
  return linksIn(text, 't').map((link) => ({ row: index + 1, link }));
}

/** Formats `rows` as CSV. Text that a spreadsheet would interpret as a formula is prefixed with an apostrophe. */
export function formatCsv(rows: readonly (readonly (string | number | null)[])[]): string {
  return rows.map((row) => `${row.map((cell) => (typeof cell === 'number' ? cell : formatCsvText(cell ?? ''))).join(',')}\n`).join('');
}

/**
 * Spreadsheets may also split at semicolons and tabs, so those need quotes. One that doesn't split at commas overlooks the quotes,
 * and then a cell can start in the middle of the text.
 */
function formatCsvText(text: string): string {
  const escaped = text.replace(/^\s*[=+\-@\t\r]/, "'$&").replaceAll(/[;\t\r\n](?=[ "]*[=+\-@])/g, "$&'");
  return /[",;\t\r\n]/.test(escaped) ? `"${escaped.replaceAll('"', '""')}"` : escaped;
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
  // A header may mention the task's link, but doesn't consist of it.
  const isTaskOnly = (cell = ''): boolean => hasTaskLink(cell) && !/\s/.test(cell.trim());
  const isFilled = (row: readonly string[]): boolean =>
    !isTaskOnly(row[links]) && (row[links] ?? '').trim() !== '' && row.filter((cell) => cell.trim() !== '').length > 1;
  const hasNames = (row: readonly string[]): boolean => row.some(isNameHeader);
  return (
    [above.findIndex(hasNames), above.findIndex(isFilled)].find((at) => at >= 0) ??
    (above.length === 0 || isTaskOnly(above[0]?.[links]) ? -1 : 0)
  );
}

/**
 * Returns the column with the most answer links, or null if the text is not a table of answers. In a class list without any answer,
 * other links mark the column.
 */
function findLinkColumn(rows: readonly (readonly string[])[]): number | null {
  const withAnswers = columnWithMost(rows, (cell) => linksIn(cell, 'a').length > 0);
  if (withAnswers !== null || rows[0]?.some(isNameHeader) !== true) return withAnswers;
  return columnWithMost(rows, (cell) => ANY_LINK.test(cell) && !hasTaskLink(cell));
}

function columnWithMost(rows: readonly (readonly string[])[], matches: (cell: string) => boolean): number | null {
  const counts = Array.from({ length: widthOf(rows) }, () => 0);
  if (counts.length < 2) return null;
  for (const row of rows) for (const [column, cell] of row.entries()) if (matches(cell)) counts[column] = (counts[column] ?? 0) + 1;
  const max = counts.reduce((a, b) => Math.max(a, b));
  return max === 0 ? null : counts.lastIndexOf(max);
}

/**
 * Returns whether `rows` are sentences that were split at their punctuation. A table that is taken for a mail loses its students
 * without a link, so any sign of a table decides.
 */
function isMail(rows: readonly (readonly string[])[]): boolean {
  const hasAnswer = (cell: string): boolean => linksIn(cell, 'a').length > 0;
  const first = rows.findIndex((row) => row.some(hasAnswer));
  if (rows.slice(0, first).some((row) => row.some(isNameHeader))) return false;
  const labelsOf = (row: readonly string[]): string[] => row.filter((cell) => cell.trim() !== '' && !hasAnswer(cell));
  const labelled = rows.filter((row) => row.some(hasAnswer) && labelsOf(row).length > 0);
  const isSentence = (row: readonly string[]): boolean =>
    row.slice(1).every((cell) => /^( |$)/.test(cell)) &&
    (row.some((cell) => hasAnswer(cell) && /\s/.test(cell.trim())) || labelsOf(row).some((cell) => MAIL_PHRASE.test(cell)));
  return labelled.length === 0 || (labelled.every(isSentence) && rows.some((row) => row.some((cell) => MAIL_PHRASE.test(cell))));
}

/** Returns the student's name in each row, or null if the table has no column of names. */
function namesInTable(rows: readonly (readonly string[])[], head: number, links: number): (string | null)[] | null {
  const others = Array.from({ length: widthOf(rows) }, (_, column) => column).filter((column) => column !== links);
  // A row may consist of its link alone, which must not be taken for a name.
  const withoutLinks = rows.map((row) => row.map((cell) => (linksIn(cell, 'a').length > 0 || hasTaskLink(cell) ? '' : cell)));
  const answers = rows.filter((row) => linksIn(row[links] ?? '', 'a').length > 0);
  return readStudentNames(rows[head] ?? [], withoutLinks, others, answers);
}

/**
 * Treats each answer link in plain text as a submission. A line with some other link, except a task link, is reported as
 * unreadable. All other lines are ignored.
 */
function submissionsFromLines(text: string): Submission[] {
  // A mail repeats its links in its HTML part and in quotations, and other addresses in it aren't attempts to hand in.
  const hasMailParts = MAIL_HEADER_OR_SIGNATURE.test(text);
  const seen = new Set<string>();
  return text.split(/\r?\n/).flatMap((line, i): Submission[] => {
    if (line.startsWith('From: ')) seen.clear();
    const links = linksIn(line, 'a');
    const fresh = links.filter((link) => !(hasMailParts && seen.has(link)));
    for (const link of links) seen.add(link);
    if (links.length > 0) return fresh.map((link) => ({ row: i + 1, name: null, link, empty: false }));
    const isOther = (hasMailParts ? /#v\d/ : ANY_LINK).test(line) && !hasTaskLink(line);
    return isOther ? [{ row: i + 1, name: null, link: null, empty: false }] : [];
  });
}
