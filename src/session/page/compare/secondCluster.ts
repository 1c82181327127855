// The second cluster of a comparison. It has an engine and node workers of its
// own, hears every command that the first one hears, and is always shown at the
// first one's moment. What is asked of it is asked of both.

import type { RunCommand } from '../../../trace/command.ts';
import type { EventId, VirtualMs } from '../../../trace/names.ts';
import {
  changedSetup,
  type Moment,
  type PlayedRun,
  type RefusedCommand,
  sameMoment,
  type SetupChange,
  startMoment,
} from '../../contract/comparing.ts';
import type { CommandResult, EngineUpdate, GivenCommand, UpdateRequest } from '../../contract/engineProtocol.ts';
import type { Frame } from '../../contract/frame.ts';
import { carryOver } from '../../contract/likeMessage.ts';
import type { Page } from '../../contract/page.ts';
import { emptyFrame } from '../../contract/pageState.ts';
import type { Failure } from '../../contract/refused.ts';
import { type EngineClient, failureOf } from '../channel/engineClient.ts';
import { EngineCluster } from '../engineCluster.ts';

/** What the second cluster needs of the first cluster and its page. */
export interface ComparisonHost {
  readonly page: Page;
  played(): Promise<PlayedRun>;
  /** Pauses, and has `work` show another moment. */
  show(work: () => Promise<void>): void;
  /** Goes to a moment without the second cluster following. */
  goTo(moment: Moment): Promise<unknown>;
  /** The second cluster's engine is broken. */
  lost(reason: Failure): void;
}

export class SecondCluster extends EngineCluster {
  protected readonly engine: EngineClient;
  readonly #host: ComparisonHost;
  readonly #change: SetupChange;
  /** What a command became here, by what it became in the first run. */
  readonly #results = new WeakMap<CommandResult, CommandResult>();
  /** The moment of the first cluster that is shown. */
  #at: Moment = startMoment;
  /** One thing after the other: the page may ask for the next before this one is done. */
  #work: Promise<void> = Promise.resolve();

  constructor(host: ComparisonHost, engine: EngineClient, change: SetupChange) {
    super(host.page, {
      ...host.page.first.store.getState(),
      frame: emptyFrame,
      events: [],
      changes: [],
      selection: null,
      derived: { change, refused: [] },
    });
    this.engine = engine;
    this.#host = host;
    this.#change = change;
  }

  /** Derives the run from the first one's and shows it at the same moment. @throws RefusedError, EngineFailure */
  open(): Promise<void> {
    return this.#inTurn(() => this.#derive([]));
  }

  /** The first cluster has done `request`; `before` is its frame before that. */
  after(request: UpdateRequest, before: Frame, { results = [], left, lost }: EngineUpdate): Promise<void> {
    const { commands } = this.page.first.store.getState().frame.moment;
    const follow = (): Promise<void> => {
      if (['branch', 'part', 'remake'].includes(request.op) || left !== undefined || lost !== undefined) return this.#derive(results);
      return request.op === 'commands' ? this.#carryOut(request.given, results, commands, before) : this.#catchUp();
    };
    return this.#guarded(() => this.#inTurn(follow));
  }

  /** Will the next event of the two runs be one of this one? */
  isNext(): boolean {
    const own = this.store.getState().frame.nextEventAt;
    const other = this.page.first.store.getState().frame.nextEventAt;
    return own !== null && (other === null || own < other);
  }

  /** Shows this run's next event; the first one only goes on in time. */
  stepFirst(): Promise<void> {
    return this.#guarded(() => this.#inTurn(() => this.#goFirst({ op: 'step', node: null })));
  }

  /** Plays on by itself where the first run has nothing left to do; the first one goes on in time. */
  advanceFirst(until: VirtualMs, budgetMs: number): Promise<void> {
    return this.#guarded(() => this.#inTurn(() => this.#goFirst({ op: 'advance', until, budgetMs })));
  }

  /** An idle process of this cluster was lost. */
  crashLost(): Promise<void> {
    return this.#guarded(() =>
      this.#inTurn(async () => {
        this.#take(await this.engine.update({ op: 'tend' }));
      }),
    );
  }

  /** Ends the workers. */
  close(): void {
    this.engine.close();
  }

  /** An event of this run; the first one is shown at the same time. */
  seekEvent(event: EventId, time: VirtualMs = 0): void {
    this.#host.show(() => this.#guarded(() => this.#inTurn(() => this.#goFirst({ op: 'seekEvent', event, time }))));
  }

  /** Commands that only the first cluster could carry out. */
  get #refused(): readonly RefusedCommand[] {
    return this.store.getState().derived?.refused ?? [];
  }

  set #refused(refused: readonly RefusedCommand[]) {
    this.store.setState({ derived: { change: this.#change, refused } });
  }

  async command(command: RunCommand): Promise<CommandResult | null> {
    const { first } = this.page;
    const carried = carryOver(command, this.store.getState().frame.inFlight, first.store.getState().frame.inFlight);
    if ('command' in carried) {
      const result = await first.command(carried.command);
      return result === null ? null : (this.#results.get(result) ?? null);
    }
    this.page.notify('info', { kind: 'refusedByA', reason: carried.refused });
    return null;
  }

  /** To the moment of the first cluster, told in the number of this run's own commands. */
  async #catchUp(): Promise<void> {
    const { moment } = this.page.first.store.getState().frame;
    if (sameMoment(moment, this.#at)) return;
    this.#at = moment;
    const without = this.#refused.filter(({ index }) => index < moment.commands).length;
    this.#take(await this.engine.update({ op: 'follow', moment: { ...moment, commands: moment.commands - without } }));
  }

  /** `led`: what the newest commands of the first run became there. */
  async #derive(led: readonly (CommandResult | null)[]): Promise<void> {
    const run = await this.#host.played();
    const setup = changedSetup(run.setup, this.#change);
    const update = await this.engine.update({ op: 'twin', run, setup });
    this.#take(update);
    this.#refused = update.refused ?? [];
    const done = led.filter((result) => result !== null);
    this.#remember(done, update.results?.slice(-done.length) ?? []);
    this.#at = startMoment;
    await this.#catchUp();
  }

  /**
   * Gives this run the commands that the first cluster has carried out, the newest of the `commands` that it has had by now;
   * the pictures of both before that say which messages are meant.
   */
  async #carryOut(all: readonly GivenCommand[], led: readonly (CommandResult | null)[], commands: number, before: Frame): Promise<void> {
    const given = all.filter((_, at) => led[at] !== null);
    const first = commands - given.length;
    const here = this.store.getState().frame.inFlight;
    const carried = given.map(({ command }) => carryOver(command, before.inFlight, here));
    const reasons = carried.map((each) => ('refused' in each ? each.refused : null));
    const results: (CommandResult | null)[] = given.map(() => null);
    const asked = given.flatMap(({ time }, at) => {
      const each = carried[at];
      return each !== undefined && 'command' in each ? [{ at, command: each.command, time }] : [];
    });
    if (asked.length > 0) {
      const update = await this.engine.update({ op: 'commands', given: asked.map(({ command, time }) => ({ command, time })) });
      this.#take(update);
      for (const [i, { at }] of asked.entries()) results[at] = update.results?.[i] ?? null;
      for (const { at, reason } of update.refusals ?? []) reasons[asked[at]?.at ?? 0] = reason;
    }
    this.#remember(
      led.filter((result) => result !== null),
      results,
    );
    const refused = given.flatMap((each, at) => {
      const reason = reasons[at] ?? null;
      return reason === null ? [] : [{ ...each, index: first + at, reason }];
    });
    if (refused.length > 0) this.#refused = [...this.#refused, ...refused];
    for (const { command, reason } of refused) this.page.notify('info', { kind: 'onlyInA', command, reason });
    this.#at = startMoment;
    await this.#catchUp();
  }

  #remember(led: readonly CommandResult[], here: readonly (CommandResult | null)[]): void {
    for (const [at, result] of led.entries()) {
      const own = here[at] ?? null;
      if (own !== null) this.#results.set(result, own);
    }
  }

  async #goFirst(request: UpdateRequest): Promise<void> {
    this.#take(await this.engine.update(request));
    await this.#host.goTo({ time: this.store.getState().frame.time, commands: this.#firstCommands(), events: null });
    this.#at = this.page.first.store.getState().frame.moment;
  }

  /** How many commands the first cluster has had where this one stands: those that it has had, and those refused until then. */
  #firstCommands(): number {
    const { moment } = this.store.getState().frame;
    return this.#refused.reduce(
      (commands, { index, time }) => (index < commands || (index === commands && time <= moment.time) ? commands + 1 : commands),
      moment.commands,
    );
  }

  /** @throws when one of its nodes was lost: this run decides nothing by itself, so it can't have a crash of its own */
  #take(update: EngineUpdate): void {
    for (const { node, reason } of update.lost ?? []) throw new Error(`${node} stopped: ${reason}`);
    this.show(update);
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#work.then(work);
    this.#work = done.catch(() => undefined);
    return done;
  }

  /** What goes wrong here ends the comparison, not the run. */
  async #guarded(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.#host.lost(failureOf(error));
    }
  }
}

// Starts the second cluster of a comparison; loaded when somebody compares.

/** A second cluster that stands where the first one stands. @throws RefusedError, EngineFailure, EngineGone */
export async function openSecondCluster(host: ComparisonHost, engine: EngineClient, change: SetupChange): Promise<SecondCluster> {
  const second = new SecondCluster(host, engine, change);
  try {
    await second.open();
    return second;
  } catch (error) {
    second.close();
    throw error;
  }
}
