// Runs suites and ends with one line that sums them up: `N passed, N failed`.
//
//   node tools/test.mjs quick [--save FILE]   `npm test`: every feature; FILE gets the results
//   node tools/test.mjs full [--after FILE]   `npm run test:full`: every case; with FILE, only what the quick tier didn't run
//   node tools/test.mjs check                 every suite that needs no browser, with the quick tier's cases
//   node tools/test.mjs unit src/raft         one suite; what follows its name goes to its program
//
// FULL=1 makes any of them run the full tier's cases.

import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { parseArgs } from 'node:util';
import { ensureInstalled, giveUp } from './bootstrap.mjs';
import { endOnSignals } from './signals.mjs';
import { withPageSnapshots } from './testRunner/pageSnapshots.mjs';
import { planOf } from './testRunner/plan.mjs';
import { prepareSuite } from './testRunner/prerequisites.mjs';
import { ProgressDisplay } from './testRunner/progress.mjs';
import { runSuite } from './testRunner/runSuite.mjs';
import { describeSelection, describeUnknownFile } from './testRunner/selection.mjs';
import { suites } from './testRunner/suites.mjs';
import { failureText, describeSkippedTests, suiteLine, formatTimings, listFailedTests } from './testRunner/summary.mjs';
import { mergeTierResults, isFailed, skipsAsFailures, totalLine } from './testRunner/tally.mjs';

/** @typedef {import('./testRunner/suites.mjs').Suite} Suite */
/** @typedef {import('./testRunner/tally.mjs').TestResult} TestResult */

const QUICK_TIER_NOTE = 'This was the quick tier. `npm run check` has the style checks, and `npm run test:full` every test.';

await endOnSignals();

const groups = ['quick', 'full', 'check'];
const [which = 'quick', ...extra] = process.argv.slice(2);
const single = suites.find(({ name }) => name === which);
if (single === undefined && !groups.includes(which)) {
  giveUp(`There is no suite "${which}"; there are ${[...groups, ...suites.map(({ name }) => name)].join(', ')}.`);
}
const isFull = which === 'full' || process.env.FULL === '1';
const unknownFile = single === undefined ? null : describeUnknownFile(single, extra, isFull);
if (unknownFile !== null) giveUp(unknownFile);
const { save, after } = single === undefined ? groupOptions() : {};
const quickResults = after === undefined ? [] : savedResults(after);

// Exit when the output pipe closes, as with `| head`.
process.stdout.on('error', () => process.exit(1));

await ensureInstalled();
const group = after !== undefined ? 'added' : which === 'check' ? 'check' : isFull ? 'full' : 'quick';
const plan = single === undefined ? planOf(group, availableParallelism()) : [[{ suite: single, args: extra }]];
const progress = new ProgressDisplay();

/** The environment of each suite that can run. @type {Map<Suite, Record<string, string>>} */
const environments = new Map();
/** @type {import('./browser.mjs').MissingBrowser[]} */
const missingBrowsers = [];
for (const { suite } of plan.flat()) {
  const { env, missing, canRun } = await prepareSuite(suite, isFull, (line) => progress.print(line));
  missingBrowsers.push(...missing);
  if (canRun) environments.set(suite, { ...env, ...(isFull ? { FULL: '1' } : {}) });
}

const started = performance.now();
/** @type {import('./testRunner/runSuite.mjs').SuiteRun[]} */
const runs = [];
await Promise.all(
  plan.map(async (lane) => {
    for (const job of lane) await run(job);
  }),
);
progress.stop();

/** @type {TestResult[]} */
const results = [
  ...runs.flatMap((each) => each.results),
  // A suite that was asked for by name has to run, and so does Chromium on a CI machine.
  ...missingBrowsers.map(({ title }) => {
    const isRequired = (single !== undefined && runs.length === 0) || (title === 'Chromium' && process.env.CI !== undefined);
    return /** @type {const} */ ({ id: title, outcome: isRequired ? 'failed' : 'skipped' });
  }),
];
if (save !== undefined) writeFileSync(save, JSON.stringify(results));
const all = mergeTierResults(quickResults, results);
// Both frameworks report a test that a filter leaves out as skipped, so only an unfiltered run can forbid skips.
const forbidsSkips = isFull && (single === undefined || extra.every((argument) => argument.startsWith('--shard')));
const leftOut = single === undefined || forbidsSkips || missingBrowsers.length > 0 ? describeSkippedTests(missingBrowsers, all) : null;
const lines = [
  ...(single === undefined
    ? formatTimings(runs, (performance.now() - started) / 1000)
    : runs.flatMap((each) => describeSelection(each, extra, isFull))),
  ...(group === 'quick' && single === undefined && save === undefined ? [QUICK_TIER_NOTE] : []),
  ...new Set(all.flatMap(({ warning }) => warning ?? [])),
  ...(leftOut === null ? [] : [forbidsSkips ? `${leftOut} In the full tier that is a failure.` : leftOut]),
];
const counted = forbidsSkips ? skipsAsFailures(all) : all;
process.stdout.write(`\n${[...lines, ...listFailedTests(counted), totalLine(counted)].join('\n')}\n`);
process.exitCode = counted.some(isFailed) ? 1 : 0;

/** A single suite shows its output as it comes. Of several, only one that fails shows it. @param {import('./testRunner/plan.mjs').Job} job */
async function run({ suite, args, label }) {
  const env = environments.get(suite);
  if (env === undefined) return;
  const labelled = { ...suite, ...label };
  let [output, failuresShown] = ['', 0];
  const onOutput = (/** @type {string} */ text) => {
    output = text;
    const failures = suite.framework?.failures(text) ?? [];
    for (const line of failures.slice(failuresShown)) progress.print(`  ✘ ${line}`);
    failuresShown = failures.length;
  };
  if (single === undefined) progress.running.set(labelled.name, () => suite.framework?.progress(output, { args, isFull }) ?? '');
  const finished = { ...(await runSuite(suite, { args, env, ...(single === undefined ? { onOutput } : {}) })), suite: labelled };
  progress.running.delete(labelled.name);
  if (single === undefined && finished.results.some(isFailed)) {
    const text = failureText(finished);
    progress.print(process.env.CI === undefined ? text : withPageSnapshots(text));
  }
  progress.print(suiteLine(finished));
  runs.push(finished);
}

/** @returns {{ save?: string, after?: string }} */
function groupOptions() {
  try {
    return parseArgs({ args: extra, options: { [which === 'full' ? 'after' : 'save']: { type: 'string' } } }).values;
  } catch {
    giveUp(`The tests can’t take "${extra.join(' ')}". To run some of them: npm run unit -- FILE, or npm run e2e -- FILE.`);
  }
}

/** @param {string} file @returns {TestResult[]} one failure if the quick tier didn't get as far as saving its results */
function savedResults(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    process.stdout.write(`${file} has no results of \`npm test -- --save\`, which counts as a failure.\n`);
    return [{ id: file, outcome: 'failed' }];
  }
}
