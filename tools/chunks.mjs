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
// A worker begins with a script that holds imports and nothing else (tools/entries.mjs).

import { entriesPlugin, isNoEntry } from './entries.mjs';

/** Each takes what its modules import along, but for what one above it has. */
const groups = [
  { name: 'thread', test: /src\/session\/page\/channel\/(engineThread|moduleWorkers)\.ts$/ },
  { name: 'index', tags: /** @type {['$initial']} */ (['$initial']) },
  { name: 'firstWords', test: /src\/words\/en\/first\.ts$/ },
  { name: 'laterWords', test: /src\/words\/en\/later\.ts$/ },
  { name: 'layouts', test: /src\/ui\/app\/(WideLayout|MobileLayout|OverRunPage|panelParts|calm\/(LogsSide|TimeSide))\.tsx$/ },
  {
    name: 'picture',
    test: /src\/ui\/(app\/(LogsView|calm\/(Questions|YourTurn))|features\/(timeline\/Timeline|statusLine\/(Happened|ViolationBar)))\.tsx$/,
  },
  {
    name: 'panels',
    test: new RegExp(
      [
        'src/ui/app/(ClientsView|OverPanel|Notices|WorkStrip).tsx',
        'src/ui/components/(MenuParts|PopoverParts).tsx',
        'src/ui/features/(console/ConsolePanel|feed/EventFeed|handout/Handout|inspector/Inspector|story/StoryRail).tsx',
        'src/ui/state/(newerVersion|unkept|address/runHistory).ts',
        'src/session/page/keeping/keeping.ts',
      ]
        .map((path) => `${path.replaceAll('.', '\\.')}$`)
        .join('|'),
    ),
  },
];

/** The page's entry lists all that may be fetched later, so each character counts; these tell one version of a file from the next. */
const fileNames = { chunkFileNames: 'assets/[name]-[hash:7].js', assetFileNames: 'assets/[name]-[hash:7][extname]' };

/** For the workers: each in one script behind its entry, but for what it fetches later; and what the network's shares with the nodes'. */
const workerSplitting = {
  groups: [
    { name: 'node', test: /src\/hosts\/worker\/nodeProcess\.ts$/, priority: 1 },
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
