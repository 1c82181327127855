// Makes the built page request all the files of a chunk at once, so that each `import()` takes one round trip. Workers aren't covered.
//
// Vite wraps each `import()` in a helper, and passes it the chunk's dependencies. Its own helper waits for the style sheets before it
// imports the chunk, and uses `modulepreload`, whose failures WebKit remembers even after a reload. So `loadChunk` replaces it, and
// the HTML has script elements instead of preloads.

import { join } from 'node:path';

// The helper's module and declaration are internal to Vite. If an upgrade changes them, the build or chunkLoading.test.ts fails.
const HELPER_MODULE = /vite\/preload-helper\.js$/;
const HELPER_DECLARATION = 'export const __vitePreload =';
const LOADER = join(import.meta.dirname, '../src/session/page/chunkLoading.ts');

/** @typedef {ReadonlyMap<string, import('vite').Rollup.OutputChunk>} ChunksByFile */

/**
 * Returns the Vite plugin that installs `loadChunk`, and adds the first scripts to the HTML.
 * @param {object} names
 * @param {string} names.early the chunk that runs as soon as it arrives, without waiting for the entry
 * @param {string} names.first a lazy chunk that every visit needs
 * @returns {import('vite').Plugin}
 */
export function chunkLoadingPlugin({ early, first }) {
  /** @type {ChunksByFile} */
  let chunks = new Map();
  /** @type {import('vite').ResolveModulePreloadDependenciesFn} */
  const resolveDependencies = (file, scripts, { hostId, hostType }) => {
    if (hostType === 'html') return [];
    // Every visitor downloads the entry's lists, so leave out what has certainly been requested.
    const requested = staticImports(chunks, hostId).add(file).add(fileOfChunk(chunks, first));
    return scripts.filter((script) => !requested.has(script));
  };
  return {
    name: 'chunkLoading',
    apply: 'build',
    config: () => ({ build: { modulePreload: { polyfill: false, resolveDependencies } } }),
    transform: {
      filter: { id: HELPER_MODULE },
      // Keep the module's other exports, which call the helper.
      handler(code) {
        if (!code.includes(HELPER_DECLARATION)) this.error(`Vite's preload helper no longer has "${HELPER_DECLARATION}".`);
        const replacement = `import { loadChunk } from ${JSON.stringify(LOADER)}; ${HELPER_DECLARATION} loadChunk; const unusedHelper =`;
        return code.replace(HELPER_DECLARATION, () => replacement);
      },
    },
    generateBundle: {
      order: 'pre',
      handler(_options, bundle) {
        chunks = new Map(Object.values(bundle).flatMap((file) => (file.type === 'chunk' ? [[file.fileName, file]] : [])));
        const cyclic = chunks.keys().find((file) => staticImports(chunks, file).has(file));
        if (cyclic !== undefined) this.error(`${cyclic} imports itself through other chunks, so they can't be imported in any order.`);
      },
    },
    transformIndexHtml: {
      order: 'post',
      handler(_html, { chunk: entry }) {
        const [earlyFile, firstFile] = [fileOfChunk(chunks, early), fileOfChunk(chunks, first)];
        const imported = [...staticImports(chunks, entry?.fileName ?? '')].filter((file) => file !== earlyFile);
        return [
          scriptTag(earlyFile, { async: true, fetchpriority: 'high' }),
          // These run after the entry, which they may import.
          ...[...imported, firstFile].map((file) => scriptTag(file, {})),
        ];
      },
    },
  };
}

/**
 * @param {ChunksByFile} chunks
 * @param {string} file
 * @returns {Set<string>} the files that it imports statically, also through others
 */
function staticImports(chunks, file) {
  const found = new Set(chunks.get(file)?.imports);
  for (const each of found) for (const imported of chunks.get(each)?.imports ?? []) found.add(imported);
  return found;
}

/**
 * @param {ChunksByFile} chunks
 * @param {string} name
 * @returns {string}
 */
function fileOfChunk(chunks, name) {
  const chunk = chunks.values().find((each) => each.name === name);
  if (chunk === undefined) throw new Error(`The build has no chunk "${name}", which the page loads ahead.`);
  return chunk.fileName;
}

/**
 * @param {string} file
 * @param {Record<string, string | boolean>} attributes
 * @returns {import('vite').HtmlTagDescriptor}
 */
function scriptTag(file, attributes) {
  return { tag: 'script', attrs: { type: 'module', ...attributes, src: `./${file}` }, injectTo: 'head' };
}
