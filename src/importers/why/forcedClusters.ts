/** Finds the members that were forced into a cluster of their own while the old cluster kept its leader. They didn't succeed that leader. */
import { silenceLimitMs } from './absences.ts';
import { buildLeaderLossStatement, type EvidenceIndex } from './evidenceIndex.ts';
import type { LeaderLossStatement } from './leaderReport.ts';
import type { LeaderTenure } from './leaderTenures.ts';
import { logIncludesStepDowns } from './logCoverage.ts';

/** Returns the tenures without the first one of each such cluster, and a statement for each that is left out. */
export function separateForcedClusters(
  evidence: EvidenceIndex,
  all: readonly LeaderTenure[],
): { readonly tenures: readonly LeaderTenure[]; readonly twoClusters: readonly LeaderLossStatement[] } {
  if (evidence.all('forcedMembers').length === 0) return { tenures: all, twoClusters: [] };
  const statements = all.map((tenure, i) => describeOverlap(evidence, all[i - 1], tenure));
  return { tenures: all.filter((_, i) => statements[i]?.length === 0), twoClusters: statements.flat() };
}

function describeOverlap(evidence: EvidenceIndex, old: LeaderTenure | undefined, { leader, proof }: LeaderTenure): LeaderLossStatement[] {
  if (old === undefined || !logIncludesStepDowns(evidence, old.leader)) return [];
  if (evidence.find('forcedMembers', old.proof.at, proof.latest, leader).length === 0) return [];
  // A leader without a majority steps down within this time, also after a freeze. So it takes two lines to show that it had one.
  const limit = silenceLimitMs(evidence, true);
  const first = evidence.lineFrom(old.leader, proof.latest);
  const later = first && evidence.lineFrom(old.leader, first.latest + limit);
  if (later === undefined || later.latest + limit > (old.end?.at ?? Infinity)) return [];
  return buildLeaderLossStatement('twoClusters', [proof, later], { who: [old.leader], whom: [leader] });
}
