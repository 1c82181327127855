// The page's client for the engine, which simulates the run in a worker. It turns each request into a promise, converts failure
// replies into errors, and detects an engine that has stopped responding.

import { describeError } from '../../../base/downloadError.ts';
import type { HypotheticalInput } from '../../../simulation/hypothetical.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import type { StoryWithChapterPositions } from '../../../trace/story.ts';
import type { WorkProgress } from '../../../trace/workProgress.ts';
import type { RunSimulatedSoFar } from '../../contract/comparison.ts';
import type { EngineChannel, EngineRequest, EngineUpdate, DecodedEngineReply, EngineUpdateRequest } from '../../contract/engineProtocol.ts';
import { EngineUpdateCodec } from '../../contract/updateCodec.ts';
import type { DryRunResult } from '../../contract/dryRun.ts';
import type { EngineQuery, EngineQueryResult } from '../../contract/inspection.ts';
import type { HandlerTraceQuery, HandlerExecutionTrace } from '../../contract/pageCode.ts';
import type { RefusalOrErrorMessage, EngineRefusalReason } from '../../contract/refusalReason.ts';

/** Thrown on the UI thread when the simulation worker refuses a request. The run is unchanged. */
export class EngineRefusedError extends Error {
  override readonly name = 'RefusedError';
  readonly reason: EngineRefusalReason;

  constructor(reason: EngineRefusalReason) {
    super(reason.kind);
    this.reason = reason;
  }
}

/** Converts any thrown value into a reason that can be shown to the user. */
export function errorToFailure(error: unknown): RefusalOrErrorMessage {
  if (error instanceof EngineRefusedError) return error.reason;
  return describeError(error);
}

/** Thrown when the simulation worker fails unexpectedly or dies. `report` is the full error report, and `message` is its first line. */
export class EngineFailure extends Error {
  override readonly name = 'EngineFailure';
  readonly report: string;

  constructor(report: string) {
    super(report.split('\n', 1)[0]);
    this.report = report;
  }
}

/** Thrown on the UI thread when a call to the simulation worker was cancelled. The run is unchanged. */
export class EngineCallCancelledError extends Error {
  override readonly name = 'CancelledError';
}

/** A call to the simulation worker that is taking long: its operation, its progress, and a way to cancel it. */
export interface SlowEngineCall {
  readonly op: EngineRequest['op'];
  readonly progress: WorkProgress;
  cancel(): void;
}

/** Thrown for calls to a simulation worker that the page has terminated. */
export class EngineClosedError extends Error {
  override readonly name = 'EngineClosedError';
}

/**
 * The simulation worker is reported as unresponsive if it has a call pending and sends nothing for this many ticks of the
 * watchdog timer (5 seconds).
 */
export const MAX_SILENT_WATCHDOG_TICKS = 10;

/** Callbacks for what the connection to the simulation worker reports besides the replies to calls. */
export interface EngineListener {
  /** Called with the number of beats when the engine becomes silent, and with null when it responds again. */
  onSilence(beats: number | null): void;
  onDeath(reason: string): void;
  /** Called when an idle node's process has died. The page must then send the `tend` request, which records the crash. */
  onProcessLost(): void;
  /** Called with each progress report of a long call, and with null when that call ends. */
  onLongCall(call: SlowEngineCall | null): void;
}

/** A promise-based interface to the simulation worker, which runs in another thread. */
export interface EngineClient {
  /**
   * Sends a request that changes the run or the cursor, and resolves to the resulting update.
   * @throws RefusedError, CancelledError or EngineFailure
   */
  update(request: EngineUpdateRequest): Promise<EngineUpdate>;
  /** Returns the run up to the cursor, with the given narration, as the text of a scenario document. */
  exportScenario(narration: StoryWithChapterPositions | null): Promise<string>;
  /**
   * Returns the run up to the cursor as a manual-mode schedule. If `event` is given, only the steps that led to it are included.
   * @throws RefusedError or EngineFailure
   */
  exportSchedule(event: EventId | null): Promise<string>;
  /** Returns the current branch, including what is recorded after the cursor. */
  playedRun(): Promise<RunSimulatedSoFar>;
  /** Dry-runs each input on the state at the cursor, at virtual time `time`. An entry is null if that input is impossible there. */
  dryRun(what: readonly HypotheticalInput[], time: VirtualMs): Promise<readonly (DryRunResult | null)[]>;
  /** Returns what `event` would have been with the known bug `bug` switched on. Null if the bug makes no difference. */
  eventWithBug(event: EventId, bug: string): Promise<TraceEvent | null>;
  /** Returns the lines of user code that ran in an event, or that created a message. Null if none ran. */
  handlerRun(of: HandlerTraceQuery): Promise<HandlerExecutionTrace | null>;
  /** Sends a query from a test or another program that controls the page. */
  inspect(question: EngineQuery): Promise<EngineQueryResult>;
  /** Counts one beat of the page's watchdog timer (`WATCHDOG_TICK_INTERVAL_MS`). `inTime` is false if the beat came late or the page is hidden. */
  beat(inTime: boolean): void;
  /** Clears the silent state, and doubles the time before the engine is reported as silent again. */
  wait(): void;
  /** Terminates the engine. Pending and later calls reject with `EngineClosedError`. */
  close(): void;
}

/** Creates a client for the simulation worker. It sends numbered calls over the channel `line`, and matches each reply to its call. */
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
  if ('cancelled' in answer) return new EngineCallCancelledError('It was cancelled.');
  if ('refused' in answer) return new EngineRefusedError(answer.refused);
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
  let maxSilentBeats = MAX_SILENT_WATCHDOG_TICKS;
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
