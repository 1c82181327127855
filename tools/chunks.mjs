// Which scripts the built page comes in. Left to itself the bundler makes a hundred small ones, and each costs the first picture some
// milliseconds, near the server too. So there is one for each step in which the page appears:
//
//   thread   starts the network worker while the rest is still on its way, and needs nothing else
//   index    all that the entry needs: the calm page, and what plays it
//   firstWords, laterWords   what the page's language says at first, and what it says of events
//   layouts  the page with everything, a phone's, and what the calm page adds after its first screen
//   picture  the panels that stand beside the stage in the first picture
//   panels   those that are fetched behind it, before anybody wants them
//
// What is rarer (the library, lessons, dialogs) comes when it is wanted, in chunks of the bundler's.
//
// A worker begins with a script that holds imports and nothing else (tools/chunks.mjs).

import { basename, dirname, join } from 'node:path';

/**
 * @param {string[]} paths with `(a|b)` for alternatives
 * @returns {RegExp} for the ids of those modules, which have backslashes on Windows
 */
function pathsEndingIn(...paths) {
  return new RegExp(paths.map((path) => `${path.replaceAll('.', '\\.').replaceAll('/', '[\\\\/]')}$`).join('|'));
}

/** Each takes what its modules import along, but for what one above it has. */
const groups = [
  { name: 'thread', test: pathsEndingIn('src/session/page/channel/engineThread.ts') },
  { name: 'index', tags: /** @type {['$initial']} */ (['$initial']) },
  { name: 'firstWords', test: pathsEndingIn('src/i18n/en/first.ts') },
  { name: 'laterWords', test: pathsEndingIn('src/i18n/en/later.ts') },
  { name: 'layouts', test: pathsEndingIn('src/ui/app/(WideLayout|MobileLayout|panelParts|calm/CalmSides).tsx') },
  {
    name: 'picture',
    test: pathsEndingIn('src/ui/(app/(LogsView|calm/Questions)|features/(timeline/Timeline|statusLine/Happened)).tsx'),
  },
  {
    name: 'panels',
    test: pathsEndingIn(
      'src/ui/app/(ClientsView|OverPanel|OverRunPage|Notices).tsx',
      'src/ui/components/OverlayParts.tsx',
      'src/ui/features/(console/ConsolePanel|feed/EventFeed|handout/Handout|inspector/Inspector|story/StoryRail).tsx',
      'src/ui/features/stage/targetMenu.ts',
      'src/ui/state/(newerVersion|unkept|address/runHistory).ts',
      'src/session/page/storage/keeping.ts',
      'src/i18n/en/noticeWords.ts',
    ),
  },
];

/** The page's entry lists all that may be fetched later, so each character counts; these tell one version of a file from the next. */
const fileNames = { chunkFileNames: 'assets/[name]-[hash:7].js', assetFileNames: 'assets/[name]-[hash:7][extname]' };

/**
 * The entry would list every script that each later part imports, and every visitor would load that list. Without it a part
 * that is wanted takes one round trip more. Style sheets are listed in any case.
 * @type {import('vite').ModulePreloadOptions}
 */
const modulePreload = { polyfill: false, resolveDependencies: (_file, scripts, { hostType }) => (hostType === 'html' ? scripts : []) };

/** For the workers: each in one script behind its entry, but for what it fetches later; and what the network's shares with the nodes'. */
const workerSplitting = {
  groups: [
    { name: 'node', test: pathsEndingIn('src/hosts/worker/nodeProcess.ts'), priority: 1 },
    {
      name: 'worker',
      test: (/** @type {string} */ id) => isNoEntry(id) && !/nodeWorker\.ts$/.test(id),
      tags: /** @type {['$initial']} */ (['$initial']),
    },
  ],
};

/** A Vite plugin, for the build only. */
export function chunksPlugin() {
  return {
    name: 'chunks',
    apply: /** @type {const} */ ('build'),
    config: () => ({
      build: {
        modulePreload,
        rolldownOptions: {
          output: { ...fileNames, codeSplitting: { groups: groups.map((group, i) => ({ ...group, priority: groups.length - i })) } },
        },
      },
      worker: { plugins: () => [entriesPlugin()], rolldownOptions: { output: { codeSplitting: workerSplitting } } },
    }),
    transformIndexHtml: {
      order: /** @type {const} */ ('post'),
      /**
       * @param {string} _html
       * @param {{ bundle?: import('vite').Rollup.OutputBundle }} context
       * @returns {import('vite').HtmlTagDescriptor[]}
       */
      handler: (_html, { bundle = {} }) => [
        {
          tag: 'script',
          attrs: { type: 'module', async: true, fetchpriority: 'high', src: `./${chunkOf(bundle, 'thread')}` },
          injectTo: 'head',
        },
        { tag: 'link', attrs: { rel: 'modulepreload', href: `./${chunkOf(bundle, 'firstWords')}` }, injectTo: 'head' },
      ],
    },
  };
}

/**
 * @param {import('vite').Rollup.OutputBundle} bundle
 * @param {string} name one of the groups
 * @returns {string} its file
 */
function chunkOf(bundle, name) {
  for (const output of Object.values(bundle)) {
    if (output.type === 'chunk' && output.name === name) return output.fileName;
  }
  throw new Error(`The build has no chunk "${name}", which the page loads ahead.`);
}

// WebKit runs a worker's first script a second time when a script that is fetched later imports from it: it knows that one by its
// text, not by its address, and what a worker holds would be there twice. So a worker that fetches more later begins with a script that
// holds imports and nothing else, and the build refuses whatever imports from a first script.
//
// A worker that starts others has them in its own build, as further entries. So what both run is one file, and is fetched once.

const mark = '?entry';
const startedWorker = /new URL\(\s*(['"])(\.[^'"]+)\1,\s*import\.meta\.url\s*\)/g;

/** @param {string} id of a module @returns {boolean} for the groups of chunks, which leave entries alone */
export const isNoEntry = (id) => !id.endsWith(mark);

/**
 * A Vite plugin for the workers' builds: each gets a first script that only imports what was its entry.
 * @returns {import('vite').Plugin}
 */
export function entriesPlugin() {
  return {
    name: 'entries',
    resolveId: {
      order: 'pre',
      handler: (id, _importer, { isEntry }) => (isEntry ? `${id}${mark}` : null),
    },
    transform: {
      order: 'pre',
      filter: { code: /new Worker\(\s*new URL\(/ },
      handler(code, id) {
        return code.replace(startedWorker, (_all, _quote, path) => {
          const worker = this.emitFile({ type: 'chunk', id: join(dirname(id), path) });
          return `new URL(import.meta.ROLLDOWN_FILE_URL_${worker}, import.meta.url)`;
        });
      },
    },
    load: (id) => (isNoEntry(id) ? null : `import ${JSON.stringify(id.slice(0, -mark.length))};`),
    generateBundle(_options, bundle) {
      const chunks = Object.values(bundle).filter((output) => output.type === 'chunk');
      const [entry, rest] = chunks.toSorted((a, b) => Number(b.isEntry) - Number(a.isEntry));
      if (chunks.length === 2 && entry !== undefined && rest !== undefined && !rest.isDynamicEntry) {
        // Nothing comes later: one script starts sooner than two.
        entry.code = rest.code;
        entry.imports = [];
        delete bundle[rest.fileName];
        return;
      }
      const entries = new Set(chunks.filter(({ isEntry }) => isEntry).map(({ fileName }) => fileName));
      for (const chunk of chunks) if (chunk.isEntry) importAtOnce(chunk, bundle);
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
 * A first script that holds one import names what that one imports as well, so that all of it is asked for in one go.
 * @param {import('vite').Rollup.OutputChunk} entry
 * @param {import('vite').Rollup.OutputBundle} bundle
 */
function importAtOnce(entry, bundle) {
  const [main, ...others] = entry.imports;
  const imported = main === undefined ? undefined : bundle[main];
  if (others.length > 0 || imported?.type !== 'chunk' || !/^import\s*"[^"]+";\s*$/.test(entry.code)) return;
  entry.imports = [...imported.imports, imported.fileName];
  entry.code = entry.imports.map((file) => `import"./${basename(file)}";`).join('');
}
