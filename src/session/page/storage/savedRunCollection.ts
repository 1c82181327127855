// Manages the runs that are saved in this browser, which all tabs share: listing, reading, editing, removing and evicting them.

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { EngineRefusalReason } from '../../contract/refusalReason.ts';
import type { RunWithViewSettings } from '../savedView.ts';
import {
  SAVE_FORMAT_VERSION,
  type SavedRunEdit,
  type SavedRunMetadata,
  parseSavedRunMetadata,
  selectRunsToEvict,
  type UnreadableSavedRun,
} from './savedRunRow.ts';
import type { UnvalidatedRunMetadata, RunStorage } from './runStorage.ts';
import type { TabBroadcast } from './tabCoordination.ts';

/** The list of saved runs and the state of their storage, for the UI to display. */
export interface SavedRunsState {
  /** Most recently used first. */
  readonly rows: readonly SavedRunMetadata[];
  /** Rows that this version of the page can't parse. */
  readonly unread: readonly UnreadableSavedRun[];
  /** The id of the page's current run. Null if that run hasn't been saved yet. */
  readonly currentRunId: string | null;
  /** Why saving fails: 'noPlace' if the browser denies storage, or 'full' if the quota is used up. Null if saving works. */
  readonly refused: 'noPlace' | 'full' | null;
}

/** A saved run that was deleted, with everything needed to restore it. `text` is its serialised content, or null if none was stored. */
export interface RestorableDeletedRun extends UnvalidatedRunMetadata {
  readonly text: string | null;
}

/** The browser services that `SavedRunCollection` depends on. Tests supply fakes. */
export interface SavedRunsDependencies {
  readonly storage: RunStorage;
  readonly tabs: TabBroadcast;
}

/**
 * The collection of runs saved in this browser. It keeps its list in sync with other tabs, and evicts old runs when the size
 * limit is exceeded.
 */
export class SavedRunCollection {
  readonly store: StoreApi<SavedRunsState> = createStore<SavedRunsState>(() => ({
    rows: [],
    unread: [],
    currentRunId: null,
    refused: null,
  }));
  readonly #storage: RunStorage;
  readonly #tabs: TabBroadcast;
  readonly #onEvicted: (rows: readonly SavedRunMetadata[], undo: () => void) => void;

  /** @param onEvicted called with the runs that were deleted to make room, and a function that restores them */
  constructor({ storage, tabs }: SavedRunsDependencies, onEvicted: (rows: readonly SavedRunMetadata[], undo: () => void) => void) {
    this.#storage = storage;
    this.#tabs = tabs;
    this.#onEvicted = onEvicted;
    tabs.subscribe(() => void this.refresh());
  }

  /** Reloads the list from storage, since other tabs save runs too. */
  async refresh(): Promise<readonly SavedRunMetadata[]> {
    try {
      const all = (await this.#storage.rows()).map(({ id, row }) => parseSavedRunMetadata(id, row));
      const rows = newestFirst(all.filter((row) => 'facts' in row));
      this.store.setState({ rows, unread: all.filter((row): row is UnreadableSavedRun => !('facts' in row)) });
      return rows;
    } catch {
      this.store.setState({ refused: 'noPlace' });
      return [];
    }
  }

  /** Loads and parses a saved run. Returns the reason if it can't be parsed, or null if it is no longer saved. */
  async read(id: string): Promise<RunWithViewSettings | EngineRefusalReason | null> {
    const text = await this.#storage.text(id).catch(() => null);
    return text === null ? null : (await import('./parseSavedRun.ts')).parseSavedRun(text);
  }

  /** Saves a run. Older runs are evicted only after the write has succeeded. */
  async put(row: SavedRunMetadata, text: string): Promise<void> {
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
  async remove(id: string): Promise<RestorableDeletedRun | null> {
    const [removed = null] = await this.#delete([id]);
    await this.refresh();
    return removed;
  }

  async restore({ id, row, text }: RestorableDeletedRun): Promise<void> {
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
      const { savedRunToScenarioText } = await import('../../engine/exportSavedRun.ts');
      try {
        return savedRunToScenarioText(saved.run);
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
    const evicted = selectRunsToEvict(rows, currentRunId);
    if (evicted.length === 0) return;
    this.store.setState({ rows: rows.filter((row) => !evicted.includes(row)) });
    const removed = await this.#delete(evicted.map(({ id }) => id)).catch(() => []);
    if (removed.length === 0) await this.refresh();
    else this.#onEvicted(evicted, () => void this.#restoreAndPin(removed));
  }

  /** Restores evicted runs and pins them, since they would otherwise be evicted again. */
  async #restoreAndPin(removed: readonly RestorableDeletedRun[]): Promise<void> {
    for (const each of removed) {
      await this.restore(each);
      await this.edit(each.id, { pinned: true });
    }
  }

  async #delete(ids: readonly string[]): Promise<RestorableDeletedRun[]> {
    const there = (await this.#storage.rows()).filter(({ id }) => ids.includes(id));
    const whole = await Promise.all(there.map(async (row) => ({ ...row, text: await this.#storage.text(row.id) })));
    await this.#storage.remove(ids);
    for (const id of ids) this.#tabs.publish({ id, change: {} });
    return whole;
  }
}

function newestFirst(rows: readonly SavedRunMetadata[]): SavedRunMetadata[] {
  return rows.toSorted((a, b) => b.usedAt - a.usedAt);
}
