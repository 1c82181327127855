// Plans a test run: which suites to run, with which arguments, and which of them in parallel.

import { suites } from './suites.mjs';

/** @typedef {{ suite: import('./suites.mjs').Suite, args: string[] }} Job */

/** Makes Vitest hide the console output of tests that pass. */
const QUIET = '--silent=passed-only';

/**
 * @param {'check' | 'quick' | 'full' | 'added'} group `added` is what the full tier adds to the quick one
 * @param {number} cores
 * @returns {Job[][][]} stages that follow each other. The lanes of a stage run side by side, and the jobs of a lane in turn.
 */
export function planOf(group, cores) {
  const jobs = suites
    .filter(
      ({ needsBrowser, isLeftOutOfQuick, framework }) =>
        ({ check: !needsBrowser, quick: !isLeftOutOfQuick, full: true, added: framework ?? isLeftOutOfQuick })[group],
    )
    .map((suite) => ({ suite, args: group === 'added' && !suite.isLeftOutOfQuick ? (suite.framework?.addedByFullTier() ?? []) : [] }));
  if (group === 'quick') return [quickLanes(jobs, cores)];
  const unit = jobs.filter(isUnit).map((job) => withArguments(job, QUIET));
  const others = jobs.filter((job) => !isUnit(job));
  // The full tier's journeys are long, and would come near their time limits on shared cores.
  return [[unit, others.filter(({ suite }) => !suite.needsBrowser)], [others.filter(({ suite }) => suite.needsBrowser)]];
}

/**
 * Splits the quick tier into two lanes: the unit tests, which take longest, and everything else. Each worker of Vitest or Playwright
 * loads and compiles the sources again, so on two cores each lane gets only one. A second browser would also starve the unit tests,
 * which would then finish alone, beside an idle core.
 * @param {Job[]} jobs
 * @param {number} cores
 * @returns {Job[][]}
 */
function quickLanes(jobs, cores) {
  const unit = jobs.filter(isUnit).map((job) => withArguments(job, `--maxWorkers=${Math.max(1, cores - 1)}`, QUIET));
  const others = jobs.filter((job) => !isUnit(job));
  return [unit, others.map((job) => (job.suite.needsBrowser && cores <= 2 ? withArguments(job, '--workers=1') : job))];
}

/** @param {Job} job @param {string[]} more @returns {Job} */
function withArguments({ suite, args }, ...more) {
  return { suite, args: [...args, ...more] };
}

/** @param {Job} job */
function isUnit({ suite }) {
  return suite.name === 'unit';
}
