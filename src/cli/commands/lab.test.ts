/** Tests what `lab` does without Go. src/testing/labCommand.full.test.ts has the rest. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, describe, expect, it, vi } from 'vitest';
import { LabBuilder } from '../lab/build.ts';
import { findCheckout } from '../lab/checkout.ts';
import { readLabgobMessages } from '../lab/labgob.ts';
import { parseRecording } from '../lab/recording.ts';
import { RunScript } from '../lab/recording.testkit.ts';
import * as runner from '../lab/runTests.ts';
import { scheduleRuns, selectTests } from '../lab/runTests.ts';
import { runWith } from '../parser/command.testkit.ts';
import * as page from '../site/servePage.ts';
import { labCommand } from './lab.ts';

const root = mkdtempSync(join(tmpdir(), 'lab-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => vi.unstubAllEnvs());

it.for([
  [[], 'There is no Raft lab in'],
  [['src/raft/raft.go'], 'The lab’s tester is missing'],
  [['src/raft1/raft.go', 'src/raft1/server.go', 'src/tester1/daemonsrv.go'], 'Go isn’t installed'],
  [['raft.go', 'config.go'], 'Go isn’t installed'],
] as const)('refuses a folder with %j', async ([files, message]) => {
  const dir = mkdtempSync(join(root, 'checkout'));
  for (const file of files) {
    mkdirSync(dirname(join(dir, file)), { recursive: true });
    writeFileSync(join(dir, file), 'type Raft struct {}');
  }
  vi.stubEnv('PATH', root);
  const errors: string[] = [];
  expect(await runWith(labCommand, ['--dir', dir], { printError: (line) => errors.push(line) })).toBe(2);
  expect(errors).toEqual([expect.stringContaining(message)]);
});

it.for(['type (\n\tRole int\n\tRaft struct {}\n)', 'type(Raft struct{})', ' type  Raft\tstruct{}'])('finds the declaration %j', (text) => {
  const dir = mkdtempSync(join(root, 'checkout'));
  writeFileSync(join(dir, 'config.go'), '// Raft struct');
  expect(() => findCheckout(dir)).toThrow('There is no Raft lab');
  writeFileSync(join(dir, 'raft.go'), text);
  expect(findCheckout(dir).testerFiles).toContain('config.go');
});

it.for(['raft.go', 'raft.go/runs'])('refuses --out %s before it runs a test', async (out) => {
  const dir = mkdtempSync(join(root, 'checkout'));
  for (const name of ['raft.go', 'config.go']) writeFileSync(join(dir, name), 'type Raft struct {}');
  vi.stubEnv('PATH', root);
  const errors: string[] = [];
  expect(await runWith(labCommand, ['--dir', dir, '--out', join(dir, out)], { printError: (line) => errors.push(line) })).toBe(2);
  expect(errors).toEqual([expect.stringContaining('is a file')]);
});

it('selects tests by their name or a part of it', () => {
  const tests = ['TestBackup3B', 'TestFigure8', 'TestFigure8Unreliable3C'];
  expect(selectTests(tests, [])).toEqual(tests);
  expect(selectTests(tests, ['Figure8'])).toEqual(['TestFigure8']);
  expect(selectTests(tests, ['3b'])).toEqual(['TestBackup3B']);
  expect(() => selectTests(tests, ['Bakup3B'])).toThrow('did you mean "Backup3B"');
});

it('schedules every test once in order, then prioritises the unreliable-network tests', () => {
  const runs = [...scheduleRuns(['Unreliable', 'Basic'], 8)].map(([test, number]) => `${test[0]}${number}`);
  expect(runs.join(' ')).toBe('U1 B1 U2 U3 U4 U5 U6 B2 U7 U8 B3 B4 B5 B6 B7 B8');
});

it('counts a test as passed if it passes after its recording overflowed', () => {
  expect(parseRecording('{"is":"end","result":"flood"}\n{"is":"end","result":"passed"}\n').end?.result).toBe('passed');
});

it('finds labgob’s messages anywhere in a long output, also across two chunks', async () => {
  const file = join(root, 'output');
  writeFileSync(file, `${'.'.repeat(65_520)}labgob error: lower-case field\n${'.'.repeat(2_000_000)}labgob warning: x\n`);
  expect(await readLabgobMessages(file)).toEqual(['labgob error: lower-case field', 'labgob warning: x']);
});

it('ships its Go files in the package', () => {
  expect((JSON.parse(readFileSync('package.json', 'utf8')) as { files: string[] }).files).toContain('src/cli/lab/go');
});

describe('the options of lab', () => {
  afterEach(() => vi.restoreAllMocks());

  /** Runs the command with stubs for Go and for the page. The lab's only test fails. */
  async function runFailingLab(...args: string[]) {
    const dir = mkdtempSync(join(root, 'checkout'));
    for (const name of ['raft.go', 'config.go']) writeFileSync(join(dir, name), 'type Raft struct {}');
    const outputFile = join(dir, 'output');
    writeFileSync(outputFile, 'printed by the test');
    const fields = ['currentTerm', 'epoch'].map((path) => ({ path, kind: 'int' as const }));
    const lab = { goVersion: '1.25', hasVirtualTime: true, fields, predicates: [], tests: ['TestAgree'] };
    vi.spyOn(LabBuilder.prototype, 'inspect').mockResolvedValue(lab);
    const build = vi.spyOn(LabBuilder.prototype, 'build').mockResolvedValue('lab.exe');
    const failed = { ...new RunScript().judge('no agreement'), test: 'TestAgree', number: 1, outputFile };
    const runTests = vi.spyOn(runner, 'runTests').mockResolvedValue(failed);
    const show = vi.spyOn(page, 'showFailedRun').mockResolvedValue();
    const out = join(dir, 'saved');
    let printed = '';
    expect(await runWith(labCommand, ['--dir', dir, '--out', out, ...args], { print: (text) => (printed += text) })).toBe(1);
    return { printed, out, built: build.mock.lastCall, plan: runTests.mock.lastCall?.[0], pageOptions: show.mock.lastCall?.[1] };
  }

  it('--field and --real-time decide what is built', async () => {
    expect((await runFailingLab()).built).toMatchObject([{ term: 'currentTerm' }, true]);
    expect((await runFailingLab('--field', 'term=epoch', '--real-time')).built).toMatchObject([{ term: 'epoch' }, false]);
  });

  it('--runs, --jobs and --timeout decide how the tests run', async () => {
    const { plan } = await runFailingLab('--runs', '7', '--jobs', '251', '--timeout', '9');
    expect(plan).toMatchObject({ runs: 7, jobs: 251, timeoutSeconds: 9 });
  });

  it('--json prints only JSON, and --out saves the failed run in its folder', async () => {
    const { printed, out } = await runFailingLab('--json');
    expect(JSON.parse(printed)).toMatchObject({ outcome: 'failed', failure: { test: 'TestAgree' } });
    expect(readFileSync(join(out, 'TestAgree.output.txt'), 'utf8')).toBe('printed by the test');
  });

  it.each(['open', 'no-open'])('--port and --%s apply to the page of the failed run', async (flag) => {
    expect((await runFailingLab('--port', '8123', `--${flag}`)).pageOptions).toMatchObject({ port: 8123, [flag]: true });
  });
});
