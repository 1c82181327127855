/** What a node is asked, and what it asks of the world in return. */
import type { Message } from './messages.ts';
import type { Note, ReplyReason } from './notes.ts';
import type { NodeCode, PackedValue } from './state.ts';
import type { DictCommand, Entry, LocalMs, LogIndex, NodeId, ReadMode, RequestId, RequestResult, Snapshot, Term } from './types.ts';

/** What a node wants on disk. Applied whole or not at all, in the order of `id`. */
export interface DiskWrite {
  readonly id: number;
  /** Term and vote go together, in one atomic write (P Figure 2); null leaves them as they are. */
  readonly hardState: { readonly currentTerm: Term; readonly votedFor: NodeId | null } | null;
  /** Entries at and above this index are removed first; null removes none. */
  readonly truncateFrom: LogIndex | null;
  /** Takes the place of the entries up to its last; after the truncation, before the append. null: none. P7 */
  readonly snapshot: Snapshot | null;
  readonly append: readonly Entry[];
  /** What else somebody's own code has declared persistent, whole; absent leaves it as it is. */
  readonly fields?: PackedValue;
}

/** Everything that can happen to a node. `now` is its own clock. With `code`, the node runs that from this step on. */
export type NodeInput = NodeOccasion & { readonly code?: NodeCode };

type NodeOccasion =
  | { readonly kind: 'message'; readonly now: LocalMs; readonly message: Message }
  /** A deadline has come; the node sees which. */
  | { readonly kind: 'timer'; readonly now: LocalMs }
  /** The election timer fires now, whatever it says. */
  | { readonly kind: 'campaign'; readonly now: LocalMs }
  /** The heartbeat timer fires now, whatever it says. */
  | { readonly kind: 'heartbeat'; readonly now: LocalMs }
  | { readonly kind: 'persisted'; readonly now: LocalMs; readonly write: number }
  | {
      readonly kind: 'propose';
      readonly now: LocalMs;
      readonly request: RequestId;
      readonly command: DictCommand | null;
    }
  | {
      readonly kind: 'read';
      readonly now: LocalMs;
      readonly request: RequestId;
      readonly key: string;
      readonly mode: ReadMode;
    }
  | {
      readonly kind: 'change';
      readonly now: LocalMs;
      readonly request: RequestId;
      readonly voters: readonly NodeId[];
      readonly learners: readonly NodeId[];
    }
  | {
      readonly kind: 'transfer';
      readonly now: LocalMs;
      readonly request: RequestId;
      readonly target: NodeId;
    }
  /** Snapshot through `upTo` and discard the log up to it; null: through what is applied. P7 */
  | { readonly kind: 'compact'; readonly now: LocalMs; readonly upTo: LogIndex | null }
  /** The election timer runs out now, whatever it says. Unlike `campaign` it is the timer itself, also on a node outside its configuration. */
  | { readonly kind: 'election'; readonly now: LocalMs }
  /** The clock was moved: quorum, transfer and catch-up deadlines are looked at, election and heartbeat timers aren't. */
  | { readonly kind: 'clock'; readonly now: LocalMs };

/** What became of a client request, told once. */
export interface ClientReply {
  readonly request: RequestId;
  readonly status: 'ok' | 'refused' | 'unknown';
  /** Null unless ok. */
  readonly result: RequestResult;
  /** Why not; null when ok. */
  readonly reason: ReplyReason | null;
  /** Whom to ask instead, as far as this node knows. */
  readonly leader: NodeId | null;
}

/**
 * What a step asks of the world. The two message lists are the durability
 * order as data: a message of `sendAfterPersist` may leave only when every
 * write handed out so far, this step's included, is durable.
 */
export interface Outcome {
  readonly sendNow: readonly Message[];
  /** In order; each is atomic by itself. One as a rule. */
  readonly persist: readonly DiskWrite[];
  readonly sendAfterPersist: readonly Message[];
  readonly replies: readonly ClientReply[];
  readonly notes: readonly Note[];
  /** When the node wants to be woken, on its own clock; null is never. */
  readonly deadline: LocalMs | null;
}
