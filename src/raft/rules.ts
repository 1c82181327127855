/**
 * Every decision that the Raft paper names, as a table of small pure functions called rules. The protocol code calls these rules
 * instead of deciding inline, so each can be cited, tested and replaced. A known bug is simply `{ ...paperRules, mayCommit: … }`.
 * The descriptions shown to users are in ruleDescriptions.ts, under the same names.
 */
import type { DurableState, RaftNode } from './state.ts';
import type { ActiveConfig, Configuration, LogIndex, NodeId, Term } from './types.ts';
import { isLogUpToDate } from './upToDate.ts';

/** An event that may restart a node's election timer. */
export type ElectionTimerTrigger = 'voteGranted' | 'voteRefused' | 'leaderHeard';

/** The inputs of `Rules.countsVote`: the state of a candidate or pre-candidate when a vote reply arrives. */
export interface VoteReplyFacts {
  /** The term that the node was in when it sent the request. */
  readonly askedTerm: Term;
  readonly currentTerm: Term;
  /** True if the reply belongs to the latest pre-vote round. Always true for real votes. */
  readonly isLatestRound: boolean;
  readonly isCandidate: boolean;
  /** True if the voter has already granted, or has already refused and refuses again. */
  readonly saysNothingNew: boolean;
}

/** The inputs of `Rules.truncationPoint`: how an AppendEntries relates to the follower's log (paper §5.3). */
export interface LogTruncationFacts {
  /** The first index at which the log and the message have different terms. Null if there is none. */
  readonly firstConflict: LogIndex | null;
  readonly prevLogIndex: LogIndex;
  readonly lastLogIndex: LogIndex;
  /** Entries up to this index are compacted. */
  readonly snapshotIndex: LogIndex;
}

/**
 * The inputs of `Rules.backtrack`: the conflict hint from a refused AppendEntries, and what the leader's log has for that term
 * (paper §5.3).
 */
export interface NextIndexBacktrackFacts {
  readonly fast: boolean;
  readonly nextIndex: LogIndex;
  readonly conflictTerm: Term | null;
  readonly conflictIndex: LogIndex;
  /** The leader's last index with `conflictTerm`, at or before the refused index. Null if it has none. */
  readonly lastOfConflictTerm: LogIndex | null;
}

/**
 * The inputs of the leader stickiness rule, which decides whether to disregard a vote or pre-vote request (paper §6, thesis
 * §4.2.3, §9.6).
 */
export interface LeaderStickinessRuleInput {
  /** The time since a leader was last heard; on a leader, since a majority was. Null if there is no leader to stick to. */
  readonly heardMsAgo: number | null;
  readonly leastTimeoutMs: number;
}

/**
 * The inputs of `Rules.keepsLog`: the state of a follower that needs entries which the leader's next automatic snapshot would
 * discard (paper §7).
 */
export interface LogRetentionRuleInput {
  /** True while the follower is still receiving a snapshot, rather than the entries after it. */
  readonly inTransfer: boolean;
  /** The time since the follower last replied. `timeoutMs` is the limit: one or several minimum election timeouts. */
  readonly silentMs: number;
  readonly timeoutMs: number;
  readonly leastTimeoutMs: number;
  /**
   * The number of applied entries that the follower lacks after its snapshot. `backlogLimit` is the limit, or null while a
   * transfer is making progress.
   */
  readonly backlog: number;
  readonly backlogLimit: number | null;
}

/** The term and vote, which a node must persist before it replies (Figure 2). */
export interface HardState {
  readonly currentTerm: Term;
  readonly votedFor: NodeId | null;
}

type Dict = RaftNode['dict'];

/** The replaceable decisions of the protocol. `paperRules` is the correct implementation, and each known bug overrides one function. */
export interface Rules {
  /**
   * Whether a message's term makes the node step down: any higher term does (paper §5.1). Not called for a PreVote or a granted
   * PreVoteReply (thesis §9.6).
   */
  stepsDown(messageTerm: Term, currentTerm: Term): boolean;
  /** Whether a message is from an earlier term, and must be refused (paper §5.1). */
  isStale(messageTerm: Term, currentTerm: Term): boolean;
  /** Returns the node's vote after it becomes a follower in `newTerm`. The vote is cleared only in a higher term (paper §5.2). */
  voteAfterTermChange(oldTerm: Term, newTerm: Term, votedFor: NodeId | null): NodeId | null;
  /** Whether the node may start an election: only a voter in its own configuration may (paper §5.2). */
  mayCampaign(config: Configuration, id: NodeId): boolean;
  /** Whether the node may still vote for `candidate`: one vote per term, first come, first served (paper §5.2). */
  mayVoteFor(votedFor: NodeId | null, candidate: NodeId): boolean;
  /**
   * Whether the candidate's log is at least as up to date. The later last term wins; with equal terms, the longer log does (paper
   * §5.4.1).
   */
  logIsUpToDate(candidateLastTerm: Term, candidateLastIndex: LogIndex, lastLogTerm: Term, lastLogIndex: LogIndex): boolean;
  /**
   * Whether a vote reply counts: only for the current request, and once per voter. A refusal never withdraws a granted vote
   * (paper §5.2).
   */
  countsVote(facts: VoteReplyFacts): boolean;
  /** Returns the size of a majority: ⌊n/2⌋ + 1 (paper §5.2). */
  quorumSize(voters: number): number;
  /**
   * Whether the event restarts the election timer (paper §5.2). `logsDiffer` is true if the leader was heard, but its
   * AppendEntries doesn't match the log.
   */
  resetsElectionTimer(trigger: ElectionTimerTrigger, logsDiffer?: boolean): boolean;
  /** Returns the atomic writes that persist a change of term or vote. Both must go into a single write (Figure 2). */
  hardStateWrites(state: HardState, before: HardState): readonly HardState[];
  /** Returns the state that a restarting node recovers from its disk: all of it (Figure 2). */
  recover(disk: DurableState): DurableState;
  /**
   * Returns commitIndex at start-up. It is volatile, so it starts at what is `known` to be committed, however long the log is
   * (Figure 2).
   */
  commitAtStart(known: LogIndex, lastLogIndex: LogIndex): LogIndex;
  /** Whether the follower holds the entry that precedes the new ones (paper §5.3). `haveTerm` is null if its log is too short. */
  matchesPrevious(haveTerm: Term | null, prevLogTerm: Term): boolean;
  /** Returns the index from which the follower truncates its log: the first conflict. Null means no truncation (paper §5.3). */
  truncationPoint(facts: LogTruncationFacts): LogIndex | null;
  /** Returns the index that a successful reply acknowledges: `proven`, the last index that the message covers (Figure 2). */
  ackedIndex(proven: LogIndex, lastLogIndex: LogIndex): LogIndex;
  /**
   * Whether a reply to AppendEntries or InstallSnapshot counts. Only those to the current term do, because the follower may have
   * lost entries since an earlier one (paper §5.1).
   */
  countsAck(replyTerm: Term, currentTerm: Term): boolean;
  /**
   * Whether a reply counts from a node that the leader removed in `removedInRound` and has added again. Only later rounds do
   * (paper §6, raft-rs #571).
   */
  countsAckAfterRejoin(replyRound: number, removedInRound: number): boolean;
  /** Returns matchIndex after an acknowledgement. It never decreases (Figure 2). */
  matchAfterAck(matchIndex: LogIndex, acked: LogIndex): LogIndex;
  /** Returns nextIndex after a refused AppendEntries (paper §5.3). */
  backtrack(facts: NextIndexBacktrackFacts): LogIndex;
  /** Whether a follower has been silent long enough for its unacknowledged entries to be sent again (paper §5.3, thesis §10.2.2). */
  sendsAgain(silentMs: number, leastTimeoutMs: number): boolean;
  /** Returns a follower's new commitIndex: `leaderCommit`, but at most `proven`, the last index that the message covers (Figure 2). */
  followerCommit(leaderCommit: LogIndex, proven: LogIndex, lastLogIndex: LogIndex): LogIndex;
  /** Whether the leader may commit an entry by counting replicas. Only entries of its own term qualify (paper §5.4.2). */
  mayCommit(entryTerm: Term, currentTerm: Term): boolean;
  /**
   * Returns the nodes whose replicas count towards a majority. A leader that isn't a voter doesn't count itself (paper §6, thesis
   * §4.2.2).
   */
  copiesThatCount(voters: readonly NodeId[], leader: NodeId): readonly NodeId[];
  /** Whether to disregard a vote request because a leader was heard within the minimum election timeout (paper §6, thesis §4.2.3). */
  ignoresVoteRequest(facts: LeaderStickinessRuleInput): boolean;
  /** Whether the node may grant votes. A learner may too, since it may not know yet that it was promoted (end of thesis §4.1). */
  mayGrantVotes(isLearner: boolean): boolean;
  /** Whether to reply to a PreVote for an earlier term. The reply lets the sender learn the current term (paper §5.1, etcd #8501). */
  answersStalePreVote(proposedTerm: Term, currentTerm: Term): boolean;
  /** Whether to reply to a PreVote. A node does so even while it is asking for votes itself (thesis §9.6). */
  answersPreVote(isAsking: boolean): boolean;
  /** Whether a snapshot through `upTo` is allowed: it must cover only applied entries, and more than the previous snapshot (paper §7). */
  mayCompact(upTo: LogIndex, lastApplied: LogIndex, snapshotIndex: LogIndex): boolean;
  /** Whether the leader postpones its automatic snapshot, to retain the entries that this follower needs (paper §7). */
  keepsLog(facts: LogRetentionRuleInput): boolean;
  /** Whether a follower installs a snapshot: only if it reaches beyond the commit index (paper §7). */
  installsSnapshot(lastIncludedIndex: LogIndex, commitIndex: LogIndex): boolean;
  /**
   * Whether the entries after an installed snapshot stay: only if the log has the snapshot's last entry (paper §7, Figure 13).
   * `haveTerm` is null if it has no entry there.
   */
  keepsTail(haveTerm: Term | null, lastIncludedTerm: Term): boolean;
  /** Returns the dict after a snapshot is installed: the snapshot's, with nothing left of the node's own (paper §7, Figure 13). */
  restoredDict(snapshots: Dict, own: Dict): Dict;
  /** Returns the configuration after a snapshot is installed: the snapshot's, unless the log has a later one (paper §7, Figure 13). */
  restoredConfig(inForce: ActiveConfig, own: ActiveConfig): ActiveConfig;
  /**
   * Whether the leader may change the membership: only after committing an entry of its own term (Ongaro on raft-dev, 2015).
   * `commitTerm` is the term of its last committed entry.
   */
  mayChangeMembers(commitTerm: Term, currentTerm: Term): boolean;
  /** Whether another change may start: only if the current configuration is committed and not joint (paper §6, thesis §4.1). */
  oneChangeAtATime(configIndex: LogIndex, commitIndex: LogIndex, isJoint: boolean): boolean;
  /**
   * Whether a membership change is suspended. It is during a leadership transfer, because one more entry would leave the target
   * behind again (thesis §3.10).
   */
  changeRests(isHandingOver: boolean): boolean;
  /** Whether a new voter has caught up: it holds all entries that the leader had when the round began (thesis §4.2.1). */
  isCaughtUp(matchIndex: LogIndex, target: LogIndex): boolean;
  /** Whether the leader may serve reads without the log: only after committing an entry of its own term (thesis §6.4). */
  mayServeReads(commitTerm: Term, currentTerm: Term): boolean;
  /**
   * Whether a read that waits for heartbeat `round` is confirmed, given that a majority has acknowledged round `confirmed`
   * (thesis §6.4).
   */
  confirmsLeadership(round: number, confirmed: number): boolean;
  /** Whether the leader may still use a lease. It may not once it has sent TimeoutNow in this term (thesis §6.4.1). */
  keepsLease(toldSuccessor: boolean): boolean;
  /**
   * Returns the lease duration: for how many ms of the leader's clock, from the start of a confirmed round, no other leader can
   * exist (thesis §6.4.1).
   */
  leaseMs(leastTimeoutMs: number, clockDriftBound: number): number;
  /** Whether the client's session has already applied this sequence number or a later one (thesis §6.3). */
  isRepeated(seq: number, lastSeq: number): boolean;
}

/** The correct rules, as the Raft paper and thesis state them. */
export const paperRules: Rules = {
  stepsDown: (messageTerm, currentTerm) => messageTerm > currentTerm,
  isStale: (messageTerm, currentTerm) => messageTerm < currentTerm,
  voteAfterTermChange: (oldTerm, newTerm, votedFor) => (newTerm > oldTerm ? null : votedFor),
  mayCampaign: (config, id) => config.voters.includes(id) || config.votersOutgoing.includes(id),
  mayVoteFor: (votedFor, candidate) => votedFor === null || votedFor === candidate,
  logIsUpToDate: isLogUpToDate,
  countsVote: ({ askedTerm, currentTerm, isLatestRound, isCandidate, saysNothingNew }) =>
    isCandidate && askedTerm === currentTerm && isLatestRound && !saysNothingNew,
  quorumSize: (voters) => Math.floor(voters / 2) + 1,
  resetsElectionTimer: (trigger) => trigger !== 'voteRefused',
  hardStateWrites: (state) => [state],
  recover: (disk) => disk,
  commitAtStart: (known) => known,
  matchesPrevious: (haveTerm, prevLogTerm) => haveTerm === prevLogTerm,
  truncationPoint: ({ firstConflict }) => firstConflict,
  ackedIndex: (proven) => proven,
  countsAck: (replyTerm, currentTerm) => replyTerm === currentTerm,
  countsAckAfterRejoin: (replyRound, removedInRound) => replyRound > removedInRound,
  matchAfterAck: (matchIndex, acked) => Math.max(matchIndex, acked),
  backtrack: ({ fast, nextIndex, conflictTerm, conflictIndex, lastOfConflictTerm }) => {
    if (!fast) return nextIndex - 1;
    if (conflictTerm !== null && lastOfConflictTerm !== null) return lastOfConflictTerm + 1;
    return conflictIndex;
  },
  sendsAgain: (silentMs, leastTimeoutMs) => silentMs >= leastTimeoutMs,
  followerCommit: (leaderCommit, proven) => Math.min(leaderCommit, proven),
  mayCommit: (entryTerm, currentTerm) => entryTerm === currentTerm,
  copiesThatCount: (voters) => voters,
  ignoresVoteRequest: ({ heardMsAgo, leastTimeoutMs }) => heardMsAgo !== null && heardMsAgo < leastTimeoutMs,
  mayGrantVotes: () => true,
  answersStalePreVote: () => true,
  answersPreVote: () => true,
  mayCompact: (upTo, lastApplied, snapshotIndex) => upTo > snapshotIndex && upTo <= lastApplied,
  keepsLog: ({ silentMs, timeoutMs, backlog, backlogLimit }) => silentMs < timeoutMs && backlog <= (backlogLimit ?? Infinity),
  installsSnapshot: (lastIncludedIndex, commitIndex) => lastIncludedIndex > commitIndex,
  keepsTail: (haveTerm, lastIncludedTerm) => haveTerm === lastIncludedTerm,
  restoredDict: (snapshots) => snapshots,
  restoredConfig: (inForce) => inForce,
  mayChangeMembers: (commitTerm, currentTerm) => commitTerm === currentTerm,
  oneChangeAtATime: (configIndex, commitIndex, isJoint) => configIndex <= commitIndex && !isJoint,
  changeRests: (isHandingOver) => isHandingOver,
  isCaughtUp: (matchIndex, target) => matchIndex >= target,
  mayServeReads: (commitTerm, currentTerm) => commitTerm === currentTerm,
  confirmsLeadership: (round, confirmed) => round <= confirmed,
  keepsLease: (toldSuccessor) => !toldSuccessor,
  leaseMs: (leastTimeoutMs, clockDriftBound) => leastTimeoutMs / (1 + clockDriftBound),
  isRepeated: (seq, lastSeq) => seq <= lastSeq,
};
