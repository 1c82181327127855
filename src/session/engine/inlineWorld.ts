/**
 * Sets up the environment in which a scenario runs (simulation, checkers and trace hash) with all nodes on this thread. It serves
 * the command line, tests, and requests to the simulation worker that need a separate copy of a run.
 */
import { SimulationHarness } from '../../hosts/inline/harness.ts';
import type { ScenarioRunEnvironment } from '../../scenarios/world.ts';
import { type EventListener, Simulation } from '../../simulation/simulation.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';

export interface SameThreadSimulationOptions {
  /** Called for each event, after the checkers have seen it. */
  readonly listener?: EventListener;
  /** Makes the checkers compare entire logs after every event. */
  readonly thorough?: boolean;
  /** Recorded commands to replay, each at its original position in the run. */
  readonly commands?: readonly RecordedCommand[];
}

/** Creates a checked simulation at time 0, with all nodes on this thread, for the scenario runner to drive. */
export function createSameThreadSimulation(setup: RunSetup, options: SameThreadSimulationOptions = {}): ScenarioRunEnvironment {
  const { listener, thorough = false, commands = [] } = options;
  const hash = createTraceHash();
  const harness = new SimulationHarness(Simulation.create(setup, commands), { thorough, onEvent: (event) => hashEvent(hash, event) });
  const { simulation, checker } = harness;
  if (listener !== undefined) simulation.onEvent(listener);
  return {
    simulation,
    runOne: (until) => harness.step(until),
    violations: () => checker.violations,
    linearizable: () => (checker.linearizable === 'unknown' ? null : checker.linearizable === 'linearizable'),
    traceHash: () => traceDigest(hash),
  };
}
