/** Exports a fuzzer's counterexample as a scenario or a Playwright test that fails until the bug is fixed. */
import type { FuzzCounterexample } from '../../fuzzer/fuzzTypes.ts';
import { formatScenarioJson } from '../../scenarios/export/export.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';
import { scenarioToPlaywrightTest } from './playwrightExport.ts';

export interface CounterexampleExportTexts {
  readonly name: string;
  readonly description: string;
  /** Says that the export only replays the failure. Null if it also detects it. */
  readonly warning: string | null;
}

function withAssertions({ scenario, assertions }: FuzzCounterexample): ScenarioDocument {
  return { ...scenario, steps: [...(scenario.steps ?? []), ...(assertions ?? [])] };
}

export function counterexampleToScenarioJson(found: FuzzCounterexample, { name, description, warning }: CounterexampleExportTexts): string {
  return formatScenarioJson({ ...withAssertions(found), name, description: warning === null ? description : `${description} ${warning}` });
}

export function counterexampleToPlaywrightTest(found: FuzzCounterexample, { name, warning }: CounterexampleExportTexts): string {
  // Steps that were recorded with the bug may have nothing to do once it is fixed.
  const test = scenarioToPlaywrightTest({ ...withAssertions(found), name }, { hasRefusals: true });
  return warning === null ? test : `// ${warning}\n${test}`;
}
