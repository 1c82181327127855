// Browsers besides Chromium, for the journeys that have to work in every engine. Playwright brings Firefox and WebKit of its own, which
// no registry of packages has. So those of the system are used, and Playwright takes both for a Firefox that speaks WebDriver BiDi.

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
      return found !== null && starts(found, '--version') ? { FIREFOX_PATH: found } : null;
    },
  },
  webkit: {
    title: 'WebKit',
    packages: ['webkit2gtk-driver', 'xvfb'],
    find: () => (onPath('WebKitWebDriver') !== null && onPath('Xvfb') !== null ? {} : null),
  },
};

export const otherBrowsers = /** @type {OtherBrowser[]} */ (Object.keys(browsers));

/**
 * @param {OtherBrowser} name
 * @returns {string | null} a program that Playwright can start as a Firefox
 */
export function findOther(name) {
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
 * Finds the other browsers, or installs them where that can be done without asking.
 * @param {(line: string) => void} say told what is being tried
 * @returns {import('../browser.mjs').MissingBrowser[]} those that can't be had
 */
export function ensureOthers(say) {
  return otherBrowsers.flatMap((name) => {
    if (findOther(name) !== null) return [];
    const { title, packages } = browsers[name];
    if (process.platform === 'win32') return [{ title, packages: [] }];
    installWithApt(packages, () => say(`Installing ${packages.join(' and ')} with apt-get …`));
    return findOther(name) === null ? [missingBrowser(title, packages)] : [];
  });
}

/** @param {string} program @returns {string | null} */
function onPath(program) {
  const paths = (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, program));
  return paths.find((path) => existsSync(path)) ?? null;
}

/** @param {string} program @param {string} argument */
function starts(program, argument) {
  return spawnSync(program, [argument], { timeout: 60_000, stdio: 'ignore' }).status === 0;
}
