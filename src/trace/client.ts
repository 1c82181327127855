/**
 * The types for automatic clients, which keep sending requests without user input: their settings, their state and their history
 * (thesis §6.3).
 */
import type { ClientReply } from '../raft/contract.ts';
import type { ClientId, ClientRequest, NodeId, ReadMode, RequestId } from '../raft/types.ts';
import type { EventId, VirtualMs } from './ids.ts';

/** The behaviour of an automatic client. Times are in virtual milliseconds. */
export interface AutoClientSettings {
  /** The kind of write that the client repeats, one at a time. `mixed` chooses randomly among append, set and delete. */
  readonly does: 'append' | 'set' | 'mixed';
  /** The key that the client uses. Several clients may share one. */
  readonly key: string;
  /** If set, every second operation is a read in this mode. Null means that the client only writes. */
  readonly reads: ReadMode | null;
  /**
   * Whether the client numbers its commands, so that a retry takes effect only once (thesis §6.3). If false, a retry counts as a
   * new command.
   */
  readonly session: boolean;
  /** The range of the pause between a reply and the next operation, in ms. */
  readonly thinkMs: readonly [low: number, high: number];
  /** The range of the one-way latency between the client and any node, in ms. */
  readonly latencyMs: readonly [low: number, high: number];
  /** The probability that a request or a reply is lost, from 0 to 1. */
  readonly loss: number;
  /** How long the client waits for a reply before it tries another node, in ms. */
  readonly timeoutMs: number;
  /**
   * Whether the client remembers which nodes it has tried for an operation, so that it eventually tries them all. If false, it
   * may cycle among partitioned nodes that redirect it to an old leader.
   */
  readonly remembers?: boolean;
}

export const defaultAutoClientSettings: AutoClientSettings = {
  does: 'append',
  key: 'list',
  reads: null,
  session: true,
  thinkMs: [100, 300],
  latencyMs: [5, 10],
  loss: 0,
  timeoutMs: 500,
  remembers: true,
};

/**
 * The phase of an automatic client.
 *
 * - `thinks`: pausing before its next request.
 * - `sends`: its request is on the way to `target`.
 * - `waits`: the request has arrived, or was lost.
 * - `hears`: the reply is on the way back.
 * - `stopped`: it sends no more requests.
 */
export type AutoClientPhase = 'thinks' | 'sends' | 'waits' | 'hears' | 'stopped';

/** One operation in an automatic client's history, from its first attempt to the reply that ended it. */
export interface ClientOperation {
  readonly client: ClientId;
  /** The operation's number within its client, starting at 1. With sessions, also the command's sequence number. */
  readonly number: number;
  /** The request that every attempt sends. */
  readonly asks: ClientRequest;
  readonly begunAt: VirtualMs;
  /** Null while the operation is open. */
  readonly endedAt: VirtualMs | null;
  /** `gaveUp` means that the session expired or the client was stopped. */
  readonly outcome: 'open' | 'ok' | 'gaveUp';
  readonly result: ClientReply['result'];
  /** The attempts that reached a node, oldest first. */
  readonly requests: readonly RequestId[];
  /** The number of attempts, including lost ones. */
  readonly attempts: number;
}

/** The observable state of an automatic client, as plain data. */
export interface AutoClientState {
  readonly id: ClientId;
  readonly settings: AutoClientSettings;
  readonly phase: AutoClientPhase;
  /** The node that the client believes to be the leader. */
  readonly target: NodeId;
  /** The time of the client's next step. Null once it has stopped. */
  readonly wakeAt: VirtualMs | null;
  /** The time at which the latest request times out, `settings.timeoutMs` after it was sent. */
  readonly timeoutAt: VirtualMs;
  /** The index of the client's latest operation in the run's list of operations. Null before the first. */
  readonly operation: number | null;
  /** The request whose reply the client is waiting for. Null if none has reached a node. */
  readonly request: RequestId | null;
}

/** One step of an automatic client (a simulated client that keeps sending requests), as recorded in a trace event of kind `client`. */
export interface AutoClientStep {
  readonly client: ClientId;
  /**
   * `sends`: sent a request to `node`. `loses`: sent one, which the network lost. `hears`: received the reply from `node`.
   * `timesOut`: stopped waiting for `node`.
   */
  readonly did: 'sends' | 'loses' | 'hears' | 'timesOut';
  readonly node: NodeId;
  readonly number: number;
  readonly attempt: number;
  /** The request of the current operation. */
  readonly asks: ClientRequest;
  /** The reply that was received, if `did` is `hears`. */
  readonly reply: ClientReply | null;
  /** Set if the reply redirects to a node that the client was already redirected to for this operation, so it tries another. */
  readonly known?: true;
  /** The time at which the request will arrive. Null if none was sent, or it is lost. */
  readonly arrivesAt: VirtualMs | null;
  /** The event that caused this step: the client's previous step, or the event that produced the reply. */
  readonly after: EventId | null;
}
