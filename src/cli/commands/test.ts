/** `raft-playground test`: runs the page's tests on a user's Raft. docs/implement/testing-your-raft.md */
import { existsSync, watchFile, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { quoteForMessage } from '../../base/quote.ts';
import { TESTED_NODE } from '../../grader/specTests/specSetup.ts';
import { courseParts } from '../../grader/testList.ts';
import type { RegressionTest } from '../../grader/testVerdict.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { ScenarioError } from '../../scenarios/decode/reader.ts';
import { normalizePastedCode } from '../../userCode/pastedCode.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { SNAPSHOT_RAFT_SOURCE } from '../../userCode/sources/variants.ts';
import { WHOLE_RAFT } from '../../userCode/sources/wholeRaft.ts';
import { displayFileName, emptyFileError, readTextFile, runFileOperation } from '../io/files.ts';
import { subcommandLaunchPrefix, resolveUserPath } from '../io/invocation.ts';
import { checkOutputFolder } from '../io/outputFiles.ts';
import { type CommandContext, defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { OptionValues } from '../parser/options.ts';
import { ArgumentError, errorMessage, UsageError } from '../parser/usageError.ts';
import { commaSeparatedParser, choiceParser } from '../parser/values.ts';
import type { UserSourceFile } from '../reports/testReportPrinter.ts';
import { SERVE_PAGE_OPTIONS, servePage, showFailedRun } from '../site/servePage.ts';
import { WatchedFile } from '../site/siteServer.ts';
import { regressionTestOf } from '../userCode/regressionFile.ts';
import { expectsViolation } from '../userCode/checkScenarioSteps.ts';
import { parseGradingSeed } from '../userCode/codeOptions.ts';
import { testInChildProcess } from '../userCode/testInChildProcess.ts';
import { testExternalRaftProgram } from '../userCode/testProgram.ts';
import type { TestRunnerEnvironment, TestCommandSettings } from '../userCode/testRun.ts';

/** In a clone, `npm test` tests the playground itself, so this command's script has another name. */
const CALL = subcommandLaunchPrefix('test-raft').replace(/test-raft$/, 'test');

const parseStage = choiceParser(courseParts, (name) => name.toLowerCase().replaceAll(/^the|rule$|[^a-z]/g, ''));

const OPTIONS = {
  new: { help: 'Write a complete, working Raft to FILE, for you to change' },
  snapshots: { help: 'With --new: one that takes snapshots' },
  exec: { value: 'COMMAND', help: 'Test a program in any language instead of a file (docs/implement/node-interface.md)' },
  stage: {
    value: 'NAME',
    multiple: true,
    parse: commaSeparatedParser(parseStage),
    help: `Run only this part of the course: ${courseParts.join(', ')}`,
  },
  quick: { help: 'Run only the spec tests, without the MIT lab and random faults' },
  'among-ours': { help: `Run your code on ${TESTED_NODE} only, and the built-in Raft on the other nodes` },
  regression: { value: 'FILE', alias: 'kept', multiple: true, help: 'Also run this scenario with your code' },
  seed: { value: 'N', parse: parseGradingSeed, help: 'Use this seed, such as the one that a grade was made with' },
  verbose: { help: 'Also list the tests that pass' },
  json: { help: 'Print one JSON document' },
  link: { help: 'Print a link to each failed test’s run' },
  runs: {
    value: 'FOLDER',
    help: 'Save each failed test’s run there as a scenario; with --exec, for the page, with the lines that the program read',
  },
  watch: { help: 'Serve the page, which follows the file, and test again whenever you save' },
  port: SERVE_PAGE_OPTIONS.port,
  'no-open': { help: 'Don’t open a browser; with --exec, don’t show a failed run on the page' },
  open: { help: 'Open a browser; with --exec, show a failed run even if the output isn’t a terminal' },
} as const;

type TestOptions = OptionValues<typeof OPTIONS>;

export interface TestCommandContext extends TestRunnerEnvironment, CommandContext {
  /** Serves the page, and returns a function that sends it new source code. Tests replace it. */
  readonly serve?: (name: string) => Promise<(source: string) => void>;
}

export const testUserRaftCommand = defineCommand(
  {
    name: 'test',
    summary: 'Test your own Raft implementation',
    description: 'The tests are those of the page. Your code runs on this machine with your rights, like any script.',
    usage: ['[OPTIONS] FILE', '[OPTIONS] --exec COMMAND', '--new [--snapshots] FILE'],
    operands: { FILE: 'Your Raft in JavaScript or TypeScript; - is standard input' },
    maxOperands: 'any',
    options: OPTIONS,
    examples: [
      ['--new my-raft.js', 'Start from a working Raft'],
      ['my-raft.js --stage vote --watch', 'Test one part whenever you save'],
      ['--exec "go run ./node"', 'Test a program in Go, and open its first failed run on the page'],
    ],
    exitCodes: '0: all tests pass. 1: one fails, or your code has an error. 2: invalid input.',
  },
  async ({ options, operands: [name, other] }, context: TestCommandContext) => {
    if (options.exec !== undefined) {
      checkExecOptions(options.exec, name, options);
      const { exitCode, files } = await testExternalRaftProgram(options.exec, testSettings(options, context), context);
      if (files.length > 0) await showFailedRun(files, options, context);
      return exitCode;
    }
    if (name === undefined) throw new ArgumentError(`Name the file with your Raft. To get one: ${CALL} --new my-raft.js`);
    if (other !== undefined) throw new ArgumentError(`One at a time: ${quoteForMessage(name)} or ${quoteForMessage(other)}?`);
    if (options.new) {
      runFileOperation(name, 'write', (path) => writeFileSync(path, options.snapshots ? SNAPSHOT_RAFT_SOURCE : WHOLE_RAFT, { flag: 'wx' }));
      context.printError(`${displayFileName(name)} now holds a complete Raft. Change it, and then run: ${CALL} ${displayFileName(name)}`);
      if (!options.watch) return EXIT_CODES.ok;
    }
    const settings = testSettings(options, context);
    if (!options.watch) return testInChildProcess(readCode(name), settings, context);
    await watch(name, settings, context.serve ?? ((shown) => serveWatched(shown, options, context)), context);
    return EXIT_CODES.ok;
  },
);

function checkExecOptions(command: string, operand: string | undefined, options: TestOptions): void {
  if (command.trim() === '') throw new ArgumentError('--exec needs the command that starts your program, such as --exec "go run ./node".');
  if (operand !== undefined) throw new ArgumentError(`Put the whole command in quotes: --exec ${quoteForMessage(`${command} ${operand}`)}`);
  const conflict = (['new', 'watch', 'link'] as const).find((option) => options[option]);
  if (conflict !== undefined) throw new ArgumentError(`--${conflict} works only with a file in JavaScript or TypeScript, not with --exec.`);
}

function testSettings(
  { stage, quick, regression, seed, verbose, link, json, runs, 'among-ours': amongOurs }: TestOptions,
  context: CommandContext,
): TestCommandSettings {
  if (runs !== undefined) checkOutputFolder(runs);
  const selection = {
    quick,
    ...(seed !== undefined && { seed }),
    kept: regression.map(readRegressionTest),
    ...(stage.length > 0 && { stages: stage.flat() }),
  };
  for (const { name, find, cannotPass } of selection.kept) {
    if (expectsViolation(find.scenario))
      context.printError(`note: ${displayFileName(name)} expects a violation, so its assertions aren’t checked.`);
    if (cannotPass)
      context.printError(`note: ${displayFileName(name)} has no assertion for its failure, so it is skipped unless it fails.`);
  }
  return {
    selection,
    nodes: amongOurs ? [TESTED_NODE] : undefined,
    verbose,
    links: link,
    json,
    runsFolder: runs,
    regressionFiles: regression,
  };
}

/** Larger files aren't read. The limit is far above what a node accepts, so that `checkUserCode` reports ordinary oversized sources. */
const MAX_FILE_BYTES = 16_000_000;

function readSource(name: string): string {
  const text = normalizePastedCode(readTextFile(name, MAX_FILE_BYTES));
  if (text.includes('\0')) throw new UsageError(`${displayFileName(name)} isn’t a text file.`);
  if (text.trim() === '') throw emptyFileError(name);
  return text;
}

function readCode(name: string): UserSourceFile {
  try {
    return { name, text: readSource(name) };
  } catch (error) {
    if (name === '-' || existsSync(resolveUserPath(name))) throw error;
    throw new UsageError(`${errorMessage(error)}\nTo get one: ${CALL} --new ${displayFileName(name)}`);
  }
}

function readRegressionTest(name: string): RegressionTest {
  const text = readSource(name);
  try {
    decodeScenario(text);
    return regressionTestOf(basename(name), JSON.parse(text) as ScenarioDocument);
  } catch (error) {
    if (!(error instanceof ScenarioError || error instanceof SyntaxError)) throw error;
    throw new UsageError(`${displayFileName(name)} isn’t a scenario: ${errorMessage(error)}`);
  }
}

async function serveWatched(name: string, options: TestOptions, context: CommandContext): Promise<(source: string) => void> {
  const file = new WatchedFile(name);
  // HOST is ignored, since the file is for this machine alone.
  await servePage({ host: '127.0.0.1', options, files: file, suffix: '?handed=watched' }, context, context.printError);
  return (source) => file.publish(source);
}

/** The file is polled, which also works with editors that save by replacing it. */
const POLL_MS = 150;

async function watch(
  name: string,
  settings: TestCommandSettings,
  serve: NonNullable<TestCommandContext['serve']>,
  context: TestCommandContext,
): Promise<void> {
  if (name === '-') throw new UsageError('--watch needs a file. Standard input can be read only once.');
  const file = readCode(name);
  /** The text that was tested last. Null after an error, so that a result follows the error once the file is back. */
  let lastText: string | null = file.text;
  const show = await serve(basename(name));
  const report = (error: unknown): void => {
    if (!(error instanceof UsageError)) throw error;
    context.printError(error.message);
  };
  let running = new AbortController();
  const test = (tested: UserSourceFile): void => {
    running.abort();
    running = new AbortController();
    show(tested.text);
    void testInChildProcess(tested, settings, context, running.signal).catch(report);
  };
  test(file);
  watchFile(resolveUserPath(name), { interval: POLL_MS }, () => {
    try {
      const saved = { name, text: readSource(name) };
      if (saved.text === lastText) return;
      lastText = saved.text;
      context.printError(`\n── ${displayFileName(name)} has changed ──\n`);
      test(saved);
    } catch (error) {
      lastText = null;
      report(error);
    }
  });
}
