// Small validators for the values in a JSON document. Each returns a typed value or throws a `ScenarioError` with the value's
// path, so the decoders built from them read like a description of the format.
//
// They are written by hand instead of with a schema library, because half of the format's rules relate several values (terms
// never decrease, node ids must exist, one action per step) and because the wording of the errors matters.

import { didYouMean } from '../../base/spelling.ts';
import { quoteForMessage, formatQuotedList } from '../../base/quote.ts';
import { escapeAndTruncate } from '../../base/escapeText.ts';
import type { NodeId } from '../../raft/types.ts';
import { NODE_ID_MAX } from '../../trace/inputLimits.ts';
import type { Json } from '../../trace/scenario.ts';

/** A JSON value together with its path in the document, for error messages. `value` is undefined if the key is missing. */
export interface JsonValueWithPath {
  readonly path: string;
  readonly value: Json | undefined;
}

/** A JSON object whose keys have been validated. `at` returns one of its fields with that field's path. */
export interface JsonObjectWithPath {
  readonly path: string;
  readonly keys: readonly string[];
  readonly has: (key: string) => boolean;
  readonly at: (key: string) => JsonValueWithPath;
}

/** The allowed range of a number, including both ends. */
export interface NumberRange {
  readonly low: number;
  readonly high: number;
}

/**
 * The upper limit for counts, indexes, terms and times in a document. It is large enough for any run, and small enough that sums
 * stay exact.
 */
export const MAX_SCENARIO_NUMERIC_VALUE = 1_000_000_000;

/** Throws a `ScenarioError` that says what was expected at the value's path and what was found there. */
export function throwUnexpectedValue(input: JsonValueWithPath, expected: string, found = describeJsonValue(input.value)): never {
  throw new ScenarioError(input.path, expected, found);
}

/** The maximum number of characters of a key shown in a path. */
const KEY_SHOWN = 40;

/** Returns the path of `key` inside the object at `path`: `a.b`, `a["b c"]` for an unusual key, or just `b` at the top level. */
export function childJsonPath(path: string, key: string): string {
  if (key.length > KEY_SHOWN || !/^[A-Za-z_$][\w$]*$/.test(key)) return `${path}[${quoteForMessage(key, KEY_SHOWN)}]`;
  return path === '' || path === ROOT_JSON_PATH ? key : `${path}.${key}`;
}

/** The path that stands for the whole document in error messages. */
export const ROOT_JSON_PATH = 'document';

export function isJsonObject(value: unknown): value is Readonly<Record<string, Json>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Reads an object and rejects any key that isn't in `allowed`; null allows all keys. `what` describes the object in error messages. */
export function readObjectFields(input: JsonValueWithPath, allowed: readonly string[] | null, what = 'an object'): JsonObjectWithPath {
  const { path, value: object } = input;
  if (!isJsonObject(object)) return throwUnexpectedValue(input, what);
  const keys = Object.keys(object);
  for (const key of keys) {
    if (allowed !== null && !allowed.includes(key)) {
      const expected = allowed.length === 0 ? 'no keys' : `no other keys than ${formatQuotedList(allowed)}`;
      throw new ScenarioError(childJsonPath(path, key), expected, quoteForMessage(key) + didYouMean(key, allowed));
    }
  }
  const has = (key: string): boolean => Object.hasOwn(object, key);
  return { path, keys, has, at: (key) => ({ path: childJsonPath(path, key), value: has(key) ? object[key] : undefined }) };
}

/** Returns `object` with its keys in the order that the document has, so that exporting a run and reading it back gives identical JSON. */
export function withDocumentKeyOrder<T extends object>({ keys }: JsonObjectWithPath, object: T): T {
  const ordered = Object.entries(object).sort(([a], [b]) => keys.indexOf(a) - keys.indexOf(b));
  return Object.fromEntries(ordered) as T;
}

/** Reads a list of at most `max` elements, and returns each element with its path. */
export function readList(input: JsonValueWithPath, what = 'a list', max = 100_000): JsonValueWithPath[] {
  const { path, value } = input;
  if (!Array.isArray(value)) return throwUnexpectedValue(input, what);
  const elements = value as readonly Json[];
  if (elements.length > max) throwUnexpectedValue(input, `at most ${max} elements`, String(elements.length));
  return elements.map((element, i) => ({ path: `${path}[${i}]`, value: element }));
}

/** Returns `read(input)`, or `fallback` if the value is missing. */
export function readOptional<T>(input: JsonValueWithPath, fallback: T, read: (input: JsonValueWithPath) => T): T {
  return input.value === undefined ? fallback : read(input);
}

/** Returns `read(input)`, or null if the value is null. */
export function readNullable<T>(input: JsonValueWithPath, read: (input: JsonValueWithPath) => T): T | null {
  return input.value === null ? null : read(input);
}

export function readBoolean(input: JsonValueWithPath): boolean {
  return typeof input.value === 'boolean' ? input.value : throwUnexpectedValue(input, 'true or false');
}

/** Reads a flag whose only valid value is `true`, as in `"settle": true`. */
export function readTrueOnlyFlag(input: JsonValueWithPath): true {
  return input.value === true ? true : throwUnexpectedValue(input, 'true');
}

export function readNumber(input: JsonValueWithPath, what: string, { low, high }: NumberRange): number {
  const { value } = input;
  if (typeof value !== 'number' || Number.isNaN(value)) return throwUnexpectedValue(input, `${what} (a number)`);
  if (value < low) throwUnexpectedValue(input, `${what} of at least ${low}`);
  if (value > high) throwUnexpectedValue(input, `${what} of at most ${high}`);
  // Turn −0 into 0. Some comparisons distinguish them, though they look the same when printed.
  return value === 0 ? 0 : value;
}

export function readInteger(input: JsonValueWithPath, what: string, range: NumberRange): number {
  if (typeof input.value === 'number' && !Number.isInteger(input.value)) throwUnexpectedValue(input, `${what} (a whole number)`);
  return readNumber(input, what, range);
}

/** Reads a range `[low, high]` of milliseconds. Both ends must lie within `range`, and `low` may not exceed `high`. */
export function readMsRange(input: JsonValueWithPath, range: NumberRange): readonly [low: number, high: number] {
  const shape = 'milliseconds as [low, high]';
  const ends = readList(input, shape);
  const [first, second] = ends;
  if (ends.length !== 2 || first === undefined || second === undefined) return throwUnexpectedValue(input, shape);
  const low = readNumber(first, 'a number of milliseconds', range);
  const high = readNumber(second, 'a number of milliseconds', range);
  return low <= high ? [low, high] : throwUnexpectedValue(input, `${shape} with low not above high`);
}

/** Reads a string of at most `max` UTF-16 code units. */
export function readText(input: JsonValueWithPath, what: string, max: number): string {
  const { value } = input;
  if (typeof value !== 'string') return throwUnexpectedValue(input, `${what} (text)`);
  if (value.length > max) throwUnexpectedValue(input, `${what} of at most ${max} characters`);
  return value;
}

/** Reads a string that must be one of `words`. The error suggests the closest match. */
export function readEnum<W extends string>(input: JsonValueWithPath, words: readonly W[]): W {
  const word = words.find((each) => each === input.value);
  if (word !== undefined) return word;
  const guess = typeof input.value === 'string' ? didYouMean(input.value, words) : '';
  return throwUnexpectedValue(input, `one of ${formatQuotedList(words, 'or')}`, describeJsonValue(input.value) + guess);
}

/** Reads either a single value or a list of values, and always returns a list. */
export function readValueOrList<T>(input: JsonValueWithPath, read: (input: JsonValueWithPath) => T): T[] {
  return Array.isArray(input.value) ? readList(input).map(read) : [read(input)];
}

/** Reads a string of at most `max` characters that isn't empty or only white space. */
export function readNonBlankText(input: JsonValueWithPath, what: string, max: number): string {
  const text = readText(input, what, max);
  return text.trim() === '' ? throwUnexpectedValue(input, `${what} that is not empty`) : text;
}

/** The characters allowed per word. This limits the length of text in languages that put no spaces between words. */
const MAX_CHARS_PER_WORD = 10;

/** Reads a non-blank text of at most `maxWords` words. */
export function readWordLimitedText(input: JsonValueWithPath, what: string, maxWords: number): string {
  const text = readNonBlankText(input, what, maxWords * MAX_CHARS_PER_WORD);
  const words = text.trim().split(/\s+/).length;
  return words <= maxWords ? text : throwUnexpectedValue(input, `${what} of at most ${maxWords} words`, `${words} words`);
}

/** Returns the one key among `keys` that the object has, or null if it has none of them. Throws if it has several. */
export function findExclusiveKey<K extends string>(fields: JsonObjectWithPath, keys: readonly K[]): K | null {
  const given = keys.filter((key) => fields.has(key));
  if (given.length > 1)
    throwUnexpectedValue({ path: fields.path, value: null }, `one of ${formatQuotedList(keys, 'or')}`, formatQuotedList(given));
  return given[0] ?? null;
}

/** Returns the one key among `keys` that the object has. Throws if it has none of them, or several. */
export function requireExactlyOneKey<K extends string>(fields: JsonObjectWithPath, keys: readonly K[]): K {
  return (
    findExclusiveKey(fields, keys) ??
    throwUnexpectedValue({ path: fields.path, value: null }, `one of ${formatQuotedList(keys, 'or')}`, 'none')
  );
}

/** The maximum length of each part of an error message, to keep it readable at a glance. */
const PATH_MAX = 60;
const EXPECTED_MAX = 140;
const FOUND_MAX = 100;

/** Thrown for an invalid scenario or lesson document. Its message is one sentence: the path, what was expected, and what was found. */
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError';
  /** The location in the document, such as `cluster.nodes[1].log[3]`, or `line 3, column 7` if the text isn't valid JSON. */
  readonly path: string;
  readonly expected: string;
  readonly found: string;

  constructor(path: string, expected: string, found: string) {
    super(`${shortPath(path)}: expected ${escapeAndTruncate(expected, EXPECTED_MAX)}, found ${escapeAndTruncate(found, FOUND_MAX)}`);
    this.path = path;
    this.expected = expected;
    this.found = found;
  }
}

/** Shortens a long path to its beginning and its end. */
function shortPath(path: string): string {
  if (path.length <= PATH_MAX) return escapeAndTruncate(path, PATH_MAX);
  const half = PATH_MAX / 2;
  return `${escapeAndTruncate(path.slice(0, half), half)}…${escapeAndTruncate(path.slice(-half), half)}`;
}

const TEXT_SHOWN = 60;

/** Formats a value for an error message, briefly and on one line. */
export function describeJsonValue(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') {
    return quoteForMessage(value, TEXT_SHOWN);
  }
  if (Array.isArray(value)) {
    // A list with more elements than this can't fit, so don't bother to serialise it.
    const text = value.length > TEXT_SHOWN / 2 ? null : JSON.stringify(value);
    return text === null || text.length > TEXT_SHOWN ? `a list of ${value.length}` : escapeAndTruncate(text, 2 * TEXT_SHOWN);
  }
  // oxlint-disable-next-line typescript/no-base-to-string -- only primitives get here
  if (typeof value !== 'object' || value === null) return String(value);
  const keys = Object.keys(value);
  return keys.length === 0 ? '{}' : `an object with ${formatQuotedList(keys)}`;
}

// Node ids: validating new ones, and references to existing ones.

/**
 * Reads the id of a new node. Names that every JavaScript object has, such as `constructor`, are rejected because nodes use ids
 * as object keys.
 */
export function readNewNodeId(input: JsonValueWithPath): NodeId {
  const id = readText(input, 'a node id', NODE_ID_MAX);
  if (id.trim() === '' || id !== id.trim()) throwUnexpectedValue(input, 'a node id without spaces at its ends');
  if (/\p{C}/u.test(id)) throwUnexpectedValue(input, 'a node id of printable characters');
  if (id in {}) throwUnexpectedValue(input, 'a node id that is no reserved word');
  return id;
}

/** Reads a reference to a node, which must be one of `known`. */
export function readKnownNodeId(input: JsonValueWithPath, known: readonly NodeId[]): NodeId {
  const { value } = input;
  if (typeof value === 'string' && known.includes(value)) return value;
  const guess = typeof value === 'string' ? didYouMean(value, known) : '';
  return throwUnexpectedValue(input, `one of the nodes ${formatQuotedList(known, 'or')}`, describeJsonValue(value) + guess);
}

/**
 * Reads a list of references to nodes, without duplicates. The ids are added to `seen`; share it to rule out duplicates across
 * several lists.
 */
export function readKnownNodeIds(input: JsonValueWithPath, known: readonly NodeId[], seen: NodeId[] = []): NodeId[] {
  return readDistinctNodes(input, (each) => readKnownNodeId(each, known), seen);
}

/** Like `readKnownNodeIds`, with `read` for each element. */
export function readDistinctNodes(input: JsonValueWithPath, read: (input: JsonValueWithPath) => NodeId, seen: NodeId[]): NodeId[] {
  return readList(input, 'a list of node ids').map((each) => {
    const id = read(each);
    if (seen.includes(id)) throwUnexpectedValue(each, 'each node once', `${describeJsonValue(id.trim())} a second time`);
    seen.push(id);
    return id;
  });
}
