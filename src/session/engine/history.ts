// Stores what is needed to show any moment of a run again: its commands, periodic checkpoints and its most recent events. All
// other events are recomputed from a checkpoint (replay.ts), because retaining them would cost more time in garbage collection
// than simulating them again.

import type { Checker } from '../../checking/checker.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { SimulationState } from '../../simulation/simulationState.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { TraceEvent } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import { TraceChecksummer } from '../../trace/traceChecksums.ts';
import type { NodeRoleChange } from '../contract/dryRun.ts';
import { trimNodeRoleChanges, type RunEventSegment } from '../contract/runUpdates.ts';
import type { RunMetricsCounter } from './runMetricsCounter.ts';
import { ListChunkDeduplicator, estimateStateCopyCost, compactCheckpointState } from './compactState.ts';

/** Minimum number of events between two checkpoints. */
const MIN_CHECKPOINT_DISTANCE = 4000;
/**
 * Taking a checkpoint copies the whole state, so checkpoints of a large state are spaced out: at least one event per this many
 * items copied.
 */
const ITEMS_PER_EVENT = 20;
/**
 * Above this many checkpoints, every second one is dropped and new ones are taken half as often. That keeps them evenly spread
 * over the run.
 */
const MAX_CHECKPOINTS = 256;
/**
 * Maximum number of recent events held in memory. Few are needed, since the page receives new events every frame, and retained
 * events make garbage collection slower.
 */
const MAX_RECENT_EVENTS = 1000;

/** A complete copy of a run's state after some event, from which the simulation can be resumed. */
export interface SimulationCheckpoint {
  readonly time: VirtualMs;
  readonly eventCount: EventId;
  readonly state: SimulationState;
  readonly checker: Checker;
  readonly tally: RunMetricsCounter;
  /** The trace hashes of all events up to this checkpoint. Null if later events were already recorded when it was taken. */
  readonly marker: TraceChecksummer | null;
}

/**
 * The record of one branch (an alternative timeline) of a run: its commands, checkpoints and most recent events. A run that was
 * never branched has exactly one.
 */
export class BranchHistory {
  readonly id: number;
  /** Virtual time at which this branch forked from its parent; 0 for the first branch. */
  readonly partedAt: VirtualMs;
  /** Number of events that this branch shares with its parent. */
  partedAfter: EventId;
  /** The command that started this branch. Null for the first branch, and for one that was started without a command. */
  readonly begunBy: RunCommand | null;
  commands: readonly RecordedCommand[] = [];
  endTime: VirtualMs = 0;
  endEvents: EventId = 0;
  /** Oldest first. The first checkpoint is the start of the run. */
  #checkpoints: SimulationCheckpoint[] = [];
  /** Number of events from the latest checkpoint to the next one. */
  #distance = MIN_CHECKPOINT_DISTANCE;
  #minDistance = MIN_CHECKPOINT_DISTANCE;
  #chunkPool = new ListChunkDeduplicator();
  /** The most recent events, contiguous and ending at `endEvents`. */
  #recent: TraceEvent[] = [];
  /** Each node's status, role and term before the recent events, followed by the changes that those events made. */
  #changes: readonly NodeRoleChange[] = [];
  /** Hashes of this branch's events as they first happened, used to detect a replay that turns out differently. */
  marker = new TraceChecksummer();

  constructor(id: number, partedAt: VirtualMs, partedAfter: EventId, begunBy: RunCommand | null) {
    this.id = id;
    this.partedAt = partedAt;
    this.partedAfter = partedAfter;
    this.begunBy = begunBy;
  }

  /**
   * Gives `command` to `simulation` at its current time, and records it. Any idle time that had been played beyond this point is
   * discarded.
   */
  recordCommand(simulation: Simulation, command: RunCommand): void {
    this.endTime = simulation.now;
    simulation.recordCommand(command);
    this.commands = simulation.toRun().commands;
  }

  /**
   * Returns a new branch that shares this one's history up to the current event of `simulation`. The caller must still rebuild
   * its `marker`.
   */
  branch(id: number, simulation: Simulation, begunBy: RunCommand | null): BranchHistory {
    const { now, eventCount } = simulation;
    const child = new BranchHistory(id, now, eventCount, begunBy);
    child.#checkpoints = this.#checkpoints.filter((point) => point.eventCount <= eventCount);
    child.#distance = this.#distance;
    child.#minDistance = this.#minDistance;
    child.#chunkPool = this.#chunkPool;
    child.#recent = this.#recent.filter((event) => event.id <= eventCount);
    child.#changes = this.#changes.filter(({ event }) => event <= eventCount);
    child.commands = this.commands.filter((_, i) => i < simulation.commandsDone);
    child.endTime = now;
    child.endEvents = eventCount;
    return child;
  }

  /** Sets each node's status, role and term before the first event. */
  setInitialNodes(changes: readonly NodeRoleChange[]): void {
    this.#changes = changes;
  }

  /** Records a new event and the node changes that it caused. Does nothing for a replayed event that is already recorded. */
  addEvent(event: TraceEvent, changes: readonly NodeRoleChange[]): void {
    if (event.id <= this.endEvents) return;
    this.endEvents = event.id;
    this.endTime = Math.max(this.endTime, event.time);
    this.marker.add(event);
    this.#recent.push(event);
    if (changes.length > 0) this.#changes = [...this.#changes, ...changes];
    if (this.#recent.length <= MAX_RECENT_EVENTS) return;
    this.#recent = this.#recent.slice(MAX_RECENT_EVENTS / 2);
    this.#changes = trimNodeRoleChanges(this.#changes, this.#recent[0]?.id ?? 0);
  }

  /** Returns whether a checkpoint is due after `eventCount` events. */
  isCheckpointDue(eventCount: EventId): boolean {
    const last = this.#checkpoints.at(-1);
    return last === undefined || eventCount >= last.eventCount + this.#distance;
  }

  /** Stores a checkpoint and takes ownership of its state, which the caller must not use afterwards. */
  addCheckpoint({ state, ...point }: SimulationCheckpoint): void {
    const size = estimateStateCopyCost(state);
    const rebuild = compactCheckpointState(state, this.#chunkPool);
    this.#checkpoints.push({
      ...point,
      get state() {
        return rebuild();
      },
    });
    if (this.#checkpoints.length > MAX_CHECKPOINTS) {
      this.#checkpoints = this.#checkpoints.filter((_, i) => i % 2 === 0);
      this.#minDistance *= 2;
    }
    this.#distance = Math.max(this.#minDistance, size / ITEMS_PER_EVENT);
  }

  /** Returns the latest checkpoint that satisfies `isWanted`, or the first checkpoint if none does. */
  checkpointBefore(isWanted: (checkpoint: SimulationCheckpoint) => boolean): SimulationCheckpoint {
    const found = this.#checkpoints.findLast(isWanted) ?? this.#checkpoints[0];
    if (found === undefined) throw new Error('a run has a checkpoint at its start');
    return found;
  }

  /** Returns an upper bound on the number of events up to virtual time `time`. */
  maxEventsBy(time: VirtualMs): EventId {
    return this.#checkpoints.find((point) => point.time > time)?.eventCount ?? this.endEvents;
  }

  /** The number of events at exactly `endTime` since the last command. Null if time has advanced since the last event. */
  get eventsInLastInstant(): number | null {
    const commandAt = (this.commands.at(-1)?.afterEvents ?? -1) + 1;
    const before = this.#recent.findLastIndex(({ id, time }) => id <= commandAt || time !== this.endTime);
    const last = this.#recent.at(-1);
    return last?.time === this.endTime ? this.#recent.length - 1 - before : null;
  }

  /** The most recent events as they first happened, ending with the branch's last event. */
  get recentEvents(): readonly TraceEvent[] {
    return this.#recent;
  }

  /** Returns the events with ids `from` to `to` inclusive, or null if some of them are no longer in memory. */
  recentSegment(from: EventId, to: EventId): RunEventSegment | null {
    const first = this.#recent[0]?.id ?? this.endEvents + 1;
    if (from < first) return null;
    const changes = trimNodeRoleChanges(this.#changes, from).filter(({ event }) => event <= to);
    return { events: this.#recent.slice(from - first, to - first + 1), changes };
  }
}
