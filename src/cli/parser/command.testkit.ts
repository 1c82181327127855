/** Runs commands inside the test's own process. */
import { createAnsiTextStyles } from '../io/style.ts';
import { type CliCommand, type CommandContext, runCommand } from './command.ts';

/** A context like that of a pipe, which discards all output. */
export const silentContext: CommandContext = {
  print: () => undefined,
  isOutputClosed: () => false,
  printError: () => undefined,
  isInteractive: false,
  style: createAnsiTextStyles(false),
  progress: () => undefined,
  clearProgress: () => undefined,
  now: () => 0,
  onInterrupt: () => () => undefined,
  site: () => Promise.reject(new Error('This test has no site.')),
  opensBrowser: false,
};

/** Runs a command with `silentContext` and the given overrides, and returns the exit code. */
export function runWith<Context extends CommandContext>(
  command: CliCommand<Context>,
  args: readonly string[],
  overrides: Partial<NoInfer<Context>>,
): Promise<number> {
  return runCommand(command, args, { ...silentContext, ...overrides } as Context);
}
