// Checks the outcome that `check-logs` gives to the playground's own traces.

import { expect, it } from 'vitest';
import { runToCompletion } from '../../base/resumable.ts';
import { checkImportedTrace } from '../../importers/checks/checkImportedTrace.ts';
import { overallLogOutcome } from '../../importers/checks/coverage.ts';
import { importTexts } from '../../importers/read.testkit.ts';
import { scenarioTrace } from './traces.testkit.ts';

function outcomeOf(text: string): string {
  const trace = importTexts(text);
  return overallLogOutcome(trace, runToCompletion(checkImportedTrace(trace)));
}

it('passes a trace in which no request succeeds, but not a history without anything else', () => {
  const steps = [{ campaign: 'S1' }, { run: 100 }, { propose: { to: 'S2', set: ['x', '1'] } }];
  expect(outcomeOf(scenarioTrace(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, steps })))).toBe('holds');
  expect(outcomeOf('0 :invoke :write 1\n0 :info :write 1\n')).toBe('undecided');
});
