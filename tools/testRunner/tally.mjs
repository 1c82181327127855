// Reads the reports of Vitest and Playwright and adds them up. These are plain functions, so that the rule "nothing that went
// wrong may look right" is itself tested: a suite that crashed, or ran nothing, counts as one failure.

import { basename, relative } from 'node:path';
import { root } from '../bootstrap.mjs';

/**
 * @typedef {object} TestResult
 * @property {string} id the same for a test in both tiers
 * @property {'passed' | 'failed' | 'skipped'} outcome
 * @property {string} [file] the name of its file; a suite that is one command has none
 * @property {string[]} [filter] the arguments that select the test, or at least its file
 * @property {string} [rerun] for a failed test, the command that runs it again
 * @property {number} [seconds] by the clock
 * @property {string} [warning] why the test checked less than usual, from a Playwright annotation of the type `warning`
 */

/**
 * @param {any} report what Vitest's JSON reporter wrote, null when it wrote nothing
 * @returns {TestResult[]}
 */
export function resultsOfVitest(report) {
  return (report?.testResults ?? []).flatMap((/** @type {any} */ { name = '', status, assertionResults = [] }) => {
    const file = basename(name);
    const path = relative(root, name).replaceAll('\\', '/');
    // One command for the file reruns several failures better than a command for each.
    const hasSeveralFailures = assertionResults.filter((/** @type {any} */ test) => test.status === 'failed').length > 1;
    /** @type {TestResult[]} */
    const results = assertionResults.map((/** @type {any} */ test) => {
      // Vitest matches `-t` against the titles joined in this way.
      const title = [...(test.ancestorTitles ?? []), test.title].join(' > ');
      return {
        id: `${path} › ${title}`,
        outcome: outcomeOfVitest(test.status),
        file,
        filter: hasSeveralFailures ? [path] : [path, '-t', patternOfTitle(title)],
        seconds: (test.duration ?? 0) / 1000,
      };
    });
    // A file that fails without a failed test didn't load, or broke in a hook.
    return status === 'failed' && !results.some(isFailed) ? [...results, { id: path, outcome: 'failed', file, filter: [path] }] : results;
  });
}

/**
 * Returns a regular expression for the first line of a title. `RegExp.escape` would also encode its spaces, which is hard to read.
 * @param {string} title
 */
function patternOfTitle(title) {
  // The anchor keeps a title that begins with a hyphen from being read as an option.
  return `^${title.replace(/\n.*/s, '').replaceAll(/[\\.*+?^$|()[\]{}]/g, '\\$&')}`;
}

/** @param {string} status @returns {TestResult['outcome']} */
function outcomeOfVitest(status) {
  if (status === 'passed') return 'passed';
  return ['pending', 'skipped', 'todo', 'disabled'].includes(status) ? 'skipped' : 'failed';
}

/**
 * @param {any} report what Playwright's JSON reporter wrote, null when it wrote nothing
 * @returns {TestResult[]}
 */
export function resultsOfPlaywright(report) {
  /** Lists the tests at any depth, each with the titles of its file, its groups and itself. @type {(suite: any, outer: string[]) => any[]} */
  const specsOf = (suite, outer) => [
    ...(suite?.specs ?? []).map((/** @type {any} */ spec) => ({ ...spec, titles: [...outer, spec.title] })),
    ...(suite?.suites ?? []).flatMap((/** @type {any} */ inner) => specsOf(inner, [...outer, inner.title])),
  ];
  /** @type {Record<string, TestResult['outcome']>} */
  const outcomes = { expected: 'passed', skipped: 'skipped' };
  const tests = specsOf(report, []).flatMap(({ file = '', line, titles, tests }) =>
    tests.map((/** @type {any} */ { projectName, status, results, annotations }) => ({
      id: `[${projectName}] ${titles.join(' › ')}`,
      outcome: outcomes[status] ?? 'failed',
      file: basename(file),
      filter: [`${file}:${line}`],
      seconds: (results?.[0]?.duration ?? 0) / 1000,
      warning: annotations?.find((/** @type {any} */ { type }) => type === 'warning')?.description,
    })),
  );
  // Errors outside of any test: a file that doesn't load, a server that doesn't start.
  const errors = (report?.errors ?? []).map((/** @type {any} */ { message }) => ({ id: message, outcome: 'failed' }));
  return [...tests, ...errors];
}

/**
 * Checks results against the exit code of the program that they came from.
 * @param {TestResult[]} results
 * @param {number} exitCode
 * @param {string} suite its name
 * @returns {TestResult[]} with at least one failure when the program failed, or when nothing ran
 */
export function withExitCode(results, exitCode, suite) {
  const mustFail = exitCode !== 0 || results.every(({ outcome }) => outcome === 'skipped');
  return mustFail && !results.some(isFailed) ? [...results, { id: suite, outcome: 'failed' }] : results;
}

/**
 * Turns skipped tests into failures, because the full tier has to run every test.
 * @param {TestResult[]} results
 * @returns {TestResult[]}
 */
export function skipsAsFailures(results) {
  return results.map((result) => (result.outcome === 'skipped' ? { ...result, outcome: 'failed' } : result));
}

/**
 * Merges the results of the quick tier with those that the full tier added. A test that passed in the quick tier and ran again
 * counts once. A failure always counts.
 * @param {TestResult[]} quick
 * @param {TestResult[]} added
 */
export function mergeTierResults(quick, added) {
  const repeated = new Set(added.map(({ id }) => id));
  return [...quick.filter(({ id, outcome }) => outcome !== 'passed' || !repeated.has(id)), ...added];
}

/** @param {TestResult} result */
export function isFailed({ outcome }) {
  return outcome === 'failed';
}

/** @param {TestResult[]} results @returns {string} `N passed, N failed`, and how many were skipped if any were */
export function totalLine(results) {
  const count = (/** @type {TestResult['outcome']} */ wanted) => results.filter(({ outcome }) => outcome === wanted).length;
  return `${count('passed')} passed, ${count('failed')} failed${count('skipped') > 0 ? `, ${count('skipped')} skipped` : ''}`;
}
