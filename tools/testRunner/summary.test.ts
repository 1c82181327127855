import { expect, test } from 'vitest';
import { suites } from './suites.mjs';
import { describeSkippedTests, listFailedTests } from './summary.mjs';

function progressOf(name: string, output: string, job = { args: ['a.test.ts', 'b.test.ts', 'c.test.ts', '--silent'], isFull: true }) {
  const framework = suites.find((suite) => suite.name === name)?.framework;
  return [framework?.progress(output, job), framework?.failures(output)];
}

test('one sentence names every browser and test that was left out, and what would install them', () => {
  const browsers = [
    { title: 'Firefox', packages: ['firefox-esr'] },
    { title: 'WebKit', packages: ['webkit2gtk-driver', 'xvfb'] },
  ];
  const sentence = describeSkippedTests(browsers, [
    { id: 'a', outcome: 'skipped', file: 'signals.test.ts' },
    { id: 'b', outcome: 'skipped', file: 'signals.test.ts' },
    { id: 'c', outcome: 'passed', file: 'log.test.ts' },
    { id: 'Firefox', outcome: 'skipped' },
  ]);
  expect(sentence).toMatch(/Firefox and WebKit.*apt-get install firefox-esr webkit2gtk-driver xvfb.* 2 tests of signals\.test\.ts that/);
  expect(sentence).not.toMatch(/\. |\n/);
});

test('there is no skip message if everything ran, and it points to the README if there is no package to install', () => {
  expect(describeSkippedTests([], [{ id: 'a', outcome: 'passed', file: 'log.test.ts' }])).toBeNull();
  expect(describeSkippedTests([{ title: 'WebKit', packages: [] }], [])).toMatch(/WebKit.*tools\/README\.md/);
});

test('progress counts finished files and tests, and names those that failed', () => {
  const unit =
    ' ✓  node  src/a.test.ts (3 tests) 5ms\n     ✓ a slow test  400ms\n ❯ |dom| src/b.test.ts (1 test | 1 failed) 5ms\n ❯ src/b.test.ts:3:5\n';
  expect(progressOf('unit', unit)).toEqual(['2 of 3 files', ['src/b.test.ts (1 test | 1 failed)']]);
  const e2e = 'Running 9 tests using 2 workers\n\n  ✓   1 [desktop] › a (1s)\n  ✘   2 [mobile] › b (2s)\n';
  expect(progressOf('e2e', e2e)).toEqual(['2 of 9 tests', ['[mobile] › b (2s)']]);
});

const totalOf = (isFull: boolean, ...args: string[]) => Number(/of (\d+)/.exec(String(progressOf('unit', '', { args, isFull })[0]))?.[1]);

test('the progress total includes full-only test files only in the full tier', () => {
  expect(totalOf(false)).toBeGreaterThan(100);
  expect(totalOf(true)).toBeGreaterThan(totalOf(false));
});

test('the progress total counts only the files of the selected project', () => {
  const [node, dom] = [totalOf(false, '--project=node'), totalOf(false, '--project=dom')];
  expect(node + dom).toBe(totalOf(false));
  expect(dom).toBeLessThan(node);
});

test('the summary names at most ten failed tests, each on one line', () => {
  const failed = Array.from({ length: 12 }, (_, i) => ({ id: `a.test.ts case ${i}\nmore`, outcome: 'failed' as const }));
  const passed = { id: 'b', outcome: 'passed' } as const;
  expect(listFailedTests([passed])).toEqual([]);
  expect(listFailedTests([passed, ...failed.slice(0, 1)])).toEqual(['Failed:', '  ✘ a.test.ts case 0']);
  expect(listFailedTests(failed).slice(10)).toEqual(['  ✘ a.test.ts case 9', '  and 2 more']);
});

test('the summary gives each command that reruns failed tests once', () => {
  const rerun = 'npm run unit -- a.test.ts';
  const failed = ['a', 'b'].map((id) => ({ id, outcome: 'failed' as const, rerun }));
  expect(listFailedTests(failed)).toEqual(['Failed:', '  ✘ a', '  ✘ b', 'To run them again:', `  ${rerun}`]);
});
