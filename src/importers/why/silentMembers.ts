/** Finds the times at which an etcd member logged nothing, although a running one would have had to. */
import type { LogTimeMs } from '../timestamps.ts';
import { reportsLeaderLoss, silenceLimitMs } from './absences.ts';
import { ORDER_MS } from './connectionErrors.ts';
import { type EvidenceIndex, loggedActivityStartTime, type LossEvidenceLine } from './evidenceIndex.ts';
import { WAKING_MS } from './stateIndex.ts';

/**
 * Finds a long gap in a leader's heartbeats that includes `time` or has just ended, and in which its follower logged nothing until
 * `time`. Returns when the gap began, and when the follower's timer was due at the latest.
 * @param follows the line in which the follower named its leader
 */
export function findUnnoticedStall(
  evidence: EvidenceIndex,
  follows: LossEvidenceLine,
  time: LogTimeMs,
): { readonly from: LogTimeMs; readonly dueAt: LogTimeMs } | undefined {
  const { by, peer: leader = by } = follows;
  const late = leader === by ? undefined : evidence.firstFrom('lateHeartbeat', time - WAKING_MS, leader);
  if (late === undefined) return undefined;
  const from = loggedActivityStartTime(late);
  if (from < follows.at || Math.min(time, late.at) - from <= silenceLimitMs(evidence)) return undefined;
  const woke = evidence.lineFrom(by, from + ORDER_MS);
  if (woke === undefined || Math.abs(woke.at - time) > WAKING_MS || !reportsLeaderLoss(evidence, by, from)) return undefined;
  return { from, dueAt: from + evidence.parts.profile.reactions.followerTimeout * evidence.electionTimeout.ms };
}
