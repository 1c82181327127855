/**
 * Determines how well the logs cover one loss of a leader: whether they show the leader stepping down, and how long before that
 * the loss can have started.
 */
import type { LogTimeMs } from '../timestamps.ts';
import type { LossEvidenceLine } from './evidenceIndex.ts';
import { membersToBlockMajority } from './logCoverage.ts';
import { isElectionLogged } from './leaderTenures.ts';
import type { LeaderLossFacts } from './explicitCauses.ts';
import { isNotRunning } from './stateIndex.ts';

/** The lines about one event are all logged within this time. */
const SAME_EVENT_MS = 100;

/**
 * Returns whether the first sign of a lost leader in imported logs comes after terms that those logs don't mention. The lines
 * around that sign then belong to a later election.
 */
export const isNoticedAfterSkippedTerms = ({ skipped: [skip], noticed }: LeaderLossFacts): boolean =>
  skip !== undefined && noticed.latest >= skip.after.at;

/**
 * Returns whether `end`, the log line that ends an old leader's tenure, marks the moment at which it stopped leading. A defeated
 * candidate and a new process also log "became follower", so that line counts only if the log shows that the member led until
 * then.
 */
export function isStepDownLogged({ evidence, old, noticed, timeout, skipped }: LeaderLossFacts): boolean {
  const end = old?.end;
  if (old === undefined || end === undefined) return false;
  if ((end.kind !== 'follower' && end.kind !== 'stands' && end.kind !== 'timerFired') || evidence.parts.linesByMember.size === 0)
    return true;
  if (end.kind !== 'follower') return false;
  const near = (...kinds: LossEvidenceLine['kind'][]): LossEvidenceLine[] =>
    evidence.find(kinds, end.at - SAME_EVENT_MS, end.latest + SAME_EVENT_MS, end.by);
  if (near('missed').some(({ peer }) => peer === end.by) || near('quorumLost', 'deposed').length > 0) return true;
  const isCovered = old.proof.by === end.by || evidence.lineBefore(end.by, noticed.at - timeout) !== undefined;
  const isDeposed = near('laterAnswer', 'laterRequest', 'follows').length > 0;
  return skipped.some(({ after }) => after.at <= end.latest) ? isCovered && isDeposed : isCovered || isDeposed;
}

/**
 * Returns whether the loss of a leader was noticed within a few election timeouts, which is the case if a timer triggered the log
 * line that shows it.
 *
 * A member that only hears of a later term may have been frozen for any length of time. So may a member whose timer fires. That
 * matters only if so many others were down that the majority depended on this member, because the cluster then had no leader
 * while it was frozen.
 */
export function isLossNoticedPromptly(context: LeaderLossFacts): boolean {
  const { evidence, old, noticed, absent } = context;
  if (old === undefined || noticed.kind === 'quorumLost') return true;
  if (isNoticedAfterSkippedTerms(context)) return false;
  // A member that has found no leader since its start doesn't know when the old one went.
  const isAfterStart = ({ kind, at, by }: LossEvidenceLine): boolean =>
    kind === 'timerFired' &&
    evidence.parts.profile.followerNamesLeader !== 'whenLost' &&
    // In whole seconds, the next leader can have the same time as the timer.
    [at, at - 1].some((time) => evidence.lastUpTo(['start', 'follows'], time, by)?.kind === 'start');
  const missed = context.missed.filter((line) => !isAfterStart(line));
  const needed = membersToBlockMajority(evidence, context.voters);
  if (missed.length >= needed) return true;
  const isByTimer = ({ kind, term, at, latest, by }: LossEvidenceLine): boolean =>
    kind === 'timerFired' ||
    // With pre-vote, a member whose timer fires loses its leader but stays in the same term.
    (term !== undefined && term === old.term) ||
    evidence.find(['timerFired', 'stands'], at - SAME_EVENT_MS, latest + SAME_EVENT_MS, by).length > 0;
  return missed.some(isByTimer) && absent.filter(isNotRunning).length + 1 < needed;
}

/**
 * Returns the latest time at which the logs show the old leader still leading, or -Infinity if they never do. The evidence is
 * either its election, or an unfiltered log that continued for longer than an election timer runs without reporting the loss.
 * @param waitedMs the longest time that a running member takes to notice a loss
 */
export function lastKnownLeadingTime(context: LeaderLossFacts, waitedMs: number): LogTimeMs {
  const { evidence, old, noticed, timeout } = context;
  if (old === undefined) return -Infinity;
  // Any other proof, such as a line saying that the leader was lost, can be logged long after it stopped leading.
  const proved = isElectionLogged(old) ? old.proof.at : -Infinity;
  const hasTimer = !evidence.parts.voterLists.isNonVoter(noticed.by, noticed.at);
  const wouldReport = (noticed.kind === 'missed' && hasTimer) || (noticed === old.end && isStepDownLogged(context));
  const line =
    wouldReport && evidence.parts.unfiltered.has(noticed.by) ? evidence.lineBefore(noticed.by, noticed.at - waitedMs - timeout) : undefined;
  return Math.min(noticed.at, Math.max(proved, (line?.at ?? -Infinity) - waitedMs));
}
