/**
 * Defines the grader's tests of whether user code persists its state. They start with empty nodes instead of pre-filled disks, so
 * that they depend only on what the code saves.
 */
import type { SpecTestIdOfPart } from '../testList.ts';
import { expectSecondCandidateRefused, expectVoteDecision } from './electionCases.ts';
import { replicateTo, establishLeader, commitCommands } from './replicationCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

function expectTermSurvives(c: SpecTestCluster): void {
  const { currentTerm } = c.node(TESTED_NODE);
  c.restart(TESTED_NODE);
  c.expectTerm(TESTED_NODE, currentTerm);
}

/** The grader's test cases for the state that a node must still have after a crash, grouped by the test that they belong to. */
export const persistenceCases: Record<SpecTestIdOfPart<'disk'>, readonly SpecTestCase[]> = {
  keepsTerm: [
    defineSpecTestCase({}, (c) => {
      c.startElection(TESTED_NODE);
      expectTermSurvives(c);
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1', ['S3']);
      replicateTo(c, 'S1', ['x'], [TESTED_NODE]);
      expectTermSurvives(c);
    }),
  ],
  keepsVote: [
    defineSpecTestCase({}, (c) =>
      expectSecondCandidateRefused(c, () => {
        expectVoteDecision(c, 'S1', true);
        c.restart(TESTED_NODE);
      }),
    ),
  ],
  keepsOwnVote: [
    defineSpecTestCase({}, (c) =>
      expectSecondCandidateRefused(c, () => {
        c.connectOnly(TESTED_NODE);
        c.startElection(TESTED_NODE);
        c.restart(TESTED_NODE);
        c.deliverInFlight();
      }),
    ),
  ],
  keepsLog: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      for (const commands of [['x'], ['y', 'z']]) {
        replicateTo(c, 'S1', commands, [TESTED_NODE]);
        c.restart(TESTED_NODE);
        c.expectLog(TESTED_NODE, c.log('S1'));
      }
    }),
  ],
  leaderKeepsLog: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.connectOnly(TESTED_NODE, 'S1');
      c.write(TESTED_NODE, 'x');
      // A leader may send an entry before saving it, as long as it saves before counting its own copy (dissertation §10.2.1).
      c.given(() => c.expectAllApply(TESTED_NODE, ['x'], [TESTED_NODE]));
      c.restart(TESTED_NODE);
      c.expectLog(TESTED_NODE, ['x']);
    }),
  ],
  keepsRepair: [['x'], ['w', 'x', 'y']].map((lost) =>
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      replicateTo(c, TESTED_NODE, lost, []);
      establishLeader(c, 'S1', ['S3']);
      replicateTo(c, 'S1', ['z'], [TESTED_NODE]);
      c.restart(TESTED_NODE);
      c.expectLog(TESTED_NODE, ['z']);
    }),
  ),
  returnsAsFollower: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.restart(TESTED_NODE);
      c.expectRole(TESTED_NODE, 'follower');
    }),
  ],
  appliesAgain: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      commitCommands(c, 'S1', ['x', 'y']);
      c.restart(TESTED_NODE);
      c.expectAllApply('S1', ['x', 'y']);
    }),
  ],
  allCrash: [
    defineSpecTestCase(
      {},
      (c) => {
        establishLeader(c, 'S1');
        commitCommands(c, 'S1', ['x', 'y'], [TESTED_NODE]);
        c.restart(...c.ids);
        c.elect(TESTED_NODE);
        c.write(TESTED_NODE, 'z');
        c.expectAllApply(TESTED_NODE, ['x', 'y', 'z']);
      },
      'whole',
    ),
  ],
};
