/** Builds the files with which the page opens a failed `--exec` run: its trace, and a report in the format of the command `lab`. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { TestFailureDetail, TestVerdict } from '../../grader/testVerdict.ts';
import { graderWords } from '../../i18n/en/graderWords.ts';
import { plainText } from '../../i18n/text.ts';
import type { NodeId } from '../../raft/types.ts';
import { formatLabReportFile } from '../../session/importedLogs/lab/labReport.ts';
import type { Violation } from '../../trace/verdict.ts';
import type { ExternalProgramAdapter, ExternalProgramIoLine } from '../../userCode/execNode.ts';
import { createAnsiTextStyles } from '../io/style.ts';
import { FIRST_MOMENT_LINE, formatTrace, type LabTraceLine, reportFileName } from '../lab/traceLines.ts';
import { formatExplanation } from '../reports/labReport.ts';
import { replayAsTraceLines } from './failureTrace.ts';

const MAX_TRANSCRIPT_LINES = 200;
const MAX_LINE_LENGTH = 400;

export type FailedTest = TestVerdict & { readonly finding: TestFailureDetail };

export function formatIoLine({ is, text }: ExternalProgramIoLine): string {
  return `${is === 'read' ? '→' : '←'} ${escapeAndTruncate(text, MAX_LINE_LENGTH)}`;
}

function violationOf({ mismatch }: TestFailureDetail): Violation | null {
  if (mismatch.kind === 'property') return mismatch.violation;
  return mismatch.kind === 'hunted' && mismatch.found.kind === 'violated' ? mismatch.found.violation : null;
}

/** A failed test's run, as the lines of a trace and as each node's input and output. */
export interface ReplayedFailure {
  readonly lines: readonly LabTraceLine[];
  readonly transcripts: ReadonlyMap<NodeId, readonly ExternalProgramIoLine[]>;
}

/** Takes as long as the test did. The thread must have passed the runner's `createProgram` to `allowUserCode`. */
export function replayFailure(runner: ExternalProgramAdapter, { finding }: FailedTest): ReplayedFailure {
  const { result: lines, transcripts } = runner.withTranscripts(() => replayAsTraceLines(finding));
  return { lines, transcripts };
}

/**
 * Returns the trace and the report. In place of source code, the report has the last lines that the node read and wrote.
 * @param test the name under which the test is saved
 */
export function buildFailureFiles(
  { lines, transcripts }: ReplayedFailure,
  failed: FailedTest,
  test: string,
): { name: string; text: string }[] {
  const { finding } = failed;
  const trace = formatTrace(test, lines, false);
  const traceLine = FIRST_MOMENT_LINE + Math.max(0, lines.length - 1);
  const node = finding.node ?? lines.at(-1)?.n ?? 'S1';
  const transcript = (transcripts.get(node) ?? []).slice(-MAX_TRANSCRIPT_LINES).map(formatIoLine);
  const file = `${node} input and output`;
  const source = transcript.length === 0 ? [] : [{ file, line: transcript.length, function: null }];
  const { should = [], did = [], why = [] } = graderWords.finding(failed) ?? {};
  const violation = violationOf(finding);
  const index = violation?.index ?? null;
  const report = {
    test: { name: test, run: 1, passed: false, message: null, endMs: lines.at(-1)?.t ?? 0 },
    traceBytes: Buffer.byteLength(trace),
    invariant: violation?.property ?? null,
    title: `“${graderWords.titleOf(failed)}”`,
    expected: plainText(should),
    happened: [{ text: plainText(did), traceLine, source }],
    matters: plainText(why),
    cause: [],
    traceLine,
    entry: index === null ? null : { index, node },
    fields: [],
    doubts: [],
    sources: [{ name: file, text: transcript.join('\n') }],
  };
  const text = formatExplanation(report, createAnsiTextStyles(false)).join('\n');
  return [
    { name: `${test}.log`, text: trace },
    { name: reportFileName(test), text: formatLabReportFile({ ...report, text }) },
  ];
}
