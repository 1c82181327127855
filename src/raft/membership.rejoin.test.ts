/**
 * Tests removing a node and adding it again within one term. The leader must ignore replies to messages sent before the removal
 * (paper §6).
 */
import { describe, expect, it } from 'vitest';
import type { NodeStepEffects } from './contract.ts';
import type { Message } from './messages.ts';
import type { RaftNode } from './state.ts';
import {
  appendReply,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  snapshotReply,
  noteKindsOf,
} from './node.testkit.ts';
import type { NodeId, RaftOptions } from './types.ts';

const lastOf = ({ log }: RaftNode): number => log.snapshotIndex + log.entries.length;

/** `from` acknowledges the whole log, in answer to a message of `round`. */
const ackOf = (node: RaftNode, from: NodeId, round = node.round): Message =>
  appendReply({ from, matchIndex: lastOf(node), prevLogIndex: lastOf(node), round });

/** Requests this membership at `now`. The nodes in `acking` acknowledge all resulting entries. */
function change(node: RaftNode, voters: NodeId[], learners: NodeId[], acking: NodeId[], now = 1000): NodeStepEffects {
  const outcome = feedInput(node, { kind: 'change', request: 1, voters, learners }, now);
  for (let step = 0; step < 3; step += 1) {
    persistAll(node, now);
    for (const from of acking) deliver(node, ackOf(node, from), now);
  }
  return outcome;
}

/** S1 leads term 1 since 1000 ms, and has removed S3. */
function afterRemoval(options: Partial<RaftOptions> = {}): RaftNode {
  const node = createTestNode({ options: { membership: 'single', ...options } });
  electLeader(node, 1000);
  deliver(node, ackOf(node, 'S2'), 1000);
  change(node, ['S1', 'S2'], [], ['S2']);
  expect(Object.keys(node.progress)).toEqual(['S2']);
  return node;
}

const lateReplies: Record<string, (node: RaftNode, round: number) => Message> = {
  acknowledgement: (node, round) => ackOf(node, 'S3', round),
  refusal: (node, round) => appendReply({ from: 'S3', success: false, matchIndex: 0, prevLogIndex: lastOf(node), conflictIndex: 1, round }),
  'installed snapshot': (_, round) => snapshotReply(2, { from: 'S3', round }),
  'snapshot chunk': (_, round) => snapshotReply(2, { from: 'S3', installed: false, nextOffset: 8, round }),
};

describe.each(['single', 'joint'] as const)('after a %s change', (membership) => {
  const cases = Object.entries(lateReplies).flatMap(([name, reply]) => ['voter', 'learner'].map((role) => [name, role, reply] as const));

  it.each(cases)('a late %s changes nothing about a returning %s, even from the round of its removal', (_name, role, reply) => {
    const node = afterRemoval({ membership });
    const { round } = node;
    const [voters, learners] = role === 'voter' ? [['S1', 'S2', 'S3'], []] : [['S1', 'S2'], ['S3']];
    const sent = change(node, voters, learners, []).sendNow.filter(({ to }) => to === 'S3');
    expect(sent).toMatchObject([{ round: round + 1 }]);
    const before = structuredClone(node);
    const outcome = deliver(node, reply(node, round), 1020);
    expect(outcome.notes).toMatchObject([{ what: 'replyIgnored', rule: 'countsAckAfterRejoin', values: { why: 'earlierMembership' } }]);
    expect([node, outcome.sendNow]).toEqual([before, []]);
    expect(noteKindsOf(deliver(node, ackOf(node, 'S3'), 1020))).toContain('matchAdvanced');
  });
});

describe('a late acknowledgement from before a voter was removed and re-added', () => {
  /** S3 is a voter again since 1000 ms. `late` is a copy of its last reply before the removal. */
  function rejoined(): { node: RaftNode; late: Message } {
    const node = afterRemoval({ checkQuorum: true });
    const late = ackOf(node, 'S3');
    change(node, ['S1', 'S2', 'S3'], [], ['S2', 'S3']);
    expect(node.config.voters).toEqual(['S1', 'S2', 'S3']);
    return { node, late };
  }

  it('T6.2: does not count for CheckQuorum', () => {
    const { node, late } = rejoined();
    deliver(node, late, 1140);
    expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 1150))).toContain('quorumLost');
  });

  it('T6.4: does not grant a lease or confirm a read', () => {
    const { node, late } = rejoined();
    deliver(node, late, 1140);
    expect(noteKindsOf(feedInput(node, { kind: 'read', request: 2, key: 'x', mode: 'lease' }, 1140))).toContain('leaseMissing');
    expect(deliver(node, late, 1141).replies).toEqual([]);
    expect(deliver(node, ackOf(node, 'S3'), 1142).replies).toMatchObject([{ request: 2, status: 'ok' }]);
  });
});

it('T3.10: a late acknowledgement does not make a rejoining node a valid transfer target', () => {
  const node = afterRemoval();
  const late = ackOf(node, 'S3');
  change(node, ['S1', 'S2', 'S3'], [], []);
  deliver(node, late, 1000);
  const outcome = feedInput(node, { kind: 'transfer', request: 2, target: 'S3' }, 1000);
  expect(outcome.replies).toMatchObject([{ status: 'refused', reason: { kind: 'targetHasNoVote' } }]);
});

it('T4.2.1: a reply from an aborted catch-up does not count for the next catch-up', () => {
  const node = afterRemoval();
  change(node, ['S1', 'S2', 'S4'], [], []);
  const late = ackOf(node, 'S4');
  expect(noteKindsOf(feedInput(node, { kind: 'clock' }, 1300))).toContain('catchUpGivenUp');
  change(node, ['S1', 'S2', 'S4'], [], [], 1300);
  expect(noteValuesOf(deliver(node, late, 1300), 'replyIgnored').why).toBe('earlierMembership');
  expect(node.config.voters).toEqual(['S1', 'S2']);
});

it('no extra heartbeat round starts when adding a different node, or re-adding one after a heartbeat', () => {
  const node = afterRemoval();
  const { round } = node;
  change(node, ['S1', 'S2'], ['S4'], ['S2']);
  expect(node.round).toBe(round);
  feedInput(node, { kind: 'heartbeat' }, 1000);
  change(node, ['S1', 'S2'], ['S4', 'S3'], ['S2']);
  expect(node.round).toBe(round + 1);
});

it('removedInRound is cleared when the term changes', () => {
  const node = afterRemoval();
  deliver(node, appendReply({ term: 2 }), 1000);
  expect([node.role, node.removedInRound]).toEqual(['follower', {}]);
});

it('a node named “constructor” is not mistaken for a removed node', () => {
  const node = createTestNode({ voters: ['S1', 'S2', 'constructor'] });
  electLeader(node, 1000);
  expect(noteKindsOf(deliver(node, ackOf(node, 'constructor'), 1000))).toContain('matchAdvanced');
});
