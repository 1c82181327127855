import { beforeEach, expect, it } from 'vitest';
import { filterValidMapEntries } from '../persistentStore.ts';
import { clearCourseProgress, isLessonProgress, saveLessonProgress, lessonProgressOf } from './lessonNavigation.ts';

beforeEach(() => void clearCourseProgress());

it('keeps which steps were done, the last one looked at, and the fewest actions', () => {
  saveLessonProgress('figure-8', { step: 3 });
  saveLessonProgress('figure-8', { done: 3, actions: 5 });
  saveLessonProgress('figure-8', { done: 3, actions: 7 });
  saveLessonProgress('figure-8', { done: 1, finished: true });
  expect(lessonProgressOf('figure-8')).toMatchObject({ done: [3, 1], step: 3, finished: true, actions: 5 });
  expect(lessonProgressOf('figure-7')).toBeNull();
});

it('reads only the valid entries of saved progress', () => {
  const good = { done: [0, 1], step: 2, finished: false, at: 7 };
  const bad = { a: { ...good, done: 'all' }, b: { ...good, step: -1 }, c: null, d: { ...good, actions: 1.5 }, e: { ...good, at: 'now' } };
  expect(filterValidMapEntries({ good, ...bad }, isLessonProgress)).toEqual({ good });
});
