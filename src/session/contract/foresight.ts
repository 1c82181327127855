/** What the engine says would happen: plain data, asked of the core and the simulation themselves. */
import type { RuleCall } from '../../raft/foresee.ts';
import type { Note } from '../../raft/notes.ts';
import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { ObservedNode, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/names.ts';

/** How a node stands, in short. One that is down has the term of its disk. */
export interface NodeSummary {
  readonly node: NodeId;
  readonly status: ObservedNode['status'];
  readonly role: Role;
  readonly term: Term;
}

/** From this event on a node stands so. */
export interface NodeChange extends NodeSummary {
  /** It leads, and can’t commit any more: facts/whoLeads.ts. */
  readonly old: boolean;
  readonly event: EventId;
}

export function nodeSummary({ id, status, node, disk }: ObservedNode): NodeSummary {
  return { node: id, status, role: node?.role ?? 'follower', term: node?.currentTerm ?? disk.currentTerm };
}

/** What a step may change of a node, as far as a reader looks at it. */
export interface Stood extends NodeSummary {
  readonly votedFor: NodeId | null;
  readonly lastIndex: LogIndex;
  readonly commitIndex: LogIndex;
}

/** An election as it would go if every message and write were done at once. */
export interface Poll {
  readonly candidate: NodeId;
  readonly wins: boolean;
  readonly yes: readonly NodeId[];
  readonly no: readonly NodeId[];
  /** Who would name a later term, for which the candidate gives up. P5.1 */
  readonly ahead: readonly NodeId[];
  /** Reached, and gave no answer. */
  readonly silent: readonly NodeId[];
  readonly unreached: readonly NodeId[];
}

/** What a crash would take, and what would be left. */
export interface Loss {
  /** Entries that are in memory only. */
  readonly entries: EntryRange | null;
  /** Entries that were replaced in memory only, and would be there again. */
  readonly returns: EntryRange | null;
  readonly diskTerm: Term;
  readonly diskVotedFor: NodeId | null;
  readonly diskLastIndex: LogIndex;
  /** A restart finds what is on the disk; only a bug loses that. */
  readonly recovers: boolean;
  /** Messages that wait for the disk, and would never leave. */
  readonly unsent: number;
  /** Who would lead then, unable to commit where nobody could replace it; null: nobody, or somebody else soon. */
  readonly leader: NodeId | null;
  /** With a leader: can it commit? Without one: could anybody win? */
  readonly goesOn: boolean;
}

interface EntryRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
}

export interface Foresight {
  /** As the trace would have it. */
  readonly event: TraceEvent;
  /** The rules that the node would ask, in order. */
  readonly asked: readonly RuleCall[];
  /** What else would have been asked, and done, had the rules that refuse it said otherwise; null: nothing is refused. */
  readonly otherwise: { readonly asked: readonly RuleCall[]; readonly notes: readonly Note[] } | null;
  /** The same event by the paper's rules; null: no bug is on, or none has a say here. */
  readonly paper: TraceEvent | null;
  readonly before: Stood;
  readonly after: Stood;
  /** The node is paused: it happens when it goes on. */
  readonly waits: boolean;
  /** Of a crash. */
  readonly loss: Loss | null;
  /** Of a timer that fires, the election that begins; of a leader's crash, those that could follow. */
  readonly polls: readonly Poll[];
}
