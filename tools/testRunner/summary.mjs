// Formats the summary that the test runner prints for finished suites.

import { isFailed, totalLine } from './tally.mjs';

/** @typedef {import('./runSuite.mjs').SuiteRun} SuiteRun */
/** @typedef {import('./tally.mjs').TestResult} TestResult */

const SLOWEST_FILES = 10;
const MAX_FAILED_TESTS = 10;
const list = new Intl.ListFormat('en-GB');

/** @param {number} seconds @returns {string} such as `4:05` */
export function minutesAndSeconds(seconds) {
  const whole = Math.round(seconds);
  return `${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, '0')}`;
}

/** @param {SuiteRun} run */
export function suiteLine({ suite, results, seconds }) {
  const mark = results.some(isFailed) ? '✘' : '✔';
  return `${mark} ${suite.name.padEnd(10)} ${totalLine(results).padEnd(24)} ${seconds.toFixed(1).padStart(6)} s   ${suite.what}`;
}

/** The output of a suite that failed, without the lines of tests that passed. @param {SuiteRun} run */
export function failureText({ suite, output }) {
  return `\n── ${suite.name} ──\n${output.replace(/^ *(✓|ok +\d).*\n/gm, '').trim()}\n`;
}

/**
 * @param {SuiteRun[]} runs
 * @param {number} seconds of the whole run, by the clock
 * @returns {string[]}
 */
export function formatTimings(runs, seconds) {
  const measured = runs.flatMap(({ suite, processorSeconds }) => (processorSeconds === null ? [] : [{ ...suite, processorSeconds }]));
  const total = measured.reduce((sum, { processorSeconds }) => sum + processorSeconds, 0);
  const each = measured.map(({ name, processorSeconds }) => `${name} ${processorSeconds.toFixed(0)}`).join(', ');
  const processor = measured.length === 0 ? 'Processor time is measured only on Linux.' : `Processor time ${total.toFixed(0)} s: ${each}.`;

  /** @type {Map<string, number>} */
  const byFile = new Map();
  for (const { file, seconds: own = 0 } of runs.flatMap(({ results }) => results)) {
    if (file !== undefined) byFile.set(file, (byFile.get(file) ?? 0) + own);
  }
  const slowest = [...byFile].sort(([, a], [, b]) => b - a).slice(0, SLOWEST_FILES);
  return [
    `Took ${minutesAndSeconds(seconds)} min. ${processor}`,
    `Slowest files, in seconds: ${slowest.map(([file, own]) => `${file} ${own.toFixed(0)}`).join(', ')}.`,
  ];
}

/**
 * @param {import('../browser.mjs').MissingBrowser[]} browsers
 * @param {TestResult[]} results
 * @returns {string | null} one sentence about everything that wasn't tested; null if everything was
 */
export function describeSkippedTests(browsers, results) {
  const parts = [];
  if (browsers.length > 0) {
    const packages = browsers.flatMap((browser) => browser.packages);
    const advice = packages.length > 0 ? `sudo apt-get install ${packages.join(' ')}` : 'see tools/README.md';
    parts.push(`the tests in ${list.format(browsers.map(({ title }) => title))}, which can’t be started here (${advice})`);
  }
  const skipped = results.filter(({ outcome, file }) => outcome === 'skipped' && file !== undefined);
  if (skipped.length > 0) {
    const files = list.format(new Set(skipped.map(({ file }) => file ?? '')));
    parts.push(`${skipped.length} ${skipped.length === 1 ? 'test' : 'tests'} of ${files} that this system can’t run`);
  }
  return parts.length === 0 ? null : `Left out: ${parts.join(', and ')}.`;
}

/** @param {TestResult[]} results @returns {string[]} lines that name the first tests that failed, and how to rerun them; none if no test did */
export function listFailedTests(results) {
  const failed = results.filter(isFailed);
  if (failed.length === 0) return [];
  const listed = failed.slice(0, MAX_FAILED_TESTS);
  const more = failed.length > listed.length ? [`  and ${failed.length - listed.length} more`] : [];
  const commands = [...new Set(listed.flatMap(({ rerun }) => rerun ?? []))];
  return [
    'Failed:',
    ...listed.map(({ id }) => `  ✘ ${id.replace(/\n.*/s, '')}`),
    ...more,
    ...(commands.length === 0 ? [] : ['To run them again:', ...commands.map((command) => `  ${command}`)]),
  ];
}
