// Helps a user who runs a part of one suite: checks the named files, and formats the commands that the runner suggests.

import { relative, resolve } from 'node:path';
import { root } from '../bootstrap.mjs';
import { suites } from './suites.mjs';

/** @typedef {import('./suites.mjs').Suite} Suite */

const TEST_FILE_NAME = /\.(?:test|spec)(?:\.tsx?)?(?::\d+)*$/;
/** The characters of globs and regular expressions, which only the frameworks can match. */
const PATTERN_CHARACTER = /[*?+|^$()[\]{}]|\\\./;

/**
 * Returns the arguments that select files. A word after an option may be its value, and counts only if it names a test file.
 * @param {string[]} args
 */
export function fileArguments(args) {
  // Playwright's `--project` takes every word up to the next option.
  const mayBeValue = (/** @type {number} */ i) =>
    /^-[^=]*$/.test(args[i - 1] ?? '') || args.slice(0, i).findLast((earlier) => earlier.startsWith('-')) === '--project';
  return args.filter((argument, i) => !argument.startsWith('-') && (TEST_FILE_NAME.test(argument) || !mayBeValue(i)));
}

/**
 * Finds an argument that matches none of the suite's test files. Vitest and Playwright ignore such an argument if another one
 * matches, so the run would pass with other tests than the user meant.
 * @param {Suite} suite
 * @param {string[]} args
 * @param {boolean} isFull
 * @returns {string | null} a message for the user, or null if every named file exists
 */
export function describeUnknownFile(suite, args, isFull) {
  if (suite.framework === undefined) return null;
  for (const argument of fileArguments(args)) {
    const name = argument.replace(/(?::\d+)+$/, '');
    if (PATTERN_CHARACTER.test(name) || hasFile(suite, name)) continue;
    const owner = suites.find((other) => hasFile(other, name));
    if (owner !== undefined) return `"${name}" belongs to another suite: ${commandFor(owner, [argument], isFull)}`;
    if (/[/\\]|\.tsx?$/.test(name)) return `There is no test file "${name}".`;
    // Without `--`, npm takes the option for itself and passes on only its value.
    const byTitle = [...args.filter((other) => other !== argument), suite.framework.titleOption, argument];
    return `There is no test file "${name}". To select tests by their title: ${commandFor(suite, byTitle, isFull)}`;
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
  const { titleOption } = suite.framework;
  const noTestRan = args.includes(titleOption) ? `No test ran. ${titleOption} takes a regular expression for the title.` : 'No test ran.';
  return [
    ...(hasRun ? [] : [noTestRan]),
    ...(isFull || suite.isLeftOutOfQuick ? [] : [`To include the full tier’s tests: ${commandFor(suite, args, true)}`]),
  ];
}
