// Readers for one place of a document each. They take nothing on trust and
// refuse with the path, so the decoders above them read like the format.
//
// By hand rather than with a schema library: half of the format is about
// relations (falling terms, known ids, one action a step), and the message is
// the product here.

import { didYouMean } from '../../base/nearest.ts';
import { printable, quote, quoteList } from '../../base/quote.ts';
import type { NodeId } from '../../raft/types.ts';
import { NODE_ID_MAX } from '../../trace/inputLimits.ts';
import type { Json } from '../../trace/scenario.ts';

/** A value and where it stands. `value` is undefined where an object lacks a key. */
export interface DocumentValue {
  readonly path: string;
  readonly value: Json | undefined;
}

/** An object whose keys have been looked over. */
export interface DocumentFields {
  readonly path: string;
  readonly keys: readonly string[];
  has(key: string): boolean;
  at(key: string): DocumentValue;
}

/** A number's allowed range, both ends included. */
export interface NumberRange {
  readonly low: number;
  readonly high: number;
}

/** Large enough for every run, small enough that adding to it stays exact. */
export const COUNT_MAX = 1_000_000_000;

export function refuse(place: DocumentValue, expected: string, found = describe(place.value)): never {
  throw new ScenarioDefect(place.path, expected, found);
}

/** Most characters of a key in a path. */
const KEY_SHOWN = 40;

/** `a.b`, `a["b c"]`, `b` at the top. */
export function childPath(path: string, key: string): string {
  if (key.length > KEY_SHOWN || !/^[A-Za-z_$][\w$]*$/.test(key)) return `${path}[${quote(key, KEY_SHOWN)}]`;
  return path === '' || path === ROOT ? key : `${path}.${key}`;
}

/** The path of the whole document. */
export const ROOT = 'document';

/** An object with no other keys than `allowed` (null: any). */
export function readFields(place: DocumentValue, allowed: readonly string[] | null, what = 'an object'): DocumentFields {
  const { path, value } = place;
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return refuse(place, what);
  const object = value as Readonly<Record<string, Json>>;
  const keys = Object.keys(object);
  for (const key of keys) {
    if (allowed !== null && !allowed.includes(key)) {
      const expected = allowed.length === 0 ? 'no keys' : `no other keys than ${quoteList(allowed)}`;
      throw new ScenarioDefect(childPath(path, key), expected, quote(key) + didYouMean(key, allowed));
    }
  }
  const has = (key: string): boolean => Object.hasOwn(object, key);
  return { path, keys, has, at: (key) => ({ path: childPath(path, key), value: has(key) ? object[key] : undefined }) };
}

/** `object` with its keys in the order of the document, so that what is exported and read again is the same text. */
export function inDocumentOrder<T extends object>({ keys }: DocumentFields, object: T): T {
  const ordered = Object.entries(object).sort(([a], [b]) => keys.indexOf(a) - keys.indexOf(b));
  return Object.fromEntries(ordered) as T;
}

/** The elements of a list. */
export function readList(place: DocumentValue, what = 'a list', max = 100_000): DocumentValue[] {
  const { path, value } = place;
  if (!Array.isArray(value)) return refuse(place, what);
  const elements = value as readonly Json[];
  if (elements.length > max) refuse(place, `at most ${max} elements`, String(elements.length));
  return elements.map((element, i) => ({ path: `${path}[${i}]`, value: element }));
}

/** `read(place)`, or `otherwise` where nothing stands. */
export function optional<T>(place: DocumentValue, otherwise: T, read: (place: DocumentValue) => T): T {
  return place.value === undefined ? otherwise : read(place);
}

/** null as null. */
export function nullable<T>(place: DocumentValue, read: (place: DocumentValue) => T): T | null {
  return place.value === null ? null : read(place);
}

export function readBoolean(place: DocumentValue): boolean {
  return typeof place.value === 'boolean' ? place.value : refuse(place, 'true or false');
}

/** A switch that can only be on: `"settle": true`. */
export function readTrue(place: DocumentValue): true {
  return place.value === true ? true : refuse(place, 'true');
}

export function readNumber(place: DocumentValue, what: string, { low, high }: NumberRange): number {
  const { value } = place;
  if (typeof value !== 'number' || Number.isNaN(value)) return refuse(place, `${what} (a number)`);
  if (value < low) refuse(place, `${what} of at least ${low}`);
  if (value > high) refuse(place, `${what} of at most ${high}`);
  // −0 would be told apart from 0 by some comparisons and by none of the readers.
  return value === 0 ? 0 : value;
}

export function readInteger(place: DocumentValue, what: string, range: NumberRange): number {
  if (typeof place.value === 'number' && !Number.isInteger(place.value)) refuse(place, `${what} (a whole number)`);
  return readNumber(place, what, range);
}

/** `[low, high]` in milliseconds, low not above high. */
export function readMsRange(place: DocumentValue, range: NumberRange): readonly [low: number, high: number] {
  const shape = 'milliseconds as [low, high]';
  const ends = readList(place, shape);
  const [first, second] = ends;
  if (ends.length !== 2 || first === undefined || second === undefined) return refuse(place, shape);
  const low = readNumber(first, 'a number of milliseconds', range);
  const high = readNumber(second, 'a number of milliseconds', range);
  return low <= high ? [low, high] : refuse(place, `${shape} with low not above high`);
}

/** Text of at most `max` UTF-16 units. */
export function readText(place: DocumentValue, what: string, max: number): string {
  const { value } = place;
  if (typeof value !== 'string') return refuse(place, `${what} (text)`);
  if (value.length > max) refuse(place, `${what} of at most ${max} characters`);
  return value;
}

/** One of a few words. */
export function readWord<W extends string>(place: DocumentValue, words: readonly W[]): W {
  const word = words.find((each) => each === place.value);
  const guess = typeof place.value === 'string' ? didYouMean(place.value, words) : '';
  return word ?? refuse(place, `one of ${quoteList(words, 'or')}`, describe(place.value) + guess);
}

/** One value, or a list of them. */
export function readOneOrMore<T>(place: DocumentValue, read: (place: DocumentValue) => T): T[] {
  return Array.isArray(place.value) ? readList(place).map(read) : [read(place)];
}

/** Text of at least one character that is seen. */
export function readFilled(place: DocumentValue, what: string, max: number): string {
  const text = readText(place, what, max);
  return text.trim() === '' ? refuse(place, `${what} that is not empty`) : text;
}

/** For languages that put no spaces between words. */
const WORD_MAX = 10;

/** Text of at most `most` words. */
export function readWords(place: DocumentValue, what: string, most: number): string {
  const text = readFilled(place, what, most * WORD_MAX);
  const words = text.trim().split(/\s+/).length;
  return words <= most ? text : refuse(place, `${what} of at most ${most} words`, `${words} words`);
}

/** The one of `keys` that is given. */
export function onlyKey<K extends string>(fields: DocumentFields, keys: readonly K[]): K {
  const given = keys.filter((key) => fields.has(key));
  const [key] = given;
  if (given.length === 1 && key !== undefined) return key;
  return refuse({ path: fields.path, value: null }, `one of ${quoteList(keys, 'or')}`, given.length === 0 ? 'none' : quoteList(given));
}

/** Most characters of each part of the sentence, so that all of it can be read at a glance. */
const PATH_MAX = 60;
const EXPECTED_MAX = 140;
const FOUND_MAX = 100;

/** Thrown for a document that is no valid scenario. One sentence: where, what was expected, what was found. */
export class ScenarioDefect extends Error {
  override readonly name = 'ScenarioDefect';

  constructor(
    /** Where in the document, such as `cluster.nodes[1].log[3]`, or `line 3, column 7` when it isn't JSON. */
    readonly path: string,
    readonly expected: string,
    readonly found: string,
  ) {
    super(`${shortPath(path)}: expected ${printable(expected, EXPECTED_MAX)}, found ${printable(found, FOUND_MAX)}`);
  }
}

/** Of a deep place, its beginning and its end. */
function shortPath(path: string): string {
  if (path.length <= PATH_MAX) return printable(path, PATH_MAX);
  const half = PATH_MAX / 2;
  return `${printable(path.slice(0, half), half)}…${printable(path.slice(-half), half)}`;
}

const TEXT_SHOWN = 60;

/** A value as a message quotes it: short, on one line. */
export function describe(value: unknown): string {
  if (value === undefined) return 'nothing';
  if (typeof value === 'string') {
    return quote(value, TEXT_SHOWN);
  }
  if (Array.isArray(value)) {
    // A list of more than this many elements is too long to be shown, whatever they are.
    const text = value.length > TEXT_SHOWN / 2 ? null : JSON.stringify(value);
    return text === null || text.length > TEXT_SHOWN ? `a list of ${value.length}` : printable(text, 2 * TEXT_SHOWN);
  }
  if (typeof value === 'object' && value !== null) {
    const keys = Object.keys(value);
    return keys.length === 0 ? '{}' : `an object with ${quoteList(keys)}`;
  }
  return String(value);
}

// Node ids: what one may look like, and who is known.

/** A new id. Names that every JavaScript object has are refused: nodes keep tables by id. */
export function readNewId(place: DocumentValue): NodeId {
  const id = readText(place, 'a node id', NODE_ID_MAX);
  if (id.trim() === '' || id !== id.trim()) refuse(place, 'a node id without spaces at its ends');
  if (/\p{C}/u.test(id)) refuse(place, 'a node id of printable characters');
  if (id in {}) refuse(place, 'a node id that is no reserved word');
  return id;
}

/** An id that `cluster.nodes` has. */
export function readKnownId(place: DocumentValue, known: readonly NodeId[]): NodeId {
  const { value } = place;
  if (typeof value === 'string' && known.includes(value)) return value;
  const guess = typeof value === 'string' ? didYouMean(value, known) : '';
  return refuse(place, `one of the nodes ${quoteList(known, 'or')}`, describe(value) + guess);
}

/** Known ids, none of them twice. `seen` carries what other lists have named already. */
export function readKnownIds(place: DocumentValue, known: readonly NodeId[], seen: NodeId[] = []): NodeId[] {
  return readList(place, 'a list of node ids').map((each) => {
    const id = readKnownId(each, known);
    if (seen.includes(id)) refuse(each, 'each node once', `${describe(id)} a second time`);
    seen.push(id);
    return id;
  });
}
