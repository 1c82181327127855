// Manages the runs that are saved in this browser, which all tabs share: listing, reading, editing, removing and evicting them.
// This file also has the IndexedDB storage behind the list, and the locks and notifications that coordinate tabs.

import { createStore as createDatabase, get, promisifyRequest, update } from 'idb-keyval';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RefusalReason } from '../../contract/refusalReason.ts';
import type { RunWithView } from '../initialRun.ts';
import { deviceStorage } from './deviceStorage.ts';
import {
  SAVE_FORMAT_VERSION,
  type SavedRunEdit,
  type SavedRunRow,
  parseSavedRunRow,
  selectRowsToEvict,
  type UnreadableRow,
} from './savedRunRow.ts';

/** The list of saved runs and the state of their storage, for the UI to display. */
export interface SavedRunsState {
  /** Most recently used first. */
  readonly rows: readonly SavedRunRow[];
  /** Rows that this version of the page can't parse. */
  readonly unread: readonly UnreadableRow[];
  /** The id of the page's current run. Null if that run hasn't been saved yet. */
  readonly currentRunId: string | null;
  /** Why saving fails: 'noPlace' if the browser denies storage, or 'full' if the quota is used up. Null if saving works. */
  readonly refused: 'noPlace' | 'full' | null;
}

/** A deleted run with everything needed to restore it. `text` is null if it had none. */
export interface RemovedRun extends StoredRow {
  readonly text: string | null;
}

/** The browser services that `SavedRuns` depends on. Tests supply fakes. */
export interface SavedRunsDependencies {
  readonly storage: RunStorage;
  readonly tabs: TabBroadcast;
}

/**
 * The collection of runs saved in this browser. It keeps its list in sync with other tabs, and evicts old runs when the size
 * limit is exceeded.
 */
export class SavedRuns {
  readonly store: StoreApi<SavedRunsState> = createStore<SavedRunsState>(() => ({
    rows: [],
    unread: [],
    currentRunId: null,
    refused: null,
  }));
  readonly #storage: RunStorage;
  readonly #tabs: TabBroadcast;
  readonly #onEvicted: (rows: readonly SavedRunRow[], undo: () => void) => void;

  /** @param onEvicted called with the runs that were deleted to make room, and a function that restores them */
  constructor({ storage, tabs }: SavedRunsDependencies, onEvicted: (rows: readonly SavedRunRow[], undo: () => void) => void) {
    this.#storage = storage;
    this.#tabs = tabs;
    this.#onEvicted = onEvicted;
    tabs.subscribe(() => void this.refresh());
  }

  /** Reloads the list from storage, since other tabs save runs too. */
  async refresh(): Promise<readonly SavedRunRow[]> {
    try {
      const all = (await this.#storage.rows()).map(({ id, row }) => parseSavedRunRow(id, row));
      const rows = newestFirst(all.filter((row) => 'facts' in row));
      this.store.setState({ rows, unread: all.filter((row): row is UnreadableRow => !('facts' in row)) });
      return rows;
    } catch {
      this.store.setState({ refused: 'noPlace' });
      return [];
    }
  }

  /** Loads and parses a saved run. Returns the reason if it can't be parsed, or null if it is no longer saved. */
  async read(id: string): Promise<RunWithView | RefusalReason | null> {
    const text = await this.#storage.text(id).catch(() => null);
    return text === null ? null : (await import('./parseSavedRun.ts')).parseSavedRun(text);
  }

  /** Saves a run. Older runs are evicted only after the write has succeeded. */
  async put(row: SavedRunRow, text: string): Promise<void> {
    const { rows } = this.store.getState();
    const isNew = !rows.some(({ id }) => id === row.id);
    try {
      await this.#storage.put({ id: row.id, row: { version: SAVE_FORMAT_VERSION, ...row } }, text);
    } catch (error) {
      this.store.setState({ refused: error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'noPlace' });
      return;
    }
    this.store.setState((state) => ({ refused: null, rows: newestFirst([row, ...state.rows.filter(({ id }) => id !== row.id)]) }));
    if (isNew) this.#tabs.publish({ id: row.id, change: {} });
    await this.#evictIfNeeded();
  }

  /** Renames, pins or unpins a saved run. */
  async edit(id: string, change: SavedRunEdit): Promise<void> {
    await this.#storage.change(id, (row) => (typeof row === 'object' && row !== null ? { ...row, ...change } : row));
    this.#tabs.publish({ id, change });
    await this.refresh();
  }

  /** Deletes a saved run and returns the data that `restore` needs to bring it back. Null if it was already gone. */
  async remove(id: string): Promise<RemovedRun | null> {
    const [removed = null] = await this.#delete([id]);
    await this.refresh();
    return removed;
  }

  async restore({ id, row, text }: RemovedRun): Promise<void> {
    await this.#storage.put({ id, row }, text);
    this.#tabs.publish({ id, change: {} });
    await this.refresh();
  }

  /**
   * Returns a saved run as text to download, for when the page can't open it. That is a scenario up to the cursor if the run can
   * be replayed, otherwise the raw stored data.
   */
  async exportText(id: string): Promise<string | null> {
    const saved = await this.read(id);
    if (saved !== null && 'run' in saved) {
      const { exportSavedRun: keptText } = await import('../../engine/exportSavedRun.ts');
      try {
        return keptText(saved.run);
      } catch {
        // The run can't be replayed, so fall back to the raw data.
      }
    }
    const unread = this.store.getState().unread.find((row) => row.id === id);
    return (await this.#storage.text(id)) ?? (unread === undefined ? null : JSON.stringify(unread.row));
  }

  /** Evicts runs until the rest fit within the size limit. */
  async #evictIfNeeded(): Promise<void> {
    const { rows, currentRunId } = this.store.getState();
    const evicted = selectRowsToEvict(rows, currentRunId);
    if (evicted.length === 0) return;
    this.store.setState({ rows: rows.filter((row) => !evicted.includes(row)) });
    const removed = await this.#delete(evicted.map(({ id }) => id)).catch(() => []);
    if (removed.length === 0) await this.refresh();
    else this.#onEvicted(evicted, () => void this.#restoreAndPin(removed));
  }

  /** Restores evicted runs and pins them, since they would otherwise be evicted again. */
  async #restoreAndPin(removed: readonly RemovedRun[]): Promise<void> {
    for (const each of removed) {
      await this.restore(each);
      await this.edit(each.id, { pinned: true });
    }
  }

  async #delete(ids: readonly string[]): Promise<RemovedRun[]> {
    const there = (await this.#storage.rows()).filter(({ id }) => ids.includes(id));
    const whole = await Promise.all(there.map(async (row) => ({ ...row, text: await this.#storage.text(row.id) })));
    await this.#storage.remove(ids);
    for (const id of ids) this.#tabs.publish({ id, change: {} });
    return whole;
  }
}

function newestFirst(rows: readonly SavedRunRow[]): SavedRunRow[] {
  return rows.toSorted((a, b) => b.usedAt - a.usedAt);
}

/** A run's row as it is stored. It is unvalidated, since any version of the page may have written it. */
export interface StoredRow {
  readonly id: string;
  readonly row: unknown;
}

/**
 * The database of saved runs, each stored as a row of metadata and a text. Every method rejects if the browser denies storage or
 * is out of space.
 */
export interface RunStorage {
  rows(): Promise<StoredRow[]>;
  /** Returns a run's text, or null if it is no longer stored. */
  text(id: string): Promise<string | null>;
  /**
   * Writes a run's row and text. A null `text` leaves the stored text unchanged. The write usually completes even if the page
   * unloads right after the call.
   */
  put(row: StoredRow, text: string | null): Promise<void>;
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

/** How long to wait for a run's lock. After a reload, the previous page may still hold it for a moment. */
const LOCK_TIMEOUT_MS = 1000;

/**
 * Locks a saved run, so that no other tab writes it until the lock is released or this tab closes. Resolves to the function that
 * releases it, or to null if another tab holds the lock.
 */
export type RunLocker = (id: string) => Promise<(() => void) | null>;

/** Locks a saved run with the Web Locks API. In a browser without that API it always succeeds. */
export const lockSavedRun: RunLocker = (id) => {
  if (!('locks' in navigator)) return Promise.resolve(() => undefined);
  return new Promise((resolve) => {
    const held = navigator.locks.request(
      `raft-playground.run.${id}`,
      { signal: AbortSignal.timeout(LOCK_TIMEOUT_MS) },
      () => new Promise<void>((release) => resolve(release)),
    );
    held.catch(() => resolve(null));
  });
};

/** Tells other tabs that a saved run was renamed or pinned. An empty `change` means that the run was added or removed. */
export interface SavedRunNotification {
  readonly id: string;
  readonly change: SavedRunEdit;
}

/** Sends and receives notifications about saved runs between this site's tabs. */
export interface TabBroadcast {
  publish(notification: SavedRunNotification): void;
  subscribe(listener: (notification: SavedRunNotification) => void): void;
}

const broadcastSlot = deviceStorage('kept');

/**
 * Notifies other tabs through `localStorage` events. If that storage is unavailable, they see the changes when they next reload
 * the list.
 */
export const tabBroadcast: TabBroadcast = {
  // Add a timestamp, because writing an identical value fires no storage event.
  publish: (notification) => void broadcastSlot.write(JSON.stringify({ ...notification, at: Date.now() })),
  subscribe: (listener) =>
    broadcastSlot.subscribe((text) => {
      const notification = text === null ? null : parseNotification(text);
      if (notification !== null) listener(notification);
    }),
};

/** Parses a notification from another tab. Null if it has the format of another version of the page. */
function parseNotification(text: string): SavedRunNotification | null {
  const { id, change } = JSON.parse(text) as Partial<Record<keyof SavedRunNotification, unknown>>;
  if (typeof id !== 'string' || typeof change !== 'object' || change === null) return null;
  const { name, pinned } = change as Partial<Record<keyof SavedRunEdit, unknown>>;
  return {
    id,
    change: { ...(typeof name === 'string' || name === null ? { name } : {}), ...(typeof pinned === 'boolean' ? { pinned } : {}) },
  };
}
