/** Resolves a command-line argument that names a bug of the zoo. */
import { bugNames } from '../../bugs/registry.ts';
import { findKnownBug } from '../../bugs/zoo.ts';
import { didYouMean } from '../../base/spelling.ts';
import { quoteForMessage } from '../../base/quote.ts';
import { CLI_PROGRAM_NAME } from '../io/invocation.ts';
import { UsageError } from '../parser/usageError.ts';

/** Returns the name of the bug with this name or number. @throws UsageError if there is none */
export function parseBugName(argument: string): string {
  const bug = findKnownBug(argument);
  if (bug !== null) return bug.name;
  throw new UsageError(
    `There is no bug ${quoteForMessage(argument)}${didYouMean(argument, bugNames)}.\nTo list the names: ${CLI_PROGRAM_NAME} hunt --list`,
  );
}
