/** The page: time, tools and notices, and which clusters are on show. The one implementation is playgroundPage.ts. */
import type { StoreApi } from 'zustand/vanilla';
import type { NodeId } from '../../raft/types.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { Grain } from '../../trace/grain.ts';
import type { RunSetup } from '../../trace/run.ts';
import type { KeptRun } from './engineProtocol.ts';
import type { Cluster } from './cluster.ts';
import type { SetupChange } from './comparing.ts';
import type { PageCode } from './pageCode.ts';
import type { Failure } from './refused.ts';
import type { AutopilotPace, Notice, NoticeAction, PageState, StageTool, ThemeChoice } from './pageState.ts';

/** The virtual clock as the screen shows it, finer than frames. */
export interface PlaybackClock {
  /** Virtual time now. */
  now(): VirtualMs;
  /**
   * Calls back once a frame while time plays, and in the next frame after a jump or a pause. Returns the way to stop.
   * `pace` gives the speed of what the listener draws, in px per virtual ms; 0 for text. While time plays, a slow listener is
   * left out of some frames, and the fastest one decides the frame rate.
   */
  subscribe(listener: (now: VirtualMs) => void, pace?: () => number | undefined): () => void;
}

/** Hears when another run takes the place of the one on show. */
export interface RunWatcher {
  /** It is about to; the page still has the one before. */
  leaves(): void;
  /** It is there, whole. */
  opened?(): void;
}

export interface Page {
  /** Written only by the page itself; features read it with selectors. */
  readonly store: StoreApi<PageState>;
  /** One time for all clusters. */
  readonly clock: PlaybackClock;
  /** The cluster that is always there; a second one, derived from it, is PageState.second. */
  readonly first: Cluster;

  play(): void;
  pause(): void;
  toggle(): void;
  setSpeed(speed: number): void;
  /** Pauses and goes one event on (or back); with `node`, to the next (previous) event of that node. */
  stepForward(node?: NodeId): void;
  stepBack(node?: NodeId): void;
  /** Pauses and goes to the next event of this grain, playing on where none is recorded; gives whether there was one, and says so if not. */
  stepTo(grain: Grain): Promise<boolean>;
  /** Pauses and plays on to this virtual time, as fast as it gets there. Gives whether it did. */
  playTo(time: VirtualMs): Promise<boolean>;
  /** Pauses and goes back to the event of this grain before, or to the beginning. */
  stepBackTo(grain: Grain): void;
  /** To when something happens next, without the wait; if it plays, it plays on there. */
  skipWait(): void;
  /** Every event by `time`, as far as the run was played. */
  seekTime(time: VirtualMs): void;
  /** Before the first event. */
  seekStart(): void;
  /** After the last event that was played, at the newest time. */
  seekEnd(): void;
  switchBranch(branch: number): void;
  /** Pauses and goes to the moment before the last command; what follows it is kept. */
  undo(): void;
  /** Goes back to where the last act was undone, unless something else was done since. */
  redo(): void;

  /**
   * Shows a new run before its first event, paused, at a speed that suits; the old one is kept until the new one is up. Gives whether it
   * came up; if not, the page has said why.
   */
  newRun(setup: RunSetup): Promise<boolean>;
  /** Opens a scenario document. A broken one changes nothing and says what is wrong and where. */
  openScenario(text: string, fileName: string): Promise<boolean>;
  /** The run on show, whole: what decides it, all its branches, and the moment. Null: none was opened yet. */
  kept(): KeptRun | null;
  watchRuns(watcher: RunWatcher): void;
  /** Opens a run that was kept, paused at its moment. Gives why it can't be made, and then nothing has changed; null: it is open. */
  openKept(run: KeptRun): Promise<Failure | null>;
  /**
   * Opens this run again from its beginning, as far as it was played, with
   * `change` made: the same seed and the same commands at the same moments.
   */
  rerun(change: SetupChange, title: string | null): Promise<boolean>;
  /** Fetched when it is first asked for. */
  code(): Promise<PageCode>;
  /** Calls off what takes long (PageState.work): what was there before stays. */
  cancelWork(): void;

  /** The engine is silent: waits on, twice as long as before. */
  keepWaiting(): void;
  /** Gives the engine up, and opens the run in a fresh one: the same commands and branches, at the moment that is shown. */
  goBack(): Promise<void>;

  /**
   * Runs a second cluster beside the first, on the same seed and the same
   * commands, with `change` made. From now on every command is given to both.
   * Gives whether it came up; if not, it says why.
   */
  compare(change: SetupChange): Promise<boolean>;
  /** Closes the second cluster; the first stays as it is. */
  endComparison(): void;

  /** Makes trouble by itself while time plays, which this lets it; null: off, as with another run. */
  setAutopilot(pace: AutopilotPace | null): void;
  setTool(tool: StageTool): void;
  setTheme(theme: ThemeChoice): void;
  notify(tone: Notice['tone'], told: Notice['told'], action?: NoticeAction): void;
  dismissNotice(id: number): void;
  noticeAction(id: number): void;
}
