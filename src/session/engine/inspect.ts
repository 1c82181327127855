/**
 * Answers the queries that tests and other programs send to the simulation worker (see contract/inspection.ts). Steps and
 * expectations go through the scenario runner on a copy of the run, so they behave as they do in the `scenario` command.
 */
import type { Resumable } from '../../base/resumable.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import { decodeScenario } from '../../scenarios/decode/decode.ts';
import type { FailureReasonFormatter } from '../../scenarios/decodedScenario.ts';
import { checkExpectation } from '../../scenarios/assertions.ts';
import {
  findVacuousParts,
  type NodeException,
  onFirstNodeException,
  runScenarioResumable,
  runStepResumable,
  runUntilResumable,
  type ScenarioStepProblem,
} from '../../scenarios/runner.ts';
import type { ScenarioRunEnvironment } from '../../scenarios/world.ts';
import { captureStateForExpectations, viewStateForExpectations } from '../../scenarios/scenarioState.ts';
import type { EventId } from '../../trace/ids.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type {
  UndisplayedProgressObstacles,
  EngineQuery,
  EngineQueryResult,
  EngineQueryTable,
  SafetyVerdictEvidence,
  ScenarioStepDryRun,
} from '../contract/inspection.ts';
import type { Engine } from './engine.ts';
import { createSameThreadSimulation } from './inlineWorld.ts';
import { simulationProgress } from './replay.ts';
import { EVENTS_PER_YIELD } from './cancellableWork.ts';

type ResumableWork<T> = Resumable<WorkProgress, T>;

/** Answers one query about the run that the simulation worker holds, without changing the run. */
export async function answerRunQuery(
  engine: Engine,
  { of, given }: EngineQuery,
  loadWording: () => Promise<FailureReasonFormatter>,
): Promise<EngineQueryResult> {
  switch (of) {
    case 'plan':
      return engine.work.runToEnd(planStep(engine, given));
    case 'expect':
      return engine.work.runToEnd(checkAtCursor(engine, given, await loadWording()));
    case 'until':
      return engine.work.runToEnd(planWait(engine, given, await loadWording()));
    case 'audit':
      return engine.work.runToEnd(auditRun(engine, given, await loadWording()));
    case 'request':
      return engine.simulation.requests.find(({ id, status }) => (given === null ? status === 'pending' : id === given)) ?? null;
    case 'faults':
      return findHiddenFaults(engine);
  }
}

function findHiddenFaults({ simulation }: Engine): UndisplayedProgressObstacles {
  return {
    stops: simulation.observed.flatMap(({ id, error, slip }) =>
      error === null ? [] : [{ node: id, reason: error, ...(slip && { slip }) }],
    ),
  };
}

/**
 * Runs a scenario step on a copy, and returns the commands that it amounts to. The copy omits the commands after the cursor,
 * because a step in the past starts a new branch.
 */
function* planStep({ simulation: shown, history }: Engine, step: EngineQueryTable['plan']['given']): ResumableWork<ScenarioStepDryRun> {
  const host = SameThreadHost.of(shown.setup.cluster);
  const simulation = restoreSameThreadRun(shown.checkpoint(), host, history.commands.slice(0, shown.commandsDone));
  const moves = runStepResumable(step, { simulation, runOne: (until) => runOneEvent(simulation, host, until) });
  let next = moves.next();
  for (; next.done !== true; next = moves.next()) yield simulationProgress(simulation);
  return { commands: simulation.toRun().commands.slice(shown.commandsDone), endEvent: simulation.eventCount, report: next.value };
}

function* checkAtCursor(
  engine: Engine,
  { refusals, ...expectation }: EngineQueryTable['expect']['given'],
  wording: FailureReasonFormatter,
): ResumableWork<EngineQueryTable['expect']['answer']> {
  const world = copyFromStart(engine);
  yield* playTo(world, engine.simulation.eventCount);
  const state = { ...captureStateForExpectations(world, refusals, wording), time: engine.simulation.now };
  return { differences: checkExpectation(expectation, world.simulation, state), unchecked: findVacuousParts(expectation, state) };
}

/** Runs an `until` step on a copy. Like `run`, it plays through any recorded commands that lie ahead. */
function* planWait(
  engine: Engine,
  { refusals, ...step }: EngineQueryTable['until']['given'],
  wording: FailureReasonFormatter,
): ResumableWork<EngineQueryTable['until']['answer']> {
  const world = copyFromStart(engine);
  const { simulation } = world;
  yield* playTo(world, engine.simulation.eventCount);
  simulation.waitUntil(engine.simulation.now);
  const stateNow = () => viewStateForExpectations(world, refusals, wording);
  const wait = runUntilResumable(step, world, stateNow);
  let next = wait.next();
  for (; next.done !== true; next = wait.next()) yield simulationProgress(simulation);
  return { endTime: simulation.now, report: next.value, unchecked: findVacuousParts(step, stateNow()) };
}

function* auditRun(engine: Engine, document: string | null, wording: FailureReasonFormatter): ResumableWork<SafetyVerdictEvidence> {
  const { simulation: shown, history } = engine;
  const world = copyFromStart(engine);
  const stops: (NodeException & { readonly event: EventId })[] = [];
  onFirstNodeException(world.simulation, (stop) => stops.push({ ...stop, event: world.simulation.eventCount }));
  yield* playTo(world, shown.eventCount);
  const { violations, linearizable } = captureStateForExpectations(world, [], wording);
  const stopsSoFar = stops.slice();
  yield* playTo(world, history.endEvents);
  const later = [...world.violations(), ...stops].map(({ event }) => event).filter((event) => event > shown.eventCount);
  return {
    violations,
    linearizable,
    stops: stopsSoFar,
    commandsAhead: history.commands.length - shown.commandsDone,
    failsAt: later.length === 0 ? null : Math.min(...later),
    scenario: document === null ? null : yield* auditScenario(engine, document, wording),
  };
}

/**
 * Runs the scenario document with the current run's setup, whose user code may have changed since it was opened. Null if the
 * resulting trace differs from the current run's, since the reports then don't apply.
 */
function* auditScenario(
  engine: Engine,
  document: string,
  wording: FailureReasonFormatter,
): ResumableWork<SafetyVerdictEvidence['scenario']> {
  const scenario = { ...decodeScenario(document), setup: engine.simulation.setup };
  const world = createSameThreadSimulation(scenario.setup);
  const stepEnds: EventId[] = [];
  const mismatchEvents = new Map<ScenarioStepProblem, EventId>();
  const { reports, state, names, unchecked, expectedViolations } = yield* runScenarioResumable(
    scenario,
    world,
    wording,
    () => stepEnds.push(world.simulation.eventCount),
    (report) => mismatchEvents.set(report, world.simulation.eventCount),
  );
  const end = world.simulation.eventCount;
  const recorded = copyFromStart(engine);
  yield* playTo(recorded, Math.min(end, engine.history.endEvents));
  if (recorded.traceHash() !== state.traceHash) return null;
  // A step that aborted the run has no entry in `stepEnds`.
  const next = [...stepEnds, end].findIndex((event) => event > engine.simulation.eventCount);
  return {
    steps: scenario.steps.length,
    names: [...names],
    nextStep: next === -1 ? null : next + 1,
    reports: reports.map((report) => ({ ...report, event: mismatchEvents.get(report) ?? stepEnds[report.step - 1] ?? end })),
    unchecked,
    unexpectedViolations: expectedViolations.length > 0 ? [] : [...new Set(state.violations.map(({ property }) => property))],
  };
}

/** Returns a fresh copy of the current branch, before its first event. */
function copyFromStart({ simulation, history }: Engine): ScenarioRunEnvironment {
  return createSameThreadSimulation(simulation.setup, { commands: history.commands });
}

function* playTo(world: ScenarioRunEnvironment, event: EventId): ResumableWork<void> {
  const { simulation } = world;
  while (simulation.eventCount < event && world.runOne(Infinity)) {
    if (simulation.eventCount % EVENTS_PER_YIELD === 0) yield simulationProgress(simulation);
  }
}
