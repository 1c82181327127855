import { expect, it } from 'vitest';
import { cloneNode } from './clone.ts';
import { appendReply, deliver, electLeader, feedInput, createTestNode, persistAll, requestVote, setXCommand } from './node.testkit.ts';
import type { RaftNode } from './state.ts';
import type { DictCommand } from './types.ts';

function busyLeader(): RaftNode {
  const node = createTestNode({ options: { maxInflightAppends: 3, checkQuorum: true } });
  electLeader(node);
  deliver(node, appendReply());
  const retried: DictCommand = { append: ['l', 'a'], client: 'A', seq: 1 };
  for (const command of [setXCommand, retried]) feedInput(node, { kind: 'propose', request: 1, command });
  feedInput(node, { kind: 'read', request: 5, key: 'x', mode: 'readIndex' });
  return node;
}

it('cloneNode returns an equal node', () => {
  expect(cloneNode(busyLeader())).toEqual(busyLeader());
});

it('a cloned node is unaffected by the original’s steps, and reaches the same state on the same input', () => {
  const moves: ((node: RaftNode) => void)[] = [
    (node) => persistAll(node),
    (node) => deliver(node, appendReply({ matchIndex: 2 })),
    (node) => [...persistAll(node), deliver(node, appendReply({ matchIndex: 3 }))],
    (node) => feedInput(node, { kind: 'heartbeat' }, 10),
    (node) => feedInput(node, { kind: 'read', request: 9, key: 'x', mode: 'readIndex' }),
    (node) => feedInput(node, { kind: 'compact', upTo: null }),
    (node) => deliver(node, appendReply({ success: false, prevLogIndex: 2, conflictIndex: 1, matchIndex: 0 })),
    (node) => feedInput(node, { kind: 'propose', request: 9, command: setXCommand }),
    (node) => deliver(node, requestVote({ term: 9 }), 10),
    (node) => feedInput(node, { kind: 'campaign' }),
  ];
  for (const move of moves) {
    const [original, copy] = [busyLeader(), cloneNode(busyLeader())];
    const clone = cloneNode(original);
    move(original);
    expect(clone).toEqual(copy);
    move(clone);
    expect(clone).toEqual(original);
  }
});

it('a node survives structuredClone, which posting it to a worker requires', () => {
  const node = busyLeader();
  expect(structuredClone(node)).toEqual(node);
});
