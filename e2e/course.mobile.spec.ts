/** Lessons on a phone, by touch. */
import { test } from './support/test.ts';
import { course } from '../src/scenarios/course.ts';
import { finger, playLesson } from './support/lessons.ts';
import { Playground } from './support/playground.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' } });

/** Between them they ask in every way there is. */
for (const id of ['first-election', 'old-leader-returns', 'figure-8']) {
  test(`the lesson ${id} by touch`, async ({ page }) => {
    test.slow();
    const lesson = course.find((each) => each.id === id);
    if (lesson === undefined) throw new Error(`no lesson ${id}`);
    const playground = new Playground(page);
    await playLesson(playground, lesson, finger);
  });
}
