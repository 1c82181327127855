// Validates the value of an `expect` or `until` step against the shape of the state, so that a typo is reported as an invalid
// document. Under `not`, a typo would otherwise make the expectation hold.

import { formatQuotedList } from '../../base/quote.ts';
import { listUnionMembers } from '../../base/typeLevel.ts';
import type { InvariantName } from '../../checking/invariants.ts';
import type { ClientRequestKind, Role } from '../../raft/types.ts';
import type { Json, MatcherDocument, ScenarioNodeState, ScenarioState } from '../../trace/scenario.ts';
import type { Expectation } from '../decodedScenario.ts';
import {
  isJsonObject,
  type JsonValueWithPath,
  readBoolean,
  readEnum,
  readKnownNodeId,
  readList,
  readNullable,
  readNumber,
  readObjectFields,
  readText,
  throwUnexpectedValue,
} from './reader.ts';
import { isNodeReference, type NodeScope, readStepNode } from './readNodeReference.ts';
import { MESSAGE_TYPES } from './readFilter.ts';

type MatcherName = keyof MatcherDocument;

const MATCHERS = listUnionMembers<MatcherName>({
  atLeast: true,
  atMost: true,
  oneOf: true,
  not: true,
  absent: true,
  length: true,
  last: true,
  contains: true,
});
const PROPERTIES = listUnionMembers<InvariantName>({
  'Election Safety': true,
  'One Vote': true,
  'Leader Append-Only': true,
  'Log Matching': true,
  'Leader Completeness': true,
  'State Machine Safety': true,
  'Monotone State': true,
  'State Order': true,
  'Commit Rule': true,
  'Match Index': true,
  'Persist Before Send': true,
  'Votes For Oneself': true,
  Configurations: true,
  'Truncation Safety': true,
  Linearizability: true,
  'Won Elections': true,
});

/** Returns true if `value` is an object with a matcher's key. Whether it is a matcher also depends on where it stands. */
export function hasMatcherKey(value: unknown): boolean {
  return isJsonObject(value) && MATCHERS.some((key) => Object.hasOwn(value, key));
}

/** What can stand at one place in the state. */
interface Shape {
  /** Validates a value that is neither a list nor an object. */
  readonly scalar?: (input: JsonValueWithPath, scope: NodeScope) => unknown;
  readonly isNumber?: true;
  readonly isNode?: true;
  readonly mayBeAbsent?: true;
  /** A list's elements. */
  readonly items?: Shape;
  /** An object with fixed keys. */
  readonly fields?: Readonly<Record<string, Shape>>;
  /** An object with any keys, or with node ids as keys. */
  readonly values?: Shape;
  readonly hasNodeKeys?: true;
}

const readAnyNumber = (input: JsonValueWithPath): number =>
  readNumber(input, 'a value', { low: -Number.MAX_VALUE, high: Number.MAX_VALUE });
const word = (words: readonly string[]): Shape => ({ scalar: (input) => readEnum(input, words) });
const optional = (shape: Shape): Shape => ({ ...shape, mayBeAbsent: true });
const nullable = (shape: Shape): Shape => ({ ...shape, scalar: (input, scope) => readNullable(input, (at) => shape.scalar?.(at, scope)) });
const listOf = (fields: Record<string, Shape>): Shape => ({ items: { fields } });

const number: Shape = { scalar: readAnyNumber, isNumber: true };
const text: Shape = { scalar: (input) => readText(input, 'a value', Infinity) };
const boolean: Shape = { scalar: readBoolean };
const node: Shape = { scalar: readStepNode, isNode: true };
const nodes: Shape = { items: node };
const result: Shape = { scalar: () => null, isNumber: true, items: text };
const config: Shape = { fields: { voters: nodes, votersOutgoing: nodes, learners: nodes } };
const indexes: Shape = { values: optional(number), hasNodeKeys: true };
const operands = optional({ items: nullable(text) });
const command: Shape = {
  scalar: (input) => input.value === null || throwUnexpectedValue(input, 'a command (an object), or null'),
  fields: {
    set: operands,
    append: operands,
    cas: operands,
    delete: optional(text),
    read: optional(text),
    config,
    client: optional(text),
    seq: optional(number),
  },
};

const NODE_FIELDS: Record<keyof ScenarioNodeState, Shape> = {
  up: boolean,
  role: word(listUnionMembers<Role>({ follower: true, preCandidate: true, candidate: true, leader: true, learner: true })),
  term: number,
  votedFor: nullable(node),
  leader: nullable(node),
  // An entry may be written as its term.
  log: { items: { ...number, fields: { index: number, term: number, command } } },
  logTerms: { items: number },
  firstIndex: number,
  snapshotIndex: number,
  snapshotTerm: number,
  commitIndex: number,
  lastApplied: number,
  durableIndex: number,
  config,
  state: { values: optional({ ...text, items: text }) },
  sessions: { values: { fields: { seq: number, result, expired: boolean } } },
  votesGranted: nodes,
  nextIndex: indexes,
  matchIndex: indexes,
};
const nodeState: Shape = { fields: NODE_FIELDS };

const STATE_FIELDS: Record<keyof ScenarioState, Shape> = {
  time: number,
  nodes: { values: nodeState, hasNodeKeys: true },
  leader: nullable(node),
  leaders: nodes,
  inFlight: listOf({ id: number, type: word(MESSAGE_TYPES), from: node, to: node, term: number }),
  requests: listOf({
    op: word(listUnionMembers<ClientRequestKind>({ propose: true, read: true, change: true, transfer: true })),
    to: node,
    status: word(listUnionMembers<ScenarioState['requests'][number]['status']>({ ok: true, refused: true, pending: true, unknown: true })),
    result,
    reason: nullable(text),
  }),
  refusals: listOf({ step: number, reason: text }),
  violations: listOf({ property: word(PROPERTIES), time: number, event: number, detail: text }),
  linearizable: nullable(boolean),
  core: number,
  traceHash: text,
};

/**
 * Reads an expectation. Unless `isStrict`, a plain value of the wrong type is accepted and fails when it is compared, which
 * existing `expect` steps rely on. Values inside matchers are always validated.
 */
export function readExpectation(input: JsonValueWithPath, scope: NodeScope, isStrict: boolean): Expectation {
  const { keys, at, has } = readObjectFields(
    input,
    [...Object.keys(STATE_FIELDS), 'node', 'everyNode', 'agree', 'violated'],
    'a part of the state (an object)',
  );
  const stateKeys = keys.filter((key): key is keyof ScenarioState => key in STATE_FIELDS);
  return {
    partial: Object.fromEntries(
      stateKeys.map((key) => [key, readExpected(at(key), STATE_FIELDS[key], scope, isStrict || key.startsWith('leader'))]),
    ),
    ...(has('node') && { node: readExpectedNode(at('node'), scope) }),
    ...(has('everyNode') && { everyNode: readExpected(at('everyNode'), nodeState, scope, true) }),
    ...(has('agree') && {
      agree: readList(at('agree'), 'a list of nodes, or [] for all members that are up').map((each) => readStepNode(each, scope)),
    }),
    ...(has('violated') && { violated: readNonEmptyList(at('violated'), 'property').map((each) => readEnum(each, PROPERTIES)) }),
  };
}

function readExpectedNode(input: JsonValueWithPath, scope: NodeScope): NonNullable<Expectation['node']> {
  const { keys, at } = readObjectFields(input, ['id', ...Object.keys(NODE_FIELDS)], 'a node’s "id" and a part of its state (an object)');
  const fields = keys.filter((key): key is keyof ScenarioNodeState => key !== 'id');
  return {
    id: readStepNode(at('id'), scope),
    partial: Object.fromEntries(fields.map((key) => [key, readExpected(at(key), NODE_FIELDS[key], scope, true)])),
  };
}

function readNonEmptyList(input: JsonValueWithPath, element: string): JsonValueWithPath[] {
  const what = `a list of at least one ${element}`;
  const list = readList(input, what);
  return list.length > 0 ? list : throwUnexpectedValue(input, what);
}

/** Returns the expected value with ids in place of references to nodes. */
function readExpected(input: JsonValueWithPath, shape: Shape, scope: NodeScope, isStrict: boolean): Json {
  const { value } = input;
  const { scalar, items, fields, values } = shape;
  // A Playwright test can pass `undefined`, usually from a misspelt property.
  if (value === undefined) throwUnexpectedValue(input, 'a value, or null');
  if (shape.isNode && isNodeReference(input)) return readStepNode(input, scope);
  if (items && Array.isArray(value)) return readList(input, 'a list', Infinity).map((each) => readExpected(each, items, scope, isStrict));
  const checksKeys = values !== undefined || shape === nodeState || shape === config;
  if (!isJsonObject(value) && !checksKeys) {
    if (isStrict && scalar === undefined) throwUnexpectedValue(input, items ? 'a list' : 'an object');
    if (isStrict) scalar?.(input, scope);
    return value;
  }
  if (!values && (!fields || (shape.isNumber && hasMatcherKey(value)))) return readMatcher(input, shape, scope);
  if (fields && hasMatcherKey(value)) throwUnexpectedValue(input, 'an object (a matcher stands only for a number, text or list)');
  const { keys, at } = readObjectFields(input, fields && (isStrict || checksKeys) ? Object.keys(fields) : null);
  return Object.fromEntries(
    keys.map((key) => {
      if (shape.hasNodeKeys) readKnownNodeId({ path: at(key).path, value: key }, scope.ids);
      const inner = fields && Object.hasOwn(fields, key) ? fields[key] : values;
      return [key, inner ? readExpected(at(key), inner, scope, isStrict) : (at(key).value as Json)];
    }),
  );
}

function readMatcher(input: JsonValueWithPath, shape: Shape, scope: NodeScope): Json {
  const { isNumber, mayBeAbsent, items } = shape;
  const as = (inner: Shape) => (at: JsonValueWithPath) => readExpected(at, inner, scope, true);
  const readers: Record<MatcherName, ((at: JsonValueWithPath) => Json) | undefined> = {
    atLeast: isNumber && readAnyNumber,
    atMost: isNumber && readAnyNumber,
    oneOf: (at) => readNonEmptyList(at, 'value').map(as(shape)),
    not: as(shape),
    absent: mayBeAbsent && readBoolean,
    length: items && as(number),
    last: items && as(items),
    contains: items && as(items),
  };
  const expected = `a matcher that fits this value: ${formatQuotedList(
    MATCHERS.filter((key) => readers[key]),
    'or',
  )}`;
  const { keys, at } = readObjectFields(input, MATCHERS);
  if (keys.length === 0) throwUnexpectedValue(input, expected);
  return Object.fromEntries(
    keys.map((key) => [key, (readers[key as MatcherName] ?? throwUnexpectedValue(at(key), expected, `"${key}"`))(at(key))]),
  );
}
