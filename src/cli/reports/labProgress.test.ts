import { expect, it } from 'vitest';
import { LabProgressLine } from './labProgress.ts';

it('the progress line shows compilation, then the longest-running test', () => {
  let now = 500;
  const progress = new LabProgressLine(() => now);
  now += 12_000;
  expect(progress.describe()).toMatch(/^Compiling \(12 s\)/);
  progress.total = 4;
  for (const test of ['TestA', 'TestB']) progress.start(test, 1);
  progress.start('TestA', 2);
  progress.finish('TestA', 1);
  now += 3000;
  expect(progress.describe()).toBe('1 of 4 runs passed. Running TestB (3 s) and 1 more');
});
