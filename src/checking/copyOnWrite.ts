/**
 * Copy-on-write arrays and maps for the history that the invariant checker keeps. Cloning one for a checkpoint copies only a few
 * pointers; the original and the clone share their data until one of them writes.
 */

const CHUNK_BITS = 8;
const CHUNK_SIZE = 1 << CHUNK_BITS;

interface Chunk<T> {
  /** Identifies the one container that may write to `items`. Any other must copy the chunk first. */
  readonly owner: object;
  readonly items: (T | undefined)[];
}

/** A growable copy-on-write array, stored in chunks of 256 items. `get` and `set` are O(1); `clone` copies one pointer per chunk. */
export class CopyOnWriteArray<T> {
  #owner: object = {};
  #chunks: Chunk<T>[] = [];
  #length = 0;

  /** One more than the highest index ever set. */
  get length(): number {
    return this.#length;
  }

  get(at: number): T | undefined {
    return this.#chunks[at >> CHUNK_BITS]?.items[at & (CHUNK_SIZE - 1)];
  }

  /** Sets the item at index `at`, a non-negative integer that may lie beyond the end. */
  set(at: number, value: T): void {
    const place = at >> CHUNK_BITS;
    while (this.#chunks.length <= place) this.#chunks.push({ owner: this.#owner, items: [] });
    let chunk = this.#chunks[place] as Chunk<T>;
    if (chunk.owner !== this.#owner) {
      chunk = { owner: this.#owner, items: chunk.items.slice() };
      this.#chunks[place] = chunk;
    }
    chunk.items[at & (CHUNK_SIZE - 1)] = value;
    if (at >= this.#length) this.#length = at + 1;
  }

  /** Returns an independent copy. */
  clone(): CopyOnWriteArray<T> {
    const copy = new CopyOnWriteArray<T>();
    copy.#chunks = this.#chunks.slice();
    copy.#length = this.#length;
    // Give up ownership, so that both the original and the copy must copy a chunk before writing to it.
    this.#owner = {};
    return copy;
  }
}

/**
 * A copy-on-write map for integer keys that mostly increase, such as terms. Keys are grouped in chunks of 256. A write after a
 * clone copies only the chunk that it touches, so older chunks stay shared.
 */
export class CopyOnWriteIntMap<V> {
  #owner: object = {};
  #chunks = new Map<number, Chunk<V>>();

  get(at: number): V | undefined {
    return this.#chunks.get(chunkOf(at))?.items[at - chunkOf(at) * CHUNK_SIZE];
  }

  set(at: number, value: V): void {
    this.#writableChunk(at).items[at - chunkOf(at) * CHUNK_SIZE] = value;
  }

  delete(at: number): void {
    if (this.get(at) !== undefined) this.#writableChunk(at).items[at - chunkOf(at) * CHUNK_SIZE] = undefined;
  }

  *entries(): Generator<[number, V]> {
    for (const [chunk, { items }] of this.#chunks) {
      for (const [place, value] of items.entries()) if (value !== undefined) yield [chunk * CHUNK_SIZE + place, value];
    }
  }

  /** Returns an independent copy. */
  clone(): CopyOnWriteIntMap<V> {
    const copy = new CopyOnWriteIntMap<V>();
    copy.#chunks = new Map(this.#chunks);
    // Give up ownership, so that both the original and the copy must copy a chunk before writing to it.
    this.#owner = {};
    return copy;
  }

  #writableChunk(at: number): Chunk<V> {
    const known = this.#chunks.get(chunkOf(at));
    if (known?.owner === this.#owner) return known;
    const writable = { owner: this.#owner, items: known?.items.slice() ?? [] };
    this.#chunks.set(chunkOf(at), writable);
    return writable;
  }
}

/** Divides instead of shifting, so that keys beyond 32 bits work too. */
function chunkOf(at: number): number {
  return Math.floor(at / CHUNK_SIZE);
}

/** A copy-on-write map. Cloning is O(1); afterwards the original and the clone each copy the whole map on their first write. */
export class CopyOnWriteMap<K, V> {
  #map = new Map<K, V>();
  #shared = false;

  get size(): number {
    return this.#map.size;
  }

  get(key: K): V | undefined {
    return this.#map.get(key);
  }

  entries(): Iterable<[K, V]> {
    return this.#map;
  }

  set(key: K, value: V): void {
    this.#copyIfShared();
    this.#map.set(key, value);
  }

  /** Removes `key`, and returns whether it was present. */
  delete(key: K): boolean {
    if (!this.#map.has(key)) return false;
    this.#copyIfShared();
    return this.#map.delete(key);
  }

  /** Returns an independent copy. */
  clone(): CopyOnWriteMap<K, V> {
    const copy = new CopyOnWriteMap<K, V>();
    copy.#map = this.#map;
    copy.#shared = true;
    this.#shared = true;
    return copy;
  }

  #copyIfShared(): void {
    if (!this.#shared) return;
    this.#map = new Map(this.#map);
    this.#shared = false;
  }
}
