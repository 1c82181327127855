// Implements the page's main cluster, which always exists. Its engine owns the run: all commands go to it, and the second cluster
// of a comparison only follows. This file also batches commands and supervises that engine.

import type { StoreApi } from 'zustand/vanilla';
import { formatErrorWithStack } from '../../base/assert.ts';
import { WATCHDOG_BEAT_MS } from '../../hosts/worker/watchdogTimer.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type {
  CommandResult,
  EngineChannel,
  EngineUpdate,
  IssuedCommand,
  SavedRunCommands,
  SavedRun,
  LostNodeProcess,
  UpdateRequest,
} from '../contract/engineProtocol.ts';
import type { Frame } from '../contract/frame.ts';
import type { Page } from '../contract/page.ts';
import type { PageState } from '../contract/pageState.ts';
import { changePendingCount } from './busy.ts';
import {
  CancelledError,
  createEngineClient,
  type EngineClient,
  type EngineListener,
  EngineFailure,
  EngineClosedError,
  RefusedError,
  RunRecorder,
} from './channel/engineClient.ts';
import type { UserCodeRunsDelegate, UserCodeRuns } from './code/codeRuns.ts';
import { EngineCluster } from './engineCluster.ts';

/** The callbacks that the first cluster needs from its page, beyond the public `Page` interface. */
export interface FirstClusterDelegate {
  /** Starts a new engine and returns the connection to it. */
  readonly startEngine: () => EngineChannel;
  readonly thread: UserCodeRunsDelegate['thread'];
  readonly onLongCall: EngineListener['onLongCall'];
  /** Sends a request to the engine and shows the result, or notifies the user if it is refused. */
  show(request: UpdateRequest): void;
  /** Pauses and moves the cursor. If several seeks are waiting, only the newest is performed. */
  seek(request: UpdateRequest): void;
  /** Notifies the user of `error` if it is a refusal or a cancellation. */
  reportError(error: unknown): void;
  /** Sets the playback clock to `time` immediately. */
  setClock(time: VirtualMs): void;
  /** Called just before another run replaces the current one. */
  beforeRunReplaced(): void;
  /** Called once the result of `request` is shown, so that a second cluster can follow. `before` is the previous frame. */
  afterUpdate(request: UpdateRequest, before: Frame, update: EngineUpdate): Promise<void>;
}

/** The page's main cluster. It sends requests and commands to its engine and shows the updates that come back. */
export class FirstCluster extends EngineCluster {
  readonly #delegate: FirstClusterDelegate;
  readonly #supervisor: EngineSupervisor;
  readonly #commands: CommandQueue;
  /** Null until the first run with user code. While its module is loading this is a promise, and requests wait for it. */
  #code: UserCodeRuns | Promise<UserCodeRuns> | null = null;

  constructor(page: Page, state: ClusterState, delegate: FirstClusterDelegate) {
    super(page, state);
    this.#delegate = delegate;
    this.#supervisor = new EngineSupervisor(page.store, delegate.startEngine, delegate.onLongCall, () => delegate.show({ op: 'tend' }));
    this.#commands = new CommandQueue({
      send: (given) => this.#sendCommands(given),
      busy: (change) => changePendingCount(page.store, change),
    });
  }

  /** The engine's client. Reading it flushes the queued commands, so that later requests come after them. */
  get engine(): EngineClient {
    this.#commands.flush();
    return this.#supervisor.engine;
  }

  command(command: RunCommand): Promise<CommandResult | null> {
    // Buttons and menus are disabled already, but keys, gestures and the command palette end up here.
    if (this.store.getState().story?.task?.forbidden?.includes(command.type) === true) {
      this.page.notify('info', { kind: 'forbiddenByTask' });
      return Promise.resolve(null);
    }
    return this.#commands.add({ command, time: this.page.clock.now() });
  }

  seekEvent(event: EventId, time: VirtualMs = 0): void {
    this.#delegate.seek({ op: 'seekEvent', event, time });
  }

  override async exportScenario(): Promise<string> {
    const savedRun = this.#supervisor.isUnresponsive ? this.toSavedRun() : null;
    return savedRun === null ? super.exportScenario() : (await import('../engine/exportSavedRun.ts')).exportSavedRun(savedRun);
  }

  /**
   * Sends a request to the engine and shows the resulting update. With `withoutSecond`, the second cluster of a comparison
   * doesn't follow.
   * @throws RefusedError, CancelledError, EngineFailure or EngineClosedError
   */
  async sendRequest(request: UpdateRequest, withoutSecond = false): Promise<EngineUpdate> {
    try {
      const update = await this.#routeRequest(request);
      const before = this.store.getState().frame;
      if (update.setup !== undefined) this.#delegate.beforeRunReplaced();
      this.#handleUpdate(update);
      if (!withoutSecond) await this.#delegate.afterUpdate(request, before, update);
      return update;
    } catch (error) {
      this.page.pause();
      if (!(error instanceof RefusedError || error instanceof CancelledError || error instanceof EngineClosedError)) {
        this.#supervisor.reportDeath(error instanceof EngineFailure ? error.report : formatErrorWithStack(error));
      }
      throw error;
    }
  }

  #routeRequest(request: UpdateRequest): Promise<EngineUpdate> {
    const { engine } = this;
    const code = this.#code;
    if (code === null && !mayHaveCode(request)) return engine.update(request);
    return code === null || code instanceof Promise ? this.code().then((runs) => runs.update(request)) : code.update(request);
  }

  /** Returns the manager of runs with user code, loading its module on first use. */
  async code(): Promise<UserCodeRuns> {
    this.#code ??= import('./code/codeRuns.ts').then(
      async ({ UserCodeRuns }) => {
        await UserCodeRuns.ready;
        return (this.#code = new UserCodeRuns({
          page: this.page,
          supervisor: this.#supervisor,
          startRegularEngine: this.#delegate.startEngine,
          thread: this.#delegate.thread,
          flush: () => this.#commands.flush(),
          show: (update, request) => {
            const before = this.store.getState().frame;
            this.#handleUpdate(update);
            return this.#delegate.afterUpdate(request, before, update);
          },
        }));
      },
      (error: unknown) => {
        this.#code = null;
        throw new RefusedError({ kind: 'sandboxFailed', error: String(error) });
      },
    );
    return this.#code;
  }

  /** Starts another engine that can play the current run: a sandboxed one if the run has user code. */
  startCompatibleEngine(): EngineChannel {
    return this.#code === null || this.#code instanceof Promise ? this.#delegate.startEngine() : this.#code.startCompatibleEngine();
  }

  /** Opens a saved run. Throws the same errors as `sendRequest`, in which case nothing has changed. */
  async reopen(run: SavedRun): Promise<void> {
    await this.sendRequest({ op: 'reopen', run });
    this.#supervisor.recordBranches(run);
  }

  /** True if the engine is silent or dead, and the user hasn't yet chosen what to do about it. */
  get isUnresponsive(): boolean {
    return this.#supervisor.isUnresponsive;
  }

  /** Returns the current run in its saved form, without asking the engine. Null if no run has been opened yet. */
  toSavedRun(): SavedRun | null {
    return this.#supervisor.toSavedRun(this.store.getState(), this.page.clock.now());
  }

  /** Terminates the engine, whatever it is doing, and starts a new one without a run. */
  replaceEngine(): void {
    this.#supervisor.replace();
  }

  /** Forwards one beat of the page's watchdog timer to the engine's client. */
  beat(inTime: boolean): void {
    this.#supervisor.engine.beat(inTime);
  }

  keepWaiting(): void {
    this.#supervisor.engine.wait();
  }

  /** Sends a batch of commands to the engine. If all of them are refused, the playback clock is left where it is. */
  async #sendCommands(given: readonly IssuedCommand[]): Promise<readonly (CommandResult | null)[]> {
    try {
      const { results = [], refusals = [] } = await this.sendRequest({ op: 'commands', given });
      if (refusals.length < given.length) this.#delegate.setClock(this.store.getState().frame.time);
      return results;
    } catch (error) {
      this.#delegate.reportError(error);
      return [];
    }
  }

  #handleUpdate(update: EngineUpdate): void {
    const stop = this.applyUpdate(update);
    // The engine may have played past the stop before the page learnt of it. Seek back; the later events stay recorded.
    if (stop !== null && stop.event < this.store.getState().frame.eventCount) this.seekEvent(stop.event, stop.time);
    this.#supervisor.recordUpdate(update, this.store.getState().frame.branch);
    showUpdateNotices(this.page, update);
  }
}

/**
 * Cheaply guesses whether a request contains user code. A false positive only costs loading a module. After a false negative the
 * regular engine, which can't run code, refuses the run.
 */
function mayHaveCode(request: UpdateRequest): boolean {
  return /"code\\?"|\\u006/.test(JSON.stringify(request));
}

/** Shows notices for the remarks, refused commands, dead node workers and new branch that an update reports. */
function showUpdateNotices(page: Page, { remarks = [], refusals = [], lost = [], left }: EngineUpdate): void {
  for (const { tone, fact } of remarks) page.notify(tone, fact);
  const kind = page.store.getState().second === null ? 'refused' : 'refusedByA';
  for (const { reason } of refusals) page.notify('bad', { kind, reason });
  if (refusals.length > 0) page.pause();
  for (const process of lost) showLostProcessNotice(page, process);
  if (left === undefined) return;
  page.notify(
    'info',
    { kind: 'branched' },
    {
      label: { kind: 'undo' },
      run: () => {
        page.switchBranch(left.branch);
        page.first.seekEvent(left.afterEvents, left.at);
      },
    },
  );
}

function showLostProcessNotice(page: Page, { node, reason, wasUp }: LostNodeProcess): void {
  if (!wasUp) {
    // Pause, because playing on would only try to start the process again.
    page.pause();
    page.notify('bad', { kind: 'processNotStarted', node, reason });
    return;
  }
  page.notify(
    'bad',
    { kind: 'processLost', node, reason },
    {
      label: { kind: 'restart', node },
      run: () => {
        void page.first.command({ type: 'restart', node });
      },
    },
  );
}

/** The callbacks through which the command queue sends its batches and reports that it is busy. */
export interface CommandQueueDelegate {
  /** Sends commands to the engine in order and returns their results, or an empty list on failure. Never rejects. */
  send(given: readonly IssuedCommand[]): Promise<readonly (CommandResult | null)[]>;
  /** Called with 1 when the queue becomes busy, and with -1 once all commands are answered. */
  busy(change: 1 | -1): void;
}

interface QueuedCommand {
  readonly given: IssuedCommand;
  readonly answer: (result: CommandResult | null) => void;
}

/**
 * Batches commands that are issued faster than the engine answers. Every answer is rendered, so 1,000 commands sent one by one
 * would cause 1,000 renders.
 */
class CommandQueue {
  readonly #delegate: CommandQueueDelegate;
  #waiting: QueuedCommand[] = [];
  #batchesInFlight = 0;

  constructor(delegate: CommandQueueDelegate) {
    this.#delegate = delegate;
  }

  /** Queues a command. It is sent together with the others that are issued in the same task, or while an earlier batch is in flight. */
  add(given: IssuedCommand): Promise<CommandResult | null> {
    return new Promise((answer) => {
      this.#waiting.push({ given, answer });
      if (this.#waiting.length > 1 || this.#batchesInFlight > 0) return;
      this.#delegate.busy(1);
      queueMicrotask(() => this.flush());
    });
  }

  /** Sends the queued commands immediately, so that they reach the engine before any later request. */
  flush(): void {
    if (this.#waiting.length === 0) return;
    const sent = this.#waiting;
    this.#waiting = [];
    this.#batchesInFlight += 1;
    void this.#delegate.send(sent.map(({ given }) => given)).then((results) => {
      for (const [at, { answer }] of sent.entries()) answer(results[at] ?? null);
      this.#batchesInFlight -= 1;
      if (this.#batchesInFlight > 0) return;
      if (this.#waiting.length > 0) this.flush();
      else this.#delegate.busy(-1);
    });
  }
}

/**
 * Supervises the first cluster's engine. It records everything needed to reproduce the run, reports when the engine is silent or
 * dead, and can replace it with a new one.
 */
export class EngineSupervisor {
  readonly #store: StoreApi<PageState>;
  #start: () => EngineChannel;
  readonly #onLongCall: EngineListener['onLongCall'];
  readonly #onIdleLoss: () => void;
  readonly #recorder = new RunRecorder();
  #engine: EngineClient;

  /**
   * @param onLongCall see `EngineListener`
   * @param onIdleLoss called when the engine reports that an idle node's process has died
   */
  constructor(store: StoreApi<PageState>, start: () => EngineChannel, onLongCall: EngineListener['onLongCall'], onIdleLoss: () => void) {
    this.#store = store;
    this.#start = start;
    this.#onLongCall = onLongCall;
    this.#onIdleLoss = onIdleLoss;
    this.#engine = this.createClient(start());
  }

  get engine(): EngineClient {
    return this.#engine;
  }

  /** True if the engine is silent or dead, and the user hasn't yet chosen what to do about it. */
  get isUnresponsive(): boolean {
    return this.#store.getState().trouble !== null;
  }

  /** Records the setup and commands in an update. `branch` is the branch being shown after it. */
  recordUpdate(update: EngineUpdate, branch: number): void {
    this.#recorder.recordUpdate(update, branch);
  }

  /** Records the commands of all branches of a saved run that the engine has just opened. */
  recordBranches(run: SavedRunCommands): void {
    this.#recorder.recordBranches(run);
  }

  /**
   * Returns the run with all its branches, positioned after the event being shown and at virtual time `now`. Null if no run has
   * been opened yet.
   */
  toSavedRun(shown: Pick<ClusterState, 'frame' | 'story'>, now: VirtualMs): SavedRun | null {
    return this.#recorder.toSavedRun(shown, now);
  }

  reportDeath(reason: string): void {
    // Before the first run is open there is nothing to recover, so the whole page fails.
    const isUp = this.#store.getState().phase === 'ready';
    this.#store.setState({ playing: false, ...(isUp ? { trouble: { is: 'died', reason } } : { phase: 'failed', failure: reason }) });
  }

  /** Terminates the engine, whatever it is doing, and starts a new one without a run. */
  replace(): void {
    this.switchTo(this.createClient(this.#start()), this.#start);
  }

  /**
   * Terminates the current engine and continues with `engine`. `start` is used for any later replacement, and must start the same
   * kind of engine.
   */
  switchTo(engine: EngineClient, start: () => EngineChannel): void {
    this.#engine.close();
    this.#engine = engine;
    this.#start = start;
    this.#store.setState({ trouble: null });
  }

  /** Creates a supervised client for an engine, without making it the current one. */
  createClient(line: EngineChannel): EngineClient {
    return createEngineClient(line, {
      onSilence: (beats) => {
        this.#store.setState({ trouble: beats === null ? null : { is: 'silent', seconds: (beats * WATCHDOG_BEAT_MS) / 1000 } });
      },
      onDeath: (reason) => {
        this.reportDeath(reason);
      },
      onProcessLost: this.#onIdleLoss,
      onLongCall: this.#onLongCall,
    });
  }
}
