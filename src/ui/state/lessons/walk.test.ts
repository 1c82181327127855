import { beforeEach, expect, it } from 'vitest';
import { entriesIn } from '../shared.ts';
import { clearProgress, isProgress, keepProgress, progressOf } from './walk.ts';

beforeEach(clearProgress);

it('keeps which steps were done, the last one looked at, and the fewest actions', () => {
  keepProgress('figure-8', { step: 3 });
  keepProgress('figure-8', { done: 3, actions: 5 });
  keepProgress('figure-8', { done: 3, actions: 7 });
  keepProgress('figure-8', { done: 1, finished: true });
  expect(progressOf('figure-8')).toMatchObject({ done: [3, 1], step: 3, finished: true, actions: 5 });
  expect(progressOf('figure-7')).toBeNull();
});

it('reads what it can of what somebody has kept', () => {
  const good = { done: [0, 1], step: 2, finished: false, at: 7 };
  const bad = { a: { ...good, done: 'all' }, b: { ...good, step: -1 }, c: null, d: { ...good, actions: 1.5 }, e: { ...good, at: 'now' } };
  expect(entriesIn({ good, ...bad }, isProgress)).toEqual({ good });
});
