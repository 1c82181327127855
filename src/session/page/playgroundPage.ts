/**
 * Implements the `Page` interface. It owns the page's store, the playback clock and the clusters, and turns user actions (play,
 * step, seek, compare, undo) into requests to the simulation worker. `RunOpener` opens its runs.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../raft/types.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { EngineChannel, SavedRun, EngineUpdateRequest } from '../contract/engineProtocol.ts';
import type { RunIndependentPosition, ComparisonSetupChange } from '../contract/comparison.ts';
import type { UserCodeControls } from '../contract/pageCode.ts';
import type { RecordingChange } from '../contract/recording.ts';
import type { RefusalOrErrorMessage } from '../contract/refusalReason.ts';
import { canPlaybackAdvance } from '../facts/clusterFacts.ts';
import { findNextStoryPause } from '../facts/story/storyMoments.ts';
import type { PageController, RunSwitchListener } from '../contract/page.ts';
import {
  type AutopilotFaultRate,
  initialPageState,
  type Notice,
  type NoticeAction,
  type NoticeScope,
  type PageState,
  MAX_PLAYBACK_SPEED,
  MIN_PLAYBACK_SPEED,
} from '../contract/pageState.ts';
import { EngineCallCancelledError, EngineRefusedError } from './channel/engineClient.ts';
import { SlowEngineCallTracker } from './channel/slowEngineCallTracker.ts';
import { LatestOnlyQueue } from './channel/latestOnlyQueue.ts';
import { PrimaryCluster, type PrimaryClusterDelegate } from './primaryCluster.ts';
import { ClusterComparisonController } from './compare/clusterComparisonController.ts';
import { initialClusterState } from './initialRun.ts';
import { changePendingOperationCount, runAsPendingOperation } from './busy.ts';
import type { AnimationFrameLoop } from './animationFrameLoop.ts';
import { NoticeManager } from './pageNotices.ts';
import { AutopilotController } from './autopilotController.ts';
import { PlaybackController } from './playbackController.ts';
import { RunOpener } from './runOpener.ts';
import { UndoManager } from './undo.ts';

/** Real-time budget for each engine call during a long fast-forward. Other requests can be served between two such calls. */
const FAST_FORWARD_SLICE_MS = 200;

/** The browser services that a page depends on. Tests supply fakes. */
export interface PageDependencies {
  /** Starts a new engine and returns the connection to it. */
  readonly engine: () => EngineChannel;
  /** Starts a sandboxed worker. Defaults to the browser's real sandbox. */
  readonly thread?: PrimaryClusterDelegate['thread'];
  readonly frames: AnimationFrameLoop;
  /** Subscribes to the watchdog timer that detects a silent engine. `inTime` is false if a beat came late or the page is hidden. */
  readonly beats: (beat: (inTime: boolean) => void) => void;
}

/** Creates a page with the given dependencies and no run yet. */
export function createPlaygroundPage(dependencies: PageDependencies): PageController {
  return new PlaygroundPage(dependencies);
}

class PlaygroundPage implements PageController {
  readonly store: StoreApi<PageState> = createStore<PageState>(() => initialPageState);
  readonly clock: PlaybackController;
  readonly first: PrimaryCluster;
  readonly #comparison: ClusterComparisonController;
  readonly #autopilot: AutopilotController;
  readonly #undo = new UndoManager(this);
  readonly #runs: RunOpener;
  readonly #notices = new NoticeManager(this.store);
  readonly #longCalls = new SlowEngineCallTracker(this.store);
  /** While a seek is in progress, only the most recently requested one waits for its turn. */
  readonly #seeks = new LatestOnlyQueue<EngineUpdateRequest, boolean>((request) => this.#sendAndShow(request));
  /** The most recent `advance` request to the engine. */
  #advancing: Promise<unknown> = Promise.resolve();

  constructor({ engine, thread, frames, beats }: PageDependencies) {
    this.clock = new PlaybackController(
      {
        state: () => {
          const { playing, speed } = this.store.getState();
          const timeless = this.first.store.getState().frame.network.mode === 'manual';
          return { playing, speed, nextEventAt: this.#nextEventAt(), timeless, seeks: this.#seeks.isBusy };
        },
        reportActualSpeed: (reachedSpeed) => {
          if (this.store.getState().reachedSpeed !== reachedSpeed) this.store.setState({ reachedSpeed });
        },
        step: async () => {
          if (this.#canPlay()) await this.#stepEitherCluster();
          if (!this.#canPlay()) this.pause();
          return this.#time;
        },
        advance: async (until, budgetMs) => {
          this.#advancing = this.#advance(until, budgetMs);
          await this.#advancing.catch((error: unknown) => {
            this.#reportError(error);
            throw error;
          });
          return this.#time;
        },
      },
      frames,
    );
    this.first = new PrimaryCluster(this, initialClusterState, {
      startEngine: engine,
      thread,
      onLongCall: this.#longCalls.onLongCall,
      show: (request) => void this.#sendAndShow(request),
      seek: (request) => this.#seek(request),
      reportError: (error) => this.#reportError(error),
      setClock: (time) => this.clock.jump(time),
      beforeRunReplaced: () => {
        // Before the first run, any notices are about the attempt to open it, so keep them.
        if (this.store.getState().phase === 'boot') return;
        this.#runs.announceSwitch();
        this.endComparison();
        this.#autopilot.setPace(null);
        this.#notices.removeAllAboutRun();
      },
      afterUpdate: async (request, before, update) => this.#comparison.second?.syncAfter(request, before, update),
    });
    this.#runs = new RunOpener(this, {
      cluster: this.first,
      undo: this.#undo,
      runAndReport: (work, document) => this.#runAndReport(work, document),
      setClock: (time) => this.clock.jump(time),
      dropSeeks: () => this.#seeks.clear(),
    });
    this.#comparison = new ClusterComparisonController(this, () => this.first.startCompatibleEngine(), this.#longCalls.onLongCall);
    this.#autopilot = new AutopilotController(this);
    beats((inTime) => {
      this.first.beat(inTime);
      this.#comparison.beat(inTime);
    });
  }

  play(): void {
    // During a seek, the frame on show doesn't tell whether there will be anything to play.
    if (this.store.getState().phase !== 'ready' || !(this.#seeks.isBusy || this.#canPlay())) return;
    this.#branchIfUndone();
    this.store.setState({ playing: true });
    this.clock.run();
  }

  pause(): void {
    if (!this.store.getState().playing) return;
    this.store.setState({ playing: false });
    // The clock has advanced since the last event. Tell the engine, or that idle time would be missing from the run.
    const now = this.clock.now();
    const { time, nextEventAt } = this.first.store.getState().frame;
    if (now > time && now < (nextEventAt ?? Infinity)) this.#advancing = this.#advance(now, Infinity);
    // A request in flight will still deliver a frame, so count the page as busy until it has.
    changePendingOperationCount(this.store, 1);
    const markIdle = (): void => changePendingOperationCount(this.store, -1);
    this.#advancing.then(markIdle, markIdle);
  }

  toggle(): void {
    if (this.store.getState().playing) this.pause();
    else this.play();
  }

  setSpeed(speed: number): void {
    const bounded = speed === Infinity ? Infinity : Math.min(MAX_PLAYBACK_SPEED, Math.max(MIN_PLAYBACK_SPEED, speed));
    this.store.setState({ speed: bounded });
  }

  stepForward(node?: NodeId): void {
    this.pause();
    this.#branchIfUndone();
    if (node === undefined) void this.#runAndReport(() => this.#stepEitherCluster());
    else void this.#sendAndShow({ op: 'step', node });
  }

  stepBack(node?: NodeId): void {
    this.pause();
    const { frame, events } = this.first.store.getState();
    const before =
      node === undefined ? frame.eventCount - 1 : (events.findLast((event) => event.id < frame.eventCount && event.node === node)?.id ?? 0);
    this.first.seekEvent(before);
  }

  stepTo(stepUnit: StepUnit): Promise<boolean> {
    this.pause();
    this.#branchIfUndone();
    return this.#sendAndShow({ op: 'stepTo', grain: stepUnit, back: false });
  }

  async playTo(time: VirtualMs): Promise<boolean> {
    this.pause();
    this.#branchIfUndone();
    // Virtual time is in whole microseconds, so it may stop just short of the target. Stop when there is no more progress.
    for (let before = -1; this.#time < time && this.#time > before;) {
      before = this.#time;
      if (!(await this.#sendAndShow({ op: 'advance', until: time, budgetMs: FAST_FORWARD_SLICE_MS }))) return false;
    }
    return true;
  }

  stepBackTo(stepUnit: StepUnit): void {
    this.#seek({ op: 'stepTo', grain: stepUnit, back: true });
  }

  skipWait(): void {
    const next = this.#nextEventAt();
    if (!this.store.getState().playing) this.stepForward();
    else if (next !== null) this.clock.jump(next);
  }

  seekTime(time: VirtualMs): void {
    this.#seek({ op: 'seekTime', time });
  }

  seekStart(): void {
    this.first.seekEvent(0);
  }

  seekEnd(): void {
    const { eventCount, endEvents, endTime } = this.first.store.getState().frame;
    // During playback the clock is ahead of the latest moment that the engine knows.
    if (eventCount === endEvents && this.clock.now() >= endTime && !this.#seeks.isBusy) this.pause();
    else this.first.seekEvent(Infinity, Infinity);
  }

  switchBranch(branch: number): void {
    this.pause();
    void this.#sendAndShow({ op: 'branch', branch });
  }

  undo(): void {
    this.#undo.undo();
  }

  redo(): void {
    this.#undo.redo();
  }

  newRun(setup: RunSetup): Promise<boolean> {
    return this.#runs.newRun(setup);
  }

  openScenario(text: string, fileName: string): Promise<boolean> {
    return this.#runs.openScenario(text, fileName);
  }

  toSavedRun(): SavedRun | null {
    return this.first.toSavedRun();
  }

  watchRuns(watcher: RunSwitchListener): void {
    this.#runs.watch(watcher);
  }

  openSavedRun(run: SavedRun): Promise<RefusalOrErrorMessage | null> {
    return this.#runs.openSavedRun(run);
  }

  record(change: RecordingChange): Promise<RefusalOrErrorMessage | null> {
    return this.#runs.record(change);
  }

  rerun(change: ComparisonSetupChange, title: string | null): Promise<boolean> {
    return this.#runs.rerun(change, title);
  }

  code(): Promise<UserCodeControls> {
    return this.first.code();
  }

  cancelWork(): void {
    this.#longCalls.cancel();
  }

  close(): void {
    this.first.engine.close();
  }

  keepWaiting(): void {
    this.first.keepWaiting();
  }

  restartEngine(): Promise<void> {
    return this.#runs.restartEngine();
  }

  async compare(change: ComparisonSetupChange): Promise<boolean> {
    const { playing } = this.store.getState();
    this.pause();
    // The second cluster can follow commands, but not edits of a document.
    const { story } = this.first.store.getState();
    if (story?.recording) await this.openScenario(story.document, '');
    const delegate = {
      page: this,
      played: () => this.first.engine.playedRun(),
      show: (work: () => Promise<void>) => {
        this.pause();
        void this.#runAndReport(work);
      },
      goTo: (moment: RunIndependentPosition) => this.first.sendRequest({ op: 'follow', moment }, true),
    };
    return runAsPendingOperation(this.store, async () => {
      const opened = await this.#comparison.open(delegate, change);
      if (opened && playing) this.play();
      return opened;
    });
  }

  endComparison(): void {
    this.#comparison.end();
  }

  setAutopilot(pace: AutopilotFaultRate | null): void {
    if (pace !== null && this.first.store.getState().setup.network.mode === 'manual') {
      this.notify('info', { kind: 'autopilotNeedsTime' });
      return;
    }
    this.#autopilot.setPace(pace);
    if (pace !== null) this.play();
  }

  setTool(tool: PageState['tool']): void {
    this.store.setState({ tool });
  }

  setTheme(theme: PageState['theme']): void {
    this.store.setState({ theme });
  }

  notify(tone: Notice['tone'], message: Notice['message'], action?: NoticeAction, scope: NoticeScope = 'run'): void {
    this.#notices.add(tone, message, action, scope);
  }

  dismissNotice(id: number): void {
    this.#notices.remove(id);
  }

  runNoticeAction(id: number): void {
    this.#notices.runAction(id);
  }

  /** The virtual time of the frame being shown. */
  get #time(): VirtualMs {
    return this.first.store.getState().frame.time;
  }

  #seek(request: EngineUpdateRequest): void {
    this.pause();
    this.#seeks.submit(request);
  }

  #sendAndShow(request: EngineUpdateRequest): Promise<boolean> {
    return this.#runAndReport(() => this.first.sendRequest(request));
  }

  /** Runs `work` and returns whether it succeeded. If the engine refuses it, notifies the user, naming `document` if one is given. */
  #runAndReport(work: () => Promise<unknown>, document: string | null = null): Promise<boolean> {
    return runAsPendingOperation(this.store, async () => {
      try {
        await work();
        this.clock.jump(this.#time);
        return true;
      } catch (error) {
        this.#reportError(error, document);
        return false;
      }
    });
  }

  #reportError(error: unknown, document: string | null = null): void {
    if (error instanceof EngineRefusedError) {
      const { reason } = error;
      // Finding no matching event is information, not an error.
      this.notify(
        reason.kind === 'noneAhead' ? 'info' : 'bad',
        document === null ? { kind: 'refused', reason } : { kind: 'documentRefused', document, reason },
      );
    }
    if (error instanceof EngineCallCancelledError) this.notify('info', { kind: 'cancelled' });
  }

  /** If an undone action lies ahead of the cursor, starts a new branch so that playing doesn't repeat it. */
  #branchIfUndone(): void {
    if (this.#undo.hasUndoneActionAhead) void this.#sendAndShow({ op: 'part' });
  }

  /** Advances by one event. In a comparison, steps whichever cluster has the earlier next event. */
  #stepEitherCluster(): Promise<unknown> {
    return this.#comparison.secondIfDueFirst?.stepAndSync() ?? this.first.sendRequest({ op: 'step', node: null });
  }

  #advance(wanted: VirtualMs, budgetMs: number): Promise<unknown> {
    const stop = findNextStoryPause(this.first.store.getState());
    const until = Math.min(wanted, stop?.time ?? Infinity);
    // If the first cluster has no more events, it can't determine how far unlimited speed should go, so the second cluster goes first.
    const idle = until === Infinity && this.first.store.getState().frame.nextEventAt === null;
    const second = idle ? this.#comparison.secondIfDueFirst : null;
    return (
      second?.advanceAndSync(until, budgetMs) ??
      this.first.sendRequest({ op: 'advance', until, budgetMs, ...(stop && { lastEvent: stop.event }) })
    );
  }

  /** Returns the virtual time at which the clock must next call an engine: the next event, or the story's next stop. */
  #nextEventAt(): VirtualMs | null {
    const next = this.#comparison.nextEventAt;
    const stop = findNextStoryPause(this.first.store.getState());
    return stop === null ? next : Math.min(next ?? Infinity, stop.time);
  }

  /** Returns whether either cluster has anything left to play. */
  #canPlay(): boolean {
    const { second } = this.store.getState();
    return canPlaybackAdvance(this.first.store.getState()) || (second !== null && canPlaybackAdvance(second.store.getState()));
  }
}
