// Connects the page to the browser's history, so that Back and Forward move between runs and screens.
//
// Each opened run gets a history entry, and so does each screen that replaces it (library, course, presentation). The entry's URL
// names the run if it has a short address; otherwise the URL has no hash until the run is shared. Runs that the user has left are
// cached in memory, so Back restores them with their changes. After a reload, they come from autosave or from their address.
//
// Closing a screen goes back in the history instead of adding an entry. For example, run A → library → course makes three
// entries, the last with `above: 2`, and closing the course calls `history.go(-2)`.
//
// The run of an experiment's trial gets no entry. The entry's own run returns once no overlay page covers the trial.

import type { SavedRun } from '../../../session/contract/engineProtocol.ts';
import type { PageController } from '../../../session/contract/page.ts';
import { runAsPendingOperation } from '../../../session/page/busy.ts';
import { type RunWithViewSettings, openRunWithView } from '../../../session/page/savedView.ts';
import { openLeftRun, rememberLeftRun } from '../../../session/page/storage/leftRuns.ts';
import { loadWords } from '../../state/language.tsx';
import { isOverlayPageShown, screenStore } from '../../state/mode.ts';
import {
  captureUserRun,
  rememberOwnRun,
  isPreviewOpening,
  previewStore,
  returnFromPreview,
  waitForPreviews,
} from '../../state/runPreview.ts';
import { openDialog, uiStore } from '../../state/uiStore.ts';
import { parseHistoryEntry, type BrowserHistoryEntry, type AppScreenName } from '../../state/address/historyEntry.ts';
import { browserHistoryWriter } from '../../state/address/historyWriter.ts';
import { addressBarHash } from '../../state/address/shareLinks.ts';
import { openUrlHash } from './routes.ts';
import { navigateNow, navigationStore } from '../../state/navigation.ts';

/** Maximum number of runs cached for Back and Forward. Older ones open as they do after a reload. */
const MAX_CACHED_RUNS = 20;

/** A run that the user has left, with the tab that was selected beside it, such as the editor's. */
type CachedRun = RunWithViewSettings & Pick<ReturnType<typeof uiStore.getState>, 'panel'>;

/** Keeps the browser's history and the open run in step, in both directions. */
export class BrowserHistorySync {
  readonly #page: PageController;
  /** The runs that the user has left, by their id in the history. The most recent comes last. */
  readonly #cachedRuns = new Map<string, CachedRun>();
  /** The current history entry. `#hash` is its URL from the `#` on. */
  #entry: BrowserHistoryEntry;
  #hash = '';
  /** The short URL hash of the run that an experiment's trial has replaced. */
  #hashBehindTrial = '';
  #runs = 0;
  /** The number of navigations that are queued or being handled. Meanwhile, changes of the run or the screen write no entries. */
  #navigations = 0;
  /** True while another run is being opened and has no entry yet. */
  #changing = false;
  /** True after asking the browser to go back to the run's own entry. */
  #returning = false;

  constructor(page: PageController) {
    this.#page = page;
    const there = parseHistoryEntry(history.state);
    const missed = there === null && location.hash !== initialHash();
    this.#entry = there ?? this.#newRun();
    browserHistoryWriter.acknowledgeNavigation();
    if (!missed) this.#write(currentHash(page) ?? location.hash);
    page.watchRuns({ beforeSwitch: () => this.#onRunLeaving(), opened: () => this.#onRunOpened() });
    const follow = (): void => this.#syncChapter();
    page.first.store.subscribe(follow);
    page.store.subscribe(follow);
    screenStore.subscribe(() => this.#onScreenChanged());
    window.addEventListener('popstate', ({ state }) => {
      this.#onPopState(parseHistoryEntry(state));
      // An open dialog belongs to the previous screen.
      if (!this.#returning) openDialog(null);
    });
    if (missed || this.#entry.shows === 'foreign') this.#onPopState(there);
    else this.#onScreenChanged();
  }

  #newRun(shows: AppScreenName = 'run'): BrowserHistoryEntry {
    this.#runs += 1;
    return { run: `${Date.now().toString(36)}.${this.#runs}`, shows, above: 0 };
  }

  #cacheCurrentRun(): void {
    const left = captureUserRun(this.#page);
    if (left === null) return;
    rememberLeftRun(this.#entry.run, this.#hash === '' || mayDifferFromItsAddress(left.run) ? left.run : null);
    this.#cachedRuns.delete(this.#entry.run);
    this.#cachedRuns.set(this.#entry.run, { ...left, panel: uiStore.getState().panel });
    const [oldest] = this.#cachedRuns.keys();
    if (this.#cachedRuns.size > MAX_CACHED_RUNS && oldest !== undefined) this.#cachedRuns.delete(oldest);
  }

  #onRunLeaving(): void {
    rememberOwnRun(this.#page);
    if (!isTrialShown()) this.#hashBehindTrial = addressBarHash(this.#page) ?? '';
    if (isPreviewOpening('experiment')) return;
    this.#changing = true;
    if (this.#navigations === 0) this.#cacheCurrentRun();
  }

  #onRunOpened(): void {
    this.#changing = false;
    if (this.#navigations > 0 || isPreviewOpening('experiment')) return;
    const hash = addressBarHash(this.#page) ?? '';
    // The engine was restarted with the same run, which needs no new entry. Two exercises may share a run, and still get one each.
    if (
      !areDifferentExercises(hash, this.#hash) &&
      isSameRun(this.#cachedRuns.get(this.#entry.run)?.run ?? null, this.#page.toSavedRun())
    ) {
      this.#onScreenChanged();
      return;
    }
    // In the editor, Back should lead to the previous exercise, not through every run that its tests displayed.
    if (this.#page.toSavedRun()?.story?.passing === true && hash !== '' && hash === this.#hash) {
      this.#onScreenChanged();
      return;
    }
    this.#push(this.#newRun(screenStore.getState()), hash);
  }

  /** Updates the history after an overlay page or a presentation has opened or closed. */
  #onScreenChanged(): void {
    if (this.#navigations > 0 || this.#changing) return;
    if (!isOverlayPageShown() && (isTrialShown() || isPreviewOpening('experiment'))) return this.#leaveTrial();
    const shows = screenStore.getState();
    const { run, shows: before, above } = this.#entry;
    if (shows === before) return;
    // An experiment's address belongs to its own entry only.
    const runHash = isTrialShown() ? this.#hashBehindTrial : (addressBarHash(this.#page) ?? '');
    const hash = before === 'numbers' ? runHash : browserHistoryWriter.hash;
    if (shows !== 'run') this.#push({ run, shows, above: before !== 'run' && above === 0 ? 0 : above + 1 }, hash);
    else if (above === 0 && before === 'numbers') this.#push({ run, shows, above }, hash);
    else if (above === 0) {
      this.#entry = { run, shows, above };
      this.#write(hash);
    } else if (!this.#returning) {
      this.#returning = true;
      history.go(-above);
    }
  }

  /** Returns to the user's run. If they have started a comparison of the trial, that becomes their run instead. */
  #leaveTrial(): void {
    if (isTrialShown() && this.#page.store.getState().compared !== null) {
      this.#cacheCurrentRun();
      previewStore.setState({ owner: null });
      return this.#push(this.#newRun(), '');
    }
    void this.#enqueue(async () => {
      await waitForPreviews('experiment');
      if (isTrialShown() && !(await returnFromPreview(this.#page, 'experiment'))) previewStore.setState({ owner: null });
    });
  }

  /** Keeps the current chapter, lesson step or exercise in the URL. */
  #syncChapter(): void {
    if (this.#navigations > 0 || this.#changing || this.#returning) return;
    const { playing, pending } = this.#page.store.getState();
    const { story } = this.#page.first.store.getState();
    if (playing || story === null) return;
    // A pending seek may be about to change the chapter. A lesson's step can't wait, as it may start playing at once.
    if (pending > 0 && story.chapters.length > 0) return;
    const address = currentHash(this.#page);
    if (address === null || address === browserHistoryWriter.hash) return;
    // The editor shows the next exercise before that exercise's run opens and gets an entry.
    if (pending === 0 || !areDifferentExercises(address, this.#hash)) this.#write(address);
  }

  #push(entry: BrowserHistoryEntry, hash: string): void {
    this.#entry = entry;
    this.#hash = hash;
    this.#returning = false;
    browserHistoryWriter.push(entry, hash);
  }

  #write(hash: string): void {
    this.#hash = hash;
    browserHistoryWriter.replace(this.#entry, hash);
  }

  /** Handles Back, Forward or an edited URL. `entry` is null for a URL that the user typed or clicked. */
  #onPopState(entry: BrowserHistoryEntry | null): void {
    browserHistoryWriter.acknowledgeNavigation();
    const { hash } = location;
    let isCurrent = (): boolean => true;
    // Queue the move first. Until then, any change of the page's state would write the old run's address into the new entry.
    const handled = this.#enqueue(() => this.#moveTo(entry, hash, isCurrent));
    // When the page itself goes back to close a screen, that must not cancel what the user has chosen since.
    if (this.#returning) return;
    void navigateNow(this.#page, (isStillCurrent) => {
      isCurrent = isStillCurrent;
      return handled;
    });
  }

  /** Queues a navigation. The page is busy until all have been handled. */
  #enqueue(handle: () => Promise<void>): Promise<void> {
    this.#navigations += 1;
    const previous = navigationStore.getState().historyHandled;
    const historyHandled = runAsPendingOperation(this.#page.store, async () => {
      await previous.then(handle).catch(reportError);
      this.#navigations -= 1;
      this.#onScreenChanged();
    });
    navigationStore.setState({ historyHandled });
    return historyHandled;
  }

  /** Opens an entry's run. Also shows its screen, unless `isCurrent` says that the user has chosen something else since. */
  async #moveTo(entry: BrowserHistoryEntry | null, hash: string, isCurrent: () => boolean): Promise<void> {
    await waitForPreviews('experiment');
    // The user has navigated again in the meantime.
    if (this.#navigations > 1) return;
    this.#returning = false;
    // The experiments page reads its address when it appears, so between two of its entries it must be closed, by reopening the run.
    const keepsRun = entry?.run === this.#entry.run && !(entry.shows === 'numbers' && screenStore.getState() === 'numbers');
    const isOpen = keepsRun || (await this.#changeRun(entry, hash, isCurrent));
    // An experiment's address doesn't name the run behind it. If that run isn't cached, the entry now belongs to the open one.
    const lostRun = !keepsRun && entry?.shows === 'numbers' && !this.#cachedRuns.has(entry.run);
    if (isOpen) this.#entry = lostRun ? { ...this.#entry, above: 0 } : (entry ?? this.#newRun());
    // A typed URL has no entry, and its route has already selected the screen.
    if (isOpen && entry !== null) await this.#show(entry, isCurrent);
    // If the run couldn't be opened, keep the current one and restore its URL.
    this.#entry = isOpen ? { ...this.#entry, shows: screenStore.getState() } : { ...this.#entry, above: 0 };
    if (isOpen) this.#hash = hash;
    // If the user has navigated again, the browser is at another entry, which hasn't been handled yet.
    if (this.#navigations === 1) this.#write(this.#hash);
  }

  async #show({ shows }: BrowserHistoryEntry, isCurrent: () => boolean): Promise<void> {
    // After a reload, imported logs must be read again first.
    const isThere =
      shows !== 'foreign' ||
      (await import('../../state/importedLogs/importLogFiles.ts')
        .then(({ restoreImportedLogs }) => restoreImportedLogs(this.#page))
        .catch(reportFailure));
    if (isCurrent()) screenStore.setState(isThere ? shows : 'run');
  }

  async #changeRun(entry: BrowserHistoryEntry | null, hash: string, isCurrent: () => boolean): Promise<boolean> {
    this.#cacheCurrentRun();
    return this.#open(entry, hash, isCurrent).catch(reportFailure);
  }

  async #open(entry: BrowserHistoryEntry | null, hash: string, isCurrent: () => boolean): Promise<boolean> {
    const left = entry === null ? undefined : this.#cachedRuns.get(entry.run);
    if (left === undefined) {
      // An experiment is named by its address, not by the run behind it.
      if (entry !== null && entry.shows !== 'numbers' && (await openLeftRun(this.#page, entry.run))) return true;
      const isNamed = hash.length > 1;
      if (!isNamed) this.#page.notify('info', (await loadWords('asked')).share.gone);
      return isNamed && openUrlHash(this.#page, hash, isCurrent);
    }
    browserHistoryWriter.restoringHash = hash;
    const failure = await openRunWithView(this.#page, left).finally(() => (browserHistoryWriter.restoringHash = null));
    if (failure === null) uiStore.setState({ panel: left.panel });
    else this.#page.notify('bad', (await loadWords('asked')).share.notOpened(failure));
    return failure === null;
  }
}

/** Tells the user about an error, such as a failed download, and returns false. */
function reportFailure(error: unknown): false {
  reportError(error);
  return false;
}

/** Returns false for a run that its address restores: an unchanged story or lesson, or a run of the editor's code. */
function mayDifferFromItsAddress({ setup, story, branches }: SavedRun): boolean {
  if (setup.cluster.code !== undefined) return false;
  return (
    story === null ||
    story.changed ||
    story.recording !== undefined ||
    branches.some(({ id, endEvents }) => id > 0 || endEvents > story.end.event)
  );
}

function isTrialShown(): boolean {
  return previewStore.getState().owner === 'experiment';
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

function areDifferentExercises(a: string, b: string): boolean {
  return a !== b && [a, b].every((hash) => hash.startsWith('#write'));
}

function isSameRun(a: SavedRun | null, b: SavedRun | null): boolean {
  const decisive = (run: SavedRun | null): string =>
    JSON.stringify([run?.setup, run?.title, !run?.story?.recording, run?.branches.map(({ commands }) => commands)]);
  return decisive(a) === decisive(b);
}
