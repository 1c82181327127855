import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import figure7 from '../../scenarios/lessons/10-figure-7.json' with { type: 'json' };
import { runWith } from '../parser/command.testkit.ts';
import { printLessonCommand } from './lesson.ts';

const folder = mkdtempSync(join(tmpdir(), 'lesson-'));
afterAll(() => rmSync(folder, { recursive: true }));

const options = ['Yes', 'No'].map((text) => ({ text, when: { S1: { up: true } }, because: 'It is up.' }));

it.each([
  [2, { options }, /^Step 2: Exactly one "when" must hold at \d+ ms, but 2 do\.$/],
  [5, { ways: [[{ run: 1 }]] }, /^Step 5: Way 1 doesn’t complete the task\.$/],
  [5, { misses: [[{ campaign: 'S5' }, { run: 200 }]] }, /^Step 5: Miss 1 completes the task\.$/],
])('a lesson whose step %i doesn’t work as written fails', async (number, change, problem) => {
  const file = join(folder, 'lesson.json');
  writeFileSync(
    file,
    JSON.stringify({ ...figure7, steps: figure7.steps.map((step, i) => (i + 1 === number ? { ...step, ...change } : step)) }),
  );
  const errors: string[] = [];
  expect(await runWith(printLessonCommand, [file], { print: () => undefined, printError: (line) => void errors.push(line) })).toBe(1);
  expect(errors).toEqual([expect.stringMatching(problem)]);
});
