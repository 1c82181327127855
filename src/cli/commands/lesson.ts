/** `raft-playground lesson`: plays a lesson on the command line, without a browser. */
import { parseJson } from '../../scenarios/decode/json.ts';
import { readLesson } from '../../scenarios/lesson/readLesson.ts';
import { bundledLessons, readFileOrExample } from '../io/bundled.ts';
import { decodeJsonFile } from '../io/files.ts';
import { joinLines } from '../io/terminal.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import { ArgumentError } from '../parser/usageError.ts';
import { findLessonRunProblems, findLessonStepProblems } from '../reports/lessonProblems.ts';
import { formatLessonLines } from '../reports/lessonReport.ts';
import { formatBundledList } from '../reports/listReport.ts';

export const printLessonCommand = defineCommand(
  {
    name: 'lesson',
    summary: 'Print a lesson with its events and answers',
    description: 'It is meant for teachers and for the authors of lessons. src/scenarios/lessons/README.md describes the format.',
    usage: ['FILE | NAME', '--list'],
    operands: { FILE: 'A lesson file; - is standard input', NAME: 'A bundled lesson or challenge' },
    maxOperands: 1,
    options: { list: { help: 'List the bundled lessons and challenges' }, json: { help: 'With --list: print JSON' } },
    examples: [['first-election', 'Print the lesson on the first election']],
    exitCodes: '0: no problem was found. 1: a run, a question or a task doesn’t work as written. 2: invalid input.',
  },
  async ({ options, operands: [file] }, terminal) => {
    if (options.list) {
      terminal.print(formatBundledList(await bundledLessons(), options.json, terminal));
      return EXIT_CODES.ok;
    }
    if (options.json) throw new ArgumentError('--json needs --list.');
    if (file === undefined) throw new ArgumentError('Name a lesson: a file, or one of --list.');
    const source = await readFileOrExample(file, 'lesson', bundledLessons);
    const lesson = typeof source === 'string' ? readLesson(decodeJsonFile(file, () => parseJson(source))) : source;
    terminal.print(joinLines(formatLessonLines(lesson, terminal.isInteractive)));
    const problems = [
      ...findLessonRunProblems(lesson.steps),
      ...lesson.steps.flatMap((step, i) => findLessonStepProblems(step).map((problem) => `Step ${i + 1}: ${problem}`)),
    ];
    for (const problem of problems) terminal.printError(problem);
    return problems.length === 0 ? EXIT_CODES.ok : EXIT_CODES.failed;
  },
);
