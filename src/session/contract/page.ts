/**
 * Defines `Page`, the interface through which the UI controls playback, opens runs and shows notices. Its only implementation is
 * `playgroundPage.ts`.
 */
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../raft/types.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { SavedRun } from './engineProtocol.ts';
import type { ClusterHandle } from './cluster.ts';
import type { ComparisonSetupChange } from './comparison.ts';
import type { UserCodeControls } from './pageCode.ts';
import type { RecordingChange } from './recording.ts';
import type { RefusalOrErrorMessage } from './refusalReason.ts';
import type { AutopilotFaultRate, Notice, NoticeAction, NoticeScope, PageState, StagePointerTool, ThemeChoice } from './pageState.ts';

/** The displayed virtual time. It advances smoothly between the simulation worker's updates, so that animations can follow it. */
export interface PlaybackClock {
  /** Returns the current virtual time. */
  now(): VirtualMs;
  /**
   * Calls `listener` once per animation frame during playback, and in the next frame after a seek or a pause. Returns a function
   * that unsubscribes.
   *
   * `pace` returns how fast the listener's drawing moves, in px per virtual ms (0 for text). During playback the fastest listener
   * sets the frame rate, and slow listeners are skipped in some frames.
   */
  subscribe(listener: (now: VirtualMs) => void, pace?: () => number | undefined): () => void;
}

/** A listener that is notified when another run replaces the displayed one. */
export interface RunSwitchListener {
  /** Called just before the switch, while the page still has the old run. */
  beforeSwitch?(): void;
  /** Called once the new run is fully open. */
  opened?(): void;
}

/** Controls everything that is not specific to one cluster: playback, opening runs, comparisons, tools and notices. */
export interface PageController {
  /** Only the page writes to this store. UI features read it with selectors. */
  readonly store: StoreApi<PageState>;
  /** The clock that all clusters share. */
  readonly clock: PlaybackClock;
  /** The main cluster, which always exists. During a comparison, `PageState.second` holds another one derived from it. */
  readonly first: ClusterHandle;

  play(): void;
  pause(): void;
  toggle(): void;
  setSpeed(speed: number): void;
  /** Pauses and moves one event forward (`stepBack`: backward). With `node`, moves to that node's next (previous) event. */
  stepForward(node?: NodeId): void;
  stepBack(node?: NodeId): void;
  /**
   * Pauses and moves to the next event that matches the step unit, simulating further if necessary. Resolves to false and shows a
   * notice if there is none.
   */
  stepTo(unit: StepUnit): Promise<boolean>;
  /** Pauses and simulates up to this virtual time as fast as possible. Resolves to whether it got there. */
  playTo(time: VirtualMs): Promise<boolean>;
  /** Pauses and moves back to the previous event that matches the step unit, or to the start of the run. */
  stepBackTo(unit: StepUnit): void;
  /** Jumps to the time of the next event. Playback, if running, continues from there. */
  skipWait(): void;
  /** Moves the cursor to `time`, after all events up to that time. It does not go beyond the part that has been simulated. */
  seekTime(time: VirtualMs): void;
  /** Moves the cursor to before the first event. */
  seekStart(): void;
  /** Moves the cursor to the latest simulated time, after the last event. */
  seekEnd(): void;
  switchBranch(branch: number): void;
  /** Pauses and moves to just before the last command. The rest of the run is preserved. */
  undo(): void;
  /** Returns to where the last undo started, unless the user has done something else since. */
  redo(): void;

  /**
   * Opens a new run, paused before its first event and at a suitable speed. The old run stays until the new one is ready.
   * Resolves to false if the run failed to open; the page has then shown the reason.
   */
  newRun(setup: RunSetup): Promise<boolean>;
  /** Opens a scenario document. If it is invalid, the page shows the error with its location and keeps the current run. */
  openScenario(text: string, fileName: string): Promise<boolean>;
  /** Pauses, and starts or changes a recording. Resolves to null, or to the reason why nothing has changed. */
  record(change: RecordingChange): Promise<RefusalOrErrorMessage | null>;
  /** Returns the displayed run with all its branches and the cursor position, or null if no run has been opened yet. */
  toSavedRun(): SavedRun | null;
  watchRuns(watcher: RunSwitchListener): void;
  /**
   * Opens a saved run, paused at its saved position. Resolves to null on success, or to the reason for failure, in which case
   * nothing has changed.
   */
  openSavedRun(run: SavedRun): Promise<RefusalOrErrorMessage | null>;
  /**
   * Reopens the current run from its start with `change` applied. The new run has the same seed and the same commands at the same
   * moments, and is simulated as far as the old one was.
   */
  rerun(change: ComparisonSetupChange, title: string | null): Promise<boolean>;
  /** Returns the controls for runs with user code. Their module is loaded on first use. */
  code(): Promise<UserCodeControls>;
  /** Cancels the long-running request in `PageState.work`, leaving the previous state in place. */
  cancelWork(): void;
  /** Terminates the main cluster's engine. The page can't be used afterwards. */
  close(): void;

  /** Keeps waiting for an unresponsive engine, twice as long as before. */
  keepWaiting(): void;
  /** Discards the engine and reopens the run in a new one, with the same commands, branches and cursor position. */
  restartEngine(): Promise<void>;

  /**
   * Starts a comparison: a second cluster with the same seed and commands, but with `change` applied. Later commands go to both
   * clusters. Resolves to false and shows the reason if the second cluster failed to start. Also resolves to false if the comparison
   * is ended or replaced before it has started.
   */
  compare(change: ComparisonSetupChange): Promise<boolean>;
  /** Closes the second cluster and leaves the first unchanged. */
  endComparison(): void;

  /** Starts playback with automatic fault injection at this pace. Null switches it off, as does opening another run. */
  setAutopilot(pace: AutopilotFaultRate | null): void;
  setTool(tool: StagePointerTool): void;
  setTheme(theme: ThemeChoice): void;
  /** Shows a notice, by default one about the run. */
  notify(tone: Notice['tone'], message: Notice['message'], action?: NoticeAction, scope?: NoticeScope): void;
  dismissNotice(id: number): void;
  runNoticeAction(id: number): void;
}
