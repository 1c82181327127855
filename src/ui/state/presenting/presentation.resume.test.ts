// Tests what a presentation keeps when the teacher leaves it and presents again, or goes back in a lecture.

import { afterEach, expect, it, vi } from 'vitest';
import { FakeBrowser } from '../../../session/page/fakeBrowser.testkit.ts';
import { createPlaygroundPage } from '../../../session/page/playgroundPage.ts';
import { isLessonSummaryShown, openLesson } from '../lessons/lessonNavigation.ts';
import { beginPresentation, endPresentation, openLectureByLength, performPresenterAction, presentationStore } from './presentation.ts';

const MINUTE_MS = 60_000;
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

/** Presents the 50-minute lecture from minute 0 to minute 40. */
async function interruptLecture() {
  vi.stubGlobal('matchMedia', () => ({ matches: true }));
  const now = vi.spyOn(Date, 'now').mockReturnValue(0);
  const page = createPlaygroundPage(new FakeBrowser());
  await openLectureByLength(page, '50');
  beginPresentation(page);
  now.mockReturnValue(40 * MINUTE_MS);
  endPresentation(page);
  const presentAt = (minute: number) => {
    now.mockReturnValue(minute * MINUTE_MS);
    beginPresentation(page);
    const { began, plan } = presentationStore.getState();
    return { firstMinute: began / MINUTE_MS, plan: plan?.minutes ?? null };
  };
  return { page, presentAt };
}

it('continues after a short interruption', async () => {
  expect((await interruptLecture()).presentAt(45)).toEqual({ firstMinute: 0, plan: 50 });
});

it('starts anew after half an hour', async () => {
  expect((await interruptLecture()).presentAt(70)).toEqual({ firstMinute: 70, plan: null });
});

it('continues a lecture in another lesson', async () => {
  const { page, presentAt } = await interruptLecture();
  await openLesson(page, 'figure-8', 0);
  expect(presentAt(45)).toEqual({ firstMinute: 0, plan: 50 });
});

it('without a lecture, continues only in the same lesson', async () => {
  const { page, presentAt } = await interruptLecture();
  presentAt(70);
  endPresentation(page);
  expect(presentAt(71).firstMinute).toBe(70);
  endPresentation(page);
  await openLesson(page, 'figure-8', 0);
  expect(presentAt(72).firstMinute).toBe(72);
});

it('starts anew when a lecture is chosen again', async () => {
  const { page, presentAt } = await interruptLecture();
  await openLectureByLength(page, '50');
  expect(presentAt(45)).toEqual({ firstMinute: 45, plan: 50 });
});

it('goes back from a lesson’s first slide to the summary of the lecture’s previous lesson', async () => {
  const { page, presentAt } = await interruptLecture();
  await openLesson(page, 'cut-in-two', 0);
  presentAt(45);
  performPresenterAction(page, 'previous');
  await expect.poll(() => isLessonSummaryShown('a-write')).toBe(true);
  expect(page.first.store.getState().story?.lesson?.id).toBe('a-write');
});

it('goes back from a summary to the task’s solution, and then to the task', async () => {
  const { page, presentAt } = await interruptLecture();
  await openLesson(page, 'first-election', 4);
  presentAt(45);
  const leaders = () => page.first.store.getState().frame.nodes.flatMap(({ id, role }) => (role === 'leader' ? id : []));
  performPresenterAction(page, 'next');
  await expect.poll(leaders).toEqual(['S4']);
  performPresenterAction(page, 'next');
  await expect.poll(() => isLessonSummaryShown('first-election')).toBe(true);
  performPresenterAction(page, 'previous');
  await expect.poll(() => [isLessonSummaryShown('first-election'), page.store.getState().pending, leaders()]).toEqual([false, 0, ['S4']]);
  performPresenterAction(page, 'previous');
  await expect.poll(leaders).toEqual([]);
});
