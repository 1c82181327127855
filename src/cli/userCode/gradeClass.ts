/** Implements `homework --run-code`. It grades code submissions one at a time, and prints each row as soon as it is final. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import { formatCsv } from '../../session/homework/submissions.ts';
import { type ClassCodeAnswers, type CodeAnswerRow, classCodeResultTotals } from '../../session/homework/codeBatch.ts';
import { type GradingSeedAndVersion, INCONCLUSIVE_GRADES } from '../../session/homework/codeGrade.ts';
import { gradeCodeAnswer, type GradingOptions } from '../../session/homework/codeGrading.ts';
import { isCountedSubmission, isSameStudent, markDuplicateSubmissions, submissionOutcome } from '../../session/homework/duplicates.ts';
import { type AnsiTextStyles, columnWidth, padToWidth } from '../io/style.ts';
import type { Terminal } from '../io/terminal.ts';
import { colorByVerdict, formatPassedTotal, MAX_CELL_LENGTH, sourceFields } from '../reports/homeworkReport.ts';

export type GradeOutputFormat = 'table' | 'csv' | 'json';

/** Formats the header, each row and the footer of one output format. */
interface RowPrinter {
  readonly head: string;
  row(row: CodeAnswerRow): string;
  foot(rows: readonly CodeAnswerRow[]): string;
}

const isGraded = ({ verdict }: CodeAnswerRow): boolean => !INCONCLUSIVE_GRADES.includes(verdict.kind);

/** Prints a table. Column widths are computed in advance, so that rows can be printed before all verdicts are known. */
function tablePrinter({ task, rows: all }: ClassCodeAnswers, conditions: GradingSeedAndVersion, style: AnsiTextStyles): RowPrinter {
  const { columns, name, verdict, verdicts, tests, note } = writeRaftCourseWords.homework;
  const widest = (texts: readonly string[]): number => columnWidth(texts.map((text) => escapeAndTruncate(text, MAX_CELL_LENGTH)));
  const [nameWidth, verdictWidth] = [widest([columns.name, ...all.map(name)]), widest(verdicts)];
  const rowWidth = widest([columns.row, ...all.map(({ row }) => `${row}`)]);
  const line = (cells: typeof columns): string =>
    [
      padToWidth(escapeAndTruncate(cells.name, MAX_CELL_LENGTH), nameWidth),
      cells.verdict.padEnd(verdictWidth),
      cells.tests.padStart('100 of 100'.length),
      cells.row.padStart(rowWidth),
      escapeAndTruncate(cells.note, 3 * MAX_CELL_LENGTH),
    ]
      .join('  ')
      .trimEnd();
  return {
    head: `${writeRaftCourseWords.homework.terms(conditions)}\n\n${style.dim(line(columns))}\n`,
    row: (row) =>
      `${colorByVerdict(line({ row: `${row.row}`, name: name(row), verdict: verdict(row), tests: tests(row), note: note(row) }), row, style)}\n`,
    foot(marked) {
      const { notJudged, ...totals } = classCodeResultTotals(marked);
      const rest = notJudged === 0 ? '' : `, ${notJudged} ${writeRaftCourseWords.homework.notJudged}`;
      return `\n${escapeAndTruncate(task.title, MAX_CELL_LENGTH)}: ${formatPassedTotal(totals)}${rest}\n`;
    },
  };
}

function csvPrinter(_batch: ClassCodeAnswers, conditions: GradingSeedAndVersion): RowPrinter {
  const { table } = writeRaftCourseWords.homework;
  return { head: formatCsv(table([], conditions)), row: (row) => formatCsv(table([row], conditions).slice(1)), foot: () => '' };
}

/** Prints a single JSON document at the end. */
function jsonPrinter({ task, tiedTask }: ClassCodeAnswers, conditions: GradingSeedAndVersion): RowPrinter {
  const answer = (each: CodeAnswerRow): object => {
    const { row, name, verdict, linkNames, same } = each;
    const tests =
      'of' in verdict
        ? {
            passed: verdict.passed,
            of: verdict.of,
            firstOpen: verdict.first?.test ?? null,
            skipped: verdict.skipped,
            leftOut: verdict.leftOut,
          }
        : null;
    const note = writeRaftCourseWords.homework.note(each);
    return {
      row,
      ...sourceFields(each),
      name,
      passed: submissionOutcome(each) === 'passed',
      verdict: verdict.kind,
      judged: isGraded(each),
      tests,
      linkNames,
      same,
      duplicateOf: each.duplicateOf?.row ?? null,
      sharedWith: each.sharedWith ?? null,
      note,
    };
  };
  return {
    head: '',
    row: () => '',
    foot: (rows) =>
      `${JSON.stringify({ task: task.title, tiedTask, stage: task.stage, ...conditions, answers: rows.map(answer) }, null, 2)}\n`,
  };
}

const printers = { table: tablePrinter, csv: csvPrinter, json: jsonPrinter };

const PROGRESS_MS = 200;

/** Grades and prints all submissions. Returns whether every student passed. */
export async function gradeAllSubmissions(
  batch: ClassCodeAnswers,
  format: GradeOutputFormat,
  { version, ...options }: GradingOptions & GradingSeedAndVersion,
  { print, progress, style }: Terminal,
): Promise<boolean> {
  const printer = printers[format](batch, { seed: options.seed, version }, style);
  const rows = [...batch.rows];
  let printed = 0;
  print(printer.head);
  for (const [at, row] of batch.rows.entries()) {
    // The timer is needed because one answer can take many seconds.
    const ticker = setInterval(() => progress(`Grading answer ${at + 1} of ${rows.length}`), PROGRESS_MS);
    const grading =
      row.answer !== null && row.verdict.kind === 'notRun' ? gradeCodeAnswer(batch.task, row.answer.code, options) : Promise.resolve(null);
    const grade = await grading.finally(() => clearInterval(ticker));
    rows[at] = { ...row, verdict: grade ?? row.verdict };
    // Which of a student's rows counts is known only when all of them are graded.
    for (const marked of markDuplicateSubmissions(rows).slice(printed, at + 1)) {
      if (rows.slice(at + 1).some((later) => isSameStudent(later, marked))) break;
      print(printer.row(marked));
      printed += 1;
    }
  }
  const marked = markDuplicateSubmissions(rows);
  print(printer.foot(marked));
  return marked.filter(isCountedSubmission).every((row) => submissionOutcome(row) === 'passed');
}
