/** Trace checks for the order of events and of client requests. */
import type { TraceLineCheck } from './format.ts';

/** Checks that event ids are consecutive, that time never goes backwards, and that an event changes only its own node. */
export function eventsInOrder(): TraceLineCheck {
  return function* ({ line, before }) {
    if (before === null) return;
    if (line.id !== before.id + 1) yield `event ${line.id} follows event ${before.id}`;
    if (line.time < before.time) yield `time goes back from ${before.time} to ${line.time}`;
    for (const id of Object.keys(line.nodes)) {
      if (id === line.node) continue;
      if (before.nodes[id] === undefined && line.command?.type === 'addNode') continue;
      const unchanged = JSON.stringify([line.nodes[id], line.processes[id]]) === JSON.stringify([before.nodes[id], before.processes[id]]);
      if (!unchanged) yield `${id} changes in an event of ${line.node ?? 'no node'}`;
    }
  };
}

/** Checks that client requests are numbered consecutively and that each gets at most one reply. */
export function requestsAnsweredOnce(): TraceLineCheck {
  const status = new Map<number, string>();
  return function* ({ line }) {
    for (const request of line.requests) {
      const known = status.get(request.id);
      if (known === undefined && request.id !== status.size + 1) yield `request ${request.id} follows request ${status.size}`;
      if (known !== undefined && known !== 'pending') yield `request ${request.id} is answered ${known} and then ${request.status}`;
      status.set(request.id, request.status);
    }
  };
}
