import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { RateLimitedHistoryWriter, MAX_HISTORY_WRITES, HISTORY_RATE_WINDOW_MS } from './historyWriter.ts';
import type { BrowserHistoryEntry } from './historyEntry.ts';

/** WebKit's limit on history changes per time window. */
const WEBKIT_MOST = 100;

/** Addresses of the browser's history, and when each change was made. */
let entries: string[];
let changes: number[];
let bar: RateLimitedHistoryWriter;

const entry: BrowserHistoryEntry = { run: 'a', shows: 'run', above: 0 };

function changed(): void {
  changes.push(performance.now());
  if (changes.filter((at) => at > performance.now() - HISTORY_RATE_WINDOW_MS).length > WEBKIT_MOST)
    throw new DOMException('too often', 'SecurityError');
}

beforeEach(() => {
  vi.useFakeTimers();
  entries = ['/'];
  changes = [];
  bar = new RateLimitedHistoryWriter();
  vi.stubGlobal('location', { pathname: '/', search: '' });
  vi.stubGlobal('history', {
    state: entry,
    pushState: (_state: unknown, _title: string, address: string) => {
      changed();
      entries.push(address);
    },
    replaceState: (_state: unknown, _title: string, address: string) => {
      changed();
      entries[entries.length - 1] = address;
    },
  });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

it('writes immediately below the rate limit, and writes the latest address once the limit allows', () => {
  bar.push(entry, '#a');
  bar.replace(entry, '#b');
  expect(entries).toEqual(['/', '/#b']);
  for (let i = 0; i < 1000; i += 1) {
    bar.replaceHash(`#${i}`);
    vi.advanceTimersByTime(5);
  }
  expect(changes.length).toBeLessThan(WEBKIT_MOST);
  vi.advanceTimersByTime(HISTORY_RATE_WINDOW_MS);
  expect(entries).toEqual(['/', '/#999']);
});

it('delayed pushes become one entry with the latest address, and are discarded on navigation', () => {
  for (let i = 0; i < MAX_HISTORY_WRITES; i += 1) bar.replaceHash('#before');
  bar.push(entry, '#passed');
  bar.push(entry, '#new');
  bar.replaceHash('#renamed');
  vi.advanceTimersByTime(HISTORY_RATE_WINDOW_MS);
  expect(entries).toEqual(['/#before', '/#renamed']);
  for (let i = 0; i < MAX_HISTORY_WRITES; i += 1) bar.replaceHash('#before');
  bar.push(entry, '#left');
  bar.acknowledgeNavigation();
  vi.advanceTimersByTime(2 * HISTORY_RATE_WINDOW_MS);
  expect(entries.at(-1)).toBe('/#before');
});
