/**
 * Explains each change of leader in one cluster: its cause, the time without a leader, and the statements that support both.
 *
 * For example, suppose the leader logs a 3 s disk sync that spans the time in which its followers timed out. `diagnoseSlowLeaderDisk`
 * then reports the cause `disk`. It is certain only if the leader logged other lines during the sync, because a frozen process
 * would also report a slow sync.
 */
import { type EvidenceIndex, type LossEvidenceLine, buildLeaderLossStatement } from './evidenceIndex.ts';
import { summarizeElections } from './failedElections.ts';
import { type ClusterHistory, allowForSecondCluster } from './forcedClusters.ts';
import { estimateLeaderlessPeriod, isLeaderChangeUnlogged, type LeaderlessPeriod, findVotesForLeader } from './leaderGap.ts';
import {
  isAboutVotes,
  isSlow,
  type LeaderChange,
  type LeaderLossCause,
  type LeaderLossStatement,
  type LossDiagnosis,
} from './leaderReport.ts';
import { type LeaderLoss, findLeaderlessEvidence, findLeaderLosses, findWaitingLines, electionAttempts } from './leaderLosses.ts';
import { isElectionLogged, type LeaderTenure } from './leaderTenures.ts';
import { isNoticedAfterSkippedTerms, isStepDownLogged } from './lossEvidence.ts';
import * as members from './missingMembers.ts';
import { diagnoseProgramLoss } from './programCauses.ts';
import { type MemberStateIndex, REPORT_DELAY_MS } from './stateIndex.ts';
import * as plain from './explicitCauses.ts';
import { type SkippedTerms, findSkippedTerms } from './skippedTerms.ts';
import { diagnoseFromSparseLogs } from './sparseLogCauses.ts';
import { findStatedReasons } from './statedReasons.ts';
import * as timing from './timingCauses.ts';
import { diagnoseFromLineOrder } from './untimedCauses.ts';
import { findVotersAtLoss } from './votersAtLoss.ts';

/** The cause rules by priority. The first rule that is certain decides. If none is certain, the first that matches does. */
const rules: readonly plain.LeaderLossCauseDetector[] = [
  plain.diagnoseLeaderStopped,
  plain.diagnoseLeadershipTransfer,
  plain.diagnoseMembershipChange,
  plain.diagnoseReportingMemberRemoved,
  members.diagnoseLeaderDown,
  members.diagnoseMajorityMissing,
  timing.diagnoseLeaderMaintenanceStall,
  timing.diagnoseSlowLeaderDisk,
  timing.diagnoseUnloggedTransfer,
  timing.diagnoseDisruptiveMember,
  timing.diagnoseSlowMemberDisk,
  timing.diagnoseFrozenLeader,
  members.diagnoseLeaderFrozen,
  members.diagnoseFrozenFollowers,
  timing.diagnoseLeaderStoppedLogging,
  timing.diagnoseUnreachableMembers,
  timing.diagnoseOverloadedLeader,
  members.diagnoseSomeMembersMissing,
  timing.diagnoseClockJump,
  timing.diagnoseRepeatedElections,
  timing.diagnosePartitionedLeader,
];

const UNKNOWN: LossDiagnosis = { cause: 'unknown', certain: false, who: [], went: [] };
/** After the loss, these statements are about the election rather than about the old leader. */
const DELAY_KINDS: ReadonlySet<LeaderLossStatement['kind']> = new Set([
  'stood',
  'preVoted',
  'elected',
  'ledOn',
  'notElected',
  'termsSkipped',
  'restarted',
  'termReset',
]);

export function explainChanges({ evidence, states, tenures }: ClusterHistory): LeaderChange[] {
  const losses = findLeaderLosses(evidence, states, tenures);
  return losses.map((loss, i) => explainChange(buildLossContext(evidence, states, loss, losses[i + 1])));
}

/** Gathers the facts about one loss that all cause rules need. */
function buildLossContext(
  evidence: EvidenceIndex,
  allStates: MemberStateIndex,
  loss: LeaderLoss,
  following: LeaderLoss | undefined,
): plain.LeaderLossFacts {
  const { old, next, noticed, from, until } = loss;
  const voters = findVotersAtLoss(evidence, allStates, loss);
  const states = voters === undefined ? allStates : allStates.limitedTo(voters);
  const timeout = evidence.electionTimeout.ms;
  const to =
    old === undefined && next === undefined
      ? until
      : Math.min(noticed.latest + REPORT_DELAY_MS + timeout, following?.noticed.at ?? Infinity);
  const recovered = evidence.find('linkUp', from, noticed.at - timeout);
  const signals = evidence.find('signal', noticed.latest + 1, to);
  // Ignore errors on connections that recovered before the loss, and errors that a later shutdown caused.
  const links = evidence
    .find('link', from, to)
    .filter((link) => !recovered.some(({ by, peer, at }) => by === link.by && peer === link.peer && at >= link.at))
    .filter((link) => !signals.some(({ by, at }) => (by === link.by || by === link.peer) && at <= link.at));
  const isPrompt =
    old?.end?.kind === 'quorumLost' && old.end.at <= noticed.latest + evidence.parts.profile.reactions.leaderAfterFollower * timeout;
  const absent = states
    .absencesBetween(noticed.at, noticed.at)
    .filter(
      ({ member, state, from }) => old !== undefined && member !== old.leader && state !== 'removed' && from < noticed.at - 3 * timeout,
    );
  const skipped = findSkippedTerms(evidence, loss);
  return {
    evidence,
    ...loss,
    leader: old?.leader,
    timeout,
    quorumLost: isPrompt ? old.end : undefined,
    links,
    voters,
    states,
    absent,
    skipped,
  };
}

function diagnose(context: plain.LeaderLossFacts): LossDiagnosis {
  const { isTimed, profile } = context.evidence.parts;
  // The other rules need to know how the system behaves.
  if (context.evidence.isProgramLog) return diagnoseProgramLoss(context) ?? UNKNOWN;
  if (isLeaderChangeUnlogged(context) || (context.old === undefined && context.noticed === context.next?.proof)) return UNKNOWN;
  if (isNoticedAfterSkippedTerms(context) && context.noticed === context.old?.end && !isStepDownLogged(context)) return UNKNOWN;
  if (!isTimed) return diagnoseFromLineOrder(context) ?? UNKNOWN;
  if (profile.logsSparsely === true) return diagnoseFromSparseLogs(context) ?? UNKNOWN;
  let likeliest: LossDiagnosis | undefined;
  for (const rule of rules) {
    const found = rule(context);
    if (found?.certain === true && context.isInferred === true) return { ...found, certain: false };
    if (found?.certain === true)
      return plain.reclassifyLossAsShutdown(context, found) ?? Object.assign({}, found, { rivals: undefined, isTie: false });
    likeliest ??= found;
  }
  return likeliest === undefined ? UNKNOWN : (plain.reclassifyLossAsShutdown(context, likeliest) ?? likeliest);
}

function explainChange(given: plain.LeaderLossFacts): LeaderChange {
  const { old, next, until, leader } = given;
  const diagnosis = allowForSecondCluster(given, diagnose(given));
  const { cause, certain, rivals, isTie, who } = diagnosis;
  // A disruptive member raised its term on its own while the old leader still led, so the skipped terms had no leader.
  const context = cause === 'disturbed' && isTie !== true ? { ...given, skipped: [] } : given;
  const gap = estimateLeaderlessPeriod(context, diagnosis);
  const isIntended = isIntendedChange(given, diagnosis);
  const isOverlong = isIntended && given.evidence.parts.isTimed && causedOutage(context, gap);
  const wanted = isIntended && !isOverlong && (certain || context.possibleStart === undefined);
  const isReported =
    next === undefined && old?.end === undefined && !certain && !isIntended && gap.leaderlessUntil === null && !hasOldLeaderStood(context);
  const wasnt = (diagnosis.wasnt ?? []).filter(({ kind }) => wanted || kind !== 'notFailure');
  // If all members go down together, none notices the loss, and its first sign is a restart or a timeout after one.
  const { file, line, by } = given.noticed;
  const isUnnoticed =
    given.noticed.kind === 'start' || (cause === 'ended' && given.evidence.find('start', gap.at, given.noticed.at, by).length > 0);
  // In sparse logs, the members may report a loss many seconds after the line that dates it.
  const isReportedLate = given.evidence.parts.profile.logsSparsely === true && gap.isDated && gap.at < given.noticed.at;
  const outage = isUnnoticed || isReportedLate ? { ...context, noticed: { file, line, by, at: gap.at, latest: gap.at } } : context;
  const missing = members.missingDuringOutage(outage);
  const delay = members.explainElectionDelay(outage, missing, gap.withoutLeaderMs?.[1] ?? 0);
  const named = members.missingMemberStatements(outage, diagnosis, missing, delay);
  const went = [
    ...named,
    ...diagnosis.went.filter(({ kind, at }) => !named.some((each) => each.kind === kind && each.at === at)),
    ...statedReasonsFor(context, diagnosis).map((each) =>
      isSlow(delay) && isFromLaterProcess(context, each) ? { isAboutDelay: true, ...each } : each,
    ),
    ...buildLeaderLossStatement(
      'termReset',
      given.evidence.find('termReset', Math.max(given.from, old?.proof.latest ?? -Infinity) + 1, until),
    ),
    ...skippedTermStatements(context, gap),
    ...electionStatements(context, diagnosis),
  ].map((each) => (isSlow(delay) && explainsDelay(context, cause, each) ? { isAboutDelay: true, ...each } : each));
  // A win in whole seconds is dated by the next precise line, so it came before a statement with the same time.
  const isDatedLate = ({ kind }: LeaderLossStatement): boolean => kind === 'elected' && next !== undefined && next.proof.at < until;
  const byQuestion = went.toSorted(
    (a, b) =>
      Number(a.isAboutDelay ?? false) - Number(b.isAboutDelay ?? false) || a.at - b.at || Number(isDatedLate(b)) - Number(isDatedLate(a)),
  );
  return {
    cause,
    ...gap,
    certain,
    rivals,
    isTie,
    who,
    from: leader ?? null,
    to: next?.leader ?? null,
    term: next?.term ?? null,
    until,
    wanted,
    isOverlong,
    loss: context.isInferred === true ? 'inferred' : old !== undefined && isReported ? 'reported' : 'shown',
    went: [...tenureStatement(old), ...byQuestion],
    missing,
    delay,
    wasnt: [...wasnt, ...(isIntended ? [] : ruledOutStatements(context, diagnosis))],
  };
}

/** Returns whether a statement is about the wait for a new leader, rather than about the loss of the old one. */
function explainsDelay({ noticed, until, states }: plain.LeaderLossFacts, cause: LeaderLossCause, statement: LeaderLossStatement): boolean {
  const { kind, at, who } = statement;
  // A restart after the outage only confirms that the old leader's process had ended.
  if (kind === 'restarted' && at > until) return false;
  // A member that was frozen at the loss times out only after it has woken.
  if (kind === 'missed') return at > noticed.latest && who.every((member) => states.absenceAt(member, noticed.latest)?.state === 'frozen');
  return (DELAY_KINDS.has(kind) || isAboutVotes(statement)) && at >= noticed.at - (cause === 'disturbed' ? 0 : 1000);
}

/** Returns whether someone asked for a change: by a stop, a transfer or a removal. */
function isIntendedChange(
  { evidence, old, leader, from, noticed }: plain.LeaderLossFacts,
  { cause, rivals, isTie, who, went }: LossDiagnosis,
): boolean {
  // A member that is forced into a cluster of its own tells the others that they were removed.
  const isForcedOut = cause === 'members' && evidence.find('forcedMembers', old?.proof.at ?? from, noticed.latest).length > 0;
  return (
    !isForcedOut &&
    // Vault also seals itself after some errors.
    !went.some(({ kind }) => kind === 'sealed') &&
    isTie !== true &&
    !(cause === 'stopped' && rivals?.includes('ended') === true && evidence.parts.profile.logsSparsely === true) &&
    (cause === 'moved' || (leader !== undefined && who.includes(leader) && (cause === 'stopped' || cause === 'members')))
  );
}

/** Returns whether the old leader asked for votes after the loss, which no leader does. */
function hasOldLeaderStood({ evidence, old, noticed, until }: plain.LeaderLossFacts): boolean {
  return evidence.find('askedBy', noticed.at, until).some(({ peer, term = Infinity }) => peer === old?.leader && term > (old?.term ?? 0));
}

/**
 * Returns whether an intended leader change caused an outage. A stop or a transfer justifies an election or two. Shutting down
 * the whole cluster isn't an outage, since no member is left waiting for a leader.
 */
function causedOutage(context: plain.LeaderLossFacts, { withoutLeaderMs }: LeaderlessPeriod): boolean {
  const { evidence, states, next, noticed, until, timeout } = context;
  // If a filter has removed the successor's candidacy, it has removed its win too.
  if (noticed.kind === 'takesOver' && evidence.all('stands').length === 0 && evidence.all('won').length === 0) return false;
  // A sealed Vault waits without logging anything.
  if (next === undefined && states.absencesBetween(until, until).some(({ state }) => state === 'sealed')) return true;
  const limit = plain.TOLERATED_LEADERLESS_TIMEOUTS * timeout;
  const waiting = findWaitingLines(evidence, context, noticed.latest + limit).filter(
    ({ by, at }) => !['stopped', 'sealed'].includes(states.absenceAt(by, at)?.state ?? ''),
  );
  const all = states.membersAt(noticed.at);
  const isShutDown = all.length > 1 && all.every((member) => states.absenceAt(member, noticed.latest + limit)?.state === 'stopped');
  if (isShutDown && next !== undefined) return until - (waiting[0]?.at ?? until) > limit;
  return waiting.length > 0 || (next !== undefined && (withoutLeaderMs?.[0] ?? 0) > limit);
}

/** Returns whether a statement begins with a line of a process that started after a known leader was lost. */
function isFromLaterProcess({ evidence, old, noticed }: plain.LeaderLossFacts, { who: [first], at }: LeaderLossStatement): boolean {
  return old !== undefined && evidence.find('start', noticed.latest + 1, at, first).length > 0;
}

/** Returns the reasons that the nodes gave during a change whose cause is in doubt. */
function statedReasonsFor(
  { evidence, states, old, next, noticed, from, until, quorumLost }: plain.LeaderLossFacts,
  { cause, certain, went }: LossDiagnosis,
): LeaderLossStatement[] {
  if (certain || (cause === 'disturbed' && evidence.parts.profile.logsSparsely === true)) return [];
  const since =
    old === undefined && next === undefined
      ? -Infinity
      : old !== undefined && isElectionLogged(old)
        ? Math.max(from, old.proof.latest + 1)
        : from;
  // A follower that catches up, or the drain of another node, doesn't say why a leader was lost.
  const isUnrelated = ({ kind, who }: LeaderLossStatement): boolean =>
    old !== undefined && (kind === 'missingEntries' || (kind === 'askedToStepDown' && !who.includes(old.leader)));
  // The shutdown of a member that was back before the loss belongs to an earlier change.
  const isOver = ({ kind, whom, at }: LeaderLossStatement): boolean =>
    kind === 'peerStopping' &&
    whom.length > 0 &&
    whom.every(
      (member) =>
        member !== old?.leader &&
        evidence.find('start', at, noticed.at, member).length > 0 &&
        states.absenceAt(member, noticed.at) === undefined,
    );
  return findStatedReasons(evidence, since, until)
    .filter((each) => !isUnrelated(each) && !isOver(each))
    .filter(({ kind }) => !went.some((each) => each.kind === kind) && (kind !== 'noMajority' || quorumLost === undefined));
}

/** Reports the longest range of terms that no line mentions, on behalf of all such ranges. */
function skippedTermStatements({ skipped, evidence }: plain.LeaderLossFacts, { withoutLeaderMs }: LeaderlessPeriod): LeaderLossStatement[] {
  // A member that jumps several terms in one line has missed only failed elections, if the logs show that no leader had a majority then.
  const isCovered = ({ before, after }: SkippedTerms): boolean =>
    evidence.parts.profile.logsSparsely !== true &&
    before.file === after.file &&
    before.line === after.line &&
    (withoutLeaderMs?.[0] ?? 0) > 0;
  const [skip] = skipped.filter((each) => !isCovered(each)).toSorted((a, b) => b.last - b.first - (a.last - a.first));
  if (skip === undefined) return [];
  const { first, last, before, after } = skip;
  return buildLeaderLossStatement('termsSkipped', before.at === after.at ? [after] : [before, after], {
    whom: [],
    term: first,
    lastTerm: last,
    at: after.at,
    ms: after.at - before.at,
  });
}

export function tenureStatement(tenure: LeaderTenure | undefined): LeaderLossStatement[] {
  if (tenure === undefined) return [];
  const { leader, proof, term = null } = tenure;
  return buildLeaderLossStatement('led', [proof], { who: [leader], term, at: proof.at });
}

/** Describes what Raft did during the change, whatever the cause: timeouts, candidacies, votes and the result. */
function electionStatements(context: plain.LeaderLossFacts, { went, cause }: LossDiagnosis): LeaderLossStatement[] {
  const { evidence, old, next, noticed, until, missed, leader, from } = context;
  const end = old?.end;
  const since = cause === 'disturbed' ? (end?.at ?? 0) : noticed.at;
  const rounds = electionAttempts(evidence.find('stands', since, until));
  // A log at level warn has no line for becoming a candidate, only lines for the timeout or for failed requests.
  const candidacies =
    rounds.length > 0
      ? rounds
      : findWaitingLines(evidence, context, since)
          .filter(({ kind }) => kind !== 'leaderless')
          .slice(0, 1);
  const outcome =
    next === undefined
      ? buildLeaderLossStatement('notElected', [findLeaderlessEvidence(evidence, noticed.at, until).at(-1)], { at: until })
      : buildLeaderLossStatement(
          next.proof.kind === 'laterRequest' ? 'stoodUnprompted' : next.isResumed === true ? 'ledOn' : 'elected',
          [...findVotesForLeader(evidence, next, noticed.at).slice(0, 2), next.proof],
          {
            who: [next.leader],
            term: next.term ?? null,
            at: until,
          },
        );
  if (went.some(({ kind }) => kind === 'handedOver' || kind === 'stoodUnprompted')) return outcome;
  // A Kafka follower logs the same transition whether its timer ran out or the leader resigned.
  const unexplained = evidence.parts.profile.logsSparsely === true ? missed.filter(({ kind }) => kind !== 'timerFired') : [];
  const byTimer = missed.filter(
    (item) =>
      !unexplained.includes(item) &&
      evidence.find('takesOver', item.at - 100, item.latest, item.by).length === 0 &&
      candidacies.some(({ by, at }) => by === item.by && Math.abs(at - item.at) < 100),
  );
  const isCoveredByTimeouts = byTimer.length > 0 && candidacies.length <= byTimer.length + 1;
  // A candidate logs its requests just before it reports the loss.
  const start = old === undefined && next === undefined ? -Infinity : Math.max(from, since - (evidence.parts.isTimed ? 10 : 0));
  const elections =
    next !== undefined && (isCoveredByTimeouts || candidacies.length === 0)
      ? []
      : summarizeElections(evidence, start, until, next !== undefined, next?.isResumed === true ? undefined : old?.term);
  // NuRaft's leader reports a lost majority when it wakes from a freeze, long after it was replaced.
  const isAfterElection = evidence.parts.profile.logsSparsely === true && end?.kind === 'quorumLost' && end.at > until;
  const isGivingUp = isAfterElection || end?.kind === 'follower' || end?.kind === 'missed' || end?.kind === 'deposed';
  const gaveUp = isGivingUp && isStepDownLogged(context) ? end : undefined;
  const unanswered = (leader === undefined ? [] : evidence.find('noContact', from, end?.latest ?? until, leader)).filter(
    ({ by, peer, latest }) => !evidence.find('linkUp', latest + 1, noticed.at - 1, by).some((line) => line.peer === peer),
  );
  return [
    ...buildLeaderLossStatement('noContact', unanswered),
    ...buildLeaderLossStatement('quorumLost', [end?.kind === 'quorumLost' && !isAfterElection ? end : undefined]),
    ...buildLeaderLossStatement('missed', byTimer, { whom: leader === undefined ? [] : [leader] }),
    ...buildLeaderLossStatement('lostLeader', unexplained),
    ...elections,
    ...outcome,
    ...buildLeaderLossStatement('gaveUp', [gaveUp], { at: (cause === 'stalled' ? gaveUp?.latest : gaveUp?.at) ?? 0 }),
  ];
}

/** Returns statements about the causes that the logs rule out. */
function ruledOutStatements(context: plain.LeaderLossFacts, { cause, who, rivals = [], wasnt = [] }: LossDiagnosis): LeaderLossStatement[] {
  const { evidence, old, from, until } = context;
  const end = old?.end;
  const keptRunning =
    end !== undefined &&
    end.kind !== 'start' &&
    end.kind !== 'crash' &&
    // A new process also logs that it is a follower, and a filter may have removed its start. But only a leader steps down.
    (evidence.parts.unfiltered.has(end.by) || end.kind === 'quorumLost' || end.kind === 'deposed') &&
    (evidence.parts.profile.logsSparsely !== true || evidence.all('start', end.by).length > 0) &&
    cause !== 'ended' &&
    !(rivals.includes('ended') && who.includes(end.by)) &&
    wasnt.length === 0 &&
    isStepDownLogged(context) &&
    evidence.parts.linesByMember.size > 0;
  return [
    ...buildLeaderLossStatement('notEnded', keptRunning ? [end] : []),
    ...buildLeaderLossStatement(
      'notClock',
      cause === 'clock' ? [] : clockDifferences(context.states, evidence.find('clockApart', from - 60_000, until + 60_000)),
    ),
    ...buildLeaderLossStatement('notRaft', evidence.find('lock', from, until + 60_000)),
  ];
}

/** Drops the reports of a clock difference that follow an absence, because etcd's prober takes a delayed reply for one. */
export function clockDifferences(states: MemberStateIndex, lines: readonly LossEvidenceLine[]): LossEvidenceLine[] {
  const hadHung = (member: string, at: number): boolean =>
    states.spansOf(member, at - 60_000, at).some(({ state }) => state === 'frozen' || state === 'unreachable');
  return lines.filter(({ by, peer = by, at }) => !hadHung(by, at) && !hadHung(peer, at));
}
