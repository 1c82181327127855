/** Keeps the runs of a page in this browser, by itself: the one on show whenever something was done, the others until there is no more room. */
import { RUN_VERSION } from '../../../trace/run.ts';
import type { Page } from '../../contract/page.ts';
import type { Failure } from '../../contract/refused.ts';
import { sketchOf, sketchSize } from '../../facts/sketch.ts';
import { cursorOf, knownEndOf } from '../../facts/timeline/timelineData.ts';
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

/** After the last thing that was done. */
const SOON_MS = 300;
/** While time plays: so much is lost at most when the tab crashes. */
const PLAYING_MS = 2000;

/** What it needs of a browser; tests hand in their own. */
export interface KeepingParts extends KeptRunsParts {
  readonly claim: Claim;
  readonly remember: (id: string | null) => void;
  /** Synchronous storage that survives a reload, for the save that the database hasn't confirmed when the page is hidden. */
  readonly backup: TextStorage;
  readonly now: () => number;
  /** Calls back when the page is about to go, or nobody looks at it any more. */
  readonly onHide: (hide: () => void) => void;
  /** Calls back when somebody comes back to a page that the browser had kept in memory: meanwhile another tab may have taken its run. */
  readonly onReturn: (comeBack: () => void) => void;
}

interface Save {
  readonly row: KeptRow;
  readonly text: string;
}

export class Keeping {
  /** All that are kept, this page's among them. */
  readonly runs: KeptRuns;
  readonly #page: Page;
  readonly #parts: KeepingParts;
  readonly #picturing = new Picturing();
  /** The row that the run on show is written to; null: it is being looked for. */
  #row: KeptRow | null = null;
  #letGo: () => void = () => undefined;
  #openings = 0;
  #timer: ReturnType<typeof setTimeout> | null = null;
  /** The newest save, until the database has answered. */
  #unconfirmed: Save | null = null;

  constructor(page: Page, parts: KeepingParts) {
    this.#page = page;
    this.#parts = parts;
    this.runs = new KeptRuns(parts, (runs, undo) =>
      page.notify('bad', { kind: 'runsLetGo', runs }, { label: { kind: 'undo' }, run: undo }),
    );
    parts.tabs.hear((news) => this.#heard(news));
    const save = (): void => this.#save();
    page.watchRuns({ leaves: save, opened: () => void this.#begin() });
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
    if (page.kept() !== null) void this.#begin();
  }

  /** Opens what was there when the page was left, and says so until something is done. Gives whether it is open. */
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

  /** Opens a kept run as it was left. Gives why it can't be; `gone`: it isn't kept any more. */
  async open(id: string): Promise<Failure | 'gone' | null> {
    const kept = await this.runs.read(id);
    if (kept === null) return 'gone';
    return 'run' in kept ? openLeft(this.#page, kept) : kept;
  }

  /** Gives a run another name, or pins it. */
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

  /** The run on show is written with what was made of it here or in another tab. */
  #heard({ id, change }: KeptNews): void {
    if (this.#row?.id === id) this.#row = { ...this.#row, ...change };
  }

  /** Finds the row of the run that was opened: the same run has the same, unless another tab is at it. */
  async #begin(): Promise<void> {
    const opening = (this.#openings += 1);
    const run = this.#page.kept();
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

  /** Writes the run on show as it is now, if anything has changed since. */
  #save(): void {
    if (this.#timer === null) return;
    clearTimeout(this.#timer);
    this.#timer = null;
    const run = this.#page.kept();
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

  /** That the page is where it was is worth saying until it is somewhere else. */
  #untilActed(): void {
    const { store, first } = this.#page;
    const over = (): void => {
      for (const stop of stops) stop();
      const notice = store.getState().notices.find(({ told }) => typeof told === 'object' && told.kind === 'whereYouWere');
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

/** The one that keeps this page's runs; it begins with the first who asks. */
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

// The run on show as a small picture: its lanes, and where it stands.

class Picturing {
  /** It goes on from the picture before. */
  readonly #builder = new TimelineBuilder();

  of({ first, clock }: Page): RunPicture {
    const shown = first.store.getState();
    const timeline = this.#builder.update(shown);
    const end = knownEndOf(shown);
    const { start } = timeline;
    const playhead = end === start ? 0 : (cursorOf(shown, clock.now()) - start) / (end - start);
    return { paths: sketchOf(timeline, end, { top: 0, height: sketchSize.height }), playhead: Math.min(1, Math.max(0, playhead)) };
  }
}
