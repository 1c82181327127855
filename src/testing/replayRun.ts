/** Replays a recorded run on this thread, for tests. */
import { startSameThreadRun, runToEventCount } from '../hosts/inline/sameThreadHost.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { EventListener, Simulation } from '../simulation/simulation.ts';
import type { EventId } from '../trace/ids.ts';
import type { Run } from '../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';

/** Replays events 1 to `last` of `run`, calling `listener` for each, and returns the simulation. */
export function replayRun(run: Run, last: EventId, listener: EventListener, rules: Rules = paperRules): Simulation {
  const { simulation, host } = startSameThreadRun(run, run.commands, rules);
  simulation.onEvent(listener);
  runToEventCount(simulation, host, last);
  return simulation;
}

/** Replays `run` and returns the trace hash of events 1 to `last`. */
export function traceHashOfRun(run: Run, last: EventId): string {
  const hash = createTraceHash();
  replayRun(run, last, (event) => hashEvent(hash, event));
  return traceDigest(hash);
}
