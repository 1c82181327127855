/** Tests a node that starts without a configuration, under the name of a removed node. */
import { expect, it } from 'vitest';
import { appendEntries, createTestNode, deliver, feedInput, noteKindsOf, noteValuesOf } from './node.testkit.ts';
import type { RaftNode } from './state.ts';
import type { Command } from './types.ts';

const config = (...voters: string[]): Command => ({ config: { voters, votersOutgoing: [], learners: [] } });

function receive(node: RaftNode, commands: readonly Command[], leaderCommit = 0) {
  return deliver(node, appendEntries({ entries: commands.map((command, i) => ({ index: i + 1, term: 1, command })), leaderCommit }));
}

it('a replacement node does not campaign until it has been added itself, and records why', () => {
  const node = createTestNode({ voters: [], predecessorIndex: 1 });
  const refusal = () => noteValuesOf(feedInput(node, { kind: 'campaign' }), 'campaignIgnored');
  const log = [config('S1', 'S2'), config('S2'), config('S1', 'S2')];
  expect(refusal()).toEqual({ role: 'follower', voter: false });
  receive(node, log.slice(0, 1));
  expect(refusal()).toEqual({ role: 'follower', voter: false, predecessor: true });
  expect(deliver(node, { type: 'TimeoutNow', from: 'S2', to: 'S1', term: 1 }).notes).toMatchObject([{ values: { predecessor: true } }]);
  receive(node, log.slice(0, 2));
  expect(node.electionDeadline).toBeNull();
  receive(node, log);
  expect(noteKindsOf(feedInput(node, { kind: 'campaign' }))).toContain('electionStarted');
});

it('a node without a configuration takes no snapshot, and records compactRefused once per commit', () => {
  const node = createTestNode({ voters: [], options: { snapshotThreshold: 1 } });
  expect(noteValuesOf(receive(node, [null], 1), 'compactRefused')).toEqual({ upTo: 1, lastApplied: 1, snapshotIndex: 0, noConfig: true });
  expect(noteKindsOf(receive(node, [null], 1))).not.toContain('compactRefused');
  expect(noteKindsOf(receive(node, [null, config('S2')], 2))).toContain('snapshotTaken');
});

it('a node has the predecessorIndex and bugs fields only if it is started with them', () => {
  const own = { predecessorIndex: 0, bugs: [] };
  expect(createTestNode(own)).toMatchObject(own);
  expect(Object.keys(createTestNode()).filter((key) => key in own)).toEqual([]);
});
