/** Describes what the host (the code that runs the nodes' processes) has to do on a node for the event that `Simulation.next` has begun. */
import type { NodeInput } from '../raft/contract.ts';
import type { NodeStartParams } from '../raft/node.ts';
import type { NodeId } from '../raft/types.ts';
import type { MessageId } from '../trace/ids.ts';

export type NodeProcessOperation =
  /** The event involves no node's code. */
  | { readonly op: 'none' }
  | {
      readonly op: 'step';
      readonly id: NodeId;
      readonly input: NodeInput;
      /** The id of the message being delivered, or null if the input is something else. */
      readonly message: MessageId | null;
    }
  /** Start the node's process from its disk. */
  | { readonly op: 'start'; readonly id: NodeId; readonly start: NodeStartParams }
  /** Kill the node's process. */
  | { readonly op: 'stop'; readonly id: NodeId };

export const NO_NODE_OPERATION: NodeProcessOperation = { op: 'none' };
