/** What can be done to a node's membership, leadership and snapshot, and why not now. */
import type { NodeId } from '../../raft/types.ts';
import type { MemberObstacle } from '../../session/contract/refused.ts';
import type { MemberAction } from '../../session/facts/members/memberActions.ts';

export const memberActions = {
  labels: {
    learner: 'Make learner',
    voter: 'Make voter',
    remove: 'Remove from cluster',
    transfer: 'Transfer leadership here',
    snapshot: 'Take snapshot now',
  } satisfies Record<MemberAction['id'], string>,
  transferHere: 'Transfer here',
  transferTitle: (id: NodeId) => `${id} takes over once it has everything (T3.10) (L)`,
  handOver: 'Hand over',
  handOverTitle: 'Leadership transfer (T3.10)',
  handOverFrom: (id: NodeId) => `Hand over from ${id}`,
  /** `behind`: how many entries it lacks. */
  handOverTo: (id: NodeId, behind: number) => `To ${id}${behind > 0 ? `, ${behind} behind` : ''}`,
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
    paused: 'it is paused',
    nothingApplied: 'nothing is applied yet',
    nothingNew: 'nothing new is applied',
    notThere: 'it isn’t in this run',
    noOtherVoter: 'there is no other voter',
  } satisfies Record<MemberObstacle, string>,
  notNow: (reason: MemberObstacle) => `Not now: ${memberActions.whyNot[reason]}.`,
};
