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

test('the "full" plan runs every suite once, and "quick" plus "added" cover every suite', () => {
  const all = suites.map(({ name }) => name).toSorted();
  expect(
    planOf('full', 2)
      .flat(2)
      .map(({ suite }) => suite.name)
      .toSorted(),
  ).toEqual(all);
  expect([...new Set([...argumentsBySuite('quick').keys(), ...argumentsBySuite('added').keys()])].toSorted()).toEqual(all);
});

test('the "added" plan has the tier-dependent and full-only unit tests, @full browser tests, and the other browsers', () => {
  const added = argumentsBySuite('added');
  const files = added.get('unit')?.map((path) => basename(path));
  expect(files).toEqual(expect.arrayContaining(['fuzz.test.ts', 'realEtcd.full.test.ts']));
  expect(files).not.toContain('plan.test.ts');
  expect([added.get('e2e'), added.get('browsers')]).toEqual([['--grep', '@full'], []]);
});

test('check needs no browser, and the quick tier only Chromium', () => {
  const browsersOf = (group: 'check' | 'quick') =>
    planOf(group, 2)
      .flat(2)
      .flatMap(({ suite }) => suite.needsBrowser ?? []);
  expect([browsersOf('check'), browsersOf('quick')]).toEqual([[], ['chromium']]);
});
