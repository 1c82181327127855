/**
 * What this device remembers, for all its tabs at once. A change is made to what is there by then, not to what a tab has read
 * when it was opened, and the other tabs hear of it. What a newer version of the page has added stays there.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { SharedTextStorage } from '../../session/page/storage/deviceStorage.ts';

export class Shared<T> {
  readonly store: StoreApi<T>;
  readonly #storage: SharedTextStorage;
  readonly #read: (kept: unknown) => T;
  /** What the browser didn't take, and only this page knows. */
  #own: string | null = null;

  /** `read` makes the best of whatever has been kept. */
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

/** The same of many things, each of which is changed by itself. */
export class SharedEntries<V> {
  readonly store: StoreApi<Entries<V>>;
  readonly #all: Shared<Entries<V>>;
  readonly #isEntry: (value: unknown) => value is V;

  constructor(storage: SharedTextStorage, isEntry: (value: unknown) => value is V) {
    this.#all = new Shared(storage, (kept) => entriesIn(kept, isEntry));
    this.store = this.#all.store;
    this.#isEntry = isEntry;
  }

  /** `make` gets the one that is there by now; undefined: there is none. */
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

/** Those of an object; of anything else none. */
export function fieldsIn(kept: unknown): Readonly<Record<string, unknown>> {
  return typeof kept === 'object' && kept !== null && !Array.isArray(kept) ? (kept as Record<string, unknown>) : {};
}

/** null: nobody can read it. */
function parsed(text: string | null): unknown {
  try {
    return JSON.parse(text ?? 'null');
  } catch {
    return null;
  }
}
