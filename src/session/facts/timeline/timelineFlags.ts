/** What a flag tells. */
import type { NodeId } from '../../../raft/types.ts';
import type { CommandType } from '../../../trace/command.ts';
import type { TraceEvent } from '../../../trace/event.ts';
import type { NodeSummary } from '../../contract/foresight.ts';
import type { FlagMark } from './timeline.ts';

/** Whether `event` is a request of an automatic client, or a slow node's stall: nobody did it, so no flag. */
export function isAutomatic({ command, cause, stall }: TraceEvent): boolean {
  // What a person does has no cause among the events.
  return stall !== undefined || (cause !== null && (command?.type === 'propose' || command?.type === 'read'));
}

/** What is done to one message, write or timer. */
const touching: ReadonlySet<CommandType> = new Set([
  'deliver',
  'drop',
  'duplicate',
  'delay',
  'hold',
  'timer',
  'write',
  'take',
  'advance',
  'heartbeat',
]);

export function isTouch(type: CommandType): boolean {
  return touching.has(type);
}

/** A request to a paused node is an event twice: when it is given, and when the node goes on and hears of it. */
export class Sights {
  readonly #waiting = new Map<NodeId, number>();

  /** The process is gone, and its inbox with it. */
  forget(node: NodeId): void {
    this.#waiting.delete(node);
  }

  /** Whether `event` is the first sight of its command, given how its node stood before. */
  isFirst({ node, command }: TraceEvent, status: NodeSummary['status'] | null): boolean {
    if (node === null || command === null) return true;
    if (!['propose', 'read', 'change', 'transfer'].includes(command.type)) return true;
    const waiting = this.#waiting.get(node) ?? 0;
    if (status === 'paused') this.#waiting.set(node, waiting + 1);
    else if (waiting > 0) this.#waiting.set(node, waiting - 1);
    return status === 'paused' || waiting === 0;
  }
}

/** What a flag shows of its event, which is one of a command. */
export function flagFacts(event: TraceEvent, leader: NodeId | null): Pick<FlagMark, 'toLeader' | 'link'> {
  const { command, message } = event;
  const byHand = command !== null && 'message' in command && message !== null;
  return {
    toLeader: command?.type === 'propose' && command.to === leader,
    link: byHand ? { from: message.message.from, to: message.message.to } : null,
  };
}
