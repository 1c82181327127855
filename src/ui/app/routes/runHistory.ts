// Connects the page to the browser's history, so that Back and Forward move between runs and screens.
//
// Each opened run gets a history entry, and so does each screen that replaces it (library, course, presentation). The entry's URL
// names the run if it has a short address; otherwise the URL has no hash until the run is shared. Runs that the user has left are
// cached in memory, so Back restores them with their changes.
//
// Closing a screen goes back in the history instead of adding an entry. For example, run A → library → course makes three
// entries, the last with `above: 2`, and closing the course calls `history.go(-2)`.

import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { type RunWithViewSettings, openRunWithView, captureRunWithView } from '../../../session/page/savedView.ts';
import { loadWords } from '../../state/language.tsx';
import { screenStore } from '../../state/mode.ts';
import { openDialog, uiStore } from '../../state/uiStore.ts';
import { parseHistoryEntry, type BrowserHistoryEntry, type AppScreenName } from '../../state/address/historyEntry.ts';
import { browserHistoryWriter } from '../../state/address/historyWriter.ts';
import { openUrlHash } from './routes.ts';
import { addressBarHash } from '../../state/address/shareLinks.ts';

/** Maximum number of runs cached for Back and Forward. Older ones are still listed under Recent. */
const MAX_CACHED_RUNS = 20;

/** Keeps the browser's history and the open run in step, in both directions. */
export class BrowserHistorySync {
  readonly #page: PageController;
  /** The runs that the user has left, by their id in the history. The most recent comes last. */
  readonly #cachedRuns = new Map<string, RunWithViewSettings>();
  /** The current history entry. `#hash` is its URL from the `#` on. */
  #entry: BrowserHistoryEntry;
  #hash = '';
  #runs = 0;
  /** True while Back or Forward is being handled. The run being opened then already has an entry. */
  #isNavigating = false;
  /** True while another run is being opened and has no entry yet. */
  #changing = false;
  /** True after asking the browser to go back to the run's own entry. */
  #returning = false;
  /**
   * True while the page temporarily shows the run of an experiment's trial. That run gets no entry, and the entry's own run is
   * restored afterwards.
   */
  #showsTrial = false;
  #navigation: Promise<void> = Promise.resolve();

  constructor(page: PageController) {
    this.#page = page;
    const there = parseHistoryEntry(history.state);
    const missed = there === null && location.hash !== initialHash();
    this.#entry = there ?? this.#newRun();
    if (!missed) this.#write(currentHash(page) ?? location.hash);
    page.watchRuns({ beforeSwitch: () => this.#onRunLeaving(), opened: () => this.#onRunOpened() });
    const follow = (): void => this.#syncChapter();
    page.first.store.subscribe(follow);
    page.store.subscribe(follow);
    screenStore.subscribe(() => this.#onScreenChanged());
    window.addEventListener('popstate', ({ state }) => {
      browserHistoryWriter.discardPending();
      this.#navigation = this.#navigation.then(() => this.#moveTo(parseHistoryEntry(state)));
    });
    if (missed || this.#entry.shows === 'foreign') this.#navigation = this.#moveTo(there);
    else this.#onScreenChanged();
  }

  #newRun(shows: AppScreenName = 'run'): BrowserHistoryEntry {
    this.#runs += 1;
    return { run: `${Date.now().toString(36)}.${this.#runs}`, shows, above: 0 };
  }

  #cacheCurrentRun(): void {
    const left = captureRunWithView(this.#page);
    if (left === null || this.#showsTrial) return;
    this.#cachedRuns.delete(this.#entry.run);
    this.#cachedRuns.set(this.#entry.run, left);
    const [oldest] = this.#cachedRuns.keys();
    if (this.#cachedRuns.size > MAX_CACHED_RUNS && oldest !== undefined) this.#cachedRuns.delete(oldest);
  }

  #onRunLeaving(): void {
    this.#changing = true;
    if (!this.#isNavigating) this.#cacheCurrentRun();
  }

  #onRunOpened(): void {
    this.#changing = false;
    this.#showsTrial = !this.#isNavigating && screenStore.getState() === 'numbers';
    if (this.#isNavigating || this.#showsTrial) return;
    // The engine was restarted with the same run, which needs no new entry.
    if (isSameRun(this.#cachedRuns.get(this.#entry.run)?.run ?? null, this.#page.toSavedRun())) {
      this.#onScreenChanged();
      return;
    }
    // In the editor, Back should lead to the previous exercise, not through every run that its tests displayed.
    if (this.#page.toSavedRun()?.story?.passing === true && this.#hash !== '' && addressBarHash(this.#page) === this.#hash) {
      this.#onScreenChanged();
      return;
    }
    // Opening a run closes the overlay page, unless that page shows the run beside it.
    const shows = screenStore.getState();
    this.#entry = this.#newRun(shows === 'room' || uiStore.getState().showsRunBeside ? shows : 'run');
    this.#hash = addressBarHash(this.#page) ?? '';
    browserHistoryWriter.push(this.#entry, this.#hash);
  }

  /** Updates the history after an overlay page or a presentation has opened or closed. */
  #onScreenChanged(): void {
    if (this.#isNavigating || this.#changing) return;
    const shows = screenStore.getState();
    const { run, shows: before, above } = this.#entry;
    if (shows === before) return;
    if (shows !== 'run') {
      this.#returning = false;
      this.#entry = { run, shows, above: before !== 'run' && above === 0 ? 0 : above + 1 };
      browserHistoryWriter.push(this.#entry, browserHistoryWriter.hash);
    } else if (before === 'numbers' && (above === 0 || (this.#showsTrial && this.#page.store.getState().second !== null))) {
      // The experiment keeps its entry and URL, and the displayed run gets an entry of its own.
      this.#showsTrial = false;
      this.#entry = this.#newRun();
      this.#hash = addressBarHash(this.#page) ?? '';
      browserHistoryWriter.push(this.#entry, this.#hash);
    } else if (above === 0) {
      this.#entry = { run, shows, above };
      this.#write(browserHistoryWriter.hash);
    } else if (!this.#returning) {
      this.#returning = true;
      history.go(-above);
    }
  }

  /** Keeps the story's current chapter in the URL. */
  #syncChapter(): void {
    if (this.#isNavigating || this.#changing || this.#page.store.getState().playing || this.#page.first.store.getState().story === null)
      return;
    const address = currentHash(this.#page);
    if (address !== null && address !== browserHistoryWriter.hash) this.#write(address);
  }

  #write(hash: string): void {
    this.#hash = hash;
    browserHistoryWriter.replace(this.#entry, hash);
  }

  /** Handles Back, Forward or an edited URL. `entry` is null for a URL that the user typed or clicked. */
  async #moveTo(entry: BrowserHistoryEntry | null): Promise<void> {
    const there = parseHistoryEntry(history.state);
    // The user has navigated again in the meantime.
    if (entry?.run !== there?.run || entry?.shows !== there?.shows) return;
    // An open dialog belongs to the previous screen.
    if (!this.#returning) openDialog(null);
    this.#returning = false;
    this.#isNavigating = true;
    const { hash } = location;
    const isOpen = (entry?.run === this.#entry.run && !this.#showsTrial) || (await this.#changeRun(entry, hash));
    if (isOpen) this.#entry = entry ?? this.#newRun();
    // A typed URL has no entry, and opening it has already selected the right screen.
    if (isOpen && entry !== null) await this.#show(entry);
    this.#isNavigating = false;
    // If the run couldn't be opened, keep the current one and restore its URL.
    this.#entry = isOpen ? { ...this.#entry, shows: screenStore.getState() } : { ...this.#entry, above: 0 };
    this.#write(isOpen ? hash : this.#hash);
  }

  async #show({ shows }: BrowserHistoryEntry): Promise<void> {
    // After a reload, imported logs must be read again first.
    const isThere =
      shows !== 'foreign' ||
      (await import('../../state/importedLogs/importLogFiles.ts')
        .then(({ restoreImportedLogs }) => restoreImportedLogs(this.#page))
        .catch(() => false));
    screenStore.setState(isThere ? shows : 'run');
  }

  async #changeRun(entry: BrowserHistoryEntry | null, hash: string): Promise<boolean> {
    this.#cacheCurrentRun();
    return runAsPendingOperation(this.#page.store, () => this.#open(entry, hash)).catch(() => false);
  }

  async #open(entry: BrowserHistoryEntry | null, hash: string): Promise<boolean> {
    const left = entry === null ? undefined : this.#cachedRuns.get(entry.run);
    if (left === undefined) {
      const isNamed = hash.length > 1;
      if (!isNamed) this.#page.notify('info', (await loadWords('asked')).share.gone);
      return isNamed && openUrlHash(this.#page, hash);
    }
    const failure = await openRunWithView(this.#page, left);
    if (failure !== null) this.#page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
    return failure === null;
  }
}

/** Returns the current run's short URL hash. Null if it has none, or if the Experiments page is open, which writes its own. */
function currentHash(page: PageController): string | null {
  return screenStore.getState() === 'numbers' ? null : addressBarHash(page);
}

/** Returns the hash that the page was loaded with. The user may have changed it before this module started listening. */
function initialHash(): string {
  const [load] = performance.getEntriesByType('navigation');
  return load === undefined ? location.hash : new URL(load.name).hash;
}

function isSameRun(a: SavedRun | null, b: SavedRun | null): boolean {
  const decisive = (run: SavedRun | null): string => JSON.stringify([run?.setup, run?.branches.map(({ commands }) => commands)]);
  return decisive(a) === decisive(b);
}
