/**
 * Manages runs with user code on the page. Once such a run has been requested, every request of the first cluster passes through
 * here. This module has three jobs:
 *
 * - Consent: a request with untrusted code is held until the user agrees to run it.
 * - Choice of engine: a run with user code gets a sandboxed engine, and any other run gets the regular one. To switch, the
 *   request goes to a new engine, which replaces the old one only if it succeeds. Other requests wait meanwhile.
 * - Recovery: if user code gets stuck, its engine is terminated and the run is reopened in a new one.
 *
 * For example, a link with a stranger's code first shows a prompt. After the user's click a sandboxed engine opens the run, and
 * only then is the regular engine closed.
 */
import { decodeScenario } from '../../../scenarios/decode/decode.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { ClusterCode, RunSetup } from '../../../trace/run.ts';
import type {
  EngineChannel,
  EngineRequest,
  EngineUpdate,
  SavedRunCommands,
  SavedRun,
  UpdateRequest,
} from '../../contract/engineProtocol.ts';
import type { Page } from '../../contract/page.ts';
import type { CodeAwaitingConsent, UserCodeControls, RemakeOutcome } from '../../contract/pageCode.ts';
import { type SandboxLine, sandboxLine } from '../../sandbox/sandboxLine.ts';
import { sandboxThread, type StartThread, type ThreadDeath } from '../../sandbox/sandboxThread.ts';
import { whileBusy } from '../busy.ts';
import { CancelledError, type EngineClient, EngineGone, RefusedError } from '../channel/engineClient.ts';
import { consent, openTabs } from './consent.ts';
import { Remakes } from './remakes.ts';

/** The part of `EngineSupervisor` (firstCluster.ts) that is needed to use and replace the first cluster's engine. */
interface FirstEngine {
  readonly engine: EngineClient;
  readonly isTroubled: boolean;
  beside(line: EngineChannel): EngineClient;
  use(engine: EngineClient, start: () => EngineChannel): void;
  opened(run: SavedRunCommands): void;
  died(reason: string): void;
}

/** The callbacks and objects that `UserCodeRuns` needs from the first cluster. */
export interface CodePort {
  readonly page: Page;
  readonly care: FirstEngine;
  /** Starts a regular engine, outside the sandbox. */
  readonly plain: () => EngineChannel;
  /** Starts a sandboxed worker. Only tests set this. */
  readonly thread?: StartThread | undefined;
  /** Sends the queued commands to the engine. */
  flush(): void;
  /** Shows an update of the current run, without telling the page's run watchers that another run was opened. */
  show(update: EngineUpdate, request: UpdateRequest): Promise<void>;
}

/** Queries that the page sends automatically and repeatedly, without a user action. */
const questions: readonly EngineRequest['op'][] = ['foresee', 'eventWith', 'handlerRun'];

/**
 * Routes the first cluster's requests to a regular or a sandboxed engine, asks for consent to run untrusted code, and recovers
 * from code that gets stuck.
 */
export class CodeRuns implements UserCodeControls {
  /** Must be awaited first, because consent checks depend on knowing which other tabs are open. */
  static readonly ready = openTabs.ready;
  readonly #port: CodePort;
  readonly #remakes: Remakes;
  /** The connection to the sandboxed engine that has the run. Null if the regular engine has it. */
  #line: SandboxLine | null = null;
  /** The connection to the first cluster's most recently started sandboxed engine, which may not have the run yet. */
  #newest: SandboxLine | null = null;
  /** Queries in which the current code got stuck. They are blocked, since repeating them would kill one engine after another. */
  readonly #barred = new Set<EngineRequest['op']>();
  /** Pending while the run is switching its engine or code. Other requests wait for it. */
  #change: Promise<unknown> | null = null;
  /** Incremented for each new source and each opened run, so that a remake can tell whether it has been superseded. */
  #turn = 0;
  #endHold: ((end: 'run' | 'drop', after?: Promise<unknown>) => void) | null = null;

  constructor(port: CodePort) {
    this.#port = port;
    this.#remakes = new Remakes(port.page);
    if (typeof window === 'undefined') return;
    window.addEventListener('drawingfailed', () => {
      const run = port.page.toSavedRun();
      for (const { text } of run === null ? [] : codesOfKept(run)) consent.blame(text);
    });
  }

  /** Starts another engine that can play the current run, for the second cluster of a comparison. */
  startBeside(): EngineChannel {
    return this.#line === null ? this.#port.plain() : sandboxLine(this.#port.thread ?? sandboxThread, () => undefined);
  }

  /**
   * Sends a request like `EngineClient.update`, after obtaining consent and switching engines if the request needs that.
   * @throws RefusedError, CancelledError, EngineFailure or EngineClosedError
   */
  update(request: UpdateRequest): Promise<EngineUpdate> {
    const codes = codesIn(request);
    const opens = ['open', 'scenario', 'twin', 'reopen'].includes(request.op);
    if (!opens && codes.length === 0) return this.#inTurn(() => this.#port.care.engine.update(request));
    const older = this.#endHold;
    const go = (): Promise<EngineUpdate> => {
      for (const { text } of codes) consent.runs(text);
      return opens ? this.#open(request, codes.length > 0) : this.#give(request);
    };
    const held = codes.filter(({ text }) => consent.whyHeld(text) !== null);
    const done = held.length === 0 ? go() : this.#hold(held).then(go);
    // Reject the previously held request only after this one has settled. Otherwise a page without a run would open its default
    // run in the meantime.
    older?.('drop', done);
    return done;
  }

  remake(code: ClusterCode | null): Promise<RemakeOutcome> {
    const { page } = this.#port;
    const turn = (this.#turn += 1);
    this.#newest?.cancel('remake');
    if (page.store.getState().codeAwaitingConsent?.why === 'stopped' && page.toSavedRun() !== null) this.#endHold?.('drop');
    if (code !== null) consent.trust(code.text);
    if (code !== null && consent.whyHeld(code.text) !== null) {
      return this.#hold([code]).then(
        () => this.remake(code),
        () => 'stopped',
      );
    }
    const work = async (): Promise<RemakeOutcome> => {
      try {
        return await this.#remake(code, () => turn === this.#turn);
      } catch (error) {
        if (error instanceof CancelledError || error instanceof EngineGone) return 'overtaken';
        if (!(error instanceof RefusedError)) throw error;
        if (error.reason.kind === 'codeStuck') return 'stopped';
        page.notify('bad', { kind: 'refused', reason: error.reason });
        return 'failed';
      }
    };
    this.#port.flush();
    return whileBusy(page.store, () => this.#alone(work));
  }

  async #remake(code: ClusterCode | null, isWanted: () => boolean): Promise<RemakeOutcome> {
    const { page, care } = this.#port;
    if (!isWanted()) return 'overtaken';
    if (page.toSavedRun() === null) return 'failed';
    // Replies come in order, so after this one all earlier requests have been shown.
    const played = care.isTroubled ? null : await care.engine.played();
    const run = page.toSavedRun();
    if (run === null || !isWanted()) return 'overtaken';
    const request = this.#remakes.request(run, code, played?.endInInstant ?? null);
    const moves = this.#line === null || care.isTroubled;
    const update = await (moves ? this.#move(request, true) : care.engine.update(request));
    this.#barred.clear();
    // When the run moves to a new sandboxed engine, restart the comparison, since its second engine may not be able to run user code.
    const compared = moves ? page.store.getState().second?.store.getState().derived?.change : undefined;
    if (compared !== undefined) page.endComparison();
    await this.#remakes.show(update, () => this.#showWhole(update, request, update.remade));
    if (compared !== undefined) await page.compare(compared);
    return 'done';
  }

  #open(request: UpdateRequest, hasCode: boolean): Promise<EngineUpdate> {
    this.#turn += 1;
    this.#newest?.cancel('remake');
    return this.#inTurn(async () => {
      const stays = hasCode === (this.#line !== null);
      const update = await (stays ? this.#port.care.engine.update(request) : this.#alone(() => this.#move(request, hasCode)));
      this.#barred.clear();
      this.#remakes.forget();
      return update;
    });
  }

  /** Sends commands that contain user code. A run without user code refuses them. */
  #give(request: UpdateRequest): Promise<EngineUpdate> {
    this.#barred.clear();
    return this.#inTurn(() => this.#port.care.engine.update(request));
  }

  /** Reopens the current run, unchanged, in a new sandboxed engine. */
  async #reopen(): Promise<void> {
    const run = this.#port.page.toSavedRun();
    if (run === null) return;
    const request = { op: 'reopen', run } as const;
    await this.#showWhole({ ...(await this.#move(request, true)), remarks: [] }, request, run);
  }

  /** Shows an update as the same run. An update carries the commands of one branch only, so those of the others are recorded from `all`. */
  #showWhole(update: EngineUpdate, request: UpdateRequest, all: SavedRunCommands | undefined): Promise<void> {
    const shown = this.#port.show({ ...update, isSameRun: true }, request);
    if (all !== undefined) this.#port.care.opened(all);
    return shown;
  }

  /** Sends `request` to a new engine. If it succeeds, that engine replaces the current one. If it fails, nothing changes. */
  async #move(request: UpdateRequest, sandboxed: boolean): Promise<EngineUpdate> {
    const { care, plain } = this.#port;
    const line = sandboxed ? this.#startInSandbox() : null;
    const engine: EngineClient = care.beside(line ?? plain());
    try {
      const update = await engine.update(request);
      care.use(engine, sandboxed ? () => (this.#line = this.#startInSandbox()) : plain);
      this.#line = line;
      return update;
    } catch (error) {
      engine.close();
      throw error;
    }
  }

  #startInSandbox(): SandboxLine {
    const died = (death: ThreadDeath, op: EngineRequest['op'] | null): void => {
      if (line === this.#line) this.#died(death, op);
    };
    const line = sandboxLine(this.#port.thread ?? sandboxThread, died, this.#barred);
    this.#newest = line;
    return line;
  }

  /**
   * Handles the death of the sandboxed engine during request `op`: that request is refused, and the run is reopened in a new
   * engine. If reopening fails too, the user decides what to do.
   */
  #died(death: ThreadDeath, op: EngineRequest['op'] | null): void {
    const { page, care } = this.#port;
    const giveUp = (): void => care.died(death.is === 'failed' ? death.error : 'its code did not come back, and was ended');
    // No request caused the death, so a new engine would die in the same way.
    if (op === null) return giveUp();
    if (questions.includes(op)) this.#barred.add(op);
    return void whileBusy(page.store, () => this.#alone(() => this.#reopen())).catch(giveUp);
  }

  /**
   * Asks the user for consent to run `codes`, and resolves when it is given.
   * @throws RefusedError if the user declines, or another request supersedes this one
   */
  #hold(codes: readonly ClusterCode[]): Promise<void> {
    const { page } = this.#port;
    return new Promise((resolve, reject) => {
      const end = (how: 'run' | 'drop', after: Promise<unknown> = Promise.resolve()): void => {
        if (this.#endHold === end) {
          this.#endHold = null;
          page.store.setState({ codeAwaitingConsent: null });
          if (how === 'run') for (const { text } of codes) consent.allow(text);
          if (how === 'run') resolve();
        }
        const refuse = (): void => reject(new RefusedError({ kind: 'codeNotRun' }));
        after.then(refuse, refuse);
      };
      const why = codes.some(({ text }) => consent.whyHeld(text) === 'stopped') ? 'stopped' : 'foreign';
      const heldCode: CodeAwaitingConsent = { codes, why, run: () => end('run'), drop: () => end('drop') };
      this.#endHold = end;
      page.pause();
      page.store.setState({ codeAwaitingConsent: heldCode });
    });
  }

  /** Runs `work` immediately, or after the pending switch of engine or code, so that requests stay in order. */
  #inTurn<T>(work: () => Promise<T>): Promise<T> {
    return this.#change === null ? work() : this.#change.then(() => this.#inTurn(work));
  }

  /** Runs `work` while holding back all other requests to the engine. */
  #alone<T>(work: () => Promise<T>): Promise<T> {
    return this.#inTurn(() => {
      const done = work();
      const over = (): void => {
        this.#change = null;
      };
      this.#change = done.then(over, over);
      return done;
    });
  }
}

/** Returns all user code that `request` would run, without duplicates. */
function codesIn(request: UpdateRequest): ClusterCode[] {
  const all = codesOf(request);
  return all.filter(({ text }, at) => all.findIndex((other) => other.text === text) === at);
}

function codesOf(request: UpdateRequest): ClusterCode[] {
  if (request.op === 'open') return codesOfRun(request.setup, []);
  if (request.op === 'commands') return codesOfRun(null, request.given);
  if (request.op === 'twin') return [...codesOfRun(request.setup, []), ...codesOfRun(request.run.setup, request.run.commands)];
  if (request.op === 'reopen') return codesOfKept(request.run);
  return request.op === 'scenario' ? codesOfDocument(request.text) : [];
}

function codesOfKept({ setup, branches }: SavedRun): ClusterCode[] {
  return branches.flatMap(({ commands }) => codesOfRun(setup, commands));
}

function codesOfRun(setup: RunSetup | null, commands: readonly { readonly command: RunCommand }[]): ClusterCode[] {
  const later = commands.flatMap(({ command }) => (command.type === 'code' ? [command] : []));
  return setup?.cluster.code === undefined ? later : [setup.cluster.code, ...later];
}

/**
 * Returns the user code in a scenario document. An unreadable document counts as having none, so it goes to the regular engine,
 * which runs no code and reports the error.
 */
function codesOfDocument(text: string): ClusterCode[] {
  try {
    const { setup, steps } = decodeScenario(text);
    return codesOfRun(
      setup,
      steps.filter((step) => step.kind === 'command'),
    );
  } catch {
    return [];
  }
}
