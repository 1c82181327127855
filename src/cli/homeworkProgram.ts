/** Judging homework, without the process around it. */
import { readFileSync } from 'node:fs';
import { finish } from '../base/pieces.ts';
import { printable } from '../base/quote.ts';
import { textOf } from '../session/importedLogs/decodeBytes.ts';
import { type Batch, judgeAll, tableText, totalsOf } from '../session/homework/batch.ts';
import { codeBatchOf } from '../session/homework/codeBatch.ts';
import { readSeed } from '../session/homework/codeGrade.ts';
import { drawSeed, type GradingOptions } from '../session/homework/codeGrading.ts';
import { readCodeTask } from '../session/homework/codeHomework.ts';
import { isCounted } from '../session/homework/duplicates.ts';
import { kindOf } from '../session/links/link.ts';
import { LinkDefect } from '../session/links/linkContents.ts';
import { readTask } from '../session/homework/taskLinks.ts';
import { homework as words } from '../i18n/en/homeworkWords.ts';
import { linkTrouble } from '../i18n/en/shareWords.ts';
import { write } from '../i18n/en/writeWords.ts';
import { CELL_MOST, gradeClass, type HomeworkForm } from './codeHomeworkProgram.ts';
import { startCodeProcess } from './codeProcesses.ts';
import { packageVersion } from './packageFolder.ts';
import { callersFile, callOf, Misuse } from './terminal.ts';
import type { Terminal } from './scenarioProgram.ts';

const USAGE = `usage: ${callOf('homework')} FILE [--task LINK] [--csv | --json] [--run-code [--seed N]]

  FILE    answers: links, one a line, or a CSV with a column of them; - reads standard input
  --task  the task to judge by. Default: the task linked in FILE, or the one with the most answers
  --csv, --json  print CSV or JSON instead of a table
  --run-code  judge answers that are a Raft. Their code runs on this machine
  --seed  grade them with this seed, to make an earlier grade again. Default: a new one, which is printed

exit code 0: every student has passed; 1: one hasn't; 2: there is none to judge`;

const EXIT_PASSED = 0;
const EXIT_NOT_PASSED = 1;
const EXIT_INVALID = 2;

interface HomeworkArguments {
  readonly file: string;
  readonly task: string | null;
  readonly form: HomeworkForm;
  readonly runsCode: boolean;
  readonly seed: number | null;
}

/** Judges the file; gives the exit code. */
export async function homeworkProgram(
  args: readonly string[],
  { print, complain, ...grading }: Pick<Terminal, 'print' | 'complain'> & Partial<Pick<GradingOptions, 'start' | 'patienceMs'>>,
): Promise<number> {
  try {
    const { file, task, form, runsCode, seed } = readArguments(args);
    const text = readText(file);
    const hash = task === null ? null : task.slice(Math.max(0, task.indexOf('#')));
    const isCode = hash === null || kindOf(hash) === 'w';
    const codeBatch = isCode ? codeBatchOf(text, hash === null ? null : taskOf(hash, readCodeTask)) : null;
    if (codeBatch !== null) {
      if (!runsCode) throw new Misuse(write.homework.needsFlag);
      const options = { start: startCodeProcess, ...grading, seed: seed ?? drawSeed(), version: packageVersion() };
      return (await gradeClass(codeBatch, form, options, print)) ? EXIT_PASSED : EXIT_NOT_PASSED;
    }
    if (seed !== null) misuse('--seed is for answers that are code');
    const batch = finish(judgeAll(text, hash === null || isCode ? null : taskOf(hash, readTask)));
    if (batch.rows.length === 0) {
      complain(words.answers.none);
      return EXIT_INVALID;
    }
    print(form === 'json' ? json(batch) : form === 'csv' ? tableText(words.table(batch.rows)) : table(batch));
    return batch.rows.filter(isCounted).every(({ verdict }) => verdict.kind === 'passed') ? EXIT_PASSED : EXIT_NOT_PASSED;
  } catch (error) {
    if (!(error instanceof Misuse)) throw error;
    complain(error.message);
    return EXIT_INVALID;
  }
}

function readArguments(args: readonly string[]): HomeworkArguments {
  let task: string | null = null;
  let form: HomeworkArguments['form'] = 'table';
  let runsCode = false;
  let seed: number | null = null;
  const files: string[] = [];
  for (let i = 0; i < args.length; i += 1) {
    const arg = args[i] ?? '';
    if (arg === '--csv') form = 'csv';
    else if (arg === '--json') form = 'json';
    else if (arg === '--run-code') runsCode = true;
    else if (arg === '--seed') {
      i += 1;
      seed = readSeed(args[i] ?? '') ?? misuse(`--seed: ${write.homework.badSeed}`);
    } else if (arg === '--task') {
      i += 1;
      task = args[i] ?? misuse('--task needs the link of a task');
    } else if (arg.startsWith('-') && arg !== '-') misuse(`there is no option ${printable(arg, 60)}`);
    else files.push(arg);
  }
  const [file, another] = files;
  if (file === undefined) return misuse('which file?');
  return another === undefined ? { file, task, form, runsCode, seed } : misuse('one file at a time');
}

function misuse(sentence: string): never {
  throw new Misuse(`${sentence}\n\n${USAGE}`);
}

function readText(file: string): string {
  try {
    return textOf(readFileSync(file === '-' ? 0 : callersFile(file, 'homework')));
  } catch (error) {
    throw new Misuse(`cannot read ${printable(file, 100)}: ${printable(error instanceof Error ? error.message : String(error), 200)}`);
  }
}

function taskOf<T>(hash: string, read: (hash: string) => T): T {
  try {
    return read(hash);
  } catch (error) {
    if (error instanceof LinkDefect) throw new Misuse(`--task: ${linkTrouble(error.trouble)}`);
    throw error;
  }
}

/** The columns that stand flush right: actions, time and row. */
const NUMBER_COLUMNS = [2, 3, 4];

function table(batch: Batch): string {
  const { task, rows } = batch;
  // The CSV ends with the row's number. Here the long note comes last.
  const all = words.table(rows).map((row) => [...row.slice(0, -2), ...row.slice(-2).reverse()]);
  const cells = all.map((row) => row.map((cell) => (typeof cell === 'number' ? String(cell) : printable(cell ?? '', CELL_MOST))));
  const widths = (cells[0] ?? []).map((_, column) => Math.max(...cells.map((row) => (row[column] ?? '').length)));
  const lines = cells.map((row) =>
    row
      .map((cell, i) => (NUMBER_COLUMNS.includes(i) ? cell.padStart(widths[i] ?? 0) : cell.padEnd(widths[i] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
  const { passed, students } = totalsOf(batch);
  const head = task === null ? '' : `${printable(task.title, CELL_MOST)}: `;
  return `${head}${words.answers.of(passed, students)} ${words.answers.passed}\n\n${lines.join('\n')}\n`;
}

function json({ task, rows }: Batch): string {
  const told = rows.map((judged) => {
    const { row, name, verdict, linkNames, same } = judged;
    return {
      row,
      name,
      passed: verdict.kind === 'passed',
      verdict: verdict.kind,
      ...verdict,
      kind: undefined,
      linkNames,
      same,
      mayBeCopied: judged.mayBeCopied,
      duplicateOf: judged.duplicateOf?.row ?? null,
      note: words.note(judged),
    };
  });
  return `${JSON.stringify({ task: task?.title ?? null, answers: told }, null, 2)}\n`;
}
