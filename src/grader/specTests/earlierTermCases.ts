/**
 * Defines the tests of a learner's Raft for the course part "The forgotten rule": entries, replies and state from an earlier term
 * must not count in a later one (paper §5.4.2 and Figure 8).
 */
import type { MessageId } from '../../trace/ids.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import { repeatLogTerm } from './electionCases.ts';
import { lateMessageCommitCases, awaitFollowerLogAck, replicateTo, establishLeader, makeCandidateHearLeader } from './replicationCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE, commandsForLogTerms } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

function expectNoOldCommit(c: SpecTestCluster): void {
  const violation = c.violations.find(({ detail }) => detail.kind === 'commitsOfOldTerm' && detail.node === TESTED_NODE);
  if (violation !== undefined) c.fail({ kind: 'property', violation }, 'unsafe', { event: violation.event, node: TESTED_NODE });
}

/**
 * Makes S2 leader twice. In its first term it replicates only to S1, and S3 then overwrites S2's entries. In its second term only
 * S4 receives its command z. Returns S1's held-back replies from the first term.
 */
function leadTwice(c: SpecTestCluster, replies: 'messages' | 'copies'): MessageId[] {
  return c.given(() => {
    establishLeader(c, TESTED_NODE);
    c.connectOnly(TESTED_NODE, 'S1');
    const held = c.holdBack(replies, 'S1', TESTED_NODE, () => {
      c.write(TESTED_NODE, 't', 'u', 'v', 'w', 'x');
      c.heartbeatUntil(TESTED_NODE, () => c.log('S1').includes('x'), replies === 'copies' ? 8 : 1);
      c.exchangeMessages();
    });
    establishLeader(c, 'S3', ['S4', 'S5']);
    replicateTo(c, 'S3', ['y'], [TESTED_NODE, 'S4', 'S5']);
    establishLeader(c, TESTED_NODE, ['S4', 'S5']);
    replicateTo(c, TESTED_NODE, ['z'], ['S4']);
    return held;
  });
}

/** Makes all nodes apply x and y. Returns held-back copies of the messages that S1 sent to S2 before x was committed. */
function commitPastLateCopies(c: SpecTestCluster): MessageId[] {
  establishLeader(c, 'S1');
  const late = c.holdBack('copies', 'S1', TESTED_NODE, () => c.write('S1', 'x'));
  c.write('S1', 'y');
  c.given(() => c.expectAllApply('S1', ['x', 'y']));
  return late;
}

/** Plays Figure 8 (a) to (c), with S2 as the paper's S1. Afterwards its entry from term 2 is on a majority. */
function setUpFigure8(c: SpecTestCluster): void {
  c.elect(TESTED_NODE, ['S1', 'S3']);
  c.given(() => c.heartbeatUntil(TESTED_NODE, () => c.log('S3').includes('b2')));
}

const beforeFigure8 = { logs: [[1, 2], [1, 2], [1], [1], [1, 3]] };

/** The test cases about entries and messages from earlier terms, by spec test. */
export const earlierTermCases: Record<SpecTestIdOfPart<'forgotten'>, readonly SpecTestCase[]> = {
  oldEntryIsNotCounted: [
    defineSpecTestCase({ logs: [[1], [1, 2]] }, (c) => {
      c.elect(TESTED_NODE, ['S1']);
      c.given(() => c.expectReplicated(TESTED_NODE, 'S1'));
      c.runExtraHeartbeats(TESTED_NODE);
      expectNoOldCommit(c);
    }),
    defineSpecTestCase(
      {
        logs: [
          [1, 2],
          [1, 2],
        ],
        term: 3,
      },
      (c) => {
        c.elect(TESTED_NODE, ['S1']);
        const replies = c.holdBack('messages', 'S1', TESTED_NODE, () => c.heartbeatUntil(TESTED_NODE, () => false, 1));
        c.holdBack('messages', TESTED_NODE, 'S1', () => c.write(TESTED_NODE, 'x'));
        c.release(replies);
        expectNoOldCommit(c);
      },
    ),
    // A leader that starts with a no-op reaches this situation only if the old entries fill a whole message.
    defineSpecTestCase({ logs: [[], repeatLogTerm(70, 1)], term: 3 }, (c) => {
      c.elect(TESTED_NODE, ['S1']);
      c.given(() => c.expectReplicated(TESTED_NODE, 'S1'));
      c.exchangeMessages();
      expectNoOldCommit(c);
    }),
  ],
  newEntryCommitsOld: [
    defineSpecTestCase({ logs: [[1], [1, 2], [1]], term: 3 }, (c) => {
      establishLeader(c, TESTED_NODE);
      c.write(TESTED_NODE, 'x');
      c.expectAllApply(TESTED_NODE, [...commandsForLogTerms([1, 2]), 'x']);
    }),
  ],
  keepsUncommitted: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      replicateTo(c, TESTED_NODE, ['x'], ['S1', 'S3']);
      replicateTo(c, TESTED_NODE, ['y'], []);
      c.connectOnly('S3');
      c.restart('S3');
      c.startElection('S3');
      c.connectOnly(TESTED_NODE, 'S3');
      c.heartbeat(TESTED_NODE);
      c.deliverInFlight(2);
      c.expectLog(TESTED_NODE, ['x', 'y']);
      c.elect(TESTED_NODE, ['S3']);
      c.expectLog(TESTED_NODE, ['x', 'y']);
    }),
  ],
  // A leader that sends few entries at a time needs replies to make progress, so the second case delays copies of them instead.
  oldAnswerIsVoid: (['messages', 'copies'] as const).map((replies) =>
    defineSpecTestCase({ size: 5 }, (c) => {
      const late = leadTwice(c, replies);
      c.given(() => c.expectCommitted(TESTED_NODE, 'z', false));
      c.connectOnly(TESTED_NODE, 'S1');
      c.release(late, () => c.expectCommitted(TESTED_NODE, 'z', false));
    }),
  ),
  leadsAfresh: [
    defineSpecTestCase({ size: 5 }, (c) => {
      leadTwice(c, 'copies');
      c.expectCommitted(TESTED_NODE, 'z', false);
      c.connectOnly(...c.ids);
      c.expectAllApply(TESTED_NODE, ['y', 'z']);
    }),
  ],
  commitNeverFalls: [
    defineSpecTestCase({}, (c) => {
      c.release(commitPastLateCopies(c));
      c.runExtraHeartbeats('S1');
      c.expectApplied(TESTED_NODE, ['x', 'y']);
    }),
    // Only a remark: the dissertation's TLA+ specification also lets commitIndex decrease.
    defineSpecTestCase(
      {},
      (c) => {
        const late = commitPastLateCopies(c);
        const wanted = c.node(TESTED_NODE).commitIndex;
        c.release(late, () => {
          const got = c.node(TESTED_NODE).commitIndex;
          if (got < wanted) c.failWithMismatch({ kind: 'commitIndex', node: TESTED_NODE, wanted, got });
        });
      },
      'remark',
    ),
  ],
  followingKeepsVote: [
    defineSpecTestCase(
      {},
      (c) => {
        c.given(() => makeCandidateHearLeader(c));
        // Recording the leader as its vote is fine too, since that also prevents a second vote.
        if (c.node(TESTED_NODE).votedFor !== 'S1') c.expectVotedFor(TESTED_NODE, TESTED_NODE);
      },
      'remark',
    ),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      c.expectVotedFor(TESTED_NODE, 'S1');
    }),
  ],
  lateVoteChangesNothing: [
    ...lateMessageCommitCases('x', (c) => {
      const late = c.holdBack('messages', 'S5', TESTED_NODE, () => c.elect(TESTED_NODE));
      c.exchangeMessages();
      replicateTo(c, TESTED_NODE, ['x'], ['S1']);
      awaitFollowerLogAck(c, TESTED_NODE, 'S1');
      c.connectOnly(TESTED_NODE, 'S5');
      c.holdBack('messages', TESTED_NODE, 'S5', () => c.release(late));
    }),
    defineSpecTestCase({ size: 5, terms: { S5: 4 } }, (c) => {
      c.connectOnly(TESTED_NODE, 'S1', 'S3');
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      const late = ['S1', 'S3'].flatMap((voter) => c.holdBack('messages', voter, TESTED_NODE, () => undefined));
      c.connectOnly('S5', TESTED_NODE);
      c.startElection('S5');
      c.deliverInFlight();
      c.given(() => c.expectRole(TESTED_NODE, 'follower'));
      c.connectOnly(TESTED_NODE, 'S1', 'S3');
      c.release(late, () => c.expectRole(TESTED_NODE, 'follower'));
    }),
  ],
  figure8: [
    defineSpecTestCase(beforeFigure8, (c) => {
      setUpFigure8(c);
      c.given(() => c.expectLog('S3', ['a1', 'b2'], 'noProgress'));
      // A no-op that arrives together with the old entry keeps the rule. That is Figure 8 (e), which the next case checks.
      // A library with opaque messages may split a longer log by size, though, so for it this run proves nothing.
      if (c.node('S3').log.entries.at(-1)?.term === c.node(TESTED_NODE).currentTerm)
        return c.skipIfHiddenBy('opaqueMessages', TESTED_NODE, 'batchesEntries');
      if (c.node(TESTED_NODE).log.entries.at(-1)?.term === 2) c.exchangeMessages();
      else c.holdBack('messages', TESTED_NODE, 'S3', () => c.exchangeMessages());
      // Some leaders count copies only with their heartbeats.
      if (!c.hasCommitted(TESTED_NODE, 'b2')) c.holdBack('messages', TESTED_NODE, 'S3', () => c.heartbeat(TESTED_NODE));
      const appliedBeforeCrash = [...c.appliedValues(TESTED_NODE)];
      c.tryCommand({ type: 'crash', node: TESTED_NODE });
      c.elect('S5', ['S3', 'S4']);
      c.tryCommand({ type: 'restart', node: TESTED_NODE });
      c.connectOnly(...c.ids);
      c.write('S5', 'x');
      c.expectAllApply('S5', ['a1', 'b3', 'x']);
      if (appliedBeforeCrash.includes('b2'))
        c.fail(c.violationFinding()?.mismatch ?? { kind: 'applied', node: TESTED_NODE, wanted: [], got: appliedBeforeCrash }, 'losesData');
    }),
    defineSpecTestCase(beforeFigure8, (c) => {
      setUpFigure8(c);
      c.write(TESTED_NODE, 'x');
      c.expectAllApply(TESTED_NODE, ['a1', 'b2', 'x'], ['S1', 'S3']);
      c.tryCommand({ type: 'crash', node: TESTED_NODE });
      c.connectOnly(...c.ids);
      for (let attempt = 0; attempt < 2 && !c.isLeader('S5'); attempt += 1) {
        c.tryStartElection('S5');
        c.deliverInFlight(2);
      }
      if (c.isLeader('S5')) c.expectRole('S5', 'candidate');
    }),
  ],
};
