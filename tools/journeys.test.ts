/**
 * Checks that the quick tier of the browser tests stays small and still has a test for every feature. The spec files are read as
 * text, not run.
 */
import { parse } from '@babel/parser';
import * as t from '@babel/types';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root } from './bootstrap.mjs';

/** At about 4 s of processor time each, this many fit into `npm test`. */
const MOST_QUICK = 60;

/** Spec files without a quick-tier test, grouped by reason. */
const onlyFull: Record<string, readonly string[]> = {
  'packing and installing take minutes': ['package'],
  'they first build a page of their own, and every journey runs its nodes in workers': ['hosts'],
  'they need runs of very many events, or the sandbox in two tabs': ['long', 'crashedTab'],
  'they don’t fit into the processor time of the quick tier': ['clip', 'walk', 'hostile', 'mitLab', 'unequalNodes', 'diskFaults'],
  'Back and Forward have their quick journey in history.spec.ts': ['navigation', 'slowNetwork', 'leavingEditor', 'openingExercise'],
  'every journey downloads scripts, and the loader has unit tests': ['downloads'],
  'the legend has its quick journey on a phone': ['legend'],
  'runInPicture.spec.ts has the quick journey that drops a file': ['dropping'],
  'the recorder has its quick journey in recorder.spec.ts': ['recorderTools', 'generatedTests'],
  'homeworkStudent.spec.ts has the quick journey of homework': ['homework'],
  'they add the rarer controls of features that have their own spec files': [
    'controls/editor',
    'controls/errorPanel',
    'controls/homeworkForm',
    'controls/importedLogs',
    'controls/panels',
    'controls/recorder',
    'controls/runSettings',
    'controls/scrolling',
    'controls/share',
    'controls/shortcuts',
    'controls/teaching',
    'controls/timeBar',
  ],
  'most quick journeys have reduced motion': ['reducedMotion'],
  'they test the tests and the benchmark': ['fixtures', 'bench'],
  'the page is in English, and the translation is a pseudo-language': ['i18n'],
  'the fixture has its quick journey in driving.spec.ts, and the core its unit tests': [
    'cluster/elections',
    'cluster/partitions',
    'cluster/properties',
    'cluster/replication',
  ],
  'the feature has its quick journey on a desktop': ['clients.mobile', 'compare.mobile', 'write.mobile'],
  'the editor has its quick journeys in write.spec.ts and playthrough/sample.mobile.spec.ts': ['verdicts', 'writeCourse'],
  'it plays all content, of which raftosLab.spec.ts and course.mobile.spec.ts play a sample': ['playthrough/everything'],
};

/**
 * Counts the tests that are declared without the tag `@full`, on themselves or on a `describe` around them. A computed tag counts as
 * none. A declaration in a loop counts once if a computed tag or an `if` picks its cases, and otherwise as Infinity.
 */
function countQuick(source: string): number {
  let count = 0;
  t.traverse(parse(source, { sourceType: 'module', plugins: ['typescript'] }), (node, ancestors) => {
    if (!isDeclaration(node) || !t.isIdentifier(node.callee)) return;
    const around = ancestors.map((ancestor) => ancestor.node);
    const tags = [node, ...around]
      .filter(isDeclaration)
      .flatMap(({ arguments: [, options] }) => (t.isObjectExpression(options) ? options.properties : []));
    if (tags.some((tag) => t.isObjectProperty(tag) && t.isStringLiteral(tag.value, { value: '@full' }))) return;
    const isPicked = tags.length > 0 || around.some((each) => t.isIfStatement(each));
    count += around.some((each) => t.isLoop(each)) && !isPicked ? Infinity : 1;
  });
  return count;
}

/** `test(…)` or `test.describe(…)`, also under another name such as `plainTest`. */
function isDeclaration(node: t.Node): node is t.CallExpression {
  if (!t.isCallExpression(node)) return false;
  const { callee } = node;
  const runner = t.isMemberExpression(callee) && t.isIdentifier(callee.property, { name: 'describe' }) ? callee.object : callee;
  return t.isIdentifier(runner) && /^test$|Test$/.test(runner.name) && t.isFunction(node.arguments.at(-1));
}

const folder = join(root, 'e2e');
const quickByFile = readdirSync(folder, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.spec.ts'))
  .map((path) => ({
    name: path.replaceAll('\\', '/').replace('.spec.ts', ''),
    quick: countQuick(readFileSync(join(folder, path), 'utf8')),
  }));

it.each([
  ["test('a', () => {}); plainTest('b', () => { test.slow(); test.step('c', () => {}); });", 2],
  ["test('a', { tag: '@full' }, () => {});", 0],
  ["test.describe('a', { tag: '@full' }, () => { test('b', () => {}); }); test.describe('c', () => { test('d', () => {}); });", 1],
  ["for (const id of ids) test(id, { tag: id === 'a' ? [] : '@full' }, () => {});", 1],
  ['for (const id of ids) test(id, () => {});', Infinity],
])('counts the quick-tier tests in %s', (source, count) => {
  expect(countQuick(source)).toBe(count);
});

it(`at most ${MOST_QUICK} browser tests have no @full tag`, () => {
  const total = quickByFile.reduce((sum, { quick }) => sum + quick, 0);
  const several = quickByFile.filter(({ quick }) => quick > 1).map(({ name, quick }) => `${name}: ${quick}`);
  expect(total, `Files with more than one: ${several.join(', ')}`).toBeLessThanOrEqual(MOST_QUICK);
});

it('every spec file has a quick-tier test, or is listed in onlyFull', () => {
  const without = quickByFile.filter(({ quick }) => quick === 0).map(({ name }) => name);
  expect(without.toSorted()).toEqual(Object.values(onlyFull).flat().toSorted());
});
