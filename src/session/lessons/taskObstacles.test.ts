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
  ['why-agree-at-all', null, []],
  ['why-agree-at-all', 'Its client gets OK', [{ type: 'crash', node: 'S1' }]],
  ['cut-in-two', 'Its client gets OK', [{ type: 'crash', node: 'S1' }]],
  ['the-limits', 'The client gets OK', [{ type: 'crash', node: 'S1' }]],
  ['deaf-leader', 'All three are running, and S1 never crashed', [{ type: 'crash', node: 'S1' }]],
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

it.each([
  ['cut-in-two', /^It gets OK while/],
  ['what-the-client-sees', /isn’t Ann’s/],
  ['figure-7', /^All seven/],
  ['deaf-leader', /^No node has asked|^S1 has committed nothing new/],
  ['lose-a-write', /^S1 has deleted a write/],
  ['majority-lost', /a different entry 2/],
])('%s is a dead end after each miss, and at no step of a solution', (lesson, goal) => {
  const { task } = attempt(lesson);
  const play = (steps: readonly ScenarioStep[]) => simulateLessonActions(task.run, task.at, steps);
  for (const way of [task.solve, ...task.ways]) {
    for (let length = 0; length <= way.length; length += 1) expect(findRuledOutGoal(task, play(way.slice(0, length)))).toBeNull();
  }
  const misses = task.misses.map(play).filter((seen) => findTampering(task, seen) === null);
  expect(misses).not.toEqual([]);
  expect(misses.map((seen) => findRuledOutGoal(task, seen))).toEqual(misses.map(() => expect.stringMatching(goal)));
});

it.each([
  ['cut-in-two', /^It gets OK while/],
  ['the-limits', /^S3 doesn’t have/],
])('%s is a dead end after only waiting', (lesson, goal) => {
  const { task } = attempt(lesson);
  expect(findRuledOutGoal(task, simulateLessonActions(task.run, task.at, [{ kind: 'run', byMs: 2000 }]))).toMatch(goal);
});

it('figure-8 is a dead end once another entry 2 is committed', () => {
  const { task, steps } = attempt('figure-8', { type: 'crash', node: 'S1' }, restart('S5'), { type: 'heal', links: null });
  const andWait = (command: RunCommand): ScenarioStep[] => [
    { kind: 'command', command },
    { kind: 'run', byMs: 100 },
  ];
  const campaign = andWait({ type: 'campaign', node: 'S5' });
  const write = andWait({ type: 'propose', to: 'S5', command: { set: ['y', '1'] } });
  const seen = simulateLessonActions(task.run, task.at, [...steps, ...campaign, ...campaign, ...write]);
  expect(findRuledOutGoal(task, seen)).toMatch(/the next leader has entry 2/);
});
