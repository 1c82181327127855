/** `raft-playground homework`: grades students' answers. docs/teach/homework.md */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { homeworkWords as words } from '../../i18n/en/homeworkWords.ts';
import { describeShareLinkError } from '../../i18n/en/shareWords.ts';
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import { type GradedClassSubmissions, gradeClassSubmissions } from '../../session/homework/batch.ts';
import { formatCsv } from '../../session/homework/submissions.ts';
import { type ClassCodeAnswers, parseClassCodeAnswers } from '../../session/homework/codeBatch.ts';
import { randomSeed, type GradingOptions } from '../../session/homework/codeGrading.ts';
import { readCodeTaskLink } from '../../session/homework/codeHomework.ts';
import { isCountedSubmission, submissionOutcome } from '../../session/homework/duplicates.ts';
import { readTaskLink } from '../../session/homework/taskLinks.ts';
import { detectShareLinkKind } from '../../session/links/link.ts';
import { LinkError } from '../../session/links/linkContents.ts';
import { readAnswerFiles } from '../io/answerFiles.ts';
import { packageVersion } from '../io/packageFolder.ts';
import { runWithProgress } from '../io/terminal.ts';
import { type CommandContext, defineCommand, EXIT_CODES } from '../parser/command.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';
import { formatHomeworkGradesJson, formatHomeworkGradesTable, MAX_CELL_LENGTH } from '../reports/homeworkReport.ts';
import { parseGradingSeed, ALLOW_USER_CODE_OPTION } from '../userCode/codeOptions.ts';
import { startUserCodeProcess } from '../userCode/codeProcesses.ts';
import { gradeAllSubmissions } from '../userCode/gradeClass.ts';

/** Tests replace the child processes and their timeout. */
type HomeworkContext = CommandContext & Partial<Pick<GradingOptions, 'start' | 'patienceMs'>>;

export const gradeHomeworkCommand = defineCommand(
  {
    name: 'homework',
    summary: 'Grade students’ answers',
    usage: ['[OPTIONS] FILE...'],
    operands: { FILE: 'Text or HTML with links, a CSV with a column of links, or a folder of such files; - is standard input' },
    maxOperands: 'any',
    options: {
      task: { value: 'LINK', help: 'Grade by this task. Default: the task linked in FILE, or the one with the most answers' },
      csv: { help: 'Print CSV instead of a table' },
      json: { help: 'Print JSON instead of a table' },
      'run-code': ALLOW_USER_CODE_OPTION,
      seed: {
        value: 'N',
        parse: parseGradingSeed,
        help: 'Grade code with this seed, to reproduce a grade. Default: a new one, which is printed',
      },
    },
    examples: [
      ['answers.csv', 'Print a table of grades'],
      ['downloads/', 'Grade a folder with one file per student'],
      ['answers.csv --run-code --csv > grades.csv', 'Grade answers that are code'],
    ],
    exitCodes: '0: every student passed. 1: one didn’t. 2: invalid input, or no answers.',
  },
  async ({ options: { task, seed, 'run-code': runsCode }, operands, given }, context: HomeworkContext) => {
    if (operands.length === 0) throw new ArgumentError('Name the file with the answers.');
    const format = given.findLast((option) => option === 'csv' || option === 'json') ?? 'table';
    const files = readAnswerFiles(operands);
    const hash = task === undefined ? null : task.slice(Math.max(0, task.indexOf('#')));
    const isCode = hash === null || detectShareLinkKind(hash) === 'w';
    const codeBatch = isCode ? parseClassCodeAnswers(files, hash === null ? null : parseTask(hash, readCodeTaskLink)) : null;
    if (codeBatch !== null) {
      if (!runsCode) throw new UsageError(writeRaftCourseWords.homework.needsFlag);
      warnOfTie(codeBatch, context);
      const { start = startUserCodeProcess, patienceMs } = context;
      const grading = { start, ...(patienceMs !== undefined && { patienceMs }), seed: seed ?? randomSeed(), version: packageVersion() };
      return (await gradeAllSubmissions(codeBatch, format, grading, context)) ? EXIT_CODES.ok : EXIT_CODES.failed;
    }
    const work = gradeClassSubmissions(files, hash === null || isCode ? null : parseTask(hash, readTaskLink));
    const batch = runWithProgress(work, context, ({ done, of }) => `Grading answer ${done + 1} of ${of}`);
    if (batch.rows.length === 0) throw new UsageError(escapeAndTruncate(words.answers.none(files), 3 * MAX_CELL_LENGTH));
    if (seed !== undefined && batch.task !== null) throw new ArgumentError('--seed is for answers that are code.');
    warnOfTie(batch, context);
    context.print(
      format === 'json'
        ? formatHomeworkGradesJson(batch)
        : format === 'csv'
          ? formatCsv(words.table(batch.rows))
          : formatHomeworkGradesTable(batch, context.style),
    );
    return batch.rows.filter(isCountedSubmission).every((row) => submissionOutcome(row) === 'passed') ? EXIT_CODES.ok : EXIT_CODES.failed;
  },
);

function warnOfTie({ task, tiedTask }: GradedClassSubmissions | ClassCodeAnswers, { printError }: CommandContext): void {
  if (task === null || tiedTask === null) return;
  const tie = escapeAndTruncate(words.answers.tie(task.title, tiedTask), 3 * MAX_CELL_LENGTH);
  printError(`${tie} ${words.answers.chooseTaskByOption}`);
}

function parseTask<T>(hash: string, read: (hash: string) => T): T {
  const kind = detectShareLinkKind(hash);
  if (kind !== null && kind !== 't' && kind !== 'w')
    throw new UsageError('--task: This link isn’t a homework task. Use the link that you gave to the students.');
  try {
    return read(hash);
  } catch (error) {
    if (error instanceof LinkError) throw new UsageError(`--task: ${describeShareLinkError(error.reason)}`);
    throw error;
  }
}
