import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { printLessonCommand } from '../commands/lesson.ts';
import { parseLinkArgument } from '../commands/serve.ts';
import { runScenarioFileCommand } from '../commands/scenario.ts';
import { runWith } from '../parser/command.testkit.ts';

const folder = mkdtempSync(join(tmpdir(), 'names-'));
beforeAll(() => void vi.spyOn(process, 'cwd').mockReturnValue(folder));
afterAll(() => {
  vi.restoreAllMocks();
  rmSync(folder, { recursive: true });
});

async function call(command: typeof runScenarioFileCommand, name: string) {
  let [stdout, stderr] = ['', ''];
  const status = await runWith(command, [name], {
    print: (text) => (stdout += text),
    printError: (line) => (stderr += `${line}\n`),
  });
  return { status, stdout, stderr };
}

it.each([
  ['figure-8-overwritten', 0],
  ['commits-old-term', 1],
  ['pre-vote', 0],
])('scenario %s runs the bundled scenario, and exits with %i', async (name, status) => {
  expect(await call(runScenarioFileCommand, name)).toMatchObject({ status, stdout: expect.stringContaining('"traceHash"') as string });
});

it.each(['first-election', 'elect-s4', 'find-1'])('lesson %s plays the bundled lesson', async (name) => {
  expect(await call(printLessonCommand, name)).toEqual({ status: 0, stdout: expect.stringMatching(/^\d+ .+\n\n1 /) as string, stderr: '' });
});

it('a local file takes precedence over a bundled scenario of the same name, but a folder doesn’t', async () => {
  writeFileSync(join(folder, 'dict'), '{"version": 1, "cluster": {"nodes": ["mine"]}}');
  mkdirSync(join(folder, 'transfer'));
  expect((await call(runScenarioFileCommand, 'dict')).stdout).toContain('"mine"');
  expect((await call(runScenarioFileCommand, 'transfer')).status).toBe(0);
});

it.each([
  [runScenarioFileCommand, 'figure-8-overwriten', 'did you mean "figure-8-overwritten"'],
  [printLessonCommand, 'first-elections', 'did you mean "first-election"'],
  [printLessonCommand, 'xyzzy', 'lesson --list'],
  [printLessonCommand, 'first-election.json', 'There is no file first-election.json'],
])('an unknown name is an error with a hint: %#', async (command, name, hint) => {
  expect(await call(command, name)).toEqual({ status: 2, stdout: '', stderr: expect.stringContaining(hint) as string });
});

it.each(['#lesson=a-write', '#write', '#write=stand', '#bug=half-is-enough&at=12', '#ask', '#talk=50', '#v1.r.abc'])(
  '%s is parsed as a link, alone or in a URL',
  (address) => {
    expect([parseLinkArgument(address), parseLinkArgument(`https://example.org/raft/${address}`)]).toEqual([address, address]);
  },
);

it.each(['write', 'a#write', '#notes.log', '#writer.log'])('%s isn’t parsed as a link', (name) => {
  expect(parseLinkArgument(name)).toBeNull();
});
