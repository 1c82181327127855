// What the browser keeps with an entry of its history, beyond a reload.

import type { InitialRunSource } from '../../../session/page/opening.ts';

/** The pages that can be on show in place of the run; what each shows is in ui/app/OverRunPage.tsx. */
const inPlaceOfRun = ['library', 'course', 'foreign', 'homework', 'numbers'] as const;

export type OverRun = (typeof inPlaceOfRun)[number];
/** What the page shows of a run: itself, itself in front of a class, or something in its place. */
export type Showing = 'run' | 'room' | OverRun;

const showings: readonly unknown[] = ['run', 'room', ...inPlaceOfRun];

export interface HistoryEntry {
  readonly run: string;
  readonly shows: Showing;
  /** So many entries before this one the same run was on show alone; 0: it wasn't. */
  readonly above: number;
}

/** The entry that this page has written; null: it was never there. */
export function entryOf(state: unknown): HistoryEntry | null {
  if (typeof state !== 'object' || state === null) return null;
  // An earlier version has written the run alone.
  const { run, shows = 'run', above = 0 } = state as Partial<HistoryEntry>;
  return typeof run === 'string' && showings.includes(shows) && Number.isInteger(above) ? { run, shows, above } : null;
}

/** That with which the page was loaded again; null: it was loaded for the first time. */
export const entryAtFirst = typeof history === 'undefined' ? null : entryOf(history.state);

// The page's address as a place where somebody left a run. What reads it comes only when there is something to read.

export const address: InitialRunSource = async (page) => {
  const { hash } = location;
  return hash.length > 1 && (await import('./openAddress.ts')).openAddress(page, hash);
};

/** An address that this tab has opened before is reloaded: what was done since is worth more. */
export const newAddress: InitialRunSource = (page) => (entryAtFirst === null ? address(page) : Promise.resolve(false));
