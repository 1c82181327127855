import { describe, expect, it } from 'vitest';
import { challengeLessons, courseLessons } from '../../scenarios/course.ts';
import type { TaskLessonStep, ConditionValuePattern, RevealAnswerLessonStep } from '../../scenarios/lesson/lessonDocument.ts';
import { readLessonCondition } from '../../scenarios/lesson/readCondition.ts';
import type { CommandType } from '../../trace/command.ts';
import { conditionHolds } from './conditions.ts';
import { findRulesBehindAnswer, keepMatchingLessonEvents, findTruncatedLogEntries } from './lessonAnswers.ts';
import { simulateLessonActions, simulateLessonSegment } from './lessonRun.ts';
import { buildUnmetGoalPlaceholders, type UnmetGoalPlaceholder } from './practice.ts';
import { lessonStepUiNeeds, type LessonStepUiNeeds } from './stepUiNeeds.ts';

const figure8 = courseLessons.find(({ id }) => id === 'figure-8')?.steps ?? [];
const save = figure8.find((step): step is TaskLessonStep => step.kind === 'do');
const reveal = figure8.find((step): step is RevealAnswerLessonStep => step.kind === 'reveal');
if (save === undefined || reveal === undefined) throw new Error('the lesson has changed');
const goals = save.goals.map(({ when }) => when);

/** The state after `count` steps of the lesson's own solution: a write, 40 ms, a crash, healed links, 2 s. */
const after = (count: number) => simulateLessonActions(save.run, save.at, save.solve.slice(0, count));

describe('placeholders for the unmet goals of Figure 8', () => {
  it.each<[string, number, UnmetGoalPlaceholder[]]>([
    [
      'a current-term entry and the commit of entry 2, at the start',
      0,
      [
        { is: 'entry', node: 'S1', index: 3, term: null },
        { is: 'committed', index: 2 },
      ],
    ],
    [
      'the commit and S1 down, once the entry exists',
      1,
      [
        { is: 'committed', index: 2 },
        { is: 'down', node: 'S1' },
      ],
    ],
    ['S1 down, once it is committed', 2, [{ is: 'down', node: 'S1' }]],
    ['none, once S1 is down', 3, []],
    ['none, once all goals are met', 5, []],
  ])('%s', (_what, steps, expected) => {
    expect(buildUnmetGoalPlaceholders(goals, after(steps))).toEqual(expected);
  });
});

describe('a condition’s placeholders', () => {
  const seen = after(0);
  const ids = seen.nodes.map(({ id }) => id);
  it.each<[ConditionValuePattern, UnmetGoalPlaceholder[]]>([
    [{ S4: { role: 'leader' } }, [{ is: 'leader', node: 'S4' }]],
    [{ S1: { role: 'leader' } }, []],
    [{ S4: { lastIndex: { least: 3 } } }, [{ is: 'entry', node: 'S4', index: 3, term: null }]],
    [{ S5: { entries: { 2: { least: 4 } } } }, [{ is: 'entry', node: 'S5', index: 2, term: null }]],
    [{ S5: { entries: { 2: { not: 3 } } } }, []],
    [
      { every: { entries: { 2: 2 } } },
      [
        { is: 'entry', node: 'S4', index: 2, term: 2 },
        { is: 'entry', node: 'S5', index: 2, term: 2 },
      ],
    ],
    // These conditions don't determine a node, so they have no placeholder.
    [{ some: { role: 'leader', term: { least: 5 } } }, []],
    [{ count: { nodes: { least: 4 }, of: { entries: { 2: 2 } } } }, []],
    [{ any: [{ S4: { role: 'leader' } }, { S2: { role: 'leader' } }] }, []],
    [{ not: { S1: { role: 'leader' } } }, []],
    [{ some: { commitIndex: { least: 2 } } }, [{ is: 'committed', index: 2 }]],
    [{ some: { commitIndex: { least: 1 } }, S4: { role: 'leader' } }, [{ is: 'leader', node: 'S4' }]],
    [{ never: { note: 'commitAdvanced', with: { to: { least: 2 } } }, S4: { role: 'leader' } }, [{ is: 'leader', node: 'S4' }]],
  ])('%j', (condition, expected) => {
    expect(buildUnmetGoalPlaceholders([readLessonCondition({ path: 'when', value: condition }, ids)], seen)).toEqual(expected);
  });

  it('are empty for an unknown node', () => {
    expect(buildUnmetGoalPlaceholders([[{ is: 'node', node: 'S9', facts: { role: 'leader' } }]], seen)).toEqual([]);
  });
});

it('a goal that is met has no placeholders, in every lesson and challenge', () => {
  for (const { steps } of [...courseLessons, ...challengeLessons]) {
    for (const step of steps) {
      if (step.kind !== 'do') continue;
      const solved = simulateLessonActions(step.run, step.at, step.solve);
      expect(
        buildUnmetGoalPlaceholders(
          step.goals.map(({ when }) => when).filter((when) => conditionHolds(when, solved)),
          solved,
        ),
        step.title,
      ).toEqual([]);
    }
  }
});

it('finds the log entries that are truncated during a reveal step', () => {
  expect(findTruncatedLogEntries(reveal).map(({ node, entry: { index, term } }) => [node, index, term])).toEqual([
    ['S3', 2, 2],
    ['S2', 2, 2],
  ]);
});

it('finds the rule events behind an answer in the lesson’s run, and drops them if the user acted earlier', () => {
  const rules = findRulesBehindAnswer(reveal);
  expect(rules.map(({ number, node }) => [number, node])).toEqual([
    [1, 'S1'],
    [2, 'S2'],
  ]);
  expect(keepMatchingLessonEvents(rules, simulateLessonSegment(reveal.run, reveal.at, reveal.until).events)).toEqual(rules);
  expect(keepMatchingLessonEvents(rules, simulateLessonActions(reveal.run, reveal.at, save.solve).events)).toEqual([]);
});

/** The part of the lesson UI that offers each command. A task can only use a command that has a control. */
const places: Partial<Record<CommandType, keyof LessonStepUiNeeds>> = {
  crash: 'acts',
  restart: 'acts',
  campaign: 'acts',
  compact: 'acts',
  transfer: 'acts',
  drop: 'acts',
  propose: 'client',
  read: 'client',
  partition: 'tools',
  heal: 'tools',
  network: 'tools',
  change: 'tools',
};

describe.each(courseLessons)('$name', (lesson) => {
  const needs = lesson.steps.map((_, at) => lessonStepUiNeeds(lesson, at));

  it('shows the controls needed to solve each task, and no controls outside tasks and free play', () => {
    for (const [at, step] of lesson.steps.entries()) {
      if (step.kind === 'do') {
        const { commands, commandsBeforeStart } = simulateLessonActions(step.run, step.at, step.solve);
        for (const { command } of commands.slice(commandsBeforeStart))
          expect(needs[at]).toHaveProperty(places[command.type] ?? command.type, true);
      } else if (step.kind !== 'play') expect(needs[at]).toMatchObject({ acts: false, client: false, tools: false });
      // The client form is below the side panel, and the layout doesn't change between a question and its answer.
      if (needs[at]?.client === true) expect(needs[at].side).not.toBeNull();
      if (step.kind === 'reveal') expect(needs[at]).toEqual(needs[at - 1]);
    }
  });
});

it.each([
  ['first-election', null],
  ['random-timeouts', null],
  ['a-write', 'logs'],
  ['figure-8', 'logs'],
  ['the-lab', 'console'],
])('the side panel of every step of %s is %s', (id, side) => {
  const sides = courseLessons
    .filter((lesson) => lesson.id === id)
    .flatMap((lesson) => lesson.steps.map((_, at) => lessonStepUiNeeds(lesson, at).side));
  expect(new Set(sides)).toEqual(new Set([side]));
});
