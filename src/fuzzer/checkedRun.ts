/**
 * Extends the simulation harness for fuzzing: it records the first failure, limits the number of events, filters the injected
 * faults, and records where nodes behave differently from the Raft paper.
 */
import { SimulationHarness } from '../hosts/inline/harness.ts';
import { BuiltInRaftProgram, type NodeProgram, createNodeProgram } from '../hosts/nodeProgram.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { NodeId } from '../raft/types.ts';
import type { ScenarioRunEnvironment } from '../scenarios/world.ts';
import { LimitReached } from '../simulation/limits.ts';
import { Simulation } from '../simulation/simulation.ts';
import type { RecordedCommand, RunCommand } from '../trace/command.ts';
import type { TraceEvent } from '../trace/event.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';
import type { RunSetup } from '../trace/run.ts';
import type { BrokenAssumption, Violation } from '../trace/verdict.ts';
import { compareStepsWithFigure2, compareStepsWithReference, watchRulesForDivergence } from './divergence.ts';
import { type DivergenceFromPaper, type LivenessGoal, type FailureKind, violatedPropertyName } from './fuzzTypes.ts';

/**
 * A failure together with the event and the virtual time at which it was detected. `property` names the violated property, and
 * `harm` holds the details.
 */
export interface DetectedFailure {
  readonly property: string;
  readonly harm: FailureKind;
  readonly event: number;
  readonly time: VirtualMs;
  /** The earlier commands that broke an assumption of Raft, if there were any. */
  readonly brokenAssumptions?: readonly BrokenAssumption[];
}

/**
 * The default limit on the events of one run, which is about two seconds of work. The longest of thousands of runs with the
 * paper's rules had a sixth of this. Without a limit, a livelocked run would keep the fuzzer busy for minutes and look like a
 * hang.
 */
export const DEFAULT_MAX_RUN_EVENTS = 200_000;

/**
 * The limit on the events of a replay of a failing run. Faulty nodes may reply to each other for ever, and a step that delivers
 * all messages would then never end.
 */
export const MAX_REPLAY_EVENTS = 60_000;

/** Controls which faults may be injected into a fuzz run (`CheckedRun`), and which failures end it. */
export interface CheckedRunOptions {
  readonly maxEvents?: number;
  /** Returns the command to apply in place of an injected fault, or null to skip it. */
  readonly mapFault?: (command: RunCommand) => RunCommand | null;
  /** Returns whether a failure ends the run. If not, it is added to `ignoredFailures` and the run continues. */
  readonly isFailure?: (failure: FailureKind) => boolean;
  /** Skips the liveness checks. */
  readonly safetyOnly?: boolean;
  /** Leaves out repair commands when there is nothing to repair, to keep a run short for a human reader. */
  readonly skipNeedlessRepairs?: boolean;
  /**
   * Controls the comparison with the paper. True compares every step in full and fills `divergences`. Null turns the comparison
   * off. By default, it does only as much as the fuzzer's guidance needs.
   */
  readonly compareSteps?: true | null;
  /** Runs in place of the cluster's user code. */
  readonly program?: NodeProgram | undefined;
}

/**
 * The point in a run at which fault injection ended and a liveness check began. `wait` is the check's goal, and `commands` and
 * `events` count what had happened by then.
 */
export interface LivenessCheckStart {
  readonly wait: LivenessGoal;
  readonly commands: number;
  readonly events: EventId;
  readonly time: VirtualMs;
}

/** A simulation that checks every invariant after every event and records the first failure. */
export class CheckedRun {
  readonly simulation: Simulation;
  readonly rules: Rules;
  readonly options: CheckedRunOptions;
  /**
   * True if the run has a user's complete Raft, rather than no user code or a single rule. Only the state that Figure 2 names can
   * be read from such nodes.
   */
  readonly runsUserCode: boolean;
  /** True if all nodes run the built-in Raft with the paper's rules unchanged. */
  readonly isReference: boolean;
  /** The first failure that counts, or null. The run need not continue after it. */
  finding: DetectedFailure | null = null;
  /** The earlier failures that `options.isFailure` rejected. */
  readonly ignoredFailures: DetectedFailure[] = [];
  /** The events in which a node decided differently from the paper. */
  readonly divergentEvents: EventId[] = [];
  /** The details of those divergences by event, where they are known. */
  readonly divergences = new Map<EventId, DivergenceFromPaper>();
  /** The start of the most recent liveness check. Null if there hasn't been one. */
  waiting: LivenessCheckStart | null = null;
  readonly #harness: SimulationHarness;
  #pendingDivergence: DivergenceFromPaper | boolean = false;

  constructor(setup: RunSetup, rules: Rules, commands: readonly RecordedCommand[] = [], options: CheckedRunOptions = {}) {
    const { code } = setup.cluster;
    this.rules = rules;
    this.options = options;
    this.runsUserCode = code !== undefined && code.rule === undefined;
    this.isReference = code === undefined && rules === paperRules;
    this.simulation = Simulation.create(setup, commands);
    this.#harness = new SimulationHarness(this.simulation, {
      program: this.#createProgram(setup),
      onEvent: (event, violations) => this.#afterEvent(event, violations),
    });
    for (const violation of this.#harness.checker.violations) this.report({ kind: 'violated', violation });
    // A rule can diverge while the nodes start. An explanation must not blame the first event for that.
    if (options.compareSteps === true) this.#pendingDivergence = false;
  }

  #afterEvent(event: TraceEvent, violations: readonly Violation[]): void {
    if (this.#pendingDivergence !== false) this.divergentEvents.push(event.id);
    if (typeof this.#pendingDivergence === 'object') this.divergences.set(event.id, this.#pendingDivergence);
    this.#pendingDivergence = false;
    for (const violation of violations) this.report({ kind: 'violated', violation });
    if (event.error !== null)
      this.report({ kind: 'stopped', node: event.node ?? '', error: event.error, ...(event.slip && { slip: event.slip }) });
  }

  #createProgram({ cluster }: RunSetup): NodeProgram {
    const { code } = cluster;
    const { compareSteps } = this.options;
    const onDivergence = (divergence: DivergenceFromPaper): void => void (this.#pendingDivergence = divergence);
    if (code === undefined) {
      if (compareSteps === null || this.isReference) return new BuiltInRaftProgram(this.rules);
      const program = new BuiltInRaftProgram(watchRulesForDivergence(this.rules, () => (this.#pendingDivergence ||= true)));
      return compareSteps === true ? compareStepsWithReference(program, onDivergence) : program;
    }
    const program = this.options.program ?? createNodeProgram(cluster);
    if (compareSteps === null) return program;
    return this.runsUserCode
      ? compareStepsWithFigure2(program, code.nodes, onDivergence)
      : compareStepsWithReference(program, onDivergence);
  }

  /** True if the linearizability check gave up, so that property is neither confirmed nor violated. */
  get isUndecided(): boolean {
    return this.#harness.checker.linearizable === 'unknown';
  }

  /** The violations so far, including those that `options.isFailure` rejected. */
  get violations(): readonly Violation[] {
    return this.#harness.checker.violations;
  }

  /** Returns whether `node` could be replaced now without breaking an assumption of Raft. */
  isSafeToReplace(node: NodeId): boolean {
    return this.#harness.checker.isSafeToReplace(node);
  }

  /** Records a failure at the current event, unless the run has already failed. */
  report(failure: FailureKind): void {
    if (this.finding !== null) return;
    const { eventCount: event, now: time } = this.simulation;
    const { brokenAssumptions } = this.#harness.checker;
    const finding = {
      property: violatedPropertyName(failure),
      harm: failure,
      event,
      time,
      ...(brokenAssumptions.length > 0 && { brokenAssumptions }),
    };
    // A run that has hit its event limit can't continue, so that failure is never ignored.
    if (failure.kind === 'overlong' || (this.options.isFailure?.(failure) ?? true)) this.finding = finding;
    else this.ignoredFailures.push(finding);
  }

  /** Records that fault injection ends here, and that the run only waits for `goal` from now on. */
  beginLivenessCheck(goal: LivenessGoal): void {
    const { commandsDone: commands, eventCount: events, now: time } = this.simulation;
    this.waiting = { wait: goal, commands, events, time };
  }

  /** Runs the next event if one is due by `until`, and returns whether it did. Reports a failure if the run has reached its event limit. */
  step(until: VirtualMs): boolean {
    return this.simulation.eventCount < (this.options.maxEvents ?? DEFAULT_MAX_RUN_EVENTS) ? this.#next(until) : this.#giveUp();
  }

  #next(until: VirtualMs): boolean {
    try {
      return this.#harness.step(until);
    } catch (error) {
      if (error instanceof LimitReached) return this.#giveUp();
      throw error;
    }
  }

  #giveUp(): false {
    this.report({ kind: 'overlong', events: this.simulation.eventCount });
    return false;
  }

  /** Runs all events up to the time `until`, or up to the first failure. */
  runUntil(until: VirtualMs): void {
    while (this.finding === null && this.step(until));
  }

  /** Applies a fault or request, as mapped by `options.mapFault`. Returns false if it is forbidden or not applicable now. */
  injectFault(command: RunCommand): boolean {
    const allowed = this.options.mapFault === undefined ? command : this.options.mapFault(command);
    return allowed !== null && this.apply(allowed);
  }

  /** Applies a repair, which `options.mapFault` can't forbid. Skips it if it isn't needed and `options.skipNeedlessRepairs` is set. */
  repair(command: RunCommand, isNeeded: boolean): void {
    if (isNeeded || this.options.skipNeedlessRepairs !== true) this.apply(command);
  }

  /** Applies `command` if it is applicable now, and returns whether it was. */
  apply(command: RunCommand): boolean {
    if (this.simulation.checkCommand(command) !== null) return false;
    this.simulation.recordCommand(command);
    this.#next(this.simulation.now);
    return true;
  }

  /** An adapter through which the steps of a scenario can drive this run. */
  get world(): ScenarioRunEnvironment {
    return {
      simulation: this.simulation,
      runOne: (until) => this.#harness.step(until),
      violations: () =>
        [...this.ignoredFailures, this.finding].flatMap((each) => (each?.harm.kind === 'violated' ? [each.harm.violation] : [])),
      linearizable: () => null,
      traceHash: () => '',
    };
  }
}
