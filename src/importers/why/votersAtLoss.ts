/** Works out who could vote when a leader was lost, in a cluster whose members change. */
import { partitionPoint } from '../../base/partitionPoint.ts';
import type { EvidenceIndex, EvidenceIndexData, LossEvidenceLine } from './evidenceIndex.ts';
import type { LeaderLoss } from './leaderLosses.ts';
import type { MemberInLeaderReport } from './leaderReport.ts';
import { type MemberStateIndex, MIN_CLUSTER_SIZE } from './stateIndex.ts';

/** Returns the voters at a loss, or undefined if every member that hasn't been removed must be taken for one. */
export const findVotersAtLoss = (evidence: EvidenceIndex, states: MemberStateIndex, loss: LeaderLoss): readonly string[] | undefined =>
  findListedVoters(evidence, loss) ?? withoutLaterMembers(evidence, states, loss);

/** Returns the voters at a loss, if a line lists them. */
export const findListedVoters = (evidence: EvidenceIndex, loss: LeaderLoss): readonly string[] | undefined =>
  listedByWitness(evidence, loss) ?? listedByLeader(evidence, loss);

/** Returns the voters at a loss, as the member that noticed it knew them. Returns undefined if its log doesn't list them. */
function listedByWitness(evidence: EvidenceIndex, { noticed: { by, at, kind }, until }: LeaderLoss): readonly string[] | undefined {
  const [request] = evidence.find('asks', at, until, by);
  // A restarted member may have forgotten that the last change of members was committed.
  const time = kind === 'start' ? (request?.at ?? at - 1) : at;
  const voters = evidence.parts.voterLists.knownTo(by, time);
  // A candidate asks only voters, so any other request shows that an excerpt lacks the latest list.
  const asked = request === undefined ? [] : evidence.find('asks', request.at, request.latest, by);
  return asked.every(({ peer = by }) => voters?.includes(peer)) ? voters : undefined;
}

/** Returns the last list that a leader logged, unless a recovery or another leader may have changed it since. */
function listedByLeader(evidence: EvidenceIndex, { old, next, noticed }: LeaderLoss): readonly string[] | undefined {
  const { parts } = evidence;
  const list = parts.leaderLists[partitionPoint(parts.leaderLists, ({ at }) => at <= noticed.at) - 1];
  if (list === undefined || old === undefined) return undefined;
  const { by, at, voters } = list;
  if (evidence.find('forcedMembers', at, old.proof.at).length > 0) return undefined;
  const possibleLeaders = by === old.leader && at >= old.proof.at ? [by] : voters;
  const isCurrent = possibleLeaders.every((name) => parts.unfiltered.has(name));
  return isCurrent && [old.leader, next?.leader ?? old.leader, noticed.by].every((name) => voters.includes(name)) ? voters : undefined;
}

function withoutLaterMembers({ parts }: EvidenceIndex, states: MemberStateIndex, { noticed }: LeaderLoss): string[] | undefined {
  const later = parts.members.filter(({ joinedAt = -Infinity }) => joinedAt > noticed.latest);
  if (later.length === 0 || parts.unidentified.duplicates > 0) return undefined;
  const voters = states.membersAt(noticed.at).filter((member) => !later.some(({ name }) => name === member));
  return voters.length < MIN_CLUSTER_SIZE ? undefined : voters;
}

/** A process starts its Raft within this time. */
const STARTUP_MS = 10_000;

/**
 * Sets `joinedAt` for the members that no other mentions until a leader adds them, or until they first start, without data, in a cluster
 * that has had a leader. A known member can be added again, as after a recovery.
 */
export function withJoinTimes({
  members,
  items,
  profile,
  isTimed,
}: Pick<EvidenceIndexData, 'members' | 'items' | 'profile' | 'isTimed'>): readonly MemberInLeaderReport[] {
  const emptyStarts = items.filter(({ kind, peer }) => kind === 'joining' && peer === undefined);
  if ((profile.leaderLogsMembers !== true && emptyStarts.length === 0) || !isTimed) return members;
  const ledFrom = items.find(({ kind }) => kind === 'won' || kind === 'follows')?.at ?? Infinity;
  const firstMentions = new Map<string | undefined, LossEvidenceLine>();
  const firstOwnLines = new Map<string, LossEvidenceLine>();
  for (const item of items) {
    if (!firstMentions.has(item.peer)) firstMentions.set(item.peer, item);
    if (!firstOwnLines.has(item.by)) firstOwnLines.set(item.by, item);
  }
  return members.map((member) => {
    const first = firstMentions.get(member.name);
    const seenAt = Math.min(first?.at ?? Infinity, firstOwnLines.get(member.name)?.at ?? Infinity);
    const isNew = seenAt > ledFrom && emptyStarts.some(({ by, at }) => by === member.name && at - seenAt < STARTUP_MS);
    if (!isNew && first?.kind !== 'added' && first?.kind !== 'addedNonVoter') return member;
    return { ...member, joinedAt: seenAt };
  });
}
