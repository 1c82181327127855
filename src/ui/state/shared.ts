/**
 * Stores whose value is saved as JSON in the browser and shared by all its tabs.
 *
 * An update is applied to the JSON that is in storage at that time, not to the copy that this tab read earlier, and the other
 * tabs are notified. So if one tab finishes lesson 1 and another finishes lesson 2, both results survive. Updates work on the raw
 * JSON, so they can preserve fields that a newer version of the page has added. If the browser refuses a write, the value lives
 * on in this tab's memory.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SharedTextStorage } from '../../session/page/storage/deviceStorage.ts';

/** One JSON value that is saved in the browser and kept in sync across tabs. Read it through `store`. */
export class Shared<T> {
  readonly store: StoreApi<T>;
  readonly #storage: SharedTextStorage;
  readonly #read: (kept: unknown) => T;
  /** The latest JSON if the browser refused to store it, or else null. */
  #own: string | null = null;

  /** `read` must turn any saved JSON, even malformed, into a valid value. */
  constructor(storage: SharedTextStorage, read: (kept: unknown) => T) {
    this.#storage = storage;
    this.#read = read;
    this.store = createStore<T>(() => read(parsed(storage.read())));
    storage.subscribe(() => this.store.setState(read(this.#kept()), true));
  }

  change(make: (kept: unknown) => unknown): void {
    const text = JSON.stringify(make(this.#kept()));
    this.#own = this.#storage.write(text) ? null : text;
    this.store.setState(this.#read(JSON.parse(text)), true);
  }

  #kept(): unknown {
    return parsed(this.#own ?? this.#storage.read());
  }
}

export type Entries<V> = Readonly<Record<string, V>>;

/** A saved map whose entries are validated and updated one at a time. */
export class SharedEntries<V> {
  readonly store: StoreApi<Entries<V>>;
  readonly #all: Shared<Entries<V>>;
  readonly #isEntry: (value: unknown) => value is V;

  constructor(storage: SharedTextStorage, isEntry: (value: unknown) => value is V) {
    this.#all = new Shared(storage, (kept) => entriesIn(kept, isEntry));
    this.store = this.#all.store;
    this.#isEntry = isEntry;
  }

  /** Updates one entry. `make` receives its current saved value, or undefined if there is no valid one. */
  put(name: string, make: (now: V | undefined) => V): void {
    this.#all.change((kept) => {
      const all = fieldsIn(kept);
      const now = Object.hasOwn(all, name) ? all[name] : undefined;
      return { ...all, [name]: make(this.#isEntry(now) ? now : undefined) };
    });
  }

  clear(): void {
    this.#all.change(() => ({}));
  }
}

export function entriesIn<V>(kept: unknown, isEntry: (value: unknown) => value is V): Entries<V> {
  return Object.fromEntries(Object.entries(fieldsIn(kept)).filter((entry): entry is [string, V] => isEntry(entry[1])));
}

/** Returns `saved` if it is a non-array object, or else an empty object. */
export function fieldsIn(kept: unknown): Readonly<Record<string, unknown>> {
  return typeof kept === 'object' && kept !== null && !Array.isArray(kept) ? (kept as Record<string, unknown>) : {};
}

/** Parses JSON. Returns null if the text is missing or malformed. */
function parsed(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    return null;
  }
}
