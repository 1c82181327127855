/** Formats the problems found while running a scenario as lines of text, for the terminal and for the errors of a Playwright test. */
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { StepRepetition } from '../../scenarios/decodedScenario.ts';
import type { ExpectationMismatch } from '../../scenarios/expectation.ts';
import type { NodeException, ScenarioStepProblem, VacuousExpectation, VacuousPart } from '../../scenarios/runner.ts';
import type { ScenarioState } from '../../trace/scenario.ts';
import { plainText } from '../text.ts';
import { describeScenarioStepFailure } from './stepFailures.ts';
import { formatCodeDiagnostic } from './diagnostics.ts';
import { describeIneffectiveScenarioStep, toShownWording } from './scenarioReasons.ts';

/**
 * The maximum length of a report line, in characters. It is enough for a whole violation, unless that contains very long keys or
 * values.
 */
export const MAX_REPORT_LINE_LENGTH = 1500;

export const LINEARIZABILITY_UNDECIDED_MESSAGE =
  'Linearizability is undecided: the search for an order of the clients’ operations gave up.';

/** Names a scenario's step by both its number and its JSON path: `step 3 of 18 (steps[2])`. */
export function formatScenarioStepPosition(step: number, steps: number, repetition?: StepRepetition): string {
  return `step ${step} of ${steps} (${repetition === undefined ? `steps[${step - 1}]` : formatRepetition(repetition)})`;
}

/** Names a step inside a `repeat`: `steps[2].steps[0], round 4`, or `round 2.4` if there are two levels. */
export function formatRepetition({ path, rounds }: StepRepetition): string {
  return `${path}, round ${rounds.join('.')}`;
}

/** Formats one difference of an `expect` step, or of an `until` step that gave up after `waitedMs`. */
export function formatMismatch({ path, expected, got }: ExpectationMismatch, waitedMs?: number): string {
  return `${path}: expected ${expected}${waitedMs === undefined ? '' : ` within ${waitedMs} ms`}, got ${got}`;
}

/** Formats a problem with one scenario step, such as a failed expectation. `steps` is the total number of steps in the scenario. */
export function formatScenarioStepProblem(report: ScenarioStepProblem, steps: number): string[] {
  const place = formatScenarioStepPosition(report.step, steps, report.repetition);
  switch (report.kind) {
    case 'mismatch':
      return report.differences.map((each) => `${place}: ${formatMismatch(each, report.waitedMs)}`);
    case 'failed':
      return [`${place} ${plainText(describeScenarioStepFailure(report.reason))}`];
    case 'broken':
      return [formatNodeError(report)];
    case 'idle':
      return [`note: ${place} had nothing to do: ${plainText(describeIneffectiveScenarioStep(report.reason))}`];
  }
}

const EXPECTATION_MISTAKES = {
  impossibleCommand: 'no command can match this. A command has one operation: set and append take [key, value], and cas [key, old, new]',
  otherType:
    '"not" holds only because the value has another type. A text is compared whole, and "contains", "last" and "length" need a list',
  roundOutsideRepeat: '{i} is outside any repeat, so it isn’t replaced',
  notWritten: 'no earlier step writes this, so it is always absent',
  nodeDown: 'the node is down, so it counts as a follower and has only its snapshot’s state. If that is meant, add "up": false',
  inSnapshot: 'the node has applied this write, and its log lacks the entries that a snapshot has replaced',
  partOfReason: 'this is only a part of a reason, and a text is compared whole',
};

/** Formats the warning for a part of an expectation that checks nothing. */
export function formatVacuousExpectation(part: VacuousExpectation, steps: number): string {
  return `note: ${describeVacuousPart(part, formatScenarioStepPosition(part.step, steps))}`;
}

/** Says why a part of the expectation at `place` checks nothing. */
export function describeVacuousPart({ path, mistake }: VacuousPart, place: string): string {
  if (mistake !== undefined) return `${place}: ${path}: ${EXPECTATION_MISTAKES[mistake]}`;
  const what = path === '' ? 'names no value, so it checks nothing' : `has {} for ${path}, which checks nothing: that is not empty`;
  return `${place} ${what}`;
}

/** Formats the line for a node that stopped with an error. */
export function formatNodeError({ node, reason, slip }: NodeException): string {
  return escapeAndTruncate(
    `${node} stopped by itself: ${reason}${slip === undefined ? '' : `. ${formatCodeDiagnostic(slip)}`}`,
    MAX_REPORT_LINE_LENGTH,
  );
}

export function formatViolationLine({ property, time, event, detail }: ScenarioState['violations'][number]): string {
  return `${property}, at ${time} ms in event ${event}: ${toShownWording(detail)}`;
}
