// Holds the two halves of the engine's state. `ShownRun` tracks the branch and moment being shown, and seeks by replaying from
// checkpoints on this thread. `LiveNodes` runs the nodes on the host when the run plays forwards, and records a node worker's
// death as a crash.

import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { driveUntil, driveOneEvent, EventLost, restoreOnHost } from '../../hosts/drive.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import type { NodeId } from '../../raft/types.ts';
import { catchRunLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { LostNodeProcess } from '../contract/engineProtocol.ts';
import type { RefusalReason } from '../contract/refusalReason.ts';
import { FrameBuilder } from './frameBuilder.ts';
import { type Checkpoint, BranchHistory } from './history.ts';
import type { CancellableWork } from './cancellableWork.ts';
import {
  type ReplayBound,
  rebuildTraceMarker,
  type Replay,
  type ReplayedEvents,
  startReplay,
  replayResumably,
  monitorSimulation,
  type MonitoredSimulation,
} from './replay.ts';

/**
 * A forward seek over more events than this may take long enough to be cancelled, so it works on a copy and the previous moment
 * can be restored.
 */
const MAX_SYNC_SEEK_EVENTS = 5000;

/**
 * The branches of a run and the cursor, the moment being shown. Seeks to any recorded moment by replaying on this thread from the
 * last checkpoint before it.
 */
export class ShownRun {
  readonly frames = new FrameBuilder();
  branches: readonly BranchHistory[] = [];
  /** The history of the branch being shown. */
  history: BranchHistory = new BranchHistory(0, 0, 0, null);
  /** The simulation whose nodes run on the host. It is out of date while `replay` is set. */
  live: MonitoredSimulation | null = null;
  /** The replayed moment that is shown instead of the live simulation. Null while the run is live. */
  replay: Replay | null = null;
  lastEvent: TraceEvent | null = null;
  /** Nodes that were added in any branch. Their processes must be stopped when the run resumes from a moment before they were added. */
  readonly addedNodes = new Set<NodeId>();
  readonly #work: CancellableWork;

  constructor(work: CancellableWork) {
    this.#work = work;
  }

  /** The simulation at the cursor, whether replayed or live. */
  get world(): MonitoredSimulation {
    return assertDefined(this.replay ?? this.live, 'a run');
  }

  /** Listener for the events of the simulation being shown. */
  readonly onEvent = (event: TraceEvent): void => {
    this.lastEvent = event;
    if (event.command?.type === 'addNode') this.addedNodes.add(event.command.node);
    this.frames.noteEvent(event);
  };

  /** Switches to another run. No moment is shown until the caller seeks to one. */
  begin(branches: readonly BranchHistory[], shown: BranchHistory): void {
    this.live = this.replay = null;
    this.branches = branches;
    this.history = shown;
    this.addedNodes.clear();
    this.frames.reset(false);
  }

  /** Starts a new branch at the cursor, and makes it the current one. */
  branch(begunBy: RunCommand | null): void {
    const { simulation } = this.world;
    const id = Math.max(...this.branches.map((branch) => branch.id)) + 1;
    this.history = this.history.branch(id, simulation, begunBy);
    this.history.marker = rebuildTraceMarker(this.history);
    this.branches = [...this.branches, this.history];
    this.frames.forgetAfter(simulation.eventCount);
  }

  /**
   * Switches to another branch and shows its end.
   * @throws WorkCancelledError, in which case the previous branch and moment are restored
   */
  async switchTo(history: BranchHistory): Promise<void> {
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

  /** Moves the cursor to the latest checkpoint that satisfies `isWanted`. */
  showCheckpoint(isWanted: Parameters<BranchHistory['checkpointBefore']>[0]): void {
    this.#startReplayAt(this.history.checkpointBefore(isWanted), null);
  }

  /** Starts a replay at `point`. `earlier` holds the events that led up to it, if they are available. */
  #startReplayAt(point: Pick<Checkpoint, 'state' | 'checker' | 'tally'>, earlier: ReplayedEvents | null): void {
    this.replay = startReplay(point, () => this.history, this.onEvent, earlier);
    this.frames.reset(true);
  }

  /** Moves the cursor to just after `event`. Virtual time then advances to `time`, provided that no other event is due before it. */
  async seek(event: EventId, time: VirtualMs): Promise<void> {
    const at = this.replay?.simulation.eventCount;
    const point = this.history.checkpointBefore((candidate) => candidate.eventCount <= event);
    // Restart from the checkpoint even if the cursor is already at `event`, because time may have advanced since that event.
    const canContinue = at !== undefined && at < event && at >= point.eventCount;
    await this.#replayTo(canContinue ? null : point, { events: event, time: Infinity }, event - (at ?? 0));
    this.replaySync({ events: event, time: Math.min(time, this.history.endTime) });
  }

  /** Moves the cursor to just after `event` and to virtual time `time`, synchronously and without a chance to cancel. */
  seekSync(event: EventId, time: VirtualMs): void {
    this.showCheckpoint((point) => point.eventCount <= event);
    this.replaySync({ events: event, time: Infinity });
    this.replaySync({ events: event, time });
  }

  /** Moves the cursor to virtual time `time`, clamped to the part of the run that has been played. */
  seekTime(time: VirtualMs): Promise<void> {
    const until = Math.max(0, Math.min(time, this.history.endTime));
    const shown = this.replay?.simulation;
    const point = this.history.checkpointBefore((candidate) => candidate.time <= until);
    const canContinue = shown !== undefined && shown.now <= until && shown.now >= point.time;
    const maxEvents = this.history.maxEventsBy(until) - (shown?.eventCount ?? 0);
    return this.#replayTo(canContinue ? null : point, { events: this.history.endEvents, time: until }, maxEvents);
  }

  /**
   * Replays to `bound` from the checkpoint `from`, or from the cursor if that is null. `events` estimates the distance. If the
   * replay is cancelled, the cursor stays where it was.
   */
  async #replayTo(from: Checkpoint | null, bound: ReplayBound, events: number): Promise<void> {
    const before = this.replay;
    const near = from === null && events <= MAX_SYNC_SEEK_EVENTS;
    if (from !== null) this.#startReplayAt(from, null);
    else if (!near && before !== null) this.#startReplayAt({ ...before, state: before.simulation.checkpoint() }, before.replayed);
    if (near) {
      this.replaySync(bound);
      return;
    }
    const { simulation, host } = assertDefined(this.replay, 'a replay');
    try {
      await this.#work.runToEnd(replayResumably(simulation, host, bound));
    } catch (error) {
      this.replay = before;
      this.frames.reset(true);
      throw error;
    }
  }

  /** Advances the current replay to `bound` synchronously. The run must not be live. */
  replaySync(bound: ReplayBound): void {
    const { simulation, host } = assertDefined(this.replay, 'a replay');
    runToCompletion(replayResumably(simulation, host, bound));
  }
}

/**
 * Runs the nodes on the host, normally one worker each, so that the run can play forwards from the cursor. If a node's worker
 * dies, that is recorded in the run as a crash.
 */
export class LiveNodes {
  readonly #makeHost: (bugs: readonly string[]) => NodeHost;
  readonly #shown: ShownRun;
  #host: NodeHost | null = null;
  /** Processes that have died since the last update, to be reported in the next one. */
  lost: LostNodeProcess[] = [];

  constructor(makeHost: (bugs: readonly string[]) => NodeHost, shown: ShownRun) {
    this.#makeHost = makeHost;
    this.#shown = shown;
  }

  get host(): NodeHost {
    return assertDefined(this.#host, 'a host');
  }

  /**
   * Obtains a host for a new run whose nodes have these bugs. The factory may return the previous host; otherwise the previous
   * one is disposed of.
   */
  begin(bugs: readonly string[]): void {
    const before = this.#host;
    this.#host = this.#makeHost(bugs);
    if (before !== this.#host) before?.dispose();
    this.lost = [];
  }

  /** Records a crash for every node whose process died while it was idle. */
  crashLostNodes(): void {
    // A replay doesn't use the processes. They are started again when the run resumes.
    const loss = this.#shown.replay === null ? this.host.lostWhileIdle() : null;
    if (loss === null) return;
    const { now: time, eventCount: events, commandsDone: commands } = this.#shown.world.simulation;
    this.replaceEventWithCrash(new EventLost(loss, { time, events, commands }));
  }

  /**
   * Recovers from a process that died in the middle of an event. The event can't be completed, since the node's part of it was
   * lost with the process. This rewinds to just before the event and records a crash command in its place, which keeps the run
   * reproducible.
   */
  replaceEventWithCrash({ loss, position }: EventLost): void {
    const commands = assertDefined(this.#shown.live, 'a run').simulation.toRun().commands.slice(0, position.commands);
    this.#shown.live = null;
    if (position.events >= this.#shown.history.endEvents) this.#shown.history.commands = commands;
    this.#shown.seekSync(position.events, position.time);
    // Crash any other nodes that died in the meantime too, or resuming would replace their processes silently.
    for (let next: ProcessLost | null = loss; next !== null; next = this.host.lostWhileIdle()) this.#crash(next);
  }

  /** Records a crash of the node at the cursor, which must be in a replay. */
  #crash({ node, message: reason }: ProcessLost): void {
    const { simulation } = assertDefined(this.#shown.replay, 'a replay');
    const command: RunCommand = { type: 'crash', node, reason };
    const wasUp = simulation.checkCommand(command) === null;
    this.host.stop(node);
    this.lost.push({ node, reason, wasUp });
    // The process failed while starting, so the node just stays down.
    if (!wasUp) return;
    if (simulation.eventCount < this.#shown.history.endEvents) this.#shown.branch(command);
    this.#shown.history.recordCommand(simulation, command);
    this.#shown.replaySync({ events: Infinity, time: simulation.now });
  }

  /**
   * Advances by one event: by replaying it if it is already recorded, otherwise on the live nodes. Returns the reason if no event
   * could happen, and null on success.
   */
  async stepOne(): Promise<RefusalReason | null> {
    const { eventCount } = this.#shown.world.simulation;
    if (eventCount < this.#shown.history.endEvents) {
      await this.#shown.seek(eventCount + 1, 0);
      return null;
    }
    const { simulation } = await this.resume();
    return catchRunLimit<RefusalReason | null>(async () => {
      const happened = await driveOneEvent(simulation, this.host, Infinity);
      return happened ? null : { kind: 'atRest' };
    });
  }

  /**
   * Plays the live nodes until virtual time `until`, or until `shouldStop` returns true. Returns the simulation limit that
   * stopped the run, or null.
   */
  drive(simulation: Simulation, until: VirtualMs, shouldStop: () => boolean): Promise<RefusalReason | null> {
    return catchRunLimit<RefusalReason | null>(async () => {
      await driveUntil(simulation, this.host, until, shouldStop);
      return null;
    });
  }

  /** Makes the run live by transferring the state at the cursor to the host's nodes. Does nothing if it is already live. */
  async resume(): Promise<MonitoredSimulation> {
    const replay = this.#shown.replay;
    if (replay === null) return this.#shown.world;
    const existingNodes = new Set(replay.simulation.observed.map(({ id }) => id));
    for (const id of this.#shown.addedNodes) if (!existingNodes.has(id)) this.host.stop(id);
    const simulation = await this.#restoreOnHost(replay);
    this.#shown.live = monitorSimulation(simulation, replay.checker, () => this.#shown.history, this.#shown.onEvent, replay.tally);
    this.#shown.replay = null;
    return this.#shown.live;
  }

  /** Restores the replayed state on the host. A node whose process fails to start is recorded as crashed, and the restore is retried. */
  async #restoreOnHost({ simulation }: Replay): Promise<Simulation> {
    for (;;) {
      try {
        return await restoreOnHost(simulation.checkpoint(), this.host, this.#shown.history.commands);
      } catch (error) {
        if (!(error instanceof ProcessLost)) throw error;
        this.#crash(error);
      }
    }
  }
}
