/**
 * Defines the options shared by commands that run user code. The command line has no sandbox, so code inside a document runs only with
 * `--run-code`.
 */
import { writeRaftCourseWords } from '../../i18n/en/writeRaftWords.ts';
import { parseSeed } from '../../session/homework/codeGrade.ts';
import { displayFileName } from '../io/files.ts';
import { ArgumentError, UsageError } from '../parser/usageError.ts';

export const ALLOW_USER_CODE_OPTION = {
  help: 'Run the code in the file. It runs on this machine with your rights, so read it first',
} as const;

export function codeNotAllowedError(file: string): UsageError {
  return new UsageError(`${displayFileName(file)} holds code, which would run on this machine. Read it first, then add --run-code.`);
}

/** Parses `--seed` of `test` and `homework`. */
export function parseGradingSeed(text: string, option: string): number {
  const seed = parseSeed(text);
  if (seed === null) throw new ArgumentError(`${option}: ${writeRaftCourseWords.homework.badSeed}`);
  return seed;
}
