/**
 * Finds the rows in a class's homework results that must not be counted, because the same student or the same answer is counted
 * in another row.
 */
import { findLinkAuthors, findNamedClassmates, findUnexpectedNames, type NamedSubmission, studentKeyOf } from './authorship.ts';
import { INCONCLUSIVE_GRADES } from './codeGrade.ts';
import type { SubmissionSource } from './submissions.ts';
import { normalizeStudentName } from './taskStart.ts';

/**
 * The fields of a row in a class's homework results that are needed to detect duplicate submissions. Rows have them whether the
 * student handed in a run or code.
 */
export interface HomeworkResultRow extends NamedSubmission, SubmissionMarks {
  readonly row: number;
  /** `passed` is the number of tests that code passes, and `goals` are those of a run. */
  readonly verdict: { readonly kind: string; readonly passed?: number; readonly goals?: readonly { readonly holds: boolean }[] };
}

/**
 * What a row says about who handed it in. `markDuplicateSubmissions` adds all but `lacksNameColumn` and `source`. That depends on the grades, so rows
 * with code get it when they are displayed.
 */
export interface SubmissionMarks {
  /** The row whose answer is counted in place of this one's. */
  readonly duplicateOf?: DuplicateSubmissionRef;
  /** Set if the link is another student's. It is `only` on one row of a student who sent nothing else, which keeps them in the totals. */
  readonly borrowed?: 'only' | 'extra';
  /** Another student's row with the same link, if the names don't tell whose link it is. */
  readonly sharedWith?: number;
  /** The row of the student whom the link names, if that student didn't send it. */
  readonly classmateRow?: number;
  /** Set if the name is the link's, because no column of names was recognised in the table. */
  readonly lacksNameColumn?: boolean;
  /** Set if the row is from one of several files. */
  readonly source?: SubmissionSource;
  /** Set if the teacher should check the name in the link. */
  readonly hasUnexpectedName?: true;
}

/**
 * Points from a duplicate row to the row that is counted instead. `same` is `answer` if both have the same link, and `student` if
 * only the name is the same.
 */
export interface DuplicateSubmissionRef {
  /** The file of the row that counts, if there are several. */
  readonly file?: string;
  readonly row: number;
  readonly same: 'answer' | 'student';
}

/**
 * Sets `duplicateOf` on the rows of a class's homework results, so that each submitted link and each student is counted once.
 * Among rows with the same link, the one whose student is named in the link counts. If that doesn't decide, each gets `sharedWith`.
 * Among a student's rows, the best verdict counts, then an answer that is clearly their own, then the one that gets furthest. Ties go to
 * the first row.
 */
export function markDuplicateSubmissions<Row extends HomeworkResultRow>(rows: readonly Row[]): Row[] {
  const authors = findLinkAuthors(rows);
  const unexpected = findUnexpectedNames(rows);
  const classmates = findNamedClassmates(rows);
  // The student's first row with this link. Undefined if the link is another student's.
  const ownRow = (row: Row): Row | undefined => (row.link === null ? row : authors.get(row.link)?.get(studentKeyOf(row)));
  const otherAuthor = (row: Row): Row | undefined => {
    const [first, second] = authors.get(row.link)?.values() ?? [];
    return first === ownRow(row) ? second : first;
  };
  const byStudent = bestOfEach(
    rows.filter((row) => ownRow(row) === row),
    (row) => (row.name === null ? null : studentKeyOf(row)),
    (row) => [verdictRank(row), otherAuthor(row) === undefined && !classmates.has(row) ? 1 : 0, progressOf(row)],
  );
  const inTotals = new Set([...byStudent.keys()].map(studentKeyOf));
  return rows.map((row) => {
    const [own, other] = [ownRow(row), otherAuthor(row)];
    const classmate = other === undefined ? classmates.get(row) : undefined;
    const isOnlyAnswer = row.name !== null && !inTotals.has(studentKeyOf(row));
    inTotals.add(studentKeyOf(row));
    const counted = (own === undefined ? other : byStudent.get(own)) ?? row;
    const same = row.link !== null && counted.link === row.link ? 'answer' : 'student';
    return {
      ...row,
      ...(counted !== row && { duplicateOf: { row: counted.row, same, ...(counted.source && { file: counted.source.file }) } }),
      ...(own === undefined && { borrowed: isOnlyAnswer ? 'only' : 'extra' }),
      ...(own !== undefined && other !== undefined && { sharedWith: other.row }),
      ...(classmate !== undefined && { classmateRow: classmate.row }),
      ...((unexpected.has(row) || (other ?? classmate) !== undefined) && { hasUnexpectedName: true }),
    };
  });
}

/** The outcomes that depend on whose answer it is: `borrowed` if another student's, and `toReview` if it passes but could be another's. */
export type AuthorshipOutcome = 'borrowed' | 'toReview';

/** Returns the kind of a row's verdict, unless the answer may not be the student's own. */
export function submissionOutcome<Row extends HomeworkResultRow>({
  verdict,
  sharedWith,
  classmateRow,
  borrowed,
}: Row): Row['verdict']['kind'] | AuthorshipOutcome {
  if (borrowed !== undefined) return 'borrowed';
  return verdict.kind === 'passed' && (sharedWith ?? classmateRow) !== undefined ? 'toReview' : verdict.kind;
}

/** Returns whether a row from `markDuplicateSubmissions` is counted in the totals. */
export function isCountedSubmission({ duplicateOf, borrowed }: HomeworkResultRow): boolean {
  return duplicateOf === undefined || borrowed === 'only';
}

/**
 * Returns whether two rows of a class's homework results have the same student name, in which case the verdict of one can decide
 * whether the other is counted.
 */
export function isSameStudent(a: HomeworkResultRow, b: HomeworkResultRow): boolean {
  return a.name !== null && b.name !== null && normalizeStudentName(a.name) === normalizeStudentName(b.name);
}

/** The kinds of verdict on a valid answer, from worst to best. Code without a grade may pass, so a failure doesn't replace it. */
const RANKED_VERDICTS = [['overLimit', 'evades', 'outOfMemory'], ['notYet'], ['notRun', ...INCONCLUSIVE_GRADES], ['passed']];

function verdictRank({ verdict, link }: HomeworkResultRow): number {
  return link === null ? -2 : RANKED_VERDICTS.findIndex((kinds) => kinds.includes(verdict.kind));
}

/** Counts the tests that an unfinished answer passes, or the goals that hold at its end. */
function progressOf({ verdict: { kind, passed, goals = [] } }: HomeworkResultRow): number {
  return kind === 'passed' ? 0 : (passed ?? goals.filter(({ holds }) => holds).length);
}

/**
 * Maps each row to the first row with the highest scores among those with the same key. A later score only breaks a tie in the
 * earlier ones. A row without a key maps to itself.
 */
function bestOfEach<Row>(rows: readonly Row[], keyOf: (row: Row) => string | null, scores: (row: Row) => readonly number[]): Map<Row, Row> {
  const isBetter = (row: Row, than: Row): boolean => {
    const others = scores(than);
    const differences = scores(row).map((score, i) => score - (others[i] ?? 0));
    return (differences.find((difference) => difference !== 0) ?? 0) > 0;
  };
  const best = new Map<string | Row, Row>();
  for (const row of rows) {
    const key = keyOf(row) ?? row;
    const known = best.get(key);
    if (known === undefined || isBetter(row, known)) best.set(key, row);
  }
  return new Map(rows.map((row) => [row, best.get(keyOf(row) ?? row) ?? row]));
}
