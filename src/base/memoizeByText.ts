/** Caches a pure function of a text in bounded memory. */

/** Returns `compute` with a cache of its `maxEntries` newest results. Callers share the results, and must not change them. */
export function memoizeByText<Result extends object>(maxEntries: number, compute: (text: string) => Result): (text: string) => Result {
  const cache = new Map<string, Result>();
  return (text) => {
    const known = cache.get(text);
    if (known !== undefined) return known;
    if (cache.size >= maxEntries) cache.delete(cache.keys().next().value as string);
    const result = compute(text);
    cache.set(text, result);
    return result;
  };
}
