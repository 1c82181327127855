// The page's client for an engine in a worker. It turns each request into a promise, converts failure replies into errors, and
// detects an engine that has stopped responding. The file also has helpers that queue requests, track long calls and record the
// run on the page.

import type { StoreApi } from 'zustand/vanilla';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { RecordedCommand } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import type { RunSetup } from '../../../trace/run.ts';
import type { ResolvedStory } from '../../../trace/scenario.ts';
import type { WorkProgress } from '../../../trace/workProgress.ts';
import type { ClusterState } from '../../contract/cluster.ts';
import type { PlayedRun } from '../../contract/comparison.ts';
import {
  type EngineChannel,
  type EngineRequest,
  type EngineUpdate,
  type DecodedEngineReply,
  type SavedBranch,
  type SavedRunCommands,
  type SavedRun,
  EngineUpdateCodec,
  type UpdateRequest,
} from '../../contract/engineProtocol.ts';
import type { DryRunResult } from '../../contract/dryRun.ts';
import type { InspectionQuery, InspectionResult } from '../../contract/inspection.ts';
import type { HandlerRunQuery, HandlerRun } from '../../contract/pageCode.ts';
import type { PageState } from '../../contract/pageState.ts';
import type { FailureReason, RefusalReason } from '../../contract/refusalReason.ts';

/** Thrown on the page when a request is refused. The run is unchanged. */
export class RefusedError extends Error {
  override readonly name = 'RefusedError';
  readonly reason: RefusalReason;

  constructor(reason: RefusalReason) {
    super(reason.kind);
    this.reason = reason;
  }
}

/** Converts any thrown value into a reason that can be shown to the user. */
export function errorToFailure(error: unknown): FailureReason {
  if (error instanceof RefusedError) return error.reason;
  return error instanceof Error ? error.message : String(error);
}

/** Thrown when the engine fails unexpectedly or its worker dies. `report` is the full error report, and `message` is its first line. */
export class EngineFailure extends Error {
  override readonly name = 'EngineFailure';
  readonly report: string;

  constructor(report: string) {
    super(report.split('\n', 1)[0]);
    this.report = report;
  }
}

/** Thrown on the page when a call was cancelled. The run is unchanged. */
export class CancelledError extends Error {
  override readonly name = 'CancelledError';
}

/** An engine call that is taking long: its operation, its progress, and a way to cancel it. */
export interface LongCall {
  readonly op: EngineRequest['op'];
  readonly progress: WorkProgress;
  cancel(): void;
}

/** Thrown for calls to an engine that the page has terminated. */
export class EngineClosedError extends Error {
  override readonly name = 'EngineClosedError';
}

/** An engine is reported as silent if it has a call pending and sends nothing for this many beats of the watchdog timer (5 seconds). */
export const MAX_SILENT_BEATS = 10;

/** Callbacks for what an engine's client reports besides the replies to calls. */
export interface EngineListener {
  /** Called with the number of beats when the engine becomes silent, and with null when it responds again. */
  onSilence(beats: number | null): void;
  onDeath(reason: string): void;
  /** Called when an idle node's process has died. The page must then send the `tend` request, which records the crash. */
  onProcessLost(): void;
  /** Called with each progress report of a long call, and with null when that call ends. */
  onLongCall(call: LongCall | null): void;
}

/** A promise-based interface to an engine in another thread. */
export interface EngineClient {
  /**
   * Sends a request that changes the run or the cursor, and resolves to the resulting update.
   * @throws RefusedError, CancelledError or EngineFailure
   */
  update(request: UpdateRequest): Promise<EngineUpdate>;
  /** Returns the run up to the cursor, with the given narration, as the text of a scenario document. */
  exportScenario(narration: ResolvedStory | null): Promise<string>;
  /**
   * Returns the run up to the cursor as a manual-mode schedule. If `event` is given, only the steps that led to it are included.
   * @throws RefusedError or EngineFailure
   */
  exportSchedule(event: EventId | null): Promise<string>;
  /** Returns the current branch, including what is recorded after the cursor. */
  playedRun(): Promise<PlayedRun>;
  /** Dry-runs each input on the state at the cursor, at virtual time `time`. An entry is null if that input is impossible there. */
  dryRun(what: readonly HypotheticalInput[], time: VirtualMs): Promise<readonly (DryRunResult | null)[]>;
  /** Returns what `event` would have been with the known bug `bug` switched on. Null if the bug makes no difference. */
  eventWithBug(event: EventId, bug: string): Promise<TraceEvent | null>;
  /** Returns the lines of user code that ran in an event, or that created a message. Null if none ran. */
  handlerRun(of: HandlerRunQuery): Promise<HandlerRun | null>;
  /** Sends a query from a test or another program that controls the page. */
  inspect(question: InspectionQuery): Promise<InspectionResult>;
  /** Counts one beat of the page's watchdog timer (`WATCHDOG_BEAT_MS`). `inTime` is false if the beat came late or the page is hidden. */
  beat(inTime: boolean): void;
  /** Clears the silent state, and doubles the time before the engine is reported as silent again. */
  wait(): void;
  /** Terminates the engine. Pending and later calls reject with `EngineClosedError`. */
  close(): void;
}

/** Creates a client that sends numbered calls over `line` and matches each reply to its call. */
export function createEngineClient(line: EngineChannel, events: EngineListener): EngineClient {
  const waiting = new Map<
    number,
    { op: EngineRequest['op']; resolve: (answer: DecodedEngineReply) => void; reject: (failure: Error) => void }
  >();
  const known = new EngineUpdateCodec();
  let longCallId: number | null = null;
  let calls = 0;
  let fatalError: Error | null = null;
  const endLongCall = (): void => {
    events.onLongCall((longCallId = null));
  };
  const end = (failure: Error): void => {
    fatalError = failure;
    for (const { reject } of waiting.values()) reject(failure);
    waiting.clear();
    if (longCallId !== null) endLongCall();
  };
  const watchdog = createWatchdog(line, events);
  line.onReply((answer) => {
    if (fatalError !== null) return;
    watchdog.heard();
    if ('lost' in answer) events.onProcessLost();
    if (!('call' in answer)) return;
    const caller = waiting.get(answer.call);
    if ('progress' in answer) {
      if (caller === undefined) return;
      longCallId = answer.call;
      const cancel = (): void => line.send({ cancel: answer.call });
      events.onLongCall({ op: caller.op, progress: answer.progress, cancel });
      return;
    }
    const heard: DecodedEngineReply = 'update' in answer ? { ...answer, update: known.decode(answer.update) } : answer;
    const failure = errorInReply(heard);
    waiting.delete(answer.call);
    if (longCallId === answer.call) endLongCall();
    if (failure === null) caller?.resolve(heard);
    else caller?.reject(failure);
  });
  line.onDeath((reason) => {
    if (fatalError !== null) return;
    end(new EngineFailure(reason));
    events.onDeath(reason);
  });
  const send = (request: EngineRequest): Promise<DecodedEngineReply> =>
    new Promise((resolve, reject) => {
      if (fatalError !== null) {
        reject(fatalError);
        return;
      }
      calls += 1;
      waiting.set(calls, { op: request.op, resolve, reject });
      line.send({ call: calls, request });
    });
  return {
    ...createRequestMethods(send),
    beat: (inTime) => {
      watchdog.beat(fatalError === null && waiting.size > 0, inTime);
    },
    wait: watchdog.wait,
    close: () => {
      line.close();
      end(new EngineClosedError('the page has ended this engine'));
    },
  };
}

/** Returns the error that a reply represents, or null if the call succeeded. */
function errorInReply(answer: DecodedEngineReply): Error | null {
  if ('cancelled' in answer) return new CancelledError('It was cancelled.');
  if ('refused' in answer) return new RefusedError(answer.refused);
  return 'failed' in answer ? new EngineFailure(answer.failed) : null;
}

/** Builds the client's request methods, each of which extracts its result from the reply. */
function createRequestMethods(
  send: (request: EngineRequest) => Promise<DecodedEngineReply>,
): Omit<EngineClient, 'beat' | 'wait' | 'close'> {
  const pick = createFieldPicker(send);
  return {
    update: (request) => pick(request, 'update'),
    exportScenario: (narration) => pick({ op: 'export', told: narration }, 'exported'),
    exportSchedule: (event) => pick({ op: 'schedule', event }, 'exported'),
    playedRun: () => pick({ op: 'played' }, 'played'),
    dryRun: (what, time) => pick({ op: 'foresee', what, time }, 'foreseen'),
    eventWithBug: (event, bug) => pick({ op: 'eventWith', event, bug }, 'other'),
    handlerRun: (of) => pick({ op: 'handlerRun', of }, 'ran'),
    inspect: (question) => pick({ op: 'inspect', question }, 'inspected'),
  };
}

/** Returns a function that sends a request and extracts the field `key` from the reply. */
function createFieldPicker(send: (request: EngineRequest) => Promise<DecodedEngineReply>) {
  return async <K extends 'update' | 'exported' | 'played' | 'foreseen' | 'other' | 'ran' | 'inspected'>(
    request: EngineRequest,
    key: K,
  ): Promise<Extract<DecodedEngineReply, Record<K, unknown>>[K]> => {
    const answer = await send(request);
    if (key in answer) return (answer as Extract<DecodedEngineReply, Record<K, unknown>>)[key];
    throw new EngineFailure(`the engine answered ${request.op} with something else`);
  };
}

/**
 * Creates the watchdog that reports a silent engine. Long work doesn't count as silence: the engine answers pings whenever it
 * yields, and any message resets the count. A late beat resets it too, because then the page itself was starved (see
 * hosts/worker/watchdogTimer.ts).
 */
function createWatchdog(line: EngineChannel, events: EngineListener) {
  let silentBeats = 0;
  let maxSilentBeats = MAX_SILENT_BEATS;
  let silent = false;
  let pinged = false;
  const heard = (): void => {
    silentBeats = 0;
    pinged = false;
    if (silent) events.onSilence(null);
    silent = false;
  };
  return {
    heard,
    beat: (hasPendingCall: boolean, inTime: boolean): void => {
      silentBeats = hasPendingCall && inTime ? silentBeats + 1 : 0;
      const ping = hasPendingCall && !pinged;
      pinged = hasPendingCall;
      if (ping) line.send({ ping: true });
      if (silent || silentBeats < maxSilentBeats) return;
      silent = true;
      events.onSilence(silentBeats);
    },
    wait: (): void => {
      heard();
      maxSilentBeats *= 2;
    },
  };
}

/**
 * Runs one asynchronous request at a time. Of the requests submitted while one is running, only the newest is run next; the
 * others are dropped as outdated.
 */
export class LatestOnlyQueue<Q, A> {
  readonly #send: (question: Q) => Promise<A>;
  readonly #onResult: (question: Q, answer: A) => void;
  #busy = false;
  #next: { readonly question: Q } | null = null;

  /** @param onResult called with each result, but not for a request that fails */
  constructor(send: (question: Q) => Promise<A>, onResult: (question: Q, answer: A) => void = () => undefined) {
    this.#send = send;
    this.#onResult = onResult;
  }

  /** True while a request is running. */
  get isBusy(): boolean {
    return this.#busy;
  }

  /** Drops the waiting request, if there is one. */
  clear(): void {
    this.#next = null;
  }

  /** Runs this request now if the queue is idle. Otherwise it replaces the waiting request. */
  submit(question: Q): void {
    this.#next = { question };
    if (!this.#busy) void this.#drain();
  }

  async #drain(): Promise<void> {
    this.#busy = true;
    while (this.#next !== null) {
      const { question } = this.#next;
      this.#next = null;
      try {
        this.#onResult(question, await this.#send(question));
      } catch {
        // Ignore the failure: the page reports a dead engine by other means.
      }
    }
    this.#busy = false;
  }
}

/** Publishes the progress of a long engine call in the page's store, and lets the user cancel it. */
export class LongCallTracker {
  readonly #store: StoreApi<PageState>;
  #call: LongCall | null = null;

  constructor(store: StoreApi<PageState>) {
    this.#store = store;
  }

  /** Stores the latest progress of a long call, or clears it for null. */
  readonly onLongCall = (call: LongCall | null): void => {
    this.#call = call;
    this.#store.setState(({ work }) => ({
      work: call === null ? null : { op: call.op, progress: call.progress, cancelling: work?.cancelling ?? false },
    }));
  };

  cancel(): void {
    this.#call?.cancel();
    this.#store.setState(({ work }) => ({ work: work === null ? null : { ...work, cancelling: true } }));
  }
}

type BranchCommands = Pick<SavedBranch, 'commands' | 'marks'>;
const NO_COMMANDS: BranchCommands = { commands: [] };

/**
 * Records on the page everything that determines the run (its setup and each branch's commands), so that the run can be saved or
 * restored even if the engine dies.
 */
export class RunRecorder {
  #setup: RunSetup | null = null;
  #title: string | null = null;
  /** The commands of the branch that was shown last. */
  #commands: readonly RecordedCommand[] = [];
  readonly #branches = new Map<number, BranchCommands>();

  /** Records the setup, title and commands in an update. `branch` is the branch being shown after it. */
  recordUpdate({ setup, title, commands, marks }: EngineUpdate, branch: number): void {
    if (setup !== undefined) {
      this.#setup = setup;
      this.#branches.clear();
    }
    if (title !== undefined) this.#title = title;
    if (commands !== undefined) this.#commands = [...this.#commands.slice(0, commands.kept), ...commands.then];
    if (commands === undefined && marks === undefined) return;
    this.#branches.set(branch, { ...this.#branches.get(branch), commands: this.#commands, ...(marks && { marks }) });
  }

  /** Records the commands of all branches of a run that has just been opened. Updates only cover the branch being shown. */
  recordBranches({ branches }: SavedRunCommands): void {
    for (const { id, commands, marks } of branches)
      this.#branches.set(id, { commands, ...(marks && { marks }), ...this.#branches.get(id) });
  }

  /** Returns the run with all its branches, positioned after the event being shown. Null if no run has been opened yet. */
  toSavedRun({ frame, story }: Pick<ClusterState, 'frame' | 'story'>, time: VirtualMs): SavedRun | null {
    if (this.#setup === null) return null;
    const { branches, branch, eventCount: events } = frame;
    const all = branches.map((each) => ({ ...each, ...(this.#branches.get(each.id) ?? NO_COMMANDS) }));
    return { setup: this.#setup, title: this.#title, story, branches: all, branch, time, events };
  }
}
