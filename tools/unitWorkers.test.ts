/** Tests the number of Vitest workers that results from vite.config.ts. A wrong number fails no other test, but slows them all. */
import { availableParallelism } from 'node:os';
import { expect, test } from 'vitest';
import { createVitest } from 'vitest/node';

/** Returns the number of workers that Vitest would start for each of its projects. */
async function workersByProject(commandLine: { maxWorkers?: number }): Promise<Record<string, unknown>> {
  const vitest = await createVitest({ watch: false, ...commandLine });
  try {
    return Object.fromEntries(vitest.projects.map(({ name, config }) => [name, config.maxWorkers]));
  } finally {
    await vitest.close();
  }
}

test('the unit tests use every core', async () => {
  expect(await workersByProject({})).toEqual({ node: availableParallelism(), dom: availableParallelism() });
});

test('--maxWorkers reaches every project', async () => {
  expect(await workersByProject({ maxWorkers: 1 })).toEqual({ node: 1, dom: 1 });
});
