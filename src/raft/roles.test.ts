/**
 * Tests the role transitions of the paper's Figure 4. An illegal transition would be a bug in this project, so it must fail an
 * assertion.
 */
import { describe, expect, it } from 'vitest';
import { becomeCandidate, becomeFollower, becomeLeader, becomePreCandidate } from './roles.ts';
import { paperRules } from './rules.ts';
import { beginStep, type StepInProgress } from './step.ts';
import { electLeader, createTestNode, type TestNodeSpec } from './node.testkit.ts';
import type { RaftNode } from './state.ts';

const stepOf = (node: RaftNode): StepInProgress => beginStep(node, paperRules, 0);
const fresh = (is: TestNodeSpec = {}): StepInProgress => stepOf(createTestNode(is));

function leading(): StepInProgress {
  const node = createTestNode();
  electLeader(node);
  return stepOf(node);
}

describe('roles', () => {
  it('P5.1: becomeFollower throws on a lower term, and keeps the vote in the same term', () => {
    expect(() => becomeFollower(fresh({ term: 3 }), 2)).toThrow(/term may not fall from 3 to 2/);
    const same = fresh({ term: 3, votedFor: 'S2' });
    becomeFollower(same, 3);
    expect([same.node.currentTerm, same.node.votedFor, same.hardStateChanged]).toEqual([3, 'S2', false]);
  });

  it('P5.2: a vote that a higher term cancels is recorded', () => {
    const notesAfter = (term: number, votedFor: string | null) => {
      const step = fresh({ term: 3, votedFor });
      becomeFollower(step, term);
      return step.notes;
    };
    expect(notesAfter(5, 'S2')).toMatchObject([{ what: 'voteVoid', values: { votedFor: 'S2', votedIn: 3, currentTerm: 5 } }]);
    expect([notesAfter(3, 'S2'), notesAfter(5, null)]).toEqual([null, null]);
  });

  it('T3.10: a role change clears the exemption from leader stickiness', () => {
    expect(createTestNode().released).toBe(false);
    for (const change of [becomeLeader, becomeCandidate, (step: StepInProgress) => becomeFollower(step, 1)]) {
      const step = fresh();
      becomeCandidate(step);
      step.node.released = true;
      change(step);
      expect(step.node.released).toBe(false);
    }
  });

  it('Figure 4: a leader doesn’t campaign', () => {
    expect(() => becomeCandidate(leading())).toThrow(/a leader may not campaign/);
    expect(() => becomePreCandidate(leading())).toThrow(/a leader may not campaign/);
  });

  it('P5.2, P6: a non-voter may not campaign', () => {
    for (const is of [{ id: 'S4', learners: ['S4'] }, { id: 'S9' }]) {
      expect(() => becomeCandidate(fresh(is))).toThrow(/no voter and may not campaign/);
      expect(() => becomePreCandidate(fresh(is))).toThrow(/no voter and may not campaign/);
    }
  });

  it('Figure 4: only a candidate may become leader', () => {
    expect(() => becomeLeader(fresh())).toThrow(/a follower may not become leader/);
    expect(() => becomeLeader(leading())).toThrow(/a leader may not become leader/);
  });
});
