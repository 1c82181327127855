import { expect, it } from 'vitest';
import { course } from '../../scenarios/course.ts';
import { keptStep, lessonSegment } from '../../session/lessons/lessonRun.ts';
import { createPageWith } from '../../session/page/playgroundPage.ts';
import { Bench, settled } from '../../session/page/testBench.ts';
import { hurry } from './storyWalk.ts';

it('jumps to the end of an outcome right after Again, before the engine has gone back', async () => {
  const lesson = course.find(({ id }) => id === 'first-election');
  const step = lesson?.steps[3];
  if (lesson === undefined || step?.kind !== 'predict') throw new Error('this step asks nothing');
  const segment = lessonSegment(step.run, step.at, step.until);
  const page = createPageWith(new Bench());
  await page.openKept(keptStep({ lesson, at: 3, segment, shown: 'outcome', ended: true }));
  expect(hurry(page)).toBe(false);

  page.first.seekEvent(segment.from, step.at);
  page.play();
  expect(hurry(page)).toBe(true);
  await settled();
  expect(page.first.store.getState().frame).toMatchObject({ eventCount: segment.to, time: segment.time });
});
