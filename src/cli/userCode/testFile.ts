/**
 * Runs the tests of one source file inside the child process of `raft-playground test` (codeProcess.ts), and sends the output to the
 * parent.
 */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { gradeUserCode, javaScriptInspector } from '../../grader/gradeCode.ts';
import type { GradeRequest } from '../../grader/testVerdict.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import type { Diagnostic } from '../../trace/userCodeReport.ts';
import { formatCodeDiagnostic } from '../../i18n/en/diagnostics.ts';
import { yieldToEventLoop } from '../io/terminal.ts';
import {
  didAllTestsPass,
  type UserSourceFile,
  buildGradeResultJson,
  formatSourceLocation,
  type TestReportOptions,
  formatFailureAsScenario,
  TestReportPrinter,
} from '../reports/testReportPrinter.ts';
import { checkScenarioSteps } from './checkScenarioSteps.ts';

export interface SourceFileTestRequest {
  readonly file: UserSourceFile;
  readonly request: GradeRequest;
  readonly reportOptions: TestReportOptions;
  readonly isJson: boolean;
  readonly wantsRuns: boolean;
}

/** An error that stops the tests, or a warning. `says` is its message, and is also the field's name in the JSON output. */
export interface CodeProblem {
  readonly line: number | null;
  readonly says: string;
}

/** A message from the child to the parent. Each one resets the parent's timeout, and `gaveUp` and `done` end the tests. */
export type TestChildProcessMessage =
  | { readonly is: 'alive'; readonly finished: number }
  | { readonly is: 'print'; readonly text: string }
  | { readonly is: 'gaveUp'; readonly problem: CodeProblem }
  /** `runs` has the runs of the failed tests, as scenario files. */
  | { readonly is: 'done'; readonly passed: boolean; readonly runs: readonly { readonly name: string; readonly text: string }[] };

export function formatCodeProblem(file: UserSourceFile, { line, says }: CodeProblem): string {
  return `${line === null ? '' : `${formatSourceLocation(file, line)}\n`}${escapeAndTruncate(says, 1000)}\n`;
}

const problemOf = (diagnostic: Diagnostic): CodeProblem => ({ line: diagnostic.line, says: formatCodeDiagnostic(diagnostic) });

/** The tests yield to the event loop this often, so that queued messages are sent. */
const SLICE_MS = 50;

export async function testUserSourceFile(
  { file, request, reportOptions, isJson, wantsRuns }: SourceFileTestRequest,
  send: (message: TestChildProcessMessage) => void,
): Promise<void> {
  const print = (text: string): void => send({ is: 'print', text });
  let finished = 0;
  const heartbeat = (): Promise<void> => {
    send({ is: 'alive', finished });
    return yieldToEventLoop();
  };
  await heartbeat();
  const check = checkUserCode(file.text);
  const problems = check.slips.map(problemOf);
  if (!check.runs && problems[0] !== undefined) return send({ is: 'gaveUp', problem: problems[0] });
  if (!isJson) for (const diagnostic of problems) print(`${formatCodeProblem(file, diagnostic)}\n`);
  const memory = watchMemory();
  const report = new TestReportPrinter(file, reportOptions, print);
  const grading = gradeUserCode(request, { ...javaScriptInspector, checkScenarioSteps });
  for (let pausedAt = -Infinity; ;) {
    if (performance.now() - pausedAt > SLICE_MS) {
      await heartbeat();
      pausedAt = performance.now();
    }
    const { done, value } = grading.next();
    if (memory.error !== null) return send({ is: 'gaveUp', problem: problemOf(memory.error) });
    if (done !== true) {
      if (value !== null) finished += 1;
      if (value !== null && !isJson) report.add(value);
      continue;
    }
    if (isJson) print(`${JSON.stringify({ file: file.name, slips: problems, ...buildGradeResultJson(value, reportOptions) }, null, 2)}\n`);
    else report.end(value);
    const runs = (wantsRuns ? value.verdicts : []).flatMap((verdict, i) => {
      const { test, status, finding } = verdict;
      return status === 'failed' && finding !== null
        ? [{ name: `${test === 'kept' ? `kept-${i}` : test}.json`, text: formatFailureAsScenario(verdict, finding) }]
        : [];
    });
    return send({ is: 'done', passed: didAllTestsPass(value), runs });
  }
}

/**
 * Enables user code on this thread, and records its first out-of-memory error. The caller then stops, because exhausting the memory
 * again in every remaining test would take minutes.
 */
function watchMemory(): { readonly error: Diagnostic | null } {
  const seen = { error: null as Diagnostic | null };
  allowUserCode((code, rules) => {
    const program = createUserCodeProgram(code, rules);
    return {
      create: (start) => program.create(start),
      step(node, input) {
        try {
          return program.step(node, input);
        } catch (error) {
          if (error instanceof UserCodeError && error.slip.kind === 'outOfMemory') seen.error ??= error.slip;
          throw error;
        }
      },
    };
  });
  return seen;
}
