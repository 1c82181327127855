/**
 * Recognises the heartbeats that were delayed by a freeze or a partition. A hashicorp/raft candidate that reads one logs that it follows the
 * sender, without a term, although the sender may have stopped leading long before.
 */
import { ORDER_MS } from './connectionErrors.ts';
import type { EvidenceIndex, LossEvidenceLine } from './evidenceIndex.ts';
import { WAKING_MS } from './stateIndex.ts';

/**
 * Returns whether a line in which a member names its leader fails to show that this leader was back in office.
 * @param missed the line in which the member had reported losing that leader
 * @param end the line in which that leader stopped leading
 */
export function isStaleHeartbeat(
  evidence: EvidenceIndex,
  follows: LossEvidenceLine,
  missed: LossEvidenceLine | undefined,
  end: LossEvidenceLine | undefined,
): boolean {
  const { profile, isTimed } = evidence.parts;
  if (follows.kind !== 'follows' || follows.term !== undefined || profile.followerNamesLeader !== 'whenLost' || !isTimed) return false;
  // A leader that has lost its majority waits for an election timeout before it campaigns.
  if (end?.kind === 'quorumLost' && follows.latest - end.at < evidence.electionTimeout.ms) return true;
  return missed !== undefined && isLostAgainAtOnce(evidence, follows) && (end !== undefined || !ledMeanwhile(evidence, missed, follows));
}

/** Returns whether the leader kept logging, or another member kept it, while one member missed it. That member was then merely cut off. */
function ledMeanwhile(evidence: EvidenceIndex, missed: LossEvidenceLine, { peer = '', at }: LossEvidenceLine): boolean {
  const [from, to] = [missed.latest + ORDER_MS, at - WAKING_MS];
  return (evidence.lineFrom(peer, from)?.at ?? Infinity) < to || evidence.find('content', from, to).length > 0;
}

/** Returns whether a member kept its leader for only one run of its timer, and then showed no sign of another member's election. */
function isLostAgainAtOnce(evidence: EvidenceIndex, { by, peer, at, latest }: LossEvidenceLine): boolean {
  const timerMs = evidence.parts.profile.reactions.followerTimeout * evidence.electionTimeout.ms;
  const again = evidence.find('missed', latest + 1, latest + timerMs + ORDER_MS, by)[0];
  if (again === undefined || again.peer !== peer) return false;
  const [before, after] = [evidence.lastUpTo(['stands'], at, by), evidence.firstFrom('stands', again.at, by)];
  return (after?.term ?? 0) <= (before?.term ?? Infinity) + 1;
}
