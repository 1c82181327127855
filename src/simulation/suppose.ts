/**
 * Begins a hypothetical event on a copy of the simulation, to answer "what would happen if …?" with the same code that runs real
 * events.
 */

/** An event to try in a dry run: the arrival of a message, or a command to one node. */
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
   * The message reaches its receiver. From the `network`, a cut link loses it. From the `inbox`, cuts don't apply. With
   * `process`, it is handled even if the node is paused.
   */
  | { readonly kind: 'message'; readonly envelope: Envelope; readonly from: 'network' | 'inbox' | 'process' }
  | { readonly kind: 'command'; readonly command: NodeCommand };

/** The commands to a single node that a dry run can try. */
export type NodeCommand = Extract<RunCommand, { type: 'crash' | 'restart' | 'campaign' | 'heartbeat' }>;

/** A hypothetical event that has begun, with the work that its node has to do. */
interface SupposedEvent {
  readonly draft: EventDraft;
  readonly work: NodeWork;
}

/**
 * Begins the hypothetical event on `state`. This mutates `state`, so pass a copy.
 * @throws RangeError if the command can't be executed
 */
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
