/**
 * Begins a hypothetical event on a copy of the simulation, to answer "what would happen if …?" with the same code that runs real
 * events.
 */

/** An event to try in a dry run: the arrival of a message, or a command to one node. */
import type { RunCommand } from '../trace/command.ts';
import type { Envelope } from '../trace/event.ts';
import { handleMessageArrival } from './applyOutcome.ts';
import { executeCommand } from './commands.ts';
import { createEventDraft, type TraceEventDraft } from './eventDraft.ts';
import { getSimulatedNode, type SimulationState } from './simulationState.ts';
import { findCommandRefusal } from './commandChecks.ts';
import type { NodeProcessOperation } from './nodeWork.ts';

export type HypotheticalInput =
  /**
   * The message reaches its receiver. From the `network`, a cut link loses it. From the `inbox`, cuts don't apply. With
   * `process`, it is handled even if the node is paused.
   */
  | { readonly kind: 'message'; readonly envelope: Envelope; readonly from: 'network' | 'inbox' | 'process' }
  | { readonly kind: 'command'; readonly command: HypotheticalCommand };

/** The commands to a single node that a dry run can try. */
export type HypotheticalCommand = Extract<RunCommand, { type: 'crash' | 'restart' | 'campaign' | 'heartbeat' }>;

/** A hypothetical event that has begun, with the work that its node has to do. */
interface HypotheticalEvent {
  readonly draft: TraceEventDraft;
  readonly work: NodeProcessOperation;
}

/**
 * Begins the hypothetical event on `state`. This mutates `state`, so pass a copy.
 * @throws RangeError if the command can't be executed
 */
export function beginHypotheticalEvent(state: SimulationState, input: HypotheticalInput): HypotheticalEvent {
  if (input.kind === 'message') {
    const slot = getSimulatedNode(state, input.envelope.message.to);
    if (input.from === 'process' && slot.status === 'paused') slot.status = 'up';
    const draft = createEventDraft(state, 'deliver', slot, input.envelope.sentBy);
    return { draft, work: handleMessageArrival(state, draft, slot, input.envelope, input.from !== 'network') };
  }
  const { command } = input;
  const refused = findCommandRefusal(state, command);
  if (refused !== null) throw new RangeError(`${command.type}: ${JSON.stringify(refused)}`);
  const draft = createEventDraft(state, 'command', null, null);
  draft.event.command = command;
  return { draft, work: executeCommand(state, draft, command) };
}
