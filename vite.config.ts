import { createHash } from 'node:crypto';
import react from '@vitejs/plugin-react';
import { configDefaults, defineConfig } from 'vitest/config';
import packageFile from './package.json' with { type: 'json' };
import { chunksPlugin } from './tools/chunks.mjs';
import { contentPolicyPlugin } from './tools/contentPolicy.mjs';
import { examplePlugin, offlinePlugin, sketchesPlugin } from './tools/sitePlugins.mjs';
import { sandboxPlugin } from './tools/sandbox.mjs';
import { plainExportsPlugin } from './tools/plainExports.mjs';
import { moduleResetsLast } from './tools/testOrder.mjs';

export default defineConfig({
  define: { 'import.meta.env.PLAYGROUND_VERSION': JSON.stringify(packageFile.version) },
  // Relative addresses, so that the built site works under any path, as project pages need.
  base: './',
  plugins: [
    react(),
    contentPolicyPlugin(),
    sketchesPlugin(),
    sandboxPlugin(),
    chunksPlugin(),
    examplePlugin(),
    offlinePlugin(),
    plainExportsPlugin(),
  ],
  // A class is named once in its file, so what tells files apart is enough: the usual name has the line as well.
  css: { modules: { generateScopedName: (name, _file, css) => `${name}_${createHash('md5').update(css).digest('hex').slice(0, 5)}` } },
  // Nested module workers: the network worker starts one worker per node.
  worker: { format: 'es', rolldownOptions: { checks: { bundlerTimings: false } } },
  build: {
    target: 'es2023',
    // tools/size.mjs reads from the manifest which scripts the first load needs.
    manifest: true,
    reportCompressedSize: false,
    rolldownOptions: { checks: { bundlerTimings: false } },
    // It has the limits, too.
    chunkSizeWarningLimit: Infinity,
  },
  test: {
    include: ['src/**/*.test.{ts,tsx}', 'tools/**/*.test.ts'],
    exclude: [...configDefaults.exclude, ...(process.env['FULL'] === '1' ? [] : ['**/*.full.test.ts'])],
    // Simulations make many short-lived objects: a larger young generation and one collector thread cost less processor time.
    execArgv: ['--min-semi-space-size=64', '--max-semi-space-size=64', '--single-threaded-gc', '--no-allocation-site-pretenuring'],
    // Most tests take less time than a fresh copy of what they import would. So what a module keeps to itself is shared by files: a test
    // that changes it sets it back.
    isolate: false,
    sequence: await moduleResetsLast(),
    maxWorkers: '100%',
    // Only what hangs is to end by these: two slow cores may be shared with whatever else runs.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 170_000, interval: 10 } },
  },
});
