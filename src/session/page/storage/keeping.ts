/**
 * Saves the page's current run in the browser automatically: 300 ms after the last change, every 2 seconds during playback, and
 * when the page is hidden. Earlier runs stay saved until space runs out.
 *
 * When a run is opened, a hash of its contents finds the row that it was saved in before, so reopening a run doesn't duplicate
 * it. A lock on that row stops two tabs from overwriting each other; the second tab saves to a numbered copy instead. WebKit can
 * abort a database write during unload, so an unconfirmed save is also written to `sessionStorage` and repeated after the reload.
 */
import { RUN_VERSION } from '../../../trace/run.ts';
import type { Page } from '../../contract/page.ts';
import type { FailureReason } from '../../contract/refused.ts';
import { drawThumbnail, thumbnailSize } from '../../facts/sketch.ts';
import { cursorAxisPosition, recordedEndPosition } from '../../facts/timeline/timelineData.ts';
import { TimelineBuilder } from '../../facts/timeline/timelineBuilder.ts';
import { firstRun, openLeft, viewOf } from '../opening.ts';
import {
  contentsOf,
  factsOf,
  isUntouched,
  KEPT_VERSION,
  type KeptChange,
  type KeptRow,
  nextCopy,
  placeOf,
  type RunPicture,
} from './keptRow.ts';
import { browserStorage, type Claim, claimRun, type KeptNews, KeptRuns, type KeptRunsParts, otherTabs } from './keptRuns.ts';
import { rememberRun, type TextStorage, visitStorage } from './deviceStorage.ts';

/** Delay between the last change and the save. */
const SOON_MS = 300;
/** Interval between saves during playback. At most this much is lost if the tab crashes. */
const PLAYING_MS = 2000;

/** The browser services that the autosaver depends on. Tests supply fakes. */
export interface KeepingParts extends KeptRunsParts {
  readonly claim: Claim;
  readonly remember: (id: string | null) => void;
  /** Synchronous storage that survives a reload. It holds a save that the database hasn't confirmed by the time the page is hidden. */
  readonly backup: TextStorage;
  readonly now: () => number;
  /** Registers a callback for when the page is hidden or about to unload. */
  readonly onHide: (hide: () => void) => void;
  /**
   * Registers a callback for when the page is restored from the back/forward cache. Another tab may have taken over its run in
   * the meantime.
   */
  readonly onReturn: (comeBack: () => void) => void;
}

interface Save {
  readonly row: KeptRow;
  readonly text: string;
}

/** Saves a page's current run whenever it changes, and reopens saved runs. */
export class Keeping {
  /** All saved runs, including this page's. */
  readonly runs: KeptRuns;
  readonly #page: Page;
  readonly #parts: KeepingParts;
  readonly #picturing = new Picturing();
  /** The row to which the current run is saved. Null while that row is being looked up. */
  #row: KeptRow | null = null;
  #letGo: () => void = () => undefined;
  #openings = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The latest save, until the database has finished with it. */
  #unconfirmed: Save | null = null;

  constructor(page: Page, parts: KeepingParts) {
    this.#page = page;
    this.#parts = parts;
    this.runs = new KeptRuns(parts, (runs, undo) =>
      page.notify('bad', { kind: 'runsLetGo', runs }, { label: { kind: 'undo' }, run: undo }),
    );
    parts.tabs.hear((news) => this.#heard(news));
    const save = (): void => this.#save();
    page.watchRuns({ beforeSwitch: save, opened: () => void this.#begin() });
    page.first.store.subscribe(() => this.#soon());
    page.store.subscribe((now, before) => {
      if (now.playing !== before.playing || now.speed !== before.speed || now.second !== before.second) this.#soon();
    });
    parts.onHide(() => {
      save();
      // WebKit can abort a transaction of a page that is unloading, even after `commit()`.
      if (this.#unconfirmed !== null) parts.backup.write(JSON.stringify({ version: KEPT_VERSION, ...this.#unconfirmed }));
    });
    parts.onReturn(() => void this.#begin());
    if (page.toSavedRun() !== null) void this.#begin();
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
    const { setup, frame } = this.#page.first.store.getState();
    const { branches, eventCount } = frame;
    const at = placeOf(setup, eventCount, this.#page.clock.now());
    this.#page.notify(
      'info',
      { kind: 'whereYouWere', at, branches: branches.length },
      { label: { kind: 'startAfresh' }, run: () => void this.#page.newRun(firstRun) },
    );
    this.#untilActed();
    return true;
  }

  /**
   * Opens a saved run as it was left. Returns null on success, 'gone' if the run is no longer saved, or else the reason for the
   * failure.
   */
  async open(id: string): Promise<FailureReason | 'gone' | null> {
    const kept = await this.runs.read(id);
    if (kept === null) return 'gone';
    return 'run' in kept ? openLeft(this.#page, kept) : kept;
  }

  /** Renames, pins or unpins a saved run. */
  async change(id: string, change: KeptChange): Promise<void> {
    this.#heard({ id, change });
    await this.runs.change(id, change);
  }

  /** Repeats the save that the page's unloading may have aborted, unless another tab has saved that run since. */
  async #restoreBackup(): Promise<void> {
    const backup = this.#parts.backup.read();
    if (!backup) return;
    this.#parts.backup.write('');
    const { version, row, text } = JSON.parse(backup) as Save & { readonly version: number };
    const stored = (await this.runs.refresh()).find(({ id }) => id === row.id);
    if (version === KEPT_VERSION && (stored?.usedAt ?? 0) < row.usedAt) await this.runs.put(row, text);
  }

  /** Applies a rename or pin, from this tab or another, to the current row, so that the next save doesn't revert it. */
  #heard({ id, change }: KeptNews): void {
    if (this.#row?.id === id) this.#row = { ...this.#row, ...change };
  }

  /**
   * Finds and locks the row for the run that has just been opened. A run with the same contents reuses its row, unless another
   * tab holds the lock.
   */
  async #begin(): Promise<void> {
    const opening = (this.#openings += 1);
    const run = this.#page.toSavedRun();
    this.#letGo();
    this.#letGo = () => undefined;
    this.#row = null;
    this.runs.store.setState({ own: null });
    if (run === null) return;
    const contents = contentsOf(run);
    const rows = await this.runs.refresh();
    const known = rows.find((row) => row.contents === contents);
    const id = known?.id ?? this.#newId();
    const letGo = await this.#parts.claim(id);
    if (opening !== this.#openings) {
      letGo?.();
      return;
    }
    const fresh: KeptRow = {
      id,
      name: null,
      title: run.title,
      copy: 1,
      pinned: false,
      usedAt: 0,
      size: 0,
      core: RUN_VERSION,
      contents,
      facts: factsOf(run, false),
      picture: null,
    };
    this.#letGo = letGo ?? this.#letGo;
    this.#row = letGo === null ? { ...fresh, ...nextCopy(rows, known ?? fresh), id: this.#newId() } : (known ?? fresh);
    this.#soon();
  }

  #newId(): string {
    return `${this.#parts.now().toString(36)}-${Math.random().toString(36).slice(2)}`;
  }

  #soon(): void {
    const { playing } = this.#page.store.getState();
    if (this.#timer !== null && playing) return;
    if (this.#timer !== null) clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#save(), playing ? PLAYING_MS : SOON_MS);
  }

  /** Saves the current run now if a save is scheduled, that is, if something has changed. */
  #save(): void {
    if (this.#timer === null) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    const run = this.#page.toSavedRun();
    if (run === null || this.#row === null) return;
    if (isUntouched(run)) {
      this.#parts.remember(null);
      return;
    }
    const view = viewOf(this.#page);
    const text = JSON.stringify({ version: KEPT_VERSION, run, view });
    const picture = this.#page.store.getState().playing ? this.#row.picture : this.#picturing.of(this.#page);
    this.#row = {
      ...this.#row,
      usedAt: this.#parts.now(),
      size: text.length + JSON.stringify(picture).length,
      core: RUN_VERSION,
      contents: contentsOf(run),
      facts: factsOf(run, view.compared !== null),
      picture,
    };
    this.#parts.remember(this.#row.id);
    this.runs.store.setState({ own: this.#row.id });
    const save = (this.#unconfirmed = { row: this.#row, text });
    void this.runs.put(save.row, text).then(() => {
      if (this.#unconfirmed !== save) return;
      this.#unconfirmed = null;
      this.#parts.backup.write('');
    });
  }

  /** Dismisses the "where you were" notice as soon as the user does anything. */
  #untilActed(): void {
    const { store, first } = this.#page;
    const over = (): void => {
      for (const stop of stops) stop();
      const notice = store.getState().notices.find(({ message }) => typeof message === 'object' && message.kind === 'whereYouWere');
      if (notice !== undefined) this.#page.dismissNotice(notice.id);
    };
    const stops = [
      store.subscribe(
        (now, before) => (now.playing !== before.playing || now.tool !== before.tool || now.second !== before.second) && over(),
      ),
      first.store.subscribe(over),
    ];
  }
}

const keepings = new WeakMap<Page, Keeping>();

/** Returns the page's autosaver, which is created and started by the first call. */
export function keepingOf(page: Page): Keeping {
  let keeping = keepings.get(page);
  if (keeping === undefined) {
    const onHide = (hide: () => void): void => {
      document.addEventListener('visibilitychange', () => document.visibilityState === 'hidden' && hide());
      window.addEventListener('pagehide', hide);
    };
    const onReturn = (comeBack: () => void): void => window.addEventListener('pageshow', ({ persisted }) => persisted && comeBack());
    keeping = new Keeping(page, {
      storage: browserStorage(),
      tabs: otherTabs,
      claim: claimRun,
      remember: rememberRun,
      backup: visitStorage('unsaved'),
      now: Date.now,
      onHide,
      onReturn,
    });
    keepings.set(page, keeping);
  }
  return keeping;
}

/** Draws a thumbnail of the current run: its timeline lanes and the position of the playhead. */
class Picturing {
  /** Reused, so that each thumbnail only has to process the new events. */
  readonly #builder = new TimelineBuilder();

  of({ first, clock }: Page): RunPicture {
    const shown = first.store.getState();
    const timeline = this.#builder.update(shown);
    const end = recordedEndPosition(shown);
    const { start } = timeline;
    const playhead = end === start ? 0 : (cursorAxisPosition(shown, clock.now()) - start) / (end - start);
    return { paths: drawThumbnail(timeline, end, { top: 0, height: thumbnailSize.height }), playhead: Math.min(1, Math.max(0, playhead)) };
  }
}
