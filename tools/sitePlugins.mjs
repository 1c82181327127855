// Vite plugins that add generated files to the site: the embedding example, the documents for teachers, the library's thumbnails,
// the scenario schema and the service worker.

import { execFile } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { build } from 'vite';
import { root } from './bootstrap.mjs';

/** Returns the Vite plugin that copies docs/embed.html, an example page with embedded runs, into the built site. */
export function embedExamplePlugin() {
  return {
    name: 'example',
    apply: /** @type {const} */ ('build'),
    /** @this {{ emitFile(file: { type: 'asset', fileName: string, source: string }): void }} */
    generateBundle() {
      this.emitFile({ type: 'asset', fileName: 'embed.html', source: readFileSync(join(root, 'docs/embed.html'), 'utf8') });
    },
  };
}

/** Returns the Vite plugin that provides the module `virtual:teachingDocuments`, with the files that Explore offers to teachers. */
export function teachingDocumentsPlugin() {
  const module = 'virtual:teachingDocuments';
  const read = (/** @type {string} */ file) => [file, readFileSync(join(root, 'docs/teach', file), 'utf8')];
  return {
    name: 'teachingDocuments',
    /** @param {string} id */
    resolveId: (id) => (id === module ? `\0${module}` : null),
    /** @param {string} id */
    load: (id) =>
      id === `\0${module}`
        ? `export const documents = ${JSON.stringify(Object.fromEntries(['quiz.md', 'quiz-answers.md', 'lectures.md'].map(read)))};`
        : null,
  };
}

/** Returns the Vite plugin that provides the module `virtual:scenarioSchema`, for completion in the recorder. */
export function scenarioSchemaPlugin() {
  const module = 'virtual:scenarioSchema';
  const read = () => readFileSync(join(root, 'docs/scenario.schema.json'), 'utf8');
  return {
    name: 'scenarioSchema',
    /** @param {string} id */
    resolveId: (id) => (id === module ? `\0${module}` : null),
    /** @param {string} id */
    load: (id) => (id === `\0${module}` ? `export const schemaText = ${JSON.stringify(read())};` : null),
  };
}

// The module `virtual:sketches` holds the library's thumbnails, which src/cli/sketches.ts computes at build time. Only the
// library imports it.

const name = 'virtual:sketches';
const resolved = `\0${name}`;
const program = 'src/cli/sketches.ts';

/** Returns the Vite plugin that provides the module `virtual:sketches`. */
export function thumbnailsPlugin() {
  return {
    name: 'sketches',
    /** @param {string} id */
    resolveId: (id) => (id === name ? resolved : null),
    /** @param {string} id */
    load: async (id) => {
      if (id !== resolved) return null;
      const { stdout } = await promisify(execFile)(process.execPath, [program], { cwd: root, maxBuffer: 2 ** 26 });
      return `export const sketches = JSON.parse(${JSON.stringify(stdout)});`;
    },
  };
}

// The service worker is src/serviceWorker.ts plus the list of all built files, so it is built last.

const script = 'serviceWorker.js';

/** Returns the Vite plugin that adds the service worker once the rest of the build is written. */
export function offlinePlugin() {
  return {
    name: 'offline',
    apply: /** @type {const} */ ('build'),
    /** @param {{ dir?: string }} output */
    writeBundle: ({ dir = join(root, 'dist') }) => addServiceWorker(dir),
  };
}

/**
 * Builds the service worker into a site's folder, with the list of that folder's files.
 * @param {string} folder an otherwise complete site
 */
export async function addServiceWorker(folder) {
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    define: { SITE: JSON.stringify(manifestOf(folder)) },
    build: {
      outDir: folder,
      emptyOutDir: false,
      copyPublicDir: false,
      target: 'es2024',
      // Emit one classic script, because not every browser supports modules as service workers.
      rolldownOptions: { input: join(root, 'src/serviceWorker.ts'), output: { format: 'iife', entryFileNames: script } },
    },
  });
}

/**
 * @param {string} folder
 * @returns {import('../src/session/offline/siteCache.ts').SiteManifest}
 */
function manifestOf(folder) {
  const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) =>
      join(entry.parentPath, entry.name)
        .slice(folder.length + 1)
        .replaceAll('\\', '/'),
    )
    // Skip the build metadata and the service worker itself, which the page never requests.
    .filter((path) => !path.startsWith('.') && path !== script)
    .sort();
  const files = Object.fromEntries(paths.map((path) => [path === 'index.html' ? '' : path, integrityOf(readFileSync(join(folder, path)))]));
  return { version: createHash('sha256').update(JSON.stringify(files)).digest('hex').slice(0, 16), files };
}

/** @param {Buffer} contents */
function integrityOf(contents) {
  return `sha256-${createHash('sha256').update(contents).digest('base64')}`;
}
