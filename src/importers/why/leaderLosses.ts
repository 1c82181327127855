/**
 * Finds where each of a cluster's leaders was lost. A loss is dated by the first line that shows it: the leader stepping down or being
 * told to stop, or a follower reporting that it lost the leader.
 */
import type { LogTimeMs } from '../timestamps.ts';
import {
  loggedActivityStartTime,
  type EvidenceIndex,
  MAX_EVIDENCE_PER_KIND,
  type MemberLogLine,
  type LossEvidenceLine,
  membersThatLoggedLines,
} from './evidenceIndex.ts';
import type { LeaderLossEvidenceKind } from './evidence.ts';
import { lineBeforeDelayedReports, lineBeforeJointWaking, lineBeforeWaking, uncontradictedReport } from './lateReports.ts';
import { isElectionLogged, type LeaderTenure, termResetsBetween, twoLeadersShareTerm } from './leaderTenures.ts';
import { membersToBlockMajority } from './logCoverage.ts';
import { isNotRunning, type MemberStateIndex } from './stateIndex.ts';

/** The period between one leader's tenure and the next. `old` or `next` is undefined if the logs show no such leader. */
export interface LeaderLoss {
  readonly old: LeaderTenure | undefined;
  readonly next: LeaderTenure | undefined;
  /** The first line that shows the loss. */
  readonly noticed: MemberLogLine & { readonly kind?: LeaderLossEvidenceKind };
  /** The lines in which other members report losing the leader. */
  readonly missed: readonly LossEvidenceLine[];
  /** The start of the window in which lines may explain the loss. `until` is when the next leader is known, or the end of the logs. */
  readonly from: LogTimeMs;
  readonly until: LogTimeMs;
  /** True if no line shows the loss, but a very late heartbeat (`noticed`) makes it likely. */
  readonly isInferred?: boolean;
  /** An earlier line to which the outage may reach back, if the members that noticed it had been frozen or cut off. */
  readonly possibleStart?: MemberLogLine | undefined;
}

/** Returns every loss of a leader in order, including a period without a leader at the start of the logs. */
export function findLeaderLosses(evidence: EvidenceIndex, states: MemberStateIndex, tenures: readonly LeaderTenure[]): LeaderLoss[] {
  // A second leader in a term is no successor, unless it was elected after a server had forgotten that term.
  const isRival = (old: LeaderTenure, next: LeaderTenure | undefined): boolean =>
    twoLeadersShareTerm(evidence, old, next) && termResetsBetween(evidence, old.proof, next.proof).length === 0;
  const later = tenures.flatMap((old, i) => (isRival(old, tenures[i + 1]) ? [] : (lossOf(evidence, states, old, tenures[i + 1]) ?? [])));
  const first = lossAtStart(evidence, tenures[0], later.length === 0 && tenures.length === 1);
  return first === undefined ? later : [first, ...later];
}

/** A new server knows no peers until a leader reaches it. Returns whether a line reports such a wait, which then ended. */
export const wasJoining = (evidence: EvidenceIndex, { detail, at, by }: LossEvidenceLine): boolean =>
  detail === 'noPeers' && evidence.firstFrom('reachedByLeader', at, by) !== undefined;

/**
 * Returns the imported log lines that show members without a leader. At log level warn, a failed vote request may be the only
 * such line.
 */
export function findLeaderlessEvidence(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs, by?: string): LossEvidenceLine[] {
  const items = evidence
    .find(['stands', 'timerFired', 'leaderless', 'tooFewReplies'], from, to, by)
    .filter((item) => !wasJoining(evidence, item));
  // A vote request can fail long after its election was won, so it counts only if there is no other evidence.
  return items.length > 0
    ? items
    : evidence.find(['asks', 'link'], from, to, by).filter(({ kind, detail }) => kind === 'asks' || detail === 'asCandidate');
}

/**
 * Returns the lines from `from` on that show members waiting for the next leader. If that leader's election isn't logged, it may be known
 * only because a member lost it, and that member's last lines are about the following outage.
 */
export function findWaitingLines(evidence: EvidenceIndex, { next, until }: LeaderLoss, from: LogTimeMs): LossEvidenceLine[] {
  const nextLoss = next === undefined || isElectionLogged(next) ? undefined : next.proof;
  return findLeaderlessEvidence(evidence, from, until).filter(({ by, at }) => by !== nextLoss?.by || at < nextLoss.at);
}

/** Returns the last time at which the outage may be said to last. A successor whose election isn't logged may have led long before. */
export function endOfKnownOutage(evidence: EvidenceIndex, loss: LeaderLoss): LogTimeMs {
  if (loss.next === undefined || isElectionLogged(loss.next)) return loss.until;
  return findWaitingLines(evidence, loss, loss.noticed.at).at(-1)?.latest ?? loss.noticed.latest;
}

/** Returns one candidacy per election attempt, counting a pre-vote and the real vote that follows it as one. */
export function electionAttempts(candidacies: readonly LossEvidenceLine[]): LossEvidenceLine[] {
  const attempts: LossEvidenceLine[] = [];
  const lastOf = new Map<string, number>();
  for (const item of candidacies) {
    const place = lastOf.get(item.by) ?? attempts.length;
    const last = attempts[place];
    if (item.detail !== 'preVote' && last?.detail === 'preVote') attempts[place] = last.with({ term: item.term, detail: item.detail });
    else lastOf.set(item.by, attempts.push(item) - 1);
  }
  return attempts;
}

/** Returns whether the cluster is a single server, which elects itself immediately at each start. */
export function isSingleServer(evidence: EvidenceIndex, tenures: readonly LeaderTenure[]): boolean {
  const [{ proof, leader } = { proof: undefined, leader: '' }] = tenures;
  if (proof?.kind !== 'won' || evidence.parts.members.length > 1) return false;
  const hasOwnVote = evidence.find('votes', proof.at - 100, proof.latest, leader).length > 0;
  return evidence.parts.listedVoters === 1 || (hasOwnVote && evidence.all('heard').length === 0);
}

/**
 * Returns the first item of the last unbroken sequence in this evidence. A leaderless member retries within two election
 * timeouts, so a longer pause may hide a leader whose lines were filtered out.
 */
function startOfLastSequence({ electionTimeout, parts }: EvidenceIndex, items: readonly LossEvidenceLine[]): LossEvidenceLine | undefined {
  const pause = 2.2 * electionTimeout.ms;
  const isBreak = (item: LossEvidenceLine, i: number): boolean => item.at - (items[i - 1]?.latest ?? -Infinity) > pause;
  // Of a flood, only the two ends are returned, and the gap between them isn't a real pause.
  return parts.isTimed && items.length < MAX_EVIDENCE_PER_KIND ? items.findLast(isBreak) : items[0];
}

/** Members that start one after another may need this many election timeouts to elect their first leader. */
const STARTING_TIMEOUTS = 30;

/**
 * Returns the period without a leader at the start of the logs, if there is one. The first election of newly started members
 * doesn't count.
 * @param isOnly true if the logs show no other change, in which case even a lone line about a win is reported
 */
function lossAtStart(evidence: EvidenceIndex, next: LeaderTenure | undefined, isOnly: boolean): LeaderLoss | undefined {
  if (next !== undefined && (!isElectionLogged(next) || isSingleServer(evidence, [next]))) return undefined;
  const until = next?.proof.latest ?? evidence.until;
  const items = findLeaderlessEvidence(evidence, -Infinity, until);
  const noticed = startOfLastSequence(evidence, items) ?? (isOnly && next?.proof.kind === 'won' ? next.proof : undefined);
  if (noticed === undefined) return undefined;
  // etcd and hashicorp/raft write their first configuration in term 1, and MongoDB elects its first primary in it.
  const firstTerm = evidence.parts.profile.product === 'mongodb' ? 1 : 2;
  const hadLeader = items.some(({ detail }) => detail === 'leaderDisconnected' || detail === 'leaderStopping');
  // Another member's start may be the old leader's restart.
  const hasStarted = evidence.find('start', -Infinity, noticed.latest, noticed.by).length > 0;
  const isFirst = hasStarted || (!hadLeader && (next?.term ?? Infinity) <= firstTerm);
  if (next !== undefined && isFirst && until - noticed.at < STARTING_TIMEOUTS * evidence.electionTimeout.ms) return undefined;
  // Earlier problems belong to this period without a leader, unless members answered each other in between.
  const first = evidence.find('heard', -Infinity, noticed.at - 1).length > 0 ? noticed : (items[0] ?? noticed);
  return { old: undefined, next, noticed, missed: [], from: first.at - lookBackMs(evidence), until };
}

/**
 * Infers a loss from a very late heartbeat. Every follower's timer fires within two election timeouts, so a longer silence must
 * have cost the leadership, unless an unfiltered log continues without mentioning it.
 */
function inferredLoss(evidence: EvidenceIndex, old: LeaderTenure): LeaderLoss | undefined {
  const timeout = evidence.electionTimeout.ms;
  const late = evidence.all('lateHeartbeat', old.leader).find(({ ms = 0, at }) => ms >= 2 * timeout && at >= old.proof.at);
  if (late === undefined) return undefined;
  if ([...evidence.parts.unfiltered].some((name) => evidence.lineFrom(name, late.latest + timeout) !== undefined)) return undefined;
  // Followers whose logs span the silence without a timeout were frozen too.
  const unaware = [...evidence.parts.unfiltered].filter(
    (name) =>
      name !== old.leader &&
      !old.missedBy.has(name) &&
      evidence.lineBefore(name, loggedActivityStartTime(late)) !== undefined &&
      evidence.lineFrom(name, late.at) !== undefined,
  );
  if (unaware.length >= membersToBlockMajority(evidence)) return undefined;
  const at = evidence.parts.isTimed ? loggedActivityStartTime(late) + timeout : late.at;
  const noticed = { file: late.file, line: late.line, by: late.by, at, latest: at };
  return { old, next: undefined, noticed, missed: [], from: at - lookBackMs(evidence), until: evidence.until, isInferred: true };
}

function lookBackMs({ electionTimeout }: EvidenceIndex): number {
  return Math.max(10_000, 4 * electionTimeout.ms);
}

function lossOf(
  evidence: EvidenceIndex,
  states: MemberStateIndex,
  old: LeaderTenure,
  next: LeaderTenure | undefined,
): LeaderLoss | undefined {
  const timeout = evidence.electionTimeout.ms;
  const until = next?.proof.latest ?? evidence.until;
  const end = old.end !== undefined && old.end.at <= until ? old.end : undefined;
  const [signal] = evidence.find('signal', old.proof.at, end?.at ?? until, old.leader);
  const gaveUp = end?.kind === 'start' ? undefined : end;
  const reports = [...old.missedBy.values()].filter(({ at }) => at <= until).toSorted((a, b) => a.at - b.at);
  // A healthy leader stops sending to a server that was removed or is leaving, so that server's report counts only if there is no other.
  const ofMembers = reports.filter(({ by, at }) => !['removed', 'stopped'].includes(states.absenceAt(by, at)?.state ?? ''));
  const all = ofMembers.length > 0 || gaveUp !== undefined ? ofMembers : reports;
  if (next === undefined && end === undefined && signal === undefined && !isLostByFollowers(evidence, old, all))
    return inferredLoss(evidence, old);
  // A member that lost contact long before, while the others kept their leader, doesn't determine the time of the loss.
  const anchor = (gaveUp ?? all.at(-1))?.at ?? 0;
  // A frozen member, whether leader or follower, notices the loss only after it wakes.
  const gone = states.spansOf(old.leader, anchor - 3 * timeout, anchor).find((span) => span.state === 'frozen' || isNotRunning(span));
  const lostAt = Math.min(anchor, Math.max(old.proof.at, gone?.from ?? anchor));
  const early = uncontradictedReport(evidence, old, all, lostAt - 3 * timeout);
  // A running leader with a lease would have logged at once that it couldn't reach that member.
  const wasFrozenThen = early !== undefined && gone?.state === 'frozen' && evidence.parts.profile.hasLeaderLease === true;
  const missed = all.filter(({ at }) => at >= (wasFrozenThen ? early.at : lostAt - 3 * timeout));
  const shown = [gaveUp, missed[0], gaveUp === undefined ? signal : undefined].filter((item) => item !== undefined);
  const [first] = shown.toSorted((a, b) => a.at - b.at);
  const restart = end?.kind === 'start' && end.at < (first?.at ?? Infinity) ? end : undefined;
  const noticed = restart ?? first ?? evidence.find('stands', old.proof.at, until, next?.leader).at(-1) ?? next?.proof ?? old.proof;
  const since = old.proof.kind === 'won' || old.proof.kind === 'follows' ? old.proof.at : -Infinity;
  return {
    old,
    next,
    noticed,
    missed,
    possibleStart: wasFrozenThen
      ? undefined
      : ((gaveUp && lineBeforeJointWaking(evidence, gaveUp, noticed)) ??
        early ??
        lineBeforeWaking(evidence, noticed, next) ??
        lineBeforeDelayedReports(evidence, old, missed)),
    from: Math.max(Math.min(since, noticed.at), noticed.at - lookBackMs(evidence)),
    until: Math.max(until, noticed.at),
  };
}

/**
 * Returns whether the last leader was lost although it never says so. Unless a majority reports the loss, it wasn't lost if it
 * keeps logging or a member still hears it.
 */
function isLostByFollowers(evidence: EvidenceIndex, old: LeaderTenure, missed: readonly LossEvidenceLine[]): boolean {
  const last = missed.at(-1);
  if (last === undefined) return false;
  const { members, voterLists } = evidence.parts;
  const size = voterLists.knownTo(last.by, last.at)?.length ?? members.length;
  if (membersThatLoggedLines(missed).length > Math.max(3, size) / 2) return true;
  // A RabbitMQ node that wakes up finds its connections closed, opens new ones, and doesn't log that it has its leader again.
  const reconnected = evidence.parts.profile.product === 'rabbitmq' ? evidence.find('linkUp', last.at - 1000, Infinity, old.leader) : [];
  if (missed.every(({ by }) => reconnected.some(({ peer }) => peer === by))) return false;
  const later = last.latest + 2 * evidence.electionTimeout.ms;
  if (evidence.find('content', later, Infinity).length > 0 || evidence.find('content', last.at, Infinity, old.leader).length > 0)
    return false;
  // In an interleaved log, a member has no list of lines, only the evidence that names it or that only a leader logs.
  const isInterleaved = evidence.parts.logs.some((log) => log.isInterleaved);
  if (isInterleaved && evidence.parts.items.some(({ by, at, detail }) => at >= later && (by === old.leader || detail === 'asLeader')))
    return false;
  return evidence.lineFrom(old.leader, later) === undefined;
}
