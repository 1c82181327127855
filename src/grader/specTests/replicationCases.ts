/**
 * Defines the tests of user code for log replication (the course's section 'copy'), and the steps that later sections
 * share. No test relies on a particular index, because a new leader may append a no-op (paper §8).
 */
import { lastIndex } from '../../raft/log.ts';
import type { NodeId } from '../../raft/types.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import type { TestFailureSeverity } from '../testVerdict.ts';
import { expectSentToAll } from './electionCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

/** Elects `leader`, and runs until its first messages as leader have been answered. A failure here counts as a setup failure. */
export function establishLeader(c: SpecTestCluster, leader: NodeId, voters?: NodeId[]): void {
  c.given(() => {
    c.elect(leader, voters);
    if (c.inFlight(leader).length === 0) c.heartbeat(leader);
    c.exchangeMessages();
    c.expectRole(leader, 'leader');
  });
}

/**
 * Test helper that proposes the commands to the leader, and replicates them to the nodes in `to` only. If that fails, it counts
 * as a failure of the test's preparation.
 */
export function replicateTo(c: SpecTestCluster, leader: NodeId, commands: string[], to: NodeId[]): void {
  c.given(() => {
    c.connectOnly(leader, ...to);
    c.write(leader, ...commands);
    c.expectReplicated(leader, ...to);
    c.exchangeMessages();
  });
}

/**
 * Sends up to two heartbeats, until the leader knows that `node` has its whole log. Some followers confirm that only in reply to
 * a later message.
 */
export function awaitFollowerLogAck(c: SpecTestCluster, leader: NodeId, node: NodeId): void {
  c.heartbeatUntil(leader, () => (c.node(leader).progress[node]?.matchIndex ?? 0) >= lastIndex(c.node(leader).log), 2);
}

/**
 * Builds two cases which check that a late message doesn't keep a leader from committing. S2 leads five nodes. In `prepare`, S1
 * acknowledges the command, and then a late message may make S2 forget that.
 *
 * S2 must commit once it reaches S1 and S3. Needing to hear from S1 again earns only a remark, because the dissertation's TLA+
 * specification also lets a late reply lower matchIndex.
 */
export function lateMessageCommitCases(command: string, prepare: (c: SpecTestCluster) => void): SpecTestCase[] {
  const commitsWith =
    (nodes: NodeId[], severity: TestFailureSeverity) =>
    (c: SpecTestCluster): void => {
      prepare(c);
      c.connectOnly(TESTED_NODE, ...nodes);
      c.heartbeatUntil(TESTED_NODE, () => c.hasCommitted(TESTED_NODE, command));
      // If the code has a readable matchIndex, the checker has already made a more precise remark.
      if (severity !== 'differs' || c.remark === null) c.expectCommitted(TESTED_NODE, command, true, severity);
    };
  return [
    defineSpecTestCase({ size: 5 }, commitsWith(['S3'], 'differs'), 'remark'),
    defineSpecTestCase({ size: 5 }, commitsWith(['S1', 'S3'], 'noProgress')),
  ];
}

/** Makes S1 leader of term 1 without S2, which is in a later term. Then connects the two and calls `act`. */
function meetOldLeader(c: SpecTestCluster, act: () => void): void {
  establishLeader(c, 'S1', ['S3']);
  c.given(() => c.expectTerm('S1', 1));
  c.connectOnly('S1', TESTED_NODE);
  act();
}

function commitQuorumCase(size: number, holders: number): SpecTestCase {
  return defineSpecTestCase({ size }, (c) => {
    establishLeader(c, TESTED_NODE);
    replicateTo(c, TESTED_NODE, ['x'], c.othersThan(TESTED_NODE).slice(0, holders - 1));
    if (holders > size / 2) c.heartbeatUntil(TESTED_NODE, () => c.hasCommitted(TESTED_NODE, 'x'));
    else c.runExtraHeartbeats(TESTED_NODE);
    c.expectCommitted(TESTED_NODE, 'x', holders > size / 2);
  });
}

const sizes = [3, 5, 4, 7, 2];

/** The grader's test cases for heartbeats, replication, committing and applying, grouped by the test that they belong to. */
export const replicationCases: Record<SpecTestIdOfPart<'copy'>, readonly SpecTestCase[]> = {
  // Only a remark: delaying the first heartbeat until the timer fires is no worse than losing it.
  announcesItself: [
    defineSpecTestCase(
      { size: 5, logs: [[], [1]] },
      (c) => {
        c.elect(TESTED_NODE);
        expectSentToAll(c);
      },
      'remark',
    ),
  ],
  sendsHeartbeats: [
    defineSpecTestCase({ size: 5 }, (c) => {
      establishLeader(c, TESTED_NODE);
      for (let round = 0; round < 2; round += 1) {
        c.heartbeat(TESTED_NODE);
        expectSentToAll(c);
        c.exchangeMessages();
      }
    }),
  ],
  leaderRestartsTimer: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      expectHeartbeatResetsTimer(c);
    }),
    defineSpecTestCase({ logs: [[1, 1], [], [1, 1]], terms: { S2: 2 } }, (c) => {
      establishLeader(c, 'S1', ['S3']);
      c.connectOnly('S1', TESTED_NODE);
      expectHeartbeatResetsTimer(c);
    }),
  ],
  candidateFollows: [
    defineSpecTestCase({}, (c) => {
      makeCandidateHearLeader(c);
      c.expectRole(TESTED_NODE, 'follower');
    }),
  ],
  leaderStepsDown: [
    defineSpecTestCase({ size: 5 }, (c) => {
      establishLeader(c, TESTED_NODE);
      establishLeader(c, 'S5', ['S4', 'S3']);
      c.connectOnly('S5', TESTED_NODE);
      c.heartbeat('S5');
      c.deliverInFlight();
      c.expectRole(TESTED_NODE, 'follower');
      c.expectTerm(TESTED_NODE, c.node('S5').currentTerm);
    }),
    defineSpecTestCase({ terms: { S3: 4 } }, (c) => {
      establishLeader(c, TESTED_NODE, ['S1']);
      c.given(() => c.expectTerm(TESTED_NODE, 1));
      c.connectOnly(TESTED_NODE, 'S3');
      c.heartbeat(TESTED_NODE);
      c.deliverInFlight();
      c.deliverRefusal('S3');
      c.expectRole(TESTED_NODE, 'follower');
      c.expectTerm(TESTED_NODE, 4);
    }),
  ],
  oldLeaderIsRefused: [
    defineSpecTestCase({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.write('S1', 'x'));
      c.deliverInFlight();
      c.expectLog(TESTED_NODE, []);
      c.expectTerm(TESTED_NODE, 2);
    }),
    defineSpecTestCase({ terms: { S2: 2 } }, (c) => {
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      meetOldLeader(c, () => c.heartbeat('S1'));
      c.deliverInFlight();
      c.expectRole(TESTED_NODE, 'candidate');
    }),
    defineSpecTestCase({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.heartbeat('S1'));
      // Ignoring the old leader refuses it too. The cases above check that S2 doesn't follow it.
      if (!c.deliverStaleRequest('S1', TESTED_NODE)) return;
      c.deliverInFlight();
      c.expectRole('S1', 'follower');
    }),
  ],
  oldLeaderKeepsTimer: [
    defineSpecTestCase({ terms: { S2: 2 } }, (c) => {
      meetOldLeader(c, () => c.heartbeat('S1'));
      c.expectTimer(TESTED_NODE, false, () => c.deliverInFlight());
    }),
  ],
  onlyLeaderTakes: [
    defineSpecTestCase({}, (c) => {
      c.propose(TESTED_NODE, 'x');
      c.expectLog(TESTED_NODE, []);
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      c.propose(TESTED_NODE, 'y');
      c.expectLog(TESTED_NODE, []);
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.expectAppends(TESTED_NODE, 'x');
    }),
  ],
  copiesCommands: ['S1', TESTED_NODE].map((leader) =>
    defineSpecTestCase({}, (c) => {
      establishLeader(c, leader);
      c.write(leader, 'x');
      c.expectReplicated(leader, ...c.othersThan(leader));
    }),
  ),
  appliesInOrder: [
    ...['S1', TESTED_NODE].map((leader) =>
      defineSpecTestCase({}, (c) => {
        establishLeader(c, leader);
        c.write(leader, 'x');
        c.expectAllApply(leader, ['x']);
        c.write(leader, 'y', 'z');
        c.expectAllApply(leader, ['x', 'y', 'z']);
        c.runExtraHeartbeats(leader);
        c.expectAllApply(leader, ['x', 'y', 'z']);
        const open = c.simulation.requests.findIndex(({ status }) => status !== 'ok');
        if (open >= 0) c.failWithMismatch({ kind: 'unanswered', node: leader, command: 'xyz'.charAt(open) }, 'noProgress');
      }),
    ),
  ],
  majorityCommits: sizes.map((size) => commitQuorumCase(size, Math.floor(size / 2) + 1)),
  minorityCommitsNothing: [
    defineSpecTestCase({ size: 5 }, (c) => {
      establishLeader(c, 'S1');
      replicateTo(c, 'S1', ['x'], [TESTED_NODE]);
      c.runExtraHeartbeats('S1');
      c.given(() => c.expectCommitted('S1', 'x', false));
      c.expectCommitted(TESTED_NODE, 'x', false);
    }),
    defineSpecTestCase({ size: 5 }, (c) => {
      establishLeader(c, TESTED_NODE);
      c.release(c.holdBack('copies', 'S1', TESTED_NODE, () => replicateTo(c, TESTED_NODE, ['x'], ['S1'])));
      c.expectCommitted(TESTED_NODE, 'x', false);
    }),
    ...sizes.map((size) => commitQuorumCase(size, Math.floor(size / 2))),
  ],
};

function expectHeartbeatResetsTimer(c: SpecTestCluster): void {
  c.heartbeat('S1');
  c.expectTimer(TESTED_NODE, true, () => c.deliverInFlight());
}

/** Makes S2 a candidate in the term that S1 wins, and then delivers S1's heartbeat to it. */
export function makeCandidateHearLeader(c: SpecTestCluster): void {
  c.connectOnly(TESTED_NODE);
  c.startElection(TESTED_NODE);
  c.deliverInFlight();
  establishLeader(c, 'S1', ['S3']);
  c.connectOnly('S1', TESTED_NODE);
  c.heartbeat('S1');
  c.deliverInFlight();
}

/** Proposes the commands to the leader, and waits until the given nodes have applied them. */
export function commitCommands(c: SpecTestCluster, leader: NodeId, commands: string[], nodes: readonly NodeId[] = c.ids): void {
  c.given(() => {
    const before = c.appliedValues(leader);
    c.connectOnly(...new Set([leader, ...nodes]));
    c.write(leader, ...commands);
    c.expectAllApply(leader, [...before, ...commands], nodes);
    c.exchangeMessages();
  });
}

/** Returns the commands `x1`, `x2` and so on. */
export function numberedCommands(count: number, name = 'x'): string[] {
  return Array.from({ length: count }, (_, i) => `${name}${i + 1}`);
}
