// Describes the last steps of a change of members: the new configuration while it waits for its commit, and who was affected once
// it is committed. The catch-up and the joint configuration before that are in leaderFacts.ts.

import { isJoint } from '../../../raft/configAt.ts';
import type { ActiveConfig, NodeId } from '../../../raft/types.ts';
import type { Frame } from '../../contract/frame.ts';
import type { ChangeEntry, TrackedCommand, TrackedMemberChange } from '../../contract/userActions.ts';
import { currentLeader, highestCommittedIndex, mayShowPredictions } from '../clusterFacts.ts';
import { type MembershipStatus, membershipStatus } from '../members/memberFacts.ts';

/** The leader's uncommitted configuration. `leaving` is the leader if it has no vote there. */
export interface UncommittedConfig extends ActiveConfig {
  readonly leaving: NodeId | null;
}

/** A committed change of members. The lists hold only the nodes whose place it changed. */
export interface MemberChangeResult extends TrackedMemberChange {
  readonly kind: 'membersChanged';
  readonly removed: readonly NodeId[];
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

export interface LostMemberChange extends ChangeEntry {
  readonly kind: 'changeLost';
}

/** Returns null if the leader's configuration is committed or joint. */
export function uncommittedConfig(frame: Frame): UncommittedConfig | null {
  const leader = currentLeader(frame);
  if (leader === null || !mayShowPredictions(frame)) return null;
  const { id, config, configIndex: index } = leader;
  if (isJoint(config) || index <= highestCommittedIndex(frame)) return null;
  return { config, index, leaving: config.voters.includes(id) ? null : id };
}

/** Returns the change that was committed since the command, unless the leader has already appended another. */
export function memberChangeResult(frame: Frame, { memberChange }: TrackedCommand): MemberChangeResult | null {
  if (memberChange === undefined || (currentLeader(frame)?.configIndex ?? 0) > memberChange.index) return null;
  const { before, config } = memberChange;
  const became = (status: MembershipStatus) =>
    frame.nodes.map(({ id }) => id).filter((id) => membershipStatus(config, id) === status && membershipStatus(before, id) !== status);
  return { ...memberChange, kind: 'membersChanged', removed: became('outside'), voters: became('voter'), learners: became('learner') };
}

/** Returns the change that was lost since the command, unless a later leader is making another. */
export function lostMemberChange(frame: Frame, { lostChange }: TrackedCommand): LostMemberChange | null {
  if (lostChange === undefined) return null;
  const leader = currentLeader(frame);
  const isChanging =
    leader !== null && leader.currentTerm > lostChange.term && (isJoint(leader.config) || uncommittedConfig(frame) !== null);
  return isChanging ? null : { ...lostChange, kind: 'changeLost' };
}
