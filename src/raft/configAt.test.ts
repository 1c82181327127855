import { describe, expect, it } from 'vitest';
import { replicationTargets, needsElectionTimer } from './configAt.ts';
import { paperRules } from './rules.ts';
import { appendEntries, deliver, electLeader, feedInput, createTestNode, persistAll } from './node.testkit.ts';
import type { RaftNode } from './state.ts';
import type { Configuration } from './types.ts';

const without = (id: string): Configuration => ({
  voters: ['S1', 'S2', 'S3'].filter((voter) => voter !== id),
  votersOutgoing: [],
  learners: [],
});

/** S1 of three nodes, after receiving from S2 a configuration that removes `id`. */
function told(id: string, leaderCommit = 0): RaftNode {
  const node = createTestNode();
  const entries = [{ index: 1, term: 1, command: { config: without(id) } }];
  deliver(node, appendEntries({ entries, leaderCommit }));
  return node;
}

describe('a node that is being removed', () => {
  it('T4.2.2: still starts an election on timeout while the removal is uncommitted', () => {
    const node = told('S1');
    expect([node.role, needsElectionTimer(node, paperRules)]).toEqual(['follower', true]);
    expect(feedInput(node, { kind: 'timer' }, 1000).notes.map(({ what }) => what)).toContain('electionStarted');
    expect(node.votes).toEqual({});
  });

  it('ignores a campaign command, as it is not a voter in its configuration', () => {
    const node = told('S1');
    expect(feedInput(node, { kind: 'campaign' }).notes).toMatchObject([{ what: 'campaignIgnored' }]);
    expect(node.role).toBe('follower');
  });

  it('stops its election timer once it learns that the removal is committed', () => {
    const node = told('S1', 1);
    expect([node.commitIndex, node.electionDeadline, needsElectionTimer(node, paperRules)]).toEqual([1, null, false]);
  });

  it('needs no vote of its own: a majority of the others makes it leader', () => {
    const node = told('S1');
    feedInput(node, { kind: 'timer' }, 1000);
    persistAll(node, 1000);
    for (const from of ['S2', 'S3']) {
      expect(node.role).toBe('candidate');
      deliver(node, { type: 'RequestVoteReply', from, to: 'S1', term: 2, forTerm: 2, voteGranted: true }, 1001);
    }
    expect(node.role).toBe('leader');
  });
});

describe('a leader’s replication targets', () => {
  it('fuzz seed 11328: include a node whose removal is not yet committed', () => {
    const node = told('S3');
    electLeader(node, 1000);
    expect(node.role).toBe('leader');
    expect(Object.keys(node.progress).sort()).toEqual(['S2', 'S3']);
  });

  it('exclude a node whose removal is committed', () => {
    const node = told('S3', 1);
    expect(replicationTargets(node)).toEqual(['S2']);
    electLeader(node, 1000);
    expect(Object.keys(node.progress)).toEqual(['S2']);
  });
});
