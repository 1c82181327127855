/**
 * Saves the page's current run in the browser automatically: 300 ms after the last change, every 2 seconds during playback, and
 * when the page is hidden. Earlier runs stay saved until space runs out.
 *
 * When a run is opened, a hash of its contents finds the database row that it was saved in before, so reopening a run doesn't
 * duplicate it. A lock on that row stops two tabs from overwriting each other; the second tab saves to a numbered copy instead.
 * WebKit can abort a database write during unload, so an unconfirmed save is also written to `sessionStorage` and repeated after
 * the reload.
 */
import { RUN_VERSION } from '../../../trace/run.ts';
import type { PageController } from '../../contract/page.ts';
import type { RefusalOrErrorMessage } from '../../contract/refusalReason.ts';
import { drawThumbnail, thumbnailSize } from '../../facts/thumbnail.ts';
import { cursorAxisPosition, getSimulationEndPosition } from '../../facts/timeline/timelineData.ts';
import { TimelineBuilder } from '../../facts/timeline/timelineBuilder.ts';
import { firstVisitSetup } from '../initialRun.ts';
import { openRunWithView, captureViewSettings } from '../savedView.ts';
import {
  hashRunContents,
  summarizeSavedRun,
  isUntouchedRun,
  SAVE_FORMAT_VERSION,
  type SavedRunEdit,
  type SavedRunMetadata,
  nextRunCopyName,
  cursorPositionOf,
  type RunThumbnail,
} from './savedRunRow.ts';
import { SavedRunCollection, type SavedRunsDependencies } from './savedRunCollection.ts';
import { type SavedRunLocker, lockSavedRun, type SavedRunNotification, tabBroadcast } from './tabCoordination.ts';
import { createIndexedDbStorage } from './runStorage.ts';
import { type StoredString, createSessionStorageItem } from './deviceStorage.ts';
import { onPageHide } from './pageHide.ts';
import { rememberLastRun } from './lastRun.ts';

/** Delay between the last change and the save. */
const SAVE_DELAY_MS = 300;
/** Interval between saves during playback. At most this much is lost if the tab crashes. */
const PLAYING_SAVE_INTERVAL_MS = 2000;

/** The browser services that the autosaver depends on. Tests supply fakes. */
export interface AutosaverDependencies extends SavedRunsDependencies {
  readonly lockRun: SavedRunLocker;
  readonly rememberLastRun: (id: string | null) => void;
  /** Synchronous storage that survives a reload. It holds a save that the database hasn't confirmed by the time the page is hidden. */
  readonly backup: StoredString;
  readonly now: () => number;
  /** Registers a callback for when the page is hidden or about to unload. */
  readonly onHide: (hide: () => void) => void;
  /**
   * Registers a callback for when the page is restored from the back/forward cache. Another tab may have taken over its run in
   * the meantime.
   */
  readonly onReturn: (listener: () => void) => void;
}

interface Save {
  readonly row: SavedRunMetadata;
  readonly text: string;
}

/** Saves a page's current run whenever it changes, and reopens saved runs. */
export class Autosaver {
  /** All saved runs, including this page's. */
  readonly runs: SavedRunCollection;
  readonly #page: PageController;
  readonly #dependencies: AutosaverDependencies;
  readonly #thumbnails = new ThumbnailBuilder();
  /** The row to which the current run is saved. Null while that row is being looked up. */
  #row: SavedRunMetadata | null = null;
  /** The row to use if the page is hidden during that lookup. */
  #fallbackRow: SavedRunMetadata | null = null;
  #releaseLock: () => void = () => undefined;
  #generation = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;
  #hasUnsavedChanges = false;
  /** The latest save, until the database has finished with it. */
  #unconfirmed: Save | null = null;

  constructor(page: PageController, dependencies: AutosaverDependencies) {
    this.#page = page;
    this.#dependencies = dependencies;
    this.runs = new SavedRunCollection(dependencies, (runs, undo) =>
      page.notify('bad', { kind: 'runsLetGo', runs }, { label: { kind: 'undo' }, run: undo }, 'page'),
    );
    dependencies.tabs.subscribe((update) => this.#applyEdit(update));
    const save = (): void => this.#save();
    page.watchRuns({ beforeSwitch: save, opened: () => void this.#acquireRow() });
    page.first.store.subscribe(() => this.#scheduleSave());
    page.store.subscribe((now, before) => {
      if (now.playing !== before.playing || now.speed !== before.speed || now.second !== before.second) this.#scheduleSave();
      // In a comparison, the clock moves only once the second cluster has followed, which may be after the save.
      else if (now.second !== null && now.pending < before.pending) this.#scheduleSave();
    });
    dependencies.onHide(() => {
      if (this.#row === null) this.#useFallbackRow();
      // The clock also advances between events, which changes no store.
      this.#hasUnsavedChanges ||= page.store.getState().playing;
      save();
      // WebKit can abort a transaction of a page that is unloading, even after `commit()`.
      if (this.#unconfirmed !== null) dependencies.backup.write(JSON.stringify({ version: SAVE_FORMAT_VERSION, ...this.#unconfirmed }));
    });
    dependencies.onReturn(() => void this.#acquireRow());
    if (page.toSavedRun() !== null) void this.#acquireRow();
  }

  /**
   * Reopens the run from the previous visit, and shows a notice about that until the user does something. Returns whether the run
   * was opened.
   */
  async openLast(id: string): Promise<boolean> {
    await this.#restoreBackup();
    const failure = await this.open(id);
    if (failure === 'gone') return false;
    if (failure !== null) {
      this.#page.notify('bad', { kind: 'keptNotOpened', reason: failure });
      return false;
    }
    const { setup, frame, story } = this.#page.first.store.getState();
    // In a lesson or homework, "Start afresh" would seem to restart the task, but leave it.
    if (story?.lesson ?? story?.task) return true;
    const { branches, eventCount } = frame;
    const at = cursorPositionOf(setup, eventCount, this.#page.clock.now());
    this.#page.notify(
      'info',
      { kind: 'whereYouWere', at, branches: branches.length },
      { label: { kind: 'startAfresh' }, run: () => void this.#page.newRun(firstVisitSetup) },
    );
    this.#dismissNoticeOnAction();
    return true;
  }

  /**
   * Opens a saved run as it was left. Returns null on success, 'gone' if the run is no longer saved, or else the reason for the
   * failure.
   */
  async open(id: string): Promise<RefusalOrErrorMessage | null> {
    const saved = await this.runs.read(id);
    if (saved === null) return 'gone';
    return 'run' in saved ? openRunWithView(this.#page, saved) : saved;
  }

  /** Renames, pins or unpins a saved run. */
  async edit(id: string, change: SavedRunEdit): Promise<void> {
    this.#applyEdit({ id, change });
    await this.runs.edit(id, change);
  }

  /** Repeats the save that the page's unloading may have aborted, unless another tab has saved that run since. */
  async #restoreBackup(): Promise<void> {
    const backup = this.#dependencies.backup.read();
    if (!backup) return;
    this.#dependencies.backup.write('');
    const { version, row, text } = JSON.parse(backup) as Save & { readonly version: number };
    const stored = (await this.runs.refresh()).find(({ id }) => id === row.id);
    if (version === SAVE_FORMAT_VERSION && (stored?.usedAt ?? 0) < row.usedAt) await this.runs.put(row, text);
  }

  /** Applies a rename or pin, from this tab or another, to the current row, so that the next save doesn't revert it. */
  #applyEdit({ id, change }: SavedRunNotification): void {
    if (this.#row?.id === id) this.#row = { ...this.#row, ...change };
  }

  /**
   * Finds and locks the row for the run that has just been opened. A run with the same contents reuses its row, unless another
   * tab holds the lock. If another tab has taken `lostRow`, the run moves to a copy of it.
   */
  async #acquireRow(lostRow: SavedRunMetadata | null = null): Promise<void> {
    const generation = (this.#generation += 1);
    const run = this.#page.toSavedRun();
    this.#releaseLock();
    this.#releaseLock = () => undefined;
    this.#row = null;
    this.runs.store.setState({ currentRunId: null });
    if (run === null) return;
    const contents = hashRunContents(run);
    const fresh: SavedRunMetadata = {
      id: this.#newId(),
      name: null,
      title: run.title,
      copy: 1,
      pinned: false,
      usedAt: 0,
      size: 0,
      core: RUN_VERSION,
      contents,
      facts: summarizeSavedRun(run, false),
      picture: null,
    };
    // Until the first lookup has listed the saved runs, a copy can't be ruled out. That run came with the page, so a reload reopens it.
    this.#fallbackRow = generation === 1 ? null : fresh;
    const rows = await this.runs.refresh();
    const handlers = { onLost: () => void this.#acquireRow(this.#row), onOverlap: () => this.#scheduleSave() };
    let row = lostRow ?? rows.find((known) => known.contents === contents) ?? fresh;
    let releaseLock = lostRow === null ? await this.#dependencies.lockRun(row.id, handlers) : null;
    if (releaseLock === null) {
      row = { ...fresh, ...nextRunCopyName(rows, row), id: this.#newId() };
      releaseLock = await this.#dependencies.lockRun(row.id, handlers);
    }
    if (generation !== this.#generation) {
      releaseLock?.();
      return;
    }
    this.#releaseLock = releaseLock ?? this.#releaseLock;
    this.#row = row;
    this.#scheduleSave();
  }

  /** Prepares a save without waiting for the lookup, which an unloading page won't finish. */
  #useFallbackRow(): void {
    const run = this.#page.toSavedRun();
    if (run === null || this.#fallbackRow === null) return;
    const contents = hashRunContents(run);
    const known = this.runs.store.getState().rows.find((row) => row.contents === contents);
    if (known === undefined || isUntouchedRun(run)) this.#row = this.#fallbackRow;
    // The steps of a lesson share a row, which still holds the step before.
    else if (run.story?.lesson) this.#row = known;
    else return this.#dependencies.rememberLastRun(known.id);
    this.#hasUnsavedChanges = true;
  }

  #newId(): string {
    return `${this.#dependencies.now().toString(36)}-${Math.random().toString(36).slice(2)}`;
  }

  #scheduleSave(): void {
    this.#hasUnsavedChanges = true;
    const { playing } = this.#page.store.getState();
    if (this.#timer !== null && playing) return;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save(), playing ? PLAYING_SAVE_INTERVAL_MS : SAVE_DELAY_MS);
  }

  /** Saves the current run now if something has changed. A save that the browser aborts (see `onPageHide`) can be repeated. */
  #save(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = null;
    if (this.#hasUnsavedChanges) this.#writeRun();
    this.#hasUnsavedChanges = false;
  }

  #writeRun(): void {
    const run = this.#page.toSavedRun();
    if (run === null || this.#row === null) return;
    if (isUntouchedRun(run)) {
      // An experiment's trial only covers the user's run, which a reload must restore. A preview of code reopens from its address.
      const isTrial = run.story?.passing === true && run.setup.cluster.code === undefined;
      if (!isTrial) this.#dependencies.rememberLastRun(null);
      return;
    }
    const view = captureViewSettings(this.#page);
    const text = JSON.stringify({ version: SAVE_FORMAT_VERSION, run, view });
    const picture = this.#page.store.getState().playing ? this.#row.picture : this.#thumbnails.build(this.#page);
    this.#row = {
      ...this.#row,
      usedAt: this.#dependencies.now(),
      size: text.length + JSON.stringify(picture).length,
      core: RUN_VERSION,
      contents: hashRunContents(run),
      facts: summarizeSavedRun(run, view.compared !== null),
      picture,
    };
    this.#dependencies.rememberLastRun(this.#row.id);
    this.runs.store.setState({ currentRunId: this.#row.id });
    const save = (this.#unconfirmed = { row: this.#row, text });
    void this.runs.put(save.row, text).then(() => {
      if (this.#unconfirmed !== save) return;
      this.#unconfirmed = null;
      this.#dependencies.backup.write('');
    });
  }

  /** Dismisses the "where you were" notice as soon as the user does anything. */
  #dismissNoticeOnAction(): void {
    const { store, first } = this.#page;
    const dismiss = (): void => {
      for (const stop of unsubscribers) stop();
      const notice = store.getState().notices.find(({ message }) => typeof message === 'object' && message.kind === 'whereYouWere');
      if (notice !== undefined) this.#page.dismissNotice(notice.id);
    };
    const unsubscribers = [
      store.subscribe(
        (now, before) => (now.playing !== before.playing || now.tool !== before.tool || now.second !== before.second) && dismiss(),
      ),
      first.store.subscribe(dismiss),
    ];
  }
}

const autosavers = new WeakMap<PageController, Autosaver>();

/** Returns the page's autosaver, which is created and started by the first call. */
export function getAutosaver(page: PageController): Autosaver {
  let autosaver = autosavers.get(page);
  if (autosaver === undefined) {
    const onHide = (hide: () => void): void => {
      document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && hide());
      onPageHide(hide);
    };
    const onReturn = (listener: () => void): void => window.addEventListener('pageshow', ({ persisted }) => persisted && listener());
    autosaver = new Autosaver(page, {
      storage: createIndexedDbStorage(),
      tabs: tabBroadcast,
      lockRun: lockSavedRun,
      rememberLastRun,
      backup: createSessionStorageItem('unsaved'),
      now: Date.now,
      onHide,
      onReturn,
    });
    autosavers.set(page, autosaver);
  }
  return autosaver;
}

/** Draws a thumbnail of the current run: its timeline lanes and the position of the playhead. */
class ThumbnailBuilder {
  /** Reused, so that each thumbnail only has to process the new events. */
  readonly #builder = new TimelineBuilder();

  build({ first, clock }: PageController): RunThumbnail {
    const shown = first.store.getState();
    const timeline = this.#builder.update(shown);
    const end = getSimulationEndPosition(shown);
    const { start } = timeline;
    const playhead = end === start ? 0 : (cursorAxisPosition(shown, clock.now()) - start) / (end - start);
    return { paths: drawThumbnail(timeline, end, { top: 0, height: thumbnailSize.height }), playhead: Math.min(1, Math.max(0, playhead)) };
  }
}
