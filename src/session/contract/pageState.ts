// Defines the state of the page that does not belong to a cluster (playback, tools, notices and the health of the simulation
// worker), and its initial values.

import { defaultNetworkSettings } from '../../trace/run.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { ClusterHandle } from './cluster.ts';
import { type ComparisonSetupChange, emptyRunMetrics, runStartMoment } from './comparison.ts';
import type { EngineRequest } from './engineProtocol.ts';
import type { Frame } from './frame.ts';
import type { UserNoticeContent, NoticeButtonLabel } from './notice.ts';
import { emptyClientOperations } from './clientOperations.ts';
import type { CodeAwaitingConsent } from './pageCode.ts';

/** The selected tool, which decides what clicking and dragging do on the cluster diagram (the stage). */
export type StagePointerTool = 'select' | 'slice' | 'client';

/** How often faults are injected while the autopilot (automatic random fault injection) is on. */
export type AutopilotFaultRate = 'calm' | 'lively' | 'wild';

export type ThemeChoice = 'system' | 'light' | 'dark';

/** A short message to the user. Notices with the tone `bad` stay until they are closed. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'good' | 'bad';
  /** The content: data for the i18n layer to put into words, or a finished sentence. */
  readonly message: UserNoticeContent | string;
  /** The label of the notice's button, which undoes or repairs something, or null for no button. See `Page.runNoticeAction`. */
  readonly action: NoticeButtonLabel | string | null;
}

/** What a notice is about. Opening another run removes the notices about the `run`, and keeps those about the `page`. */
export type NoticeScope = 'run' | 'page';

/** The label and the click handler of a notice's button. */
export interface NoticeAction {
  readonly label: NonNullable<Notice['action']>;
  readonly run: () => void;
}

/** Describes a simulation worker that has died or stopped responding. The page keeps showing the last known cluster state meanwhile. */
export type EngineOutage =
  /** `silent` means that a reply is outstanding and the engine has sent nothing for `seconds`. */
  { readonly is: 'silent'; readonly seconds: number } | { readonly is: 'died'; readonly reason: string };

/** A request to the simulation worker that is taking long enough for the page to show its progress and offer to cancel it. */
export interface SlowRequestProgress {
  /** The kind of request. */
  readonly op: EngineRequest['op'];
  readonly progress: WorkProgress;
  /** True if the user has cancelled it and the engine has not reacted yet. */
  readonly cancelling: boolean;
}

export interface PageState {
  /** `boot` until the workers have started, or `failed` if they never did. */
  readonly phase: 'boot' | 'ready' | 'failed';
  readonly failure: string | null;
  /** The engine's fault, or null if the engine is healthy. */
  readonly trouble: EngineOutage | null;
  /** How the second cluster differs from the first. Set from the moment that a comparison is requested until it ends. */
  readonly compared: ComparisonSetupChange | null;
  /** The second cluster of a comparison. Null if there is no comparison, and while that cluster is starting. */
  readonly second: ClusterHandle | null;
  readonly playing: boolean;
  /** The playback speed in virtual seconds per real second, from 1/1000 to 100. Infinity means as fast as possible. */
  readonly speed: number;
  /** The actual speed, if playback cannot keep up with `speed`. Otherwise null. */
  readonly reachedSpeed: number | null;
  /** The pace of automatic fault injection, or null if it is off. */
  readonly autopilot: AutopilotFaultRate | null;
  readonly tool: StagePointerTool;
  readonly theme: ThemeChoice;
  readonly notices: readonly Notice[];
  /** The long-running engine request, if any. `Page.cancelWork` cancels it. */
  readonly work: SlowRequestProgress | null;
  /** The number of unanswered engine requests (seek, step, command, new run). The page is marked idle only when this is 0. */
  readonly pending: number;
  /** The number of unfinished calls of `newRun`, `openScenario`, `openSavedRun` and `rerun`. Each may still replace the open run. */
  readonly openingRuns: number;
  /** Code that is waiting for the user's permission to run. This can also be set in phase `boot`. */
  readonly codeAwaitingConsent: CodeAwaitingConsent | null;
}

const INITIAL_SPEED = 1 / 20;

/** The page's state before the workers have started. */
export const initialPageState: PageState = {
  phase: 'boot',
  failure: null,
  trouble: null,
  compared: null,
  second: null,
  playing: false,
  speed: INITIAL_SPEED,
  reachedSpeed: null,
  autopilot: null,
  tool: 'select',
  theme: 'system',
  notices: [],
  work: null,
  pending: 0,
  openingRuns: 0,
  codeAwaitingConsent: null,
};

export const MIN_PLAYBACK_SPEED = 1 / 1000;
export const MAX_PLAYBACK_SPEED = 100;

/** A placeholder snapshot of the cluster (`Frame`), used until the simulation worker has sent the first real one. */
export const emptyFrame: Frame = {
  time: 0,
  eventCount: 0,
  nextEventAt: null,
  endTime: 0,
  endEvents: 0,
  nodes: [],
  inFlight: [],
  inFlightCount: 0,
  cuts: [],
  network: defaultNetworkSettings,
  fsyncMs: [0, 0],
  requests: [],
  clients: [],
  operations: emptyClientOperations,
  invariants: [],
  expectedViolations: [],
  metrics: emptyRunMetrics,
  firings: {},
  moment: runStartMoment,
  branches: [],
  branch: 0,
  committedEver: null,
};
