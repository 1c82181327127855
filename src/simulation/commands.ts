/** Executes run commands, such as crashes, partitions and client requests, on the state of the simulation. */
import { assertDefined, unreachable } from '../base/assert.ts';
import { heapPush, heapRemoveWhere } from '../base/heap.ts';
import { rulesWithBugs } from '../bugs/registry.ts';
import type { NodeInput } from '../raft/contract.ts';
import { cloneLog } from '../raft/log.ts';
import { nextAuxiliaryDeadline } from '../raft/step.ts';
import type { LocalMs, NodeId } from '../raft/types.ts';
import type { RequestCommand, RunCommand, TimerKind } from '../trace/command.ts';
import type { Disk, Envelope } from '../trace/event.ts';
import type { MessageId, VirtualMs } from '../trace/names.ts';
import { askedNode } from '../trace/request.ts';
import { startClient, stopClient } from './clients.ts';
import { advanceClock, localTime, setRate, toMicros, type WriteUnderWay } from './clock.ts';
import type { EventDraft } from './eventDraft.ts';
import { addMember, duplicate, partition, setCut, setLink } from './network.ts';
import { stopProcess, wake } from './followOutcome.ts';
import { findInFlight, nextSeq, placeInFlight, queueWrite, takeInFlight } from './queue.ts';
import { openRequest, requestInput, resolveRequests } from './requests.ts';
import { addedSlot, codeOf, type InboxItem, nodeStart, type Slot } from './slots.ts';
import { makeSlow } from './slowness.ts';
import { type SimulationState, slotOf } from './simulationState.ts';
import { NO_WORK, type NodeWork } from './limits.ts';

/** Executes `command`, which must already be validated, and returns the work that a node has to do as a result. */
export function carryOut(state: SimulationState, draft: EventDraft, command: RunCommand): NodeWork {
  switch (command.type) {
    case 'campaign':
    case 'heartbeat':
      return stepOf(state, draft, command.node, (now) => ({ kind: command.type, now }));
    case 'crash':
      return crash(state, draft, command.node, command.reason ?? null);
    case 'restart':
      return restart(state, draft, command.node);
    case 'pause':
      return pause(state, draft, command.node);
    case 'resume':
      return resume(state, draft, command.node, command.keepInbox === true);
    case 'timer':
      return runOut(state, draft, command.node, command.which);
    case 'write':
      return completeWrite(state, draft, command.node);
    case 'take':
      return take(state, draft, command.node, command.nth);
    case 'propose':
    case 'read':
    case 'change':
    case 'transfer':
      return request(state, draft, command);
    case 'compact':
      return stepOf(state, draft, command.node, (now) => ({ kind: 'compact', now, upTo: command.upTo }));
    case 'addNode':
      return addNode(state, draft, command.node);
    case 'startClient':
      startClient(state, command.client, command.settings);
      return NO_WORK;
    case 'stopClient':
      stopClient(state, command.client);
      return NO_WORK;
    case 'partition':
      partition(state.network, command.groups);
      return NO_WORK;
    case 'cut':
      setCut(state.network, command.links, true);
      return NO_WORK;
    case 'heal':
      setCut(state.network, command.links, false);
      return NO_WORK;
    case 'network':
      setLink(state.network, command.link, command.settings);
      return NO_WORK;
    case 'disk':
      state.disk = command.settings;
      if (command.settings.mode === undefined) state.slots.forEach((slot) => completeByThemselves(state, slot));
      return NO_WORK;
    case 'slow':
      draft.slot = slotOf(state, command.node);
      makeSlow(state, draft.slot, command.settings);
      wake(state, draft.slot);
      return NO_WORK;
    case 'code':
      return changeCode(state, command);
    case 'clockRate':
    case 'advance':
      return changeClocks(state, draft, command);
    case 'deliver':
    case 'drop':
    case 'duplicate':
    case 'delay':
    case 'hold':
      return touchMessage(state, draft, command);
    default:
      return unreachable(command);
  }
}

/** Returns the work of stepping node `id`. `input` builds the step's input from the node's local time. */
function stepOf(state: SimulationState, draft: EventDraft, id: NodeId, input: (now: LocalMs) => NodeInput): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  return { op: 'step', id, input: input(localTime(slot.clock, state.now)), message: null };
}

function crash(state: SimulationState, draft: EventDraft, id: NodeId, reason: string | null): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  draft.event.replies = stopProcess(state, slot, { kind: 'crashed', node: id });
  slot.error = reason;
  return { op: 'stop', id };
}

function restart(state: SimulationState, draft: EventDraft, id: NodeId): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  slot.status = 'up';
  slot.error = null;
  if (slot.slip !== undefined) delete slot.slip;
  slot.disk = recovered(state, slot.disk);
  return { op: 'start', id, start: nodeStart(state.setup, slot, state.now, 0) };
}

function pause(state: SimulationState, draft: EventDraft, id: NodeId): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  slot.status = 'paused';
  // A manual pause replaces any stall in progress, and lasts until the node is resumed.
  if (slot.slow !== null) slot.slow.stall = draft.event.stall ?? null;
  wake(state, slot);
  return NO_WORK;
}

/** Resumes a paused process. Like an event loop, it first handles what arrived in the meantime, and then its expired timers. */
function resume(state: SimulationState, draft: EventDraft, id: NodeId, keepInbox: boolean): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  slot.status = 'up';
  if (slot.slow !== null) slot.slow.stall = null;
  if (!keepInbox) slot.inbox.splice(0).forEach((item) => handle(state, slot, item));
  wake(state, slot);
  return NO_WORK;
}

/** Moves an inbox item to the event queue, due immediately. */
function handle(state: SimulationState, { position }: Slot, item: InboxItem): void {
  const due = { time: state.now, seq: nextSeq(state), position };
  if (item.kind === 'disk') heapPush(state.queue, { ...due, ...item, durable: true });
  else if (item.kind === 'message') heapPush(state.queue, { ...due, ...item, arrived: true });
  else heapPush(state.queue, { ...due, ...item });
}

function take(state: SimulationState, draft: EventDraft, id: NodeId, nth: number): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  slot.inbox.splice(nth - 1, 1).forEach((item) => handle(state, slot, item));
  return NO_WORK;
}

/** Clocks have a resolution of one microsecond, so a deadline that is closer than this counts as due. */
const ROUNDING_MS = 0.001;

function runOut(state: SimulationState, draft: EventDraft, id: NodeId, which: TimerKind): NodeWork {
  const slot = slotOf(state, id);
  const local = localTime(slot.clock, state.now);
  const { deadline } = slot;
  const now = deadline !== null && deadline - local < ROUNDING_MS ? Math.max(local, deadline) : local;
  draft.slot = slot;
  draft.event.cause = slot.deadlineCause;
  return { op: 'step', id, input: { kind: which === 'due' ? 'timer' : which, now }, message: null };
}

function completeWrite(state: SimulationState, draft: EventDraft, id: NodeId): NodeWork {
  const slot = slotOf(state, id);
  draft.slot = slot;
  // Skip the writes that are already due: they complete by themselves in this instant.
  const next = slot.writes.find(({ doneAt }) => doneAt > state.now);
  if (next === undefined) return NO_WORK;
  heapRemoveWhere(state.queue, (item) => item.kind === 'disk' && item.done === next);
  completeAt(state, slot, next, state.now);
  return NO_WORK;
}

/**
 * Schedules the writes that were waiting for a command, when the disks leave manual mode. Each completes as soon as the one
 * before it has.
 */
function completeByThemselves(state: SimulationState, slot: Slot): void {
  let earliest = state.now;
  for (const write of slot.writes) {
    if (write.doneAt === Infinity) completeAt(state, slot, write, earliest);
    earliest = Math.max(earliest, write.doneAt);
  }
}

function completeAt(state: SimulationState, slot: Slot, write: WriteUnderWay, time: VirtualMs): void {
  write.doneAt = time;
  queueWrite(state, time, slot.position, write);
}

function request(state: SimulationState, draft: EventDraft, command: RequestCommand): NodeWork {
  const to = askedNode(command);
  const slot = slotOf(state, to);
  const id = openRequest(state, command);
  draft.slot = slot;
  if (slot.status === 'up') return stepOf(state, draft, to, (now) => requestInput(command, id, now));
  if (slot.status === 'paused') {
    slot.inbox.push({ kind: 'request', request: id, command });
    return NO_WORK;
  }
  draft.event.replies = [{ request: id, status: 'refused', result: null, reason: { kind: 'down', node: to }, leader: null }];
  resolveRequests(state, draft.event.replies);
  return NO_WORK;
}

/** Returns the disk as a restarting node finds it: unchanged, unless an enabled bug overrides the `recover` rule. */
function recovered(state: SimulationState, disk: Disk): Disk {
  const found = rulesWithBugs(state.setup.cluster.bugs).recover(disk);
  return found === disk ? disk : { ...found, log: cloneLog(found.log) };
}

/** Starts a new node with an empty disk. Other nodes don't send to it until a configuration includes it. */
function addNode(state: SimulationState, draft: EventDraft, id: NodeId): NodeWork {
  const slot = addedSlot(id, state.slots.length);
  state.slots.push(slot);
  addMember(state.network, id);
  draft.slot = slot;
  return { op: 'start', id, start: nodeStart(state.setup, slot, state.now, 0) };
}

/** Assigns new user code to nodes. An event changes at most one node, so each process picks the code up with its own next step. */
function changeCode({ setup: { cluster }, slots }: SimulationState, { text, nodes }: Extract<RunCommand, { type: 'code' }>): NodeWork {
  const rule = cluster.code?.rule;
  for (const slot of slots) {
    if (!(nodes?.includes(slot.id) ?? codeOf(cluster, slot))) continue;
    slot.code = { text, ...(rule && { rule }) };
    slot.isCodeNew = true;
  }
  return NO_WORK;
}

function changeClocks(
  state: SimulationState,
  draft: EventDraft,
  command: Extract<RunCommand, { type: 'clockRate' | 'advance' }>,
): NodeWork {
  const slots = command.node === null ? state.slots : [slotOf(state, command.node)];
  for (const slot of slots) {
    if (command.type === 'advance') advanceClock(slot.clock, command.byMs);
    else {
      setRate(slot.clock, state.now, command.rate);
      slot.clockRate = command.rate;
    }
    wake(state, slot);
    if (command.type === 'advance' && command.look !== false) lookAtClock(state, slot);
  }
  if (command.node !== null) draft.slot = slots[0] ?? null;
  return NO_WORK;
}

/**
 * In manual mode, makes a node check its quorum, transfer and catch-up deadlines after its clock was moved. No timer fires by
 * itself in that mode.
 */
function lookAtClock(state: SimulationState, slot: Slot): void {
  const { node } = slot;
  if (node === null || state.setup.network.mode !== 'manual') return;
  const due = nextAuxiliaryDeadline(node);
  if (due === null || due > localTime(slot.clock, state.now)) return;
  if (slot.status === 'paused') slot.inbox.push({ kind: 'clock' });
  else handle(state, slot, { kind: 'clock' });
}

function touchMessage(state: SimulationState, draft: EventDraft, command: Extract<RunCommand, { message: MessageId }>): NodeWork {
  if (command.type === 'duplicate') {
    const copy = duplicate(state.network, assertDefined(findInFlight(state, command.message), 'message'), state.now);
    placeInFlight(state, copy);
    draft.event.sent = [copy];
    return NO_WORK;
  }
  const envelope = takeInFlight(state, command.message);
  draft.event.message = envelope;
  draft.event.cause = envelope.sentBy;
  draft.event.removed = [envelope.id];
  if (command.type === 'drop') return NO_WORK;
  const again = { ...envelope, deliverAt: newArrival(state, envelope, command) };
  placeInFlight(state, again);
  draft.event.sent = [again];
  return NO_WORK;
}

function newArrival(
  state: SimulationState,
  envelope: Envelope,
  command: Extract<RunCommand, { type: 'deliver' | 'delay' | 'hold' }>,
): VirtualMs | null {
  if (command.type === 'hold') return null;
  if (command.type === 'deliver') return state.now;
  if (envelope.deliverAt === null) return null;
  return toMicros(envelope.deliverAt + command.byMs);
}
