import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { root } from '../bootstrap.mjs';
import { planOf } from './plan.mjs';
import { suites } from './suites.mjs';

const argumentsBySuite = (group: Parameters<typeof planOf>[0]) =>
  new Map(
    planOf(group, 2)
      .flat()
      .map(({ suite, args }) => [suite.name, args]),
  );

test('the "full" plan runs every suite once, and "quick" plus "added" do too, except that both have unit and e2e', () => {
  const all = suites.map(({ name }) => name).toSorted();
  const namesIn = (group: Parameters<typeof planOf>[0]) =>
    planOf(group, 4)
      .flat()
      .map(({ suite }) => suite.name);
  expect(namesIn('full').toSorted()).toEqual(all);
  expect([...namesIn('quick'), ...namesIn('added')].toSorted()).toEqual([...all, 'unit', 'e2e'].toSorted());
});

test('the "added" plan has the tier-dependent and full-only unit tests, @full browser tests, and the other browsers', () => {
  const added = argumentsBySuite('added');
  const files = added.get('unit')?.map((path) => basename(path));
  expect(files).toEqual(expect.arrayContaining(['fuzz.test.ts', 'realEtcd.full.test.ts']));
  expect(files).not.toContain('plan.test.ts');
  expect([added.get('e2e'), added.get('browsers')]).toEqual([['--grep', '@full'], []]);
});

test('the style checks run in "check" and in "added", but not in "quick"', () => {
  const styleChecks = ['lint', 'format', 'boundaries', 'deadcode'];
  const styleChecksIn = (group: Parameters<typeof planOf>[0]) => styleChecks.filter((name) => argumentsBySuite(group).has(name));
  expect([styleChecksIn('check'), styleChecksIn('added'), styleChecksIn('quick')]).toEqual([styleChecks, styleChecks, []]);
});

test('in the quick tier, the unit tests have a lane of their own, and on two cores so do the DOM tests', () => {
  const lanesOn = (cores: number) => planOf('quick', cores).map((lane) => lane.map(({ suite, label }) => (label ?? suite).name));
  const others = ['types', 'build', 'size', 'e2e'];
  expect(lanesOn(2)).toEqual([['unit'], ['unit (DOM)'], others]);
  expect(lanesOn(4)).toEqual([['unit'], others]);
});

test('on two cores, the quick tier runs each of Vitest’s projects once', () => {
  const selected = planOf('quick', 2)
    .flat()
    .flatMap(({ args }) => args.filter((each) => each.startsWith('--project=')));
  const config = readFileSync(join(root, 'vite.config.ts'), 'utf8');
  expect(selected).toEqual([...config.matchAll(/test: \{\s*name: '(\w+)'/g)].map(([, name]) => `--project=${name}`));
  expect(selected).not.toEqual([]);
});

test('the quick tier has one worker per lane on two cores, and more on four', () => {
  const workerOptions = (cores: number) =>
    planOf('quick', cores).map((lane) => lane.flatMap(({ args }) => args.filter((each) => /workers/i.test(each))));
  expect(workerOptions(2)).toEqual([['--maxWorkers=1'], ['--maxWorkers=1'], ['--workers=1']]);
  expect(workerOptions(4)).toEqual([['--maxWorkers=3'], []]);
});

test.each(['full', 'added'] as const)('"%s" runs the unit tests beside the browsers, with a worker for every other core', (group) => {
  const [unit, others] = planOf(group, 2).map((lane) => lane.map(({ suite }) => suite.name));
  expect(unit).toEqual(['unit']);
  expect(others?.slice(-2)).toEqual(['e2e', 'browsers']);
  const workersOn = (cores: number) => planOf(group, cores)[0]?.[0]?.args.filter((each) => each.startsWith('--maxWorkers'));
  expect([1, 2, 8].flatMap(workersOn)).toEqual(['--maxWorkers=1', '--maxWorkers=1', '--maxWorkers=4']);
});

test('check needs no browser, and the quick tier only Chromium', () => {
  const browsersOf = (group: 'check' | 'quick') =>
    planOf(group, 2)
      .flat()
      .flatMap(({ suite }) => suite.needsBrowser ?? []);
  expect([browsersOf('check'), browsersOf('quick')]).toEqual([[], ['chromium']]);
});
