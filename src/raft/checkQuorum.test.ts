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
  preVote,
  requestVote,
  requestVoteReply,
  type TestNodeSpec,
  timeoutNow,
  noteKindsOf,
} from './node.testkit.ts';
import { paperRules, type Rules } from './rules.ts';
import type { RaftNode } from './state.ts';

const watching = (is: TestNodeSpec = {}): RaftNode =>
  createTestNode({ ...is, options: { checkQuorum: true, noOpOnElection: false, ...is.options } });

function leading(is: TestNodeSpec = {}, now = 1000): RaftNode {
  const node = watching(is);
  electLeader(node, now);
  return node;
}

describe('a leader with CheckQuorum', () => {
  it('T6.2: steps down in the same term after the minimum election timeout without a majority', () => {
    const node = leading();
    expect(feedInput(node, { kind: 'heartbeat' }, 1100).deadline).toBe(1150);
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, 1149))).toEqual([]);
    const outcome = feedInput(node, { kind: 'timer' }, 1150);
    expect(noteValuesOf(outcome, 'quorumLost')).toEqual({ term: 1, heard: 1, needed: 2, timeoutMs: 150 });
    expect(node).toMatchObject({ role: 'follower', currentTerm: 1, votedFor: 'S1', leaderId: null, quorumDeadline: null });
    expect(node.electionDeadline).toBe(1150 + node.electionTimeoutMs);
  });

  it('T6.2: stays leader while a majority replies, and checks again one timeout after the majority’s last contact', () => {
    const node = leading({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    deliver(node, appendReply({ from: 'S2', matchIndex: 0 }), 1040);
    deliver(node, appendReply({ from: 'S3', matchIndex: 0 }), 1090);
    expect(node.quorumDeadline).toBe(1150);
    feedInput(node, { kind: 'timer' }, 1150);
    expect([node.role, node.quorumDeadline]).toEqual(['leader', 1190]);
    // S4 makes a majority with S3; S2 alone would not.
    deliver(node, appendReply({ from: 'S4', matchIndex: 0 }), 1180);
    feedInput(node, { kind: 'timer' }, 1190);
    expect([node.role, node.quorumDeadline]).toEqual(['leader', 1240]);
    const outcome = feedInput(node, { kind: 'timer' }, 1240);
    expect(noteValuesOf(outcome, 'quorumLost')).toEqual({ term: 1, heard: 2, needed: 3, timeoutMs: 150 });
  });

  it('T6.2: counts a rejection as contact', () => {
    const node = leading();
    deliver(node, appendReply({ success: false, matchIndex: 0 }), 1100);
    feedInput(node, { kind: 'timer' }, 1150);
    expect([node.role, node.quorumDeadline]).toEqual(['leader', 1250]);
  });

  it('T6.2: does not count learners towards the majority', () => {
    const node = leading({ voters: ['S1', 'S2'], learners: ['S3'] });
    deliver(node, appendReply({ from: 'S3', matchIndex: 0 }), 1140);
    feedInput(node, { kind: 'timer' }, 1150);
    expect(node.role).toBe('follower');
  });

  it('T6.2: stays leader if it is the only voter', () => {
    const node = leading({ voters: ['S1'] });
    feedInput(node, { kind: 'timer' }, 1150);
    expect([node.role, node.quorumDeadline]).toEqual(['leader', 1300]);
  });

  it('T6.2: checks the quorum on a clock input, without sending heartbeats', () => {
    const node = leading();
    expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 5000))).toEqual(['quorumLost']);
    expect(node.role).toBe('follower');
  });

  it('T6.2: does not step down when the option is off', () => {
    const node = createTestNode();
    electLeader(node, 1000);
    expect(node.quorumDeadline).toBeNull();
    expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 9999))).toEqual([]);
    expect(node.role).toBe('leader');
  });
});

describe('leader stickiness at a node with a recent leader', () => {
  const message = requestVote({ from: 'S3', term: 7 });

  it('P6, T4.2.3: ignores RequestVote within the minimum election timeout, without replying or adopting the term', () => {
    const node = watching();
    deliver(node, appendEntries(), 1000);
    const outcome = deliver(node, message, 1149);
    expect(noteValuesOf(outcome, 'voteIgnored')).toEqual({
      candidate: 'S3',
      messageTerm: 7,
      currentTerm: 1,
      leader: 'S2',
      heardMsAgo: 149,
      leastTimeoutMs: 150,
    });
    expect([node.currentTerm, outcome.sendNow, outcome.sendAfterPersist, outcome.persist]).toEqual([1, [], [], []]);
    deliver(node, message, 1150);
    expect([node.currentTerm, node.votedFor]).toEqual([7, 'S3']);
  });

  it('T3.10: does not ignore the RequestVote of a leadership transfer', () => {
    const node = watching();
    deliver(node, appendEntries(), 1000);
    deliver(node, { ...message, transfer: true }, 1010);
    expect([node.currentTerm, node.votedFor]).toEqual([7, 'S3']);
  });

  it('P5.1: rejects a stale RequestVote with the current term', () => {
    const node = watching({ term: 9 });
    deliver(node, appendEntries({ term: 9 }), 1000);
    const outcome = deliver(node, message, 1010);
    expect(outcome.sendAfterPersist).toMatchObject([{ type: 'RequestVoteReply', term: 9, voteGranted: false }]);
  });

  it('P6: also ignores a RequestVote for the current term', () => {
    const node = watching({ term: 7 });
    deliver(node, appendEntries({ term: 7 }), 1000);
    expect(noteKindsOf(deliver(node, message, 1010))).toEqual(['voteIgnored']);
  });

  it('P6: does not apply with CheckQuorum off', () => {
    const node = createTestNode();
    deliver(node, appendEntries(), 1000);
    deliver(node, message, 1001);
    expect(node.votedFor).toBe('S3');
  });

  it('P6: does not apply before the first heartbeat, or to a node that campaigns after the timeout', () => {
    const passesOverAll: Rules = { ...paperRules, ignoresVoteRequest: () => true };
    for (const rules of [paperRules, passesOverAll]) {
      const fresh = watching();
      deliver(fresh, message, 10, rules);
      expect(fresh.votedFor).toBe('S3');
    }
    for (const preVote of [false, true]) {
      const node = watching({ options: { preVote } });
      deliver(node, appendEntries(), 1000);
      feedInput(node, { kind: 'campaign' }, 1150);
      deliver(node, message, 1160);
      expect([node.currentTerm, node.votedFor]).toEqual([7, 'S3']);
    }
  });

  it.each([false, true])('T6.4.1: still applies after a forced campaign (PreVote: %s)', (asksFirst) => {
    const node = watching({ options: { preVote: asksFirst } });
    deliver(node, appendEntries(), 1000);
    feedInput(node, { kind: 'campaign' }, 1010);
    const term = node.currentTerm;
    expect(noteKindsOf(deliver(node, message, 1149))).toEqual(['voteIgnored']);
    expect(noteValuesOf(deliver(node, preVote({ from: 'S3', term: 8 }), 1149), 'preVoteRefused')).toMatchObject({ heardMsAgo: 149 });
    expect(node.currentTerm).toBe(term);
    deliver(node, message, 1150);
    expect([node.currentTerm, node.votedFor]).toEqual([7, 'S3']);
  });

  it('T3.10: ends when the leader sends TimeoutNow', () => {
    const node = watching();
    deliver(node, appendEntries(), 1000);
    deliver(node, timeoutNow(), 1010);
    expect(node.role).toBe('candidate');
    deliver(node, message, 1020);
    expect([node.currentTerm, node.votedFor]).toEqual([7, 'S3']);
  });

  it('P6: makes a leader ignore RequestVote while a majority replies to it', () => {
    const node = leading();
    deliver(node, appendReply({ matchIndex: 0 }), 1100);
    const outcome = deliver(node, message, 1249);
    expect(noteValuesOf(outcome, 'voteIgnored')).toMatchObject({ leader: 'S1', heardMsAgo: 149 });
    deliver(node, message, 1250);
    expect([node.role, node.currentTerm]).toEqual(['follower', 7]);
  });
});

describe('a node that is told to campaign before leader stickiness expires', () => {
  /** S1 heard S2 at 1000, and its own vote for term 2 is on its disk. */
  function campaigning(is: TestNodeSpec = {}): RaftNode {
    const node = watching(is);
    deliver(node, appendEntries(), 1000);
    feedInput(node, { kind: 'campaign' }, 1010);
    persistAll(node, 1010);
    return node;
  }
  const vote = (from: string) => requestVoteReply({ from, term: 2, forTerm: 2 });

  it('T6.4.1: does not count its own vote until stickiness expires', () => {
    const node = campaigning();
    expect(node.votes).toEqual({ S1: true });
    const held = deliver(node, vote('S3'), 1020);
    expect(noteKindsOf(held)).toEqual(['ownVoteWaits', 'voteCounted']);
    expect(noteValuesOf(held, 'ownVoteWaits')).toEqual({ term: 2, forMs: 130 });
    expect(noteValuesOf(held, 'voteCounted')).toMatchObject({ votes: 1, needed: 2 });
    expect([node.role, held.deadline]).toEqual(['candidate', 1150]);
    expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 1149))).toEqual([]);
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, 1150))).toContain('becameLeader');
    expect([node.role, node.currentTerm, node.ownVoteAt]).toEqual(['leader', 2, null]);
  });

  it('T6.4.1: ignores candidates of later terms, but rejects one of its own term as usual', () => {
    expect(noteKindsOf(deliver(campaigning(), requestVote({ from: 'S3', term: 3 }), 1149))).toEqual(['voteIgnored']);
    expect(noteKindsOf(deliver(campaigning(), requestVote({ from: 'S3', term: 2 }), 1149))).toEqual(['voteRefused']);
  });

  it('delays its own vote only within the timeout, and only if ignoresVoteRequest returns true', () => {
    const [early, late] = [campaigning(), campaigning()];
    deliver(early, vote('S3'), 1020, { ...paperRules, ignoresVoteRequest: () => false });
    deliver(late, vote('S3'), 1150, { ...paperRules, ignoresVoteRequest: () => true });
    expect([early.role, late.role]).toEqual(['leader', 'leader']);
  });

  it('reports no leader contact once stickiness has expired', () => {
    expect(noteValuesOf(deliver(campaigning(), preVote({ from: 'S3', term: 3 }), 1150), 'preVoteGranted').heardMsAgo).toBeNull();
  });

  it('T6.4.1: counts its own vote as soon as stickiness expires', () => {
    const node = campaigning();
    deliver(node, vote('S3'), 1150);
    expect(node.role).toBe('leader');
  });

  it('T6.4.1: wins immediately if the other nodes’ votes form a majority', () => {
    const node = campaigning();
    deliver(node, vote('S3'), 1020);
    deliver(node, vote('S2'), 1030);
    expect([node.role, node.ownVoteAt]).toEqual(['leader', null]);
  });

  it('T6.4.1: cancels its delayed vote on a higher term or a new campaign', () => {
    for (const leave of [
      (node: RaftNode) => deliver(node, requestVoteReply({ from: 'S2', term: 9, forTerm: 2, voteGranted: false }), 1030),
      (node: RaftNode) => feedInput(node, { kind: 'campaign' }, 1030),
    ]) {
      const node = campaigning();
      deliver(node, vote('S3'), 1020);
      leave(node);
      expect(node.ownVoteAt).toBeNull();
      expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 1150))).toEqual([]);
    }
  });

  it('T3.10: counts its own vote immediately after TimeoutNow, or with CheckQuorum off', () => {
    const told = watching();
    deliver(told, appendEntries(), 1000);
    deliver(told, timeoutNow(), 1010);
    persistAll(told, 1010);
    deliver(told, vote('S3'), 1020);
    expect(told.role).toBe('leader');
    const free = campaigning({ options: { checkQuorum: false } });
    deliver(free, vote('S3'), 1020);
    expect(free.role).toBe('leader');
  });
});

describe('leader stickiness', () => {
  it('has expired at a learner long after the last heartbeat, whose age is still reported', () => {
    const learner = watching({ voters: ['S2', 'S3'], learners: ['S1'] });
    deliver(learner, appendEntries(), 1000);
    expect(noteValuesOf(deliver(learner, preVote({ from: 'S3', term: 2 }), 1400), 'preVoteGranted').heardMsAgo).toBe(400);
  });

  it('applies again after a candidacy started by TimeoutNow has ended', () => {
    const node = watching({ term: 1, options: { preVote: true } });
    deliver(node, timeoutNow(), 1000);
    deliver(node, appendEntries({ from: 'S3', term: 2 }), 1010);
    feedInput(node, { kind: 'election' }, 1020);
    expect(noteKindsOf(deliver(node, requestVote({ from: 'S2', term: 3 }), 1030))).toEqual(['voteIgnored']);
  });
});
