/** Decides what a member's absence was, and how certain that is, from the lines that memberStates.ts collected during it. */
import type { LogTimeMs } from '../timestamps.ts';
import { buildLeaderLossStatement, type EvidenceIndex, loggedActivityStartTime, type LossEvidenceLine } from './evidenceIndex.ts';
import { mayRemainInOldCluster } from './forcedRemovals.ts';
import type { LeaderLossStatement, MemberState, MemberStateSpan } from './leaderReport.ts';
import { logIncludesStepDowns } from './logCoverage.ts';

/** What is known about one period in which a member may have been missing. */
export interface Absence {
  /** The first line that shows it. */
  since: LossEvidenceLine;
  /** The line that states it outright: a stop signal, a crash or a removal. */
  declared?: LossEvidenceLine;
  /** Other members' lines about connections that this member closed, and that its machine refused. */
  readonly closed: LossEvidenceLine[];
  readonly refused: LossEvidenceLine[];
  /** The lines about connections that failed in any other way. */
  readonly errors: LossEvidenceLine[];
  /** The time of the latest of `errors`, or of a later candidacy of a member that reported one and is still waiting. */
  shownAt: LogTimeMs;
  /** True if the cluster had had a leader by then, so that a refusal doesn't just mean that the member hasn't started yet. */
  hadLeader: boolean;
  /** True if a member that was working with a leader was at the other end of a failed connection. */
  isConfirmed: boolean;
  /** The time from which the member, had it been running, would soon have reported losing its leader. */
  overdueSince?: LogTimeMs | undefined;
  /** True if that follows from the other members' roles, and not only from connection errors. */
  isOverdueByRaft: boolean;
  wasLeader: boolean;
  /** If the member had no witness when it went down: the time, well before `since`, from which it should have logged and didn't. */
  silentSince?: LogTimeMs | undefined;
  /** The member's own latest line, if it kept logging without a leader. */
  lastOwn?: LossEvidenceLine | undefined;
  /** The member's own report of how long it made no progress. */
  readonly stall?: LossEvidenceLine;
}

export function newAbsence(since: LossEvidenceLine): Absence {
  return {
    since,
    closed: [],
    refused: [],
    errors: [],
    shownAt: since.at,
    hadLeader: false,
    isConfirmed: false,
    isOverdueByRaft: false,
    wasLeader: false,
  };
}

const MAX_KEPT_LINES = 100;

/** Appends a line. Of a flood, only the first lines and the last one are kept, so that an absence takes bounded memory. */
export function keepEnds(lines: LossEvidenceLine[], line: LossEvidenceLine): void {
  lines[Math.min(lines.length, MAX_KEPT_LINES - 1)] = line;
}

/** Returns whether the other members' connection errors suggest that the process isn't running. */
export const isDown = ({ closed, refused }: Absence): boolean => closed.length + refused.length > 0;

/** Returns the longest time that a running member takes to report that it has lost its leader or its quorum, with a margin. */
export function silenceLimitMs({ electionTimeout, parts }: EvidenceIndex, isLeader = false): number {
  return parts.profile.reactions[isLeader ? 'leaderSilence' : 'followerSilence'] * electionTimeout.ms;
}

/**
 * Returns whether a member's log would have a line about losing its leader at `time`: the member is a voter, and its log is unfiltered
 * or has other such lines.
 */
export const reportsLeaderLoss = (evidence: EvidenceIndex, member: string, time: LogTimeMs): boolean =>
  evidence.parts.profile.logsSparsely !== true &&
  !evidence.parts.voterLists.isNonVoter(member, time) &&
  evidence.parts.linesByMember.has(member) &&
  (evidence.parts.unfiltered.has(member) || evidence.all('missed', member).length > 0);

/** Returns whether a member's log would have the lines of a new process. */
export const showsStarts = (evidence: EvidenceIndex, member: string): boolean =>
  evidence.parts.unfiltered.has(member) || evidence.all('start').length > 0;

/** etcd's two probers report the same failure twice, well within this time. */
const SAME_FAILURE_MS = 100;
/** A dead member is refused within this time of closing its connections. */
const REFUSAL_DELAY_MS = 12_000;
/** A line this close to the start of a silence may have been logged before it. */
const MARGIN_MS = 200;

type Finding = Pick<MemberStateSpan, 'state' | 'certain' | 'alternatives' | 'evidence'> & Partial<Pick<MemberStateSpan, 'from' | 'until'>>;

/** An absence, together with its end so far. `back` is the line that shows the member's return, if it has returned. */
interface EndedAbsence extends Absence {
  readonly member: string;
  readonly until: LogTimeMs;
  readonly back: LossEvidenceLine | undefined;
}

/** Returns the span for an absence that has lasted up to `until`, or undefined if it was only a moment's trouble. */
export function classifyAbsence(
  evidence: EvidenceIndex,
  member: string,
  absence: Absence,
  until: LogTimeMs,
  back: LossEvidenceLine | undefined,
): MemberStateSpan | undefined {
  const ended = { ...absence, member, until, back };
  const found =
    asDeclared(evidence, ended) ??
    (isDown(absence) || back?.kind === 'start' ? asDown(evidence, ended) : (asFrozen(evidence, ended) ?? asUnreachable(evidence, ended)));
  if (found === undefined) return undefined;
  const kind =
    back?.kind !== 'start'
      ? 'returned'
      : found.state === 'sealed' && isUnseal(back)
        ? 'unsealed'
        : mayBeFirstStart(evidence, absence, back)
          ? 'startedEmpty'
          : 'restarted';
  const [end = null] =
    found.state === 'unknown' && kind === 'returned' ? [] : buildLeaderLossStatement(kind, [back], { who: [member], whom: [], at: until });
  return { member, from: absence.since.at, until, ...found, end };
}

/** Returns whether a member started without data, and no line shows an earlier process of it. */
const mayBeFirstStart = (evidence: EvidenceIndex, { closed, since }: Absence, { by, at }: LossEvidenceLine): boolean =>
  closed.length === 0 && evidence.lineBefore(by, since.latest + 1) === undefined && evidence.firstFrom('follower', at, by)?.term === 0;

const isUnseal = (line: LossEvidenceLine | undefined): boolean => line?.kind === 'start' && line.detail !== 'sealed';

const UNKNOWN: Finding = { state: 'unknown', certain: false, alternatives: [], evidence: [] };

function asDeclared(evidence: EvidenceIndex, { declared, member, refused, until, back }: EndedAbsence): Finding | undefined {
  if (declared === undefined) return undefined;
  const { kind, detail } = declared;
  if (kind === 'separated')
    return { state: kind, certain: true, alternatives: [], evidence: buildLeaderLossStatement('forcedMembers', [declared]) };
  if (detail === 'sealed') {
    // A sealed process logs nothing, so only its unseal shows that it kept running.
    const certain = isUnseal(back) && evidence.parts.unfiltered.has(member);
    const statements = buildLeaderLossStatement(kind === 'signal' ? 'sealed' : 'startedSealed', [declared]);
    return { state: 'sealed', certain, alternatives: certain ? [] : ['down'], evidence: statements };
  }
  if (detail === 'reasonUnknown')
    return { state: 'stopped', certain: false, alternatives: ['down'], evidence: buildLeaderLossStatement('shutDown', [declared]) };
  const provedUntil = Math.max(declared.latest, refused.at(-1)?.at ?? 0) + REFUSAL_DELAY_MS / 2;
  // If the member's log ends early, sparse logs of the others may not show its return.
  const isRestartVisible = evidence.parts.profile.logsSparsely === true ? back?.kind === 'start' : showsStarts(evidence, member);
  const mayBeUp =
    kind === 'signal' || kind === 'crash' ? !isRestartVisible && until > provedUntil : mayRemainInOldCluster(evidence, member, declared);
  const crash = detail === 'memory' ? 'outOfMemory' : detail === 'space' ? 'outOfSpace' : 'crashed';
  return {
    state: kind === 'signal' ? 'stopped' : kind === 'crash' ? 'down' : 'removed',
    certain: !mayBeUp,
    alternatives: mayBeUp ? ['up'] : [],
    evidence: buildLeaderLossStatement(kind === 'signal' ? kind : kind === 'crash' ? crash : 'removed', [declared], { who: [member] }),
  };
}

/**
 * A refused connection only shows that nothing was listening: the member may not have started yet, a firewall may have refused it,
 * and a sealed Vault runs without listening. Certainty needs a second sign: closed connections, a restart, or more refusals.
 */
function asDown(evidence: EvidenceIndex, absence: EndedAbsence): Finding | undefined {
  const { member, since, closed, refused, errors, hadLeader, overdueSince, until, back, lastOwn } = absence;
  // Members that start together refuse each other for a moment.
  if (!hadLeader && closed.length === 0 && refused.length > 0 && back !== undefined && until - since.at < MARGIN_MS) return undefined;
  const isReplaced = evidence.parts.replaced.has(member) && evidence.lineFrom(member, since.latest + MARGIN_MS) === undefined;
  const isRestarted = back?.kind === 'start' || isReplaced;
  const last = evidence.parts.unfiltered.has(member)
    ? evidence.lineBefore(member, until - (back === undefined ? -1 : MARGIN_MS))
    : undefined;
  const logStops = buildLeaderLossStatement('logStops', [last !== undefined && last.at <= since.latest + MARGIN_MS ? last : undefined]);
  // A restart alone doesn't show when the old process ended.
  if (!isDown(absence) && (lastOwn !== undefined || (errors.length === 0 && overdueSince === undefined)))
    return lastOwn === undefined
      ? { ...UNKNOWN, evidence: buildLeaderLossStatement('logStops', [last]) }
      : asUnreachable(evidence, absence);
  if (refused.length === 0 && !isRestarted) {
    // Connections also close in normal operation, and are then reopened at once.
    if (back !== undefined && until - since.at < silenceLimitMs(evidence)) return undefined;
    const costMajority = evidence.find('quorumLost', since.at, since.latest + silenceLimitMs(evidence, true)).length > 0;
    const costLead = evidence.find('missed', since.at, since.latest + silenceLimitMs(evidence)).some(({ peer }) => peer === member);
    const wouldRepeat = evidence.parts.profile.reportsErrorsOnce !== true || !evidence.parts.unfiltered.has(since.by);
    if (until - since.at > REFUSAL_DELAY_MS && wouldRepeat && !absence.isOverdueByRaft && !costMajority && !costLead) return UNKNOWN;
  }
  const isRepeated = hadLeader && (refused.at(-1)?.at ?? 0) - (refused[0]?.at ?? 0) > SAME_FAILURE_MS;
  const isRefusalProof = evidence.parts.profile.runsWithoutListening !== true && refused.length > 0 && (closed.length > 0 || isRepeated);
  // In a sparse log, a member may have run on for long between losing its connections and its restart.
  const isCloseProof = closed.length > 0 && evidence.parts.profile.logsSparsely !== true;
  const mayHaveRun = evidence.parts.profile.logsSparsely === true && mayHaveRunUnnoticed(evidence, absence);
  const from = Math.min(since.at, Math.max(absence.silentSince ?? unansweredRestart(evidence, absence) ?? Infinity, last?.at ?? -Infinity));
  const certain =
    from === since.at &&
    !mayHaveRun &&
    (isRefusalProof || (isRestarted && (isCloseProof || (refused.length > 0 && logIncludesStepDowns(evidence, member)))));
  return {
    state: 'down',
    from,
    certain,
    alternatives: certain ? [] : from < since.at ? ['frozen'] : isDown(absence) ? ['unreachable'] : ['frozen', 'unreachable'],
    evidence: [
      ...buildLeaderLossStatement('added', [unansweredAddition(evidence, absence)]),
      ...logStops,
      ...buildLeaderLossStatement('closed', closed),
      ...errorStatements(absence),
      ...buildLeaderLossStatement('refused', refused),
    ],
  };
}

/**
 * etcd connects to its peers as soon as it starts, but reports a refusal only 5 s later. If an absence begins with such a report, and
 * no other member reached the member in between, returns the time of the reporter's restart.
 */
function unansweredRestart(evidence: EvidenceIndex, { member, since, refused: [first], closed }: EndedAbsence): LogTimeMs | undefined {
  const { profile, unfiltered } = evidence.parts;
  if (profile.product !== 'etcd' || first === undefined || closed.length > 0 || !unfiltered.has(first.by)) return undefined;
  const start = evidence.find('start', first.at - REFUSAL_DELAY_MS, since.at, first.by).at(-1);
  if (start === undefined || evidence.lastUpTo(['follows', 'won'], start.at, first.by) === undefined) return undefined;
  const contacts = evidence.find(['linkUp', 'heard', 'follows', 'votes'], start.at, first.at);
  // Once the reporter has a leader, there is no wait to explain.
  return contacts.some(({ kind, by, peer }) => by === member || peer === member || (kind === 'follows' && by === first.by))
    ? undefined
    : start.latest;
}

/** Returns the line that added a voter to a running cluster, if no line shows that voter running before this absence. */
function unansweredAddition(evidence: EvidenceIndex, { member, since, closed }: EndedAbsence): LossEvidenceLine | undefined {
  const [added] = evidence.mentioning(member, 'added', since.at);
  if (added === undefined || closed.length > 0 || evidence.lineBefore(member, since.at) !== undefined) return undefined;
  if (evidence.mentioning(member, 'linkUp', since.at).length > 0 || !evidence.parts.unfiltered.has(added.by)) return undefined;
  // A member that starts logs all earlier additions again.
  const isReplayed = evidence.find(['start', 'follows'], added.at - 1000, added.at, added.by).length > 0;
  return !isReplayed && evidence.parts.voterLists.knownTo(added.by, since.at)?.includes(member) === true ? added : undefined;
}

/** Returns whether the errors about a member have a gap that its own log doesn't account for. */
function mayHaveRunUnnoticed(evidence: EvidenceIndex, { member, since, refused, until, back }: EndedAbsence): boolean {
  if (back?.kind === 'start' && evidence.lineBefore(member, since.at) !== undefined) return false;
  // In a flood, the lines before the last one weren't kept.
  return [since, ...refused].some(({ at }, i) => i !== MAX_KEPT_LINES - 1 && (refused[i]?.at ?? until) - at > REFUSAL_DELAY_MS);
}

/** A member was frozen if it should have reported losing its leader, logged nothing, and then went on without a restart. */
function asFrozen(evidence: EvidenceIndex, absence: EndedAbsence): Finding | undefined {
  const { member, overdueSince, until, back, errors, stall, lastOwn, wasLeader, isOverdueByRaft } = absence;
  if (overdueSince === undefined || back === undefined || lastOwn !== undefined) return undefined;
  const woke = evidence.lineFrom(member, overdueSince + MARGIN_MS);
  if (woke === undefined || woke.at > until + 1000) return undefined;
  const isDiskSlow = evidence.find('slowSync', woke.at, woke.latest + 1000, member).length > 0;
  if (stall !== undefined) {
    if (isDiskSlow || woke.latest < until - MARGIN_MS) return undefined;
    const statements = buildLeaderLossStatement(stall.kind === 'pause' ? 'paused' : 'lateHeartbeat', [stall]);
    return { state: 'frozen', certain: false, alternatives: [], evidence: statements };
  }
  const last = evidence.lineBefore(member, woke.at);
  const overdueUntil =
    isOverdueByRaft || evidence.parts.profile.followerNamesLeader !== 'whenLost' ? woke.at : Math.min(woke.at, errors.at(-1)?.at ?? 0);
  if (
    last === undefined ||
    overdueUntil - overdueSince < silenceLimitMs(evidence, wasLeader) ||
    !reportsLeaderLoss(evidence, member, overdueSince)
  )
    return undefined;
  const isUnfiltered = evidence.parts.unfiltered.has(member);
  // A filter may have removed the start of a new process, but only the old one can report losing its leader or being late.
  const isSameProcess =
    showsStarts(evidence, member) || evidence.find(['missed', 'lateHeartbeat'], woke.at, woke.latest + MARGIN_MS, member).length > 0;
  const silence = isUnfiltered
    ? buildLeaderLossStatement('silent', [last, woke], { at: absence.since.at, ms: woke.at - last.at })
    : buildLeaderLossStatement('lossUnreported', [last, woke], { at: overdueSince + 1, ms: woke.at - overdueSince });
  const statements = [...errorStatements(absence), ...silence];
  if (!isSameProcess) return { state: 'unreachable', certain: false, alternatives: ['frozen', 'down'], evidence: statements };
  const certain = wasLeader && isUnfiltered && logIncludesStepDowns(evidence, member) && errors.length > 0 && !isDiskSlow;
  // If no successor could be elected, the first sign of the freeze came late, and the leader's own report dates it better.
  const [late] = evidence.find('lateHeartbeat', woke.at, woke.latest + MARGIN_MS, member);
  const stalledAt = late === undefined ? Infinity : Math.max(last.at, loggedActivityStartTime(late));
  const from = absence.since.at - stalledAt > silenceLimitMs(evidence) ? stalledAt : absence.since.at;
  return { state: 'frozen', certain, alternatives: certain ? [] : ['unreachable'], evidence: statements, from, until: woke.at };
}

/** The member is certain to have been cut off only if it kept logging. Otherwise the lines just show that it didn't answer. */
function asUnreachable(evidence: EvidenceIndex, absence: EndedAbsence): Finding | undefined {
  const { member, since, errors, lastOwn, until, back, stall } = absence;
  const isOnlyByQuorum = errors.every(({ kind }) => kind === 'quorumLost');
  const limit = silenceLimitMs(evidence);
  if (stall !== undefined) return undefined;
  if (errors.length === 0) return until - since.at > limit ? UNKNOWN : undefined;
  // A fault that both ends logged counts even if it was short.
  const shortest = (absence.isConfirmed && lastOwn !== undefined ? 1 : 2) * evidence.electionTimeout.ms;
  if (back !== undefined && until - since.at < (isOnlyByQuorum ? limit : shortest)) return undefined;
  // A leader that wakes from a freeze reports a lost majority too, but hears from the others at once.
  if (
    isOnlyByQuorum &&
    evidence.find(['laterAnswer', 'follows', 'denies', 'content'], since.at - MARGIN_MS, since.at + MARGIN_MS, since.by).length > 0 &&
    until - since.at < limit
  )
    return undefined;
  // A member that was silent at first may have been frozen, and have timed out on waking.
  const wasSilent = (evidence.lineFrom(member, since.at)?.at ?? until) - since.latest > limit;
  const ran =
    evidence.parts.profile.logsSparsely !== true && !wasSilent && lastOwn !== undefined && until - lastOwn.at < limit ? lastOwn : undefined;
  // A dead process doesn't make connections time out, because its machine closes them.
  const others: MemberState[] = errors.some(({ error }) => error === 'timeout') ? ['frozen'] : ['frozen', 'down'];
  return {
    state: 'unreachable',
    certain: ran !== undefined && !isOnlyByQuorum,
    alternatives: ran === undefined ? others : [],
    evidence: [
      ...(isOnlyByQuorum ? buildLeaderLossStatement('quorumLost', errors.slice(0, 1)) : errorStatements(absence)),
      ...buildLeaderLossStatement('running', [ran], { who: [member], whom: [] }),
    ],
  };
}

function errorStatements({ member, errors }: EndedAbsence): LeaderLossStatement[] {
  const kindOf = ({ kind, error }: LossEvidenceLine): LeaderLossStatement['kind'] | undefined => {
    if (kind !== 'link') return kind === 'noContact' ? kind : undefined;
    return error === 'certificate' ? 'badCertificate' : error === 'address' ? 'badAddress' : 'unreachable';
  };
  const inward = errors.some(({ by }) => by !== member) ? errors.filter(({ by }) => by !== member) : errors;
  return (['noContact', 'badCertificate', 'badAddress', 'unreachable'] as const).flatMap((kind) =>
    buildLeaderLossStatement(
      kind,
      inward.filter((line) => kindOf(line) === kind),
    ),
  );
}
