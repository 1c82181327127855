/**
 * Manages runs with user code on the page. Once such a run has been requested, every request from the page's main cluster to its
 * simulation worker passes through here. This module has three jobs:
 *
 * - Consent: a request with untrusted code waits until the user agrees to run it.
 * - Choice of worker: a run with user code gets a sandboxed worker, and any other run gets the regular one. To switch, the
 *   request goes to a new worker, which replaces the old one only if it succeeds. Other requests wait meanwhile.
 * - Recovery: if user code gets stuck, its worker is terminated and the run is reopened in a new one.
 *
 * For example, a link with a stranger's code first shows a prompt. After the user's click a sandboxed worker opens the run, and
 * only then is the regular worker closed.
 */
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import { unrolled } from '../../../scenarios/decodedScenario.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { ClusterUserCode, RunSetup } from '../../../trace/run.ts';
import type {
  EngineChannel,
  EngineRequest,
  EngineUpdate,
  SavedRunCommands,
  SavedRun,
  EngineUpdateRequest,
} from '../../contract/engineProtocol.ts';
import type { PageController } from '../../contract/page.ts';
import type { CodeAwaitingConsent, UserCodeControls, RunRebuildOutcome } from '../../contract/pageCode.ts';
import { type SandboxChannel, openSandboxChannel } from '../../sandbox/sandboxChannel.ts';
import { startSandboxThread, type SandboxThreadFactory, type SandboxFailure } from '../../sandbox/sandboxThread.ts';
import { runAsPendingOperation } from '../busy.ts';
import { EngineCallCancelledError, type EngineClient, EngineClosedError, EngineRefusedError } from '../channel/engineClient.ts';
import { codeConsent, openTabs } from './consent.ts';
import { CodeChangeRerunState } from './codeChangeRerunState.ts';

/** The part of `EngineSupervisor` (primaryCluster.ts) that is needed to use and replace the first cluster's engine. */
interface SupervisedEngine {
  readonly engine: EngineClient;
  readonly isUnresponsive: boolean;
  createClient(line: EngineChannel): EngineClient;
  switchTo(engine: EngineClient, start: () => EngineChannel): void;
  recordBranches(run: SavedRunCommands): void;
  reportDeath(reason: string): void;
}

/** The callbacks and objects that `UserCodeEngineRouter` needs from the page's main cluster. */
export interface UserCodeRouterDelegate {
  readonly page: PageController;
  readonly supervisor: SupervisedEngine;
  /** Starts a regular engine, outside the sandbox. */
  readonly startRegularEngine: () => EngineChannel;
  /** Starts a sandboxed worker. Only tests set this. */
  readonly thread?: SandboxThreadFactory | undefined;
  /** Sends the queued commands to the engine. */
  flush(): void;
  /** Shows an update of the current run, without telling the page's run watchers that another run was opened. */
  show(update: EngineUpdate, request: EngineUpdateRequest): Promise<void>;
}

/** Queries that the page sends automatically and repeatedly, without a user action. */
const automaticQueries: readonly EngineRequest['op'][] = ['foresee', 'eventWith', 'handlerRun'];

/**
 * Routes the requests of the page's main cluster to a regular or a sandboxed simulation worker, asks for consent to run untrusted
 * code, and recovers from code that gets stuck.
 */
export class UserCodeEngineRouter implements UserCodeControls {
  /** Must be awaited first, because consent checks depend on knowing which other tabs are open. */
  static readonly ready = openTabs.ready;
  readonly #delegate: UserCodeRouterDelegate;
  readonly #remakeState: CodeChangeRerunState;
  /** The connection to the sandboxed engine that has the run. Null if the regular engine has it. */
  #line: SandboxChannel | null = null;
  /** The connection to the first cluster's most recently started sandboxed engine, which may not have the run yet. */
  #newest: SandboxChannel | null = null;
  /** Queries in which the current code got stuck. They are blocked, since repeating them would kill one engine after another. */
  readonly #blockedQueries = new Set<EngineRequest['op']>();
  /** Pending while the run is switching its engine or code. Other requests wait for it. */
  #pendingSwitch: Promise<unknown> | null = null;
  /** Incremented for each new source and each opened run, so that a remake can tell whether it has been superseded. */
  #generation = 0;
  #endHold: ((end: 'run' | 'drop', after?: Promise<unknown>) => void) | null = null;

  constructor(delegate: UserCodeRouterDelegate) {
    this.#delegate = delegate;
    this.#remakeState = new CodeChangeRerunState(delegate.page);
    if (typeof window === 'undefined') return;
    window.addEventListener('drawingfailed', () => {
      const run = delegate.page.toSavedRun();
      for (const { text } of run === null ? [] : codeInSavedRun(run)) codeConsent.recordRenderFailure(text);
    });
  }

  /** Starts another engine that can play the current run, for the second cluster of a comparison. */
  startCompatibleEngine(): EngineChannel {
    return this.#line === null
      ? this.#delegate.startRegularEngine()
      : openSandboxChannel(this.#delegate.thread ?? startSandboxThread, () => undefined);
  }

  /**
   * Sends a request like `EngineClient.update`, after obtaining consent and switching engines if the request needs that.
   * @throws RefusedError, CancelledError, EngineFailure or EngineClosedError
   */
  update(request: EngineUpdateRequest): Promise<EngineUpdate> {
    const codes = distinctCodeIn(request);
    const opens = ['open', 'scenario', 'twin', 'reopen'].includes(request.op);
    if (!opens && codes.length === 0) return this.#afterPendingSwitch(() => this.#delegate.supervisor.engine.update(request));
    const endPreviousHold = this.#endHold;
    const go = (): Promise<EngineUpdate> => {
      for (const { text } of codes) codeConsent.startProbation(text);
      return opens ? this.#open(request, codes.length > 0) : this.#sendCodeCommands(request);
    };
    const held = codes.filter(({ text }) => codeConsent.holdReason(text) !== null);
    const done = held.length === 0 ? go() : this.#awaitConsent(held).then(go);
    // Reject the previously held request only after this one has settled. Otherwise a page without a run would open its default
    // run in the meantime.
    endPreviousHold?.('drop', done);
    return done;
  }

  remake(code: ClusterUserCode | null): Promise<RunRebuildOutcome> {
    const { page } = this.#delegate;
    const generation = (this.#generation += 1);
    this.#newest?.cancel('remake');
    if (page.store.getState().codeAwaitingConsent?.why === 'stopped' && page.toSavedRun() !== null) this.#endHold?.('drop');
    if (code !== null) codeConsent.trust(code.text);
    if (code !== null && codeConsent.holdReason(code.text) !== null) {
      return this.#awaitConsent([code]).then(
        () => this.remake(code),
        () => 'stopped',
      );
    }
    const work = async (): Promise<RunRebuildOutcome> => {
      try {
        return await this.#remake(code, () => generation === this.#generation);
      } catch (error) {
        if (error instanceof EngineCallCancelledError || error instanceof EngineClosedError) return 'overtaken';
        if (!(error instanceof EngineRefusedError)) throw error;
        if (error.reason.kind === 'codeStuck') return 'stopped';
        page.notify('bad', { kind: 'refused', reason: error.reason });
        return 'failed';
      }
    };
    this.#delegate.flush();
    return runAsPendingOperation(page.store, () => this.#exclusively(work));
  }

  async #remake(code: ClusterUserCode | null, isWanted: () => boolean): Promise<RunRebuildOutcome> {
    const { page, supervisor } = this.#delegate;
    if (!isWanted()) return 'overtaken';
    if (page.toSavedRun() === null) return 'failed';
    // Replies come in order, so after this one all earlier requests have been shown.
    const played = supervisor.isUnresponsive ? null : await supervisor.engine.playedRun();
    const run = page.toSavedRun();
    if (run === null || !isWanted()) return 'overtaken';
    const request = this.#remakeState.buildRequest(run, code, played?.endInInstant ?? null);
    const needsNewEngine = this.#line === null || supervisor.isUnresponsive;
    const update = await (needsNewEngine ? this.#moveToNewEngine(request, true) : supervisor.engine.update(request));
    this.#blockedQueries.clear();
    // When the run moves to a new sandboxed engine, restart the comparison, since its second engine may not be able to run user code.
    const compared = needsNewEngine ? page.store.getState().compared : null;
    if (compared !== null) page.endComparison();
    await this.#remakeState.show(update, () => this.#showAsSameRun(update, request, update.remade));
    if (compared !== null) await page.compare(compared);
    return 'done';
  }

  #open(request: EngineUpdateRequest, hasCode: boolean): Promise<EngineUpdate> {
    this.#generation += 1;
    this.#newest?.cancel('remake');
    return this.#afterPendingSwitch(async () => {
      const keepsEngine = hasCode === (this.#line !== null);
      const update = await (keepsEngine
        ? this.#delegate.supervisor.engine.update(request)
        : this.#exclusively(() => this.#moveToNewEngine(request, hasCode)));
      // An edit that arrived while this run was opening was meant for the previous run.
      this.#generation += 1;
      this.#blockedQueries.clear();
      this.#remakeState.reset();
      return update;
    });
  }

  /** Sends commands that contain user code. A run without user code refuses them. */
  #sendCodeCommands(request: EngineUpdateRequest): Promise<EngineUpdate> {
    this.#blockedQueries.clear();
    return this.#afterPendingSwitch(() => this.#delegate.supervisor.engine.update(request));
  }

  /** Reopens the current run, unchanged, in a new sandboxed engine. */
  async #reopen(): Promise<void> {
    const run = this.#delegate.page.toSavedRun();
    if (run === null) return;
    const request = { op: 'reopen', run } as const;
    await this.#showAsSameRun({ ...(await this.#moveToNewEngine(request, true)), remarks: [] }, request, run);
  }

  /** Shows an update as the same run. An update carries the commands of one branch only, so those of the others are recorded from `all`. */
  #showAsSameRun(update: EngineUpdate, request: EngineUpdateRequest, all: SavedRunCommands | undefined): Promise<void> {
    const shown = this.#delegate.show({ ...update, isSameRun: true }, request);
    if (all !== undefined) this.#delegate.supervisor.recordBranches(all);
    return shown;
  }

  /** Sends `request` to a new engine. If it succeeds, that engine replaces the current one. If it fails, nothing changes. */
  async #moveToNewEngine(request: EngineUpdateRequest, sandboxed: boolean): Promise<EngineUpdate> {
    const { supervisor, startRegularEngine } = this.#delegate;
    const line = sandboxed ? this.#startInSandbox() : null;
    const engine: EngineClient = supervisor.createClient(line ?? startRegularEngine());
    try {
      const update = await engine.update(request);
      supervisor.switchTo(engine, sandboxed ? () => (this.#line = this.#startInSandbox()) : startRegularEngine);
      this.#line = line;
      return update;
    } catch (error) {
      engine.close();
      throw error;
    }
  }

  #startInSandbox(): SandboxChannel {
    const died = (death: SandboxFailure, op: EngineRequest['op'] | null): void => {
      if (line === this.#line) this.#handleDeath(death, op);
    };
    const line = openSandboxChannel(this.#delegate.thread ?? startSandboxThread, died, this.#blockedQueries);
    this.#newest = line;
    return line;
  }

  /**
   * Handles the death of the sandboxed engine during request `op`: that request is refused, and the run is reopened in a new
   * engine. If reopening fails too, the user decides what to do.
   */
  #handleDeath(death: SandboxFailure, op: EngineRequest['op'] | null): void {
    const { page, supervisor } = this.#delegate;
    const giveUp = (): void => supervisor.reportDeath(death.is === 'failed' ? death.error : 'its code did not come back, and was ended');
    // No request caused the death, so a new engine would die in the same way.
    if (op === null) return giveUp();
    if (automaticQueries.includes(op)) this.#blockedQueries.add(op);
    return void runAsPendingOperation(page.store, () => this.#exclusively(() => this.#reopen())).catch(giveUp);
  }

  /**
   * Asks the user for consent to run `codes`, and resolves when it is given.
   * @throws RefusedError if the user declines, or another request supersedes this one
   */
  #awaitConsent(codes: readonly ClusterUserCode[]): Promise<void> {
    const { page } = this.#delegate;
    return new Promise((resolve, reject) => {
      const end = (how: 'run' | 'drop', after: Promise<unknown> = Promise.resolve()): void => {
        if (this.#endHold === end) {
          this.#endHold = null;
          page.store.setState({ codeAwaitingConsent: null });
          if (how === 'run') for (const { text } of codes) codeConsent.allow(text);
          if (how === 'run') resolve();
        }
        const refuse = (): void => reject(new EngineRefusedError({ kind: 'codeNotRun' }));
        after.then(refuse, refuse);
      };
      const why = codes.some(({ text }) => codeConsent.holdReason(text) === 'stopped') ? 'stopped' : 'foreign';
      const heldCode: CodeAwaitingConsent = { codes, why, run: () => end('run'), drop: () => end('drop') };
      this.#endHold = end;
      page.pause();
      page.store.setState({ codeAwaitingConsent: heldCode });
    });
  }

  /** Runs `work` immediately, or after the pending switch of engine or code, so that requests stay in order. */
  #afterPendingSwitch<T>(work: () => Promise<T>): Promise<T> {
    return this.#pendingSwitch === null ? work() : this.#pendingSwitch.then(() => this.#afterPendingSwitch(work));
  }

  /** Runs `work` while holding back all other requests to the engine. */
  #exclusively<T>(work: () => Promise<T>): Promise<T> {
    return this.#afterPendingSwitch(() => {
      const done = work();
      const release = (): void => {
        this.#pendingSwitch = null;
      };
      this.#pendingSwitch = done.then(release, release);
      return done;
    });
  }
}

/** Returns all user code that `request` would run, without duplicates. */
function distinctCodeIn(request: EngineUpdateRequest): ClusterUserCode[] {
  const all = codeInRequest(request);
  return all.filter(({ text }, at) => all.findIndex((other) => other.text === text) === at);
}

function codeInRequest(request: EngineUpdateRequest): ClusterUserCode[] {
  if (request.op === 'open') return codeInRun(request.setup, []);
  if (request.op === 'commands') return codeInRun(null, request.given);
  if (request.op === 'twin') return [...codeInRun(request.setup, []), ...codeInRun(request.run.setup, request.run.commands)];
  if (request.op === 'reopen') return codeInSavedRun(request.run);
  return request.op === 'scenario' ? codeInDocument(request.text) : [];
}

function codeInSavedRun({ setup, branches }: SavedRun): ClusterUserCode[] {
  return branches.flatMap(({ commands }) => codeInRun(setup, commands));
}

function codeInRun(setup: RunSetup | null, commands: readonly { readonly command: RunCommand }[]): ClusterUserCode[] {
  const later = commands.flatMap(({ command }) => (command.type === 'code' ? [command] : []));
  return setup?.cluster.code === undefined ? later : [setup.cluster.code, ...later];
}

/**
 * Returns the user code in a scenario document. An unreadable document counts as having none, so it goes to the regular engine,
 * which runs no code and reports the error.
 */
function codeInDocument(text: string): ClusterUserCode[] {
  try {
    const { setup, steps } = decodeScenario(text);
    return codeInRun(
      setup,
      steps.flatMap(unrolled).filter((step) => step.kind === 'command'),
    );
  } catch {
    return [];
  }
}
