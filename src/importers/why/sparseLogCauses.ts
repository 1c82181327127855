/**
 * Diagnoses a lost leader in systems whose members can lose their leader or their majority without logging it. There, silence proves
 * little, so these rules rest on lines that are present, and name every cause that fits them.
 */
import { isReopenedAtOnce } from './connectionErrors.ts';
import { buildLeaderLossStatement, type EvidenceIndex, type LossEvidenceLine, membersThatLoggedLines } from './evidenceIndex.ts';
import { diagnoseLeaderStopped, type LeaderLossCauseDetector, type LeaderLossFacts } from './explicitCauses.ts';
import type { StatedReason } from './leaderReport.ts';
import { isAnyLogMissing, logIncludesStepDowns, membersToBlockMajority } from './logCoverage.ts';
import { isNoticedAfterSkippedTerms } from './lossEvidence.ts';
import { diagnoseMajorityMissing } from './missingMembers.ts';
import { isNotRunning } from './stateIndex.ts';

/** The members' lines about one event are all logged within this time. */
const SAME_EVENT_MS = 1000;
/** A server that shuts down in order keeps running for up to this long. MongoDB waits 15 s for its clients. */
const SHUTDOWN_MS = 30_000;

/** Returns the errors about the leader from the time in which its followers were waiting for it. */
function errorsAboutLeader({ evidence, states, leader, old, noticed, timeout }: LeaderLossFacts): LossEvidenceLine[] {
  const waited = (evidence.parts.profile.reactions.followerTimeout + 1) * timeout;
  // Without a majority, a follower may report the loss much later. The errors then go on from the leader's absence until that report.
  const absentSince = (leader === undefined ? undefined : states.absenceAt(leader, noticed.at))?.from ?? Infinity;
  const since = Math.max(
    Math.min(noticed.at - waited, absentSince),
    old?.proof.kind === 'won' || old?.proof.kind === 'follows' ? old.proof.at : -Infinity,
  );
  // If the leader's restart is the first sign of the loss, later errors are about a process that isn't listening yet.
  const restartedAt = old?.end?.kind === 'start' && old.end === noticed ? noticed.at : Infinity;
  return evidence
    .find('link', since, noticed.latest + SAME_EVENT_MS)
    .filter((line) => line.peer === leader && line.at < restartedAt && !isReopenedAtOnce(evidence, line));
}

/** Erlang gives up on a node after 45 to 75 s of silence. By then, Ra has long replaced the leaders on it. */
function lateTimeouts({ evidence, leader, old, noticed }: LeaderLossFacts): LossEvidenceLine[] {
  if (evidence.parts.profile.product !== 'rabbitmq') return [];
  const errors = evidence.find('link', noticed.at + 35_000, Math.min(noticed.at + 75_000, old?.end?.at ?? Infinity));
  return errors.filter(({ peer, error }) => peer === leader && error === 'timeout');
}

const statedBy = (evidence: EvidenceIndex, member: string, reason: StatedReason, from: number, to: number): LossEvidenceLine[] =>
  evidence.find('stated', from, to, member).filter(({ detail }) => detail === reason);

/** Returns whether the logs begin with a member being asked to take over. Only a leader that is running and in reach can ask that. */
const beginsWithTakeover = ({ evidence, old, noticed }: LeaderLossFacts): boolean =>
  old === undefined && evidence.find('takesOver', noticed.at - SAME_EVENT_MS, noticed.latest, noticed.by).length > 0;

/** Cause rule: another member reports that the leader was shutting down. */
const diagnoseReportedShutdown: LeaderLossCauseDetector = (context) => {
  const { evidence, noticed, missed } = context;
  const reports = evidence.find('peerStopping', noticed.at - SAME_EVENT_MS, noticed.latest + 3 * SAME_EVENT_MS);
  const leader = beginsWithTakeover(context) ? reports[0]?.peer : context.leader;
  const lines = [...reports.filter(({ peer }) => peer === leader), ...missed.filter(({ detail }) => detail === 'leaderStopping')];
  if (leader === undefined || lines.length === 0) return undefined;
  // To drain a node, RabbitMQ stops only its queues.
  const asked = statedBy(evidence, leader, 'askedToStepDown', noticed.at - SHUTDOWN_MS, noticed.latest + SAME_EVENT_MS);
  if (asked.length > 0 && evidence.parts.profile.hostsManyGroups === true)
    return { cause: 'moved', certain: true, who: [leader], went: buildLeaderLossStatement('askedToStepDown', asked) };
  // MongoDB's operators ask for a step-down first, and stop the member right after it.
  if (asked.some(({ at }) => at >= noticed.at - SAME_EVENT_MS)) return undefined;
  return {
    cause: 'stopped',
    certain: false,
    rivals: ['ended'],
    who: [leader],
    went: buildLeaderLossStatement('peerStopping', lines, { whom: [leader] }),
  };
};

/** Cause rule: the leader handed over. A shutdown does that too, so this is certain only if it was asked to, or kept running. */
const diagnoseHandOver: LeaderLossCauseDetector = ({ evidence, leader, old, noticed, next }) => {
  const around = [noticed.at - SAME_EVENT_MS, noticed.latest + SAME_EVENT_MS] as const;
  if (leader === undefined || next === undefined || next.proof.at > around[1] + 2 * SAME_EVENT_MS) return undefined;
  const given = evidence.find('handsOver', ...around, leader).filter(({ peer = next.leader }) => peer === next.leader);
  const lines = [...given, ...evidence.find('takesOver', ...around, next.leader)];
  if (lines.length === 0 || evidence.find('handOverFailed', ...around, leader).length > 0) return undefined;
  // The successor's line doesn't say who handed over to it.
  if (given.length === 0 && next.term !== (old?.term ?? NaN) + 1 && old?.proof.by !== next.leader) return undefined;
  const keptRunning =
    evidence.parts.unfiltered.has(leader) &&
    evidence.find(['follows', 'votes'], noticed.at, noticed.latest + SHUTDOWN_MS, leader).length > 0 &&
    evidence.find(['signal', 'start'], around[0], noticed.latest + SHUTDOWN_MS, leader).length === 0;
  const certain = given.length > 0 && (keptRunning || statedBy(evidence, leader, 'askedToStepDown', ...around).length > 0);
  const went = buildLeaderLossStatement('handedOver', lines, { who: [leader], whom: [next.leader] });
  return { cause: 'moved', certain, rivals: ['stopped'], who: [leader], went };
};

/** Returns whether the old leader stepped down during the election that replaced it, so that it was running and in reach until then. */
const isUnseated = ({ old, next }: LeaderLossFacts): boolean =>
  (old?.end?.kind === 'follower' || old?.end?.kind === 'deposed') &&
  next?.proof.kind === 'won' &&
  Math.abs(next.proof.at - old.end.at) < SAME_EVENT_MS;

/** Cause rule: the leader stepped down because a change of members left it out. */
const diagnoseLeaderRemoved: LeaderLossCauseDetector = ({ evidence, leader, noticed }) => {
  const lines = evidence
    .find(['deposed', 'removed'], noticed.at - SAME_EVENT_MS, noticed.latest + SAME_EVENT_MS)
    .filter(({ kind, by, peer, detail }) => by === leader && (kind === 'removed' ? peer === undefined : detail === 'notMember'));
  const went = buildLeaderLossStatement('removed', lines);
  return went[0] && { cause: 'members', certain: true, who: went[0].who, went };
};

/** Cause rule: a member with a higher priority replaced a working primary. */
const diagnosePriorityTakeover: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, next, until } = context;
  if (leader === undefined || next === undefined || !isUnseated(context)) return undefined;
  const went = buildLeaderLossStatement(
    'higherPriority',
    statedBy(evidence, next.leader, 'higherPriority', until - 2 * SAME_EVENT_MS, until),
  );
  return went.length === 0 ? undefined : { cause: 'moved', certain: true, who: [leader], went };
};

/** Cause rule: a member that had been away campaigned before it heard from the leader. Ra grants it a pre-vote even so. */
const diagnoseReturningMember: LeaderLossCauseDetector = (context) => {
  const { evidence, states, leader, old, next, until, missed, absent, timeout } = context;
  if (old?.end?.kind !== 'follower' || next?.proof.kind !== 'won' || next.term !== (old.term ?? NaN) + 1) return undefined;
  const [peer, end] = [next.leader, old.end];
  const later = evidence
    .find(['laterAnswer', 'laterRequest'], end.at - SAME_EVENT_MS, end.latest, leader)
    .filter((line) => line.peer === peer);
  // If the majority depended on the old leader, the election may have waited for it.
  const wasLost = [...missed, ...errorsAboutLeader(context)].some(({ by }) => by !== peer) || absent.some(({ member }) => member !== peer);
  if (later.length === 0 || wasLost) return undefined;
  const since = Math.max(old.proof.at, until - 2 * timeout);
  const away = [
    ...states.spansOf(peer, since, until).flatMap((span) => (span.state === 'unreachable' ? span.evidence : [])),
    ...buildLeaderLossStatement('restarted', evidence.find('start', since, until, peer).slice(-1)),
  ];
  // The returning member may reconnect to the leader last.
  if (!isUnseated(context) && (away.length === 0 || Math.abs(end.at - until) > 2 * timeout)) return undefined;
  const went = [...away, ...buildLeaderLossStatement('laterTerm', later)];
  return { cause: 'disturbed', certain: false, rivals: away.length > 0 ? [] : ['network'], isTie: away.length === 0, who: [peer], went };
};

/** Cause rule: the leader and the others each reported the other side unreachable, and the others elected a successor meanwhile. */
const diagnoseLeaderCutOff: LeaderLossCauseDetector = ({ evidence, leader, old, next, noticed, from, timeout, quorumLost, voters }) => {
  if (leader === undefined || next === undefined || next.leader === leader) return undefined;
  const to = Math.min(
    noticed.latest + evidence.parts.profile.reactions.followerSilence * timeout,
    evidence.firstFrom('start', from, leader)?.at ?? Infinity,
  );
  const errors = evidence.find('link', from, to).filter(({ error }) => error === 'timeout' || error === 'noRoute');
  // A frozen leader reports its errors when it wakes, just before it hears of the later term.
  const ranUntil = quorumLost?.at ?? (old?.end?.at ?? Infinity) - timeout;
  const own = errors.filter(({ by, at }) => by === leader && at <= ranUntil);
  const others = errors.filter(({ peer }) => peer === leader);
  if (next.proof.at > to || others.length === 0 || new Set(own.map(({ peer }) => peer)).size < membersToBlockMajority(evidence, voters))
    return undefined;
  if (
    quorumLost !== undefined &&
    evidence.find(['linkUp', 'follows'], quorumLost.at - SAME_EVENT_MS, quorumLost.at + SAME_EVENT_MS, leader).length > 0
  )
    return undefined;
  const went = [own, others].flatMap((lines) => buildLeaderLossStatement('unreachable', lines));
  return { cause: 'network', certain: false, rivals: ['stalled'], who: [leader], went };
};

/** Cause rule: the leader's process ended. This is certain if its address refused connections, and its next line is a start. */
const diagnoseProcessEnded: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, old, noticed, from, until, timeout } = context;
  if (leader === undefined) return undefined;
  const who = [leader];
  const crashes = evidence.find('crash', from, noticed.latest, leader);
  if (crashes.length > 0) return { cause: 'ended', certain: true, who, went: buildLeaderLossStatement('crashed', crashes) };
  const errors = errorsAboutLeader(context);
  const [closed = [], refused = []] = ['closed', 'refused'].map((kind) => errors.filter(({ error }) => error === kind));
  const [first] = errors;
  // A dead process doesn't make connections time out.
  if (first === undefined || closed.length + refused.length === 0 || first.error === 'timeout') return undefined;
  const restart = evidence.firstFrom('start', first.at, leader);
  const ranUntil = Math.min(restart?.at ?? Infinity, noticed.latest + timeout, until + SAME_EVENT_MS);
  if (evidence.find(['link', 'quorumLost', 'follower', 'stands'], first.at, ranUntil - 1, leader).length > 0) return undefined;
  const isRestarted = restart !== undefined && old?.end === restart;
  const certain = refused.length > 0 && isRestarted && evidence.find('link', first.at, restart.at - 1, leader).length === 0;
  const went = [
    ...buildLeaderLossStatement('closed', closed),
    ...buildLeaderLossStatement('refused', refused),
    ...buildLeaderLossStatement('restarted', isRestarted ? [restart] : []),
  ];
  return { cause: 'ended', certain, rivals: ['network'], who, went };
};

/** Cause rule: the leader reported only that there is no leader, while too many members were down for a majority. */
const diagnoseUnloggedQuorumLoss: LeaderLossCauseDetector = (context) => {
  const { evidence, states, old, noticed, leader } = context;
  if (old?.end === undefined || old.end !== noticed || evidence.find('leaderless', noticed.at, noticed.latest, leader).length === 0)
    return undefined;
  const down = states.absencesBetween(noticed.at, noticed.at).filter((span) => span.member !== leader && isNotRunning(span));
  const found =
    down.length < membersToBlockMajority(evidence, context.voters)
      ? undefined
      : diagnoseMajorityMissing({ ...context, quorumLost: old.end });
  return found && { ...found, certain: false, rivals: undefined };
};

/** Cause rule: the others stopped hearing the leader, and no line shows that its process had ended. This is never certain. */
const diagnoseLeaderUnheard: LeaderLossCauseDetector = (context) => {
  const { evidence, leader, old, noticed, timeout } = context;
  if (leader === undefined) return undefined;
  const who = [leader];
  const went = buildLeaderLossStatement('unreachable', [...errorsAboutLeader(context), ...lateTimeouts(context)]);
  const end = old?.end?.kind === 'start' ? undefined : old?.end;
  // A leader that steps down as the election starts was in touch with the candidate.
  // Any member of a NATS stream reports a missing majority, also one that stopped leading long before.
  const isLate =
    (end?.kind === 'follower' ||
      (end?.kind === 'leaderless' && end.detail !== 'noMajority' && end.at > context.until + timeout) ||
      end?.kind === 'quorumLost') &&
    evidence.lineBefore(leader, noticed.at) !== undefined &&
    end.at > noticed.latest + SAME_EVENT_MS;
  if (went.length === 0 && !isLate) return undefined;
  const isUnfiltered = evidence.parts.unfiltered.has(leader);
  // A new process logs that it is a follower too, and its start may have been filtered out.
  const ranOn =
    end !== undefined &&
    (end.kind === 'quorumLost' ||
      (isUnfiltered && evidence.all('start', leader).length > 0) ||
      evidence.find(['laterAnswer', 'laterRequest'], end.at - SAME_EVENT_MS, end.latest, leader).length > 0);
  const [last, woke] = [evidence.lineBefore(leader, noticed.at), evidence.lineFrom(leader, noticed.at)];
  const dueBy = noticed.latest + evidence.parts.profile.reactions.leaderSilence * timeout;
  if (ranOn && last !== undefined && woke !== undefined && woke.at > dueBy && (isUnfiltered || end.kind === 'quorumLost')) {
    const silence = buildLeaderLossStatement('silent', isUnfiltered ? [last, woke] : [], { ms: woke.at - last.at });
    return { cause: 'stalled', certain: false, rivals: ['network'], who, went: [...went, ...silence] };
  }
  const restart = buildLeaderLossStatement('restarted', [old?.end?.kind === 'start' ? old.end : undefined]);
  return {
    cause: 'network',
    certain: false,
    rivals: ranOn ? ['stalled'] : ['stalled', 'ended'],
    isTie: true,
    who,
    went: [...went, ...restart],
  };
};

/** Cause rule: a leader that lost its majority, or a member without a known leader, couldn't reach the others. This is never certain. */
const diagnosePeersUnheard: LeaderLossCauseDetector = (context) => {
  const { links, quorumLost, old, noticed, timeout } = context;
  if ((old !== undefined && quorumLost === undefined) || beginsWithTakeover(context)) return undefined;
  const errors = links.filter(
    ({ by, at }) =>
      by === (quorumLost ?? noticed).by && (quorumLost === undefined ? Math.abs(at - noticed.at) <= 3 * timeout : at <= quorumLost.at),
  );
  const went = buildLeaderLossStatement('unreachable', errors);
  const who = went[0]?.whom;
  if (who === undefined) return undefined;
  const [unresolved = [], refused = []] = ['address', 'refused'].map((kind) => errors.filter(({ error }) => error === kind));
  const coversAll = (lines: readonly LossEvidenceLine[]): boolean => who.every((name) => lines.some(({ peer }) => peer === name));
  if (coversAll(unresolved))
    return { cause: 'address', certain: false, rivals: ['ended'], who, went: buildLeaderLossStatement('badAddress', unresolved) };
  if (coversAll(refused))
    return { cause: 'ended', certain: false, rivals: ['network'], who, went: buildLeaderLossStatement('refused', refused) };
  return { cause: 'network', certain: false, rivals: ['stalled', 'ended'], isTie: true, who, went };
};

/**
 * Cause rule: the leader's restart is the first sign of the loss. If its successor restarted too, as after a power failure, its process
 * probably ended in office. Otherwise it may have been frozen or cut off, and replaced, before it ended.
 */
const diagnoseUnnoticedRestart: LeaderLossCauseDetector = ({ evidence, old, next, noticed, until }) => {
  if (old?.end?.kind !== 'start' || old.end !== noticed || !evidence.parts.unfiltered.has(old.leader)) return undefined;
  const [who, restarted] = [[old.leader], buildLeaderLossStatement('restarted', [old.end])];
  if (next?.proof.kind === 'won' && evidence.find('start', old.proof.at, until, next.leader).length > 0)
    return { cause: 'ended', certain: false, rivals: ['stopped'], who, went: restarted };
  // Only NATS's start is the first line of a new process. A stream's leader may have stepped down long before, without a line.
  if (evidence.parts.profile.product !== 'nats' || !logIncludesStepDowns(evidence, old.leader)) return undefined;
  const went = [...buildLeaderLossStatement('logStops', [evidence.lineBefore(old.leader, old.end.at)]), ...restarted];
  return { cause: 'ended', certain: false, rivals: ['stalled', 'network'], isTie: true, who, went };
};

/**
 * Cause rule: the old leader went on beside the new one, since a follower kept returning to it without another win in its log. A single
 * return, or one during the election, may come from a delayed message.
 */
const diagnoseRivalLeaders: LeaderLossCauseDetector = ({ evidence, old, next, until }) => {
  if (old?.proof.kind !== 'won' || next === undefined || old.leader === next.leader) return undefined;
  const wonAgainAt = evidence.firstFrom('won', until, old.leader)?.at ?? Infinity;
  const lines = evidence.find('follows', until, Math.min(old.end?.at ?? Infinity, wonAgainAt - SAME_EVENT_MS));
  // The old leader's log may end early, so only a return that is too quick for an election timer counts.
  const returns = lines.filter(({ by, peer, at }) => {
    const before = evidence.lastUpTo(['follows', 'leaderless'], at - 1, by);
    return (
      peer === old.leader && at > until + SAME_EVENT_MS && before?.peer === next.leader && at - before.at < evidence.electionTimeout.ms
    );
  });
  const whom = membersThatLoggedLines(returns);
  if (returns.length === whom.length) return undefined;
  const [who, ms] = [[old.leader, next.leader], (returns.at(-1)?.at ?? until) - until];
  return { cause: 'unknown', certain: false, who: [], went: buildLeaderLossStatement('rivalLeaders', returns, { who, whom, ms }) };
};

/** The cause rules by priority. The first that matches decides. */
const rules = [
  diagnoseRivalLeaders,
  diagnoseLeaderStopped,
  diagnoseReportedShutdown,
  diagnoseHandOver,
  diagnosePriorityTakeover,
  diagnoseLeaderRemoved,
  diagnoseProcessEnded,
  diagnoseMajorityMissing,
  diagnoseUnloggedQuorumLoss,
  diagnoseReturningMember,
  diagnoseLeaderCutOff,
  diagnoseLeaderUnheard,
  diagnosePeersUnheard,
  diagnoseUnnoticedRestart,
];

/** Returns whether the logs would show it if another member had replaced the old leader before the loss. */
function isLastLeaderKnown(context: LeaderLossFacts): boolean {
  const { evidence, old, next, quorumLost } = context;
  if (quorumLost !== undefined || next?.term === (old?.term ?? NaN) + 1) return true;
  return old !== undefined && !isAnyLogMissing(evidence);
}

export const diagnoseFromSparseLogs: LeaderLossCauseDetector = (context) => {
  // The lines around the loss may then be about another leader.
  if (isNoticedAfterSkippedTerms(context) && context.quorumLost === undefined) return undefined;
  for (const rule of rules) {
    const found = rule(context);
    if (found === undefined) continue;
    return found.certain && isLastLeaderKnown(context)
      ? { ...found, rivals: undefined }
      : { ...found, certain: false, rivals: found.rivals?.length === 0 ? undefined : found.rivals };
  }
  return undefined;
};
