/**
 * The nodes on the host, on which a run goes on: from the moment that is shown, which is handed to them. A process that is
 * lost is a crash of the run.
 */
import { present } from '../../base/assert.ts';
import { drive, driveOne, EventLost, restore } from '../../hosts/drive.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import { unlessAtLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/names.ts';
import type { LostProcess } from '../contract/engineProtocol.ts';
import type { Refused } from '../contract/refused.ts';
import type { Replay } from './replay.ts';
import type { ShownRun } from './shownRun.ts';
import { watch, type World } from './world.ts';

export class LiveNodes {
  readonly #makeHost: (bugs: readonly string[]) => NodeHost;
  readonly #shown: ShownRun;
  #host: NodeHost | null = null;
  /** Processes that were lost, which the next update will say. */
  lost: LostProcess[] = [];

  constructor(makeHost: (bugs: readonly string[]) => NodeHost, shown: ShownRun) {
    this.#makeHost = makeHost;
    this.#shown = shown;
  }

  get host(): NodeHost {
    return present(this.#host, 'a host');
  }

  /** A host for another run, whose nodes go by these bugs. It may be the one before. */
  begin(bugs: readonly string[]): void {
    const before = this.#host;
    this.#host = this.#makeHost(bugs);
    if (before !== this.#host) before?.dispose();
    this.lost = [];
  }

  /** Processes that were lost while nothing was asked of them crash now. */
  crashLost(): void {
    // Of a moment of the past no process is needed: they come up when the run goes on from there.
    const loss = this.#shown.replay === null ? this.host.idleLoss() : null;
    if (loss === null) return;
    const { now: time, eventCount: events, commandsDone: commands } = this.#shown.world.simulation;
    this.crashOf(new EventLost(loss, { time, events, commands }));
  }

  /**
   * Goes back to before the event that never came to its end (its node's share of it is nowhere but in the lost process),
   * and makes the crash what happened instead: a command, so that the run can be made again.
   */
  crashOf({ loss, stood }: EventLost): void {
    const commands = present(this.#shown.live, 'a run').simulation.run().commands.slice(0, stood.commands);
    this.#shown.live = null;
    if (stood.events >= this.#shown.history.endEvents) this.#shown.history.commands = commands;
    this.#shown.standAt(stood.events, stood.time);
    // Others may have died meanwhile: the hand-over would replace them without a word.
    for (let next: ProcessLost | null = loss; next !== null; next = this.host.idleLoss()) this.#crash(next);
  }

  /** The node crashes at the moment of the past that is shown. */
  #crash({ node, message: reason }: ProcessLost): void {
    const { simulation } = present(this.#shown.replay, 'a replay');
    const command: RunCommand = { type: 'crash', node, reason };
    const wasUp = simulation.whyNot(command) === null;
    this.host.stop(node);
    this.lost.push({ node, reason, wasUp });
    // It was to be started, and is as down as before.
    if (!wasUp) return;
    if (simulation.eventCount < this.#shown.history.endEvents) this.#shown.branch(command);
    this.#shown.history.record(simulation, command);
    this.#shown.runReplay({ events: Infinity, time: simulation.now });
  }

  /** Known future is shown on this thread; beyond it the run goes on. Gives why nothing more happens, or null. */
  async stepOne(): Promise<Refused | null> {
    const { eventCount } = this.#shown.world.simulation;
    if (eventCount < this.#shown.history.endEvents) {
      await this.#shown.seek(eventCount + 1, 0);
      return null;
    }
    const { simulation } = await this.resume();
    return unlessAtLimit<Refused | null>(async () => {
      const happened = await driveOne(simulation, this.host, Infinity);
      return happened ? null : { kind: 'atRest' };
    });
  }

  /** Plays on to `until`; says why, when the run became too large to go on. */
  drive(simulation: Simulation, until: VirtualMs, enough: () => boolean): Promise<Refused | null> {
    return unlessAtLimit<Refused | null>(async () => {
      await drive(simulation, this.host, until, enough);
      return null;
    });
  }

  /** Hands the moment that is shown to the host's nodes, so that the run goes on from there. */
  async resume(): Promise<World> {
    const replay = this.#shown.replay;
    if (replay === null) return this.#shown.world;
    const there = new Set(replay.simulation.observed.map(({ id }) => id));
    for (const id of this.#shown.added) if (!there.has(id)) this.host.stop(id);
    const simulation = await this.#handOver(replay);
    this.#shown.live = watch(simulation, replay.checker, () => this.#shown.history, this.#shown.heard, replay.tally);
    this.#shown.replay = null;
    return this.#shown.live;
  }

  /** Nodes whose process doesn't come up crash at this moment. */
  async #handOver({ simulation }: Replay): Promise<Simulation> {
    for (;;) {
      try {
        return await restore(simulation.checkpoint(), this.host, this.#shown.history.commands);
      } catch (error) {
        if (!(error instanceof ProcessLost)) throw error;
        this.#crash(error);
      }
    }
  }
}
