/** Replaces the page's run with a new, saved, recorded or repeated one, and tells the listeners of `watchRuns` about that. */
import type { VirtualMs } from '../../trace/ids.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { ComparisonSetupChange } from '../contract/comparison.ts';
import type { EngineUpdateRequest, SavedRun } from '../contract/engineProtocol.ts';
import type { PageController, RunSwitchListener } from '../contract/page.ts';
import type { RecordingChange } from '../contract/recording.ts';
import type { RefusalOrErrorMessage } from '../contract/refusalReason.ts';
import { defaultPlaybackSpeed } from '../facts/story/playbackSpeed.ts';
import { runAsOpeningRun, runAsPendingOperation } from './busy.ts';
import { errorToFailure } from './channel/engineClient.ts';
import { ChangedSettingsRerunTracker } from './compare/changedSettingsRerunTracker.ts';
import type { PrimaryCluster } from './primaryCluster.ts';
import type { UndoManager } from './undo.ts';

/** The parts of the page that a `RunOpener` needs, and that `PageController` doesn't expose. */
interface RunOpenerDelegate {
  readonly cluster: PrimaryCluster;
  readonly undo: UndoManager;
  /** Runs `work` and returns whether it succeeded. The user is told about a refusal, which names `document` if one is given. */
  runAndReport(work: () => Promise<unknown>, document?: string): Promise<boolean>;
  /** Sets the playback clock to `time` immediately. */
  setClock(time: VirtualMs): void;
  /** Forgets the seeks that are waiting for the engine. */
  dropSeeks(): void;
}

/** Implements the methods of `PageController` that open a run. They are documented there. */
export class RunOpener {
  readonly #page: PageController;
  readonly #delegate: RunOpenerDelegate;
  readonly #cluster: PrimaryCluster;
  readonly #watchers: RunSwitchListener[];
  readonly #reruns = new ChangedSettingsRerunTracker();

  constructor(page: PageController, delegate: RunOpenerDelegate) {
    this.#page = page;
    this.#delegate = delegate;
    this.#cluster = delegate.cluster;
    this.#watchers = [delegate.undo];
  }

  watch(watcher: RunSwitchListener): void {
    this.#watchers.push(watcher);
  }

  /** Tells the listeners that the current run is about to be replaced. */
  announceSwitch(): void {
    for (const watcher of this.#watchers) watcher.beforeSwitch?.();
  }

  newRun(setup: RunSetup): Promise<boolean> {
    return runAsOpeningRun(this.#page.store, () => {
      this.#page.pause();
      if (this.#cluster.isUnresponsive) this.#replaceEngine();
      return this.#open({ op: 'open', setup });
    });
  }

  openScenario(text: string, fileName: string): Promise<boolean> {
    return runAsOpeningRun(this.#page.store, async () => {
      this.#page.pause();
      if (this.#cluster.isUnresponsive) await this.restartEngine();
      return this.#open({ op: 'scenario', text }, fileName);
    });
  }

  openSavedRun(run: SavedRun): Promise<RefusalOrErrorMessage | null> {
    return runAsOpeningRun(this.#page.store, () => this.#replaceRun(() => this.#cluster.reopen(run), true));
  }

  record(change: RecordingChange): Promise<RefusalOrErrorMessage | null> {
    return this.#replaceRun(() => this.#cluster.sendRequest({ op: 'record', change }), change.kind === 'start');
  }

  rerun(change: ComparisonSetupChange, title: string | null): Promise<boolean> {
    const cluster = this.#cluster;
    return runAsOpeningRun(this.#page.store, async () => {
      this.#page.pause();
      if (cluster.isUnresponsive) await this.restartEngine();
      const { story } = cluster.store.getState();
      const opened = await this.#delegate.runAndReport(async () => {
        await cluster.sendRequest(this.#reruns.buildRequest(await cluster.engine.playedRun(), change, title));
        this.#reruns.recordResult(await cluster.engine.playedRun());
      });
      if (!opened) return false;
      cluster.store.setState({ selection: null, story: story === null ? null : { ...story, changed: true } });
      this.#announceOpened();
      return true;
    });
  }

  async restartEngine(): Promise<void> {
    const run = this.#page.toSavedRun();
    if (run === null) return;
    this.#page.pause();
    this.#replaceEngine();
    if (!(await this.#delegate.undo.withoutRecording(() => this.#delegate.runAndReport(() => this.#cluster.reopen(run))))) return;
    this.#announceOpened();
    this.#page.notify('good', { kind: 'freshEngine' });
  }

  async #open(request: EngineUpdateRequest, document?: string): Promise<boolean> {
    const opened = await this.#delegate.runAndReport(() => this.#cluster.sendRequest(request), document);
    if (opened) this.#afterRunOpened();
    return opened;
  }

  /** Like `#open`, but returns a failure to the caller instead of showing it. */
  async #replaceRun(send: () => Promise<unknown>, isOtherRun: boolean): Promise<RefusalOrErrorMessage | null> {
    this.#page.pause();
    if (this.#cluster.isUnresponsive) await this.restartEngine();
    try {
      await runAsPendingOperation(this.#page.store, send);
    } catch (error) {
      return errorToFailure(error);
    }
    this.#delegate.setClock(this.#cluster.store.getState().frame.time);
    if (isOtherRun) this.#afterRunOpened();
    return null;
  }

  /** Resets selection and speed after opening a run that isn't derived from the previous one. */
  #afterRunOpened(): void {
    this.#reruns.reset();
    this.#cluster.select(null);
    const { story, setup } = this.#cluster.store.getState();
    this.#page.setSpeed(story?.speed ?? defaultPlaybackSpeed(setup));
    this.#page.store.setState({ phase: 'ready' });
    this.#announceOpened();
  }

  #announceOpened(): void {
    for (const watcher of this.#watchers) watcher.opened?.();
  }

  /** Terminates the engine, whatever it is doing, and starts a new one without a run. */
  #replaceEngine(): void {
    this.#page.endComparison();
    this.#delegate.dropSeeks();
    this.#cluster.replaceEngine();
  }
}
