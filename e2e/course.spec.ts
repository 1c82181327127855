/**
 * The whole course, played to its end by roles and names alone, by right answers and by what people believe. What the page
 * says of an answer is what running on gives.
 */
import { test } from './support/test.ts';
import { course } from '../src/scenarios/course.ts';
import { keys, playLesson } from './support/lessons.ts';
import { Playground } from './support/playground.ts';

test.use({ newcomer: true, contextOptions: { reducedMotion: 'reduce' } });

/** Lessons that share a page. */
const TOGETHER = 6;

for (let from = 0; from < course.length; from += TOGETHER) {
  const part = course.slice(from, from + TOGETHER);
  test(`lessons ${from + 1} to ${from + part.length}`, async ({ page }) => {
    test.setTimeout(300_000);
    const playground = new Playground(page);
    for (const lesson of part) await test.step(lesson.name, () => playLesson(playground, lesson, keys));
  });
}
