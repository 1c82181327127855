// Writes entries to the browser's history.

import { isSameJson } from '../../../base/sameJson.ts';
import { type BrowserHistoryEntry, parseHistoryEntry } from './historyEntry.ts';

/**
 * WebKit throws on the hundredth history change within ten seconds, and other browsers ignore excess changes. So at most
 * `MAX_HISTORY_WRITES` are made in any window of this length.
 */
export const HISTORY_RATE_WINDOW_MS = 10_000;
export const MAX_HISTORY_WRITES = 80;

interface Change {
  readonly entry: BrowserHistoryEntry | null;
  /** The URL from the `#` on. */
  readonly hash: string;
  /** True to push a new entry, false to replace the current one. */
  readonly isNew: boolean;
}

/**
 * Makes all of the page's writes to the browser's history, with a rate limit. A change over the limit is delayed, and a later
 * change replaces it.
 */
export class RateLimitedHistoryWriter {
  /** The times of the recent writes, oldest first. */
  readonly #writeTimes: number[] = [];
  #waiting: Change | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The URL's hash after the last write or acknowledged navigation. */
  #knownHash: string | null = null;
  /** The hash of the entry whose run is being restored after Back or Forward. Null at all other times. */
  restoringHash: string | null = null;

  /** The current URL hash, including a change that is still delayed. */
  get hash(): string {
    return this.#waiting?.hash ?? location.hash;
  }

  /** Adds a history entry. Of several entries pushed while over the rate limit, only the last is written. */
  push(entry: BrowserHistoryEntry, hash: string): void {
    this.#change({ entry, hash, isNew: true });
  }

  replace(entry: BrowserHistoryEntry | null, hash: string): void {
    this.#change({ entry, hash, isNew: this.#waiting?.isNew === true });
  }

  /** Changes the current entry's hash and keeps its state. */
  replaceHash(hash: string): void {
    this.replace(this.#waiting?.entry ?? parseHistoryEntry(history.state), hash);
  }

  /** Call this when the user has navigated to another entry. It discards a delayed change, and allows writes to the new entry. */
  acknowledgeNavigation(): void {
    this.#waiting = null;
    this.#knownHash = location.hash;
  }

  #change(change: Change): void {
    this.#waiting = change;
    if (this.#timer === null) this.#write();
  }

  #write(): void {
    this.#timer = null;
    // The user has set an address that the browser hasn't reported yet, and a write would replace it.
    if (this.#knownHash !== null && this.#knownHash !== location.hash) this.#waiting = null;
    if (this.#waiting !== null && changesNothing(this.#waiting)) this.#waiting = null;
    if (this.#waiting === null) return;
    const now = performance.now();
    while ((this.#writeTimes[0] ?? now) <= now - HISTORY_RATE_WINDOW_MS) this.#writeTimes.shift();
    if (this.#writeTimes.length >= MAX_HISTORY_WRITES) {
      this.#timer = setTimeout(() => this.#write(), (this.#writeTimes[0] ?? now) + HISTORY_RATE_WINDOW_MS - now);
      return;
    }
    const { entry, hash, isNew } = this.#waiting;
    this.#waiting = null;
    this.#writeTimes.push(now);
    const address = location.pathname + location.search + hash;
    if (isNew) history.pushState(entry, '', address);
    else history.replaceState(entry, '', address);
    this.#knownHash = location.hash;
  }
}

function changesNothing({ entry, hash, isNew }: Change): boolean {
  return !isNew && hash === location.hash && isSameJson(entry, history.state);
}

export const browserHistoryWriter = new RateLimitedHistoryWriter();
