/**
 * Connects a simulation, its nodes and the invariant checker on the current thread. The fuzzer, the grader, the scenario runner and
 * tests all run their clusters through it.
 */
import { type Checker, type CheckerOptions, createChecker } from '../../checking/checker.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { Violation } from '../../trace/verdict.ts';
import { createNodeProgram, type NodeProgram } from '../nodeProgram.ts';
import { applyCommandNow, SameThreadHost, runOneEvent, runToEventCount, runUntilTime, startNodes } from './sameThreadHost.ts';

export interface InvariantCheckingOptions extends CheckerOptions {
  /** Whether the replies to clients are checked too. True by default. */
  readonly checkReplies?: boolean;
  /** Called after each event has been checked, with the new violations that it caused. */
  readonly onEvent?: (event: TraceEvent, violations: readonly Violation[]) => void;
}

export interface HarnessOptions extends InvariantCheckingOptions {
  /** The program that the nodes run. By default, the one that the cluster's setup names. */
  readonly program?: NodeProgram;
}

/**
 * Creates a checker and subscribes it to every event of `simulation`, whose nodes must have started but not yet run an event. Use
 * this instead of `SimulationHarness` if other code advances the simulation.
 */
export function attachChecker(simulation: Simulation, options: InvariantCheckingOptions = {}): Checker {
  const { checkReplies = true, onEvent } = options;
  const checker = createChecker(simulation.setup.cluster, simulation.observed, options);
  simulation.onEvent((event, observed) => {
    const violations = checker.afterEvent(event, observed, checkReplies ? simulation.requests : undefined);
    onEvent?.(event, violations);
  });
  return checker;
}

/** Runs a simulation synchronously, and checks every invariant after every event. A violation is recorded but doesn't stop the run. */
export class SimulationHarness {
  readonly simulation: Simulation;
  readonly checker: Checker;
  readonly #host: SameThreadHost;

  /**
   * Starts the nodes of a newly created `simulation`.
   * @throws NodeFailure if a node's program throws while it starts
   */
  constructor(simulation: Simulation, options: HarnessOptions = {}) {
    this.simulation = simulation;
    this.#host = new SameThreadHost(options.program ?? createNodeProgram(simulation.setup.cluster));
    startNodes(simulation, this.#host);
    this.checker = attachChecker(simulation, options);
  }

  /** Runs the next event if it is due by virtual time `until`, and returns whether there was one. */
  step(until: VirtualMs = Infinity): boolean {
    return runOneEvent(this.simulation, this.#host, until);
  }

  /** Runs all events up to and including virtual time `until`. */
  runUntil(until: VirtualMs): void {
    runUntilTime(this.simulation, this.#host, until);
  }

  /** Runs events until the run has `count` of them in total, or none is left. */
  runToEventCount(count: EventId): void {
    runToEventCount(this.simulation, this.#host, count);
  }

  /**
   * Records `command` in the run and executes it at the current virtual time.
   * @throws RangeError if the command is impossible in the current state
   */
  apply(command: RunCommand): void {
    applyCommandNow(this.simulation, this.#host, command);
  }
}
