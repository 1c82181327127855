// Wraps `localStorage` and `sessionStorage` as named text slots that never throw, even in a private window or when storage is
// full. An embedded page reads and writes nothing. This file also remembers which saved run was open last.

import type { InitialRunSource } from '../initialRun.ts';

/** One named string in the browser's storage. If storage is unavailable, reads return null and writes return false. */
export interface TextStorage {
  /** Returns the stored text, or null if there is none. */
  read(): string | null;
  /** Stores `text`, and returns whether that succeeded. */
  write(text: string): boolean;
}

/** A stored string that all tabs share, and whose changes they can observe. */
export interface SharedTextStorage extends TextStorage {
  /** Calls `listener` with the new text whenever another tab writes it, or with null if the storage was cleared. */
  subscribe(listener: (text: string | null) => void): void;
}

/** Returns a slot in `localStorage`, which persists between visits and is shared by all tabs. */
export function deviceStorage(name: string): SharedTextStorage {
  const key = `raft-playground.${name}`;
  return {
    ...createTextStorage(() => localStorage, key),
    subscribe: (listener) => {
      if (!isEmbedded && typeof window !== 'undefined')
        addEventListener('storage', ({ key: of, newValue }) => (of === key || of === null) && listener(newValue));
    },
  };
}

/** Returns whether any version of this page has stored anything in `localStorage` on this device. */
export function hasStoredData(): boolean {
  const keys = tryOr(() => Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at)), []);
  return keys.some((key) => key?.startsWith('raft-playground.'));
}

/**
 * Returns a slot that each tab has for itself, but which a new tab inherits from the tab that wrote last. `clear` empties this
 * tab's value and stops new tabs from inheriting it.
 */
export function inheritedTabStorage(name: string): TextStorage & { clear(): void } {
  const sharedValue = deviceStorage(name);
  const tabValue = createTextStorage(() => sessionStorage, `raft-playground.${name}`);
  return {
    read: () => tabValue.read() ?? sharedValue.read(),
    write: (text) => {
      tabValue.write(text);
      return sharedValue.write(text);
    },
    clear: () => {
      const before = tabValue.read();
      tabValue.write('');
      if (before !== null && sharedValue.read() === before) sharedValue.write('');
    },
  };
}

/** Returns a slot in `sessionStorage`, which survives reloads and lasts until the tab is closed. New tabs don't inherit it. */
export function tabOnlyStorage(name: string): TextStorage {
  return createTextStorage(() => sessionStorage, `raft-playground.visit.${name}`);
}

function createTextStorage(getStorage: () => Storage, key: string): TextStorage {
  return {
    read: () => (isEmbedded ? null : tryOr(() => getStorage().getItem(key), null)),
    write: (text) => !isEmbedded && tryOr(() => (getStorage().setItem(key, text), true), false),
  };
}

function tryOr<T>(work: () => T, fallback: T): T {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** True if this page is embedded in another one, as indicated by `?embed=1` in its URL. */
export const isEmbedded = typeof location !== 'undefined' && new URLSearchParams(location.search).get('embed') === '1';

/**
 * The id of the saved run that was open last, or empty if that run wasn't worth saving. It is stored here because startup needs
 * it synchronously.
 */
const lastRunId = inheritedTabStorage('run');

/** Opens the run that was open when the page was last closed, reloaded or crashed. Resolves to false if there is none. */
export const openLastRun: InitialRunSource = async (page) => {
  const id = lastRunId.read() ?? '';
  if (id === '') return false;
  const { getAutosaver: keepingOf } = await import('./autosave.ts');
  return keepingOf(page).openLast(id);
};

/**
 * Remembers the id of the current saved run for the next page load. Pass null if the run isn't worth restoring, such as the
 * untouched default run.
 */
export function rememberLastRun(id: string | null): void {
  if (id === null) lastRunId.clear();
  else lastRunId.write(id);
}
