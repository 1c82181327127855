// Checks the narration's sentences about the end of a change of voters.

import type { Witness } from '../witness.testkit.ts';
import { type Check, count, hasRole, ids, leaderState, newestLeader, same, votersOf } from './predicates.testkit.ts';

const committedConfigs = (run: Witness) =>
  run.committed.flatMap(({ command }) => (command !== null && 'config' in command ? [command.config] : []));
/** Returns whether the last committed configuration ends a change, and has exactly these voters. */
const areCommittedVoters = (run: Witness, list: string) =>
  committedConfigs(run).at(-1)?.votersOutgoing.length === 0 && same(list, run.committedVoters);
/** Returns the voters before the last committed change. These runs start with every node as a voter. */
const formerVoters = (run: Witness) =>
  committedConfigs(run)
    .filter(({ votersOutgoing }) => votersOutgoing.length === 0)
    .at(-2)?.voters ?? run.nodes.map(({ id }) => id);
const lostVote = (run: Witness, id: string) => formerVoters(run).includes(id) && !run.committedVoters.includes(id);
/** Returns the configuration entries of a leader that a committed log of a later term lacks. */
const lostConfigs = ({ entries, committed, elections }: Witness, leader?: string) =>
  entries.filter(
    ({ index, term, command }) =>
      command !== null &&
      'config' in command &&
      elections.some((won) => won.term === term && won.node === (leader ?? won.node)) &&
      (committed.at(-1)?.term ?? 0) > term &&
      committed[index - 1]?.term !== term,
  );

export const changeClaims: Readonly<Record<string, Check>> = {
  'Entry # is the new configuration: @ votes?.': (run, index, list) =>
    leaderState(run).configIndex === count(index) && run.committed.length < count(index) && same(list, votersOf(run, newestLeader(run))),
  '@ has no vote in it, so its own copy doesn’t count.': (run, id) => id === newestLeader(run) && !votersOf(run, id).includes(id),
  'It steps down once it has committed the entry.': (run) => !votersOf(run, newestLeader(run)).includes(newestLeader(run)),
  'The new configuration is committed: @ votes?.': areCommittedVoters,
  '@ stepped down, because it is no longer a voter.': (run, id) =>
    lostVote(run, id) && !hasRole(run, id, 'leader') && run.elections.some(({ node }) => node === id),
  '@’s change of members can no longer be committed.': (run, id) => lostConfigs(run, id).length > 0,
  '@ put it in entry #.': (run, id, index) => lostConfigs(run, id).some((entry) => entry.index === count(index)),
  'A newer leader has committed a log without it.': (run) => lostConfigs(run).length > 0,
  '@ (?:was|were) removed.': (run, list) => ids(list).every((id) => lostVote(run, id)),
  '@ (?:is|are) now (?:a voter|voters).': (run, list) =>
    ids(list).every((id) => run.committedVoters.includes(id) && !formerVoters(run).includes(id)),
};
