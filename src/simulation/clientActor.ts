/** The simulation's internal state for an automatic client. */
import type { Prng } from '../base/prng.ts';
import type { ClientReply } from '../raft/contract.ts';
import type { NodeId, RequestId } from '../raft/types.ts';
import type { AutoClientState } from '../trace/client.ts';
import type { EventId, VirtualMs } from '../trace/ids.ts';

/** The mutable state of an automatic client: the public `AutoClientState` fields, plus those that only the simulation needs. */
export interface SimulatedClient extends AutoClientState {
  phase: AutoClientState['phase'];
  target: NodeId;
  wakeAt: VirtualMs | null;
  operation: number | null;
  request: RequestId | null;
  /** The reply that is on its way back to the client, if any. */
  reply: ClientReply | null;
  timeoutAt: VirtualMs;
  /** With the `remembers` setting, the nodes tried for the current operation. Cleared once all nodes have been tried. */
  triedNodes: readonly NodeId[];
  /** With the `remembers` setting, the nodes that the client was redirected to. It follows a redirect to each node only once. */
  redirectedTo: readonly NodeId[];
  /** The event that causes the client's next step. */
  cause: EventId | null;
  readonly prng: Prng;
}

/** Returns a copy of `client` with its own random generator, for a checkpoint. */
export function cloneClient(client: SimulatedClient): SimulatedClient {
  return { ...client, prng: { ...client.prng } };
}
