/** One of each kind of content, played to its ending on a phone, with motion. */
import { challenges, course, findTheBug } from '../../src/scenarios/course.ts';
import { finger, openLesson, playLesson } from '../support/lessons.ts';
import { playStory, shippedStory } from '../support/stories.ts';
import { test } from '../support/test.ts';
import { Visitor } from '../support/visitor.ts';
import { solveAndGoOn, writePlaces } from '../support/writeCourse.ts';

test.use({ reducedMotion: 'no-preference' });
test.describe.configure({ timeout: 300_000 });

for (const key of ['scenario/raftos-lab', 'scenario/figure-8-overwritten', 'bug/lease-never-ends', 'comparison/pre-vote']) {
  test(key, async ({ page }) => playStory(await Visitor.arrive(page, finger), shippedStory(key)));
}

for (const lesson of [course, challenges, findTheBug].flatMap((list) => list.slice(0, 1))) {
  test(lesson.id, async ({ page }) => {
    const visitor = await Visitor.arrive(page, finger);
    await openLesson(visitor, lesson);
    await playLesson(visitor, lesson);
  });
}

test('the first two exercises of Write Raft', async ({ page }) => {
  const visitor = await Visitor.arrive(page, finger);
  await visitor.open('Course');
  await visitor.press(/^0 One rule/);
  for (const place of writePlaces.slice(0, 2)) await solveAndGoOn(visitor, place);
});
