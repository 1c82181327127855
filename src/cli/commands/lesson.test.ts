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

async function check(lesson: object): Promise<{ code: number; errors: string[] }> {
  const file = join(folder, 'lesson.json');
  writeFileSync(file, JSON.stringify(lesson));
  const errors: string[] = [];
  return {
    code: await runWith(printLessonCommand, [file], { print: () => undefined, printError: (line) => void errors.push(line) }),
    errors,
  };
}

const withStep = (number: number, change: object) => ({
  ...figure7,
  steps: figure7.steps.map((step, i) => (i + 1 === number ? { ...step, ...change } : step)),
});
const reasons = Object.fromEntries(['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7', 'nobody'].map((id) => [id, 'Look at its role.']));

it.each([
  [2, { options }, /^Step 2: Exactly one "when" must hold at \d+ ms, but 2 do\.$/],
  [2, { options: undefined, node: { role: 'follower' }, reasons }, /^Step 2: At most one node may match "node" at \d+ ms, but 6 do: S2, /],
  [5, { ways: [[{ run: 1 }]] }, /^Step 5: Way 1 doesn’t complete the task\.$/],
  [5, { misses: [[{ campaign: 'S5' }, { run: 200 }]] }, /^Step 5: Miss 1 completes the task\.$/],
  [5, { tooLate: { S1: { up: true } } }, /^Step 5: "tooLate" already holds/],
])('a lesson whose step %i doesn’t work as written fails', async (number, change, problem) => {
  expect(await check(withStep(number, change))).toEqual({ code: 1, errors: [expect.stringMatching(problem)] });
});

it.each([
  [{ expect: { leader: 'S2' } }, 'expected "S2", got "S1"'],
  [{ restart: 'S1' }, 'had nothing to do'],
])('a lesson fails if its run ends with %j', async (last, problem) => {
  const run = figure7.runs['figure 7'];
  expect(await check({ ...figure7, runs: { 'figure 7': { ...run, steps: [...run.steps, last] } } })).toEqual({
    code: 1,
    errors: [expect.stringMatching(`^The run of step 1: .*${problem}`)],
  });
});

it('refuses a step that would take minutes to simulate', async () => {
  expect(await check(withStep(1, { until: 1e9 }))).toEqual({ code: 2, errors: [expect.stringContaining('600000')] });
});
