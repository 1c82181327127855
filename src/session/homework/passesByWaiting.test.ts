import { expect, it } from 'vitest';
import { HomeworkTestPage } from './class.testkit.ts';
import { countPassesByWaiting } from './passesByWaiting.ts';
import type { TaskGoal } from './task.ts';

it('counts the students who would pass without an action', async () => {
  const page = new HomeworkTestPage();
  await page.open();
  const count = (goal: TaskGoal, ownSeeds: boolean, ms = 1000) =>
    countPassesByWaiting({ start: page.run, goals: [goal], most: { actions: null, ms }, ownSeeds });
  expect(count({ kind: 'leaders', count: 1 }, false)).toEqual({ passed: 1, tried: 1 });
  expect(count({ kind: 'leaders', count: 1 }, true, 10)).toEqual({ passed: 0, tried: 30 });
  expect(count({ kind: 'down', node: 'S1' }, true)).toEqual({ passed: 0, tried: 30 });
  // Each student's first election has one winner, but not the same one.
  const wins = ['S1', 'S2', 'S3'].map((node) => count({ kind: 'leader', node }, true).passed);
  expect(wins.reduce((a, b) => a + b)).toBe(30);
  expect(Math.min(...wins)).toBeGreaterThan(0);
});
