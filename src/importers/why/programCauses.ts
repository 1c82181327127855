/**
 * Diagnoses a lost leader in the logs of a user's own program, or in the playground's trace. Their timeouts and habits of logging are
 * unknown, so only logged crashes, cuts, restarts and changes of voters count.
 */
import type { LogTimeMs } from '../timestamps.ts';
import { buildLeaderLossStatement } from './evidenceIndex.ts';
import { diagnoseLeadershipTransfer, type LeaderLossCauseDetector, type LeaderLossFacts } from './explicitCauses.ts';
import type { LossDiagnosis } from './leaderReport.ts';
import { membersToBlockMajority } from './logCoverage.ts';

const diagnoseCutOffLeader: LeaderLossCauseDetector = ({ evidence, leader, noticed }) => {
  const cut = evidence.parts.faultAt(noticed.at, leader ?? '', 'partitioned');
  return cut && { cause: 'network', certain: true, who: [cut.by], went: buildLeaderLossStatement('loggedCut', [cut]) };
};

const diagnoseCrash: LeaderLossCauseDetector = ({ evidence, leader, noticed }) => {
  const crash = evidence.find('crash', noticed.at, noticed.latest, leader).find(({ line }) => line === noticed.line);
  if (crash?.detail !== 'simulated' || crash.by !== leader) return undefined;
  return { cause: 'ended', certain: true, who: [leader], went: buildLeaderLossStatement('simulatedCrash', [crash]) };
};

/** Checks whether the term that replaced the leader was begun by a candidate that couldn't hear it. */
const diagnoseCutOffCandidate: LeaderLossCauseDetector = ({ evidence, old, next, noticed }) => {
  if (old === undefined || noticed.kind === 'start') return undefined;
  const term = (noticed === old.end ? old.end.term : next?.term) ?? NaN;
  const campaigns = evidence.find('stands', old.proof.at, noticed.at).filter(({ by }) => by !== old.leader);
  const rival = campaigns.find((each) => each.term === term);
  if (rival === undefined) return undefined;
  // A partition may heal between two campaigns.
  for (const { at, by } of campaigns.filter((each) => each.by === rival.by)) {
    const own = evidence.parts.faultAt(at, by, 'partitioned');
    const cut = own ?? evidence.parts.faultAt(at, old.leader, 'partitioned') ?? evidence.parts.faultAt(at, by, 'linksCut', old.leader);
    if (cut === undefined) continue;
    if (own !== undefined && noticed !== old.end) return undefined;
    const cause = own === undefined ? 'network' : 'disturbed';
    return { cause, certain: true, who: [cut.by], went: buildLeaderLossStatement('loggedCut', [cut]) };
  }
  return undefined;
};

/** Checks whether the leader stepped down in its own term, with voters that leave it out. */
const diagnoseRemovedLeader: LeaderLossCauseDetector = ({ evidence, old, noticed }) => {
  if (noticed !== old?.end || noticed.kind !== 'follower' || old.end.term !== old.term) return undefined;
  if (!evidence.parts.voterLists.isNonVoter(old.leader, noticed.at)) return undefined;
  return { cause: 'members', certain: true, who: [old.leader], went: buildLeaderLossStatement('removed', [noticed]) };
};

/** Checks whether the leader stepped down into a term in which only nodes outside its voters had campaigned. */
const diagnoseRemovedCandidate: LeaderLossCauseDetector = ({ evidence, old, noticed }) => {
  if (noticed !== old?.end || noticed.kind !== 'follower' || old.end.term === old.term) return undefined;
  const voters = evidence.parts.voterLists.knownTo(old.leader, noticed.at);
  const campaigns = evidence
    .find('stands', old.proof.at, noticed.latest)
    .filter(({ term, detail }) => term === old.end?.term && detail !== 'preVote');
  const [first] = campaigns;
  if (voters === undefined || first === undefined || campaigns.some(({ by }) => voters.includes(by))) return undefined;
  return {
    cause: 'disturbed',
    certain: true,
    who: [first.by],
    went: buildLeaderLossStatement('campaignOfNonVoter', [first], { whom: [old.leader] }),
  };
};

const diagnoseRestart: LeaderLossCauseDetector = ({ old }) =>
  old?.end?.kind === 'start'
    ? { cause: 'ended', certain: false, who: [old.leader], went: buildLeaderLossStatement('restartedWithoutStop', [old.end]) }
    : undefined;

/** Checks whether the leader stepped down in its own term, as with CheckQuorum, while too many others were down. */
const diagnoseCrashedFollowers: LeaderLossCauseDetector = ({ evidence, old, noticed, voters }) => {
  if (noticed !== old?.end || old.end.kind !== 'follower' || old.end.term !== old.term) return undefined;
  const stops = (voters ?? evidence.parts.members.map(({ name }) => name)).flatMap(
    (name) => evidence.parts.faultAt(noticed.at, name, 'down') ?? [],
  );
  if (stops.length < membersToBlockMajority(evidence, voters)) return undefined;
  return { cause: 'ended', certain: true, who: stops.map(({ by }) => by), went: buildLeaderLossStatement('simulatedCrash', stops) };
};

export const diagnoseProgramLoss: LeaderLossCauseDetector = (given) => {
  const { isTimed } = given.evidence.parts;
  // Without times, the order of different nodes' lines may be a guess, so the leader's own end counts.
  const context = isTimed ? given : { ...given, noticed: given.old?.end ?? given.noticed };
  const found =
    diagnoseCutOffLeader(context) ??
    diagnoseCrash(context) ??
    diagnoseLeadershipTransfer(context) ??
    diagnoseRemovedLeader(context) ??
    diagnoseCrashedFollowers(context) ??
    diagnoseRemovedCandidate(context) ??
    diagnoseCutOffCandidate(context) ??
    diagnoseRestart(context);
  return found && { ...found, certain: found.certain && isTimed };
};

/** Returns when a node first followed into a term that no logged node began. A node without a log may have won that term. */
export function firstUnloggedElection({ evidence, old, next, noticed, until }: LeaderLossFacts): LogTimeMs {
  const begun = new Set(evidence.find('stands', old?.proof.at ?? -Infinity, until).map(({ term }) => term));
  const isUnlogged = (term: number): boolean => term > (old?.term ?? Infinity) && term < (next?.term ?? Infinity) && !begun.has(term);
  return evidence.find('follower', noticed.at, until).find(({ term }) => isUnlogged(term ?? NaN))?.at ?? Infinity;
}

/**
 * Returns the earliest and the latest time of the loss. Returns undefined if only a successor's campaign or a restart shows it, since
 * the leader may have died or been cut off at any time before.
 */
export function dateProgramLoss({ evidence, old, noticed }: LeaderLossFacts, { went }: LossDiagnosis): [LogTimeMs, LogTimeMs] | undefined {
  const cut = went.find(({ kind }) => kind === 'loggedCut');
  if (old !== undefined && cut?.who[0] === old.leader) {
    const at = Math.max(cut.at, old.proof.at);
    return [at, evidence.parts.faultAt(noticed.at, old.leader, 'partitioned') === undefined ? noticed.latest : at];
  }
  const isShown = old === undefined || cut !== undefined || (noticed === old.end && noticed.kind !== 'start');
  return isShown ? [noticed.at, noticed.latest] : undefined;
}
