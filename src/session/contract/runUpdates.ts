// How a run travels from the engine to the page: segments of events, and what changed of each node.

import type { Session } from '../../raft/state.ts';
import type { ClientId, DictValue, Entry } from '../../raft/types.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';
import type { NodeChange } from './foresight.ts';
import type { NodeFrame } from './frame.ts';

// What changed of a node between two frames, small enough to be posted sixty times a second.

/** Everything but the log and the maps, and of those only what is new. */
export interface NodeDelta {
  readonly facts: Facts;
  /** The first `drop` entries go, the next `keep` stay, then come these; null: unchanged. */
  readonly log: { readonly drop: number; readonly keep: number; readonly append: readonly Entry[] } | null;
  readonly dict: MapDelta<string, DictValue> | null;
  readonly sessions: MapDelta<ClientId, Session> | null;
}

/** Keys that changed (null: the key is gone), or a whole new map. */
interface MapDelta<K, V> {
  readonly fresh: boolean;
  readonly changes: readonly (readonly [K, V | null])[];
}

type Facts = Omit<NodeFrame, 'entries' | 'dict' | 'sessions'>;

/** What changed from `before` to `after`; null: nothing. Without `before` everything is new. */
export function nodeDelta(before: NodeFrame | null, after: NodeFrame): NodeDelta | null {
  const log = before?.entries === after.entries ? null : logChange(before?.entries ?? [], after.entries);
  const dict = before?.dict === after.dict ? null : mapChange(before?.dict, after.dict);
  const sessions = before?.sessions === after.sessions ? null : mapChange(before?.sessions, after.sessions);
  const same = log === null && dict === null && sessions === null;
  if (same && before !== null && textOf(before) === textOf(after)) return null;
  return { facts: factsOf(after), log, dict, sessions };
}

/** The frame that `delta` makes of `before`. */
export function applyNodeDelta(before: NodeFrame | null, delta: NodeDelta): NodeFrame {
  const { facts, log, dict, sessions } = delta;
  const had = before?.entries ?? [];
  return {
    ...facts,
    entries: log === null ? had : [...had.slice(log.drop, log.drop + log.keep), ...log.append],
    dict: dict === null ? (before?.dict ?? new Map()) : applyMapDelta(before?.dict, dict),
    sessions: sessions === null ? (before?.sessions ?? new Map()) : applyMapDelta(before?.sessions, sessions),
  };
}

/** Compaction takes entries from the front, truncation and appending change the end. */
function logChange(had: readonly Entry[], now: readonly Entry[]): NodeDelta['log'] {
  const first = now[0];
  const at = first === undefined ? -1 : first.index - (had[0]?.index ?? 0);
  const drop = first !== undefined && had[at] === first ? at : had.length;
  let keep = 0;
  while (keep < now.length && drop + keep < had.length && had[drop + keep] === now[keep]) keep += 1;
  return { drop, keep, append: now.slice(keep) };
}

function mapChange<K, V>(before: ReadonlyMap<K, V> | undefined, now: ReadonlyMap<K, V>): MapDelta<K, V> {
  if (before === undefined || before.size === 0) return { fresh: true, changes: [...now] };
  const changes: [K, V | null][] = [];
  for (const [key, value] of now) if (before.get(key) !== value) changes.push([key, value]);
  for (const key of before.keys()) if (!now.has(key)) changes.push([key, null]);
  return { fresh: false, changes };
}

function applyMapDelta<K, V>(before: ReadonlyMap<K, V> | undefined, { fresh, changes }: MapDelta<K, V>): ReadonlyMap<K, V> {
  const next = new Map(fresh ? [] : before);
  for (const [key, value] of changes) {
    if (value === null) next.delete(key);
    else next.set(key, value);
  }
  return next;
}

function factsOf({ entries: _entries, dict: _dict, sessions: _sessions, ...facts }: NodeFrame): Facts {
  return facts;
}

const texts = new WeakMap<NodeFrame, string>();

/** Facts are small: comparing their text is the simplest way that can't forget a field. */
function textOf(frame: NodeFrame): string {
  const known = texts.get(frame);
  if (known !== undefined) return known;
  const text = JSON.stringify(factsOf(frame));
  texts.set(frame, text);
  return text;
}

// A segment of a run as the page holds it: events without a gap, and how the nodes stood all along.

export interface RunSegment {
  readonly events: readonly TraceEvent[];
  /** How each node stood before the first event, then what changed, in order. */
  readonly changes: readonly NodeChange[];
}

/** The page drops its oldest events when they weigh more than this together; a usual one weighs 1. */
export const WINDOW_LIMIT = 9000;
/** So many entries in its lists take as much memory as a usual event, and so many characters of a snapshot. */
const LISTED = 400;
const WRITTEN = 1600;

/** What an event takes of the page's memory, against a usual one: some hold whole logs. */
export function weightOf({ message, sent, persist }: TraceEvent): number {
  let listed = listedIn(message);
  for (const envelope of sent) listed += listedIn(envelope);
  for (const { append, snapshot } of persist) listed += append.length / LISTED + (snapshot === null ? 0 : snapshot.data.length / WRITTEN);
  return 1 + Math.floor(listed);
}

function listedIn(envelope: Envelope | null): number {
  if (envelope?.message.type === 'AppendEntries') return envelope.message.entries.length / LISTED;
  return envelope?.message.type === 'InstallSnapshot' ? envelope.message.data.length / WRITTEN : 0;
}

/** Events with ids from `keepFrom` to `keepTo` stay (null: none do), and how the nodes stood until then; then come these. */
export interface EventsDelta extends RunSegment {
  readonly keepFrom: EventId;
  readonly keepTo: EventId | null;
}

/** What the page holds after `delta`. */
export function applyEvents(held: RunSegment, { keepFrom, keepTo, events, changes }: EventsDelta): RunSegment {
  if (keepTo === null) return { events, changes };
  const first = held.events[0]?.id ?? keepTo + 1;
  const kept = held.events.slice(Math.max(0, keepFrom - first), Math.max(0, keepTo - first + 1));
  const known =
    changes.length === 0 && (held.changes.at(-1)?.event ?? 0) <= keepTo
      ? held.changes
      : [...held.changes.filter(({ event }) => event <= keepTo), ...changes];
  return { events: [...kept, ...events], changes: keepFrom > first ? changesFrom(known, keepFrom) : known };
}

/** `changes` for a segment that begins with event `first`: of what was before, only how each node stood in the end. */
export function changesFrom(changes: readonly NodeChange[], first: EventId): readonly NodeChange[] {
  const before = new Map<string, NodeChange>();
  let at = 0;
  for (let change = changes[0]; change !== undefined && change.event < first; change = changes[(at += 1)]) before.set(change.node, change);
  return before.size === at ? changes : [...before.values(), ...changes.slice(at)];
}
