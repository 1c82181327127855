/** Exports a fuzzer's counterexample as a scenario or a Playwright test that fails until the bug is fixed. */
import { type FuzzCounterexample, scenarioWithAssertions } from '../../fuzzer/fuzzTypes.ts';
import { formatScenarioJson } from '../../scenarios/export/export.ts';
import { scenarioToPlaywrightTest } from './playwrightExport.ts';

export interface CounterexampleExportTexts {
  readonly name: string;
  readonly description: string;
  /** Says that the export only replays the failure. Null if it also detects it. */
  readonly warning: string | null;
}

export function counterexampleToScenarioJson(found: FuzzCounterexample, { name, description, warning }: CounterexampleExportTexts): string {
  return formatScenarioJson({
    ...scenarioWithAssertions(found),
    name,
    description: warning === null ? description : `${description} ${warning}`,
  });
}

export function counterexampleToPlaywrightTest(found: FuzzCounterexample, { name, warning }: CounterexampleExportTexts): string {
  // Steps that were recorded with the bug may have nothing to do once it is fixed.
  const test = scenarioToPlaywrightTest({ ...scenarioWithAssertions(found), name }, { hasRefusals: true });
  return warning === null ? test : `// ${warning}\n${test}`;
}
