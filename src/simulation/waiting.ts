/** What a node's process has not got through yet, for those who look at a run from outside. */
import type { DiskWrite } from '../raft/contract.ts';
import type { NodeId } from '../raft/types.ts';
import type { MessageId } from '../trace/names.ts';
import { slotOf, type SimulationState } from './simulationState.ts';

export interface PendingWork {
  /** Handed to the disk and not durable yet, oldest first. */
  readonly writes: readonly DiskWrite[];
  /** The oldest of them becomes durable without anybody saying so. */
  readonly writesByItself: boolean;
  /** Messages that have left the network and wait to be handled, in order: those of a process that was or is paused. */
  readonly inbox: readonly MessageId[];
}

/** What waits at a node of this cluster. O(queue). @throws if there is none of that name */
export function waitingAt(state: SimulationState, id: NodeId): PendingWork {
  const { position, writes, inbox } = slotOf(state, id);
  const found: { readonly seq: number; readonly id: MessageId }[] = [];
  for (const item of state.queue) {
    if (item.kind === 'message' && item.arrived && item.position === position) found.push({ seq: item.seq, id: item.envelope.id });
  }
  for (const item of inbox) if (item.kind === 'message') found.push({ seq: Infinity, id: item.envelope.id });
  // After a resume the inbox is in the queue; what a second pause finds there has come before anything new.
  found.sort((a, b) => (a.seq < b.seq ? -1 : a.seq > b.seq ? 1 : 0));
  return {
    writes: writes.map(({ write }) => write),
    writesByItself: (writes[0]?.doneAt ?? Infinity) < Infinity,
    inbox: found.map((message) => message.id),
  };
}
