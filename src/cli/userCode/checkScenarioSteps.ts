/** Checks the assertions of a scenario that `raft-playground test --regression` runs with the user's code. */
import type { UserCodeInspector } from '../../grader/gradeCode.ts';
import { englishScenarioReasonFormatter } from '../../i18n/en/scenarioReasons.ts';
import { formatScenarioStepProblem } from '../../i18n/en/scenarioReport.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import { runScenarioResumable } from '../../scenarios/runner.ts';
import { allWrittenSteps, expectationOf } from '../../scenarios/writtenSteps.ts';
import { createSameThreadSimulation } from '../../session/engine/inlineWorld.ts';
import type { ScenarioDocument } from '../../trace/scenario.ts';

const expectationsOf = ({ steps = [] }: ScenarioDocument) => allWrittenSteps(steps).flatMap((step) => expectationOf(step) ?? []);

/** Returns whether a scenario's assertions describe what a bug does. They aren't checked, because correct code must fail them. */
export function expectsViolation(document: ScenarioDocument): boolean {
  return expectationsOf(document).some(({ violated }) => violated !== undefined);
}

export const checkScenarioSteps: NonNullable<UserCodeInspector['checkScenarioSteps']> = (document, code) => {
  const checksAssertions = expectationsOf(document).length > 0 && !expectsViolation(document);
  const scenario = decodeScenario(JSON.stringify(document));
  const world = createSameThreadSimulation({ ...scenario.setup, cluster: { ...scenario.setup.cluster, code } });
  const lastEventOfStep: number[] = [];
  const { reports, run } = runToCompletion(
    runScenarioResumable(scenario, world, englishScenarioReasonFormatter, (step) => (lastEventOfStep[step] = world.simulation.eventCount)),
  );
  // A recorded run may have steps that fixed code makes impossible. That matters only if it leaves assertions unchecked.
  const report = reports.find((each) =>
    each.kind === 'failed' ? checksAssertions || each.reason.kind === 'unsupported' : checksAssertions && each.kind === 'mismatch',
  );
  if (report === undefined) return null;
  const [problem = ''] = formatScenarioStepProblem(report, scenario.steps.length);
  return { problem, run, event: lastEventOfStep[report.step] ?? world.simulation.eventCount };
};
