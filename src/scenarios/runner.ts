// Runs the steps of a scenario on a simulation and reports the result. Every step is carried out through ordinary recorded
// commands, so a scenario's run can be replayed like one that a user made.

import { runToCompletion, type Resumable } from '../base/resumable.ts';
import type { NodeId } from '../raft/types.ts';
import { leaderDetectionInputOf } from '../simulation/leadershipInput.ts';
import { LimitReached } from '../simulation/limits.ts';
import type { Simulation } from '../simulation/simulation.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { EVENTS_MAX } from '../trace/inputLimits.ts';
import type { Run } from '../trace/run.ts';
import type { ScenarioState } from '../trace/scenario.ts';
import type { WorkProgress } from '../trace/workProgress.ts';
import { performAction } from './actions.ts';
import { checkExpectation, waitForExpectation } from './assertions.ts';
import {
  type Expectation,
  type IneffectiveStepReason,
  isAssertion,
  type Scenario,
  type SimulationAction,
  type SingleStep,
  type StepFailureReason,
  type StepRepetition,
  type FailureReasonFormatter,
  unrolled,
  type UntilAction,
} from './decodedScenario.ts';
import { type AbsenceCheck, createWriteLookup, findAbsenceChecks } from './unwrittenValues.ts';
import { type ExpectationMismatch, findVacuousExpectations } from './expectation.ts';
import { type ExpectationMistake, findExpectationMistakes } from './expectationMistakes.ts';
import { type NodeNames, resolveStep } from './nodeReferences.ts';
import {
  EventBudget,
  type ResumableScenarioStep,
  runDueEvents,
  type ScenarioRunEnvironment,
  StepFailure,
  type SteppableSimulation,
} from './world.ts';
import { captureStateForExpectations, viewStateForExpectations } from './scenarioState.ts';

/** Reports a scenario step that failed or had no effect. `step` is its number, counting from 1. */
export type ScenarioStepProblem = { readonly step: number; readonly repetition?: StepRepetition } & ActionProblem;

export type ActionProblem =
  /** An `expect` step didn't match the state, or an `until` step still didn't after `waitedMs`. */
  | { readonly kind: 'mismatch'; readonly differences: readonly ExpectationMismatch[]; readonly waitedMs?: number }
  /** The step couldn't be carried out. The run ended there, unless the reason is `unsupported` or `notChecked`. */
  | { readonly kind: 'failed'; readonly reason: StepFailureReason }
  /** A node threw its first exception during this step. */
  | ({ readonly kind: 'broken' } & NodeException)
  /** The step had no effect, such as crashing a node that is already down. This isn't a failure. */
  | { readonly kind: 'idle'; readonly reason: IneffectiveStepReason };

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
  /** Absent if the part is merely empty. */
  readonly mistake?: ExpectationMistake['mistake'];
}

export type VacuousPart = Omit<VacuousExpectation, 'step'>;

/** Returns the parts of an `expect` or `until` step that check nothing in `state`. */
export function findVacuousParts(expectation: Expectation, state: ScenarioState): VacuousPart[] {
  return [...findVacuousExpectations(expectation, state).map((path) => ({ path })), ...findExpectationMistakes(expectation, state)];
}

/** The result of running a scenario: what went wrong in its steps, the final state, and the recorded run. */
export interface ScenarioOutcome {
  readonly reports: readonly ScenarioStepProblem[];
  /** The state after the last step, or after the step that failed. */
  readonly state: ScenarioState;
  /** The recorded run, which replays to the same trace. */
  readonly run: Run;
  /** True if every expectation held, every step could be carried out, and either no property was violated or a violation was expected. */
  readonly ok: boolean;
  /** The properties under `violated` in the expectations that held. */
  readonly expectedViolations: readonly string[];
  readonly names: NodeNames;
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
 * cancel it. `afterStep` is called with the number of each finished step, and `onMismatch` at the moment of each reported mismatch.
 */
export function* runScenarioResumable(
  scenario: Scenario,
  world: ScenarioRunEnvironment,
  formatter: FailureReasonFormatter,
  afterStep: (step: number, names: NodeNames) => void = () => undefined,
  onMismatch: (report: ScenarioStepProblem) => void = () => undefined,
): Resumable<WorkProgress, ScenarioOutcome> {
  const { steps } = scenario;
  const execution = new ScenarioExecution(scenario.exact, world, formatter);
  let number = 0;
  let done = 0;
  const exceptions: ScenarioStepProblem[] = [];
  onFirstNodeException(world.simulation, (exception) => exceptions.push({ kind: 'broken', step: number, ...exception }));
  allSteps: for (const parts of steps.map(unrolled)) {
    number += 1;
    for (const [i, step] of parts.entries()) {
      const { now, eventCount } = world.simulation;
      const byMs = step.kind === 'run' ? step.byMs : step.kind === 'until' ? step.withinMs : Infinity;
      const from = { time: now, events: eventCount, byMs, part: i, parts: parts.length };
      const stepRun = execution.run(step, number);
      let next = stepRun.next();
      for (; next.done !== true; next = stepRun.next()) yield progressAt(world, number, steps.length, from);
      if (next.value?.kind === 'failed') break allSteps;
      if (next.value?.kind === 'mismatch') onMismatch(next.value);
      done += 1;
      // Steps without events take time too, so yield after them now and then.
      if (done % STEPS_PER_YIELD === 0 || isAssertion(step)) yield progressAt(world, number, steps.length, from);
    }
    afterStep(number, execution.names);
  }
  return execution.outcome(exceptions);
}

/** Runs a scenario's steps one at a time, and keeps what later steps and the outcome need to know about earlier ones. */
class ScenarioExecution {
  readonly #exact: boolean;
  readonly #world: ScenarioRunEnvironment;
  readonly #formatter: FailureReasonFormatter;
  readonly #budget = new EventBudget();
  readonly names: NodeNames = new Map();
  readonly #reports: ScenarioStepProblem[] = [];
  readonly #refusals: ScenarioState['refusals'][number][] = [];
  /** The skipped steps that fail the run, unless a later expectation lists them under `refusals`. */
  readonly #skipped = new Map<ScenarioStepProblem, StepFailureReason>();
  /** The paths of the assertions inside a `repeat` that have failed. Each is reported once. */
  readonly #failedPaths = new Set<string>();
  readonly #unchecked = new Map<string, VacuousExpectation>();
  readonly #absenceChecks = new Map<string, AbsenceCheck & { readonly step: number; readonly commandsDone: number }>();
  readonly #expectedViolations = new Set<string>();
  #expectsUndecided = false;

  constructor(exact: boolean, world: ScenarioRunEnvironment, formatter: FailureReasonFormatter) {
    this.#exact = exact;
    this.#world = world;
    this.#formatter = formatter;
  }

  /** Runs a step, and returns the report that it added, if any. */
  *run(step: SingleStep, number: number): ResumableScenarioStep<ScenarioStepProblem | null> {
    const problem = yield* reportingFailure(this.#perform(step, number));
    if (problem === null) return null;
    const { repetition } = step;
    if (problem.kind === 'mismatch' && repetition !== undefined) {
      if (this.#failedPaths.has(repetition.path)) return null;
      this.#failedPaths.add(repetition.path);
    }
    const report = { ...problem, step: number, ...(repetition && { repetition }) };
    this.#reports.push(report);
    if (problem.kind === 'idle') {
      this.#refusals.push({ step: number, reason: this.#formatter.idle(problem.reason) });
      const failure = failureOfSkipped(step, problem.reason);
      if (failure !== null) this.#skipped.set(report, failure);
    }
    return report;
  }

  *#perform(written: SingleStep, number: number): ResumableScenarioStep<ActionProblem | null> {
    const world = this.#world;
    const { simulation } = world;
    if (written.at !== undefined) simulation.advanceManualTime(written.at);
    const hasNames = written.source !== undefined || written.kind === 'let';
    const step = hasNames
      ? resolveStep(written, leaderDetectionInputOf(simulation).nodes, simulation.setup.network.mode, this.names)
      : written;
    if (step.kind === 'unresolved') return { kind: 'idle', reason: step.reason };
    if (step.kind === 'let') return null;
    // Describing a mismatch again in every round would take quadratic time, and it wouldn't be reported.
    if (step.kind === 'expect' && written.repetition !== undefined && this.#failedPaths.has(written.repetition.path)) return null;
    if (!isAssertion(step)) return yield* runAction(step, this.#exact, world, this.#budget);

    const stateNow = (): ScenarioState => viewStateForExpectations(world, this.#refusals, this.#formatter);
    const problem =
      step.kind === 'until'
        ? yield* runUntil(step, this.#exact, world, stateNow, this.#budget)
        : toProblem(checkExpectation(step, simulation, stateNow()));
    for (const each of findVacuousParts(step, stateNow())) this.#unchecked.set(`${number} ${each.path}`, { step: number, ...each });
    for (const each of findAbsenceChecks(step))
      this.#absenceChecks.set(`${number} ${each.path} ${each.subject}`, { ...each, step: number, commandsDone: simulation.commandsDone });
    if (Array.isArray(step.partial['refusals'])) this.#skipped.clear();
    if (step.partial['linearizable'] === null) this.#expectsUndecided = true;
    if (problem === null) for (const property of step.violated ?? []) this.#expectedViolations.add(property);
    return problem;
  }

  outcome(exceptions: readonly ScenarioStepProblem[]): ScenarioOutcome {
    const state = captureStateForExpectations(this.#world, this.#refusals, this.#formatter);
    const skippedPaths = new Set<string>();
    const reports = [...this.#reports, ...exceptions].flatMap((report): ScenarioStepProblem | [] => {
      const reason = this.#skipped.get(report);
      if (reason === undefined) return report;
      // Like a mismatch, a skipped step in a `repeat` is reported for its first round only.
      if (report.repetition !== undefined && skippedPaths.has(report.repetition.path)) return [];
      if (report.repetition !== undefined) skippedPaths.add(report.repetition.path);
      return { ...report, kind: 'failed', reason };
    });
    const expectedViolations = [...this.#expectedViolations];
    const run = this.#world.simulation.toRun();
    if (this.#absenceChecks.size > 0) this.#noteUnwritten(run);
    return {
      reports,
      state,
      run,
      ok: reports.every(({ kind }) => kind === 'idle') && (state.violations.length === 0 || expectedViolations.length > 0),
      expectedViolations,
      names: this.names,
      undecided: state.linearizable === null && !this.#expectsUndecided,
      unchecked: [...this.#unchecked.values()].sort((a, b) => a.step - b.step),
    };
  }

  /** Adds a note for each absence that no write precedes, unless its step already has a note about another mistake. */
  #noteUnwritten(run: Run): void {
    const isWritten = createWriteLookup(run);
    const explained = new Set([...this.#unchecked.values()].map(({ step }) => step));
    for (const { step, path, subject, commandsDone } of this.#absenceChecks.values())
      if (!isWritten(subject, commandsDone) && !explained.has(step))
        this.#unchecked.set(`${step} ${path}`, { step, path, mistake: 'notWritten' });
  }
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

/** Returns a failure if skipping this step means that the scenario didn't test what it claims to. */
function failureOfSkipped(step: SingleStep, reason: IneffectiveStepReason): StepFailureReason | null {
  if (reason.kind === 'noCode' || reason.kind === 'notInCode') return { kind: 'unsupported', refusal: reason };
  return isAssertion(step) && (reason.kind === 'noNodeMatches' || reason.kind === 'nodesConflict') ? { kind: 'notChecked', reason } : null;
}

/** This many steps without events take about as long as the events between two yields. */
const STEPS_PER_YIELD = 64;

/**
 * Estimates the scenario's progress. `from` says where the current step began and how long it should run; the step ends then, or
 * when the scenario reaches its event limit. A `repeat` has a part for each unrolled step.
 */
function progressAt(
  { simulation }: ScenarioRunEnvironment,
  number: number,
  of: number,
  from: { readonly time: number; readonly events: number; readonly byMs: number; readonly part: number; readonly parts: number },
): WorkProgress {
  const { now, eventCount } = simulation;
  const byTime = from.byMs === 0 ? 0 : (now - from.time) / from.byMs;
  const byEvents = (eventCount - from.events) / (EVENTS_MAX - from.events);
  const stepShare = (from.part + Math.min(1, Math.max(byTime, byEvents))) / from.parts;
  return { share: (number - 1 + stepShare) / of, step: { number, of }, events: eventCount, time: now };
}

/** Runs a single step outside a scenario, followed by the events that are then due. Returns a report if it failed or had no effect. */
export function runStepResumable(step: SimulationAction, world: SteppableSimulation): ResumableScenarioStep<ActionProblem | null> {
  return reportingFailure(runAction(step, false, world, new EventBudget()));
}

/** Like `runStepResumable`, for an `until` step. */
export function runUntilResumable(
  step: UntilAction,
  world: SteppableSimulation,
  stateNow: () => ScenarioState,
): ResumableScenarioStep<ActionProblem | null> {
  return reportingFailure(runUntil(step, false, world, stateNow, new EventBudget()));
}

function* reportingFailure(work: ResumableScenarioStep<ActionProblem | null>): ResumableScenarioStep<ActionProblem | null> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof StepFailure) return { kind: 'failed', reason: error.fault };
    if (error instanceof LimitReached) return { kind: 'failed', reason: { kind: 'limit', limit: error.limit } };
    throw error;
  }
}

function* runAction(
  step: SimulationAction,
  exact: boolean,
  world: SteppableSimulation,
  budget: EventBudget,
): ResumableScenarioStep<ActionProblem | null> {
  const reason = yield* performAction(step, exact, world, budget);
  if (!exact) yield* runDueEvents(world, budget);
  return reason === null ? null : { kind: 'idle', reason };
}

function* runUntil(
  step: UntilAction,
  exact: boolean,
  world: SteppableSimulation,
  stateNow: () => ScenarioState,
  budget: EventBudget,
): ResumableScenarioStep<ActionProblem | null> {
  const problem = toProblem(yield* waitForExpectation(step, world, stateNow, budget));
  if (!exact) yield* runDueEvents(world, budget);
  return problem && { ...problem, waitedMs: step.withinMs };
}

function toProblem(differences: readonly ExpectationMismatch[]): Extract<ActionProblem, { kind: 'mismatch' }> | null {
  return differences.length === 0 ? null : { kind: 'mismatch', differences };
}
