// Searches the event window, which is the range of events around the cursor that the page holds in memory. Also summarises client requests.

import { partitionPoint } from '../../base/partitionPoint.ts';
import type { Note, NoteKind, NoteValuesByKind } from '../../raft/notes.ts';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';

/** The number of events that a search looks through. Events further away are unlikely to explain what is on screen. */
const MAX_SEARCHED_EVENTS = 4000;

/** A range of a run's events with consecutive ids, oldest first. */
export type EventWindow = readonly TraceEvent[];

/** Returns the event with this id, or null if it lies outside the window. */
export function eventAt(events: EventWindow, id: EventId | null): TraceEvent | null {
  const first = events[0];
  if (id === null || first === undefined) return null;
  return events[id - first.id] ?? null;
}

/**
 * Returns the newest event that matches `predicate`, searching backwards from event `until` (inclusive). Returns null on reaching
 * an event before the time `since`, or after `MAX_SEARCHED_EVENTS`.
 */
export function findEventBackward(
  events: EventWindow,
  until: EventId,
  predicate: (event: TraceEvent) => boolean,
  since: VirtualMs = -Infinity,
): TraceEvent | null {
  const first = events[0];
  if (first === undefined) return null;
  const start = Math.min(until - first.id, events.length - 1);
  for (let at = start; at >= Math.max(0, start - MAX_SEARCHED_EVENTS); at -= 1) {
    const event = events[at];
    if (event === undefined || event.time < since) return null;
    if (predicate(event)) return event;
  }
  return null;
}

/** Returns the first recorded event after `after` that matches `predicate`. Null if none of the next `MAX_SEARCHED_EVENTS` does. */
export function findEventForward(events: EventWindow, after: EventId, predicate: (event: TraceEvent) => boolean): TraceEvent | null {
  const first = events[0];
  if (first === undefined) return null;
  const start = Math.max(0, after + 1 - first.id);
  for (let at = start; at < Math.min(events.length, start + MAX_SEARCHED_EVENTS); at += 1) {
    const event = events[at];
    if (event !== undefined && predicate(event)) return event;
  }
  return null;
}

/** Returns the event's first note of the given kind, or null. A note records a decision that a node made. */
export function findEventDecisionNote<K extends NoteKind>(
  event: TraceEvent,
  what: K,
): { readonly rule: Note['rule']; readonly values: NoteValuesByKind[K] } | null {
  const found = event.notes.find((note) => note.what === what);
  return (found as { rule: Note['rule']; values: NoteValuesByKind[K] } | undefined) ?? null;
}

/** Returns the newest event of `node`, up to event `until`, whose first note of kind `what` matches `predicate`. */
export function lastEventWithNote<K extends NoteKind>(
  events: EventWindow,
  until: EventId,
  node: NodeId,
  what: K,
  predicate: (values: NoteValuesByKind[K]) => boolean = () => true,
): TraceEvent | null {
  return findEventBackward(events, until, (event) => {
    if (event.node !== node) return false;
    const found = findEventDecisionNote(event, what);
    return found !== null && predicate(found.values);
  });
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
