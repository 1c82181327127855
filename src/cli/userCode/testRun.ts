/**
 * Holds the settings and helpers shared by both forms of `test`: for a source file (testInChildProcess.ts) and for a program
 * (testProgram.ts).
 */
import type { startUserCodeProcess } from './codeProcesses.ts';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { GradeRequest } from '../../grader/testVerdict.ts';
import { displayFileName, runFileOperation } from '../io/files.ts';
import { wouldOverwrite } from '../io/outputFiles.ts';
import type { Terminal } from '../io/terminal.ts';

export interface TestCommandSettings {
  /** Which tests run, and with which seed. */
  readonly selection: Omit<GradeRequest, 'code'>;
  /** The nodes that run the user's code. Undefined: all of them. */
  readonly nodes: readonly string[] | undefined;
  readonly verbose: boolean;
  readonly links: boolean;
  readonly json: boolean;
  /** Where the runs of failed tests are saved. */
  readonly runsFolder: string | undefined;
  readonly regressionFiles: readonly string[];
}

export interface TestRunnerEnvironment extends Terminal {
  /** User code that doesn't respond for this long is killed. */
  readonly patienceMs?: number;
  /** Starts the child process. Tests replace it. */
  readonly start?: typeof startUserCodeProcess;
}

export function testProgressLine(finished: number): string {
  return `Testing: ${finished} finished`;
}

/**
 * Saves the runs of failed tests, and returns a sentence that says so. `advice` gets the path of the first file.
 * @param regressionFiles files that aren't replaced, because the user may have added assertions to them
 */
export function saveFailedTestRuns(
  files: readonly { name: string; text: string }[],
  folder: string,
  advice: (first: string) => string,
  regressionFiles: readonly string[] = [],
): string {
  const shown = displayFileName(folder);
  if (files[0] === undefined) return `No test failed, so nothing is written to ${shown}.`;
  runFileOperation(folder, 'write', (path) => mkdirSync(path, { recursive: true }));
  const skipped = files.filter(({ name }) => regressionFiles.some((input) => wouldOverwrite(join(folder, name), input)));
  const saved = files.filter((file) => !skipped.includes(file));
  runFileOperation(folder, 'write', (path) => {
    for (const { name, text } of saved) writeFileSync(join(path, name), text);
  });
  const lines = skipped.map(({ name }) => `${join(shown, name)} is a regression test, so it wasn’t replaced.`);
  if (saved[0] !== undefined) lines.push(`The runs are in ${shown}. ${advice(join(shown, saved[0].name))}`);
  return lines.join('\n');
}
