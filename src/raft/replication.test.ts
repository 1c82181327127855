import { describe, expect, it } from 'vitest';
import {
  appendEntries,
  appendReply,
  deliver,
  electLeader,
  entriesWithTerms,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  testProgress,
  requestVoteReply,
  setXCommand,
  logTermsOf,
  TestCluster,
  noteKindsOf,
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { AppendEntries, Message } from './messages.ts';
import type { RaftNode } from './state.ts';
import type { RaftOptions, Term } from './types.ts';

function appendsOf(sent: readonly Message[], to = 'S2'): AppendEntries[] {
  return sent.filter((message): message is AppendEntries => message.type === 'AppendEntries' && message.to === to);
}

/** [prevLogIndex, entries] of each. */
function shapes(sent: readonly Message[], to = 'S2'): [number, number][] {
  return appendsOf(sent, to).map(({ prevLogIndex, entries }) => [prevLogIndex, entries.length]);
}

/** A leader of three with an empty log whose S2 has answered, so it streams. */
function streamingLeader(options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ options: { noOpOnElection: false, ...options } });
  electLeader(node);
  deliver(node, appendReply({ matchIndex: 0 }));
  return node;
}

function proposeTo(node: RaftNode, count: number): Message[] {
  return Array.from({ length: count }, (_, i) => feedInput(node, { kind: 'propose', request: i + 1, command: setXCommand }).sendNow).flat();
}

describe('proposing', () => {
  it('P5.3: the leader appends, sends to everybody at once, and does not wait for its disk to send', () => {
    const node = streamingLeader();
    const outcome = feedInput(node, { kind: 'propose', request: 7, command: setXCommand });
    expect(node.log.entries).toEqual([{ index: 1, term: 1, command: setXCommand }]);
    expect(outcome.persist).toEqual([{ id: 2, hardState: null, truncateFrom: null, snapshot: null, append: node.log.entries }]);
    expect(outcome.sendNow.map(({ to }) => to)).toEqual(['S2', 'S3']);
    expect(outcome.replies).toEqual([]);
    expect(noteValuesOf(outcome, 'proposed')).toEqual({ index: 1, term: 1, request: 7 });
  });

  it('P8: a follower refuses and names the leader if it knows one', () => {
    const follower = createTestNode();
    expect(feedInput(follower, { kind: 'propose', request: 1, command: setXCommand }).replies).toEqual([
      { request: 1, status: 'refused', result: null, reason: { kind: 'notLeader', node: 'S1', leader: null }, leader: null },
    ]);
    deliver(follower, appendEntries());
    expect(feedInput(follower, { kind: 'propose', request: 2, command: setXCommand }).replies).toMatchObject([
      { request: 2, status: 'refused', reason: { kind: 'notLeader', node: 'S1', leader: 'S2' }, leader: 'S2' },
    ]);
    expect(follower.log.entries).toEqual([]);
    const outcome = feedInput(follower, { kind: 'propose', request: 3, command: null });
    expect(noteValuesOf(outcome, 'proposalRefused')).toEqual({ request: 3, leader: 'S2', role: 'follower' });
  });

  it('P8: a single node answers when its disk has the entry', () => {
    const node = createTestNode({ voters: ['S1'] });
    electLeader(node);
    const outcome = feedInput(node, { kind: 'propose', request: 1, command: { append: ['l', 'a'] } });
    expect(outcome.replies).toEqual([]);
    expect(persistAll(node).flatMap(({ replies }) => replies)).toMatchObject([{ request: 1, status: 'ok', result: 1 }]);
  });
});

describe('streaming', () => {
  it('T10.2.2: sends new entries without waiting for answers', () => {
    const node = streamingLeader();
    expect(shapes(proposeTo(node, 3))).toEqual([
      [0, 1],
      [1, 1],
      [2, 1],
    ]);
    expect(node.progress['S2']).toMatchObject({ nextIndex: 4, matchIndex: 0, state: 'stream' });
  });

  it('T10.2.2: respects maxInflightAppends, and sends more after an acknowledgement', () => {
    const node = streamingLeader({ maxInflightAppends: 2 });
    expect(shapes(proposeTo(node, 5))).toEqual([
      [0, 1],
      [1, 1],
    ]);
    expect(node.progress['S2']?.inflight).toEqual([1, 2]);
    const first = deliver(node, appendReply({ matchIndex: 1, prevLogIndex: 0 }));
    expect(shapes(first.sendNow)).toEqual([[2, 3]]);
    expect(node.progress['S2']?.inflight).toEqual([2, 5]);
  });

  it('T10.2.2: a heartbeat carries no entries while the window is full, and its reply frees the window', () => {
    const node = streamingLeader({ maxInflightAppends: 1 });
    proposeTo(node, 3);
    const beat = feedInput(node, { kind: 'heartbeat' });
    expect(shapes(beat.sendNow)).toEqual([[1, 0]]);
    const answered = deliver(node, appendReply({ matchIndex: 1, prevLogIndex: 1 }));
    expect(shapes(answered.sendNow)).toEqual([[1, 2]]);
  });

  it('T10.2.2: respects maxEntriesPerAppend', () => {
    const node = createTestNode({ log: [1, 1, 1, 1, 1, 1, 1], options: { maxEntriesPerAppend: 3, noOpOnElection: false } });
    electLeader(node);
    deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 7, conflictIndex: 1 }));
    const outcome = deliver(node, appendReply({ term: 2, matchIndex: 3, prevLogIndex: 0 }));
    expect(shapes(outcome.sendNow)).toEqual([
      [3, 3],
      [6, 1],
    ]);
  });

  it('P5.3: a lost message is found by the next heartbeat and sent again', () => {
    const cluster = new TestCluster({ S1: {}, S2: {}, S3: {} });
    cluster.campaign('S1');
    cluster.settle();
    cluster.propose('S1', setXCommand);
    cluster.drop();
    cluster.propose('S1', setXCommand);
    cluster.drop();
    cluster.settle();
    for (const id of ['S1', 'S2', 'S3']) expect([logTermsOf(cluster.node(id)), cluster.node(id).commitIndex]).toEqual([[1, 1, 1], 3]);
  });

  it('P Fig. 2: a stale acknowledgement does not lower matchIndex or nextIndex', () => {
    const node = streamingLeader();
    proposeTo(node, 3);
    deliver(node, appendReply({ matchIndex: 3 }));
    const late = deliver(node, appendReply({ matchIndex: 1 }));
    expect(node.progress['S2']).toMatchObject({ matchIndex: 3, nextIndex: 4 });
    expect(noteKindsOf(late)).toEqual(['ackStale']);
  });

  it('P Fig. 2: a late rejection does not lower matchIndex or nextIndex', () => {
    const node = streamingLeader();
    proposeTo(node, 3);
    deliver(node, appendReply({ matchIndex: 3 }));
    const late = deliver(node, appendReply({ success: false, prevLogIndex: 2, conflictIndex: 1, matchIndex: 0 }));
    expect(node.progress['S2']).toMatchObject({ matchIndex: 3, nextIndex: 4, state: 'stream' });
    expect([noteKindsOf(late), late.sendNow]).toEqual([['ackStale'], []]);
  });

  it('P Fig. 2: a rejection at an already acknowledged index causes no resend, even while probing', () => {
    const node = streamingLeader();
    proposeTo(node, 3);
    deliver(node, appendReply({ matchIndex: 2 }));
    // The follower has lost acknowledged entries, so it rejects both entry 3 and the probe that follows.
    deliver(node, appendReply({ success: false, prevLogIndex: 3, conflictIndex: 1, matchIndex: 0 }));
    expect(node.progress['S2']).toMatchObject({ matchIndex: 2, nextIndex: 3, state: 'probe' });
    for (let times = 0; times < 3; times += 1) {
      const refused = deliver(node, appendReply({ success: false, prevLogIndex: 2, conflictIndex: 1, matchIndex: 0 }));
      expect([noteKindsOf(refused), refused.sendNow]).toEqual([['ackStale'], []]);
    }
  });

  it('P5.1: replies are ignored from an earlier term, from an unknown node, or after stepping down', () => {
    const node = streamingLeader();
    proposeTo(node, 1);
    const before = structuredClone(node.progress);
    for (const stray of [appendReply({ term: 0 }), appendReply({ from: 'S9' })]) {
      expect(noteKindsOf(deliver(node, stray))).toEqual(['replyIgnored']);
    }
    expect(node.progress).toEqual(before);
    deliver(node, requestVoteReply({ term: 9, voteGranted: false }));
    expect(noteKindsOf(deliver(node, appendReply({ term: 9 })))).toEqual(['replyIgnored']);
  });
});

describe('probe, then stream', () => {
  function refusedLeader(options: Partial<RaftOptions> = {}): { node: RaftNode; refused: NodeStepEffects } {
    const node = createTestNode({ log: [1, 1, 1], options: { noOpOnElection: false, ...options } });
    electLeader(node);
    const refused = deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 3, conflictIndex: 1 }));
    return { node, refused };
  }

  it('P5.3: only one probe is sent after a rejection', () => {
    const { node, refused } = refusedLeader();
    expect(shapes(refused.sendNow)).toEqual([[0, 3]]);
    expect(node.progress['S2']).toMatchObject({ state: 'probe', nextIndex: 1, rollbacks: 1 });
    expect(shapes(feedInput(node, { kind: 'propose', request: 1, command: setXCommand }).sendNow)).toEqual([]);
  });

  it('P5.3: a duplicate rejection causes no second probe', () => {
    const { node } = refusedLeader();
    const again = deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 3, conflictIndex: 1 }));
    expect(again.sendNow).toEqual([]);
    expect(node.progress['S2']?.rollbacks).toBe(1);
  });

  it('P5.3: a lost probe is repeated by the heartbeat', () => {
    const { node } = refusedLeader();
    expect(shapes(feedInput(node, { kind: 'heartbeat' }).sendNow)).toEqual([[0, 3]]);
    expect(node.progress['S2']).toMatchObject({ state: 'probe', nextIndex: 1 });
  });

  it('P5.3: a late acknowledgement below the probed index does not end probing', () => {
    const { node } = refusedLeader({ maxEntriesPerAppend: 1 });
    node.progress = { S2: testProgress({ nextIndex: 3, matchIndex: 1, state: 'probe', rollbacks: 1 }) };
    for (const late of [
      appendReply({ term: 2, matchIndex: 1, prevLogIndex: 0 }),
      appendReply({ term: 2, matchIndex: 0, prevLogIndex: 0 }),
    ]) {
      expect(deliver(node, late).sendNow).toEqual([]);
    }
    expect(node.progress['S2']).toMatchObject({ state: 'probe', nextIndex: 3, matchIndex: 1 });
    const further = deliver(node, appendReply({ term: 2, matchIndex: 3, prevLogIndex: 0 }));
    expect(further.sendNow).toEqual([]);
    expect(node.progress['S2']).toMatchObject({ state: 'stream', nextIndex: 4, matchIndex: 3 });
  });

  it('P5.3: a rejection while streaming resends from matchIndex, even without fast backtracking', () => {
    const node = streamingLeader({ fastBacktracking: false });
    proposeTo(node, 9);
    deliver(node, appendReply({ matchIndex: 3, prevLogIndex: 2 }));
    const gap = deliver(node, appendReply({ success: false, prevLogIndex: 8, conflictIndex: 5, matchIndex: 0 }));
    expect(shapes(gap.sendNow)).toEqual([[3, 6]]);
  });

  it('T10.2: reordered AppendEntries cause a bounded number of messages', () => {
    // Found by fuzz seed 23: each late reply caused all later entries to be resent.
    const options: Partial<RaftOptions> = { maxEntriesPerAppend: 1, noOpOnElection: false };
    const storm = new TestCluster({ S1: { options }, S2: { options } });
    storm.campaign('S1');
    storm.settle();
    const count = 40;
    for (let i = 0; i < count; i += 1) storm.propose('S1', setXCommand);
    storm.delivered = [];
    while (storm.inFlight.length > 0) {
      storm.inFlight.reverse();
      storm.deliver();
      expect(storm.delivered.length).toBeLessThan(2 * count * count);
    }
    storm.settle();
    expect(logTermsOf(storm.node('S2'))).toHaveLength(count);
  });

  it('P5.3: the first successful reply switches from probing to streaming', () => {
    const { node } = refusedLeader({ maxEntriesPerAppend: 1 });
    const found = deliver(node, appendReply({ term: 2, matchIndex: 1, prevLogIndex: 0 }));
    expect(shapes(found.sendNow)).toEqual([
      [1, 1],
      [2, 1],
    ]);
    expect(node.progress['S2']).toMatchObject({ state: 'stream', nextIndex: 4, matchIndex: 1 });
  });
});

/** Round trips until S2's log equals S1's, once S1 leads. */
function roundTrips(leader: Term[], follower: Term[], fastBacktracking: boolean): number {
  const options = { fastBacktracking, noOpOnElection: false };
  const term = Math.max(leader.at(-1) ?? 0, follower.at(-1) ?? 0);
  const cluster = new TestCluster({
    S1: { log: leader, term, options },
    S2: { log: follower, term, options },
    S3: { log: leader, term, options },
  });
  const isPeer2 = (message: Message): boolean => message.to === 'S2' || message.from === 'S2';
  const isPeer3 = (message: Message): boolean => !isPeer2(message);
  cluster.campaign('S1');
  cluster.drop((message) => message.to === 'S2');
  cluster.quiesce(isPeer3);
  expect(cluster.node('S1').role).toBe('leader');
  cluster.delivered = [];
  cluster.quiesce(isPeer2);
  cluster.heartbeat('S1');
  cluster.drop(isPeer3);
  const probes = cluster.delivered.filter(({ type, to }) => type === 'AppendEntries' && to === 'S2').length;
  cluster.quiesce(isPeer2);
  expect(logTermsOf(cluster.node('S2'))).toEqual(leader);
  // Each round trip but the last was a refusal.
  expect(cluster.node('S1').progress['S2']?.rollbacks).toBe(probes - 1);
  return probes - 1;
}

describe('backtracking', () => {
  const run = (term: Term, count: number): Term[] => new Array<Term>(count).fill(term);

  it('P5.3: a term that the leader lacks costs one rejection, or one per entry without fast backtracking', () => {
    const leader = [1, ...run(3, 20)];
    const follower = [1, ...run(2, 20)];
    expect(roundTrips(leader, follower, true)).toBe(1);
    expect(roundTrips(leader, follower, false)).toBe(20);
  });

  it('P5.3: a follower whose log ends early costs one rejection', () => {
    expect(roundTrips(run(1, 30), run(1, 4), true)).toBe(1);
    expect(roundTrips(run(1, 30), run(1, 4), false)).toBe(26);
  });

  it('P5.3: a conflicting term that the leader also has costs one rejection', () => {
    // The follower has term 2 at index 8. The leader's last entry of that term is 4, so the follower's 5–8 are replaced.
    expect(roundTrips([1, 2, 2, 2, 4, 4, 4, 4], [1, 2, 2, 2, 2, 2, 2, 2], true)).toBe(1);
    expect(roundTrips([1, 2, 2, 2, 4, 4, 4, 4], [1, 2, 2, 2, 2, 2, 2, 2], false)).toBe(4);
  });

  it('P5.3: several wrong terms cost one rejection each', () => {
    expect(roundTrips([1, ...run(9, 9)], [1, ...run(2, 3), ...run(3, 3), ...run(4, 3)], true)).toBe(3);
    expect(roundTrips([1, ...run(9, 9)], [1, ...run(2, 3), ...run(3, 3), ...run(4, 3)], false)).toBe(9);
  });

  it('P5.3: each rejection lowers nextIndex but keeps it above matchIndex', () => {
    const node = createTestNode({ log: [1, 1, 1, 1, 1], options: { noOpOnElection: false } });
    electLeader(node);
    deliver(node, appendReply({ term: 2, matchIndex: 2 }));
    for (const conflictIndex of [0, 99]) {
      const prevLogIndex = (node.progress['S2']?.nextIndex ?? 0) - 1;
      const outcome = deliver(node, appendReply({ term: 2, success: false, prevLogIndex, conflictTerm: 1, conflictIndex, matchIndex: 0 }));
      const { from, to } = noteValuesOf(outcome, 'rolledBack');
      expect(to).toBeLessThan(from);
      expect(to).toBeGreaterThan(2);
      node.progress = { ...node.progress, S2: testProgress({ nextIndex: 6, matchIndex: 2 }) };
    }
  });
});

describe('Figure 7 of the paper', () => {
  const leader = [1, 1, 1, 4, 4, 5, 5, 6, 6, 6];
  const followers: Record<string, Term[]> = {
    a: [1, 1, 1, 4, 4, 5, 5, 6, 6],
    b: [1, 1, 1, 4],
    c: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
    d: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
    e: [1, 1, 1, 4, 4, 4, 4],
    f: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
  };

  it.each([true, false])('P5.3: all six followers converge on the leader’s log (fast backtracking: %s)', (fastBacktracking) => {
    const nodes = Object.fromEntries(
      [['S1', leader] as const, ...Object.entries(followers)].map(([id, log]) => [id, { log, term: 7, options: { fastBacktracking } }]),
    );
    const cluster = new TestCluster(nodes);
    cluster.campaign('S1');
    cluster.quiesce(({ type }) => type === 'RequestVote');
    // c and d are ahead of the leader and refuse; a, b, e and f with its own vote make five of seven.
    const votes = cluster.inFlight.flatMap((message) => (message.type === 'RequestVoteReply' ? [[message.from, message.voteGranted]] : []));
    expect(Object.fromEntries(votes)).toEqual({ a: true, b: true, c: false, d: false, e: true, f: true });
    cluster.settle();
    expect(cluster.node('S1').role).toBe('leader');
    const whole = [...entriesWithTerms(leader), { index: 11, term: 8, command: null }];
    for (const [id, node] of cluster.nodes) {
      expect(node.log.entries, id).toEqual(whole);
      expect([node.commitIndex, node.lastApplied], id).toEqual([11, 11]);
    }
  });
});

describe('Figure 8 of the paper', () => {
  it('P5.4.2: (d) is possible before an entry of the new term commits, (e) makes it impossible', () => {
    const options = { noOpOnElection: false };
    // (c): S1 leads term 4; its entry 2 of term 2 is on S1, S2 and S3. S5 has an entry 2 of term 3.
    const stateC = (): TestCluster => {
      const cluster = new TestCluster({
        S1: { log: [1, 2], term: 3, options },
        S2: { log: [1, 2], term: 3, options },
        S3: { log: [1, 2], term: 3, options },
        S4: { log: [1], term: 3, options },
        S5: { log: [1, 3], term: 3, options },
      });
      cluster.campaign('S1');
      cluster.quiesce((message) => message.to !== 'S5' && message.from !== 'S5');
      cluster.drop();
      return cluster;
    };
    const d = stateC();
    expect([d.node('S1').role, d.node('S1').commitIndex]).toEqual(['leader', 0]);
    d.node('S5').currentTerm = 4;
    d.campaign('S5');
    d.quiesce((message) => message.to !== 'S1' && message.from !== 'S1');
    d.settle();
    expect(d.node('S5').role).toBe('leader');
    for (const node of d.nodes.values()) expect(logTermsOf(node)).toEqual([1, 3]);

    const e = stateC();
    e.propose('S1', setXCommand);
    e.quiesce((message) => !['S4', 'S5'].includes(message.to) && !['S4', 'S5'].includes(message.from));
    e.drop();
    expect(e.node('S1').commitIndex).toBe(3);
    e.node('S5').currentTerm = 4;
    e.campaign('S5');
    e.quiesce((message) => message.to !== 'S1' && message.from !== 'S1');
    expect(e.node('S5').role).toBe('candidate');
  });
});
