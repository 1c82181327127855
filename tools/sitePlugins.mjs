// What the build adds to the site: the page of examples, the library's sketches, and the service worker.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'vite';
import { root } from './bootstrap.mjs';

// docs/embed.html, a page with embedded runs, beside the built site: there it can be tried.

/** A Vite plugin, for the build only. */
export function examplePlugin() {
  return {
    name: 'example',
    apply: /** @type {const} */ ('build'),
    /** @this {{ emitFile(file: { type: 'asset', fileName: string, source: string }): void }} */
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'embed.html', source: readFileSync(join(root, 'docs/embed.html'), 'utf8') });
    },
  };
}

// The module `virtual:sketches`: what src/cli/sketches.ts prints, made while the page is built. Only the library imports it.

const name = 'virtual:sketches';
const resolved = `\0${name}`;
const program = 'src/cli/sketches.ts';

/** A Vite plugin. */
export function sketchesPlugin() {
  return {
    name: 'sketches',
    /** @param {string} id */
    resolveId: (id) => (id === name ? resolved : null),
    /** @param {string} id */
    load: async (id) => {
      if (id !== resolved) return null;
      const { stdout } = await promisify(execFile)(process.execPath, ['--import', 'tsx', program], { cwd: root, maxBuffer: 2 ** 26 });
      return `export const sketches = JSON.parse(${JSON.stringify(stdout)});`;
    },
  };
}

// The service worker: src/serviceWorker.ts with the list of everything that was built, so it is made last.

const script = 'serviceWorker.js';

/** A Vite plugin, for the build only. */
export function offlinePlugin() {
  return {
    name: 'offline',
    apply: /** @type {const} */ ('build'),
    /** @param {{ dir?: string }} output */
    writeBundle: ({ dir = join(root, 'dist') }) => addServiceWorker(dir),
  };
}

/** @param {string} folder a site that has everything else */
export async function addServiceWorker(folder) {
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    define: { SITE: JSON.stringify(siteIn(folder)) },
    build: {
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      target: 'es2023',
      // One script without imports: not every browser runs modules as service workers.
      rolldownOptions: { input: join(root, 'src/serviceWorker.ts'), output: { format: 'iife', entryFileNames: script } },
    },
  });
}

/**
 * @param {string} folder
 * @returns {import('../src/session/offline/siteCopy.ts').SiteManifest}
 */
function siteIn(folder) {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll('\\', '/'),
    )
    // What tools read, and the list's own script, are nothing that a page asks for.
    .filter((path) => !path.startsWith('.') && path !== script)
    .sort();
  const files = Object.fromEntries(paths.map((path) => [path === 'index.html' ? '' : path, integrityOf(readFileSync(join(folder, path)))]));
  return { version: createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16), files };
}

/** @param {Buffer} contents */
function integrityOf(contents) {
  return `sha256-${createHash('sha256').update(contents).digest('base64')}`;
}
