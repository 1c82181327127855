/** Recognises a former leader that wakes from a freeze, and acts as the leader for a moment although it was replaced before. */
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
