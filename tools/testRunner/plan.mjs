// Plans a test run: which suites to run, with which arguments, and which of them in parallel.

import { suites } from './suites.mjs';

/**
 * @typedef {object} Job
 * @property {import('./suites.mjs').Suite} suite
 * @property {string[]} args
 * @property {{ name: string, what: string }} [label] replaces the suite's name and description in the output
 */

/** Makes Vitest hide the console output of tests that pass. */
const QUIET = '--silent=passed-only';

/**
 * @param {'check' | 'quick' | 'full' | 'added'} group `added` is what the full tier adds to the quick one
 * @param {number} cores
 * @returns {Job[][]} lanes that run side by side. The jobs of a lane run in turn.
 */
export function planOf(group, cores) {
  const jobs = suites
    .filter(
      ({ needsBrowser, isLeftOutOfQuick, framework }) =>
        ({ check: !needsBrowser, quick: !isLeftOutOfQuick, full: true, added: framework ?? isLeftOutOfQuick })[group],
    )
    .map((suite) => ({ suite, args: group === 'added' && !suite.isLeftOutOfQuick ? (suite.framework?.addedByFullTier() ?? []) : [] }));
  const unit = jobs.filter(isUnit).map((job) => withArguments(job, QUIET));
  const others = jobs.filter((job) => !isUnit(job));
  if (group === 'check') return [unit, others];
  if (group === 'quick') return quickLanes(unit, others, cores);
  // The browsers have a worker for each core, but often wait. Half as many workers for the unit tests use that idle time.
  return [unit.map((job) => withArguments(job, `--maxWorkers=${Math.ceil(cores / 2)}`)), others];
}

/**
 * Plans the quick tier, in which the unit tests take longest. Each worker of Vitest or Playwright loads and compiles the sources
 * again, so on two cores each lane gets only one. A second browser would also starve the unit tests.
 * @param {Job[]} unit
 * @param {Job[]} others
 * @param {number} cores
 * @returns {Job[][]}
 */
function quickLanes(unit, others, cores) {
  const limited = unit.map((job) => withArguments(job, `--maxWorkers=${Math.max(1, cores - 1)}`));
  return [
    ...(cores === 2 ? limited.flatMap(splitByEnvironment).map((job) => [job]) : [limited]),
    others.map((job) => (job.suite.needsBrowser && cores <= 2 ? withArguments(job, '--workers=1') : job)),
  ];
}

/**
 * Separates the DOM tests, which need a worker of their own in any case, from the other unit tests. A single worker would start
 * them last, and finish them beside an idle core.
 * @param {Job} job
 * @returns {Job[]}
 */
function splitByEnvironment(job) {
  const label = { name: 'unit (DOM)', what: 'the page, in a simulated browser' };
  return [withArguments(job, '--project=node'), { ...withArguments(job, '--project=dom'), label }];
}

/** @param {Job} job @param {string[]} more @returns {Job} */
function withArguments(job, ...more) {
  return { ...job, args: [...job.args, ...more] };
}

/** @param {Job} job */
function isUnit({ suite }) {
  return suite.name === 'unit';
}
