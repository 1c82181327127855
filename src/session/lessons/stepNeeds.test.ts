import { describe, expect, it } from 'vitest';
import { course } from '../../scenarios/course.ts';
import type { CommandType } from '../../trace/command.ts';
import { acted } from './lessonRun.ts';
import { stepNeeds, type StepNeeds } from './practice.ts';

/** Where the calm page has each command. A task that takes another one needs a place for it first. */
const places: Partial<Record<CommandType, keyof StepNeeds>> = {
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

describe.each(course)('$name', (lesson) => {
  const needs = lesson.steps.map((_, at) => stepNeeds(lesson, at));

  it('has on the page what solves its task, and no tools where it asks or tells', () => {
    for (const [at, step] of lesson.steps.entries()) {
      if (step.kind === 'do') {
        const { commands, begun } = acted(step.run, step.at, step.solve);
        for (const { command } of commands.slice(begun)) expect(needs[at]).toHaveProperty(places[command.type] ?? command.type, true);
      } else if (step.kind !== 'play') expect(needs[at]).toMatchObject({ acts: false, client: false, tools: false });
      // The form stands under the side, and nothing moves between a question and its answer.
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
])('beside every step of %s: %s', (id, side) => {
  const sides = course.filter((lesson) => lesson.id === id).flatMap((lesson) => lesson.steps.map((_, at) => stepNeeds(lesson, at).side));
  expect(new Set(sides)).toEqual(new Set([side]));
});
