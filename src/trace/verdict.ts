// The types in which the checkers report a violated invariant, with the evidence as structured data.

import type { ClientId, Configuration, DictCommand, DictValue, Entry, LogIndex, NodeId, RequestId, Term } from '../raft/types.ts';
import type { EventId, VirtualMs } from './ids.ts';
import type { DiskRewriteCommand } from './diskCommand.ts';

/** A violation of an invariant, with the event at which it was detected. */
export interface Violation {
  /** The name of the invariant, such as `Election Safety`. */
  readonly property: string;
  readonly time: VirtualMs;
  readonly event: EventId;
  /** The kind of violation, with the values that were compared. */
  readonly detail: ViolationDetail;
  readonly nodes: readonly NodeId[];
  readonly index: LogIndex | null;
  /** The earlier commands that Raft isn't meant to survive, oldest first. They may or may not be the cause. Absent if there are none. */
  readonly brokenAssumptions?: readonly BrokenAssumption[];
}

export interface BrokenAssumption {
  readonly command: DiskRewriteCommand;
  readonly event: EventId;
  /** The nodes that a `recover` left out while they were down, and that have since started with unchanged disks. */
  readonly restarted?: readonly NodeId[];
}

/** The description of one invariant that the checkers test: its name, its source and a one-sentence statement. */
export interface Invariant {
  /** The invariant's number in the list in docs/learn/raft-algorithm.md. */
  readonly number: number;
  readonly property: string;
  readonly section: string;
  readonly sentence: string;
  /** True for the five safety properties of the paper's Figure 3. */
  readonly figure3: boolean;
}

// Each kind of violation carries the values that were compared. `node` is the offending node, unless stated otherwise. The
// sentences are built in `i18n/en/violations.ts`.

/** Maps each kind of violation to its values. */
interface ViolationValues
  extends ElectionViolations, LogViolations, CommitViolations, DiskViolations, SnapshotViolations, MembershipViolations, ClientViolations {}

/** The evidence for a violation: its kind, and the values that were compared. */
export type ViolationDetail = { [K in keyof ViolationValues]: { readonly kind: K } & ViolationValues[K] }[keyof ViolationValues];

/** Violations that concern terms, votes and leaders (paper §5.2, thesis §9.6). */
interface ElectionViolations {
  leadsWithoutOwnVote: { readonly node: NodeId; readonly term: Term; readonly votedFor: NodeId | null };
  electedWithoutQuorum: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[]; readonly config: Configuration };
  secondLeader: { readonly node: NodeId; readonly term: Term; readonly first: NodeId };
  wonAndDoesNotLead: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[]; readonly config: Configuration };
  voteTakenBack: { readonly node: NodeId; readonly term: Term; readonly votedFor: NodeId };
  /** The node wrote `term` to disk together with its vote from `earlierTerm`, and changed that vote later in the same step. */
  savesOldVote: { readonly node: NodeId; readonly term: Term; readonly votedFor: NodeId; readonly earlierTerm: Term };
  secondVote: {
    readonly node: NodeId;
    readonly term: Term;
    readonly first: NodeId;
    readonly second: NodeId;
    readonly shown: WhereVoteWasSeen;
  };
  campaignsUnasked: { readonly node: NodeId; readonly term: Term; readonly voters: readonly NodeId[] };
  /** Handling a pre-vote message changed the node's term or vote. */
  preVoteBinds: { readonly node: NodeId; readonly did: 'answers' | 'hears'; readonly before: TermAndVote; readonly after: TermAndVote };
}

/** The place where a node's vote was observed: in its memory, on its disk, or in a reply or request that it sent. */
export type WhereVoteWasSeen = 'memory' | 'disk' | 'reply' | 'request';

export interface TermAndVote {
  readonly term: Term;
  readonly votedFor: NodeId | null;
}

/** Violations within one log or between two. `other` is the node with the second log (paper §5.3). */
interface LogViolations {
  entriesDiffer: TwoEntries;
  entriesBeforeDiffer: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly prevTerm: Term;
    readonly other: NodeId;
    readonly otherPrevTerm: Term;
  };
  entryMisplaced: { readonly node: NodeId; readonly index: LogIndex; readonly itsIndex: LogIndex };
  termFallsInLog: { readonly node: NodeId; readonly index: LogIndex; readonly term: Term; readonly prevTerm: Term };
  leaderOverwrites: { readonly node: NodeId; readonly term: Term; readonly index: LogIndex; readonly lastIndex: LogIndex };
  cutIntoSnapshot: Truncation & { readonly snapshotIndex: LogIndex };
  cutCommitted: Truncation & {
    readonly term: Term;
    readonly other: NodeId;
    readonly commitTerm: Term;
    /** Present if the same event wrote entry `index` again. `lost` is the first committed entry that it didn't, if there is one. */
    readonly rewrite?: { readonly lost: { readonly index: LogIndex; readonly other: NodeId; readonly commitTerm: Term } | null };
  };
  cutBelowCommitIndex: Truncation & { readonly commitIndex: LogIndex };
  nextNotAfterMatch: { readonly node: NodeId; readonly peer: NodeId; readonly nextIndex: LogIndex; readonly matchIndex: LogIndex };
  matchBeyondDisk: {
    readonly node: NodeId;
    readonly term: Term;
    readonly peer: NodeId;
    readonly matchIndex: LogIndex;
    readonly lastIndex: LogIndex;
  };
  matchOfOtherTerm: {
    readonly node: NodeId;
    readonly term: Term;
    readonly peer: NodeId;
    readonly matchIndex: LogIndex;
    readonly ownTerm: Term | null;
    readonly peerTerm: Term | null;
  };
}

interface TwoEntries {
  readonly node: NodeId;
  readonly entry: ViolationEntry;
  readonly other: NodeId;
  readonly otherEntry: ViolationEntry;
}

/** The entries from `index` on were removed from a log that ended at `lastIndex`. */
interface Truncation {
  readonly node: NodeId;
  readonly where: 'log' | 'disk';
  readonly index: LogIndex;
  readonly lastIndex: LogIndex;
}

/** Violations that concern committed and applied entries (paper §5.4). */
interface CommitViolations {
  commitsOfOldTerm: {
    readonly node: NodeId;
    readonly currentTerm: Term;
    readonly from: LogIndex;
    readonly index: LogIndex;
    readonly term: Term;
  };
  /** `holders` are the nodes that have the entry on disk. */
  commitsWithoutQuorum: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly voters: readonly NodeId[];
    readonly votersOutgoing: readonly NodeId[];
    readonly holders: readonly NodeId[];
  };
  /**
   * `has` is the term of the leader's entry at that index, or null if it has none. `past` means that this was so at its election,
   * but no longer is.
   */
  leaderLacks: {
    readonly node: NodeId;
    readonly term: Term;
    readonly index: LogIndex;
    readonly entryTerm: Term;
    readonly committedBy: NodeId;
    readonly commitTerm: Term;
    readonly has: Term | null;
    readonly past?: true;
  };
  commitsOther: TwoEntries & { readonly commitTerm: Term };
  appliesOther: TwoEntries;
  appliesOutOfOrder: { readonly node: NodeId; readonly from: LogIndex; readonly lastApplied: LogIndex };
  /** The run's initial state already has two different committed entries at one index. */
  committedTwoWays: TwoEntries;
  /** `dict` and `otherDict` are JSON. */
  dictsDiffer: {
    readonly node: NodeId;
    readonly lastApplied: LogIndex;
    readonly dict: string;
    readonly other: NodeId;
    readonly otherDict: string;
  };
  otherEffect: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly key: string;
    readonly has: DictValue | null;
    readonly wanted: StoredValueSummary | null;
  };
  effectTwice: { readonly node: NodeId; readonly index: LogIndex; readonly key: string; readonly has: DictValue | null };
}

/** A summary of a stored value that suffices to show a duplicated or missing write: the string itself, or a list's length and last item. */
export type StoredValueSummary = string | { readonly length: number; readonly last: string | undefined };

/** Violations that concern a node's memory, its disk, and what it has promised in messages (Figure 2). */
interface DiskViolations {
  fell: { readonly node: NodeId; readonly what: MonotonicField; readonly from: number; readonly to: number };
  matchFell: { readonly node: NodeId; readonly peer: NodeId; readonly from: LogIndex; readonly to: LogIndex; readonly term: Term };
  memoryBehindDisk: { readonly node: NodeId; readonly term: Term; readonly diskTerm: Term };
  indexesOutOfOrder: {
    readonly node: NodeId;
    readonly snapshotIndex: LogIndex;
    readonly lastApplied: LogIndex;
    /** True if the entry at `lastApplied` isn't committed anywhere. */
    readonly isUncommitted?: true;
    readonly commitIndex: LogIndex;
    readonly lastIndex: LogIndex;
  };
  lastTermAboveOwn: { readonly node: NodeId; readonly lastIndex: LogIndex; readonly lastTerm: Term; readonly currentTerm: Term };
  voteNotDurable: {
    readonly node: NodeId;
    readonly did: 'grants' | 'asks';
    readonly peer: NodeId;
    readonly term: Term;
    readonly disk: TermAndVote;
    /**
     * Set if a candidate running user code sent its requests in the same step in which it began to save its vote, with its log
     * already on disk.
     */
    readonly isSaving?: true;
  };
  installedNotDurable: { readonly node: NodeId; readonly term: Term; readonly index: LogIndex; readonly disk: UnpersistedAckDetail };
  acknowledgedNotDurable: {
    readonly node: NodeId;
    readonly term: Term;
    readonly index: LogIndex;
    readonly disk: Exclude<UnpersistedAckDetail, { is: 'other' }>;
  };
  /** `term` is that of the acknowledged entry, and `diskTerm` that of the entry on the node's disk. */
  acknowledgedOther: { readonly node: NodeId; readonly index: LogIndex; readonly term: Term | null; readonly diskTerm: Term | null };
  /** Like `acknowledgedOther`, but for an entry before the last acknowledged one. */
  acknowledgedAfterOther: {
    readonly node: NodeId;
    readonly matchIndex: LogIndex;
    readonly index: LogIndex;
    readonly term: Term;
    readonly diskTerm: Term;
  };
}

/** The fields of a node that must never decrease. Those marked `durable` are the values on disk. */
export type MonotonicField =
  | 'currentTerm'
  | 'commitIndex'
  | 'lastApplied'
  | 'snapshotIndex'
  | 'durable currentTerm'
  | 'durable snapshotIndex';

/** The way in which a node's disk falls short of what the node has acknowledged: an earlier term, a shorter log, or a different entry. */
export type UnpersistedAckDetail =
  | { readonly is: 'earlier'; readonly term: Term }
  | { readonly is: 'shorter'; readonly lastIndex: LogIndex }
  | { readonly is: 'other'; readonly term: Term; readonly committedTerm: Term };

/** Violations that concern snapshots (paper §7). */
interface SnapshotViolations {
  /** `has` is the end of the snapshot that the node does have, or null if it has none. */
  snapshotMissing: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly has: { readonly index: LogIndex; readonly term: Term } | null;
  };
  snapshotOfUncommitted: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly committed: { readonly node: NodeId; readonly term: Term } | null;
  };
  snapshotFollowedByOther: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly snapshotTerm: Term;
    readonly other: NodeId;
    readonly otherPrevTerm: Term;
  };
  snapshotsDiffer: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly hash: string;
    readonly other: NodeId;
    readonly otherHash: string;
  };
  snapshotHoldsOther: { readonly node: NodeId; readonly index: LogIndex; readonly data: string; readonly wanted: string };
  restoredOther: { readonly node: NodeId; readonly index: LogIndex; readonly key: string };
}

/** Violations that concern membership changes (paper §6, thesis §4). */
interface MembershipViolations {
  twoChanges: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly config: Configuration;
    readonly before: ConfigurationSource;
  };
  changedTooSoon: {
    readonly node: NodeId;
    readonly index: LogIndex;
    readonly term: Term;
    readonly config: Configuration;
    readonly commitIndex: LogIndex;
    readonly commitTerm: Term;
  };
  noVoter: { readonly node: NodeId; readonly index: LogIndex };
  quorumsApart: { readonly node: NodeId; readonly index: LogIndex; readonly config: Configuration; readonly before: Configuration };
  goesByOther: {
    readonly node: NodeId;
    readonly goesBy: ConfigurationSource;
    readonly latest: ConfigurationSource;
    readonly lastIndex: LogIndex;
  };
}

/** A configuration, with the index of the entry that holds it. The index is 0 for the initial configuration. */
interface ConfigurationSource {
  readonly config: Configuration;
  readonly index: LogIndex;
}

/** Violations that concern the replies to clients (paper §8, thesis §6.3). */
interface ClientViolations {
  noOrder: LinearizabilityEvidence;
  answeredTwoWays: { readonly client: ClientId; readonly seq: number; readonly first: WriteReturnValue; readonly then: WriteReturnValue };
}

export type WriteReturnValue = string | number | boolean | null;

/** The evidence for a linearizability violation: no order of the operations on `key` explains all the replies that clients received. */
export interface LinearizabilityEvidence {
  readonly key: string;
  readonly operation: KeyOperationWithOrigin;
  /**
   * The reply that can't be explained: the value that a read found, or that a write returned. Null if the operation was refused,
   * but must have taken effect.
   */
  readonly answer: { readonly found: KeyContentSummary } | { readonly returned: WriteReturnValue } | null;
  /** The number of operations on the key that had started by then. */
  readonly operations: number;
  /** The values that the key could have held before the reply. */
  readonly states: readonly KeyContentSummary[];
  /** The other open operations, which may have taken effect in between. */
  readonly open: readonly KeyOperationWithOrigin[];
}

/** One operation on a key, with its origin: a client request in the run, or an entry of the initial log. */
export interface KeyOperationWithOrigin {
  readonly call: DictCommand | { readonly read: string };
  readonly by: { readonly request: RequestId; readonly to: NodeId } | { readonly entry: LogIndex; readonly term: Term };
}

/** A summary of a key's value: absent, a string, or a list with this many items. */
export type KeyContentSummary = { readonly absent: true } | { readonly text: string } | { readonly items: number };

type ViolationEntry = Pick<Entry, 'index' | 'term' | 'command'>;
