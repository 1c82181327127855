/**
 * Collects the reasons that servers state themselves, such as "I cannot see a majority". Each is one node's view, so the report
 * repeats it without concluding a cause from it.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { buildLeaderLossStatement, type EvidenceIndex, type LossEvidenceLine } from './evidenceIndex.ts';
import { wasJoining } from './leaderLosses.ts';
import { type LeaderLossStatement, STATED_REASONS } from './leaderReport.ts';

/** A NATS server first reports that it is waiting for routes within this time of its start, whether or not it has any. */
const ROUTING_NOTICE_MS = 1000;

/** Returns whether a line is one that every start logs. It counts only if the server has to repeat it. */
function isRoutineAtStart(evidence: EvidenceIndex, { detail, at, latest, by }: LossEvidenceLine): boolean {
  return detail === 'noConnections' && evidence.parts.isTimed && evidence.find('start', at - ROUTING_NOTICE_MS, latest, by).length > 0;
}

/** Returns a statement for each reason that was logged between two times, the most telling first. */
export function findStatedReasons(evidence: EvidenceIndex, from: LogTimeMs, to: LogTimeMs): LeaderLossStatement[] {
  const lines = evidence
    .find(['stated', 'signal', 'leaderless', 'deposed', 'laterAnswer', 'laterRequest', 'handsOver', 'takesOver', 'peerStopping'], from, to)
    .filter((line) => !wasJoining(evidence, line) && !isRoutineAtStart(evidence, line));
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
