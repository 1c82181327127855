// Finding events in the window around the cursor, and from them how a client's request stands.

import type { Note, NoteKind, NoteValues } from '../../raft/notes.ts';
import type { LogIndex, NodeId } from '../../raft/types.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';

/** How far back a search goes: beyond, an answer would be history and not a reason for what is on screen. */
const SEARCH_EVENTS = 4000;

export type Events = readonly TraceEvent[];

/** The event with this id; null when it lies outside the window. */
export function eventAt(events: Events, id: EventId | null): TraceEvent | null {
  const first = events[0];
  if (id === null || first === undefined) return null;
  return events[id - first.id] ?? null;
}

/** The newest event up to `until` (inclusive), not before the time `since`, that `wanted` accepts; null when none of the last few thousand does. */
export function findBack(
  events: Events,
  until: EventId,
  wanted: (event: TraceEvent) => boolean,
  since: VirtualMs = -Infinity,
): TraceEvent | null {
  const first = events[0];
  if (first === undefined) return null;
  const start = Math.min(until - first.id, events.length - 1);
  for (let at = start; at >= Math.max(0, start - SEARCH_EVENTS); at -= 1) {
    const event = events[at];
    if (event === undefined || event.time < since) return null;
    if (wanted(event)) return event;
  }
  return null;
}

/** The first event after `after` that `wanted` accepts, in the future that is already known. */
export function findAhead(events: Events, after: EventId, wanted: (event: TraceEvent) => boolean): TraceEvent | null {
  const first = events[0];
  if (first === undefined) return null;
  const start = Math.max(0, after + 1 - first.id);
  for (let at = start; at < Math.min(events.length, start + SEARCH_EVENTS); at += 1) {
    const event = events[at];
    if (event !== undefined && wanted(event)) return event;
  }
  return null;
}

/** The first note of one kind in `event`; null when it has none. */
export function noteOf<K extends NoteKind>(
  event: TraceEvent,
  what: K,
): { readonly rule: Note['rule']; readonly values: NoteValues[K] } | null {
  const found = event.notes.find((note) => note.what === what);
  return (found as { rule: Note['rule']; values: NoteValues[K] } | undefined) ?? null;
}

/** The newest event of `node` with a note of this kind that `fits`. */
export function lastNote<K extends NoteKind>(
  events: Events,
  until: EventId,
  node: NodeId,
  what: K,
  fits: (values: NoteValues[K]) => boolean = () => true,
): TraceEvent | null {
  return findBack(events, until, (event) => {
    if (event.node !== node) return false;
    const found = noteOf(event, what);
    return found !== null && fits(found.values);
  });
}

// How a client's request stands, and where the leader put it.

export interface RequestStory {
  readonly state: 'waiting' | 'done' | 'refused' | 'unknown';
  /** Virtual time from asking to answer; null while it waits. */
  readonly tookMs: VirtualMs | null;
  /** Whom the refusing node named, if the request can go there. */
  readonly redirect: NodeId | null;
}

const states = { pending: 'waiting', ok: 'done', refused: 'refused', unknown: 'unknown' } as const;

export function requestStory({ status, to, leader, submittedAt, resolvedAt }: RequestRecord): RequestStory {
  return {
    state: states[status],
    tookMs: resolvedAt === null ? null : resolvedAt - submittedAt,
    redirect: status === 'refused' && leader !== to ? leader : null,
  };
}

/**
 * The log index a leader gave the request, by the note of the event that took
 * it. Null when the node was not leading, took it only later (it was paused),
 * or when that event is no longer among `events`.
 */
export function requestIndex(request: RequestRecord, events: readonly TraceEvent[]): LogIndex | null {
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
  let low = 0;
  let high = events.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((events[middle]?.time ?? Infinity) < time) low = middle + 1;
    else high = middle;
  }
  return low;
}
