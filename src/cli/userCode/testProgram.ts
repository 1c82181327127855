/**
 * Implements `test --exec`, which tests a program in any language. There are no source lines to blame, so a failure shows the lines that
 * the program read and wrote, and is saved as a trace for the page.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import type { CodeGradeResult, TestFailureDetail } from '../../grader/testVerdict.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { formatCodeDiagnostic } from '../../i18n/en/diagnostics.ts';
import { ExternalProgramAdapter, type ExternalProgramIoLine } from '../../userCode/execNode.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { createTemporaryFolder, runFileOperation } from '../io/files.ts';
import { LAUNCH_COMMAND, resolveUserPath, shellQuoted } from '../io/invocation.ts';
import { yieldToEventLoop } from '../io/terminal.ts';
import { EXIT_CODES } from '../parser/command.ts';
import { ArgumentError } from '../parser/usageError.ts';
import { didAllTestsPass, buildGradeResultJson, TestReportPrinter } from '../reports/testReportPrinter.ts';
import { checkScenarioSteps } from './checkScenarioSteps.ts';
import { startExternalNodePrograms } from './execPrograms.ts';
import { buildFailureFiles, type FailedTest, formatIoLine, replayFailure } from './failureReport.ts';
import { MESSAGE_INVARIANTS, programAdvice } from './programAdvice.ts';
import { saveFailedTestRuns, testProgressLine, type TestRunnerEnvironment, type TestCommandSettings } from './testRun.ts';

const LINES_SHOWN = 6;
/** Replaying this many events takes several seconds. */
const SLOW_REPLAY_EVENTS = 20_000;

/** The status with which a POSIX shell says that a command isn't executable, or doesn't exist. */
const COMMAND_NOT_RUN = /^exit code 12[67]$/;

export interface ProgramTestResult {
  readonly exitCode: number;
  /** The trace and the report of the first failed test. Empty if there is none. */
  readonly files: readonly string[];
}

/** Tests the program that `command` starts. */
export async function testExternalRaftProgram(
  command: string,
  settings: TestCommandSettings,
  context: TestRunnerEnvironment,
): Promise<ProgramTestResult> {
  const { verbose, json, runsFolder } = settings;
  const { print, printError, patienceMs } = context;
  const reportOptions = { verbose, links: null, isProgram: true, hasColor: context.style.hasColor };
  const printDocument = (document: object): void => print(`${JSON.stringify({ command, ...document }, null, 2)}\n`);
  const programs = startExternalNodePrograms(command, resolveUserPath('.'), patienceMs);
  let runner: ExternalProgramAdapter | undefined;
  try {
    runner = new ExternalProgramAdapter(programs.ask);
    const report = json ? null : new TestReportPrinter({ name: command, text: '' }, reportOptions, print);
    const result = await runTests(command, runner, settings, context, report);
    const failed = result.verdicts.filter((each): each is FailedTest => each.status === 'failed' && each.finding !== null);
    const { opaqueMessages } = runner.traits;
    report?.end(result);
    const mismatches = failed.map(({ finding }) => finding.mismatch);
    if (!json) print(programAdvice(runner, mismatches));
    const runs = replayFailures(runner, runsFolder === undefined ? failed.slice(0, 1) : failed, context);
    const [first] = runs;
    if (!json && first !== undefined) print(formatLastLines(first));
    if (runsFolder !== undefined) printError(saveAllRuns(command, runs, runsFolder));
    const files = first === undefined ? [] : saveFirstFailure(first, runsFolder);
    const [trace = null, reportFile = null] = files;
    const unchecked = opaqueMessages ? MESSAGE_INVARIANTS : [];
    if (json) printDocument({ slips: [], ...buildGradeResultJson(result, reportOptions), unchecked, trace, report: reportFile });
    else if (trace !== null) print(`To see that test’s run on the page: ${LAUNCH_COMMAND} ${files.map(shellQuoted).join(' ')}\n`);
    return { exitCode: didAllTestsPass(result) ? EXIT_CODES.ok : EXIT_CODES.failed, files };
  } catch (error) {
    if (!(error instanceof UserCodeError)) throw error;
    const says = formatCodeDiagnostic(error.slip);
    const lastInput = runner?.lastInput ?? null;
    if (json) printDocument({ passed: false, summary: says, slips: [{ line: null, says }], tests: [], lastInput });
    else print(`${says}\n`);
    if (!json && lastInput !== null)
      print(`Testing was aborted. The last line that ${lastInput.node} read:\n  ${formatIoLine({ is: 'read', text: lastInput.text })}\n`);
    const cannotStart = runner === undefined && error.slip.kind === 'exited' && COMMAND_NOT_RUN.test(error.slip.status);
    return { exitCode: cannotStart ? EXIT_CODES.usage : EXIT_CODES.failed, files: [] };
  } finally {
    programs.end();
  }
}

/** @throws UserCodeError if the program is too broken for further tests */
async function runTests(
  command: string,
  runner: ExternalProgramAdapter,
  { selection, nodes }: TestCommandSettings,
  context: TestRunnerEnvironment,
  report: TestReportPrinter | null,
): Promise<CodeGradeResult> {
  const { traits } = runner;
  if (traits.opaqueMessages && nodes !== undefined)
    throw new ArgumentError('--among-ours doesn’t work with opaque messages, which the built-in Raft can’t read.');
  allowUserCode(runner.createProgram);
  const code = { text: command, ...(nodes && { nodes }) };
  const grading = gradeUserCode(
    { ...selection, code },
    { takesSnapshots: () => runner.takesSnapshots, keepsExiting: () => runner.keepsExiting, lens: null, traits, checkScenarioSteps },
  );
  for (let finished = 0; ;) {
    const next = grading.next();
    if (runner.fatalError !== null) throw new UserCodeError(runner.fatalError);
    if (next.done === true) return next.value;
    context.progress(testProgressLine(finished));
    if (next.value === null) continue;
    finished += 1;
    report?.add(next.value);
    await yieldToEventLoop();
  }
}

interface FailedRun extends FailedTest {
  readonly savedAs: string;
  /** The lines that the node to blame read and wrote. Empty if the failure has no such node. */
  readonly transcript: readonly ExternalProgramIoLine[];
  readonly files: ReturnType<typeof buildFailureFiles>;
}

/** Replays each test once, for its files and its transcript. */
function replayFailures(runner: ExternalProgramAdapter, failed: readonly FailedTest[], terminal: TestRunnerEnvironment): FailedRun[] {
  return failed.map((verdict, i) => {
    const { node, event } = verdict.finding;
    // Regression tests share an id, so those after the first are numbered.
    const earlier = failed.slice(0, i).filter(({ test }) => test === verdict.test).length;
    const savedAs = earlier === 0 ? verdict.test : `${verdict.test}-${earlier + 1}`;
    if (event >= SLOW_REPLAY_EVENTS)
      terminal.printError(`Replaying the ${formatWithCommas(event)} events of ${verdict.test}, to save its run.`);
    const replayed = replayFailure(runner, verdict);
    const transcript = node === null ? [] : (replayed.transcripts.get(node) ?? []);
    return { ...verdict, savedAs, transcript, files: buildFailureFiles(replayed, verdict, savedAs) };
  });
}

/** The mismatches that a program can also cause by keeping a change in its memory, where the tests can't see it. */
const SAVED_STATE_MISMATCHES: ReadonlySet<TestFailureDetail['mismatch']['kind']> = new Set(['term', 'votedFor', 'log']);

function formatLastLines({ finding, transcript }: FailedRun): string {
  const lines = transcript.slice(-LINES_SHOWN).map((line) => `  ${formatIoLine(line)}\n`);
  const note = SAVED_STATE_MISMATCHES.has(finding.mismatch.kind)
    ? 'A node’s term, vote and log count only once they are in a "save".\n'
    : '';
  return lines.length === 0 ? '' : `The last lines that ${finding.node} read (→) and wrote (←):\n${lines.join('')}${note}`;
}

/** Returns the paths of a failed test's trace and report. Without `--runs`, it first saves them in a new temporary folder. */
function saveFirstFailure({ files }: FailedRun, runsFolder: string | undefined): string[] {
  if (runsFolder !== undefined) return files.map(({ name }) => resolveUserPath(join(runsFolder, name)));
  return runFileOperation(createTemporaryFolder('raft-failure-'), 'write', (folder) => {
    for (const { name, text } of files) writeFileSync(join(folder, name), text);
    return files.map(({ name }) => join(folder, name));
  });
}

/** Saves the input, the trace and the report of each failed test, and returns a sentence that says so. */
function saveAllRuns(command: string, runs: readonly FailedRun[], folder: string): string {
  const inputs = runs
    .filter(({ finding }) => finding.node !== null)
    .map(({ savedAs, transcript }) => ({
      name: `${savedAs}.jsonl`,
      text: transcript.map(({ is, text }) => (is === 'read' ? `${text}\n` : '')).join(''),
    }));
  const traces = runs.flatMap(({ files }) => files);
  return saveFailedTestRuns([...inputs, ...traces], folder, (path) =>
    inputs.length === 0
      ? 'The page opens each trace with its report.'
      : `To give one to your program: ${escapeAndTruncate(command, 100)} < ${path}`,
  );
}
