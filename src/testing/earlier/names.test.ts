/** Names used in URLs, scenario files, tasks and browser storage must keep their meaning in every later version. */
import { expect, it } from 'vitest';
import { findKnownBug } from '../../bugs/zoo.ts';
import { invariants } from '../../checking/invariants.ts';
import { challengeLessons, courseLessons, findTheBugLessons, lecturePlans } from '../../scenarios/course.ts';
import { comparisonPresets } from '../../scenarios/comparisons.ts';
import { libraryScenarios } from '../../scenarios/library.ts';
import { knownBugScenarios } from '../../scenarios/scenarioZoo.ts';
import { studentActionKinds } from '../../session/homework/task.ts';
import lessonSteps from './lessonSteps.json' with { type: 'json' };
import names from './names.json' with { type: 'json' };

const idsOf = (all: readonly { readonly id: string }[]): string[] => all.map(({ id }) => id);

it.each<[where: string, earlier: readonly string[], now: readonly string[]]>([
  ['#scenario=', names.scenario, idsOf(libraryScenarios)],
  ['#bug=', names.bug, idsOf(knownBugScenarios)],
  ['#comparison=', names.comparison, idsOf(comparisonPresets)],
  ['#lesson=', names.lesson, idsOf([...courseLessons, ...challengeLessons, ...findTheBugLessons])],
  ['#talk=', names.talk.map(String), lecturePlans.map(({ minutes }) => String(minutes))],
  ['properties that a task asks for', names.properties, invariants.map(({ property }) => property)],
  ['actions that a task allows', names.actions, studentActionKinds],
])('all earlier names still exist for %s', (_where, earlier, now) => {
  expect(earlier.filter((name) => !now.includes(name))).toEqual([]);
});

it('lesson steps keep their numbers, which URLs and saved progress use', () => {
  for (const [lesson, earlier] of Object.entries(lessonSteps)) {
    const now = courseLessons.find(({ id }) => id === lesson)?.steps.map(({ kind, run }) => `${kind}: ${run.name}`);
    expect(now?.slice(0, earlier.length), lesson).toEqual(earlier);
  }
});

it('known bugs keep their numbers and names', () => {
  for (const [number, name] of Object.entries(names.bugs))
    expect([findKnownBug(number)?.name, findKnownBug(name)?.name]).toEqual([name, name]);
});
