/** Recognises a leader that wakes from a freeze, and acts as the leader for a moment although it was lost before. */
import { ORDER_MS, REPEAT_MS } from './connectionErrors.ts';
import { type EvidenceIndex, loggedActivityStartTime, type LossEvidenceLine } from './evidenceIndex.ts';
import { WAKING_MS } from './stateIndex.ts';

interface KnownLeader {
  readonly leader: string;
  readonly proof: LossEvidenceLine;
}

/**
 * Returns the index of the first of the `known` leaders that came after the writer of `line`, or -1 if the lines don't show one.
 * @param line the first that shows its writer as a leader. It isn't about an election
 */
export function findSuccessorOfWokenLeader(evidence: EvidenceIndex, line: LossEvidenceLine, known: readonly KnownLeader[]): number {
  const { by, at, latest } = line;
  const late = evidence.find('lateHeartbeat', at - WAKING_MS, latest + WAKING_MS, by).map(loggedActivityStartTime);
  const silentSince = Math.min(...late);
  return known.findIndex((other) => other.leader !== by && (silentSince < other.proof.at || goesOnToFollow(evidence, line, other)));
}

/** Returns whether the next leader that the writer of `line` names is this one, whose own log shows no election in between. */
function goesOnToFollow(evidence: EvidenceIndex, { by, at }: LossEvidenceLine, { leader, proof }: KnownLeader): boolean {
  const named = evidence.find(['missed', 'follows'], at, Infinity, by).find(({ peer }) => peer !== undefined && peer !== by);
  if (named?.peer !== leader || !evidence.parts.unfiltered.has(leader)) return false;
  return evidence.find(['won', 'acquired', 'start'], proof.latest + 1, named.at, leader).length === 0;
}

/**
 * Returns whether a leader with a lease logged nothing from a follower's `campaign` until just before its own `end`. Had it been running, it
 * would have refused the vote at once, or have reported that it couldn't reach the follower.
 */
export function wasSilentDuringCampaign(evidence: EvidenceIndex, end: LossEvidenceLine, campaign: LossEvidenceLine | undefined): boolean {
  const { profile, unfiltered, isTimed } = evidence.parts;
  if (campaign === undefined || profile.hasLeaderLease !== true || !isTimed || !unfiltered.has(end.by)) return false;
  const before = evidence.lineBefore(end.by, end.at - ORDER_MS);
  const wasReported = evidence.find('noContact', campaign.at - REPEAT_MS, end.at, end.by).some(({ peer }) => peer === campaign.by);
  return end.at - campaign.latest > 2 * ORDER_MS && before !== undefined && before.latest < campaign.at && !wasReported;
}

/** Returns whether a leader cast this vote on waking from a freeze, when the election may have been over for long. */
export function isCastOnWaking(evidence: EvidenceIndex, { by, at, latest }: LossEvidenceLine): boolean {
  return evidence.find('lateHeartbeat', at - WAKING_MS, latest + WAKING_MS, by).some(({ ms = 0 }) => ms > 2 * evidence.electionTimeout.ms);
}
