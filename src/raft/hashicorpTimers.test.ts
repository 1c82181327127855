import { describe, expect, it } from 'vitest';
import type { RaftNode } from './state.ts';
import {
  appendEntries,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  persistAll,
  preVote,
  requestVote,
  noteKindsOf,
  noteValuesOf,
  type TestNodeSpec,
} from './node.testkit.ts';

const options = { hashicorpTimers: true, electionTimeoutMs: [200, 200] } as const;

/** Its timer fires at 200 ms, 400 ms and so on. It has heard S2 at `heardAt`. */
function follower(heardAt: number, spec: TestNodeSpec = {}): RaftNode {
  const node = createTestNode({ term: 1, options, ...spec });
  deliver(node, appendEntries({ from: 'S2' }), heardAt);
  return node;
}

describe('with HashiCorp’s timers', () => {
  it('a heartbeat doesn’t restart the timer, and only a whole timeout of silence starts an election', () => {
    const node = follower(1);
    expect(node.electionDeadline).toBe(200);
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, 200))).toEqual(['contactChecked']);
    expect([node.role, node.electionDeadline]).toEqual(['follower', 400]);
    feedInput(node, { kind: 'timer' }, 400);
    expect(node.role).toBe('candidate');
    const silent = follower(0);
    feedInput(silent, { kind: 'timer' }, 200);
    expect(silent.role).toBe('candidate');
  });

  it('a follower grants no vote or pre-vote until its own timer has timed out the leader', () => {
    const node = follower(1);
    feedInput(node, { kind: 'timer' }, 200);
    expect(deliver(node, requestVote({ from: 'S3', term: 5 }), 399).notes).toMatchObject([
      { what: 'voteIgnored', rule: 'keepsKnownLeader' },
    ]);
    expect(deliver(node, preVote({ from: 'S3', term: 5 }), 399).notes).toMatchObject([
      { what: 'preVoteRefused', rule: 'keepsKnownLeader' },
    ]);
    feedInput(node, { kind: 'timer' }, 400);
    expect(noteKindsOf(deliver(node, requestVote({ from: 'S3', term: 5 }), 401))).toContain('voteGranted');
  });

  it('a follower grants the vote for a leadership transfer', () => {
    expect(noteKindsOf(deliver(follower(1), requestVote({ from: 'S3', term: 2, transfer: true }), 2))).toContain('voteGranted');
  });

  it('a heartbeat reply acknowledges the durable entries without waiting for the disk, once the term is durable', () => {
    const node = createTestNode({ options });
    const heartbeatAfter = (index: number) => deliver(node, appendEntries({ prevLogIndex: index, prevLogTerm: 1 }));
    deliver(node, appendEntries({ terms: [1] }));
    expect(heartbeatAfter(1).sendNow).toEqual([]);
    persistAll(node);
    deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, terms: [1] }));
    expect(heartbeatAfter(2)).toMatchObject({ sendNow: [{ success: true, matchIndex: 1 }], sendAfterPersist: [] });
  });

  it('a leader that hears nobody steps down after half a timeout', () => {
    const node = createTestNode({ options: { ...options, checkQuorum: true } });
    electLeader(node, 0);
    feedInput(node, { kind: 'timer' }, 99);
    expect(node.role).toBe('leader');
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, 100))).toContain('quorumLost');
  });
});

describe('HashiCorp’s check of the last contact', () => {
  it('records the heartbeat, and later the times that it compared', () => {
    const node = createTestNode({ term: 1, options });
    expect(deliver(node, appendEntries(), 30).notes).toContainEqual({
      what: 'heartbeatAccepted',
      rule: 'checksLastContact',
      values: { leader: 'S2', term: 1 },
    });
    expect(noteValuesOf(feedInput(node, { kind: 'timer' }, 200), 'contactChecked')).toEqual({
      heardMsAgo: 170,
      leastTimeoutMs: 200,
      timeoutMs: 200,
    });
  });

  it('isn’t made without the option, by a candidate, or by a node that has heard no leader', () => {
    const paper = follower(0, { options: {} });
    const candidate = follower(0);
    feedInput(candidate, { kind: 'campaign' }, 1);
    for (const node of [paper, candidate, createTestNode({ term: 1, options })]) {
      const term = node.currentTerm;
      node.electionDeadline = 10;
      feedInput(node, { kind: 'timer' }, 10);
      expect(node.currentTerm).toBe(term + 1);
    }
  });

  it('doesn’t refuse the known leader itself, nor anyone while no leader is known', () => {
    expect(noteKindsOf(deliver(follower(1), preVote({ from: 'S2', term: 2 }), 201))).toEqual(['preVoteGranted']);
    expect(noteKindsOf(deliver(createTestNode({ options }), preVote({ from: 'S3' })))).toEqual(['preVoteGranted']);
  });

  it('doesn’t make a learner without a timer refuse for ever', () => {
    const learner = follower(1, { voters: ['S2', 'S3'], learners: ['S1'] });
    expect(noteKindsOf(deliver(learner, requestVote({ from: 'S3', term: 2 }), 1000))).toContain('voteGranted');
  });

  it('makes a demoted voter refuse for as long as it keeps its timer', () => {
    const node = follower(1);
    const config = { voters: ['S2', 'S3'], votersOutgoing: [], learners: ['S1'] };
    deliver(node, appendEntries({ entries: [{ index: 1, term: 1, command: { config } }] }), 2);
    expect([node.role, node.electionDeadline]).toEqual(['learner', 200]);
    expect(noteKindsOf(deliver(node, requestVote({ from: 'S3', term: 2 }), 3))).toEqual(['voteIgnored']);
  });

  it('lets a heartbeat start a timer that isn’t running', () => {
    const node = follower(1);
    node.electionDeadline = null;
    deliver(node, appendEntries(), 50);
    expect(node.electionDeadline).toBe(250);
  });
});

describe('a reply while a write is pending', () => {
  /** Entry 1 is durable, and entry 2 is still being written. */
  function writing(spec: TestNodeSpec = {}): RaftNode {
    const node = createTestNode({ log: [1], options, ...spec });
    deliver(node, appendEntries({ prevLogIndex: 1, prevLogTerm: 1, terms: [1] }));
    return node;
  }
  const heartbeat = appendEntries({ prevLogIndex: 2, prevLogTerm: 1 });
  const waitsForDisk = { sendNow: [], sendAfterPersist: [{ success: true }] };

  it('acknowledges only the durable entries, and records answeredAheadOfDisk', () => {
    const outcome = deliver(writing(), heartbeat);
    expect(outcome.sendNow).toMatchObject([{ matchIndex: 1, prevLogIndex: 1 }]);
    expect(noteValuesOf(outcome, 'answeredAheadOfDisk')).toEqual({ leader: 'S2', acked: 1 });
  });

  it('waits for the disk without the option', () => {
    expect(deliver(writing({ options: {} }), heartbeat)).toMatchObject(waitsForDisk);
  });

  it('waits for the disk if the message has entries', () => {
    expect(deliver(writing(), appendEntries({ prevLogIndex: 2, prevLogTerm: 1, terms: [1] }))).toMatchObject(waitsForDisk);
  });

  it('waits for the disk if the term isn’t durable yet', () => {
    expect(deliver(writing(), { ...heartbeat, term: 2 })).toMatchObject(waitsForDisk);
  });

  it('goes through sendAfterPersist again once the write has completed', () => {
    const node = writing();
    persistAll(node);
    expect(deliver(node, heartbeat)).toMatchObject(waitsForDisk);
  });
});
