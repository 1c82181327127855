/** Tests how a leader sends its snapshot to a follower that needs compacted entries (paper §7, Figure 13). */
import { describe, expect, it } from 'vitest';
import {
  appendReply,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  requestVoteReply,
  setXCommand,
  snapshotReply,
  logTermsOf,
  TestCluster,
  noteKindsOf,
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { InstallSnapshot } from './messages.ts';
import type { RaftNode } from './state.ts';
import type { RaftOptions } from './types.ts';

/** Leads term 2 with entries 1–5 of term 1, of which `compacted` are in a snapshot. */
function leading(options: Partial<RaftOptions> = {}, compacted = 3): RaftNode {
  const node = createTestNode({ log: [1, 1, 1, 1, 1], commitIndex: 4, options: { noOpOnElection: false, ...options } });
  feedInput(node, { kind: 'compact', upTo: compacted });
  persistAll(node);
  electLeader(node, 1000);
  return node;
}

/** S2 has nothing. */
const lacksAll = appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 5, conflictIndex: 1 });

function chunkOf(outcome: NodeStepEffects): InstallSnapshot {
  const [message] = outcome.sendNow;
  if (message?.type !== 'InstallSnapshot') throw new Error('no chunk was sent');
  expect(outcome.sendNow).toHaveLength(1);
  return message;
}

describe('a follower that needs compacted entries', () => {
  it('P7: gets the snapshot', () => {
    const node = leading();
    const outcome = deliver(node, lacksAll, 1010);
    const { data } = node.snapshot ?? expect.fail();
    expect(chunkOf(outcome)).toEqual({
      type: 'InstallSnapshot',
      from: 'S1',
      to: 'S2',
      term: 2,
      lastIncludedIndex: 3,
      lastIncludedTerm: 1,
      offset: 0,
      data,
      done: true,
      round: node.round,
    });
    expect(noteValuesOf(outcome, 'snapshotSent')).toEqual({
      peer: 'S2',
      lastIncludedIndex: 3,
      nextIndex: 1,
      offset: 0,
      bytes: data.length,
      total: data.length,
    });
    expect(node.progress['S2']).toMatchObject({ state: 'snapshot', snapshotIndex: 3, snapshotOffset: 0, inflight: [] });
  });

  it('P7: gets AppendEntries instead if it only needs entries after the snapshot', () => {
    const node = leading();
    const outcome = deliver(node, { ...lacksAll, conflictIndex: 4 }, 1010);
    expect(outcome.sendNow).toMatchObject([
      { type: 'AppendEntries', prevLogIndex: 3, prevLogTerm: 1, entries: [{ index: 4 }, { index: 5 }] },
    ]);
    const further = leading();
    expect(chunkOf(deliver(further, { ...lacksAll, conflictIndex: 3 }, 1010)).lastIncludedIndex).toBe(3);
  });

  it('Fig. 13: gets the snapshot in chunks, each after its reply to the previous one', () => {
    const node = leading({ snapshotChunkBytes: 50 });
    const whole = node.snapshot?.data ?? expect.fail();
    let chunk = chunkOf(deliver(node, lacksAll));
    expect(chunk.done).toBe(false);
    let gathered = '';
    while (!chunk.done) {
      expect([chunk.offset, chunk.data.length]).toEqual([gathered.length, 50]);
      gathered += chunk.data;
      const answer = snapshotReply(3, { term: 2, installed: false, nextOffset: gathered.length });
      chunk = chunkOf(deliver(node, answer));
    }
    expect([gathered + chunk.data, chunk.offset + chunk.data.length]).toEqual([whole, whole.length]);
    expect(chunk.data.length).toBeGreaterThan(0);
  });

  it('P7: counts as catching up from its first reply, if the leader compacts automatically', () => {
    const node = leading({ snapshotChunkBytes: 50, snapshotThreshold: 10 });
    deliver(node, lacksAll, 1010);
    expect(node.progress['S2']?.recovery).toBeNull();
    deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 50 }), 1020);
    expect(node.progress['S2']?.recovery).toMatchObject({ snapshotIndex: 3, phase: 'catchingUp' });
  });

  it('Fig. 13: gets a single, final chunk if the snapshot is exactly the chunk size', () => {
    const { data } = leading().snapshot ?? expect.fail();
    const node = leading({ snapshotChunkBytes: data.length });
    expect(chunkOf(deliver(node, lacksAll))).toMatchObject({ done: true, data });
  });

  it('P7: gets the unacknowledged chunk again in place of a heartbeat', () => {
    const node = leading({ snapshotChunkBytes: 50 });
    deliver(node, lacksAll);
    deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 50 }));
    const beat = feedInput(node, { kind: 'heartbeat' }, 1050);
    expect(beat.sendNow).toMatchObject([
      { type: 'InstallSnapshot', to: 'S2', offset: 50, round: node.round },
      { type: 'AppendEntries', to: 'S3' },
    ]);
  });

  it('Fig. 13: gets no extra chunk for a duplicate reply, and can restart from offset 0', () => {
    const node = leading({ snapshotChunkBytes: 50 });
    deliver(node, lacksAll);
    const answer = snapshotReply(3, { term: 2, installed: false, nextOffset: 50 });
    chunkOf(deliver(node, answer));
    expect(deliver(node, answer).sendNow).toEqual([]);
    expect(chunkOf(deliver(node, { ...answer, nextOffset: 0 })).offset).toBe(0);
  });

  it('P7: gets no entries during the snapshot transfer, despite new commands or late rejections', () => {
    const node = leading();
    deliver(node, lacksAll);
    const outcome = feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    expect(outcome.sendNow.map(({ to }) => to)).toEqual(['S3']);
    expect(noteKindsOf(deliver(node, { ...lacksAll, prevLogIndex: 4 }))).toEqual(['ackStale']);
    expect(node.progress['S2']).toMatchObject({ state: 'snapshot', rollbacks: 1 });
    const near = leading();
    deliver(near, { ...lacksAll, conflictIndex: 3 });
    expect(noteKindsOf(deliver(near, { ...lacksAll, prevLogIndex: 2 }))).toEqual(['ackStale']);
  });

  it('P7: restarts with the newer snapshot if the leader compacts again', () => {
    const node = leading({ snapshotChunkBytes: 50 });
    deliver(node, lacksAll);
    deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 50 }));
    feedInput(node, { kind: 'compact', upTo: 4 });
    // A reply about the old snapshot doesn't continue that transfer.
    expect(deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 100 })).sendNow).toMatchObject([
      { lastIncludedIndex: 4, offset: 0 },
    ]);
    const beat = feedInput(node, { kind: 'heartbeat' }, 1050);
    expect(beat.sendNow[0]).toMatchObject({ type: 'InstallSnapshot', lastIncludedIndex: 4, offset: 0 });
    expect(node.progress['S2']).toMatchObject({ snapshotIndex: 4, snapshotOffset: 0 });
    expect(deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 100 })).sendNow).toEqual([]);
  });
});

describe('a reply to InstallSnapshot', () => {
  it('P7: advances matchIndex once installed, and the following entries are sent', () => {
    const node = leading();
    deliver(node, lacksAll);
    const outcome = deliver(node, snapshotReply(3, { term: 2, round: 1 }), 1020);
    expect(node.progress['S2']).toMatchObject({ state: 'stream', matchIndex: 3, nextIndex: 6, heardAt: 1020, ackedRound: 1 });
    expect(noteValuesOf(outcome, 'matchAdvanced')).toEqual({ peer: 'S2', from: 0, to: 3 });
    expect(outcome.sendNow).toMatchObject([
      { type: 'AppendEntries', to: 'S2', prevLogIndex: 3, prevLogTerm: 1, entries: [{ index: 4 }, { index: 5 }] },
    ]);
  });

  it('P7: does not end the transfer if it is for an older snapshot', () => {
    const node = leading();
    deliver(node, lacksAll);
    const outcome = deliver(node, snapshotReply(2, { term: 2 }));
    expect(node.progress['S2']).toMatchObject({ state: 'snapshot', matchIndex: 2, nextIndex: 3 });
    expect(outcome.sendNow).toEqual([]);
  });

  it('P7: resumes replication right after the snapshot, regardless of the previous nextIndex', () => {
    const node = leading();
    deliver(node, { ...lacksAll, conflictIndex: 3 });
    expect(node.progress['S2']).toMatchObject({ state: 'snapshot', nextIndex: 3 });
    expect(deliver(node, snapshotReply(3, { term: 2 })).sendNow).toMatchObject([{ type: 'AppendEntries', prevLogIndex: 3 }]);
  });

  it('P Fig. 2: does not lower matchIndex or nextIndex if it arrives late', () => {
    const node = leading();
    deliver(node, appendReply({ term: 2, matchIndex: 5 }));
    const late = deliver(node, snapshotReply(3, { term: 2 }));
    expect(node.progress['S2']).toMatchObject({ state: 'stream', matchIndex: 5, nextIndex: 6 });
    expect([noteKindsOf(late), late.sendNow]).toEqual([[], []]);
  });

  it('P7: causes no resend if it is a duplicate or a late chunk reply', () => {
    const node = leading({ snapshotChunkBytes: 50 });
    deliver(node, lacksAll);
    deliver(node, snapshotReply(3, { term: 2 }));
    expect(deliver(node, snapshotReply(3, { term: 2 })).sendNow).toEqual([]);
    expect(deliver(node, snapshotReply(3, { term: 2, installed: false, nextOffset: 50 })).sendNow).toEqual([]);
    expect(node.progress['S2']).toMatchObject({ state: 'stream', matchIndex: 3, nextIndex: 6 });
  });

  it('P5.3: does not end probing that started after the installation', () => {
    const node = leading();
    deliver(node, lacksAll);
    deliver(node, snapshotReply(3, { term: 2 }));
    deliver(node, { ...lacksAll, conflictIndex: 5 });
    expect(node.progress['S2']).toMatchObject({ state: 'probe', nextIndex: 5 });
    deliver(node, snapshotReply(3, { term: 2 }));
    expect(node.progress['S2']).toMatchObject({ state: 'probe', nextIndex: 5 });
  });

  it('P7: can be replaced by an AppendEntries reply, but only one that reaches the snapshot index', () => {
    const node = leading();
    deliver(node, lacksAll);
    expect(deliver(node, appendReply({ term: 2, matchIndex: 2, prevLogIndex: 0 })).sendNow).toEqual([]);
    expect(node.progress['S2']).toMatchObject({ state: 'snapshot', matchIndex: 2 });
    deliver(node, appendReply({ term: 2, matchIndex: 3, prevLogIndex: 2 }));
    expect(node.progress['S2']).toMatchObject({ state: 'stream', matchIndex: 3, nextIndex: 6 });
  });

  it('P5.3: can complete a majority and advance commitIndex', () => {
    const node = createTestNode({ log: [1, 1], commitIndex: 2 });
    electLeader(node, 0);
    deliver(node, appendReply({ from: 'S3', term: 2, matchIndex: 3, prevLogIndex: 2 }));
    expect(node.commitIndex).toBe(3);
    // With five voters, S1 and S3 aren't enough. S2's snapshot reply completes the majority for entry 3.
    const five = createTestNode({ voters: ['S1', 'S2', 'S3', 'S4', 'S5'], log: [1, 1], commitIndex: 2 });
    electLeader(five, 0);
    deliver(five, appendReply({ from: 'S3', term: 2, matchIndex: 3, prevLogIndex: 2 }));
    expect(five.commitIndex).toBe(2);
    const outcome = deliver(five, snapshotReply(3, { term: 2 }));
    expect([five.commitIndex, noteKindsOf(outcome)]).toEqual([3, ['matchAdvanced', 'commitAdvanced', 'applied']]);
  });

  it('P5.1: is ignored from an earlier term, from an unknown node, or after stepping down', () => {
    const node = leading();
    deliver(node, lacksAll);
    const before = structuredClone(node.progress);
    const strays = [
      [snapshotReply(3, { term: 1 }), 'earlierTerm'],
      [snapshotReply(3, { term: 2, forTerm: 1 }), 'earlierTerm'],
      [snapshotReply(3, { term: 2, from: 'S9' }), 'stranger'],
    ] as const;
    for (const [stray, why] of strays) {
      const { forTerm: askedTerm, from: peer } = stray;
      expect(noteValuesOf(deliver(node, stray), 'replyIgnored')).toEqual({ peer, askedTerm, currentTerm: 2, role: 'leader', why });
    }
    expect(node.progress).toEqual(before);
    deliver(node, requestVoteReply({ term: 9, voteGranted: false }));
    expect(noteKindsOf(deliver(node, snapshotReply(3, { term: 9 })))).toEqual(['replyIgnored']);
  });

  it('P7: end to end: a partitioned follower catches up despite lost and duplicated chunks', () => {
    const options: Partial<RaftOptions> = { snapshotThreshold: 4, snapshotChunkBytes: 30 };
    const cluster = new TestCluster({ S1: { options }, S2: { options }, S3: { options } });
    cluster.campaign('S1');
    cluster.settle();
    for (let i = 0; i < 10; i += 1) {
      cluster.propose('S1', { append: ['l', `${i}`] });
      cluster.quiesce(({ from, to }) => from !== 'S3' && to !== 'S3');
      cluster.drop();
    }
    expect(cluster.node('S1').log.snapshotIndex).toBeGreaterThan(4);
    for (let round = 0; round < 40; round += 1) {
      cluster.heartbeat('S1');
      if (round % 3 === 0) cluster.drop(({ type }) => type === 'InstallSnapshot');
      cluster.inFlight = cluster.inFlight.flatMap((message) => (message.to === 'S3' ? [message, message] : [message]));
      cluster.deliver();
      cluster.deliver();
    }
    cluster.settle();
    expect(cluster.node('S3').dict).toEqual(cluster.node('S1').dict);
    expect(logTermsOf(cluster.node('S3')).length).toBe(cluster.node('S3').commitIndex - cluster.node('S3').log.snapshotIndex);
    expect(cluster.node('S3').commitIndex).toBe(cluster.node('S1').commitIndex);
  });
});
