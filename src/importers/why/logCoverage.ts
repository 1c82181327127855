/**
 * Works out how much of a cluster the imported logs cover: whose logs are missing or filtered, and how many members it takes to
 * block a majority.
 */
import type { EvidenceIndex } from './evidenceIndex.ts';
import type { MemberLogCoverage } from './leaderReport.ts';

/** Returns the number of voters. If the logs name fewer than three, three are assumed unless a line shows that the cluster is smaller. */
export function estimateClusterSize(evidence: EvidenceIndex): number {
  const { members, listedVoters, profile } = evidence.parts;
  if (members.length >= 3 || listedVoters >= members.length) return Math.max(members.length, listedVoters);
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
  const { members, unfiltered } = evidence.parts;
  const logged = members.filter(({ hasLog }) => hasLog).map(({ name }) => name);
  return {
    missing: members.filter(({ hasLog }) => !hasLog).map(({ name }) => name),
    hasUnnamed: estimateClusterSize(evidence) > members.length,
    lacksMajority: logged.length < membersToBlockMajority(evidence),
    // Only lines with timestamps show whether a log was filtered.
    filtered: logged.filter((name) => evidence.parts.isTimed && !unfiltered.has(name)),
  };
}
