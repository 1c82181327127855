/**
 * Expresses a liveness failure as assertions of a scenario. A replay checks invariants by itself, but without these steps it would
 * pass although the cluster makes no progress.
 */
import type { Resumable } from '../base/resumable.ts';
import { minimalFailureReasonFormatter } from '../scenarios/decodedScenario.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runScenarioResumable } from '../scenarios/runner.ts';
import { longestElectionTimeoutMs } from '../trace/nodeOverrides.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import { CheckedRun, MAX_REPLAY_EVENTS } from './checkedRun.ts';
import { MAX_TIMEOUTS_TO_ELECT } from './converge.ts';
import { createCorrectRaftRun, type FuzzTarget } from './fuzzTarget.ts';
import type { FailureKind, LivenessGoal } from './fuzzTypes.ts';

/**
 * Returns the steps to append to `scenario`, which replays the given run to its end. They have been run twice: they fail for the target,
 * and hold for the built-in Raft. Null if that isn't so.
 */
export function* findProgressAssertions(
  target: FuzzTarget,
  { simulation: { setup, observed } }: CheckedRun,
  scenario: ScenarioDocument,
  failure: FailureKind,
  goal: LivenessGoal,
): Resumable<null, StepDocument[] | null> {
  const steps = proposeAssertions(failure, goal, longestElectionTimeoutMs(setup.cluster, observed));
  const document = { ...scenario, steps: [...(scenario.steps ?? []), ...steps] };
  const faulty = new CheckedRun(setup, target.rules, [], { isFailure: target.isFailure, compareSteps: null });
  return (yield* play(document, faulty)) === 'fails' && (yield* play(document, createCorrectRaftRun(setup))) === 'holds' ? steps : null;
}

function proposeAssertions({ kind }: FailureKind, goal: LivenessGoal, timeoutMs: number): StepDocument[] {
  const within = MAX_TIMEOUTS_TO_ELECT * timeoutMs;
  const elects: StepDocument = { until: { leader: { not: null } }, within };
  if (kind === 'noLeader') return [elects];
  if (kind === 'restless') {
    const round: StepDocument[] = [{ run: timeoutMs / 4 }, { expect: { leader: { who: 'elected' } } }];
    return [elects, { let: { elected: { who: 'leader' } } }, { repeat: 4 * MAX_TIMEOUTS_TO_ELECT, steps: round }];
  }
  if (kind === 'unanswered') return [{ until: { requests: { not: { contains: { status: 'pending' } } } }, within }];
  return [
    elects,
    // Another write could make up for the last one, which went to a node of the majority.
    ...(kind === 'noCommit' ? [{ until: { requests: { last: { status: { not: 'pending' } } } }, within } as const] : []),
    { propose: { to: { who: 'leader' }, set: ['end', 'again'] } },
    { until: { requests: { last: { status: 'ok' } } }, within },
    ...(goal.for === 'leader' ? [] : [{ until: { agree: [] }, within }]),
  ];
}

function* play(document: ScenarioDocument, run: CheckedRun): Resumable<null, 'holds' | 'fails' | 'unknown'> {
  const steps = runScenarioResumable(decodeScenario(JSON.stringify(document)), run.world, minimalFailureReasonFormatter);
  while (run.simulation.eventCount < MAX_REPLAY_EVENTS) {
    yield null;
    const { done, value } = steps.next();
    if (done === true) return value.reports.some(({ kind }) => kind === 'mismatch') ? 'fails' : value.ok ? 'holds' : 'unknown';
  }
  return 'unknown';
}
