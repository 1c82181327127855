/**
 * Collects the reasons that servers state themselves, such as "I cannot see a majority". Each is one node's view, so the report
 * repeats it without concluding a cause from it.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { buildLeaderLossStatement, type EvidenceIndex } from './evidenceIndex.ts';
import { wasJoining } from './leaderLosses.ts';
import { type LeaderLossStatement, STATED_REASONS } from './leaderReport.ts';

/** Returns a statement for each reason that was logged between two times, the most telling first. */
export function findStatedReasons(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs): LeaderLossStatement[] {
  const lines = evidence
    .find(['stated', 'signal', 'leaderless', 'deposed', 'laterAnswer', 'laterRequest', 'handsOver', 'takesOver', 'peerStopping'], from, to)
    .filter((line) => !wasJoining(evidence, line));
  const given = new Set(lines.map(({ detail }) => detail));
  return STATED_REASONS.filter((reason) => given.has(reason)).flatMap((reason) => {
    const all = lines.filter(({ detail }) => detail === reason);
    // Different nodes may have said this of different peers.
    const namesPeers = all.some(({ peer }) => peer !== undefined);
    return buildLeaderLossStatement(
      reason,
      all.filter(({ by }) => !namesPeers || by === all[0]?.by),
    );
  });
}
