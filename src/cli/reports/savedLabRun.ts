/** Saves a failed run of `lab`: its trace, what the test printed, and the report with which the page opens it. */
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatLabReportFile, type LabReport } from '../../session/importedLogs/lab/labReport.ts';
import { createTemporaryFolder, runFileOperation } from '../io/files.ts';
import { resolveUserPath } from '../io/invocation.ts';
import { createAnsiTextStyles } from '../io/style.ts';
import type { Checkout } from '../lab/checkout.ts';
import type { Finding } from '../lab/history.ts';
import type { FinishedRun } from '../lab/runTests.ts';
import { FIRST_MOMENT_LINE, reportFileName } from '../lab/traceLines.ts';
import { describeDoubts, formatExplanation, type LabResult, type SavedFailure } from './labReport.ts';

type Circumstances = Pick<LabResult, 'fields' | 'tally'> & Pick<LabReport, 'sources'>;

/** Reads the Go files of the Raft package, except for the lab's own. */
export function readStudentSources({ folder, testerFiles }: Checkout): LabReport['sources'] {
  return readdirSync(folder, { withFileTypes: true })
    .filter((entry) => entry.isFile() && /(?<!_test)\.go$/.test(entry.name) && !testerFiles.includes(entry.name))
    .map(({ name }) => ({ name, text: readFileSync(join(folder, name), 'utf8') }));
}

/** Saves the run in the folder `out`, or else in a new temporary one. Returns undefined for a run that passed. */
export function saveFailure(run: FinishedRun, circumstances: Circumstances, out: string | undefined): SavedFailure | undefined {
  const { test, finding } = run;
  if (finding === undefined) return undefined;
  const folder = out === undefined ? createTemporaryFolder('raft-failure-') : resolveUserPath(out);
  const files = {
    traceFile: join(folder, `${test}.log`),
    reportFile: join(folder, reportFileName(test)),
    outputFile: join(folder, `${test}.output.txt`),
  };
  const report = buildReport(run, finding, circumstances);
  runFileOperation(out ?? folder, 'write', () => {
    mkdirSync(folder, { recursive: true });
    writeFileSync(files.traceFile, run.trace);
    writeFileSync(
      files.reportFile,
      formatLabReportFile({ ...report, text: formatExplanation(report, createAnsiTextStyles(false), finding.failedCheck).join('\n') }),
    );
    copyFileSync(run.outputFile, files.outputFile);
  });
  return { finding, report, ...files };
}

function buildReport(run: FinishedRun, finding: Finding, circumstances: Circumstances): SavedFailure['report'] {
  const { title, expected, matters, cause, moment, entry = null } = finding;
  // The trace ends with the test's result and a line break.
  const lastMomentLine = run.trace.split('\n').length - 2;
  return {
    test: { name: run.test, run: run.number, passed: run.testPassed, message: run.testMessage ?? null, endMs: run.endMs },
    traceBytes: Buffer.byteLength(run.trace),
    invariant: run.finding?.invariant ?? null,
    title,
    expected,
    happened: finding.happened.map(({ text, moment: at, source }) => ({
      text,
      traceLine: at === undefined ? null : at + FIRST_MOMENT_LINE,
      source,
    })),
    matters,
    cause,
    traceLine: moment === undefined ? lastMomentLine : moment + FIRST_MOMENT_LINE,
    entry,
    fields: Object.entries(circumstances.fields).map(([name, path]) => ({ name, path })),
    doubts: describeDoubts(circumstances),
    sources: circumstances.sources,
  };
}
