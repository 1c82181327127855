// Assertions for conditions that only a bug in this project can violate, and a formatter for thrown values.

/** Thrown when an internal assertion fails. Always indicates a bug in this project, never a mistake by the user. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * Throws unless `condition` holds. Assertions stay enabled in production: a Raft node that fails one is treated as crashed, and
 * the user sees the message.
 * @throws AssertionError with `message`
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/**
 * Throws an `AssertionError` unconditionally. Use `if (…) assertFail(…)` in hot paths, where `assert` would build an interpolated
 * message on every call.
 */
export function assertFail(message: string): never {
  throw new AssertionError(message);
}

/**
 * Throws an `AssertionError` saying that `what` is missing. Use `value ?? throwMissingValue(…)` in hot paths, where `assertDefined`
 * would build an interpolated message on every call.
 */
export function throwMissingValue(what: string): never {
  return assertFail(`missing: ${what}`);
}

/**
 * Returns `value`, asserting that it is neither null nor undefined.
 * @throws AssertionError that names `what`
 */
export function assertDefined<T>(value: T | null | undefined, what: string): T {
  return value ?? throwMissingValue(what);
}

/** Marks the default branch of an exhaustive switch, so that a forgotten case fails to compile. */
export function unreachable(value: never): never {
  throw new AssertionError(`unexpected value: ${JSON.stringify(value)}`);
}

/**
 * Formats a thrown value as its message, followed by its stack frames on the next lines. Only Chromium includes the message in
 * `stack`, so the two are joined here.
 */
export function formatErrorWithStack(thrown: unknown): string {
  const message = String(thrown);
  if (!(thrown instanceof Error) || thrown.stack === undefined) return message;
  const frames = thrown.stack.slice(Math.max(0, thrown.stack.search(/^\s+at /m)));
  return frames === '' || message.startsWith(frames) ? message : `${message}\n${frames}`;
}
