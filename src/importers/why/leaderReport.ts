/**
 * Defines the report that answers "Why did we lose our leader?" as plain data. Members are
 * identified by `MemberInLeaderReport.name`. See docs/operate/leader-loss.md.
 */
import type { LogTimeMs } from '../timestamps.ts';
import type { LineRef } from '../references.ts';
import type { LineDetailKind } from './details/detailPatterns.ts';

/** The cause of a lost leader. docs/operate/leader-loss.md explains each value. */
export type LeaderLossCause =
  | 'disk'
  | 'cpu'
  | 'stalled'
  | 'network'
  | 'clock'
  | 'ended'
  | 'stopped'
  | 'moved'
  | 'members'
  | 'disturbed'
  | 'address'
  | 'timeouts'
  | 'certificate'
  | 'blocked'
  | 'unknown';

/** The reasons that a line can state outright, the most telling first. See statedReasons.ts. */
export const STATED_REASONS = [
  'otherCluster',
  'otherMembers',
  'notMember',
  'noPeers',
  'cannotStand',
  'authenticationFailed',
  'storageFailed',
  'higherPriority',
  'newerLog',
  'askedToStepDown',
  'askedToLead',
  'lameDuck',
  'leaderStopping',
  'peerStopping',
  'resigned',
  'othersHaveLeader',
  'badAddress',
  'noMajority',
  'leaderDisconnected',
  'leaderSuspected',
  'leaderTimedOut',
  'sawLaterTerm',
  'slowProcessing',
  'unreachable',
  'notElectable',
  'tooFewVotes',
  'noConnections',
  'behind',
  'rolledBack',
  'missingEntries',
  'connectionClosed',
  'heardFormerLeader',
  'answeredAsFormerLeader',
  'notPublished',
  'askedAfterVoting',
  'askedForVote',
  'newConsumers',
] as const;
export type StatedReason = (typeof STATED_REASONS)[number];

/** The kinds of detail that the lines around an incident can state. See details/findDetails.ts. */
export type LoggedDetailKind =
  | LineDetailKind
  | 'connectionFailed'
  | 'staleLog'
  | 'otherElections'
  | 'unlistedAddress'
  | 'repeatedWins'
  | 'noVoteRecorded'
  | 'majorityVoted'
  | 'onlyOwnVote'
  | 'started'
  | 'stoodAfterStart'
  | 'otherError';

/** The kinds of sentence that a report on a lost leader can contain. */
export type LeaderLossStatementKind =
  | StatedReason
  | 'detail'
  // Actions of Raft itself.
  | 'led'
  | 'missed'
  | 'stood'
  | 'quorumLost'
  | 'gaveUp'
  | 'preVoted'
  | 'splitVote'
  | 'votedFor'
  | 'voteRefused'
  | 'noReply'
  | 'tooFewReplies'
  | 'elected'
  | 'ledOn'
  | 'notElected'
  | 'termsSkipped'
  | 'handedOver'
  | 'handOverBegun'
  | 'handOverFailed'
  | 'twoLeaders'
  | 'possiblyTwoLeaders'
  /** `whom` switched back and forth between the two leaders in `who`. */
  | 'rivalLeaders'
  | 'laterElection'
  | 'stoodUnprompted'
  | 'turnedDown'
  | 'laterTerm'
  | 'laterTermOfNonVoter'
  | 'campaignOfNonVoter'
  | 'added'
  | 'addedAgain'
  | 'addedAgainAsNonVoter'
  | 'removed'
  | 'twoVoters'
  // Events in the process, the machine or the network.
  | 'signal'
  | 'shutDown'
  | 'sealed'
  | 'startedSealed'
  | 'unsealed'
  | 'restoredSnapshot'
  | 'lostLeader'
  | 'crashed'
  /** A crash in the playground's trace, or a `stop` in a program's `@raft` lines. */
  | 'simulatedCrash'
  | 'loggedCut'
  | 'restartedWithoutStop'
  | 'outOfMemory'
  | 'outOfSpace'
  | 'logStops'
  | 'restarted'
  /** `who` restarted during an outage, but no line shows when it had gone down. */
  | 'alsoRestarted'
  | 'termReset'
  | 'forcedMembers'
  | 'discardedEntries'
  /** `who` led the old cluster after `whom` was forced into a cluster of its own. */
  | 'twoClusters'
  /** The same may be true, but a log that would show it is missing. */
  | 'mayStillLead'
  /** `who` and `whom` were each forced into a cluster of their own. */
  | 'bothForced'
  | 'startedEmpty'
  | 'returned'
  | 'running'
  | 'missing'
  | 'stillHeard'
  | 'rejectedAsRemoved'
  | 'silent'
  | 'lossUnreported'
  | 'paused'
  | 'closed'
  | 'refused'
  | 'badCertificate'
  | 'noContact'
  | 'bufferFull'
  | 'slowSync'
  | 'lateHeartbeat'
  | 'slowRequest'
  | 'chore'
  | 'clockJump'
  | 'full'
  // Causes that were ruled out, or that were looked for and not found.
  | 'notNetwork'
  | 'notEnded'
  | 'notStalled'
  | 'notFailure'
  | 'notClock'
  | 'notRaft'
  | 'noSlowSync';

/** The signs of a slow machine or link, which are worth reporting whatever the cause. */
export const SYMPTOM_KINDS = ['slowSync', 'lateHeartbeat', 'noContact', 'bufferFull', 'slowRequest'] as const;

/** Returns whether a statement says who asked for votes. */
export const isAboutCandidates = ({ kind }: LeaderLossStatement): boolean => kind === 'stood' || kind === 'preVoted';

/** Returns whether a statement says how requests for votes were answered. */
export const isAboutVotes = ({ kind }: LeaderLossStatement): boolean =>
  ['splitVote', 'voteRefused', 'votedFor', 'noReply', 'tooFewReplies'].includes(kind);

export const isAboutElections = (statement: LeaderLossStatement): boolean =>
  isAboutCandidates(statement) || isAboutVotes(statement) || statement.kind === 'laterElection';

/** Why a voter refused. `logBehind`, `termBehind` and `notVoter` describe the candidate. */
export const VOTE_REFUSAL_REASONS = ['hasLeader', 'alreadyVoted', 'logBehind', 'termBehind', 'notVoter'] as const;
export type VoteRefusalReason = (typeof VOTE_REFUSAL_REASONS)[number];

/** A log line that is cited as evidence, with its time. */
export interface CitedLogLine extends LineRef {
  readonly at: LogTimeMs;
}

/** One sentence of the report on why a leader was lost, as data, with the log lines that support it. */
export interface LeaderLossStatement {
  readonly kind: LeaderLossStatementKind;
  /** The members that the statement is about. These are normally the authors of its lines. */
  readonly who: readonly string[];
  /** The other members that its lines mention. */
  readonly whom: readonly string[];
  /** The time at which the reported activity started. */
  readonly at: LogTimeMs;
  /** The longest duration that its lines report. */
  readonly ms: number | null;
  readonly term: number | null;
  /** For a statement about a range of terms: the last of them. */
  readonly lastTerm?: number;
  /** A sample of the `count` supporting lines. In a flood of similar lines, `count` stops at a few hundred. */
  readonly lines: readonly CitedLogLine[];
  readonly count: number;
  /** For `missing`: the state in which the member was. `ms` is then how long before the loss that began. */
  readonly span?: MemberStateSpan;
  /** For `stood` and `preVoted`: the least number of elections that the lines show. */
  readonly attempts?: number;
  /** For `voteRefused`: the reason, if a line gives it. */
  readonly reason?: VoteRefusalReason | undefined;
  /** For `detail`: its kind, and up to two values from the line. */
  readonly detail?: { readonly kind: LoggedDetailKind; readonly a: string; readonly b: string };
  /** True if the statement is about the wait for a new leader, rather than about the loss of the old one. */
  readonly isAboutDelay?: boolean;
  /** For `missing`: true if the leader may have been frozen for a while, so that `ms` runs past the loss, up to its first sign. */
  readonly isLossNoticedLate?: boolean;
}

/**
 * The state of a member. `stopped` is a shutdown on purpose. `down` is any other process that isn't running, including one whose
 * shutdown no line shows. `unreachable` means that connections between the member and others failed, at whichever end. `separated` is how an old
 * cluster sees a member that was forced into a new one. `sealed` is a Vault that runs without Raft.
 */
export type MemberState = 'up' | 'stopped' | 'sealed' | 'down' | 'frozen' | 'unreachable' | 'removed' | 'separated' | 'unknown';

/** A period in which a member was in one state. A member's spans cover the whole time of the logs, without gaps or overlaps. */
export interface MemberStateSpan {
  readonly member: string;
  readonly state: MemberState;
  /** The time of the first line that shows the state. The fault itself may be several seconds older. */
  readonly from: LogTimeMs;
  readonly until: LogTimeMs;
  /** True if the lines rule out all other states. `up` never is, because an idle member logs nothing. */
  readonly certain: boolean;
  /** The other states that fit the lines. */
  readonly alternatives: readonly MemberState[];
  readonly evidence: readonly LeaderLossStatement[];
  /** The restart or return that ended the span. Null if no line shows one. */
  readonly end: LeaderLossStatement | null;
}

export const isMissing = ({ state }: MemberStateSpan): boolean => state !== 'up' && state !== 'unknown';

/** The answer to "Why did it take this long to get another leader?". */
export interface ElectionDelay {
  /**
   * - `none`: it didn't take longer than an election or two.
   * - `noMajority`: too many members were missing.
   * - `votesRefused`: members reached each other, but refused their votes.
   */
  readonly cause: 'none' | 'noMajority' | 'votesRefused' | 'unknown';
  readonly certain: boolean;
  readonly voters: number;
  /** For `noMajority`, if no line gives the voters: the named members that were taken for them. */
  readonly assumedVoters?: readonly string[] | undefined;
  /** For `noMajority`: for how long too many members were missing. Otherwise the time from the loss to the next leader. */
  readonly ms: number;
  /** The voters that asked for votes, and weren't missing themselves. */
  readonly waiting: readonly string[];
  /** The members that no line shows either as missing or as taking part in an election. */
  readonly unheard: readonly string[];
}

/** Returns whether there was a wait that needs explaining. */
export const isSlow = (delay: ElectionDelay | null): delay is ElectionDelay => delay !== null && delay.cause !== 'none';

/** The diagnosed reason why a cluster in imported logs lost its leader, with its certainty and its evidence. */
export interface LossDiagnosis {
  readonly cause: LeaderLossCause;
  /** True if the logs rule out all other causes. */
  readonly certain: boolean;
  /** Other causes that fit the logs. */
  readonly rivals?: readonly LeaderLossCause[] | undefined;
  /** True if the logs don't favour `cause` over its `rivals`, so that the report names them all. */
  readonly isTie?: boolean | undefined;
  /** The members that the cause affected. */
  readonly who: readonly string[];
  /** The statements that describe what happened. */
  readonly went: readonly LeaderLossStatement[];
  /** The statements that rule out other causes. */
  readonly wasnt?: readonly LeaderLossStatement[];
}

/** One change of leader in imported logs, with its diagnosis and the time without a leader. */
export interface LeaderChange extends LossDiagnosis {
  /** The time of the loss if the logs pin it down, else that of the first line that shows it. */
  readonly at: LogTimeMs;
  /** The previous leader. Null if no line names one. */
  readonly from: string | null;
  /** The next leader. Null if no line shows one. */
  readonly to: string | null;
  /** The term of the next leader. */
  readonly term: number | null;
  /** The time at which the next leader is first known to lead, or else the end of the logs. */
  readonly until: LogTimeMs;
  /** The range of the time without a leader. Null if the logs have no comparable times, or give no upper bound. */
  readonly withoutLeaderMs: readonly [least: number, most: number] | null;
  /** False if no line shows when the leader was lost. The upper bound is then just the time since it was last known to lead. */
  readonly isDated: boolean;
  /** True if the upper bound holds only if the members that noticed the loss weren't frozen, which a missing log could show. */
  readonly mayBeLonger: boolean;
  /** True if the durations may include an hour that the clocks skipped when daylight saving time began. */
  readonly maySpanClockChange?: boolean;
  /** True if the change was intended (a stop, a transfer or a removal) and caused no outage. */
  readonly wanted: boolean;
  /** True if the change was intended, but members were without a leader for longer than two elections take. */
  readonly isOverlong: boolean;
  /**
   * How the logs show that `from` stopped leading:
   * - `shown`: the lines show it directly.
   * - `reported`: only a minority reports losing the leader, which may still lead the others.
   * - `inferred`: no line reports it, but the leader sent no heartbeat for longer than any follower waits.
   */
  readonly loss: 'shown' | 'reported' | 'inferred';
  /**
   * If `to` is null: the time until which too many members were down or leaderless for any leader to exist. Null if the logs
   * never show that.
   */
  readonly leaderlessUntil: LogTimeMs | null;
  /** The member that reports the longest time without a leader, and that time. Null if no member reports any. */
  readonly leaderless: { readonly who: string; readonly ms: number } | null;
  /** The members that were missing while there was no leader, including the old leader, the earliest first. */
  readonly missing: readonly MemberStateSpan[];
  /** Null if the logs show neither a wait nor an election. */
  readonly delay: ElectionDelay | null;
  readonly wasnt: readonly LeaderLossStatement[];
  /** The founder of the `ForcedCluster` in which the change happened, if it happened in one. */
  readonly forcedBy?: string;
}

/** A cluster that the forced restart of `founder` created beside the old one, and the time that each member spent in it. */
export interface ForcedCluster {
  readonly founder: string;
  readonly members: readonly { readonly member: string; readonly from: LogTimeMs; readonly until: LogTimeMs }[];
}

/** Stands in for the name of the member that wrote a line, in a stream that doesn't say which one did. */
export const UNKNOWN_WRITER = 'a node';

/** A cluster member as it appears in a report on lost leaders. */
export interface MemberInLeaderReport {
  /** The most readable name that the logs have for the member. */
  readonly name: string;
  /** The label of the member's lane, or its id or address if it has no lane. */
  readonly label: string;
  /** All ids and addresses by which lines refer to the member. */
  readonly ids: readonly string[];
  readonly hasLog: boolean;
  /** The time before which it was no member, if the logs show it joining a running cluster. */
  readonly joinedAt?: LogTimeMs;
}

/** Describes which members' log files a report on leader changes is based on, and which are missing or filtered. */
export interface MemberLogCoverage {
  /** The members that lines mention, but whose own logs weren't imported. */
  readonly missing: readonly string[];
  /** The logs that don't say whose they are, and may be those of `missing` members. */
  readonly unidentified?: readonly string[];
  /** True if several members' lines seem to be interleaved in one log, without names in front. Nothing is `certain` then. */
  readonly isInterleaved?: boolean;
  /** True if the logs name fewer than three members, and nothing shows that the cluster is really that small. */
  readonly hasUnnamed: boolean;
  /** True if the members without a log could elect a leader among themselves. */
  readonly lacksMajority: boolean;
  /** The members whose logs have no routine lines, as after `grep leader` or at level warn. */
  readonly filtered: readonly string[];
}

/** The product that wrote a server log. */
export type ServerProduct = 'etcd' | 'consul' | 'vault' | 'nomad' | 'tikv' | 'kafka' | 'rabbitmq' | 'nats' | 'mongodb' | 'keeper' | 'other';

/** The report on one cluster's leader changes, their causes, and other problems in its logs. */
export interface LeaderChangeReport {
  readonly cluster: number;
  readonly program: ServerProduct;
  readonly members: readonly MemberInLeaderReport[];
  /** False if the logs have no comparable times. All times in the report are then just event numbers. */
  readonly isTimed: boolean;
  /** True if the timestamps name a time zone, so that the report's times are in UTC. */
  readonly isUtc: boolean;
  readonly coverage: MemberLogCoverage;
  readonly from: LogTimeMs;
  readonly until: LogTimeMs;
  /** The shortest time that a follower waits before it starts an election. It is an estimate unless `isLogged` is true. */
  readonly electionTimeout: { readonly ms: number; readonly isLogged: boolean };
  /** The first leader. Null if no line names one, or if the logs have no lines about roles. */
  readonly firstLeader: LeaderLossStatement | null;
  /** If the logs show no end of `firstLeader`: the time of the last line in its own log. Null if that log is missing or filtered. */
  readonly ledUntil: LogTimeMs | null;
  /** True if the only leader was elected by its own vote alone, and no line mentions another member. */
  readonly isSingleServer: boolean;
  /** The terms that had two leaders. Each is a safety violation, and isn't counted as a leader change. */
  readonly twoLeaders: readonly LeaderLossStatement[];
  readonly changes: readonly LeaderChange[];
  readonly forcedClusters: readonly ForcedCluster[];
  /** The states of all members, member by member and in time order. Empty unless the logs are server logs with times. */
  readonly memberStates: readonly MemberStateSpan[];
  /** The index in `changes` of the most severe change. */
  readonly main: number;
  /** If no leader was lost: the leader's longest heartbeat delays. `remarks` then lists other problems in the logs, the worst first. */
  readonly closeCalls: readonly LeaderLossStatement[];
  readonly remarks: readonly LeaderLossStatement[];
  /** What the lines around the main change state, the most telling first. Only the most severe cluster's report has any. */
  readonly details: readonly LeaderLossStatement[];
  /** True if the members' logs also have the lines of other Raft groups, which `details` may be about. */
  readonly sharesLogs: boolean;
  /** True if a pager has cut off lines, whose ends may have told another story. */
  readonly hasCutLines?: boolean;
  /** The largest difference between two members' clocks, as a line reports it or as a message shows by arriving before it was sent. */
  readonly clocksApartMs: number | null;
  /** Durations measured from the logs. Each is null if no line allows the measurement. */
  readonly timing: {
    /** The longest slow disk write, late heartbeat or process pause. */
    readonly longestStallMs: number | null;
    /** The duration of the fastest election, by the winner's own clock. This is an upper bound on the round-trip time. */
    readonly quickestVoteMs: number | null;
  };
}

export const isEveryLogComplete = ({ coverage, isSingleServer }: LeaderChangeReport): boolean =>
  coverage.missing.length === 0 && coverage.filtered.length === 0 && (!coverage.hasUnnamed || isSingleServer);

/** Returns whether a leader change is just an election at the start of the logs, with no known previous leader and no sign of a fault. */
export const isInitialElection = ({ from, to, cause }: LeaderChange): boolean => from === null && to !== null && cause === 'unknown';

/** Returns the remarks to show beside a change: those that its own statements don't already make. */
export function remarksBeside({ remarks }: LeaderChangeReport, change: LeaderChange | undefined): readonly LeaderLossStatement[] {
  const isMade = ({ kind, at, count }: LeaderLossStatement): boolean =>
    change?.went.some((each) => each.kind === kind && each.at === at && each.count === count) === true;
  return remarks.filter((remark) => !isMade(remark));
}

/** Returns the details that are shown with a change. They come from the lines around the main change, so any other has none. */
export function detailsBeside(
  { details, changes, main }: LeaderChangeReport,
  change: LeaderChange | undefined,
): readonly LeaderLossStatement[] {
  return change === undefined || change === changes[main] ? details : [];
}

export const isAboutSecondCluster = ({ kind }: LeaderLossStatement): boolean => kind === 'twoClusters' || kind === 'bothForced';

/** Returns the forced cluster that a node was in at `time`, if any. Its terms can't be compared with those of the old cluster. */
export function forcedClusterOf(
  reports: readonly LeaderChangeReport[],
  lane: { readonly cluster: number; readonly node: string } | undefined,
  time: LogTimeMs | null,
): ForcedCluster | undefined {
  const report = reports.find(({ cluster }) => cluster === lane?.cluster);
  if (report === undefined || lane === undefined || time === null) return undefined;
  const name = report.members.find(({ ids }) => ids.includes(lane.node))?.name;
  // `time` may be in whole seconds.
  return report.forcedClusters.find(({ members }) =>
    members.some(({ member, from, until }) => member === name && from < time + 1000 && time < until),
  );
}
