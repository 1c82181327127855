import { expect, it } from 'vitest';
import type { TestExpectationMismatch } from '../../grader/testVerdict.ts';
import { programAdvice } from './programAdvice.ts';

const adviceFor = (ownTimers: boolean, ...failures: TestExpectationMismatch[]): string =>
  programAdvice(
    { traits: { ownTimers, opaqueMessages: false }, hasInferredCommits: false, hasReceivedSnapshot: false, hasRestored: false },
    failures,
  );

it('says that the timer rules are unchecked, also when no test fails', () => {
  expect(adviceFor(true)).toContain('wasn’t checked which events restart the election timer');
  expect(adviceFor(false)).toBe('');
});

it.each<[TestExpectationMismatch, string]>([
  [{ kind: 'term', node: 'S2', wanted: 1, got: 0 }, 'preCandidate'],
  [{ kind: 'unsent', node: 'S2', to: ['S1'] }, 'later wake-up call'],
  [{ kind: 'term', node: 'S2', wanted: 1, got: 4 }, 'needless elections'],
  [{ kind: 'noLeader', ms: 3000 }, 'not a delay'],
])('points to the adapter after the failure %j', (failure, advice) => {
  expect(adviceFor(true, failure)).toContain(advice);
  expect(adviceFor(true) + adviceFor(false, failure)).not.toContain(advice);
});

it('doesn’t ask for an election when there were too many', () => {
  expect(adviceFor(true, { kind: 'term', node: 'S2', wanted: 1, got: 4 })).not.toContain('start an election');
});
