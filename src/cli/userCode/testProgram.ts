/**
 * Implements `test --exec`, which tests a program in any language. There are no source lines to blame, so a failure shows the lines that
 * the program read and wrote.
 */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { formatCodeDiagnostic } from '../../i18n/en/diagnostics.ts';
import { ExternalProgramAdapter } from '../../userCode/execNode.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { resolveUserPath } from '../io/invocation.ts';
import { yieldToEventLoop } from '../io/terminal.ts';
import { EXIT_CODES } from '../parser/command.ts';
import { didAllTestsPass, buildGradeResultJson, TestReportPrinter } from '../reports/testReportPrinter.ts';
import { startExternalNodePrograms } from './execPrograms.ts';
import { saveFailedTestRuns, testProgressLine, type TestRunnerEnvironment, type TestCommandSettings } from './testRun.ts';

const LINES_SHOWN = 6;

/** Tests the program that `command` starts, and returns the exit code. */
export async function testExternalRaftProgram(
  command: string,
  settings: TestCommandSettings,
  context: TestRunnerEnvironment,
): Promise<number> {
  const { selection, nodes, verbose, json, runsFolder } = settings;
  const { print, printError, patienceMs } = context;
  const reportOptions = { verbose, links: null, hasColor: context.style.hasColor };
  const printDocument = (document: object): void => print(`${JSON.stringify({ command, ...document }, null, 2)}\n`);
  const programs = startExternalNodePrograms(command, resolveUserPath('.'), patienceMs);
  try {
    const runner = new ExternalProgramAdapter(programs.ask);
    allowUserCode(runner.createProgram);
    const report = new TestReportPrinter({ name: command, text: '' }, reportOptions, print);
    const code = { text: command, ...(nodes && { nodes }) };
    const grading = gradeUserCode({ ...selection, code }, { takesSnapshots: () => runner.takesSnapshots, lens: null });
    let next = grading.next();
    for (let finished = 0; ; next = grading.next()) {
      if (runner.fatalError !== null) throw new UserCodeError(runner.fatalError);
      if (next.done === true) break;
      context.progress(testProgressLine(finished));
      if (next.value === null) continue;
      finished += 1;
      if (!json) report.add(next.value);
      await yieldToEventLoop();
    }
    const result = next.value;
    const failed = result.verdicts.flatMap(({ test, status, finding }) =>
      status === 'failed' && finding?.node ? [{ test, ...finding, node: finding.node }] : [],
    );
    const linesOf = ({ run, event, node }: (typeof failed)[number]) => runner.transcriptOf(run, event, node);
    if (json) printDocument({ slips: [], ...buildGradeResultJson(result, reportOptions) });
    else {
      report.end(result);
      for (const first of failed.slice(0, 1)) {
        const lines = linesOf(first).map(({ is, text }) => `  ${is === 'read' ? '→' : '←'} ${escapeAndTruncate(text, 400)}\n`);
        if (lines.length > 0) print(`The last lines that ${first.node} read (→) and wrote (←):\n${lines.slice(-LINES_SHOWN).join('')}`);
      }
    }
    if (runsFolder !== undefined) {
      const read = (one: (typeof failed)[number]): string =>
        linesOf(one)
          .map(({ is, text }) => (is === 'read' ? `${text}\n` : ''))
          .join('');
      const files = failed.map((one) => ({ name: `${one.test}.jsonl`, text: read(one) }));
      printError(
        saveFailedTestRuns(files, runsFolder, (path) => `To give one to your program: ${escapeAndTruncate(command, 100)} < ${path}`),
      );
    }
    return didAllTestsPass(result) ? EXIT_CODES.ok : EXIT_CODES.failed;
  } catch (error) {
    if (!(error instanceof UserCodeError)) throw error;
    const says = formatCodeDiagnostic(error.slip);
    if (json) printDocument({ passed: false, summary: says, slips: [{ line: null, says }], tests: [] });
    else print(`${says}\n`);
    return EXIT_CODES.failed;
  } finally {
    programs.end();
  }
}
