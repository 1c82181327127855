/** Searches forwards or backwards through the recent simulation events that the UI keeps in memory. */
import type { Note, NoteKind, NoteValuesByKind } from '../../raft/notes.ts';
import type { NodeId } from '../../raft/types.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { EventWindow } from './eventWindow.ts';

/** The number of events that a search looks through. Events further away are unlikely to explain what is on screen. */
const MAX_SEARCHED_EVENTS = 4000;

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

/** Returns the newest event of `node`, up to event `until`, whose first recorded decision (`Note`) of kind `what` matches `predicate`. */
export function findLastDecisionEvent<K extends NoteKind>(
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
