// Connects the page to the browser's history, so that Back and Forward move between runs and screens.
//
// Each opened run gets a history entry, and so does each screen that replaces it (library, course, presentation). The entry's URL
// names the run if it has a short address; otherwise the URL has no hash until the run is shared. Runs that the user has left are
// cached in memory, so Back restores them with their changes.
//
// Closing a screen goes back in the history instead of adding an entry. For example, run A → library → course makes three
// entries, the last with `above: 2`, and closing the course calls `history.go(-2)`.

import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { Page } from '../../../session/contract/page.ts';
import { whileBusy } from '../../../session/page/busy.ts';
import { type RunWithView, openRunWithView, captureRunWithView } from '../../../session/page/opening.ts';
import { loadWords } from '../language.tsx';
import { present, roomStore } from '../roomStore.ts';
import { openDialog, showOverRun, uiStore } from '../uiStore.ts';
import { entryOf, type HistoryEntry, type Showing } from './historyEntry.ts';
import { openAddress } from './openAddress.ts';
import { addressOnShow } from './shareable.ts';

/** Maximum number of runs cached for Back and Forward. Older ones are still listed under Recent. */
const LEFT_MOST = 20;

/** Keeps the browser's history and the open run in step, in both directions. */
export class RunHistory {
  readonly #page: Page;
  /** The runs that the user has left, by their id in the history. The most recent comes last. */
  readonly #left = new Map<string, RunWithView>();
  /** The current history entry. `#hash` is its URL from the `#` on. */
  #entry: HistoryEntry;
  #hash = '';
  #runs = 0;
  /** True while Back or Forward is being handled. The run being opened then already has an entry. */
  #moving = false;
  /** True while another run is being opened and has no entry yet. */
  #changing = false;
  /** True after asking the browser to go back to the run's own entry. */
  #returning = false;
  /**
   * True while the page temporarily shows the run of an experiment's trial. That run gets no entry, and the entry's own run is
   * restored afterwards.
   */
  #lent = false;
  #moved: Promise<void> = Promise.resolve();

  constructor(page: Page) {
    this.#page = page;
    const there = entryOf(history.state);
    const missed = there === null && location.hash !== hashAtFirst();
    this.#entry = there ?? this.#newRun();
    if (!missed) this.#write(addressOfPage(page) ?? location.hash);
    page.watchRuns({ beforeSwitch: () => this.#leaves(), opened: () => this.#opened() });
    const follow = (): void => this.#follow();
    page.first.store.subscribe(follow);
    page.store.subscribe(follow);
    watchShowing(() => this.#shown());
    window.addEventListener('popstate', ({ state }) => {
      addressBar.forget();
      this.#moved = this.#moved.then(() => this.#moveTo(entryOf(state)));
    });
    if (missed || this.#entry.shows === 'foreign') this.#moved = this.#moveTo(there);
    else this.#shown();
  }

  #newRun(shows: Showing = 'run'): HistoryEntry {
    this.#runs += 1;
    return { run: `${Date.now().toString(36)}.${this.#runs}`, shows, above: 0 };
  }

  #keep(): void {
    const left = captureRunWithView(this.#page);
    if (left === null || this.#lent) return;
    this.#left.delete(this.#entry.run);
    this.#left.set(this.#entry.run, left);
    const [oldest] = this.#left.keys();
    if (this.#left.size > LEFT_MOST && oldest !== undefined) this.#left.delete(oldest);
  }

  #leaves(): void {
    this.#changing = true;
    if (!this.#moving) this.#keep();
  }

  #opened(): void {
    this.#changing = false;
    this.#lent = !this.#moving && showing() === 'numbers';
    if (this.#moving || this.#lent) return;
    // The engine was restarted with the same run, which needs no new entry.
    if (isSameRun(this.#left.get(this.#entry.run)?.run ?? null, this.#page.toSavedRun())) {
      this.#shown();
      return;
    }
    // In the editor, Back should lead to the previous exercise, not through every run that its tests displayed.
    if (this.#page.toSavedRun()?.story?.passing === true && this.#hash !== '' && addressOnShow(this.#page) === this.#hash) {
      this.#shown();
      return;
    }
    // Opening a run closes the overlay page, unless that page shows the run beside it.
    const shows = showing();
    this.#entry = this.#newRun(shows === 'room' || uiStore.getState().inSight ? shows : 'run');
    this.#hash = addressOnShow(this.#page) ?? '';
    addressBar.push(this.#entry, this.#hash);
  }

  /** Updates the history after an overlay page or a presentation has opened or closed. */
  #shown(): void {
    if (this.#moving || this.#changing) return;
    const shows = showing();
    const { run, shows: before, above } = this.#entry;
    if (shows === before) return;
    if (shows !== 'run') {
      this.#returning = false;
      this.#entry = { run, shows, above: before !== 'run' && above === 0 ? 0 : above + 1 };
      addressBar.push(this.#entry, addressBar.hash);
    } else if (before === 'numbers' && (above === 0 || (this.#lent && this.#page.store.getState().second !== null))) {
      // The experiment keeps its entry and URL, and the displayed run gets an entry of its own.
      this.#lent = false;
      this.#entry = this.#newRun();
      this.#hash = addressOnShow(this.#page) ?? '';
      addressBar.push(this.#entry, this.#hash);
    } else if (above === 0) {
      this.#entry = { run, shows, above };
      this.#write(addressBar.hash);
    } else if (!this.#returning) {
      this.#returning = true;
      history.go(-above);
    }
  }

  /** Keeps the story's current chapter in the URL. */
  #follow(): void {
    if (this.#moving || this.#changing || this.#page.store.getState().playing || this.#page.first.store.getState().story === null) return;
    const address = addressOfPage(this.#page);
    if (address !== null && address !== addressBar.hash) this.#write(address);
  }

  #write(hash: string): void {
    this.#hash = hash;
    addressBar.replace(this.#entry, hash);
  }

  /** Handles Back, Forward or an edited URL. `entry` is null for a URL that the user typed or clicked. */
  async #moveTo(entry: HistoryEntry | null): Promise<void> {
    const there = entryOf(history.state);
    // The user has navigated again in the meantime.
    if (entry?.run !== there?.run || entry?.shows !== there?.shows) return;
    // An open dialog belongs to the previous screen.
    if (!this.#returning) openDialog(null);
    this.#returning = false;
    this.#moving = true;
    const { hash } = location;
    const isOpen = (entry?.run === this.#entry.run && !this.#lent) || (await this.#changeRun(entry, hash));
    if (isOpen) this.#entry = entry ?? this.#newRun();
    // A typed URL has no entry, and opening it has already selected the right screen.
    if (isOpen && entry !== null) await this.#show(entry);
    this.#moving = false;
    // If the run couldn't be opened, keep the current one and restore its URL.
    this.#entry = isOpen ? { ...this.#entry, shows: showing() } : { ...this.#entry, above: 0 };
    this.#write(isOpen ? hash : this.#hash);
  }

  async #show({ shows }: HistoryEntry): Promise<void> {
    // After a reload, imported logs must be read again first.
    const isThere =
      shows !== 'foreign' ||
      (await import('../importedLogs/bringLogs.ts').then(({ logsAgain }) => logsAgain(this.#page)).catch(() => false));
    show(isThere ? shows : 'run');
  }

  async #changeRun(entry: HistoryEntry | null, hash: string): Promise<boolean> {
    this.#keep();
    return whileBusy(this.#page.store, () => this.#open(entry, hash)).catch(() => false);
  }

  async #open(entry: HistoryEntry | null, hash: string): Promise<boolean> {
    const left = entry === null ? undefined : this.#left.get(entry.run);
    if (left === undefined) {
      const isNamed = hash.length > 1;
      if (!isNamed) this.#page.notify('info', (await loadWords('asked')).share.gone);
      return isNamed && openAddress(this.#page, hash);
    }
    const failure = await openRunWithView(this.#page, left);
    if (failure !== null) this.#page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
    return failure === null;
  }
}

/** Returns the current run's short URL hash. Null if it has none, or if the Experiments page is open, which writes its own. */
function addressOfPage(page: Page): string | null {
  return showing() === 'numbers' ? null : addressOnShow(page);
}

/** Returns the hash that the page was loaded with. The user may have changed it before this module started listening. */
function hashAtFirst(): string {
  const [load] = performance.getEntriesByType('navigation');
  return load === undefined ? location.hash : new URL(load.name).hash;
}

function isSameRun(a: SavedRun | null, b: SavedRun | null): boolean {
  const decisive = (run: SavedRun | null): string => JSON.stringify([run?.setup, run?.branches.map(({ commands }) => commands)]);
  return decisive(a) === decisive(b);
}

/** Returns the name of the current screen. */
function showing(): Showing {
  return uiStore.getState().over ?? (roomStore.getState().presenting ? 'room' : 'run');
}

function show(shows: Showing): void {
  if (shows === showing()) return;
  present(shows === 'room');
  showOverRun(shows === 'room' || shows === 'run' ? null : shows);
}

function watchShowing(listener: () => void): void {
  uiStore.subscribe((now, before) => now.over !== before.over && listener());
  roomStore.subscribe((now, before) => now.presenting !== before.presenting && listener());
}

/**
 * WebKit throws on the hundredth history change within ten seconds, and other browsers ignore excess changes. So at most
 * `MAX_HISTORY_WRITES` are made in any window of this length.
 */
export const WITHIN_MS = 10_000;
export const MOST = 80;

interface Change {
  readonly entry: HistoryEntry | null;
  /** The URL from the `#` on. */
  readonly hash: string;
  /** True to push a new entry, false to replace the current one. */
  readonly isNew: boolean;
}

/**
 * Makes all of the page's writes to the browser's history, with a rate limit. A change over the limit is delayed, and a later
 * change replaces it.
 */
export class AddressBar {
  /** The times of the recent writes, oldest first. */
  readonly #made: number[] = [];
  #waiting: Change | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** The current URL hash, including a change that is still delayed. */
  get hash(): string {
    return this.#waiting?.hash ?? location.hash;
  }

  /** Adds a history entry. Of several entries pushed while over the rate limit, only the last is written. */
  push(entry: HistoryEntry, hash: string): void {
    this.#change({ entry, hash, isNew: true });
  }

  replace(entry: HistoryEntry | null, hash: string): void {
    this.#change({ entry, hash, isNew: this.#waiting?.isNew === true });
  }

  /** Changes the current entry's hash and keeps its state. */
  rename(hash: string): void {
    this.replace(this.#waiting?.entry ?? entryOf(history.state), hash);
  }

  /** Discards a delayed change. Call it when the user has navigated to another entry. */
  forget(): void {
    this.#waiting = null;
  }

  #change(change: Change): void {
    this.#waiting = change;
    if (this.#timer === null) this.#write();
  }

  #write(): void {
    this.#timer = null;
    if (this.#waiting === null) return;
    const now = performance.now();
    while ((this.#made[0] ?? now) <= now - WITHIN_MS) this.#made.shift();
    if (this.#made.length >= MOST) {
      this.#timer = setTimeout(() => this.#write(), (this.#made[0] ?? now) + WITHIN_MS - now);
      return;
    }
    const { entry, hash, isNew } = this.#waiting;
    this.#waiting = null;
    this.#made.push(now);
    const address = location.pathname + location.search + hash;
    if (isNew) history.pushState(entry, '', address);
    else history.replaceState(entry, '', address);
  }
}

export const addressBar = new AddressBar();
