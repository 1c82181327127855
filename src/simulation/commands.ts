/** Executes run commands, such as crashes, partitions and client requests, on the state of the simulation. */
import { assertDefined, unreachable } from '../base/assert.ts';
import { heapPush, heapRemoveWhere } from '../base/heap.ts';
import { rulesWithBugs } from '../bugs/registry.ts';
import type { NodeInput } from '../raft/contract.ts';
import { cloneLog, lastIndex } from '../raft/log.ts';
import { nextAuxiliaryDeadline } from '../raft/step.ts';
import type { LocalMs, NodeId } from '../raft/types.ts';
import type { ClientRequestCommand, RunCommand, TimerKind } from '../trace/command.ts';
import type { Disk, Envelope } from '../trace/event.ts';
import type { MessageId, VirtualMs } from '../trace/ids.ts';
import { requestReceiver } from '../trace/request.ts';
import { startClient, stopClient } from './clients.ts';
import { jumpClockForward, toLocalTime, setClockRate, roundToMicros } from './clock.ts';
import { cloneDisk, type InFlightDiskWrite } from './disk.ts';
import { rewriteDisk } from './diskFaults.ts';
import type { TraceEventDraft } from './eventDraft.ts';
import { addNetworkNode, duplicateEnvelope, partitionNetwork, cutOrHealLinks, setLinkSettings } from './network.ts';
import { killNodeProcess, scheduleNodeWakeUp } from './applyOutcome.ts';
import {
  findMessageInFlight,
  nextQueueSequenceNumber,
  putMessageInFlight,
  scheduleDiskWriteCompletion,
  removeMessageInFlight,
} from './queue.ts';
import { registerPendingRequest, requestToNodeInput, resolveClientRequests } from './requests.ts';
import { createJoiningSimulatedNode, userCodeOfNode, type PausedNodeInboxItem, nodeStartParamsOf, type SimulatedNode } from './slots.ts';
import { setNodeSlowness } from './slowness.ts';
import { type SimulationState, getSimulatedNode } from './simulationState.ts';
import { NO_NODE_OPERATION, type NodeProcessOperation } from './nodeWork.ts';
import { overrideNodeSettings } from './unequalNodes.ts';
import type { NodeOverrides } from '../trace/nodeOverrides.ts';
import { isDiskCommand, type DiskCommand } from '../trace/diskCommand.ts';

/** Executes `command`, which must already be validated, and returns the work that a node has to do as a result. */
export function executeCommand(state: SimulationState, draft: TraceEventDraft, command: RunCommand): NodeProcessOperation {
  if (isDiskCommand(command)) return executeDiskCommand(state, draft, command);
  switch (command.type) {
    case 'campaign':
    case 'heartbeat':
      return stepWork(state, draft, command.node, (now) => ({ kind: command.type, now }));
    case 'crash':
      return crash(state, draft, command.node, command.reason ?? null);
    case 'restart':
      return restart(state, draft, command.node, command);
    case 'pause':
      return pause(state, draft, command.node);
    case 'resume':
      return resume(state, draft, command.node, command.keepInbox === true);
    case 'timer':
      return fireTimer(state, draft, command.node, command.which);
    case 'write':
      return completeWrite(state, draft, command.node, command.fails === true);
    case 'take':
      return takeFromInbox(state, draft, command.node, command.nth);
    case 'propose':
    case 'read':
    case 'change':
    case 'transfer':
      return submitRequest(state, draft, command);
    case 'compact':
      return stepWork(state, draft, command.node, (now) => ({ kind: 'compact', now, upTo: command.upTo }));
    case 'addNode':
      return addNode(state, draft, command.node, command);
    case 'startClient':
      startClient(state, command.client, command.settings);
      return NO_NODE_OPERATION;
    case 'stopClient':
      stopClient(state, command.client);
      return NO_NODE_OPERATION;
    case 'partition':
      partitionNetwork(state.network, command.groups);
      return NO_NODE_OPERATION;
    case 'cut':
    case 'heal':
      cutOrHealLinks(state.network, command.links, command.type === 'cut');
      return NO_NODE_OPERATION;
    case 'network':
      setLinkSettings(state.network, command.link, command.settings);
      return NO_NODE_OPERATION;
    case 'disk':
      state.disk = command.settings;
      state.slots.forEach((slot) => scheduleWaitingWrites(state, slot));
      return NO_NODE_OPERATION;
    case 'slow':
      draft.slot = getSimulatedNode(state, command.node);
      setNodeSlowness(state, draft.slot, command.settings);
      scheduleNodeWakeUp(state, draft.slot);
      return NO_NODE_OPERATION;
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
      return executeMessageCommand(state, draft, command);
    default:
      return unreachable(command);
  }
}

function executeDiskCommand(state: SimulationState, draft: TraceEventDraft, command: DiskCommand): NodeProcessOperation {
  draft.slot = getSimulatedNode(state, command.node);
  switch (command.type) {
    case 'wipe':
    case 'replace':
    case 'restoreDisk':
    case 'loseWrites':
    case 'recover':
      rewriteDisk(state, draft.slot, command, draft.event.id);
      return command.type === 'replace' ? restart(state, draft, command.node, {}) : NO_NODE_OPERATION;
    case 'keepDisk':
      state.backups = new Map(state.backups).set(command.as, cloneDisk(draft.slot.disk));
      return NO_NODE_OPERATION;
    case 'nodeDisk':
      draft.slot.diskMode = command.mode;
      scheduleWaitingWrites(state, draft.slot);
      return NO_NODE_OPERATION;
  }
}

/** Returns the work of stepping node `id`. `input` builds the step's input from the node's local time. */
function stepWork(state: SimulationState, draft: TraceEventDraft, id: NodeId, input: (now: LocalMs) => NodeInput): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  return { op: 'step', id, input: input(toLocalTime(slot.clock, state.now)), message: null };
}

function crash(state: SimulationState, draft: TraceEventDraft, id: NodeId, reason: string | null): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  draft.event.replies = killNodeProcess(state, slot, { kind: 'crashed', node: id });
  slot.error = reason;
  return { op: 'stop', id };
}

function restart(state: SimulationState, draft: TraceEventDraft, id: NodeId, overrides: NodeOverrides): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  slot.status = 'up';
  slot.error = null;
  if (slot.slip !== undefined) delete slot.slip;
  if (slot.isDiskChanged) slot.isDiskChanged = false;
  overrideNodeSettings(state, slot, overrides);
  slot.disk = recoverDisk(state, slot);
  const commitIndex = Math.min(slot.disk.recoveredIndex ?? 0, lastIndex(slot.disk.log));
  return { op: 'start', id, start: nodeStartParamsOf(state.setup, slot, state.now, commitIndex) };
}

function pause(state: SimulationState, draft: TraceEventDraft, id: NodeId): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  slot.status = 'paused';
  // A manual pause replaces any stall in progress, and lasts until the node is resumed.
  if (slot.slow !== null) slot.slow.stall = draft.event.stall ?? null;
  scheduleNodeWakeUp(state, slot);
  return NO_NODE_OPERATION;
}

/** Resumes a paused process. Like an event loop, it first handles what arrived in the meantime, and then its expired timers. */
function resume(state: SimulationState, draft: TraceEventDraft, id: NodeId, keepInbox: boolean): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  slot.status = 'up';
  if (slot.slow !== null) slot.slow.stall = null;
  if (!keepInbox) slot.inbox.splice(0).forEach((item) => enqueueInboxItem(state, slot, item));
  scheduleNodeWakeUp(state, slot);
  return NO_NODE_OPERATION;
}

/** Moves an inbox item to the event queue, due immediately. */
function enqueueInboxItem(state: SimulationState, { position }: SimulatedNode, item: PausedNodeInboxItem): void {
  const time = state.now;
  const seq = nextQueueSequenceNumber(state);
  if (item.kind === 'disk') heapPush(state.queue, { time, seq, position, ...item, durable: true });
  else if (item.kind === 'message') heapPush(state.queue, { time, seq, position, ...item, arrived: true });
  else heapPush(state.queue, { time, seq, position, ...item });
}

function takeFromInbox(state: SimulationState, draft: TraceEventDraft, id: NodeId, nth: number): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  slot.inbox.splice(nth - 1, 1).forEach((item) => enqueueInboxItem(state, slot, item));
  return NO_NODE_OPERATION;
}

/** Clocks have a resolution of one microsecond, so a deadline that is closer than this counts as due. */
const ROUNDING_MS = 0.001;

function fireTimer(state: SimulationState, draft: TraceEventDraft, id: NodeId, which: TimerKind): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  const local = toLocalTime(slot.clock, state.now);
  const { deadline } = slot;
  const now = deadline !== null && deadline - local < ROUNDING_MS ? Math.max(local, deadline) : local;
  draft.slot = slot;
  draft.event.cause = slot.deadlineCause;
  return { op: 'step', id, input: { kind: which === 'due' ? 'timer' : which, now }, message: null };
}

function completeWrite(state: SimulationState, draft: TraceEventDraft, id: NodeId, fails: boolean): NodeProcessOperation {
  const slot = getSimulatedNode(state, id);
  draft.slot = slot;
  if (fails) assertDefined(slot.writes[0], 'a pending write').fails = true;
  // Skip the writes that are already due: they complete by themselves in this instant.
  const next = slot.writes.find(({ doneAt }) => doneAt > state.now);
  if (next === undefined) return NO_NODE_OPERATION;
  heapRemoveWhere(state.queue, (item) => item.kind === 'disk' && item.done === next);
  completeAt(state, slot, next, state.now);
  return NO_NODE_OPERATION;
}

/**
 * Schedules the writes that were waiting for a command, when the disks leave manual mode. Each completes as soon as the one
 * before it has.
 */
function scheduleWaitingWrites(state: SimulationState, slot: SimulatedNode): void {
  if ((slot.diskMode ?? state.disk.mode) === 'manual') return;
  let earliest = state.now;
  for (const write of slot.writes) {
    if (write.doneAt === Infinity) completeAt(state, slot, write, earliest);
    earliest = Math.max(earliest, write.doneAt);
  }
}

function completeAt(state: SimulationState, slot: SimulatedNode, write: InFlightDiskWrite, time: VirtualMs): void {
  write.doneAt = time;
  scheduleDiskWriteCompletion(state, time, slot.position, write);
}

function submitRequest(state: SimulationState, draft: TraceEventDraft, command: ClientRequestCommand): NodeProcessOperation {
  const to = requestReceiver(command);
  const slot = getSimulatedNode(state, to);
  const id = registerPendingRequest(state, command);
  draft.slot = slot;
  if (slot.status === 'up') return stepWork(state, draft, to, (now) => requestToNodeInput(command, id, now));
  if (slot.status === 'paused') {
    slot.inbox.push({ kind: 'request', request: id, command });
    return NO_NODE_OPERATION;
  }
  draft.event.replies = [{ request: id, status: 'refused', result: null, reason: { kind: 'down', node: to }, leader: null }];
  resolveClientRequests(state, draft.event.replies);
  return NO_NODE_OPERATION;
}

/** Returns the disk as a restarting node finds it: unchanged, unless an enabled bug overrides the `recover` rule. */
function recoverDisk(state: SimulationState, { disk, bugs }: SimulatedNode): Disk {
  const found = rulesWithBugs(bugs ?? state.setup.cluster.bugs).recover(disk);
  return found === disk ? disk : { ...found, log: cloneLog(found.log) };
}

/** Starts a new node with an empty disk. Other nodes don't send to it until a configuration includes it. */
function addNode(state: SimulationState, draft: TraceEventDraft, id: NodeId, overrides: NodeOverrides): NodeProcessOperation {
  const slot = createJoiningSimulatedNode(id, state.slots.length, overrides);
  state.slots.push(slot);
  addNetworkNode(state.network, id);
  draft.slot = slot;
  return { op: 'start', id, start: nodeStartParamsOf(state.setup, slot, state.now, 0) };
}

/** Assigns new user code to nodes. An event changes at most one node, so each process picks the code up with its own next step. */
function changeCode(
  { setup: { cluster }, slots }: SimulationState,
  { text, nodes }: Extract<RunCommand, { type: 'code' }>,
): NodeProcessOperation {
  const rule = cluster.code?.rule;
  for (const slot of slots) {
    if (!(nodes?.includes(slot.id) ?? userCodeOfNode(cluster, slot))) continue;
    slot.code = { text, ...(rule && { rule }) };
    slot.isCodeNew = true;
  }
  return NO_NODE_OPERATION;
}

function changeClocks(
  state: SimulationState,
  draft: TraceEventDraft,
  command: Extract<RunCommand, { type: 'clockRate' | 'advance' }>,
): NodeProcessOperation {
  const slots = command.node === null ? state.slots : [getSimulatedNode(state, command.node)];
  for (const slot of slots) {
    if (command.type === 'advance') jumpClockForward(slot.clock, command.byMs);
    else {
      setClockRate(slot.clock, state.now, command.rate);
      slot.clockRate = command.rate;
    }
    scheduleNodeWakeUp(state, slot);
    if (command.type === 'advance' && command.look !== false) checkDeadlinesAfterAdvance(state, slot);
  }
  if (command.node !== null) draft.slot = slots[0] ?? null;
  return NO_NODE_OPERATION;
}

/**
 * In manual mode, makes a node check its deadlines, such as that of CheckQuorum, after its clock was moved. No timer fires by
 * itself in that mode.
 */
function checkDeadlinesAfterAdvance(state: SimulationState, slot: SimulatedNode): void {
  const { node } = slot;
  if (node === null || state.setup.network.mode !== 'manual') return;
  const due = nextAuxiliaryDeadline(node);
  if (due === null || due > toLocalTime(slot.clock, state.now)) return;
  if (slot.status === 'paused') slot.inbox.push({ kind: 'clock' });
  else enqueueInboxItem(state, slot, { kind: 'clock' });
}

function executeMessageCommand(
  state: SimulationState,
  draft: TraceEventDraft,
  command: Extract<RunCommand, { message: MessageId }>,
): NodeProcessOperation {
  if (command.type === 'duplicate') {
    const copy = duplicateEnvelope(state.network, assertDefined(findMessageInFlight(state, command.message), 'message'), state.now);
    putMessageInFlight(state, copy);
    draft.event.sent = [copy];
    return NO_NODE_OPERATION;
  }
  const envelope = removeMessageInFlight(state, command.message);
  draft.event.message = envelope;
  draft.event.cause = envelope.sentBy;
  draft.event.removed = [envelope.id];
  if (command.type === 'drop') return NO_NODE_OPERATION;
  const rescheduled = { ...envelope, deliverAt: newArrival(state, envelope, command) };
  putMessageInFlight(state, rescheduled);
  draft.event.sent = [rescheduled];
  return NO_NODE_OPERATION;
}

function newArrival(
  state: SimulationState,
  envelope: Envelope,
  command: Extract<RunCommand, { type: 'deliver' | 'delay' | 'hold' }>,
): VirtualMs | null {
  if (command.type === 'hold') return null;
  if (command.type === 'deliver') return state.now;
  if (envelope.deliverAt === null) return null;
  return roundToMicros(envelope.deliverAt + command.byMs);
}
