/** Judges one run of a test: confirms the reading, checks the trace with the importers' checks, and explains the first problem. */
import { runToCompletion } from '../../base/resumable.ts';
import { logImporterWords } from '../../i18n/en/importerWords.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import type { LogViolation } from '../../importers/checks/checkVerdict.ts';
import { importLogs } from '../../importers/read.ts';
import { decodeBytes } from '../../session/importedLogs/decodeBytes.ts';
import { grantsFor } from './causes.ts';
import { explainFailure } from './explainFailure.ts';
import { explainViolation, isLabViolation } from './explainViolation.ts';
import { type Finding, History } from './history.ts';
import { withLabgobMessages } from './labgob.ts';
import { readRpcs } from './messages.ts';
import { confirmReading, type Reading } from './reading.ts';
import type { Recording } from './recording.ts';
import { dropStaleTails } from './staleTail.ts';
import type { TestOutput } from './testOutput.ts';
import { FIRST_MOMENT_LINE, formatTrace, toTraceLines } from './traceLines.ts';

export interface JudgedRun {
  readonly reading: Reading;
  /** The run as `@raft` lines. */
  readonly trace: string;
  readonly testPassed: boolean;
  readonly testSkipped: boolean;
  /** When the test ended, or else the time of the last line. */
  readonly endMs: number;
  /** The test's own message, if it failed. */
  readonly testMessage: string | undefined;
  readonly labgob: readonly string[];
  readonly warning: string | undefined;
  /** Undefined if the test didn't fail and no property was violated. `invariant` is the name of the violated one. */
  readonly finding: (Finding & { readonly invariant?: string }) | undefined;
}

export function judgeRun(test: string, raw: Recording, output: TestOutput): JudgedRun {
  const recording = dropStaleTails(raw);
  const rpcs = readRpcs(recording);
  const reading = confirmReading(recording, rpcs);
  const history = new History(toTraceLines(recording, rpcs, reading));
  const testPassed = recording.end?.result === 'passed';
  const testSkipped = recording.end?.result === 'skipped';
  const trace = formatTrace(test, history.lines, testPassed);
  const found =
    firstViolation(trace, history) ?? (testPassed || testSkipped ? undefined : explainFailure(history, recording.end, reading, output));
  const { labgob = [], warning } = output;
  const finding = found && withLabgobMessages(found, labgob);
  const endMs = recording.end?.t ?? history.lines.at(-1)?.t ?? 0;
  return { reading, trace, testPassed, testSkipped, endMs, testMessage: testPassed ? undefined : output.message, labgob, warning, finding };
}

function firstViolation(text: string, history: History): JudgedRun['finding'] {
  const trace = runToCompletion(importLogs([{ name: 'trace', bytes: new TextEncoder().encode(text) }], decodeBytes));
  const momentOf = (event: number): number => (trace.events.get(event)?.line ?? 0) - FIRST_MOMENT_LINE;
  const found = runToCompletion(checkImportedTrace(trace)).flatMap((verdict) =>
    (verdict.result === 'violated' ? verdict.found : [])
      .filter(isLabViolation)
      .filter((violation) => !isHarmlessVote(violation, history))
      .map((violation) => ({ violation, check: verdict.check, moments: violation.events.map(momentOf) })),
  );
  const [first] = found.toSorted((a, b) => Math.max(...a.moments) - Math.max(...b.moments));
  if (first === undefined) return undefined;
  const { violation, check, moments } = first;
  const finding = explainViolation(violation, { history, moments, lanes: trace.lanes.map(({ node }) => node) });
  return { ...finding, invariant: logImporterWords.checks[check] };
}

/**
 * Two kinds of second vote depart from Figure 2, but can't elect a second leader: one by a candidate that has given up, whose vote for
 * itself no one else has counted, and one for a server that already leads the term.
 */
function isHarmlessVote(violation: LogViolation, history: History): boolean {
  if (violation.kind !== 'twoVotes') return false;
  const { voter, term, candidates } = violation;
  return candidates.some((candidate) => {
    const [elected] = history.all(({ n, role }, state) => n === candidate && role === 'leader' && state.term === term);
    if (candidate === voter) return elected === undefined && history.lines.some(({ role }) => role !== undefined);
    return elected !== undefined && grantsFor(history, candidate, term, elected).every((moment) => history.lines[moment]?.n !== voter);
  });
}
