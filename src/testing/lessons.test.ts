/**
 * Plays every lesson and challenge without a page. Each prediction must have exactly one right answer, and each rule shown must
 * really have decided the outcome. Each goal must be reachable in every known way, but not too early or by a near miss. Each
 * find-the-bug exercise must violate what it claims to, with one rule responsible.
 */
import { assert, describe, expect, it } from 'vitest';
import { bugNames } from '../bugs/registry.ts';
import { challengeLessons, courseLessons, findTheBugLessons } from '../scenarios/course.ts';
import type { Scenario } from '../scenarios/decodedScenario.ts';
import { findLessonRunProblems, findLessonStepProblems } from '../cli/reports/lessonProblems.ts';
import { correctAnswerOf, findRulesBehindAnswer } from '../session/lessons/lessonAnswers.ts';
import { conditionHolds } from '../session/lessons/conditions.ts';
import { simulateLessonActions, simulateLessonSegment } from '../session/lessons/lessonRun.ts';
import { readLesson } from '../scenarios/lesson/readLesson.ts';
import cutInTwo from '../scenarios/lessons/06-cut-in-two.json' with { type: 'json' };
import { sampleForTestTier } from './sweep.ts';

it.each([
  ['lesson', courseLessons],
  ['challenge', challengeLessons],
] as const)('every %s has a unique number', (_kind, all) => {
  expect(new Set(all.map(({ number }) => number)).size).toBe(all.length);
});

it('the answer to a drawing question is the log of the node that it asks about', () => {
  const steps = courseLessons.find(({ id }) => id === 'old-leader-returns')?.steps ?? [];
  const drawings = steps.flatMap((step) => (step.kind === 'predict' && step.asks.by === 'drawing' ? [correctAnswerOf(step)] : []));
  // Heartbeats alone delete nothing, so the old leader keeps both entries that nobody else has.
  expect(drawings[0]).toEqual({ by: 'drawing', numbers: [1, 1, 1] });
});

it('a write on the other side of the cut meets none of the goals for x = 1', () => {
  const step = courseLessons.find(({ id }) => id === 'cut-in-two')?.steps.find((each) => each.kind === 'do');
  assert(step?.misses[0]);
  const seen = simulateLessonActions(step.run, step.at, step.misses[0]);
  expect(seen.requests.map(({ status }) => status)).toEqual(['pending', 'ok']);
  expect(step.goals.filter(({ when }) => conditionHolds(when, seen)).map(({ text }) => text)).toEqual([]);
});

describe.each(
  [...sampleForTestTier(courseLessons, 5), ...sampleForTestTier(challengeLessons, 2)].map(
    (lesson) => [`${lesson.number} ${lesson.name}`, lesson] as const,
  ),
)('%s', (_name, { id, steps }) => {
  it('has runs in which every step works', () => {
    expect(findLessonRunProblems(steps)).toEqual([]);
  });

  it.each(steps.map((step, i) => [i + 1, step.kind, step] as const))('step %d (%s)', (_number, _kind, step) => {
    expect(findLessonStepProblems(step)).toEqual([]);
    if (step.kind === 'reveal') expect(() => findRulesBehindAnswer(step)).not.toThrow();
    if (step.kind === 'do') expect([step.ways.length, step.misses.length], 'another way, and a miss').not.toContain(0);
  });

  it('has a task step, and a prediction step unless it is a challenge', () => {
    const wanted = courseLessons.some((lesson) => lesson.id === id) ? ['predict', 'do'] : ['do'];
    expect(steps.map(({ kind }) => kind)).toEqual(expect.arrayContaining(wanted));
  });
});

it('“Cut in two” says that a majority can commit without S1, and it can', () => {
  const solve = [
    {
      partition: [
        ['S1', 'S2', 'S3', 'S4'],
        ['S5', 'S6', 'S7', 'S8', 'S9'],
      ],
    },
    { campaign: 'S5' },
    { run: 60 },
    { propose: { to: 'S5', set: ['x', '2'] } },
    { run: 100 },
  ];
  const task = readLesson({ ...cutInTwo, steps: cutInTwo.steps.map((step) => (step.kind === 'do' ? { ...step, solve } : step)) }).steps.at(
    -1,
  );
  if (task?.kind !== 'do') throw new Error('the lesson should end with a task');
  expect(
    simulateLessonActions(task.run, task.at, task.solve)
      .nodes.find(({ id }) => id === 'S5')
      ?.dict.get('x'),
  ).toBe('2');
  expect(task.after).toContain('without S1');
});

it('no task’s help relies on a keyboard shortcut, which a phone lacks', () => {
  const tasks = [...courseLessons, ...challengeLessons].flatMap(({ steps }) => steps.filter((step) => step.kind === 'do'));
  expect(tasks.flatMap(({ hint, show }) => [hint, show.text]).filter((text) => /[Pp]ress [A-Z]\b/.test(text))).toEqual([]);
});

it('every known bug has a find-the-bug lesson', () => {
  expect(findTheBugLessons.map(({ bug }) => bug.name)).toEqual(bugNames);
});

describe.each(sampleForTestTier(findTheBugLessons, 6).map((hunt) => [hunt.bug.name, hunt] as const))(
  'the find-the-bug lesson for %s',
  (_name, { bug, steps: [show, question] }) => {
    const broken = (run: Scenario): readonly string[] => simulateLessonSegment(run, show.at, show.until).broken;

    it('has exactly one correct answer', () => {
      expect(findLessonStepProblems(question)).toEqual([]);
    });

    // bugZoo.test.ts checks the liveness bugs on these same runs.
    if (bug.breaks === 'Liveness') return;
    it('violates its property with the bug, and nothing without it', () => {
      const { setup } = show.run;
      expect(broken(show.run)).toContain(bug.breaks);
      expect(broken({ ...show.run, setup: { ...setup, cluster: { ...setup.cluster, bugs: [] } } })).toEqual([]);
    });
  },
);

it('every known way to save entry 2 of Figure 8 ticks all goals, in whichever term', () => {
  const step = courseLessons.find(({ id }) => id === 'figure-8')?.steps.find((each) => each.kind === 'do');
  assert(step);
  for (const way of step.ways) {
    const seen = simulateLessonActions(step.run, step.at, way);
    expect(step.goals.filter(({ when }) => !conditionHolds(when, seen))).toEqual([]);
  }
});
