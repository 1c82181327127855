// Back and Forward move between runs, and between a run and what is shown in its place: the library, the course, a presentation. Each is
// an entry of the browser's history. Its address names the run where a short one can, and is plain for others, until they are shared.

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

/** So many runs are as near as one key; others are in Recent. */
const LEFT_MOST = 20;

export class RunHistory {
  readonly #page: Page;
  /** Runs that were left, by their name in the history; the one left last is the last. */
  readonly #left = new Map<string, RunWithView>();
  /** Of what is on show, and its part of the address from the `#` on. */
  #entry: HistoryEntry;
  #hash = '';
  #runs = 0;
  /** What is being opened has an entry already. */
  #moving = false;
  /** Another run is on show, and has no entry yet. */
  #changing = false;
  /** The browser was asked to go back to the run alone. */
  #returning = false;
  /** The page has the run of a question's dot for a while. That gets no entry, and the entry's own run comes back afterwards. */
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
    // A fresh engine has the same run.
    if (isSameRun(this.#left.get(this.#entry.run)?.run ?? null, this.#page.toSavedRun())) {
      this.#shown();
      return;
    }
    // Back leads from one task to the task before, and not through the runs that its tests have shown.
    if (this.#page.toSavedRun()?.story?.passing === true && this.#hash !== '' && addressOnShow(this.#page) === this.#hash) {
      this.#shown();
      return;
    }
    // Whatever opens another run shows it, unless both are in sight.
    const shows = showing();
    this.#entry = this.#newRun(shows === 'room' || uiStore.getState().inSight ? shows : 'run');
    this.#hash = addressOnShow(this.#page) ?? '';
    addressBar.push(this.#entry, this.#hash);
  }

  /** Something came in place of the run, or has gone. */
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
      // The question keeps its entry and its address, and the run on the page becomes the reader's.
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

  /** The address has the chapter at which the run stands. */
  #follow(): void {
    if (this.#moving || this.#changing || this.#page.store.getState().playing || this.#page.first.store.getState().story === null) return;
    const address = addressOfPage(this.#page);
    if (address !== null && address !== addressBar.hash) this.#write(address);
  }

  #write(hash: string): void {
    this.#hash = hash;
    addressBar.replace(this.#entry, hash);
  }

  /** `entry`: null of an address that somebody has typed or clicked. */
  async #moveTo(entry: HistoryEntry | null): Promise<void> {
    const there = entryOf(history.state);
    // Somebody has gone further meanwhile.
    if (entry?.run !== there?.run || entry?.shows !== there?.shows) return;
    // A window speaks of what was on show.
    if (!this.#returning) openDialog(null);
    this.#returning = false;
    this.#moving = true;
    const { hash } = location;
    const isOpen = (entry?.run === this.#entry.run && !this.#lent) || (await this.#changeRun(entry, hash));
    if (isOpen) this.#entry = entry ?? this.#newRun();
    // What an address names shows itself.
    if (isOpen && entry !== null) await this.#show(entry);
    this.#moving = false;
    // What can't be opened leaves the page as it was, and the address too.
    this.#entry = isOpen ? { ...this.#entry, shows: showing() } : { ...this.#entry, above: 0 };
    this.#write(isOpen ? hash : this.#hash);
  }

  async #show({ shows }: HistoryEntry): Promise<void> {
    // A page that was loaded again has to read logs again.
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

/** Null: the run has no short address, or a question is on show, which writes its own. */
function addressOfPage(page: Page): string | null {
  return showing() === 'numbers' ? null : addressOnShow(page);
}

/** Of the address that the page was loaded from; another may have been typed since, before anybody listened. */
function hashAtFirst(): string {
  const [load] = performance.getEntriesByType('navigation');
  return load === undefined ? location.hash : new URL(load.name).hash;
}

function isSameRun(a: SavedRun | null, b: SavedRun | null): boolean {
  const decisive = (run: SavedRun | null): string => JSON.stringify([run?.setup, run?.branches.map(({ commands }) => commands)]);
  return decisive(a) === decisive(b);
}

// What is on show of the run, as one word for each.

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

// All that this page writes into the browser's history. WebKit throws at the hundredth change within ten seconds, and other browsers stop
// listening: what is too much waits, and of what waits the last counts.

export const WITHIN_MS = 10_000;
export const MOST = 80;

interface Change {
  readonly entry: HistoryEntry | null;
  /** The part of the address from the `#` on. */
  readonly hash: string;
  /** It comes after the entry that is there. */
  readonly isNew: boolean;
}

export class AddressBar {
  /** When the last changes were made, the oldest first. */
  readonly #made: number[] = [];
  #waiting: Change | null = null;
  #timer: ReturnType<typeof setTimeout> | null = null;

  /** Of the entry that is there, as soon as it can be. */
  get hash(): string {
    return this.#waiting?.hash ?? location.hash;
  }

  /** Puts an entry after the one that is there. Of those that are passed by too fast only the last was ever there. */
  push(entry: HistoryEntry, hash: string): void {
    this.#change({ entry, hash, isNew: true });
  }

  replace(entry: HistoryEntry | null, hash: string): void {
    this.#change({ entry, hash, isNew: this.#waiting?.isNew === true });
  }

  /** Gives the entry that is there another address. */
  rename(hash: string): void {
    this.replace(this.#waiting?.entry ?? entryOf(history.state), hash);
  }

  /** Somebody has gone to another entry: what waits isn't about that one. */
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
