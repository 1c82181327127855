// Tracks which branch (alternative history) and position of the run the simulation worker is showing, and seeks by replaying from
// checkpoints on this thread.

import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import type { NodeId } from '../../raft/types.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { EngineUpdateBuilder } from './engineUpdateBuilder.ts';
import { type SimulationCheckpoint, BranchHistory } from './history.ts';
import type { CancellableWork } from './cancellableWork.ts';
import {
  type ReplayStopPoint,
  rebuildTraceHashes,
  type CheckpointReplay,
  type ReplayedEvents,
  startCheckpointReplay,
  replayResumably,
  type MonitoredSimulation,
} from './replay.ts';

/**
 * A forward seek over more events than this may take long enough to be cancelled, so it works on a copy and the previous moment
 * can be restored.
 */
const MAX_SYNC_SEEK_EVENTS = 5000;

/**
 * A run's branches (its alternative histories) and the playback position being shown. Seeks to any recorded position by replaying
 * on this thread from the last checkpoint before it.
 */
export class SeekableRun {
  readonly frames = new EngineUpdateBuilder();
  branches: readonly BranchHistory[] = [];
  /** The history of the branch being shown. */
  history: BranchHistory = new BranchHistory(0, 0, 0, null);
  /** The simulation whose nodes run on the host. It is out of date while `replay` is set. */
  live: MonitoredSimulation | null = null;
  /** The replayed moment that is shown instead of the live simulation. Null while the run is live. */
  replay: CheckpointReplay | null = null;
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
    this.history.marker = rebuildTraceHashes(this.history);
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
  #startReplayAt(point: Pick<SimulationCheckpoint, 'state' | 'checker' | 'tally'>, earlier: ReplayedEvents | null): void {
    this.replay = startCheckpointReplay(point, () => this.history, this.onEvent, earlier);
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
  async #replayTo(from: SimulationCheckpoint | null, bound: ReplayStopPoint, events: number): Promise<void> {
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
  replaySync(bound: ReplayStopPoint): void {
    const { simulation, host } = assertDefined(this.replay, 'a replay');
    runToCompletion(replayResumably(simulation, host, bound));
  }
}
