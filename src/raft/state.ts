// What one node holds: Figure 2's state, and what its leader, its clients and its disk are owed.

import type { Prng } from '../base/prng.ts';
import type {
  ClientId,
  Configuration,
  DictValue,
  LocalMs,
  Log,
  LogIndex,
  NodeId,
  RaftOptions,
  RequestId,
  RequestResult,
  Role,
  Snapshot,
  Term,
} from './types.ts';

// What a node has begun and not finished: writes, requests, a snapshot that comes in.

/** A disk write that was handed out and has not been reported durable yet. */
export interface PendingWrite {
  readonly id: number;
  /** Last log index that is durable once this write is, as long as nothing truncates below it. */
  lastIndex: LogIndex;
  /** The write carries this node's vote for itself in this term; null: it doesn't. */
  readonly selfVoteTerm: Term | null;
}

/** A client command that this leader has appended and not yet applied. */
export interface PendingProposal {
  readonly request: RequestId;
  readonly index: LogIndex;
  readonly term: Term;
}

/** A snapshot that comes in, as far as it is there. In memory only: after a crash it begins anew. P7 */
export interface IncomingSnapshot {
  readonly leader: NodeId;
  readonly term: Term;
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  readonly data: string;
}

/** A leadership transfer under way. Kept by the node that was leader until it knows how it ended. T3.10 */
export interface PendingTransfer {
  readonly request: RequestId;
  readonly target: NodeId;
  /** In which the node led that hands over. */
  readonly term: Term;
  /** When it is given up. */
  readonly deadline: LocalMs;
  /** The target has everything and was told to campaign. */
  readonly told: boolean;
}

/** A configuration change that its leader has taken and not yet finished. P6, T4 */
export interface PendingChange {
  readonly request: RequestId;
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** New voters catch up before anything is appended (T4.2.1), each to this index; null: the entry is in the log. */
  readonly catchUp: CatchUp | null;
}

/** One round of catching up: everything the leader had when the round began. T4.2.1 */
export interface CatchUp {
  readonly round: number;
  readonly target: LogIndex;
  readonly beganAt: LocalMs;
  /** When the change is given up unless somebody has come nearer. */
  readonly deadline: LocalMs;
}

/** A read that waits to be confirmed or applied. T6.4 */
export interface PendingRead {
  readonly request: RequestId;
  readonly key: string;
  readonly mode: 'readIndex' | 'lease';
  /** Answered once this much is applied; null: the leader has committed nothing of its own term yet. */
  readonly readIndex: LogIndex | null;
  /** Confirmed once a quorum has answered this heartbeat round. */
  readonly round: number;
}

/** What a leader knows about one other node. P Figure 2, "Volatile state on leaders" */
export interface Progress {
  nextIndex: LogIndex;
  matchIndex: LogIndex;
  /**
   * `probe`: looking for where the logs agree, one message at a time. `stream`: they agree, nextIndex runs ahead.
   * `snapshot`: it needs entries that are compacted away, and gets the snapshot chunk by chunk (P7).
   */
  state: 'probe' | 'stream' | 'snapshot';
  /** Last index of each AppendEntries with entries that is out, oldest first. */
  inflight: LogIndex[];
  /** How many times a refusal has moved nextIndex back in this term; the lab's "log rebuilding phase", counted. */
  rollbacks: number;
  /** While in `snapshot`: which snapshot is being sent, and the offset of the chunk that is out. */
  snapshotIndex: LogIndex;
  snapshotOffset: number;
  /** When it last answered in this term. T6.2 */
  heardAt: LocalMs;
  /** When what it hasn't acknowledged was last taken for lost, and sent again. P5.3 */
  sentAgainAt: LocalMs;
  /** The latest heartbeat round that it has answered. T6.4 */
  ackedRound: number;
  /** null unless it has needed a snapshot, and has kept answering since. Replaced, never changed. */
  recovery: Recovery | null;
}

/** A follower's way from a snapshot back to the end of the log, for which its leader keeps entries (retention.ts). P7 */
export interface Recovery {
  /** The latest snapshot that the follower has answered. */
  readonly snapshotIndex: LogIndex;
  /** The leader's last index when the follower had installed it, or had to start it over; null: neither has happened. */
  readonly backlogEnd: LogIndex | null;
  /** Which entries are kept for it. `catchingUp`: those not yet sent. `caughtUp`: none. `lagging`: all that it hasn't acknowledged. */
  readonly phase: 'catchingUp' | 'caughtUp' | 'lagging';
  /** The leader's snapshotIndex when it last noted that it keeps the log: one note for each snapshot that waits. */
  readonly reportedFor: LogIndex | null;
}

/** A client's session: its latest command and what that returned. T6.3 */
export interface Session {
  readonly seq: number;
  readonly result: RequestResult;
  /** The entry that used it last; the lowest expires first. */
  readonly usedAt: LogIndex;
  /** Too many others came: only the name is kept, so that a retry can't take effect again. */
  readonly expired: boolean;
}

/** One Raft node, whole. Changed only by `step` in node.ts. */
export interface RaftNode {
  readonly id: NodeId;
  readonly options: RaftOptions;

  // Persistent state on all nodes (P Figure 2); on disk once the write that carried it is done.
  currentTerm: Term;
  votedFor: NodeId | null;
  log: Log;

  // Volatile state on all nodes.
  role: Role;
  leaderId: NodeId | null;
  commitIndex: LogIndex;
  lastApplied: LogIndex;
  /** The latest in the log, committed or not; the snapshot's or `bootConfig` when the log has none. P6 */
  config: Configuration;
  /** The entry that `config` came with; 0 for the one it booted with, the snapshot's index for that of a snapshot. */
  configIndex: LogIndex;
  /** What is in force where neither log nor snapshot say. */
  readonly bootConfig: Configuration;
  dict: Map<string, DictValue>;
  sessions: Map<ClientId, Session>;
  /** The snapshot that stands for what is compacted; null: nothing is. P7 */
  snapshot: Snapshot | null;
  incoming: IncomingSnapshot | null;

  // Candidates and pre-candidates: who has answered, and how.
  votes: Record<NodeId, boolean>;
  /** How often this process has asked whether it could win. T9.6 */
  preVoteRound: number;
  // Leaders: one entry for every other node of the configuration, and for new voters that catch up.
  progress: Record<NodeId, Progress>;
  proposals: PendingProposal[];
  reads: PendingRead[];
  change: PendingChange | null;
  transfer: PendingTransfer | null;
  /** Leaders: counts the heartbeat rounds of this term. T6.4 */
  round: number;
  /** Leaders: for each node that it stopped sending to in this term, the heartbeat round in which it last did. Replaced, never changed. */
  removedInRound: Readonly<Record<NodeId, number>>;
  /** Leaders with checkQuorum: when the rounds began that no quorum has answered yet, after the latest that one has. */
  roundsBegan: { readonly round: number; readonly at: LocalMs }[];
  /** A successor was told to campaign, and may do so at any time in this term: no lease counts any more. T3.10, T6.4.1 */
  leaseVoid: boolean;
  /** Leaders with checkQuorum: when to look whether a majority was heard. T6.2 */
  quorumDeadline: LocalMs | null;
  /** Candidates that would win by their own vote, and have promised a leader to elect no other before: when it counts. T6.4.1 */
  ownVoteAt: LocalMs | null;
  /** Candidates: their leader told them to campaign, so it reads by no lease any more, and what they promised it is over. T3.10 */
  released: boolean;
  /** When a leader of the current term was last heard, on this clock; null: none since this process came up. T4.2.3 */
  leaderHeardAt: LocalMs | null;

  // Timers on this node's clock; null is off.
  electionDeadline: LocalMs | null;
  /** The timeout that was drawn for the running election timer, for the picture. */
  electionTimeoutMs: number;
  heartbeatDeadline: LocalMs | null;

  // Durability: what of the log is known to be on this node's own disk.
  durableIndex: LogIndex;
  writes: PendingWrite[];
  nextWriteId: number;

  prng: Prng;

  /** Absent while the node runs the core as it is. */
  code?: NodeCode;
  /** With a whole Raft as `code`: what that keeps. The fields above only show it then. Replaced, never changed. */
  own?: OwnPart;
}

/** Somebody's own Raft, or one rule of it. */
export interface NodeCode {
  /** JavaScript or TypeScript, as it was written. */
  readonly text: string;
  /** The text is only this function of raft/rules.ts, and the core does the rest. */
  readonly rule?: string;
}

/** Somebody's own data, as JSON can hold it (userCode/packedValue.ts). Never changed. */
export type PackedValue = readonly (string | number | boolean | null)[];

/** src/userCode keeps more in it. */
export interface OwnPart {
  /** All but the log's entries. */
  readonly fields: PackedValue;
  /** Counts what was done to dict and sessions. */
  readonly changes: number;
  /** Its code can take and install snapshots. */
  readonly snapshots: boolean;
}

/** What survives a crash. */
export interface DurableState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly log: Log;
  readonly snapshot: Snapshot | null;
  /** What else somebody's own code has declared persistent. */
  readonly fields?: PackedValue;
}
