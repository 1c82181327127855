/** Defines what the analysis of lost leaders may assume about a system: how its timers behave, and what it logs. */
import type { ServerProduct } from '../why/leaderReport.ts';

/** The longest times that a running member takes to react, in election timeouts. */
interface ReactionTimes {
  /** From a leader's last heartbeat to a follower's timeout. */
  readonly followerTimeout: number;
  /** The period without replies after which a leader gives up. */
  readonly quorumWindow: number;
  /** In a partition: from a follower's timeout to the leader stepping down, and the other way round. */
  readonly leaderAfterFollower: number;
  readonly followerAfterLeader: number;
  /** How long a member that has lost its leader or its quorum can go without logging that, with a margin. */
  readonly followerSilence: number;
  readonly leaderSilence: number;
}

export interface SystemProfile {
  readonly product: ServerProduct;
  /** Identifies the product from a log's first lines, if several products share a format. */
  readonly signature?: RegExp;
  /** The default election timeout. */
  readonly electionTimeoutMs: number;
  readonly reactions: ReactionTimes;
  /** The heartbeat interval as a share of the election timeout, if that is more than a fifth. */
  readonly heartbeatShare?: number;
  /** When a member notices that a peer has closed its connection. Absent if that varies. */
  readonly noticesClose?: 'atOnce' | 'onNextRequest';
  /** True if only the leader logs a change of members, and only when it makes it. */
  readonly leaderLogsMembers?: boolean;
  /** When a follower logs who its leader is. */
  readonly followerNamesLeader: 'always' | 'sometimes' | 'whenLost';
  /** The leader has a lease of half an election timeout. When that expires, it names each voter that it can't reach. */
  readonly hasLeaderLease?: true;
  /** What a leadership transfer leaves out of the log: everything but a late line of the application, or the target's win. */
  readonly transferOmits?: 'start' | 'win';
  /** The process can run without listening, so a refused connection doesn't show that it has ended. */
  readonly runsWithoutListening?: true;
  /** A server that is told to stop gives up its leadership first, and logs the shutdown a moment later. */
  readonly stepsDownBeforeStopLine?: true;
  readonly logsSlowSyncs?: true;
  /** A running member can lose its leader or its majority without logging that, so ../why/sparseLogCauses.ts diagnoses its losses. */
  readonly logsSparsely?: true;
  /** Each end of a failed connection reports it once, and not again while it stays broken. */
  readonly reportsErrorsOnce?: true;
  /** Nodes that aren't voters log like followers. They don't count towards a majority. */
  readonly hasObservers?: true;
  /** A process has many Raft groups, so a node that it connects to needn't be a member of a given one. */
  readonly hostsManyGroups?: true;
  /** What people search this system's logs for. A log whose lines all match counts as filtered. */
  readonly commonFilter?: RegExp;
}

/** Derives the reaction times from the longest that a follower waits for its leader, and a leader for its majority. */
export function reactionTimes(follower: number, leader: number): ReactionTimes {
  return {
    followerTimeout: follower,
    quorumWindow: leader,
    leaderAfterFollower: leader,
    followerAfterLeader: follower,
    followerSilence: follower + 1,
    leaderSilence: leader,
  };
}

/** The profile for logs of an unknown program. Its timers are those of the Raft paper, with CheckQuorum. */
export const UNKNOWN_SYSTEM: SystemProfile = {
  product: 'other',
  electionTimeoutMs: 1000,
  reactions: { followerTimeout: 2, quorumWindow: 1, leaderAfterFollower: 2, followerAfterLeader: 1, followerSilence: 3, leaderSilence: 2 },
  followerNamesLeader: 'sometimes',
};
