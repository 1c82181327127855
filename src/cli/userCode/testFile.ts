/** The tests of one file, in the child process of `raft-playground test` (codeProcess.ts). What they print goes to the parent. */
import { escapeAndTruncate } from '../../base/quote.ts';
import { allowUserCode } from '../../hosts/nodeProgram.ts';
import { gradeUserCode } from '../../grader/gradeCode.ts';
import type { GradeRequest } from '../../grader/testVerdict.ts';
import { UserCodeError } from '../../userCode/runtimeChecks.ts';
import { checkUserCode, createUserCodeProgram } from '../../userCode/userCodeProgram.ts';
import type { Diagnostic } from '../../trace/userCodeReport.ts';
import { formatDiagnostic } from '../../i18n/en/diagnostics.ts';
import { yieldToEventLoop } from '../io/terminal.ts';
import {
  isPassed,
  type SourceFile,
  judgementDocument,
  placeIn,
  type ReportOptions,
  scenarioOfFinding,
  TestReport,
} from '../reports/testReport.ts';

export interface FileTestRequest {
  readonly file: SourceFile;
  readonly request: GradeRequest;
  readonly reportOptions: ReportOptions;
  readonly isJson: boolean;
  readonly wantsRuns: boolean;
}

/** Why the tests can't go on, or a warning. */
export interface CodeProblem {
  readonly line: number | null;
  readonly says: string;
}

/** Each is a sign of life. The last two end the tests. */
export type FileTestMessage =
  | { readonly is: 'alive'; readonly finished: number }
  | { readonly is: 'print'; readonly text: string }
  | { readonly is: 'gaveUp'; readonly problem: CodeProblem }
  /** `runs`: those of the failed tests, as scenario files. */
  | { readonly is: 'done'; readonly passed: boolean; readonly runs: readonly { readonly name: string; readonly text: string }[] };

export function problemText(file: SourceFile, { line, says }: CodeProblem): string {
  return `${line === null ? '' : `${placeIn(file, line)}\n`}${escapeAndTruncate(says, 1000)}\n`;
}

const problemOf = (slip: Diagnostic): CodeProblem => ({ line: slip.line, says: formatDiagnostic(slip) });

/** After this long the event loop turns, so that messages leave. */
const SLICE_MS = 50;

export async function testFile(
  { file, request, reportOptions, isJson, wantsRuns }: FileTestRequest,
  send: (message: FileTestMessage) => void,
): Promise<void> {
  const print = (text: string): void => send({ is: 'print', text });
  let finished = 0;
  const heartbeat = (): Promise<void> => {
    send({ is: 'alive', finished });
    return yieldToEventLoop();
  };
  await heartbeat();
  const check = checkUserCode(file.text);
  const slips = check.slips.map(problemOf);
  if (!check.runs && slips[0] !== undefined) return send({ is: 'gaveUp', problem: slips[0] });
  if (!isJson) for (const slip of slips) print(`${problemText(file, slip)}\n`);
  const memory = watchMemory();
  const report = new TestReport(file, reportOptions, print);
  const pieces = gradeUserCode(request);
  for (let pausedAt = -Infinity; ;) {
    if (performance.now() - pausedAt > SLICE_MS) {
      await heartbeat();
      pausedAt = performance.now();
    }
    const { done, value } = pieces.next();
    if (memory.slip !== null) return send({ is: 'gaveUp', problem: problemOf(memory.slip) });
    if (done !== true) {
      if (value !== null) finished += 1;
      if (value !== null && !isJson) report.add(value);
      continue;
    }
    if (isJson) print(`${JSON.stringify({ file: file.name, slips, ...judgementDocument(value, reportOptions) }, null, 2)}\n`);
    else report.end(value);
    const runs = (wantsRuns ? value.verdicts : []).flatMap((verdict, i) => {
      const { test, status, finding } = verdict;
      return status === 'failed' && finding !== null
        ? [{ name: `${test === 'kept' ? `kept-${i}` : test}.json`, text: scenarioOfFinding(verdict, finding) }]
        : [];
    });
    return send({ is: 'done', passed: isPassed(value), runs });
  }
}

/** Lets this thread run code, and notes when that first uses too much memory: to fill it again in each further test would take minutes. */
function watchMemory(): { readonly slip: Diagnostic | null } {
  const seen = { slip: null as Diagnostic | null };
  allowUserCode((code, rules) => {
    const program = createUserCodeProgram(code, rules);
    return {
      create: (start) => program.create(start),
      step(node, input) {
        try {
          return program.step(node, input);
        } catch (error) {
          if (error instanceof UserCodeError && error.slip.kind === 'outOfMemory') seen.slip ??= error.slip;
          throw error;
        }
      },
    };
  });
  return seen;
}
