/**
 * Describes the first difference between two plain data values, or returns null if they are equal. Maps are compared by their
 * entries, and the order of an object's fields doesn't matter.
 */
export function findFirstDeepDifference(a: unknown, b: unknown, at = ''): string | null {
  if (Object.is(a, b)) return null;
  const here = (): string => (at === '' ? 'the value' : at.slice(1));
  if (typeof a !== 'object' || typeof b !== 'object' || a === null || b === null) {
    return `${here()} is ${String(JSON.stringify(a))} and ${String(JSON.stringify(b))}`;
  }
  if (a instanceof Map && b instanceof Map) return findFirstDeepDifference([...a], [...b], `${at}.entries`);
  if (Array.isArray(a) !== Array.isArray(b) || a instanceof Map !== b instanceof Map) return `${here()} differs in kind`;
  const [left, right] = [a as Record<string, unknown>, b as Record<string, unknown>];
  const keys = Object.keys(left).concat(Object.keys(right).filter((key) => !Object.hasOwn(left, key)));
  for (const key of keys) {
    if (Object.is(left[key], right[key])) continue;
    const found = findFirstDeepDifference(left[key], right[key], `${at}.${key}`);
    if (found !== null) return found;
  }
  return null;
}
