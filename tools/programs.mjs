// Programs of src/cli/, bundled: a bundle starts in a fraction of the time that a TypeScript loader takes.

import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { root } from './bootstrap.mjs';
import { builtOnce, fingerprintOf } from './site.mjs';

/** What `test` and `homework` start as child processes. */
export const childEntries = { codeProcess: 'src/cli/codeProcess.ts' };

/**
 * Bundles a program once per state of the sources.
 * @param {string} name of the folder that it is kept in
 * @param {string} entry its file, from the project's top folder
 * @returns {Promise<string>} the bundle's address, to be imported
 */
export async function bundledProgram(name, entry) {
  // The screen is no part of any program, and the largest part of the sources.
  const folders = readdirSync(join(root, 'src')).filter((folder) => folder !== 'ui');
  const fingerprint = fingerprintOf(['package-lock.json', 'tools/programs.mjs', ...folders.map((folder) => `src/${folder}`)]);
  const folder = await builtOnce(`cli-${name}`, fingerprint, (outDir) =>
    // Playwright finds its own files from where it lies.
    bundle({ main: entry, ...(['playground', 'homework', 'codeProcesses'].includes(name) ? childEntries : {}) }, outDir, {
      external: ['playwright'],
    }),
  );
  return pathToFileURL(join(folder, 'main.mjs')).href;
}

/**
 * @param {Record<string, string>} entries files by the name of what they become
 * @param {string} outDir
 * @param {{ minify?: boolean, external?: string[] }} [options]
 */
export async function bundle(entries, outDir, { minify = false, external = [] } = {}) {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [{ name: 'tools-stay', enforce: 'pre', resolveId: leaveTools }],
    // What is installed with the project may not be there for whoever runs the bundle.
    ssr: { noExternal: true, external },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node20',
      minify,
      copyPublicDir: false,
      rolldownOptions: {
        input: entries,
        checks: { bundlerTimings: false },
        output: { entryFileNames: '[name].mjs', chunkFileNames: 'parts/[name]-[hash].mjs' },
      },
    },
  });
}

/**
 * The tools know where the project is from where they lie, so they stay out of the bundle. signals.mjs doesn't need to, and is
 * part of the installed command.
 * @param {string} id
 * @param {string | undefined} importer
 */
function leaveTools(id, importer) {
  if (importer === undefined || !/^\..*\/tools\/[\w-]+\.mjs$/.test(id) || id.endsWith('/signals.mjs')) return null;
  return { id: pathToFileURL(resolve(dirname(importer), id)).href, external: true };
}
