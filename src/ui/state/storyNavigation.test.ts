import { describe, expect, it } from 'vitest';
import { courseLessons } from '../../scenarios/course.ts';
import figure8 from '../../scenarios/library/figure-8-overwritten.json' with { type: 'json' };
import type { RunStory } from '../../session/contract/runStory.ts';
import { makeFrame } from '../../session/facts/frame.testkit.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from '../../session/lessons/lessonRun.ts';
import { createPlaygroundPage } from '../../session/page/playgroundPage.ts';
import { FakeBrowser, waitForEngines } from '../../session/page/fakeBrowser.testkit.ts';
import { filterValidMapEntries } from './persistentStore.ts';
import { type StoryBookmark, createStoryBookmark, skipLessonAnswerPlayback, isBookmark, isStoryFinished } from './storyNavigation.ts';

it('jumps to the end of an outcome right after Again, before the engine has gone back', async () => {
  const lesson = courseLessons.find(({ id }) => id === 'first-election');
  const step = lesson?.steps[3];
  if (lesson === undefined || step?.kind !== 'predict') throw new Error('this step asks nothing');
  const segment = simulateLessonSegment(step.run, step.at, step.until);
  const page = createPlaygroundPage(new FakeBrowser());
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at: 3, segment, shown: 'outcome', ended: true }));
  expect(skipLessonAnswerPlayback(page)).toBe(false);

  page.first.seekEvent(segment.from, step.at);
  page.play();
  expect(skipLessonAnswerPlayback(page)).toBe(true);
  await waitForEngines();
  expect(page.first.store.getState().frame).toMatchObject({ eventCount: segment.to, time: segment.time });
});

const chapter = (event: number) => ({ name: 'x', text: ['y'], look: [], until: { event, time: 0 } });
const story: RunStory = {
  name: 'x',
  description: null,
  cites: [],
  level: 1,
  speed: null,
  ending: null,
  violations: [],
  document: '{}',
  changed: false,
  chapters: [chapter(3), chapter(6), chapter(9)],
  end: { event: 9, time: 0 },
};
const at = (eventCount: number, before?: StoryBookmark) =>
  createStoryBookmark({ story, frame: { ...makeFrame([]), eventCount, branch: 0 } }, 5, before);

describe('a story’s bookmark', () => {
  it('points to the start of the current chapter', () => {
    expect(at(0)).toBeNull();
    expect(at(2)).toEqual({ chapter: 1, of: 3, from: { event: 0, time: 0 }, seen: false, at: 5 });
    expect(at(3)).toMatchObject({ chapter: 2, from: { event: 3 }, seen: false });
    expect(at(9)).toMatchObject({ chapter: 3, from: { event: 6 }, seen: true });
  });

  it('stays marked as seen when the story is restarted', () => {
    expect(at(1, at(9) ?? undefined)).toMatchObject({ chapter: 1, seen: true });
  });

  it('is null for a modified run', () => {
    expect(createStoryBookmark({ story: { ...story, changed: true }, frame: { ...makeFrame([]), eventCount: 4 } }, 5)).toBeNull();
  });
});

describe('saved progress', () => {
  it('is read without its invalid entries', () => {
    const good = at(4);
    expect(filterValidMapEntries({ 'scenario/a': good, b: { ...good, from: 3 }, c: { ...good, of: null }, d: 7 }, isBookmark)).toEqual({
      'scenario/a': good,
    });
  });
});

it('Play restarts a finished manual story, unless the user has continued its run', async () => {
  const page = createPlaygroundPage(new FakeBrowser());
  await page.openScenario(JSON.stringify(figure8), '');
  page.seekEnd();
  await waitForEngines();
  expect(isStoryFinished(page.first.store.getState())).toBe(true);
  await page.first.command({ type: 'crash', node: 'S5' });
  await waitForEngines();
  expect(isStoryFinished(page.first.store.getState())).toBe(false);
});
