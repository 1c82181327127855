// What happened, as data: the one contract between the simulation, the checkers and the screen.

import type { ClientReply, DiskWrite } from '../raft/contract.ts';
import type { Message } from '../raft/messages.ts';
import type { Note } from '../raft/notes.ts';
import type { PackedValue, RaftNode } from '../raft/state.ts';
import type { ClientRequest, Log, NodeId, RequestId, Snapshot, Term } from '../raft/types.ts';
import type { ClientStep } from './client.ts';
import type { CodeSlip } from './code.ts';
import type { CommandRefusal, RunCommand, Slowness, Stall } from './command.ts';
import type { EventId, MessageId, VirtualMs } from './names.ts';

/** A message under way. Never changed: a delay or a copy makes another envelope. */
export interface Envelope {
  readonly id: MessageId;
  readonly message: Message;
  /** The event that sent it. */
  readonly sentBy: EventId;
  readonly sentAt: VirtualMs;
  /** When it arrives; null: it waits until somebody delivers it (manual mode, or held). */
  readonly deliverAt: VirtualMs | null;
  /**
   * Lost on its way: by chance, or because its link was cut when it was sent. `deliverAt` is then when it would have
   * arrived. In the event of a loss on arrival: `cut` when the link was cut by then, null when the receiver was down.
   */
  readonly lost: 'loss' | 'cut' | null;
  /** The message this is a duplicate of. */
  readonly copyOf: MessageId | null;
}

export type EventKind =
  /** `message` was handled by `node`. */
  | 'deliver'
  /** `message` came to a node that is down, or over a link that is cut: nobody handled it. */
  | 'lost'
  /** `message` came to a paused node and waits in its inbox. */
  | 'inbox'
  /** A timer of `node` fired. */
  | 'timer'
  /** A write of `node` became durable. */
  | 'disk'
  /** A recorded command took effect, or a client's request reached `node`, which is the node it is about, if one. */
  | 'command'
  /** A client did something by itself: `client` says what. */
  | 'client';

/** One event of a run, with everything that followed from it at once. */
export interface TraceEvent {
  readonly id: EventId;
  readonly time: VirtualMs;
  readonly kind: EventKind;
  readonly node: NodeId | null;
  /** The event without which this one would not be: the sender's, the one that set the timer, the one that wrote. */
  readonly cause: EventId | null;
  readonly message: Envelope | null;
  readonly command: RunCommand | null;
  /** Put on the network by this event, the lost ones included. */
  readonly sent: readonly Envelope[];
  /** Taken off the network by a command (dropped, delayed, held). */
  readonly removed: readonly MessageId[];
  /** Handed to the node's disk. */
  readonly persist: readonly DiskWrite[];
  readonly replies: readonly ClientReply[];
  readonly notes: readonly Note[];
  /** Of a client's own event. */
  readonly client?: ClientStep;
  /** Of a `pause` or `resume` that nobody asked for: the node is slow. */
  readonly stall?: Stall;
  /** The node threw: it is crashed now, and this is why. */
  readonly error: string | null;
  /** With `error`: it was a slip in somebody's own code. */
  readonly slip?: CodeSlip;
  /** Why a recorded `command` could not be carried out; absent: it was. */
  readonly refused?: CommandRefusal;
}

/** A request and what has become of it. */
export type RequestRecord = RequestFate & ClientRequest;

/** What every request has, whatever it asks for. */
export interface RequestFate {
  readonly id: RequestId;
  readonly to: NodeId;
  readonly submittedAt: VirtualMs;
  readonly status: 'pending' | ClientReply['status'];
  readonly result: ClientReply['result'];
  readonly reason: ClientReply['reason'];
  /** Whom the refusing node named. */
  readonly leader: NodeId | null;
  readonly resolvedAt: VirtualMs | null;
}

// What can be seen of a node from outside: the checkers and the screen look at nothing else.

/** What is durable on one node's disk. */
export interface Disk {
  currentTerm: Term;
  votedFor: NodeId | null;
  log: Log;
  snapshot: Snapshot | null;
  fields?: PackedValue;
}

// A flavored number counts as an object to the compiler, so primitives are let through first.
type DeepReadonly<T> = T extends string | number | boolean | null | undefined
  ? T
  : T extends Map<infer K, infer V>
    ? ReadonlyMap<K, V>
    : { readonly [K in keyof T]: DeepReadonly<T[K]> };

/**
 * A node's place in the cluster. `node` is the process's memory: null when it
 * is down. With the inline host it is the node itself, with the worker host a
 * mirror of it, equal after every event.
 */
export interface ObservedNode {
  readonly id: NodeId;
  readonly status: 'up' | 'paused' | 'down';
  /** Why it went down by itself; null if it didn't. */
  readonly error: string | null;
  /** With `error`: it was a slip in somebody's own code. */
  readonly slip?: CodeSlip;
  readonly node: DeepReadonly<RaftNode> | null;
  readonly disk: DeepReadonly<Disk>;
  /** The node's own clock runs this many times as fast as virtual time. */
  readonly clockRate: number;
  /** How it is slow, and why it stands still if that is the reason; null or absent: it was never made slow. */
  readonly slow?: { readonly settings: Slowness; readonly stall: Stall | null } | null;
}
