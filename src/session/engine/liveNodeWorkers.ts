/**
 * Runs the nodes, normally in one worker each, while the simulation plays forwards, and records the death of a node's worker as a
 * crash.
 */
import { assertDefined } from '../../base/assert.ts';
import { runUntilTimeAsync, runOneEventAsync, EventLost, restoreCheckpointOnHost } from '../../hosts/drive.ts';
import { type NodeHost, ProcessLost } from '../../hosts/host.ts';
import { catchRunLimit } from '../../simulation/limits.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RunCommand } from '../../trace/command.ts';
import type { VirtualMs } from '../../trace/ids.ts';
import type { ClusterSetup } from '../../trace/run.ts';
import type { DeadNodeWorker } from '../contract/engineProtocol.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';
import { type CheckpointReplay, monitorSimulation, type MonitoredSimulation } from './replay.ts';
import type { SeekableRun } from './seekableRun.ts';

/**
 * Runs the nodes during live playback, normally in one worker each, so that the run can play forwards from the current playback
 * position. If a node's worker dies, that is recorded in the run as a crash.
 */
export class LiveNodeWorkers {
  readonly #makeHost: (cluster: ClusterSetup) => NodeHost;
  readonly #shown: SeekableRun;
  #host: NodeHost | null = null;
  /** Processes that have died since the last update, to be reported in the next one. */
  lost: DeadNodeWorker[] = [];

  constructor(makeHost: (cluster: ClusterSetup) => NodeHost, shown: SeekableRun) {
    this.#makeHost = makeHost;
    this.#shown = shown;
  }

  get host(): NodeHost {
    return assertDefined(this.#host, 'a host');
  }

  /** Obtains a host for a new run of `cluster`. The factory may return the previous host; otherwise the previous one is disposed of. */
  begin(cluster: ClusterSetup): void {
    const before = this.#host;
    this.#host = this.#makeHost(cluster);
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
  async stepOne(): Promise<EngineRefusalReason | null> {
    const { eventCount } = this.#shown.world.simulation;
    if (eventCount < this.#shown.history.endEvents) {
      await this.#shown.seek(eventCount + 1, 0);
      return null;
    }
    const { simulation } = await this.resume();
    return catchRunLimit<EngineRefusalReason | null>(async () => {
      const happened = await runOneEventAsync(simulation, this.host, Infinity);
      return happened ? null : { kind: 'atRest' };
    });
  }

  /**
   * Plays the live nodes until virtual time `until`, or until `shouldStop` returns true. Returns the simulation limit that
   * stopped the run, or null.
   */
  drive(simulation: Simulation, until: VirtualMs, shouldStop: () => boolean): Promise<EngineRefusalReason | null> {
    return catchRunLimit<EngineRefusalReason | null>(async () => {
      await runUntilTimeAsync(simulation, this.host, until, shouldStop);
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
  async #restoreOnHost({ simulation }: CheckpointReplay): Promise<Simulation> {
    for (;;) {
      try {
        return await restoreCheckpointOnHost(simulation.checkpoint(), this.host, this.#shown.history.commands);
      } catch (error) {
        if (!(error instanceof ProcessLost)) throw error;
        this.#crash(error);
      }
    }
  }
}
