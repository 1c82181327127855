/** Stores saved runs in IndexedDB. Each run has a small row for the list of runs, and a separate text with the run itself. */
import { createStore as createDatabase, get, promisifyRequest, update } from 'idb-keyval';

/** A saved run's metadata, as stored for the list of runs. It is unvalidated, since any version of the page may have written it. */
export interface UnvalidatedRunMetadata {
  readonly id: string;
  readonly row: unknown;
}

/**
 * The database of saved runs, each stored as a row of metadata and a text. Every method rejects if the browser denies storage or
 * is out of space.
 */
export interface RunStorage {
  rows(): Promise<UnvalidatedRunMetadata[]>;
  /** Returns a run's text, or null if it is no longer stored. */
  text(id: string): Promise<string | null>;
  /**
   * Writes a run's row and text. A null `text` leaves the stored text unchanged. The write usually completes even if the page
   * unloads right after the call.
   */
  put(row: UnvalidatedRunMetadata, text: string | null): Promise<void>;
  /** Atomically replaces a row with the result of `change`, applied to the latest stored value, which another tab may have written. */
  change(id: string, change: (row: unknown) => unknown): Promise<void>;
  remove(ids: readonly string[]): Promise<void>;
}

/** Returns the `RunStorage` that is backed by this browser's IndexedDB. */
export function createIndexedDbStorage(): RunStorage {
  const inStore = createDatabase('raft-playground', 'runs');
  const change = (work: (store: IDBObjectStore) => void): Promise<void> =>
    inStore('readwrite', (store) => {
      work(store);
      const done = promisifyRequest(store.transaction);
      // Commit explicitly. An automatic commit waits for the requests' results, which an unloading page never receives.
      store.transaction.commit();
      return done;
    });
  return {
    rows: () =>
      inStore('readonly', async (store) => {
        const all = IDBKeyRange.bound(['row'], ['row', []]);
        const [keys, rows] = await Promise.all([promisifyRequest(store.getAllKeys(all)), promisifyRequest<unknown[]>(store.getAll(all))]);
        return rows.map((row, i) => ({ id: String((keys[i] as (string | number)[])[1]), row }));
      }),
    text: async (id) => {
      const text = await get<unknown>(['text', id], inStore);
      return text === undefined || typeof text === 'string' ? (text ?? null) : JSON.stringify(text);
    },
    put: ({ id, row }, text) =>
      change((store) => {
        store.put(row, ['row', id]);
        if (text !== null) store.put(text, ['text', id]);
      }),
    change: (id, make) => update(['row', id], make, inStore),
    remove: (ids) =>
      change((store) => {
        for (const id of ids) for (const part of ['row', 'text']) store.delete([part, id]);
      }),
  };
}
