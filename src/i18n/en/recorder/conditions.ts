// Puts an expectation into words, such as "x is apple on every node that is up", and says how the state differs from it.

import { truncateText } from '../../../base/truncateText.ts';
import { isJsonObject } from '../../../scenarios/decode/reader.ts';
import { hasMatcherKey } from '../../../scenarios/decode/readExpectation.ts';
import type { ExpectationMismatch } from '../../../scenarios/expectation.ts';
import type { ValuePath } from '../../../scenarios/recording/editSteps.ts';
import type { NodeReference } from '../../../trace/scenario.ts';
import { type EditableText, editableToPlainText, type EditableValue, joinPhrases, phrase } from '../../editableText.ts';
import { describeEach, describeExpected, fieldsOf } from '../expectedValues.ts';

export function formatStepNode(node: string | NodeReference): string {
  if (typeof node === 'string') return node;
  const { who, nth = 1 } = node;
  if (who === 'follower') return nth === 1 ? 'a follower' : `follower ${nth}`;
  return who === 'leader' ? 'the leader' : `“${who}”`;
}

export function editableNode(node: unknown, ...path: ValuePath): EditableValue {
  return { text: formatStepNode(node as string | NodeReference), names: { path } };
}

export function editableValue(value: string | number, path: ValuePath, text = truncateText(String(value)) || '“”'): EditableValue {
  return { text, names: { path, value } };
}

const allOf = (clauses: readonly EditableText[], and = ' and ') => (clauses.length === 0 ? ['anything'] : joinPhrases(clauses, and));

/** Returns the value under these keys if the objects on the way have no other keys, so that a short wording omits nothing. */
function only(value: unknown, ...keys: readonly string[]): unknown {
  return keys.reduce((inner, key) => (isJsonObject(inner) && Object.keys(inner).length === 1 ? inner[key] : undefined), value);
}

function formatEditable(value: unknown, path: ValuePath): EditableText | null {
  if (typeof value === 'string' || typeof value === 'number') return [editableValue(value, path)];
  if (value === undefined || value === null) return [value === null ? 'none' : 'absent'];
  if (Array.isArray(value) && value.length === 0) return ['empty'];
  return isJsonObject(value) && 'who' in value ? [editableNode(value, ...path)] : null;
}

/** Words a value or a matcher so that it can follow "is". */
export const describeValue = (value: unknown, path: ValuePath): EditableText => describeExpected(value, path, formatEditable);

/** Like `describeValue`, but a list has no brackets. */
function describeItems(value: unknown, path: ValuePath, between = ', '): EditableText {
  if (!Array.isArray(value)) return describeValue(value, path);
  return value.length === 0 ? ['none'] : describeEach(value, between, path, formatEditable);
}

/** Names that the Raft paper has, such as commitIndex, stay as they are. */
const fieldNames = new Map<unknown, string>([
  ['votedFor', 'vote'],
  ['votesGranted', 'list of votes'],
  ['firstIndex', 'first log index'],
  ['snapshotIndex', 'snapshot index'],
  ['snapshotTerm', 'snapshot term'],
  ['durableIndex', 'last durable index'],
  ['votersOutgoing', 'outgoing voters'],
  ['sessions', 'session'],
  ['leaders', 'list of nodes that consider themselves leader'],
  ['inFlight', 'list of messages in flight'],
  ['violations', 'list of violations'],
  ['refusals', 'list of steps without effect'],
  ['traceHash', 'hash of the trace'],
  ['core', 'version of the simulation'],
]);
const nameOf = (field: string): string => fieldNames.get(field) ?? field;

/** Returns the write that a log is expected to contain, as "x = apple". Null for any other expectation. */
function containedWrite(log: unknown, path: ValuePath): EditableText | null {
  const keys = ['contains', 'command', 'set'];
  const set = only(log, ...keys);
  return Array.isArray(set) ? describeItems(set, [...path, ...keys], ' = ') : null;
}

function describeNodeField(node: EditableText, field: string, value: unknown, path: ValuePath): EditableText {
  const described = describeValue(value, path);
  const [held, absent] = [containedWrite(value, path), containedWrite(only(value, 'not'), [...path, 'not'])];
  if (held !== null) return phrase`${held} is in the log of ${node}`;
  if (absent !== null) return phrase`${absent} is absent from the log of ${node}`;
  if (field === 'up' && typeof value === 'boolean') return phrase`${node} is ${value ? 'up' : 'down'}`;
  if (field === 'role' && typeof value === 'string') return phrase`${node} is a ${described}`;
  if (field === 'term' && typeof value === 'number') return phrase`${node} is in term ${described}`;
  if (field === 'logTerms') return phrase`the list of terms in the log of ${node} is ${described}`;
  if (field === 'votedFor' && typeof value === 'string') return phrase`${node} has voted for ${editableNode(value, ...path)}`;
  return describeKeyedField(node, field, value, path) ?? phrase`the ${nameOf(field)} of ${node} is ${described}`;
}

/** Words a field that has keys of its own, with a clause for each. Null for any other field. */
function describeKeyedField(node: EditableText, field: string, value: unknown, path: ValuePath): EditableText | null {
  if (!['state', 'config', 'sessions', 'nextIndex', 'matchIndex'].includes(field)) return null;
  const clauses = fieldsOf(value).map(([key, each]) => {
    const expired = only(each, 'expired');
    if (typeof expired === 'boolean') return [`the session of ${key} ${expired ? 'has' : 'hasn’t'} expired`];
    if (field === 'config') return phrase`the ${nameOf(key)} are ${describeItems(each, [...path, key])}`;
    return phrase`${field === 'state' ? key : `the ${nameOf(field)} of ${key}`} is ${describeValue(each, [...path, key])}`;
  });
  return clauses.length === 0 ? phrase`${node} has any ${field}` : phrase`${allOf(clauses)} on ${node}`;
}

function describeNode(node: EditableText, fields: unknown, path: ValuePath): EditableText[] {
  return fieldsOf(fields).flatMap(([field, value]) => (field === 'id' ? [] : [describeNodeField(node, field, value, [...path, field])]));
}

const requestOutcomes = new Map<unknown, string>([
  ['ok', 'got OK'],
  ['refused', 'was refused'],
  ['pending', 'is still waiting'],
  ['unknown', 'has an unknown outcome'],
]);

function describeRequests(value: unknown, path: ValuePath): EditableText {
  const [status, result] = [only(value, 'last', 'status'), only(value, 'last', 'result')];
  const outcome = only(status, 'not') === 'ok' ? 'didn’t get OK' : requestOutcomes.get(status);
  if (outcome !== undefined) return phrase`the latest request ${outcome}`;
  if (result !== undefined) return phrase`the latest request returned ${describeValue(result, [...path, 'last', 'result'])}`;
  if (!Array.isArray(value)) return phrase`the requests are ${describeValue(value, path)}`;
  if (value.length === 0) return ['no request was made'];
  const requests = value.map(
    (each, i) => phrase`request ${String(i + 1)} of ${String(value.length)} ${describeRequest(each, [...path, i])}`,
  );
  return allOf(requests, '\nand ');
}

const requestVerbs = new Map([
  ['to', 'went to'],
  ['result', 'returned'],
  ['reason', 'has the reason:'],
]);

function describeRequest(fields: unknown, path: ValuePath): EditableText {
  const clauses = fieldsOf(fields).map(([key, value]) => {
    if (key === 'op' && typeof value === 'string') return [`is a ${value === 'propose' ? 'write' : value}`];
    const outcome = key === 'status' ? requestOutcomes.get(value) : undefined;
    return outcome === undefined ? phrase`${requestVerbs.get(key) ?? `has ${key}`} ${describeValue(value, [...path, key])}` : [outcome];
  });
  if (isJsonObject(fields) && hasMatcherKey(fields)) return phrase`is ${describeValue(fields, path)}`;
  return clauses.length === 0 ? ['was made'] : allOf(clauses);
}

function describeClauses(key: string, value: unknown, path: ValuePath): EditableText[] {
  const isEmptyList = Array.isArray(value) && value.length === 0;
  if (key === 'nodes') return fieldsOf(value).flatMap(([id, fields]) => describeNode([id], fields, [...path, id]));
  if (key === 'node' && isJsonObject(value)) return describeNode([editableNode(value['id'], ...path, 'id')], value, path);
  if (key === 'everyNode') return describeNode(['every node that is up'], value, path);
  if (key === 'requests') return [describeRequests(value, path)];
  if (key === 'agree') return [phrase`${isEmptyList ? 'all nodes that are up' : describeItems(value, path)} agree`];
  if (key === 'violated') return [phrase`the run has violated ${describeItems(value, path, ' and ')}`];
  if (key === 'violations' && isEmptyList) return [['no property is violated']];
  if (key === 'linearizable' && !isJsonObject(value))
    return [[value === null ? 'linearizability is undecided' : `the clients’ history ${value === true ? 'is' : 'isn’t'} linearizable`]];
  if (key !== 'leader') return [phrase`the ${nameOf(key)} is ${describeValue(value, path)}`];
  if (value === null) return [['no leader can commit']];
  return [only(value, 'not') === null ? ['a leader exists that can commit'] : phrase`the leader is ${describeValue(value, path)}`];
}

/** Returns a clause that can follow "Assert that" or "Wait until". */
export function describeExpectation(expectation: unknown, path: ValuePath): EditableText {
  return allOf(
    fieldsOf(expectation).flatMap(([key, value]) => describeClauses(key, value, [...path, key])),
    '\nand ',
  );
}

const plain = (value: unknown): string => truncateText(editableToPlainText(describeValue(value, [])), 160);

/** Says in a few words, which follow a node's name on the stage, what that node has instead of the expected value. */
export function labelDifference({ data: { path, expected, actual } }: ExpectationMismatch): string {
  const [, , field = '', ...rest] = path;
  const [held, absent] = [containedWrite(expected, []), containedWrite(only(expected, 'not'), [])];
  if (held !== null) return `lacks ${editableToPlainText(held)}`;
  if (absent !== null) return `has ${editableToPlainText(absent)}`;
  if (field === 'state' && rest.length === 1) return actual === undefined ? `has no ${rest[0]}` : `has ${rest[0]} = ${plain(actual)}`;
  if (field === 'up') return actual === true ? 'is up' : 'is down';
  const name = field === 'logTerms' ? 'log' : nameOf(String(field));
  return rest.length > 0 || typeof actual === 'object' ? `${name} differs` : `${name} is ${plain(actual)}`;
}

/** Says what was expected and what is there instead. */
export function describeDifference({ path: place, data: { path, expected, actual } }: ExpectationMismatch): string {
  const [part, node, field, ...rest] = path;
  const [held, absent] = [containedWrite(expected, []), containedWrite(only(expected, 'not'), [])];
  if (held !== null) return `Expected ${editableToPlainText(held)} in ${node}’s log, but it isn’t there.`;
  if (absent !== null) return `Expected ${editableToPlainText(absent)} to be absent from ${node}’s log, but it is there.`;
  if (field === undefined && path.at(-1) === 'leader' && only(expected, 'not') === null)
    return 'Expected a leader that can commit, but there is none.';
  const ofNode = field === 'state' ? `${rest.join('.')} on ${node}` : `${node}’s ${[field, ...rest].join('.')}`;
  const subject = (part === 'nodes' || part === 'agree') && field !== undefined ? ofNode : place;
  return `Expected ${subject} to be ${plain(expected)}, but it is ${plain(actual)}.`;
}
