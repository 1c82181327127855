/**
 * The simulation's event queue, and the messages in flight. A message with an arrival time is in the queue; one that waits for
 * manual delivery is in `held`.
 */
import { throwMissingValue } from '../base/assert.ts';
import { heapPush, heapRemoveAt } from '../base/heap.ts';
import type { Envelope } from '../trace/event.ts';
import type { MessageId, VirtualMs } from '../trace/ids.ts';
import type { InFlightDiskWrite } from './disk.ts';
import type { EventQueueItem, SimulationState } from './simulationState.ts';

type QueuedMessage = Extract<EventQueueItem, { kind: 'message' }>;

/** Returns the next sequence number, which orders queue items that are due at the same time. */
export function nextQueueSequenceNumber(state: SimulationState): number {
  const seq = state.nextSeq;
  state.nextSeq = seq + 1;
  return seq;
}

/** Schedules the completion of a disk write on the node whose index in the cluster is `position`. */
export function scheduleDiskWriteCompletion(state: SimulationState, time: VirtualMs, position: number, done: InFlightDiskWrite): void {
  heapPush(state.queue, { time, seq: nextQueueSequenceNumber(state), position, kind: 'disk', done, durable: false });
}

/**
 * Returns the time of the simulation's next queued item, timer or client step, ignoring the recorded commands of the user or
 * scenario. Infinity if there is none.
 */
export function earliestDueTime({ queue, slots, clients }: SimulationState): VirtualMs {
  let time = queue[0]?.time ?? Infinity;
  for (const { wakeAt } of slots) if (wakeAt < time) time = wakeAt;
  for (const { wakeAt } of clients) if (wakeAt !== null && wakeAt < time) time = wakeAt;
  return time;
}

/** Puts a message in flight: into the queue if it has an arrival time, and otherwise among the held messages, which wait for a command. */
export function putMessageInFlight(state: SimulationState, envelope: Envelope): void {
  const { deliverAt: time, message } = envelope;
  if (time === null) {
    state.held.set(envelope.id, envelope);
    return;
  }
  const position = state.network.position.get(message.to) ?? throwMissingValue(message.to);
  heapPush(state.queue, { time, seq: nextQueueSequenceNumber(state), position, kind: 'message', envelope, arrived: false });
}

/** Returns all messages in flight, in the order in which they were sent. O(n log n). */
export function listMessagesInFlight({ held, queue }: SimulationState): Envelope[] {
  const found = [...held.values()];
  for (const item of queue) if (isInFlight(item)) found.push(item.envelope);
  return found.sort((a, b) => a.id - b.id);
}

/**
 * Counts the messages in flight. The count is exact if it exceeds `limit`; otherwise it may be a cheap overestimate that is at
 * most `limit`.
 */
export function countMessagesInFlight({ held, queue }: SimulationState, limit: number): number {
  const count = held.size + queue.length;
  return count <= limit ? count : held.size + queue.filter(isInFlight).length;
}

/** Returns the message in flight with this id, or null. O(queue). */
export function findMessageInFlight({ held, queue }: SimulationState, id: MessageId): Envelope | null {
  return held.get(id) ?? (queue[queueIndexOfMessage(queue, id)] as QueuedMessage | undefined)?.envelope ?? null;
}

/** Removes the message with this id from the network and returns it. The message must be in flight. O(queue). */
export function removeMessageInFlight(state: SimulationState, id: MessageId): Envelope {
  const envelope = findMessageInFlight(state, id) ?? throwMissingValue(`message ${id} in flight`);
  if (!state.held.delete(id)) heapRemoveAt(state.queue, queueIndexOfMessage(state.queue, id));
  return envelope;
}

/** Where the previous search found its message. Ids are unique, so this affects only how long the next search takes. */
let searchStart = 0;

/**
 * Returns the index in `queue` of the message in flight with this id, or −1. A command looks its message up several times, and the
 * next command often concerns a neighbour, so the search starts at the previous match and wraps around.
 */
function queueIndexOfMessage(queue: readonly EventQueueItem[], id: MessageId): number {
  for (let i = 0; i < queue.length; i += 1) {
    const at = (searchStart + i) % queue.length;
    const item = queue[at] as EventQueueItem;
    if (isInFlight(item) && item.envelope.id === id) return (searchStart = at);
  }
  return -1;
}

/** Returns true for a message that is still on the network, as opposed to one requeued from an inbox. */
function isInFlight(item: EventQueueItem): item is QueuedMessage {
  return item.kind === 'message' && !item.arrived;
}
