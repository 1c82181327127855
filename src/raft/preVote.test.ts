import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  preVote,
  preVoteReply,
  type TestNodeSpec,
  noteKindsOf,
} from './node.testkit.ts';
import { paperRules, type Rules, type VoteReplyFacts } from './rules.ts';
import type { NodeStepEffects } from './contract.ts';
import type { PreVoteReply } from './messages.ts';
import type { RaftNode } from './state.ts';

const asking = (is: TestNodeSpec = {}): RaftNode => createTestNode({ ...is, options: { preVote: true, ...is.options } });

function replyOf(outcome: NodeStepEffects): PreVoteReply {
  const [reply] = outcome.sendAfterPersist;
  if (reply?.type !== 'PreVoteReply') throw new Error('no answer to the pre-vote');
  return reply;
}

describe('requesting pre-votes', () => {
  it('T9.6: a timeout asks every other voter about the next term, and changes neither term nor vote', () => {
    const node = asking({ log: [1, 2], voters: ['S1', 'S2'], votersOutgoing: ['S3'], learners: ['S4'] });
    const outcome = feedInput(node, { kind: 'timer' }, 300);
    expect(node).toMatchObject({ role: 'preCandidate', currentTerm: 2, votedFor: null, leaderId: null, votes: { S1: true } });
    expect(outcome.persist).toEqual([]);
    expect(outcome.sendNow).toEqual(['S2', 'S3'].map((to) => preVote({ from: 'S1', to, term: 3, lastLogIndex: 2, lastLogTerm: 2 })));
    expect(noteValuesOf(outcome, 'preVoteStarted')).toEqual({ term: 2, proposedTerm: 3, timeoutMs: node.electionTimeoutMs });
    expect(noteValuesOf(outcome, 'preVoteCounted')).toEqual({ voter: 'S1', granted: true, votes: 1, needed: 2, proposedTerm: 3 });
    expect(node.electionDeadline).toBe(300 + node.electionTimeoutMs);
  });

  it('T9.6: a majority, its own vote included, starts the election', () => {
    const node = asking({ voters: ['S1', 'S2', 'S3', 'S4'] });
    feedInput(node, { kind: 'campaign' });
    const second = deliver(node, preVoteReply());
    expect(noteValuesOf(second, 'preVoteCounted')).toEqual({ voter: 'S2', granted: true, votes: 2, needed: 3, proposedTerm: 1 });
    expect([node.role, node.currentTerm]).toEqual(['preCandidate', 0]);
    const third = deliver(node, preVoteReply({ from: 'S3' }));
    expect([node.role, node.currentTerm, node.votedFor, node.votes]).toEqual(['candidate', 1, 'S1', {}]);
    expect(third.sendAfterPersist).toMatchObject(new Array(3).fill({ type: 'RequestVote', term: 1, transfer: false }));
  });

  it('T9.6: a single voter becomes a candidate immediately', () => {
    const node = asking({ voters: ['S1'] });
    expect(noteKindsOf(feedInput(node, { kind: 'campaign' }))).toEqual(['preVoteStarted', 'preVoteCounted', 'electionStarted']);
    expect(node.role).toBe('candidate');
  });

  it('T9.6: a rejection does not count, and a duplicate grant counts once', () => {
    const node = asking({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ voteGranted: false }));
    deliver(node, preVoteReply({ from: 'S3' }));
    expect(noteKindsOf(deliver(node, preVoteReply({ from: 'S3' })))).toEqual(['replyIgnored']);
    expect([node.role, node.votes]).toEqual(['preCandidate', { S1: true, S2: false, S3: true }]);
  });

  it('T9.6: a reply is ignored if it is for an earlier term or the node is not a pre-candidate', () => {
    const node = asking({ term: 3, voters: ['S1', 'S2', 'S3'] });
    feedInput(node, { kind: 'campaign' });
    const late = deliver(node, preVoteReply({ term: 2, forTerm: 3 }));
    expect(noteValuesOf(late, 'replyIgnored')).toEqual({
      peer: 'S2',
      askedTerm: 2,
      currentTerm: 3,
      role: 'preCandidate',
      why: 'earlierTerm',
    });
    const follower = createTestNode({ term: 3 });
    expect(noteKindsOf(deliver(follower, preVoteReply({ term: 3, forTerm: 4 })))).toEqual(['replyIgnored']);
    expect(follower.votes).toEqual({});
  });

  it('T9.6: countsVote receives the correct facts, and cannot make a follower count pre-votes', () => {
    const told: VoteReplyFacts[] = [];
    const rules: Rules = {
      ...paperRules,
      countsVote: (facts) => {
        told.push(facts);
        return true;
      },
    };
    const node = asking({ term: 3, voters: ['S1', 'S2', 'S3', 'S4', 'S5'], rules });
    feedInput(node, { kind: 'campaign' }, 0, rules);
    for (const from of ['S2', 'S2']) deliver(node, preVoteReply({ from, term: 2, forTerm: 4 }), 0, rules);
    deliver(node, preVoteReply({ term: 2, forTerm: 4, round: 2 }), 0, rules);
    const follower = createTestNode({ term: 3, rules });
    deliver(follower, preVoteReply({ term: 2, forTerm: 3 }), 0, rules);
    expect([follower.role, follower.votes]).toEqual(['follower', {}]);
    expect(told).toEqual([
      { askedTerm: 3, currentTerm: 3, isLatestRound: true, isCandidate: true, saysNothingNew: false },
      { askedTerm: 3, currentTerm: 3, isLatestRound: true, isCandidate: true, saysNothingNew: true },
      { askedTerm: 3, currentTerm: 3, isLatestRound: false, isCandidate: true, saysNothingNew: true },
      { askedTerm: 2, currentTerm: 3, isLatestRound: false, isCandidate: false, saysNothingNew: false },
    ]);
  });

  it('T9.6: replies to an earlier round for the same term are ignored', () => {
    const node = asking({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    const rounds = [0, 400].map((now) => feedInput(node, { kind: 'campaign' }, now).sendNow[0]);
    expect(rounds).toMatchObject([
      { type: 'PreVote', term: 1, round: 1 },
      { type: 'PreVote', term: 1, round: 2 },
    ]);
    const oldNo = deliver(node, preVoteReply({ voteGranted: false }), 400);
    expect(noteValuesOf(oldNo, 'replyIgnored')).toEqual({
      peer: 'S2',
      askedTerm: 0,
      currentTerm: 0,
      role: 'preCandidate',
      why: 'earlierRound',
    });
    deliver(node, preVoteReply({ round: 2 }), 400);
    deliver(node, preVoteReply({ from: 'S3', round: 1 }), 400);
    expect([node.role, node.votes]).toEqual(['preCandidate', { S1: true, S2: true }]);
    deliver(node, preVoteReply({ from: 'S3', round: 2 }), 400);
    expect([node.role, node.currentTerm]).toEqual(['candidate', 1]);
  });

  it('T9.6: if a voter both grants and rejects in one round, the grant counts', () => {
    const node = asking({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'] });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ voteGranted: false }));
    expect(noteValuesOf(deliver(node, preVoteReply({ voteGranted: false })), 'replyIgnored').why).toBe('saidBefore');
    deliver(node, preVoteReply());
    const takenBack = deliver(node, preVoteReply({ voteGranted: false }));
    expect(noteValuesOf(takenBack, 'replyIgnored').why).toBe('saidBefore');
    expect(node.votes).toEqual({ S1: true, S2: true });
  });

  it('T9.6: a grant from a voter already in the proposed term counts, but its rejection causes a step-down', () => {
    const node = asking();
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ term: 1 }));
    expect([node.role, node.currentTerm, node.votedFor]).toEqual(['candidate', 1, 'S1']);
    const refused = asking();
    feedInput(refused, { kind: 'campaign' });
    deliver(refused, preVoteReply({ term: 1, voteGranted: false }));
    expect([refused.role, refused.currentTerm, refused.votedFor]).toEqual(['follower', 1, null]);
  });

  it('T9.6: a joint configuration needs a majority of both halves', () => {
    const node = asking({ voters: ['S1', 'S2', 'S3'], votersOutgoing: ['S4', 'S5', 'S6'] });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ from: 'S2' }));
    deliver(node, preVoteReply({ from: 'S4' }));
    expect(node.role).toBe('preCandidate');
    deliver(node, preVoteReply({ from: 'S5' }));
    expect(node.role).toBe('candidate');
  });

  it('T9.6: a rejection with a higher term makes the node a follower in that term', () => {
    const node = asking({ log: [1] });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ term: 5, forTerm: 2, voteGranted: false }));
    expect(node).toMatchObject({ role: 'follower', currentTerm: 5, votes: {} });
  });

  it('T9.6: retries on timeout without raising the term', () => {
    const node = asking({ term: 4 });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply({ term: 4, forTerm: 5, voteGranted: false }));
    const again = feedInput(node, { kind: 'timer' }, 1000);
    expect(noteKindsOf(again)).toEqual(['preVoteStarted', 'preVoteCounted']);
    expect([node.currentTerm, node.votes]).toEqual([4, { S1: true }]);
  });

  it('P5.2: a pre-candidate steps down on AppendEntries from the current leader', () => {
    const node = asking({ term: 1 });
    feedInput(node, { kind: 'campaign' });
    const outcome = deliver(node, appendEntries(), 10);
    expect(noteValuesOf(outcome, 'steppedDown')).toEqual({ from: 'preCandidate', currentTerm: 1, messageTerm: 1 });
    expect(node).toMatchObject({ role: 'follower', leaderId: 'S2', votes: {} });
  });

  it('T9.6: a candidate whose election times out becomes a pre-candidate again', () => {
    const node = asking({ voters: ['S1', 'S2'] });
    feedInput(node, { kind: 'campaign' });
    deliver(node, preVoteReply());
    expect([node.role, node.currentTerm]).toEqual(['candidate', 1]);
    feedInput(node, { kind: 'timer' }, 1000);
    expect([node.role, node.currentTerm]).toEqual(['preCandidate', 1]);
  });

  it('T9.6: a learner and a leader ignore a campaign command', () => {
    const learner = asking({ id: 'S4', learners: ['S4'] });
    expect(noteValuesOf(feedInput(learner, { kind: 'campaign' }), 'campaignIgnored')).toEqual({ role: 'learner', voter: false });
    const leader = createTestNode();
    electLeader(leader);
    const outcome = feedInput(leader, { kind: 'campaign' });
    expect([noteValuesOf(outcome, 'campaignIgnored'), leader.role]).toEqual([{ role: 'leader', voter: true }, 'leader']);
  });
});

describe('handling PreVote', () => {
  it('T9.6: grants it for an up-to-date log, without changing term, vote or timer', () => {
    const node = createTestNode({ log: [1, 2], term: 2 });
    const { electionDeadline } = node;
    const outcome = deliver(node, preVote({ term: 3, lastLogIndex: 2, lastLogTerm: 2 }), 50);
    expect(replyOf(outcome)).toEqual(preVoteReply({ from: 'S1', to: 'S2', term: 2, forTerm: 3, voteGranted: true }));
    expect(noteValuesOf(outcome, 'preVoteGranted')).toEqual({
      candidate: 'S2',
      proposedTerm: 3,
      currentTerm: 2,
      candidateLastTerm: 2,
      candidateLastIndex: 2,
      lastLogTerm: 2,
      lastLogIndex: 2,
      heardMsAgo: null,
      leastTimeoutMs: 150,
    });
    expect(node).toMatchObject({ currentTerm: 2, votedFor: null, electionDeadline });
    expect([outcome.persist, outcome.sendNow]).toEqual([[], []]);
  });

  it('P5.4.1: rejects a candidate whose log is behind', () => {
    const node = createTestNode({ log: [1, 2] });
    for (const behind of [
      { lastLogIndex: 9, lastLogTerm: 1 },
      { lastLogIndex: 1, lastLogTerm: 2 },
    ]) {
      const outcome = deliver(node, preVote({ term: 3, ...behind }));
      expect([replyOf(outcome).voteGranted, noteKindsOf(outcome)]).toEqual([false, ['preVoteRefused']]);
    }
    expect(replyOf(deliver(node, preVote({ term: 3, lastLogIndex: 1, lastLogTerm: 3 }))).voteGranted).toBe(true);
  });

  it('T9.6: rejects a stale pre-vote with the current term', () => {
    const node = createTestNode({ term: 7 });
    const outcome = deliver(node, preVote({ term: 3 }));
    expect(replyOf(outcome)).toMatchObject({ term: 7, forTerm: 3, voteGranted: false });
    expect(noteKindsOf(outcome)).toEqual(['preVoteRefused']);
  });

  it('T9.6: grants a pre-vote for the current term unless it has voted for another node', () => {
    const message = preVote({ term: 4 });
    expect(replyOf(deliver(createTestNode({ term: 4, votedFor: 'S3' }), message)).voteGranted).toBe(false);
    expect(replyOf(deliver(createTestNode({ term: 4, votedFor: 'S2' }), message)).voteGranted).toBe(true);
    expect(replyOf(deliver(createTestNode({ term: 4 }), message)).voteGranted).toBe(true);
    // A vote of an earlier term says nothing about the next.
    expect(replyOf(deliver(createTestNode({ term: 3, votedFor: 'S3' }), message)).voteGranted).toBe(true);
  });

  it('T9.6, P6: rejects within the minimum election timeout of leader contact, and grants afterwards', () => {
    const node = createTestNode();
    deliver(node, appendEntries(), 1000);
    const message = preVote({ term: 2 });
    const early = deliver(node, message, 1149);
    expect([replyOf(early).voteGranted, noteValuesOf(early, 'preVoteRefused').heardMsAgo]).toEqual([false, 149]);
    expect(replyOf(deliver(node, message, 1150)).voteGranted).toBe(true);
  });

  it('T9.6, P6: a leader rejects until it has had no contact with a majority for an election timeout', () => {
    const node = createTestNode({ options: { noOpOnElection: false } });
    electLeader(node, 1000);
    const message = preVote({ term: 2 });
    expect(noteValuesOf(deliver(node, message, 1100), 'preVoteRefused').heardMsAgo).toBe(100);
    const late = deliver(node, message, 1150);
    expect([replyOf(late).voteGranted, node.role, node.currentTerm]).toEqual([true, 'leader', 1]);
  });

  it('T4.2.1: a learner also grants pre-votes', () => {
    const learner = createTestNode({ id: 'S4', learners: ['S4'] });
    expect(replyOf(deliver(learner, preVote({ to: 'S4' }))).voteGranted).toBe(true);
  });

  it('T4.2.1: mayGrantVotes is told whether the node is a learner', () => {
    const rules: Rules = { ...paperRules, mayGrantVotes: (isLearner) => !isLearner };
    const follower = deliver(createTestNode({ rules }), preVote(), 0, rules);
    const learner = deliver(createTestNode({ id: 'S4', learners: ['S4'], rules }), preVote({ to: 'S4' }), 0, rules);
    expect([follower, learner].map((outcome) => replyOf(outcome).voteGranted)).toEqual([true, false]);
    expect(learner.notes).toMatchObject([{ what: 'preVoteRefused', rule: 'mayGrantVotes' }]);
  });

  it('T9.6: a broken answersStalePreVote rule drops only stale pre-votes', () => {
    const rules: Rules = { ...paperRules, answersStalePreVote: () => false };
    const dropped = deliver(createTestNode({ term: 3, rules }), preVote({ term: 2 }), 0, rules);
    expect([noteKindsOf(dropped), dropped.sendAfterPersist]).toEqual([['preVoteDropped'], []]);
    expect(replyOf(deliver(createTestNode({ term: 3, rules }), preVote({ term: 3 }), 0, rules)).voteGranted).toBe(true);
  });

  it('P Fig. 2: the reply waits for pending writes', () => {
    const node = createTestNode();
    deliver(node, appendEntries({ terms: [1] }));
    const outcome = deliver(node, preVote({ term: 2, lastLogIndex: 1, lastLogTerm: 1 }), 500);
    expect([outcome.sendNow, outcome.sendAfterPersist.length]).toEqual([[], 1]);
    persistAll(node);
  });
});

describe('a rule that leaves pre-votes unanswered while the node asks for votes', () => {
  const rules: Rules = { ...paperRules, answersPreVote: (isAsking) => !isAsking };

  it.each([
    ['preCandidate', true],
    ['candidate', false],
  ])('silences a %s, except about an earlier term', (role, usesPreVote) => {
    const node = createTestNode({ term: 3, options: { preVote: usesPreVote } });
    feedInput(node, { kind: 'election' });
    expect(node.role).toBe(role);
    expect(deliver(node, preVote({ term: 5 }), 0, rules)).toMatchObject({
      notes: [{ what: 'preVoteDropped', rule: 'answersPreVote' }],
      sendAfterPersist: [],
    });
    expect(replyOf(deliver(node, preVote({ term: 1 }), 0, rules)).voteGranted).toBe(false);
  });

  it('doesn’t silence a follower', () => {
    expect(replyOf(deliver(asking(), preVote(), 0, rules)).voteGranted).toBe(true);
  });
});
