/**
 * Freezes what the top level of a user's source has created. All nodes and runs on a thread share those objects, so a change to one
 * would survive a crash, and a replay of the run would differ.
 */
import { allowOverride, isFrozenBuiltIn, isObject } from './frozenBuiltIns.ts';
import type { TopLevelConstants } from './packedValue.ts';
import { MUTATING_COLLECTION_METHODS, throwDiagnostic, topLevelObjectNames } from './runtimeChecks.ts';

/** The objects that a top level has left behind, by how they were found. */
export interface TopLevelObjects {
  /** The declarations and exports. */
  readonly named: Readonly<Record<string, unknown>>;
  /** The line of each of those names, and of each declared field of the state. */
  readonly lines: ReadonlyMap<string, number>;
  /** The values of local variables, which a closure may still hold. */
  readonly kept: readonly Omit<FoundValue, 'name'>[];
  /** Every literal, and every result of `new` or of a built-in. Most are garbage, but a closure or a WeakMap may hold any of them. */
  readonly created: readonly unknown[];
}

/** A value, the path that leads to it from the top level, and the line on which that path starts. */
interface FoundValue {
  readonly value: unknown;
  readonly name: string;
  readonly line: number | null;
}

/** Matches a path through a local variable or a numbered item, which wouldn't tell the user what is meant. */
const NOT_SOURCE_TEXT = /^#|\.\d/;

/**
 * Freezes the objects and everything reachable from them. Returns a name for each that a node's state may refer to, and the regular
 * expressions, whose `lastIndex` has to stay writable.
 * @throws UserCodeError if a variable holds something that can't be frozen
 */
export function freezeTopLevel({ named, lines, kept, created }: TopLevelObjects): { constants: TopLevelConstants; regExps: RegExp[] } {
  const freezer = new Freezer();
  const names = new Map<unknown, string>();
  const values = new Map<string, unknown>();
  const queue: FoundValue[] = [
    ...Object.entries(named).map(([name, value]) => ({ value, name, line: lines.get(name) ?? null })),
    ...kept.map(({ value, line }, at) => ({ value, name: `#${at}`, line })),
  ];
  for (const { value, name, line } of queue) {
    if ((!isObject(value) && typeof value !== 'symbol') || names.has(value)) continue;
    names.set(value, name);
    values.set(name, value);
    if (!isObject(value) || isBuiltIn(value)) continue;
    if (ArrayBuffer.isView(value)) throwDiagnostic({ kind: 'unsupported', what: 'typedArray' }, line);
    if (freezer.isIterator(value)) throwDiagnostic({ kind: 'unsupported', what: 'iterator' }, line);
    const declaresFields = name === 'persistentState' || name === 'volatileState';
    for (const [key, item] of freezer.contentsOf(value))
      queue.push({ value: item, name: `${name}.${key}`, line: (declaresFields ? lines.get(String(key)) : undefined) ?? line });
    freezer.freeze(value, NOT_SOURCE_TEXT.test(name) ? '' : name);
  }
  const rest = new Set(created);
  for (const value of rest) {
    // An iterator or a typed array is no error here, because a loop at the top level may have used it up.
    if (!isObject(value) || names.has(value) || isBuiltIn(value) || ArrayBuffer.isView(value) || freezer.isIterator(value)) continue;
    // A temporary list can be very long, and its keys aren't needed.
    const items: unknown[] = Array.isArray(value) ? Object.values(value) : freezer.contentsOf(value).map(([, item]) => item);
    for (const item of items) if (isObject(item)) rest.add(item);
    freezer.freeze(value, '');
  }
  return { constants: { names, values }, regExps: freezer.regExps };
}

/** Freezes single objects, and remembers the prototypes and regular expressions among them. */
class Freezer {
  readonly regExps: RegExp[] = [];
  /** The prototype of a generator function, or of a subclass of Set, looks like an instance but holds nothing. */
  readonly #prototypes = new Set<unknown>();

  isIterator(value: object): boolean {
    return !this.#prototypes.has(value) && Symbol.iterator in value && 'next' in value;
  }

  /** Returns the items of a collection by position, and an object's fields by key. Call it before `freeze`, which changes the fields. */
  contentsOf(value: object): [key: string | number, item: unknown][] {
    const fields = Object.entries(Object.getOwnPropertyDescriptors(value)).map(([key, field]): [string, unknown] => [key, field.value]);
    if (this.#prototypes.has(value)) return fields;
    const items: unknown[] = value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : [];
    return [...items.entries(), ...fields];
  }

  /** @param name how error messages refer to the object, or '' to quote the source instead */
  freeze(value: object, name: string): void {
    topLevelObjectNames.set(value, name);
    if (typeof value === 'function') this.#prototypes.add(value.prototype);
    if (this.#prototypes.has(value)) {
      // An instance may assign to an inherited name, as in `this.ask = this.ask.bind(this)`.
      for (const key of Object.getOwnPropertyNames(value)) allowOverride(value, key);
    } else if (value instanceof RegExp) {
      this.regExps.push(Object.seal(value));
      return;
    } else if ([Map, Set, WeakMap, WeakSet].some((kind) => value instanceof kind)) refuseChangesTo(value);
    Object.freeze(value);
  }
}

/** Replaces each mutating method of a shared collection. It is frozen, because user code can reach it. */
const refuseChange = Object.freeze(function (this: object): never {
  return throwDiagnostic({ kind: 'stateOutside', name: topLevelObjectNames.get(this) || null });
});
Object.freeze(refuseChange.prototype);

/**
 * Hides a collection's mutating methods, since freezing doesn't protect its contents. The instrumenter checks only plain calls such as
 * `seen.add(x)`, and not `seen?.add(x)` or `list.forEach(seen.add, seen)`.
 */
function refuseChangesTo(collection: object): void {
  for (const method of MUTATING_COLLECTION_METHODS)
    if (method in collection) Reflect.defineProperty(collection, method, { value: refuseChange });
}

/**
 * Returns whether `value` belongs to JavaScript itself. User code can alias one, as in `const { max } = Math`, and loading must
 * not freeze it.
 */
function isBuiltIn(value: object): boolean {
  const maker: unknown = typeof value === 'function' ? value : Object.getOwnPropertyDescriptor(value, 'constructor')?.value;
  if (isFrozenBuiltIn(value)) return true;
  return value === Reflect || (typeof maker === 'function' && /\[native code\]\s*\}\s*$/.test(Function.prototype.toString.call(maker)));
}
