/** Provides binary search in a sorted list. */

/** Returns the number of leading elements that satisfy `passes`, by binary search. All such elements must come before all others. */
export function partitionPoint<T>(list: ArrayLike<T>, passes: (each: T) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (passes(list[middle] as T)) low = middle + 1;
    else high = middle;
  }
  return low;
}
