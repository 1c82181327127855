// Programs of src/cli/, bundled: a bundle starts in a fraction of the time that a TypeScript loader takes.

import { readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { ensureInstalled, giveUp, root } from './bootstrap.mjs';
import { endOnSignals } from './signals.mjs';
import { builtOnce, builtSite, fingerprintOf } from './site.mjs';

/** The entries of the child processes and threads that commands start. */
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

/** The benchmarks need a clone, so they are a program of their own, which restarts itself by `process.argv[1]`. @param {string[]} args */
async function runBench(args) {
  const program = await bundledProgram('bench', 'src/cli/bench/main.ts');
  process.chdir(root);
  process.argv = [process.execPath, fileURLToPath(program), ...args];
  await import(program);
}

/**
 * Bundles a program once per state of the sources.
 * @param {string} name of the folder that it is kept in
 * @param {string} entry its file, from the project's top folder
 * @param {Record<string, string>} [children] further entries, by the name of what they become
 * @returns {Promise<string>} the bundle's address, to be imported
 */
export async function bundledProgram(name, entry, children = {}) {
  // The screen is no part of any program, and the largest part of the sources.
  const folders = readdirSync(join(root, 'src')).filter((folder) => folder !== 'ui');
  const fingerprint = fingerprintOf(['package-lock.json', 'tools/programs.mjs', ...folders.map((folder) => `src/${folder}`)]);
  const folder = await builtOnce(`cli-${name}`, fingerprint, (outDir) =>
    // Playwright finds its own files from where it lies.
    bundle({ main: entry, ...children }, outDir, {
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
