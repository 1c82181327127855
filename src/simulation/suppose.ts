/** What somebody supposes to happen now, begun with the simulation's own code. */
import type { RunCommand } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import { arrive } from './followOutcome.ts';
import { carryOut } from './commands.ts';
import { draftOf, type EventDraft } from './eventDraft.ts';
import { slotOf, type SimulationState } from './simulationState.ts';
import { whyNot } from './whyNot.ts';
import type { NodeWork } from './limits.ts';

export type Supposition =
  /**
   * This message comes to its receiver: over the network, out of its inbox (so no cut link keeps it away), or right
   * into its process, paused or not.
   */
  | { readonly kind: 'message'; readonly envelope: Envelope; readonly from: 'network' | 'inbox' | 'process' }
  | { readonly kind: 'command'; readonly command: NodeCommand };

/** What can be supposed of a node itself. */
export type NodeCommand = Extract<RunCommand, { type: 'crash' | 'restart' | 'campaign' | 'heartbeat' }>;

/** An event under way, and what its node has to do for it. */
interface SupposedEvent {
  readonly draft: EventDraft;
  readonly work: NodeWork;
}

/** Begins the event on `state`, which is spent by it. @throws RangeError with a sentence when it can't be */
export function suppose(state: SimulationState, what: Supposition): SupposedEvent {
  if (what.kind === 'message') {
    const slot = slotOf(state, what.envelope.message.to);
    if (what.from === 'process' && slot.status === 'paused') slot.status = 'up';
    const draft = draftOf(state, 'deliver', slot, what.envelope.sentBy);
    return { draft, work: arrive(state, draft, slot, what.envelope, what.from !== 'network') };
  }
  const { command } = what;
  const refused = whyNot(state, command);
  if (refused !== null) throw new RangeError(`${command.type}: ${JSON.stringify(refused)}`);
  const draft = draftOf(state, 'command', null, null);
  draft.event.command = command;
  return { draft, work: carryOut(state, draft, command) };
}
