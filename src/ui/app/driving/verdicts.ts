/**
 * Implements `playToEnd` and `checkProperties` of the API that browser tests use to drive the page. The verdict is "holds" only
 * if the whole run has been played and every check reached a conclusion.
 */
import { escapeAndTruncate } from '../../../base/escapeText.ts';
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { parseJson } from '../../../scenarios/decode/json.ts';
import { isAssertion, unrolled } from '../../../scenarios/decodedScenario.ts';
import { setupToScenarioFields } from '../../../scenarios/export/writeRun.ts';
import type { SafetyVerdictEvidence } from '../../../session/contract/inspection.ts';
import type { PageController } from '../../../session/contract/page.ts';
import type { PropertyCheck } from '../../../session/driving/drivingContract.ts';
import { queryEngine } from '../../../session/driving/engineAccess.ts';
import {
  MAX_REPORT_LINE_LENGTH,
  formatScenarioStepProblem,
  formatScenarioStepPosition,
  formatNodeError,
  LINEARIZABILITY_UNDECIDED_MESSAGE,
  formatVacuousExpectation,
  formatViolationLine,
} from '../../../i18n/en/scenarioReport.ts';
import { englishScenarioReasonFormatter } from '../../../i18n/en/scenarioReasons.ts';
import { getDisplayedFrame } from './driverState.ts';
import { withConsentPromptAnswered, runThrowingIfRefused, waitUntilIdle } from './pageCalls.ts';
import type { PlayedScenarioSteps, Warn } from './scenarioStepPlayer.ts';

/**
 * Plays the run to its end, and throws if a scenario step fails. Returns the scenario's played steps, or null if the run didn't
 * come from a scenario.
 */
export async function playToEnd(page: PageController, warn: Warn): Promise<PlayedScenarioSteps | null> {
  const { story, setup, frame } = page.first.store.getState();
  const document = currentScenarioSource(page);
  let { scenario } = await queryEngine(page, 'audit', document);
  if (document !== null && scenario === null) {
    if (story?.changed === true) {
      // The page replays the old commands with the changed code, but `settle` and `deliver` may expand to different commands now.
      // Reopen the scenario.
      const text = JSON.stringify({ ...(parseJson(document) as object), ...setupToScenarioFields(setup) });
      await runThrowingIfRefused(page, () => withConsentPromptAnswered(page, true, () => page.openScenario(text, 'the run')));
      ({ scenario } = await queryEngine(page, 'audit', text));
    } else if (frame.branch !== 0 && frame.eventCount === frame.endEvents) {
      throw new Error('A command was given before the scenario’s end, which dropped its later steps. Call playToEnd() before the command.');
    }
  }
  page.first.seekEvent(Infinity, Infinity);
  await waitUntilIdle(page);
  if (scenario === null) return null;
  const failures = failureLines(scenario);
  if (failures.length > 0) throw new Error(failures.join('\n'));
  for (const line of warningLines(scenario)) warn(line);
  const refusals = scenario.reports.flatMap((report) =>
    report.kind === 'idle' ? [{ step: report.step, reason: englishScenarioReasonFormatter.idle(report.reason) }] : [],
  );
  return { count: scenario.steps, refusals, names: new Map(scenario.names) };
}

export async function checkProperties(page: PageController, warn: Warn): Promise<PropertyCheck> {
  const document = currentScenarioSource(page);
  const audit = await queryEngine(page, 'audit', document);
  const { violations, linearizable, stops, scenario } = audit;
  if (document !== null && scenario === null && decodeScenario(document).steps.flatMap(unrolled).some(isAssertion))
    warn(
      'the run differs from its scenario, whose expectations weren’t checked. Call playToEnd() before any command, and after changeCode().',
    );
  if (violations.length > 0) {
    const firstOfEach = violations.filter(({ property }, i) => violations.findIndex((each) => each.property === property) === i);
    return { verdict: 'violated', reasons: firstOfEach.map(formatViolationLine) };
  }
  const unplayed = describeUnplayed(audit);
  if (unplayed !== null) {
    const reason = `The run stands at event ${getDisplayedFrame(page).eventCount}, and ${unplayed}. Play the rest with: await cluster.playToEnd()`;
    return { verdict: 'unknown', reasons: [reason] };
  }
  const failures = [...(scenario === null ? [] : failureLines(scenario)), ...stops.map(formatNodeError)];
  const reasons = [...new Set(failures), ...(linearizable === null ? [LINEARIZABILITY_UNDECIDED_MESSAGE] : [])];
  return { verdict: reasons.length === 0 ? 'holds' : 'unknown', reasons };
}

/**
 * Describes the part of the run that hasn't been played, or returns null if nothing relevant is left. Recorded events may lie
 * ahead if they contain no commands and were checked without a failure.
 */
function describeUnplayed({ scenario, commandsAhead, failsAt }: SafetyVerdictEvidence): string | null {
  if (scenario !== null && scenario.nextStep !== null)
    return `${formatScenarioStepPosition(scenario.nextStep, scenario.steps)} of its scenario is unplayed`;
  if (commandsAhead > 0) return `${commandsAhead} of its recorded commands ${commandsAhead === 1 ? 'is' : 'are'} unplayed`;
  return failsAt === null ? null : `it goes wrong later, in event ${failsAt}`;
}

/**
 * Returns the lines that the `scenario` command prints for failed steps. A failed `expect` also names its event, so that it can
 * be found on the page.
 */
function failureLines({ steps, reports }: NonNullable<SafetyVerdictEvidence['scenario']>): string[] {
  return reports
    .filter(({ kind }) => kind !== 'idle')
    .flatMap((report) =>
      formatScenarioStepProblem(report, steps).map((line) => (report.kind === 'mismatch' ? `${line} (after event ${report.event})` : line)),
    )
    .map((line) => escapeAndTruncate(line, MAX_REPORT_LINE_LENGTH));
}

/** Returns the `scenario` command's notes for a scenario in which no step failed, and a line for the violations that would fail it there. */
function warningLines({ steps, reports, unchecked, unexpectedViolations }: NonNullable<SafetyVerdictEvidence['scenario']>): string[] {
  const notes = [
    ...unchecked.map((each) => formatVacuousExpectation(each, steps)),
    ...reports.flatMap((report) => formatScenarioStepProblem(report, steps)),
  ].map((line) => line.replace(/^note: /, ''));
  if (unexpectedViolations.length === 0) return notes;
  return [...notes, `the run violates ${unexpectedViolations.join(', ')}. Only toHoldEveryProperty() fails a test for that.`];
}

/** Returns the open scenario's source, or null if there is none. Lessons and homework have a story but no document. */
function currentScenarioSource(page: PageController): string | null {
  const document = page.first.store.getState().story?.document ?? '';
  return document === '' ? null : document;
}
