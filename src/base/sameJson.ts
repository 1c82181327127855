/** Compares plain data by value. */

/** Returns whether two values serialise to the same JSON text. The order of an object's keys matters. */
export function isSameJson(a: unknown, b: unknown): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
