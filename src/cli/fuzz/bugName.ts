/** Resolves a command-line argument that names one of the known Raft bugs that can be injected. */
import { bugNames } from '../../bugs/registry.ts';
import { findKnownBug } from '../../bugs/zoo.ts';
import { quoteForMessage } from '../../base/quote.ts';
import { suggestNames } from '../io/bundled.ts';
import { CLI_PROGRAM_NAME } from '../io/invocation.ts';
import { UsageError } from '../parser/usageError.ts';

/** Looks up one of the deliberate Raft bugs by its name or number, and returns its name. @throws UsageError if there is none */
export function parseBugName(argument: string): string {
  const bug = findKnownBug(argument);
  if (bug !== null) return bug.name;
  throw new UsageError(
    `There is no bug ${quoteForMessage(argument)}${suggestNames(argument, bugNames)}.\nTo list the names: ${CLI_PROGRAM_NAME} hunt --list`,
  );
}
