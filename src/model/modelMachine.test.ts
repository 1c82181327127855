import { describe, expect, it } from 'vitest';
import { onlyInFullTier, sampleForTestTier } from '../testing/sweep.ts';
import { modelCheckAbstractRaft } from './exploration.ts';
import { correctModelRules, type ModelRules } from './modelMachine.ts';

const bounds = { nodes: 3, terms: 2, entries: 2, crashes: 1 };

describe('the abstract model, three nodes, two terms, two entries, one crash', () => {
  onlyInFullTier(it)('holds every invariant in every state', () => {
    const { counterexample, complete, states, represented, transitions, depth } = modelCheckAbstractRaft(bounds);
    expect(counterexample).toBeNull();
    expect({ complete, states, represented, transitions, depth }).toEqual({
      complete: true,
      states: 33_486,
      represented: 198_983,
      transitions: 351_746,
      depth: 22,
    });
  });

  const broken: readonly [what: string, rule: Partial<ModelRules>, violates: string, actions: number][] = [
    ['half of the nodes are a majority', { quorum: (nodes) => Math.floor(nodes / 2) }, 'Election Safety', 4],
    ['a crash loses the vote', { voteAfterCrash: () => null }, 'One Vote', 4],
    ['votes are given without comparing logs', { upToDate: () => true }, 'Leader Completeness', 12],
    ['entries of earlier terms are committed by counting', { mayCommit: () => true }, 'Commit Rule', 12],
  ];
  it.each(sampleForTestTier(broken, ([, , , actions]) => actions <= 4))(
    'finds a shortest counterexample when %s',
    (_what, rule, violates, actions) => {
      const { counterexample } = modelCheckAbstractRaft(bounds, { ...correctModelRules, ...rule });
      expect(counterexample?.violation).toContain(violates);
      expect(counterexample?.schedule.length).toBe(actions);
    },
  );
});
