/** The events of a run, to be read. */
import { beginInline, runEvents } from '../../hosts/inline/inlineHost.ts';
import type { Rules } from '../../raft/rules.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import type { Run } from '../../trace/run.ts';

/** Events 1 to `last` of `run`; of a long run only commands and the end. */
export function eventsOfRun(run: Run, last: EventId, rules: Rules): TraceEvent[] {
  const { simulation, host } = beginInline(run, run.commands, rules);
  const events: TraceEvent[] = [];
  simulation.onEvent((event) => {
    if (event.kind === 'command' || event.id > last - 60) events.push(event);
  });
  runEvents(simulation, host, last);
  return events;
}
