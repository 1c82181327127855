/** Finds how far back an outage may reach if the members that report it noticed it late. */
import { isTimeoutHealedAtOnce, ORDER_MS } from './connectionErrors.ts';
import type { LogTimeMs } from '../timestamps.ts';
import { type EvidenceIndex, type LossEvidenceLine, type MemberLogLine, membersThatLoggedLines } from './evidenceIndex.ts';
import type { LeaderTenure } from './leaderTenures.ts';
import { WAKING_MS } from './stateIndex.ts';

/**
 * Returns the first report before `time` whose writer was still campaigning then, while the leader and the members that reported later
 * logged nothing. They may have been frozen, and have noticed the loss only on waking.
 */
export function uncontradictedReport(
  evidence: EvidenceIndex,
  { leader }: LeaderTenure,
  reports: readonly LossEvidenceLine[],
  time: LogTimeMs,
): LossEvidenceLine | undefined {
  const others = [leader, ...membersThatLoggedLines(reports.filter(({ at }) => at >= time))];
  return reports.find(
    ({ by, at }) =>
      at < time &&
      evidence.find(['stands', 'timerFired'], time, time + 3 * evidence.electionTimeout.ms, by).length > 0 &&
      evidence.find('content', at, time).length === 0 &&
      others.every((name) => (evidence.lineFrom(name, at)?.at ?? Infinity) >= time),
  );
}

/** A member that wakes up reports the loss and hears of the next leader almost at once. If it did, returns its last line before that. */
export function lineBeforeWaking(
  evidence: EvidenceIndex,
  { by, at }: MemberLogLine,
  next: LeaderTenure | undefined,
): MemberLogLine | undefined {
  const isAtOnce = next?.proof.kind === 'announced' && next.proof.by === by && next.proof.at - at < WAKING_MS;
  return isAtOnce ? evidence.lineBefore(by, at - WAKING_MS) : undefined;
}

/**
 * A running leader with a lease names the voters that it can't reach when it steps down. After a long freeze, it does so only at level
 * debug. If it named none, and had been silent, returns its last line before that silence.
 */
export function lineBeforeLateStepDown(evidence: EvidenceIndex, { kind, by, at, latest }: LossEvidenceLine): MemberLogLine | undefined {
  const { profile, isTimed } = evidence.parts;
  if (kind !== 'quorumLost' || profile.hasLeaderLease !== true || !isTimed) return undefined;
  const since = at - evidence.electionTimeout.ms;
  const before = evidence.lineBefore(by, at - ORDER_MS);
  return before !== undefined && before.latest < since && evidence.find('noContact', since, latest, by).length === 0 ? before : undefined;
}

/**
 * If a leader steps down late just as the loss is noticed, the member that noticed it may have been frozen too. Returns the last line that
 * either of them logged before that.
 */
export function lineBeforeJointWaking(
  evidence: EvidenceIndex,
  stepDown: LossEvidenceLine,
  noticed: MemberLogLine,
): MemberLogLine | undefined {
  const ofLeader = lineBeforeLateStepDown(evidence, stepDown);
  if (ofLeader === undefined || stepDown.at - noticed.latest > WAKING_MS) return undefined;
  const ofWitness = noticed.by === stepDown.by ? undefined : evidence.lineBefore(noticed.by, noticed.at - WAKING_MS);
  return ofWitness !== undefined && ofWitness.at > ofLeader.at ? ofWitness : ofLeader;
}

/**
 * After a freeze or a partition, an etcd member reads old heartbeats, so its timer doesn't date the loss. If that may be so for every
 * report, and the leader's log doesn't date the loss either, returns the last line from before the delay.
 */
export function lineBeforeDelayedReports(
  evidence: EvidenceIndex,
  old: LeaderTenure,
  reports: readonly LossEvidenceLine[],
): MemberLogLine | undefined {
  const { profile, isTimed } = evidence.parts;
  if (profile.product !== 'etcd' || !isTimed || (old.end !== undefined && old.end.kind !== 'start')) return undefined;
  const lines = reports.flatMap((report) => lineBeforeDelay(evidence, old, report) ?? []);
  // The leader may have lost its majority with the first of them.
  return lines.length < reports.length ? undefined : lines.toSorted((a, b) => a.at - b.at)[0];
}

function lineBeforeDelay(
  evidence: EvidenceIndex,
  { leader, proof }: LeaderTenure,
  { by, at, latest }: LossEvidenceLine,
): MemberLogLine | undefined {
  const timerStart = at - evidence.parts.profile.reactions.followerTimeout * evidence.electionTimeout.ms - ORDER_MS;
  const found = evidence.lastUpTo(['follows'], at - 1, by);
  const before = found && evidence.lastUpTo(['follows'], found.at - 1, by);
  // The member found its leader again, but only for one run of its timer.
  if (found?.peer === leader && found.latest >= timerStart && before !== undefined && before.term === found.term)
    return evidence.find('missed', before.at, found.at, by).at(-1);
  const since = proof.kind === 'won' || proof.kind === 'follows' ? Math.max(timerStart, proof.at) : timerStart;
  const lines = evidence.find(['link', 'content', 'askedBy'], since, latest + ORDER_MS, by);
  const sign = lines.find((line) => suggestsDelay(evidence, leader, line, lines));
  return sign && evidence.lineBefore(by, Math.min(at, sign.at) - WAKING_MS);
}

/** Returns whether one of a member's `lines` suggests that it is only now learning of earlier events. */
function suggestsDelay(evidence: EvidenceIndex, leader: string, line: LossEvidenceLine, lines: readonly LossEvidenceLine[]): boolean {
  const { kind, peer, at, term = Infinity, error } = line;
  // Its leader has already stepped down and timed out, unless it has just restarted.
  if (kind === 'content') return peer === leader && !lines.some((other) => other.error === 'closed' && other.peer === leader);
  // A candidate waits for an election timeout between two terms.
  if (kind === 'askedBy')
    return lines.some(
      (next) => next.kind === kind && next.peer === peer && (next.term ?? 0) > term && next.at - at < evidence.electionTimeout.ms / 2,
    );
  // Another follower's end alone doesn't silence the leader, unless this member was missing too.
  if (error === 'closed')
    return !evidence.parts.linesByMember.has(leader) && !lines.some((other) => other.kind === 'link' && other.peer === leader);
  return isTimeoutHealedAtOnce(evidence, line);
}
