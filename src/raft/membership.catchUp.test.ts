/** Tests that a new voter catches up with the leader's log before it joins the configuration (thesis §4.2.1). */
import { describe, expect, it } from 'vitest';
import {
  appendReply,
  deliver,
  electLeader,
  feedInput,
  createTestNode,
  noteValuesOf,
  persistAll,
  setXCommand,
  noteKindsOf,
  type TestNodeSpec,
} from './node.testkit.ts';
import type { NodeStepEffects } from './contract.ts';
import type { RaftNode } from './state.ts';
import type { LocalMs, NodeId } from './types.ts';

/** Leads term 1 of three since 1000 ms; its no-op and another entry are committed. The timeouts are 150 to 300 ms. */
function leading(is: TestNodeSpec = {}): RaftNode {
  const node = createTestNode(is);
  electLeader(node, 1000);
  write(node, 1000);
  ack(node, 'S2', 2);
  expect(node.commitIndex).toBe(2);
  return node;
}

const ack = (node: RaftNode, from: NodeId, matchIndex: number, now: LocalMs = 1000): NodeStepEffects =>
  deliver(node, appendReply({ from, matchIndex, prevLogIndex: matchIndex }), now);
const refusal = (node: RaftNode, from: NodeId, now: LocalMs): NodeStepEffects =>
  deliver(node, appendReply({ from, success: false, matchIndex: 0, prevLogIndex: 2, conflictIndex: 1 }), now);
const change = (node: RaftNode, voters: NodeId[], learners: NodeId[] = []): NodeStepEffects =>
  feedInput(node, { kind: 'change', request: 7, voters, learners }, 1000);

function write(node: RaftNode, now: LocalMs, count = 1): void {
  for (let i = 0; i < count; i += 1) feedInput(node, { kind: 'propose', request: 1, command: setXCommand }, now);
  persistAll(node, now);
}

const four = ['S1', 'S2', 'S3', 'S4'];

describe('a new voter', () => {
  it('T4.2.1: is replicated to before it joins the configuration, but does not count towards commits', () => {
    const node = leading();
    const outcome = change(node, four);
    expect(noteValuesOf(outcome, 'catchUpStarted')).toEqual({ peers: ['S4'], round: 1, target: 2 });
    expect(outcome.sendNow).toMatchObject([{ type: 'AppendEntries', to: 'S4', prevLogIndex: 2, entries: [] }]);
    expect(node.change).toEqual({
      request: 7,
      voters: four,
      learners: [],
      catchUp: { round: 1, target: 2, beganAt: 1000, deadline: 1300 },
    });
    expect(node.progress['S4']).toMatchObject({ state: 'probe', nextIndex: 3, matchIndex: 0 });
    expect([outcome.replies, outcome.deadline, node.configIndex, node.log.entries.length]).toEqual([[], 1050, 0, 2]);
    write(node, 1001);
    ack(node, 'S4', 3);
    expect(node.commitIndex).toBe(2);
  });

  it('T4.2.1: joins the configuration once it has caught up', () => {
    const node = leading();
    change(node, four);
    const sent = refusal(node, 'S4', 1010);
    expect(sent.sendNow).toMatchObject([{ to: 'S4', prevLogIndex: 0, entries: [{ index: 1 }, { index: 2 }] }]);
    expect(node.configIndex).toBe(0);
    const outcome = ack(node, 'S4', 2, 1020);
    expect(noteValuesOf(outcome, 'caughtUp')).toEqual({ peers: ['S4'], rounds: 1 });
    expect([node.config.voters, node.config.votersOutgoing, node.configIndex]).toEqual([four, ['S1', 'S2', 'S3'], 3]);
    expect(node.change).toMatchObject({ request: 7, catchUp: null });
    expect(node.progress['S4']).toMatchObject({ matchIndex: 2, state: 'stream', nextIndex: 4 });
  });

  it('T4.2.1: skips catch-up only if it is a learner that already has the whole log', () => {
    const node = leading({ learners: ['S4'] });
    ack(node, 'S4', 2);
    expect(noteKindsOf(change(node, four))).toEqual(['proposed', 'configInForce']);
    const behind = leading({ learners: ['S4'] });
    ack(behind, 'S4', 1);
    const outcome = change(behind, four);
    // It is being sent entries already.
    expect([noteKindsOf(outcome), outcome.sendNow]).toEqual([['catchUpStarted'], []]);
    expect(ack(behind, 'S4', 2).notes.map(({ what }) => what)).toContain('caughtUp');
  });

  it('T4.2.1: adding a learner or removing a voter needs no catch-up', () => {
    expect(leading().config.learners).toEqual([]);
    expect(noteKindsOf(change(leading(), ['S1', 'S2', 'S3'], ['S4']))).toContain('configInForce');
    expect(noteKindsOf(change(leading(), ['S1', 'S2']))).toContain('configInForce');
  });

  it('T4.2.1: joins only when all new voters have caught up', () => {
    const node = leading();
    change(node, [...four, 'S5']);
    ack(node, 'S4', 2, 1010);
    expect(node.configIndex).toBe(0);
    expect(noteValuesOf(ack(node, 'S5', 2, 1020), 'caughtUp')).toEqual({ peers: ['S4', 'S5'], rounds: 1 });
  });
});

describe('catch-up rounds', () => {
  it('T4.2.1: a round that took an election timeout is followed by another, up to where the log ends by then', () => {
    const node = leading();
    change(node, four);
    write(node, 1010, 3);
    const outcome = ack(node, 'S4', 2, 1150);
    expect(noteValuesOf(outcome, 'catchUpStarted')).toEqual({ peers: ['S4'], round: 2, target: 5 });
    expect(node.change?.catchUp).toEqual({ round: 2, target: 5, beganAt: 1150, deadline: 1450 });
    const quick = ack(node, 'S4', 5, 1299);
    expect(noteValuesOf(quick, 'caughtUp')).toEqual({ peers: ['S4'], rounds: 2 });
  });

  it('T4.2.1: a round shorter than an election timeout completes the catch-up, even if the log has grown', () => {
    const node = leading();
    change(node, four);
    write(node, 1010, 3);
    expect(noteValuesOf(ack(node, 'S4', 2, 1149), 'caughtUp')).toEqual({ peers: ['S4'], rounds: 1 });
  });

  it('T4.2.1: a node with the whole log has caught up, even after a slow round', () => {
    const node = leading();
    change(node, four);
    expect(noteValuesOf(ack(node, 'S4', 2, 1290), 'caughtUp')).toEqual({ peers: ['S4'], rounds: 1 });
  });

  it('T4.2.1: another round starts if only one of two new voters has the whole log', () => {
    const node = leading();
    change(node, [...four, 'S5']);
    write(node, 1010);
    ack(node, 'S4', 3, 1020);
    const outcome = ack(node, 'S5', 2, 1200);
    expect(noteValuesOf(outcome, 'catchUpStarted')).toEqual({ peers: ['S4', 'S5'], round: 2, target: 3 });
  });

  it('T4.2.1: the change is refused after ten slow rounds', () => {
    const node = leading();
    change(node, four);
    let [now, target] = [1000, 2];
    for (let round = 1; round <= 9; round += 1) {
      write(node, now);
      now += 200;
      expect(noteValuesOf(ack(node, 'S4', target, now), 'catchUpStarted')).toMatchObject({ round: round + 1 });
      target += 1;
    }
    write(node, now);
    const outcome = ack(node, 'S4', target, now + 200);
    expect(outcome.replies).toMatchObject([
      { request: 7, status: 'refused', reason: { kind: 'tooFarBehind', joining: ['S4'], rounds: 10 } },
    ]);
    expect([node.change, node.configIndex, Object.keys(node.progress)]).toEqual([null, 0, ['S2', 'S3']]);
  });
});

describe('a new voter that doesn’t answer', () => {
  it('T4.2.1: fails the change after an election timeout, leaving the configuration unchanged', () => {
    const node = leading();
    change(node, four);
    expect(feedInput(node, { kind: 'clock' }, 1299).replies).toEqual([]);
    const outcome = feedInput(node, { kind: 'clock' }, 1300);
    expect(noteValuesOf(outcome, 'catchUpGivenUp')).toEqual({ peer: 'S4', matchIndex: 0, target: 2 });
    expect(outcome.replies).toMatchObject([
      { request: 7, status: 'refused', reason: { kind: 'silent', peer: 'S4', timeoutMs: 300, matchIndex: 0, lastIndex: 2 }, leader: 'S1' },
    ]);
    expect([node.change, node.config.voters, Object.keys(node.progress)]).toEqual([null, ['S1', 'S2', 'S3'], ['S2', 'S3']]);
  });

  it('T4.2.1: gets a later deadline if it does reply, even with a rejection', () => {
    const node = leading();
    change(node, four);
    refusal(node, 'S4', 1200);
    expect(feedInput(node, { kind: 'clock' }, 1300).replies).toEqual([]);
    expect(node.change?.catchUp).toEqual({ round: 1, target: 2, beganAt: 1000, deadline: 1500 });
    expect(feedInput(node, { kind: 'clock' }, 1499).replies).toEqual([]);
    expect(feedInput(node, { kind: 'clock' }, 1500).replies).toHaveLength(1);
    expect(node.change).toBeNull();
  });

  it('T4.2.1: with two new voters, the one silent for longer sets the deadline and is named in the refusal', () => {
    const node = leading();
    change(node, [...four, 'S5']);
    refusal(node, 'S4', 1250);
    refusal(node, 'S5', 1200);
    feedInput(node, { kind: 'clock' }, 1300);
    expect(node.change?.catchUp?.deadline).toBe(1500);
    expect(feedInput(node, { kind: 'clock' }, 1500).replies[0]?.reason).toMatchObject({ kind: 'silent', peer: 'S5', timeoutMs: 300 });
  });

  it('T4.2.1: times out from the start of the round, not from an earlier reply', () => {
    const node = leading({ learners: ['S4'] });
    ack(node, 'S4', 1, 1000);
    feedInput(node, { kind: 'change', request: 7, voters: four, learners: [] }, 1200);
    expect(node.change?.catchUp?.deadline).toBe(1500);
    expect(feedInput(node, { kind: 'clock' }, 1499).replies).toEqual([]);
    expect(noteValuesOf(feedInput(node, { kind: 'clock' }, 1500), 'catchUpGivenUp')).toEqual({ peer: 'S4', matchIndex: 1, target: 2 });
    // S4 is still a learner, so the leader keeps replicating to it.
    expect(Object.keys(node.progress)).toEqual(['S2', 'S3', 'S4']);
  });

  it('T4.2.1: makes the leader schedule a wake-up for the catch-up deadline', () => {
    const node = leading();
    change(node, four);
    node.heartbeatDeadline = 9999;
    expect(feedInput(node, { kind: 'clock' }, 1001).deadline).toBe(1300);
  });
});
