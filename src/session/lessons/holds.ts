// Whether what a lesson says of a moment is so, and the numbers that it reads there.

import { present } from '../../base/assert.ts';
import type {
  ConditionClause,
  EventPattern,
  ExpectedValue,
  LessonCondition,
  MeasuredNumber,
  NodeSight,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { NodeFrame } from '../contract/frame.ts';

/** A moment, and what has happened since the step began. */
export interface SeenMoment {
  readonly nodes: readonly NodeFrame[];
  readonly events: readonly TraceEvent[];
  /** Of the whole run. */
  readonly requests: readonly RequestRecord[];
  /** Properties that were violated. */
  readonly broken: readonly string[];
}

export function holds(condition: LessonCondition, seen: SeenMoment): boolean {
  return condition.every((clause) => clauseHolds(clause, seen));
}

function clauseHolds(clause: ConditionClause, seen: SeenMoment): boolean {
  switch (clause.is) {
    case 'node':
      return fits(clause.facts, sightIn(seen, clause.node));
    case 'count':
      return fits(clause.nodes, nodesLike(clause.facts, seen).length);
    case 'every':
      return nodesLike(clause.facts, seen).length === seen.nodes.length;
    case 'did':
      return fits(clause.times, eventsLike(clause.event, seen).length);
    case 'request':
      return seen.requests.some((request) => fits(clause.facts, request));
    case 'broken':
      return seen.broken.includes(clause.property);
    case 'any':
      return clause.of.some((each) => holds(each, seen));
    case 'not':
      return !holds(clause.of, seen);
  }
}

export function read(reading: MeasuredNumber, seen: SeenMoment): number {
  switch (reading.is) {
    case 'number':
      return reading.number;
    case 'nodes':
      return nodesLike(reading.facts, seen).length;
    case 'requests':
      return seen.requests.filter((request) => fits(reading.facts, request)).length;
    case 'times':
      return eventsLike(reading.event, seen).length;
    case 'field': {
      let value: unknown = sightIn(seen, reading.node);
      for (const key of reading.path) value = fieldOf(value, key);
      // Of what isn't there, such as the entry at an index, there is none.
      return typeof value === 'number' ? value : 0;
    }
  }
}

/** Ids of the nodes that are like this. */
export function nodesLike(facts: ExpectedValue, { nodes }: Pick<SeenMoment, 'nodes'>): string[] {
  return nodes.filter((node) => fits(facts, sightOf(node))).map(({ id }) => id);
}

export function eventsLike(pattern: EventPattern, { events }: Pick<SeenMoment, 'events'>): TraceEvent[] {
  return events.filter((event) => valuesOf(event, pattern) !== null);
}

/** What the event says of itself where it is like this: the fields of its note, of its command, of its message, and its time. Null: it isn't. */
export function valuesOf(event: TraceEvent, { node, note, command, message, with: wanted }: EventPattern): object | null {
  if (node !== null && !fits(node, event.node)) return null;
  if (command !== null && event.command?.type !== command) return null;
  const handled = event.kind === 'deliver' ? event.message?.message : undefined;
  if (message !== null && handled?.type !== message) return null;
  const notes = note === null ? [null] : event.notes.filter(({ what }) => what === note);
  for (const each of notes) {
    // As objects, no more: a spread would make a type of every message with every command with every note.
    const told: readonly object[] = [{ time: event.time }, handled ?? {}, event.command ?? {}, each?.values ?? {}];
    const values = Object.assign({}, ...told) as object;
    if (fits(wanted, values)) return values;
  }
  return null;
}

/** Is `actual` what was wanted? See ExpectedValue. */
export function fits(wanted: ExpectedValue, actual: unknown): boolean {
  if (Array.isArray(wanted)) {
    const all = wanted as readonly ExpectedValue[];
    return Array.isArray(actual) && actual.length === all.length && all.every((each, i) => fits(each, actual[i]));
  }
  if (typeof wanted !== 'object' || wanted === null) return wanted === actual;
  const { least, most, not, in: some, ...others } = wanted as Readonly<Record<string, ExpectedValue>>;
  if (least !== undefined && !(typeof actual === 'number' && actual >= Number(least))) return false;
  if (most !== undefined && !(typeof actual === 'number' && actual <= Number(most))) return false;
  if (not !== undefined && fits(not, actual)) return false;
  if (Array.isArray(some) && !some.some((each: ExpectedValue) => fits(each, actual))) return false;
  return Object.entries(others).every(([key, value]) => fits(value, fieldOf(actual, key)));
}

function sightIn({ nodes }: SeenMoment, id: string): NodeSight {
  return sightOf(
    present(
      nodes.find((node) => node.id === id),
      `node ${id}`,
    ),
  );
}

function fieldOf(value: unknown, key: string): unknown {
  return typeof value === 'object' && value !== null && Object.hasOwn(value, key)
    ? (value as Readonly<Record<string, unknown>>)[key]
    : undefined;
}

// What a lesson's conditions see of a node.

/** An unchanged node is the same object from frame to frame, and so is this. */
const sights = new WeakMap<NodeFrame, NodeSight>();

export function sightOf(node: NodeFrame): NodeSight {
  const known = sights.get(node);
  if (known !== undefined) return known;
  const sight = make(node);
  sights.set(node, sight);
  return sight;
}

function make(node: NodeFrame): NodeSight {
  const { status, role, votes, entries, snapshotIndex, snapshotTerm, progress } = node;
  const known = Object.entries(progress).flatMap(([peer, each]) => (each === undefined ? [] : [[peer, each] as const]));
  return {
    up: status !== 'down',
    paused: status === 'paused',
    role,
    term: node.currentTerm,
    votedFor: node.votedFor,
    leader: node.leaderId,
    votes: Object.values(votes).filter((granted) => granted).length,
    log: entries.map(({ term }) => term),
    entries: Object.fromEntries(entries.map(({ index, term }) => [index, term])),
    lastIndex: snapshotIndex + entries.length,
    lastTerm: entries.at(-1)?.term ?? snapshotTerm,
    commitIndex: node.commitIndex,
    lastApplied: node.lastApplied,
    durableIndex: node.durableIndex,
    snapshotIndex,
    state: Object.fromEntries(node.dict),
    voters: node.config.voters,
    votersOutgoing: node.config.votersOutgoing,
    learners: node.config.learners,
    nextIndex: Object.fromEntries(known.map(([peer, { nextIndex }]) => [peer, nextIndex])),
    matchIndex: Object.fromEntries(known.map(([peer, { matchIndex }]) => [peer, matchIndex])),
  };
}

// The page's moment as a lesson's conditions see it.

/** With what has happened since the lesson's step or the task began. */
export function seenOn({ frame, events, story }: Pick<ClusterState, 'frame' | 'events' | 'story'>): SeenMoment {
  const begun = (story?.lesson ?? story?.task)?.begins.event ?? 0;
  const { nodes, requests, invariants, judged = invariants, eventCount } = frame;
  return {
    nodes,
    requests,
    events: events.filter(({ id }) => id > begun && id <= eventCount),
    broken: judged.filter(({ violation }) => violation !== null).map(({ property }) => property),
  };
}
