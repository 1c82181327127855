/** Tests the election and heartbeat timers, in particular which events restart the election timer (paper §5.2). */
import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  requestVote,
  noteValuesOf,
  requestVoteReply,
  noteKindsOf,
} from './node.testkit.ts';
import { paperRules, type Rules } from './rules.ts';
import { nextDeadline } from './step.ts';
import type { Message } from './messages.ts';
import type { RaftNode } from './state.ts';

/** Did the message at 100 ms restart the timer that has run since 0 ms? */
function restarts(node: RaftNode, message: Message): boolean {
  const before = node.electionDeadline;
  deliver(node, message, 100);
  if (node.electionDeadline === before) return false;
  expect(node.electionDeadline).toBe(100 + node.electionTimeoutMs);
  return true;
}

describe('the election timer', () => {
  it('P5.2: is drawn at random from the configured range on every reset', () => {
    const node = createTestNode({ options: { electionTimeoutMs: [200, 400] }, now: 1000 });
    const drawn = new Set<number>();
    for (let i = 0; i < 200; i += 1) {
      expect(node.electionTimeoutMs >= 200 && node.electionTimeoutMs <= 400).toBe(true);
      drawn.add(node.electionTimeoutMs);
      deliver(node, appendEntries(), 1000 + i);
    }
    expect(drawn.size).toBeGreaterThan(190);
    expect(Math.max(...drawn) - Math.min(...drawn)).toBeGreaterThan(150);
  });

  it('P5.2: restarts on hearing the current leader, even one that it has to refuse', () => {
    expect(restarts(createTestNode({ term: 1 }), appendEntries())).toBe(true);
    expect(restarts(createTestNode({ term: 1 }), appendEntries({ prevLogIndex: 5, prevLogTerm: 1 }))).toBe(true);
  });

  it('P5.2: does not restart on the message of an old leader', () => {
    expect(restarts(createTestNode({ term: 2 }), appendEntries({ term: 1 }))).toBe(false);
  });

  it('P5.2: restarts on granting a vote', () => {
    expect(restarts(createTestNode(), requestVote())).toBe(true);
  });

  it('P5.2: does not restart on refusing a vote for an outdated log, an earlier vote or a stale term', () => {
    expect(restarts(createTestNode({ log: [1, 1] }), requestVote({ term: 9 }))).toBe(false);
    expect(restarts(createTestNode({ term: 1, votedFor: 'S3' }), requestVote())).toBe(false);
    expect(restarts(createTestNode({ term: 5 }), requestVote({ term: 4 }))).toBe(false);
  });

  it('P5.2: does not restart on a higher term alone', () => {
    expect(restarts(createTestNode(), requestVoteReply({ term: 9, voteGranted: false }))).toBe(false);
  });

  it('P5.2: is off for a leader, and restarts when it steps down', () => {
    const node = createTestNode();
    electLeader(node, 50);
    expect(node.electionDeadline).toBeNull();
    deliver(node, requestVoteReply({ term: 9, voteGranted: false }), 500);
    expect(node.electionDeadline).toBe(500 + node.electionTimeoutMs);
  });

  it('P5.2: nothing happens when the wake-up comes before a deadline', () => {
    const node = createTestNode();
    const outcome = feedInput(node, { kind: 'timer' }, 149);
    expect([node.role, outcome.deadline]).toEqual(['follower', node.electionDeadline]);
  });
});

describe('the heartbeat timer', () => {
  it('P5.2: fires every heartbeatMs, to everybody', () => {
    const node = createTestNode({ options: { heartbeatMs: 40 } });
    electLeader(node, 100);
    expect(node.heartbeatDeadline).toBe(140);
    const outcome = feedInput(node, { kind: 'timer' }, 141);
    expect(outcome.sendNow.map(({ to }) => to)).toEqual(['S2', 'S3']);
    expect(outcome.deadline).toBe(181);
  });

  it('P5.2: does nothing on a follower', () => {
    const outcome = feedInput(createTestNode(), { kind: 'heartbeat' });
    expect([outcome.sendNow, noteKindsOf(outcome)]).toEqual([[], []]);
  });
});

describe('a node with a broken rule', () => {
  // Such a timer would make the simulation loop forever at one instant of virtual time.
  it('keeps no election deadline if it cannot campaign', () => {
    const refusalsRestart: Rules = { ...paperRules, resetsElectionTimer: () => true };
    const leader = createTestNode();
    electLeader(leader);
    deliver(leader, requestVote({ from: 'S3' }), 10, refusalsRestart);
    expect(leader.electionDeadline).toBeNull();
    const refusing = createTestNode({ term: 1, votedFor: 'S2' });
    deliver(refusing, requestVote({ from: 'S3' }), 10, refusalsRestart);
    expect(refusing.electionDeadline).toBe(10 + refusing.electionTimeoutMs);
    // Even with this rule, a request from an earlier term doesn't restart the timer.
    const follower = createTestNode({ term: 5 });
    const before = follower.electionDeadline;
    deliver(follower, requestVote({ term: 4 }), 10, refusalsRestart);
    expect(follower.electionDeadline).toBe(before);

    const anybodyCampaigns: Rules = { ...paperRules, mayCampaign: () => true };
    const learner = createTestNode({ id: 'S4', learners: ['S4'], rules: anybodyCampaigns });
    // The broken rule started this timer. It fires under the correct rule, which starts no election.
    const outcome = feedInput(learner, { kind: 'timer' }, 300);
    expect(noteValuesOf(outcome, 'campaignIgnored')).toEqual({ role: 'learner', voter: false });
    expect(outcome.deadline).toBeNull();
  });
});

describe('a deadline', () => {
  it('P5.2: fires at exactly its time, for both election and heartbeat', () => {
    const node = createTestNode();
    const at = node.electionDeadline ?? expect.fail();
    expect(noteKindsOf(feedInput(node, { kind: 'timer' }, at))).toEqual(['electionStarted']);
    const leader = createTestNode();
    electLeader(leader, 1000);
    expect(leader.heartbeatDeadline).toBe(1050);
    expect(noteKindsOf(feedInput(leader, { kind: 'timer' }, 1050))).toEqual(['heartbeatSent']);
  });

  it('P5.2: nextDeadline returns the earliest pending one', () => {
    const deadlines: readonly [Partial<RaftNode>, number | null][] = [
      [{}, null],
      [{ electionDeadline: 5 }, 5],
      [{ heartbeatDeadline: 5 }, 5],
      [{ quorumDeadline: 5 }, 5],
      [{ electionDeadline: 3, quorumDeadline: 5 }, 3],
      [{ electionDeadline: 7, quorumDeadline: 5 }, 5],
      [{ heartbeatDeadline: 3, quorumDeadline: 5 }, 3],
      [{ heartbeatDeadline: 7, quorumDeadline: 5 }, 5],
      [{ electionDeadline: 7, heartbeatDeadline: 5 }, 5],
      [{ electionDeadline: 5, heartbeatDeadline: 7 }, 5],
      [{ transfer: { request: 1, target: 'S2', term: 1, deadline: 4, told: false } }, 4],
      [{ quorumDeadline: 5, transfer: { request: 1, target: 'S2', term: 1, deadline: 4, told: false } }, 4],
      [{ quorumDeadline: 3, transfer: { request: 1, target: 'S2', term: 1, deadline: 4, told: false } }, 3],
      [{ change: { request: 1, voters: [], learners: [], catchUp: null } }, null],
      [{ change: { request: 1, voters: [], learners: [], catchUp: { round: 1, target: 1, beganAt: 0, deadline: 6 } } }, 6],
    ];
    for (const [is, deadline] of deadlines) {
      const node = { ...createTestNode(), electionDeadline: null, ...is };
      expect([is, nextDeadline(node)]).toEqual([is, deadline]);
    }
  });
});

it('wakes a node for a timer of its user code, if that is the earliest', () => {
  const earliest = (electionDeadline: number | null) =>
    nextDeadline(Object.assign(createTestNode(), { electionDeadline, own: { wakeAt: 20 } }));
  expect([null, 10, 30].map(earliest)).toEqual([20, 10, 20]);
});
