/** Checks the assertions of a scenario that `raft-playground test --regression` runs with the user's code. */
import type { UserCodeInspector } from '../../grader/gradeCode.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { formatScenarioStepProblem } from '../../i18n/en/scenarioReport.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import { allWrittenSteps, expectationOf } from '../../scenarios/writtenSteps.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';

export const checkScenarioSteps: NonNullable<UserCodeInspector['checkScenarioSteps']> = (document, code) => {
  const expectations = allWrittenSteps(document.steps ?? []).flatMap((step) => expectationOf(step) ?? []);
  // Such assertions describe what a bug does, which correct code must not do.
  if (expectations.some(({ violated }) => violated !== undefined)) return null;
  const scenario = decodeScenario(JSON.stringify(document));
  const world = createSameThreadSimulation({ ...scenario.setup, cluster: { ...scenario.setup.cluster, code } });
  const lastEventOfStep: number[] = [];
  const { reports, run } = runToCompletion(
    runScenarioResumable(scenario, world, englishScenarioReasonFormatter, (step) => (lastEventOfStep[step] = world.simulation.eventCount)),
  );
  // A recorded run may have steps that fixed code makes impossible. That matters only if it leaves assertions unchecked.
  const report = reports.find(
    (each) => each.kind === 'mismatch' || (each.kind === 'failed' && (expectations.length > 0 || each.reason.kind === 'unsupported')),
  );
  if (report === undefined) return null;
  const [problem = ''] = formatScenarioStepProblem(report, scenario.steps.length);
  return { problem, run, event: lastEventOfStep[report.step] ?? world.simulation.eventCount };
};
