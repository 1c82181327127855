/** Chooses the command that a command line names, and runs it. */
import { existsSync } from 'node:fs';
import { quoteForMessage } from '../base/quote.ts';
import { bundledLessons, bundledScenarios, mayNameBundledScenario, suggestNames } from './io/bundled.ts';
import { CLI_PROGRAM_NAME, resolveUserPath } from './io/invocation.ts';
import { createStdioTerminal, type Terminal } from './io/terminal.ts';
import { type CliCommand, type CommandContext, EXIT_CODES, type InstallDependentBehavior, runCommand } from './parser/command.ts';
import { programHelp } from './parser/help.ts';
import { expandGlobArguments } from './parser/shellArguments.ts';

/**
 * The subcommands of the command line. They are loaded on demand, so that each starts quickly. An alias is an earlier name, which
 * scripts rely on.
 */
export const COMMANDS: readonly { readonly name: string; readonly alias?: string; load(): Promise<CliCommand> }[] = [
  { name: 'serve', load: loadDefaultCommand },
  { name: 'test', load: async () => (await import('./commands/test.ts')).testUserRaftCommand },
  { name: 'lab', load: async () => (await import('./commands/lab.ts')).labCommand },
  { name: 'check-logs', alias: 'judge', load: async () => (await import('./commands/checkLogs.ts')).checkLogsCommand },
  { name: 'scenario', load: async () => (await import('./commands/scenario.ts')).runScenarioFileCommand },
  { name: 'experiment', alias: 'ask', load: async () => (await import('./commands/experiment.ts')).experimentCommand },
  { name: 'lesson', load: async () => (await import('./commands/lesson.ts')).printLessonCommand },
  { name: 'homework', load: async () => (await import('./commands/homework.ts')).gradeHomeworkCommand },
  { name: 'hunt', load: async () => (await import('./commands/hunt.ts')).findCounterexampleCommand },
  { name: 'fuzz', load: async () => (await import('./commands/fuzz.ts')).fuzzCommand },
  { name: 'explore', load: async () => (await import('./commands/explore.ts')).exploreCommand },
  { name: 'fuzz-format', alias: 'documents', load: async () => (await import('./commands/fuzzFormat.ts')).fuzzScenarioParserCommand },
];

async function loadDefaultCommand(): Promise<CliCommand> {
  return (await import('./commands/serve.ts')).serveCommand;
}

/** Runs the command line in this process, and sets its exit code. */
export async function main(args: readonly string[], installation: InstallDependentBehavior): Promise<void> {
  process.exitCode = await dispatchCliCommand(expandGlobArguments(args, resolveUserPath('.')), {
    ...createStdioTerminal(),
    ...installation,
  });
}

/** Runs the command that `args` names, or `serve` if it names none, and returns the exit code. */
export async function dispatchCliCommand(args: readonly string[], context: CommandContext): Promise<number> {
  const [first = '', ...rest] = args;
  if (['help', '--help', '-h'].includes(first))
    return help(
      rest.find((word) => !word.startsWith('-')),
      context,
    );
  const named = findCommand(first);
  if (named !== undefined) return runCommand(await named.load(), rest, context);
  if (mayNameBundledScenario(first) && !existsSync(resolveUserPath(first))) {
    // A mistyped command is reported before its options, which the default command wouldn't know.
    const names = [...(await bundledScenarios()), ...(await bundledLessons())].map(({ id }) => id);
    if (!names.includes(first)) return unknownCommand('command or file', first, names, context);
  }
  return runCommand(await loadDefaultCommand(), args, context);
}

function findCommand(word: string): (typeof COMMANDS)[number] | undefined {
  return COMMANDS.find(({ name, alias }) => word === name || word === alias);
}

async function help(topic: string | undefined, context: CommandContext): Promise<number> {
  if (topic !== undefined && topic !== 'help') {
    const named = findCommand(topic);
    return named === undefined ? unknownCommand('command', topic, [], context) : runCommand(await named.load(), ['--help'], context);
  }
  const commands = await Promise.all(COMMANDS.map(async (entry) => ({ ...entry, ...(await entry.load()) })));
  const defaultCommand = await loadDefaultCommand();
  const run = (): number => {
    context.print(programHelp(commands, defaultCommand, context.style));
    return EXIT_CODES.ok;
  };
  // `runCommand` reports a failed write.
  return runCommand({ ...defaultCommand, run }, [], context);
}

function unknownCommand(what: string, word: string, otherNames: readonly string[], { printError }: Terminal): number {
  const names = [...COMMANDS.flatMap(({ name, alias }) => (alias === undefined ? [name] : [name, alias])), 'help', ...otherNames];
  printError(`There is no ${what} ${quoteForMessage(word)}${suggestNames(word, names)}.\nTo list the commands: ${CLI_PROGRAM_NAME} --help`);
  return EXIT_CODES.usage;
}
