// Finds a Chromium for the browser tests, or installs one if that is possible without prompting the user.

import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { root } from './bootstrap.mjs';

const variables = ['CHROMIUM_PATH', 'CHROME_PATH'];

// The headless shell comes first: it draws no window and uses a quarter less processor time.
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
 * Returns the flags for a browser under test. They disable background network traffic. As root they also disable Chromium's
 * sandbox, because it refuses to start otherwise.
 */
export function browserArguments() {
  const quiet = ['--disable-background-networking', '--disable-component-update', '--disable-sync', '--no-first-run'];
  return process.getuid?.() === 0 ? [...quiet, '--no-sandbox'] : quiet;
}

/**
 * Finds a Chromium that starts, trying the environment variables, Playwright's own browser and then installed ones.
 * @returns {Promise<string | null>} its path, or null if there is none
 */
export async function findBrowser() {
  return (await candidates()).find(canStart) ?? null;
}

/**
 * Like `findBrowser`, but skips the headless shell, which can't be told to trust a site without a certificate and so can't store
 * one for offline use.
 * @returns {Promise<string | null>}
 */
export async function findFullBrowser() {
  return (await candidates()).find((path) => !path.includes('headless') && canStart(path)) ?? null;
}

/**
 * @typedef {object} MissingBrowser
 * @property {string} title
 * @property {string[]} packages what root could install with apt-get to get it; empty where that wouldn't help
 */

/**
 * Finds Chromium or installs it.
 * @param {(line: string) => void} say receives progress messages
 * @returns {Promise<string>} its path
 * @throws {Error} with a message for the user if no browser is available
 */
export async function ensureBrowser(say) {
  const named = variables.find((name) => process.env[name]);
  const found = await findBrowser();
  if (named && found !== process.env[named]) say(`${named} names ${process.env[named]}, which does not start.`);
  if (found !== null && (await findFullBrowser()) !== null) return found;

  if (installWithApt(['chromium'], () => say('Installing chromium with apt-get …'))) {
    // Install the headless shell separately, because older Debian releases don't have it.
    installWithApt(['chromium-headless-shell']);
  }
  if ((await findFullBrowser()) === null) {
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
 * Describes a browser that couldn't be found. The tests never call sudo, so a non-root user is told which packages to install.
 * For root, installing them has already been tried.
 * @param {string} title
 * @param {string[]} packages
 * @returns {MissingBrowser}
 */
export function missingBrowser(title, packages) {
  return { title, packages: hasApt() && process.getuid?.() !== 0 ? packages : [] };
}

let aptIsUpdated = false;

/**
 * Installs Debian packages with apt-get, but only when running as root on Debian.
 * @param {string[]} packages
 * @param {() => void} [say] called before the installation starts
 * @returns {boolean} whether the installation was attempted
 */
export function installWithApt(packages, say) {
  if (process.getuid?.() !== 0 || !hasApt()) return false;
  say?.();
  if (!aptIsUpdated) aptGet(['update'], 5 * 60_000);
  aptIsUpdated = true;
  // Add a font: Debian without a desktop has none, and the page can't be tested without text.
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
 * Checks whether a browser starts. It may exist but lack its shared libraries, as Playwright's does on a bare Debian.
 * @param {string} path
 */
function canStart(path) {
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
