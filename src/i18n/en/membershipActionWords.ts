// Labels of the actions on a node's membership, leadership and snapshot, and the reasons why one is unavailable.

import type { NodeId } from '../../raft/types.ts';
import type { MembershipActionUnavailableReason } from '../../session/contract/refusalReason.ts';
import type { NodeMembershipAction } from '../../session/facts/members/memberFacts.ts';

export const membershipActionWords = {
  labels: {
    learner: 'Make learner',
    voter: 'Make voter',
    remove: 'Remove from cluster',
    transfer: 'Transfer leadership here',
    snapshot: 'Take snapshot now',
  } satisfies Record<NodeMembershipAction['id'], string>,
  transferHere: 'Transfer here',
  transferTitle: (id: NodeId) => `${id} takes over once it has everything (dissertation §3.10) (L)`,
  handOver: 'Hand over',
  handOverTitle: 'Leadership transfer (dissertation §3.10)',
  handOverFrom: (id: NodeId) => `Hand over from ${id}`,
  /** `behind` is the number of entries that the target node lacks. */
  handOverTo: (id: NodeId, behind: number, isDown: boolean) =>
    `To ${id}${isDown ? ', which is down' : behind > 0 ? `, ${behind} behind` : ''}`,
  membership: 'Membership',
  membershipOf: (id: NodeId) => `Membership and snapshot of ${id}`,
  several: 'Change several…',
  whyNot: {
    nobodyLeads: 'no node leads now',
    isVoter: 'it is a voter',
    isLearner: 'it is a learner',
    isOut: 'it isn’t a member',
    noVote: 'it has no vote',
    down: 'it is down',
    paused: 'it is frozen',
    nothingApplied: 'nothing is applied yet',
    nothingNew: 'nothing new is applied',
    notThere: 'it isn’t in this run',
    noOtherVoter: 'there is no other voter',
  } satisfies Record<MembershipActionUnavailableReason, string>,
  notNow: (reason: MembershipActionUnavailableReason) => `Not now: ${membershipActionWords.whyNot[reason]}.`,
};
