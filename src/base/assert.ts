// What must hold, and what was thrown where it didn't.

/** Thrown when something that must hold does not. It is a bug of ours, never of the user. */
export class AssertionError extends Error {
  override readonly name = 'AssertionError';
}

/**
 * States what must hold here. Stays on in production: a node that breaks an
 * assertion becomes a crashed node whose message the user can read.
 *
 * @throws AssertionError with `message`
 */
export function assert(condition: boolean, message: string): asserts condition {
  if (!condition) throw new AssertionError(message);
}

/**
 * Throws as `assert` does. For where steps go by the thousand and the message names what it met: written out for
 * `assert`, it would be made each time and thrown away.
 */
export function broken(message: string): never {
  throw new AssertionError(message);
}

/** Throws as `present` does: `value ?? missing(…)`, for the same reason. */
export function missing(what: string): never {
  return broken(`missing: ${what}`);
}

/** The value, which must be there. @throws AssertionError with `what` */
export function present<T>(value: T | null | undefined, what: string): T {
  return value ?? missing(what);
}

/** Closes an exhaustive switch: the compiler shows a case that was forgotten. */
export function unreachable(value: never): never {
  throw new AssertionError(`unexpected value: ${JSON.stringify(value)}`);
}

/** What was thrown, as text: what it says, and from the next line on where it came from. In Chromium alone a stack begins with the message. */
export function reportOf(thrown: unknown): string {
  const said = String(thrown);
  if (!(thrown instanceof Error) || thrown.stack === undefined) return said;
  const places = thrown.stack.slice(Math.max(0, thrown.stack.search(/^\s+at /m)));
  return places === '' || said.startsWith(places) ? said : `${said}\n${places}`;
}
