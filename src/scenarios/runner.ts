// Runs the steps of a scenario on a simulation and reports the result. Every step is carried out through ordinary recorded
// commands, so a scenario's run can be replayed like one that a user made.

import { unreachable } from '../base/assert.ts';
import { runToCompletion, type Resumable } from '../base/resumable.ts';
import type { NodeId } from '../raft/types.ts';
import { roundToMicros } from '../simulation/clock.ts';
import { LimitReached } from '../simulation/limits.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { EVENTS_MAX } from '../trace/inputLimits.ts';
import type { Run } from '../trace/run.ts';
import type { Json, ScenarioState } from '../trace/scenario.ts';
import type { WorkProgress } from '../trace/workProgress.ts';
import type {
  IneffectiveStepReason,
  Scenario,
  ScenarioAction,
  ScenarioStep,
  StepFailureReason,
  FailureReasonFormatter,
} from './decodedScenario.ts';
import { type ExpectationMismatch, findExpectationMismatches, isFieldInExpectation, findVacuousExpectations } from './expectation.ts';
import {
  applyScenarioCommand,
  EventBudget,
  filterMessages,
  type ResumableScenarioStep,
  runDueEvents,
  runScenarioUntilTime,
  type ScenarioRunEnvironment,
  StepFailure,
  type SteppableSimulation,
} from './world.ts';
import { captureStateForExpectations } from './scenarioState.ts';

/** Reports a scenario step that failed or had no effect. `step` is its number, counting from 1. */
export type ScenarioStepProblem =
  /** An `expect` step didn't match the state. */
  | { readonly kind: 'mismatch'; readonly step: number; readonly differences: readonly ExpectationMismatch[] }
  /** The step couldn't be carried out. The run ended there, unless the reason is `unsupported`. */
  | { readonly kind: 'failed'; readonly step: number; readonly reason: StepFailureReason }
  /** A node threw its first exception during this step. */
  | ({ readonly kind: 'broken'; readonly step: number } & NodeException)
  /** The step had no effect, such as crashing a node that is already down. This isn't a failure. */
  | { readonly kind: 'idle'; readonly step: number; readonly reason: IneffectiveStepReason };

/** An exception that took a node down. `slip` holds the diagnostic if it was an error in user code. */
export interface NodeException {
  readonly node: NodeId;
  readonly reason: string;
  readonly slip?: Diagnostic;
}

/**
 * A part of a scenario's `expect` step that matches any state, and so checks nothing; see `findVacuousExpectations`. This isn't a
 * failure.
 */
export interface VacuousExpectation {
  readonly step: number;
  readonly path: string;
}

/** The result of running a scenario: what went wrong in its steps, the final state, and the recorded run. */
export interface ScenarioOutcome {
  readonly reports: readonly ScenarioStepProblem[];
  /** The state after the last step, or after the step that failed. */
  readonly state: ScenarioState;
  /** The recorded run, which replays to the same trace. */
  readonly run: Run;
  /** True if every expectation held, every step could be carried out, and no property was violated. */
  readonly ok: boolean;
  /**
   * True if the linearizability check gave up and no `expect` step predicted that. In that case `ok` says nothing about
   * linearizability.
   */
  readonly undecided: boolean;
  readonly unchecked: readonly VacuousExpectation[];
}

/** Runs a scenario to its end, synchronously. A failed `expect` step is reported but doesn't stop the run. */
export function runScenario(scenario: Scenario, world: ScenarioRunEnvironment, formatter: FailureReasonFormatter): ScenarioOutcome {
  return runToCompletion(runScenarioResumable(scenario, world, formatter));
}

/**
 * Runs a scenario like `runScenario`, but as a generator that regularly yields its progress, so that the caller can pause or
 * cancel it. `afterStep` is called with the number of each finished step.
 */
export function* runScenarioResumable(
  scenario: Scenario,
  world: ScenarioRunEnvironment,
  formatter: FailureReasonFormatter,
  afterStep: (step: number) => void = () => undefined,
): Resumable<WorkProgress, ScenarioOutcome> {
  const { steps } = scenario;
  const reports: ScenarioStepProblem[] = [];
  const budget = new EventBudget();
  const unchecked: VacuousExpectation[] = [];
  const stateNow = (): ScenarioState => captureStateForExpectations(world, refusalsIn(reports, formatter), formatter);
  const check = (partial: Json): ExpectationMismatch[] => {
    const state = stateNow();
    unchecked.push(...findVacuousExpectations(partial, state).map((path) => ({ step: number, path })));
    return findExpectationMismatches(partial, state);
  };
  let number = 0;
  const exceptions: ScenarioStepProblem[] = [];
  onFirstNodeException(world.simulation, (exception) => exceptions.push({ kind: 'broken', step: number, ...exception }));
  for (const step of steps) {
    number += 1;
    const { now, eventCount } = world.simulation;
    const from = { time: now, events: eventCount, byMs: step.kind === 'run' ? step.byMs : Infinity };
    const stepRun = runStep(scenario.exact, step, number, world, check, budget);
    let next = stepRun.next();
    for (; next.done !== true; next = stepRun.next()) yield progressAt(world, number, steps.length, from);
    const report = next.value;
    if (report !== null) reports.push(report);
    if (report?.kind === 'failed') break;
    afterStep(number);
    // Steps without events take time too, so yield after them now and then.
    if (number % STEPS_PER_YIELD === 0 || step.kind === 'expect') yield progressAt(world, number, steps.length, from);
  }
  const state = stateNow();
  // An unsupported step isn't a failure if a later `expect` checks `refusals`, since that lists every step skipped before it.
  const expectedUpTo = steps.findLastIndex((step) => step.kind === 'expect' && isFieldInExpectation(step.partial, 'refusals'));
  const all = [...reports.map((report) => (report.step > expectedUpTo ? failIfUnsupported(report) : report)), ...exceptions];
  const ok = all.every(({ kind }) => kind === 'idle') && state.violations.length === 0;
  const expectsUndecided = steps.some(
    (step) => step.kind === 'expect' && findExpectationMismatches({ linearizable: null }, step.partial).length === 0,
  );
  return { reports: all, state, run: world.simulation.toRun(), ok, undecided: state.linearizable === null && !expectsUndecided, unchecked };
}

/**
 * Calls `listener` the first time that each node throws an exception. It watches events, because a restart clears the error from
 * the node's state.
 */
export function onFirstNodeException(simulation: Simulation, listener: (exception: NodeException) => void): void {
  const stopped = new Set<NodeId>();
  simulation.onEvent(({ node, error, slip }) => {
    if (error === null || node === null || stopped.has(node)) return;
    stopped.add(node);
    listener({ node, reason: error, ...(slip && { slip }) });
  });
}

/** Turns a step that was skipped because the nodes' code lacks the feature into a failure: the scenario didn't test what it claims to. */
function failIfUnsupported(report: ScenarioStepProblem): ScenarioStepProblem {
  if (report.kind !== 'idle' || (report.reason.kind !== 'noCode' && report.reason.kind !== 'notInCode')) return report;
  return { kind: 'failed', step: report.step, reason: { kind: 'unsupported', refusal: report.reason } };
}

/** This many steps without events take about as long as the events between two yields. */
const STEPS_PER_YIELD = 64;

/**
 * Estimates the scenario's progress. `from` says where the current step began and how long it should run; the step ends then, or
 * when the scenario reaches its event limit.
 */
function progressAt(
  { simulation }: ScenarioRunEnvironment,
  number: number,
  of: number,
  from: { readonly time: number; readonly events: number; readonly byMs: number },
): WorkProgress {
  const { now, eventCount } = simulation;
  const byTime = from.byMs === 0 ? 0 : (now - from.time) / from.byMs;
  const byEvents = (eventCount - from.events) / (EVENTS_MAX - from.events);
  const stepShare = Math.min(1, Math.max(byTime, byEvents));
  return { share: (number - 1 + stepShare) / of, step: { number, of }, events: eventCount, time: now };
}

/** Runs a single step outside a scenario, followed by the events that are then due. Returns a report if it failed or had no effect. */
export function runStepResumable(
  step: Exclude<ScenarioAction, { kind: 'expect' }>,
  world: SteppableSimulation,
): ResumableScenarioStep<ScenarioStepProblem | null> {
  return runStep(false, step, 1, world, () => [], new EventBudget());
}

function* runStep(
  exact: boolean,
  step: ScenarioStep,
  number: number,
  world: SteppableSimulation,
  check: (partial: Json) => ExpectationMismatch[],
  budget: EventBudget,
): ResumableScenarioStep<ScenarioStepProblem | null> {
  try {
    if (step.at !== undefined) world.simulation.advanceManualTime(step.at);
    if (step.kind === 'expect') {
      const found = check(step.partial);
      return found.length === 0 ? null : { kind: 'mismatch', step: number, differences: found };
    }
    const reason = yield* perform(step, exact, world, budget);
    if (!exact) yield* runDueEvents(world, budget);
    return reason === null ? null : { kind: 'idle', step: number, reason };
  } catch (error) {
    if (error instanceof StepFailure) return { kind: 'failed', step: number, reason: error.fault };
    if (error instanceof LimitReached) return { kind: 'failed', step: number, reason: { kind: 'limit', limit: error.limit } };
    throw error;
  }
}

/** Carries out the step's action. Returns the reason if it had no effect, otherwise null. */
function* perform(
  step: Exclude<ScenarioStep, { kind: 'expect' }>,
  exact: boolean,
  world: SteppableSimulation,
  budget: EventBudget,
): ResumableScenarioStep<IneffectiveStepReason | null> {
  switch (step.kind) {
    case 'command':
      return yield* applyScenarioCommand(world, step.command, budget);
    case 'messages':
      return yield* actOnMessages(step, exact, world, budget);
    case 'settle':
      yield* settle(world, budget);
      return null;
    case 'quiesce':
      yield* quiesce(world, budget);
      return null;
    case 'run':
      yield* runScenarioUntilTime(world, roundToMicros(world.simulation.now + step.byMs), budget);
      return null;
    case 'runEvents':
      yield* runEvents(step, world, budget);
      return null;
    default:
      return unreachable(step);
  }
}

function* actOnMessages(
  { action, filter, byMs }: Extract<ScenarioStep, { kind: 'messages' }>,
  exact: boolean,
  world: SteppableSimulation,
  budget: EventBudget,
): ResumableScenarioStep<IneffectiveStepReason | null> {
  const { simulation } = world;
  const found = filterMessages(simulation.inFlight(filter.id), filter);
  for (const { id } of found) {
    const full = action === 'duplicate' ? simulation.checkInFlightLimit() : null;
    if (full !== null) throw new LimitReached(full);
    const command = action === 'delay' ? ({ type: action, message: id, byMs } as const) : ({ type: action, message: id } as const);
    yield* applyScenarioCommand(world, command, budget);
    if (!exact) yield* runDueEvents(world, budget);
  }
  return found.length > 0 ? null : { kind: 'noMessageMatches' };
}

function* runEvents(
  { count, until }: Extract<ScenarioStep, { kind: 'runEvents' }>,
  world: SteppableSimulation,
  budget: EventBudget,
): ResumableScenarioStep {
  const { simulation } = world;
  for (let done = 0; done < count; done += 1) {
    if (!world.runOne(Infinity)) throw new StepFailure({ kind: 'fewerEvents', done, count });
    if (budget.spend()) yield;
  }
  if (until === null || until === simulation.now) return;
  const next = simulation.nextEventAt();
  if (until < simulation.now || (next !== null && next <= until)) {
    throw new StepFailure({ kind: 'cannotWait', until, count, now: simulation.now, next });
  }
  world.runOne(until);
}

function refusalsIn(reports: readonly ScenarioStepProblem[], formatter: FailureReasonFormatter): ScenarioState['refusals'] {
  return reports.flatMap((report) => (report.kind === 'idle' ? [{ step: report.step, reason: formatter.idle(report.reason) }] : []));
}

// The steps `quiesce` and `settle`, which deliver messages until none is in flight.

/** The number of heartbeat rounds in `settle`: one to spread the commit index, and one for whatever the first round revealed. */
const HEARTBEAT_ROUNDS = 2;

/**
 * Delivers messages, oldest first, until none is in flight. Virtual time advances only in timed mode, to wait for disk writes
 * that are holding messages back.
 */
function* quiesce(world: SteppableSimulation, budget: EventBudget): ResumableScenarioStep {
  const { simulation } = world;
  for (;;) {
    yield* runDueEvents(world, budget);
    const inFlight = simulation.inFlight();
    for (const { id } of inFlight) {
      yield* applyScenarioCommand(world, { type: 'deliver', message: id }, budget);
      yield* runDueEvents(world, budget);
    }
    if (inFlight.length > 0) continue;
    if (!isWriting(world) || !world.runOne(Infinity)) return;
    if (budget.spend()) yield;
  }
}

/** Runs `quiesce`. Then, twice, makes each leader send a heartbeat and runs `quiesce` again. */
function* settle(world: SteppableSimulation, budget: EventBudget): ResumableScenarioStep {
  yield* quiesce(world, budget);
  for (let round = 0; round < HEARTBEAT_ROUNDS; round += 1) {
    const leaders = world.simulation.observed.filter(({ status, node }) => status === 'up' && node?.role === 'leader');
    for (const { id } of leaders) {
      yield* applyScenarioCommand(world, { type: 'heartbeat', node: id }, budget);
      yield* runDueEvents(world, budget);
    }
    yield* quiesce(world, budget);
  }
}

/**
 * Returns true if a running node has a write that will complete by itself. Ignores frozen nodes, which notice a completed write
 * only when they resume, and writes that a step must complete.
 */
function isWriting({ simulation }: SteppableSimulation): boolean {
  return simulation.observed.some(({ id, status }) => status === 'up' && simulation.pendingWorkOf(id).writesByItself);
}
