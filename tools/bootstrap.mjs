// Makes sure that node_modules matches the lock file, which every command of this project does first. This file must run in a
// bare clone, so it only uses Node's own modules. The scripts call it themselves because npm skips hooks such as `prestart` when
// the user has set `ignore-scripts`.

import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { requireSupportedNode } from './nodeVersion.mjs';

/** The project's root folder. */
export const root = dirname(dirname(fileURLToPath(import.meta.url)));

/**
 * The folder for the tools' cached output. It is inside node_modules so that no tool reads it as source, or in the system's
 * temporary folder if the checkout is read-only.
 */
export const cacheFolder = cacheFolderOf(root);

/**
 * Returns the cache folder for a checkout.
 * @param {string} folder the folder with package.json
 */
export function cacheFolderOf(folder) {
  const inside = join(folder, 'node_modules', '.cache', 'raft-playground');
  if (isWritable(inside)) return inside;
  const ownerHash = createHash('sha256')
    .update(`${process.getuid?.() ?? ''} ${folder}`)
    .digest('hex')
    .slice(0, 12);
  return join(tmpdir(), `raft-playground-${ownerHash}`);
}

/**
 * Checks whether `path` is writable or, if it doesn't exist yet, its nearest existing parent.
 * @param {string} path
 * @returns {boolean}
 */
function isWritable(path) {
  if (!existsSync(path)) return isWritable(dirname(path));
  try {
    accessSync(path, constants.W_OK);
    return true;
  } catch {
    return false;
  }
}

const lockTouchMs = 2_000;
const lockStaleMs = 20_000;

/**
 * Prints a message instead of a stack trace and exits with 1.
 * @param {string} message
 * @returns {never}
 */
export function giveUp(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

/**
 * Installs the packages in the lock file unless they are already installed. npm's output goes to standard error, so the command's
 * own output stays clean. If two processes call this at once, one installs and the other waits.
 * @param {string} [folder] the folder with package.json
 */
export async function ensureInstalled(folder = root) {
  requireSupportedNode();
  if (isInstalled(folder)) return;
  if (!isWritable(join(folder, 'node_modules')))
    giveUp(`Packages are missing, and ${folder} can’t be written. Run the command in a copy of it.`);
  const release = await takeLock(join(folder, '.cache', 'install.lock'));
  try {
    if (isInstalled(folder)) return;
    process.stderr.write('Installing the packages that the lock file names (once, well under a minute as a rule) …\n');
    const code = await npmCi(folder);
    if (code !== 0) {
      release();
      giveUp(`\`npm ci\` failed with exit code ${code}; its output is above. Fix that, and run the command again.`);
    }
    writeStamp(folder);
  } finally {
    release();
  }
}

/** @param {string} folder */
function stampPath(folder) {
  return join(folder, 'node_modules', '.raft-playground-stamp');
}

/**
 * Hashes everything that an installation depends on: the lock file, the platform and Node's ABI version.
 * @param {string} folder
 */
function fingerprint(folder) {
  const lock = readFileSync(join(folder, 'package-lock.json'));
  const { modules } = process.versions;
  return createHash('sha256').update(lock).update(`${process.platform} ${process.arch} ${modules}`).digest('hex');
}

/** @param {string} folder */
function writeStamp(folder) {
  if (isWritable(join(folder, 'node_modules'))) writeFileSync(stampPath(folder), `${fingerprint(folder)}\n`);
}

/** @param {string} folder */
function isInstalled(folder) {
  const stamp = stampPath(folder);
  if (existsSync(stamp)) return readFileSync(stamp, 'utf8').trim() === fingerprint(folder) || adoptExistingInstall(folder);
  return adoptExistingInstall(folder);
}

/**
 * Accepts an installation that the user made with `npm ci` or `npm install`, to avoid a second one. If npm's own record in
 * node_modules agrees with the lock file, writes the stamp and returns true.
 * @param {string} folder
 */
function adoptExistingInstall(folder) {
  const installed = readJson(join(folder, 'node_modules', '.package-lock.json'));
  const wanted = readJson(join(folder, 'package-lock.json'));
  if (installed === null || wanted === null) return false;
  for (const [path, entry] of Object.entries(wanted.packages)) {
    if (path === '' || !isForThisMachine(entry)) continue;
    const found = installed.packages[path];
    if (found?.version !== entry.version && !(found === undefined && entry.optional)) return false;
    // A missing binary for this platform means that the packages were installed on a different platform.
    if (found === undefined && entry.os !== undefined) return false;
  }
  writeStamp(folder);
  return true;
}

/**
 * @typedef {{ version?: string, optional?: boolean, os?: string[], cpu?: string[], libc?: string[] }} LockEntry
 * @param {string} path
 * @returns {{ packages: Record<string, LockEntry> } | null}
 */
function readJson(path) {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch {
    return null;
  }
}

/** @param {LockEntry} entry */
function isForThisMachine({ os, cpu, libc }) {
  if (os && !os.includes(process.platform)) return false;
  if (cpu && !cpu.includes(process.arch)) return false;
  return !libc || libc.includes(existsSync('/etc/alpine-release') ? 'musl' : 'glibc');
}

/**
 * Runs `npm ci`. No package here needs its install script, and `--include=dev` overrides NODE_ENV=production. `--global=false` is needed
 * under `npm link`, whose scripts inherit its global mode.
 * @param {string} folder
 * @returns {Promise<number>} npm's exit code
 */
function npmCi(folder) {
  const npm = process.env.npm_execpath;
  const isScript = npm !== undefined && /npm-cli\.[cm]?js$/.test(npm);
  const options = ['ci', '--global=false', '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund', '--loglevel=warn'];
  const [command, args] = isScript ? [process.execPath, [npm, ...options]] : ['npm', options];
  return new Promise((resolve) => {
    // Standard output belongs to the command that asked for the installation.
    const child = spawn(command, args, { cwd: folder, stdio: ['ignore', 2, 2], shell: process.platform === 'win32' && !isScript });
    child.on('error', (error) => giveUp(`npm could not be started (${error.message}); it comes with Node.`));
    child.on('close', (code) => resolve(code ?? 1));
  });
}

/**
 * Waits until this process holds the lock file. The owner touches the file regularly. A lock is taken over if its process has
 * ended, or if it hasn't been touched for a long time (its PID may have been reused).
 * @param {string} path
 * @returns {Promise<() => void>} a function that releases the lock
 */
export async function takeLock(path) {
  mkdirSync(dirname(path), { recursive: true });
  let hasPrintedNotice = false;
  while (!(await tryLock(path))) {
    if (!hasPrintedNotice) process.stderr.write('Another command is at work on the same; waiting for it …\n');
    hasPrintedNotice = true;
    await sleep(200);
  }
  const touch = setInterval(() => {
    const now = new Date();
    try {
      utimesSync(path, now, now);
    } catch {
      // The folder has been removed, so there is no lock left to refresh.
    }
  }, lockTouchMs);
  touch.unref();
  return () => {
    clearInterval(touch);
    rmSync(path, { force: true });
  };
}

/** @param {string} path */
async function tryLock(path) {
  try {
    writeFileSync(path, String(process.pid), { flag: 'wx' });
    return true;
  } catch {
    if (!isStale(path)) return false;
  }
  // Several processes may find the same stale lock. Each replaces it with its own, and after a short wait the last writer owns it.
  const mine = `${path}.${process.pid}`;
  writeFileSync(mine, String(process.pid));
  renameSync(mine, path);
  await sleep(100);
  return ownerOf(path) === process.pid;
}

/** @param {string} path */
function isStale(path) {
  const touched = statSync(path, { throwIfNoEntry: false })?.mtimeMs;
  if (touched === undefined) return false;
  const idleMs = Date.now() - touched;
  // A lock that was just created may not contain its owner's PID yet.
  if (idleMs < 1_000) return false;
  return idleMs > lockStaleMs || !isAlive(ownerOf(path));
}

/** @param {string} path */
function ownerOf(path) {
  try {
    return Number(readFileSync(path, 'utf8'));
  } catch {
    return 0;
  }
}

/** @param {number} pid */
function isAlive(pid) {
  if (!Number.isInteger(pid) || pid <= 0) return false;
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    // EPERM means that the process exists but belongs to another user.
    return error instanceof Error && 'code' in error && error.code === 'EPERM';
  }
}
