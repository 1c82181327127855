// Defines trace events and the observable state of nodes. These types are the only contract between the simulation, the checkers
// and the UI.

import type { ClientReply, DiskWrite } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { Note } from '../raft/notes.ts';
import type { SerializedUserCodeValue, RaftNode } from '../raft/state.ts';
import type { ClientRequest, Log, LogIndex, NodeId, RequestId, Snapshot, Term } from '../raft/types.ts';
import type { AutoClientStep } from './client.ts';
import type { Diagnostic } from './userCodeReport.ts';
import type { CommandRefusal, RunCommand, NodeSlownessSettings, NodeStallPeriod } from './command.ts';
import type { EventId, MessageId, VirtualMs } from './ids.ts';
import type { NodeOverrides } from './nodeOverrides.ts';
import type { DiskChange, NodeDiskMode } from './diskCommand.ts';

/** A message in flight, with its id, timing and fate. Immutable: delaying or duplicating a message creates a new envelope. */
export interface Envelope {
  readonly id: MessageId;
  readonly message: Message;
  /** The event that sent the message. */
  readonly sentBy: EventId;
  readonly sentAt: VirtualMs;
  /** The arrival time. Null if the message waits for a command to deliver it, because it is held or the mode is manual. */
  readonly deliverAt: VirtualMs | null;
  /**
   * Why the message is lost: by chance (`loss`), or because its link was `cut` when it was sent. `deliverAt` is then the time at
   * which it would have arrived. In an event of kind `lost`, this is `cut` if the link was cut on arrival, and null if the
   * receiver was down.
   */
  readonly lost: 'loss' | 'cut' | null;
  /** The id of the original, if this message is a duplicate. */
  readonly copyOf: MessageId | null;
}

export type EventKind =
  /** `node` handled `message`. */
  | 'deliver'
  /** `message` was lost on arrival, because its receiver is down or its link is cut. */
  | 'lost'
  /** `message` reached a paused node and waits in its inbox. */
  | 'inbox'
  /** A timer of `node` fired. */
  | 'timer'
  /** A disk write of `node` became durable. */
  | 'disk'
  /** A command was executed, or an automatic client's request reached a node. `node` is the node concerned, if any. */
  | 'command'
  /** An automatic client took a step, which `client` describes. */
  | 'client';

/** One event of a run, with all its immediate effects. Its JSON is hashed and exported, so field names must not change. */
export interface TraceEvent {
  readonly id: EventId;
  readonly time: VirtualMs;
  readonly kind: EventKind;
  readonly node: NodeId | null;
  /** The event that directly caused this one, by sending the message, setting the timer or issuing the write. */
  readonly cause: EventId | null;
  readonly message: Envelope | null;
  readonly command: RunCommand | null;
  /** The messages that this event put on the network, including lost ones. */
  readonly sent: readonly Envelope[];
  /** The messages that a command took off the network, to drop, deliver, delay or hold them. */
  readonly removed: readonly MessageId[];
  /** The writes that the node issued to its disk. */
  readonly persist: readonly DiskWrite[];
  readonly replies: readonly ClientReply[];
  readonly notes: readonly Note[];
  /** Set if the node began this step in a joint configuration. The `needed` and `copies` of its notes then cover only the new voters. */
  readonly isJoint?: true;
  /** Set if the node had no lease for a read because its CheckQuorum option is off. */
  readonly lacksCheckQuorum?: true;
  /** The client's step, in an event of kind `client`. */
  readonly client?: AutoClientStep;
  /** Set on a `pause` or `resume` that the simulation generated because the node is slow. */
  readonly stall?: NodeStallPeriod;
  /** The error message if the node threw, which crashes it. Otherwise null. */
  readonly error: string | null;
  /** The diagnostic for `error`, if user code caused it. */
  readonly slip?: Diagnostic;
  /** The reason why the recorded `command` couldn't be executed. Absent if it was. */
  readonly refused?: CommandRefusal;
}

/** A client request together with its status and result. */
export type RequestRecord = ClientRequestStatusFields & ClientRequest;

/** The fields common to all client requests: id, receiver, timing, status and result. */
export interface ClientRequestStatusFields {
  readonly id: RequestId;
  readonly to: NodeId;
  readonly submittedAt: VirtualMs;
  readonly status: 'pending' | ClientReply['status'];
  readonly result: ClientReply['result'];
  readonly reason: ClientReply['reason'];
  /** The leader that the node named in its reply, if any. */
  readonly leader: NodeId | null;
  readonly resolvedAt: VirtualMs | null;
}

// The observable state of a node follows. The checkers and the UI read nothing else.

/** The durable contents of one node's disk. */
export interface Disk {
  currentTerm: Term;
  votedFor: NodeId | null;
  log: Log;
  snapshot: Snapshot | null;
  fields?: SerializedUserCodeValue;
  /** The index through which a `recover` command has declared the log committed. */
  recoveredIndex?: LogIndex;
}

// The compiler treats a flavoured number as an object, so primitives have to be matched first.
type DeepReadonly<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends Map<infer K, infer V>
    ? ReadonlyMap<K, V>
    : { readonly [K in keyof T]: DeepReadonly<T[K]> };

/**
 * A read-only view of one node: its status, memory, disk and clock. `node` is the process's memory, or null while it is down. If
 * the nodes run on the simulation's own thread, that is the node object itself; if they run in workers, it is a copy that is
 * updated after every event.
 */
export interface ReadonlyNodeView extends NodeOverrides {
  readonly id: NodeId;
  readonly status: 'up' | 'paused' | 'down';
  /** The reason why the node went down unexpectedly, or null if it didn't. */
  readonly error: string | null;
  /** The diagnostic for `error`, if user code caused it. */
  readonly slip?: Diagnostic;
  readonly node: DeepReadonly<RaftNode> | null;
  readonly disk: DeepReadonly<Disk>;
  /** The mode of this disk, if it has been given its own. */
  readonly diskMode?: NodeDiskMode;
  /** True if a command has changed the disk since the process last ran. */
  readonly isDiskChanged?: boolean;
  readonly lastDiskChange?: DiskChange;
  /** True once the node has been replaced. It then doesn't know the cluster's first configuration. */
  readonly isReplacement?: true;
  /** See `RaftNode.predecessorIndex`. */
  readonly predecessorIndex?: LogIndex;
  /** The speed of the node's clock relative to virtual time. */
  readonly clockRate: number;
  /** The node's slowness settings and its current stall. Null or absent if it was never made slow. */
  readonly slow?: { readonly settings: NodeSlownessSettings; readonly stall: NodeStallPeriod | null } | null;
}
