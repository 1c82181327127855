/** Errors that a command reports with one message and exit code 2, without a stack trace. */
import { escapeAndTruncate } from '../../base/escapeText.ts';

/** The user's input is wrong, or the machine refuses something, such as a port or a file. */
export class UsageError extends Error {
  override readonly name: string = 'UsageError';
}

/** The command line itself is wrong. The message is followed by a pointer to `--help`. */
export class ArgumentError extends UsageError {
  override readonly name = 'ArgumentError';
}

/** The message of anything thrown, shortened and safe to print. */
export function errorMessage(error: unknown): string {
  return escapeAndTruncate(error instanceof Error ? error.message : String(error), 300);
}
