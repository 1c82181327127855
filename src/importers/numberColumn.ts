/** Provides a list of numbers in a typed array, which costs the garbage collector nothing and can be transferred between threads. */

type NumberArray = Uint8Array | Int32Array | Uint32Array | Float64Array;

/** Returns a copy of `array` with the given length. */
export function resized<A extends NumberArray>(array: A, length: number): A {
  const copy = new (array.constructor as new (length: number) => A)(length);
  copy.set(length < array.length ? array.subarray(0, length) : array);
  return copy;
}

/** Returns the capacity to which a full array grows. */
export const nextCapacity = (length: number): number => length + (length >> 1) + 128;

/** A typed array that grows as numbers are added. */
export class NumberColumn<A extends NumberArray> {
  length = 0;
  #array: A;

  constructor(type: new (length: number) => A) {
    this.#array = new type(0);
  }

  push(value: number): void {
    if (this.length === this.#array.length) this.#array = resized(this.#array, nextCapacity(this.length));
    this.#array[this.length] = value;
    this.length += 1;
  }

  /** The numbers so far, without a copy. */
  get values(): A {
    return this.#array.subarray(0, this.length) as A;
  }

  clear(): void {
    this.length = 0;
    this.trim();
  }

  /** Releases the spare capacity, and returns the numbers. */
  trim(): A {
    if (this.length < this.#array.length) this.#array = resized(this.#array, this.length);
    return this.#array;
  }
}

/** Sorts stably, and returns `indexes` itself if it is in order. */
export function sortedIndexes(indexes: Int32Array, compare: (a: number, b: number) => number): Int32Array {
  if (indexes.every((index, i) => i === 0 || compare(indexes[i - 1] as number, index) <= 0)) return indexes;
  // Unlike a typed array's sort, an array's takes advantage of parts that are in order already.
  const list: number[] = [];
  for (let i = 0; i < indexes.length; i += 1) list.push(indexes[i] as number);
  return new Int32Array(list.sort(compare));
}
