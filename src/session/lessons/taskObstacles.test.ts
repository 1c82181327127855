import { assert, expect, it } from 'vitest';
import { challengeLessons, courseLessons } from '../../scenarios/course.ts';
import type { ScenarioStep } from '../../scenarios/decodedScenario.ts';
import type { RunCommand } from '../../trace/command.ts';
import { simulateLessonActions } from './lessonRun.ts';
import { findRuledOutGoal, findTampering } from './taskObstacles.ts';

function attempt(lesson: string, ...commands: RunCommand[]) {
  const task = [...courseLessons, ...challengeLessons].find(({ id }) => id === lesson)?.steps.find((step) => step.kind === 'do');
  assert(task);
  const steps = commands.map((command): ScenarioStep => ({ kind: 'command', command }));
  return { task, steps, seen: simulateLessonActions(task.run, task.at, steps) };
}

const restart = (node: string): RunCommand => ({ type: 'restart', node });
const cut = (to: string): RunCommand => ({ type: 'cut', links: [{ from: 'S1', to }] });

it.each<[string, string | null, RunCommand[]]>([
  ['keeping-a-leader', 'No link was healed', [{ type: 'heal', links: null }]],
  ['the-disk', null, ['S1', 'S2'].map(restart)],
  ['the-disk', 'One node has stayed down all the time', ['S1', 'S2', 'S3'].map(restart)],
  ['nine-nodes', null, ['S2', 'S3', 'S4'].map(cut)],
  ['nine-nodes', 'At most three cuts', ['S2', 'S3', 'S4', 'S5'].map(cut)],
])('in %s, the goal that is ruled out is %s', (lesson, goal, commands) => {
  const { task, seen } = attempt(lesson, ...commands);
  expect(findRuledOutGoal(task, seen)).toBe(goal);
});

it('allows rewriting a disk only if a solution of the task does', () => {
  const { task, steps, seen } = attempt('the-disk', { type: 'wipe', node: 'S3' });
  expect(findTampering(task, seen)).toBe('disk');
  expect(findTampering({ ...task, solve: steps }, seen)).toBeNull();
});

it.each([
  ['keeps-timer-on-grant', null],
  ['forgets-its-vote', 'bug'],
])('allows only the bugs that the run began with: %s', (bug, found) => {
  const { task, seen } = attempt('nobody-lasts', { type: 'crash', node: 'S1' }, { type: 'restart', node: 'S1', bugs: [bug] });
  expect(findTampering(task, seen)).toBe(found);
});

it.each(['what-the-client-sees', 'figure-7'])('%s is a dead end after each miss, and after no solution', (lesson) => {
  const { task } = attempt(lesson);
  const isDeadEnd = (steps: readonly ScenarioStep[]) => findRuledOutGoal(task, simulateLessonActions(task.run, task.at, steps)) !== null;
  expect([[], task.solve, ...task.ways].map(isDeadEnd)).not.toContain(true);
  expect(task.misses.map(isDeadEnd)).not.toContain(false);
});
