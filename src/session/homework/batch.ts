// Grades a whole class's answers to a homework task that is solved by acting on a cluster, and flags answers that may have been
// copied.

import { assertDefined } from '../../base/assert.ts';
import type { Resumable } from '../../base/resumable.ts';
import { detectShareLinkKind, unpackLink } from '../links/link.ts';
import { LinkError, type ShareLinkErrorReason } from '../links/linkContents.ts';
import { startingRunWithSeed, isValidStudentSeed, normalizeStudentName } from './taskStart.ts';
import { type SubmissionMarks, submissionOutcome, isCountedSubmission, markDuplicateSubmissions } from './duplicates.ts';
import { gradeRunAnswer, type TaskVerdict, taskIdentityKey } from './gradeRunAnswer.ts';
import type { HomeworkAnswer, HomeworkTask } from './task.ts';
import { readAnswerLink, readTaskLink } from './taskLinks.ts';
import type { FoundSubmissions, Submission, UnreadableFileKind } from './submissions.ts';
import { type AnswerInput, findClassSubmissions } from './answerFiles.ts';
import { findMatchingAnswers } from './matchingAnswers.ts';
import { mostCommonTask } from './mostCommonTask.ts';

/** One student's submission with its verdict, as a row of the results table. */
export interface GradedSubmissionRow extends SubmissionMarks {
  readonly row: number;
  /** The student's name from the table, or else from the link. Null if neither has one. */
  readonly name: string | null;
  readonly verdict: TaskVerdict | UngradableAnswer;
  readonly answer: HomeworkAnswer | null;
  /** The answer's link, as a URL fragment starting with `#`. */
  readonly link: string | null;
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
  /** Set if another student (`as`) performed the same actions. `times` is true if the times were identical too. */
  readonly same: { readonly as: string; readonly times: boolean } | null;
  /** True if the similarity in `same` is unlikely to be a coincidence. */
  readonly mayBeCopied: boolean;
  /** The row or the file whose link chose the task, if this row answers another task. */
  readonly taskSource?: number | string;
}

/** Why a student's homework submission cannot be graded: it is unreadable or missing. */
export type UngradableAnswer =
  /** `trouble` is the link's error, or null if the text is not a link to this kind of answer, such as code among runs. */
  | {
      readonly kind: 'unreadable';
      readonly trouble: ShareLinkErrorReason | null;
      readonly isCode?: true;
      readonly fileKind?: UnreadableFileKind;
    }
  /** The student's cell in the table is empty, or has a task's link. */
  | { readonly kind: 'missing'; readonly isTaskLink?: true };

/** The graded answers of a class. */
export interface GradedClassSubmissions {
  /**
   * The task that the answers are graded against: the given one, else one linked in the text, else the one that most answers
   * refer to. Null if there is none.
   */
  readonly task: HomeworkTask | null;
  /** The title of another task with as many answers as `task`, if the answers chose the task. Otherwise null. */
  readonly tiedTask: string | null;
  readonly rows: readonly GradedSubmissionRow[];
}

/**
 * Grades all homework answers found in `input`, against the task `given` if there is one. Yields its progress before each answer,
 * so that the caller can pause or cancel.
 */
export function* gradeClassSubmissions(
  input: AnswerInput,
  given: HomeworkTask | null,
): Resumable<{ readonly done: number; readonly of: number }, GradedClassSubmissions> {
  const { submissions, tasks } = findClassSubmissions(input);
  const read = submissions.map(parseSubmission);
  const answers = read.flatMap(({ answer }) => (answer === null ? [] : [answer]));
  const linked = given === null ? firstReadableTask(tasks) : null;
  const chosen = given ?? linked?.task;
  const { task, tiedTask } =
    chosen === undefined
      ? mostCommonTask(
          answers.map((answer) => answer.task),
          taskIdentityKey,
        )
      : { task: chosen, tiedTask: null };
  const rows: GradedSubmissionRow[] = [];
  for (const each of read) {
    yield { done: rows.length, of: read.length };
    if (each.answer === null) rows.push({ ...each, ...NOT_SIMILAR });
    else rows.push(gradeRow(each, each.answer, assertDefined(task, 'the task of some answer'), answers));
  }
  const explained = (task === null ? rows : markSimilarAnswers(rows, task)).map((row) =>
    linked !== null && row.verdict.kind === 'otherTask' ? { ...row, taskSource: linked.source } : row,
  );
  return { task, tiedTask, rows: markDuplicateSubmissions(explained) };
}

/** Counts a class's results by outcome, for the page and the command line. Each student is counted once. */
export function classResultTotals({
  rows,
}: GradedClassSubmissions): Record<'students' | 'passed' | 'notYet' | 'toReview' | 'invalid' | 'notCounted', number> {
  const kinds = rows.filter(isCountedSubmission).map(submissionOutcome);
  const passed = kinds.filter((kind) => kind === 'passed').length;
  const notYet = kinds.filter((kind) => kind === 'notYet' || kind === 'overLimit').length;
  const toReview = kinds.filter((kind) => kind === 'toReview').length;
  return {
    students: kinds.length,
    passed,
    notYet,
    toReview,
    invalid: kinds.length - passed - notYet - toReview,
    notCounted: rows.length - kinds.length,
  };
}

type Similarity = Pick<GradedSubmissionRow, 'same' | 'mayBeCopied'>;

const NOT_SIMILAR: Similarity = { same: null, mayBeCopied: false };
/** Identical answers with fewer actions, such as a crash and a restart, are often just the obvious solution. */
const MIN_ACTIONS_FOR_COPY = 3;

type ParsedRow = Omit<GradedSubmissionRow, 'verdict' | 'answer' | keyof Similarity> &
  ({ readonly answer: HomeworkAnswer } | { readonly answer: null; readonly verdict: UngradableAnswer });

function parseSubmission({ row, name, link, empty, isTaskLink, lacksNameColumn, source, fileKind }: Submission): ParsedRow {
  const unread = { row, name, link, linkNames: null, answer: null, ...(lacksNameColumn && { lacksNameColumn }), ...(source && { source }) };
  if (isTaskLink) return { ...unread, verdict: { kind: 'missing', isTaskLink } };
  if (link === null)
    return { ...unread, verdict: empty ? { kind: 'missing' } : { kind: 'unreadable', trouble: null, ...(fileKind && { fileKind }) } };
  try {
    // Code ends up here if most answers are runs, or if all links to code are damaged. Unpacking it names the damage.
    if (detectShareLinkKind(link) === 'c')
      return unpackLink(link, 'c', () => ({ ...unread, verdict: { kind: 'unreadable', trouble: null, isCode: true } }));
    const answer = readAnswerLink(link);
    const isOther = name !== null && normalizeStudentName(name) !== normalizeStudentName(answer.name);
    return { ...unread, name: name ?? answer.name, linkNames: isOther ? answer.name : null, answer };
  } catch (error) {
    if (error instanceof LinkError) return { ...unread, verdict: { kind: 'unreadable', trouble: error.reason } };
    throw error;
  }
}

function gradeRow(
  row: Omit<GradedSubmissionRow, 'verdict' | keyof Similarity>,
  answer: HomeworkAnswer,
  task: HomeworkTask,
  all: readonly HomeworkAnswer[],
): GradedSubmissionRow {
  const found = gradeRunAnswer(answer, task);
  const verdict = found.kind === 'otherSeed' ? { ...found, of: findSeedOwner(answer, task, all) } : found;
  return { ...row, verdict, ...NOT_SIMILAR };
}

function firstReadableTask(links: FoundSubmissions['tasks']): { readonly source: number | string; readonly task: HomeworkTask } | null {
  for (const { row, link, file } of links) {
    try {
      return { source: file ?? row, task: readTaskLink(link) };
    } catch (error) {
      if (!(error instanceof LinkError)) throw error;
    }
  }
  return null;
}

/** Returns the name of another student whose seed this answer uses, or null. */
function findSeedOwner({ name, run }: HomeworkAnswer, task: HomeworkTask, others: readonly HomeworkAnswer[]): string | null {
  const { seed } = run.run.setup;
  if (seed === task.start.run.setup.seed) return null;
  return (
    others.find((other) => normalizeStudentName(other.name) !== normalizeStudentName(name) && isValidStudentSeed(task, other.name, seed))
      ?.name ?? null
  );
}

/** A student's own actions, as keys for comparing answers. */
interface StudentActions {
  readonly withTimes: string;
  readonly withoutTimes: string;
  readonly count: number;
  readonly hasChosenTime: boolean;
}

/** Returns null for an answer without actions and for an invalid one, which take no part in the comparison for copying. */
function studentActionsOf({ answer, verdict }: GradedSubmissionRow, task: HomeworkTask): StudentActions | null {
  if (answer === null || !('actions' in verdict)) return null;
  const { setup, branches } = answer.run.run;
  const begins = startingRunWithSeed(task, setup.seed);
  const commands = branches[0]?.commands.slice(begins?.commands.length) ?? [];
  if (begins === null || commands.length === 0) return null;
  return {
    withTimes: JSON.stringify(commands.map(({ time, command }) => [time, command])),
    withoutTimes: JSON.stringify(commands.map(({ command }) => command)),
    count: commands.length,
    // A task opens paused, so everybody who acts before pressing Play acts at the same time. Links round times to a microsecond.
    hasChosenTime: commands.some(({ time }) => time - begins.time > 0.001),
  };
}

/** Sets `same` and `mayBeCopied` on each row that has the same actions as another student's. */
function markSimilarAnswers(rows: readonly GradedSubmissionRow[], task: HomeworkTask): GradedSubmissionRow[] {
  const actions = new Map(rows.map((row) => [row, studentActionsOf(row, task)]));
  const atSameTimes = findMatchingAnswers(rows, (row) => actions.get(row)?.withTimes ?? null);
  const atAnyTimes = findMatchingAnswers(rows, (row) => actions.get(row)?.withoutTimes ?? null);
  return rows.map((row) => {
    const [own, as, times] = [actions.get(row), (atSameTimes.get(row) ?? atAnyTimes.get(row))?.name, atSameTimes.has(row)];
    if (!own || typeof as !== 'string') return row;
    return { ...row, same: { as, times }, mayBeCopied: (times && own.hasChosenTime) || own.count >= MIN_ACTIONS_FOR_COPY };
  });
}
