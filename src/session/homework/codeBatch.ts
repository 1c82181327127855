/** Parses a whole class's answers to a coding task, and flags identical code. No code is executed here; codeGrading.ts does that. */
import { stripCommentsAndSpace, referenceSourceOfPart } from '../../grader/course/stepTexts.ts';
import { kindOf } from '../links/link.ts';
import { LinkDefect } from '../links/linkContents.ts';
import { findAnswers, type Handed, type NoVerdict } from './batch.ts';
import { nameKey } from './beginning.ts';
import { type CodeGrade, type GradingTerms, NOT_JUDGED } from './codeGrade.ts';
import { type CodeAnswer, type CodeTask, readCodeAnswer, readCodeTask } from './codeHomework.ts';
import { type Duplicate, isCounted } from './duplicates.ts';

/** One student's code submission with its grade, as a row of the results table. */
export interface CodeRow {
  readonly row: number;
  /** The student's name from the table, or else from the link. Null if neither has one. */
  readonly name: string | null;
  /** The answer's link, as a URL fragment starting with `#`. */
  readonly link: string | null;
  /** Null if the row has no readable code answer. */
  readonly answer: CodeAnswer | null;
  readonly verdict: CodeGrade | NoVerdict | { readonly kind: 'notRun' } | { readonly kind: 'otherTask'; readonly title: string | null };
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
  /**
   * Set if, ignoring comments and white space, the code equals that of the earlier student `as`, or (if `as` is null) the
   * course's solution.
   */
  readonly same: { readonly as: string | null } | null;
  /** The row that is counted in place of this one. This depends on the grades, so `markDuplicates` sets it when the rows are displayed. */
  readonly duplicateOf?: Duplicate;
}

/** The answers of a class to one coding task. */
export interface CodeBatch {
  readonly task: CodeTask;
  readonly rows: readonly CodeRow[];
  /** The seed and version with which the rows were graded. Absent if grading has not started. */
  readonly terms?: GradingTerms;
}

/**
 * Parses the code answers in `text` into ungraded rows. The task is the given one, else one linked in the text, else the one that
 * most answers refer to. Null if the text is not about a coding task.
 */
export function codeBatchOf(text: string, given: CodeTask | null): CodeBatch | null {
  const { handed, tasks } = findAnswers(text);
  const isCode = (link: string | null): boolean => link !== null && kindOf(link) === 'c';
  const linked = tasks.flatMap((link) =>
    tried(
      () => [readCodeTask(link)],
      () => [],
    ),
  );
  const isMostlyCode = handed.filter(({ link }) => isCode(link)).length > handed.filter(({ link }) => link !== null).length / 2;
  if (given === null && linked.length === 0 && (tasks.length > 0 || !isMostlyCode)) return null;
  if (handed.length === 0) return null;
  const rows = handed.map(rowOf);
  const task = given ?? linked[0] ?? commonest(rows.flatMap(({ answer }) => (answer === null ? [] : [answer.task])));
  if (task === null) return null;
  const first = new Map<string, string | null>([[stripCommentsAndSpace(referenceSourceOfPart(task.stage)), null]]);
  const compared = (row: CodeRow): CodeRow => {
    const { answer, name } = row;
    if (answer === null) return row;
    if (keyOf(answer.task) !== keyOf(task)) return { ...row, verdict: { kind: 'otherTask', title: answer.task.title } };
    const bare = stripCommentsAndSpace(answer.code);
    const as = first.get(bare);
    if (as === undefined) first.set(bare, name);
    // A student who submits twice has not copied.
    return as === undefined || (as !== null && nameKey(as) === nameKey(name ?? '')) ? row : { ...row, same: { as } };
  };
  return { task, rows: rows.map(compared) };
}

type CodeTotal = 'students' | 'passed' | 'notYet' | 'notJudged' | 'invalid' | 'notCounted';

/**
 * Counts a class's results by outcome, for the page and the command line. `rows` must have been through `markDuplicates`, so that
 * each student is counted once.
 */
export function codeTotalsOf(rows: readonly CodeRow[]): Record<CodeTotal, number> {
  const kinds = rows.filter(isCounted).map(({ verdict }) => verdict.kind);
  const count = (...wanted: readonly string[]): number => kinds.filter((kind) => wanted.includes(kind)).length;
  return {
    students: kinds.length,
    passed: count('passed'),
    notYet: count('notYet', 'evades', 'outOfMemory'),
    notJudged: count(...NOT_JUDGED),
    invalid: count('otherTask', 'unreadable', 'missing'),
    notCounted: rows.length - kinds.length,
  };
}

function rowOf({ row, name, link, empty }: Handed): CodeRow {
  const unread = { row, name, link, answer: null, linkNames: null, same: null };
  if (link === null) return { ...unread, verdict: empty ? { kind: 'missing' } : { kind: 'unreadable', trouble: null } };
  if (kindOf(link) !== 'c') return { ...unread, verdict: { kind: 'otherTask', title: null } };
  return tried<CodeRow>(
    () => {
      const answer = readCodeAnswer(link);
      const linkNames = name !== null && nameKey(name) !== nameKey(answer.name) ? answer.name : null;
      return { ...unread, name: name ?? answer.name, answer, linkNames, verdict: { kind: 'notRun' } };
    },
    ({ trouble }) => ({ ...unread, verdict: { kind: 'unreadable', trouble } }),
  );
}

function tried<T>(read: () => T, otherwise: (defect: LinkDefect) => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof LinkDefect) return otherwise(error);
    throw error;
  }
}

const keyOf = ({ title, text, stage }: CodeTask): string => JSON.stringify([title, text, stage]);

function commonest(tasks: readonly CodeTask[]): CodeTask | null {
  const count = (task: CodeTask): number => tasks.filter((other) => keyOf(other) === keyOf(task)).length;
  return [...new Map(tasks.map((task) => [keyOf(task), task])).values()].sort((a, b) => count(b) - count(a))[0] ?? null;
}
