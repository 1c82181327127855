import { expect, it } from 'vitest';
import { findLeaderTerms } from './leaderTerms.ts';
import { importNamedTexts, loadExcerpts } from './read.testkit.ts';

const recordings = loadExcerpts('etcdLateRestarts.txt');

function endOfFirstTerm(name: string, logs: RegExp): string {
  const [first] = findLeaderTerms(importNamedTexts((recordings.get(name) ?? []).filter(([file]) => logs.test(file))));
  return new Date(first?.until ?? NaN).toJSON().slice(11, 21);
}

// n3 logged nothing from 10:26:24.5 until it was killed at 10:26:30.5. It restarted at 10:26:35.6.
it('ends a killed leader’s term when its connections close, and not at its last line', () => {
  expect(endOfFirstTerm('leaderKilled', /log/)).toBe('10:26:30.5');
});

it('ends it at the restart if no earlier line shows the end', () => {
  expect(endOfFirstTerm('leaderKilled', /n3/)).toBe('10:26:35.6');
});

it('ends a frozen leader’s term when its successor wins', () => {
  expect(endOfFirstTerm('leaderFrozen', /log/)).toBe('10:31:56.0');
});
