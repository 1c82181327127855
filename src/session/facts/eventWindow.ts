// Looks up events in the event window, the range of events around the current playback position that the page holds in memory,
// and summarises client requests.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';

/** A range of a run's events with consecutive ids, oldest first. */
export type EventWindow = readonly TraceEvent[];

/** Returns the event with this id, or null if it lies outside the given window of loaded events. */
export function eventAt(events: EventWindow, id: EventId | null): TraceEvent | null {
  const first = events[0];
  if (id === null || first === undefined) return null;
  return events[id - first.id] ?? null;
}

// The state of a client request, as the UI displays it.

export interface ClientRequestSummary {
  readonly state: 'waiting' | 'done' | 'refused' | 'unknown';
  /** The virtual time from request to reply, or null while the request is pending. */
  readonly tookMs: VirtualMs | null;
  /** The leader to retry at, if the request was refused by a node that named another node as leader. */
  readonly redirect: NodeId | null;
}

const states = { pending: 'waiting', ok: 'done', refused: 'refused', unknown: 'unknown' } as const;

export function summarizeClientRequest({ status, to, leader, submittedAt, resolvedAt }: RequestRecord): ClientRequestSummary {
  return {
    state: states[status],
    tookMs: resolvedAt === null ? null : resolvedAt - submittedAt,
    redirect: status === 'refused' && leader !== to ? leader : null,
  };
}

/**
 * Returns the log index at which a leader appended the request. Null if the node was not the leader, handled the request only
 * later because it was paused, or if that event is no longer in `events`.
 */
export function logIndexOfRequest(request: RequestRecord, events: readonly TraceEvent[]): LogIndex | null {
  for (let i = firstEventAt(events, request.submittedAt); i < events.length; i += 1) {
    const event = events[i];
    if (event === undefined || event.time > request.submittedAt) return null;
    for (const each of event.notes) {
      if (each.what === 'proposed' && each.values.request === request.id) return each.values.index;
    }
  }
  return null;
}

function firstEventAt(events: readonly TraceEvent[], time: VirtualMs): number {
  return partitionPoint(events, (event) => event.time < time);
}
