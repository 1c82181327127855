// Bundles the programs in src/cli/. A bundle starts much faster than hundreds of source files.

import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ensureInstalled, giveUp, root } from './bootstrap.mjs';
import { endOnSignals } from './signals.mjs';
import { builtOnce, builtSite, fingerprintOf } from './site.mjs';

/** The entry files of the child processes and threads that commands start. */
export const childEntries = { codeProcess: 'src/cli/userCode/codeProcess.ts', trialWorker: 'src/cli/experiments/trialWorker.ts' };

/**
 * Runs this process's command line with the sources of the clone. It installs, bundles and builds whatever is missing or out of date.
 * @param {{ opensBrowser: boolean }} options
 */
export async function runFromSources({ opensBrowser }) {
  const args = process.argv.slice(2);
  await endOnSignals();
  await ensureInstalled();
  if (args[0] === 'bench') return runBench(args.slice(1));
  if (args[0] === 'help' && args[1] === 'bench') return runBench(['--help']);
  /** @param {unknown} error */
  const buildFailed = (error) => giveUp(`The playground could not be built: ${error instanceof Error ? error.message : String(error)}`);
  /** @type {typeof import('../src/cli/main.ts')} */
  const { main } = await import(await bundledProgram('main', 'src/cli/main.ts', childEntries).catch(buildFailed));
  await main(args, { site: () => builtSite().catch(buildFailed), opensBrowser });
}

/**
 * Runs the benchmarks. They need a clone, so they are a separate program, which starts its child processes through `process.argv[1]`.
 * @param {string[]} args
 */
async function runBench(args) {
  const program = await bundledProgram('bench', 'src/cli/bench/main.ts');
  process.chdir(root);
  process.argv = [process.execPath, fileURLToPath(program), ...args];
  await import(program);
}

/**
 * Bundles a program, or reuses the cached bundle if the sources haven't changed.
 * @param {string} name the name of its cache folder
 * @param {string} entry its entry file, relative to the project root
 * @param {Record<string, string>} [children] further entry files, by output name
 * @returns {Promise<string>} the bundle's URL, for `import()`
 */
export async function bundledProgram(name, entry, children = {}) {
  // Leave src/ui out of the fingerprint: no program uses it, and it is the largest folder.
  const folders = readdirSync(join(root, 'src')).filter((folder) => folder !== 'ui');
  const fingerprint = fingerprintOf(['package-lock.json', 'tools/programs.mjs', ...folders.map((folder) => `src/${folder}`)]);
  const folder = await builtOnce(`cli-${name}`, fingerprint, (outDir) =>
    // Playwright locates its files relative to its own module, so it can't be bundled.
    bundle({ main: entry, ...children }, outDir, {
      external: ['playwright'],
    }),
  );
  return pathToFileURL(join(folder, 'main.mjs')).href;
}

/**
 * Bundles entry files for Node into `outDir`.
 * @param {Record<string, string>} entries the entry files by output name
 * @param {string} outDir
 * @param {{ minify?: boolean, external?: string[] }} [options]
 */
export async function bundle(entries, outDir, { minify = false, external = [] } = {}) {
  const { build } = await import('vite');
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    plugins: [{ name: 'tools-stay', enforce: 'pre', resolveId: externalizeTools }],
    // Include the dependencies, which may not be installed where the bundle runs.
    ssr: { noExternal: true, external },
    build: {
      ssr: true,
      outDir,
      emptyOutDir: true,
      target: 'node26',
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
 * Keeps the scripts in tools/ out of the bundle, because they find the project root from their own location. signals.mjs and
 * nodeVersion.mjs are exceptions: they don't need the root, and are part of the installed command.
 * @param {string} id
 * @param {string | undefined} importer
 */
function externalizeTools(id, importer) {
  if (importer === undefined || !/^\..*\/tools\/[\w-]+\.mjs$/.test(id) || /\/(signals|nodeVersion)\.mjs$/.test(id)) return null;
  return { id: pathToFileURL(resolve(dirname(importer), id)).href, external: true };
}
