// Builds the site and caches it under a hash of its sources. A second `npm start`, the size check and the browser tests reuse the
// build, and none of them serves a folder that another build is overwriting.

import { createHash } from 'node:crypto';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { join, relative } from 'node:path';
import { cacheFolder, root, takeLock } from './bootstrap.mjs';

const maxCachedBuilds = 4;

const siteSources = [
  'index.html',
  'vite.config.ts',
  'package.json',
  'package-lock.json',
  'public',
  'src',
  'docs/embed.html',
  'docs/scenario.schema.json',
  'docs/teach/lectures.md',
  'docs/teach/quiz.md',
  'docs/teach/quiz-answers.md',
  'tools/chunkLoading.mjs',
  'tools/chunks.mjs',
  'tools/containerQueries.mjs',
  'tools/hoverBackgrounds.mjs',
  'tools/contentPolicy.mjs',
  'tools/plainExports.mjs',
  'tools/sandbox.mjs',
  'tools/sitePlugins.mjs',
];

/**
 * Hashes the names and contents of these files, ignoring the tests and Markdown files in folders, which no build contains.
 * @param {string[]} paths files and folders relative to the project root; missing ones count as empty
 * @returns {string}
 */
export function fingerprintOf(paths) {
  const hash = createHash('sha256');
  for (const file of paths.flatMap((path) => filesUnder(join(root, path)))) {
    hash.update(relative(root, file)).update('\0').update(readFileSync(file)).update('\0');
  }
  return hash.digest('hex').slice(0, 16);
}

/** @param {string} path @returns {string[]} */
function filesUnder(path) {
  const stat = statSync(path, { throwIfNoEntry: false });
  if (stat === undefined) return [];
  if (!stat.isDirectory()) return [path];
  return readdirSync(path)
    .filter((name) => !/\.test\.tsx?$|\.md$/.test(name))
    .sort()
    .flatMap((name) => filesUnder(join(path, name)));
}

/**
 * Returns the cached build folder for a fingerprint, building it first if needed. Concurrent callers wait for the same build.
 * @param {string} kind what is built, and the name of the cache's subfolder
 * @param {string} fingerprint
 * @param {(folder: string) => Promise<void>} build fills the folder
 * @returns {Promise<string>} the folder
 */
export async function builtOnce(kind, fingerprint, build) {
  const parent = join(cacheFolder, kind);
  const folder = join(parent, fingerprint);
  if (existsSync(folder)) return folder;
  mkdirSync(parent, { recursive: true });
  const release = await takeLock(`${folder}.lock`);
  const unfinished = `${folder}.unfinished`;
  try {
    if (existsSync(folder)) return folder;
    rmSync(unfinished, { recursive: true, force: true });
    await build(unfinished);
    renameSync(unfinished, folder);
  } finally {
    rmSync(unfinished, { recursive: true, force: true });
    release();
  }
  removeOldBuilds(parent);
  return folder;
}

/** @param {string} parent */
function removeOldBuilds(parent) {
  const ageOf = (/** @type {string} */ name) => statSync(join(parent, name), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  const finished = readdirSync(parent).filter((name) => !name.includes('.'));
  const newestFirst = finished.sort((a, b) => ageOf(b) - ageOf(a));
  for (const name of newestFirst.slice(maxCachedBuilds)) rmSync(join(parent, name), { recursive: true, force: true });
}

/**
 * Builds the site for production, unless a build of the current sources is cached.
 * @param {'info' | 'warn' | 'silent'} [logLevel] Vite's log level
 * @returns {Promise<string>} the folder with the build
 */
export async function builtSite(logLevel = 'warn') {
  return builtOnce('site', fingerprintOf(siteSources), async (outDir) => {
    const { build } = await import('vite');
    // Vite's default config loader writes into node_modules, which may not be writable.
    await build({ root, configLoader: 'native', logLevel, build: { outDir, emptyOutDir: true } });
  });
}

/**
 * Copies the built site to dist/, ready to deploy.
 * @param {'info' | 'warn'} logLevel
 */
export async function writeSite(logLevel) {
  const site = await builtSite(logLevel);
  const dist = join(root, 'dist');
  rmSync(dist, { recursive: true, force: true });
  // Leave out Vite's manifest, which visitors don't need.
  cpSync(site, dist, { recursive: true, filter: (path) => !path.endsWith('.vite') });
}
