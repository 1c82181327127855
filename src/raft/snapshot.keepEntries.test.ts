/** Tests the entries that a node keeps behind its snapshot. */
import { expect, it } from 'vitest';
import { appendReply, createTestNode, deliver, electLeader, entriesWithTerms, feedInput, noteValuesOf } from './node.testkit.ts';

function compacted(keepEntries: number) {
  const node = createTestNode({ log: [1, 1, 1, 1, 1], commitIndex: 5, options: { keepEntries } });
  return { node, taken: noteValuesOf(feedInput(node, { kind: 'compact', upTo: 4 }), 'snapshotTaken') };
}

it('keepEntries retains the last compacted entries, also across snapshots, and none if it is 0', () => {
  const { node, taken } = compacted(2);
  expect(taken.kept).toBe(2);
  expect(node.snapshot?.trailing).toEqual({ entries: entriesWithTerms([1, 1], 3), snapshotIndex: 2, snapshotTerm: 1 });
  feedInput(node, { kind: 'compact', upTo: 5 });
  expect(node.snapshot?.trailing?.entries).toEqual(entriesWithTerms([1, 1], 4));
  expect(compacted(0).node.snapshot?.trailing).toBeUndefined();
});

it.each([
  [3, { type: 'AppendEntries', prevLogIndex: 2, prevLogTerm: 1 }],
  [2, { type: 'InstallSnapshot' }],
])('sends a follower that needs entry %i %o', (conflictIndex, message) => {
  const { node } = compacted(2);
  electLeader(node);
  const refusal = appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 5, conflictIndex });
  expect(deliver(node, refusal).sendNow).toMatchObject([message]);
});

it('a snapshot transfer continues even if a late reply moves matchIndex into the retained entries', () => {
  const { node } = compacted(2);
  electLeader(node);
  deliver(node, appendReply({ term: 2, success: false, matchIndex: 0, prevLogIndex: 5, conflictIndex: 1 }));
  deliver(node, appendReply({ term: 2, matchIndex: 3 }));
  expect(feedInput(node, { kind: 'heartbeat' }).sendNow.find(({ to }) => to === 'S2')?.type).toBe('InstallSnapshot');
});
