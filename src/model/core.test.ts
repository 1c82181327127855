import { describe, expect, it } from 'vitest';
import { paperRules, type Rules } from '../raft/rules.ts';
import { onlyInFullTier, sampleForTestTier } from '../testing/sweep.ts';
import { modelCheckRealRaft, exhaustivelyTestedBounds, checkRefinement } from './exploration.ts';
import { createRealRaftMachine } from './coreMachine.ts';

// The counts are exact because the search is deterministic. They change with the core's behaviour, the bounds or the reductions.
// Find out why they changed before updating them.
describe('the core satisfies the invariants and refines the abstract model in every interleaving within the bounds', () => {
  onlyInFullTier(it)('three nodes, two terms, two entries, one crash', { timeout: 300_000 }, () => {
    const { counterexample, complete, states, represented, transitions, depth } = modelCheckRealRaft(exhaustivelyTestedBounds);
    expect(counterexample).toBeNull();
    expect({ complete, states, represented, transitions, depth }).toEqual({
      complete: true,
      states: 169_106,
      represented: 1_012_082,
      transitions: 2_421_172,
      depth: 21,
    });
  });

  it.each(
    sampleForTestTier(
      [
        ['one term and one entry', { terms: 1, entries: 1 }, 368],
        ['only what its leaders send', { anyAppends: false, entries: 1 }, 5_426],
        ['a no-op in each term', { noOp: true, entries: 0 }, 19_744],
        ['elections on slow disks', { slowDisks: true, entries: 0 }, 11_621],
        ['one term on slow disks', { slowDisks: true, terms: 1, entries: 1 }, 32_320],
      ],
      1,
    ),
  )('smaller bounds, with %s', { timeout: 120_000 }, (_what, change, count) => {
    const { counterexample, complete, states } = modelCheckRealRaft({ ...exhaustivelyTestedBounds, ...change });
    expect(counterexample).toBeNull();
    expect([complete, states]).toEqual([true, count]);
  });
});

describe('model checking finds a shortest counterexample for a broken rule', () => {
  const broken: readonly [what: string, rule: Partial<Rules>, violates: string, actions: number][] = [
    ['half of the nodes are a majority', { quorumSize: (voters) => Math.floor(voters / 2) }, 'Election Safety', 2],
    ['a node votes for every candidate', { mayVoteFor: () => true }, 'One Vote', 3],
    ['a crash loses the vote', { recover: (disk) => ({ ...disk, votedFor: null }) }, 'One Vote', 4],
    ['the vote is not written', { hardStateWrites: ({ currentTerm }) => [{ currentTerm, votedFor: null }] }, 'Persist Before Send', 1],
    ['stepping down clears the vote', { voteAfterTermChange: () => null }, 'One Vote', 6],
    ['votes are given without comparing logs', { logIsUpToDate: () => true }, 'Leader Completeness', 9],
    [
      'votes of earlier terms count',
      { countsVote: ({ isCandidate, saysNothingNew }) => isCandidate && !saysNothingNew },
      'Election Safety',
      7,
    ],
    ['the previous entry is not checked', { matchesPrevious: () => true }, 'Persist Before Send', 5],
    ['every AppendEntries truncates the log', { truncationPoint: ({ prevLogIndex }) => prevLogIndex + 1 }, 'Match Index', 8],
    ['a follower acknowledges its own last index', { ackedIndex: (_proven, last) => last }, 'Match Index', 9],
    ['a stale acknowledgement lowers matchIndex', { matchAfterAck: (_match, acked) => acked }, 'Monotone State', 8],
    ['entries of earlier terms are committed by counting', { mayCommit: () => true }, 'Commit Rule', 10],
    ['messages from stale terms are accepted', { isStale: () => false }, 'Assertion', 5],
  ];
  // The reductions are only sound under the paper's rules, so they are off here.
  it.each(sampleForTestTier(broken, ([, , , actions]) => actions <= 5))('%s', { timeout: 60_000 }, (_what, rule, violates, actions) => {
    const { counterexample } = modelCheckRealRaft(exhaustivelyTestedBounds, { ...paperRules, ...rule }, { reduced: false, refine: false });
    // To see the counterexamples, run: npx vitest run src/model/core.test.ts
    console.log([counterexample?.violation, ...(counterexample?.schedule ?? [])].join('\n  '));
    expect(counterexample?.violation).toContain(violates);
    expect(counterexample?.schedule.length).toBe(actions);
  });

  it('the vote is written before its term, on slow disks', () => {
    const hardStateWrites: Rules['hardStateWrites'] = (state, before) => [{ ...state, currentTerm: before.currentTerm }, state];
    const rules = { ...paperRules, hardStateWrites };
    const bounds = { ...exhaustivelyTestedBounds, slowDisks: true, entries: 0 };
    const { counterexample } = modelCheckRealRaft(bounds, rules, { reduced: false });
    expect(counterexample?.violation).toContain('One Vote');
    expect(counterexample?.schedule.length).toBe(8);
  });
});

describe('the refinement check', () => {
  const machine = createRealRaftMachine(exhaustivelyTestedBounds);

  it('accepts a real step of the core and rejects illegal ones', () => {
    const before = machine.initial(0);
    const campaign = machine.spontaneousActions(before, { entries: 0, crashes: 1 })[0];
    expect(campaign?.label).toBe('S1 campaigns');
    if (campaign === undefined) return;
    expect(checkRefinement(exhaustivelyTestedBounds, before, null, campaign)).toBeNull();
    const twice = { ...campaign, sent: [...campaign.sent, ...campaign.sent.map((sent) => ({ ...sent, term: 2 }))] };
    expect(checkRefinement(exhaustivelyTestedBounds, before, null, twice)).toContain('Refinement');
    const { memory } = campaign.node;
    const leads = { ...campaign, node: { ...campaign.node, memory: { ...memory, role: 'leader' as const } } };
    expect(checkRefinement(exhaustivelyTestedBounds, before, null, leads)).toContain('Refinement');
  });

  it('detects a broken logIsUpToDate rule before any invariant does', () => {
    const rules = {
      ...paperRules,
      logIsUpToDate: (term: number, index: number, ownTerm: number, ownIndex: number) => term > ownTerm || index > ownIndex,
    };
    expect(modelCheckRealRaft(exhaustivelyTestedBounds, rules, { maxStates: 1000 }).counterexample?.violation).toContain('Refinement');
  });
});
