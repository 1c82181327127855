import { describe, expect, it } from 'vitest';
import { cloneNode } from './clone.ts';
import { dryRunStep } from './dryRun.ts';
import { stepRaftNode } from './node.ts';
import { paperRules } from './rules.ts';
import { appendEntries, createTestNode, requestVote } from './node.testkit.ts';

const old = appendEntries({ term: 1, prevLogIndex: 2, prevLogTerm: 1 });
const hear = (message: typeof old) => ({ kind: 'message', now: 10, message }) as const;

describe('dryRunStep', () => {
  it('returns the same result as a real step without mutating the node', () => {
    const node = createTestNode({ log: [1, 1, 2], term: 2 });
    const before = cloneNode(node);
    const input = { kind: 'message', now: 10, message: requestVote({ term: 3, lastLogIndex: 3, lastLogTerm: 2 }) } as const;
    const { outcome, after, error } = dryRunStep(node, input, paperRules);
    expect(node).toEqual(before);
    expect(error).toBeNull();
    expect(outcome).toEqual(stepRaftNode(node, input, paperRules));
    expect(after).toEqual(node);
  });

  it('records every rule call in order, with its arguments and result', () => {
    const node = createTestNode({ log: [1, 1, 2], term: 2 });
    expect(dryRunStep(node, hear(old), paperRules).ruleCalls).toEqual([
      { rule: 'stepsDown', args: [1, 2], says: false },
      { rule: 'isStale', args: [1, 2], says: true },
    ]);
  });

  it('uses the rules passed to it', () => {
    const node = createTestNode({ log: [1, 1, 2], term: 2 });
    const { ruleCalls, outcome } = dryRunStep(node, hear({ ...old, entries: [] }), { ...paperRules, isStale: () => false });
    expect(ruleCalls.map(({ rule, says }) => [rule, says])).toContainEqual(['matchesPrevious', true]);
    expect(outcome?.notes.map(({ what }) => what)).toContain('heartbeatAccepted');
  });

  it('returns the error of a step that throws, and the rule calls before it', () => {
    const leader = createTestNode({ voters: ['S1'], term: 1 });
    stepRaftNode(leader, { kind: 'campaign', now: 0 }, paperRules);
    stepRaftNode(leader, { kind: 'persisted', now: 1, write: 1 }, paperRules);
    const { outcome, error, ruleCalls } = dryRunStep(leader, hear(appendEntries({ term: 2 })), { ...paperRules, stepsDown: () => false });
    expect(outcome).toBeNull();
    expect(error).toBe('S1 leads term 2 and hears S2 lead it too');
    expect(ruleCalls.map(({ rule }) => rule)).toEqual(['stepsDown', 'isStale']);
  });
});
