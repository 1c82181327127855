/** `raft-playground lab`: runs the MIT 6.5840 lab's tests on a student's Go code, and checks Raft's invariants. docs/implement/mit-lab.md */
import { availableParallelism } from 'node:os';
import { runFileOperation } from '../io/files.ts';
import { checkOutputFolder } from '../io/outputFiles.ts';
import { formatPassFailLine } from '../io/style.ts';
import { joinLines, type Terminal } from '../io/terminal.ts';
import { LabBuilder } from '../lab/build.ts';
import { type Checkout, findCheckout } from '../lab/checkout.ts';
import { chooseFields, FIELD_NAMES } from '../lab/fields.ts';
import { withPredicates } from '../lab/predicates.ts';
import { runTests, selectTests } from '../lab/runTests.ts';
import { StoppedError, Workspace } from '../lab/workspace.ts';
import { defineCommand, EXIT_CODES } from '../parser/command.ts';
import type { ParsedArguments } from '../parser/options.ts';
import { integerParser } from '../parser/values.ts';
import { LabProgressLine } from '../reports/labProgress.ts';
import { buildLabJson, formatLabFields, formatLabResult, labOutcome, type LabResult, LabTally } from '../reports/labReport.ts';
import { readStudentSources, saveFailure } from '../reports/savedLabRun.ts';
import { SERVE_PAGE_OPTIONS, showFailedRun } from '../site/servePage.ts';

/** The lab's tests fail by themselves after 120 s, unless they hang. */
const DEFAULT_TIMEOUT_SECONDS = 150;
/** On the clock, a test mostly sleeps. */
const REAL_TIME_JOBS_PER_CORE = 3;
const LOG_PROGRESS_EVERY_MS = 10_000;

const OPTIONS = {
  runs: { value: 'N', parse: integerParser(1), help: 'Run each test this often, or until the first failure. Default: 1' },
  jobs: { value: 'N', parse: integerParser(1, 256), help: 'Run this many tests at once. Default: one per core, or three on the clock' },
  field: {
    value: 'NAME=FIELD',
    multiple: true,
    help: `Correct a guess, as in term=state.epoch or snapshot=none. Names: ${FIELD_NAMES.join(', ')}`,
  },
  'real-time': { help: 'Use the clock, even if Go has virtual time' },
  timeout: {
    value: 'SECONDS',
    parse: integerParser(1, 86_400),
    help: `Call a test hung after this many seconds, virtual or real. Default: ${DEFAULT_TIMEOUT_SECONDS}`,
  },
  dir: { value: 'FOLDER', help: 'The lab’s folder. Default: the current one' },
  out: { value: 'FOLDER', help: 'Save a failed run here. Default: a new temporary folder' },
  json: { help: 'Print the result as JSON' },
  port: SERVE_PAGE_OPTIONS.port,
  'no-open': { help: 'Don’t show a failed run on the page' },
  open: { help: 'Show a failed run on the page, even if the output isn’t a terminal' },
} as const;

type Arguments = ParsedArguments<typeof OPTIONS>;

export const labCommand = defineCommand(
  {
    name: 'lab',
    summary: 'Debug your Go solution of the MIT 6.5840 (6.824) Raft lab',
    description:
      'It runs the lab’s tests, checks Raft’s properties in each run, and names the line behind the first failure. Your files aren’t changed.',
    usage: ['[OPTIONS] [TEST…]'],
    operands: { TEST: 'A test’s name or a part of it, such as Figure8Unreliable or 3B. Default: all tests' },
    maxOperands: 'any',
    options: OPTIONS,
    examples: [
      ['Figure8Unreliable --runs 200', 'In src/raft or src/raft1: repeat a test until it fails'],
      ['3B --field commit=committed', 'Run the tests of part 3B, and name the commit index'],
    ],
    exitCodes: '0: the tests passed. 1: a run failed. 2: the tests couldn’t be run. 3: all were skipped, or some state couldn’t be read.',
  },
  async (parsed, context) => {
    const { options } = parsed;
    const checkout = runFileOperation(options.dir ?? '.', 'read', findCheckout);
    if (options.out !== undefined) checkOutputFolder(options.out);
    const progress = new LabProgressLine(context.now);
    const result = await withWorkspace(context, (workspace) => {
      const timer = setInterval(() => context.progress(progress.describe(), LOG_PROGRESS_EVERY_MS), 500);
      return runLab(checkout, workspace, parsed, context, progress).finally(() => clearInterval(timer));
    });
    if (result === undefined) {
      if (progress.total !== undefined) context.printError(`Interrupted. ${progress.describePassed()}.`);
      return EXIT_CODES.interrupted;
    }
    context.print(options.json ? `${JSON.stringify(buildLabJson(result), null, 2)}\n` : joinLines(formatLabResult(result, context.style)));
    const { failure } = result;
    if (failure !== undefined) await showFailedRun([failure.traceFile, failure.reportFile], options, context);
    return { passed: EXIT_CODES.ok, failed: EXIT_CODES.failed, undecided: EXIT_CODES.undecided }[labOutcome(result)];
  },
);

/** Cleans up after `use`, also if a signal ends it. Returns undefined in that case. */
async function withWorkspace<T>(terminal: Terminal, use: (workspace: Workspace) => Promise<T>): Promise<T | undefined> {
  const workspace = new Workspace();
  const stop = (): void => workspace.stop();
  const stopListening = terminal.onInterrupt(stop);
  // Under npm, one Ctrl+C arrives twice, and the second mustn't cut the cleanup short.
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'];
  for (const signal of signals) process.on(signal, stop);
  try {
    return await use(workspace);
  } catch (error) {
    if (error instanceof StoppedError) return undefined;
    throw error;
  } finally {
    await workspace.dispose();
    stopListening();
    for (const signal of signals) process.off(signal, stop);
  }
}

async function runLab(
  checkout: Checkout,
  workspace: Workspace,
  { options, operands }: Arguments,
  terminal: Terminal,
  progress: LabProgressLine,
): Promise<LabResult> {
  const say = (...lines: readonly string[]): void => (options.json ? undefined : terminal.print(joinLines(lines)));
  const builder = new LabBuilder(checkout, workspace);
  say(`Building the lab in ${checkout.folder}`);
  const lab = await builder.inspect();
  const tests = selectTests(lab.tests, operands);
  const fields = chooseFields(lab.fields, options.field);
  let isVirtualTime = lab.hasVirtualTime && !options['real-time'];
  say(...formatLabFields(fields, terminal.style));
  if (isVirtualTime) say(`Go ${lab.goVersion}: the tests run on virtual time.`);
  else if (lab.hasVirtualTime) say(`Go ${lab.goVersion}: the tests run on the clock.`);
  else say(`Go ${lab.goVersion} has no virtual time, so the tests run on the clock. With Go 1.25 or later they are many times faster.`);
  const { runs = 1, jobs = availableParallelism() * (isVirtualTime ? 1 : REAL_TIME_JOBS_PER_CORE) } = options;
  const tally = new LabTally();
  // The student may edit the code while the tests run, and the report must show the version that was built.
  let sources: ReturnType<typeof readStudentSources> = [];
  const build = (): Promise<string> => {
    sources = readStudentSources(checkout);
    return builder.build(fields, isVirtualTime);
  };
  const program = await build();
  progress.total = tests.length * runs;
  const failed = await runTests({
    checkout,
    workspace,
    tests,
    runs,
    jobs,
    program,
    timeoutSeconds: options.timeout ?? DEFAULT_TIMEOUT_SECONDS,
    onFrozen() {
      terminal.printError('Virtual time doesn’t work with this code, so the tests now run on the clock. --real-time skips the attempt.');
      isVirtualTime = false;
      return build();
    },
    onStart: (test, number) => progress.start(test, number),
    onRun(run) {
      progress.finish(run.test, run.number, run.testSkipped);
      tally.add(run);
      if (run.testSkipped && tally.skipped.get(run.test) === 1) say(terminal.style.yellow(`– ${run.test} was skipped`));
      if (tally.passed.get(run.test) === runs)
        say(formatPassFailLine('passed', runs === 1 ? run.test : `${run.test}, ${runs} runs`, terminal.style));
    },
  });
  const finding = failed?.finding && withPredicates(failed.finding, lab.predicates, fields);
  return {
    goVersion: lab.goVersion,
    isVirtualTime,
    fields,
    tally,
    failure: failed && saveFailure({ ...failed, finding }, { fields, tally, sources }, options.out),
    vetErrors: failed === undefined ? await builder.vetErrors() : undefined,
  };
}
