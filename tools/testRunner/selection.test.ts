import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from '../bootstrap.mjs';
import { commandFor, describeSelection, describeUnknownFile, fileArguments } from './selection.mjs';
import { suites } from './suites.mjs';
import type { TestResult } from './tally.mjs';

const suiteNamed = (name: string) => suites.find((suite) => suite.name === name) ?? expect.unreachable();
const [unit, e2e] = [suiteNamed('unit'), suiteNamed('e2e')];

it.each([
  ['time', ['time']],
  ['--project=webkit time', ['time']],
  ['-g reload everywhere', ['everywhere']],
  ['--headed time.spec.ts:4', ['time.spec.ts:4']],
  ['--headed time.spec', ['time.spec']],
  ['--project webkit firefox', []],
  ['--shard=1/2 -g reload', []],
])('of the arguments "%s", these select files: %j', (line, expected) => {
  expect(fileArguments(line.split(' '))).toEqual(expected);
});

it.each([
  ['unit', ['src/raft/rules.test.ts', 'Commit.test.ts:12', 'src/raft', '-t', 'a title']],
  ['unit', ['./src/raft/rules.test.ts', join(root, 'src/raft/rules.test.ts'), 'src\\raft\\rules.test.ts']],
  ['unit', ['realEtcd.full.test.ts', '--exclude=gone.test.ts', '**/gone*.test.ts']],
  ['e2e', ['time.spec.ts:48:1', 'e2e/controls/share.spec.ts', '(time|gone).spec.ts']],
  ['e2e', ['playthrough', 'controls/', String.raw`time\.spec`, '--repeat-each', '3']],
  ['lint', ['gone.test.ts']],
])('%s accepts %j', (name, args) => {
  expect(describeUnknownFile(suiteNamed(name), args, false)).toBeNull();
});

it('a mistyped file is reported, also beside one that exists', () => {
  expect(describeUnknownFile(unit, ['src/raft/rules.test.ts', 'src/raft/comit.test.ts'], false)).toBe(
    'There is no test file "src/raft/comit.test.ts".',
  );
  expect(describeUnknownFile(e2e, ['tiem.spec.ts:48'], false)).toBe('There is no test file "tiem.spec.ts".');
});

it('a mistyped folder and a source file are reported', () => {
  expect(describeUnknownFile(unit, ['src/raft', 'src/simulaton'], false)).toBe('There is no test file "src/simulaton".');
  expect(describeUnknownFile(unit, ['src/raft/rules.ts'], false)).toBe('There is no test file "src/raft/rules.ts".');
});

it('a title whose option npm has removed gets the command with the option', () => {
  expect(describeUnknownFile(unit, ['src/raft', 'earlier term'], false)).toMatch(/: npm run unit -- src\/raft -t 'earlier term'$/);
  expect(describeUnknownFile(e2e, ['time.spec.ts', 'a step'], true)).toMatch(/: FULL=1 npm run e2e -- time.spec.ts -g 'a step'$/);
});

it('the runner fails without running any test if one of the named files is mistyped', () => {
  const args = [join(root, 'tools/test.mjs'), 'unit', 'src/raft/rules.test.ts', 'src/raft/comit.test.ts'];
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([1, '']);
  expect(stderr).toContain('There is no test file "src/raft/comit.test.ts".');
});

it('a file of another suite gets that suite’s command', () => {
  expect(describeUnknownFile(unit, ['time.spec.ts:48'], false)).toBe(
    '"time.spec.ts" belongs to another suite: npm run e2e -- time.spec.ts:48',
  );
  expect(describeUnknownFile(e2e, ['raft/rules.test.ts'], false)).toContain('npm run unit -- raft/rules.test.ts');
});

it('a suggested command quotes its arguments for the shell', () => {
  expect(commandFor(unit, [], false)).toBe('npm run unit');
  expect(commandFor(e2e, ['-g', "it's $x"], true)).toBe(String.raw`FULL=1 npm run e2e -- -g 'it'\''s $x'`);
});

it('a run of the quick tier’s tests says how to include the others', () => {
  const results: TestResult[] = [{ id: 'a', outcome: 'passed', file: 'time.spec.ts' }];
  expect(describeSelection({ suite: e2e, results }, ['time'], false)).toEqual([
    'To include the full tier’s tests: FULL=1 npm run e2e -- time',
  ]);
  expect(describeSelection({ suite: e2e, results }, ['time'], true)).toEqual([]);
  expect(describeSelection({ suite: suiteNamed('browsers'), results }, [], false)).toEqual([]);
  expect(describeSelection({ suite: suiteNamed('types'), results: [] }, [], false)).toEqual([]);
});

it('a run in which no title matches says that no test ran', () => {
  const results: TestResult[] = [
    { id: 'a', outcome: 'skipped', file: 'a.test.ts' },
    { id: 'unit', outcome: 'failed' },
  ];
  expect(describeSelection({ suite: unit, results }, ['-t', 'nothing'], true)).toEqual([
    'No test ran. -t takes a regular expression for the title.',
  ]);
  expect(describeSelection({ suite: unit, results }, [], true)).toEqual(['No test ran.']);
});
