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
  noteKindsOf,
} from './node.testkit.ts';
import type { RaftNode } from './state.ts';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** A leader of five with this log, in the next term, whose own copy is durable. */
function leaderOf(log: readonly number[], noOpOnElection = false): RaftNode {
  const node = createTestNode({ voters: five, log, options: { noOpOnElection } });
  electLeader(node);
  return node;
}

describe('the leader', () => {
  it('P5.3: commits what a majority holds, and not before', () => {
    const node = leaderOf([]);
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    persistAll(node);
    deliver(node, appendReply({ from: 'S2' }));
    expect(node.commitIndex).toBe(0);
    const outcome = deliver(node, appendReply({ from: 'S3' }));
    expect([node.commitIndex, node.lastApplied, node.dict.get('x')]).toEqual([1, 1, '1']);
    expect(noteValuesOf(outcome, 'commitAdvanced')).toEqual({ from: 0, to: 1, copies: 3, needed: 3, leaderCommit: null, proven: null });
    expect(outcome.replies).toEqual([{ request: 1, status: 'ok', result: null, reason: null, leader: 'S1' }]);
  });

  it('P Fig. 2: its own copy counts only when it is on disk', () => {
    const node = leaderOf([]);
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    deliver(node, appendReply({ from: 'S2' }));
    deliver(node, appendReply({ from: 'S3' }));
    expect(node.commitIndex).toBe(0);
    persistAll(node);
    expect(node.commitIndex).toBe(1);
  });

  it('T10.2.1: a majority of others is enough while its own disk is slow', () => {
    const node = leaderOf([]);
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    for (const from of ['S2', 'S3', 'S4']) deliver(node, appendReply({ from }));
    expect(node.commitIndex).toBe(1);
    // Its own write completes later and doesn't commit the entry again.
    const [late] = persistAll(node);
    expect(late && [noteKindsOf(late), noteValuesOf(late, 'durable')]).toEqual([['durable'], { lastIndex: 1 }]);
  });

  it('P5.4.2: never commits an entry of an earlier term by counting replicas, only along with one of the current term', () => {
    const node = leaderOf([1, 2]);
    expect(node.currentTerm).toBe(3);
    deliver(node, appendReply({ from: 'S2', term: 3, matchIndex: 2 }));
    const held = deliver(node, appendReply({ from: 'S3', term: 3, matchIndex: 2 }));
    expect(node.commitIndex).toBe(0);
    expect(noteValuesOf(held, 'commitHeld')).toEqual({ index: 2, entryTerm: 2, currentTerm: 3 });
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    persistAll(node);
    deliver(node, appendReply({ from: 'S2', term: 3, matchIndex: 3 }));
    expect(node.commitIndex).toBe(0);
    deliver(node, appendReply({ from: 'S3', term: 3, matchIndex: 3 }));
    expect([node.commitIndex, node.lastApplied]).toEqual([3, 3]);
  });

  it('P8: commits earlier entries by committing its no-op', () => {
    const node = leaderOf([1, 2], true);
    for (const from of ['S2', 'S3']) deliver(node, appendReply({ from, term: 3, matchIndex: 3 }));
    expect(node.commitIndex).toBe(3);
  });

  it('P5.3: sets commitIndex to the highest index replicated on a majority', () => {
    const node = leaderOf([]);
    for (let request = 1; request <= 5; request += 1) feedInput(node, { kind: 'propose', request, command: setXCommand });
    persistAll(node);
    const acks: [string, number, number][] = [
      ['S2', 5, 0],
      ['S3', 2, 2],
      ['S4', 4, 4],
      ['S5', 1, 4],
      ['S3', 5, 5],
    ];
    for (const [from, matchIndex, commit] of acks) {
      deliver(node, appendReply({ from, matchIndex }));
      expect(node.commitIndex).toBe(commit);
    }
  });

  it('P6: copies of a learner don’t count; a joint configuration needs both majorities', () => {
    const learner = createTestNode({ voters: ['S1', 'S2'], learners: ['S3'] });
    electLeader(learner);
    deliver(learner, appendReply({ from: 'S3' }));
    expect(learner.commitIndex).toBe(0);
    const joint = createTestNode({ voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S1', 'S4', 'S5'] });
    feedInput(joint, { kind: 'campaign' });
    persistAll(joint);
    for (const from of ['S2', 'S4']) {
      deliver(joint, { type: 'RequestVoteReply', from, to: 'S1', term: 1, forTerm: 1, voteGranted: true });
    }
    persistAll(joint);
    expect(joint.role).toBe('leader');
    deliver(joint, appendReply({ from: 'S2' }));
    deliver(joint, appendReply({ from: 'S3' }));
    expect(joint.commitIndex).toBe(0);
    deliver(joint, appendReply({ from: 'S5' }));
    expect(joint.commitIndex).toBe(1);
    // This joint configuration didn't come from a log entry, so the leader appends no entry to leave it.
    expect(joint.log.entries).toHaveLength(1);
  });
});

describe('a leader that steps down', () => {
  it('T6.4: refuses pending log reads, and reports pending proposals as unknown, even no-ops', () => {
    const node = leaderOf([]);
    feedInput(node, { kind: 'propose', request: 1, command: null });
    feedInput(node, { kind: 'read', request: 2, key: 'x', mode: 'log' });
    feedInput(node, { kind: 'propose', request: 3, command: setXCommand });
    const { replies } = deliver(node, requestVoteReply({ term: 9, voteGranted: false }));
    expect(replies.map(({ request, status }) => [request, status])).toEqual([
      [1, 'unknown'],
      [2, 'refused'],
      [3, 'unknown'],
    ]);
  });

  it('P8: replies with status unknown to every pending proposal', () => {
    const node = leaderOf([]);
    for (const request of [1, 2, 3]) feedInput(node, { kind: 'propose', request, command: setXCommand });
    const outcome = deliver(node, requestVoteReply({ term: 9, voteGranted: false }));
    expect(outcome.replies).toMatchObject([1, 2, 3].map((request) => ({ request, status: 'unknown' })));
    expect(noteValuesOf(outcome, 'proposalLost')).toEqual({ request: 1, index: 1 });
  });
});

describe('a follower', () => {
  it('P Fig. 2: commits min(leaderCommit, index of the last new entry)', () => {
    // A tail that no leader has confirmed: the heartbeat proves nothing beyond prevLogIndex.
    const node = createTestNode({ log: [1, 1, 2, 2] });
    const outcome = deliver(node, appendEntries({ term: 3, prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 4 }));
    expect(node.commitIndex).toBe(2);
    expect(noteValuesOf(outcome, 'commitAdvanced')).toMatchObject({ to: 2, leaderCommit: 4, proven: 2 });
    deliver(node, appendEntries({ term: 3, prevLogIndex: 2, prevLogTerm: 1, terms: [3, 3, 3], leaderCommit: 4 }));
    expect(node.commitIndex).toBe(4);
  });

  it('P Fig. 2: commits nothing from a rejected AppendEntries, and never lowers commitIndex', () => {
    const node = createTestNode({ log: [1, 1] });
    deliver(node, appendEntries({ prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }));
    expect(node.commitIndex).toBe(2);
    deliver(node, appendEntries({ prevLogIndex: 9, prevLogTerm: 1, leaderCommit: 9 }));
    deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 1 }));
    expect(node.commitIndex).toBe(2);
  });

  it('P Fig. 2: ignores leaderCommit in a late message that ends at or before commitIndex', () => {
    const node = createTestNode({ log: [1, 1, 1], commitIndex: 2 });
    for (const count of [0, 1, 2]) {
      const outcome = deliver(node, appendEntries({ terms: new Array<number>(count).fill(1), leaderCommit: 3 }));
      expect([node.commitIndex, noteKindsOf(outcome).includes('commitAdvanced')]).toEqual([2, false]);
    }
  });

  it('P5.3: never commits by counting replicas, even as the only voter', () => {
    const node = createTestNode({ voters: ['S1'], log: [1] });
    deliver(node, requestVote({ lastLogTerm: 1, lastLogIndex: 1 }));
    const [outcome] = persistAll(node);
    expect([node.role, node.commitIndex, outcome && noteKindsOf(outcome)]).toEqual(['follower', 0, ['durable']]);
  });

  it('P5.3: applies in order, each entry once', () => {
    const node = createTestNode({ log: [1, 1, 1] });
    const outcome = deliver(node, appendEntries({ prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 2 }));
    expect([node.lastApplied, node.dict.get('k')]).toEqual([2, '2@1']);
    expect(noteValuesOf(outcome, 'applied')).toEqual({ from: 1, to: 2 });
    const more = deliver(node, appendEntries({ prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 3 }));
    expect(noteValuesOf(more, 'applied')).toEqual({ from: 3, to: 3 });
    expect(noteKindsOf(deliver(node, appendEntries({ prevLogIndex: 3, prevLogTerm: 1, leaderCommit: 3 })))).toEqual(['heartbeatAccepted']);
  });

  it('P Fig. 2: commitIndex and dict are volatile: a restarted node starts at 0 and reapplies its log', () => {
    const node = createTestNode({ log: [1, 1] });
    expect([node.commitIndex, node.lastApplied, node.dict.size]).toEqual([0, 0, 0]);
    deliver(node, appendEntries({ prevLogIndex: 2, prevLogTerm: 1, leaderCommit: 2 }));
    expect(node.dict.get('k')).toBe('2@1');
  });

  it('P Fig. 2: applies entries up to a given initial commitIndex on startup', () => {
    const node = createTestNode({ log: [1, 1], commitIndex: 1 });
    expect([node.commitIndex, node.lastApplied, node.dict.get('k')]).toEqual([1, 1, '1@1']);
  });
});
