import { spawnSync } from 'node:child_process';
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

it.skipIf(process.platform === 'win32')('after SIGINT, the runner exits only when the suite’s program has finished', () => {
  const program = `
    const running = setInterval(() => undefined, 1000);
    process.on('SIGINT', () => clearInterval(running));
    process.on('exit', () => console.log('program'));
    const runner = process.ppid;
    setInterval(() => process.ppid === runner || process.exit(), 100).unref();
    process.kill(runner, 'SIGINT');`;
  const runner = `
    import { runSuite } from ${JSON.stringify(import.meta.resolve('./runSuite.mjs'))};
    process.on('exit', () => console.log('runner'));
    await runSuite({ name: 'interrupted', command: ['-e', ${JSON.stringify(program)}] }, { args: [], env: {} });
    console.log('next suite');`;
  const { stdout, status } = spawnSync(process.execPath, ['--input-type=module', '-e', runner], { encoding: 'utf8' });
  expect({ stdout, status }).toEqual({ stdout: 'program\nrunner\n', status: 130 });
});

it('two runs of one suite at the same time write different reports', async () => {
  const unit = suites.find(({ name }) => name === 'unit') ?? expect.unreachable();
  const reportFiles = new Set<string>();
  const reportTo = (file: string) => {
    reportFiles.add(file);
    return { args: [], env: {} };
  };
  const suite = { ...unit, command: ['--version'], framework: { ...(unit.framework ?? expect.unreachable()), reportTo } };
  await Promise.all([1, 2].map(() => runSuite(suite, { args: [], env: {}, onOutput: () => undefined })));
  expect(reportFiles.size).toBe(2);
});
