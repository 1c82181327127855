/** Tests the leader's record of each follower's progress, including how late replies affect it (Figure 2, paper §5.3, thesis §10.2). */
import { describe, expect, it } from 'vitest';
import type { Note } from './notes.ts';
import { sendAppendEntriesNow } from './replication.ts';
import { paperRules } from './rules.ts';
import { beginStep } from './step.ts';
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
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { AppendEntriesReply } from './messages.ts';
import type { FollowerProgress, RaftNode } from './state.ts';
import type { LogIndex, RaftOptions } from './types.ts';

/** The leader of term 2, with entries 1–9 of term 1. `is` overrides S2's progress. */
function leading(is: Partial<FollowerProgress> = {}, options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ log: new Array<number>(9).fill(1), options: { noOpOnElection: false, ...options } });
  electLeader(node, 1000);
  Object.assign(node.progress['S2'] ?? expect.fail(), is);
  return node;
}

const ack = (matchIndex: LogIndex, prevLogIndex: LogIndex): AppendEntriesReply => appendReply({ term: 2, matchIndex, prevLogIndex });
const refusal = (prevLogIndex: LogIndex, conflictIndex: LogIndex): AppendEntriesReply =>
  appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex, conflictIndex });
const progressOf = (node: RaftNode): FollowerProgress => node.progress['S2'] ?? expect.fail();

/** Completes S1's election with its own vote and S2's, and returns the notes. */
function elected(node: RaftNode): readonly Note[] {
  const outcomes = [...persistAll(node), deliver(node, requestVoteReply({ term: node.currentTerm }))];
  return outcomes.flatMap(({ notes }) => notes);
}

describe('a new leader', () => {
  it('P Fig. 2: starts a follower at matchIndex 0, with nextIndex after its own last entry', () => {
    expect(progressOf(leading())).toEqual({
      nextIndex: 10,
      matchIndex: 0,
      state: 'stream',
      inflight: [],
      rollbacks: 0,
      snapshotIndex: 0,
      snapshotOffset: 0,
      heardAt: 1000,
      sentAgainAt: 1000,
      ackedRound: 0,
      recovery: null,
    });
  });

  it('P5.2: records how many peers a heartbeat was sent to', () => {
    expect(noteValuesOf(feedInput(leading(), { kind: 'heartbeat' }), 'heartbeatSent')).toEqual({ term: 2, peers: 2 });
  });
});

describe('the note for an entry that the leader appends', () => {
  it('P5.3, P6, P8: names the rule for a no-op, a command, a read and a configuration', () => {
    const node = createTestNode({ log: [1], commitIndex: 1 });
    const noOp = feedInput(node, { kind: 'campaign' }).notes.concat(elected(node));
    persistAll(node, 1000);
    deliver(node, ack(2, 1), 1000);
    const command = feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, 1000).notes;
    const read = feedInput(node, { kind: 'read', request: 2, key: 'x', mode: 'log' }, 1000).notes;
    const config = feedInput(node, { kind: 'change', request: 3, voters: ['S1', 'S2', 'S3'], learners: ['S4'] }, 1000).notes;
    const rules = [noOp, command, read, config].map((notes) => notes.find(({ what }) => what === 'proposed')?.rule);
    expect(rules).toEqual(['noOpOnElection', 'leaderAppends', 'leaderAppends', 'configTakesEffect']);
  });
});

describe('replication assertions', () => {
  it('P5.3: a leader throws if nextIndex is beyond its log', () => {
    expect(() => feedInput(leading({ nextIndex: 99 }), { kind: 'heartbeat' })).toThrow(/S1 has no entry 98 to check S2 against/);
  });

  it('P Fig. 2: a leader throws when sending to a node without a progress record', () => {
    const node = leading();
    expect(() => sendAppendEntriesNow(beginStep(node, paperRules, 1000), 'S9')).toThrow(/S1 keeps no progress for S9/);
  });
});

describe('an AppendEntries reply', () => {
  it('P Fig. 2: is recorded as advancing matchIndex, as stale, or as coming from an unknown node', () => {
    const node = leading();
    expect(noteValuesOf(deliver(node, ack(4, 0)), 'matchAdvanced')).toEqual({ peer: 'S2', from: 0, to: 4 });
    expect(noteValuesOf(deliver(node, ack(3, 0)), 'ackStale')).toEqual({ peer: 'S2', acked: 3, matchIndex: 4 });
    expect(noteKindsOf(deliver(node, ack(4, 0)))).toEqual([]);
    const stray = deliver(node, { ...ack(4, 0), from: 'S9' });
    expect(noteValuesOf(stray, 'replyIgnored')).toEqual({ peer: 'S9', askedTerm: 2, currentTerm: 2, role: 'leader', why: 'stranger' });
  });

  it('P5.1, T6.4: is ignored if it answers a request from an earlier term, even if it carries the current term', () => {
    const node = leading();
    const before = structuredClone(node.progress);
    for (const success of [true, false]) {
      const late = { ...ack(4, 0), forTerm: 1, round: 50, success };
      expect(noteValuesOf(deliver(node, late, 2000), 'replyIgnored')).toMatchObject({ askedTerm: 1, currentTerm: 2, why: 'earlierTerm' });
    }
    expect(node.progress).toEqual(before);
    deliver(node, requestVoteReply({ term: 3, voteGranted: false }));
    expect(noteValuesOf(deliver(node, { ...ack(4, 0), term: 3, forTerm: 3 }), 'replyIgnored')).toMatchObject({
      why: 'notWaiting',
      role: 'follower',
    });
  });
});

describe('the in-flight window', () => {
  it('T10.2.2: counts messages with entries, but not empty heartbeats', () => {
    const node = leading({}, { maxInflightAppends: 2 });
    feedInput(node, { kind: 'heartbeat' });
    expect(progressOf(node).inflight).toEqual([]);
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    expect(progressOf(node).inflight).toEqual([10]);
  });

  it('T10.2.2: is not tracked without maxInflightAppends', () => {
    const node = leading();
    feedInput(node, { kind: 'propose', request: 1, command: setXCommand });
    expect(progressOf(node).inflight).toEqual([]);
  });

  it('T10.2.2: is cleared when probing starts', () => {
    const node = leading({ inflight: [9] }, { maxInflightAppends: 1 });
    const outcome = deliver(node, refusal(9, 4));
    expect(outcome.sendNow).toMatchObject([{ prevLogIndex: 3, entries: { length: 6 } }]);
    expect(progressOf(node).inflight).toEqual([]);
  });
});

describe('a successful AppendEntries reply', () => {
  it('P5.3: ends probing, even if the probe had no entries', () => {
    const node = leading({ state: 'probe', nextIndex: 4 }, { probeWithEntries: false });
    expect(feedInput(node, { kind: 'heartbeat' }).sendNow[0]).toMatchObject({ to: 'S2', prevLogIndex: 3, entries: [] });
    const outcome = deliver(node, ack(3, 3));
    expect(outcome.sendNow).toMatchObject([{ prevLogIndex: 3, entries: { length: 6 } }]);
    expect(progressOf(node)).toMatchObject({ state: 'stream', nextIndex: 10, matchIndex: 3 });
  });

  it('P Fig. 2: moves nextIndex past the acknowledged entries if it arrives late, during a resend', () => {
    for (const nextIndex of [3, 4, 5]) {
      const node = leading({ nextIndex, matchIndex: 1, inflight: [2] }, { maxInflightAppends: 1, maxEntriesPerAppend: 1 });
      const outcome = deliver(node, ack(4, 3));
      expect(outcome.sendNow).toMatchObject([{ prevLogIndex: 4, entries: [{ index: 5 }] }]);
      expect(progressOf(node)).toMatchObject({ nextIndex: 6, matchIndex: 4 });
    }
  });
});

describe('an AppendEntries rejection', () => {
  it('P5.3: is stale unless it answers the current probe', () => {
    const node = leading({ state: 'probe', nextIndex: 5 });
    for (const prevLogIndex of [2, 3, 5, 9]) expect(noteKindsOf(deliver(node, refusal(prevLogIndex, 1)))).toEqual(['ackStale']);
    expect(progressOf(node)).toMatchObject({ state: 'probe', nextIndex: 5, rollbacks: 0 });
    expect(noteKindsOf(deliver(node, refusal(4, 1)))).toEqual(['rolledBack']);
  });

  it('P5.3: is stale unless its prevLogIndex lies between matchIndex and nextIndex', () => {
    const node = leading({ nextIndex: 6, matchIndex: 3 });
    for (const prevLogIndex of [2, 3, 6, 7]) {
      const late = deliver(node, refusal(prevLogIndex, 1));
      expect(noteValuesOf(late, 'ackStale')).toEqual({ peer: 'S2', acked: prevLogIndex, matchIndex: 3 });
      expect(late.sendNow).toEqual([]);
    }
    expect(progressOf(node)).toMatchObject({ state: 'stream', nextIndex: 6, rollbacks: 0 });
    expect(noteKindsOf(deliver(node, refusal(5, 5)))).toEqual(['rolledBack']);
  });

  it('P5.3: with fast backtracking, follows the conflict hint even after an earlier match', () => {
    const node = leading({ matchIndex: 3 });
    expect(deliver(node, refusal(8, 6)).sendNow).toMatchObject([{ prevLogIndex: 5 }]);
  });

  it('P5.3: with fast backtracking, resumes after the leader’s last entry of the conflicting term', () => {
    const node = createTestNode({ log: [1, 1, 2, 2, 4, 4, 4], options: { noOpOnElection: false } });
    electLeader(node, 1000);
    const outcome = deliver(
      node,
      appendReply({ term: 5, success: false, matchIndex: 0, prevLogIndex: 7, conflictTerm: 2, conflictIndex: 3 }),
    );
    expect(outcome.sendNow).toMatchObject([{ prevLogIndex: 4 }]);
  });

  it('P5.3: never moves nextIndex to matchIndex or below, whatever the hint', () => {
    expect(deliver(leading({ matchIndex: 3 }), refusal(8, 1)).sendNow).toMatchObject([{ prevLogIndex: 3 }]);
  });

  it('P5.3: without fast backtracking, lowers nextIndex by one while probing', () => {
    const node = leading({ matchIndex: 3, state: 'probe', nextIndex: 8 }, { fastBacktracking: false });
    expect(deliver(node, refusal(7, 1)).sendNow).toMatchObject([{ prevLogIndex: 6 }]);
  });
});

describe('an unresponsive follower', () => {
  const beat = (node: RaftNode, now: number): NodeStepEffects => feedInput(node, { kind: 'heartbeat' }, now);
  const toS2 = ({ sendNow }: NodeStepEffects): unknown[] =>
    sendNow.flatMap((message) =>
      message.type === 'AppendEntries' && message.to === 'S2' ? [[message.prevLogIndex, message.entries.map(({ index }) => index)]] : [],
    );

  /** S2 holds 1 and 2; entries 3 to 5 are on their way. S2 was heard at 1010. */
  function streaming(options: Partial<RaftOptions> = {}): RaftNode {
    const node = createTestNode({ options });
    electLeader(node, 1000);
    for (const now of [1000, 1000, 1000, 1000]) feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, now);
    deliver(node, appendReply({ matchIndex: 2, prevLogIndex: 1 }), 1010);
    return node;
  }

  it('P5.3: is resent its unacknowledged entries after the minimum election timeout', () => {
    const node = streaming();
    expect(toS2(beat(node, 1159))).toEqual([[5, []]]);
    const outcome = beat(node, 1160);
    expect(toS2(outcome)).toEqual([[2, [3, 4, 5]]]);
    expect(outcome.notes).toContainEqual({
      what: 'sentAgain',
      rule: 'sendsAgain',
      values: { peer: 'S2', from: 6, to: 3, silentMs: 150, timeoutMs: 150 },
    });
    expect(progressOf(node)).toMatchObject({ nextIndex: 6, matchIndex: 2, state: 'stream', rollbacks: 0, sentAgainAt: 1160 });
  });

  it('P5.3: is resent entries once per timeout until it replies', () => {
    const node = streaming();
    beat(node, 1160);
    expect(toS2(beat(node, 1309))).toEqual([[5, []]]);
    const again = beat(node, 1310);
    expect([toS2(again), noteValuesOf(again, 'sentAgain').silentMs]).toEqual([[[2, [3, 4, 5]]], 300]);
    deliver(node, appendReply({ matchIndex: 2, prevLogIndex: 2 }), 1400);
    expect(toS2(beat(node, 1549))).toEqual([[5, []]]);
    deliver(node, appendReply({ matchIndex: 5, prevLogIndex: 2 }), 1549);
    expect(noteKindsOf(beat(node, 1800)).filter((what) => what === 'sentAgain')).toHaveLength(1);
  });

  it('T10.2: is resent entries within the batch size and in-flight limits', () => {
    const split = streaming({ maxEntriesPerAppend: 2 });
    expect(toS2(beat(split, 1160))).toEqual([
      [2, [3, 4]],
      [4, [5]],
    ]);
    // A full window is reset, because the messages in it are presumed lost.
    const narrow = streaming({ maxEntriesPerAppend: 1, maxInflightAppends: 2 });
    expect([toS2(beat(narrow, 1100)), progressOf(narrow).inflight]).toEqual([[[4, []]], [3, 4]]);
    expect([toS2(beat(narrow, 1160)), progressOf(narrow).inflight]).toEqual([
      [
        [2, [3]],
        [3, [4]],
      ],
      [3, 4],
    ]);
  });

  it('P5.3: is switched from probing to streaming from matchIndex', () => {
    const node = streaming({ probeWithEntries: false });
    deliver(node, appendReply({ success: false, matchIndex: 0, prevLogIndex: 5, conflictTerm: null, conflictIndex: 3 }), 1020);
    expect([progressOf(node).state, progressOf(node).nextIndex, toS2(beat(node, 1169))]).toEqual(['probe', 3, [[2, []]]]);
    expect([toS2(beat(node, 1170)), progressOf(node).state]).toEqual([[[2, [3, 4, 5]]], 'stream']);
    // A new leader's matchIndex is 0, so it resends the whole log.
    const fresh = leading();
    expect(toS2(beat(fresh, 1150))).toEqual([[0, [1, 2, 3, 4, 5, 6, 7, 8, 9]]]);
  });

  it('P7: gets the snapshot if the entries are compacted, with no extra resend of chunks', () => {
    const node = createTestNode({ log: [1, 1, 1], commitIndex: 3 });
    electLeader(node, 1000);
    feedInput(node, { kind: 'compact', upTo: 3 }, 1000);
    const outcome = beat(node, 1150);
    expect(outcome.sendNow.map(({ type, to }) => [type, to])).toEqual([
      ['InstallSnapshot', 'S2'],
      ['InstallSnapshot', 'S3'],
    ]);
    const next = beat(node, 1300);
    expect([noteKindsOf(next).includes('sentAgain'), next.sendNow.length]).toEqual([false, 2]);
  });

  it('P5.2: gets only a heartbeat if it has acknowledged every entry', () => {
    const node = streaming();
    deliver(node, appendReply({ matchIndex: 5, prevLogIndex: 2 }), 1020);
    expect(toS2(beat(node, 1500))).toEqual([[5, []]]);
    expect(progressOf(node).sentAgainAt).toBe(1000);
  });
});
