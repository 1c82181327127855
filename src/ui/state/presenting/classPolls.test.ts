import { beforeEach, expect, it } from 'vitest';
import { filterValidMapEntries } from '../persistentStore.ts';
import { isPollList, setPollHandCount, clearPolls, startNewPoll, currentPoll, pollsFor } from './classPolls.ts';

beforeEach(() => void clearPolls());
const began = Date.now() - 1000;

it('stores a hand count for each answer, and keeps the previous poll when a new one starts', () => {
  setPollHandCount('figure-8 1', { answer: 0, of: 3, began }, 17);
  setPollHandCount('figure-8 1', { answer: 2, of: 3, began }, 5000);
  expect(currentPoll(pollsFor('figure-8 1'), began)?.hands).toEqual([17, 0, 999]);
  startNewPoll('figure-8 1', began);
  startNewPoll('figure-8 1', began);
  setPollHandCount('figure-8 1', { answer: 1, of: 3, began }, 4);
  expect(pollsFor('figure-8 1').map(({ hands }) => hands)).toEqual([
    [17, 0, 999],
    [0, 4, 0],
  ]);
});

it('a poll from an earlier presentation is not the current poll', () => {
  setPollHandCount('figure-8 1', { answer: 0, of: 2, began }, 3);
  const later = Date.now() + 1;
  expect(currentPoll(pollsFor('figure-8 1'), later)).toBeNull();
});

it('reads only the valid entries of saved polls', () => {
  const good = [{ at: 7, hands: [1, 2] }];
  expect(filterValidMapEntries({ good, a: 'x', b: [{ at: 7 }], c: [{ at: 7, hands: [-1] }], d: [null] }, isPollList)).toEqual({ good });
});
