/** Reports unfinished disk writes and unhandled messages to code outside the simulation. */
import type { DiskWrite } from '../raft/contract.ts';
import { termAt } from '../raft/log.ts';
import type { Message } from '../raft/messages.ts';
import type { Entry, LogIndex, NodeId, Term } from '../raft/types.ts';
import type { MessageId } from '../trace/ids.ts';
import { getSimulatedNode, type SimulationState } from './simulationState.ts';

/** The disk writes and messages that a node hasn't finished processing. */
export interface NodePendingWork {
  /** The writes that have been issued but aren't durable yet, oldest first. */
  readonly writes: readonly DiskWrite[];
  /** True if the oldest write will complete without a `write` command. */
  readonly writesByItself: boolean;
  /** The messages that have arrived and wait to be handled, in order. Only a node that is or was paused has any. */
  readonly inbox: readonly MessageId[];
}

/**
 * Returns the pending writes and unhandled messages of node `id`. O(queue).
 * @throws RangeError if the cluster has no such node
 */
export function nodePendingWorkOf(state: SimulationState, id: NodeId): NodePendingWork {
  const { position, writes, inbox } = getSimulatedNode(state, id);
  const found: { readonly seq: number; readonly id: MessageId }[] = [];
  for (const item of state.queue) {
    if (item.kind === 'message' && item.arrived && item.position === position) found.push({ seq: item.seq, id: item.envelope.id });
  }
  for (const item of inbox) if (item.kind === 'message') found.push({ seq: Infinity, id: item.envelope.id });
  // A resume moves the inbox into the queue. If the node is paused again, those items still come before newer arrivals.
  found.sort((a, b) => (a.seq < b.seq ? -1 : a.seq > b.seq ? 1 : 0));
  return {
    writes: writes.map(({ write }) => write),
    writesByItself: (writes[0]?.doneAt ?? Infinity) < Infinity,
    inbox: found.map((message) => message.id),
  };
}

/**
 * Returns whether the entry with this index and term exists anywhere outside the nodes' memory: on a disk, in an unfinished disk
 * write, or in a message that hasn't been handled yet. O(queue).
 */
export function hasStoredOrPendingCopy({ slots, queue, held }: SimulationState, index: LogIndex, term: Term): boolean {
  const isCopy = (entry: Entry) => entry.index === index && entry.term === term;
  const carries = (message: Message) => message.type === 'AppendEntries' && message.entries.some(isCopy);
  return (
    [...held.values()].some(({ message }) => carries(message)) ||
    [...queue, ...slots.flatMap(({ inbox }) => inbox)].some((item) => item.kind === 'message' && carries(item.envelope.message)) ||
    slots.some(
      ({ disk, writes }) =>
        termAt(disk.log, index) === term || writes.some(({ write, gated }) => write.append.some(isCopy) || gated.some(carries)),
    )
  );
}
