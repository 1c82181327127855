/** Turns a scenario file into a regression test. */
import type { RegressionTest } from '../../grader/testVerdict.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';

// The fuzzer writes these sentences into the description of a file that can't detect its own failure. Saved files keep them, so they
// must be recognised even if the fuzzer's wording changes.
const REPLAY_ONLY = 'no assertion detects it';
const STORM = 'the nodes keep exchanging messages without a pause';

/**
 * Returns the regression test for a scenario. If the fuzzer found no assertion for its failure, the fuzzer's own liveness check
 * follows the steps. That is how it detected a storm, but it may miss a failure of another kind.
 */
export function regressionTestOf(name: string, scenario: ScenarioDocument): RegressionTest {
  const { description = '' } = scenario;
  if (!description.includes(REPLAY_ONLY)) return { name, find: { property: '', scenario, wait: null } };
  return { name, find: { property: '', scenario, wait: { for: 'agreement' } }, ...(!description.includes(STORM) && { cannotPass: true }) };
}
