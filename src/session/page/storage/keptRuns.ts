// The runs that this browser keeps, whichever of its tabs has written them: a list, and what can be done to it.

import { createStore as createDatabase, get, promisifyRequest, update } from 'idb-keyval';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Refused } from '../../contract/refused.ts';
import type { LeftRun } from '../opening.ts';
import { deviceStorage } from './deviceStorage.ts';
import { KEPT_VERSION, type KeptChange, type KeptRow, readRow, toLetGo, type UnreadRow } from './keptRow.ts';

export interface KeepingState {
  /** The one used last first. */
  readonly rows: readonly KeptRow[];
  /** Those that this page can't read. */
  readonly unread: readonly UnreadRow[];
  /** The run on show; null: it isn't kept yet. */
  readonly own: string | null;
  /** Why nothing is kept: the browser gives the page no place, or has no more room. Null: all is well. */
  readonly refused: 'noPlace' | 'full' | null;
}

/** A run that was taken out, whole; `text` null: it had none. */
export interface Removed extends StoredRow {
  readonly text: string | null;
}

/** What it needs of a browser. */
export interface KeptRunsParts {
  readonly storage: RunStorage;
  readonly tabs: OtherTabs;
}

export class KeptRuns {
  readonly store: StoreApi<KeepingState> = createStore<KeepingState>(() => ({ rows: [], unread: [], own: null, refused: null }));
  readonly #storage: RunStorage;
  readonly #tabs: OtherTabs;
  readonly #wentOut: (rows: readonly KeptRow[], undo: () => void) => void;

  /** `wentOut`: there was no more room for these. */
  constructor({ storage, tabs }: KeptRunsParts, wentOut: (rows: readonly KeptRow[], undo: () => void) => void) {
    this.#storage = storage;
    this.#tabs = tabs;
    this.#wentOut = wentOut;
    tabs.hear(() => void this.refresh());
  }

  /** Reads the list again: other tabs keep runs too. */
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

  /** Null: it isn't kept any more. */
  async read(id: string): Promise<LeftRun | Refused | null> {
    const text = await this.#storage.text(id).catch(() => null);
    return text === null ? null : (await import('./readKept.ts')).readKept(text);
  }

  /** Others go only once this is safe. */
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

  /** Gives a run another name, or pins it. */
  async change(id: string, change: KeptChange): Promise<void> {
    await this.#storage.change(id, (row) => (typeof row === 'object' && row !== null ? { ...row, ...change } : row));
    this.#tabs.tell({ id, change });
    await this.refresh();
  }

  /** Takes a run out; what it gives brings it back. Null: it was gone already. */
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

  /** A run as a file, for who can't open it: a scenario up to where it stands, or, if that can't be made either, all that is kept of it. */
  async file(id: string): Promise<string | null> {
    const kept = await this.read(id);
    if (kept !== null && 'run' in kept) {
      const { keptText } = await import('../../engine/keptText.ts');
      try {
        return keptText(kept.run);
      } catch {
        // It can't be made again.
      }
    }
    const unread = this.store.getState().unread.find((row) => row.id === id);
    return (await this.#storage.text(id)) ?? (unread === undefined ? null : JSON.stringify(unread.row));
  }

  /** Lets go of what there is no more room for. */
  async #makeRoom(): Promise<void> {
    const { rows, own } = this.store.getState();
    const goes = toLetGo(rows, own);
    if (goes.length === 0) return;
    this.store.setState({ rows: rows.filter((row) => !goes.includes(row)) });
    const removed = await this.#takeOut(goes.map(({ id }) => id)).catch(() => []);
    if (removed.length === 0) await this.refresh();
    else this.#wentOut(goes, () => void this.#keepAfterAll(removed));
  }

  /** They are pinned then, or they would have to go again. */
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

// Where kept runs lie: in this browser's IndexedDB, each as a row of facts and a text.

/** As it lies there: whichever version of this page has written it. */
export interface StoredRow {
  readonly id: string;
  readonly row: unknown;
}

/** Whatever it is asked rejects where the browser refuses storage or has no more room. */
export interface RunStorage {
  rows(): Promise<StoredRow[]>;
  /** Null: it isn't there any more. */
  text(id: string): Promise<string | null>;
  /** `text` null: as it was. Usually done even if the page unloads right after it has asked. */
  put(row: StoredRow, text: string | null): Promise<void>;
  /** Makes another row of the one that is there by now, which another tab may have written. */
  change(id: string, change: (row: unknown) => unknown): Promise<void>;
  remove(ids: readonly string[]): Promise<void>;
}

export function browserStorage(): RunStorage {
  const inStore = createDatabase('raft-playground', 'runs');
  const change = (work: (store: IDBObjectStore) => void): Promise<void> =>
    inStore('readwrite', (store) => {
      work(store);
      const done = promisifyRequest(store.transaction);
      // By itself it would wait for answers, which a page that goes doesn't hear.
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

// What tabs know of each other: one of them writes a kept run, and each has had one open last.

/** The tab before a reload may still be about to go. */
const PATIENCE_MS = 1000;

/** As long as a tab lives, or has the run open, no other writes it. Gives how to let it go again; null: another tab has the run. Browsers without locks say nothing of other tabs. */
export type Claim = (id: string) => Promise<(() => void) | null>;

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

/** What was done to a kept run in one tab, for the others: its name, its pin, or that it came or went. */
export interface KeptNews {
  readonly id: string;
  readonly change: KeptChange;
}

export interface OtherTabs {
  tell(news: KeptNews): void;
  hear(listener: (news: KeptNews) => void): void;
}

const storage = deviceStorage('kept');

/** What one tab stores, the others hear of. Where it can't be stored, they see it when they look at the list. */
export const otherTabs: OtherTabs = {
  // The same again is no news.
  tell: (news) => void storage.write(JSON.stringify({ ...news, at: Date.now() })),
  hear: (listener) =>
    storage.hear((text) => {
      const news = text === null ? null : readNews(text);
      if (news !== null) listener(news);
    }),
};

/** Null: another version's. */
function readNews(text: string): KeptNews | null {
  const { id, change } = JSON.parse(text) as Partial<Record<keyof KeptNews, unknown>>;
  if (typeof id !== 'string' || typeof change !== 'object' || change === null) return null;
  const { name, pinned } = change as Partial<Record<keyof KeptChange, unknown>>;
  return {
    id,
    change: { ...(typeof name === 'string' || name === null ? { name } : {}), ...(typeof pinned === 'boolean' ? { pinned } : {}) },
  };
}
