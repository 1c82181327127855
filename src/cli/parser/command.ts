/** Defines commands and runs them: parses their arguments, prints help, and reports usage errors. */
import { quoteForMessage } from '../../base/quote.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { CLI_PROGRAM_NAME } from '../io/invocation.ts';
import type { Terminal } from '../io/terminal.ts';
import type { CommandSpec } from './commandSpec.ts';
import { commandHelp } from './help.ts';
import { asksForHelp, type OptionSpecs, parseArguments, type ParsedArguments } from './options.ts';
import { ArgumentError, UsageError } from './usageError.ts';

export const EXIT_CODES = {
  ok: 0,
  /** A check or a test failed. */
  failed: 1,
  /** The command line or an input file is invalid. */
  usage: 2,
  /** Nothing failed, but a check gave up before it had an answer. */
  undecided: 3,
  /** The command was stopped with Ctrl+C. Shells use the same code. */
  interrupted: 130,
} as const;

/** The behaviour that differs between running the command line from a Git clone and from the installed package. */
export interface InstallDependentBehavior {
  /** The folder of the built site. A clone builds it on the first call. */
  site(): Promise<string>;
  /** Whether the browser opens without `--open`. */
  readonly opensBrowser: boolean;
}

/** A CLI command's access to its environment, such as the terminal. Tests pass their own. */
export type CommandContext = Terminal & InstallDependentBehavior;

export interface CliCommand<Context = CommandContext> extends CommandSpec {
  readonly run: (args: readonly string[], context: Context) => number | Promise<number>;
}

/**
 * Creates a command from its declaration and a function that returns the exit code. A command that leaves a server running returns 0,
 * and the server keeps the process alive.
 */
export function defineCommand<const Specs extends OptionSpecs, Context = CommandContext>(
  spec: CommandSpec<Specs>,
  run: (parsed: ParsedArguments<Specs>, context: Context) => number | Promise<number>,
): CliCommand<Context> {
  return {
    ...spec,
    run(args, context) {
      const parsed = parseArguments(spec.options, args, spec.unknownOptionHint);
      const [first = '', second] = parsed.operands;
      if (spec.maxOperands === 0 && parsed.operands.length > 0) throw new ArgumentError(`Unexpected argument ${quoteForMessage(first)}.`);
      if (spec.maxOperands === 1 && second !== undefined)
        throw new ArgumentError(`One at a time: ${quoteForMessage(first)} or ${quoteForMessage(second)}?`);
      return run(parsed, context);
    },
  };
}

/** Runs a command or prints its help, reports usage errors, and returns the exit code. */
export async function runCommand<Context extends Terminal>(
  command: CliCommand<Context>,
  args: readonly string[],
  context: Context,
): Promise<number> {
  try {
    if (asksForHelp(command.options, args)) {
      context.print(commandHelp(command, context.style));
      return EXIT_CODES.ok;
    }
    return await command.run(args, context);
  } catch (error) {
    if (!(error instanceof UsageError || error instanceof ScenarioError)) throw error;
    context.printError(error.message);
    if (error instanceof ArgumentError) context.printError(`For usage and examples: ${CLI_PROGRAM_NAME} ${command.name} --help`);
    return EXIT_CODES.usage;
  } finally {
    context.clearProgress();
  }
}
