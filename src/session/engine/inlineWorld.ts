/** A scenario's world with its nodes on this thread: for the command line, for tests, and to find out what a scenario's commands are. */
import { createChecker } from '../../checking/checker.ts';
import { beginInline, runOne } from '../../hosts/inline/inlineHost.ts';
import type { ScenarioWorld } from '../../scenarios/world.ts';
import { type EventListener } from '../../simulation/simulation.ts';
import type { RecordedCommand } from '../../trace/command.ts';
import type { RunSetup } from '../../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../../trace/traceHash.ts';

export interface InlineWorldOptions {
  /** Hears of each event after the checkers have. */
  readonly listener?: EventListener;
  /** Compare whole logs after every event. */
  readonly thorough?: boolean;
  /** What a recorded run does, each at its place. */
  readonly commands?: readonly RecordedCommand[];
}

/** A world at time 0. */
export function createInlineWorld(setup: RunSetup, options: InlineWorldOptions = {}): ScenarioWorld {
  const { listener, thorough = false, commands = [] } = options;
  const { simulation, host } = beginInline(setup, commands);
  const hash = createTraceHash();
  const checker = createChecker(setup.cluster, simulation.observed, { thorough });
  simulation.onEvent((event, observed) => {
    hashEvent(hash, event);
    checker.afterEvent(event, observed, simulation.requests);
  });
  if (listener !== undefined) simulation.onEvent(listener);
  return {
    simulation,
    runOne: (until) => runOne(simulation, host, until),
    violations: () => checker.violations,
    linearizable: () => (checker.linearizable === 'unknown' ? null : checker.linearizable === 'linearizable'),
    traceHash: () => traceDigest(hash),
  };
}
