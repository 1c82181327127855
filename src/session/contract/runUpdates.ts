// Computes and applies the deltas by which the simulation worker keeps the page up to date: changes to each node, and changes to
// the range of events that the page holds.

import type { ClientSession } from '../../raft/state.ts';
import type { ClientId, DictValue, Entry } from '../../raft/types.ts';
import type { Envelope, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';
import type { NodeRoleChange } from './dryRun.ts';
import type { NodeFrame } from './frame.ts';

// Node deltas. They must be small enough to be posted sixty times a second.

/**
 * The difference between two successive snapshots of a node (`NodeFrame`). `facts` has all small fields in full; the log,
 * key-value store and sessions are sent as changes.
 */
export interface NodeDelta {
  readonly facts: SmallFields;
  /** Drop the first `drop` entries, keep the next `keep`, then add `append`. Null if the log is unchanged. */
  readonly log: { readonly drop: number; readonly keep: number; readonly append: readonly Entry[] } | null;
  readonly dict: MapDelta<string, DictValue> | null;
  readonly sessions: MapDelta<ClientId, ClientSession> | null;
}

/** The changed keys of a map, where a null value means deletion. If `fresh` is set, the changes apply to an empty map. */
interface MapDelta<K, V> {
  readonly fresh: boolean;
  readonly changes: readonly (readonly [K, V | null])[];
}

type SmallFields = Omit<NodeFrame, 'entries' | 'dict' | 'sessions'>;

/**
 * Computes the delta between two snapshots of a node, from `before` to `after`, or null if nothing changed. If `before` is null,
 * the delta holds the whole node.
 */
export function diffNodeFrames(before: NodeFrame | null, after: NodeFrame): NodeDelta | null {
  const log = before?.entries === after.entries ? null : diffLog(before?.entries ?? [], after.entries);
  const dict = before?.dict === after.dict ? null : diffMap(before?.dict, after.dict);
  const sessions = before?.sessions === after.sessions ? null : diffMap(before?.sessions, after.sessions);
  const same = log === null && dict === null && sessions === null;
  if (same && before !== null && smallFieldsJson(before) === smallFieldsJson(after)) return null;
  return { facts: smallFieldsOf(after), log, dict, sessions };
}

/** Applies a delta from `diffNodeFrames` to a node's previous display state, and returns the new one. */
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

/** Compares two logs by entry identity. Compaction removes entries from the front; truncation and appending change the end. */
function diffLog(had: readonly Entry[], now: readonly Entry[]): NodeDelta['log'] {
  const first = now[0];
  const at = first === undefined ? -1 : first.index - (had[0]?.index ?? 0);
  const drop = first !== undefined && had[at] === first ? at : had.length;
  let keep = 0;
  while (keep < now.length && drop + keep < had.length && had[drop + keep] === now[keep]) keep += 1;
  return { drop, keep, append: now.slice(keep) };
}

function diffMap<K, V>(before: ReadonlyMap<K, V> | undefined, now: ReadonlyMap<K, V>): MapDelta<K, V> {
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

function smallFieldsOf({ entries: _entries, dict: _dict, sessions: _sessions, ...facts }: NodeFrame): SmallFields {
  return facts;
}

const jsonCache = new WeakMap<NodeFrame, string>();

/** Returns the small fields as JSON, cached per frame. Comparing JSON is cheap here, and cannot miss a newly added field. */
function smallFieldsJson(frame: NodeFrame): string {
  const known = jsonCache.get(frame);
  if (known !== undefined) return known;
  const text = JSON.stringify(smallFieldsOf(frame));
  jsonCache.set(frame, text);
  return text;
}

// A contiguous range of a run's events, with the nodes' states throughout that range.

export interface RunEventSegment {
  readonly events: readonly TraceEvent[];
  /** Each node's status, role and term before the first event, followed by every later change in order. */
  readonly changes: readonly NodeRoleChange[];
}

/** The page drops its oldest events when their estimated total size (`eventMemoryWeight`) exceeds this limit. A typical event weighs 1. */
export const MAX_EVENT_WINDOW_WEIGHT = 9000;
/** The number of log entries, and of snapshot characters, that take as much memory as one typical event. */
const ENTRIES_PER_WEIGHT_UNIT = 400;
const SNAPSHOT_CHARS_PER_WEIGHT_UNIT = 1600;

/** Estimates an event's memory use as a multiple of a typical event's. Events that carry whole logs or snapshots weigh more. */
export function eventMemoryWeight({ message, sent, persist }: TraceEvent): number {
  let extraWeight = payloadWeight(message);
  for (const envelope of sent) extraWeight += payloadWeight(envelope);
  for (const { append, snapshot } of persist)
    extraWeight +=
      append.length / ENTRIES_PER_WEIGHT_UNIT + (snapshot === null ? 0 : snapshot.data.length / SNAPSHOT_CHARS_PER_WEIGHT_UNIT);
  return 1 + Math.floor(extraWeight);
}

function payloadWeight(envelope: Envelope | null): number {
  if (envelope?.message.type === 'AppendEntries') return envelope.message.entries.length / ENTRIES_PER_WEIGHT_UNIT;
  return envelope?.message.type === 'InstallSnapshot' ? envelope.message.data.length / SNAPSHOT_CHARS_PER_WEIGHT_UNIT : 0;
}

/**
 * A change to the range of a run's events that the page holds in memory: keep the events with ids from `keepFrom` to `keepTo` and
 * their node changes, then append the new ones. If `keepTo` is null, nothing is kept.
 */
export interface EventWindowDelta extends RunEventSegment {
  readonly keepFrom: EventId;
  readonly keepTo: EventId | null;
}

/** Applies a change sent by the simulation worker to the range of recent events that the UI keeps, and returns the new range. */
export function applyEventWindowDelta(held: RunEventSegment, { keepFrom, keepTo, events, changes }: EventWindowDelta): RunEventSegment {
  if (keepTo === null) return { events, changes };
  const first = held.events[0]?.id ?? keepTo + 1;
  const kept = held.events.slice(Math.max(0, keepFrom - first), Math.max(0, keepTo - first + 1));
  const known =
    changes.length === 0 && (held.changes.at(-1)?.event ?? 0) <= keepTo
      ? held.changes
      : [...held.changes.filter(({ event }) => event <= keepTo), ...changes];
  return { events: [...kept, ...events], changes: keepFrom > first ? trimNodeRoleChanges(known, keepFrom) : known };
}

/**
 * Trims a list of the nodes' role changes to the range of events that starts at event `first`. Of the earlier changes, only the
 * last one of each node remains.
 */
export function trimNodeRoleChanges(changes: readonly NodeRoleChange[], first: EventId): readonly NodeRoleChange[] {
  const before = new Map<string, NodeRoleChange>();
  let at = 0;
  for (let change = changes[0]; change !== undefined && change.event < first; change = changes[(at += 1)]) before.set(change.node, change);
  return before.size === at ? changes : [...before.values(), ...changes.slice(at)];
}
