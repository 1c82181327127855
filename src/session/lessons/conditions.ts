// Evaluates the conditions and numeric expressions in a lesson's JSON file against the state of a run. Homework goals use the
// same conditions.

import { assertDefined } from '../../base/assert.ts';
import type {
  LessonConditionClause,
  EventPattern,
  ConditionValuePattern,
  LessonCondition,
  ConstantOrRunMeasurement,
  NodeStateForConditions,
} from '../../scenarios/lesson/lessonDocument.ts';
import type { RequestRecord, TraceEvent } from '../../trace/event.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type { NodeFrame } from '../contract/frame.ts';

/** The data on which a lesson's condition is evaluated: the nodes at one moment, and the events since the lesson's step began. */
export interface LessonConditionContext {
  readonly nodes: readonly NodeFrame[];
  readonly events: readonly TraceEvent[];
  /** The client requests of the whole run, not only of this step. */
  readonly requests: readonly RequestRecord[];
  /** The names of the properties that have been violated. */
  readonly broken: readonly string[];
}

/** Returns whether every clause of a lesson's condition is true. */
export function conditionHolds(condition: LessonCondition, context: LessonConditionContext): boolean {
  return condition.every((clause) => clauseHolds(clause, context));
}

function clauseHolds(clause: LessonConditionClause, context: LessonConditionContext): boolean {
  switch (clause.is) {
    case 'node':
      return matchesExpectedPattern(clause.facts, nodeFieldsById(context, clause.node));
    case 'count':
      return matchesExpectedPattern(clause.nodes, findMatchingNodes(clause.facts, context).length);
    case 'every':
      return findMatchingNodes(clause.facts, context).length === context.nodes.length;
    case 'did':
      return matchesExpectedPattern(clause.times, findMatchingEvents(clause.event, context).length);
    case 'request':
      return context.requests.some((request) => matchesExpectedPattern(clause.facts, request));
    case 'broken':
      return context.broken.includes(clause.property);
    case 'any':
      return clause.of.some((each) => conditionHolds(each, context));
    case 'not':
      return !conditionHolds(clause.of, context);
  }
}

/** Evaluates a lesson's numeric expression: a constant, a node's field, or a count of matching nodes, requests or events. */
export function evaluateNumericExpression(reading: ConstantOrRunMeasurement, context: LessonConditionContext): number {
  switch (reading.is) {
    case 'number':
      return reading.number;
    case 'nodes':
      return findMatchingNodes(reading.facts, context).length;
    case 'requests':
      return context.requests.filter((request) => matchesExpectedPattern(reading.facts, request)).length;
    case 'times':
      return findMatchingEvents(reading.event, context).length;
    case 'field': {
      let value: unknown = nodeFieldsById(context, reading.node);
      for (const key of reading.path) value = fieldOf(value, key);
      // A missing value, such as an entry beyond the end of the log, counts as 0.
      return typeof value === 'number' ? value : 0;
    }
  }
}

/** Returns the ids of the nodes whose state matches `facts`, a pattern of field values from a lesson's condition. */
export function findMatchingNodes(facts: ConditionValuePattern, { nodes }: Pick<LessonConditionContext, 'nodes'>): string[] {
  return nodes.filter((node) => matchesExpectedPattern(facts, nodeFieldsForConditions(node))).map(({ id }) => id);
}

export function findMatchingEvents(pattern: EventPattern, { events }: Pick<LessonConditionContext, 'events'>): TraceEvent[] {
  return events.filter((event) => matchEventPattern(event, pattern) !== null);
}

/**
 * Matches an event against a lesson's pattern. Returns the event's time merged with the fields of its message, its command and
 * the matching recorded decision (`Note`), or null if the event does not match.
 */
export function matchEventPattern(event: TraceEvent, { node, note, command, message, with: expected }: EventPattern): object | null {
  if (node !== null && !matchesExpectedPattern(node, event.node)) return null;
  if (command !== null && event.command?.type !== command) return null;
  const handled = event.kind === 'deliver' ? event.message?.message : undefined;
  if (message !== null && handled?.type !== message) return null;
  const notes = note === null ? [null] : event.notes.filter(({ what }) => what === note);
  for (const each of notes) {
    // Typed as plain objects, because a spread would make TypeScript compute every combination of message, command and note.
    const sources: readonly object[] = [{ time: event.time }, handled ?? {}, event.command ?? {}, each?.values ?? {}];
    const values = Object.assign({}, ...sources) as object;
    if (matchesExpectedPattern(expected, values)) return values;
  }
  return null;
}

/**
 * Returns whether `actual` matches the pattern `expected`. Primitives must be equal, arrays match element by element, and objects
 * match on the keys that the pattern names. The keys `least`, `most`, `not` and `in` are operators:
 *
 *   matchesExpectedPattern({ term: { least: 2 } }, { term: 3, role: 'leader' }) // → true
 */
export function matchesExpectedPattern(expected: ConditionValuePattern, actual: unknown): boolean {
  if (Array.isArray(expected)) {
    const all = expected as readonly ConditionValuePattern[];
    return Array.isArray(actual) && actual.length === all.length && all.every((each, i) => matchesExpectedPattern(each, actual[i]));
  }
  if (typeof expected !== 'object' || expected === null) return expected === actual;
  const { least, most, not, in: some, ...others } = expected as Readonly<Record<string, ConditionValuePattern>>;
  if (least !== undefined && !(typeof actual === 'number' && actual >= Number(least))) return false;
  if (most !== undefined && !(typeof actual === 'number' && actual <= Number(most))) return false;
  if (not !== undefined && matchesExpectedPattern(not, actual)) return false;
  if (Array.isArray(some) && !some.some((each: ConditionValuePattern) => matchesExpectedPattern(each, actual))) return false;
  return Object.entries(others).every(([key, value]) => matchesExpectedPattern(value, fieldOf(actual, key)));
}

function nodeFieldsById({ nodes }: LessonConditionContext, id: string): NodeStateForConditions {
  return nodeFieldsForConditions(
    assertDefined(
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

/** An unchanged node is the same object from frame to frame, so its fields can be cached by identity. */
const fieldsCache = new WeakMap<NodeFrame, NodeStateForConditions>();

/** Returns a node's state under the field names that lesson conditions use. */
export function nodeFieldsForConditions(node: NodeFrame): NodeStateForConditions {
  const known = fieldsCache.get(node);
  if (known !== undefined) return known;
  const fields = buildConditionFields(node);
  fieldsCache.set(node, fields);
  return fields;
}

function buildConditionFields(node: NodeFrame): NodeStateForConditions {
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
    lastAppliedWrite:
      entries.findLast(
        ({ index, command }) => index <= node.lastApplied && command !== null && !('config' in command) && !('read' in command),
      )?.index ?? snapshotIndex,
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

/**
 * Builds the context for evaluating a lesson's or homework's conditions at the current playback position. It includes only the
 * events since the lesson's step or the homework task began.
 */
export function buildLessonConditionContext({
  frame,
  events,
  story,
}: Pick<ClusterState, 'frame' | 'events' | 'story'>): LessonConditionContext {
  const begun = (story?.lesson ?? story?.task)?.begins.event ?? 0;
  const { nodes, requests, invariants, unmaskedInvariants = invariants, eventCount } = frame;
  return {
    nodes,
    requests,
    events: events.filter(({ id }) => id > begun && id <= eventCount),
    broken: unmaskedInvariants.filter(({ violation }) => violation !== null).map(({ property }) => property),
  };
}

/** Returns what the pattern `facts` expects of one field, or undefined if it expects nothing of it. */
export function expectedField(facts: ConditionValuePattern, field: string): ConditionValuePattern | undefined {
  return typeof facts === 'object' && facts !== null && !Array.isArray(facts)
    ? (facts as Readonly<Record<string, ConditionValuePattern>>)[field]
    : undefined;
}
