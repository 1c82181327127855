// Decides how the built page is split into scripts. By default the bundler makes about a hundred small chunks, and each delays
// the first paint by some milliseconds, even close to the server. Instead there is one chunk per loading phase:
//
//   thread       starts the engine worker while the rest is still loading, and has no dependencies
//   index        everything that the entry needs: the first screen and playback
//   firstWords   the messages for the first screen
//   laterWords   the messages that describe events
//   frame        the parts of the frame that the first screen doesn't have
//   picture      the panels that are visible beside the stage at first
//   selection    the explanation of what is selected, which every mode's text column has
//   narration    the text column of free play, prefetched on the first screen
//   common       what every mode needs: addresses, autosave, notices, menus and Explore. A link waits for it
//   panels       the remaining panels, prefetched last
//   sandboxJobs, parser, codeMirror   what the code editor shares with other features, which compresses better in few files
//
// Rarely used parts (the library, lessons, dialogs) load on demand, in chunks that the bundler chooses. Workers are split
// separately: see `workerEntriesPlugin`.

import { existsSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';

/**
 * @param {string[]} paths relative to the project's root
 * @returns {RegExp} matches the ids of those modules, which have backslashes on Windows
 * @throws if a file is missing, so that a renamed module can't silently drop out of its chunk
 */
function pathsEndingIn(...paths) {
  const missing = paths.find((path) => !existsSync(join(import.meta.dirname, '..', path)));
  if (missing !== undefined) throw new Error(`tools/chunks.mjs names ${missing}, which doesn't exist.`);
  return new RegExp(paths.map((path) => `${path.replaceAll('.', '\\.').replaceAll('/', '[\\\\/]')}$`).join('|'));
}

/** The chunks in priority order. Each includes the dependencies of its modules, unless an earlier chunk already has them. */
const groups = [
  { name: 'thread', test: pathsEndingIn('src/session/page/channel/engineThread.ts') },
  { name: 'index', tags: /** @type {['$initial']} */ (['$initial']) },
  { name: 'firstWords', test: pathsEndingIn('src/i18n/en/first.ts') },
  { name: 'laterWords', test: pathsEndingIn('src/i18n/en/later.ts') },
  {
    name: 'frame',
    test: pathsEndingIn(
      'src/ui/app/frame/OpenRunTitle.tsx',
      'src/ui/app/frame/SidePanel.tsx',
      'src/ui/app/frame/StageControls.tsx',
      'src/ui/app/frame/TimeBar.tsx',
    ),
  },
  {
    name: 'picture',
    test: pathsEndingIn('src/ui/app/LogsView.tsx', 'src/ui/features/timeline/Timeline.tsx'),
  },
  { name: 'selection', test: pathsEndingIn('src/ui/app/frame/SelectionExplanation.tsx') },
  { name: 'narration', test: pathsEndingIn('src/ui/app/freePlay/Narration.tsx') },
  {
    name: 'common',
    test: pathsEndingIn(
      'src/ui/app/OverlayPage.tsx',
      'src/ui/app/Notices.tsx',
      'src/ui/app/EngineFaultAlert.tsx',
      'src/ui/app/Progress.tsx',
      'src/ui/components/OverlayParts.tsx',
      'src/ui/features/handout/Handout.tsx',
      'src/ui/features/stage/targetMenu.ts',
      'src/ui/state/siteUpdates.ts',
      'src/ui/state/unsavedWarning.ts',
      'src/ui/app/routes/navigateToFiles.ts',
      'src/ui/app/routes/runHistory.ts',
      'src/session/page/storage/autosave.ts',
      'src/i18n/en/noticeWords.ts',
      // Stories and the editor share these with a panel, and would otherwise wait for all panels.
      'src/ui/state/pointedNodeState.ts',
      'src/session/facts/findEvents.ts',
    ),
  },
  {
    name: 'panels',
    test: pathsEndingIn(
      'src/ui/app/ClientsView.tsx',
      'src/ui/features/console/ConsolePanel.tsx',
      'src/ui/features/dict/VirtualRows.tsx',
      'src/ui/features/feed/EventFeed.tsx',
      'src/ui/features/inspector/Inspector.tsx',
      'src/i18n/en/inspection.ts',
    ),
  },
  { name: 'sandboxJobs', test: pathsEndingIn('src/session/sandbox/jobs.ts', 'src/session/page/code/consent.ts') },
  { name: 'parser', test: /@lezer[\\/]/ },
  { name: 'codeMirror', test: /@codemirror[\\/]|[\\/]codeMirror\.ts$/ },
];

/**
 * The entry script lists every file that may be loaded later. To keep it small, hashes are short, and the style sheets and the chunks of
 * shared modules all have one name. `.vite/manifest.json` tells them apart.
 * @type {import('vite').Rollup.OutputOptions}
 */
const fileNames = {
  chunkFileNames: ({ name, isDynamicEntry }) =>
    isDynamicEntry || groups.some((group) => group.name === name) ? 'assets/[name]-[hash:7].js' : 'assets/asset-[hash:7].js',
  assetFileNames: 'assets/asset-[hash:7][extname]',
};

/** The workers' chunks: one for each worker's static imports, and the node workers' script, which the engine worker imports too. */
const workerSplitting = {
  groups: [
    { name: 'nodeWorker', test: pathsEndingIn('src/hosts/worker/nodeWorker.ts'), priority: 1 },
    { name: 'worker', test: isNotWorkerEntry, tags: /** @type {['$initial']} */ (['$initial']) },
  ],
};

/**
 * Mediabunny's licence asks that recipients are told where its source is, and minifying removes its own notice.
 * @param {{ moduleIds: string[] }} chunk
 */
const licenceNotice = ({ moduleIds }) =>
  moduleIds.some((id) => id.includes('mediabunny'))
    ? '/*! Includes Mediabunny, (c) Vanilagy and contributors, under MPL-2.0. Licence: ../licenses.txt. Source: npm package "mediabunny". */'
    : '';

/** Returns the Vite plugin that applies this chunk layout to the production build. */
export function chunksPlugin() {
  return {
    name: 'chunks',
    apply: /** @type {const} */ ('build'),
    config: () => ({
      build: {
        rolldownOptions: {
          output: {
            ...fileNames,
            postBanner: licenceNotice,
            codeSplitting: { groups: groups.map((group, i) => ({ ...group, priority: groups.length - i })) },
          },
        },
      },
      worker: { plugins: () => [workerEntriesPlugin()], rolldownOptions: { output: { codeSplitting: workerSplitting } } },
    }),
  };
}

// WebKit runs a worker's entry script a second time when a lazily loaded script imports from it, because it doesn't recognise the
// entry by its URL. The worker's module state would then exist twice. So a worker with lazy imports gets an entry script that
// contains only imports, and the build fails if any chunk imports from an entry script.
//
// If several workers start from one URL at once, WebKit sends only the first one's imports through the service worker. The others
// fail offline, and after a new deployment. So a nested worker must be one script without imports. Its parent imports that script
// too, so that their shared code is fetched once. The script must therefore check which worker it is in.

const entrySuffix = '?entry';
const startedWorker = /new URL\(\s*(['"])(\.[^'"]+)\1,\s*import\.meta\.url\s*\)/g;

/**
 * Checks that a module isn't a generated worker entry, which the chunk groups must leave alone.
 * @param {string} id of a module
 * @returns {boolean}
 */
export function isNotWorkerEntry(id) {
  return !id.endsWith(entrySuffix);
}

/**
 * Returns the Vite plugin that gives each worker a generated entry script, which only imports the worker's real entry.
 * @returns {import('vite').Plugin}
 */
export function workerEntriesPlugin() {
  /** The paths of the nested workers' modules. @type {string[]} */
  const nested = [];
  return {
    name: 'entries',
    resolveId: {
      order: 'pre',
      handler: (id, _importer, { isEntry }) => (isEntry ? `${id}${entrySuffix}` : null),
    },
    transform: {
      order: 'pre',
      filter: { code: /new Worker\(\s*new URL\(/ },
      handler(code, id) {
        let imports = '';
        const marked = code.replace(startedWorker, (_all, _quote, path) => {
          imports += `\nimport ${JSON.stringify(path)};`;
          nested.push(join(dirname(id), path));
          return `new URL(NESTED_WORKER_${nested.length - 1}, import.meta.url)`;
        });
        return marked + imports;
      },
    },
    // File names exist only after chunking, so `transform` leaves a placeholder for each nested worker's URL.
    renderChunk(code, _chunk, _options, { chunks }) {
      return code.replaceAll(/NESTED_WORKER_(\d+)/g, (_all, index) => {
        const path = nested[Number(index)];
        const script = Object.values(chunks).find(({ moduleIds }) => moduleIds.some((id) => normalize(id) === path));
        if (script === undefined || script.imports.length + script.dynamicImports.length > 0)
          return this.error(`${path} is a nested worker with imports, which WebKit can't load offline. Give it a chunk group of its own.`);
        return JSON.stringify(basename(script.fileName));
      });
    },
    load: (id) => (isNotWorkerEntry(id) ? null : `import ${JSON.stringify(id.slice(0, -entrySuffix.length))};`),
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
      const [entry, rest] = chunks.toSorted((a, b) => Number(b.isEntry) - Number(a.isEntry));
      if (chunks.length === 2 && entry !== undefined && rest !== undefined && !rest.isDynamicEntry) {
        // The worker has no lazy imports, so merge the two chunks: one script starts sooner.
        entry.code = rest.code;
        entry.imports = [];
        delete bundle[rest.fileName];
        return;
      }
      const entries = new Set(chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName));
      for (const chunk of chunks) if (chunk.isEntry) hoistImports(chunk, bundle);
      for (const { fileName, imports, dynamicImports } of chunks) {
        const first = [...imports, ...dynamicImports].find((imported) => entries.has(imported));
        if (first !== undefined) {
          this.error(
            `${fileName} imports from ${first}, with which a worker begins. WebKit would run that one twice: put what both need into a module that both import.`,
          );
        }
      }
    },
  };
}

/**
 * Rewrites an entry script that has a single import to also import that chunk's dependencies, so that all are fetched in
 * parallel.
 * @param {import('vite').Rollup.OutputChunk} entry
 * @param {import('vite').Rollup.OutputBundle} bundle
 */
function hoistImports(entry, bundle) {
  const [main, ...others] = entry.imports;
  const imported = main === undefined ? undefined : bundle[main];
  if (others.length > 0 || imported?.type !== 'chunk' || !/^import\s*"[^"]+";\s*$/.test(entry.code)) return;
  entry.imports = [...imported.imports, imported.fileName];
  entry.code = entry.imports.map((file) => `import"./${basename(file)}";`).join('');
}
