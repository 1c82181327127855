// Wraps `localStorage` and `sessionStorage` as named text slots that never throw, even in a private window or when storage is
// full. An embedded page reads and writes nothing.

/** One named string in the browser's storage. If storage is unavailable, reads return null and writes return false. */
export interface StoredString {
  /** Returns the stored text, or null if there is none. */
  read(): string | null;
  /** Stores `text`, and returns whether that succeeded. */
  write(text: string): boolean;
}

/** A stored string that all tabs share, and whose changes they can observe. */
export interface CrossTabStoredString extends StoredString {
  /** Calls `listener` with the new text whenever another tab writes it, or with null if the storage was cleared. */
  subscribe(listener: (text: string | null) => void): void;
}

/** Returns an object that reads and writes one key of `localStorage`, which persists between visits and is shared by all tabs. */
export function createLocalStorageItem(name: string): CrossTabStoredString {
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
export function createInheritedTabStorage(name: string): StoredString & { clear(): void } {
  const sharedValue = createLocalStorageItem(name);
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

/** Returns one named string in `sessionStorage`, which survives reloads and lasts until the tab is closed. New tabs don't inherit it. */
export function createSessionStorageItem(name: string): StoredString {
  return createTextStorage(() => sessionStorage, `raft-playground.visit.${name}`);
}

function createTextStorage(getStorage: () => Storage, key: string): StoredString {
  return {
    read: () => (isEmbedded ? null : tryOr(() => getStorage().getItem(key), null)),
    write: (text) => !isEmbedded && tryOr(() => (getStorage().setItem(key, text), true), false),
  };
}

/** Calls a function that uses storage or stored data, and returns the fallback if it throws. */
export function tryOr<T>(work: () => T, fallback: T): T {
  try {
    return work();
  } catch {
    return fallback;
  }
}

/** True if this page is embedded in another one, as indicated by `?embed=1` in its URL. */
export const isEmbedded = typeof location !== 'undefined' && new URLSearchParams(location.search).get('embed') === '1';
