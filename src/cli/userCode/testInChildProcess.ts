/** The parent's side of `test FILE`. It starts the child process, prints its output, and kills it if it hangs. */
import { GRADING_TIMEOUT_MS } from '../../session/homework/codeGrading.ts';
import { LAUNCH_COMMAND } from '../io/invocation.ts';
import { EXIT_CODES } from '../parser/command.ts';
import type { UserSourceFile } from '../reports/testReportPrinter.ts';
import { HEAP_LIMIT_MB, OUT_OF_MEMORY, startUserCodeProcess } from './codeProcesses.ts';
import { type TestChildProcessMessage, type SourceFileTestRequest, formatCodeProblem } from './testFile.ts';
import { saveFailedTestRuns, testProgressLine, type TestRunnerEnvironment, type TestCommandSettings } from './testRun.ts';

/** Runs the grader's tests on a user's Raft source file in a child process, and returns the exit code. `signal` cancels the tests. */
export async function testInChildProcess(
  file: UserSourceFile,
  { selection, nodes, verbose, links, json: isJson, runsFolder, regressionFiles }: TestCommandSettings,
  {
    print,
    printError,
    progress,
    clearProgress,
    style,
    patienceMs = GRADING_TIMEOUT_MS,
    start = startUserCodeProcess,
  }: TestRunnerEnvironment,
  signal?: AbortSignal,
): Promise<number> {
  const code = { text: file.text, ...(nodes && { nodes }) };
  const reportOptions = { verbose, links, hasColor: style.hasColor };
  const order: SourceFileTestRequest = {
    file,
    request: { ...selection, code },
    reportOptions,
    isJson,
    wantsRuns: runsFolder !== undefined,
  };
  const last = await new Promise<TestChildProcessMessage | null>((resolve) => {
    let timeout: ReturnType<typeof setTimeout> | undefined;
    const end = (message: TestChildProcessMessage | null): void => {
      clearTimeout(timeout);
      clearProgress();
      child.terminate();
      resolve(message);
    };
    const giveUp = (says: string): void => end({ is: 'gaveUp', problem: { line: null, says } });
    const child = start('test', {
      onMessage(received) {
        const message = received as TestChildProcessMessage;
        if (message.is === 'done' || message.is === 'gaveUp') return end(message);
        clearTimeout(timeout);
        timeout = setTimeout(() => giveUp(stuckMessage(patienceMs)), patienceMs);
        return message.is === 'print' ? print(message.text) : progress(testProgressLine(message.finished));
      },
      onDeath(death) {
        const error = death.is === 'failed' ? death.error : '';
        giveUp(error === OUT_OF_MEMORY ? OUT_OF_MEMORY_MESSAGE : `The tests couldn’t be finished. ${error}`);
      },
    });
    signal?.addEventListener('abort', () => end(null));
    child.send(order);
  });
  if (last?.is === 'gaveUp') {
    const { problem } = last;
    const document = { file: file.name, passed: false, summary: problem.says, slips: [problem], tests: [] };
    print(isJson ? `${JSON.stringify(document, null, 2)}\n` : formatCodeProblem(file, problem));
    return EXIT_CODES.failed;
  }
  if (last?.is !== 'done') return EXIT_CODES.interrupted;
  if (runsFolder !== undefined)
    printError(saveFailedTestRuns(last.runs, runsFolder, (path) => `To watch one: ${LAUNCH_COMMAND} ${path}`, regressionFiles));
  return last.passed ? EXIT_CODES.ok : EXIT_CODES.failed;
}

const OUT_OF_MEMORY_MESSAGE = `The code used too much memory, more than ${HEAP_LIMIT_MB} MB, and was stopped. Look for a list that keeps growing.`;

const stuckMessage = (ms: number): string =>
  `The code hung for ${Math.ceil(ms / 1000)} s, and was stopped without a verdict. Look for a step that takes very long, such as a regular expression or a huge list.`;
