/** What a scenario's outcome comes to, in lines for standard error. */
import { printable } from '../base/quote.ts';
import type { ScenarioOutcome, StepReport } from '../scenarios/runner.ts';
import type { Scenario } from '../scenarios/scenario.ts';
import { stepFault } from '../words/en/refusals.ts';
import { wording } from '../words/en/steps.ts';
import { plain } from '../words/text.ts';

/** Most characters of a line. What is violated is told in full, but for keys and values of thousands of characters. */
const LINE_MAX = 1500;

export function reportLines({ steps }: Scenario, { reports, state }: ScenarioOutcome): string[] {
  const lines = reports.flatMap((report) => stepLines(report, steps.length));
  for (const { property, time, event, detail } of state.violations) {
    lines.push(`violated: ${property}, at ${time} ms in event ${event}: ${detail}`);
  }
  return lines.map((line) => printable(line, LINE_MAX));
}

function stepLines(report: StepReport, steps: number): string[] {
  const place = `step ${report.step} of ${steps} (steps[${report.step - 1}])`;
  switch (report.kind) {
    case 'mismatch':
      return report.differences.map(({ path, expected, got }) => `${place}: ${path}: expected ${expected}, got ${got}`);
    case 'failed':
      return [`${place} ${plain(stepFault(report.reason))}`];
    case 'broken':
      return [`${report.node} stopped by itself: ${report.reason}`];
    case 'idle':
      return [`note: ${place} had nothing to do: ${wording.idle(report.reason)}`];
  }
}
