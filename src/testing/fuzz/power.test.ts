/**
 * Measures the fuzzer's ability to find bugs: with a rule broken, some run from a fixed range of seeds must fail and shrink to a
 * short scenario.
 */
import { describe, expect, it } from 'vitest';
import { bugZoo } from '../../bugs/zoo.ts';
import { fuzzOneSeed, type FuzzRunOptions } from '../../fuzzer/fuzzRun.ts';
import { findFirstFailingSeed, type FuzzFailure } from '../../cli/fuzz/firstFailure.ts';
import type { Rules } from '../../raft/rules.ts';
import { rulesWithBrokenVariant } from '../brokenVariants.ts';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from '../sweep.ts';

/** Returns the first failing run, starting at seed 1. @throws if there is none */
function firstFinding(options: FuzzRunOptions, most = 300): FuzzFailure {
  const { found } = findFirstFailingSeed(1, most, options);
  if (found === null) throw new Error(`${most} runs and nothing found`);
  return found;
}

describe('the fuzzer finds each known bug, and the failing seed passes without the bug', () => {
  it.each(
    sampleForTestTier(bugZoo, ({ name }) => ['forgets-its-vote', 'half-is-enough'].includes(name)).map(
      ({ name, breaks }) => [name, breaks] as const,
    ),
  )('%s: %s', (name, breaks) => {
    const { seed, arm, finding } = firstFinding({ bugs: [name] });
    if (breaks === 'Liveness') expect(['Liveness', 'A leader emerges', 'All become equal']).toContain(finding.property);
    expect(fuzzOneSeed(seed, { bugs: [name] })).toMatchObject({ arm, finding });
    expect(fuzzOneSeed(seed)).toMatchObject({ arm, finding: null });
  });
});

onlyInFullTier(describe)('the fuzzer finds broken rules that only the core’s unit tests used to catch', () => {
  const cases: readonly [rule: keyof Rules, does: string, property: string][] = [
    ['countsAck', 'counts acknowledgements of earlier terms', 'Match Index'],
    ['confirmsLeadership', 'reads without a round', 'Linearizability'],
    ['keepsLease', 'keeps its lease after TimeoutNow', 'Linearizability'],
  ];

  it.each(cases)('%s: %s: %s', (rule, does, property) => {
    const { seed, finding } = firstFinding({ rules: rulesWithBrokenVariant(rule, does) });
    expect(finding.property).toBe(property);
    expect(fuzzOneSeed(seed).finding).toBeNull();
  });
});

describe('the liveness strategy', () => {
  it('reports no liveness failure for a bug that affects only lease reads', () => {
    for (let seed = 1; seed <= chooseByTestTier(10, 200); seed += 1) {
      const { finding } = fuzzOneSeed(seed, { bugs: ['lease-without-drift'], arm: 'liveness' });
      expect([null, 'Linearizability'], `seed ${seed}`).toContain(finding?.property ?? null);
    }
  });
});

describe('the broad strategy finds', () => {
  const cases: readonly [rule: keyof Rules, does: string, property: string][] = [
    ['mayVoteFor', 'votes for everybody who asks', 'One Vote'],
    ['logIsUpToDate', 'votes without comparing logs', 'Leader Completeness'],
    ['hardStateWrites', 'never writes the vote', 'Persist Before Send'],
    ['quorumSize', 'takes half of the voters for a majority', 'Election Safety'],
    ['mayCommit', 'commits an entry of an earlier term by counting', 'Commit Rule'],
    ['mayCommit', 'never commits by counting', 'All become equal'],
    ['truncationPoint', 'cuts after prevLogIndex every time', 'Truncation Safety'],
    ['truncationPoint', 'never cuts', 'Log Matching'],
    ['ackedIndex', 'acknowledges its own last index', 'Match Index'],
    ['matchAfterAck', 'believes every acknowledgement', 'Monotone State'],
    ['stepsDown', 'never takes over a higher term', 'Election Safety'],
    ['isStale', 'takes messages of earlier terms as current', 'No node stops by itself'],
  ];

  it.each(sampleForTestTier(cases, 2))('that %s %s: %s', (rule, does, property) => {
    expect(firstFinding({ rules: rulesWithBrokenVariant(rule, does), arm: 'broad' }).finding.property).toBe(property);
  });
});
