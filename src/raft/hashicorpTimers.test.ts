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
} from './node.testkit.ts';

const options = { hashicorpTimers: true, electionTimeoutMs: [200, 200] } as const;

/** Its timer fires at 200 ms, 400 ms and so on. It has heard S2 at `heardAt`. */
function follower(heardAt: number): RaftNode {
  const node = createTestNode({ term: 1, options });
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

  it('a follower helps nobody to win until its own timer has given up the leader', () => {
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

  it('a hand-over isn’t refused', () => {
    expect(noteKindsOf(deliver(follower(1), requestVote({ from: 'S3', term: 2, transfer: true }), 2))).toContain('voteGranted');
  });

  it('a heartbeat is answered ahead of the disk with what is durable, once the term is', () => {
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
