// The run on show, and the live nodes that carry it on.

import { present } from '../../base/assert.ts';
import { finish } from '../../base/pieces.ts';
import { drive, driveOne, EventLost, restore } from '../../hosts/drive.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import type { NodeId } from '../../raft/types.ts';
import { unlessAtLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/names.ts';
import type { LostProcess } from '../contract/engineProtocol.ts';
import type { Refused } from '../contract/refused.ts';
import { FrameBuilder } from './frameBuilder.ts';
import { type Checkpoint, History } from './history.ts';
import type { LongWork } from './longWork.ts';
import { type Bound, markerUpTo, type Replay, type ReplayedRun, replayFrom, replayPieces, watch, type World } from './replay.ts';

// The moment of a run that is shown, and the way to every other one that was played: in this branch or another, made again on this thread
// from the last checkpoint before it.

/** From here on a seek from the moment at hand may take so long that somebody calls it off, and wants to be back there. */
const FAR_EVENTS = 5000;

export class ShownRun {
  readonly frames = new FrameBuilder();
  branches: readonly History[] = [];
  /** Of the branch that is shown. */
  history: History = new History(0, 0, 0, null);
  /** What the host's nodes are running. */
  live: World | null = null;
  /** A moment of the past that is shown instead. */
  replay: Replay | null = null;
  lastHeard: TraceEvent | null = null;
  /** Nodes that were added in some branch: where the run goes on before that, their processes have to end. */
  readonly added = new Set<NodeId>();
  readonly #work: LongWork;

  constructor(work: LongWork) {
    this.#work = work;
  }

  get world(): World {
    return present(this.replay ?? this.live, 'a run');
  }

  /** Hears of what happens at the moment that is shown. */
  readonly heard = (event: TraceEvent): void => {
    this.lastHeard = event;
    if (event.command?.type === 'addNode') this.added.add(event.command.node);
    this.frames.heard(event);
  };

  /** Another run; no moment of it is shown yet. */
  begin(branches: readonly History[], shown: History): void {
    this.live = this.replay = null;
    this.branches = branches;
    this.history = shown;
    this.added.clear();
    this.frames.reset(false);
  }

  /** From the moment that is shown the run goes on as another branch. */
  branch(begunBy: RunCommand | null): void {
    const { simulation } = this.world;
    const id = Math.max(...this.branches.map((branch) => branch.id)) + 1;
    this.history = this.history.branch(id, simulation, begunBy);
    this.history.marker = markerUpTo(this.history);
    this.branches = [...this.branches, this.history];
    this.frames.forgetAfter(simulation.eventCount);
  }

  /** Shows another branch, at its end. @throws Cancelled: then it is as it was */
  async switchTo(history: History): Promise<void> {
    const before = { history: this.history, live: this.live, replay: this.replay };
    this.history = history;
    this.frames.reset(false);
    this.live = this.replay = null;
    try {
      await this.seek(history.endEvents, history.endTime);
    } catch (error) {
      Object.assign(this, before);
      this.frames.reset(false);
      throw error;
    }
  }

  /** Makes the moment of a checkpoint again on this thread, and shows it. */
  show(isWanted: Parameters<History['checkpointBefore']>[0]): void {
    this.#showAt(this.history.checkpointBefore(isWanted), null);
  }

  /** `earlier`: what led up to that moment, if it is at hand. */
  #showAt(point: Pick<Checkpoint, 'state' | 'checker' | 'tally'>, earlier: ReplayedRun | null): void {
    this.replay = replayFrom(point, () => this.history, this.heard, earlier);
    this.frames.reset(true);
  }

  /** Shows the moment after event `event`, and of it virtual time `time`, as far as nothing else happens by then. */
  async seek(event: EventId, time: VirtualMs): Promise<void> {
    const at = this.replay?.simulation.eventCount;
    const point = this.history.checkpointBefore((candidate) => candidate.eventCount <= event);
    // Where time has run on after that event, it stands before that again.
    const onward = at !== undefined && at < event && at >= point.eventCount;
    await this.#goTo(onward ? null : point, { events: event, time: Infinity }, event - (at ?? 0));
    this.runReplay({ events: event, time: Math.min(time, this.history.endTime) });
  }

  /** Shows the moment after `event`, at `time`, all at once. */
  standAt(event: EventId, time: VirtualMs): void {
    this.show((point) => point.eventCount <= event);
    this.runReplay({ events: event, time: Infinity });
    this.runReplay({ events: event, time });
  }

  /** Shows virtual time `time`, as far as the run has been played. */
  seekTime(time: VirtualMs): Promise<void> {
    const until = Math.max(0, Math.min(time, this.history.endTime));
    const shown = this.replay?.simulation;
    const point = this.history.checkpointBefore((candidate) => candidate.time <= until);
    const onward = shown !== undefined && shown.now <= until && shown.now >= point.time;
    const most = this.history.eventsBy(until) - (shown?.eventCount ?? 0);
    return this.#goTo(onward ? null : point, { events: this.history.endEvents, time: until }, most);
  }

  /** On to `bound`, from a checkpoint or (null) from the moment that is shown; called off on the way, that moment stays. */
  async #goTo(from: Checkpoint | null, bound: Bound, events: number): Promise<void> {
    const before = this.replay;
    const near = from === null && events <= FAR_EVENTS;
    if (from !== null) this.#showAt(from, null);
    else if (!near && before !== null) this.#showAt({ ...before, state: before.simulation.checkpoint() }, before.made);
    if (near) {
      this.runReplay(bound);
      return;
    }
    const { simulation, host } = present(this.replay, 'a replay');
    try {
      await this.#work.all(replayPieces(simulation, host, bound));
    } catch (error) {
      this.replay = before;
      this.frames.reset(true);
      throw error;
    }
  }

  /** A moment of the past is shown: on from there to `bound`, all at once. */
  runReplay(bound: Bound): void {
    const { simulation, host } = present(this.replay, 'a replay');
    finish(replayPieces(simulation, host, bound));
  }
}

// The nodes on the host, on which a run goes on: from the moment that is shown, which is handed to them. A process that is lost is a crash
// of the run.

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
