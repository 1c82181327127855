/** Runs a recorded run again on this thread. */
import { startInlineRun, runToEventCount } from '../hosts/inline/inlineHost.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { EventListener, Simulation } from '../simulation/simulation.ts';
import type { EventId } from '../trace/names.ts';
import type { Run } from '../trace/run.ts';
import { createTraceHash, hashEvent, traceDigest } from '../trace/traceHash.ts';

/** Events 1 to `last` of `run`; `listener` hears of each. */
export function replayRun(run: Run, last: EventId, listener: EventListener, rules: Rules = paperRules): Simulation {
  const { simulation, host } = startInlineRun(run, run.commands, rules);
  simulation.onEvent(listener);
  runToEventCount(simulation, host, last);
  return simulation;
}

/** The hash of events 1 to `last`. */
export function traceOfRun(run: Run, last: EventId): string {
  const hash = createTraceHash();
  replayRun(run, last, (event) => hashEvent(hash, event));
  return traceDigest(hash);
}
