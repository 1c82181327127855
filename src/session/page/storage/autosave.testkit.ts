// A fake browser with several tabs, for the tests of autosave.

import { createPlaygroundPage } from '../playgroundPage.ts';
import { FakeBrowser } from '../fakeBrowser.testkit.ts';
import { Autosaver, type AutosaverDependencies } from './autosave.ts';
import type { SavedRunMetadata } from './savedRunRow.ts';
import type { LockConflictHandlers, SavedRunNotification } from './tabCoordination.ts';
import type { RunStorage } from './runStorage.ts';

/** Fake browser storage, shared by all tabs. */
export class AutosaveBrowser {
  readonly rows = new Map<string, SavedRunMetadata>();
  readonly texts = new Map<string, string>();
  readonly claimed = new Set<string>();
  last: string | null = null;
  writes = 0;
  /** If set, writes fail with this error. */
  refuses: Error | null = null;
  /** Writes are never done and never answered, as in a page that is unloading. */
  dropsWrites = false;
  backup = '';
  #now = 0;
  #tabs = 0;
  readonly #hearing: { readonly tab: number; readonly hear: (news: SavedRunNotification) => void }[] = [];

  readonly storage: RunStorage = {
    rows: () =>
      this.refuses?.name === 'SecurityError'
        ? Promise.reject(this.refuses)
        : Promise.resolve([...this.rows].map(([id, row]) => ({ id, row }))),
    text: (id) => Promise.resolve(this.texts.get(id) ?? null),
    put: ({ id, row }, text) => {
      if (this.refuses !== null) return Promise.reject(this.refuses);
      if (this.dropsWrites) return new Promise(() => undefined);
      this.writes += 1;
      this.rows.set(id, structuredClone(row) as SavedRunMetadata);
      if (text !== null) this.texts.set(id, text);
      return Promise.resolve();
    },
    change: (id, change) => {
      this.rows.set(id, change(this.rows.get(id)) as SavedRunMetadata);
      return Promise.resolve();
    },
    remove: (ids) => {
      for (const id of ids) for (const all of [this.rows, this.texts]) all.delete(id);
      return Promise.resolve();
    },
  };

  /** Opens a page in a new tab. `close` simulates closing or reloading it. */
  tab() {
    const bench = new FakeBrowser();
    const page = createPlaygroundPage(bench);
    const own = new Set<string>();
    const tab = (this.#tabs += 1);
    let hide = (): void => undefined;
    let comeBack = (): void => undefined;
    let conflict: LockConflictHandlers | undefined;
    const parts: AutosaverDependencies = {
      storage: this.storage,
      tabs: {
        publish: (news) => this.#hearing.filter((other) => other.tab !== tab).forEach(({ hear }) => hear(news)),
        subscribe: (hear) => this.#hearing.push({ tab, hear }),
      },
      lockRun: (id, handlers) => {
        if (this.claimed.has(id)) return Promise.resolve(null);
        this.claimed.add(id);
        own.add(id);
        conflict = handlers;
        return Promise.resolve(() => this.claimed.delete(id));
      },
      rememberLastRun: (id) => (this.last = id),
      backup: { read: () => this.backup, write: (text) => ((this.backup = text), true) },
      now: () => (this.#now += 1),
      onHide: (listener) => (hide = listener),
      onReturn: (listener) => (comeBack = listener),
    };
    const close = (): void => {
      hide();
      for (const id of own) this.claimed.delete(id);
    };
    return { bench, page, keeping: new Autosaver(page, parts), close, comeBack: () => comeBack(), lockHandlers: () => conflict };
  }
}
