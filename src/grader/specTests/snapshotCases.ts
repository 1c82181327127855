/**
 * Defines the spec tests for persistence, for snapshots, and for the stress tests that end the course. The persistence tests
 * start with empty nodes instead of prepared disks, so that they depend only on what the code saves.
 */
import type { NodeId } from '../../raft/types.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import { expectRivalRefused, expectVote, repeatTerm } from './electionCases.ts';
import { replicateTo, establishLeader } from './replicationCases.ts';
import { defineCase, type SpecTestCluster, type SpecTestCase, TESTED_NODE } from './specCluster.ts';

/** Proposes the commands to the leader, and waits until the given nodes have applied them. */
function commitCommands(c: SpecTestCluster, leader: NodeId, commands: string[], nodes: readonly NodeId[] = c.ids): void {
  c.given(() => {
    const before = c.appliedValues(leader);
    c.connectOnly(...new Set([leader, ...nodes]));
    c.write(leader, ...commands);
    c.expectAllApply(leader, [...before, ...commands], nodes);
    c.exchangeMessages();
  });
}

function numberedCommands(count: number, name = 'x'): string[] {
  return Array.from({ length: count }, (_, i) => `${name}${i + 1}`);
}

function expectTermSurvives(c: SpecTestCluster): void {
  const { currentTerm } = c.node(TESTED_NODE);
  c.restart(TESTED_NODE);
  c.expectTerm(TESTED_NODE, currentTerm);
}

/** The test cases about what a node must still have after a crash, by spec test. */
export const persistenceCases: Record<SpecTestIdOfPart<'disk'>, readonly SpecTestCase[]> = {
  keepsTerm: [
    defineCase({}, (c) => {
      c.startElection(TESTED_NODE);
      expectTermSurvives(c);
    }),
    defineCase({}, (c) => {
      establishLeader(c, 'S1', ['S3']);
      replicateTo(c, 'S1', ['x'], [TESTED_NODE]);
      expectTermSurvives(c);
    }),
  ],
  keepsVote: [
    defineCase({}, (c) =>
      expectRivalRefused(c, () => {
        expectVote(c, 'S1', true);
        c.restart(TESTED_NODE);
      }),
    ),
  ],
  keepsOwnVote: [
    defineCase({}, (c) =>
      expectRivalRefused(c, () => {
        c.connectOnly(TESTED_NODE);
        c.startElection(TESTED_NODE);
        c.restart(TESTED_NODE);
        c.deliverInFlight();
      }),
    ),
  ],
  keepsLog: [
    defineCase({}, (c) => {
      establishLeader(c, 'S1');
      for (const commands of [['x'], ['y', 'z']]) {
        replicateTo(c, 'S1', commands, [TESTED_NODE]);
        c.restart(TESTED_NODE);
        c.expectLog(TESTED_NODE, c.log('S1'));
      }
    }),
  ],
  leaderKeepsLog: [
    defineCase({}, (c) => {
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
    defineCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      replicateTo(c, TESTED_NODE, lost, []);
      establishLeader(c, 'S1', ['S3']);
      replicateTo(c, 'S1', ['z'], [TESTED_NODE]);
      c.restart(TESTED_NODE);
      c.expectLog(TESTED_NODE, ['z']);
    }),
  ),
  returnsAsFollower: [
    defineCase({}, (c) => {
      establishLeader(c, TESTED_NODE);
      c.restart(TESTED_NODE);
      c.expectRole(TESTED_NODE, 'follower');
    }),
  ],
  appliesAgain: [
    defineCase({}, (c) => {
      establishLeader(c, 'S1');
      commitCommands(c, 'S1', ['x', 'y']);
      c.restart(TESTED_NODE);
      c.expectAllApply('S1', ['x', 'y']);
    }),
  ],
  allCrash: [
    defineCase(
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

/** Asks a node to take a snapshot, and returns its snapshot index afterwards. */
function requestSnapshot(c: SpecTestCluster, node: NodeId): number {
  c.tryCommand({ type: 'compact', node, upTo: null });
  c.wait(0);
  return c.node(node).log.snapshotIndex;
}

/** Returns whether the node takes a snapshot after applying many more commands. Some implementations don't compact a short log. */
function compactsLater(c: SpecTestCluster, node: NodeId): boolean {
  const { snapshotIndex } = c.node(node).log;
  const leader = c.ids.find((id) => c.isLeader(id)) ?? node;
  c.healAll();
  return [8, 24, 80].some((count) => {
    const wanted = c.appliedValues(node).length + count;
    c.propose(leader, ...numberedCommands(count));
    c.heartbeatUntil(leader, () => c.appliedValues(node).length >= wanted);
    return requestSnapshot(c, node) > snapshotIndex;
  });
}

/** Asserts that the node takes a snapshot of everything that it has applied. */
function expectCompaction(c: SpecTestCluster, node: NodeId): void {
  const { lastApplied: wanted, log } = c.node(node);
  const before = log.snapshotIndex;
  const got = requestSnapshot(c, node);
  if (got === wanted) return;
  c.failWithMismatch({ kind: 'snapshot', node, wanted, got }, 'differs', () =>
    got === before && compactsLater(c, node) ? 'postponesSnapshots' : null,
  );
}

/** Makes the leader and S3 commit x and y without the third node. The leader then takes a snapshot. */
function leaveBehind(c: SpecTestCluster, leader: NodeId): void {
  c.given(() => {
    establishLeader(c, leader, ['S3']);
    commitCommands(c, leader, ['x', 'y'], ['S3']);
    expectCompaction(c, leader);
  });
}

/**
 * Builds two cases in which the third node needs a snapshot: it has never heard from the leader, or it lacks only the snapshot's
 * last entry.
 */
function snapshotCatchUpCases(leader: NodeId): SpecTestCase[] {
  const byOne = (c: SpecTestCluster): void => {
    establishLeader(c, leader);
    commitCommands(c, leader, ['x']);
    commitCommands(c, leader, ['y'], ['S3']);
    c.given(() => expectCompaction(c, leader));
  };
  return [(c: SpecTestCluster) => leaveBehind(c, leader), byOne].map((prepare) =>
    defineCase({}, (c) => {
      prepare(c);
      c.connectOnly(...c.ids);
      c.expectAllApply(leader, ['x', 'y']);
      const { commitIndex: got, log } = c.node(TESTED_NODE);
      if (got < log.snapshotIndex) c.failWithMismatch({ kind: 'commitIndex', node: TESTED_NODE, wanted: log.snapshotIndex, got });
      c.connectOnly('S1', TESTED_NODE);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z'], ['S1', TESTED_NODE]);
    }),
  );
}

/** Connects S1 and S2, and runs until S1's snapshot is in flight. */
function sendSnapshot(c: SpecTestCluster): void {
  const isSent = (): boolean => c.inFlight('S1', TESTED_NODE).some(({ message }) => message.type === 'InstallSnapshot');
  c.connectOnly('S1', TESTED_NODE);
  c.heartbeatUntil('S1', isSent);
  if (!isSent()) c.skipTest('S1', 'sendsNoSnapshot');
}

/** Delivers S1's snapshot to S2 after S2 has become a candidate in a later term. */
function deliverStaleSnapshot(c: SpecTestCluster): void {
  leaveBehind(c, 'S1');
  sendSnapshot(c);
  const late = c.holdBack('messages', 'S1', TESTED_NODE, () => undefined);
  c.connectOnly(TESTED_NODE);
  for (let i = 0; i < 2; i += 1) c.startElection(TESTED_NODE);
  c.connectOnly('S1', TESTED_NODE);
  c.release(late);
}

/** Makes all nodes apply x and y, and S2 take a snapshot of them. */
function withSnapshot(c: SpecTestCluster, leader: NodeId): void {
  establishLeader(c, leader);
  commitCommands(c, leader, ['x', 'y']);
  c.given(() => expectCompaction(c, TESTED_NODE));
}

/** The test cases for taking, sending and installing snapshots, by spec test. */
export const snapshotCases: Record<SpecTestIdOfPart<'snapshots'>, readonly SpecTestCase[]> = {
  compacts: [
    defineCase({ size: 5 }, (c) => {
      establishLeader(c, 'S1');
      commitCommands(c, 'S1', ['x']);
      replicateTo(c, 'S1', ['y'], [TESTED_NODE]);
      expectCompaction(c, TESTED_NODE);
      c.expectLog(TESTED_NODE, ['y']);
      c.connectOnly(...c.ids);
      c.given(() => c.expectAllApply('S1', ['x', 'y']));
      c.connectOnly('S1', TESTED_NODE);
      c.write('S1', 'z');
      c.heartbeatUntil('S1', () => c.log(TESTED_NODE).includes('z'));
      c.given(() => c.expectLog(TESTED_NODE, ['y', 'z']));
      expectCompaction(c, TESTED_NODE);
      c.expectLog(TESTED_NODE, ['z']);
    }),
  ],
  leadsAfterSnapshot: [TESTED_NODE, 'S1'].map((leader) =>
    defineCase({}, (c) => {
      withSnapshot(c, leader);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z']);
    }),
  ),
  votesAfterSnapshot: [
    defineCase({}, (c) => {
      establishLeader(c, 'S1');
      commitCommands(c, 'S1', ['x']);
      commitCommands(c, 'S1', ['y'], [TESTED_NODE]);
      c.given(() => expectCompaction(c, TESTED_NODE));
      c.restart(TESTED_NODE);
      expectVote(c, 'S3', false, { byLogs: true });
    }),
    defineCase({}, (c) => {
      withSnapshot(c, 'S1');
      c.restart('S3');
      expectVote(c, TESTED_NODE, true, { voter: 'S3', byLogs: true });
    }),
  ],
  sendsSnapshot: snapshotCatchUpCases(TESTED_NODE),
  installsSnapshot: snapshotCatchUpCases('S1'),
  snapshotIsHeartbeat: [
    defineCase({}, (c) => {
      leaveBehind(c, 'S1');
      sendSnapshot(c);
      c.expectTimer(TESTED_NODE, true, () => c.deliverInFlight());
    }),
    defineCase({}, (c) => {
      c.connectOnly(TESTED_NODE);
      c.startElection(TESTED_NODE);
      c.deliverInFlight();
      leaveBehind(c, 'S1');
      sendSnapshot(c);
      c.deliverInFlight();
      c.expectRole(TESTED_NODE, 'follower');
    }),
  ],
  oldLeadersSnapshotIsRefused: [
    defineCase({}, (c) => {
      deliverStaleSnapshot(c);
      c.expectRole(TESTED_NODE, 'candidate');
    }),
    defineCase(
      {},
      (c) => {
        deliverStaleSnapshot(c);
        c.expectApplied(TESTED_NODE, []);
      },
      'remark',
    ),
  ],
  snapshotKeepsTail: [
    defineCase({ size: 5 }, (c) => {
      // S2 receives x and z before x is committed, and its replies are held back. S1 therefore sends it a snapshot of x.
      establishLeader(c, 'S1', ['S3', 'S4']);
      c.connectOnly('S1', TESTED_NODE, 'S3', 'S4');
      c.holdBack('messages', TESTED_NODE, 'S1', () => {
        c.write('S1', 'x');
        c.deliverInFlight();
        c.write('S1', 'z');
        c.heartbeat('S1');
        for (const to of ['S3', 'S4']) c.drop('S1', to);
        c.deliverInFlight();
        c.connectOnly('S1', TESTED_NODE);
        if (!c.log(TESTED_NODE).includes('z') || c.appliedValues('S1').length !== 1) c.skipTest('S1', 'sendsNoSnapshot');
        c.given(() => expectCompaction(c, 'S1'));
        for (let beats = 0; beats < 3; beats += 1) {
          c.heartbeat('S1');
          c.deliverInFlight();
          if (!c.log(TESTED_NODE).includes('z')) c.expectLog(TESTED_NODE, ['z']);
        }
      });
    }),
  ],
  snapshotDeletesConflicts: [
    defineCase({ logs: [[2], repeatTerm(7, 1), [2]] }, (c) => {
      establishLeader(c, 'S1', ['S3']);
      c.write('S1', 'x');
      c.given(() => {
        c.expectAllApply('S1', ['a2', 'x'], ['S3']);
        expectCompaction(c, 'S1');
      });
      c.connectOnly('S1', TESTED_NODE);
      c.expectAllApply('S1', ['a2', 'x'], [TESTED_NODE]);
      // A leader may retain entries that its snapshot covers, and send those instead.
      c.expectLog(TESTED_NODE, c.node(TESTED_NODE).log.snapshotIndex === 0 ? ['a2', 'x'] : []);
    }),
  ],
  oldSnapshotChangesNothing: [false, true].map((compactsToo) =>
    defineCase({}, (c) => {
      leaveBehind(c, 'S1');
      c.connectOnly(...c.ids);
      const late = c.holdBack('copies', 'S1', TESTED_NODE, () => c.given(() => c.expectAllApply('S1', ['x', 'y'])));
      commitCommands(c, 'S1', ['z']);
      if (compactsToo) c.given(() => expectCompaction(c, TESTED_NODE));
      c.release(late, () => c.expectApplied(TESTED_NODE, ['x', 'y', 'z']));
      c.write('S1', 'w');
      c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
    }),
  ),
  lateEntriesAfterSnapshot: [
    defineCase({}, (c) => {
      establishLeader(c, 'S1');
      const late = c.holdBack('copies', 'S1', TESTED_NODE, () => commitCommands(c, 'S1', ['x', 'y']));
      c.given(() => expectCompaction(c, TESTED_NODE));
      commitCommands(c, 'S1', ['z']);
      c.release(late, () => c.expectLog(TESTED_NODE, ['z']));
      c.write('S1', 'w');
      c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
    }),
  ],
  restartsFromSnapshot: [
    (c: SpecTestCluster) => withSnapshot(c, 'S1'),
    (c: SpecTestCluster) => {
      leaveBehind(c, 'S1');
      c.connectOnly(...c.ids);
      c.given(() => c.expectAllApply('S1', ['x', 'y']));
    },
  ].map((prepare) =>
    defineCase({}, (c) => {
      prepare(c);
      c.restart(TESTED_NODE);
      c.expectAllApply('S1', ['x', 'y']);
      c.write('S1', 'z');
      c.expectAllApply('S1', ['x', 'y', 'z']);
    }),
  ),
};

function defineClusterCase(setup: SpecTestCase['setup'], play: SpecTestCase['play']): SpecTestCase {
  return defineCase(setup, play, 'whole');
}

/** The test cases of the final stress tests, such as larger clusters, many commands and partitions, by spec test. */
export const stressCases: Record<SpecTestIdOfPart<'holdOut'>, readonly SpecTestCase[]> = {
  leaderStays: [
    defineClusterCase({ options: { electionTimeoutMs: [150, 300], heartbeatMs: 50 } }, (c) => {
      const leader = (): NodeId | undefined => c.ids.find((id) => c.isLeader(id));
      for (let i = 0; i < 60 && leader() === undefined; i += 1) c.wait(50);
      const first = leader() ?? c.fail({ kind: 'noLeader', ms: c.now }, 'noProgress');
      const { currentTerm } = c.node(first);
      c.wait(1000);
      for (const id of c.ids) c.expectTerm(id, currentTerm);
      c.expectRole(first, 'leader');
    }),
  ],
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
    defineClusterCase({ logs: [1, 2, 3].map(() => repeatTerm(length, length + 2)) }, (c) => {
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
