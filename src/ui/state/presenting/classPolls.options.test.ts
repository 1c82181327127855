import { expect, it } from 'vitest';
import { courseLessons } from '../../../scenarios/course.ts';
import type { PredictionLessonStep } from '../../../scenarios/lesson/lessonDocument.ts';
import { sampleForTestTier } from '../../../testing/sweep.ts';
import { pollOptionsOf, correctOptionIndex } from './classPolls.ts';

const questions = courseLessons.flatMap(({ name, steps }) =>
  steps.filter((step): step is PredictionLessonStep => step.kind === 'predict').map((step) => [`${name}: ${step.question}`, step] as const),
);

it.each(sampleForTestTier(questions, 12))('%s has 3 to 9 distinct poll options, including the correct one', (_name, step) => {
  const choices = pollOptionsOf(step);
  expect(choices.length).toBeGreaterThanOrEqual(3);
  expect(choices.length).toBeLessThanOrEqual(9);
  expect(new Set(choices.map((choice) => JSON.stringify(choice))).size).toBe(choices.length);
  expect(correctOptionIndex(step)).toBeGreaterThanOrEqual(0);
});

it('the correct option’s position varies between numeric questions', () => {
  const places = questions.flatMap(([, step]) => (step.asks.by === 'numbers' ? [correctOptionIndex(step)] : []));
  expect(new Set(places).size).toBeGreaterThan(2);
});
