// Finds or installs the system's Firefox and WebKit for the cross-browser tests. Playwright's own builds aren't available from
// any package registry, so it drives both system browsers as a Firefox that speaks WebDriver BiDi.

import { spawnSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { cacheFolder, root } from '../bootstrap.mjs';
import { installWithApt, missingBrowser } from '../browser.mjs';

/** @typedef {'firefox' | 'webkit'} OtherBrowser */

/** @type {Record<OtherBrowser, { title: string, packages: string[], find: () => Record<string, string> | null }>} `find`: its variables */
const browsers = {
  firefox: {
    title: 'Firefox',
    packages: ['firefox-esr'],
    find: () => {
      const usual = '/Applications/Firefox.app/Contents/MacOS/firefox';
      const found = process.env.FIREFOX_PATH ?? onPath('firefox-esr') ?? onPath('firefox') ?? (existsSync(usual) ? usual : null);
      return found !== null && canStart(found, '--version') ? { FIREFOX_PATH: found } : null;
    },
  },
  webkit: {
    title: 'WebKit',
    packages: ['webkit2gtk-driver', 'xvfb'],
    find: () => (onPath('WebKitWebDriver') !== null && onPath('Xvfb') !== null ? {} : null),
  },
};

export const nonChromiumBrowsers = /** @type {OtherBrowser[]} */ (Object.keys(browsers));

/**
 * Writes a shell script that Playwright can launch as if it were Firefox, and that starts the proxy for this browser.
 * @param {OtherBrowser} name
 * @returns {string | null} the script's path, or null if the browser isn't available
 */
export function createBrowserLauncher(name) {
  if (process.platform === 'win32') return null;
  const variables = browsers[name].find();
  if (variables === null) return null;
  const folder = join(cacheFolder, 'browsers');
  const path = join(folder, name);
  const quoted = (/** @type {string} */ text) => `'${text.replaceAll("'", "'\\''")}'`;
  const settings = Object.entries(variables).map(([key, value]) => `${key}=${quoted(value)} `);
  mkdirSync(folder, { recursive: true });
  writeFileSync(
    path,
    `#!/bin/sh\n${settings.join('')}exec ${quoted(process.execPath)} ${quoted(join(root, 'tools', 'browsers', `${name}.mjs`))} "$@"\n`,
  );
  chmodSync(path, 0o755);
  return path;
}

/**
 * Finds Firefox and WebKit, or installs them if that is possible without prompting the user.
 * @param {(line: string) => void} say receives progress messages
 * @returns {import('../browser.mjs').MissingBrowser[]} the browsers that are still missing
 */
export function ensureNonChromiumBrowsers(say) {
  return nonChromiumBrowsers.flatMap((name) => {
    if (createBrowserLauncher(name) !== null) return [];
    const { title, packages } = browsers[name];
    if (process.platform === 'win32') return [{ title, packages: [] }];
    installWithApt(packages, () => say(`Installing ${packages.join(' and ')} with apt-get …`));
    return createBrowserLauncher(name) === null ? [missingBrowser(title, packages)] : [];
  });
}

/** @param {string} program @returns {string | null} */
function onPath(program) {
  const paths = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, program));
  return paths.find((path) => existsSync(path)) ?? null;
}

/** @param {string} program @param {string} argument */
function canStart(program, argument) {
  return spawnSync(program, [argument], { timeout: 60_000, stdio: 'ignore' }).status === 0;
}
