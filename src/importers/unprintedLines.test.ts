// Tests that a correct program isn't accused because of `@raft` lines that it never wrote.
import { expect, it } from 'vitest';
import { importTexts, verdictOf } from './read.testkit.ts';

const textOf = (...lines: readonly object[]) => lines.map((line) => `@raft ${JSON.stringify(line)}\n`).join('');
const traceOf = (...lines: readonly object[]) => importTexts(textOf(...lines));

it.each([
  [5100, 'unasked'],
  [100, 'violated'],
  [9000, 'violated'],
])('a message at %i ms without a send, from a process that is killed between 5 and 6 s, is %s', (t, result) => {
  const lines = [
    { t: 0, n: 'A', stop: true },
    { t: 1, n: 'A', start: true, term: 0 },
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

it.each([
  ['AppendEntries', 3, 'holds'],
  ['AppendEntries', 4, 'violated'],
  ['PreVote', 4, 'holds'],
])('%s of term %i without a send, from a node whose lines begin in term 3: %s', (type, term, result) => {
  const trace = traceOf(
    { n: 'A', term: 3, send: { to: 'B', id: 2 } },
    { n: 'B', recv: { from: 'A', id: 2 } },
    { n: 'B', recv: { from: 'A', id: 1, type, term } },
  );
  expect(verdictOf(trace, 'receiveHasSend')?.result).toBe(result);
});

it.each([
  [0, 300, 'holds'],
  [5000, 5050, 'holds'],
  [0, 5050, 'violated'],
])('a message at 100 ms without a send, from a file that is %i ms ahead and ends at %i ms: %s', (ahead, end, result) => {
  const trace = importTexts(
    textOf({ t: ahead, n: 'A', term: 0, send: { to: 'B', id: 1 } }, { t: end, n: 'A' }),
    textOf({ t: 10, n: 'B', recv: { from: 'A', id: 1 } }, { t: 100, n: 'B', recv: { from: 'A', id: 2 } }),
  );
  expect(verdictOf(trace, 'receiveHasSend')?.result).toBe(result);
});
