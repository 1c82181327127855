import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { root } from '../bootstrap.mjs';
import {
  mergeTierResults,
  resultsOfPlaywright,
  resultsOfVitest,
  skipsAsFailures,
  type TestResult,
  totalLine,
  withExitCode,
} from './tally.mjs';

const passed = (id: string): TestResult => ({ id, outcome: 'passed' });
const failed = (id: string): TestResult => ({ id, outcome: 'failed' });
const skipped = (id: string): TestResult => ({ id, outcome: 'skipped' });

test('the total line names skipped tests only where there are some', () => {
  expect(totalLine([passed('a'), passed('b'), failed('c')])).toBe('2 passed, 1 failed');
  expect(totalLine([passed('a'), skipped('b')])).toBe('1 passed, 0 failed, 1 skipped');
});

describe('counting failures', () => {
  test('a program that fails after all its tests passed counts as one failure', () => {
    expect(totalLine(withExitCode([passed('a')], 1, 'unit'))).toBe('1 passed, 1 failed');
    expect(totalLine(withExitCode([passed('a')], 0, 'unit'))).toBe('1 passed, 0 failed');
  });

  test('a suite in which nothing ran, or everything was skipped, has failed', () => {
    expect(totalLine(withExitCode([], 0, 'unit'))).toBe('0 passed, 1 failed');
    expect(totalLine(withExitCode([skipped('a')], 0, 'unit'))).toBe('0 passed, 1 failed, 1 skipped');
  });

  test('failures that were counted are not counted twice', () => {
    expect(totalLine(withExitCode([failed('a'), failed('b')], 1, 'unit'))).toBe('0 passed, 2 failed');
  });

  test('a report that was never written has no results', () => {
    expect([resultsOfVitest(null), resultsOfPlaywright(null)]).toEqual([[], []]);
  });

  test('in the full tier a skipped test is a failure', () => {
    expect(totalLine(skipsAsFailures([passed('a'), skipped('b')]))).toBe('1 passed, 1 failed');
  });
});

describe('the total of both tiers', () => {
  test('counts a test that ran in both once', () => {
    expect(totalLine(mergeTierResults([passed('a'), passed('b')], [passed('b'), passed('c')]))).toBe('3 passed, 0 failed');
  });

  test('keeps a failure of either tier, also when the same test passed in the other', () => {
    expect(totalLine(mergeTierResults([failed('a'), passed('b')], [passed('a'), failed('b')]))).toBe('1 passed, 2 failed');
  });
});

describe("Vitest's report", () => {
  test('is counted by test', () => {
    const assertionResults = ['passed', 'passed', 'failed', 'pending', 'todo'].map((status) => ({ status }));
    expect(totalLine(resultsOfVitest({ testResults: [{ status: 'failed', assertionResults }] }))).toBe('2 passed, 1 failed, 2 skipped');
  });

  const resultsOfFailures = (...titles: string[]) => {
    const assertionResults = titles.map((title) => ({ status: 'failed', ancestorTitles: ['a log'], title }));
    return resultsOfVitest({ testResults: [{ name: join(root, 'src', 'a.test.ts'), assertionResults }] });
  };

  test('names a test by its path in the project, and selects it by its title', () => {
    expect(resultsOfFailures('is [1] (§5.3)\nand more')).toMatchObject([
      { id: 'src/a.test.ts › a log > is [1] (§5.3)\nand more', filter: ['src/a.test.ts', '-t', String.raw`^a log > is \[1\] \(§5\.3\)`] },
    ]);
  });

  test('selects the whole file if several of its tests failed', () => {
    expect(resultsOfFailures('one', 'two').map(({ filter }) => filter)).toEqual([['src/a.test.ts'], ['src/a.test.ts']]);
  });

  test('a file that does not load is a failure', () => {
    expect(totalLine(resultsOfVitest({ testResults: [{ status: 'failed', assertionResults: [] }] }))).toBe('0 passed, 1 failed');
  });
});

test("Playwright's report is counted by test at any depth, and errors outside of tests are failures", () => {
  const spec = (status: string) => ({ file: 'a.spec.ts', title: status, tests: [{ projectName: 'desktop', status }] });
  const suites = [{ specs: [spec('expected'), spec('skipped')], suites: [{ specs: ['expected', 'unexpected', 'flaky'].map(spec) }] }];
  expect(totalLine(resultsOfPlaywright({ suites, errors: [{ message: 'no server' }] }))).toBe('2 passed, 3 failed, 1 skipped');
});

test('a browser test that passed keeps its warning', () => {
  const annotations = [{ type: 'slow' }, { type: 'warning', description: 'Only the layout was compared.' }];
  const suites = [{ specs: [{ tests: [{ status: 'expected', annotations }] }] }];
  expect(resultsOfPlaywright({ suites })).toMatchObject([{ outcome: 'passed', warning: 'Only the layout was compared.' }]);
});

test('browser tests with the same title are told apart by their groups', () => {
  const specs = [{ file: 'a.spec.ts', line: 7, title: 'plays', tests: [{ projectName: 'desktop', status: 'unexpected' }] }];
  const suites = [{ title: 'a.spec.ts', suites: ['by mouse', 'by keyboard'].map((title) => ({ title, specs })) }];
  expect(resultsOfPlaywright({ suites })).toMatchObject([
    { id: '[desktop] a.spec.ts › by mouse › plays', filter: ['a.spec.ts:7'] },
    { id: '[desktop] a.spec.ts › by keyboard › plays' },
  ]);
});
