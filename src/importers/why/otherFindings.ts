/** Finds what is worth reporting in logs that show no lost leader: the longest heartbeat delays, and other problems. */
import { isErrorOnReturn, repeatsOldRefusal } from './connectionErrors.ts';
import { loggedActivityStartTime, type EvidenceIndex, type LossEvidenceLine, buildLeaderLossStatement } from './evidenceIndex.ts';
import { isAboutElections, type LeaderChange, type LeaderLossStatement } from './leaderReport.ts';
import { stopStatements } from './explicitCauses.ts';
import { extentOf, summarizeElections } from './failedElections.ts';
import { isElectionLogged, type LeaderTenure } from './leaderTenures.ts';
import { findStatedReasons } from './statedReasons.ts';
import type { MemberStateIndex } from './stateIndex.ts';
import { REPLAY_MS } from './voterLists.ts';

const MAX_HEARTBEAT_DELAYS = 5;

/** Returns the leader's five longest heartbeat delays in time order. etcd logs each delay once per follower, so those lines are merged. */
export function longestHeartbeatDelays(evidence: EvidenceIndex): LeaderLossStatement[] {
  const delays: LossEvidenceLine[][] = [];
  for (const item of evidence.all('lateHeartbeat')) {
    const delay = delays.at(-1);
    if (delay?.[0] !== undefined && Math.abs(loggedActivityStartTime(item) - loggedActivityStartTime(delay[0])) < 50) delay.push(item);
    else delays.push([item]);
  }
  return delays
    .toSorted((a, b) => (b[0]?.ms ?? 0) - (a[0]?.ms ?? 0))
    .slice(0, MAX_HEARTBEAT_DELAYS)
    .flatMap((delay) => buildLeaderLossStatement('lateHeartbeat', delay))
    .toSorted((a, b) => a.at - b.at);
}

const MAX_REPORTED_PEERS = 9;

const isOwnConnection = ({ detail }: LossEvidenceLine): boolean => detail !== 'anyPeer';

/** Says how the connections to each member last failed. The member that most others complain about comes first. */
function connectionStatements(links: readonly LossEvidenceLine[]): LeaderLossStatement[] {
  const kindOf = ({ error, detail }: Partial<LossEvidenceLine> = {}): LeaderLossStatement['kind'] => {
    if (error === 'address') return detail === 'otherCluster' ? detail : 'badAddress';
    return error === 'refused' || error === 'closed' ? error : 'unreachable';
  };
  return [...Map.groupBy(links, ({ peer }) => peer).values()]
    .slice(0, MAX_REPORTED_PEERS)
    .flatMap((lines) => {
      const kind = kindOf(lines.findLast(({ error }) => error !== 'other'));
      return buildLeaderLossStatement(
        kind,
        lines.filter((line) => kindOf(line) === kind),
      );
    })
    .sort((a, b) => b.who.length - a.who.length);
}

/** Reports the terms that members entered after the only known leader's term, or else a series of terms before it. */
function termsWithoutWinner(evidence: EvidenceIndex, tenure: LeaderTenure | undefined): LeaderLossStatement[] {
  const lines = evidence.find(['votes', 'follower'], -Infinity, Infinity).filter(({ term = 0 }) => term > 1);
  const later = lines.filter(({ term = 0, latest }) => term > (tenure?.term ?? Infinity) && latest >= (tenure?.proof.at ?? 0));
  const earlier = lines.filter(({ term = 0 }) => tenure === undefined || term < (tenure.term ?? 0));
  // A member that starts logs the term that it had stored.
  const isSeries = earlier.some(({ by, term }) => by === earlier[0]?.by && term !== earlier[0].term);
  const shown = later.length > 0 || !isSeries ? later : earlier;
  return buildLeaderLossStatement('laterElection', shown, extentOf(evidence, shown));
}

/** Says which of the removed members were added again after their last removal, and whether they had a vote in the end. */
function laterAdditions(evidence: EvidenceIndex, removed: readonly string[]): LeaderLossStatement[] {
  const additions = removed.flatMap((member) => {
    const removedAt = evidence.all('removed').findLast(({ by, peer = by }) => peer === member)?.latest ?? Infinity;
    return evidence.find(['added', 'addedNonVoter'], removedAt + 1, Infinity).findLast(({ peer }) => peer === member) ?? [];
  });
  return [...Map.groupBy(additions, ({ kind }) => (kind === 'added' ? 'addedAgain' : 'addedAgainAsNonVoter'))].flatMap(([kind, lines]) =>
    buildLeaderLossStatement(kind, lines, { who: lines.flatMap(({ peer }) => peer ?? []), whom: [] }),
  );
}

/**
 * Returns statements about other problems in the logs, such as a full disk or a crash. The worst comes first, because the summary
 * repeats it.
 */
export function findGeneralHealthProblems(
  evidence: EvidenceIndex,
  states: MemberStateIndex,
  tenure: LeaderTenure | undefined,
): LeaderLossStatement[] {
  const { profile, members, unfiltered } = evidence.parts;
  const since = tenure !== undefined && isElectionLogged(tenure) && tenure.proof.kind !== 'announced' ? tenure.proof.latest : -Infinity;
  const later = (kind: LossEvidenceLine['kind']): LossEvidenceLine[] => evidence.all(kind).filter(({ at }) => at > since);
  const links = later('link')
    .filter(({ peer, error }) => peer !== undefined && error !== 'removed' && error !== 'certificate')
    .filter((link) => !isErrorOnReturn(states, link) && !repeatsOldRefusal(evidence, link));
  const failed = (error: LossEvidenceLine['error']): LossEvidenceLine[] => evidence.all('link').filter((link) => link.error === error);
  const removed = later('removed').filter(
    ({ by, at, peer }) => peer === undefined || evidence.find('start', at - REPLAY_MS, at, by).length === 0,
  );
  const removedMembers = [...new Set(removed.map(({ by, peer = by }) => peer))];
  // The last requests of an election can be answered after it is won.
  const settled = since + (evidence.parts.isTimed ? evidence.electionTimeout.ms / 10 : 0);
  const elections = summarizeElections(evidence, settled + 1, Infinity).filter(({ at }) => at > settled);
  const leaderless = later('leaderless').filter(({ at }) => at > (tenure?.proof.latest ?? -Infinity));
  const toldToStop = new Set(later('signal').flatMap(({ by, detail }) => (detail === 'reasonUnknown' ? [] : by)));
  const syncs = evidence.all('slowSync');
  // In a filtered log, the absence of a line proves nothing.
  const hasNoSlowSync =
    syncs.length === 0 && profile.logsSlowSyncs === true && members.every(({ name, hasLog }) => !hasLog || unfiltered.has(name));
  return [
    ...(tenure === undefined || isElectionLogged(tenure)
      ? []
      : buildLeaderLossStatement('led', [tenure.proof], { who: [tenure.leader], term: tenure.term ?? null })),
    ...buildLeaderLossStatement('full', evidence.all('full')),
    ...buildLeaderLossStatement(
      'crashed',
      later('crash').filter(({ detail }) => detail !== 'simulated'),
    ),
    ...buildLeaderLossStatement('termReset', evidence.all('termReset')),
    ...buildLeaderLossStatement('forcedMembers', evidence.all('forcedMembers')),
    ...buildLeaderLossStatement('discardedEntries', evidence.all('discardedEntries')),
    ...buildLeaderLossStatement('restoredSnapshot', evidence.all('restoredSnapshot')),
    ...buildLeaderLossStatement('removed', removed, { who: removedMembers }),
    ...laterAdditions(evidence, removedMembers),
    ...buildLeaderLossStatement('rejectedAsRemoved', failed('removed')),
    ...buildLeaderLossStatement('badCertificate', failed('certificate')),
    ...stopStatements(later('signal').filter(({ by }) => toldToStop.has(by))),
    ...buildLeaderLossStatement(
      'shutDown',
      later('signal').filter(({ by }) => !toldToStop.has(by)),
    ),
    ...buildLeaderLossStatement('startedSealed', later('startedSealed')),
    ...termsWithoutWinner(evidence, tenure),
    ...elections,
    ...buildLeaderLossStatement('lostLeader', leaderless, extentOf(evidence, leaderless)),
    ...buildLeaderLossStatement('slowSync', syncs),
    ...buildLeaderLossStatement('noContact', later('noContact')),
    // Gossip also passes on the suspicions of other members.
    ...connectionStatements(links.some(isOwnConnection) ? links.filter(isOwnConnection) : links),
    ...buildLeaderLossStatement('bufferFull', later('bufferFull')),
    ...findStatedReasons(evidence, since, Infinity),
    ...buildLeaderLossStatement(
      'startedEmpty',
      tenure === undefined ? evidence.all('start').filter(({ detail }) => detail === 'empty') : [],
    ),
    ...buildLeaderLossStatement('paused', evidence.all('pause')),
    ...buildLeaderLossStatement('clockJump', evidence.all('clockJump')),
    ...buildLeaderLossStatement('slowRequest', evidence.all('slowRequest')),
    ...buildLeaderLossStatement('notRaft', evidence.all('lock')),
    ...(hasNoSlowSync ? [{ kind: 'noSlowSync', who: [], whom: [], at: 0, ms: null, term: null, lines: [], count: 0 } as const] : []),
  ];
}

/** These problems can cost writes, whatever caused the change of leader. */
const ALWAYS_REPORTED = ['full', 'termReset', 'forcedMembers', 'discardedEntries', 'restoredSnapshot'] as const;

export const isRiskToData = ({ kind }: LeaderLossStatement): boolean => ALWAYS_REPORTED.some((each) => each === kind);

export const findRisksToData = (evidence: EvidenceIndex): LeaderLossStatement[] =>
  ALWAYS_REPORTED.flatMap((kind) => buildLeaderLossStatement(kind, evidence.all(kind)));

/** Returns the problems to report beside leader changes. If the only change is unexplained, any problem may be a clue. */
export function findProblemsBesideChanges(
  evidence: EvidenceIndex,
  states: MemberStateIndex,
  [change, other]: readonly LeaderChange[],
  tenure: LeaderTenure | undefined,
): LeaderLossStatement[] {
  if (change?.cause !== 'unknown' || other !== undefined) return findRisksToData(evidence);
  const isToldAlready = ({ kind, count }: LeaderLossStatement): boolean =>
    [...change.went, ...change.wasnt].some((each) => each.kind === kind) ||
    (kind === 'noMajority' && change.went.some((each) => each.kind === 'quorumLost')) ||
    (kind === 'unreachable' && change.went.some((each) => each.kind === 'noReply')) ||
    (kind === 'lostLeader' && (change.from !== null || count === 1));
  return findGeneralHealthProblems(evidence, states, tenure).filter(
    (each) => isRiskToData(each) || (each.count > 0 && each.at <= change.until && !isAboutElections(each) && !isToldAlready(each)),
  );
}
