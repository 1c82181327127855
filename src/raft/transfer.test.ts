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
  requestVote,
  requestVoteReply,
  setXCommand,
  TestCluster,
  type TestNodeSpec,
  timeoutNow,
  noteKindsOf,
} from './node.testkit.ts';
import { paperRules } from './rules.ts';
import type { NodeStepEffects } from './contract.ts';
import type { RaftNode } from './state.ts';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** The leader of term 1 since 1000 ms. Its no-op, entry 1, is durable locally, and on S2 if `acked`. */
function leading(is: TestNodeSpec = {}, acked = false): RaftNode {
  const node = createTestNode({ voters: five, learners: ['S6'], ...is });
  electLeader(node, 1000);
  if (acked) deliver(node, appendReply(), 1000);
  return node;
}

const transfer = (node: RaftNode, target: string, now = 1000, request = 7): NodeStepEffects =>
  feedInput(node, { kind: 'transfer', request, target }, now);

describe('a leadership transfer', () => {
  it('T3.10: sends TimeoutNow immediately to an up-to-date target', () => {
    const node = leading({}, true);
    const outcome = transfer(node, 'S2');
    expect(noteValuesOf(outcome, 'transferStarted')).toEqual({ target: 'S2', matchIndex: 1, lastLogIndex: 1 });
    expect(noteValuesOf(outcome, 'timeoutNowSent')).toEqual({ target: 'S2', term: 1 });
    expect(outcome.sendNow).toEqual([timeoutNow({ from: 'S1', to: 'S2' })]);
    expect(node.transfer).toEqual({ request: 7, target: 'S2', term: 1, deadline: 1150, told: true });
    expect([outcome.replies, outcome.deadline, node.leaseVoid]).toEqual([[], 1050, true]);
  });

  it('T3.10: brings the target up to date first', () => {
    const node = leading({ options: { maxInflightAppends: 1 } }, true);
    for (let request = 1; request <= 3; request += 1) feedInput(node, { kind: 'propose', request, command: setXCommand }, 1000);
    persistAll(node, 1000);
    const outcome = transfer(node, 'S2', 1010);
    expect(noteValuesOf(outcome, 'transferStarted')).toEqual({ target: 'S2', matchIndex: 1, lastLogIndex: 4 });
    expect([noteKindsOf(outcome), node.leaseVoid]).toEqual([['transferStarted'], false]);
    expect(noteKindsOf(deliver(node, appendReply({ matchIndex: 2, prevLogIndex: 1 }), 1020))).not.toContain('timeoutNowSent');
    const caughtUp = deliver(node, appendReply({ matchIndex: 4, prevLogIndex: 2 }), 1030);
    expect(caughtUp.sendNow).toContainEqual(timeoutNow({ from: 'S1', to: 'S2' }));
    // TimeoutNow is sent only once.
    expect(noteKindsOf(deliver(node, appendReply({ matchIndex: 4, prevLogIndex: 4 }), 1040))).not.toContain('timeoutNowSent');
  });

  it('T3.10: sends the target any unsent entries', () => {
    const node = leading({ options: { maxInflightAppends: 1 } });
    for (let request = 1; request <= 2; request += 1) feedInput(node, { kind: 'propose', request, command: setXCommand }, 1000);
    node.progress['S2'] = { ...(node.progress['S2'] ?? expect.fail()), inflight: [], nextIndex: 2 };
    const outcome = transfer(node, 'S2');
    expect(outcome.sendNow).toMatchObject([{ type: 'AppendEntries', to: 'S2', prevLogIndex: 1, entries: [{ index: 2 }, { index: 3 }] }]);
  });

  it('T3.10: makes the leader refuse proposals, log reads, membership changes and other transfers', () => {
    const node = leading({}, true);
    transfer(node, 'S2');
    const refused = [
      feedInput(node, { kind: 'propose', request: 8, command: setXCommand }, 1010),
      feedInput(node, { kind: 'read', request: 8, key: 'x', mode: 'log' }, 1010),
      feedInput(node, { kind: 'change', request: 8, voters: ['S1'], learners: [] }, 1010),
      transfer(node, 'S3', 1010, 8),
    ];
    for (const { replies } of refused) {
      expect(replies).toMatchObject([{ request: 8, status: 'refused', result: null, leader: 'S1' }]);
    }
    const kinds = refused.map(({ replies }) => replies[0]?.reason?.kind);
    expect(kinds).toEqual(['handsOver', 'handsOver', 'handsOver', 'handsOverAlready']);
    expect(refused.map((outcome) => noteValuesOf(outcome, 'requestRefused').op)).toEqual(['propose', 'read', 'change', 'transfer']);
    expect([node.log.entries.length, node.transfer?.target]).toEqual([1, 'S2']);
  });

  it('T3.10: is aborted after an election timeout, and proposals are accepted again', () => {
    const node = leading({}, true);
    transfer(node, 'S2');
    feedInput(node, { kind: 'timer' }, 1149);
    expect(node.transfer).not.toBeNull();
    const outcome = feedInput(node, { kind: 'timer' }, 1150);
    expect(noteValuesOf(outcome, 'transferGivenUp')).toEqual({ target: 'S2', timeoutMs: 150 });
    expect(outcome.replies).toMatchObject([{ request: 7, status: 'refused', leader: 'S1' }]);
    expect(outcome.replies[0]?.reason).toEqual({ kind: 'targetTooSlow', node: 'S1', target: 'S2', timeoutMs: 150 });
    expect(node.transfer).toBeNull();
    expect(feedInput(node, { kind: 'propose', request: 9, command: setXCommand }, 1151).replies).toEqual([]);
  });

  it('T3.10: is done when the target leads', () => {
    const node = leading({}, true);
    transfer(node, 'S2');
    deliver(node, requestVote({ term: 2, transfer: true, lastLogIndex: 1, lastLogTerm: 1 }), 1010);
    expect([node.role, node.transfer?.target]).toEqual(['follower', 'S2']);
    const outcome = deliver(node, appendEntries({ term: 2, prevLogIndex: 1, prevLogTerm: 1 }), 1020);
    expect(noteValuesOf(outcome, 'transferDone')).toEqual({ target: 'S2', term: 2 });
    expect(outcome.replies).toEqual([{ request: 7, status: 'ok', result: null, reason: null, leader: 'S2' }]);
    expect(node.transfer).toBeNull();
  });

  it('T3.10: is refused if another node leads the next term, and unknown if another leads a later term', () => {
    const node = leading({}, true);
    transfer(node, 'S2');
    const outcome = deliver(node, appendEntries({ from: 'S3', term: 2, prevLogIndex: 1, prevLogTerm: 1 }), 1020);
    expect(outcome.replies).toMatchObject([
      {
        request: 7,
        status: 'refused',
        reason: { kind: 'anotherLeads', leader: 'S3', term: 2, target: 'S2', between: false },
        leader: 'S3',
      },
    ]);
    const again = leading({}, true);
    transfer(again, 'S2');
    deliver(again, requestVote({ term: 2, transfer: true }), 1010);
    feedInput(again, { kind: 'campaign' }, 1020);
    const outcomes = persistAll(again, 1020);
    for (const from of ['S3', 'S4', 'S5']) outcomes.push(deliver(again, requestVoteReply({ from, term: 3 }), 1020));
    expect([again.role, again.transfer]).toEqual(['leader', null]);
    const reason = { kind: 'anotherLeads', leader: 'S1', term: 3, target: 'S2', between: true };
    expect(outcomes.flatMap(({ replies }) => replies)).toEqual([{ request: 7, status: 'unknown', result: null, reason, leader: 'S1' }]);
    expect(outcomes.flatMap(({ notes }) => notes)).toContainEqual({
      what: 'requestLost',
      rule: 'leaderLost',
      values: { request: 7, op: 'transfer' },
    });
  });

  it('T3.10: ends with status unknown if the old leader steps down and hears from no new leader', () => {
    const node = leading({}, true);
    transfer(node, 'S2');
    deliver(node, requestVote({ term: 2, transfer: true, lastLogIndex: 1, lastLogTerm: 1 }), 1010);
    expect(feedInput(node, { kind: 'timer' }, 1149).replies).toEqual([]);
    const outcome = feedInput(node, { kind: 'timer' }, 1150);
    const reason = { kind: 'noLeaderSince', node: 'S1', target: 'S2' };
    expect(outcome.replies).toEqual([{ request: 7, status: 'unknown', result: null, reason, leader: null }]);
    expect([noteKindsOf(outcome).includes('transferGivenUp'), noteValuesOf(outcome, 'requestLost')]).toEqual([
      false,
      { request: 7, op: 'transfer' },
    ]);
    expect(node.transfer).toBeNull();
  });

  it('T3.10: is aborted when the target is no longer a voter', () => {
    // Under the paper's rules, the configuration can't change during a transfer.
    const rules = { ...paperRules, changeRests: () => false };
    const node = createTestNode({ voters: ['S1', 'S2', 'S3'], rules });
    electLeader(node, 1000, rules);
    deliver(node, appendReply({ from: 'S2', matchIndex: 1 }), 1000, rules);
    feedInput(node, { kind: 'change', request: 8, voters: ['S1', 'S2', 'S4'], learners: [] }, 1000, rules);
    feedInput(node, { kind: 'transfer', request: 7, target: 'S3' }, 1000, rules);
    deliver(node, appendReply({ from: 'S4', matchIndex: 1 }), 1010, rules);
    expect(node.config.voters).toEqual(['S1', 'S2', 'S4']);
    const outcome = feedInput(node, { kind: 'heartbeat' }, 1010, rules);
    expect(noteValuesOf(outcome, 'transferTargetLeft')).toEqual({ target: 'S3' });
    expect(outcome.replies).toMatchObject([{ request: 7, status: 'refused', reason: { kind: 'targetLeft', node: 'S1', target: 'S3' } }]);
    expect(feedInput(node, { kind: 'propose', request: 9, command: setXCommand }, 1011, rules).replies).toEqual([]);
  });

  it('T3.10: sends TimeoutNow even if the same acknowledgement commits the leader’s removal', () => {
    const node = createTestNode({ voters: ['S1', 'S2'], options: { membership: 'single' } });
    electLeader(node, 1000);
    deliver(node, appendReply({ from: 'S2', matchIndex: 1 }), 1000);
    feedInput(node, { kind: 'change', request: 8, voters: ['S2'], learners: [] }, 1000);
    transfer(node, 'S2');
    persistAll(node, 1000);
    const outcome = deliver(node, appendReply({ from: 'S2', matchIndex: 2, prevLogIndex: 1 }), 1010);
    expect([node.role, noteKindsOf(outcome).filter((what) => /Sent|Down/.test(what))]).toEqual([
      'follower',
      ['timeoutNowSent', 'heartbeatSent', 'steppedDown'],
    ]);
    expect(outcome.sendNow.map(({ type }) => type)).toContain('TimeoutNow');
  });

  it('T3.10: is refused if the target is the leader itself, a learner or a non-member', () => {
    const node = leading({}, true);
    const reasons = ['S1', 'S6', 'S9'].map((target) => transfer(node, target).replies[0]?.reason);
    expect(reasons).toEqual([
      { kind: 'leadsAlready', node: 'S1' },
      { kind: 'targetLearns', target: 'S6' },
      { kind: 'targetHasNoVote', node: 'S1', target: 'S9' },
    ]);
    expect(node.transfer).toBeNull();
  });

  it.each([
    ['being removed', [], { kind: 'targetHasNoVote', node: 'S1', target: 'S3' }],
    ['becoming a learner', ['S3'], { kind: 'targetLearns', target: 'S3' }],
  ])('P6: is refused if the target is an outgoing voter that is %s', (_what, learners, reason) => {
    const node = createTestNode({ voters: ['S1', 'S2'], votersOutgoing: ['S1', 'S3'], learners });
    node.role = 'candidate';
    node.votes = { S1: true, S2: true };
    deliver(node, { type: 'RequestVoteReply', from: 'S3', to: 'S1', term: 0, forTerm: 0, voteGranted: true });
    expect(node.role).toBe('leader');
    expect(transfer(node, 'S3').replies[0]?.reason).toEqual(reason);
  });

  it('P8: is refused by a node that is not the leader', () => {
    const outcome = transfer(createTestNode(), 'S2');
    expect(outcome.replies).toMatchObject([
      { request: 7, status: 'refused', reason: { kind: 'notLeader', node: 'S1', leader: null }, leader: null },
    ]);
    expect(noteValuesOf(outcome, 'requestRefused')).toMatchObject({ request: 7, op: 'transfer', leader: null, role: 'follower' });
  });

  it('T3.10: end to end: the target leads the next term despite CheckQuorum and PreVote', () => {
    const options = { checkQuorum: true, preVote: true };
    const cluster = new TestCluster({ S1: { options }, S2: { options }, S3: { options } });
    cluster.campaign('S1');
    cluster.settle();
    expect(cluster.node('S1').role).toBe('leader');
    cluster.feed('S1', { kind: 'transfer', now: 0, request: 1, target: 'S3' });
    cluster.settle();
    expect([...cluster.nodes.values()].map(({ role, currentTerm }) => [role, currentTerm])).toEqual([
      ['follower', 2],
      ['follower', 2],
      ['leader', 2],
    ]);
  });
});

describe('handling TimeoutNow', () => {
  it('T3.10: campaigns without a pre-vote, and sets the transfer flag in RequestVote', () => {
    const node = createTestNode({ term: 1, options: { preVote: true, checkQuorum: true } });
    deliver(node, appendEntries(), 1000);
    const outcome = deliver(node, timeoutNow(), 1001);
    expect(noteKindsOf(outcome)).toEqual(['timeoutNowTaken', 'electionStarted']);
    expect(noteValuesOf(outcome, 'timeoutNowTaken')).toEqual({ leader: 'S2', term: 1 });
    expect([node.role, node.currentTerm]).toEqual(['candidate', 2]);
    expect(outcome.sendAfterPersist).toMatchObject([
      { type: 'RequestVote', to: 'S2', transfer: true },
      { to: 'S3', transfer: true },
    ]);
  });

  it('P5.2: an ordinary election does not set the transfer flag', () => {
    const node = createTestNode();
    expect(feedInput(node, { kind: 'campaign' }).sendAfterPersist).toMatchObject([{ transfer: false }, { transfer: false }]);
  });

  it('T3.10: ignores it from an earlier term, and as a learner, non-member or leader', () => {
    const ignoring = [
      createTestNode({ term: 2 }),
      createTestNode({ term: 1, id: 'S4', learners: ['S4'] }),
      createTestNode({ term: 1, id: 'S4' }),
    ];
    for (const node of ignoring) {
      const { role, currentTerm } = node;
      const outcome = deliver(node, timeoutNow());
      expect(noteValuesOf(outcome, 'timeoutNowIgnored')).toEqual({ leader: 'S2', messageTerm: 1, currentTerm, role });
      expect([node.role, node.currentTerm]).toEqual([role, currentTerm]);
    }
    const leader = createTestNode();
    electLeader(leader);
    expect(noteKindsOf(deliver(leader, timeoutNow()))).toEqual(['timeoutNowIgnored']);
    expect(leader.role).toBe('leader');
  });

  it('T3.10: adopts a higher term and then campaigns', () => {
    const node = createTestNode({ term: 1 });
    deliver(node, timeoutNow({ term: 5 }));
    expect([node.role, node.currentTerm]).toEqual(['candidate', 6]);
  });
});
