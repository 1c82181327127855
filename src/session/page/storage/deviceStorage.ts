// Texts that the browser keeps under names of ours. Private windows may forbid it, and a full one refuses. A page inside another one
// finds nothing and leaves nothing.

import type { Source } from '../opening.ts';

/** Without a place for it, a text lasts as long as the page. */
export interface TextStorage {
  /** null: nothing is there. */
  read(): string | null;
  /** Gives whether it is there now. */
  write(text: string): boolean;
}

export interface SharedTextStorage extends TextStorage {
  /** Calls back with what another tab has written; null: somebody has emptied all of it. */
  hear(listener: (text: string | null) => void): void;
}

/** What stays on this device from visit to visit, for all its tabs. */
export function deviceStorage(name: string): SharedTextStorage {
  const key = `raft-playground.${name}`;
  return {
    ...storageOf(() => localStorage, key),
    hear: (listener) => {
      if (!isEmbedded && typeof window !== 'undefined')
        addEventListener('storage', ({ key: of, newValue }) => (of === key || of === null) && listener(newValue));
    },
  };
}

/** Whether this device has kept anything for the page, in whatever version. */
export function hasKeptAnything(): boolean {
  const keys = tried(() => Array.from({ length: localStorage.length }, (_, at) => localStorage.key(at)), []);
  return keys.some((key) => key?.startsWith('raft-playground.'));
}

/** What each tab has of its own; a new one begins with that of the tab that wrote last. `leave`: from now on this one has nothing, and its last word is no longer a new one's. */
export function tabStorage(name: string): TextStorage & { leave(): void } {
  const last = deviceStorage(name);
  const own = storageOf(() => sessionStorage, `raft-playground.${name}`);
  return {
    read: () => own.read() ?? last.read(),
    write: (text) => {
      own.write(text);
      return last.write(text);
    },
    leave: () => {
      const before = own.read();
      own.write('');
      if (before !== null && last.read() === before) last.write('');
    },
  };
}

/** What a tab has of its own, over each reload and until it is closed; no other begins with it. */
export function visitStorage(name: string): TextStorage {
  return storageOf(() => sessionStorage, `raft-playground.visit.${name}`);
}

function storageOf(place: () => Storage, key: string): TextStorage {
  return {
    read: () => (isEmbedded ? null : tried(() => place().getItem(key), null)),
    write: (text) => !isEmbedded && tried(() => (place().setItem(key, text), true), false),
  };
}

function tried<T>(work: () => T, otherwise: T): T {
  try {
    return work();
  } catch {
    return otherwise;
  }
}

/** Whether this page is a part of another one: `?embed=1` in its address. */
export const isEmbedded = typeof location !== 'undefined' && new URLSearchParams(location.search).get('embed') === '1';

// Which kept run was open last. Read while the page starts, so it is a word that can be had at once.

/** Of a tab whose run isn't worth keeping it is empty. */
const storage = tabStorage('run');

/** What the page had open when it was closed, reloaded or crashed. */
export const lastRun: Source = async (page) => {
  const id = storage.read() ?? '';
  if (id === '') return false;
  const { keepingOf } = await import('./keeping.ts');
  return keepingOf(page).openLast(id);
};

/** `id`: of the run on show; null: that is as a first visit has it. */
export function rememberRun(id: string | null): void {
  if (id === null) storage.leave();
  else storage.write(id);
}
