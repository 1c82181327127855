// Lists the suites that the test runner knows (unit tests, types, lint, build, browser tests and so on), with the command for each.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder, root } from '../bootstrap.mjs';
import { resultsOfPlaywright, resultsOfVitest } from './tally.mjs';

const bin = (/** @type {string} */ path) => join(root, 'node_modules', path);
const tool = (/** @type {string} */ name) => join(root, 'tools', name);

/**
 * @typedef {object} Suite
 * @property {string} name
 * @property {string} what one phrase for the reader
 * @property {string[]} command arguments for Node
 * @property {Record<string, string>} [env]
 * @property {'chromium' | 'others'} [needsBrowser]
 * @property {boolean} [isLeftOutOfQuick] the full tier runs it, and so does `npm run check` unless it needs a browser
 * @property {string} [tests] what it runs when no file is named
 * @property {Framework} [framework] without one, the suite is a single test: its exit code
 *
 * @typedef {object} Framework
 * @property {string} titleOption the option that selects tests by their title
 * @property {(file: string) => { args: string[], env: Record<string, string> }} reportTo makes it write its JSON report there
 * @property {(report: any) => import('./tally.mjs').TestResult[]} results
 * @property {(output: string, job: { args: string[], isFull: boolean }) => string} progress how far it is, from its output so far
 * @property {(output: string) => string[]} failures a line for each test or file that has failed so far
 * @property {() => string[]} files the test files of both tiers, relative to the project's root
 * @property {() => string[]} addedByFullTier arguments that select the tests that the full tier adds or enlarges
 */

/** @type {(output: string, pattern: RegExp) => number} */
const countOf = (output, pattern) => output.match(pattern)?.length ?? 0;
const linesOf = (/** @type {string} */ output, /** @type {RegExp} */ pattern) => [...output.matchAll(pattern)].map(([, line = '']) => line);

/** @type {string[] | undefined} */
let cachedUnitTestFiles;

function unitTestFiles() {
  cachedUnitTestFiles ??= ['src', 'tools'].flatMap(pathsIn).filter(isTestFile);
  return cachedUnitTestFiles;
}

/** @param {string} folder */
function pathsIn(folder) {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path));
}

/** The folder of Vitest's project `dom`. Every other unit test belongs to the project `node`. */
export const DOM_TEST_FOLDER = 'src/testing/dom';

const projectOf = (/** @type {string} */ path) => (path.startsWith(join(DOM_TEST_FOLDER, '/')) ? 'dom' : 'node');
const isTestFile = (/** @type {string} */ path) => /\.test\.tsx?$/.test(path);
const isFullOnlyFile = (/** @type {string} */ path) => /\.full\.test\./.test(path);

/** @type {Framework} */
const vitest = {
  titleOption: '-t',
  reportTo: (file) => ({ args: ['--reporter=default', '--reporter=json', `--outputFile.json=${file}`], env: {} }),
  results: resultsOfVitest,
  // A file's line names its project, as `|dom|` or, with colours, between spaces.
  progress: (output, { args, isFull }) => {
    const inTier = unitTestFiles().filter((path) => isFull || !isFullOnlyFile(path));
    const inProject = inTier.filter((path) => args.includes(`--project=${projectOf(path)}`));
    const total = args.filter(isTestFile).length || inProject.length || inTier.length;
    return `${countOf(output, /^ [✓❯↓] [| ]\w+[| ] \S+ \(\d+ test/gm)} of ${total} files`;
  },
  failures: (output) => linesOf(output, /^ ❯ [| ]\w+[| ] (\S+ \(\d+ test.*\)).*\n/gm),
  files: unitTestFiles,
  addedByFullTier: () =>
    unitTestFiles().filter((path) => isFullOnlyFile(path) || /\/sweep\.ts';$/m.test(readFileSync(join(root, path), 'utf8'))),
};

/** @type {Framework} */
const playwright = {
  titleOption: '-g',
  reportTo: (file) => ({ args: [], env: { PLAYWRIGHT_JSON_OUTPUT_FILE: file } }),
  results: resultsOfPlaywright,
  progress: (output) => {
    const total = /^Running (\d+) test/m.exec(output)?.[1];
    return total === undefined ? 'starting' : `${countOf(output, /^ +(✓|ok|✘|x|-) +\d+ \[/gm)} of ${total} tests`;
  },
  failures: (output) => linesOf(output, /^ +[✘x] +\d+ (\[.*)\n/gm),
  files: () => pathsIn('e2e').filter((path) => path.endsWith('.spec.ts')),
  addedByFullTier: () => ['--grep', '@full'],
};

/** The type checker and the linter's type checker are Go programs. With a larger heap they collect garbage less often. */
const goHeap = { GOGC: '400' };

/**
 * All suites in running order: the build comes before the suites that need it.
 * @type {Suite[]}
 */
export const suites = [
  {
    name: 'unit',
    what: 'unit and property tests',
    command: [bin('vitest/vitest.mjs'), 'run'],
    framework: vitest,
  },
  {
    name: 'types',
    what: 'TypeScript, for the core, workers, the page and Node',
    // Several checkers of one project would each work out the types that they share.
    command: [bin('@typescript/native/bin/tsc'), '--build', '--checkers', '1'],
    env: goHeap,
  },
  {
    name: 'lint',
    what: 'Oxlint, with types',
    command: [bin('oxlint/bin/oxlint'), '--deny-warnings'],
    env: goHeap,
    isLeftOutOfQuick: true,
  },
  {
    name: 'format',
    what: 'formatting, with Oxfmt',
    command: [bin('oxfmt/bin/oxfmt'), '--check'],
    isLeftOutOfQuick: true,
  },
  {
    name: 'boundaries',
    what: 'import rules between folders',
    command: [tool('boundaries.ts')],
    isLeftOutOfQuick: true,
  },
  {
    name: 'deadcode',
    what: 'files, exports and packages that are unused',
    command: [bin('knip/bin/knip.js'), '--config', 'tools/knip.json', '--cache', '--cache-location', join(cacheFolder, 'knip')],
    isLeftOutOfQuick: true,
  },
  {
    name: 'build',
    what: 'the production build',
    command: [tool('build.mjs')],
  },
  {
    name: 'size',
    what: 'the scripts of the first load',
    command: [tool('size.mjs')],
  },
  {
    name: 'e2e',
    what: 'user journeys in Chromium',
    command: [bin('playwright/cli.js'), 'test', '--config', 'e2e/playwright.config.ts'],
    needsBrowser: 'chromium',
    framework: playwright,
  },
  {
    name: 'browsers',
    what: 'the main journeys in Firefox and WebKit',
    command: [bin('playwright/cli.js'), 'test', '--config', 'e2e/browsers.config.ts'],
    tests: '(everywhere|sandbox|reducedMotion).spec.ts',
    needsBrowser: 'others',
    isLeftOutOfQuick: true,
    framework: playwright,
  },
];
