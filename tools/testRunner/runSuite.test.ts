import { expect, it } from 'vitest';
import { runSuite } from './runSuite.mjs';
import { suites } from './suites.mjs';
import type { TestResult } from './tally.mjs';

it.each([
  [{}, 'npm run e2e -- a.spec.ts:7'],
  [{ FULL: '1' }, 'FULL=1 npm run e2e -- a.spec.ts:7'],
])('with the environment %j, a failed test gets the command "%s"', async (env, command) => {
  const e2e = suites.find(({ name }) => name === 'e2e') ?? expect.unreachable();
  const reported: TestResult[] = [
    { id: 'a', outcome: 'failed', filter: ['a.spec.ts:7'] },
    { id: 'b', outcome: 'passed', filter: ['a.spec.ts:9'] },
  ];
  const framework = { ...(e2e.framework ?? expect.unreachable()), results: () => reported };
  const { results } = await runSuite({ ...e2e, command: ['--version'], framework }, { args: [], env, onOutput: () => undefined });
  expect(results.map(({ rerun }) => rerun)).toEqual([command, undefined]);
});
