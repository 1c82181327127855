// Plans a test run: which suites to run, with which arguments, and which of them in parallel.

import { suites } from './suites.mjs';

/** @typedef {{ suite: import('./suites.mjs').Suite, args: string[] }} Job */

/**
 * @param {'check' | 'quick' | 'full' | 'added'} group `added` is what the full tier adds to the quick one
 * @param {number} cores
 * @returns {Job[][][]} stages that follow each other. The lanes of a stage run side by side, and the jobs of a lane in turn.
 */
export function planOf(group, cores) {
  const jobs = suites
    .filter(
      ({ needsBrowser, isFullOnly, framework }) =>
        ({ check: !needsBrowser, quick: !isFullOnly, full: true, added: framework ?? isFullOnly })[group],
    )
    .map((suite) => ({ suite, args: group === 'added' && !suite.isFullOnly ? (suite.framework?.addedByFullTier() ?? []) : [] }));
  // Each worker of Vitest imports and compiles the sources again, so the quick tier leaves a core to the other lane instead.
  const workers = group === 'quick' ? [`--maxWorkers=${Math.max(1, cores - 1)}`] : [];
  const unit = jobs.filter(isUnit).map(({ suite, args }) => ({ suite, args: [...args, ...workers, '--silent=passed-only'] }));
  const others = jobs.filter((job) => !isUnit(job));
  if (group === 'quick') return [[unit, others]];
  // The full tier's journeys are long, and would come near their time limits on shared cores.
  return [[unit, others.filter(({ suite }) => !suite.needsBrowser)], [others.filter(({ suite }) => suite.needsBrowser)]];
}

/** @param {Job} job */
function isUnit({ suite }) {
  return suite.name === 'unit';
}
