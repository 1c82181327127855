/** A client actor as the simulation keeps it. */
import type { Prng } from '../base/prng.ts';
import type { ClientReply } from '../raft/contract.ts';
import type { NodeId, RequestId } from '../raft/types.ts';
import type { ClientActor } from '../trace/client.ts';
import type { EventId, VirtualMs } from '../trace/names.ts';

/** A client with what only the simulation knows of it. */
export interface Client extends ClientActor {
  phase: ClientActor['phase'];
  target: NodeId;
  wakeAt: VirtualMs | null;
  operation: number | null;
  request: RequestId | null;
  /** The answer on its way back. */
  reply: ClientReply | null;
  timeoutAt: VirtualMs;
  /** With a memory: the nodes that it has asked for its operation, since it had last asked them all. */
  asked: readonly NodeId[];
  /** Of them, those to which an answer has sent it. It goes there for that once, whoever names them again. */
  followed: readonly NodeId[];
  /** The event that made it do what it does next. */
  cause: EventId | null;
  readonly prng: Prng;
}

/** A copy that goes on by itself. */
export function cloneClient(client: Client): Client {
  return { ...client, prng: { ...client.prng } };
}
