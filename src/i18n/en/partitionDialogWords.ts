/** The texts of the dialog in which the user chooses the groups of a partition. */
import type { NodeId } from '../../raft/types.ts';
import type { VoteCount } from '../../session/facts/entryCopies.ts';

export const partitionDialogWords = {
  detail: 'Nodes in different groups can’t reach each other. This replaces all earlier cuts.',
  apply: 'Apply',
  groupOf: (node: NodeId) => `Group of ${node}`,
  groups: 'Groups',
  leader: 'leader',
  nobodyLeads: 'No node leads now.',
  oneNode: 'A single node can’t be partitioned.',
  leaderInMinority: 'Leader in the minority',
  leaderInMajority: 'Leader in the majority',
  isolateLeader: 'Isolate the leader',
  everybodyAlone: 'All nodes alone',
  status: { down: 'down', paused: 'frozen' },
  /** `running` counts only the group's voters that are neither down nor frozen. A joint configuration has two counts. */
  verdict: ({ halves, reached }: VoteCount, running: VoteCount) => {
    const counts = halves.map(({ have, voters, name }) => `${have} of ${voters.length}${name === 'voters' ? '' : ` in the ${name}`}`);
    const few = halves.length > 1 ? 'too few' : `only ${running.halves[0]?.have}`;
    return `${counts.join(', ')}, ${running.reached ? 'a majority' : reached ? `but ${few} running: no majority` : 'no majority'}`;
  },
};
