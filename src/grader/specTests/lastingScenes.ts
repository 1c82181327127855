/**
 * Defines the spec tests for persistence, for snapshots, and for the stress tests that end the course. The persistence tests
 * start with empty nodes instead of prepared disks, so that they depend only on what the code saves.
 */
import type { NodeId } from '../../raft/types.ts';
import type { SentenceOf } from '../testList.ts';
import { expectRivalRefused, expectVote, times } from './electionScenes.ts';
import { copy, establish } from './logScenes.ts';
import { scene, type SmallCluster, type SmallScene, YOURS } from './smallCluster.ts';

/** Proposes the commands to the leader, and waits until the given nodes have applied them. */
function commit(c: SmallCluster, leader: NodeId, commands: string[], nodes: readonly NodeId[] = c.ids): void {
  c.given(() => {
    const before = c.applied(leader);
    c.only(...new Set([leader, ...nodes]));
    c.write(leader, ...commands);
    c.expectAllApply(leader, [...before, ...commands], nodes);
    c.talk();
  });
}

function numbered(count: number, name = 'x'): string[] {
  return Array.from({ length: count }, (_, i) => `${name}${i + 1}`);
}

function expectTermSurvives(c: SmallCluster): void {
  const { currentTerm } = c.node(YOURS);
  c.restart(YOURS);
  c.expectTerm(YOURS, currentTerm);
}

/** The test cases about what a node must still have after a crash, by spec test. */
export const diskScenes: Record<SentenceOf<'disk'>, readonly SmallScene[]> = {
  keepsTerm: [
    scene({}, (c) => {
      c.stand(YOURS);
      expectTermSurvives(c);
    }),
    scene({}, (c) => {
      establish(c, 'S1', ['S3']);
      copy(c, 'S1', ['x'], [YOURS]);
      expectTermSurvives(c);
    }),
  ],
  keepsVote: [
    scene({}, (c) =>
      expectRivalRefused(c, () => {
        expectVote(c, 'S1', true);
        c.restart(YOURS);
      }),
    ),
  ],
  keepsOwnVote: [
    scene({}, (c) =>
      expectRivalRefused(c, () => {
        c.only(YOURS);
        c.stand(YOURS);
        c.restart(YOURS);
        c.hop();
      }),
    ),
  ],
  keepsLog: [
    scene({}, (c) => {
      establish(c, 'S1');
      for (const commands of [['x'], ['y', 'z']]) {
        copy(c, 'S1', commands, [YOURS]);
        c.restart(YOURS);
        c.expectLog(YOURS, c.log('S1'));
      }
    }),
  ],
  leaderKeepsLog: [
    scene({}, (c) => {
      establish(c, YOURS);
      c.only(YOURS, 'S1');
      c.write(YOURS, 'x');
      // A leader may send an entry before saving it, as long as it saves before counting its own copy (dissertation §10.2.1).
      c.given(() => c.expectAllApply(YOURS, ['x'], [YOURS]));
      c.restart(YOURS);
      c.expectLog(YOURS, ['x']);
    }),
  ],
  keepsRepair: [['x'], ['w', 'x', 'y']].map((lost) =>
    scene({}, (c) => {
      establish(c, YOURS);
      copy(c, YOURS, lost, []);
      establish(c, 'S1', ['S3']);
      copy(c, 'S1', ['z'], [YOURS]);
      c.restart(YOURS);
      c.expectLog(YOURS, ['z']);
    }),
  ),
  returnsAsFollower: [
    scene({}, (c) => {
      establish(c, YOURS);
      c.restart(YOURS);
      c.expectRole(YOURS, 'follower');
    }),
  ],
  appliesAgain: [
    scene({}, (c) => {
      establish(c, 'S1');
      commit(c, 'S1', ['x', 'y']);
      c.restart(YOURS);
      c.expectAllApply('S1', ['x', 'y']);
    }),
  ],
  allCrash: [
    scene(
      {},
      (c) => {
        establish(c, 'S1');
        commit(c, 'S1', ['x', 'y'], [YOURS]);
        c.restart(...c.ids);
        c.elect(YOURS);
        c.write(YOURS, 'z');
        c.expectAllApply(YOURS, ['x', 'y', 'z']);
      },
      'whole',
    ),
  ],
};

/** Asks a node to take a snapshot, and returns its snapshot index afterwards. */
function offerSnapshot(c: SmallCluster, node: NodeId): number {
  c.do({ type: 'compact', node, upTo: null });
  c.wait(0);
  return c.node(node).log.snapshotIndex;
}

/** Returns whether the node takes a snapshot after applying many more commands. Some implementations don't compact a short log. */
function compactsLater(c: SmallCluster, node: NodeId): boolean {
  const { snapshotIndex } = c.node(node).log;
  const leader = c.ids.find((id) => c.leads(id)) ?? node;
  c.healAll();
  return [8, 24, 80].some((count) => {
    const wanted = c.applied(node).length + count;
    c.propose(leader, ...numbered(count));
    c.lead(leader, () => c.applied(node).length >= wanted);
    return offerSnapshot(c, node) > snapshotIndex;
  });
}

/** Asserts that the node takes a snapshot of everything that it has applied. */
function compact(c: SmallCluster, node: NodeId): void {
  const { lastApplied: wanted, log } = c.node(node);
  const before = log.snapshotIndex;
  const got = offerSnapshot(c, node);
  if (got === wanted) return;
  c.mismatch({ kind: 'snapshot', node, wanted, got }, 'differs', () =>
    got === before && compactsLater(c, node) ? 'postponesSnapshots' : null,
  );
}

/** Makes the leader and S3 commit x and y without the third node. The leader then takes a snapshot. */
function leaveBehind(c: SmallCluster, leader: NodeId): void {
  c.given(() => {
    establish(c, leader, ['S3']);
    commit(c, leader, ['x', 'y'], ['S3']);
    compact(c, leader);
  });
}

/**
 * Builds two cases in which the third node needs a snapshot: it has never heard from the leader, or it lacks only the snapshot's
 * last entry.
 */
function catchesUpBySnapshot(leader: NodeId): SmallScene[] {
  const byOne = (c: SmallCluster): void => {
    establish(c, leader);
    commit(c, leader, ['x']);
    commit(c, leader, ['y'], ['S3']);
    c.given(() => compact(c, leader));
  };
  return [(c: SmallCluster) => leaveBehind(c, leader), byOne].map((prepare) =>
    scene({}, (c) => {
      prepare(c);
      c.only(...c.ids);
      c.expectAllApply(leader, ['x', 'y']);
      const { commitIndex: got, log } = c.node(YOURS);
      if (got < log.snapshotIndex) c.mismatch({ kind: 'commitIndex', node: YOURS, wanted: log.snapshotIndex, got });
      c.only('S1', YOURS);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z'], ['S1', YOURS]);
    }),
  );
}

/** Connects S1 and S2, and runs until S1's snapshot is in flight. */
function sendSnapshot(c: SmallCluster): void {
  const isSent = (): boolean => c.underWay('S1', YOURS).some(({ message }) => message.type === 'InstallSnapshot');
  c.only('S1', YOURS);
  c.lead('S1', isSent);
  if (!isSent()) c.unfit('S1', 'sendsNoSnapshot');
}

/** Delivers S1's snapshot to S2 after S2 has become a candidate in a later term. */
function getOldSnapshot(c: SmallCluster): void {
  leaveBehind(c, 'S1');
  sendSnapshot(c);
  const late = c.keep('messages', 'S1', YOURS, () => undefined);
  c.only(YOURS);
  for (let i = 0; i < 2; i += 1) c.stand(YOURS);
  c.only('S1', YOURS);
  c.release(late);
}

/** Makes all nodes apply x and y, and S2 take a snapshot of them. */
function withSnapshot(c: SmallCluster, leader: NodeId): void {
  establish(c, leader);
  commit(c, leader, ['x', 'y']);
  c.given(() => compact(c, YOURS));
}

/** The test cases for taking, sending and installing snapshots, by spec test. */
export const snapshotScenes: Record<SentenceOf<'snapshots'>, readonly SmallScene[]> = {
  compacts: [
    scene({ size: 5 }, (c) => {
      establish(c, 'S1');
      commit(c, 'S1', ['x']);
      copy(c, 'S1', ['y'], [YOURS]);
      compact(c, YOURS);
      c.expectLog(YOURS, ['y']);
      c.only(...c.ids);
      c.given(() => c.expectAllApply('S1', ['x', 'y']));
      c.only('S1', YOURS);
      c.write('S1', 'z');
      c.lead('S1', () => c.log(YOURS).includes('z'));
      c.given(() => c.expectLog(YOURS, ['y', 'z']));
      compact(c, YOURS);
      c.expectLog(YOURS, ['z']);
    }),
  ],
  leadsAfterSnapshot: [YOURS, 'S1'].map((leader) =>
    scene({}, (c) => {
      withSnapshot(c, leader);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z']);
    }),
  ),
  votesAfterSnapshot: [
    scene({}, (c) => {
      establish(c, 'S1');
      commit(c, 'S1', ['x']);
      commit(c, 'S1', ['y'], [YOURS]);
      c.given(() => compact(c, YOURS));
      c.restart(YOURS);
      expectVote(c, 'S3', false, { byLogs: true });
    }),
    scene({}, (c) => {
      withSnapshot(c, 'S1');
      c.restart('S3');
      expectVote(c, YOURS, true, { voter: 'S3', byLogs: true });
    }),
  ],
  sendsSnapshot: catchesUpBySnapshot(YOURS),
  installsSnapshot: catchesUpBySnapshot('S1'),
  snapshotIsHeartbeat: [
    scene({}, (c) => {
      leaveBehind(c, 'S1');
      sendSnapshot(c);
      c.expectTimer(YOURS, true, () => c.hop());
    }),
    scene({}, (c) => {
      c.only(YOURS);
      c.stand(YOURS);
      c.hop();
      leaveBehind(c, 'S1');
      sendSnapshot(c);
      c.hop();
      c.expectRole(YOURS, 'follower');
    }),
  ],
  oldLeadersSnapshotIsRefused: [
    scene({}, (c) => {
      getOldSnapshot(c);
      c.expectRole(YOURS, 'candidate');
    }),
    scene(
      {},
      (c) => {
        getOldSnapshot(c);
        c.expectApplied(YOURS, []);
      },
      'remark',
    ),
  ],
  snapshotKeepsTail: [
    scene({ size: 5 }, (c) => {
      // S2 receives x and z before x is committed, and its replies are held back. S1 therefore sends it a snapshot of x.
      establish(c, 'S1', ['S3', 'S4']);
      c.only('S1', YOURS, 'S3', 'S4');
      c.keep('messages', YOURS, 'S1', () => {
        c.write('S1', 'x');
        c.hop();
        c.write('S1', 'z');
        c.beat('S1');
        for (const to of ['S3', 'S4']) c.drop('S1', to);
        c.hop();
        c.only('S1', YOURS);
        if (!c.log(YOURS).includes('z') || c.applied('S1').length !== 1) c.unfit('S1', 'sendsNoSnapshot');
        c.given(() => compact(c, 'S1'));
        for (let beats = 0; beats < 3; beats += 1) {
          c.beat('S1');
          c.hop();
          if (!c.log(YOURS).includes('z')) c.expectLog(YOURS, ['z']);
        }
      });
    }),
  ],
  snapshotDeletesConflicts: [
    scene({ logs: [[2], times(7, 1), [2]] }, (c) => {
      establish(c, 'S1', ['S3']);
      c.write('S1', 'x');
      c.given(() => {
        c.expectAllApply('S1', ['a2', 'x'], ['S3']);
        compact(c, 'S1');
      });
      c.only('S1', YOURS);
      c.expectAllApply('S1', ['a2', 'x'], [YOURS]);
      // A leader may retain entries that its snapshot covers, and send those instead.
      c.expectLog(YOURS, c.node(YOURS).log.snapshotIndex === 0 ? ['a2', 'x'] : []);
    }),
  ],
  oldSnapshotChangesNothing: [false, true].map((compactsToo) =>
    scene({}, (c) => {
      leaveBehind(c, 'S1');
      c.only(...c.ids);
      const late = c.keep('copies', 'S1', YOURS, () => c.given(() => c.expectAllApply('S1', ['x', 'y'])));
      commit(c, 'S1', ['z']);
      if (compactsToo) c.given(() => compact(c, YOURS));
      c.release(late, () => c.expectApplied(YOURS, ['x', 'y', 'z']));
      c.write('S1', 'w');
      c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
    }),
  ),
  lateEntriesAfterSnapshot: [
    scene({}, (c) => {
      establish(c, 'S1');
      const late = c.keep('copies', 'S1', YOURS, () => commit(c, 'S1', ['x', 'y']));
      c.given(() => compact(c, YOURS));
      commit(c, 'S1', ['z']);
      c.release(late, () => c.expectLog(YOURS, ['z']));
      c.write('S1', 'w');
      c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
    }),
  ],
  restartsFromSnapshot: [
    (c: SmallCluster) => withSnapshot(c, 'S1'),
    (c: SmallCluster) => {
      leaveBehind(c, 'S1');
      c.only(...c.ids);
      c.given(() => c.expectAllApply('S1', ['x', 'y']));
    },
  ].map((prepare) =>
    scene({}, (c) => {
      prepare(c);
      c.restart(YOURS);
      c.expectAllApply('S1', ['x', 'y']);
      c.write('S1', 'z');
      c.expectAllApply('S1', ['x', 'y', 'z']);
    }),
  ),
};

function whole(start: SmallScene['start'], play: SmallScene['play']): SmallScene {
  return scene(start, play, 'whole');
}

/** The test cases of the final stress tests, such as larger clusters, many commands and partitions, by spec test. */
export const holdOutScenes: Record<SentenceOf<'holdOut'>, readonly SmallScene[]> = {
  leaderStays: [
    whole({ options: { electionTimeoutMs: [150, 300], heartbeatMs: 50 } }, (c) => {
      const leader = (): NodeId | undefined => c.ids.find((id) => c.leads(id));
      for (let i = 0; i < 60 && leader() === undefined; i += 1) c.wait(50);
      const first = leader() ?? c.fail({ kind: 'noLeader', ms: c.now }, 'noProgress');
      const { currentTerm } = c.node(first);
      c.wait(1000);
      for (const id of c.ids) c.expectTerm(id, currentTerm);
      c.expectRole(first, 'leader');
    }),
  ],
  everySize: [4, 6, 7].map((size) =>
    whole({ size }, (c) => {
      // Use the last nodes by name, and just enough of them for a majority.
      const [leader = '', ...voters] = [
        ...c
          .othersThan(YOURS)
          .reverse()
          .slice(0, Math.floor(size / 2)),
        YOURS,
      ];
      establish(c, leader, voters);
      c.write(leader, 'x');
      c.expectAllApply(leader, ['x'], voters);
      c.only(leader, ...voters.slice(1));
      c.write(leader, 'y');
      c.linger(leader);
      c.expectCommitted(leader, 'y', false);
    }),
  ),
  largeNumbers: [7, 97].map((length) =>
    whole({ logs: [1, 2, 3].map(() => times(length, length + 2)) }, (c) => {
      // Catches sorting indexes as strings, where 10 precedes 9. That shows when three logs have different lengths on both sides
      // of the boundary.
      establish(c, YOURS);
      copy(c, YOURS, ['w'], ['S1', 'S3']);
      copy(c, YOURS, ['x1', 'x2'], ['S1']);
      // Hold back replies only once S1 has y, because a follower may have to ask for it.
      c.write(YOURS, 'y');
      c.given(() => c.expectCopies(YOURS, 'S1'));
      const answers = c.keep('messages', 'S1', YOURS, () => c.talk());
      c.write(YOURS, 'z');
      c.drop(YOURS);
      c.release(answers);
      // Some implementations advance the commit index only at the next heartbeat.
      c.beat(YOURS);
      c.expectCommitted(YOURS, 'z', false);
      c.lead(YOURS, () => c.hasCommitted(YOURS, 'y'));
      c.expectCommitted(YOURS, 'y', true);
    }),
  ),
  manyAtOnce: [
    whole({}, (c) => {
      establish(c, 'S1', ['S3']);
      c.write('S1', ...numbered(24));
      c.expectAllApply('S1', numbered(24), ['S3']);
      c.only(...c.ids);
      c.expectAllApply('S1', numbered(24));
    }),
    whole({}, (c) => {
      establish(c, YOURS);
      for (let i = 0; i < 2; i += 1) c.take(YOURS, 'x', 'x');
      c.expectAllApply(YOURS, ['x', 'x', 'x', 'x']);
    }),
  ],
  twiceAndBackwards: [
    ['S1', YOURS],
    [YOURS, 'S1'],
  ].map(([from = '', to = '']) =>
    whole({}, (c) => {
      const all = c.keep('copies', from, to, () => {
        establish(c, 'S1');
        commit(c, 'S1', ['w']);
        establish(c, YOURS);
        commit(c, YOURS, ['x', 'y']);
      });
      c.release(all.toReversed());
      c.talk();
      c.expectRole(YOURS, 'leader');
      c.write(YOURS, 'z');
      c.expectAllApply(YOURS, ['w', 'x', 'y', 'z']);
    }),
  ),
  cutIntoGroups: [
    whole({ size: 7 }, (c) => {
      establish(c, YOURS);
      commit(c, YOURS, ['x']);
      establish(c, 'S7', ['S4', 'S5', 'S6']);
      c.split([YOURS, 'S1', 'S3'], ['S4', 'S5', 'S6', 'S7']);
      c.write(YOURS, 'lost');
      c.write('S7', 'y');
      c.expectAllApply('S7', ['x', 'y'], ['S4', 'S5', 'S6']);
      c.expectCommitted(YOURS, 'lost', false);
      c.only(...c.ids);
      c.expectAllApply('S7', ['x', 'y']);
    }),
  ],
  catchesUpUnasked: [
    whole({ size: 5 }, (c) => {
      establish(c, 'S1');
      commit(c, 'S1', ['x', 'y'], ['S3', 'S4']);
      establish(c, 'S3', ['S4', 'S5']);
      c.write('S3', 'z');
      c.expectAllApply('S3', ['x', 'y', 'z'], ['S4', 'S5']);
      c.restart('S4');
      c.only(...c.ids);
      c.expectAllApply('S3', ['x', 'y', 'z']);
    }),
  ],
};
