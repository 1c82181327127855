/** Tests reads at a follower (thesis §6.4). */
import { describe, expect, it } from 'vitest';
import { appendEntries, appendReply, createTestNode, deliver, electLeader, feedInput, noteKindsOf, noteValuesOf } from './node.testkit.ts';
import type { RaftNode } from './state.ts';
import { nextAuxiliaryDeadline } from './step.ts';

const read = (node: RaftNode, request: number, now = 0) => feedInput(node, { kind: 'read', request, key: 'x', mode: 'follower' }, now);

describe('a follower', () => {
  const answer = (node: RaftNode, request: number, readIndex: number | null) =>
    deliver(node, { type: 'ReadIndexReply', from: 'S2', to: 'S1', term: 1, request, readIndex }, 20);

  /** Has applied one of two entries, and has asked for reads 1 and 2. */
  function waiting(): RaftNode {
    const node = createTestNode();
    deliver(node, appendEntries({ terms: [1, 1], leaderCommit: 1 }));
    read(node, 1);
    read(node, 2, 10);
    return node;
  }

  it('sends ReadIndex to the leader only for a follower read, and only if it knows the leader', () => {
    const outcome = read(waiting(), 3);
    expect(outcome.sendNow).toEqual([{ type: 'ReadIndex', from: 'S1', to: 'S2', term: 1, request: 3 }]);
    expect(noteValuesOf(outcome, 'readIndexAsked')).toEqual({ request: 3, key: 'x', leader: 'S2' });
    expect(feedInput(waiting(), { kind: 'read', request: 3, key: 'x', mode: 'readIndex' }).replies).toMatchObject([{ status: 'refused' }]);
    expect(read(createTestNode(), 1).replies).toMatchObject([{ status: 'refused' }]);
  });

  it('answers at once if it has applied the read index', () => {
    const node = waiting();
    const outcome = answer(node, 2, 1);
    expect(outcome.replies).toMatchObject([{ request: 2, status: 'ok' }]);
    expect(noteKindsOf(outcome)).toEqual(['readServed']);
    expect(node.followerReads).toMatchObject([{ request: 1, readIndex: null }]);
  });

  it('waits without a deadline until the read index is applied, and ignores a second reply', () => {
    const node = waiting();
    expect(noteValuesOf(answer(node, 1, 2), 'readAwaitsApply')).toEqual({ request: 1, readIndex: 2, lastApplied: 1 });
    expect(nextAuxiliaryDeadline(node)).toBe(310);
    expect(noteValuesOf(answer(node, 1, 1), 'readIndexIgnored')).toEqual({ request: 1, leader: 'S2' });
    expect(deliver(node, appendEntries({ terms: [1, 1], leaderCommit: 2 })).replies).toMatchObject([{ request: 1, status: 'ok' }]);
  });

  it('refuses the read if the leader refuses or does not reply within an election timeout', () => {
    const node = waiting();
    expect(answer(node, 1, null).replies).toMatchObject([{ request: 1, reason: { kind: 'readIndexRefused', asked: 'S2' } }]);
    expect(feedInput(node, { kind: 'timer' }, 309).replies).toEqual([]);
    expect(feedInput(node, { kind: 'timer' }, 310).replies).toMatchObject([{ request: 2, reason: { kind: 'readIndexTimedOut' } }]);
  });
});

describe('a leader', () => {
  const ask = (node: RaftNode) => deliver(node, { type: 'ReadIndex', from: 'S3', to: 'S1', term: 1, request: 7 });
  const reply = (readIndex: number | null) => ({ type: 'ReadIndexReply', to: 'S3', request: 7, readIndex });

  function elected(): RaftNode {
    const node = createTestNode();
    electLeader(node);
    return node;
  }

  it('starts a follower-mode read itself', () => {
    expect(noteKindsOf(read(elected(), 1))).toContain('readStarted');
  });

  it('sends its commit index after a round of heartbeats, even before it has applied it', () => {
    const node = elected();
    feedInput(node, { kind: 'message', message: appendReply(), applyMs: [9, 9] });
    const asked = ask(node);
    expect(asked.sendNow).toMatchObject([{ type: 'AppendEntries' }, { type: 'AppendEntries' }]);
    expect(noteValuesOf(asked, 'readIndexStarted')).toEqual({ request: 7, follower: 'S3', readIndex: 1 });
    const confirmed = deliver(node, appendReply({ round: node.round }));
    expect(confirmed.sendNow).toMatchObject([reply(1)]);
    expect(noteValuesOf(confirmed, 'readIndexAnswered')).toEqual({ request: 7, follower: 'S3', readIndex: 1 });
  });

  it('defers ReadIndex before its first commit, and refuses it after stepping down', () => {
    const node = elected();
    expect(ask(node).sendNow).toEqual([]);
    expect(deliver(node, appendReply({ term: 2, success: false })).sendAfterPersist).toMatchObject([reply(null)]);
    expect(ask(node).sendAfterPersist).toMatchObject([reply(null)]);
  });
});
