// Converts the invocations and completions of a Jepsen history to register operations, by interpreting their values.
//
// A test of a single register logs `value`, or `[old new]` for a compare-and-set. A test of many keys wraps that in `[key …]`.
// Jepsen's etcd test adds `[version …]` in between, with nil as the version in requests. The layout of a history is inferred from
// all its requests together.

import type { ClientCall, ForeignOperation, Instant } from '../foreignTrace.ts';
import { type Edn, ednText, isList } from './edn.ts';

/** One entry of a Jepsen history: an invocation or a completion. `f` is Jepsen's name for the operation, such as `read` or `cas`. */
export interface JepsenEntry {
  readonly type: string;
  readonly f: string;
  readonly value: Edn;
  /** True if the entry gives an error. A compare-and-set that failed with an error reveals nothing about the register's value. */
  readonly hasError: boolean;
}

/** An invocation from a Jepsen history, paired with its completion. */
export interface JepsenPair {
  readonly client: string;
  /** Null if the operation was invoked before the file's first line. */
  readonly request: JepsenEntry | null;
  readonly asked: Instant;
  completion: { readonly entry: JepsenEntry; readonly at: Instant } | null;
}

interface ValueLayout {
  readonly hasKeys: boolean;
  readonly hasVersions: boolean;
}

/** A value split into its key, version and payload. `key` is empty if the value has none. */
interface ValueParts {
  readonly key: string;
  readonly version: number | undefined;
  readonly value: Edn;
}

/** Converts all paired entries of one Jepsen history to client operations. */
export function operationsOf(pairs: readonly JepsenPair[]): ForeignOperation[] {
  const layout = layoutOf(pairs.flatMap(({ request }) => request ?? []));
  return pairs.flatMap((pair) => operationOf(pair, layout) ?? []);
}

function isPair(value: Edn | undefined): value is readonly [Edn, Edn] {
  return isList(value) && value.length === 2;
}

function layoutOf(requests: readonly JepsenEntry[]): ValueLayout {
  const lacksVersion = (f: string, value: Edn): boolean => isPair(value) && value[0] === null && (f !== 'cas' || isPair(value[1]));
  if (requests.some(({ f, value }) => lacksVersion(f, value))) return { hasKeys: false, hasVersions: true };
  // In a test of many keys, a read must name its key. If no read does, pairs are just values of the register.
  const namesKey = ({ f, value }: JepsenEntry): boolean =>
    isPair(value) && (f === 'read' || (f === 'cas' && !isList(value[0]) && isPair(value[1])));
  const hasKeys = requests.some(namesKey) || !requests.some(({ f }) => f === 'read');
  return { hasKeys, hasVersions: hasKeys && requests.some(({ f, value }) => isPair(value) && lacksVersion(f, value[1])) };
}

function partsOf({ f, value: whole }: JepsenEntry, { hasKeys, hasVersions }: ValueLayout): ValueParts {
  const isWrapped = (value: Edn): value is readonly [Edn, Edn] => isPair(value) && (f !== 'cas' || isList(value[1]));
  const [key, inner] = hasKeys && isWrapped(whole) ? [ednText(whole[0]), whole[1]] : ['', whole];
  const [version, value] = hasVersions && isWrapped(inner) ? inner : [null, inner];
  return { key, version: typeof version === 'number' ? version : undefined, value };
}

/** Returns whether the entry has a failure reason, such as `:timed-out`, in place of a value. */
function isReason({ type, value }: JepsenEntry): boolean {
  return type !== 'ok' && typeof value === 'string' && value.startsWith(':');
}

/** Converts one pair. Returns null if neither entry reveals what the operation was. */
function operationOf({ client, request, asked, completion }: JepsenPair, layout: ValueLayout): ForeignOperation | null {
  const entry = request ?? completion?.entry;
  if (entry === undefined || (request === null && isReason(entry))) return null;
  const { f } = entry;
  const wanted = partsOf(entry, layout);
  const operation = { client, key: wanted.key, what: callOf(f, wanted.value), asked, answered: completion?.at ?? null, answer: null };
  if (completion === null || completion.entry.type === 'info') return { ...operation, outcome: 'unknown' };
  const { what } = operation;
  if (completion.entry.type === 'fail') {
    const hasCompared = f === 'cas' && what.of === 'register' && !completion.entry.hasError && !isReason(completion.entry);
    return hasCompared ? { ...operation, outcome: 'ok', answer: false } : { ...operation, outcome: 'refused' };
  }
  if (what.of !== 'register') return { ...operation, outcome: 'ok' };
  const { key, version, value } = partsOf(completion.entry, layout);
  const isSameKey = key === wanted.key || key === '' || (f === 'read' && wanted.key === '');
  if (!isSameKey || (f !== 'read' && value !== null && ednText(value) !== ednText(wanted.value))) {
    const words = `${f} ${ednText(entry.value)} → ${ednText(completion.entry.value)}`;
    return { ...operation, what: { of: 'unread', words }, outcome: 'ok' };
  }
  return {
    ...operation,
    key: wanted.key || key,
    what: version === undefined ? what : { of: 'register', call: { ...what.call, version } },
    outcome: 'ok',
    answer: f === 'cas' ? true : f === 'read' && value !== null ? ednText(value) : null,
  };
}

function callOf(f: string, value: Edn): ClientCall {
  if (f === 'read') return { of: 'register', call: { op: 'read' } };
  if (f === 'write') return { of: 'register', call: { op: 'write', value: ednText(value) } };
  if (f === 'cas' && isPair(value)) return { of: 'register', call: { op: 'cas', expected: ednText(value[0]), next: ednText(value[1]) } };
  return { of: 'unread', words: value === null ? f : `${f} ${ednText(value)}` };
}
