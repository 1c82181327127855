/**
 * Formats the grades of homework answers that consist of a recorded run. Answers that consist of code are printed by
 * ../userCode/gradeClass.ts.
 */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { homeworkWords as words } from '../../i18n/en/homeworkWords.ts';
import { type GradedClassSubmissions, classResultTotals } from '../../session/homework/batch.ts';
import { isCountedSubmission, type SubmissionMarks, submissionOutcome } from '../../session/homework/duplicates.ts';
import { type AnsiTextStyles, columnWidth, padToWidth } from '../io/style.ts';

export const MAX_CELL_LENGTH = 80;

/** The right-aligned columns: actions, time and row. */
const NUMBER_COLUMNS = [2, 3, 4];

export function formatHomeworkGradesTable(batch: GradedClassSubmissions, style: AnsiTextStyles): string {
  const { task, rows } = batch;
  // The CSV ends with the row's number. Here the long note comes last.
  const all = words.table(rows).map((row) => [...row.slice(0, -2), ...row.slice(-2).reverse()]);
  const cells = all.map((row) =>
    row.map((cell, i) =>
      typeof cell === 'number' ? String(cell) : escapeAndTruncate(cell ?? '', (i === row.length - 1 ? 3 : 1) * MAX_CELL_LENGTH),
    ),
  );
  const widths = (cells[0] ?? []).map((_, column) => columnWidth(cells.map((row) => row[column] ?? '')));
  const lines = cells.map((row) =>
    row
      .map((cell, i) => (NUMBER_COLUMNS.includes(i) ? cell.padStart(widths[i] ?? 0) : padToWidth(cell, widths[i] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
  const colored = lines.map((line, i) => (i === 0 ? style.dim(line) : colorByVerdict(line, rows[i - 1], style)));
  const head = task === null ? '' : `${escapeAndTruncate(task.title, MAX_CELL_LENGTH)}: `;
  return `${head}${formatPassedTotal(classResultTotals(batch))}\n\n${colored.join('\n')}\n`;
}

export function formatPassedTotal({ passed, students, toReview }: Record<'passed' | 'students' | 'toReview', number>): string {
  const rest = toReview === 0 ? '' : `, ${toReview} ${words.answers.toReview}`;
  return `${words.answers.of(passed, students)} ${words.answers.passed}${rest}`;
}

/** Returns the JSON fields that locate a row if there are several files. */
export function sourceFields({ source }: SubmissionMarks): object {
  return source === undefined ? {} : { file: source.file, rowInFile: source.row };
}

export function formatHomeworkGradesJson({ task, tiedTask, rows }: GradedClassSubmissions): string {
  const answers = rows.map((graded) => {
    const { row, name, verdict, linkNames, same } = graded;
    return {
      row,
      ...sourceFields(graded),
      name,
      passed: submissionOutcome(graded) === 'passed',
      verdict: verdict.kind,
      ...verdict,
      kind: undefined,
      linkNames,
      same,
      mayBeCopied: graded.mayBeCopied,
      duplicateOf: graded.duplicateOf?.row ?? null,
      sharedWith: graded.sharedWith ?? null,
      note: words.note(graded),
    };
  });
  return `${JSON.stringify({ task: task?.title ?? null, tiedTask, answers }, null, 2)}\n`;
}

/** Colours a row of the homework report green if the answer passed, and dims it if it doesn't count, such as a duplicate. */
export function colorByVerdict(
  line: string,
  row: (Parameters<typeof isCountedSubmission>[0] & { readonly verdict: { readonly kind: string } }) | undefined,
  style: AnsiTextStyles,
): string {
  if (row === undefined || !isCountedSubmission(row)) return style.dim(line);
  return submissionOutcome(row) === 'passed' ? style.green(line) : line;
}
