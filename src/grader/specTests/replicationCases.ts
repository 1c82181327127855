/**
 * Defines the tests of user code for log replication (the course's section 'copy') and for repairing divergent logs (section
 * 'repair'). No test relies on a particular index, because a new leader may append a no-op (paper §8).
 */
import { lastIndex } from '../../raft/log.ts';
import type { NodeId, Term } from '../../raft/types.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import type { TestFailureSeverity } from '../testVerdict.ts';
import { expectSentToAll, repeatLogTerm } from './electionCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE } from './specSetup.ts';
import { isSameJson } from '../../base/sameJson.ts';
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
      c.deliverInFlight();
      // Ignoring the old leader refuses it too. The cases above check that S2 doesn't follow it.
      if (c.inFlight(TESTED_NODE, 'S1').length === 0) return;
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

/** Builds a case in which S1 and S3 have one log and S2 another. S1 is elected without S2 before `play` runs. */
function rejoinCase(leader: Term[], follower: Term[], play: (c: SpecTestCluster) => void, is?: SpecTestCase['is']): SpecTestCase {
  const options = { probeWithEntries: is !== 'amongOurs' };
  const played = (c: SpecTestCluster): void => {
    establishLeader(c, 'S1', ['S3']);
    play(c);
  };
  return defineSpecTestCase({ logs: [leader, follower, leader], options }, played, is);
}

function expectConsistencyCheck(c: SpecTestCluster): void {
  const before = c.log(TESTED_NODE);
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  c.deliverInFlight();
  const log = c.log(TESTED_NODE);
  if (!isSameJson(log, c.log('S1').slice(0, log.length))) c.expectLog(TESTED_NODE, before);
}

function expectLogRepaired(c: SpecTestCluster): void {
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  c.heartbeatUntil('S1', () => c.log(TESTED_NODE).includes('x'));
  c.expectLog(TESTED_NODE, c.log('S1'), c.log(TESTED_NODE).includes('x') ? 'differs' : 'noProgress');
  c.expectReplicated('S1', TESTED_NODE);
}

function expectOnlyLeaderEntriesApplied(c: SpecTestCluster): void {
  replicateTo(c, 'S1', ['x'], ['S3']);
  c.given(() => c.expectAllApply('S1', c.log('S1'), ['S3']));
  c.connectOnly('S1', TESTED_NODE);
  const stray = (): string | undefined =>
    c.log(TESTED_NODE).find((each) => c.hasCommitted(TESTED_NODE, each) && !c.log('S1').includes(each));
  c.heartbeatUntil('S1', () => stray() !== undefined || c.log(TESTED_NODE).includes('x'));
  const command = stray() ?? c.appliedValues(TESTED_NODE).find((each) => !c.log('S1').includes(each));
  if (command !== undefined) c.expectCommitted(TESTED_NODE, command, false);
  if (!c.log(TESTED_NODE).includes('x')) c.given(() => c.expectLog(TESTED_NODE, c.log('S1'), 'noProgress'));
}

/** Asserts that the replies so far don't make the leader commit the command, even if it counts copies only with its heartbeats. */
function expectStaysUncommitted(c: SpecTestCluster, leader: NodeId, command: string): void {
  c.expectCommitted(leader, command, false);
  c.connectOnly(leader);
  c.runExtraHeartbeats(leader);
  c.expectCommitted(leader, command, false);
}

/** Long enough that a batch of 100 entries from its middle doesn't reach its end. */
const longPrefix = repeatLogTerm(210, 1);

/**
 * A request that reaches a new leader's no-op deletes the follower's old entries. They can then be acknowledged by mistake only if
 * the leader backs up too far, and its batch ends before them.
 */
const partialBatchCase = rejoinCase([...longPrefix, 2], [...longPrefix, 1, 1, 1], (c) => {
  c.connectOnly('S1', TESTED_NODE);
  c.write('S1', 'x');
  const isRepaired = (): boolean => c.log(TESTED_NODE).includes('x');
  c.heartbeatUntil('S1', () => isRepaired() || c.hasCommitted('S1', 'x'), 3);
  if (!isRepaired()) expectStaysUncommitted(c, 'S1', 'x');
});

const figure7Logs = ['1114455666', '111445566', '1114', '11144556666', '111445566677', '1114444', '11122233333'].map((terms) =>
  Array.from(terms, Number),
);

function figure7Case(leader: NodeId, logs: Term[][]): SpecTestCase {
  const play = (c: SpecTestCluster): void => {
    c.elect(leader);
    c.write(leader, 'x');
    c.expectReplicated(leader, ...c.othersThan(leader));
    c.expectAllApply(leader, c.log(leader));
  };
  return defineSpecTestCase({ logs, term: 7 }, play, 'whole');
}

/**
 * The cases that test a learner's Raft with conflicting logs and with late, lost or duplicated messages, keyed by the test that
 * they belong to.
 */
export const logRepairCases: Record<SpecTestIdOfPart<'repair'>, readonly SpecTestCase[]> = {
  checksEntryBefore: [rejoinCase([1, 1, 1], [1], expectConsistencyCheck), rejoinCase([1, 2], [1, 1], expectConsistencyCheck)],
  backsUp: [[1], []].map((short) =>
    defineSpecTestCase({ logs: [short, [1, 1, 2, 2], [1, 1, 2, 2]] }, (c) => {
      establishLeader(c, TESTED_NODE, ['S3']);
      c.connectOnly(TESTED_NODE, 'S1');
      c.write(TESTED_NODE, 'x');
      c.expectReplicated(TESTED_NODE, 'S1');
    }),
  ),
  deletesConflicts: [
    rejoinCase([1, 2], [1, 1, 1, 1, 1, 1], expectLogRepaired),
    rejoinCase([1, 1], [1, 1, 1, 1, 1, 1], expectLogRepaired),
    rejoinCase([3, 3], [1, 2, 2, 2, 2], expectLogRepaired),
    rejoinCase([1, 1, 1], [1, 2, 2, 2, 2, 2], expectLogRepaired),
  ],
  lateMessageDeletesNothing: [(c: SpecTestCluster) => c.write('S1', 'v', 'w', 'x'), (c: SpecTestCluster) => c.heartbeat('S1')].map((send) =>
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      const late = c.holdBack('copies', 'S1', TESTED_NODE, () => send(c));
      c.exchangeMessages();
      replicateTo(c, 'S1', ['y', 'z'], [TESTED_NODE, 'S3']);
      c.release(late, () => c.expectLog(TESTED_NODE, c.log('S1')));
    }),
  ),
  storesOnce: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      const again = c.holdBack('copies', 'S1', TESTED_NODE, () => c.write('S1', 'x'));
      c.given(() => c.expectReplicated('S1', TESTED_NODE));
      c.release(again, () => c.expectLog(TESTED_NODE, ['x']));
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, 'S1');
      // Without replies, the leader resends entries that the follower already has, along with the new ones.
      c.holdBack('messages', TESTED_NODE, 'S1', () => {
        for (const command of ['x', 'y', 'z']) {
          c.write('S1', command);
          c.exchangeMessages();
        }
      });
      c.expectReplicated('S1', TESTED_NODE);
    }),
  ],
  sendsAgain: [
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.connectOnly(TESTED_NODE);
      c.write(TESTED_NODE, 'x', 'y');
      c.deliverInFlight();
      c.connectOnly(...c.ids);
      c.expectReplicated(TESTED_NODE, 'S1', 'S3');
    }),
    defineSpecTestCase({}, (c) => {
      establishLeader(c, TESTED_NODE, ['S1']);
      c.write(TESTED_NODE, 'x');
      c.deliverInFlight();
      c.drop('S1');
      c.expectAllApply(TESTED_NODE, ['x'], ['S1']);
    }),
    defineSpecTestCase(
      {},
      (c) => {
        c.skipIfHiddenBy('opaqueMessages', TESTED_NODE);
        establishLeader(c, TESTED_NODE);
        replicateTo(c, TESTED_NODE, ['x'], ['S1']);
        awaitFollowerLogAck(c, TESTED_NODE, 'S1');
        c.heartbeat(TESTED_NODE);
        const isSent = c.inFlight(TESTED_NODE, 'S1').some(({ message }) => JSON.stringify(message).includes('"x"'));
        if (isSent) c.failWithMismatch({ kind: 'resent', node: TESTED_NODE, to: 'S1', command: 'x' });
      },
      'remark',
    ),
  ],
  confirmsOnlyChecked: [
    rejoinCase([1], [1, 1], (c) => {
      c.connectOnly('S1', TESTED_NODE);
      const replies = c.holdBack('messages', TESTED_NODE, 'S1', () => {
        c.heartbeat('S1');
        c.deliverInFlight();
      });
      c.holdBack('messages', 'S1', TESTED_NODE, () => c.write('S1', 'x'));
      c.release(replies);
      expectStaysUncommitted(c, 'S1', 'x');
    }),
    ...(['messages', 'copies'] as const).map((late) =>
      defineSpecTestCase({}, (c) => {
        establishLeader(c, TESTED_NODE, ['S1']);
        const replies = c.holdBack(late, 'S1', TESTED_NODE, () => {
          c.write(TESTED_NODE, 'x');
          c.deliverInFlight(2);
        });
        c.holdBack('messages', TESTED_NODE, 'S1', () => c.write(TESTED_NODE, 'y'));
        c.release(replies);
        expectStaysUncommitted(c, TESTED_NODE, 'y');
      }),
    ),
    partialBatchCase,
    // The nodes' state can show that a reply claimed too much, but not that any reply had the chance to.
    defineSpecTestCase({}, (c) => c.skipIfHiddenBy('opaqueMessages', TESTED_NODE)),
  ],
  commitsOnlyChecked: [
    rejoinCase([1, 2], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied),
    rejoinCase([1], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied),
    rejoinCase([1, 2], [1, 1, 1, 1], expectOnlyLeaderEntriesApplied, 'amongOurs'),
  ],
  lateAnswerTakesNothingBack: lateMessageCommitCases('y', (c) => {
    establishLeader(c, TESTED_NODE);
    const late = c.holdBack('copies', 'S1', TESTED_NODE, () => replicateTo(c, TESTED_NODE, ['x'], ['S1']));
    replicateTo(c, TESTED_NODE, ['y'], ['S1']);
    awaitFollowerLogAck(c, TESTED_NODE, 'S1');
    c.release(late);
  }),
  lateRefusalDoesNoHarm: [
    defineSpecTestCase({ logs: [[], [1, 1], [1, 1]] }, (c) => {
      establishLeader(c, TESTED_NODE, ['S3']);
      const late = c.holdBack('copies', 'S1', TESTED_NODE, () => replicateTo(c, TESTED_NODE, ['x'], ['S1']));
      // Deliver the first rejection several times. That pushes a nextIndex that is simply decremented below 1.
      for (const message of late.slice(0, 1)) for (let i = 0; i < 6; i += 1) c.tryCommand({ type: 'duplicate', message });
      c.release(late);
      c.exchangeMessages();
      c.write(TESTED_NODE, 'y');
      c.expectAllApply(TESTED_NODE, c.log(TESTED_NODE), ['S1']);
    }),
  ],
  figure7: [
    figure7Case(TESTED_NODE, figure7Logs.with(0, figure7Logs[1] ?? []).with(1, figure7Logs[0] ?? [])),
    figure7Case('S1', figure7Logs.with(1, figure7Logs[6] ?? []).with(6, figure7Logs[1] ?? [])),
  ],
};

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
