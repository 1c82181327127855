// Helps a user who runs a part of one suite: checks the named files, and formats the commands that the runner suggests.

import { relative, resolve } from 'node:path';
import { root } from '../bootstrap.mjs';
import { suites } from './suites.mjs';

/** @typedef {import('./suites.mjs').Suite} Suite */

/** An argument that names one test file, with an optional line. Globs and regular expressions don't match. */
const TEST_FILE_ARGUMENT = /^(?!-)([\w./\\:-]+?\.(?:test|spec)\.tsx?)(?::\d+)*$/;

/**
 * Finds an argument that names a test file which the suite doesn't have. Vitest and Playwright ignore such an argument if another
 * one matches, so the run would pass without those tests.
 * @param {Suite} suite
 * @param {string[]} args
 * @returns {string | null} a message for the user, or null if every named file exists
 */
export function describeUnknownFile(suite, args) {
  if (suite.framework === undefined) return null;
  for (const argument of args) {
    const name = TEST_FILE_ARGUMENT.exec(argument)?.[1];
    if (name === undefined || hasFile(suite, name)) continue;
    const owner = suites.find((other) => hasFile(other, name));
    if (owner === undefined) return `There is no test file "${name}".`;
    return `"${name}" belongs to another suite: ${commandFor(owner, [argument], false)}`;
  }
  return null;
}

/**
 * Matches a name as both frameworks do: any part of a path, in any case.
 * @param {Suite} suite
 * @param {string} name
 */
function hasFile({ framework }, name) {
  const normalised = (/** @type {string} */ path) => path.replaceAll('\\', '/').toLowerCase();
  const part = normalised(relative(root, resolve(root, name)));
  return framework?.files().some((path) => `/${normalised(path)}`.includes(part)) ?? false;
}

/**
 * Formats the shell command that runs a suite with these arguments.
 * @param {Suite} suite
 * @param {string[]} args
 * @param {boolean} isFull
 */
export function commandFor({ name }, args, isFull) {
  const quoted = args.map((argument) => (/^[\w./:=@-]+$/.test(argument) ? argument : `'${argument.replaceAll("'", String.raw`'\''`)}'`));
  return [...(isFull ? ['FULL=1'] : []), 'npm run', name, ...(args.length > 0 ? ['--', ...quoted] : [])].join(' ');
}

/**
 * Returns the lines that tell the user of a single suite what didn't run.
 * @param {Pick<import('./runSuite.mjs').SuiteRun, 'suite' | 'results'>} run
 * @param {string[]} args
 * @param {boolean} isFull
 * @returns {string[]}
 */
export function describeSelection({ suite, results }, args, isFull) {
  if (suite.framework === undefined) return [];
  const hasRun = results.some(({ file, outcome }) => file !== undefined && outcome !== 'skipped');
  return [
    ...(hasRun ? [] : ['No test ran.']),
    ...(isFull || suite.isLeftOutOfQuick ? [] : [`To include the full tier’s tests: ${commandFor(suite, args, true)}`]),
  ];
}
