import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  appendReply,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  requestVoteReply,
  setXCommand,
  TestCluster,
  type TestNodeSpec,
  noteKindsOf,
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { RequestFailureReason } from './failureReasons.ts';
import type { RaftNode } from './state.ts';
import type { Configuration, LocalMs, NodeId } from './types.ts';

/** Leads term 1 of three since 1000 ms; its no-op is committed. */
function leading(is: TestNodeSpec = {}): RaftNode {
  const node = createTestNode(is);
  electLeader(node, 1000);
  for (const from of node.config.voters) if (from !== 'S1') ack(node, from, 1);
  expect(node.commitIndex).toBe(1);
  return node;
}

const ack = (node: RaftNode, from: NodeId, matchIndex: number, now: LocalMs = 1000): NodeStepEffects =>
  deliver(node, appendReply({ from, matchIndex, prevLogIndex: matchIndex, term: node.currentTerm }), now);
const change = (node: RaftNode, voters: NodeId[], learners: NodeId[] = [], now: LocalMs = 1000, request = 7): NodeStepEffects =>
  feedInput(node, { kind: 'change', request, voters, learners }, now);
const only = (voters: NodeId[], learners: NodeId[] = []): Configuration => ({ voters, votersOutgoing: [], learners });
const reasonOf = (outcome: NodeStepEffects): RequestFailureReason | null | undefined => outcome.replies[0]?.reason;
const ok = { request: 7, status: 'ok', result: null, reason: null, leader: 'S1' };

describe('a membership change during a leadership transfer', () => {
  const transfer = (node: RaftNode, target: NodeId): NodeStepEffects => feedInput(node, { kind: 'transfer', request: 8, target }, 1000);

  it('T3.10: stays joint, and resumes in the step in which the transfer times out', () => {
    const node = leading({ voters: ['S1', 'S2', 'S3', 'S4'] });
    change(node, ['S1', 'S2', 'S3']);
    persistAll(node);
    expect(noteValuesOf(transfer(node, 'S2'), 'changeRests')).toEqual({ target: 'S2' });
    for (const from of ['S3', 'S2']) ack(node, from, 2, 1010);
    expect([node.commitIndex, node.log.entries.length, node.transfer?.told]).toEqual([2, 2, true]);
    ack(node, 'S2', 2, 1149);
    expect(node.log.entries).toHaveLength(2);
    const outcome = feedInput(node, { kind: 'timer' }, 1150);
    expect(outcome.replies).toMatchObject([{ request: 8, status: 'refused' }]);
    expect([node.config, node.configIndex, node.change?.request]).toEqual([only(['S1', 'S2', 'S3']), 3, 7]);
  });

  it('T3.10: neither completes nor times out its catch-up until the transfer ends', () => {
    const node = leading();
    change(node, ['S1', 'S2', 'S3', 'S4'], [], 1000);
    expect(noteValuesOf(transfer(node, 'S2'), 'changeRests')).toEqual({ target: 'S2' });
    ack(node, 'S4', 1, 1010);
    expect([node.configIndex, node.change?.catchUp?.round]).toEqual([0, 1]);
    const outcome = feedInput(node, { kind: 'timer' }, 1150);
    expect(noteKindsOf(outcome)).toEqual(expect.arrayContaining(['transferGivenUp', 'caughtUp', 'configInForce']));
    expect(node.configIndex).toBe(2);
    // A deadline in the past would wake the node in an endless loop.
    const patient = leading();
    change(patient, ['S1', 'S2', 'S3', 'S4'], [], 1000);
    feedInput(patient, { kind: 'transfer', request: 8, target: 'S2' }, 1290);
    expect(feedInput(patient, { kind: 'timer' }, 1301).deadline).toBe(1351);
    patient.heartbeatDeadline = null;
    expect(feedInput(patient, { kind: 'clock' }, 1302).deadline).toBe(1440);
    const over = feedInput(patient, { kind: 'clock' }, 1440);
    expect([noteKindsOf(over).includes('catchUpGivenUp'), patient.change]).toEqual([true, null]);
  });

  it('T3.10: changeRests is not recorded if no change is pending', () => {
    expect(noteKindsOf(transfer(leading(), 'S2'))).not.toContain('changeRests');
  });
});

describe('joint consensus', () => {
  it('P6: requires both majorities once the joint entry is appended, and switches to the new configuration on its commit', () => {
    const node = leading({ voters: ['S1', 'S2', 'S3', 'S4'] });
    const outcome = change(node, ['S1', 'S2']);
    const joint: Configuration = { voters: ['S1', 'S2'], votersOutgoing: ['S1', 'S2', 'S3', 'S4'], learners: [] };
    expect(node).toMatchObject({ config: joint, configIndex: 2 });
    expect(node.log.entries.at(-1)?.command).toEqual({ config: joint });
    expect(noteValuesOf(outcome, 'configInForce')).toEqual({ index: 2, config: joint, before: only(['S1', 'S2', 'S3', 'S4']) });
    expect(outcome.sendNow.map(({ to }) => to)).toEqual(['S2', 'S3', 'S4']);
    expect(outcome.replies).toEqual([]);
    persistAll(node);
    // S1, S3 and S4 are three of the old four, but one of the new two.
    ack(node, 'S3', 2);
    ack(node, 'S4', 2);
    expect([node.commitIndex, node.configIndex]).toEqual([1, 2]);
    const decided = ack(node, 'S2', 2);
    expect([node.commitIndex, node.config, node.configIndex]).toEqual([2, only(['S1', 'S2']), 3]);
    expect([decided.replies, noteKindsOf(decided).includes('changeDone')]).toEqual([[], false]);
    persistAll(node);
    const done = ack(node, 'S2', 3);
    expect(noteValuesOf(done, 'changeDone')).toEqual({ index: 3, config: only(['S1', 'S2']) });
    expect([done.replies, node.change]).toEqual([[ok], null]);
  });

  it('P6, T4.2.2: the leader replicates to a removed node until the removal commits, and sends it that commit', () => {
    const node = leading();
    change(node, ['S1', 'S2']);
    persistAll(node);
    ack(node, 'S3', 2);
    const decided = ack(node, 'S2', 2);
    expect(decided.sendNow.filter(({ to }) => to === 'S3')).toMatchObject([{ type: 'AppendEntries', entries: [{ index: 3 }] }]);
    persistAll(node);
    const done = ack(node, 'S2', 3);
    expect(done.sendNow.filter(({ to }) => to === 'S3')).toMatchObject([{ type: 'AppendEntries', leaderCommit: 3 }]);
    expect(Object.keys(node.progress)).toEqual(['S2']);
    expect(feedInput(node, { kind: 'heartbeat' }).sendNow.map(({ to }) => to)).toEqual(['S2']);
  });

  it('P6: is skipped when only learners are added or removed', () => {
    const node = leading();
    const outcome = change(node, ['S1', 'S2', 'S3'], ['S4']);
    expect([node.config, node.configIndex]).toEqual([only(['S1', 'S2', 'S3'], ['S4']), 2]);
    expect(node.progress['S4']).toMatchObject({ state: 'stream', nextIndex: 3, matchIndex: 0, heardAt: 1000 });
    expect(outcome.sendNow.map(({ to }) => to)).toEqual(['S2', 'S3', 'S4']);
    persistAll(node);
    expect(ack(node, 'S2', 2).replies).toEqual([ok]);
    change(node, ['S1', 'S2', 'S3'], []);
    persistAll(node);
    ack(node, 'S2', 3);
    expect([node.config.learners, Object.keys(node.progress)]).toEqual([[], ['S2', 'S3']]);
  });

  it('P6: end to end: a cluster replaces two of three voters, including the leader, and elects a new voter', () => {
    const voters = ['S1', 'S2', 'S3'];
    const cluster = new TestCluster({ S1: { voters }, S2: { voters }, S3: { voters }, S4: { voters: [] }, S5: { voters: [] } });
    cluster.campaign('S1');
    cluster.settle();
    cluster.propose('S1', setXCommand);
    cluster.feed('S1', { kind: 'change', now: 0, request: 9, voters: ['S3', 'S4', 'S5'], learners: ['S2'] });
    cluster.settle();
    for (const id of ['S2', 'S3', 'S4', 'S5']) {
      const node = cluster.node(id);
      expect([id, node.config, node.dict.get('x')]).toEqual([id, only(['S3', 'S4', 'S5'], ['S2']), '1']);
    }
    expect([...cluster.nodes.values()].map(({ role }) => role)).toEqual(['follower', 'learner', 'follower', 'follower', 'follower']);
    cluster.campaign('S4');
    cluster.settle();
    expect(cluster.node('S4').role).toBe('leader');
  });
});

describe('a single-server change', () => {
  const options = { membership: 'single' } as const;

  it('T4.1: is one entry that takes effect immediately and is committed by the new majority', () => {
    const node = leading({ voters: ['S1', 'S2', 'S3', 'S4'], options });
    change(node, ['S1', 'S2', 'S3']);
    expect([node.config, node.configIndex]).toEqual([only(['S1', 'S2', 'S3']), 2]);
    persistAll(node);
    expect(ack(node, 'S2', 2).replies).toEqual([ok]);
    expect([node.commitIndex, node.change]).toEqual([2, null]);
  });

  it('T4.1: is refused only if it adds or removes more than one voter', () => {
    expect(change(leading({ options }), ['S1', 'S2']).replies).toEqual([]);
    const two = change(leading({ options }), ['S1']);
    expect(reasonOf(two)).toEqual({ kind: 'severalVoters', moved: ['S2', 'S3'] });
    expect(noteValuesOf(two, 'requestRefused')).toMatchObject({ request: 7, op: 'change', leader: 'S1', role: 'leader' });
    const swapped = change(leading({ options }), ['S1', 'S2', 'S4']);
    expect(reasonOf(swapped)).toEqual({ kind: 'severalVoters', moved: ['S3', 'S4'] });
    expect(change(leading({ options }), ['S1', 'S2', 'S3'], ['S4', 'S5']).replies).toEqual([]);
    expect(change(leading(), ['S1', 'S2', 'S4']).replies).toEqual([]);
  });
});

describe('a change is refused', () => {
  const everybody = ['S1', 'S2', 'S3'];

  it('P6: without a voter, or with a member twice', () => {
    const node = leading();
    expect(reasonOf(change(node, [], ['S1']))).toEqual({ kind: 'needsVoter' });
    expect(reasonOf(change(node, ['S1', 'S2', 'S2']))).toEqual({ kind: 'namedTwice', member: 'S2' });
    expect(reasonOf(change(node, ['S1', 'S2'], ['S2']))).toEqual({ kind: 'namedTwice', member: 'S2' });
    expect([node.change, node.log.entries.length]).toEqual([null, 1]);
  });

  it('T4.1 (the bug of 2015): before the leader has committed an entry of its own term', () => {
    const node = createTestNode({ log: [1], commitIndex: 1 });
    electLeader(node, 1000);
    const refused = change(node, ['S1', 'S2']);
    expect(reasonOf(refused)).toEqual({ kind: 'ownTermUncommitted', node: 'S1', currentTerm: 2, commitTerm: 1 });
    persistAll(node);
    ack(node, 'S2', 2);
    expect(change(node, ['S1', 'S2']).replies).toEqual([]);
  });

  it('P6: while another is under way, from its entry to its commit', () => {
    const node = leading({ options: { membership: 'single' } });
    change(node, everybody, ['S4']);
    expect(reasonOf(change(node, everybody, ['S5']))).toEqual({ kind: 'changeUnderWay', node: 'S1' });
    persistAll(node);
    ack(node, 'S2', 2);
    expect(change(node, everybody, ['S5']).replies).toEqual([]);
  });

  it('T4.2.1: while another change is in its catch-up phase', () => {
    const node = leading();
    change(node, [...everybody, 'S4']);
    expect(node.configIndex).toBe(0);
    expect(reasonOf(change(node, everybody, ['S5'], 1000, 8))).toEqual({ kind: 'changeUnderWay', node: 'S1' });
  });

  it('P8: by a node that is not the leader', () => {
    expect(reasonOf(change(createTestNode(), ['S1']))).toEqual({ kind: 'notLeader', node: 'S1', leader: null });
  });
});

describe('a leader that isn’t in the new configuration', () => {
  it('T4.2.2: leads without counting itself until its removal is committed, then steps down', () => {
    const node = leading({ options: { membership: 'single' } });
    change(node, ['S2', 'S3']);
    persistAll(node);
    expect(node.role).toBe('leader');
    ack(node, 'S2', 2);
    expect([node.commitIndex, node.role]).toEqual([1, 'leader']);
    const done = ack(node, 'S3', 2);
    expect(done.replies).toEqual([ok]);
    expect(done.notes.filter(({ what }) => what === 'steppedDown')).toMatchObject([
      { rule: 'removedLeader', values: { from: 'leader', currentTerm: 1, messageTerm: 1 } },
    ]);
    expect(done.sendNow).toMatchObject([
      { to: 'S2', leaderCommit: 2 },
      { to: 'S3', leaderCommit: 2 },
    ]);
    expect(node).toMatchObject({ role: 'follower', leaderId: null, electionDeadline: null, currentTerm: 1 });
    expect(noteKindsOf(feedInput(node, { kind: 'campaign' }))).toEqual(['campaignIgnored']);
  });

  it('T4.2.2: can be re-elected if it is deposed before its removal is committed', () => {
    const node = leading({ options: { membership: 'single' } });
    change(node, ['S2', 'S3']);
    persistAll(node);
    deliver(node, requestVoteReply({ term: 2, voteGranted: false }), 1010);
    expect([node.role, node.electionDeadline]).toEqual(['follower', 1010 + node.electionTimeoutMs]);
    const outcome = feedInput(node, { kind: 'timer' }, 2000);
    expect([node.role, node.currentTerm]).toEqual(['candidate', 3]);
    expect(outcome.sendAfterPersist.map(({ to }) => to)).toEqual(['S2', 'S3']);
    // Its own vote doesn't count.
    persistAll(node, 2000);
    deliver(node, requestVoteReply({ from: 'S2', term: 3 }), 2000);
    expect(node.role).toBe('candidate');
    deliver(node, requestVoteReply({ from: 'S3', term: 3 }), 2000);
    expect(node.role).toBe('leader');
  });

  it('T4.2.1: becomes a learner if the change demotes it', () => {
    const node = leading({ options: { membership: 'single' } });
    change(node, ['S2', 'S3'], ['S1']);
    persistAll(node);
    ack(node, 'S2', 2);
    ack(node, 'S3', 2);
    expect([node.role, node.electionDeadline]).toEqual(['learner', null]);
  });
});

describe('a committed configuration', () => {
  const everybody = ['S1', 'S2', 'S3'];

  it('T4.2.1: does not complete a later change that is catching up, or drop that change’s new voters', () => {
    const node = leading();
    change(node, everybody, ['S9']);
    persistAll(node);
    ack(node, 'S2', 2);
    expect([node.configIndex, node.commitIndex]).toEqual([2, 2]);
    const outcome = change(node, [...everybody, 'S4'], ['S9'], 1000, 8);
    expect([outcome.replies, node.change?.request]).toEqual([[], 8]);
    const beat = feedInput(node, { kind: 'heartbeat' });
    expect([beat.replies, Object.keys(node.progress)]).toEqual([[], ['S2', 'S3', 'S9', 'S4']]);
  });

  it('T4.1: if it is joint, a new leader leaves it only after committing an entry of its own term', () => {
    const node = createTestNode();
    const joint: Configuration = { voters: ['S1', 'S2'], votersOutgoing: everybody, learners: [] };
    deliver(node, {
      ...appendEntries({ leaderCommit: 1 }),
      entries: [{ index: 1, term: 1, command: { config: joint } }],
    });
    persistAll(node);
    expect([node.configIndex, node.commitIndex]).toEqual([1, 1]);
    feedInput(node, { kind: 'campaign' }, 1000);
    persistAll(node, 1000);
    deliver(node, requestVoteReply({ term: 2 }), 1000);
    expect([node.role, node.log.entries.length, node.config]).toEqual(['leader', 2, joint]);
    feedInput(node, { kind: 'heartbeat' }, 1001);
    expect(node.log.entries).toHaveLength(2);
    persistAll(node, 1001);
    ack(node, 'S2', 2, 1001);
    expect([node.config, node.configIndex]).toEqual([only(['S1', 'S2']), 3]);
  });
});

describe('a change whose leader steps down', () => {
  it('P8: is answered with status unknown', () => {
    const node = leading();
    change(node, ['S1', 'S2']);
    const outcome = deliver(node, requestVoteReply({ term: 9, voteGranted: false }), 1010);
    expect(outcome.replies).toMatchObject([{ request: 7, status: 'unknown', result: null, leader: null }]);
    expect(reasonOf(outcome)).toEqual({ kind: 'leadLostBeforeChange', node: 'S1' });
    expect(noteValuesOf(outcome, 'requestLost')).toEqual({ request: 7, op: 'change' });
    expect([node.change, node.configIndex]).toEqual([null, 2]);
  });

  it('P6: a later leader finishes the joint configuration that it finds', () => {
    const cluster = new TestCluster({ S1: {}, S2: {}, S3: {} });
    cluster.campaign('S1');
    cluster.settle();
    cluster.feed('S1', { kind: 'change', now: 0, request: 9, voters: ['S2', 'S3'], learners: [] });
    cluster.deliver();
    cluster.drop();
    cluster.campaign('S2');
    cluster.settle();
    expect([cluster.node('S2').role, cluster.node('S2').config, cluster.node('S3').config]).toEqual([
      'leader',
      only(['S2', 'S3']),
      only(['S2', 'S3']),
    ]);
  });
});

it('a change that removes nobody is committed without an extra heartbeat', () => {
  const node = leading();
  change(node, ['S1', 'S2', 'S3'], ['S4']);
  persistAll(node);
  const committed = ack(node, 'S2', 2);
  expect([committed.replies, committed.sendNow]).toEqual([[ok], []]);
});

it('the round of a removal is recorded only for the removed node', () => {
  const node = leading({ learners: ['S4'] });
  change(node, ['S1', 'S2', 'S3']);
  persistAll(node);
  ack(node, 'S2', 2);
  expect(node.removedInRound).toEqual({ S4: node.round });
});
