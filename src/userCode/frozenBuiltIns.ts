/**
 * Freezes JavaScript's built-ins on a thread that runs user code. After that, user code can neither change how other code behaves
 * nor hide state in a built-in. For example, a polyfill in one source can't affect the next source, the checkers, or its own node
 * after a crash.
 */

/** Every built-in that user code can name, or can reach from a value that it creates. */
const GLOBALS = `Object Function Array Map Set WeakMap WeakSet Number String Boolean BigInt Symbol RegExp Promise Iterator Reflect Math JSON
  Error AggregateError EvalError RangeError ReferenceError SuppressedError InternalError SyntaxError TypeError URIError ArrayBuffer
  Int32Array Uint32Array Uint8Array Float64Array parseInt parseFloat isNaN isFinite encodeURIComponent decodeURIComponent
  structuredClone`.split(/\s+/);

const frozenBuiltIns = new WeakSet<object>();

/** Returns whether `value` was frozen by `freezeDeeply`, as the built-ins are. */
export const isFrozenBuiltIn = (value: object): boolean => frozenBuiltIns.has(value);

/** Returns whether `value` can have properties of its own, as an object or a function can. */
export const isObject = (value: unknown): value is object => (typeof value === 'object' && value !== null) || typeof value === 'function';

/** Returns a sample of each kind of function. Their prototypes have no global name, so they can only be reached through a sample. */
const functionsOfEachKind = (): unknown[] => [() => undefined, function* () {}, async () => {}, async function* () {}];

/** Returns a sample of each kind of iterator, whose prototypes have no global name either. */
function iteratorsOfEachKind(): unknown[] {
  const list = [].values() as { drop?(count: number): unknown };
  const { Iterator } = globalThis as { Iterator?: { from(source: object): unknown } };
  const helpers = [list.drop?.(0), Iterator?.from({ next: () => ({ done: true }) })];
  return [list, ''[Symbol.iterator](), new Map().keys(), new Set().keys(), ''.matchAll(/./g), ...helpers];
}

/**
 * Replaces a prototype's property by an accessor, so that objects can still override it once the prototype is frozen. Without
 * this, `object.name = …` throws if `object` inherits a frozen `name`, which would break every error class that sets its name.
 * Returns the property's value, which the caller must freeze too.
 */
export function allowOverride(prototype: object, key: PropertyKey): unknown {
  const { value, writable, configurable } = Object.getOwnPropertyDescriptor(prototype, key) as Omit<PropertyDescriptor, 'value'> & {
    value?: unknown;
  };
  if (writable !== true || configurable !== true) return undefined;
  Object.defineProperty(prototype, key, {
    get: () => value,
    set(this: object, own: unknown) {
      Object.defineProperty(this, key, { value: own, writable: true, enumerable: true, configurable: true });
    },
  });
  return value;
}

/** Wraps `structuredClone` so that it throws a plain TypeError. Its own errors belong to host classes, which aren't frozen. */
function withPlainErrors(clone: (value: unknown) => unknown): (value: unknown) => unknown {
  return (value) => {
    try {
      return clone(value);
    } catch (error) {
      // Setting `cause` would leak the host's error object.
      throw new TypeError((error as Error).message);
    }
  };
}

/** Freezes the given values and everything reachable from them through properties, accessors and prototypes. */
export function freezeDeeply(roots: readonly unknown[]): void {
  const queue = [...roots];
  for (const value of queue) {
    if (!isObject(value) || frozenBuiltIns.has(value)) continue;
    frozenBuiltIns.add(Object.freeze(value));
    queue.push(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value))
      queue.push(...(Object.values(Object.getOwnPropertyDescriptor(value, key) ?? {}) as unknown[]));
  }
}

/**
 * Freezes all built-ins that user code can reach. Call it before any user code runs. It can't be undone, so never call it on a
 * thread that has other work, such as a test runner's.
 */
export function freezeBuiltIns(): void {
  const scope = globalThis as unknown as Record<string, unknown>;
  scope['structuredClone'] = withPlainErrors(scope['structuredClone'] as (value: unknown) => unknown);
  const errors = GLOBALS.filter((name) => name.endsWith('Error')).flatMap(
    (name) => (scope[name] as ErrorConstructor | undefined)?.prototype ?? [],
  );
  const inherited = [Object.prototype, ...errors].flatMap((prototype) =>
    Reflect.ownKeys(prototype).map((key) => allowOverride(prototype, key)),
  );
  freezeDeeply([...GLOBALS.map((name) => scope[name]), ...functionsOfEachKind(), ...iteratorsOfEachKind(), ...inherited]);
}

/**
 * Disables the function constructors, such as `(() => {}).constructor`. User code could use them to create uninstrumented code
 * and reach the thread's globals. Call it before `freezeBuiltIns`.
 */
export function removeFunctionConstructors(): void {
  const refuse = (): never => {
    throw new TypeError('Code can’t be made from a string here.');
  };
  for (const sample of functionsOfEachKind()) Object.defineProperty(Object.getPrototypeOf(sample), 'constructor', { value: refuse });
}
