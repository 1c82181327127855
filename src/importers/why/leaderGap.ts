/**
 * Estimates how long a cluster had no leader during one leader change. Logs rarely show the moment of the loss, so the result is
 * a range.
 *
 * The upper bound runs from the earliest time at which the old leader can have been lost to the line that shows the new one. The
 * lower bound counts only the time that is certain. For example, if an etcd follower with a 1 s election timeout notices the loss
 * at 10.0 s, the leader may have fallen silent as early as 8.0 s. If it wins at 10.1 s, the upper bound is 2.1 s. Missing logs
 * and skipped terms reduce the lower bound, because an unseen leader may have led in between.
 */
import { UNKNOWN_SYSTEM } from '../systems/systemProfile.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { ORDER_MS } from './connectionErrors.ts';
import { type EvidenceIndex, type LossEvidenceLine, membersThatLoggedLines } from './evidenceIndex.ts';
import type { LeaderChange, LeaderLossStatement, LossDiagnosis, MemberStateSpan } from './leaderReport.ts';
import { isAnyLogMissing, membersToBlockMajority, memberLogCoverageOf } from './logCoverage.ts';
import { type LeaderLoss, electionAttempts, findLeaderlessEvidence } from './leaderLosses.ts';
import { isElectionLogged, type LeaderTenure } from './leaderTenures.ts';
import { isNoticedAfterSkippedTerms, isLossNoticedPromptly, lastKnownLeadingTime } from './lossEvidence.ts';
import type { LeaderLossFacts } from './explicitCauses.ts';
import { dateProgramLoss, firstUnloggedElection } from './programCauses.ts';
import { isNotRunning, WAKING_MS } from './stateIndex.ts';
import { isCastOnWaking } from './wokenLeaders.ts';

/** The fields of a `LeaderChange` that describe the time without a leader. */
export type LeaderlessPeriod = Pick<LeaderChange, 'at' | 'withoutLeaderMs' | 'isDated' | 'mayBeLonger' | 'leaderlessUntil' | 'leaderless'>;

/** The longest heartbeat interval as a share of the election timeout, unless the system's profile gives another. */
const MAX_HEARTBEAT_SHARE = 0.2;

/** Returns whether no line shows the leader change itself, and another member merely turns out to be leading. */
export const isLeaderChangeUnlogged = ({ next, noticed }: LeaderLoss): boolean => next?.proof === noticed && !isElectionLogged(next);

/** Works out from imported logs when a leader was lost, and the shortest and longest possible time without a leader. */
export function estimateLeaderlessPeriod(context: LeaderLossFacts, diagnosis: LossDiagnosis): LeaderlessPeriod {
  const { evidence, old, next, noticed, until, missed, skipped } = context;
  const dated = isLeaderChangeUnlogged(context) ? undefined : lossTimeRange(context, diagnosis);
  const [earliest, latest] = dated ?? [lastKnownLeadingTime(context, maxNoticeDelay(context)), latestLoss(context, diagnosis)];
  const blocked = next === undefined || mayHideLeader(context) ? blockedUntil(context) : Infinity;
  // A single member that keeps timing out may be the only one without a leader.
  const isAlone =
    next !== undefined &&
    old?.end === undefined &&
    !diagnosis.certain &&
    missed.length === 1 &&
    evidence.find('timerFired', noticed.at - 10, until).length > 2;
  // Any term that the logs skip may have had a leader.
  const coveredUntil = Math.min(skipped[0]?.before.at ?? Infinity, firstUnreportedElection(context));
  const loggedMs =
    isAlone || beginsWithPriorityTakeover(context) || diagnosis.went.some(({ kind }) => kind === 'mayStillLead')
      ? 0
      : Math.max(0, Math.min(blocked, coveredUntil, notYetElectedUntil(context)) - confirmedLoss(context, diagnosis, latest));
  // Without a next leader, the range has no real upper bound anyway, and only counts up to the end of the logs.
  const shownSince = next === undefined && earliest === -Infinity ? noticed.at - maxNoticeDelay(context) : earliest;
  const electedAt = old?.proof.kind === 'won' ? old.proof.at : -Infinity;
  const since = Math.min(shownSince, Math.max(electedAt, (context.possibleStart?.at ?? Infinity) - maxNoticeDelay(context)));
  const timerMs = shortestTimerWait(context, diagnosis);
  // A wait that doesn't fit between the lines shows that the timer had begun before the loss.
  const minMs = timerMs <= until - since ? Math.max(loggedMs, timerMs) : loggedMs;
  const round = (ms: number): number => Math.round(ms * 10) / 10;
  const isKnown = evidence.parts.isTimed && since > -Infinity && !(old === undefined && noticed === next?.proof);
  return {
    at: earliest === latest ? latest : diagnosis.cause === 'disturbed' && dated !== undefined ? earliest : noticed.at,
    withoutLeaderMs: isKnown ? [round(minMs), round(Math.max(minMs, until - since))] : null,
    isDated: dated !== undefined,
    mayBeLonger: isKnown && since > electedAt && mayHideFreeze(context, diagnosis, since),
    leaderlessUntil: next === undefined && blocked >= noticed.at ? blocked : null,
    leaderless: longestLeaderless(context),
  };
}

/** Returns whether the first sign of the change is a campaign against a working primary, which leads on until it hears of the new term. */
function beginsWithPriorityTakeover({ evidence, old, noticed }: LeaderLossFacts): boolean {
  const reasons = evidence.find('stated', noticed.at - ORDER_MS, noticed.latest, noticed.by);
  return old?.end !== noticed && reasons.some(({ detail }) => detail === 'higherPriority');
}

/** With these causes, no signal, request or closed connection dates the loss. */
const SILENT_CAUSES: ReadonlySet<LossDiagnosis['cause']> = new Set(['unknown', 'stalled', 'network', 'disturbed', 'timeouts']);

/**
 * Returns whether the outage may have begun before `since`, because only the members' reactions date it. A member that was frozen reacts
 * on waking, and the log that shows the true start may be missing.
 */
function mayHideFreeze(context: LeaderLossFacts, { cause, certain, went }: LossDiagnosis, since: LogTimeMs): boolean {
  const { evidence, old, next, noticed, possibleStart } = context;
  if (evidence.isProgramLog || old === undefined || next === undefined || possibleStart !== undefined) return false;
  if (isElectionReadLate(context, next) && since >= noticed.at) return true;
  if (!SILENT_CAUSES.has(cause) || (certain && cause === 'network') || since < noticed.at - maxNoticeDelay(context)) return false;
  if (went.some(({ kind, at }) => (kind === 'lateHeartbeat' || kind === 'silent') && at >= since)) return false;
  // A range that reaches back to the old leader's election is complete, unless a member read of that election only on waking.
  if (isElectionLogged(old) && since <= old.proof.at && noticed.at - since > 3 * context.timeout) return false;
  // Logs that begin during a freeze have no line of that member from before it woke.
  return isAnyLogMissing(evidence) || evidence.lineBefore(noticed.by, noticed.at - WAKING_MS) === undefined;
}

/** A leader needs an election timeout to lose its office and campaign again. A member that hears of both at once reads old messages. */
function isElectionReadLate({ evidence, timeout }: LeaderLossFacts, { leader, proof }: LeaderTenure): boolean {
  return evidence
    .find('content', proof.at, proof.at + timeout / 2, proof.by)
    .some(({ peer, line }) => peer === leader && line > proof.line);
}

/**
 * Returns the time from which no member can have led, given that the first to notice had lost the leader by `latest`. That member may have
 * been cut off, while those without a log kept the old leader or elected another.
 */
function confirmedLoss(context: LeaderLossFacts, { cause, certain, who, went }: LossDiagnosis, latest: LogTimeMs): LogTimeMs {
  const { evidence, old, noticed, until } = context;
  if (evidence.isProgramLog || !isAnyLogMissing(evidence)) return latest;
  // A later report is taken to follow the loss as closely as the first.
  const delay = Math.max(0, noticed.latest - latest);
  if (mayHideLeader(context)) return Math.max(latest, blockedSince(context, delay));
  if (old === undefined || (certain && cause === 'stalled' && who.includes(old.leader))) return latest;
  const isReconnected = evidence.find('linkUp', noticed.at, until).some(({ peer }) => peer === old.leader);
  if (!SILENT_CAUSES.has(cause) && (certain || cause !== 'ended' || !isReconnected)) return latest;
  const confirmed = Math.min(
    blockedSince(context, delay),
    leaderGoneSince(context),
    went.find(({ kind, who: [by] }) => kind === 'lateHeartbeat' && by === old.leader)?.at ?? Infinity,
    context.next === undefined ? Infinity : notYetElectedUntil(context) - delay,
  );
  // In etcd and hashicorp/raft, a member that votes at once had lost the leader too.
  return confirmed - latest > (evidence.parts.profile.logsSparsely === true ? 0 : ORDER_MS) ? confirmed : latest;
}

/** Returns since when a member was down or frozen during the outage, or Infinity. One that is merely unreachable may have a leader. */
function inactiveSince({ states, noticed, until }: LeaderLossFacts, member: string): LogTimeMs {
  return states.spansOf(member, noticed.at, until).find((span) => span.state === 'frozen' || isNotRunning(span))?.from ?? Infinity;
}

function leaderGoneSince(context: LeaderLossFacts): LogTimeMs {
  const { old } = context;
  return old === undefined ? Infinity : Math.min(inactiveSince(context, old.leader), old.end?.at ?? Infinity);
}

/** Returns the time by which enough members to block a majority had gone or lost their leader, or Infinity if the logs never show that. */
function blockedSince(context: LeaderLossFacts, noticeDelayMs: number): LogTimeMs {
  const { evidence, states, noticed, until, missed, old, voters, timeout } = context;
  const leaderGone = leaderGoneSince(context);
  const outSince = states.membersAt(noticed.at).map((name) => {
    const reports = [...findLeaderlessEvidence(evidence, noticed.at, until, name).slice(0, 1), ...missed.filter(({ by }) => by === name)];
    const steppedDown = old?.end?.by === name ? old.end.at : Infinity;
    const inactive = inactiveSince(context, name);
    // A leader stays in office for a while after a follower has gone.
    const gone = Math.max(inactive, Math.min(leaderGone, inactive + evidence.parts.profile.reactions.leaderAfterFollower * timeout));
    return Math.min(gone, steppedDown, ...reports.map(({ latest }) => latest - noticeDelayMs));
  });
  return outSince.filter((time) => time < Infinity).toSorted((a, b) => a - b)[membersToBlockMajority(evidence, voters) - 1] ?? Infinity;
}

/**
 * Returns how long the successor of a dead or frozen leader must have waited for its timer, which whole seconds can hide. The last
 * heartbeat and the timer's first tick can each shorten the timeout by one heartbeat interval. Returns 0 if the lines don't show a wait.
 */
function shortestTimerWait(
  { evidence, old, next, noticed, until, timeout }: LeaderLossFacts,
  { cause, certain, who }: LossDiagnosis,
): number {
  if (old === undefined || next === undefined || next.proof.latest === next.proof.at || !evidence.electionTimeout.isLogged) return 0;
  const isSudden = certain && (cause === 'ended' || cause === 'stalled') && who.includes(old.leader);
  const isByTimer = next.term === (old.term ?? NaN) + 1 && evidence.find('timerFired', noticed.at, until, next.leader).length > 0;
  return isSudden && isByTimer ? (1 - 2 * (evidence.parts.profile.heartbeatShare ?? MAX_HEARTBEAT_SHARE)) * timeout : 0;
}

/** If followers may not log who won, and no terms show what was skipped, any election that a member heard of may have ended the outage. */
function firstUnreportedElection(context: LeaderLossFacts): LogTimeMs {
  const { evidence, old, noticed, until } = context;
  if (evidence.isProgramLog) return firstUnloggedElection(context);
  if (evidence.parts.profile.logsSparsely !== true || old?.term !== undefined) return Infinity;
  // A leader that was down saw none of the elections meanwhile.
  if (old?.end?.kind === 'start' && noticed.by === old.leader && memberLogCoverageOf(evidence).lacksMajority) return noticed.at;
  return (
    evidence
      .find(['votes', 'follower'], noticed.at, until)
      .find((item) => item.by !== item.peer && item.term !== undefined && item !== old?.end)?.at ?? Infinity
  );
}

/**
 * Returns whether the members without a log may have elected their own leader, in a term that the logs skip, while the others
 * were partitioned from them.
 */
function mayHideLeader({ evidence, old, next, noticed, until, links }: LeaderLossFacts): boolean {
  if (!memberLogCoverageOf(evidence).lacksMajority || next?.term === (old?.term ?? NaN) + 1) return false;
  const attempts = [evidence.find('timerFired', noticed.at, until), electionAttempts(evidence.find('stands', noticed.at, until))];
  return old === undefined || links.length > 0 || attempts.some(({ length }) => length > 1);
}

/**
 * Returns the time until which too many members were down or leaderless for any leader to have a majority, or -Infinity if the
 * logs never show that. A member counts only up to its last line that shows it in that state, because a log may be truncated or
 * filtered, and a refused connection proves nothing about later times.
 */
function blockedUntil(context: LeaderLossFacts): LogTimeMs {
  const { evidence, states, noticed, until, missed, old } = context;
  const outUntil = states.membersAt(noticed.at).map((name) => {
    const span = states.absenceAt(name, until);
    const down = span !== undefined && isNotRunning(span) ? span : undefined;
    if (down !== undefined && staysDown(context, down)) return until;
    const errors = down?.evidence.some(({ kind }) => kind === 'refused') === true ? evidence.mentioning(name, 'link', until) : [];
    const proofs = errors.filter(({ error, at }) => (error === 'closed' || error === 'refused') && at >= (down?.from ?? 0));
    const lines = [
      ...findLeaderlessEvidence(evidence, noticed.at, until, name).slice(-1),
      ...missed.filter(({ by }) => by === name),
      ...(old?.end?.by === name && old.end.at <= until ? [old.end] : []),
      // A single refused connection proves nothing about the time before it.
      ...(proofs.length > 1 ? proofs.slice(-1) : []),
    ];
    return Math.max(...lines.map(({ at }) => at));
  });
  return outUntil.toSorted((a, b) => (a < b ? 1 : a > b ? -1 : 0))[membersToBlockMajority(evidence, context.voters) - 1] ?? -Infinity;
}

/**
 * Returns whether a restart of this member would be visible. That needs its own log, either unfiltered or at least with the lines
 * about leaders.
 */
function staysDown({ evidence, until }: LeaderLossFacts, { member, state, certain, evidence: proofs }: MemberStateSpan): boolean {
  if (
    state === 'stopped' ||
    state === 'sealed' ||
    proofs.some(({ kind }) => kind === 'crashed' || kind === 'outOfMemory' || kind === 'outOfSpace')
  )
    return true;
  if (!certain && !proofs.some(({ kind }) => kind === 'refused')) return false;
  return evidence.parts.unfiltered.has(member) || evidence.lastUpTo(['won', 'follows'], until, member) !== undefined;
}

/** Returns the member that was without a leader for the longest time, according to its own lines. */
function longestLeaderless({ evidence, noticed, until, old }: LeaderLossFacts): LeaderChange['leaderless'] {
  const items = findLeaderlessEvidence(evidence, noticed.at, until);
  const spans = membersThatLoggedLines(items).map((who) => {
    const own = items.filter(({ by }) => by === who);
    const since = old?.end?.by === who ? old.end.at : (own[0]?.at ?? 0);
    return { who, ms: evidence.parts.isTimed ? Math.max(0, (own.at(-1)?.at ?? 0) - since) : 0 };
  });
  return spans.toSorted((a, b) => b.ms - a.ms)[0] ?? null;
}

/**
 * Returns the earliest and the latest time at which the cluster can have lost its working leader. The loss happens before any
 * member notices it. Returns undefined if no line shows how long before.
 */
function lossTimeRange(context: LeaderLossFacts, diagnosis: LossDiagnosis): [number, number] | undefined {
  const { evidence, noticed, old, leader, timeout, missed, until } = context;
  const { cause, went, who } = diagnosis;
  const findStatement = (...kinds: readonly LeaderLossStatement['kind'][]): LeaderLossStatement | undefined =>
    went.find(({ kind }) => kinds.includes(kind));
  const slack = noticed.latest - noticed.at;
  // A leader may hear of the later term only after its election is over.
  const [vote] = context.next === undefined ? [] : findVotesForLeader(evidence, context.next, context.from);
  if (evidence.isProgramLog && cause !== 'moved')
    return !diagnosis.certain && isNoticedAfterSkippedTerms(context) ? undefined : dateProgramLoss(context, diagnosis);
  if (cause === 'disturbed' && old?.end !== undefined)
    return old.end.at > until ? [vote?.at ?? until, until] : [old.end.at, old.end.latest];
  const transfer = findStatement('handedOver', 'handOverBegun', 'stoodUnprompted');
  if (noticed.kind === 'signal' && cause === 'stopped') {
    // A leader that is told to stop keeps leading while it tries to transfer leadership, and its log may end early.
    const lastOwn = evidence.lineBefore(noticed.by, Math.min(until, old?.end?.at ?? Infinity) + 1)?.at ?? noticed.at;
    const firstMissed = missed[0]?.at;
    // Followers that watch the leader's process report the moment at which it goes.
    const isMissedAtOnce = transfer !== undefined || missed[0]?.detail === 'leaderStopping';
    const latest = firstMissed === undefined ? lastOwn : isMissedAtOnce ? firstMissed : Math.min(lastOwn, firstMissed);
    return [noticed.at, Math.max(noticed.latest, latest)];
  }
  if (transfer !== undefined) return [Math.min(noticed.at, transfer.lines.at(-1)?.at ?? Infinity), noticed.latest];
  const isOfLeader = leader !== undefined && who.includes(leader);
  const gone = isOfLeader && cause === 'ended' ? findStatement('crashed', 'outOfMemory', 'outOfSpace', 'closed') : undefined;
  const { profile } = evidence.parts;
  // No election finishes this soon after a crash, so the member must have noticed the closed connection late. Only RabbitMQ doesn't wait
  // for a timer.
  const isTooSoon = context.next !== undefined && until - (gone?.at ?? 0) < timeout / 2;
  if (gone?.kind === 'closed' && profile.noticesClose === 'atOnce' && gone.at < until && (!isTooSoon || profile.product === 'rabbitmq'))
    return [Math.min(gone.at, noticed.at), Math.min(gone.at, noticed.latest)];
  const isSeenLate = gone?.kind === 'closed' && (profile.noticesClose === 'onNextRequest' || isTooSoon);
  if (gone !== undefined && !isSeenLate) return [gone.at, gone.at + (gone.at % 1000 === 0 ? slack : 0)];
  const lastWords = isOfLeader && cause === 'ended' ? findStatement('logStops') : undefined;
  if (lastWords !== undefined && wentDownLast(context, lastWords.at)) return [lastWords.at, lastWords.at];
  // A leader that is stopped hands over, but the followers of one that is removed wait for their timers.
  const isNoticedAtOnce = cause === 'stopped' || cause === 'moved' || (cause === 'members' && noticed.by === leader);
  if (isOfLeader && isNoticedAtOnce && noticed.kind !== 'quorumLost') {
    // A member that learns of the loss and of the successor together has missed the outage. For etcd, see `isElectionReadLate`.
    const isAfterwards = profile.logsSparsely === true && context.next !== undefined && noticed.by !== leader && noticed.at >= until;
    return isAfterwards ? undefined : [noticed.at, noticed.latest];
  }
  const held = went.find(
    ({ kind, who: [by], at, ms }) =>
      (kind === 'lateHeartbeat' || kind === 'slowSync') && by === leader && at + (ms ?? 0) >= noticed.at - 200,
  );
  if (held !== undefined) return [held.at, Math.min(noticed.latest, held.at + 100 + slack)];
  // A silence may be dated by when the others noticed it, but its first cited line is always the last one before it.
  const lastLine = findStatement('logStops', 'silent')?.lines[0];
  // A leader whose log ends only after the loss was noticed may have been frozen before.
  const lastAlive = isOfLeader && lastLine !== undefined && lastLine.at <= noticed.latest ? lastLine.at : -Infinity;
  const alive = Math.max(old?.proof.kind === 'won' ? old.proof.at : -Infinity, lastAlive);
  // In a sparse log, the leader's last line may be from after it was cut off.
  if (noticed.kind === 'start' && profile.logsSparsely === true) return undefined;
  // A leader that was down or frozen doesn't know for how long.
  if (noticed.kind === 'start' || (cause === 'stalled' && isOfLeader && missed.length === 0 && lastLine !== undefined))
    return lastLine && [Math.min(lastLine.at, noticed.at), noticed.latest];
  if (profile === UNKNOWN_SYSTEM) return isNoticedAfterSkippedTerms(context) ? undefined : [noticed.at, noticed.latest];
  if (!isLossNoticedPromptly(context)) return lastAlive > -Infinity ? [Math.min(alive, noticed.at), noticed.latest] : undefined;
  const earliest = Math.min(noticed.at, Math.max(alive, noticed.at - maxNoticeDelay(context)));
  return [earliest, Math.max(earliest, latestLoss(context, diagnosis))];
}

/** Returns whether the leader was down from its last line on, and had lost its majority by then. No witness is left in that case. */
function wentDownLast({ evidence, states, leader, voters, noticed }: LeaderLossFacts, lastLineAt: LogTimeMs): boolean {
  const down = states.absencesBetween(lastLineAt, lastLineAt).filter(isNotRunning);
  return lastLineAt < noticed.at && down.some(({ member }) => member === leader) && down.length > membersToBlockMajority(evidence, voters);
}

/** Returns the longest time that a member takes to notice a loss. */
function maxNoticeDelay({ evidence, noticed, timeout }: LeaderLossFacts): number {
  const { quorumWindow, followerTimeout } = evidence.parts.profile.reactions;
  return timeout * (noticed.kind === 'quorumLost' ? quorumWindow : followerTimeout);
}

/** Returns the time by which the leader was certainly lost, judging only by the members' reactions. */
function latestLoss(
  { evidence, noticed, old, timeout, missed, voters, until }: LeaderLossFacts,
  { cause, certain }: LossDiagnosis,
): LogTimeMs {
  // The first member to lose the leader may have been the only one that was disconnected.
  if (noticed.kind === 'missed' && (cause === 'unknown' || (evidence.parts.profile.followerNamesLeader === 'whenLost' && !certain))) {
    const enough = missed[membersToBlockMajority(evidence, voters) - 1] ?? missed.at(-1) ?? noticed;
    return Math.min(enough.latest, Math.max(old?.end?.latest ?? Infinity, noticed.latest));
  }
  // Without a known fault, the leader may have kept its majority until it, or enough followers, said otherwise.
  if (noticed.kind === 'leaderless' && noticed === missed[0] && cause === 'unknown')
    return Math.min(missed[membersToBlockMajority(evidence, voters) - 1]?.latest ?? until, old?.end?.latest ?? until);
  const isByTimer =
    evidence.find('timerFired', noticed.at - 10, noticed.at, noticed.by).length > 0 &&
    evidence.electionTimeout.isLogged &&
    cause !== 'unknown';
  // The timer starts at the last heartbeat, which can be a whole interval before the loss.
  return noticed.latest - (isByTimer ? (1 - (evidence.parts.profile.heartbeatShare ?? MAX_HEARTBEAT_SHARE)) * timeout : 0);
}

/** Returns the time up to which the next leader certainly didn't lead yet. */
function notYetElectedUntil(context: LeaderLossFacts): number {
  const { evidence, states, next, noticed, until } = context;
  if (next === undefined) return until;
  if (next.isResumed === true) return Math.min(until, states.freezeBetween(next.leader, noticed.at, until)?.until ?? -Infinity);
  if (next.proof.kind === 'won') return next.proof.at;
  return findVotesForLeader(evidence, next, noticed.at).find((vote) => !isCastOnWaking(evidence, vote))?.at ?? -Infinity;
}

/** Returns the votes that other members gave a leader for its term, from time `from` up to the line that shows it leading. */
export function findVotesForLeader(evidence: EvidenceIndex, { leader, term, proof }: LeaderTenure, from: number): LossEvidenceLine[] {
  return evidence.find('votes', from, proof.latest).filter((vote) => vote.peer === leader && vote.by !== leader && vote.term === term);
}
