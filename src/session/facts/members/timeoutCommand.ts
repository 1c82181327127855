// Chooses the command behind *Trigger timeout*.

import type { RunCommand } from '../../../trace/command.ts';
import type { NodeFrame } from '../../contract/frame.ts';

/** A node that is being removed ignores `campaign`, but its timer still starts an election (thesis §4.2.2). */
export function timeoutCommand({ id: node, isBeingRemoved }: Pick<NodeFrame, 'id' | 'isBeingRemoved'>): RunCommand {
  return isBeingRemoved ? { type: 'timer', node, which: 'election' } : { type: 'campaign', node };
}
