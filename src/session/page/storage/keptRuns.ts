// Manages the runs that are saved in this browser, which all tabs share: listing, reading, editing, removing and evicting them.
// This file also has the IndexedDB storage behind the list, and the locks and notifications that coordinate tabs.

import { createStore as createDatabase, get, promisifyRequest, update } from 'idb-keyval';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { RefusalReason } from '../../contract/refused.ts';
import type { LeftRun } from '../opening.ts';
import { deviceStorage } from './deviceStorage.ts';
import { KEPT_VERSION, type KeptChange, type KeptRow, readRow, toLetGo, type UnreadRow } from './keptRow.ts';

/** The list of saved runs and the state of their storage, for the UI to display. */
export interface KeepingState {
  /** Most recently used first. */
  readonly rows: readonly KeptRow[];
  /** Rows that this version of the page can't parse. */
  readonly unread: readonly UnreadRow[];
  /** The id of the page's current run. Null if that run hasn't been saved yet. */
  readonly own: string | null;
  /** Why saving fails: 'noPlace' if the browser denies storage, or 'full' if the quota is used up. Null if saving works. */
  readonly refused: 'noPlace' | 'full' | null;
}

/** A deleted run with everything needed to restore it. `text` is null if it had none. */
export interface Removed extends StoredRow {
  readonly text: string | null;
}

/** The browser services that `SavedRuns` depends on. Tests supply fakes. */
export interface KeptRunsParts {
  readonly storage: RunStorage;
  readonly tabs: OtherTabs;
}

/**
 * The collection of runs saved in this browser. It keeps its list in sync with other tabs, and evicts old runs when the size
 * limit is exceeded.
 */
export class KeptRuns {
  readonly store: StoreApi<KeepingState> = createStore<KeepingState>(() => ({ rows: [], unread: [], own: null, refused: null }));
  readonly #storage: RunStorage;
  readonly #tabs: OtherTabs;
  readonly #wentOut: (rows: readonly KeptRow[], undo: () => void) => void;

  /** @param onEvicted called with the runs that were deleted to make room, and a function that restores them */
  constructor({ storage, tabs }: KeptRunsParts, wentOut: (rows: readonly KeptRow[], undo: () => void) => void) {
    this.#storage = storage;
    this.#tabs = tabs;
    this.#wentOut = wentOut;
    tabs.hear(() => void this.refresh());
  }

  /** Reloads the list from storage, since other tabs save runs too. */
  async refresh(): Promise<readonly KeptRow[]> {
    try {
      const all = (await this.#storage.rows()).map(({ id, row }) => readRow(id, row));
      const rows = newestFirst(all.filter((row) => 'facts' in row));
      this.store.setState({ rows, unread: all.filter((row): row is UnreadRow => !('facts' in row)) });
      return rows;
    } catch {
      this.store.setState({ refused: 'noPlace' });
      return [];
    }
  }

  /** Loads and parses a saved run. Returns the reason if it can't be parsed, or null if it is no longer saved. */
  async read(id: string): Promise<LeftRun | RefusalReason | null> {
    const text = await this.#storage.text(id).catch(() => null);
    return text === null ? null : (await import('./readKept.ts')).readKept(text);
  }

  /** Saves a run. Older runs are evicted only after the write has succeeded. */
  async put(row: KeptRow, text: string): Promise<void> {
    const { rows } = this.store.getState();
    const isNew = !rows.some(({ id }) => id === row.id);
    try {
      await this.#storage.put({ id: row.id, row: { version: KEPT_VERSION, ...row } }, text);
    } catch (error) {
      this.store.setState({ refused: error instanceof DOMException && error.name === 'QuotaExceededError' ? 'full' : 'noPlace' });
      return;
    }
    this.store.setState((state) => ({ refused: null, rows: newestFirst([row, ...state.rows.filter(({ id }) => id !== row.id)]) }));
    if (isNew) this.#tabs.tell({ id: row.id, change: {} });
    await this.#makeRoom();
  }

  /** Renames, pins or unpins a saved run. */
  async change(id: string, change: KeptChange): Promise<void> {
    await this.#storage.change(id, (row) => (typeof row === 'object' && row !== null ? { ...row, ...change } : row));
    this.#tabs.tell({ id, change });
    await this.refresh();
  }

  /** Deletes a saved run and returns the data that `restore` needs to bring it back. Null if it was already gone. */
  async remove(id: string): Promise<Removed | null> {
    const [removed = null] = await this.#takeOut([id]);
    await this.refresh();
    return removed;
  }

  async putBack({ id, row, text }: Removed): Promise<void> {
    await this.#storage.put({ id, row }, text);
    this.#tabs.tell({ id, change: {} });
    await this.refresh();
  }

  /**
   * Returns a saved run as text to download, for when the page can't open it. That is a scenario up to the cursor if the run can
   * be replayed, otherwise the raw stored data.
   */
  async file(id: string): Promise<string | null> {
    const kept = await this.read(id);
    if (kept !== null && 'run' in kept) {
      const { exportSavedRun: keptText } = await import('../../engine/keptText.ts');
      try {
        return keptText(kept.run);
      } catch {
        // The run can't be replayed, so fall back to the raw data.
      }
    }
    const unread = this.store.getState().unread.find((row) => row.id === id);
    return (await this.#storage.text(id)) ?? (unread === undefined ? null : JSON.stringify(unread.row));
  }

  /** Evicts runs until the rest fit within the size limit. */
  async #makeRoom(): Promise<void> {
    const { rows, own } = this.store.getState();
    const goes = toLetGo(rows, own);
    if (goes.length === 0) return;
    this.store.setState({ rows: rows.filter((row) => !goes.includes(row)) });
    const removed = await this.#takeOut(goes.map(({ id }) => id)).catch(() => []);
    if (removed.length === 0) await this.refresh();
    else this.#wentOut(goes, () => void this.#keepAfterAll(removed));
  }

  /** Restores evicted runs and pins them, since they would otherwise be evicted again. */
  async #keepAfterAll(removed: readonly Removed[]): Promise<void> {
    for (const each of removed) {
      await this.putBack(each);
      await this.change(each.id, { pinned: true });
    }
  }

  async #takeOut(ids: readonly string[]): Promise<Removed[]> {
    const there = (await this.#storage.rows()).filter(({ id }) => ids.includes(id));
    const whole = await Promise.all(there.map(async (row) => ({ ...row, text: await this.#storage.text(row.id) })));
    await this.#storage.remove(ids);
    for (const id of ids) this.#tabs.tell({ id, change: {} });
    return whole;
  }
}

function newestFirst(rows: readonly KeptRow[]): KeptRow[] {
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
export function browserStorage(): RunStorage {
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
        return rows.map((row, i) => ({ id: String((keys[i] as IDBValidKey[])[1]), row }));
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
const PATIENCE_MS = 1000;

/**
 * Locks a saved run, so that no other tab writes it until the lock is released or this tab closes. Resolves to the function that
 * releases it, or to null if another tab holds the lock.
 */
export type Claim = (id: string) => Promise<(() => void) | null>;

/** Locks a saved run with the Web Locks API. In a browser without that API it always succeeds. */
export const claimRun: Claim = (id) => {
  if (!('locks' in navigator)) return Promise.resolve(() => undefined);
  return new Promise((resolve) => {
    const held = navigator.locks.request(
      `raft-playground.run.${id}`,
      { signal: AbortSignal.timeout(PATIENCE_MS) },
      () => new Promise<void>((release) => resolve(release)),
    );
    held.catch(() => resolve(null));
  });
};

/** Tells other tabs that a saved run was renamed or pinned. An empty `change` means that the run was added or removed. */
export interface KeptNews {
  readonly id: string;
  readonly change: KeptChange;
}

/** Sends and receives notifications about saved runs between this site's tabs. */
export interface OtherTabs {
  tell(news: KeptNews): void;
  hear(listener: (news: KeptNews) => void): void;
}

const storage = deviceStorage('kept');

/**
 * Notifies other tabs through `localStorage` events. If that storage is unavailable, they see the changes when they next reload
 * the list.
 */
export const otherTabs: OtherTabs = {
  // Add a timestamp, because writing an identical value fires no storage event.
  tell: (news) => void storage.write(JSON.stringify({ ...news, at: Date.now() })),
  hear: (listener) =>
    storage.hear((text) => {
      const news = text === null ? null : readNews(text);
      if (news !== null) listener(news);
    }),
};

/** Parses a notification from another tab. Null if it has the format of another version of the page. */
function readNews(text: string): KeptNews | null {
  const { id, change } = JSON.parse(text) as Partial<Record<keyof KeptNews, unknown>>;
  if (typeof id !== 'string' || typeof change !== 'object' || change === null) return null;
  const { name, pinned } = change as Partial<Record<keyof KeptChange, unknown>>;
  return {
    id,
    change: { ...(typeof name === 'string' || name === null ? { name } : {}), ...(typeof pinned === 'boolean' ? { pinned } : {}) },
  };
}
