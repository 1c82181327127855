/**
 * A deterministic discrete-event simulation of everything around the nodes: virtual time, the network, disks, clocks and clients.
 *
 * The simulation never runs a node itself. A host drives it in a loop:
 *
 *   const work = simulation.next(until); // begins the earliest event
 *   const outcome = step(node, work.input, rules); // on any thread
 *   simulation.complete(outcome, node); // sends messages, schedules writes
 *
 * Only the simulation picks the next event, so thread timing can't reorder anything, and a run gives the same trace wherever its
 * nodes execute.
 */
import { assert, assertDefined } from '../base/assert.ts';
import { heapPop } from '../base/heap.ts';
import type { NodeStartParams } from '../raft/node.ts';
import { nextDeadline } from '../raft/step.ts';
import type { NodeStepEffects } from '../raft/contract.ts';
import type { RaftNode } from '../raft/state.ts';
import type { LocalMs, LogIndex, NodeId, Term } from '../raft/types.ts';
import type { AutoClientState, ClientOperation } from '../trace/client.ts';
import type { CommandRefusal, InFlightLimitReached, CustomLink, LinkEnd, RecordedCommand, RunCommand } from '../trace/command.ts';
import type { Envelope, EventKind, ReadonlyNodeView, RequestRecord, TraceEvent } from '../trace/event.ts';
import type { EventId, MessageId, VirtualMs } from '../trace/ids.ts';
import { RUN_VERSION, type Run, type RunSetup } from '../trace/run.ts';
import { handleMessageArrival, applyNodeStepEffects, setNodeTimerDeadline, killNodeProcess, timerDueAt } from './applyOutcome.ts';
import { sendRepliesToClients, nextDueClient, recordClientRequest, runNextClientStep } from './clients.ts';
import type { SimulatedClient } from './clientActor.ts';
import { floorToMicros, toLocalTime, toVirtualTime } from './clock.ts';
import { handleWriteCompletion } from './writeCompletion.ts';
import { executeCommand } from './commands.ts';
import { createEventDraft, setEventNotes, type TraceEventDraft } from './eventDraft.ts';
import { LimitReached, checkRunLimits, checkInFlightLimit } from './limits.ts';
import { NO_NODE_OPERATION, type NodeProcessOperation } from './nodeWork.ts';
import { findPrecomputableNodeSteps, type PrecomputableNodeSteps } from './lookahead.ts';
import { isNetworkLinkCut, listCustomLinks, listLinks, losesAllMessages } from './network.ts';
import { earliestDueTime, findMessageInFlight, listMessagesInFlight } from './queue.ts';
import { requestToNodeInput, resolveClientRequests } from './requests.ts';
import { nodeStartParamsOf, type SimulatedNode } from './slots.ts';
import { beginOrEndStall } from './slowness.ts';
import {
  cloneSimulationState,
  createSimulationState,
  type EventQueueItem,
  type SimulationState,
  getSimulatedNode,
} from './simulationState.ts';
import { beginHypotheticalEvent, type HypotheticalInput } from './hypothetical.ts';
import { hasStoredOrPendingCopy, nodePendingWorkOf, type NodePendingWork } from './pendingWork.ts';
import { findCommandRefusal } from './commandChecks.ts';
import type { Diagnostic } from '../trace/userCodeReport.ts';
import { completeNodeInput } from './nodeInput.ts';
import { findLeaseUnsafePeer } from './unequalNodes.ts';

/** Called after each event has taken effect, with the event and the current state of all nodes. */
export type EventListener = (event: TraceEvent, observed: readonly ReadonlyNodeView[]) => void;

/**
 * One simulated run in progress. Decides which event comes next, and applies the results of the nodes' steps, which a `NodeHost`
 * executes.
 */
export class Simulation {
  readonly #state: SimulationState;
  readonly #listeners: EventListener[] = [];
  #draft: TraceEventDraft | null = null;

  private constructor(state: SimulationState) {
    this.#state = state;
  }

  /** Creates a simulation at time 0. To replay a run, pass its recorded `commands`. */
  static create(setup: RunSetup, commands: readonly RecordedCommand[] = []): Simulation {
    return new Simulation(createSimulationState(setup, commands));
  }

  /**
   * Creates a simulation that continues from `checkpoint`, which stays reusable. A host must then adopt its nodes. Pass
   * `commands` if more were recorded after the checkpoint; the earlier ones must be unchanged.
   */
  static restore(checkpoint: SimulationState, commands?: readonly RecordedCommand[]): Simulation {
    const state = cloneSimulationState(checkpoint);
    if (commands !== undefined) state.commands = commands.slice();
    return new Simulation(state);
  }

  /** Returns a copy of the whole state, for `restore`. Must be called between events. */
  checkpoint(): SimulationState {
    assert(this.#draft === null, 'no checkpoint in the middle of an event');
    return cloneSimulationState(this.#state);
  }

  /** Registers `listener` to be called after each event. Listeners run in the order of registration. */
  onEvent(listener: EventListener): void {
    this.#listeners.push(listener);
  }

  /** The current virtual time. */
  get now(): VirtualMs {
    return this.#state.now;
  }

  /** The number of events so far. */
  get eventCount(): EventId {
    return this.#state.eventCount;
  }

  /** The number of the run's commands that have been executed. */
  get commandsDone(): number {
    return this.#state.nextCommand;
  }

  /**
   * The points at which the run was interrupted while more events were still due at the same virtual time. Each is the index of a
   * command, or `commandsDone` for the present moment. At all other points, virtual time alone says how far the run had got.
   */
  get midInstantStops(): readonly number[] {
    const { midInstantCommands, nextCommand, now } = this.#state;
    return earliestDueTime(this.#state) <= now ? [...midInstantCommands, nextCommand] : midInstantCommands;
  }

  get setup(): RunSetup {
    return this.#state.setup;
  }

  /** The current network and disk settings, the links that are cut, and those that lose every new message. */
  get conditions(): Pick<SimulationState, 'disk'> & { network: RunSetup['network']; cuts: LinkEnd[]; deadLinks: LinkEnd[] } {
    const { network, disk } = this.#state;
    return { network: network.settings, disk, cuts: listLinks(network, isNetworkLinkCut), deadLinks: listLinks(network, losesAllMessages) };
  }

  get customLinks(): CustomLink[] {
    return listCustomLinks(this.#state.network);
  }

  /** The observable state of each node, in cluster order. The array is live: every event updates it in place. */
  get observed(): readonly ReadonlyNodeView[] {
    return this.#state.slots;
  }

  /** All client requests, oldest first. The array is live. */
  get requests(): readonly RequestRecord[] {
    return this.#state.requests;
  }

  /** The automatic clients, in the order in which they started. The array is live. */
  get clients(): readonly AutoClientState[] {
    return this.#state.clients;
  }

  /** The operations of the automatic clients, oldest first, which form their history. The array is live. */
  get operations(): readonly ClientOperation[] {
    return this.#state.operations;
  }

  /** Returns the messages in flight, in the order in which they were sent. With `id`, returns only that message, if it is in flight. */
  inFlight(id: MessageId | null = null): Envelope[] {
    const found = id === null ? null : findMessageInFlight(this.#state, id);
    return id === null ? listMessagesInFlight(this.#state) : found === null ? [] : [found];
  }

  /** Returns a node's pending disk writes and unhandled messages. O(queue). */
  pendingWorkOf(id: NodeId): NodePendingWork {
    return nodePendingWorkOf(this.#state, id);
  }

  /** Returns whether a disk, an unfinished disk write or an unhandled message has the entry with this index and term. O(queue). */
  hasStoredOrPendingCopy(index: LogIndex, term: Term): boolean {
    return hasStoredOrPendingCopy(this.#state, index, term);
  }

  /** Returns the virtual times at which a node's timers fire. Null if the timer is off, the node is down, or the mode is manual. */
  timersOf(id: NodeId): { readonly electionAt: VirtualMs | null; readonly heartbeatAt: VirtualMs | null } {
    const slot = assertDefined(
      this.#state.slots.find((s) => s.id === id),
      id,
    );
    const at = (local: number | null | undefined): VirtualMs | null =>
      local === null || local === undefined || this.#state.setup.network.mode === 'manual' ? null : toVirtualTime(slot.clock, local);
    return { electionAt: at(slot.node?.electionDeadline), heartbeatAt: at(slot.node?.heartbeatDeadline) };
  }

  /** Returns false if the options of another voter keep node `id` from using a lease. */
  isLeaseSafe(id: NodeId): boolean {
    return findLeaseUnsafePeer(this.#state, getSimulatedNode(this.#state, id)) === undefined;
  }

  /** Converts a time on a node's own clock to virtual time, at the clock's current rate. */
  virtualTimeOf(id: NodeId, local: LocalMs): VirtualMs {
    return toVirtualTime(
      assertDefined(
        this.#state.slots.find((s) => s.id === id),
        id,
      ).clock,
      local,
    );
  }

  /**
   * Returns the setup and the recorded commands, from which the same trace can be reproduced. In a replay, includes the commands
   * still to come.
   */
  toRun(): Run {
    return { ...this.#state.setup, version: RUN_VERSION, commands: this.#state.commands.slice() };
  }

  /**
   * Returns the start parameters of the nodes that are up at time 0. The host must start each and pass it to `attachNode` before
   * the first event.
   */
  initialStarts(): NodeStartParams[] {
    const { setup, slots } = this.#state;
    return slots
      .filter((slot) => slot.status === 'up')
      .map((slot) => {
        const prepared = assertDefined(setup.cluster.nodes[slot.position], slot.id);
        return nodeStartParamsOf(setup, slot, 0, prepared.commitIndex);
      });
  }

  /** Registers the in-memory state of a node that the host has started, at time 0 or after `restore`, and schedules its timer. */
  attachNode(id: NodeId, memory: RaftNode): void {
    const slot = assertDefined(
      this.#state.slots.find((s) => s.id === id),
      id,
    );
    slot.node = memory;
    setNodeTimerDeadline(this.#state, slot, nextDeadline(memory), slot.deadlineCause);
  }

  /** Returns the reason why `command` can't be executed at this moment, or null if it can. */
  checkCommand(command: RunCommand): CommandRefusal | null {
    return findCommandRefusal(this.#state, command);
  }

  /** Returns the limit if there are too many messages in flight to duplicate one, and null otherwise. */
  checkInFlightLimit(): InFlightLimitReached | null {
    return checkInFlightLimit(this.#state);
  }

  /**
   * Records `command` at the current moment, to be executed by the next call of `next`. Discards any recorded commands that are
   * still to come, so the run diverges from here.
   * @throws RangeError if the command can't be executed
   */
  recordCommand(command: RunCommand): void {
    const refused = this.checkCommand(command);
    if (refused !== null) throw new RangeError(`${command.type}: ${JSON.stringify(refused)}`);
    const { commands, nextCommand, now, eventCount } = this.#state;
    commands.length = nextCommand;
    commands.push({ time: now, afterEvents: eventCount, command });
  }

  /** In manual mode, advances virtual time and all clocks to `time`. This causes no event. */
  advanceManualTime(time: VirtualMs): void {
    assert(this.#state.setup.network.mode === 'manual', 'in timed mode time passes by itself');
    this.#state.now = Math.max(this.#state.now, floorToMicros(time));
  }

  /**
   * Advances virtual time to `time` without an event. Does nothing if an event is due by then, with one exception: a command
   * recorded for exactly that time stays pending, which leaves the run as it was when that command was given.
   */
  waitUntil(time: VirtualMs): void {
    const recorded = this.#dueCommand();
    if (recorded === null ? earliestDueTime(this.#state) > time : recorded.time >= time) this.#idleUntil(time, recorded !== null);
  }

  /** Returns the time of the next event, or null if nothing will happen without a new command. */
  nextEventAt(): VirtualMs | null {
    const { now } = this.#state;
    const time = this.#dueCommand()?.time ?? earliestDueTime(this.#state);
    return time === Infinity ? null : Math.max(now, time);
  }

  /** Returns the steps that hosts with parallel nodes may compute ahead of their turn. Doesn't change the simulation. */
  lookahead(until: VirtualMs): readonly PrecomputableNodeSteps[] {
    return findPrecomputableNodeSteps(this.#state, this.nextEventAt(), until);
  }

  /**
   * Begins the earliest event that is due by `until`, and returns the work for its node. The caller must follow up with
   * `complete` or `fail`.
   *
   * Returns null if nothing is due. In timed mode, virtual time then advances to the last whole microsecond up to `until`, unless
   * that is Infinity, and so stays before any future event.
   * @throws LimitReached if the run has grown too large to continue. The state is unchanged in that case.
   */
  next(until: VirtualMs): NodeProcessOperation | null {
    const work = this.#next(until);
    return work && completeNodeInput(this.#state, this.#draft?.slot, work);
  }

  #next(until: VirtualMs): NodeProcessOperation | null {
    assert(this.#draft === null, 'the event before has to be completed first');
    const state = this.#state;
    const recorded = this.#dueCommand();
    if (recorded !== null) {
      if (recorded.time > until) return this.#idleUntil(until, true);
      state.instantEvents = 0;
      state.now = Math.max(state.now, recorded.time);
      if (earliestDueTime(this.#state) <= state.now) state.midInstantCommands.push(state.nextCommand);
      state.nextCommand += 1;
      const draft = this.#begin('command', null, null);
      draft.event.command = recorded.command;
      // Live commands were validated when they were given, but an edited run may contain invalid ones.
      const refused = findCommandRefusal(state, recorded.command);
      if (refused === null) return executeCommand(state, draft, recorded.command);
      draft.event.refused = refused;
      return NO_NODE_OPERATION;
    }
    const top = state.queue[0];
    let time = top === undefined ? Infinity : top.time;
    let waking: SimulatedNode | null = null;
    // On a tie, queued items go before timers, so a heartbeat that arrives exactly at the deadline is in time.
    for (const slot of state.slots) {
      if (slot.wakeAt >= time) continue;
      time = slot.wakeAt;
      waking = slot;
    }
    const client = state.clients.length === 0 ? null : nextDueClient(state, time);
    if (client?.wakeAt !== null && client !== null) time = client.wakeAt;
    if (time > until || time === Infinity) return this.#idleUntil(until);
    const reached = checkRunLimits(state, Math.max(time, state.now));
    if (reached !== null) throw new LimitReached(reached);
    if (time > state.now) {
      state.now = time;
      state.instantEvents = 0;
    }
    if (client !== null) return this.#beginClientTurn(client);
    if (waking !== null) return this.#wake(waking);
    const item = assertDefined(heapPop(state.queue), 'the earliest item');
    return this.#beginQueued(item, assertDefined(state.slots[item.position], 'its slot'));
  }

  /**
   * Returns a copy of the simulation in which `input` has begun, now or at virtual time `at` if that is later. The caller must
   * follow up with the copy's `complete` or `fail`.
   */
  forkWith(input: HypotheticalInput, at: VirtualMs): { readonly copy: Simulation; readonly work: NodeProcessOperation } {
    const copy = new Simulation(this.checkpoint());
    copy.#idleUntil(at);
    const { draft, work } = beginHypotheticalEvent(copy.#state, input);
    copy.#draft = draft;
    return { copy, work: completeNodeInput(copy.#state, draft.slot, work) };
  }

  /**
   * Finishes the current event with the result of its work. Pass the outcome and the node after a `step`, only the node after a
   * `start`, and nulls after `none` and `stop`.
   */
  complete(outcome: NodeStepEffects | null, memory: RaftNode | null): void {
    const state = this.#state;
    const draft = assertDefined(this.#draft, 'an event under way');
    const { slot, event } = draft;
    state.eventCount = event.id;
    if (slot !== null && memory !== null) {
      slot.node = memory;
      if (outcome === null) setNodeTimerDeadline(state, slot, nextDeadline(memory), event.id);
    }
    if (slot !== null && outcome !== null) {
      applyNodeStepEffects(state, draft, slot, outcome);
      event.persist = outcome.persist;
      setEventNotes(draft, outcome.notes);
      if (outcome.replies.length > 0) {
        resolveClientRequests(state, outcome.replies);
        event.replies = [...event.replies, ...outcome.replies];
      }
    }
    this.#publish(draft);
  }

  /**
   * Finishes the current event after the node threw `error`, and marks the node as crashed. `diagnostic` describes an error in
   * user code.
   */
  fail(error: string, diagnostic?: Diagnostic): void {
    const draft = assertDefined(this.#draft, 'an event under way');
    const slot = assertDefined(draft.slot, 'a node that failed');
    this.#state.eventCount = draft.event.id;
    draft.event.replies = killNodeProcess(this.#state, slot, { kind: 'stopped', node: slot.id, error });
    draft.event.error = error;
    slot.error = error;
    if (diagnostic !== undefined) draft.event.slip = slot.slip = diagnostic;
    this.#publish(draft);
  }

  #begin(kind: EventKind, slot: SimulatedNode | null, cause: EventId | null): TraceEventDraft {
    const draft = createEventDraft(this.#state, kind, slot, cause);
    this.#draft = draft;
    return draft;
  }

  /**
   * Returns the next recorded command if it comes before any other event. Within one instant, the event count fixes its position.
   * Across instants, time does: another version of the Raft implementation may produce more or fewer events, and the command must
   * still come at its recorded time.
   */
  #dueCommand(): RecordedCommand | null {
    const { commands, nextCommand, eventCount, now, setup } = this.#state;
    const recorded = commands[nextCommand];
    if (recorded === undefined) return null;
    const { time, afterEvents } = recorded;
    // In manual mode, time can advance while events are still due.
    if (afterEvents <= eventCount && (time <= now || setup.network.mode === 'manual')) return recorded;
    return earliestDueTime(this.#state) > time ? recorded : null;
  }

  /** Advances virtual time without an event. In manual mode, does so only if a recorded command is `expected` later. */
  #idleUntil(until: VirtualMs, expected = false): null {
    const state = this.#state;
    if ((expected || state.setup.network.mode === 'timed') && until !== Infinity) {
      state.now = Math.max(state.now, floorToMicros(until));
    }
    return null;
  }

  #wake(slot: SimulatedNode): NodeProcessOperation {
    // A process handles everything that is due before it stalls again, so even the slowest node makes progress.
    if (slot.slow !== null && timerDueAt(this.#state, slot) > this.#state.now) {
      const draft = this.#begin('command', slot, null);
      draft.event.command = beginOrEndStall(this.#state, draft, slot);
      return executeCommand(this.#state, draft, draft.event.command);
    }
    const { deadline } = slot;
    this.#begin('timer', slot, slot.deadlineCause);
    slot.wakeAt = Infinity;
    // Rounding between the two clocks must not make the timer look early to the node.
    const now = Math.max(toLocalTime(slot.clock, this.#state.now), deadline ?? 0);
    return { op: 'step', id: slot.id, input: { kind: 'timer', now }, message: null };
  }

  #beginQueued(item: EventQueueItem, slot: SimulatedNode): NodeProcessOperation {
    switch (item.kind) {
      case 'message':
        return handleMessageArrival(this.#state, this.#begin('deliver', slot, item.envelope.sentBy), slot, item.envelope, item.arrived);
      case 'disk':
        return handleWriteCompletion(this.#state, this.#begin('disk', slot, item.done.cause), slot, item);
      case 'request': {
        this.#begin('command', slot, null).event.command = item.command;
        const now = toLocalTime(slot.clock, this.#state.now);
        const input = requestToNodeInput(item.command, item.request, now);
        return { op: 'step', id: slot.id, input, message: null };
      }
      case 'clock': {
        this.#begin('timer', slot, slot.deadlineCause);
        const now = toLocalTime(slot.clock, this.#state.now);
        return { op: 'step', id: slot.id, input: { kind: 'clock', now }, message: null };
      }
    }
  }

  /** Begins the event for a client's turn: a step of its own, or the arrival of its request at a node. */
  #beginClientTurn(client: SimulatedClient): NodeProcessOperation {
    const state = this.#state;
    const turn = runNextClientStep(state, client);
    if (turn.kind === 'step') {
      this.#begin('client', null, turn.step.after).event.client = turn.step;
      return NO_NODE_OPERATION;
    }
    const draft = this.#begin('command', null, turn.cause);
    draft.event.command = turn.command;
    recordClientRequest(state, client, state.requests.length + 1);
    return executeCommand(state, draft, turn.command);
  }

  /** Finalises an event: sends its replies to the waiting clients and notifies the listeners. */
  #publish({ event, slot }: TraceEventDraft): void {
    const state = this.#state;
    this.#draft = null;
    state.instantEvents += 1;
    event.node = slot === null ? null : slot.id;
    if (event.sent.length > 1) event.sent = event.sent.slice();
    if (event.replies.length > 0) sendRepliesToClients(state, event.replies, event.id);
    for (let i = 0; i < this.#listeners.length; i += 1) this.#listeners[i]?.(event, state.slots);
  }
}
