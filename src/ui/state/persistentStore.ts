/**
 * Stores whose value is saved as JSON in the browser and shared by all its tabs.
 *
 * An update is applied to the JSON that is in storage at that time, not to the copy that this tab read earlier, and the other
 * tabs are notified. So if one tab finishes lesson 1 and another finishes lesson 2, both results survive. Updates work on the raw
 * JSON, so they can preserve fields that a newer version of the page has added. If the browser refuses a write, the value lives
 * on in this tab's memory.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { CrossTabStoredString } from '../../session/page/storage/deviceStorage.ts';

/** One JSON value that is saved in the browser and kept in sync across tabs. Read it through `store`. */
export class PersistentStore<T> {
  readonly store: StoreApi<T>;
  readonly #storage: CrossTabStoredString;
  readonly #read: (saved: unknown) => T;
  /** The latest JSON if the browser refused to store it, or else null. */
  #unsaved: string | null = null;

  /** `read` must turn any saved JSON, even malformed, into a valid value. */
  constructor(storage: CrossTabStoredString, read: (saved: unknown) => T) {
    this.#storage = storage;
    this.#read = read;
    this.store = createStore<T>(() => read(parseJsonOrNull(storage.read())));
    storage.subscribe(() => this.store.setState(read(this.#currentJson()), true));
  }

  change(make: (saved: unknown) => unknown): void {
    const text = JSON.stringify(make(this.#currentJson()));
    this.#unsaved = this.#storage.write(text) ? null : text;
    this.store.setState(this.#read(JSON.parse(text)), true);
  }

  #currentJson(): unknown {
    return parseJsonOrNull(this.#unsaved ?? this.#storage.read());
  }
}

export type ReadonlyStringMap<V> = Readonly<Record<string, V>>;

/** A saved map whose entries are validated and updated one at a time. */
export class PersistentMap<V> {
  readonly store: StoreApi<ReadonlyStringMap<V>>;
  readonly #all: PersistentStore<ReadonlyStringMap<V>>;
  readonly #isEntry: (value: unknown) => value is V;

  constructor(storage: CrossTabStoredString, isEntry: (value: unknown) => value is V) {
    this.#all = new PersistentStore(storage, (saved) => filterValidMapEntries(saved, isEntry));
    this.store = this.#all.store;
    this.#isEntry = isEntry;
  }

  /** Updates one entry. `make` receives its current saved value, or undefined if there is no valid one. */
  put(name: string, make: (now: V | undefined) => V): void {
    this.#all.change((saved) => {
      const all = asRecord(saved);
      const now = Object.hasOwn(all, name) ? all[name] : undefined;
      return { ...all, [name]: make(this.#isEntry(now) ? now : undefined) };
    });
  }

  /** Deletes all entries. Returns a function that puts them back. */
  clear(): () => void {
    const before = this.store.getState();
    this.#all.change(() => ({}));
    return () => this.#all.change((saved) => ({ ...asRecord(saved), ...before }));
  }
}

export function filterValidMapEntries<V>(saved: unknown, isEntry: (value: unknown) => value is V): ReadonlyStringMap<V> {
  return Object.fromEntries(Object.entries(asRecord(saved)).filter((entry): entry is [string, V] => isEntry(entry[1])));
}

/** Returns `saved` if it is a non-array object, or else an empty object. */
export function asRecord(saved: unknown): Readonly<Record<string, unknown>> {
  return typeof saved === 'object' && saved !== null && !Array.isArray(saved) ? (saved as Record<string, unknown>) : {};
}

/** Parses JSON. Returns null if the text is missing or malformed. */
export function parseJsonOrNull(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    return null;
  }
}
