// Tests that a correct program isn't accused because of `@raft` lines that it never wrote.
import { expect, it } from 'vitest';
import { importTexts, verdictOf } from './read.testkit.ts';

const traceOf = (...lines: readonly object[]) => importTexts(lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join(''));

it.each([
  [5100, 'unasked'],
  [100, 'violated'],
  [9000, 'violated'],
])('a message at %i ms without a send, from a process that is killed between 5 and 6 s, is %s', (t, result) => {
  const lines = [
    { t: 0, n: 'A', stop: true },
    { t: 1, n: 'A', start: true },
    { t: 5000, n: 'A', term: 1 },
    { t: 6000, n: 'A', start: true },
    { t, n: 'B', recv: { type: 'RequestVote', from: 'A', term: 1 } },
    { t: 10_000, n: 'A', term: 1 },
  ];
  expect(verdictOf(traceOf(...lines.toSorted((a, b) => a.t - b.t)), 'receiveHasSend')?.result).toBe(result);
});

it.each([
  [1, false],
  [2, true],
])('a node that rarely prints its log, last with commit index %i, is accused of replacing entry 2: %s', (commit, isAccused) => {
  const trace = traceOf({ n: 'A', term: 1, log: [1, 1], commit }, { n: 'A', term: 2, commit: 3 }, { n: 'A', log: [1, 2, 2] });
  expect(verdictOf(trace, 'truncationSafety')?.result === 'violated').toBe(isAccused);
});
