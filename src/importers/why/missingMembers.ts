/**
 * Explains an outage by the members that were missing during it, as memberStates.ts tracked them: whether they cost the leader its
 * majority, and why no new leader followed sooner.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { silenceLimitMs } from './absences.ts';
import {
  buildLeaderLossStatement,
  type EvidenceIndex,
  MAX_EVIDENCE_PER_KIND,
  type MemberLogLine,
  membersThatLoggedLines,
} from './evidenceIndex.ts';
import {
  connectionErrorsToMember,
  diagnoseMisconfigured,
  type LeaderLossCauseDetector,
  type LeaderLossFacts,
  TOLERATED_LEADERLESS_TIMEOUTS,
} from './explicitCauses.ts';
import { lineBeforeLateStepDown } from './lateReports.ts';
import { electionAttempts, endOfKnownOutage, findLeaderlessEvidence } from './leaderLosses.ts';
import {
  type ElectionDelay,
  isSlow,
  type LeaderLossCause,
  type LeaderLossStatement,
  type LossDiagnosis,
  type MemberState,
  type MemberStateSpan,
} from './leaderReport.ts';
import { estimateClusterSize, logIncludesStepDowns, membersToBlockMajority } from './logCoverage.ts';
import { isNotRunning, MIN_CLUSTER_SIZE, REPORT_DELAY_MS } from './stateIndex.ts';
import { findListedVoters } from './votersAtLoss.ts';

const CAUSES: Partial<Record<MemberState, LeaderLossCause>> = {
  stopped: 'stopped',
  sealed: 'stopped',
  down: 'ended',
  frozen: 'stalled',
  unreachable: 'network',
};

/** A wait for a majority that lasts this long is explained, however long the election timeout is. */
const LONG_WAIT_MS = 10_000;

/** Estimates when a fault began, for ordering the faults that cost a majority. */
function onsetOf({ from, evidence: [first] }: MemberStateSpan, timeout: number): LogTimeMs {
  // A voter that never answered has been missing since it was added, however late the first error about it came.
  if (first?.kind === 'added') return first.at;
  // Without connection errors, a freeze shows only once the majority is lost. A fault that is logged just before that came later.
  return first?.kind === 'silent' ? from - 2.5 * timeout : from;
}

/** An etcd stream times out after 5 s of silence, and an idle one carries a heartbeat three times in that period. */
const MIN_STREAM_TIMEOUT_MS = 3300;

/** Orders faults by their onset, the newest first. */
function newestFirst(spans: readonly MemberStateSpan[], evidence: EvidenceIndex, timeout: number): MemberStateSpan[] {
  const sorted = spans.toSorted((a, b) => onsetOf(b, timeout) - onsetOf(a, timeout));
  const ended = sorted.find(isNotRunning);
  if (ended === undefined || evidence.parts.profile.product !== 'etcd') return sorted;
  // The end of a process is logged at once, and a member that hangs only when a connection times out.
  const hungEarlier = ({ evidence: [first] }: MemberStateSpan): boolean =>
    first?.kind === 'unreachable' &&
    first.at - MIN_STREAM_TIMEOUT_MS < onsetOf(ended, timeout) &&
    evidence.find('link', first.at, first.at, first.who[0]).some(({ error }) => error === 'timeout');
  return sorted.slice(0, sorted.indexOf(ended)).every(hungEarlier) ? [ended, ...sorted.filter((span) => span !== ended)] : sorted;
}

/** Returns the spans of the other members that the leader, or else the first member without one, couldn't count on at the loss. */
function missingAtLoss({ evidence, states, noticed, leader, until, timeout }: LeaderLossFacts): MemberStateSpan[] {
  // Only connection errors are reported late. A signal or a closed connection after the loss can't have caused it.
  const mayPrecede = ({ from, evidence }: MemberStateSpan): boolean =>
    from <= noticed.latest ||
    !evidence.some(({ kind }) => kind === 'signal' || kind === 'sealed' || kind === 'closed' || kind === 'crashed') ||
    (leader === undefined && from <= noticed.latest + timeout);
  const spans = states
    .absencesBetween(noticed.at, leader === undefined ? until : Math.min(Math.max(until, noticed.latest), noticed.latest + REPORT_DELAY_MS))
    .filter((span) => span.member !== (leader ?? noticed.by) && span.state !== 'removed' && mayPrecede(span));
  // Of a member's spans, the first counts for the loss of a leader, and the last for a wait. The newest fault comes first, since it
  // cost the majority.
  const step = leader === undefined ? 1 : -1;
  const counted = spans.filter((span, i) => spans[i + step]?.member !== span.member);
  return newestFirst(counted, evidence, timeout);
}

const connectionEnds = ({ evidence }: MemberStateSpan): LeaderLossStatement[] =>
  evidence.filter(({ kind }) => kind === 'closed' || kind === 'refused');

/** Returns whether only a restart shows that a member's process ended, at some time in this span. */
const isShownOnlyByRestart = (span: MemberStateSpan): boolean =>
  span.end?.kind === 'restarted' &&
  (span.state === 'unknown' || (span.state === 'down' && span.alternatives.includes('frozen'))) &&
  connectionEnds(span).length === 0;

/** Connections that closed only after the loss were open during it, so the process was still running. */
const wasOpenAtLoss = (context: LeaderLossFacts, { evidence }: MemberStateSpan): boolean =>
  evidence.some(({ kind, at }) => kind === 'closed' && at > context.noticed.latest && !wasClosedBeforeUse(context, at));

/** Returns whether the lines that show the end of a process date it to the loss. Otherwise it may have hung first, and ended later. */
function isEndDated(context: LeaderLossFacts, span: MemberStateSpan): boolean {
  const { evidence, states, noticed, missed, timeout } = context;
  if (!isShownOnlyByRestart(span)) {
    const ends = connectionEnds(span);
    return ends.length === 0 || ends.some(({ at }) => at <= noticed.latest + timeout);
  }
  if (span.state !== 'unknown' || span.until > noticed.latest) return false;
  // A follower that was running would have reported an earlier loss.
  const isWitness = ({ by, at }: MemberLogLine): boolean =>
    evidence.parts.unfiltered.has(by) &&
    at - span.until < silenceLimitMs(evidence) &&
    states.spansOf(by, span.until - timeout, at).every(({ state }) => state === 'up');
  return span.until - span.from <= timeout || missed.some(isWitness);
}

/** Diagnoses a member that hung at the loss, and whose process was restarted later. This is never certain. */
function diagnoseHungUntilRestart(context: LeaderLossFacts, span: MemberStateSpan): LossDiagnosis | undefined {
  const { member, state, evidence, end } = span;
  if (context.old === undefined || state !== 'down' || end?.kind !== 'restarted') return undefined;
  // A dead process doesn't make connections time out, unless its machine is gone too.
  const timedOut = isShownOnlyByRestart(span) && connectionErrorsToMember(context, member, 'timeout').some(({ at }) => at < span.until);
  if (!timedOut && !wasOpenAtLoss(context, span)) return undefined;
  const rivals = timedOut ? (['network', 'ended'] as const) : (['network'] as const);
  return { cause: 'stalled', certain: false, rivals, isTie: true, who: [member], went: [...evidence, end] };
}

function diagnosisOf(context: LeaderLossFacts, span: MemberStateSpan): LossDiagnosis {
  const { member, state, from, certain, alternatives, evidence } = span;
  // A filter may hide a later restart, but that doesn't matter for a loss right after the stop or the crash.
  const isJustDeclared = alternatives.includes('up') && context.noticed.at - from < 3 * context.timeout;
  const wrong = CAUSES[state] === 'stopped' ? undefined : diagnoseMisconfigured(context, member);
  if (wrong !== undefined && (wrong.certain || state !== 'down')) return wrong;
  const hung = diagnoseHungUntilRestart(context, span);
  if (hung !== undefined) return hung;
  const isUndated = state === 'down' && context.old !== undefined && (wasOpenAtLoss(context, span) || !isEndDated(context, span));
  const rivals = (isUndated && certain ? (['frozen', 'unreachable'] as const) : alternatives).flatMap((each) => CAUSES[each] ?? []);
  const isTie = state === 'unreachable' && rivals.length > 0;
  return {
    cause: evidence[0]?.kind === 'added' ? 'members' : (CAUSES[state] ?? 'unknown'),
    certain: (certain && !isUndated) || isJustDeclared,
    rivals,
    isTie,
    who: [member],
    went: evidence.filter(({ kind }) => kind !== 'quorumLost'),
  };
}

/** Returns the number of voters at the loss. */
function votersAt({ evidence, states, noticed, voters }: LeaderLossFacts): number {
  if (voters !== undefined) return voters.length;
  const size = estimateClusterSize(evidence);
  const left = size - (evidence.parts.members.length - states.membersAt(noticed.at).length);
  // NATS's logs may not name all the members that remain.
  return evidence.parts.profile.product === 'nats' ? Math.max(left, Math.min(size, MIN_CLUSTER_SIZE)) : left;
}

/** Diagnoses a lost majority by the newest fault among the missing members. `isEnough` is whether they account for the whole loss. */
function diagnoseMissing(context: LeaderLossFacts): (LossDiagnosis & { readonly isEnough: boolean }) | undefined {
  const { evidence, quorumLost, old, next, until } = context;
  if (quorumLost === undefined && old !== undefined) return undefined;
  const spans = missingAtLoss(context);
  // The leader won without the members that were down by then, so another fault must have cost it its majority.
  if (old?.proof.kind === 'won' && spans.every((span) => isNotRunning(span) && span.from < old.proof.at - context.timeout / 2))
    return undefined;
  const found = spans.map((span) => diagnosisOf(context, span));
  // Without a known leader, the order of the faults is unknown, so the best explained one comes first.
  const newest = (old === undefined ? found.find(({ cause }) => cause !== 'network') : undefined) ?? found[0];
  if (newest === undefined) return undefined;
  // If connections to several members merely closed, one network fault is more likely than several crashes.
  if (found.length > 1 && found.every(({ went }) => went.length > 0 && went.every(({ kind }) => kind === 'closed'))) return undefined;
  // A hashicorp/raft leader names the voters that it can't reach.
  const named = new Set(
    quorumLost && evidence.find('noContact', quorumLost.at - 10, quorumLost.latest, quorumLost.by).map(({ peer }) => peer),
  );
  const isExplained = named.size > 0 && [...named].every((name) => spans.some(({ member }) => member === name));
  const needed = isExplained ? named.size : Math.ceil(votersAt(context) / 2);
  const isRecent = (i: number): boolean => (spans[i]?.from ?? 0) >= (spans[0]?.from ?? 0) - 3 * context.timeout;
  const alike = found.filter((each, i) => each === newest || (each.cause === newest.cause && (isRecent(i) || old === undefined)));
  return {
    isEnough: found.length >= needed,
    ...newest,
    certain: found.length >= needed && alike.every(({ certain }) => certain) && (old !== undefined || next === undefined),
    who: alike.flatMap(({ who }) => who),
    went: [
      ...alike.flatMap(({ went }) => went),
      ...buildLeaderLossStatement('twoVoters', votersAt(context) === 2 ? [quorumLost] : [], { at: until + 1 }),
    ],
  };
}

/**
 * Cause rule: so many other members were missing that no majority was left, and the last of them was stopped, dead or misconfigured.
 * Missing members that leave a majority, such as one of three, don't count.
 */
export const diagnoseMajorityMissing: LeaderLossCauseDetector = (context) => {
  const { old, next } = context;
  const found = diagnoseMissing(context);
  if (found === undefined || found.cause === 'network')
    return next === undefined && (old === undefined || context.quorumLost !== undefined)
      ? diagnoseMisconfigured(context, undefined)
      : undefined;
  return found.cause !== 'stalled' && (found.isEnough || old === undefined) ? found : undefined;
};

/** A request on a connection that is already closed fails within this time of the candidacy. */
const FAILS_AT_ONCE_MS = 100;

/** hashicorp/raft finds an idle connection closed only when it next uses it. Returns whether the error at `time` is of that kind. */
function wasClosedBeforeUse({ evidence }: LeaderLossFacts, time: LogTimeMs): boolean {
  return evidence
    .find('link', time, time)
    .some(
      ({ by, detail }) => detail === 'asCandidate' && evidence.find(['stands', 'timerFired'], time - FAILS_AT_ONCE_MS, time, by).length > 0,
    );
}

/** Cause rule: the leader's process ended, or it couldn't be reached because of a wrong address or certificate. */
export const diagnoseLeaderDown: LeaderLossCauseDetector = (context) => {
  const { evidence, states, leader, next, noticed, from, until, timeout } = context;
  if (leader === undefined) return undefined;
  const span = states.spansOf(leader, from, noticed.latest + REPORT_DELAY_MS).find((each) => {
    // The signal of a shutdown can appear after the loss if the leader's clock is ahead.
    if (each.state !== 'down')
      return (each.state === 'stopped' || (each.state === 'unknown' && each.end !== null)) && each.from <= noticed.latest;
    const refusedUntilElection =
      next !== undefined && each.until > until && each.evidence.some(({ kind, at }) => kind === 'refused' && at < until);
    const isBrief = each.until < noticed.latest + 2 * timeout && !refusedUntilElection;
    if (each.end?.kind === 'returned' && (isBrief || context.quorumLost !== undefined)) return false;
    // A leader that stepped down was still running then.
    if (each.from >= (context.quorumLost?.at ?? Infinity)) return false;
    const wasOpen = wasOpenAtLoss(context, each) || each.evidence.some(({ kind, at }) => kind === 'crashed' && at > noticed.latest);
    return !wasOpen && each.until >= noticed.at - 2 * timeout;
  });
  if (span === undefined) return diagnoseMisconfigured(context, leader);
  const hung = diagnoseHungUntilRestart(context, span);
  if (hung !== undefined) return hung;
  const isDated = isEndDated(context, span);
  const has = (kind: LeaderLossStatement['kind']): boolean => span.evidence.some((each) => each.kind === kind);
  // A leader that kept running would have logged that it stepped down.
  const isSilenceProof = logIncludesStepDowns(evidence, leader) && (span.end?.kind === 'restarted' || (has('logStops') && has('refused')));
  const certain =
    span.state !== 'stopped' && isDated && (diagnosisOf(context, span).certain || isSilenceProof) && span.from <= noticed.latest + timeout;
  const refusals = span.evidence.filter(({ kind }) => kind === 'refused' && certain);
  // If the others restarted too, as after a power failure, or the leader won again, nothing suggests that it was replaced before it ended.
  const wasInOffice = next?.leader === leader || evidence.find('start', Math.max(from, span.from), until).some(({ by }) => by !== leader);
  return {
    cause: 'ended',
    certain,
    rivals: isDated ? ['network'] : ['stalled', 'network'],
    isTie: !isDated && isShownOnlyByRestart(span) && has('logStops') && !wasInOffice,
    who: [leader],
    went: [...(span.state === 'stopped' ? [] : span.evidence), ...(span.end?.kind === 'restarted' ? [span.end] : [])],
    wasnt: refusals.map((each) => ({ ...each, kind: 'notNetwork', lines: each.lines.slice(0, 1), count: 1 })),
  };
};

/** Returns a freeze of the leader between two times or just before, unless it won its election afterwards. */
export function findLeaderFreeze({ states, old, timeout }: LeaderLossFacts, from: LogTimeMs, to: LogTimeMs): MemberStateSpan | undefined {
  const span = old && states.freezeBetween(old.leader, from - 3 * timeout, to);
  return span !== undefined && old?.proof.kind === 'won' && span.until < old.proof.at ? undefined : span;
}

/** Cause rule: the leader was frozen when the loss was noticed, or had just woken. */
export const diagnoseLeaderFrozen: LeaderLossCauseDetector = (context) => {
  const span = findLeaderFreeze(context, context.noticed.at, context.noticed.latest);
  return span && diagnosisOf(context, span);
};

/** Cause rule: the leader lost its majority when a follower froze. */
export const diagnoseFrozenFollowers: LeaderLossCauseDetector = (context) => {
  const found = diagnoseMissing(context);
  return found?.cause === 'stalled' && found.isEnough ? found : undefined;
};

/** Cause rule: a weaker form of `diagnoseMajorityMissing`, for logs that explain the absence of only some members. */
export const diagnoseSomeMembersMissing: LeaderLossCauseDetector = (context) => {
  const { evidence, quorumLost, absent } = context;
  if (quorumLost === undefined) return undefined;
  const found = diagnoseMissing(context);
  if (found === undefined || found.cause === 'network') return undefined;
  // If the leader had managed without these members, or may have been frozen itself, the fault that cost the majority is unknown.
  const wasTolerated = found.who.every((name) => absent.some(({ member }) => member === name));
  if (!found.isEnough && (wasTolerated || lineBeforeLateStepDown(evidence, quorumLost) !== undefined)) return undefined;
  return { ...found, certain: false };
};

/** Returns the spans of all members that were missing while the cluster had no leader, the oldest first. */
export function missingDuringOutage({ states, noticed, until, next }: LeaderLossFacts): MemberStateSpan[] {
  return states
    .absencesBetween(noticed.at, until)
    .filter(({ member, state, from }) => state !== 'removed' && !(member === next?.leader && from >= next.proof.at))
    .toSorted((a, b) => a.from - b.from);
}

/** Returns for how long at least `count` of the spans overlap between two times, and the last time at which they do. */
function overlapOf(
  spans: readonly MemberStateSpan[],
  count: number,
  from: LogTimeMs,
  to: LogTimeMs,
): { ms: number; last: LogTimeMs | null } {
  const steps = spans.flatMap((span) => [[Math.max(from, span.from), 1] as const, [Math.min(to, span.until), -1] as const]);
  let [ms, open, before] = [0, 0, from];
  let last: LogTimeMs | null = null;
  for (const [time, step] of steps.toSorted((a, b) => a[0] - b[0] || b[1] - a[1])) {
    if (open >= count) [ms, last] = [ms + time - before, time];
    [open, before] = [open + step, time];
  }
  return { ms, last };
}

/**
 * Answers "Why did it take this long to get another leader?". Returns null if the logs show neither a wait nor an election.
 * @param longestMs the longest time that the cluster can have had no leader
 */
export function explainElectionDelay(
  context: LeaderLossFacts,
  missing: readonly MemberStateSpan[],
  longestMs: number,
): ElectionDelay | null {
  const { evidence, states, noticed, until, next, timeout, skipped } = context;
  if (!evidence.parts.isTimed) return null;
  const voters = votersAt(context);
  const blocking = Math.min(membersToBlockMajority(evidence), Math.ceil(voters / 2));
  const lines = findLeaderlessEvidence(evidence, noticed.at, until);
  const { ms, last } = overlapOf(missing, blocking, noticed.at, until);
  const isMissing = (name: string): boolean =>
    missing.some((span) => span.member === name && span.from <= (last ?? 0) && span.until >= (last ?? 0));
  const waiting = membersThatLoggedLines(lines).filter(
    (name) => context.voters?.includes(name) !== false && states.absenceAt(name, noticed.at)?.state !== 'removed',
  );
  const heard = new Set(evidence.find(['heard', 'votes'], noticed.at, until).flatMap(({ by, peer }) => [by, peer]));
  const unheard = states
    .membersAt(noticed.at)
    .filter(
      (name) => !waiting.includes(name) && !heard.has(name) && name !== next?.leader && !missing.some(({ member }) => member === name),
    );
  const base = { voters, ms: until - noticed.at, waiting, unheard, certain: false };
  // However short the wait, it wouldn't have ended by itself if the majority was still missing at the last line, or at a forced recovery.
  const isUnresolved =
    last !== null && last >= (next === undefined ? until : (evidence.find('forcedMembers', noticed.at, until)[0]?.at ?? Infinity));
  if (last !== null && (ms >= Math.min(2 * timeout, LONG_WAIT_MS) || isUnresolved)) {
    // In a larger cluster, members that were cut off from some may have been in touch with enough others.
    const proved = missing.filter((span) => span.certain && (isNotRunning(span) || span.state === 'frozen' || voters <= 3));
    const sure = overlapOf(proved, blocking, noticed.at, until);
    const isListed = evidence.isProgramLog || evidence.parts.listedVoters === voters || findListedVoters(evidence, context) !== undefined;
    const assumedVoters = isListed ? undefined : states.membersAt(noticed.at);
    // A win while too many members stay away shows that some of them were no voters.
    const isMiscounted = !isListed && !isUnresolved && missing.filter((span) => span.until > until + timeout).length >= blocking;
    const certain = sure.last !== null && sure.ms >= ms - timeout && !isMiscounted;
    const left = waiting.filter((name) => !isMissing(name));
    // The first member to start after a shutdown of the whole cluster hasn't been waiting all the time.
    const wasAway = missing.some(
      (span) => left.includes(span.member) && isNotRunning(span) && span.from < last && span.until > last - ms + timeout,
    );
    // The last member to go down has no witness, so only its start shows that it was away.
    const startedLate = left.some((name) => {
      const first = lines.find(({ by }) => by === name);
      return evidence.find('start', last - ms + timeout, first?.latest ?? until, name).length > 0;
    });
    return { cause: 'noMajority', ...base, ms, waiting: wasAway || startedLate ? [] : left, certain, assumedVoters };
  }
  // If the new leader is the first sign of the loss, the wait may have had any length.
  if (evidence.parts.profile.logsSparsely === true && noticed === next?.proof) return null;
  // A successor whose election isn't logged may have won at once.
  const isLong = (end: LogTimeMs): boolean => end - noticed.at > TOLERATED_LEADERLESS_TIMEOUTS * timeout;
  if (isLong(until) && !isLong(endOfKnownOutage(evidence, context))) return null;
  // In sparse logs, the wait may have begun long before a member reported it. Only a follower's report, with a win right after it,
  // then suggests that the election was prompt.
  const mayBeLong = evidence.parts.profile.logsSparsely === true && isLong(noticed.at + longestMs);
  if (mayBeLong && !isLong(until) && (noticed.by === context.leader || base.ms > timeout)) return null;
  // If the leader's restart is the first sign of the loss, no line shows what happened before it.
  const isUnwitnessed = context.old?.end?.kind === 'start' && context.old.end.at <= until && context.missed.length === 0;
  if (!isLong(until))
    return next === undefined || skipped.length > 0
      ? null
      : {
          cause: 'none',
          ...base,
          certain: context.old !== undefined && !isUnwitnessed && !mayBeLong && context.possibleStart === undefined,
        };
  return lines.length === 0 && next === undefined ? null : { cause: wereVotesRefused(context) ? 'votesRefused' : 'unknown', ...base };
}

/** Returns whether members refused their votes for most of the wait. */
function wereVotesRefused({ evidence, noticed, until }: LeaderLossFacts): boolean {
  const rounds = electionAttempts(evidence.find('stands', noticed.at, until));
  const refusals = evidence.find('refuses', noticed.at, until);
  // A refusal explains the wait only up to the next attempt. Of a flood, only the two ends are known.
  const refusedMs = refusals.reduce((sum, { at }, i) => sum + Math.min((refusals[i + 1]?.at ?? until) - at, silenceLimitMs(evidence)), 0);
  const isMostOfWait = refusedMs >= (until - noticed.at) / 2 || refusals.length >= MAX_EVIDENCE_PER_KIND / 2;
  return rounds.length >= 3 && refusals.length >= rounds.length / 2 && isMostOfWait;
}

/**
 * Names each missing member that the diagnosis doesn't, with its own cause and evidence, and reports the returns that ended the wait.
 * A member that was missing when the leader lost its majority is part of the loss. Any other only delayed the election.
 */
export function missingMemberStatements(
  context: LeaderLossFacts,
  { who, cause }: LossDiagnosis,
  missing: readonly MemberStateSpan[],
  delay: ElectionDelay | null,
): LeaderLossStatement[] {
  const { evidence, states, noticed, from, until, quorumLost, leader, absent, possibleStart } = context;
  // Followers notice a dead leader only after a timeout.
  const lostAt = Math.min(noticed.at, missing.find(({ member, state }) => member === leader && state === 'down')?.from ?? Infinity);
  const isLossNoticedLate =
    lostAt === noticed.at && (leader === undefined || possibleStart !== undefined || (cause === 'stalled' && who.includes(leader)));
  // A NATS leader doesn't log that it lost its majority, so only the diagnosis shows that.
  const isByOthers = (cause === 'ended' || cause === 'stopped') && noticed.by === leader && !who.includes(leader);
  const stepDown = quorumLost ?? (isByOthers ? noticed : undefined);
  const named = missing.flatMap((span, i): LeaderLossStatement[] => {
    const isOfLoss = stepDown !== undefined && span.from <= stepDown.latest && span.member !== stepDown.by;
    const isDiagnosed = who.includes(span.member) && missing.findIndex(({ member }) => member === span.member) === i;
    // Every fault of the leader makes some connections fail. That alone is no second fault.
    if (span.state === 'unreachable' && !absent.includes(span) && delay?.cause !== 'noMajority') return [];
    if (!isSlow(delay) && (isDiagnosed || !isOfLoss)) return [];
    const lines = span.evidence.flatMap((each) => each.lines.slice(0, each.kind === 'silent' || each.kind === 'lossUnreported' ? 2 : 1));
    const statement: LeaderLossStatement = {
      kind: 'missing',
      who: [span.member],
      whom: [],
      at: span.from,
      ms: span.member === leader ? 0 : Math.max(0, lostAt - span.from),
      term: null,
      lines,
      count: lines.length,
      span,
      isAboutDelay: isDiagnosed || !isOfLoss,
      isLossNoticedLate,
    };
    return [statement];
  });
  // A return that isn't a restart means nothing to the reader unless the absence is named.
  const isTold = ({ member, end }: MemberStateSpan): boolean => end?.kind !== 'returned' || named.some(({ who }) => who.includes(member));
  const returns = isSlow(delay)
    ? missing.filter(isTold).flatMap(({ end }) => (end !== null && end.at <= until ? { isAboutDelay: true, ...end } : []))
    : [];
  // A member that restarts without finding a leader reports that only after an election timeout.
  const restartsSince = (member: string): LogTimeMs => {
    const last = evidence.lastUpTo(['start', 'follows', 'won'], noticed.at, member);
    const isWaiting = last?.kind === 'start' && evidence.parts.profile.followerNamesLeader === 'always';
    return (isWaiting && last.at >= from ? last.at : noticed.at) - 1000;
  };
  // If members die together, none of them logs it, and only their restarts show it.
  const outageEnd = endOfKnownOutage(evidence, context);
  const restarts = states
    .membersAt(noticed.at)
    .filter((member) => leader !== undefined && member !== leader && !who.includes(member))
    .flatMap((member) => states.spansOf(member, restartsSince(member), until))
    .flatMap(({ state, end }): LeaderLossStatement[] =>
      state === 'unknown' && end?.kind === 'restarted' && end.at <= outageEnd
        ? [{ ...end, kind: 'alsoRestarted', isAboutDelay: isSlow(delay) }]
        : [],
    );
  return [...returns, ...named, ...restarts];
}
