// The engine implements the operations that the page can request on a run: open, play, step, seek, apply commands and switch
// branches. Each returns an `EngineUpdate` with only what has changed on screen. The engine lives in the network worker, or in a
// sandbox worker if the run has user code.
//
// The moment being shown is called the cursor, and the engine is in one of two states:
//
// - Live: the nodes run on the host, normally one worker each, and playing produces new events (`LiveNodeWorkers`).
// - Replaying: the cursor is at a recorded moment, which is recomputed on this thread from the nearest checkpoint (`SeekableRun`).
//
// Seeking switches to replaying. Playing or applying a command hands the replayed state back to the host. For example, if the
// user seeks to event 40 of 100 and crashes a node, the engine starts a new branch after event 40 and keeps the old one.

import { assertDefined } from '../../base/assert.ts';
import { runToCompletion } from '../../base/resumable.ts';
import { runOneEventAsync, EventLost } from '../../hosts/drive.ts';
import type { NodeHost } from '../../hosts/host.ts';
import { SameThreadHost, restoreSameThreadRun, runOneEvent } from '../../hosts/inline/sameThreadHost.ts';
import type { NodeId } from '../../raft/types.ts';
import { captureRunForExport, type ExportedRun } from '../../scenarios/export/exportedRun.ts';
import type { Simulation } from '../../simulation/simulation.ts';
import type { RecordedCommand, RunCommand } from '../../trace/command.ts';
import type { StepUnit } from '../../trace/stepUnit.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { ClusterSetup, RunSetup } from '../../trace/run.ts';
import type { WorkProgress } from '../../trace/workProgress.ts';
import type { RunIndependentPosition, RunSimulatedSoFar } from '../contract/comparison.ts';
import type {
  CommandResultIds,
  EngineNotice,
  EngineUpdate,
  IssuedCommand,
  SavedRun,
  RefusedCommandInBatch,
} from '../contract/engineProtocol.ts';
import type { EngineRefusalReason } from '../contract/refusalReason.ts';
import type { RunStory } from '../contract/runStory.ts';
import { findNextEvent, findPreviousEvent } from './eventSearch.ts';
import type { BranchHistory } from './history.ts';
import { CancellableWork, RequestRefusedError } from './cancellableWork.ts';
import { playRecordedRun, startRecordedRun, type OffscreenRun, predictCommandResultIds, type RunToOpen } from './prepareRun.ts';
import { canPlayForwardTo, advanceToMoment } from './moments.ts';
import { simulationProgress, replayResumably, type MonitoredSimulation } from './replay.ts';
import { SeekableRun } from './seekableRun.ts';
import { loadLabTracker } from './lazyLabTracker.ts';
import { LiveNodeWorkers } from './liveNodeWorkers.ts';

/** Maximum number of events that a step looks ahead for its target. */
const MAX_STEP_EVENTS = 20_000;

/**
 * The simulation engine: plays one cluster's run and, after each operation, reports the changes that the UI must show. Calls must
 * not overlap.
 */
export class Engine {
  readonly #clock: () => number;
  readonly #run: SeekableRun;
  readonly #nodes: LiveNodeWorkers;
  #setup: RunSetup | null = null;
  #title: string | null = null;
  /** The story that `showBranches` was given for the open run. A recording has its document there. */
  story: RunStory | null = null;
  /** Runs long operations, so that they report their progress and can be cancelled. */
  readonly work: CancellableWork;

  /**
   * @param clock returns real time in ms. It only decides when to pause or stop, and never affects the events of a run.
   * @param yieldToEventLoop lets the worker receive messages, such as a cancellation
   */
  constructor(
    makeHost: (cluster: ClusterSetup) => NodeHost,
    clock: () => number,
    yieldToEventLoop: () => Promise<void> = () => Promise.resolve(),
  ) {
    this.#clock = clock;
    this.work = new CancellableWork(clock, yieldToEventLoop);
    this.#run = new SeekableRun(this.work);
    this.#nodes = new LiveNodeWorkers(makeHost, this.#run);
  }

  /** Opens a run and shows its start. */
  async open({ setup, title = null, commands = [], until = null }: RunToOpen): Promise<EngineUpdate> {
    await loadLabTracker(setup);
    const prepared = startRecordedRun(setup, commands);
    if (until !== null) await this.work.runToEnd(playRecordedRun(prepared, until));
    return this.openPrepared(prepared, { title, known: until !== null });
  }

  /** Shows the start of a prepared run. Pass `known` if its events are already recorded; the live nodes are then not started yet. */
  async openPrepared({ setup, history }: OffscreenRun, { title, known }: { title: string | null; known: boolean }): Promise<EngineUpdate> {
    this.#beginRun(setup, title, [history], history);
    this.#run.showCheckpoint((point) => point.eventCount === 0);
    if (!known) await this.#nodes.resume();
    return { ...this.#buildUpdate(), setup, title };
  }

  /**
   * Reopens a saved run with all its branches, at the moment that was shown when it was saved.
   * @throws RequestRefusedError if the run can't be reproduced
   */
  async reopen(run: SavedRun): Promise<EngineUpdate> {
    const { replaySavedRunBranches } = await import('./prepareSavedRun.ts');
    const { histories, shown, divergence } = await replaySavedRunBranches(run, this.work);
    const remarks: EngineNotice[] = divergence === null ? [] : [{ tone: 'info', fact: { kind: 'playsDifferently', ...divergence } }];
    return { ...this.showBranches(run, histories, shown), remarks };
  }

  /** Shows a run whose branches have already been replayed, at the cursor position stored in the saved run. */
  showBranches(
    { setup, title, story, events, time }: Omit<SavedRun, 'branches' | 'branch'>,
    histories: readonly BranchHistory[],
    shown: BranchHistory,
  ): EngineUpdate {
    this.#beginRun(setup, title, histories, shown);
    this.story = story;
    this.#run.seekSync(events, time);
    return { ...this.#buildUpdate(), setup, title, ...(story === null ? null : { story }) };
  }

  /**
   * Plays until virtual time `until`, but for at most `budgetMs` of real time and no further than event `lastEvent`. Steps that
   * node workers have already started are completed, so the run may overshoot by a few events.
   */
  advance(until: VirtualMs, budgetMs: number, lastEvent: EventId = Infinity): Promise<EngineUpdate> {
    return this.#catchLostNodes(async () => {
      const { simulation } = await this.#nodes.resume();
      const stopAt = this.#clock() + budgetMs;
      const before = simulation.eventCount;
      const stopped = await this.#nodes.drive(simulation, until, () => simulation.eventCount >= lastEvent || this.#clock() >= stopAt);
      if (simulation.eventCount === lastEvent) simulation.waitUntil(until);
      // If the run reached a limit after making progress, show that progress first. The next call makes none and is refused.
      if (stopped !== null && simulation.eventCount === before) throw new RequestRefusedError(stopped);
      return this.#buildUpdate();
    });
  }

  /** Records a crash for every node whose worker died while it was idle. */
  crashLostNodes(): EngineUpdate {
    this.#nodes.crashLostNodes();
    return this.#buildUpdate();
  }

  /** Advances by one event, or to the next event at `node` if a node is given. */
  step(node: NodeId | null): Promise<EngineUpdate> {
    return this.#catchLostNodes(async () => {
      // The loop is bounded because the node may never have another event.
      for (let steps = 0; steps < MAX_STEP_EVENTS; steps += 1) {
        const stopped = await this.#nodes.stepOne();
        if (stopped !== null && steps === 0) throw new RequestRefusedError(stopped);
        if (stopped !== null) break;
        if (node === null || this.#run.lastEvent?.node === node) break;
        if (!(await this.work.shouldContinue(this.#progress))) break;
      }
      return this.#buildUpdate();
    });
  }

  /**
   * Advances to the next event that matches the step unit, playing beyond the recorded events if necessary.
   * @throws RequestRefusedError if there is no such event within the search limit
   */
  async stepTo(stepUnit: StepUnit): Promise<EngineUpdate> {
    const { simulation, checker } = this.#current;
    const { commands, endEvents } = this.#run.history;
    const last = Math.max(endEvents, simulation.eventCount + MAX_STEP_EVENTS);
    const { event, until } = await this.work.runToEnd(findNextEvent({ state: simulation.checkpoint(), checker }, commands, stepUnit, last));
    if (event === null) throw new RequestRefusedError({ kind: 'noneAhead', grain: stepUnit, until });
    return this.#catchLostNodes(async () => {
      if (simulation.eventCount < endEvents) await this.#run.seek(Math.min(event, endEvents), 0);
      while (this.#current.simulation.eventCount < event && (await this.#nodes.stepOne()) === null) {
        if (!(await this.work.shouldContinue(this.#progress))) break;
      }
      return this.#buildUpdate();
    });
  }

  /** Goes back to the previous event that matches the step unit, or to the start if there is none. */
  async stepBackTo(stepUnit: StepUnit): Promise<EngineUpdate> {
    const event = await this.work.runToEnd(findPreviousEvent(this.#run.history, stepUnit, this.#current.simulation));
    return this.seekEvent(event ?? 0);
  }

  /**
   * Moves the cursor to just after `event` (0 for the start, Infinity for the last recorded event). Virtual time then advances to
   * `time`, provided that no other event is due before it.
   */
  async seekEvent(event: EventId, time: VirtualMs = 0): Promise<EngineUpdate> {
    await this.#run.seek(Math.max(0, Math.min(event, this.#run.history.endEvents)), time);
    return this.#buildUpdate();
  }

  /** Moves the cursor to virtual time `time`, clamped to the part of the run that has been played. */
  async seekTime(time: VirtualMs): Promise<EngineUpdate> {
    await this.#run.seekTime(time);
    return this.#buildUpdate();
  }

  /**
   * Records and applies a batch of commands in order, each at the virtual time at which the user gave it. A command for the
   * current time goes directly after the event at the cursor, before any other events of the same instant. The resulting run is
   * the same as if each command had been sent separately.
   */
  async applyCommands(given: readonly IssuedCommand[]): Promise<EngineUpdate> {
    const results: (CommandResultIds | null)[] = [];
    const refusals: RefusedCommandInBatch[] = [];
    let left: EngineUpdate['left'];
    for (const [at, { command, time }] of given.entries()) {
      const before = this.#run.history;
      try {
        const result = await this.#applyCommand(command, time);
        const refused = 'kind' in result;
        results.push(refused ? null : result);
        if (refused) refusals.push({ at, reason: result });
      } catch (error) {
        // A node's worker died during the command. Record that as a crash, and leave the command out of the run.
        if (!(error instanceof EventLost)) throw error;
        this.#nodes.replaceEventWithCrash(error);
        results.push(null);
        continue;
      }
      const { partedAfter, partedAt } = this.#run.history;
      if (this.#run.history !== before) left ??= { branch: before.id, afterEvents: partedAfter, at: partedAt };
    }
    return { ...this.#buildUpdate(), results, ...(refusals.length === 0 ? null : { refusals }), ...(left === undefined ? null : { left }) };
  }

  /** Applies one command at virtual time `time`. Returns its result, or the reason why it is refused. */
  async #applyCommand(command: RunCommand, time: VirtualMs): Promise<CommandResultIds | EngineRefusalReason> {
    const { simulation: shown } = this.#current;
    const later = time > shown.now;
    // Check a command for a later time on a copy, so that a refusal leaves the real run unchanged.
    const reason = await findCommandRefusal(later ? simulationAt(shown, time, this.#run.history.commands) : shown, command);
    if (reason !== null) return reason;
    const { endEvents, endTime } = this.#run.history;
    if (later && this.#run.replay !== null) this.#run.replaySync({ events: endEvents, time: Math.min(time, endTime) });
    const { simulation } = await this.#nodes.resume();
    if (later) await this.#nodes.drive(simulation, time, () => false);
    const changed = await findCommandRefusal(simulation, command);
    if (changed !== null) return changed;
    if (simulation.eventCount < endEvents) this.#run.branch(command);
    const result = predictCommandResultIds(simulation, command);
    this.#run.history.recordCommand(simulation, command);
    // Include the command's immediate effects: a manually delivered message arrives, and a write with no delay completes.
    await this.#nodes.drive(simulation, simulation.now, () => false);
    return result;
  }

  /**
   * Continues the run from the cursor without the events recorded after it, which stay in the old branch. In manual mode, `time`
   * also moves virtual time forward (see `advanceManualTime`).
   */
  async branchAtCursor(time?: VirtualMs): Promise<EngineUpdate> {
    if (this.#current.simulation.eventCount < this.#run.history.endEvents) this.#run.branch(null);
    const { simulation } = await this.#nodes.resume();
    if (time !== undefined) simulation.advanceManualTime(time);
    return this.#buildUpdate();
  }

  /** Switches to another branch and shows its end. */
  async switchBranch(id: number): Promise<EngineUpdate> {
    const history = this.#run.branches.find((branch) => branch.id === id);
    if (history === undefined) throw new RequestRefusedError({ kind: 'unknownBranch', branch: id });
    await this.#run.switchTo(history);
    return this.#buildUpdate();
  }

  /** Returns everything needed to reproduce the run up to the cursor. */
  exportRun(): ExportedRun {
    return captureRunForExport(this.#current.simulation, this.#title);
  }

  /**
   * Returns the current branch as far as it has been played, including events after the cursor. A comparison derives its second
   * run from this.
   */
  playedRun(): RunSimulatedSoFar {
    const { commands, endTime, endEvents, eventsInLastInstant: endInInstant } = this.#run.history;
    return { setup: assertDefined(this.#setup, 'a run'), title: this.#title, commands, endTime, endEvents, endInInstant };
  }

  /**
   * Moves the cursor to the moment that corresponds to `moment` in another run with the same commands, playing beyond the
   * recorded events if necessary. This keeps the two sides of a comparison in sync.
   */
  followMoment(moment: RunIndependentPosition): Promise<EngineUpdate> {
    return this.#catchLostNodes(() => this.#followMoment(moment));
  }

  async #followMoment(moment: RunIndependentPosition): Promise<EngineUpdate> {
    if (moment.time > this.#run.history.endTime) await this.#nodes.resume();
    const ahead = canPlayForwardTo(this.#current, moment);
    const takesWholeInstant = moment.events === null && this.#run.history.commands[moment.commands]?.time !== moment.time;
    if (ahead && this.#run.replay === null && takesWholeInstant && moment.commands === this.#current.simulation.commandsDone) {
      await this.#nodes.drive(this.#current.simulation, moment.time, () => false);
      return this.#buildUpdate();
    }
    if (!ahead) {
      this.#run.showCheckpoint(({ time, state }) => time < moment.time || (time === moment.time && state.nextCommand < moment.commands));
    }
    const { simulation, tally } = this.#current;
    const host = this.#run.replay?.host ?? null;
    const next = async (until: VirtualMs): Promise<boolean> => {
      if (this.work.isPauseDue()) await this.work.pause(simulationProgress(simulation));
      return host === null ? runOneEventAsync(simulation, this.#nodes.host, until) : runOneEvent(simulation, host, until);
    };
    await advanceToMoment({ simulation, tally, runOne: next }, moment, this.#run.history.commands);
    return this.#buildUpdate();
  }

  /** The simulation at the cursor. */
  get simulation(): Simulation {
    return this.#current.simulation;
  }

  /** The history of the branch being shown. */
  get history(): BranchHistory {
    return this.#run.history;
  }

  get #current(): MonitoredSimulation {
    return this.#run.world;
  }

  #buildUpdate(): EngineUpdate {
    const { simulation } = this.#current;
    if (this.#run.replay === null) {
      this.#run.history.endTime = Math.max(this.#run.history.endTime, simulation.now);
    }
    const update = this.#run.frames.buildUpdate(this.#current, this.#run.history, this.#run.branches);
    const lost = this.#nodes.lost.splice(0);
    return lost.length === 0 ? update : { ...update, lost };
  }

  #beginRun(setup: RunSetup, title: string | null, branches: readonly BranchHistory[], shown: BranchHistory): void {
    this.#nodes.begin(setup.cluster);
    this.#run.begin(branches, shown);
    this.#setup = setup;
    this.#title = title;
    this.story = null;
  }

  /**
   * Runs `work` on the live nodes. If a node's worker dies meanwhile, `work` is abandoned and the death is recorded as a crash of
   * that node.
   */
  async #catchLostNodes(work: () => Promise<EngineUpdate>): Promise<EngineUpdate> {
    try {
      return await work();
    } catch (error) {
      if (!(error instanceof EventLost)) throw error;
      this.#nodes.replaceEventWithCrash(error);
      return this.#buildUpdate();
    }
  }

  readonly #progress = (): WorkProgress => simulationProgress(this.#current.simulation);
}

/**
 * Returns the simulation as it will be at virtual time `time`, without changing the original: a copy advanced on this thread, or
 * the original itself if no event is due by then.
 */
function simulationAt(simulation: Simulation, time: VirtualMs, commands: readonly RecordedCommand[]): Simulation {
  if ((simulation.nextEventAt() ?? Infinity) > time) return simulation;
  const host = SameThreadHost.of(simulation.setup.cluster);
  const copy = restoreSameThreadRun(simulation.checkpoint(), host, commands);
  runToCompletion(replayResumably(copy, host, { events: Infinity, time }));
  return copy;
}

/**
 * Returns why `command` is refused: either the simulation can't apply it now, or a scenario document couldn't express it. Null if
 * it is acceptable.
 */
export async function findCommandRefusal(simulation: Simulation, command: RunCommand): Promise<EngineRefusalReason | null> {
  const refused = simulation.checkCommand(command);
  if (refused !== null) return refused;
  const { whyCommandNotExportable } = await import('../../scenarios/exportable.ts');
  const { setup, observed } = simulation;
  const ids = observed.map(({ id }) => id);
  const documentError = whyCommandNotExportable(command, ids, setup.network.mode);
  return documentError === null ? null : { kind: 'document', defect: documentError };
}
