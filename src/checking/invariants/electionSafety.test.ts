import { describe, expect, it } from 'vitest';
import type { RequestVote, RequestVoteReply } from '../../raft/messages.ts';
import type { RaftNode } from '../../raft/state.ts';
import { preVote, preVoteReply, timeoutNow } from '../../raft/node.testkit.ts';
import type { NodeId } from '../../raft/types.ts';
import {
  deliveryOf,
  becomeCandidate,
  clusterWithCommit,
  clusterWithLeader,
  becomeFollower,
  becomeLeader,
  violatedProperties,
  syncToDisk,
  CheckedCluster,
} from '../checkedCluster.testkit.ts';

describe('Election Safety', () => {
  it('holds when another node leads a later term', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node, disk) => {
      becomeFollower(node, 2, null);
      becomeCandidate(node);
      node.log.entries = watch.node('S1').log.entries.slice();
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(watch.thorough.violations).toEqual([]);
    expect(watch.quick.violations).toEqual([]);
  });

  it('is broken by a second leader of the same term', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node, disk) => {
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    const found = watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(violatedProperties(found)).toEqual(['Election Safety']);
    expect(found[0]?.detail).toEqual({ kind: 'secondLeader', node: 'S3', term: 2, first: 'S1' });
    expect(found[0]?.nodes).toEqual(['S1', 'S3']);
    expect(watch.thorough.violations).toEqual(watch.quick.violations);
  });

  it('is the only violation reported when a second leader of a term lacks the first one’s commits', () => {
    const watch = clusterWithCommit();
    watch.event('S3', (node) => {
      becomeCandidate(node);
      becomeLeader(node, 'S1', 'S2');
    });
    expect(violatedProperties(watch.quick.violations)).toEqual(['Election Safety']);
    expect(violatedProperties(watch.thorough.violations)).toEqual(['Election Safety']);
  });

  it('tracks a leader that raises its term without stepping down', () => {
    const watch = clusterWithLeader();
    watch.event('S1', (node) => {
      node.currentTerm = 3;
    });
    watch.event('S3', (node) => becomeFollower(node, 2, null));
    const found = watch.event('S3', (node) => {
      becomeCandidate(node);
      becomeLeader(node, 'S1', 'S2');
    });
    expect(violatedProperties(found)).toEqual(['Election Safety']);
  });

  it('is broken by a second leader of a term after the first has crashed', () => {
    const watch = clusterWithLeader();
    watch.crash('S1');
    watch.event('S3', (node, disk) => {
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    expect(violatedProperties(watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2')))).toEqual(['Election Safety']);
  });
});

describe('a leader', () => {
  it('violates Election Safety if it is elected without a quorum of votes', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node, disk) => {
      node.currentTerm = 2;
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    const found = watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(violatedProperties(found)).toEqual(['Election Safety']);
    expect(found[0]?.detail).toEqual({
      kind: 'electedWithoutQuorum',
      node: 'S3',
      term: 3,
      voters: ['S3'],
      config: { voters: ['S1', 'S2', 'S3'], votersOutgoing: [], learners: [] },
    });
  });

  it('may count its own vote before the vote is durable', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node) => {
      node.currentTerm = 2;
      becomeCandidate(node);
    });
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 3, 'S3');
      syncToDisk(node, disk);
    });
    expect(watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'))).toEqual([]);
  });

  it('may count the vote of a node that has since moved to a later term', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node, disk) => {
      node.currentTerm = 2;
      becomeCandidate(node);
      syncToDisk(node, disk);
    });
    watch.grantVotes('S3', 'S2');
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 7, null);
      syncToDisk(node, disk);
    });
    watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(watch.quick.violations).toEqual([]);
  });

  it('needs both quorums of a joint configuration, and may not count itself if it is not a voter', () => {
    const joint = (voters: NodeId[], outgoing: NodeId[], ...granted: NodeId[]): string[] => {
      const config = { voters, votersOutgoing: outgoing, learners: [] };
      const start = { term: 1, log: [{ index: 1, term: 1, command: { config } }] };
      const watch = new CheckedCluster([start, start, start, start, start]);
      watch.event('S1', becomeCandidate);
      watch.grantVotes('S1', ...granted);
      return violatedProperties(watch.event('S1', (node) => becomeLeader(node)));
    };
    expect(joint(['S1', 'S4', 'S5'], ['S1', 'S2', 'S3'], 'S2', 'S4')).toEqual([]);
    expect(joint(['S1', 'S4', 'S5'], ['S1', 'S2', 'S3'], 'S2', 'S3')).toEqual(['Election Safety']);
    expect(joint(['S2', 'S3'], [], 'S2', 'S3')).toEqual([]);
    expect(joint(['S2', 'S3'], [], 'S2')).toEqual(['Election Safety']);
  });
});

describe('Votes For Oneself', () => {
  it('is broken by a leader that voted for another node', () => {
    const watch = clusterWithLeader();
    watch.event('S3', (node) => {
      becomeFollower(node, 3, null);
      node.role = 'candidate';
    });
    watch.grantVotes('S3', 'S1', 'S2');
    watch.event('S3', (node) => {
      node.votedFor = 'S2';
    });
    const found = watch.event('S3', (node) => becomeLeader(node, 'S1', 'S2'));
    expect(violatedProperties(found)).toEqual(['Votes For Oneself']);
    expect(found[0]?.detail).toEqual({ kind: 'leadsWithoutOwnVote', node: 'S3', term: 3, votedFor: 'S2' });
  });

  it('is broken by a leader that clears its vote while it leads', () => {
    const watch = clusterWithLeader();
    const found = watch.event('S1', (node) => {
      node.votedFor = null;
    });
    expect(violatedProperties(found)).toEqual(['One Vote', 'Votes For Oneself']);
  });
});

const asks = (node: RaftNode): void => {
  node.role = 'preCandidate';
};

const asked = (round: number) => ({ kind: 'timer', sent: [preVote({ from: 'S1', to: 'S2', round })] }) as const;

/** S1 of five asks for pre-votes. */
function asking(): CheckedCluster {
  const watch = new CheckedCluster([{}, {}, {}, {}, {}], { preVote: true });
  watch.event('S1', asks, asked(1));
  return watch;
}

const nothing = (): void => undefined;

describe('pre-votes', () => {
  it('allow a node to become a pre-candidate, then a candidate once a majority has granted them', () => {
    const watch = asking();
    watch.event('S1', nothing, deliveryOf(preVoteReply()));
    watch.event('S1', becomeCandidate, deliveryOf(preVoteReply({ from: 'S3' })));
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('count once each, only if granted, and only for the term that was asked about', () => {
    for (const second of [
      preVoteReply(),
      preVoteReply({ from: 'S3', voteGranted: false }),
      preVoteReply({ from: 'S3', forTerm: 2 }),
      preVoteReply({ from: 'S3', round: 0 }),
    ]) {
      const watch = asking();
      watch.event('S1', nothing, deliveryOf(preVoteReply()));
      const found = watch.event('S1', becomeCandidate, deliveryOf(second));
      expect(violatedProperties(found)).toEqual(['Votes For Oneself']);
      expect(found[0]?.detail).toEqual({ kind: 'campaignsUnasked', node: 'S1', term: 1, voters: ['S1', 'S2'] });
    }
  });

  it('no longer count after the node has returned to follower', () => {
    const watch = asking();
    watch.event('S1', nothing, deliveryOf(preVoteReply()));
    watch.event('S1', (node) => {
      node.role = 'follower';
    });
    watch.event('S1', asks, asked(2));
    const last = deliveryOf(preVoteReply({ from: 'S3', round: 2 }));
    expect(violatedProperties(watch.event('S1', becomeCandidate, last))).toEqual(['Votes For Oneself']);
  });

  it('no longer count after the node starts a new round', () => {
    const watch = asking();
    watch.event('S1', nothing, deliveryOf(preVoteReply()));
    watch.event('S1', nothing, asked(2));
    const last = deliveryOf(preVoteReply({ from: 'S3', round: 2 }));
    expect(violatedProperties(watch.event('S1', becomeCandidate, last))).toEqual(['Votes For Oneself']);
  });

  it('are required before an election, except after TimeoutNow or with PreVote off', () => {
    const watch = new CheckedCluster([{}, {}, {}], { preVote: true });
    watch.event('S1', becomeCandidate, deliveryOf(timeoutNow()));
    expect(watch.quick.violations).toEqual([]);
    const off = new CheckedCluster([{}, {}, {}]);
    off.event('S1', becomeCandidate, { kind: 'timer' });
    expect(off.quick.violations).toEqual([]);
    const on = new CheckedCluster([{}, {}, {}], { preVote: true });
    expect(violatedProperties(on.event('S1', becomeCandidate, { kind: 'timer' }))).toEqual(['Votes For Oneself']);
  });

  it('must not change the term or vote of the node that answers', () => {
    const watch = new CheckedCluster([{}, {}, {}], { preVote: true });
    const found = watch.event('S1', (node) => becomeFollower(node, 1, 'S2'), deliveryOf(preVote()));
    expect(violatedProperties(found)).toEqual(['Votes For Oneself']);
    expect(found[0]?.detail).toEqual({
      kind: 'preVoteBinds',
      node: 'S1',
      did: 'answers',
      before: { term: 0, votedFor: null },
      after: { term: 1, votedFor: 'S2' },
    });
    const raised = new CheckedCluster([{}, {}, {}], { preVote: true });
    expect(violatedProperties(raised.event('S1', (node) => becomeFollower(node, 1, null), deliveryOf(preVote())))).toEqual([
      'Votes For Oneself',
    ]);
  });

  it('that are refused may make the node a follower again, as in etcd', () => {
    const watch = asking();
    const givesUp = watch.event('S1', (node) => void (node.role = 'follower'), deliveryOf(preVoteReply({ voteGranted: false })));
    expect(givesUp).toEqual([]);
    expect(asking().event('S1', (node) => void (node.role = 'follower'), deliveryOf(preVote()))).toEqual([]);
  });

  it('allow the node to adopt the higher term of a reply, but no other term', () => {
    const watch = asking();
    watch.event('S1', (node) => becomeFollower(node, 4, null), deliveryOf(preVoteReply({ term: 4, voteGranted: false })));
    expect(watch.quick.violations).toEqual([]);
    const wrong = asking().event('S1', (node) => becomeFollower(node, 5, null), deliveryOf(preVoteReply({ term: 4 })));
    expect(violatedProperties(wrong)).toEqual(['Votes For Oneself']);
  });
});

const reply = (from: string, to: string, term: number): RequestVoteReply => ({
  type: 'RequestVoteReply',
  from,
  to,
  term,
  forTerm: term,
  voteGranted: true,
});

describe('One Vote', () => {
  it('holds when the vote goes to another candidate in a later term', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    for (const [term, candidate] of [
      [1, 'S1'],
      [2, 'S3'],
      [3, 'S1'],
    ] as const) {
      watch.event('S2', (node, disk) => {
        becomeFollower(node, term, candidate);
        syncToDisk(node, disk);
      });
    }
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken by another vote in the same term, even if the first never reached the disk', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node) => becomeFollower(node, 1, 'S1'));
    const found = watch.event('S2', (node) => becomeFollower(node, 1, 'S3'));
    expect(violatedProperties(found)).toEqual(['One Vote']);
    expect(found[0]?.detail).toEqual({ kind: 'secondVote', node: 'S2', term: 1, first: 'S1', second: 'S3', shown: 'memory' });
  });

  it('is broken by a vote after the first was cleared in the same term', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node) => becomeFollower(node, 1, 'S2'));
    const [cleared] = watch.event('S2', (node) => becomeFollower(node, 1, null));
    expect(cleared?.detail).toEqual({ kind: 'voteTakenBack', node: 'S2', term: 1, votedFor: 'S2' });
    expect(violatedProperties(watch.event('S2', (node) => becomeFollower(node, 1, 'S3')))).toEqual(['One Vote']);
  });

  it('allows a different vote after a crash if the first was only in memory', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node) => becomeFollower(node, 1, 'S1'));
    watch.crash('S2');
    watch.restart('S2');
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 1, 'S3');
      syncToDisk(node, disk);
    });
    expect(watch.quick.violations).toEqual([]);
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken when a durable vote is lost or changed after a crash', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 1, 'S1');
      syncToDisk(node, disk);
    });
    watch.crash('S2');
    expect(violatedProperties(watch.restart('S2', (node) => becomeFollower(node, 1, null)))).toEqual(['One Vote']);
    expect(violatedProperties(watch.event('S2', (node) => becomeFollower(node, 1, 'S3')))).toEqual(['One Vote']);
  });

  it('reports a second vote once, not again when it reaches the disk', () => {
    const watch = new CheckedCluster([{ term: 1, votedFor: 'S1' }, {}, {}]);
    watch.event('S1', (node) => becomeFollower(node, 1, 'S3'));
    watch.fsync('S1');
    expect(watch.quick.violations).toHaveLength(1);
  });

  it('is broken when a node sends a vote, crashes and then votes differently', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node) => becomeFollower(node, 1, 'S1'), { sent: [reply('S2', 'S1', 1)] });
    watch.crash('S2');
    watch.restart('S2');
    expect(violatedProperties(watch.event('S2', (node) => becomeFollower(node, 1, 'S3')))).toEqual(['One Vote']);
  });

  it('holds when the vote is cleared in the next term', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', (node) => becomeFollower(node, 1, 'S1'));
    watch.event('S2', (node) => becomeFollower(node, 2, null));
    expect(watch.thorough.violations).toEqual([]);
  });

  it('is broken when a candidate that has asked for votes votes for another after a crash', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    const request: RequestVote = {
      type: 'RequestVote',
      from: 'S2',
      to: 'S1',
      term: 1,
      lastLogIndex: 0,
      lastLogTerm: 0,
      transfer: false,
    };
    watch.event('S2', becomeCandidate, { sent: [request] });
    watch.crash('S2');
    watch.restart('S2');
    expect(violatedProperties(watch.event('S2', (node) => becomeFollower(node, 1, 'S3')))).toEqual(['One Vote']);
  });

  it('is broken when the vote on disk changes within a term', () => {
    const watch = new CheckedCluster([{ term: 1, votedFor: 'S1' }, {}, {}]);
    const found = watch.event('S1', (_, disk) => {
      disk.votedFor = 'S3';
    });
    expect(violatedProperties(found)).toEqual(['One Vote']);
  });

  it('does not count a rejected RequestVote as a vote', () => {
    const watch = new CheckedCluster([{}, {}, {}]);
    watch.event('S2', () => undefined, { sent: [{ ...reply('S2', 'S1', 1), voteGranted: false }] });
    watch.event('S2', (node, disk) => {
      becomeFollower(node, 1, 'S3');
      syncToDisk(node, disk);
    });
    expect(watch.quick.violations).toEqual([]);
  });
});
