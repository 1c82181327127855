/** Defines what `MemberStateTracker` knows about a member, and says when the member should have noticed that its leader is gone. */
import type { LogTimeMs } from '../timestamps.ts';
import type { Absence } from './absences.ts';
import type { EvidenceIndex, LossEvidenceLine } from './evidenceIndex.ts';
import type { MemberStateSpan } from './leaderReport.ts';

export interface TrackedMember {
  readonly name: string;
  /** The spans that have ended. */
  readonly spans: MemberStateSpan[];
  absence?: Absence | undefined;
  /** The first line since the last absence that shows the member running, and the latest such line. */
  firstSign?: LossEvidenceLine | undefined;
  lastSign?: LossEvidenceLine | undefined;
  /** The member's own latest line that names its leader, unless it has lost that leader since. */
  follows?: LossEvidenceLine | undefined;
  /** The term in which the member last won an election. */
  lastLedTerm?: number | undefined;
  /** The member's own line with which its present time without a leader began. */
  leaderless?: LossEvidenceLine | undefined;
  /** When the member last started, and when it last came back from hanging. Errors about it may be reported for a while after. */
  startedAt: LogTimeMs;
  resumedAt: LogTimeMs;
}

interface TrackedCluster {
  readonly evidence: EvidenceIndex;
  readonly members: ReadonlyMap<string, TrackedMember>;
  /** The highest term that is known to have had a leader. */
  readonly ledTerm: number;
  readonly size: number;
}

/** Returns whether the leader that a member last named can't be leading it any more. */
export function isOverdue({ evidence, members, ledTerm, size }: TrackedCluster, member: TrackedMember, time: LogTimeMs): boolean {
  const { follows } = member;
  if (follows === undefined) return false;
  const leader = follows.kind === 'won' ? member : members.get(follows.peer ?? '');
  // A follower of hashicorp/raft or raft-rs moves on to a new leader without a line.
  if (leader !== member && evidence.parts.profile.followerNamesLeader !== 'always') return false;
  if (ledTerm > (follows.term ?? Infinity)) return true;
  // Closed connections alone prove little, unless they were followed by an election.
  const isGone = ({ absence }: TrackedMember): boolean =>
    absence !== undefined &&
    (absence.refused.length > 0 ||
      absence.declared?.kind === 'crash' ||
      absence.closed.some(({ by, at }) => (members.get(by)?.leaderless?.at ?? 0) > at));
  if (leader !== member) return leader !== undefined && (isGone(leader) || (leader.leaderless?.at ?? -Infinity) > follows.latest);
  const voters = evidence.parts.voterLists.knownTo(member.name, time);
  let lost = 0;
  for (const other of members.values()) {
    if (voters?.includes(other.name) === false) continue;
    const hasLeft = (other.leaderless?.at ?? -Infinity) > follows.latest || other.absence?.isConfirmed === true;
    if (other !== member && (hasLeft || isGone(other) || other.absence?.declared?.kind === 'signal')) lost += 1;
  }
  return lost >= (voters?.length ?? size) / 2;
}
