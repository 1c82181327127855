// Implements the second cluster of a side-by-side comparison. It has its own simulation worker and node workers, receives every
// command that the first cluster receives, and always shows the same moment.
//
// The first cluster owns the run. A command given on the second cluster is forwarded to the first, and comes back once it has
// been applied there. If the first run branches or is remade, the second is derived from it again. The second run may refuse a
// command, so command counts are translated between the two: if it refused one of three commands, "after command 3" in the first
// run is "after command 2" here. If the clusters have different steps, they share only the commands that the user adds.

import { WATCHDOG_TICK_INTERVAL_MS } from '../../../hosts/worker/watchdogTimer.ts';
import type { RunCommand } from '../../../trace/command.ts';
import type { EventId, VirtualMs } from '../../../trace/ids.ts';
import {
  applySetupChange,
  type RunIndependentPosition,
  type RunSimulatedSoFar,
  type SecondClusterRefusedCommand,
  isSameMoment,
  type ComparisonSetupChange,
  runStartMoment,
  applyChangeToCommands,
} from '../../contract/comparison.ts';
import type { CommandResultIds, EngineUpdate, IssuedCommand, EngineUpdateRequest } from '../../contract/engineProtocol.ts';
import type { Frame } from '../../contract/frame.ts';
import { convertCommandCount, noSeparateCommands } from '../../contract/separateCommands.ts';
import { translateCommandBetweenRuns } from '../../contract/translateCommand.ts';
import type { PageController } from '../../contract/page.ts';
import { emptyFrame } from '../../contract/pageState.ts';
import type { RefusalOrErrorMessage } from '../../contract/refusalReason.ts';
import { type EngineClient, type EngineListener, errorToFailure } from '../channel/engineClient.ts';
import { EngineBackedCluster } from '../engineCluster.ts';

/** The callbacks that the second cluster of a side-by-side comparison needs from the main cluster and the page. */
export interface ComparisonClusterDelegate {
  readonly page: PageController;
  played(): Promise<RunSimulatedSoFar>;
  /** Pauses playback and runs `work`, which moves the cursor. */
  show(work: () => Promise<void>): void;
  /** Moves the first cluster to `moment` without making the second cluster follow. */
  goTo(moment: RunIndependentPosition): Promise<unknown>;
  /** Reports that the second cluster has failed, which ends the comparison. */
  lost(reason: RefusalOrErrorMessage): void;
}

/** The second cluster of a side-by-side comparison. It differs from the first in its starting configuration or its steps. */
export class ComparisonCluster extends EngineBackedCluster {
  protected readonly engine: EngineClient;
  readonly #delegate: ComparisonClusterDelegate;
  readonly #change: ComparisonSetupChange;
  /** Maps a command's result in the first run to its result in this run. */
  readonly #results = new WeakMap<CommandResultIds, CommandResultIds>();
  /** The first cluster's moment to which this cluster was last synchronised. */
  #syncedMoment: RunIndependentPosition = runStartMoment;
  #separate = noSeparateCommands;
  /** Serialises operations, since the page may start the next one before the previous one has finished. */
  #queue: Promise<void> = Promise.resolve();

  constructor(delegate: ComparisonClusterDelegate, engine: EngineClient, change: ComparisonSetupChange) {
    super(delegate.page, {
      ...delegate.page.first.store.getState(),
      frame: emptyFrame,
      events: [],
      changes: [],
      selection: null,
      derived: { change, refused: [], separate: noSeparateCommands },
    });
    this.engine = engine;
    this.#delegate = delegate;
    this.#change = change;
  }

  /**
   * Derives this run from the first cluster's, and shows it at the same moment.
   * @throws RefusedError or EngineFailure
   */
  open(): Promise<void> {
    return this.#enqueue(() => this.#derive([]));
  }

  /** Brings this cluster up to date after the first cluster has completed `request`. `before` is the first cluster's previous frame. */
  syncAfter(request: EngineUpdateRequest, before: Frame, { results = [], left, lost }: EngineUpdate): Promise<void> {
    const { commands } = this.page.first.store.getState().frame.moment;
    const follow = (): Promise<void> => {
      if (['branch', 'part', 'remake'].includes(request.op) || left !== undefined || lost !== undefined) return this.#derive(results);
      if (request.op !== 'commands') return this.#catchUp();
      // A command cancels this cluster's remaining steps, even if the first cluster has none left.
      const hasStepsAhead = this.store.getState().frame.moment.commands < this.#separate.b.kept;
      return hasStepsAhead ? this.#derive(results) : this.#applyCommands(request.given, results, commands, before);
    };
    return this.#guarded(() => this.#enqueue(follow));
  }

  /** Returns whether this cluster's next event comes before the first cluster's. */
  isDueFirst(): boolean {
    const own = this.store.getState().frame.nextEventAt;
    const other = this.page.first.store.getState().frame.nextEventAt;
    return own !== null && (other === null || own < other);
  }

  /** Steps to this cluster's next event, and moves the first cluster to the same time. */
  stepAndSync(): Promise<void> {
    return this.#guarded(() => this.#enqueue(() => this.#moveAndSyncFirst({ op: 'step', node: null })));
  }

  /** Plays this cluster when the first has no events left, and moves the first cluster to the same time. */
  advanceAndSync(until: VirtualMs, budgetMs: number): Promise<void> {
    return this.#guarded(() => this.#enqueue(() => this.#moveAndSyncFirst({ op: 'advance', until, budgetMs })));
  }

  /** Handles the death of an idle node process in this cluster, which ends the comparison. */
  crashLostNodes(): Promise<void> {
    return this.#guarded(() =>
      this.#enqueue(async () => {
        this.#handleUpdate(await this.engine.update({ op: 'tend' }));
      }),
    );
  }

  /** Seeks to an event of this run, and moves the first cluster to the same time. */
  seekEvent(event: EventId, time: VirtualMs = 0): void {
    this.#delegate.show(() => this.#guarded(() => this.#enqueue(() => this.#moveAndSyncFirst({ op: 'seekEvent', event, time }))));
  }

  /** The commands that only the first cluster could apply. */
  get #refused(): readonly SecondClusterRefusedCommand[] {
    return this.store.getState().derived?.refused ?? [];
  }

  set #refused(refused: readonly SecondClusterRefusedCommand[]) {
    this.store.setState({ derived: { change: this.#change, refused, separate: this.#separate } });
  }

  async command(command: RunCommand): Promise<CommandResultIds | null> {
    const { first } = this.page;
    const translated = translateCommandBetweenRuns(command, this.store.getState().frame.inFlight, first.store.getState().frame.inFlight);
    if ('command' in translated) {
      const result = await first.command(translated.command);
      return result === null ? null : (this.#results.get(result) ?? null);
    }
    this.page.notify('info', { kind: 'refusedByA', reason: translated.refused });
    return null;
  }

  /** Moves to the first cluster's moment, after subtracting the refused commands from its command count. */
  async #catchUp(): Promise<void> {
    const { moment } = this.page.first.store.getState().frame;
    if (isSameMoment(moment, this.#syncedMoment)) return;
    this.#syncedMoment = moment;
    const refusedCount = this.#refused.filter(({ index }) => index < moment.commands).length;
    const commands = convertCommandCount(moment, this.#separate.a, this.#separate.b) - refusedCount;
    this.#handleUpdate(await this.engine.update({ op: 'follow', moment: { ...moment, commands } }));
  }

  /** Derives this run anew from the first cluster's. `firstResults` holds the results of the first run's newest commands. */
  async #derive(firstResults: readonly (CommandResultIds | null)[]): Promise<void> {
    const run = await this.#delegate.played();
    const setup = applySetupChange(run.setup, this.#change);
    const update = await this.engine.update({
      op: 'twin',
      run: applyChangeToCommands(run, this.#change),
      setup,
      steps: this.#change.steps,
    });
    this.#handleUpdate(update);
    this.#separate = update.separate ?? noSeparateCommands;
    this.#refused = update.refused ?? [];
    const done = firstResults.filter((result) => result !== null);
    this.#mapResults(done, update.results?.slice(-done.length) ?? []);
    this.#syncedMoment = runStartMoment;
    await this.#catchUp();
  }

  /**
   * Applies to this run the commands that the first cluster has just accepted. `commands` is the first run's total command count,
   * including these. Message ids are translated by comparing the messages in flight in both clusters before the commands.
   */
  async #applyCommands(
    all: readonly IssuedCommand[],
    firstResults: readonly (CommandResultIds | null)[],
    commands: number,
    before: Frame,
  ): Promise<void> {
    const given = all.filter((_, at) => firstResults[at] !== null);
    const first = commands - given.length;
    const here = this.store.getState().frame.inFlight;
    const translated = given.map(({ command }) => translateCommandBetweenRuns(command, before.inFlight, here));
    const reasons = translated.map((each) => ('refused' in each ? each.refused : null));
    const results: (CommandResultIds | null)[] = given.map(() => null);
    const toSend = given.flatMap(({ time }, at) => {
      const each = translated[at];
      return each !== undefined && 'command' in each ? [{ at, command: each.command, time }] : [];
    });
    if (toSend.length > 0) {
      const update = await this.engine.update({ op: 'commands', given: toSend.map(({ command, time }) => ({ command, time })) });
      this.#handleUpdate(update);
      for (const [i, { at }] of toSend.entries()) results[at] = update.results?.[i] ?? null;
      for (const { at, reason } of update.refusals ?? []) reasons[toSend[at]?.at ?? 0] = reason;
    }
    this.#mapResults(
      firstResults.filter((result) => result !== null),
      results,
    );
    const refused = given.flatMap((each, at) => {
      const reason = reasons[at] ?? null;
      return reason === null ? [] : [{ ...each, index: first + at, reason }];
    });
    if (refused.length > 0) this.#refused = [...this.#refused, ...refused];
    for (const { command, reason } of refused) this.page.notify('info', { kind: 'onlyInA', command, reason });
    this.#syncedMoment = runStartMoment;
    await this.#catchUp();
  }

  #mapResults(firstResults: readonly CommandResultIds[], here: readonly (CommandResultIds | null)[]): void {
    for (const [at, result] of firstResults.entries()) {
      const own = here[at] ?? null;
      if (own !== null) this.#results.set(result, own);
    }
  }

  async #moveAndSyncFirst(request: EngineUpdateRequest): Promise<void> {
    this.#handleUpdate(await this.engine.update(request));
    await this.#delegate.goTo({ time: this.store.getState().frame.time, commands: this.#commandCountInFirst(), events: null });
    this.#syncedMoment = this.page.first.store.getState().frame.moment;
  }

  /** Converts this cluster's command count into the first cluster's, by adding the commands that were refused up to this moment. */
  #commandCountInFirst(): number {
    const { moment } = this.store.getState().frame;
    return this.#refused.reduce(
      (commands, { index, time }) => (index < commands || (index === commands && time <= moment.time) ? commands + 1 : commands),
      convertCommandCount(moment, this.#separate.b, this.#separate.a),
    );
  }

  /**
   * Shows an update from this cluster's engine.
   * @throws Error if a node's process has died, because a derived run can't contain a crash that the first run lacks
   */
  #handleUpdate(update: EngineUpdate): void {
    for (const { node, reason } of update.lost ?? []) throw new Error(`${node} stopped: ${reason}`);
    this.applyUpdate(update);
  }

  #enqueue(work: () => Promise<void>): Promise<void> {
    const done = this.#queue.then(work);
    this.#queue = done.catch(() => undefined);
    return done;
  }

  /** Runs `work`, and ends the comparison if it fails. The first cluster's run is not affected. */
  async #guarded(work: () => Promise<void>): Promise<void> {
    try {
      await work();
    } catch (error) {
      this.#delegate.lost(errorToFailure(error));
    }
  }
}

/**
 * Returns the listener for the second engine. If it is silent the user is offered to end the comparison, and if it dies the
 * comparison ends. `crashLostNodes` and `onDeath` do nothing until the second cluster has started.
 */
export function createSecondEngineListener(
  page: PageController,
  onLongCall: EngineListener['onLongCall'],
  crashLostNodes: () => void,
  onDeath: (reason: string) => void,
): EngineListener {
  return {
    onSilence: (beats) => {
      if (beats === null) return;
      page.notify(
        'bad',
        { kind: 'twinSilent', seconds: (beats * WATCHDOG_TICK_INTERVAL_MS) / 1000 },
        {
          label: { kind: 'endComparison' },
          run: () => {
            page.endComparison();
          },
        },
      );
    },
    onDeath,
    onProcessLost: crashLostNodes,
    onLongCall,
  };
}
