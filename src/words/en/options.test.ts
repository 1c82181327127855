import { expect, test } from 'vitest';
import { optionBook } from '../../session/facts/optionBook.ts';
import { defaultOptions } from '../../trace/run.ts';
import { options } from './runWords.ts';

test('each option is told in a sentence or two', () => {
  for (const { key } of optionBook) expect(options.book[key].sentence).toMatch(/^[A-Z][^.]*\.( [A-Z][^.]*\.)?$/);
});

test('values are told as a reader says them', () => {
  const changed = { ...defaultOptions, membership: 'single', maxInflightAppends: 4 } as const;
  const told = Object.fromEntries(optionBook.map((entry) => [entry.key, options.value(entry, changed)]));
  expect(told).toMatchObject({
    preVote: 'off',
    fastBacktracking: 'on',
    snapshotThreshold: 'never',
    membership: 'one by one',
    maxInflightAppends: '4',
    clockDriftBound: '10 %',
  });
  const threshold = optionBook.find(({ key }) => key === 'snapshotThreshold');
  const every = (entries: number) => threshold && options.value(threshold, { ...defaultOptions, snapshotThreshold: entries });
  expect([every(8), every(1)]).toEqual(['8 entries', '1 entry']);
});
