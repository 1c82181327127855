import { expect, it } from 'vitest';
import { appendReply, deliver, electLeader, feedInput, createTestNode, setXCommand } from '../../raft/node.testkit.ts';
import { createNodeMemoryBaseline, computeNodeMemoryPatch } from './memoryPatch.ts';

it('a memory patch is not mutated by the node’s later steps', () => {
  const node = createTestNode({ options: { checkQuorum: true } });
  electLeader(node);
  const shadow = createNodeMemoryBaseline(node);
  feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, 10);
  feedInput(node, { kind: 'read', request: 2, key: 'x', mode: 'readIndex' }, 10);
  feedInput(node, { kind: 'heartbeat' }, 10);
  const patch = computeNodeMemoryPatch(node, shadow);
  const before = structuredClone(patch);
  feedInput(node, { kind: 'propose', request: 3, command: setXCommand }, 20);
  feedInput(node, { kind: 'read', request: 4, key: 'x', mode: 'readIndex' }, 20);
  feedInput(node, { kind: 'heartbeat' }, 30);
  deliver(node, appendReply({ term: 1, matchIndex: 2, round: 2 }), 40);
  expect(before.proposals?.length).toBe(1);
  expect(before.roundsBegan?.length).toBeGreaterThan(0);
  expect(before.writes?.length).toBeGreaterThan(0);
  expect(patch).toEqual(before);
});
