/**
 * Works out how much of a cluster the imported logs cover: whose logs are missing or filtered, and how many members it takes to
 * block a majority.
 */
import type { EvidenceIndex, EvidenceIndexData } from './evidenceIndex.ts';
import type { MemberLogCoverage } from './leaderReport.ts';
import { MAX_MEMBERS } from './stateIndex.ts';

/** Finds the logs without their writer's address (hashicorp/raft) or id (etcd). They may belong to a member that only the others name. */
export function findUnidentifiedLogs({
  profile,
  members,
  items,
}: Pick<EvidenceIndexData, 'profile' | 'members' | 'items'>): EvidenceIndexData['unidentified'] {
  const isEtcd = profile.product === 'etcd';
  const ownId = isEtcd ? /^[0-9a-f]+$/ : /:/;
  const known = isEtcd || profile.followerNamesLeader === 'whenLost' ? members.slice(0, MAX_MEMBERS) : [];
  const pairs = known
    .filter(({ hasLog, ids, name }) => hasLog && !ids.some((id) => ownId.test(id)) && !items.some(({ peer }) => peer === name))
    .flatMap(({ name }) => {
      const peers = new Set(items.filter(({ by }) => by === name).map(({ peer }) => peer));
      return known.filter((other) => !other.hasLog && !peers.has(other.name)).map((other) => ({ name, other }));
    });
  const names = [...new Set(pairs.map(({ name }) => name))];
  return { names, duplicates: Math.min(names.length, new Set(pairs.map(({ other }) => other)).size) };
}

/** Returns the number of voters. If the logs name fewer than three, three are assumed unless a line shows that the cluster is smaller. */
export function estimateClusterSize(evidence: EvidenceIndex): number {
  const { members, listedVoters, profile, unidentified } = evidence.parts;
  if (members.length >= 3 || listedVoters >= members.length)
    return Math.max(members.length - unidentified.duplicates, Math.min(3, members.length), listedVoters);
  // Before it steps down, a hashicorp/raft leader names every voter that it can't reach. One is enough only in a cluster of two.
  // An excerpt that begins among those lines may lack some of them.
  const isPair =
    profile.hasLeaderLease === true &&
    evidence
      .all('quorumLost')
      .some(
        ({ at, latest, by }) =>
          evidence.find('noContact', at - 10, latest, by).length === 1 && evidence.lineBefore(by, at - 10) !== undefined,
      );
  return isPair ? 2 : 3;
}

/**
 * Returns the number of members that must be down or leaderless for no leader to have a majority.
 * @param voters the voters at the time, if the logs list them
 */
export const membersToBlockMajority = (evidence: EvidenceIndex, voters?: readonly string[]): number =>
  Math.ceil((voters?.length ?? estimateClusterSize(evidence)) / 2);

/**
 * Returns whether a member's log has any line about becoming a follower. Only then does the absence of such a line show that it
 * didn't step down. A log can look unfiltered and still lack these lines, as after `grep -v follower`.
 */
export const logIncludesStepDowns = (evidence: EvidenceIndex, member: string): boolean => evidence.all('follower', member).length > 0;

/** Returns which members' log files are missing from an import or were filtered, and whether the missing members could form a majority. */
export function memberLogCoverageOf(evidence: EvidenceIndex): MemberLogCoverage {
  const { members, unfiltered, unidentified } = evidence.parts;
  const logged = members.filter(({ hasLog }) => hasLog).map(({ name }) => name);
  return {
    missing: members.filter(({ hasLog }) => !hasLog).map(({ name }) => name),
    ...(unidentified.names.length > 0 && { unidentified: unidentified.names }),
    ...(evidence.parts.logs.some(({ isInterleaved }) => isInterleaved) && { isInterleaved: true }),
    hasUnnamed: estimateClusterSize(evidence) > members.length,
    lacksMajority: logged.length < membersToBlockMajority(evidence),
    // Only lines with timestamps show whether a log was filtered.
    filtered: logged.filter((name) => evidence.parts.isTimed && !unfiltered.has(name)),
  };
}

export function isAnyLogMissing(evidence: EvidenceIndex): boolean {
  const { missing, hasUnnamed } = memberLogCoverageOf(evidence);
  return missing.length > 0 || hasUnnamed;
}
