/** Parses a whole class's answers to a coding task, and flags identical code. No code is executed here; codeGrading.ts does that. */
import { coursePartSolutionSource } from '../../grader/course/stepSources.ts';
import { stripCommentsAndSpace } from '../../grader/course/declarations.ts';
import { detectShareLinkKind } from '../links/link.ts';
import { LinkError } from '../links/linkContents.ts';
import type { UngradableAnswer } from './batch.ts';
import { type AnswerInput, findClassSubmissions } from './answerFiles.ts';
import type { Submission } from './submissions.ts';
import { normalizeStudentName } from './taskStart.ts';
import { type CodeGrade, type GradingSeedAndVersion, INCONCLUSIVE_GRADES } from './codeGrade.ts';
import { type CodeAnswer, type CodeTask, readCodeAnswerLink, readCodeTaskLink } from './codeHomework.ts';
import { type SubmissionMarks, submissionOutcome, isCountedSubmission } from './duplicates.ts';
import { findMatchingAnswers } from './matchingAnswers.ts';
import { mostCommonTask } from './mostCommonTask.ts';

/** One student's code submission with its grade, as a row of the results table. */
export interface CodeAnswerRow extends SubmissionMarks {
  readonly row: number;
  /** The student's name from the table, or else from the link. Null if neither has one. */
  readonly name: string | null;
  /** The answer's link, as a URL fragment starting with `#`. */
  readonly link: string | null;
  /** Null if the row has no readable code answer. */
  readonly answer: CodeAnswer | null;
  readonly verdict:
    | CodeGrade
    | UngradableAnswer
    | { readonly kind: 'notRun' }
    | { readonly kind: 'otherTask'; readonly title: string | null };
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
  /**
   * Set if, ignoring comments and white space, the code equals that of the student `as`, or (if `as` is null) the
   * course's solution.
   */
  readonly same: { readonly as: string | null } | null;
  /** The row or the file whose link chose the task, if this row answers another task. */
  readonly taskSource?: number | string;
}

/** The answers of a class to one coding task. */
export interface ClassCodeAnswers {
  readonly task: CodeTask;
  /** The title of another task with as many answers as `task`, if the answers chose the task. Otherwise null. */
  readonly tiedTask: string | null;
  readonly rows: readonly CodeAnswerRow[];
  /** The seed and version with which the rows were graded. Absent if grading has not started. */
  readonly terms?: GradingSeedAndVersion;
}

/**
 * Parses the students' code submissions in `input` into ungraded table rows. The homework task is the given one, else one linked
 * in the text, else the one that most submissions refer to. Null if the text is not about a coding task.
 */
export function parseClassCodeAnswers(input: AnswerInput, given: CodeTask | null): ClassCodeAnswers | null {
  const { submissions, tasks } = findClassSubmissions(input);
  const isCode = (link: string | null): boolean => link !== null && detectShareLinkKind(link) === 'c';
  const [linked] = (given === null ? tasks : []).flatMap(({ row, link, file }) =>
    catchLinkError(
      () => [{ source: file ?? row, task: readCodeTaskLink(link) }],
      () => [],
    ),
  );
  const isMostlyCode = submissions.filter(({ link }) => isCode(link)).length > submissions.filter(({ link }) => link !== null).length / 2;
  if (given === null && linked === undefined && (tasks.length > 0 || !isMostlyCode)) return null;
  if (submissions.length === 0) return null;
  const rows = submissions.map(parseSubmission);
  const chosen = given ?? linked?.task;
  const answered = rows.flatMap(({ answer }) => (answer === null ? [] : [answer.task]));
  const { task, tiedTask } = chosen === undefined ? mostCommonTask(answered, taskKey) : { task: chosen, tiedTask: null };
  if (task === null) return null;
  const isOfTask = (answer: CodeAnswer): boolean => taskKey(answer.task) === taskKey(task);
  const solution = stripCommentsAndSpace(coursePartSolutionSource(task.stage));
  const bareCode = new Map(rows.map((row) => [row, row.answer && isOfTask(row.answer) ? stripCommentsAndSpace(row.answer.code) : null]));
  const matches = findMatchingAnswers(rows, (row) => bareCode.get(row) ?? null);
  const compared = (row: CodeAnswerRow): CodeAnswerRow => {
    const { answer } = row;
    if (answer !== null && !isOfTask(answer))
      return { ...row, verdict: { kind: 'otherTask', title: answer.task.title }, ...(linked && { taskSource: linked.source }) };
    if (bareCode.get(row) === solution) return { ...row, same: { as: null } };
    const match = matches.get(row);
    return match === undefined ? row : { ...row, same: { as: match.name } };
  };
  return { task, tiedTask, rows: rows.map(compared) };
}

type CodeTotal = 'students' | 'passed' | 'notYet' | 'notJudged' | 'toReview' | 'invalid' | 'notCounted';

/**
 * Counts a class's results by outcome, for the page and the command line. `rows` must have been through `markDuplicateSubmissions`, so that
 * each student is counted once.
 */
export function classCodeResultTotals(rows: readonly CodeAnswerRow[]): Record<CodeTotal, number> {
  const kinds = rows.filter(isCountedSubmission).map(submissionOutcome);
  const count = (...wanted: readonly string[]): number => kinds.filter((kind) => wanted.includes(kind)).length;
  return {
    students: kinds.length,
    passed: count('passed'),
    notYet: count('notYet', 'evades', 'outOfMemory'),
    toReview: count('toReview'),
    notJudged: count(...INCONCLUSIVE_GRADES),
    invalid: count('otherTask', 'unreadable', 'missing', 'borrowed'),
    notCounted: rows.length - kinds.length,
  };
}

function parseSubmission({ row, name, link, empty, isTaskLink, lacksNameColumn, source, fileKind }: Submission): CodeAnswerRow {
  const unread = {
    row,
    name,
    link,
    answer: null,
    linkNames: null,
    same: null,
    ...(lacksNameColumn && { lacksNameColumn }),
    ...(source && { source }),
  };
  if (isTaskLink) return { ...unread, verdict: { kind: 'missing', isTaskLink } };
  if (link === null)
    return { ...unread, verdict: empty ? { kind: 'missing' } : { kind: 'unreadable', trouble: null, ...(fileKind && { fileKind }) } };
  if (detectShareLinkKind(link) !== 'c') return { ...unread, verdict: { kind: 'otherTask', title: null } };
  return catchLinkError<CodeAnswerRow>(
    () => {
      const answer = readCodeAnswerLink(link);
      const linkNames = name !== null && normalizeStudentName(name) !== normalizeStudentName(answer.name) ? answer.name : null;
      return { ...unread, name: name ?? answer.name, answer, linkNames, verdict: { kind: 'notRun' } };
    },
    ({ reason }) => ({ ...unread, verdict: { kind: 'unreadable', trouble: reason } }),
  );
}

function catchLinkError<T>(read: () => T, otherwise: (error: LinkError) => T): T {
  try {
    return read();
  } catch (error) {
    if (error instanceof LinkError) return otherwise(error);
    throw error;
  }
}

const taskKey = ({ title, text, stage }: CodeTask): string => JSON.stringify([title, text, stage]);
