// Implements the page's main cluster, which always exists. Its simulation worker owns the run and receives all commands. In a
// side-by-side comparison, the second cluster only mirrors this one.

import { describeError, describesFailedImport } from '../../base/downloadError.ts';
import { formatErrorWithStack } from '../../base/assert.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ClusterState } from '../contract/cluster.ts';
import type {
  CommandResultIds,
  EngineChannel,
  EngineUpdate,
  IssuedCommand,
  SavedRun,
  DeadNodeWorker,
  EngineUpdateRequest,
} from '../contract/engineProtocol.ts';
import type { Frame } from '../contract/frame.ts';
import type { PageController } from '../contract/page.ts';
import { changePendingOperationCount } from './busy.ts';
import {
  EngineCallCancelledError,
  type EngineClient,
  type EngineListener,
  EngineFailure,
  EngineClosedError,
  EngineRefusedError,
} from './channel/engineClient.ts';
import type { UserCodeRouterDelegate, UserCodeEngineRouter } from './code/codeRuns.ts';
import { EngineBackedCluster } from './engineCluster.ts';
import { CommandQueue } from './commandQueue.ts';
import { EngineSupervisor } from './engineSupervisor.ts';

/**
 * The callbacks that the page's main cluster (as opposed to a second one shown for comparison) needs from the page, beyond the
 * public `Page` interface.
 */
export interface PrimaryClusterDelegate {
  /** Starts a new engine and returns the connection to it. */
  readonly startEngine: () => EngineChannel;
  readonly thread: UserCodeRouterDelegate['thread'];
  readonly onLongCall: EngineListener['onLongCall'];
  /** Sends a request to the engine and shows the result, or notifies the user if it is refused. */
  show(request: EngineUpdateRequest): void;
  /** Pauses and moves the cursor. If several seeks are waiting, only the newest is performed. */
  seek(request: EngineUpdateRequest): void;
  /** Notifies the user of `error` if it is a refusal or a cancellation. */
  reportError(error: unknown): void;
  /** Sets the playback clock to `time` immediately. */
  setClock(time: VirtualMs): void;
  /** Called just before another run replaces the current one. */
  beforeRunReplaced(): void;
  /** Called once the result of `request` is shown, so that a second cluster can follow. `before` is the previous frame. */
  afterUpdate(request: EngineUpdateRequest, before: Frame, update: EngineUpdate): Promise<void>;
}

/** The page's main cluster. It sends requests and commands to its simulation worker and shows the updates that come back. */
export class PrimaryCluster extends EngineBackedCluster {
  readonly #delegate: PrimaryClusterDelegate;
  readonly #supervisor: EngineSupervisor;
  readonly #commands: CommandQueue;
  /** Null until the first run with user code. While its module is loading this is a promise, and requests wait for it. */
  #code: UserCodeEngineRouter | Promise<UserCodeEngineRouter> | null = null;

  constructor(page: PageController, state: ClusterState, delegate: PrimaryClusterDelegate) {
    super(page, state);
    this.#delegate = delegate;
    this.#supervisor = new EngineSupervisor(page.store, delegate.startEngine, delegate.onLongCall, () => delegate.show({ op: 'tend' }));
    this.#commands = new CommandQueue({
      send: (given) => this.#sendCommands(given),
      busy: (change) => changePendingOperationCount(page.store, change),
    });
  }

  /** The engine's client. Reading it flushes the queued commands, so that later requests come after them. */
  get engine(): EngineClient {
    this.#commands.flush();
    return this.#supervisor.engine;
  }

  command(command: RunCommand): Promise<CommandResultIds | null> {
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
    const { story } = this.store.getState();
    if (story?.recording) return story.document;
    const savedRun = this.#supervisor.isUnresponsive ? this.toSavedRun() : null;
    return savedRun === null ? super.exportScenario() : (await import('../engine/exportSavedRun.ts')).savedRunToScenarioText(savedRun);
  }

  /**
   * Sends a request to the engine and shows the resulting update. With `withoutSecond`, the second cluster of a comparison
   * doesn't follow.
   * @throws RefusedError, CancelledError, EngineFailure or EngineClosedError
   */
  async sendRequest(request: EngineUpdateRequest, withoutSecond = false): Promise<EngineUpdate> {
    try {
      const update = await this.#routeRequest(request);
      const before = this.store.getState().frame;
      if (update.setup !== undefined && !update.isSameRun) this.#delegate.beforeRunReplaced();
      this.#handleUpdate(update);
      if (!withoutSecond) await this.#delegate.afterUpdate(request, before, update);
      return update;
    } catch (error) {
      this.page.pause();
      // The engine downloads what a request needs before it changes the run, so the open run is intact.
      if (error instanceof EngineFailure && describesFailedImport(error.message) && this.page.store.getState().phase === 'ready')
        throw new EngineRefusedError({ kind: 'downloadFailed' });
      if (!(error instanceof EngineRefusedError || error instanceof EngineCallCancelledError || error instanceof EngineClosedError)) {
        this.#supervisor.reportDeath(error instanceof EngineFailure ? error.report : formatErrorWithStack(error));
      }
      throw error;
    }
  }

  #routeRequest(request: EngineUpdateRequest): Promise<EngineUpdate> {
    const { engine } = this;
    const code = this.#code;
    if (code === null && !mayHaveCode(request)) return engine.update(request);
    return code === null || code instanceof Promise ? this.code().then((runs) => runs.update(request)) : code.update(request);
  }

  /** Returns the manager of runs with user code, loading its module on first use. */
  async code(): Promise<UserCodeEngineRouter> {
    this.#code ??= import('./code/codeRuns.ts').then(
      async ({ UserCodeEngineRouter }) => {
        await UserCodeEngineRouter.ready;
        return (this.#code = new UserCodeEngineRouter({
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
        throw new EngineRefusedError({ kind: 'sandboxFailed', error: describeError(error) });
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
  async #sendCommands(given: readonly IssuedCommand[]): Promise<readonly (CommandResultIds | null)[]> {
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
function mayHaveCode(request: EngineUpdateRequest): boolean {
  return /"code\\?"|\\u006/.test(JSON.stringify(request));
}

/** Shows notices for the remarks, refused commands, dead node workers and new branch that an update reports. */
function showUpdateNotices(page: PageController, { remarks = [], refusals = [], lost = [], left }: EngineUpdate): void {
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

function showLostProcessNotice(page: PageController, { node, reason, wasUp }: DeadNodeWorker): void {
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
