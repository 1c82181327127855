/** Defines the stress tests that form the last part of "Write Raft", the course in which students implement Raft. */
import type { NodeId } from '../../raft/types.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import { repeatLogTerm } from './electionCases.ts';
import { replicateTo, establishLeader, commitCommands, numberedCommands } from './replicationCases.ts';
import { TESTED_NODE } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

function defineClusterCase(setup: SpecTestCase['setup'], play: SpecTestCase['play']): SpecTestCase {
  return defineSpecTestCase(setup, play, 'whole');
}

/** The test cases of the final stress tests, such as larger clusters, many commands and partitions, by spec test. */
export const stressCases: Record<SpecTestIdOfPart<'holdOut'>, readonly SpecTestCase[]> = {
  // With a node down, a leader that checks its quorum has to count itself.
  leaderStays: [[], ['S3']].map((down) =>
    defineClusterCase({ options: { electionTimeoutMs: [150, 300], heartbeatMs: 50 } }, (c) => {
      for (const node of down) c.tryCommand({ type: 'crash', node });
      const leader = (): NodeId | undefined => c.ids.find((id) => c.isLeader(id));
      for (let i = 0; i < 60 && leader() === undefined; i += 1) c.wait(50);
      const first = leader() ?? c.fail({ kind: 'noLeader', ms: c.now }, 'noProgress');
      const { currentTerm } = c.node(first);
      c.wait(1000);
      for (const id of c.othersThan(...down)) c.expectTerm(id, currentTerm);
      c.expectRole(first, 'leader');
    }),
  ),
  everySize: [4, 6, 7].map((size) =>
    defineClusterCase({ size }, (c) => {
      // Use the last nodes by name, and just enough of them for a majority.
      const [leader, ...voters] = [
        ...c
          .othersThan(TESTED_NODE)
          .reverse()
          .slice(0, Math.floor(size / 2)),
        TESTED_NODE,
      ];
      establishLeader(c, leader, voters);
      c.write(leader, 'x');
      c.expectAllApply(leader, ['x'], voters);
      c.connectOnly(leader, ...voters.slice(1));
      c.write(leader, 'y');
      c.runExtraHeartbeats(leader);
      c.expectCommitted(leader, 'y', false);
    }),
  ),
  largeNumbers: [7, 97].map((length) =>
    defineClusterCase({ logs: [1, 2, 3].map(() => repeatLogTerm(length, length + 2)) }, (c) => {
      // Catches sorting indexes as strings, where 10 precedes 9. That shows when three logs have different lengths on both sides
      // of the boundary.
      establishLeader(c, TESTED_NODE);
      replicateTo(c, TESTED_NODE, ['w'], ['S1', 'S3']);
      replicateTo(c, TESTED_NODE, ['x1', 'x2'], ['S1']);
      // Hold back replies only once S1 has y, because a follower may have to ask for it.
      c.write(TESTED_NODE, 'y');
      c.given(() => c.expectReplicated(TESTED_NODE, 'S1'));
      const replies = c.holdBack('messages', 'S1', TESTED_NODE, () => c.exchangeMessages());
      c.write(TESTED_NODE, 'z');
      c.drop(TESTED_NODE);
      c.release(replies);
      // Some implementations advance the commit index only at the next heartbeat.
      c.heartbeat(TESTED_NODE);
      c.expectCommitted(TESTED_NODE, 'z', false);
      c.heartbeatUntil(TESTED_NODE, () => c.hasCommitted(TESTED_NODE, 'y'));
      c.expectCommitted(TESTED_NODE, 'y', true);
    }),
  ),
  manyAtOnce: [
    defineClusterCase({}, (c) => {
      establishLeader(c, 'S1', ['S3']);
      c.write('S1', ...numberedCommands(24));
      c.expectAllApply('S1', numberedCommands(24), ['S3']);
      c.connectOnly(...c.ids);
      c.expectAllApply('S1', numberedCommands(24));
    }),
    defineClusterCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      for (let i = 0; i < 2; i += 1) c.expectAppends(TESTED_NODE, 'x', 'x');
      c.expectAllApply(TESTED_NODE, ['x', 'x', 'x', 'x']);
    }),
  ],
  twiceAndBackwards: [
    ['S1', TESTED_NODE],
    [TESTED_NODE, 'S1'],
  ].map(([from = '', to = '']) =>
    defineClusterCase({}, (c) => {
      const all = c.holdBack('copies', from, to, () => {
        establishLeader(c, 'S1');
        commitCommands(c, 'S1', ['w']);
        establishLeader(c, TESTED_NODE);
        commitCommands(c, TESTED_NODE, ['x', 'y']);
      });
      c.release(all.toReversed());
      c.exchangeMessages();
      c.expectRole(TESTED_NODE, 'leader');
      c.write(TESTED_NODE, 'z');
      c.expectAllApply(TESTED_NODE, ['w', 'x', 'y', 'z']);
    }),
  ),
  cutIntoGroups: [
    defineClusterCase({ size: 7 }, (c) => {
      establishLeader(c, TESTED_NODE);
      commitCommands(c, TESTED_NODE, ['x']);
      establishLeader(c, 'S7', ['S4', 'S5', 'S6']);
      c.partition([TESTED_NODE, 'S1', 'S3'], ['S4', 'S5', 'S6', 'S7']);
      c.write(TESTED_NODE, 'lost');
      c.write('S7', 'y');
      c.expectAllApply('S7', ['x', 'y'], ['S4', 'S5', 'S6']);
      c.expectCommitted(TESTED_NODE, 'lost', false);
      c.connectOnly(...c.ids);
      c.expectAllApply('S7', ['x', 'y']);
    }),
  ],
  catchesUpUnasked: [
    defineClusterCase({ size: 5 }, (c) => {
      establishLeader(c, 'S1');
      commitCommands(c, 'S1', ['x', 'y'], ['S3', 'S4']);
      establishLeader(c, 'S3', ['S4', 'S5']);
      c.write('S3', 'z');
      c.expectAllApply('S3', ['x', 'y', 'z'], ['S4', 'S5']);
      c.restart('S4');
      c.connectOnly(...c.ids);
      c.expectAllApply('S3', ['x', 'y', 'z']);
    }),
  ],
};
