// Tests the invariant checker on real simulations. Nothing is violated under the paper's rules, each well-known mistake violates
// the invariant that it is known for, and incremental checking finds the same as a full comparison.

import { describe, expect, it } from 'vitest';
import type { InvariantName } from '../checking/invariants.ts';
import type { FailureKind } from '../fuzzer/fuzzTypes.ts';
import { attachChecker } from '../hosts/inline/harness.ts';
import { paperRules, type Rules } from '../raft/rules.ts';
import type { Violation } from '../trace/verdict.ts';
import { type BasicRaftFuzzOptions, startBasicRaftFuzzing } from './basicRun.ts';
import { nodesWithLogs, entriesWithTerms } from './preparedLogs.ts';
import { sampleForTestTier, chooseByTestTier } from './sweep.ts';

/** Runs `seed` for about `events` events, and returns the violations that each of the two checkers found. */
function runWithBothCheckers(seed: number, events: number, options: BasicRaftFuzzOptions = {}) {
  const { run, advance } = startBasicRaftFuzzing(seed, options);
  const thorough = attachChecker(run.simulation, { thorough: true });
  advance(events);
  return { quick: run.violations, thorough: thorough.violations, failure: run.finding };
}

const CLEAN = { quick: [], thorough: [], failure: null };

const namesOf = (violations: readonly Violation[]): string[] => [...new Set(violations.map(({ property }) => property))].sort();

describe('the paper’s rules', () => {
  it.each(Array.from({ length: chooseByTestTier(4, 60) }, (_, i) => i + 1))('violate no invariant in random run %i', (seed) => {
    expect(runWithBothCheckers(seed, 1200)).toEqual(CLEAN);
  });
});

/** The leader of Figure 7 and its followers (a) to (f). */
const figure7 = nodesWithLogs(7, [
  entriesWithTerms(1, 1, 1, 4, 4, 5, 5, 6, 6, 6),
  entriesWithTerms(1, 1, 1, 4, 4, 5, 5, 6, 6),
  entriesWithTerms(1, 1, 1, 4),
  entriesWithTerms(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6),
  entriesWithTerms(1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7),
  entriesWithTerms(1, 1, 1, 4, 4, 4, 4),
  entriesWithTerms(1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3),
]);

/** Figure 8 (c): entry 2 of term 2 is on a majority and may still be lost. */
const figure8c = nodesWithLogs(
  4,
  [entriesWithTerms(1, 2, 4), entriesWithTerms(1, 2), entriesWithTerms(1, 2), entriesWithTerms(1), entriesWithTerms(1, 3)],
  1,
);

describe('the paper’s rules, with initial logs from the paper’s figures', () => {
  const starts = [
    ['Figure 7', figure7],
    ['Figure 8 (c)', figure8c],
  ] as const;
  it.each(starts)('violate no invariant starting from %s', (_, nodes) => {
    for (let seed = 1; seed <= chooseByTestTier(1, 10); seed += 1) {
      expect(runWithBothCheckers(seed, 800, { nodes }), `seed ${seed}`).toEqual(CLEAN);
    }
  });
});

interface Mistake {
  readonly name: string;
  readonly rules: Partial<Rules>;
  readonly breaks: InvariantName;
  readonly size?: number;
}

const commitsOldTerms: Partial<Rules> = { mayCommit: () => true };
const forgetsItsVote: Partial<Rules> = {
  hardStateWrites: ({ currentTerm }) => [{ currentTerm, votedFor: null }],
};
const cutsAlways: Partial<Rules> = {
  truncationPoint: ({ prevLogIndex: prev, lastLogIndex: last }) => (prev < last ? prev + 1 : null),
};
const acksItsOwnLast: Partial<Rules> = { ackedIndex: (_proven, last) => last };
const halfIsEnough: Partial<Rules> = { quorumSize: (voters) => Math.max(1, Math.floor(voters / 2)) };
// Mimics a candidate that mistakes a stale reply for the current one, and so ignores the real vote that follows.
const passesVotesOver: Partial<Rules> = { countsVote: (facts) => paperRules.countsVote(facts) && facts.currentTerm % 2 === 0 };
const ignoresLogs: Partial<Rules> = { logIsUpToDate: () => true };

// A name starts with the number of the matching known bug, if there is one.
const mistakes: readonly Mistake[] = [
  { name: '1: commits an old term by counting', rules: commitsOldTerms, breaks: 'Commit Rule' },
  { name: '2: does not persist its vote', rules: forgetsItsVote, breaks: 'Persist Before Send' },
  { name: '2: does not persist its vote', rules: forgetsItsVote, breaks: 'One Vote' },
  {
    name: '4: clears its vote when it steps down in the same term',
    rules: { voteAfterTermChange: () => null },
    breaks: 'One Vote',
  },
  { name: '5: votes without comparing logs', rules: ignoresLogs, breaks: 'Leader Completeness' },
  { name: '5: votes without comparing logs', rules: ignoresLogs, breaks: 'State Machine Safety' },
  { name: '6: truncates on every AppendEntries', rules: cutsAlways, breaks: 'Truncation Safety' },
  { name: '7: overwrites a conflict in place', rules: { truncationPoint: () => null }, breaks: 'Log Matching' },
  { name: '9: takes match from any ack', rules: { matchAfterAck: (_, acked) => acked }, breaks: 'Monotone State' },
  { name: '9: acknowledges its own last index', rules: acksItsOwnLast, breaks: 'Match Index' },
  { name: '(none): passes votes over', rules: passesVotesOver, breaks: 'Won Elections' },
  { name: '(none): wants the votes of all', rules: { quorumSize: (voters) => voters }, breaks: 'Won Elections' },
  { name: '21: takes half for a quorum', rules: halfIsEnough, breaks: 'Election Safety', size: 4 },
  { name: '21: takes half for a quorum', rules: halfIsEnough, breaks: 'Commit Rule', size: 4 },
  { name: '21: takes half for a quorum', rules: halfIsEnough, breaks: 'State Machine Safety', size: 4 },
];

const MISTAKE_EVENTS = 1500;
const MAX_SEEDS = 400;

/** Returns the options of a run with the mistake, which continues past other failures until `breaks` is violated. */
function optionsFor({ rules, breaks, size }: Mistake): BasicRaftFuzzOptions {
  return { rules, size, isFailure: (failure: FailureKind) => failure.kind === 'violated' && failure.violation.property === breaks };
}

/** Returns the first seed whose run violates `breaks`. It is searched for, because every change to the core moves it. */
function seedThatShows(mistake: Mistake): number | null {
  for (let seed = 1; seed <= MAX_SEEDS; seed += 1) {
    const { run, advance } = startBasicRaftFuzzing(seed, optionsFor(mistake));
    advance(MISTAKE_EVENTS);
    if (run.finding?.property === mistake.breaks) return seed;
  }
  return null;
}

/** Returns the first event that violated something, and the properties that it violated. */
function firstOf(violations: readonly Violation[]) {
  const event = violations[0]?.event;
  return { event, properties: namesOf(violations.filter((violation) => violation.event === event)) };
}

describe('a mistake in one rule', () => {
  it.each(sampleForTestTier(mistakes, ({ rules }) => [forgetsItsVote, cutsAlways, passesVotesOver].includes(rules)))(
    '$name breaks $breaks',
    (mistake) => {
      const seed = seedThatShows(mistake);
      expect(seed, `no seed up to ${MAX_SEEDS}`).not.toBeNull();
      const { quick, thorough } = runWithBothCheckers(seed ?? 0, MISTAKE_EVENTS, optionsFor(mistake));
      expect(namesOf(quick)).toContain(mistake.breaks);
      // Both checkers report the same first violation at the same event.
      expect(firstOf(quick)).toEqual(firstOf(thorough));
      expect(runWithBothCheckers(seed ?? 0, MISTAKE_EVENTS, { size: mistake.size })).toEqual(CLEAN);
    },
  );
});
