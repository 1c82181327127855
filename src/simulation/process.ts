/** The life of a node's process: when its timer wakes it, and what goes with it when it dies. */
import { heapRemove } from '../base/heap.ts';
import type { ClientReply } from '../raft/contract.ts';
import type { LostReason } from '../raft/reasons.ts';
import type { VirtualMs } from '../trace/names.ts';
import { virtualTime } from './clock.ts';
import { abandonRequests } from './requests.ts';
import type { Slot } from './slots.ts';
import { stallDue } from './slowness.ts';
import type { SimulationState } from './state.ts';

/** Sets when the slot's timer fires, or its slowness stops it, after its deadline, clock, writes or status changed. */
export function wake(state: SimulationState, slot: Slot): void {
  const timer = timerDue(state, slot);
  const at = slot.slow === null ? timer : Math.min(timer, stallDue(slot, slot.slow));
  slot.wakeAt = at > state.now ? at : state.now;
}

/** When the slot's timer runs out; Infinity: it doesn't. May be in the past. */
export function timerDue(state: SimulationState, { deadline, status, clock }: Slot): VirtualMs {
  return deadline === null || status !== 'up' || state.setup.network.mode === 'manual' ? Infinity : virtualTime(clock, deadline);
}

/**
 * The process of `slot` is gone, and with it its memory, its inbox and the
 * writes that were not durable. Gives the answers for the requests it had.
 */
export function stopProcess(state: SimulationState, slot: Slot, reason: LostReason): ClientReply[] {
  slot.status = 'down';
  slot.node = null;
  slot.writes = [];
  slot.inbox = [];
  slot.deadline = null;
  slot.deadlineCause = null;
  slot.wakeAt = Infinity;
  slot.life += 1;
  if (slot.slow !== null) slot.slow.stall = null;
  heapRemove(state.queue, (item) => item.position === slot.position && (item.kind !== 'message' || item.arrived));
  return abandonRequests(state, slot.id, reason);
}
