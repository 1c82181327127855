import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { planOf } from './plan.mjs';
import { suites } from './suites.mjs';

const argumentsBySuite = (group: Parameters<typeof planOf>[0]) =>
  new Map(
    planOf(group, 2)
      .flat(2)
      .map(({ suite, args }) => [suite.name, args]),
  );

test('the "full" plan runs every suite once, and "quick" plus "added" do too, except that both have unit and e2e', () => {
  const all = suites.map(({ name }) => name).toSorted();
  const namesIn = (group: Parameters<typeof planOf>[0]) =>
    planOf(group, 2)
      .flat(2)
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

test('the unit tests have a lane of their own in the quick tier', () => {
  const [lanes = []] = planOf('quick', 2);
  expect(lanes.map((lane) => lane.map(({ suite }) => suite.name))).toEqual([['unit'], ['types', 'build', 'size', 'e2e']]);
});

test('the quick tier has one worker per lane on two cores, and more on four', () => {
  const workerOptions = (cores: number) =>
    planOf('quick', cores)
      .flat()
      .map((lane) => lane.flatMap(({ args }) => args.filter((each) => /workers/i.test(each))));
  expect(workerOptions(2)).toEqual([['--maxWorkers=1'], ['--workers=1']]);
  expect(workerOptions(4)).toEqual([['--maxWorkers=3'], []]);
});

test('check needs no browser, and the quick tier only Chromium', () => {
  const browsersOf = (group: 'check' | 'quick') =>
    planOf(group, 2)
      .flat(2)
      .flatMap(({ suite }) => suite.needsBrowser ?? []);
  expect([browsersOf('check'), browsersOf('quick')]).toEqual([[], ['chromium']]);
});
