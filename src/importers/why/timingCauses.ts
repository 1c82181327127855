/**
 * Diagnoses the causes of a lost leader that no imported log line states, and that have to be inferred from who logged what and
 * when: a slow disk, a frozen process, a network fault, overload, a disruptive member, or timeouts that are too short.
 *
 * These causes look alike, because followers always just see the leader fall silent. The leader's own log tells them apart. With
 * a slow disk, it keeps logging other lines during the sync. If it is frozen, it logs nothing and steps down far too late. If it
 * is partitioned, it steps down on time, and both sides report connection errors.
 */
import {
  loggedActivityStartTime,
  type MemberLogLine,
  type LossEvidenceLine,
  buildLeaderLossStatement,
  membersThatLoggedLines,
} from './evidenceIndex.ts';
import { extentOf } from './failedElections.ts';
import { lineBeforeLateStepDown } from './lateReports.ts';
import { type LeaderLossStatement, type MemberStateSpan, UNKNOWN_WRITER } from './leaderReport.ts';
import { findLeaderFreeze } from './missingMembers.ts';
import { isAnyLogMissing, logIncludesStepDowns } from './logCoverage.ts';
import { type LeaderLossCauseDetector, connectionErrorsToMember, type LeaderLossFacts } from './explicitCauses.ts';
import type { LeaderLossEvidenceKind } from './evidence.ts';
import { wasSilentDuringCampaign } from './wokenLeaders.ts';

/** A line that explains a loss can be logged up to this long after it. */
const MAX_REPORT_DELAY_MS = 600_000;
/** A line this close to either end of a freeze may have been logged outside it. */
const MARGIN_MS = 200;

/** An election timeout up to this length is short enough for an ordinary delay to exceed it. */
const SHORT_TIMEOUT_MS = 200;

/** Returns the slow activities of one kind that started before the loss, and ended shortly before it or after it. */
function slowActivities({ evidence, from, noticed }: LeaderLossFacts, kind: LeaderLossEvidenceKind, by?: string): LossEvidenceLine[] {
  return evidence
    .find(kind, from, noticed.latest + MAX_REPORT_DELAY_MS, by)
    .filter((item) => loggedActivityStartTime(item) < noticed.latest);
}

/** Returns a member's slow activities that lasted throughout the silence that the others noticed. */
function coveringActivities(context: LeaderLossFacts, kind: LeaderLossEvidenceKind, by: string | undefined): LossEvidenceLine[] {
  const { noticed, timeout } = context;
  const covers = (item: LossEvidenceLine): boolean =>
    loggedActivityStartTime(item) <= noticed.latest - timeout / 2 && item.latest >= noticed.at - MARGIN_MS;
  return by === undefined ? [] : slowActivities(context, kind, by).filter((item) => (item.ms ?? 0) >= 0.8 * timeout && covers(item));
}

/** Returns a line that the same process logged during a slow activity, which proves that it wasn't frozen. */
function lineDuring({ evidence }: LeaderLossFacts, item: LossEvidenceLine): MemberLogLine | undefined {
  const line = evidence.lineFrom(item.by, item.latest - (item.ms ?? 0) + MARGIN_MS);
  return line !== undefined && line.latest < item.at - MARGIN_MS ? line : undefined;
}

const lateHeartbeatStatement = (context: LeaderLossFacts): LeaderLossStatement[] =>
  buildLeaderLossStatement('lateHeartbeat', slowActivities(context, 'lateHeartbeat', context.leader));

/**
 * Detects one possible cause of a lost leader in imported logs: a slow disk sync on the leader that lasted for the whole time in
 * which its followers didn't hear from it.
 */
export const diagnoseSlowLeaderDisk: LeaderLossCauseDetector = (context) => {
  const [sync] = coveringActivities(context, 'slowSync', context.leader);
  if (sync === undefined) return undefined;
  const during = lineDuring(context, sync);
  const went = [...buildLeaderLossStatement('slowSync', [sync]), ...lateHeartbeatStatement(context)];
  return {
    cause: 'disk',
    certain: during !== undefined,
    rivals: ['stalled'],
    who: [sync.by],
    went,
    wasnt: buildLeaderLossStatement('notStalled', [during]),
  };
};

/**
 * Diagnoses a lost leader as caused by a slow disk, if any member logged a slow sync near the time of the loss. A follower's slow
 * disk delays its replies, and a disk that was slow once is often slow again. This diagnosis is never certain.
 */
export const diagnoseSlowMemberDisk: LeaderLossCauseDetector = (context) => {
  const syncs = slowActivities(context, 'slowSync');
  if (syncs.length === 0) return undefined;
  return {
    cause: 'disk',
    certain: false,
    who: membersThatLoggedLines(syncs),
    went: [...buildLeaderLossStatement('slowSync', syncs), ...lateHeartbeatStatement(context)],
  };
};

/** Checks whether a cluster lost its leader because a snapshot, compaction or defragmentation blocked the leader. */
export const diagnoseLeaderMaintenanceStall: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, noticed, timeout } = context;
  if (leader === undefined) return undefined;
  const last = evidence.find(['choreBegins', 'choreEnds'], noticed.at - 60_000, noticed.latest - timeout / 2, leader).at(-1);
  const begins = last?.kind === 'choreBegins' ? last : undefined;
  const ends =
    begins === undefined ? coveringActivities(context, 'choreEnds', leader)[0] : evidence.firstFrom('choreEnds', begins.at, leader);
  if (ends === undefined || ends.latest < noticed.at - MARGIN_MS) return undefined;
  const at = begins?.at ?? loggedActivityStartTime(ends);
  // Raft usually keeps running during maintenance. It was blocked if heartbeats stopped when the work started and resumed when it ended.
  const isHeldUp = coveringActivities(context, 'lateHeartbeat', leader).some(
    (late) => Math.abs(late.at - ends.at) < timeout && Math.abs(loggedActivityStartTime(late) - at) < timeout,
  );
  const went = [...buildLeaderLossStatement('chore', [begins, ends], { at, ms: ends.at - at }), ...lateHeartbeatStatement(context)];
  return { cause: 'blocked', certain: begins !== undefined && isHeldUp, rivals: ['disk'], who: [leader], went };
};

/** Returns a member's lines just before and after the period in which the others lost contact with it, if it logged nothing in between. */
function silenceOf(
  { evidence, noticed, timeout }: LeaderLossFacts,
  member: string,
): { last: MemberLogLine | undefined; woke: MemberLogLine } | undefined {
  const woke = evidence.lineFrom(member, noticed.at - timeout / 2);
  if (woke === undefined || woke.latest < noticed.at - MARGIN_MS) return undefined;
  return { last: evidence.lineBefore(member, woke.at), woke };
}

/** Diagnoses one possible cause of a lost leader: its process or machine was frozen. */
export const diagnoseFrozenLeader: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, old, noticed, timeout, quorumLost, next } = context;
  const silence = leader === undefined ? undefined : silenceOf(context, leader);
  if (leader === undefined || silence === undefined) return undefined;
  const { last, woke } = silence;
  // A hashicorp/raft leader checks its followers once per lease, so a first report of a much longer silence means that it checked late.
  const overdue = coveringActivities(context, 'noContact', leader).filter(({ at }) => at - woke.at < MARGIN_MS);
  const late = [...coveringActivities(context, 'lateHeartbeat', leader), ...coveringActivities(context, 'pause', leader), ...overdue];
  const end = old?.end?.kind === 'start' ? undefined : old?.end;
  const sleptThrough = quorumLost === undefined && end !== undefined && end.at - woke.latest < timeout && missedElection(context, end);
  const isOverdue = woke.at > noticed.latest + evidence.parts.profile.reactions.leaderSilence * timeout;
  // A filter may have removed the lines that a running leader logged meanwhile. Then the only evidence is that it stepped down
  // far too late.
  const isUnfiltered = evidence.parts.unfiltered.has(leader);
  const seemsAsleep =
    sleptThrough &&
    next?.leader !== leader &&
    (isOverdue ? end.kind !== 'timerFired' && end.kind !== 'stands' : isUnfiltered && last !== undefined && sawHigherTerm(context, end));
  if (!seemsAsleep && !late.some((item) => lineDuring(context, item) === undefined)) return undefined;
  // A running leader that hears nobody steps down within two timeouts. This one didn't, although the others logged errors about it.
  const connectionErrors = connectionErrorsToMember(context, leader, 'timeout', 'other', 'noRoute').filter(
    ({ latest }) => latest < woke.at,
  );
  const isSilenceProof = isUnfiltered && logIncludesStepDowns(evidence, leader);
  const certain =
    isSilenceProof &&
    last !== undefined &&
    sleptThrough &&
    isOverdue &&
    connectionErrors.length > 0 &&
    slowActivities(context, 'slowSync', leader).length === 0;
  const went = [
    ...buildLeaderLossStatement('silent', last === undefined || !isUnfiltered ? [] : [last, woke], { ms: woke.at - (last?.at ?? 0) }),
    ...lateHeartbeatStatement(context),
    ...buildLeaderLossStatement('paused', coveringActivities(context, 'pause', leader)),
    ...buildLeaderLossStatement('unreachable', connectionErrors),
  ];
  // In a filtered log, a slow disk or a busy machine also leaves nothing but a late heartbeat.
  if (!isUnfiltered && late.length > 0) return { cause: 'stalled', certain, rivals: ['disk', 'cpu'], isTie: true, who: [leader], went };
  return { cause: 'stalled', certain, rivals: [late.length > 0 ? 'cpu' : 'network'], who: [leader], went };
};

/** Returns whether the leader stepped down because it saw a higher term, rather than because it lost its quorum. */
function sawHigherTerm({ evidence, timeout }: LeaderLossFacts, { by, at, latest }: LossEvidenceLine): boolean {
  return evidence.find(['laterAnswer', 'laterRequest', 'follows'], at - timeout, latest + MARGIN_MS, by).length > 0;
}

/** Returns whether the leader learned of the election only after it was over, having taken no part in it. */
function missedElection({ evidence, leader, next, noticed, timeout }: LeaderLossFacts, end: LossEvidenceLine): boolean {
  if (next === undefined || end.latest < next.proof.at - MARGIN_MS) return end.at > noticed.latest + 2 * timeout;
  const votes = evidence.find('votes', noticed.at, next.proof.latest, leader).filter(({ peer }) => peer === next.leader);
  return votes.length === 0 || (next.proof.kind === 'won' && end.at > next.proof.latest);
}

/** Returns the followers that lost the others together with the old leader, and stayed cut off after a new one was elected. */
function cutOffWithLeader({ states, leader, next, noticed, until, timeout }: LeaderLossFacts): string[] {
  const isWithLeader = (span: MemberStateSpan): boolean =>
    span.state === 'unreachable' && span.certain && Math.abs(span.from - noticed.at) < 4 * timeout;
  const later = until + 4 * timeout;
  return next === undefined
    ? []
    : states
        .absencesBetween(later, later)
        .filter((span) => span.member !== leader && isWithLeader(span))
        .map(({ member }) => member);
}

/**
 * Checks one possible cause of a lost leader: the network separated it from the others. Both sides kept running, and each lost
 * contact with the other.
 */
export const diagnosePartitionedLeader: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, quorumLost, missed, links, timeout, noticed } = context;
  const [other] = missed;
  if (leader === undefined || quorumLost === undefined || other === undefined) return undefined;
  const isSlow = slowActivities(context, 'slowSync').length + coveringActivities(context, 'lateHeartbeat', leader).length > 0;
  const outward = links.filter(({ by }) => by === leader);
  // A member that wakes from a freeze logs timeouts about healthy peers.
  const inward = links.filter(({ peer, by }) => peer === leader && context.states.absenceAt(by, quorumLost.at)?.state !== 'frozen');
  const rejoined = Math.min(
    ...(['follows', 'won', 'heard'] as const).map((kind) => evidence.firstFrom(kind, quorumLost.latest + 1, leader)?.at ?? Infinity),
  );
  const candidacies = evidence.find(
    'stands',
    Math.max(other.latest, quorumLost.at),
    Math.min(rejoined - MARGIN_MS, noticed.at + 10 * timeout),
    leader,
  );
  // Followers that hear nothing only because the leader has stepped down would notice that a whole timeout later.
  const isMutual = other.at < quorumLost.latest + evidence.parts.profile.reactions.followerAfterLeader * timeout;
  const certain = !isSlow && isMutual && candidacies.length > 0 && outward.length > 0 && inward.length > 0;
  if (!certain && (isSlow || !isMutual)) return undefined;
  const went = [...buildLeaderLossStatement('unreachable', outward), ...buildLeaderLossStatement('unreachable', inward)];
  return {
    cause: 'network',
    certain,
    rivals: ['stalled'],
    ...(!certain && isOneSideLate(context) && { isTie: true }),
    who: [leader, ...cutOffWithLeader(context)],
    went,
    wasnt: buildLeaderLossStatement('notStalled', certain ? [quorumLost, candidacies[0]] : []),
  };
};

/**
 * In a partition, a leader's lease ends before any follower's timer fires, and those fire soon after. Returns whether either side was
 * later than that, or the leader named no voter that it couldn't reach, as after a freeze.
 */
function isOneSideLate({ evidence, quorumLost, missed: [first], timeout }: LeaderLossFacts): boolean {
  const { hasLeaderLease, reactions } = evidence.parts.profile;
  if (hasLeaderLease !== true || quorumLost === undefined || first === undefined) return false;
  if (lineBeforeLateStepDown(evidence, quorumLost) !== undefined) return true;
  return quorumLost.at > first.latest || first.at > quorumLost.latest + reactions.followerAfterLeader * timeout;
}

/**
 * Checks one possible cause of a lost leader: connections between members failed. This diagnosis is never certain, because a
 * timeout can be the fault of the network or of the machine at the other end.
 */
export const diagnoseUnreachableMembers: LeaderLossCauseDetector = (context) => {
  const { evidence, states, leader, quorumLost, noticed, until, absent, missed, timeout } = context;
  if (coveringActivities(context, 'lateHeartbeat', leader).length > 0) return undefined;
  // A closed or refused connection is reported at once, so a later line is about something else.
  const links = context.links.filter(
    ({ error, at, peer, by }) =>
      ((error !== 'closed' && error !== 'refused') || at <= Math.min(until, noticed.latest)) &&
      !absent.some(({ member }) => member === peer || member === by),
  );
  const own = leader === undefined ? noticed.by : quorumLost?.by;
  // A member that also refuses connections is more likely dead than unreachable.
  const refusing = new Set(
    context.links.filter(({ error, at }) => error === 'refused' && at <= noticed.latest + timeout).map(({ peer }) => peer),
  );
  const isOfOwn = ({ by, peer }: LossEvidenceLine): boolean => by === own && !refusing.has(peer);
  // A member that wakes up logs errors about healthy peers, and reconnects at once. Such errors belong to no absence.
  const isLasting = ({ by, peer = by, at }: LossEvidenceLine): boolean => {
    const span = states.absenceAt(by, at);
    return states.absenceAt(peer, at) !== undefined || (span?.state === 'unreachable' && !span.alternatives.includes('frozen'));
  };
  const lines = links
    .filter(isLasting)
    .filter(
      (link) =>
        link.error !== 'certificate' && link.error !== 'removed' && (link.peer === leader || (isOfOwn(link) && link.error !== 'refused')),
    );
  const went = membersThatLoggedLines(lines).flatMap((writer) =>
    buildLeaderLossStatement(
      'unreachable',
      lines.filter(({ by }) => by === writer),
    ),
  );
  if (went.length === 0) return undefined;
  // Both sides were running: the leader stepped down, and the others reported losing it.
  if (leader !== undefined && quorumLost !== undefined && missed.length > 0 && absent.length === 0 && !isOneSideLate(context))
    return { cause: 'network', certain: false, rivals: ['stalled'], who: [leader, ...cutOffWithLeader(context)], went };
  const who = [...new Set(lines.flatMap(({ peer }) => peer ?? []))];
  const heard =
    own === undefined ? [] : evidence.find('heard', lines[0]?.at ?? until, until, own).filter(({ peer }) => !who.includes(peer ?? ''));
  const stillHeard = buildLeaderLossStatement('stillHeard', context.next === undefined ? heard : []);
  // A dead process doesn't make connections time out, because its machine closes them.
  const rivals = lines.some(({ error }) => error === 'timeout') ? (['stalled'] as const) : (['stalled', 'ended'] as const);
  return { cause: 'network', certain: false, rivals, isTie: true, who, went: [...went, ...stillHeard] };
};

/**
 * Detects one possible cause of a lost leader in imported logs: the leader's log output ends before the loss, although a leader
 * that was only partitioned would have logged stepping down. The diagnosis is never certain, because that log may simply have
 * been copied earlier than the others.
 */
export const diagnoseLeaderStoppedLogging: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, noticed, old } = context;
  if (leader === undefined || !evidence.parts.unfiltered.has(leader) || (old?.end?.kind ?? 'start') !== 'start') return undefined;
  const last = evidence.lineBefore(leader, old?.end?.at ?? Infinity);
  if (last === undefined || last.at >= noticed.at || context.isInferred === true) return undefined;
  const went = [
    ...buildLeaderLossStatement('logStops', [last]),
    ...buildLeaderLossStatement('unreachable', connectionErrorsToMember(context, leader, 'timeout', 'noRoute', 'other')),
  ];
  // Connections that closed only after the loss were still open during it, unless they are reported late.
  const wasOpen = context.possibleStart === undefined && connectionErrorsToMember(context, leader, 'closed').length > 0;
  const rivals = wasOpen ? (['network'] as const) : (['stalled', 'network'] as const);
  return { cause: wasOpen ? 'stalled' : 'ended', certain: false, rivals, isTie: true, who: [leader], went };
};

/** Cause rule: a member with a higher term forced a working leader to step down (Raft's "disruptive server"). */
export const diagnoseDisruptiveMember: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, old, next, missed, timeout } = context;
  const end = old?.end;
  if (end === undefined || end.kind === 'quorumLost' || end.kind === 'start') return undefined;
  // A member that raised its term while the leader was frozen didn't disturb a working leader.
  if (findLeaderFreeze(context, end.at, end.at) !== undefined) return undefined;
  if (evidence.find('lateHeartbeat', end.at - 3 * timeout, end.latest, UNKNOWN_WRITER).some(({ ms = 0 }) => ms >= timeout))
    return undefined;
  const later = evidence.find(['laterAnswer', 'laterRequest'], end.at - 1000, end.latest, leader)[0];
  const peer = later?.peer;
  if (later === undefined || peer === undefined) return undefined;
  // A leader keeps calling a peer a non-voter after promoting it, and every Vault server joins as one.
  if (
    later.detail === 'nonVoter' &&
    evidence.parts.profile.product !== 'vault' &&
    evidence
      .mentioning(peer, 'added', later.at)
      .every(({ at }) => evidence.find('removed', at, later.at).some((item) => item.peer === peer))
  )
    return { cause: 'disturbed', certain: true, who: [peer], went: buildLeaderLossStatement('laterTermOfNonVoter', [later]) };
  // If the higher term has a leader, a majority had already lost the old one, unless a third member asked for its votes only afterwards.
  const isWonLater =
    next !== undefined &&
    next.leader !== peer &&
    evidence.find('stands', end.latest + MARGIN_MS, next.proof.latest, next.leader).some(({ term }) => term === next.term);
  const isWon = next !== undefined && !isWonLater && (next.proof.latest < end.at || (later.term !== undefined && later.term === next.term));
  const isOwnFault =
    coveringActivities(context, 'lateHeartbeat', leader).length +
      coveringActivities(context, 'noContact', leader).filter((item) => item.peer !== peer).length >
    0;
  if (isWon || isOwnFault || missed.some(({ by, latest }) => by !== peer && latest < end.at)) return undefined;
  const turnedDown = evidence.find('content', end.at - 60_000, end.latest).filter((item) => item.peer === peer);
  // In whole seconds, later campaigns can have the same time as the loss.
  const alone = evidence
    .find('stands', Math.max(old?.proof.at ?? 0, end.at - 60_000), end.latest, peer)
    .filter(({ term = 0 }) => term <= (later.term ?? Infinity));
  const usesPreVote = evidence.find('stands', end.at - 60_000, context.until).some(({ detail }) => detail === 'preVote');
  // A frozen leader logs the same lines when it wakes up, so something must show that it was still leading.
  const heldLease = turnedDown.some(({ by, latest }) => (by === leader ? latest < end.at - timeout / 2 : latest > end.at - timeout));
  const wasLeading = heldLease || next?.leader === leader || (later.term ?? 0) > (old?.term ?? Infinity) + 1;
  const wasAway = evidence.find('noContact', end.at - 60_000, end.at - timeout / 2, leader).some((item) => item.peer === peer);
  if (!wasLeading && wasSilentDuringCampaign(evidence, end, alone[0])) return undefined;
  // If a new leader is reported sooner than any timer could have fired, its election was already over.
  if (!wasLeading && !wasAway && next !== undefined && next.proof.kind !== 'won' && next.proof.latest < end.at + MARGIN_MS)
    return undefined;
  const isLost =
    next !== undefined && (later.term === undefined ? next.leader !== peer && next.proof.kind === 'won' : (next.term ?? 0) > later.term);
  const went = [
    ...buildLeaderLossStatement('stood', alone, extentOf(evidence, alone)),
    ...buildLeaderLossStatement('turnedDown', turnedDown),
    ...buildLeaderLossStatement('laterTerm', [later]),
  ];
  // If the higher term has a leader that these logs don't show, the old leader hears from it and never starts an election.
  const isOpen =
    next === undefined && !wasLeading && !wasAway && evidence.find(['timerFired', 'stands'], end.at, context.until, leader).length === 0;
  if (isOpen) return { cause: 'disturbed', certain: false, rivals: ['stalled', 'network'], isTie: true, who: [peer], went };
  // Failed campaigns also fit a frozen leader, if too few others were left to replace it.
  if (wasLeading && !heldLease && !wasAway && isAnyLogMissing(evidence))
    return { cause: 'disturbed', certain: false, rivals: ['stalled', 'network'], who: [peer], went };
  return { cause: 'disturbed', certain: isLost && wasLeading && !usesPreVote, rivals: ['network'], who: [peer], went };
};

/**
 * Checks whether a cluster lost its leader because the leader's heartbeats or requests were late, which suggests an overloaded
 * CPU. This diagnosis is never certain.
 */
export const diagnoseOverloadedLeader: LeaderLossCauseDetector = (context) => {
  const { leader, noticed, timeout } = context;
  // Every request is slow while there is no leader, so count only those that finished before the loss.
  const requests = slowActivities(context, 'slowRequest', leader).filter(({ at }) => at < noticed.at - timeout);
  const went = [...lateHeartbeatStatement(context), ...buildLeaderLossStatement('slowRequest', requests.length > 2 ? requests : [])];
  // A process that logged lines while its heartbeat was late wasn't frozen.
  const ran =
    requests.length > 2 || slowActivities(context, 'lateHeartbeat', leader).some((late) => lineDuring(context, late) !== undefined);
  return went[0] && { cause: 'cpu', certain: false, rivals: ran ? ['disk'] : ['disk', 'stalled'], isTie: !ran, who: went[0].who, went };
};

/**
 * Checks one possible cause of a lost leader: a member's wall clock jumped at about that time. This diagnosis is never certain,
 * because Raft's timers don't use the wall clock.
 */
export const diagnoseClockJump: LeaderLossCauseDetector = ({ evidence, from, until }) => {
  const went = buildLeaderLossStatement('clockJump', evidence.find('clockJump', from, until), { at: from });
  return went[0] && { cause: 'clock', certain: false, rivals: ['stalled'], who: went[0].who, went };
};

/**
 * Diagnoses a leader change as a leadership transfer in hashicorp/raft, which doesn't log transfers at log level info. The
 * evidence is that the next leader became a candidate although its timer hadn't fired.
 */
export const diagnoseUnloggedTransfer: LeaderLossCauseDetector = ({ evidence, old, next, noticed, until }) => {
  if (evidence.parts.profile.transferOmits !== 'start' || old?.end?.kind !== 'follower' || next === undefined || until - noticed.at > 1000)
    return undefined;
  const [candidacies] = evidence.find(['timerFired', 'stands'], noticed.at - 1000, until, next.leader);
  return candidacies?.kind === 'stands'
    ? { cause: 'moved', certain: false, who: [old.leader], went: buildLeaderLossStatement('stoodUnprompted', [candidacies]) }
    : undefined;
};

/** Diagnoses a lost leader as caused by timeouts that are too short, if elections keep repeating although the members reach each other. */
export const diagnoseRepeatedElections: LeaderLossCauseDetector = ({ evidence, states, noticed, until, timeout, links }) => {
  const [from, to] = [noticed.at - 60 * timeout, Math.max(until, noticed.at + 60 * timeout)];
  const terms = (items: readonly LossEvidenceLine[]): number => new Set(items.map(({ term, at }) => term ?? at)).size;
  const rounds = terms(evidence.find('stands', noticed.at, until).filter(({ detail }) => detail !== 'preVote'));
  const isAnswered = evidence.find('heard', noticed.at, until).length >= rounds;
  // Elections that followed a stop or a transfer say nothing about the timeout.
  const hasOtherCause = evidence.find(['signal', 'takesOver', 'handsOver'], from, to).length > 0;
  const isOften =
    (!hasOtherCause && terms(evidence.find(['won', 'follows'], from, to)) >= 4) || evidence.find('quorumLost', from, to).length >= 3;
  // Only unfiltered logs can show that no connection failed.
  const isQuiet = evidence.parts.members.every(({ name, hasLog }) => !hasLog || evidence.parts.unfiltered.has(name));
  if (states.absencesBetween(noticed.at - 10 * timeout, until).length > 0) return undefined;
  return links.length === 0 && ((isQuiet && (isOften || timeout <= SHORT_TIMEOUT_MS)) || (rounds >= 3 && isAnswered))
    ? { cause: 'timeouts', certain: false, rivals: ['network'], who: [], went: [] }
    : undefined;
};
