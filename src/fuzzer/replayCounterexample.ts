/**
 * Converts a failing run that the fuzzer has minimised into a readable scenario, and replays such a saved counterexample with the
 * same or with different user code.
 */
import type { Resumable } from '../base/resumable.ts';
import type { NodeProgram } from '../hosts/nodeProgram.ts';
import { decodeScenario } from '../scenarios/decode/decode.ts';
import { runToScenarioDocument } from '../scenarios/export/export.ts';
import { captureRunForExport } from '../scenarios/export/exportedRun.ts';
import { runScenarioResumable } from '../scenarios/runner.ts';
import { minimalFailureReasonFormatter, type Scenario } from '../scenarios/decodedScenario.ts';
import { buildExplicitEventSchedule } from '../scenarios/schedule/schedule.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import type { ClusterUserCode, Run, RunSetup } from '../trace/run.ts';
import type { ScenarioDocument, StepDocument } from '../trace/scenario.ts';
import type { FailureKind, SavedCounterexample } from './fuzzTypes.ts';
import { type FuzzTarget, createFuzzTarget } from './fuzzTarget.ts';
import { isSameFailure, createReproductionRun } from './shrink.ts';
import { checkLivenessGoal, playShrinkCandidate, type ShrinkCandidate } from './shrinkCandidate.ts';
import { stallStartOf } from './stall.ts';
import { CheckedRun, MAX_REPLAY_EVENTS } from './checkedRun.ts';

/** The outcome of replaying a saved counterexample. */
export interface CounterexampleReplayResult {
  /**
   * The failure that the replay shows: one of the original property if that still fails, otherwise the first other one. Null if
   * the replay passes.
   */
  readonly harm: FailureKind | null;
  /** True if the linearizability check gave up, so that a replay without a failure proves nothing. */
  readonly isUndecided: boolean;
  readonly run: Run;
  /** The event at which the replay failed, or its last event if it passed. */
  readonly event: EventId;
  readonly time: VirtualMs;
  /** The event after which the cluster makes no progress, if that is the failure. */
  readonly stalledSince: EventId | null;
}

/** Replays a saved counterexample with the user code `code`. Without `code`, uses the built-in Raft with the counterexample's own bugs. */
export function replayCounterexample(saved: SavedCounterexample, code?: ClusterUserCode): CounterexampleReplayResult {
  const replayed = replayCounterexampleReturningRun(saved, code);
  const { finding, simulation, isUndecided } = replayed;
  return {
    harm: finding?.harm ?? null,
    isUndecided,
    run: simulation.toRun(),
    event: finding?.event ?? simulation.eventCount,
    time: finding?.time ?? simulation.now,
    stalledSince: stallStartOf(replayed),
  };
}

/**
 * Replays a saved counterexample like `replayCounterexample`, but returns the `CheckedRun` itself. If another property fails
 * first, replays once more to see whether the original one fails later. If `program` is given, it runs in place of `code`.
 */
export function replayCounterexampleReturningRun(
  saved: SavedCounterexample,
  code?: ClusterUserCode,
  program?: NodeProgram,
  afterEvent?: (event: EventId) => void,
): CheckedRun {
  const { setup } = scenarioOf(saved.scenario);
  const target = createFuzzTarget({ setup, ...(code && { code }) });
  const cluster = { ...setup.cluster, ...(code && { code }) };
  const replayWith = (isFailure: FuzzTarget['isFailure']): CheckedRun => {
    const run = new CheckedRun({ ...setup, cluster }, target.rules, [], {
      isFailure,
      skipNeedlessRepairs: true,
      compareSteps: null,
      program,
      maxEvents: MAX_REPLAY_EVENTS,
    });
    if (afterEvent !== undefined) run.simulation.onEvent(({ id }) => afterEvent(id));
    return playCounterexampleSteps(saved, run);
  };
  const first = replayWith(target.isFailure);
  if (first.finding === null || first.finding.property === saved.property || saved.wait !== null) return first;
  const same = replayWith((failure) => failure.kind === 'violated' && failure.violation.property === saved.property);
  return same.finding === null ? first : same;
}

function scenarioOf(document: ScenarioDocument): Scenario {
  return decodeScenario(JSON.stringify(document));
}

/**
 * Plays the steps of a saved counterexample on a fresh `run` until the first failure. If there is none, checks the
 * counterexample's liveness goal. Returns `run`.
 */
export function playCounterexampleSteps({ scenario, wait }: Omit<SavedCounterexample, 'property'>, run: CheckedRun): CheckedRun {
  const steps = runScenarioResumable(scenarioOf(scenario), run.world, minimalFailureReasonFormatter);
  while (steps.next().done !== true && run.finding === null && run.simulation.eventCount < MAX_REPLAY_EVENTS);
  const events = run.simulation.eventCount;
  if (events >= MAX_REPLAY_EVENTS) run.report({ kind: 'overlong', events });
  if (wait !== null && run.finding === null) checkLivenessGoal(run, wait);
  return run;
}

/**
 * Converts a shrunk failing fuzz run (the candidate) into the steps of a saved counterexample, as few as still reproduce the
 * failure `expected`. Null if the failure doesn't occur when the candidate is played as a scenario.
 */
export function* toCounterexampleSteps(
  target: FuzzTarget,
  candidate: ShrinkCandidate,
  expected: FailureKind,
): Resumable<null, Omit<SavedCounterexample, 'property'> | null> {
  const { wait, setup } = candidate;
  const run = createReproductionRun(target, setup, expected);
  playShrinkCandidate(run, { ...candidate, wait: null });
  const exported = captureRunForExport(run.simulation, null);
  /** Returns the event at which a scenario shows the expected failure, or Infinity if it doesn't. */
  const failureEventOf = (scenario: ScenarioDocument): number => {
    const { finding } = playCounterexampleSteps({ scenario, wait }, createReproductionRun(target, setup, expected));
    return finding !== null && isSameFailure(finding.harm, expected) ? finding.event : Infinity;
  };
  const makeWorld = (start: RunSetup, commands: Run['commands']): CheckedRun['world'] =>
    new CheckedRun(start, target.rules, commands, { compareSteps: null }).world;
  const manualDocuments = setup.network.mode === 'manual' ? [buildExplicitEventSchedule(exported, makeWorld).document] : [];
  const scenario = [...manualDocuments, runToScenarioDocument(exported)]
    .map(withoutCode)
    .find((document) => failureEventOf(document) < Infinity);
  if (scenario === undefined) return null;
  return { scenario: manualDocuments.length === 0 ? scenario : yield* condenseSteps(scenario, failureEventOf), wait };
}

function withoutCode({ description: _description, cluster: { code: _code, ...cluster }, ...rest }: ScenarioDocument): ScenarioDocument {
  return { ...rest, cluster };
}

/**
 * Shortens a scenario without losing its failure. Replaces sequences of single deliveries with one step that delivers everything,
 * provided that the run grows by only a few events. Then removes the steps that aren't needed.
 */
function* condenseSteps(
  document: ScenarioDocument,
  failureEventOf: (document: ScenarioDocument) => number,
): Resumable<null, ScenarioDocument> {
  const maxEvents = 2 * failureEventOf(document) + 10;
  let steps = document.steps ?? [];
  const tryReplace = (from: number, count: number, ...replacement: StepDocument[]): boolean => {
    const fewer = steps.toSpliced(from, count, ...replacement);
    if (failureEventOf({ ...document, steps: fewer }) > maxEvents) return false;
    steps = fewer;
    return true;
  };
  if (steps.length > 80) return document;
  for (let from = 0; from < steps.length; from += 1) {
    yield null;
    const at = steps[from]?.at;
    const end = steps.findIndex((step, i) => i >= from && (!('deliver' in step || 'heartbeat' in step) || (i > from && 'at' in step)));
    for (let count = (end < 0 ? steps.length : end) - from; count >= 3; count -= 1) {
      const when = at === undefined ? {} : { at };
      if (tryReplace(from, count, { quiesce: true, ...when }) || tryReplace(from, count, { settle: true, ...when })) break;
    }
  }
  for (let before = Infinity; steps.length < before;) {
    before = steps.length;
    yield null;
    // Keep `addNode` steps, because later steps can't refer to a node that never joined.
    for (let at = steps.length - 1; at >= 0; at -= 1) if (!('addNode' in (steps[at] ?? {}))) tryReplace(at, 1);
  }
  return { ...document, steps };
}
