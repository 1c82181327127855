/**
 * Detects the causes of a lost leader that imported log lines state explicitly: a stop signal, a leadership transfer, a dead
 * process, a wrong address or certificate, and a membership change.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { type EvidenceIndex, type LossEvidenceLine, buildLeaderLossStatement, membersThatLoggedLines } from './evidenceIndex.ts';
import type { LeaderLossStatement, LossDiagnosis, MemberStateSpan } from './leaderReport.ts';
import type { LeaderLoss } from './leaderLosses.ts';
import type { ConnectionError, LeaderLossEvidenceKind } from './evidence.ts';
import type { SkippedTerms } from './skippedTerms.ts';
import type { MemberStateIndex } from './stateIndex.ts';

/** One loss of a leader, together with the facts about it that every heuristic for diagnosing its cause needs. */
export interface LeaderLossFacts extends LeaderLoss {
  readonly evidence: EvidenceIndex;
  /** The voters at the loss, if the logs list them. `states` then leaves out learners, and past and future members. */
  readonly voters: readonly string[] | undefined;
  readonly leader: string | undefined;
  /** The election timeout in ms. */
  readonly timeout: number;
  /** The leader's line about losing its quorum, if that was logged at about the time of the loss. */
  readonly quorumLost: LossEvidenceLine | undefined;
  /** The connection errors that may have started before the loss. */
  readonly links: readonly LossEvidenceLine[];
  readonly states: MemberStateIndex;
  /** The other members that had been missing for a while when the loss was noticed, so that the leader had managed without them. */
  readonly absent: readonly MemberStateSpan[];
  readonly skipped: readonly SkippedTerms[];
}

/**
 * A function that tests whether one particular cause explains why a cluster lost its leader. It returns undefined if the logs
 * don't fit that cause.
 */
export type LeaderLossCauseDetector = (context: LeaderLossFacts) => LossDiagnosis | undefined;

/** The longest time that a shutdown, or a new voter that doesn't answer, can take to cause the loss of the leader. */
const MAX_EFFECT_DELAY_MS = 60_000;
/** A server that steps down in order to stop logs its shutdown within this time. */
const STOP_LINE_DELAY_MS = 100;
/** The time without a leader that an intended change of leader may cause, in election timeouts. It is enough for two elections. */
export const TOLERATED_LEADERLESS_TIMEOUTS = 5;

/**
 * Returns the connection errors of the given kinds that other members logged about `member` around the time that the cluster lost
 * its leader.
 */
export const connectionErrorsToMember = (
  { links }: LeaderLossFacts,
  member: string | undefined,
  ...errors: readonly ConnectionError[]
): LossEvidenceLine[] => links.filter(({ peer, error }) => peer === member && errors.some((each) => each === error));

/** Returns the stop signal that a member received between two times, ignoring any from before its last start. */
function findStopSignal(evidence: EvidenceIndex, member: string, from: LogTimeMs, to: LogTimeMs): LossEvidenceLine | undefined {
  const started = evidence.find('start', from, to - 1, member).at(-1);
  const signals = evidence.find('signal', started?.at ?? from, to, member);
  return signals.find(({ detail }) => detail !== 'reasonUnknown') ?? signals[0];
}

/** Says who was told to stop, and who was only sealed. */
export const stopStatements = (signals: readonly LossEvidenceLine[]): LeaderLossStatement[] =>
  [...Map.groupBy(signals, ({ detail }) => (detail === 'sealed' ? detail : 'signal'))].flatMap(([kind, lines]) =>
    buildLeaderLossStatement(kind, lines),
  );

function findTransferLines({ evidence, leader, next, noticed, from, timeout }: LeaderLossFacts): LossEvidenceLine[] {
  const [since, to] = [
    Math.max(from, noticed.at - 2 * timeout),
    noticed.latest + (evidence.parts.profile.transferOmits === 'start' ? 1000 : 0),
  ];
  const taken = evidence.find('takesOver', since, noticed.latest + 100).filter(({ peer = leader }) => peer === leader);
  const isOff = leader === undefined || evidence.find(['handOverFailed', 'quorumLost'], since, noticed.latest, leader).length > 0;
  const given = isOff ? [] : evidence.find('handsOver', since, to, leader);
  return [...given.filter(({ peer }) => taken.length > 0 || peer === undefined || next === undefined || peer === next.leader), ...taken];
}

/** Describes a leadership transfer. It counts as successful only if its target became leader at once, and no line reports a failure. */
function transferStatements(context: LeaderLossFacts, lines: readonly LossEvidenceLine[]): LeaderLossStatement[] {
  const { evidence, leader, old, next, noticed, until, timeout } = context;
  const who = leader === undefined ? [] : [leader];
  const target = lines.find(({ kind }) => kind === 'takesOver')?.by ?? lines.find(({ peer }) => peer !== undefined)?.peer ?? next?.leader;
  const whom = target === undefined ? [] : [target];
  const since = Math.max(old?.proof.at ?? -Infinity, noticed.at - 2 * timeout);
  const failed = leader === undefined ? [] : evidence.find('handOverFailed', since, until, leader).slice(0, 1);
  const isPrompt = next !== undefined && (next.proof.at - noticed.latest < timeout || next.term === (old?.term ?? NaN) + 1);
  if (failed.length === 0 && isPrompt && next.leader === target) return buildLeaderLossStatement('handedOver', lines, { who, whom });
  return [
    ...buildLeaderLossStatement('handOverBegun', lines, { who, whom }),
    ...buildLeaderLossStatement('handOverFailed', failed, { who }),
  ];
}

/** Diagnoses one possible cause of a lost leader: the leader was told to stop, for example by a signal. */
export const diagnoseLeaderStopped: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, noticed, next, old, until, timeout } = context;
  const loggedBy =
    noticed.latest + (evidence.parts.profile.stepsDownBeforeStopLine === true && noticed.kind !== 'start' ? STOP_LINE_DELAY_MS : 0);
  const signal = leader === undefined ? undefined : findStopSignal(evidence, leader, noticed.at - MAX_EFFECT_DELAY_MS, loggedBy);
  if (signal === undefined) return undefined;
  if (signal.detail === 'reasonUnknown')
    return { cause: 'stopped', certain: false, rivals: ['ended'], who: [signal.by], went: buildLeaderLossStatement('shutDown', [signal]) };
  // Other members' stops are part of the explanation if they delayed the election.
  const isHeldUp = next === undefined || until - noticed.at > TOLERATED_LEADERLESS_TIMEOUTS * timeout;
  // A stop after the leader's return is a separate event, as in a rolling restart.
  const backAt = evidence.firstFrom('start', signal.latest + 1, leader)?.at ?? Infinity;
  const to = Math.min(until, backAt, noticed.at + MAX_EFFECT_DELAY_MS);
  const others = (isHeldUp ? evidence.find('signal', noticed.at - MAX_EFFECT_DELAY_MS, to) : []).filter(
    ({ by, at }) => by !== leader && evidence.find('start', at, noticed.at, by).length === 0,
  );
  const signals = stopStatements([signal, ...others]);
  return {
    cause: 'stopped',
    certain: true,
    who: membersThatLoggedLines([signal, ...others]),
    went: [
      ...signals,
      ...transferStatements(context, findTransferLines(context)),
      ...buildLeaderLossStatement(signal.detail === 'sealed' ? 'unsealed' : 'restarted', [
        old?.end?.kind === 'start' ? old.end : undefined,
      ]),
    ],
    wasnt: buildLeaderLossStatement('notFailure', [signal]),
  };
};

/** A frozen member reads a request to take over on waking. The leader gave up on it after one election timeout, and went on leading. */
function isTransferStale({ evidence, old, noticed, possibleStart, timeout }: LeaderLossFacts, lines: readonly LossEvidenceLine[]): boolean {
  if (old === undefined || lines.some(({ kind }) => kind === 'handsOver')) return false;
  const sent = evidence.find('handsOver', old.proof.at, noticed.latest, old.leader).at(-1);
  return sent === undefined ? possibleStart !== undefined : sent.latest < noticed.at - 2 * timeout;
}

/** Checks whether a cluster lost its leader because the leader transferred its leadership to another member. */
export const diagnoseLeadershipTransfer: LeaderLossCauseDetector = (context) => {
  const { leader, next } = context;
  const lines = findTransferLines(context);
  const who = leader === undefined ? [] : [leader];
  const went = transferStatements(context, lines);
  if (went.some(({ kind }) => kind === 'handOverBegun') && isTransferStale(context, lines)) return undefined;
  // A leader that is told to stop also transfers leadership. Without its log, only its closing connections reveal the stop.
  const closed = connectionErrorsToMember(context, leader, 'closed', 'refused').filter(
    ({ at }) => at >= context.noticed.at && at < context.until + 3000,
  );
  const { evidence, noticed, timeout } = context;
  // A log that is filtered, or that ends before the loss, wouldn't have the line about the signal either.
  const isAbsent =
    leader !== undefined && (!evidence.parts.unfiltered.has(leader) || evidence.lineFrom(leader, noticed.at - timeout) === undefined);
  const isSudden =
    next !== undefined &&
    (closed[0]?.at ?? 0) >= next.proof.at &&
    connectionErrorsToMember(context, leader, 'closed')[0] === closed[0] &&
    evidence.find('timerFired', context.from, context.until).length === 0 &&
    // A leader that wakes up also hears of its successor and closes its old connections at once.
    evidence.find('lateHeartbeat', noticed.at - timeout, context.until + timeout, leader).every(({ ms = 0 }) => ms < timeout);
  if (closed.length > 0 && isAbsent && (lines.length > 0 || isSudden))
    return { cause: 'stopped', certain: false, rivals: ['moved'], who, went: [...went, ...buildLeaderLossStatement('closed', closed)] };
  if (lines.length === 0) return undefined;
  // Even a log that looks unfiltered can lack that line, as after `grep -v signal`. Only a log with another such line would have shown it.
  if (closed.length > 0 && leader !== undefined && evidence.all('signal', leader).length === 0)
    return { cause: 'moved', certain: false, rivals: ['stopped'], who, went: [...went, ...buildLeaderLossStatement('closed', closed)] };
  return { cause: 'moved', certain: true, who, went, wasnt: buildLeaderLossStatement('notFailure', lines.slice(0, 1)) };
};

/**
 * Checks one possible cause of a lost leader: it was removed from the cluster, or it lost its majority because a new voter never
 * answered.
 */
export const diagnoseMembershipChange: LeaderLossCauseDetector = ({
  evidence,
  leader,
  noticed,
  quorumLost,
  old,
  until,
  voters,
  timeout,
}) => {
  const near = (kind: LeaderLossEvidenceKind, to: LogTimeMs): LossEvidenceLine[] =>
    evidence
      .find(kind, noticed.at - MAX_EFFECT_DELAY_MS, to)
      // Ignore the membership changes that a member replays from its log at startup.
      .filter(
        ({ by, at }) =>
          evidence.find('start', Math.max(at - 10_000, old !== undefined && old.proof.latest < at ? old.proof.latest + 1 : 0), at, by)
            .length === 0,
      );
  const removed = near('removed', noticed.latest + 100).filter(({ by, peer = by }) => peer === leader);
  if (leader !== undefined && removed.length > 0)
    return { cause: 'members', certain: true, who: [leader], went: buildLeaderLossStatement('removed', removed, { who: [leader] }) };
  if (quorumLost === undefined && old !== undefined) return undefined;
  // With two voters, the lost majority itself shows that the new one hadn't answered. It may have connected too late for a heartbeat.
  const answerMs = quorumLost !== undefined && voters?.length === 2 ? timeout / 5 : 1;
  const silentVoters = near('added', noticed.latest).filter(
    (added) =>
      added.peer !== leader &&
      !evidence
        .find(['linkUp', 'heard'], added.at - MAX_EFFECT_DELAY_MS, Math.min(until, noticed.at - answerMs))
        .some(({ peer }) => peer === added.peer),
  );
  const went = buildLeaderLossStatement('added', silentVoters);
  const isPrompt = noticed.at - (silentVoters.at(-1)?.at ?? 0) < 5 * timeout;
  // The lack of a logged connection to the new voter counts only if other connections are logged, or this one is logged as failing.
  const isShown =
    evidence.all('linkUp').length > 0 ||
    evidence
      .find(['link', 'noContact'], silentVoters[0]?.at ?? until, until)
      .some(({ peer }) => silentVoters.some((added) => added.peer === peer));
  return went[0] && { cause: 'members', certain: quorumLost !== undefined && isPrompt && isShown, who: went[0].whom, went };
};

/**
 * Diagnoses one possible cause of a lost leader: the member that reports the loss was itself removed from the cluster, so the
 * others may still have their leader.
 */
export const diagnoseReportingMemberRemoved: LeaderLossCauseDetector = ({ evidence, noticed, next, links, from, until }) => {
  const rejected = links.filter(({ by, error }) => by === noticed.by && error === 'removed');
  const removed = evidence.find('removed', from, until, noticed.by).filter(({ peer }) => peer === undefined);
  if (next !== undefined || rejected.length + removed.length === 0) return undefined;
  const went = [
    ...buildLeaderLossStatement('removed', [...removed, ...rejected].slice(0, 1)),
    ...buildLeaderLossStatement('rejectedAsRemoved', rejected),
  ];
  return { cause: 'members', certain: true, who: [noticed.by], went };
};

/**
 * Changes the diagnosed cause of a lost leader from `ended` or `moved` to `stopped` (a deliberate shutdown) if the leader's own
 * log shows a stop signal before its leadership ended. Clock skew can make the signal appear later than the other members' lines.
 * Returns undefined if the diagnosis should stay.
 */
export function reclassifyLossAsShutdown({ evidence, old }: LeaderLossFacts, found: LossDiagnosis): LossDiagnosis | undefined {
  if (old === undefined || (found.cause !== 'ended' && found.cause !== 'moved') || !found.who.includes(old.leader)) return undefined;
  const [signal] = evidence.find('signal', old.proof.at, old.end?.at ?? Infinity, old.leader);
  return (
    signal && {
      cause: 'stopped',
      certain: false,
      rivals: [found.cause],
      who: found.who,
      went: [...stopStatements([signal]), ...found.went],
    }
  );
}

/** Returns a diagnosis if connections to a member failed because of a wrong certificate or address, else undefined. */
export function diagnoseMisconfigured(context: LeaderLossFacts, member: string | undefined): LossDiagnosis | undefined {
  const { noticed, timeout, old } = context;
  for (const cause of ['certificate', 'address'] as const) {
    const lines = connectionErrorsToMember(context, member, cause);
    if (lines[0] === undefined) continue;
    // A client on a member's machine has the same address, and a leader's DNS name can disappear because the leader did.
    const isOfMember = member !== undefined && (old === undefined || lines.some(({ detail }) => detail !== 'anyPeer'));
    const isNamed =
      lines.some(({ detail }) => detail !== 'anyPeer') ||
      (lines.length > 1 && connectionErrorsToMember(context, member, 'refused').length === 0);
    const certain = isOfMember && isNamed && (old === undefined || lines[0].at <= noticed.latest + timeout);
    if (!isOfMember && old !== undefined) continue;
    return {
      cause,
      certain,
      who: member === undefined ? [] : [member],
      went: buildLeaderLossStatement(
        lines[0].detail === 'otherCluster' ? 'otherCluster' : cause === 'address' ? 'badAddress' : 'badCertificate',
        lines,
      ),
    };
  }
  return undefined;
}
