/** Configures Vite for the site's build and development server, and Vitest for the unit tests. */
import { createHash } from 'node:crypto';
import react from '@vitejs/plugin-react';
import { configDefaults, defineConfig } from 'vitest/config';
import packageFile from './package.json' with { type: 'json' };
import { chunkLoadingPlugin } from './tools/chunkLoading.mjs';
import { chunksPlugin } from './tools/chunks.mjs';
import { containerQueriesInRem } from './tools/containerQueries.mjs';
import { hoverBackgroundsNeedMouse } from './tools/hoverBackgrounds.mjs';
import { contentPolicyPlugin } from './tools/contentPolicy.mjs';
import {
  embedExamplePlugin,
  offlinePlugin,
  scenarioSchemaPlugin,
  teachingDocumentsPlugin,
  thumbnailsPlugin,
} from './tools/sitePlugins.mjs';
import { sandboxPlugin } from './tools/sandbox.mjs';
import { plainExportsPlugin } from './tools/plainExports.mjs';
import { unitTestSequence } from './tools/testOrder.mjs';
import { DOM_TEST_FOLDER } from './tools/testRunner/suites.mjs';

const DOM_TESTS = `${DOM_TEST_FOLDER}/**/*.test.{ts,tsx}`;

export default defineConfig({
  define: { 'import.meta.env.PLAYGROUND_VERSION': JSON.stringify(packageFile.version) },
  // Use relative URLs, so that the built site works under any path, as GitHub project pages need.
  base: './',
  plugins: [
    react(),
    contentPolicyPlugin(),
    teachingDocumentsPlugin(),
    scenarioSchemaPlugin(),
    thumbnailsPlugin(),
    sandboxPlugin(),
    chunksPlugin(),
    chunkLoadingPlugin({ early: 'thread', first: 'firstWords' }),
    embedExamplePlugin(),
    offlinePlugin(),
    plainExportsPlugin(),
  ],
  css: {
    // A class name plus a hash of its file is unique. The default name would add the line number as well.
    modules: { generateScopedName: (name, _file, css) => `${name}_${createHash('md5').update(css).digest('hex').slice(0, 5)}` },
    postcss: { plugins: [containerQueriesInRem, hoverBackgroundsNeedMouse] },
  },
  // Nested module workers: the engine worker starts one worker per node.
  worker: { format: 'es', rolldownOptions: { checks: { bundlerTimings: false } } },
  build: {
    target: 'es2024',
    // tools/size.mjs reads from the manifest which scripts the first load needs.
    manifest: true,
    // Minifying removes the notices that the bundled packages' licences require.
    license: { fileName: 'licenses.txt' },
    reportCompressedSize: false,
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // Radix passes each of its functions to `__name`, which only names it for debuggers, and would keep the unused ones in the bundle.
      treeshake: { manualPureFunctions: ['__name'] },
    },
    // tools/size.mjs enforces the size limits instead.
    chunkSizeWarningLimit: Infinity,
  },
  test: {
    projects: [
      { extends: true, test: { name: 'node', include: ['src/**/*.test.{ts,tsx}', 'tools/**/*.test.ts'], exclude: [DOM_TESTS] } },
      {
        extends: true,
        test: { name: 'dom', include: [DOM_TESTS], environment: 'happy-dom', setupFiles: ['src/testing/dom/support/setup.ts'] },
      },
    ],
    exclude: [...configDefaults.exclude, ...(process.env['FULL'] === '1' ? [] : ['**/*.full.test.ts'])],
    execArgv: [
      // Simulations make many short-lived objects: a larger young generation and one collector thread cost less processor time.
      '--min-semi-space-size=64',
      '--max-semi-space-size=64',
      '--single-threaded-gc',
      '--no-allocation-site-pretenuring',
      // Each new kind of run makes V8 optimise the simulation again. With less inlining that costs less.
      '--max-inlined-bytecode-size-cumulative=100',
    ],
    // Most tests run faster than their imports load, so test files share modules. A test that changes module state must restore it.
    isolate: false,
    globalSetup: 'tools/testTemporaryFolder.mjs',
    sequence: await unitTestSequence(),
    maxWorkers: '100%',
    // The timeouts only catch hangs. They are long because the tests may share two slow cores with other work.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 170_000, interval: 10 } },
  },
});
