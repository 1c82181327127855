/**
 * Checks that the page hides its conclusions while a lesson asks for a prediction. Otherwise it would give away the answer to the
 * Figure 8 question in seven places.
 */
import { beforeEach, describe, expect, it } from 'vitest';
import { courseLessons, findTheBugLessons } from '../../scenarios/course.ts';
import { sampleForTestTier } from '../../testing/sweep.ts';
import { clusterHeadlineFacts } from '../facts/headline/headlineFacts.ts';
import type { PageController } from '../contract/page.ts';
import { createPlaygroundPage } from '../page/playgroundPage.ts';
import { FakeBrowser, waitForEngines } from '../page/fakeBrowser.testkit.ts';
import { entryCommitStatus } from '../facts/clusterFacts.ts';
import { findCommitBlocker } from '../facts/entryCopies.ts';
import { findDoomedEntryBlocks } from '../facts/logFacts.ts';
import { lessonStepToSavedRun, simulateLessonSegment } from './lessonRun.ts';
import { correctAnswerOf } from './lessonAnswers.ts';
import { buildLessonConditionContext } from './conditions.ts';

const FRAME_MS = 50;

let bench: FakeBrowser;
let page: PageController;
const state = () => page.first.store.getState();

beforeEach(() => {
  bench = new FakeBrowser();
  page = createPlaygroundPage(bench);
});

const questions = courseLessons.flatMap((lesson) =>
  lesson.steps.flatMap((step, at) => (step.kind === 'predict' ? [[`${lesson.name}: ${step.question}`, lesson, step, at] as const] : [])),
);

describe.each(sampleForTestTier(questions, 4))('%s', (_question, lesson, step, at) => {
  it('opens at the time of the question, with no later events and with conclusions hidden', async () => {
    const shown = simulateLessonSegment(step.run, step.at, step.at);
    expect(await page.openSavedRun(lessonStepToSavedRun({ lesson, at, segment: shown, shown: 'asks' }))).toBeNull();
    const { frame } = state();
    expect(frame).toMatchObject({ hidesConclusions: true, time: step.at, endTime: step.at, endEvents: frame.eventCount });
    expect(clusterHeadlineFacts(frame, state().setup.cluster.options).kind).toBe('asked');
    expect(findDoomedEntryBlocks(frame)).toEqual([]);
    expect(['none', 'asked']).toContain(findCommitBlocker(frame, 'leader').kind);
    expect(buildLessonConditionContext(state())).toEqual({
      nodes: shown.nodes,
      events: [],
      requests: shown.requests,
      broken: expect.any(Array) as string[],
    });
    expect(new Set(buildLessonConditionContext(state()).broken)).toEqual(new Set(shown.broken));
  });

  it('plays smoothly to the outcome in 2 to 5 seconds, and then shows conclusions', async () => {
    const next = lesson.steps[at + 1];
    const [tells, { run, at: from, until }] = next?.kind === 'reveal' ? [at + 1, next] : [at, step];
    const whole = simulateLessonSegment(run, from, until);
    // A reveal may continue past the answer, but never stops before the answer is visible.
    expect(correctAnswerOf({ ...step, until: Math.min(until, step.until) })).toEqual(correctAnswerOf(step));
    await page.openSavedRun(lessonStepToSavedRun({ lesson, at: tells, segment: whole, shown: 'outcome' }));
    expect(state().frame).toMatchObject({ hidesConclusions: true, eventCount: whole.from, endTime: whole.time });
    for (const round of ['at once', 'again']) {
      const { event, time = 0 } = state().story?.lesson?.begins ?? { event: 0 };
      if (round === 'again') page.first.seekEvent(event, time);
      page.play();
      const times: number[] = [];
      for (let ms = 0; ms <= 6000 && page.store.getState().playing; ms += FRAME_MS) {
        await bench.frame(FRAME_MS);
        times.push(page.clock.now());
        // No violation is shown before the answer, which comes at the end.
        if (round === 'at once' && state().frame.eventCount < whole.to) expect(state().frame.invariants).toEqual([]);
      }
      await waitForEngines();
      // Playback reaches the end without pausing at a violation.
      expect(state().frame, round).toMatchObject({ hidesConclusions: false, eventCount: whole.to, time: whole.time });
      expect(buildLessonConditionContext(state()).nodes, round).toEqual(whole.nodes);
      const watched = times.length * FRAME_MS;
      expect(watched, round).toBeGreaterThanOrEqual(2000);
      expect(watched, round).toBeLessThanOrEqual(5000);
      // Time advances in small steps, without jumps.
      expect(times, round).toEqual([...times].sort((a, b) => a - b));
      expect(Math.max(...times.map((time, i) => time - (times[i - 1] ?? from))), round).toBeLessThan((until - from) / 10);
    }
  });
});

it('stepping forward from a question shows conclusions, and stepping back hides them again', async () => {
  const [question] = questions;
  if (question === undefined) throw new Error('no lesson asks');
  const [, lesson, step, at] = question;
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at, segment: simulateLessonSegment(step.run, step.at, step.at), shown: 'asks' }));
  page.stepForward();
  await waitForEngines();
  expect(state().frame.hidesConclusions).toBe(false);
  page.stepBack();
  await waitForEngines();
  expect(state().frame.hidesConclusions).toBe(true);
});

it.each(sampleForTestTier(findTheBugLessons, 1))('$id plays past its violations, to its end within a minute', async (lesson) => {
  const [{ run, at, until }] = lesson.steps;
  const segment = simulateLessonSegment(run, at, until);
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at: 0, segment, shown: 'plain' }));
  page.play();
  for (let ms = 0; ms < 60_000 && page.store.getState().playing; ms += FRAME_MS) await bench.frame(FRAME_MS);
  expect(state().frame.eventCount).toBe(segment.to);
});

it('two different entries that nodes consider committed at one index are both shown as such', async () => {
  const lesson = findTheBugLessons.find(({ bug }) => bug.name === 'commits-log-at-restart') ?? expect.unreachable();
  const [, { run, at }] = lesson.steps;
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at: 1, segment: simulateLessonSegment(run, at, at), shown: 'plain' }));
  const { frame } = state();
  expect(frame.nodes.map((node) => entryCommitStatus(frame, node, 1))).toEqual(['believed', 'believed', 'believed']);
});

it('doesn’t stop at a withheld violation while a comparison hides the lesson', async () => {
  const [, lesson, step, at] = questions.find(([, { id }, , index]) => id === 'why-agree-at-all' && index === 4) ?? expect.unreachable();
  const segment = simulateLessonSegment(step.run, step.at, step.until);
  expect(segment.broken).not.toEqual([]);
  await page.openSavedRun(lessonStepToSavedRun({ lesson, at, segment, shown: 'outcome' }));
  page.first.store.setState({ isStoryHidden: true });
  page.play();
  while (page.store.getState().playing && state().frame.hidesConclusions) await bench.frame(FRAME_MS);
  await waitForEngines();
  expect(state().frame.eventCount).toBeGreaterThanOrEqual(segment.to);
});
