/** What is due when, and the messages under way: those that arrive by themselves are queued, the others are held. */
import { missing } from '../base/assert.ts';
import { heapPush, heapTake } from '../base/heap.ts';
import type { Envelope } from '../trace/event.ts';
import type { MessageId, VirtualMs } from '../trace/names.ts';
import type { WriteUnderWay } from './clock.ts';
import type { QueueItem, SimulationState } from './simulationState.ts';

/** The next place in the order of queueing. */
export function nextSeq(state: SimulationState): number {
  const seq = state.nextSeq;
  state.nextSeq = seq + 1;
  return seq;
}

/** Queues the end of a write of the slot at `position`. */
export function queueWrite(state: SimulationState, time: VirtualMs, position: number, done: WriteUnderWay): void {
  heapPush(state.queue, { time, seq: nextSeq(state), position, kind: 'disk', done, durable: false });
}

/** When the next event happens, commands apart; Infinity: nothing will. */
export function earliest({ queue, slots, clients }: SimulationState): VirtualMs {
  let time = queue[0]?.time ?? Infinity;
  for (const { wakeAt } of slots) if (wakeAt < time) time = wakeAt;
  for (const { wakeAt } of clients) if (wakeAt !== null && wakeAt < time) time = wakeAt;
  return time;
}

/** Puts an envelope on its way: into the queue, or among those that wait to be delivered by hand. */
export function placeInFlight(state: SimulationState, envelope: Envelope): void {
  const { deliverAt: time, message } = envelope;
  if (time === null) {
    state.held.set(envelope.id, envelope);
    return;
  }
  const position = state.network.position.get(message.to) ?? missing(message.to);
  heapPush(state.queue, { time, seq: nextSeq(state), position, kind: 'message', envelope, arrived: false });
}

/** Messages under way, in the order they were sent. O(n log n). */
export function inFlight({ held, queue }: SimulationState): Envelope[] {
  const found = [...held.values()];
  for (const item of queue) if (isUnderWay(item)) found.push(item.envelope);
  return found.sort((a, b) => a.id - b.id);
}

/** How many messages are under way, unless it is clear that they are no more than `most`: then anything up to it. */
export function countInFlight({ held, queue }: SimulationState, most: number): number {
  const count = held.size + queue.length;
  return count <= most ? count : held.size + queue.filter(isUnderWay).length;
}

/** The message of that id, if it is under way. O(queue) */
export function findInFlight(state: SimulationState, id: MessageId): Envelope | null {
  const held = state.held.get(id);
  if (held !== undefined) return held;
  const item = state.queue.find((each) => carries(each, id));
  return item?.kind === 'message' ? item.envelope : null;
}

/** Takes the message of that id off the network; it has to be under way. O(queue) */
export function takeInFlight(state: SimulationState, id: MessageId): Envelope {
  const envelope = findInFlight(state, id) ?? missing(`message ${id} in flight`);
  if (!state.held.delete(id))
    heapTake(
      state.queue,
      state.queue.findIndex((each) => carries(each, id)),
    );
  return envelope;
}

function carries(item: QueueItem, id: MessageId): boolean {
  return isUnderWay(item) && item.envelope.id === id;
}

/** A message that the network carries; one out of an inbox has arrived. */
function isUnderWay(item: QueueItem): item is Extract<QueueItem, { kind: 'message' }> {
  return item.kind === 'message' && !item.arrived;
}
