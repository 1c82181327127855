/**
 * Tests sweep.ts, and checks that no test picks its size in any other way. The test runner relies on that import to find the
 * tests that the full tier enlarges.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { onlyInFullTier, sampleForTestTier, chooseByTestTier } from './sweep.ts';

const root = join(import.meta.dirname, '..', '..');
const sources = ['src', 'tools', 'e2e']
  .flatMap((folder) => readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => `${folder}/${path}`))
  .filter((path) => /\.(tsx?|mjs)$/.test(path))
  .map((path) => ({ path: path.replaceAll('\\', '/'), text: readFileSync(join(root, path), 'utf8') }));
const isUnitTest = (path: string): boolean => /\.test\.tsx?$/.test(path);

it('only unit tests import sweep.ts: a support module takes sizes as parameters', () => {
  const importers = sources.filter(({ text }) => /(from |import\()'[^']*\/sweep\.ts'/.test(text)).map(({ path }) => path);
  expect(importers).toContain('src/testing/userActions.test.ts');
  expect(importers.filter((path) => !isUnitTest(path))).toEqual([]);
});

it('tests and their support modules read no environment variables but UPDATE_*, and FULL in sweep.ts', () => {
  const isForTests = (path: string): boolean => isUnitTest(path) || /^src\/testing\/|\.testkit\.ts$/.test(path);
  // Passing the whole environment to a child process doesn't count as a read.
  const reads = sources
    .filter(({ path }) => isForTests(path))
    .flatMap(({ path, text }) =>
      [...text.matchAll(/(?<!\.\.\.)\b(?:process|import\.meta)\.env\b(?:\.|\[')?(\w*)/g)].map(([, name]) => `${path}: ${name}`),
    );
  expect(reads.filter((read) => !/: UPDATE_\w+$/.test(read))).toEqual(['src/testing/sweep.ts: FULL']);
});

it('sampleForTestTier samples evenly or by predicate, and throws for an empty sample', () => {
  const digits = [0, 1, 2, 3, 4, 5, 6, 7, 8, 9];
  expect(sampleForTestTier(digits, 3)).toEqual(chooseByTestTier([0, 4, 7], digits));
  expect(sampleForTestTier(digits, 12)).toEqual(digits);
  expect(sampleForTestTier(digits, (digit) => digit === 5)).toEqual(chooseByTestTier([5], digits));
  expect(() => sampleForTestTier(digits, (digit) => digit > 9)).toThrow('empty');
});

it('onlyInFullTier registers a test only in the full tier', () => {
  const registered: string[] = [];
  onlyInFullTier((name: string) => registered.push(name))('a large search');
  expect(registered).toEqual(chooseByTestTier([], ['a large search']));
});
