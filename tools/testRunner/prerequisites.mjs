// Finds or installs the programs that a suite needs besides Node.

import { spawnSync } from 'node:child_process';
import { ensureBrowser, hasApt, installWithApt, missingBrowser } from '../browser.mjs';
import { ensureNonChromiumBrowsers, nonChromiumBrowsers } from '../browsers/findBrowsers.mjs';

/** The full tier's unit tests run a real etcd, etcd's Raft library, and the example nodes in Go and Python. */
const fullTierPackages = ['etcd-server', 'golang-go', 'golang-etcd-server-dev', 'python3'];

/**
 * Finds or installs the browsers and programs that a suite needs, and reports whether it can run.
 * @param {import('./suites.mjs').Suite} suite
 * @param {boolean} isFull
 * @param {(line: string) => void} say receives progress messages
 * @returns {Promise<{ env: Record<string, string>, missing: import('../browser.mjs').MissingBrowser[], canRun: boolean }>}
 */
export async function prepareSuite(suite, isFull, say) {
  if (suite.needsBrowser === 'chromium') {
    const path = await ensureBrowser(say).catch(() => null);
    if (path === null) return { env: {}, missing: [missingBrowser('Chromium', ['chromium'])], canRun: false };
    return { env: { CHROMIUM_PATH: path }, missing: [], canRun: true };
  }
  if (suite.needsBrowser === 'others') {
    const missing = ensureNonChromiumBrowsers(say);
    return { env: {}, missing, canRun: missing.length < nonChromiumBrowsers.length };
  }
  if (suite.name === 'unit' && isFull) installFullTierPackages(say);
  return { env: {}, missing: [], canRun: true };
}

/** A test that still lacks its package fails, and names it. @param {(line: string) => void} say */
function installFullTierPackages(say) {
  if (!hasApt()) return;
  const isInstalled = (/** @type {string} */ name) =>
    spawnSync('dpkg-query', ['--show', '--showformat=${db:Status-Status}', name], { encoding: 'utf8' }).stdout === 'installed';
  const missing = fullTierPackages.filter((name) => !isInstalled(name));
  if (missing.length === 0 || installWithApt(missing, () => say(`Installing ${missing.join(', ')} with apt-get …`))) return;
  say(`The full tier needs more packages: sudo apt-get install ${missing.join(' ')}`);
}
