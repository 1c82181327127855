/** Tests a state machine that takes time for each entry. */
import { expect, it } from 'vitest';
import { appendEntries, appendReply, createTestNode, electLeader, feedInput, noteKindsOf, noteValuesOf } from './node.testkit.ts';
import type { RaftNode } from './state.ts';

const applyMs = [10, 10] as const;
const commit = (node: RaftNode, leaderCommit: number, now: number) =>
  feedInput(node, { kind: 'message', message: appendEntries({ terms: [1, 1], leaderCommit }), applyMs }, now);

it('a slow state machine applies one entry at a time', () => {
  const node = createTestNode();
  expect(noteValuesOf(commit(node, 1, 0), 'applyStarted')).toEqual({ index: 1, forMs: 10 });
  commit(node, 2, 5);
  const at = (now: number) => {
    feedInput(node, { kind: 'timer', applyMs }, now);
    return [node.lastApplied, node.applyDeadline];
  };
  expect(at(9)).toEqual([0, 10]);
  expect(at(10)).toEqual([1, 20]);
  expect(at(20)).toEqual([2, null]);
});

it('the remaining entries are applied at once when the state machine is no longer slow', () => {
  const node = createTestNode();
  commit(node, 2, 0);
  expect(noteValuesOf(feedInput(node, { kind: 'timer' }, 10), 'applied')).toMatchObject({ from: 1, to: 2 });
});

it('a lease read waits until committed entries are applied, and does not use a lease that is unsafe with a peer', () => {
  const node = createTestNode({ options: { checkQuorum: true } });
  electLeader(node);
  feedInput(node, { kind: 'message', message: appendReply({ round: node.round }), applyMs });
  const read = { kind: 'read', request: 1, key: 'x', mode: 'lease' } as const;
  const waiting = feedInput(node, read);
  expect(noteKindsOf(waiting)).toEqual(['readAwaitsApply']);
  expect(noteValuesOf(waiting, 'readAwaitsApply')).toEqual({ request: 1, readIndex: 1, lastApplied: 0 });
  expect(noteValuesOf(feedInput(node, { kind: 'timer' }, 10), 'readServed')).toMatchObject({ request: 1, confirmed: null });
  const unsafe = feedInput(node, { ...read, request: 2, leaseUnsafeWith: 'S3' }, 10);
  expect([noteValuesOf(unsafe, 'leaseUnsafe'), unsafe.replies]).toEqual([{ request: 2, peer: 'S3' }, []]);
});
