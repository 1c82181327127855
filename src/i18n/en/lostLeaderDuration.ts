/** Says for how long a cluster had no leader, and what missing logs leave open about that. */
import { isAboutCandidates, type LeaderChange, type LeaderChangeReport } from '../../importers/why/leaderReport.ts';
import { formatDuration, formatDurationRange, formatMemberNames, joinSentences, leaderChangeHasStatement } from './lostLeaderClauses.ts';

/** Names the members whose logs are missing, as the subject of a sentence. */
function membersWithoutLogs({ coverage: { missing, hasUnnamed } }: LeaderChangeReport): string {
  return missing.length === 0 || hasUnnamed ? 'Other nodes' : formatMemberNames(missing);
}

export function withoutLeader(report: LeaderChangeReport, change: LeaderChange): string {
  const { to, withoutLeaderMs, leaderlessUntil, leaderless, until, at } = change;
  const [least = 0] = withoutLeaderMs ?? [];
  const isSkipping = leaderChangeHasStatement(change, 'termsSkipped');
  const orLonger = change.mayBeLonger ? ', or longer if the nodes that noticed it had been frozen' : '';
  if (to !== null && withoutLeaderMs === null) return '';
  if (to !== null && withoutLeaderMs !== null)
    return change.isDated && !isSkipping && (least > 0 || !leaderChangeHasStatement(change, 'handOverBegun'))
      ? `No node led for ${formatDurationRange(withoutLeaderMs)}${orLonger}.`
      : `The exact time without a leader isn’t logged (${formatDurationRange(withoutLeaderMs)}${orLonger}).`;
  if (leaderlessUntil !== null && leaderlessUntil >= until)
    return `No node leads as of the last line${withoutLeaderMs === null || isSkipping || until - at < 1 ? '' : `, ${formatDuration(until - at)} later`}.`;
  if (least >= report.electionTimeout.ms) return `No node led for at least ${formatDuration(least)}, and no line shows a new leader.`;
  const known =
    leaderless === null || leaderless.ms < 1
      ? ''
      : `${formatMemberNames([leaderless.who])} knew no leader for ${formatDuration(leaderless.ms)}.`;
  const mayLeadOn =
    change.loss === 'reported' &&
    ['unknown', 'network'].includes(change.cause) &&
    change.missing.every(({ state }) => state === 'unreachable') &&
    !report.coverage.lacksMajority;
  const kept = mayLeadOn ? `${formatMemberNames([change.from ?? ''])} may have kept leading the others.` : '';
  return joinSentences(known, othersMayLead(report, change) || 'No line shows a new leader.', kept);
}

export function othersMayLead(report: LeaderChangeReport, { loss, went, cause, who, isTie }: LeaderChange): string {
  // A node that asks for votes has no leader, whoever logged the request.
  const candidates = went.findLast(isAboutCandidates)?.who.length ?? 0;
  if (cause === 'ended' && isTie !== true && who.length >= Math.max(3, report.members.length) / 2) return '';
  if (!report.coverage.lacksMajority || candidates >= Math.max(3, report.members.length) / 2) return '';
  return `${membersWithoutLogs(report)}, whose logs are missing, may have ${loss === 'reported' ? 'kept it or elected another' : 'elected a leader'}.`;
}

export function clockChangeDoubt(change: LeaderChange | undefined): string {
  return change?.maySpanClockChange === true
    ? 'The duration is in doubt, and may be an hour too long: the times have no zone, and all logs are silent in an hour that some clocks skip for daylight saving time.'
    : '';
}

/** Formats the time without a leader for the table of changes. If the logs begin or end without a leader, there is no upper bound. */
export function formatLeaderlessTime({
  from,
  to,
  withoutLeaderMs,
  mayBeLonger,
  maySpanClockChange,
  leaderlessUntil,
  until,
}: LeaderChange): string {
  if (leaderlessUntil !== null && leaderlessUntil >= until) return 'not over';
  if (withoutLeaderMs === null) return 'unknown';
  const doubt = maySpanClockChange === true ? ' unless the clocks changed' : '';
  if (from !== null && to !== null) return formatDurationRange(withoutLeaderMs) + (doubt || (mayBeLonger ? ' unless noticed late' : ''));
  return withoutLeaderMs[0] < 1 ? 'unknown' : `at least ${formatDuration(withoutLeaderMs[0])}${doubt}`;
}
