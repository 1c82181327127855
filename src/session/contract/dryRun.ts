/**
 * Result types for dry runs, in which an input is applied to a copy of the simulation to find out what would happen. Also defines
 * the node summaries that dry runs and the timeline share.
 */
import type { RecordedRuleCall } from '../../raft/dryRun.ts';
import type { Note } from '../../raft/notes.ts';
import type { LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { ReadonlyNodeView, TraceEvent } from '../../trace/event.ts';
import type { EventId } from '../../trace/ids.ts';

/** A node's status, role and term. For a node that is down, `term` is the term on its disk. */
export interface NodeRoleSummary {
  readonly node: NodeId;
  readonly status: ReadonlyNodeView['status'];
  readonly role: Role;
  readonly term: Term;
}

/** A node's status, role and term from event `event` onwards. */
export interface NodeRoleChange extends NodeRoleSummary {
  /** True for a stale leader, which can no longer commit (see trace/whoLeads.ts). */
  readonly old: boolean;
  readonly event: EventId;
}

export function summarizeNodeRole({ id, status, node, disk }: ReadonlyNodeView): NodeRoleSummary {
  return { node: id, status, role: node?.role ?? 'follower', term: node?.currentTerm ?? disk.currentTerm };
}

/** The node fields that a dry run reports before and after the step, so that the user can see what would change. */
export interface DryRunNodeState extends NodeRoleSummary {
  readonly votedFor: NodeId | null;
  readonly lastIndex: LogIndex;
  readonly commitIndex: LogIndex;
}

/** The predicted result of an election, assuming that every message and disk write completes immediately. */
export interface DryRunElection {
  readonly candidate: NodeId;
  readonly wins: boolean;
  readonly yes: readonly NodeId[];
  readonly no: readonly NodeId[];
  /** Voters that would reply with a later term, which makes the candidate step down (paper §5.1). */
  readonly ahead: readonly NodeId[];
  /** Voters that would receive the request but not reply. */
  readonly silent: readonly NodeId[];
  readonly unreached: readonly NodeId[];
}

/** The predicted effect of crashing a node: what would be lost, what would survive on its disk, and whether the cluster could continue. */
export interface CrashImpact {
  /** Entries that exist only in memory and would be lost. */
  readonly entries: EntryRange | null;
  /** Entries that were overwritten only in memory, and would reappear from the disk. */
  readonly returns: EntryRange | null;
  readonly diskTerm: Term;
  readonly diskVotedFor: NodeId | null;
  readonly diskLastIndex: LogIndex;
  /** True if a restart restores the disk's contents. False only with a bug switched on. */
  readonly recovers: boolean;
  /** The number of messages that are waiting for a disk write and would never be sent. */
  readonly unsent: number;
  /**
   * The leader after the crash. This may be a leader that cannot commit, if no node could replace it. Null if there would be no
   * leader, or a new one would soon be elected.
   */
  readonly leader: NodeId | null;
  /** Whether the cluster could make progress: `leader` could commit or, without a leader, some node could win an election. */
  readonly goesOn: boolean;
  /** Set if `leader` reaches no majority of the present members, but is in the middle of changing them. */
  readonly isChangingMembers?: true;
  /** Set if `leader` reaches a majority of the present voters, but not of those that it is about to change to. */
  readonly lacksNextMajority?: true;
}

interface EntryRange {
  readonly from: LogIndex;
  readonly to: LogIndex;
}

/** The outcome of applying one hypothetical input to a copy of the simulation. */
export interface DryRunResult {
  /** The event as it would appear in the trace. */
  readonly event: TraceEvent;
  /** The Raft rules that the node would evaluate, in order. */
  readonly ruleCalls: readonly RecordedRuleCall[];
  /**
   * The rule calls and notes that would follow if the rules that reject the input accepted it instead. Null if the input is not
   * rejected.
   */
  readonly otherwise: { readonly ruleCalls: readonly RecordedRuleCall[]; readonly notes: readonly Note[] } | null;
  /** The same event under the paper's rules. Null if no bug is switched on, or none affects this event. */
  readonly paper: TraceEvent | null;
  readonly before: DryRunNodeState;
  readonly after: DryRunNodeState;
  /** Set if a `recover` command has declared entries beyond the node's snapshot committed. */
  readonly isRecovered?: true;
  /** The index at which the snapshot on the node's disk ends, or 0. */
  readonly snapshotIndex: LogIndex;
  /** True if the node is paused, so that the event would happen only when it resumes. */
  readonly waits: boolean;
  /** The impact of the crash. Null for any other input. */
  readonly loss: CrashImpact | null;
  /** For an election timeout, the election that it would start. For a leader's crash, the elections that could follow. */
  readonly elections: readonly DryRunElection[];
}
