// What the page holds besides its clusters.

import { defaultNetwork } from '../../trace/run.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { Cluster } from './cluster.ts';
import { noFigures, startMoment } from './comparing.ts';
import type { EngineRequest } from './engineProtocol.ts';
import type { Frame } from './frame.ts';
import type { NoticeFact, NoticeLabel } from './notice.ts';
import { noOperations } from './operations.ts';
import type { HeldCode } from './pageCode.ts';

/** What a pointer does on the stage. */
export type StageTool = 'select' | 'slice' | 'client';

/** How often the page makes trouble by itself. */
export type AutopilotPace = 'calm' | 'lively' | 'wild';

export type ThemeChoice = 'system' | 'light' | 'dark';

/** A short message to the user; `bad` ones stay until closed. */
export interface Notice {
  readonly id: number;
  readonly tone: 'info' | 'good' | 'bad';
  /** A fact, or the sentence of somebody who has the words. */
  readonly told: NoticeFact | string;
  /** A button that undoes or repairs, or its label; see Page.noticeAction. */
  readonly action: NoticeLabel | string | null;
}

/** A notice's button, and what it does. */
export interface NoticeAction {
  readonly label: NonNullable<Notice['action']>;
  readonly run: () => void;
}

/** What is wrong with the engine, while the page still shows its last moment. */
export type EngineTrouble =
  /** It owes an answer and has given no sign of life for so long. */
  { readonly is: 'silent'; readonly seconds: number } | { readonly is: 'died'; readonly reason: string };

/** Something that takes so long that somebody may want to call it off. */
export interface WorkUnderWay {
  /** What was asked of the engine. */
  readonly op: EngineRequest['op'];
  readonly progress: WorkProgress;
  /** Somebody has called it off, and the engine has yet to hear. */
  readonly cancelling: boolean;
}

export interface PageState {
  /** `boot` until the workers are up; `failed` if they never came up. */
  readonly phase: 'boot' | 'ready' | 'failed';
  readonly failure: string | null;
  /** Null: the engine is well. */
  readonly trouble: EngineTrouble | null;
  /** Of a comparison, the cluster beside the first; null: nothing is compared. */
  readonly second: Cluster | null;
  readonly playing: boolean;
  /** Virtual seconds per second, 1/1000 … 100; Infinity: as fast as it can. */
  readonly speed: number;
  /** While time plays slower than that since more can't be done: how fast. Null: it is as asked. */
  readonly reachedSpeed: number | null;
  /** How much trouble the page makes by itself; null: none. */
  readonly autopilot: AutopilotPace | null;
  readonly tool: StageTool;
  readonly theme: ThemeChoice;
  readonly notices: readonly Notice[];
  /** What an engine has been at for long; Page.cancelWork calls it off. */
  readonly work: WorkUnderWay | null;
  /** Requests to an engine that it hasn't answered yet (seek, step, command, new run). The page's idle mark waits for it. */
  readonly pending: number;
  /** Code that waits for the reader's click, in phase `boot` too. */
  readonly heldCode: HeldCode | null;
}

const FIRST_SPEED = 1 / 20;

/** Before the workers are up. */
export const bootPage: PageState = {
  phase: 'boot',
  failure: null,
  trouble: null,
  second: null,
  playing: false,
  speed: FIRST_SPEED,
  reachedSpeed: null,
  autopilot: null,
  tool: 'select',
  theme: 'system',
  notices: [],
  work: null,
  pending: 0,
  heldCode: null,
};

export const SPEED_MIN = 1 / 1000;
export const SPEED_MAX = 100;

/** The frame of a run that has not been heard of yet. */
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
  network: defaultNetwork,
  fsyncMs: [0, 0],
  requests: [],
  clients: [],
  operations: noOperations,
  invariants: [],
  awaited: [],
  figures: noFigures,
  firings: {},
  moment: startMoment,
  branches: [],
  branch: 0,
  committedEver: null,
};
