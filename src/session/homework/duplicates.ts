/**
 * Finds the rows in a class's homework results that must not be counted, because the same student or the same answer is counted
 * in another row.
 */
import { normalizeStudentName } from './taskStart.ts';

/**
 * The fields of a row in a class's homework results that are needed to detect duplicate submissions. Rows have them whether the
 * student handed in a run or code.
 */
export interface HomeworkResultRow {
  readonly row: number;
  readonly name: string | null;
  readonly link: string | null;
  /** The name in the link, if it differs from the name in the table. */
  readonly linkNames: string | null;
  readonly verdict: { readonly kind: string };
  /** The row that is counted in place of this one. Set by `markDuplicateSubmissions`, and absent if this row is counted. */
  readonly duplicateOf?: DuplicateSubmissionRef;
}

/**
 * Points from a duplicate row to the row that is counted instead. `same` is `answer` if both have the same link, and `student` if
 * only the name is the same.
 */
export interface DuplicateSubmissionRef {
  readonly row: number;
  readonly same: 'answer' | 'student';
}

/**
 * Sets `duplicateOf` on the rows of a class's homework results, so that each submitted link and each student is counted once.
 * Among rows with the same link, the one whose student is named in the link counts. Among a student's rows, a passing one is
 * preferred, then a graded one. Ties go to the first row.
 */
export function markDuplicateSubmissions<Row extends HomeworkResultRow>(rows: readonly Row[]): Row[] {
  const byLink = bestOfEach(
    rows,
    ({ link }) => link,
    ({ linkNames }) => (linkNames === null ? 1 : 0),
  );
  const distinct = rows.filter((row) => byLink.get(row) === row);
  const byStudent = bestOfEach(distinct, ({ name }) => (name === null ? null : normalizeStudentName(name)), rowPriority);
  return rows.map((row) => {
    const sameAnswer = byLink.get(row) ?? row;
    const counted = byStudent.get(sameAnswer) ?? sameAnswer;
    if (counted === row) return row;
    return { ...row, duplicateOf: { row: counted.row, same: row.link !== null && counted.link === row.link ? 'answer' : 'student' } };
  });
}

/** Returns whether a row from `markDuplicateSubmissions` is counted in the totals. */
export function isCountedSubmission({ duplicateOf }: HomeworkResultRow): boolean {
  return duplicateOf === undefined;
}

/**
 * Returns whether two rows of a class's homework results have the same student name, in which case the verdict of one can decide
 * whether the other is counted.
 */
export function isSameStudent(a: HomeworkResultRow, b: HomeworkResultRow): boolean {
  return a.name !== null && b.name !== null && normalizeStudentName(a.name) === normalizeStudentName(b.name);
}

function rowPriority({ verdict, link }: HomeworkResultRow): number {
  if (verdict.kind === 'passed') return 3;
  if (verdict.kind === 'notYet') return 2;
  return link === null ? 0 : 1;
}

/** Maps each row to the first row with the highest score among those with the same key. A row without a key maps to itself. */
function bestOfEach<Row>(rows: readonly Row[], keyOf: (row: Row) => string | null, score: (row: Row) => number): Map<Row, Row> {
  const best = new Map<string | Row, Row>();
  for (const row of rows) {
    const key = keyOf(row) ?? row;
    const known = best.get(key);
    if (known === undefined || score(row) > score(known)) best.set(key, row);
  }
  return new Map(rows.map((row) => [row, best.get(keyOf(row) ?? row) ?? row]));
}
