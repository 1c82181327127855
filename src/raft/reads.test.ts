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
  noteKindsOf,
  type TestNodeSpec,
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { RaftNode } from './state.ts';
import type { LocalMs, ReadMode } from './types.ts';

const five = ['S1', 'S2', 'S3', 'S4', 'S5'];

/** The leader of five nodes in term 1 since 1000 ms. S2 and S3 have acknowledged round 1, so its no-op is committed. */
function leading(is: TestNodeSpec = {}): RaftNode {
  const node = createTestNode({ voters: five, ...is });
  electLeader(node, 1000);
  for (const from of ['S2', 'S3']) deliver(node, appendReply({ from, round: 1 }), 1000);
  expect(node.commitIndex).toBe(1);
  node.dict.set('k', 'v');
  return node;
}

const read = (node: RaftNode, mode: ReadMode, now: LocalMs = 1000, request = 7): NodeStepEffects =>
  feedInput(node, { kind: 'read', request, key: 'k', mode }, now);
const ack = (node: RaftNode, from: string, round: number, matchIndex: number, now: LocalMs = 1000): NodeStepEffects =>
  deliver(node, appendReply({ from, round, matchIndex, prevLogIndex: matchIndex }), now);
const served = (result: unknown, request = 7): object => ({ request, status: 'ok', result, reason: null, leader: 'S1' });

describe('ReadIndex', () => {
  it('T6.4: starts a heartbeat round, and serves the read once a majority confirms leadership', () => {
    const node = leading();
    const outcome = read(node, 'readIndex');
    expect(outcome.replies).toEqual([]);
    expect(outcome.sendNow.map((message) => message.type === 'AppendEntries' && message.round)).toEqual([2, 2, 2, 2]);
    expect(noteValuesOf(outcome, 'readStarted')).toEqual({ request: 7, key: 'k', mode: 'readIndex', readIndex: 1, round: 2 });
    expect(ack(node, 'S2', 2, 1).replies).toEqual([]);
    const confirmed = ack(node, 'S3', 2, 1);
    expect(confirmed.replies).toEqual([served('v')]);
    expect(noteValuesOf(confirmed, 'readServed')).toEqual({
      request: 7,
      key: 'k',
      mode: 'readIndex',
      lastApplied: 1,
      confirmed: 3,
      needed: 3,
      sinceMs: null,
      leaseMs: null,
    });
    expect(node.reads).toEqual([]);
    expect(ack(node, 'S4', 2, 1).replies).toEqual([]);
  });

  it('T6.4: answers to earlier rounds confirm nothing', () => {
    const node = leading();
    feedInput(node, { kind: 'heartbeat' });
    read(node, 'readIndex');
    for (const from of ['S2', 'S3', 'S4', 'S5']) expect(ack(node, from, 2, 1).replies).toEqual([]);
    ack(node, 'S2', 4, 1);
    expect(ack(node, 'S3', 3, 1).replies).toEqual([served('v')]);
  });

  it('T6.4: records how many nodes confirmed leadership', () => {
    const node = createTestNode({ voters: ['S1', 'S2', 'S3', 'S4'] });
    electLeader(node, 1000);
    for (const from of ['S2', 'S3']) deliver(node, appendReply({ from, round: 1 }), 1000);
    read(node, 'readIndex');
    ack(node, 'S2', 2, 1);
    expect(noteValuesOf(ack(node, 'S3', 2, 1), 'readServed')).toMatchObject({ confirmed: 3, needed: 3 });
  });

  it('T6.4: starts a heartbeat round even if the leader holds a lease', () => {
    const node = leading({ options: { checkQuorum: true } });
    const outcome = read(node, 'readIndex', 1001);
    expect([outcome.replies, outcome.sendNow.length]).toEqual([[], 4]);
  });

  it('T6.4: a late reply does not lower ackedRound', () => {
    const node = leading();
    read(node, 'readIndex');
    ack(node, 'S2', 2, 1);
    ack(node, 'S2', 1, 1);
    expect(node.progress['S2']?.ackedRound).toBe(2);
    expect(ack(node, 'S3', 2, 1).replies).toHaveLength(1);
  });

  it('T6.4: each read is answered by its own round', () => {
    const node = leading();
    read(node, 'readIndex', 1000, 7);
    read(node, 'readIndex', 1000, 8);
    ack(node, 'S2', 2, 1);
    const first = ack(node, 'S3', 2, 1);
    expect([first.replies.map(({ request }) => request), node.reads.map(({ request }) => request)]).toEqual([[7], [8]]);
    ack(node, 'S2', 3, 1);
    expect(ack(node, 'S3', 3, 1).replies.map(({ request }) => request)).toEqual([8]);
  });

  it('T6.4: waits until an entry of its own term is committed, then begins a round', () => {
    const node = createTestNode({ voters: five, log: [1, 1], commitIndex: 2 });
    electLeader(node, 1000);
    const outcome = read(node, 'readIndex');
    expect(noteValuesOf(outcome, 'readWaits')).toEqual({ request: 7, commitTerm: 1, currentTerm: 2 });
    expect([noteValuesOf(outcome, 'readStarted').readIndex, outcome.sendNow]).toEqual([null, []]);
    deliver(node, appendReply({ from: 'S2', term: 2, round: 1, matchIndex: 3 }), 1000);
    const committed = deliver(node, appendReply({ from: 'S3', term: 2, round: 1, matchIndex: 3 }), 1000);
    expect([node.commitIndex, committed.replies]).toEqual([3, []]);
    expect(committed.sendNow.map((message) => message.type === 'AppendEntries' && message.round)).toEqual([2, 2, 2, 2]);
    expect(node.reads).toMatchObject([{ request: 7, readIndex: 3, round: 2 }]);
    deliver(node, appendReply({ from: 'S2', term: 2, round: 2, matchIndex: 3 }), 1000);
    const answered = deliver(node, appendReply({ from: 'S3', term: 2, round: 2, matchIndex: 3 }), 1000);
    expect(answered.replies).toMatchObject([{ request: 7, status: 'ok', result: '2@1' }]);
  });

  it('T6.4: starting a deferred read does not change the index or round of other reads', () => {
    const node = createTestNode({ voters: five, log: [1, 1], commitIndex: 2 });
    electLeader(node, 1000);
    read(node, 'readIndex', 1000, 7);
    node.reads.push({ request: 8, key: 'k', mode: 'readIndex', readIndex: 2, round: 1 });
    deliver(node, appendReply({ from: 'S2', term: 2, round: 0, matchIndex: 3 }), 1000);
    deliver(node, appendReply({ from: 'S3', term: 2, round: 0, matchIndex: 3 }), 1000);
    expect(node.reads).toMatchObject([
      { request: 7, readIndex: 3, round: 2 },
      { request: 8, readIndex: 2, round: 1 },
    ]);
  });

  it('T6.4: returns a write that was committed before the read arrived', () => {
    const node = leading();
    feedInput(node, { kind: 'propose', request: 1, command: { set: ['k', 'new'] } });
    persistAll(node);
    ack(node, 'S2', 1, 2);
    ack(node, 'S3', 1, 2);
    read(node, 'readIndex');
    ack(node, 'S2', 2, 2);
    expect(ack(node, 'S3', 2, 2).replies).toEqual([served('new')]);
  });

  it('T6.4: learners do not count towards confirmation, and a single voter serves the read immediately', () => {
    const node = createTestNode({ voters: ['S1', 'S2'], learners: ['S3'] });
    electLeader(node, 1000);
    ack(node, 'S2', 1, 1);
    read(node, 'readIndex');
    expect(ack(node, 'S3', 2, 1).replies).toEqual([]);
    expect(ack(node, 'S2', 2, 1).replies).toMatchObject([{ status: 'ok', result: null }]);
    const lone = createTestNode({ voters: ['S1'] });
    electLeader(lone, 1000);
    const outcome = read(lone, 'readIndex');
    expect([outcome.replies, noteValuesOf(outcome, 'readServed').confirmed]).toEqual([[served(null)], 1]);
  });

  it('T6.4: a pending read is refused when the leader steps down', () => {
    const node = leading();
    read(node, 'readIndex');
    const outcome = deliver(node, requestVoteReply({ term: 9, voteGranted: false }), 1010);
    expect(outcome.replies).toMatchObject([{ request: 7, status: 'refused', result: null, leader: null }]);
    expect(outcome.replies[0]?.reason).toEqual({ kind: 'leadLostBeforeRead', node: 'S1' });
    expect(noteValuesOf(outcome, 'requestLost')).toEqual({ request: 7, op: 'read' });
    expect(node.reads).toEqual([]);
  });

  it('P8: a follower refuses readIndex, lease and log reads with notLeader', () => {
    for (const mode of ['readIndex', 'lease', 'log'] as const) {
      const outcome = read(createTestNode(), mode);
      expect(outcome.replies).toMatchObject([{ request: 7, status: 'refused', reason: { kind: 'notLeader', node: 'S1', leader: null } }]);
      expect(noteValuesOf(outcome, 'requestRefused').op).toBe('read');
    }
  });
});

describe('a read through the log', () => {
  it('T6.4: is an entry, and answered when it is applied', () => {
    const node = leading();
    const outcome = read(node, 'log');
    expect(node.log.entries.at(-1)).toEqual({ index: 2, term: 1, command: { read: 'k' } });
    expect(noteValuesOf(outcome, 'proposed')).toEqual({ index: 2, term: 1, request: 7 });
    persistAll(node);
    ack(node, 'S2', 1, 2);
    expect(ack(node, 'S3', 1, 2).replies).toEqual([served('v')]);
    feedInput(node, { kind: 'read', request: 9, key: 'absent', mode: 'log' });
    persistAll(node);
    ack(node, 'S2', 1, 3);
    expect(ack(node, 'S3', 1, 3).replies).toEqual([served(null, 9)]);
  });
});

describe('a local read', () => {
  it('T6.4: is served immediately from a follower’s applied state', () => {
    const node = createTestNode({ log: [1, 1], commitIndex: 1 });
    const outcome = read(node, 'local');
    expect(outcome.replies).toEqual([{ ...served('1@1'), leader: null }]);
    expect(noteValuesOf(outcome, 'readServed')).toEqual({
      request: 7,
      key: 'k',
      mode: 'local',
      lastApplied: 1,
      confirmed: null,
      needed: null,
      sinceMs: null,
      leaseMs: null,
    });
    expect(outcome.sendNow).toEqual([]);
  });
});

describe('a lease', () => {
  /** With a minimum election timeout of 150 ms and at most 25% clock drift, the lease lasts 120 ms. */
  const options = { checkQuorum: true, clockDriftBound: 0.25 };

  it('T6.4.1: serves reads immediately until it expires, then falls back to ReadIndex', () => {
    const node = leading({ options });
    const outcome = read(node, 'lease', 1119);
    expect([outcome.replies, outcome.sendNow]).toEqual([[served('v')], []]);
    expect(noteValuesOf(outcome, 'readServed')).toMatchObject({ mode: 'lease', confirmed: null, needed: null, sinceMs: 119, leaseMs: 120 });
    const late = read(node, 'lease', 1120);
    expect(noteValuesOf(late, 'leaseMissing')).toEqual({ request: 7, leaseMs: 120, sinceMs: 120 });
    // The read falls back to ReadIndex.
    expect([late.replies, noteValuesOf(late, 'readStarted').mode, late.sendNow.length]).toEqual([[], 'lease', 4]);
    ack(node, 'S2', 2, 1, 1125);
    const confirmed = ack(node, 'S3', 2, 1, 1130);
    expect([confirmed.replies, noteValuesOf(confirmed, 'readServed').mode]).toEqual([[served('v')], 'lease']);
    expect(read(node, 'lease', 1239).replies).toHaveLength(1);
    expect(read(node, 'lease', 1240).replies).toEqual([]);
  });

  it('T6.4.1: runs from the start of the latest round that a majority has acknowledged', () => {
    const node = leading({ options });
    feedInput(node, { kind: 'heartbeat' }, 1040);
    feedInput(node, { kind: 'heartbeat' }, 1080);
    ack(node, 'S2', 3, 1, 1090);
    expect(noteValuesOf(read(node, 'lease', 1100), 'readServed').sinceMs).toBe(100);
    ack(node, 'S3', 2, 1, 1090);
    expect(noteValuesOf(read(node, 'lease', 1100), 'readServed').sinceMs).toBe(60);
    ack(node, 'S3', 3, 1, 1095);
    expect(noteValuesOf(read(node, 'lease', 1100), 'readServed').sinceMs).toBe(20);
  });

  it('T6.4.1: is not held before a round is acknowledged, or without CheckQuorum', () => {
    const node = createTestNode({ options: { ...options, noOpOnElection: false }, log: [1], commitIndex: 1, term: 0 });
    electLeader(node, 1000);
    expect(node.currentTerm).toBe(1);
    expect(noteValuesOf(read(node, 'lease', 1001), 'leaseMissing').sinceMs).toBeNull();
    const unwatched = leading({ options: { ...options, checkQuorum: false } });
    expect(noteValuesOf(read(unwatched, 'lease'), 'leaseMissing').sinceMs).toBeNull();
    expect(unwatched.roundsBegan).toEqual([]);
  });

  it('T3.10, T6.4.1: is invalid once a leadership transfer has sent TimeoutNow', () => {
    const node = leading({ options });
    feedInput(node, { kind: 'transfer', request: 1, target: 'S2' }, 1000);
    expect(noteValuesOf(read(node, 'lease', 1010), 'leaseMissing').sinceMs).toBeNull();
  });

  it('T6.4: is not used before an entry of the leader’s own term is committed', () => {
    const node = createTestNode({ voters: five, log: [1], commitIndex: 1, options });
    electLeader(node, 1000);
    for (const from of ['S2', 'S3']) deliver(node, appendReply({ from, term: 2, round: 1, matchIndex: 1 }), 1000);
    const outcome = read(node, 'lease', 1001);
    expect([outcome.replies, noteKindsOf(outcome)]).toEqual([[], ['readWaits', 'readStarted']]);
  });

  it('T6.4.1: keeps a round’s start time until a later round is confirmed or four timeouts have passed', () => {
    const node = leading({ options });
    for (let now = 1010; now <= 1500; now += 10) feedInput(node, { kind: 'heartbeat' }, now);
    // Unacknowledged rounds are kept for up to four timeouts, because replies may still arrive.
    expect(node.roundsBegan[0]).toEqual({ round: 1, at: 1000 });
    ack(node, 'S2', 30, 1, 1505);
    ack(node, 'S3', 28, 1, 1505);
    feedInput(node, { kind: 'heartbeat' }, 1510);
    expect(node.roundsBegan[0]).toEqual({ round: 28, at: 1270 });
    feedInput(node, { kind: 'heartbeat' }, 1870);
    expect(node.roundsBegan[0]).toEqual({ round: 28, at: 1270 });
    feedInput(node, { kind: 'heartbeat' }, 1871);
    expect(node.roundsBegan[0]).toEqual({ round: 29, at: 1280 });
    expect(node.roundsBegan.at(-1)).toEqual({ round: node.round, at: 1871 });
  });

  it('P5.2: is reset, with the heartbeat rounds, when the leader steps down', () => {
    const node = leading({ options });
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, 1000);
    deliver(node, requestVoteReply({ term: 9, voteGranted: false }), 1010);
    expect(node).toMatchObject({
      round: 0,
      roundsBegan: [],
      leaseVoid: false,
      quorumDeadline: null,
      heartbeatDeadline: null,
      progress: {},
    });
  });
});
