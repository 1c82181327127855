/** Who is in the cluster, and what a change of that will do. */
import type { NodeId } from '../../raft/types.ts';
import type { ActiveConfiguration } from '../../session/facts/members/membership.ts';
import type { Consequences, Plan } from '../../session/facts/members/plan.ts';
import { joined, say, type Text } from '../text.ts';
import { agree, configClause, node, nodes } from './nouns.ts';
import { requestRefused } from './refusals.ts';

export const members = {
  title: 'Members',
  now,
  propose: 'Propose',
  nobodyToAsk: 'Only a leader can change the members, and there’s none right now.',
  nothingChanges: 'Nothing changes yet.',
  placeOf: (id: NodeId) => `Place of ${id}`,
  seats: {
    voter: { label: 'Voter', title: 'Votes, and counts for majorities' },
    learner: { label: 'Learner', title: 'Gets every entry, but has no vote (T4.2.1)' },
    out: { label: 'Out', title: 'Isn’t a member' },
  },
  leader: 'leader',
  crashed: ', crashed',
  /** What a configuration makes of a node. */
  memberships: { voter: 'voter', learner: 'learner', joining: 'joining', leaving: 'leaving', outside: 'outside' },
  /** Halves of a configuration. */
  halves: { voters: 'voters', 'old half': 'old half', 'new half': 'new half' },
  majority: (majority: number, voters: number) => `${majority} of ${voters}`,
  willHappen: 'What will happen',
  /** Headings of plans; of one that changes nothing it is that of how the cluster changes its members. */
  refused: requestRefused,
  plans: { learners: 'One entry', single: 'One voter at a time', joint: 'Joint consensus', refused: 'Not allowed' },
  plan,
};

/** `Now S1, S2 and S3 vote; S4 listens. In force since entry 7, not committed yet.` */
function now({ config, index, committed }: ActiveConfiguration): Text {
  if (config.voters.length === 0) return say`No configuration yet.`;
  const since =
    index === 0
      ? 'That hasn’t changed since the run began.'
      : `That comes from entry ${index}${committed ? '' : ', which isn’t committed yet'}.`;
  return say`Now ${configClause(config)}. ${since}`;
}

function plan(fact: Plan): Text {
  switch (fact.kind) {
    case 'none':
      return say`Nothing changes yet. Make a node a voter or a learner, or take it out.`;
    case 'learners':
      return say`The leader writes one entry. No node gains or loses a vote, so the majorities stay as they are (T4.2.1).`;
    case 'single':
      return joined([
        say`The leader writes one entry, and uses the new list at once. Every new majority overlaps every old one (T4.1).`,
        ...consequences(fact.consequences),
      ]);
    case 'joint':
      return joined([
        say`The leader writes two entries. The first needs a majority of the old voters and a majority of the new ones. The second has only the new list (P6).`,
        ...consequences(fact.consequences),
      ]);
    case 'refused': {
      const { because } = fact;
      if (because.is === 'noVoter') return say`A leader refuses this: a cluster needs at least one voter (P6).`;
      const { moved } = because;
      return say`A leader refuses this. Without joint consensus only one voter can change at a time, and this changes ${moved.length}: ${nodes(moved)} (T4.1).`;
    }
  }
}

function consequences({ catchUp, stepsDown }: Consequences): Text[] {
  return [
    catchUp.length === 0 ? [] : say`${nodes(catchUp)} ${agree(catchUp.length, 'catches', 'catch')} up first (T4.2.1).`,
    stepsDown === null ? [] : say`${node(stepsDown)} leads, but won’t be a voter. It will step down when the change is committed (T4.2.2).`,
  ];
}
