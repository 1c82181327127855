// Defines the "why?" questions that the user can ask about a node, log entry or event, and the data in their answers. The other
// modules in this folder build these `Explanation`s, and the i18n layer puts them into words.

import type { Note } from '../../../raft/notes.ts';
import type { Command, Configuration, Entry, LogIndex, NodeId, Term } from '../../../raft/types.ts';
import type { Envelope, TraceEvent } from '../../../trace/event.ts';
import type { VirtualMs } from '../../../trace/ids.ts';
import type { DryRunResult } from '../../contract/dryRun.ts';
import type { VoteCount } from '../entryCopies.ts';
import type { VoterSet } from '../members/memberFacts.ts';
import type { ExplanationEvidenceLine } from './check.ts';
import type { DiskChange, DiskContents, DiskRewriteCommand } from '../../../trace/diskCommand.ts';
import type { Violation } from '../../../trace/verdict.ts';

/** The "Why?" question of kind `K`, with the data for its answer. */
export type WhyQuestionOf<K extends keyof WhyQuestions> = { readonly kind: K } & Readonly<WhyQuestions[K]>;

export type WhyQuestion = { [K in keyof WhyQuestions]: WhyQuestionOf<K> }[keyof WhyQuestions];

/** Maps every kind of "why?" question that the user can ask about a run to the data for its answer. */
export interface WhyQuestions
  extends NodeWhyQuestions, StorageWhyQuestions, MembershipWhyQuestions, LogEntryWhyQuestions, EventWhyQuestions {}

/** Maps each "Why?" question that the user can ask about a node's role or status to the data for its answer. */
export interface NodeWhyQuestions {
  /**
   * Why is this node the leader?
   * - `votes`: the votes that it won, or null if its election is outside the event window.
   * - `followers`: the nodes that hear it.
   * - `timed`: election timers are running.
   * - `latest`: no node has won a later election.
   * - `enough`: it reaches a quorum, by the quorum size that these nodes use.
   * - `committed`: its last index if its whole log is committed, and otherwise null.
   */
  leads: {
    node: NodeId;
    term: Term;
    votes: number | null;
    followers: readonly NodeId[];
    timed: boolean;
    timerRunsFreely?: true;
    latest: boolean;
    enough: boolean;
    committed: LogIndex | null;
  };
  /**
   * Why does this stale leader still consider itself leader?
   * - `successor`: the current leader, if there is one.
   * - `later`: the nodes that are in a later term.
   * - `passedOver`: a candidate whose RequestVote from a later term it ignored.
   * - `commits`: the highest index that it could still commit, or null if it can commit nothing more.
   */
  thinksItLeads: {
    node: NodeId;
    term: Term;
    successor: Readonly<{ node: NodeId; term: Term }> | null;
    later: NodesInHigherTerm;
    passedOver: NodeId | null;
    commits: LogIndex | null;
  };
  notElected: {
    node: NodeId;
    term: Term;
    tally: VoteCount;
    missing: readonly MissingVotes[];
    ownVote: 'counts' | 'isWritten' | 'isPromised' | 'isMissing';
  };
  /** Why is this node holding a pre-vote for `term` (dissertation §9.6)? */
  asks: { node: NodeId; term: Term; tally: VoteCount; missing: readonly MissingVotes[] };
  handsOver: { node: NodeId; target: NodeId; told: boolean; match: LogIndex; last: LogIndex };
  /** Why does this node follow `leader`? `timed` is true if election timers are running. */
  follows: { node: NodeId; leader: NodeId; term: Term; timed: boolean; timerRunsFreely?: true };
  /** Why is this node a learner? `promoted` is true if its leader already counts it as a voter. */
  learns: { node: NodeId; leader: NodeId; promoted: boolean };
  /**
   * Why does this node not follow the current leader? `next` is its next election timeout, and `short` is why it could not win
   * that election.
   */
  notFollowing: {
    node: NodeId;
    term: Term;
    leader: NodeId;
    leaderTerm: Term;
    because: NotFollowingReason;
    next: VirtualMs | null;
    short: CannotWinReason | null;
  };
  /** Why has this follower applied less than is committed? */
  behind: { node: NodeId; leader: NodeId; commitIndex: LogIndex; committed: LogIndex; lack: FollowerLag; rollbacks: number };
  /** Why is this node receiving a snapshot? `has` is the part received so far, in characters (paper §7). */
  getsSnapshot: {
    node: NodeId;
    leader: NodeId;
    needs: LogIndex;
    compacted: LogIndex;
    has: Readonly<{ bytes: number; total: number | null }> | null;
  };
  /**
   * Why is there no leader? `last` is the previous leader, if its election is in the event window. `asks` lists the current
   * candidates, and `next` is the first election timer of a node that doesn't follow a replaced leader.
   */
  nobodyLeads: {
    node: NodeId;
    last: Readonly<{ node: NodeId; term: Term; down: boolean }> | null;
    asks: readonly NodeId[];
    next: Readonly<{ node: NodeId; at: VirtualMs }> | null;
    short: CannotWinReason | null;
  };
  paused: { node: NodeId };
  /**
   * Why is this node down, and what follows from that?
   * - `error`: the error that stopped it, if any.
   * - `recovers`: a restart restores its disk's contents. This is false only with a bug switched on.
   * - `up`: how many of the `voters` are running.
   * - `majority`: some running node reaches a majority.
   * - `outOfSpace`: every such majority includes a full disk.
   */
  down: {
    node: NodeId;
    error: string | null;
    isDiskFull: boolean;
    outOfSpace: boolean;
    disk: DiskContents;
    snapshotIndex: LogIndex;
    recovers: boolean;
    up: number;
    voters: number;
    majority: boolean;
  };
}

/** The highest term in the cluster, and (`up`) the nodes that are in a later term than a stale leader and are not down. */
export interface NodesInHigherTerm {
  readonly term: Term;
  readonly up: readonly NodeId[];
}

/** Maps each "Why?" question about a node's disk or its slow state machine to the data for its answer. */
export interface StorageWhyQuestions {
  /** What did the operator do to this disk? `lacks` is what the node still has less of than before. */
  diskChanged: { node: NodeId; change: DiskChange; lacks: 'log' | 'term' | null };
  /** Why does this running node save nothing? */
  diskBlocked: { node: NodeId; mode: 'full' | 'manual' };
  /**
   * Why does this replacement start no election? `hasConfig` is true if it has one from its predecessor's time. `leader` is the current
   * leader, if there is one, and says whether it sends to the node.
   */
  replacement: { node: NodeId; hasConfig: boolean; leader: Readonly<{ node: NodeId; sends: boolean }> | null };
  /** Why did `node` go on without the committed entry at `index`? The latest change to the disks in `shortened` cut their logs before it. */
  commitLost: { node: NodeId; index: LogIndex; violation: Violation; shortened: readonly NodeId[] };
  appliesSlowly: { node: NodeId; applied: LogIndex; committed: LogIndex };
  /** Why has this follower not answered its oldest read? `readIndex` is null until the leader has replied (dissertation §6.4). */
  readWaits: { node: NodeId; leader: NodeId; readIndex: LogIndex | null; applied: LogIndex };
  /**
   * Why has this leader not answered its oldest read? `readIndex` is null until it has committed an entry of its own term.
   * `unconfirmed` lists the voters that haven't answered the read's heartbeat, and is empty once a majority has.
   */
  leaderReadWaits: { node: NodeId; readIndex: LogIndex | null; applied: LogIndex; unconfirmed: readonly NodeId[] };
}

/**
 * Why a node cannot win an election: it reaches too few voters (`reach`), or too many of them have a newer log (`log`). See paper
 * §5.2 and §5.4.1.
 */
export type CannotWinReason = 'reach' | 'log';

/**
 * Why a node does not follow the current leader.
 * - `cut`: the link from the leader is cut.
 * - `loss`: that link loses every new message.
 * - `paused`: the leader is paused.
 * - `beyond`: the node is in a later term, and rejects the leader.
 * - `untold`: no message from the leader has arrived yet.
 * - `another`: it follows another leader of the same term, which violates Election Safety.
 */
export type NotFollowingReason = 'cut' | 'loss' | 'paused' | 'beyond' | 'untold' | 'another';

/**
 * Describes what a follower is missing from the committed log.
 * - `word`: it has the entries, but does not know that they are committed. `leaderKnows` says whether the leader does.
 * - `nothing`: the leader lacks them too, which violates Leader Completeness.
 * - `other`: its entries `from`…`to` conflict with the leader's log.
 * - `entries`: its log ends before `from`.
 *
 * For `entries`, `state` says that they are in flight (`coming`), or that the leader is probing for a match (`searched`), will
 * send them next (`next`), has them only in its snapshot (`compacted`) or assumes that they have arrived (`believed`). `lost`
 * means that the follower acknowledged them and then lost them, which correct Raft never does.
 */
export type FollowerLag =
  | { readonly of: 'word'; readonly leaderKnows: boolean }
  | { readonly of: 'nothing' }
  | { readonly of: 'other'; readonly from: LogIndex; readonly to: LogIndex }
  | { readonly of: 'entries'; readonly from: LogIndex; readonly state: 'coming' | 'searched' | 'next' | 'compacted' | 'believed' | 'lost' };

/**
 * A group of voters whose votes a candidate is missing for the same reason.
 * - `newerLog`, `votedElsewhere`, `knowsLeader`: they refused, for that reason.
 * - `no`: they refused for another or an unknown reason.
 * - `unasked`, `unanswered`: user code hasn't sent the request, or the reply, for an unknown reason.
 * - `asked`: the request is in flight.
 * - `writing`: they are still writing to disk.
 * - `unnoticed`: that write completed while they were paused, and they haven't noticed yet.
 * - `answering`: the reply is in flight.
 * - `ignores`: they hear a leader, and so ignore the request (dissertation §4.2.3).
 * - `lost`: the request or reply was lost, and requests are not repeated within a term.
 * - `down`, `paused`, `cut`: they are unavailable or unreachable.
 * - `repliesCut`: only the link back is cut.
 * - `repliesLost`: only the link back loses every message.
 */
export interface MissingVotes {
  readonly because:
    | 'no'
    | 'newerLog'
    | 'votedElsewhere'
    | 'knowsLeader'
    | 'unasked'
    | 'unanswered'
    | 'asked'
    | 'writing'
    | 'unnoticed'
    | 'answering'
    | 'ignores'
    | 'lost'
    | 'down'
    | 'paused'
    | 'cut'
    | 'repliesCut'
    | 'repliesLost';
  readonly nodes: readonly NodeId[];
}

/** Maps each "Why?" question about cluster membership to the data for its answer (paper §6, dissertation chapter 4). */
export interface MembershipWhyQuestions {
  /**
   * Why does this leader need two majorities? `tally` counts the copies of the joint configuration's entry, and is null once that
   * is committed.
   */
  joint: {
    node: NodeId;
    index: LogIndex;
    config: Configuration;
    tally: VoteCount | null;
    /** True if an earlier leader wrote the entry, so that copies alone don't commit it. */
    isInherited: boolean;
    /** True during a leadership transfer, which suspends the change. */
    isTransferring: boolean;
  };
  catchesUp: { joining: readonly Readonly<{ node: NodeId; match: LogIndex }>[]; round: number; target: LogIndex; isTransferring: boolean };
  /** The node has not been added to any configuration yet. */
  new: { node: NodeId };
  /**
   * The node was removed by the entry at `index` (null if compacted). `campaigns` is true if it does not know yet that the
   * removal is committed, so its election timer still runs (dissertation §4.2.2).
   */
  removed: { node: NodeId; index: LogIndex | null; campaigns: boolean };
  /** The node's own log has a configuration that includes it, at `index`, but the leader uses a different one. */
  mistaken: { node: NodeId; index: LogIndex; leader: NodeId | null };
  /** After a broken assumption, such as a forced configuration, the node counts itself as a member and others don't. */
  disputedMember: { node: NodeId };
  /** The node was removed by the entry at `index`, which it has not received. `sends` is the leader, if that still replicates to it. */
  notTold: { node: NodeId; index: LogIndex | null; sends: NodeId | null; campaigns: boolean };
}

/** The log entry that an explanation is about: the one that `node` holds at `index`. */
export interface EntryBeingExplained {
  readonly node: NodeId;
  readonly index: LogIndex;
  readonly command: Command;
}

/** Maps each "why?" question about a log entry to the data for its answer. */
export interface LogEntryWhyQuestions {
  /** `isKept`: the node still has the entry, for followers that are behind. */
  compacted: { node: NodeId; index: LogIndex; through: LogIndex; isKept: boolean };
  /**
   * Why is the entry not committed yet? `older` is set if it is from an earlier term than the leader's, so that copies alone do
   * not commit it (paper §5.4.2). `paused` refers to the leader.
   */
  waits: EntryBeingExplained & {
    leader: NodeId;
    copies: EntryReplicationByVoter;
    older: Readonly<{ term: Term; leaderTerm: Term; later: boolean }> | null;
    paused: boolean;
    stuck: VoterSetWithoutQuorum | null;
  };
  /**
   * Why is the entry committed?
   * - `majority`: the size of a majority, or null if `holders` are no longer one because the membership has changed.
   *   `joint` stands for the two majorities of a joint configuration.
   * - `commitIndex`: this node's commitIndex, if it does not know of the commit. `forgot` is true if it knew before a crash.
   * - `together`: set if leader `by` committed the entry in one step with later entries, up to index `to`. `terms` is set if
   *   the entry is from an earlier term, so that its own copies didn't decide (paper §5.4.2).
   */
  committed: EntryBeingExplained & {
    holders: readonly NodeId[];
    majority: number | 'joint' | null;
    /** Set if other voters than today's decided the commit. */
    hadOtherVoters?: true;
    forgot: boolean;
    /** The leader that committed the entry in the entry's own term, if that is known. */
    inOwnTerm: Readonly<{ by: NodeId; term: Term }> | null;
    commitIndex: LogIndex | null;
    together: Readonly<{ by: NodeId; to: LogIndex; terms: Readonly<{ term: Term; leaderTerm: Term }> | null }> | null;
  };
  /**
   * Why will the entry be removed? At index `from`, the node's log has term `mine`, but the committed log has term `theirs`. `by`
   * is the leader, if it has that committed entry.
   */
  doomed: EntryBeingExplained & { from: LogIndex; last: LogIndex; mine: Term; theirs: Term | null; by: NodeId | null };
  /**
   * The entry may still be committed or removed, because no current leader has it. `holders` have it on disk or in memory, and
   * `everyone` is true if all voters do. `another` is true if the leader has a different entry there, and false if its log is
   * shorter. `rivals` lack the entry, and have a log that a majority would vote for (paper §5.4.1).
   */
  undecided: EntryBeingExplained & {
    holders: readonly NodeId[];
    majority: boolean;
    everyone: boolean;
    rivals: readonly NodeId[];
    canHolderWin: boolean;
    leader: Readonly<{ node: NodeId; term: Term; another: boolean }> | null;
  };
  /**
   * No prediction is possible. `same` lists the nodes that consider this entry committed, and `other` those that consider a
   * different one committed.
   */
  unsure: EntryBeingExplained & { same: readonly NodeId[]; other: readonly NodeId[] };
}

/**
 * How far a leader's entry has been replicated to one voter.
 * - `counted`: the leader knows that the voter has it.
 * - `answering`: the acknowledgement is in flight.
 * - `forgotten`: so it is, but the operator has changed the voter's disk, and the entry is gone.
 * - `unheard`: it is on the voter's disk, but no acknowledgement is in flight.
 * - `writing`: it is in the voter's memory only.
 * - `unsaved`, `unsavedReply`: like `writing` and `forgotten`, but for user code, which may never save it.
 * - `unnoticed`: its write completed while the voter was paused, and the voter hasn't noticed yet.
 * - `refuses`: the voter has lost earlier entries, which the leader doesn't send again.
 * - `inFlight`: it is on its way to the voter.
 * - `beyond`: the voter is in a later term, and rejects the leader.
 * - `down`, `paused`, `cut`: the voter is unavailable or unreachable.
 * - `repliesCut`: only the link back is cut.
 * - `repliesLost`: only the link back loses every message.
 * - `missing`: none of these; the voter does not have it yet.
 */
export type EntryReplicationState =
  | 'counted'
  | 'answering'
  | 'forgotten'
  | 'unsaved'
  | 'unsavedReply'
  | 'unheard'
  | 'writing'
  | 'unnoticed'
  | 'refuses'
  | 'inFlight'
  | 'beyond'
  | 'down'
  | 'paused'
  | 'cut'
  | 'repliesCut'
  | 'repliesLost'
  | 'missing';

/** The replication state of one entry on every voter. */
export interface EntryReplicationByVoter {
  readonly states: ReadonlyMap<NodeId, EntryReplicationState>;
  /** The copies that the leader counts, separately for the old and new voters of a joint configuration (paper §6). */
  readonly tally: VoteCount;
}

/**
 * A set of voters in which too few can reply to form a majority. `voters` is the size of the set, and `left` is how many of them
 * can still reply.
 */
export interface VoterSetWithoutQuorum {
  readonly half: VoterSet['name'];
  readonly left: number;
  readonly voters: number;
}

/** Maps each "Why?" question about a real or hypothetical event to the data for its answer. */
export interface EventWhyQuestions {
  /** A recorded event, which is explained by its own sentence. `only` restricts that sentence to one of its notes. */
  event: { asks: 'why' | 'did' | 'where' | 'stepDown' | 'refuse' | 'ignore' | 'vote'; event: TraceEvent; only?: Note };
  /** A lost message. `lacks` lists the entries in it that its receiver does not have. */
  lost: { envelope: Envelope; event: TraceEvent | null; wasInInbox: boolean; lacks: readonly Entry[] };
  /** The result of delivering a message in flight now. */
  arrives: { dryRun: DryRunResult };
  whatIf: { step: WhatIfStep; dryRun: DryRunResult };
}

/** A hypothetical step of a node that the user can ask "What if?" about. `hear` means that the node receives a message. */
export type WhatIfStep = 'crash' | 'restart' | 'campaign' | 'heartbeat' | 'hear';

/** The answer to one "why?" question, as data: the question with its values, the rules that were checked, and the chain of causes. */
export interface Explanation {
  readonly about: WhyQuestion;
  readonly checks: readonly ExplanationEvidenceLine[];
  /** Further consequences, beyond what `about` states. */
  readonly remarks: readonly ExplanationRemark[];
  /** The chain of causes, oldest first. */
  readonly chain: readonly CauseChainStep[];
  /** Why Raft's guarantees cannot be assumed in this run, or null if they can. */
  readonly uncertainty: NoRaftGuaranteeReason | null;
  /** Set if user code runs, so that the answer can't say how a node usually behaves. */
  readonly isUserCode?: true;
}

/** Something that Figure 2 asks of a node, and that its code hasn't done. */
export type UserCodeOmission = 'timer' | 'reply' | 'commit' | 'apply' | 'heartbeat';

/** Why Raft's guarantees cannot be assumed: a bug is on, this command broke an assumption, an invariant is violated (`broken`), or user code runs. */
export type NoRaftGuaranteeReason = 'bug' | DiskRewriteCommand | 'broken' | 'code';

/** An additional statement at the end of a "Why?" explanation. */
export type ExplanationRemark =
  | { readonly kind: 'inForce'; readonly nodes: readonly NodeId[] }
  | { readonly kind: 'read' }
  | { readonly kind: 'omission'; readonly node: NodeId; readonly omission: UserCodeOmission }
  | { readonly kind: 'otherLeaders'; readonly term: Term; readonly nodes: readonly NodeId[] }
  /** None of these candidates can get a majority in `term`, unless a node restarts. */
  | { readonly kind: 'splitVote'; readonly term: Term; readonly nodes: readonly NodeId[] }
  /** Every write of these nodes takes longer than the candidate's election timeout. */
  | { readonly kind: 'slowDisks'; readonly nodes: readonly NodeId[]; readonly timeoutMs: number }
  | { readonly kind: 'followOldLeader'; readonly nodes: readonly NodeId[]; readonly leader: NodeId; readonly term: Term }
  /** The election or commit was decided in this configuration. */
  | { readonly kind: 'earlierVoters'; readonly decision: 'becameLeader' | 'commitAdvanced'; readonly config: Configuration }
  /** These nodes have the entry, but aren't among the leader's voters. */
  | { readonly kind: 'uncountedCopies'; readonly nodes: readonly NodeId[] }
  /** These nodes have lost entries that they had confirmed to `leader`. */
  | { readonly kind: 'lostEntries'; readonly leader: NodeId; readonly nodes: readonly NodeId[] }
  /** These nodes are down, and their disks are full. */
  | { readonly kind: 'needsSpace'; readonly nodes: readonly NodeId[] }
  /** These nodes count as frozen in the answer, but are slow and will run again by themselves. */
  | { readonly kind: 'stalled'; readonly nodes: readonly NodeId[] }
  /** A bug that is switched on overrides one of the rules that the answer lists. */
  | { readonly kind: 'changedRule' }
  /** A property has just been violated, and these bugs override only rules that the answer doesn't list. */
  | { readonly kind: 'otherChangedRule'; readonly bugs: readonly string[] }
  /** The writes of these nodes fail, or wait for the user. */
  | { readonly kind: 'blockedDisks'; readonly mode: 'full' | 'manual'; readonly nodes: readonly NodeId[] }
  /**
   * The entry repeats a client's command: the entry at `index` has the same sequence number, or the higher number `later`.
   * `again` is true if a bug applies it anyway (dissertation §6.3).
   */
  | {
      readonly kind: 'repeats';
      readonly client: string;
      readonly index: LogIndex;
      readonly later: number | null;
      readonly again: boolean;
      readonly isCommitted: boolean;
    }
  /** `spared` counts the committed entries that would be truncated if the node did not reject the input. */
  | { readonly kind: 'foreseen'; readonly dryRun: DryRunResult; readonly spared: number };

/** One step in an explanation's chain of causes. An `expected` step hasn't happened yet at the current playback position. */
export type CauseChainStep = { readonly state: 'past' | 'now' | 'expected'; readonly time: VirtualMs | null } &
  /** `notes` are the event's decisions that belong to this chain, if not all do. */
  (
    | { readonly kind: 'event'; readonly event: TraceEvent; readonly notes?: readonly Note[] }
    | { readonly kind: 'sent'; readonly envelope: Envelope }
    /** `brings` is the message's term, where it matters that this is higher than the receiver's. */
    | { readonly kind: 'arrives'; readonly envelope: Envelope; readonly brings?: Term }
    /** An event predicted by a dry run, which is not part of the run. */
    | { readonly kind: 'foreseen'; readonly event: TraceEvent }
    | { readonly kind: 'lostOnItsWay' }
    /** The node will start an election. `unlessHeard` means that a message from the leader would prevent this. */
    | { readonly kind: 'campaigns'; readonly node: NodeId; readonly unlessHeard: boolean }
  );
