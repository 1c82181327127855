// Defines what a log line can say about a lost leader, whichever system wrote it.

import type { StatedReason, VoteRefusalReason } from './leaderReport.ts';

/** The kinds of log line that are evidence about a lost leader. */
export type LeaderLossEvidenceKind =
  // Raft events, which come from any format. `stands` means that the member became a candidate.
  | 'won'
  | 'follows'
  | 'stands'
  | 'timerFired'
  | 'votes'
  /** The member asked `peer` for a vote or pre-vote. For `askedBy`, `peer` asked the member. */
  | 'asks'
  | 'askedBy'
  /** `peer` refused a vote. For `denies`, the member refused `peer`. `detail` may have the reason. */
  | 'refuses'
  | 'denies'
  /** The member reports that too few voters answered its request. */
  | 'tooFewReplies'
  | 'heard'
  | 'follower'
  /** The member lost its leader, `peer`. */
  | 'missed'
  /** Gossip announced that `peer` was elected. */
  | 'announced'
  /** The member rejected `peer`'s vote request because it still has a leader. */
  | 'content'
  /** The member received its first entries, but doesn't say from which leader. */
  | 'reachedByLeader'
  | 'quorumLost'
  /** The member reports that it has no leader. */
  | 'leaderless'
  /** The application on top of Raft reports that it is no longer the leader. */
  | 'deposed'
  /** The application reports that it has become the leader. */
  | 'acquired'
  /** A higher term arrived in a reply. For `laterRequest`, it arrived in a request. */
  | 'laterAnswer'
  | 'laterRequest'
  | 'handsOver'
  | 'takesOver'
  | 'handOverFailed'
  | 'start'
  /** The member has restarted without the term that it had before. */
  | 'termReset'
  /** An operator replaced the member's list of voters without the cluster's agreement. */
  | 'forcedMembers'
  /** Stands for `forcedMembers` in the evidence of an old cluster that went on without the member. */
  | 'separated'
  /** A forced member dropped the entries beyond its stored commit index, which can lag behind what clients were told. */
  | 'discardedEntries'
  /** An operator restored a snapshot into the running cluster. */
  | 'restoredSnapshot'
  // Vault has no data yet, has just been given its first, or waits for its keys. See vaultSeals.ts.
  | 'uninitialized'
  | 'initialized'
  | 'startedSealed'
  | 'signal'
  /** `peer` answered that it is shutting down. */
  | 'peerStopping'
  | 'crash'
  // Activities that take time. With `ms`, they started that long before their line. A chore is a snapshot, compaction or defragmentation.
  | 'lateHeartbeat'
  | 'slowSync'
  | 'slowRequest'
  | 'noContact'
  | 'pause'
  | 'choreEnds'
  | 'choreBegins'
  /** An error on the connection to `peer`. */
  | 'link'
  | 'linkUp'
  /** The member stopped sending entries to `peer`, whatever the reason. */
  | 'replicationEnds'
  /** `peer` has been admitted to a Vault cluster, and will start Raft next. Without `peer`, the member starts Raft without any state. */
  | 'joining'
  /** The member dropped a message to `peer`, because too many were waiting. */
  | 'bufferFull'
  | 'added'
  | 'addedNonVoter'
  | 'removed'
  | 'clockApart'
  | 'clockJump'
  | 'full'
  /** A Kubernetes controller lost its leader lock, which has nothing to do with Raft's leader. */
  | 'lock'
  | 'electionTimeout'
  /** The line only gives the `StatedReason` in `detail`. Its `peer` needn't be a member. */
  | 'stated'
  /** The line only reveals the names of members. */
  | 'naming';

/** The way in which a connection between two members failed, according to the logged error text. */
export type ConnectionError = 'refused' | 'closed' | 'timeout' | 'noRoute' | 'address' | 'certificate' | 'removed' | 'other';

/**
 * What one imported log line says about why a leader was lost. `peer` is the other member, named as in the line, and `ms` is a
 * duration that the line reports.
 */
export interface LeaderLossEvidence {
  readonly kind: LeaderLossEvidenceKind;
  readonly peer?: string | undefined;
  /** The id of the member that wrote the line, if the line has it. */
  readonly writer?: string | undefined;
  readonly term?: number | undefined;
  readonly ms?: number | undefined;
  readonly error?: ConnectionError | undefined;
  /**
   * A qualifier for `kind`:
   * - `asLeader`, `asCandidate`: only a leader, or only a candidate, logs this line.
   * - `anyPeer`: `peer` may be a client rather than a member.
   * - `empty`: the process started without data.
   * - `memory`, `space`: the process crashed for lack of memory or disk space.
   * - `inUse`, `atStart`: the process couldn't start, because another one had its port or its data, or for another reason.
   * - `sealed`: Vault started without Raft, or stopped only Raft.
   * - `simulated`: the crash is in the playground's own trace.
   * - `reasonUnknown`: the process shut down in order, but may have decided that itself.
   * - any other: the reason that the line states.
   */
  readonly detail?:
    | VoteRefusalReason
    | 'anyPeer'
    | 'nonVoter'
    | 'preVote'
    | 'asLeader'
    | 'asCandidate'
    | 'empty'
    | 'rejoined'
    | 'memory'
    | 'space'
    | 'inUse'
    | 'atStart'
    | 'sealed'
    | 'simulated'
    | 'reasonUnknown'
    | StatedReason
    | undefined;
}
