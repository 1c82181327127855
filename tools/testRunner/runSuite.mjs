// Runs one suite's program and collects its results, its output and its times.

import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { join } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { cacheFolder, root } from '../bootstrap.mjs';
import { measureProcessorTime } from './processorTime.mjs';
import { commandFor, fileArguments } from './selection.mjs';
import { isFailed, withExitCode } from './tally.mjs';

/**
 * @typedef {object} SuiteRun
 * @property {import('./suites.mjs').Suite} suite
 * @property {import('./tally.mjs').TestResult[]} results
 * @property {string} output empty if it went to the terminal
 * @property {number} seconds by the clock
 * @property {number | null} processorSeconds null where it can't be measured
 */

/**
 * @param {import('./suites.mjs').Suite} suite
 * @param {object} options
 * @param {string[]} options.args more arguments for its program
 * @param {Record<string, string>} options.env
 * @param {(output: string) => void} [options.onOutput] gets all output so far; without it, the output goes to the terminal
 * @returns {Promise<SuiteRun>}
 */
export async function runSuite(suite, { args, env, onOutput }) {
  const reports = join(cacheFolder, 'reports');
  mkdirSync(reports, { recursive: true });
  const reportFile = join(reports, `${suite.name}-${randomUUID()}.json`);
  const reporting = suite.framework?.reportTo(reportFile);
  const tests = suite.tests === undefined || fileArguments(args).length > 0 ? [] : [suite.tests];
  const stream = onOutput === undefined ? 'inherit' : 'pipe';

  const started = performance.now();
  const child = spawn(process.execPath, [...suite.command, ...(reporting?.args ?? []), ...tests, ...args], {
    cwd: root,
    // The programs that tests start aren't npm's script, and must not act as if they were (see signals.mjs).
    env: { ...process.env, npm_lifecycle_script: undefined, ...suite.env, ...reporting?.env, ...env },
    stdio: ['ignore', stream, stream],
  });
  const terminate = () => {
    // On SIGINT, Playwright also closes its browsers and its server. Other running suites get their turn before the exit.
    child.kill('SIGINT');
    setImmediate(() => process.exit(128 + constants.signals.SIGTERM));
  };
  process.on('SIGTERM', terminate);
  // After Ctrl+C, wait for the program's last lines, which would otherwise follow the shell's prompt. A second Ctrl+C doesn't wait.
  const interrupt = () => {
    child.kill('SIGINT');
    child.prependListener('close', () => process.exit(128 + constants.signals.SIGINT));
  };
  if (stream === 'inherit') process.once('SIGINT', interrupt);
  const stopMeasuring = child.pid === undefined ? () => null : measureProcessorTime(child.pid);
  let output = '';
  for (const source of [child.stdout, child.stderr]) {
    source?.setEncoding('utf8').on('data', (/** @type {string} */ text) => {
      output += stripVTControlCharacters(text);
      onOutput?.(output);
    });
  }
  /** @type {number} */
  const exitCode = await new Promise((resolve) => {
    child.on('close', (code) => resolve(code ?? 1));
    child.on('error', ({ message }) => {
      output += message;
      resolve(1);
    });
  });
  process.off('SIGTERM', terminate).off('SIGINT', interrupt);

  const reported = suite.framework?.results(takeReport(reportFile)) ?? (exitCode === 0 ? [{ id: suite.name, outcome: 'passed' }] : []);
  const results = reported.map((result) =>
    isFailed(result) && result.filter !== undefined ? { ...result, rerun: commandFor(suite, result.filter, env.FULL === '1') } : result,
  );
  const seconds = (performance.now() - started) / 1000;
  return { suite, results: withExitCode(results, exitCode, suite.name), output, seconds, processorSeconds: stopMeasuring() };
}

/** @param {string} file @returns {unknown} null if the program didn't write it */
function takeReport(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'));
  } catch {
    return null;
  } finally {
    rmSync(file, { force: true });
  }
}
