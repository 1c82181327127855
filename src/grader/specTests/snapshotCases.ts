/** Defines the spec tests for snapshots. */
import type { NodeId } from '../../raft/types.ts';
import type { MessageId } from '../../trace/ids.ts';
import type { SpecTestIdOfPart } from '../testList.ts';
import { expectVoteDecision, repeatLogTerm } from './electionCases.ts';
import { replicateTo, establishLeader, commitCommands, numberedCommands } from './replicationCases.ts';
import type { SpecTestCluster } from './specCluster.ts';
import { TESTED_NODE } from './specSetup.ts';
import { defineSpecTestCase, type SpecTestCase } from './specTestCase.ts';

/** How often a padded test offers a snapshot again, after a heartbeat each time. */
const MAX_REPEATED_OFFERS = 8;
/** Many commands are proposed in batches, because a leader may resend all unconfirmed entries with each. */
const BATCH_SIZE = 4;

/** Commits the cluster's padding on the given nodes. It goes to another key, so assertions ignore it as they ignore no-ops. */
function padLog(c: SpecTestCluster, leader: NodeId, nodes = c.ids): void {
  if (c.padding === 0) return;
  c.given(() => {
    const last = `${c.node(leader).lastApplied}`;
    for (let left = c.padding; left > 0; left -= 1) {
      c.tryCommand({ type: 'propose', to: leader, command: { set: ['padding', left === 1 ? last : ''] } });
      c.wait(0);
      if (left % BATCH_SIZE === 0) c.exchangeMessages();
    }
    c.heartbeatUntil(leader, () => [leader, ...nodes].every((id) => c.node(id).dict.get('padding') === last));
    c.exchangeMessages();
  });
}

/** Elects a leader with the votes of `voters`, and pads their logs. */
function establishPaddedLeader(c: SpecTestCluster, leader: NodeId, voters?: NodeId[]): void {
  establishLeader(c, leader, voters);
  padLog(c, leader, voters);
}

/** Skips the test if the node has caught up without a snapshot. A leader may retain entries that its snapshot covers. */
function skipUnlessInstalled(c: SpecTestCluster, leader: NodeId, node: NodeId): void {
  if (c.node(node).log.snapshotIndex === 0) c.skipTest(leader, 'sendsNoSnapshot');
}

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
    for (let sent = 0; sent < count; sent += BATCH_SIZE) {
      c.propose(leader, ...numberedCommands(BATCH_SIZE));
      c.exchangeMessages();
    }
    c.heartbeatUntil(leader, () => c.appliedValues(node).length >= wanted);
    return requestSnapshot(c, node) > snapshotIndex;
  });
}

/** Asserts that the node takes a snapshot of everything that it has applied. */
function expectCompaction(c: SpecTestCluster, node: NodeId): void {
  const { lastApplied: wanted, log } = c.node(node);
  const before = log.snapshotIndex;
  let got = requestSnapshot(c, node);
  for (let offers = 0; c.padding > 0 && got === before && offers < MAX_REPEATED_OFFERS; offers += 1) {
    c.heartbeatUntil(c.ids.find((id) => c.isLeader(id)) ?? node, () => false, 1);
    got = requestSnapshot(c, node);
  }
  if (got === wanted || got === c.node(node).lastApplied) return;
  c.failWithMismatch({ kind: 'snapshot', node, wanted, got }, 'differs', () =>
    got === before && (c.padding > 0 || compactsLater(c, node)) ? 'postponesSnapshots' : null,
  );
}

/** Makes the leader and S3 commit x and y without the third node. The leader then takes a snapshot. */
function leaveBehind(c: SpecTestCluster, leader: NodeId): void {
  c.given(() => {
    establishPaddedLeader(c, leader, ['S3']);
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
    establishPaddedLeader(c, leader);
    commitCommands(c, leader, ['x']);
    commitCommands(c, leader, ['y'], ['S3']);
    c.given(() => expectCompaction(c, leader));
  };
  return [(c: SpecTestCluster) => leaveBehind(c, leader), byOne].map((prepare) =>
    defineSpecTestCase({}, (c) => {
      prepare(c);
      c.connectOnly(...c.ids);
      c.expectAllApply(leader, ['x', 'y']);
      const { commitIndex: got, log } = c.node(TESTED_NODE);
      if (got < log.snapshotIndex) c.failWithMismatch({ kind: 'commitIndex', node: TESTED_NODE, wanted: log.snapshotIndex, got });
      c.connectOnly('S1', TESTED_NODE);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z'], ['S1', TESTED_NODE]);
      if (prepare !== byOne) skipUnlessInstalled(c, leader, leader === 'S1' ? TESTED_NODE : 'S1');
    }),
  );
}

/** Connects S1 and S2, and runs until S1's snapshot is in flight. */
function sendSnapshot(c: SpecTestCluster): void {
  c.skipIfHiddenBy('opaqueMessages', 'S1');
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
  establishPaddedLeader(c, leader);
  commitCommands(c, leader, ['x', 'y']);
  c.given(() => expectCompaction(c, TESTED_NODE));
}

/** The reply to S2's snapshot arrives after S2 has taken a newer one, and must count only for the first. */
const lateSnapshotReplyCase = defineSpecTestCase({}, (c) => {
  leaveBehind(c, TESTED_NODE);
  c.connectOnly(...c.ids);
  const late = c.holdBack('copies', 'S1', TESTED_NODE, () => c.given(() => c.expectAllApply(TESTED_NODE, ['x', 'y'])));
  skipUnlessInstalled(c, TESTED_NODE, 'S1');
  commitCommands(c, TESTED_NODE, ['z'], ['S3']);
  padLog(c, TESTED_NODE, ['S3']);
  c.given(() => expectCompaction(c, TESTED_NODE));
  c.connectOnly(...c.ids);
  c.release(late);
  c.expectAllApply(TESTED_NODE, ['x', 'y', 'z']);
});

/** S2's reply to a snapshot is lost, so it has to answer the same snapshot again. */
const lostSnapshotReplyCase = defineSpecTestCase({}, (c) => {
  leaveBehind(c, 'S1');
  c.connectOnly(...c.ids);
  c.given(() => c.expectAllApply('S1', ['x', 'y']));
  skipUnlessInstalled(c, 'S1', TESTED_NODE);
  c.drop(TESTED_NODE);
  c.write('S1', 'z');
  c.expectAllApply('S1', ['x', 'y', 'z']);
});

/** S2 gets a snapshot whose last entry is from an earlier term than the message. */
const earlierTermSnapshotCase = defineSpecTestCase({}, (c) => {
  leaveBehind(c, 'S1');
  // A node may leave its own snapshot unsaved until it next writes to disk.
  commitCommands(c, 'S1', ['z'], ['S3']);
  c.restart('S1', 'S3');
  establishLeader(c, 'S1', ['S3']);
  c.connectOnly(...c.ids);
  c.write('S1', 'w');
  c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
  skipUnlessInstalled(c, 'S1', TESTED_NODE);
});

/** Runs until S2 has installed S1's snapshot, and returns the message that made it do so. Null if it installs none. */
function findSnapshotMessage(c: SpecTestCluster): MessageId | null {
  const isInstalled = (): boolean => (c.observe(TESTED_NODE).node?.log.snapshotIndex ?? 0) > 0;
  let latest: MessageId | null = null;
  let found: MessageId | null = null;
  c.simulation.onEvent(({ kind, node, message }) => {
    if (kind === 'deliver' && node === TESTED_NODE) latest = message?.id ?? null;
    if (isInstalled()) found ??= latest;
  });
  c.heartbeatUntil('S1', isInstalled);
  return found;
}

/**
 * Holds back what S1 sends S2 during `replicate`, and then the snapshot that S1 sends instead. S2 must really lack the entries,
 * because a leader that pipelines sends a snapshot only after a refusal. A dry run identifies the snapshot without reading messages.
 */
function holdEntriesAndSnapshot(
  cluster: SpecTestCluster,
  replicate: (c: SpecTestCluster) => void,
): { entries: MessageId[]; snapshot: MessageId } {
  const holdEntries = (c: SpecTestCluster): MessageId[] => {
    establishLeader(c, 'S1');
    const entries = c.holdBack('messages', 'S1', TESTED_NODE, () => {
      padLog(c, 'S1', ['S3']);
      replicate(c);
    });
    c.holdBack('messages', 'S1', TESTED_NODE, () => expectCompaction(c, 'S1'));
    return entries;
  };
  const snapshot = cluster.dryRun((c) => {
    holdEntries(c);
    return findSnapshotMessage(c);
  });
  return cluster.given(() => {
    const entries = holdEntries(cluster);
    cluster.heartbeatUntil('S1', () => cluster.inFlight().some(({ id }) => id === snapshot));
    const sent = cluster.holdBack('messages', 'S1', TESTED_NODE, () => undefined);
    if (snapshot === null || !sent.includes(snapshot)) return cluster.skipTest('S1', 'sendsNoSnapshot');
    // These may be the snapshot's earlier chunks.
    for (const message of sent.slice(0, sent.indexOf(snapshot))) cluster.release([message]);
    return { entries, snapshot };
  });
}

/** S2 gets a snapshot of x when it has x and z, and doesn't know that x is committed. If it knew, it would ignore the snapshot. */
const snapshotOfPrefixCase = defineSpecTestCase({}, (cluster) => {
  const { entries, snapshot } = holdEntriesAndSnapshot(cluster, (c) => {
    c.write('S1', 'x');
    c.deliverInFlight();
    c.write('S1', 'z');
    c.heartbeat('S1');
    c.drop('S1', 'S3');
    c.deliverInFlight();
    c.connectOnly('S1', TESTED_NODE);
    c.heartbeatUntil('S1', () => c.appliedValues('S1').length > 0, 2);
    if (c.appliedValues('S1').length !== 1) c.skipTest('S1', 'sendsNoSnapshot');
  });
  const hasTail = (): boolean => cluster.log(TESTED_NODE).includes('z');
  cluster.given(() => {
    for (const message of entries) if (!hasTail()) cluster.release([message]);
  });
  if (!hasTail() || cluster.hasCommitted(TESTED_NODE, 'x')) cluster.skipTest('S1', 'sendsNoSnapshot');
  cluster.release([snapshot]);
  // An external program may install it in a later wake-up call.
  cluster.deliverInFlight();
  if (!hasTail()) cluster.expectLog(TESTED_NODE, ['z']);
});

/** S2 gets a snapshot of entries that it has applied from its log. */
const overtakenSnapshotCase = defineSpecTestCase({}, (cluster) => {
  const { entries, snapshot } = holdEntriesAndSnapshot(cluster, (c) => {
    c.write('S1', 'x');
    c.expectAllApply('S1', ['x'], ['S3']);
  });
  cluster.given(() => {
    cluster.release(entries);
    // S1 may answer a reply to earlier entries with another snapshot.
    cluster.holdBack('messages', 'S1', TESTED_NODE, () => cluster.exchangeMessages());
  });
  commitCommands(cluster, 'S1', ['z']);
  if (cluster.node(TESTED_NODE).log.snapshotIndex > 0) cluster.skipTest('S1', 'sendsNoSnapshot');
  cluster.release([snapshot], () => cluster.expectApplied(TESTED_NODE, ['x', 'z']));
});

/** The test cases for taking, sending and installing snapshots, by spec test. */
export const snapshotCases: Record<SpecTestIdOfPart<'snapshots'>, readonly SpecTestCase[]> = {
  compacts: [
    defineSpecTestCase({ size: 5 }, (c) => {
      establishPaddedLeader(c, 'S1');
      commitCommands(c, 'S1', ['x']);
      replicateTo(c, 'S1', ['y'], [TESTED_NODE]);
      expectCompaction(c, TESTED_NODE);
      c.expectLog(TESTED_NODE, ['y']);
      c.connectOnly(...c.ids);
      c.given(() => c.expectAllApply('S1', ['x', 'y']));
      padLog(c, 'S1');
      c.connectOnly('S1', TESTED_NODE);
      c.write('S1', 'z');
      c.heartbeatUntil('S1', () => c.log(TESTED_NODE).includes('z'));
      c.given(() => c.expectLog(TESTED_NODE, ['y', 'z']));
      expectCompaction(c, TESTED_NODE);
      c.expectLog(TESTED_NODE, ['z']);
    }),
  ],
  leadsAfterSnapshot: [TESTED_NODE, 'S1'].map((leader) =>
    defineSpecTestCase({}, (c) => {
      withSnapshot(c, leader);
      c.write(leader, 'z');
      c.expectAllApply(leader, ['x', 'y', 'z']);
    }),
  ),
  votesAfterSnapshot: [
    defineSpecTestCase({}, (c) => {
      establishPaddedLeader(c, 'S1');
      commitCommands(c, 'S1', ['x']);
      commitCommands(c, 'S1', ['y'], [TESTED_NODE]);
      c.given(() => expectCompaction(c, TESTED_NODE));
      c.restart(TESTED_NODE);
      expectVoteDecision(c, 'S3', false, { byLogs: true });
    }),
    defineSpecTestCase({}, (c) => {
      withSnapshot(c, 'S1');
      c.restart('S3');
      expectVoteDecision(c, TESTED_NODE, true, { voter: 'S3', byLogs: true });
    }),
  ],
  sendsSnapshot: [...snapshotCatchUpCases(TESTED_NODE), lateSnapshotReplyCase],
  installsSnapshot: [...snapshotCatchUpCases('S1'), lostSnapshotReplyCase, earlierTermSnapshotCase],
  snapshotIsHeartbeat: [
    defineSpecTestCase({}, (c) => {
      leaveBehind(c, 'S1');
      sendSnapshot(c);
      c.expectTimer(TESTED_NODE, true, () => c.deliverInFlight());
    }),
    defineSpecTestCase({}, (c) => {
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
    defineSpecTestCase({}, (c) => {
      deliverStaleSnapshot(c);
      c.expectRole(TESTED_NODE, 'candidate');
    }),
    defineSpecTestCase(
      {},
      (c) => {
        deliverStaleSnapshot(c);
        c.expectApplied(TESTED_NODE, []);
      },
      'remark',
    ),
  ],
  snapshotKeepsTail: [snapshotOfPrefixCase],
  snapshotDeletesConflicts: [
    defineSpecTestCase({ logs: [[2], repeatLogTerm(7, 1), [2]], paddedLog: TESTED_NODE }, (c) => {
      establishPaddedLeader(c, 'S1', ['S3']);
      c.write('S1', 'x');
      c.given(() => {
        c.expectAllApply('S1', ['a2', 'x'], ['S3']);
        expectCompaction(c, 'S1');
      });
      c.connectOnly('S1', TESTED_NODE);
      c.expectAllApply('S1', ['a2', 'x'], [TESTED_NODE]);
      if (c.log(TESTED_NODE).includes('x')) skipUnlessInstalled(c, 'S1', TESTED_NODE);
      c.expectLog(TESTED_NODE, []);
    }),
  ],
  oldSnapshotChangesNothing: [
    ...[false, true].map((compactsToo) =>
      defineSpecTestCase({}, (c) => {
        leaveBehind(c, 'S1');
        c.connectOnly(...c.ids);
        const late = c.holdBack('copies', 'S1', TESTED_NODE, () => c.given(() => c.expectAllApply('S1', ['x', 'y'])));
        skipUnlessInstalled(c, 'S1', TESTED_NODE);
        padLog(c, 'S1');
        commitCommands(c, 'S1', ['z']);
        if (compactsToo) c.given(() => expectCompaction(c, TESTED_NODE));
        c.release(late, () => c.expectApplied(TESTED_NODE, ['x', 'y', 'z']));
        c.write('S1', 'w');
        c.expectAllApply('S1', ['x', 'y', 'z', 'w']);
      }),
    ),
    overtakenSnapshotCase,
  ],
  lateEntriesAfterSnapshot: [
    defineSpecTestCase({}, (c) => {
      establishPaddedLeader(c, 'S1');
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
      skipUnlessInstalled(c, 'S1', TESTED_NODE);
    },
  ].map((prepare) =>
    defineSpecTestCase({}, (c) => {
      prepare(c);
      c.restart(TESTED_NODE);
      c.expectAllApply('S1', ['x', 'y']);
      c.write('S1', 'z');
      c.expectAllApply('S1', ['x', 'y', 'z']);
    }),
  ),
};
