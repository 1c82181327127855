/** Recognises a former leader that wakes from a freeze, and acts as the leader for a moment although it was replaced before. */
import { type EvidenceIndex, loggedActivityStartTime, type LossEvidenceLine } from './evidenceIndex.ts';

/**
 * Returns whether the writer of `line` led before `known`, and not after it.
 * @param line the first that shows its writer as a leader. It isn't about an election
 */
export function isReplacedWhileFrozen(
  evidence: EvidenceIndex,
  line: LossEvidenceLine,
  known: { readonly leader: string; readonly proof: LossEvidenceLine },
): boolean {
  const { kind, by, at } = line;
  if (by === known.leader) return false;
  if (kind === 'lateHeartbeat') return loggedActivityStartTime(line) < known.proof.at;
  if (kind !== 'quorumLost' && kind !== 'deposed') return false;
  // The member goes on to follow the known leader, whose own log shows no election in between.
  const named = evidence.find(['missed', 'follows'], at, Infinity, by).find(({ peer }) => peer !== undefined && peer !== by);
  if (named?.peer !== known.leader || !evidence.parts.unfiltered.has(known.leader)) return false;
  return evidence.find(['won', 'acquired', 'start'], known.proof.latest + 1, named.at, known.leader).length === 0;
}
