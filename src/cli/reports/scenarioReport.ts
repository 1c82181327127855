/** Formats the outcome of the command `scenario` as text. */
import { countWithNoun } from '../../i18n/en/nouns.ts';
import { formatWithCommas } from '../../base/numberFormat.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import {
  MAX_REPORT_LINE_LENGTH,
  formatScenarioStepProblem,
  formatVacuousExpectation,
  LINEARIZABILITY_UNDECIDED_MESSAGE,
  formatViolationLine,
} from '../../i18n/en/scenarioReport.ts';
import type { Scenario } from '../../scenarios/decodedScenario.ts';
import type { ScenarioOutcome } from '../../scenarios/runner.ts';
import { alignColumns, formatPassFailLine, type AnsiTextStyles } from '../io/style.ts';
import { joinLines } from '../io/terminal.ts';

/** The limits of a summary: how many notes and failed steps it lists, and how many entries of each log. */
const MAX_STEP_LINES = 8;
const MAX_LOG_ENTRIES = 16;

const REQUEST_OUTCOMES = {
  ok: 'succeeded',
  refused: 'refused',
  pending: 'still waiting for a reply',
  unknown: 'with unknown outcome (the client can’t tell whether such a request took effect)',
};

/**
 * Returns a line for every warning, failed step and violation in a scenario's run. The lines go to standard error, alongside the
 * JSON output.
 */
export function formatScenarioProblems(scenario: Scenario, outcome: ScenarioOutcome): string[] {
  const violations = outcome.state.violations.map((violation) => `violated: ${formatViolationLine(violation)}`);
  const expected = outcome.expectedViolations.length === 0 ? [] : [`note: ${describeExpectedViolations(outcome)}`];
  return [
    ...stepProblems(scenario, outcome),
    ...(outcome.undecided ? [LINEARIZABILITY_UNDECIDED_MESSAGE] : []),
    ...violations,
    ...expected,
  ].map(printableLine);
}

function describeExpectedViolations({ expectedViolations, state }: ScenarioOutcome): string {
  const others = [...new Set(state.violations.map(({ property }) => property))].filter((each) => !expectedViolations.includes(each));
  return `Violated as expected: ${expectedViolations.join(', ')}.${others.length === 0 ? '' : ` Also violated: ${others.join(', ')}.`}`;
}

function stepProblems({ steps }: Scenario, { reports, unchecked }: ScenarioOutcome): string[] {
  return [
    ...unchecked.map((each) => formatVacuousExpectation(each, steps.length)),
    ...reports.flatMap((report) => formatScenarioStepProblem(report, steps.length)),
  ];
}

function isNote(problem: string): boolean {
  return problem.startsWith('note: ');
}

function printableLine(line: string): string {
  return escapeAndTruncate(line, MAX_REPORT_LINE_LENGTH);
}

/** Formats the summary that replaces the JSON on a terminal: a table of the nodes, the story's ending, and the verdict. */
export function formatScenarioSummary(
  scenario: Scenario,
  outcome: ScenarioOutcome,
  { nodeIds, eventCount }: { readonly nodeIds: readonly string[]; readonly eventCount: number },
  style: AnsiTextStyles,
): string {
  const { time, nodes, requests } = outcome.state;
  const rows = nodeIds.flatMap((id) => {
    const node = nodes[id];
    if (node === undefined) return [];
    const log = `${node.logTerms.length > MAX_LOG_ENTRIES || node.snapshotIndex > 0 ? '… ' : ''}${node.logTerms.slice(-MAX_LOG_ENTRIES).join(' ')}`;
    return [[escapeAndTruncate(id, 40), node.up ? node.role : 'down', `${node.term}`, `${node.commitIndex}`, log || 'empty']];
  });
  const [header = '', ...table] = alignColumns([['node', 'role', 'term', 'commit', 'log (terms)'], ...rows]);
  const counts = Object.entries(REQUEST_OUTCOMES).flatMap(([status, outcomeText]) => {
    const count = requests.filter((request) => request.status === status).length;
    return count === 0 ? [] : [`${formatWithCommas(count)} ${outcomeText}`];
  });
  const hasClock = scenario.setup.network.mode !== 'manual' || time > 0;
  // A story's ending describes the run that its author expected.
  const ending = stepProblems(scenario, outcome).every(isNote) ? scenario.story.ending?.saw : null;
  return joinLines([
    ...(scenario.name ? [style.bold(escapeAndTruncate(scenario.name, 200))] : []),
    `${countWithNoun(scenario.steps.length, 'step')}, ${countWithNoun(eventCount, 'event')}${hasClock ? `, ${formatWithCommas(Math.round(time))} ms of virtual time` : ''}`,
    ...(counts.length === 0 ? [] : [`Client requests: ${counts.join(', ')}`]),
    '',
    style.dim(header),
    ...table,
    '',
    ...(ending ? [escapeAndTruncate(ending, 1000), ''] : []),
    ...verdictLines(scenario, outcome, style),
  ]);
}

function verdictLines(scenario: Scenario, outcome: ScenarioOutcome, style: AnsiTextStyles): string[] {
  const { violations } = outcome.state;
  const problems = stepProblems(scenario, outcome).map(printableLine);
  const failures = problems.filter((line) => !isNote(line));
  const notes = problems.filter(isNote);
  const firstOfEachProperty = violations.filter(
    (violation) => violations.find(({ property }) => property === violation.property) === violation,
  );
  const shown = [
    ...notes.slice(0, MAX_STEP_LINES),
    ...failures.slice(0, MAX_STEP_LINES).map((line) => formatPassFailLine('failed', line, style)),
    ...firstOfEachProperty.map((violation) => formatPassFailLine('failed', printableLine(formatViolationLine(violation)), style)),
  ];
  const success =
    violations.length === 0
      ? 'No expectation failed, and no property was violated.'
      : `No expectation failed. ${describeExpectedViolations(outcome)}`;
  const hidden = problems.length + violations.length - shown.length;
  return [
    ...shown,
    ...(hidden > 0 ? [style.dim(`${formatWithCommas(hidden)} more not shown. --json lists them all.`)] : []),
    ...(outcome.undecided ? [formatPassFailLine('undecided', LINEARIZABILITY_UNDECIDED_MESSAGE, style)] : []),
    ...(outcome.ok && !outcome.undecided ? [formatPassFailLine('passed', success, style)] : []),
  ];
}
