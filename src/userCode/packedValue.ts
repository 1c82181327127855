/**
 * Serialises the data of user code into a flat, JSON-compatible array, and back. It supports Sets, Maps, instances of the user's
 * classes, and shared or cyclic references.
 *
 * Each value is a tag and one operand, followed by its contents:
 *
 *   { term: 2, votes: new Set(['S1']) }  →  [OBJECT, 2, 'term', PLAIN, 2, 'votes', SET, 1, PLAIN, 'S1']
 *
 * A node's state is packed after every step, so checkpoints, disks and other threads never hold an object that user code could
 * still mutate. If nothing has changed, the previous array is reused and the step costs no memory.
 */
import type { SerializedUserCodeValue } from '../raft/state.ts';

/**
 * The frozen objects that the top level of user code created, indexed by object and by name. When a node's state is serialised,
 * they are stored by name instead of being copied.
 */
export interface TopLevelConstants {
  readonly names: ReadonlyMap<unknown, string>;
  readonly values: ReadonlyMap<string, unknown>;
}

/** An empty table of user code's top-level constants, for serialising values that don't refer to any user source. */
export const NO_TOP_LEVEL_CONSTANTS: TopLevelConstants = { names: new Map(), values: new Map() };

/**
 * Identifies a node's log array, of which only the first `keep` items (the placeholder) are packed. The entries are stored in the
 * `RaftNode` anyway.
 */
interface OmittedLog {
  readonly list: readonly unknown[];
  readonly keep: number;
}

/** Thrown when a value can't be packed, such as a closure. `path` lists the fields that lead to it, outermost first. */
export class NotSerializableError extends Error {
  readonly path: string[] = [];
}

// The tags. AGAIN refers back to an object that was already packed, BARE is an object without a prototype, and FROZEN precedes
// the object that it applies to.
const [PLAIN, UNDEFINED, NUMBER, BIG, OBJECT, ARRAY, SPARSE, SET, MAP, INSTANCE, CONSTANT, AGAIN, FROZEN, BARE, TYPED] = [
  0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14,
] as const;
const TYPED_ARRAYS = [Int32Array, Uint32Array, Uint8Array, Float64Array];
const MAX_DEPTH = 200;

const out: SerializedUserCodeValue[number][] = [];
let seen: object[] = [];
/** An index of `seen`, built once that list is too long for a linear search. */
let seenIndexes: Map<object, number> | null = null;
let size = 0;
let constants = NO_TOP_LEVEL_CONSTANTS;
let omittedLog: OmittedLog | null = null;

/**
 * Serialises a value into a flat array. Returns `before` itself if the result is equal to it. Pass `log` when the value is a
 * node, to leave out its log entries.
 * @throws NotSerializableError
 */
export function packUserValue(
  value: unknown,
  known: TopLevelConstants,
  before: SerializedUserCodeValue | null = null,
  log: OmittedLog | null = null,
): SerializedUserCodeValue {
  size = 0;
  seen = [];
  seenIndexes = null;
  constants = known;
  omittedLog = log;
  put(value, 0);
  if (before?.length !== size) return out.slice(0, size);
  for (let i = 0; i < size; i += 1) if (before[i] !== out[i]) return out.slice(0, size);
  return before;
}

function add(tag: number, item: SerializedUserCodeValue[number]): void {
  out[size] = tag;
  out[size + 1] = item;
  size += 2;
}

function put(value: unknown, depth: number): void {
  if (typeof value === 'number') return Number.isFinite(value) ? add(PLAIN, value + 0) : add(NUMBER, String(value));
  if (typeof value === 'string' || typeof value === 'boolean' || value === null) return add(PLAIN, value);
  if (value === undefined) return add(UNDEFINED, null);
  if (typeof value === 'bigint') return add(BIG, String(value));
  const isMutable = typeof value === 'object' && Object.isExtensible(value);
  const name = isMutable ? undefined : constants.names.get(value);
  if (name !== undefined) return add(CONSTANT, name);
  if (typeof value !== 'object' || depth > MAX_DEPTH) throw new NotSerializableError();
  const place = seenIndexes === null ? seen.indexOf(value) : (seenIndexes.get(value) ?? -1);
  if (place >= 0) return add(AGAIN, place);
  seenIndexes?.set(value, seen.length);
  if (seen.push(value) === 32) seenIndexes = new Map(seen.map((one, at) => [one, at]));
  if (!isMutable) add(FROZEN, null);
  return putObject(value, depth + 1);
}

function putObject(value: object, depth: number): void {
  const prototype: unknown = Object.getPrototypeOf(value);
  // The node is packed as a plain object, although it inherits its methods from a prototype.
  if (prototype === Object.prototype || (depth === 1 && omittedLog !== null)) putFields(OBJECT, value, depth);
  else if (value === omittedLog?.list) putItems(ARRAY, omittedLog.keep, omittedLog.list.slice(0, omittedLog.keep), depth);
  else if (prototype === Array.prototype) {
    const list = value as unknown[];
    // An array may be used as a dictionary, as with `nextIndex: []` indexed by node names.
    if (Object.keys(list).length === list.length) putItems(ARRAY, list.length, list, depth);
    else {
      add(SPARSE, list.length);
      putFields(OBJECT, list, depth);
    }
  } else if (prototype === Set.prototype) putItems(SET, (value as Set<unknown>).size, value as Set<unknown>, depth);
  else if (prototype === Map.prototype) {
    add(MAP, (value as Map<unknown, unknown>).size);
    for (const [key, item] of value as Map<unknown, unknown>) {
      put(key, depth);
      put(item, depth);
    }
  } else if (prototype === null) putFields(BARE, value, depth);
  else putInstance(value, prototype, depth);
}

function putInstance(value: object, prototype: unknown, depth: number): void {
  const typed = TYPED_ARRAYS.findIndex((kind) => kind.prototype === prototype);
  if (typed >= 0) {
    add(TYPED, typed);
    putItems(ARRAY, (value as Int32Array).length, value as Int32Array, depth);
    return;
  }
  const name = constants.names.get(prototype);
  if (name === undefined || value instanceof Array || value instanceof Map || value instanceof Set) throw new NotSerializableError();
  add(INSTANCE, name);
  putFields(OBJECT, value, depth);
}

function putItems(tag: number, count: number, items: Iterable<unknown>, depth: number): void {
  add(tag, count);
  for (const item of items) put(item, depth);
}

function putFields(tag: number, value: object, depth: number): void {
  const keys = Object.keys(value);
  add(tag, keys.length);
  for (const key of keys) {
    out[size] = key;
    size += 1;
    try {
      put((value as Record<string, unknown>)[key], depth);
    } catch (error) {
      if (error instanceof NotSerializableError) error.path.unshift(key);
      throw error;
    }
  }
}

/** Deserialises a packed value into fresh objects. If `into` is given, it is filled in as the outermost object. */
export function unpackUserValue(packed: SerializedUserCodeValue, known: TopLevelConstants, into?: object): unknown {
  const made: unknown[] = [];
  let at = 0;
  const fill = (object: object, count: number): object => {
    made.push(object);
    for (let i = 0; i < count; i += 1) {
      const key = packed[at] as string;
      at += 1;
      const value = take();
      if (key in object) Object.defineProperty(object, key, { value, writable: true, enumerable: true, configurable: true });
      else (object as Record<string, unknown>)[key] = value;
    }
    return object;
  };
  const gather = <Whole>(whole: Whole, count: number, one: (whole: Whole, place: number) => unknown): Whole => {
    made.push(whole);
    for (let i = 0; i < count; i += 1) one(whole, i);
    return whole;
  };
  const count = (): number => packed[(at += 2) - 1] as number;
  const take = (): unknown => {
    const tag = packed[at];
    const item = count();
    switch (tag) {
      case PLAIN:
        return item;
      case NUMBER:
        return Number(item);
      case BIG:
        return BigInt(item);
      case CONSTANT:
        return known.values.get(String(item));
      case AGAIN:
        return made[item];
      case FROZEN:
        return Object.freeze(take());
      case OBJECT:
        return fill(made.length === 0 ? (into ?? {}) : {}, item);
      case BARE:
        return fill(Object.create(null) as object, item);
      case INSTANCE:
        return fill(Object.create((known.values.get(String(item)) as object | undefined) ?? Object.prototype) as object, count());
      case SPARSE:
        return fill(new Array<unknown>(item), count());
      case ARRAY:
        return gather<unknown[]>([], item, (list) => list.push(take()));
      case SET:
        return gather(new Set(), item, (set) => set.add(take()));
      case MAP:
        return gather(new Map(), item, (map) => map.set(take(), take()));
      case TYPED: {
        const length = count();
        return gather(new (TYPED_ARRAYS[item] ?? Int32Array)(length), length, (list, place) => (list[place] = take() as number));
      }
      default:
        return undefined;
    }
  };
  return take();
}

/** Returns whether two packed values have the same contents. */
export function isSamePackedValue(a: SerializedUserCodeValue | undefined, b: SerializedUserCodeValue | undefined): boolean {
  return a === b || (a !== undefined && a.length === b?.length && a.every((item, i) => item === b[i]));
}
