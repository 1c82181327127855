// A browser for the tests: what the machine has, else what can be installed without asking anybody.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { root } from './bootstrap.mjs';

const variables = ['CHROMIUM_PATH', 'CHROME_PATH'];

// The first has no window to draw, and takes a quarter less of the processor.
const names = [
  'chromium-headless-shell',
  'chromium',
  'chromium-browser',
  'google-chrome-stable',
  'google-chrome',
  'chrome',
  'microsoft-edge',
];

const usualPlaces = [
  '/usr/bin/chromium-headless-shell',
  '/usr/bin/chromium',
  '/usr/lib/chromium/chromium',
  '/snap/bin/chromium',
  '/opt/google/chrome/chrome',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Chromium.app/Contents/MacOS/Chromium',
  'C:\\Program Files\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Google\\Chrome\\Application\\chrome.exe',
  'C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe',
];

/**
 * Flags for a browser under test: silent towards the network, and without the sandbox where the tests run as root,
 * because Chromium refuses to start otherwise.
 */
export function browserArguments() {
  const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'];
  return process.getuid?.() === 0 ? [...quiet, '--no-sandbox'] : quiet;
}

/**
 * @returns {Promise<string | null>} the path of a browser that starts: the one an environment variable names,
 *   Playwright's own, or one that is installed; null when there is none
 */
export async function findBrowser() {
  return (await candidates()).find(starts) ?? null;
}

/**
 * @returns {Promise<string | null>} as `findBrowser`, but one with windows: the other can't be told to trust a site without a certificate, and
 *   keeps none
 */
export async function findBrowserWithWindows() {
  return (await candidates()).find((path) => !path.includes('headless') && starts(path)) ?? null;
}

/**
 * @typedef {object} MissingBrowser
 * @property {string} title
 * @property {string[]} packages what root could install with apt-get to get it; empty where that wouldn't help
 */

/**
 * Finds Chromium or installs it.
 * @param {(line: string) => void} say told what is being tried
 * @returns {Promise<string>} its path
 * @throws {Error} with one sentence for the reader when none can be had
 */
export async function ensureBrowser(say) {
  const named = variables.find((name) => process.env[name]);
  const found = await findBrowser();
  if (named && found !== process.env[named]) say(`${named} names ${process.env[named]}, which does not start.`);
  if (found !== null && (await findBrowserWithWindows()) !== null) return found;

  if (installWithApt(['chromium'], () => say('Installing chromium with apt-get …'))) {
    // An older Debian has no headless shell, so it's a step of its own.
    installWithApt(['chromium-headless-shell']);
  }
  if ((await findBrowserWithWindows()) === null) {
    say('No Chromium found; trying to download the one that Playwright uses …');
    const download = [join(root, 'node_modules', 'playwright', 'cli.js'), 'install', 'chromium'];
    spawnSync(process.execPath, download, { timeout: 5 * 60_000, stdio: 'ignore' });
  }
  const installed = await findBrowser();
  if (installed !== null) return installed;
  throw new Error('This needs Chromium or Chrome: install one, or set CHROMIUM_PATH to its program file.');
}

export const hasApt = () => existsSync('/etc/debian_version');

/**
 * The tests never call sudo, so a user without root is told the packages. For root they were tried already.
 * @param {string} title
 * @param {string[]} packages
 * @returns {MissingBrowser}
 */
export function missingBrowser(title, packages) {
  return { title, packages: hasApt() && process.getuid?.() !== 0 ? packages : [] };
}

let aptIsUpdated = false;

/**
 * Installs packages of Debian where nobody has to be asked.
 * @param {string[]} packages
 * @param {() => void} [say] called before it begins
 * @returns {boolean} whether this is such a machine
 */
export function installWithApt(packages, say) {
  if (process.getuid?.() !== 0 || !hasApt()) return false;
  say?.();
  if (!aptIsUpdated) aptGet(['update'], 5 * 60_000);
  aptIsUpdated = true;
  // A Debian without a desktop has no font at all, and a page without letters cannot be tested.
  aptGet(['install', '-y', '--no-install-recommends', ...packages, 'fonts-liberation'], 15 * 60_000);
  return true;
}

async function candidates() {
  const named = variables.flatMap((name) => process.env[name] ?? []);
  const { chromium } = await import('playwright');
  const onPath = names.flatMap((name) => (process.env.PATH ?? '').split(delimiter).map((folder) => join(folder, name)));
  return [...named, chromium.executablePath(), ...onPath, ...usualPlaces].filter((path) => path !== '' && existsSync(path));
}

/**
 * A file that exists may still lack its shared libraries, as Playwright's does on a bare Debian.
 * @param {string} path
 */
function starts(path) {
  // Chrome on Windows answers --version by opening a window.
  if (process.platform === 'win32') return true;
  return spawnSync(path, ['--version'], { timeout: 30_000, stdio: 'ignore' }).status === 0;
}

/** Shows apt-get's output only if it fails. @param {string[]} args @param {number} timeout in ms */
function aptGet(args, timeout) {
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' };
  const { status, stderr } = spawnSync('apt-get', args, { timeout, stdio: ['ignore', 'ignore', 'pipe'], env, encoding: 'utf8' });
  if (status !== 0) process.stderr.write(`apt-get ${args.join(' ')} failed.\n${stderr ?? ''}`);
}
