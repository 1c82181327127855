/** What follows from a node's step: messages on their way, writes to the disk, the next deadline. */
import { nextMs } from '../base/prng.ts';
import type { Outcome } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { LocalMs } from '../raft/types.ts';
import type { Envelope } from '../trace/event.ts';
import type { EventId } from '../trace/names.ts';
import { toMicros } from './clock.ts';
import type { WriteUnderWay } from './disks.ts';
import { NOTHING, type EventDraft } from './eventDraft.ts';
import { post, strayCopy } from './network.ts';
import { wake } from './process.ts';
import { placeInFlight, queueWrite } from './queue.ts';
import type { Slot } from './slots.ts';
import type { SimulationState } from './state.ts';

/**
 * Carries out `outcome`. What waits for the disk leaves at once if nothing is
 * being written, else with the last write that is under way.
 */
export function followOutcome(state: SimulationState, draft: EventDraft, slot: Slot, outcome: Outcome): void {
  const { id } = draft.event;
  for (const message of draft.gated) send(state, draft, message);
  for (const message of outcome.sendNow) send(state, draft, message);
  for (const write of outcome.persist) {
    const { now, disk, diskPrng } = state;
    const [low, high] = state.setup.network.mode === 'manual' ? [0, 0] : (slot.slow?.settings.fsyncMs ?? disk.fsyncMs);
    const earliest = slot.writes.at(-1)?.doneAt ?? now;
    const byHand = disk.mode === 'manual';
    const doneAt = byHand ? Infinity : Math.max(earliest, toMicros(now + nextMs(diskPrng, low, high)));
    const done: WriteUnderWay = { write, cause: id, doneAt, gated: [] };
    slot.writes.push(done);
    if (doneAt < Infinity) queueWrite(state, doneAt, slot.position, done);
  }
  const waitingFor = slot.writes.at(-1);
  for (const message of outcome.sendAfterPersist) {
    if (waitingFor === undefined) send(state, draft, message);
    else waitingFor.gated.push(message);
  }
  setDeadline(state, slot, outcome.deadline, id);
}

/** The node wants to be woken at `deadline`; `cause` is the event that says so, if it is news. */
export function setDeadline(state: SimulationState, slot: Slot, deadline: LocalMs | null, cause: EventId | null): void {
  if (deadline !== slot.deadline) {
    slot.deadline = deadline;
    slot.deadlineCause = cause;
  }
  wake(state, slot);
}

function send(state: SimulationState, { event }: EventDraft, message: Message): void {
  const { network, now } = state;
  const first = post(network, message, now, event.id);
  placeSent(state, event, first);
  const copy = strayCopy(network, first, now);
  if (copy !== null) placeSent(state, event, copy);
}

function placeSent(state: SimulationState, event: EventDraft['event'], envelope: Envelope): void {
  // Events are kept for long, and a list made in one piece takes a sixth of the room of one that grew.
  if (event.sent === NOTHING) event.sent = [envelope];
  else event.sent.push(envelope);
  if (envelope.lost === null) placeInFlight(state, envelope);
}
