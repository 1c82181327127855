// Interning and memo tables, which let the model checker represent each state as a short row of integers.

/** Assigns consecutive integer ids to values. Values with the same key share one id. */
export class Interner<T> {
  readonly values: T[] = [];
  readonly #byKey = new Map<string, number>();
  readonly #keyOf: (value: T) => string;

  constructor(keyOf: (value: T) => string) {
    this.#keyOf = keyOf;
  }

  /** Returns the id of `value`, assigning a new one if its key is new. The first value seen for a key is the one stored. */
  intern(value: T): number {
    const key = this.#keyOf(value);
    const known = this.#byKey.get(key);
    if (known !== undefined) return known;
    this.values.push(value);
    this.#byKey.set(key, this.values.length - 1);
    return this.values.length - 1;
  }

  get(id: number): T {
    return this.values[id] as T;
  }
}

/** A hash map from a pair of non-negative integers to a third. Uses typed arrays, because the search does about ten lookups per step. */
export class IntPairHashMap {
  /** Three integers per slot: first key, second key, and value + 1. A stored value of 0 marks an empty slot. */
  #slots = new Int32Array(3 << 10);
  #mask = (1 << 10) - 1;
  #size = 0;

  /** Returns the value for the pair, or −1 if there is none. */
  get(first: number, second: number): number {
    const slots = this.#slots;
    for (let at = hashOf(first, second) & this.#mask; ; at = (at + 1) & this.#mask) {
      const value = slots[3 * at + 2] as number;
      if (value === 0 || (slots[3 * at] === first && slots[3 * at + 1] === second)) return value - 1;
    }
  }

  /** Stores a non-negative value for a pair that has none yet. */
  add(first: number, second: number, value: number): void {
    if (this.#size * 3 > this.#mask * 2) this.#grow();
    this.#size += 1;
    this.#put(first, second, value + 1);
  }

  #put(first: number, second: number, stored: number): void {
    const slots = this.#slots;
    let at = hashOf(first, second) & this.#mask;
    while (slots[3 * at + 2] !== 0) at = (at + 1) & this.#mask;
    slots[3 * at] = first;
    slots[3 * at + 1] = second;
    slots[3 * at + 2] = stored;
  }

  #grow(): void {
    const old = this.#slots;
    this.#slots = new Int32Array(old.length * 2);
    this.#mask = this.#mask * 2 + 1;
    for (let at = 0; at < old.length; at += 3) {
      if (old[at + 2] !== 0) this.#put(old[at] as number, old[at + 1] as number, old[at + 2] as number);
    }
  }
}

/** Memoises a function of two non-negative integers. */
export class IntPairMemoizer<Answer> {
  readonly #map = new IntPairHashMap();
  readonly #results: Answer[] = [];

  /** Returns the cached result for the pair, calling `compute` the first time. */
  getOrCompute(first: number, second: number, compute: (first: number, second: number) => Answer): Answer {
    const known = this.#map.get(first, second);
    if (known >= 0) return this.#results[known] as Answer;
    const result = compute(first, second);
    this.#results.push(result);
    this.#map.add(first, second, this.#results.length - 1);
    return result;
  }
}

function hashOf(first: number, second: number): number {
  let hash = Math.imul(first, 0x85ebca6b) ^ Math.imul(second + 0x9e3779b9, 0xc2b2ae35);
  hash ^= hash >>> 15;
  hash = Math.imul(hash, 0x2c1b3c6d);
  return (hash ^ (hash >>> 13)) >>> 0;
}
