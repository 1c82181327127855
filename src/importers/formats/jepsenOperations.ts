// Converts the invocations and completions of a Jepsen history to register operations, by interpreting their values.
//
// A test of a single register logs `value`, or `[old new]` for a compare-and-set. A test of many keys wraps that in `[key …]`.
// Jepsen's etcd test adds `[version …]` in between, with nil as the version in requests. The layout of a history is inferred from
// all its requests together. An entry may also name its register in a `:key` field.

import type { ClientCall, ImportedOperation, ClientHistoryPosition } from '../importedTrace.ts';
import { type EdnValue, formatEdn, isEdnList, isEdnMap, toEdnKeyword } from './edn.ts';

/** One entry of a Jepsen history: an invocation or a completion. `f` is Jepsen's name for the operation, such as `read` or `cas`. */
export interface JepsenEntry {
  readonly type: string;
  readonly f: string;
  readonly value: EdnValue;
  /** The `:key` field, or null without one. */
  readonly key: EdnValue;
  /** Null if the entry gives no error. */
  readonly error: EdnValue;
}

/** An invocation from a Jepsen history, paired with its completion. */
export interface JepsenInvocationAndCompletion {
  readonly client: string;
  /** Null if the operation was invoked before the file's first line. */
  readonly request: JepsenEntry | null;
  readonly asked: ClientHistoryPosition;
  completion: { readonly entry: JepsenEntry; readonly at: ClientHistoryPosition } | null;
}

interface ValueLayout {
  readonly hasKeyFields: boolean;
  readonly hasKeys: boolean;
  readonly hasVersions: boolean;
}

/** A value split into its key, version and payload. `key` is empty if the value has none. */
interface ValueParts {
  readonly key: string;
  readonly version: number | undefined;
  readonly value: EdnValue;
}

/** Converts all paired entries of one Jepsen history to client operations. */
export function decodeJepsenOperations(pairs: readonly JepsenInvocationAndCompletion[]): ImportedOperation[] {
  const layout = inferLayout(pairs);
  return pairs.flatMap((pair) => {
    const operation = decodeOperation(pair, layout);
    if (operation === null) return [];
    // Where other operations have a `:key`, one without it could be about any register.
    const lacksKey = layout.hasKeyFields && operation.key === '' && operation.what.of === 'register' && operation.outcome !== 'refused';
    if (!lacksKey) return operation;
    return { ...operation, what: { of: 'unread', words: `${(pair.request ?? pair.completion?.entry)?.f} :key nil` } };
  });
}

/** Returns the lines with a key or value that equals an earlier one as text, which is how they are compared, but has another type. */
export function findMixedTypes(pairs: readonly JepsenInvocationAndCompletion[]): number[] {
  const layout = inferLayout(pairs);
  const types = new Map<string, string>();
  const lines = new Set<number>();
  const compare = (scope: string, value: EdnValue, line: number): void => {
    const text = `${scope}\n${formatEdn(value)}`;
    const known = types.get(text);
    if (known === undefined) types.set(text, typeOf(value));
    else if (known !== typeOf(value)) lines.add(line);
  };
  const visit = (entry: JepsenEntry, line: number, requestedKey = ''): string => {
    const { key, value } = splitValue(entry, layout);
    if (key !== '') compare('key', entry.key ?? (isPair(entry.value) ? entry.value[0] : null), line);
    if (entry.f === 'read' && entry.type !== 'ok') return key;
    for (const each of entry.f === 'cas' && isPair(value) ? value : [value]) compare(`value ${key || requestedKey}`, each, line);
    return key;
  };
  for (const { request, asked, completion } of pairs) {
    const key = request === null ? '' : visit(request, asked.line);
    if (completion !== null) visit(completion.entry, completion.at.line, key);
  }
  return [...lines].toSorted((a, b) => a - b);
}

function typeOf(value: EdnValue): string {
  if (isEdnList(value)) return `[${value.map(typeOf).join()}]`;
  if (!isEdnMap(value)) return typeof value;
  const fields = Array.from(value.fields, ([key, each]) => `${key} ${typeOf(each)}`);
  return `{${fields.toSorted().join()}}`;
}

function isPair(value: EdnValue | undefined): value is readonly [EdnValue, EdnValue] {
  return isEdnList(value) && value.length === 2;
}

function inferLayout(pairs: readonly JepsenInvocationAndCompletion[]): ValueLayout {
  const requests = pairs.flatMap(({ request }) => request ?? []);
  const hasKeyFields = pairs.some(({ request, completion }) => (request?.key ?? completion?.entry.key ?? null) !== null);
  const lacksVersion = (f: string, value: EdnValue): boolean => isPair(value) && value[0] === null && (f !== 'cas' || isPair(value[1]));
  if (requests.some(({ f, value }) => lacksVersion(f, value))) return { hasKeyFields, hasKeys: false, hasVersions: true };
  // In a test of many keys, a read must name its key. If no read does, pairs are just values of the register.
  const namesKey = ({ f, value }: JepsenEntry): boolean =>
    isPair(value) && (f === 'read' || (f === 'cas' && !isEdnList(value[0]) && isPair(value[1])));
  const hasKeys = requests.some(namesKey) || (!hasKeyFields && !requests.some(({ f }) => f === 'read'));
  return { hasKeyFields, hasKeys, hasVersions: hasKeys && requests.some(({ f, value }) => isPair(value) && lacksVersion(f, value[1])) };
}

function splitValue({ f, key: field, value: whole }: JepsenEntry, { hasKeys, hasVersions }: ValueLayout): ValueParts {
  const isWrapped = (value: EdnValue): value is readonly [EdnValue, EdnValue] => isPair(value) && (f !== 'cas' || isEdnList(value[1]));
  const [key, inner] = hasKeys && isWrapped(whole) ? [formatEdn(whole[0]), whole[1]] : [field === null ? '' : formatEdn(field), whole];
  const [version, value] = hasVersions && isWrapped(inner) ? inner : [null, inner];
  return { key, version: typeof version === 'number' ? version : undefined, value };
}

/** Returns whether the entry has a failure reason, such as `:timed-out`, in place of a value. */
function hasFailureReason({ type, value }: JepsenEntry): boolean {
  return type !== 'ok' && typeof value === 'string' && value.startsWith(':');
}

/** Converts one pair. Returns null if neither entry reveals what the operation was. */
function decodeOperation(
  { client, request, asked, completion }: JepsenInvocationAndCompletion,
  layout: ValueLayout,
): ImportedOperation | null {
  const entry = request ?? completion?.entry;
  if (entry === undefined || (request === null && hasFailureReason(entry))) return null;
  const { f } = entry;
  const requested = splitValue({ ...entry, key: entry.key ?? completion?.entry.key ?? null }, layout);
  const operation = { client, key: requested.key, what: callOf(f, requested.value), asked, answered: completion?.at ?? null, answer: null };
  if (completion === null || completion.entry.type === 'info') return { ...operation, outcome: 'unknown' };
  const { what } = operation;
  if (completion.entry.type === 'fail') {
    const answer = answerOfFailure(what, completion.entry);
    return answer === undefined ? { ...operation, outcome: 'refused' } : { ...operation, outcome: 'ok', answer };
  }
  if (what.of !== 'register') return { ...operation, outcome: 'ok' };
  const { key, version, value } = splitValue(completion.entry, layout);
  const isSameKey = key === requested.key || key === '' || (f === 'read' && requested.key === '');
  if (!isSameKey || (f !== 'read' && value !== null && formatEdn(value) !== formatEdn(requested.value))) {
    const words = `${f} ${formatEdn(entry.value)} → ${formatEdn(completion.entry.value)}`;
    return { ...operation, what: { of: 'unread', words }, outcome: 'ok' };
  }
  return {
    ...operation,
    key: requested.key || key,
    what: version === undefined ? what : { of: 'register', call: { ...what.call, version } },
    outcome: 'ok',
    answer: f === 'cas' ? true : f === 'read' && value !== null ? formatEdn(value) : null,
  };
}

/**
 * Returns what a `:fail` reveals: null if a read found no value, false if a compare-and-set found another, and otherwise undefined.
 * Only two errors say anything about the register. They are Maelstrom's, which have the form `[name text]`.
 */
function answerOfFailure(what: ClientCall, entry: JepsenEntry): null | false | undefined {
  if (what.of !== 'register' || what.call.op === 'write') return undefined;
  const name = isEdnList(entry.error) ? toEdnKeyword(entry.error[0]) : '';
  const isAbsent = name === ':key-does-not-exist';
  if (what.call.op === 'read') return isAbsent ? null : undefined;
  if (entry.error === null) return hasFailureReason(entry) ? undefined : false;
  return (isAbsent || name === ':precondition-failed') && what.call.expected !== 'nil' ? false : undefined;
}

function callOf(f: string, value: EdnValue): ClientCall {
  if (f === 'read') return { of: 'register', call: { op: 'read' } };
  if (f === 'write') return { of: 'register', call: { op: 'write', value: formatEdn(value) } };
  if (f === 'cas' && isPair(value))
    return { of: 'register', call: { op: 'cas', expected: formatEdn(value[0]), next: formatEdn(value[1]) } };
  return { of: 'unread', words: value === null ? f : `${f} ${formatEdn(value)}` };
}
