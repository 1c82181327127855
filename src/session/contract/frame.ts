// Defines `Frame`, the snapshot of a simulated cluster that the UI renders. Frames are small plain data, because the engine
// updates them up to once per animation frame.

import type {
  PendingMembershipChange,
  PendingRead,
  PendingLeadershipTransfer,
  FollowerProgress,
  ClientSession,
  PendingFollowerRead,
} from '../../raft/state.ts';
import type { ClientId, Configuration, DictValue, Entry, LogIndex, NodeId, Role, Term } from '../../raft/types.ts';
import type { AutoClientState } from '../../trace/client.ts';
import type { CustomLink, LinkEnd, NetworkSettings, RunCommand } from '../../trace/command.ts';
import type { Envelope, ReadonlyNodeView, RequestRecord } from '../../trace/event.ts';
import type { EventId, VirtualMs } from '../../trace/ids.ts';
import type { FiringStatsByRule } from '../../trace/ruleFirings.ts';
import type { Violation } from '../../trace/verdict.ts';
import type { RunMetrics, RunIndependentPosition } from './comparison.ts';
import type { RecentClientOperations } from './clientOperations.ts';
import type { UserActions } from './userActions.ts';
import type { NodeOverrides } from '../../trace/nodeOverrides.ts';
import type { DiskRewriteCommand } from '../../trace/diskCommand.ts';

/**
 * An immutable snapshot of one node for the UI. An unchanged node is the same object from frame to frame. A node that is down has
 * its disk's contents, an empty dict and the role `follower`.
 */
export interface NodeFrame extends NodeOverrides {
  /** The reads that wait at this node for the leader's read index, or until it is applied. Absent if there are none. */
  readonly followerReads?: readonly PendingFollowerRead[];
  /** The node's quorum size, indexed by the number of voters. Absent unless a bug or the user's rule replaces the paper's. */
  readonly enough?: readonly number[];
  readonly id: NodeId;
  readonly status: 'up' | 'paused' | 'down';
  readonly error: string | null;
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
  readonly leaderId: NodeId | null;
  /** The log after the snapshot: `entries[0]` has index `snapshotIndex + 1`. */
  readonly entries: readonly Entry[];
  readonly snapshotIndex: LogIndex;
  readonly snapshotTerm: Term;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The last index on disk. Later entries exist only in memory and would be lost in a crash. */
  readonly durableIndex: LogIndex;
  /** Set if the disk has more than `durableIndex`, because a write completed while the node was paused and it hasn't noticed yet. */
  readonly savedIndex?: LogIndex;
  /** The term and the vote as stored on disk. */
  readonly diskTerm: Term;
  readonly diskVotedFor: NodeId | null;
  /** The configuration that the node uses: the latest one in its log, committed or not (paper §6). */
  readonly config: Configuration;
  /**
   * The index of the entry that holds `config`, or 0 for the initial configuration. A configuration takes effect as soon as it is
   * appended.
   */
  readonly configIndex: LogIndex;
  /** The snapshot that replaces the entries up to `snapshotIndex`, or null if there is none (paper §7). */
  readonly snapshot: NodeSnapshotDisplayData | null;
  /** The log that a crash would restore, while the snapshot isn't on disk yet. Absent once it is. */
  readonly logBeforeSnapshot?: { readonly snapshotIndex: LogIndex; readonly lastIndex: LogIndex };
  /** A snapshot that the node is receiving in chunks (paper §7). */
  readonly incoming: IncomingSnapshotDisplayData | null;
  /** For candidates, the vote replies so far, including the node's own vote. */
  readonly votes: Readonly<Record<NodeId, boolean>>;
  /** The number of pre-vote rounds that the node has started (dissertation §9.6). */
  readonly preVoteRound: number;
  /**
   * For leaders, the replication progress of every other node; otherwise empty. `heardAt` and `sentAgainAt` are converted to
   * virtual time.
   */
  readonly progress: Readonly<Record<NodeId, Readonly<FollowerProgress>>>;
  readonly dict: ReadonlyMap<string, DictValue>;
  /** The client sessions that result from the applied entries (dissertation §6.3). */
  readonly sessions: ReadonlyMap<ClientId, ClientSession>;
  /** The leadership transfer in progress, if any (dissertation §3.10). */
  readonly transfer: LeaderTransferDisplayData | null;
  /** A configuration change that this leader has accepted but not finished (paper §6, dissertation chapter 4). */
  readonly change: ConfigChangeDisplayData | null;
  /** Reads that are waiting for leadership to be confirmed or for entries to be applied (dissertation §6.4). */
  readonly reads: readonly PendingRead[];
  /** For leaders, the number of the current heartbeat round (dissertation §6.4). */
  readonly round: number;
  /** The start and end of the node's read lease. Null if it holds none, or CheckQuorum is off (dissertation §6.4.1). */
  readonly leaseSince: VirtualMs | null;
  readonly leaseUntil: VirtualMs | null;
  /** When the node last heard from a leader of its term. Null if it has not since it started (dissertation §4.2.3). */
  readonly leaderHeardAt: VirtualMs | null;
  /** When the leader next checks that it has heard from a majority. Null if CheckQuorum is off, or in manual mode (dissertation §6.2). */
  readonly quorumDeadline: VirtualMs | null;
  /** The virtual time at which the election timer fires, or null if the timer is off. */
  readonly electionAt: VirtualMs | null;
  /**
   * Set with the `hashicorpTimers` option: hearing from the leader does not reset the election timer, and a timeout need not
   * start an election.
   */
  readonly timerRunsFreely?: true;
  /** The full duration of the election timer in virtual ms, used to draw the timer's arc. */
  readonly electionTimeoutMs: number;
  /** When the next heartbeat is due. Null unless the node is a leader. */
  readonly heartbeatAt: VirtualMs | null;
  readonly clockRate: number;
  readonly isDiskChanged?: true;
  readonly lastDiskChange?: ReadonlyNodeView['lastDiskChange'];
  /** Set on a replacement that has no configuration yet, or only one from its predecessor's time. */
  readonly awaitsOwnConfig?: true;
  /** Set on a former voter that doesn't know that its removal is committed, and so still has an election timer (dissertation §4.2.2). */
  readonly isBeingRemoved?: true;
  readonly diskMode?: ReadonlyNodeView['diskMode'];
  /** The node's slowness settings and its current stall, if any. Absent if the node was never made slow. */
  readonly slow?: NonNullable<ReadonlyNodeView['slow']>;
}

/**
 * Describes one branch (alternative history) of a simulated run. A command issued in the past starts a new branch, and the old
 * future remains as another branch.
 */
export interface RunBranchInfo {
  readonly id: number;
  /** The time at which this branch forked from its parent; 0 for the first branch. */
  readonly partedAt: VirtualMs;
  readonly partedAfter: EventId;
  /** How far the branch has been simulated. */
  readonly endTime: VirtualMs;
  readonly endEvents: EventId;
  /** The first command after the fork. Null for the first branch, and for a branch that continues without an undone command. */
  readonly begunBy: RunCommand | null;
}

/** Whether one invariant has held so far. `violation` is its first violation up to the current playback position. */
export interface InvariantStatus {
  readonly number: number;
  readonly property: string;
  readonly section: string;
  readonly sentence: string;
  readonly figure3: boolean;
  readonly violation: Violation | null;
  /** The check reached one of its limits, so the property is neither known to hold nor known to be violated. */
  readonly undecided?: true;
}

/** A snapshot of the whole simulation at the cursor, which is the moment of the run that the page displays. */
export interface Frame {
  /** The virtual time of the cursor. Several events can share a time, so `eventCount` decides which of them have happened. */
  readonly time: VirtualMs;
  /** The number of events up to the cursor. */
  readonly eventCount: EventId;
  /** The time of the next event, or null if nothing will happen without a command. */
  readonly nextEventAt: VirtualMs | null;
  /** How far this run has been simulated. Anything between the cursor and this point is the recorded future. */
  readonly endTime: VirtualMs;
  readonly endEvents: EventId;
  /** The nodes in cluster order (S1…Sn). The order never changes; added nodes come last. */
  readonly nodes: readonly NodeFrame[];
  /**
   * The highest entry committed at any time up to the cursor. It stays committed even if every node that knew this has crashed.
   * Null if the nodes' own commitIndex values are all that is known.
   */
  readonly committedEver: { readonly index: LogIndex; readonly term: Term } | null;
  /**
   * For each node, the index up to which its log equals the committed log. It is given only if there are snapshots, because the
   * other logs may then no longer show that.
   */
  readonly committedPrefixes?: readonly LogIndex[] | undefined;
  /** The latest command that Raft isn't meant to survive, such as wiping a disk. */
  readonly brokenAssumption?: DiskRewriteCommand | undefined;
  /**
   * Messages in flight, oldest first. The list is capped, and `inFlightCount` has the full count. Lost messages appear only in
   * the `sent` list of events.
   */
  readonly inFlight: readonly Envelope[];
  readonly inFlightCount: number;
  /** The links that are cut, one element per direction. */
  readonly cuts: readonly LinkEnd[];
  /** The links that lose every new message. Unlike a cut, that doesn't affect messages in flight. */
  readonly deadLinks?: readonly LinkEnd[];
  /** The current cluster-wide network settings. */
  readonly network: NetworkSettings;
  readonly customLinks?: readonly CustomLink[];
  readonly fsyncMs: readonly [low: number, high: number];
  /** The mode of the disks that don't have their own. */
  readonly diskMode?: 'manual';
  /** The newest 200 client requests, oldest first. */
  readonly requests: readonly RequestRecord[];
  /** What has become of the user's latest writes and latest command. Absent until a run is open. */
  readonly userActions?: UserActions;
  /** The automatic clients in the order in which they started, including those that have stopped. */
  readonly clients: readonly AutoClientState[];
  /** The newest operations of the automatic clients. */
  readonly operations: RecentClientOperations;
  readonly invariants: readonly InvariantStatus[];
  /** The real invariant statuses, even while `hidesConclusions` empties `invariants`. For logic only; never display them. */
  readonly unmaskedInvariants?: readonly InvariantStatus[];
  /** The properties that the run's bugs are expected to violate. */
  readonly expectedViolations: readonly string[];
  /** The known bugs that are switched on in this run. Absent if there are none. */
  readonly bugs?: readonly string[];
  /** True if some nodes run user code. As with `bugs`, Raft's guarantees cannot then be assumed. */
  readonly hasCode?: boolean | undefined;
  /**
   * True while a lesson's question is open or its answer has not been revealed. Views must then show plain state only, and no
   * conclusion that would give the answer away.
   */
  readonly hidesConclusions?: boolean;
  /** Counters from the start of the run up to the cursor. */
  readonly metrics: RunMetrics;
  /** The rules that have decided something, counted from the start of the run up to the cursor. */
  readonly firings: FiringStatsByRule;
  /**
   * The highest term in which a leader has been elected up to the cursor; a leader of an earlier term has been replaced. If
   * absent, the current leaders' terms are used.
   */
  readonly ledTerm?: Term;
  /** For each colour, the term that has it at the cursor, or 0 if it is free. See facts/termColorSlots.ts. */
  readonly termsByColor?: readonly Term[];
  /** The quorum size for statements about the whole cluster, indexed by the number of voters. If absent, it is the paper's. */
  readonly enough?: readonly number[];
  /** Since when no node has led a majority and no command has interfered with the cluster. Absent or null if there is a leader. */
  readonly leaderlessSince?: VirtualMs | null;
  /** The cursor in a form that also applies to another run with the same commands. */
  readonly moment: RunIndependentPosition;
  readonly branches: readonly RunBranchInfo[];
  readonly branch: number;
}

// Parts of a `NodeFrame`. All times are virtual.

/**
 * The size and cluster configuration of a node's Raft snapshot, for display. `bytes` counts the characters of its serialised text
 * (paper §7, dissertation chapter 5).
 */
export interface NodeSnapshotDisplayData {
  /** The last entries that the snapshot covers, if the node keeps them (`keepEntries`). */
  readonly trailing?: readonly Entry[];
  readonly bytes: number;
  readonly keys: number;
  readonly sessions: number;
  readonly config: Configuration;
}

/** A snapshot that a node has partly received. `total` is its full size if some node holds the whole snapshot, and otherwise null. */
export interface IncomingSnapshotDisplayData {
  readonly leader: NodeId;
  readonly lastIncludedIndex: LogIndex;
  readonly lastIncludedTerm: Term;
  readonly bytes: number;
  readonly total: number | null;
}

/**
 * A leadership transfer in progress. `told` is true once TimeoutNow has been sent. `until` is when the leader gives up, or null
 * in manual mode, where timers don't fire by themselves.
 */
export interface LeaderTransferDisplayData extends Pick<PendingLeadershipTransfer, 'request' | 'target' | 'told'> {
  readonly until: VirtualMs | null;
}

/** A membership change in progress, as the page displays it. `catchUp` is null once the configuration entry is in the log. */
export interface ConfigChangeDisplayData extends Pick<PendingMembershipChange, 'request' | 'voters' | 'learners'> {
  readonly catchUp: {
    readonly round: number;
    readonly target: LogIndex;
    readonly beganAt: VirtualMs;
    readonly until: VirtualMs | null;
  } | null;
}
