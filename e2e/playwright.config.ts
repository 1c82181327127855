/** Configures Playwright for the browser tests in Chromium, with one desktop and one phone project. */
import { defineConfig } from 'playwright/test';
import { browserArguments, findBrowser } from '../tools/browser.mjs';
import { cacheFolder } from '../tools/bootstrap.mjs';
import { browserWorkerCount } from '../tools/testRunner/browserWorkers.mjs';

// The test runner sets CHROMIUM_PATH. When Playwright is called directly, search for a browser in the same way.
const executablePath = process.env.CHROMIUM_PATH || (await findBrowser());
const isFull = process.env.FULL === '1';
const report = process.env.PLAYWRIGHT_JSON_OUTPUT_FILE;
// Playwright's workers load this file again after the web server has announced its port, which sets SITE_PORT.
const port = process.env.SITE_PORT ?? '0';
// Animations cost processor time. A test about motion asks for it: `test.use({ reducedMotion: 'no-preference' })`.
const contextOptions = { reducedMotion: 'reduce' } as const;

/** V8 spends processor time in the background to make a page faster later. A test's page ends too soon to repay that. */
const v8Flags = [
  // Optimise only the hottest functions.
  '--invocation-count-for-maglev=8000',
  '--invocation-count-for-turbofan=60000',
  // Compile on the page's own thread, and keep the bytecode for the next test in this process.
  '--no-concurrent-sparkplug',
  '--no-script-streaming',
  '--no-flush-bytecode',
  // Collect garbage less often. The sizes are in MB.
  '--min-semi-space-size=32',
  '--initial-old-space-size=256',
];

export default defineConfig({
  testDir: '.',
  // Node strips the types itself. Playwright's Babel is many times slower on the hundreds of source files that the tests import.
  build: { external: ['**/*'] },
  // Playwright empties this folder at its start, and one tier must not delete the other's screenshots of failures.
  outputDir: `${cacheFolder}/e2e-results/${isFull ? 'full' : 'quick'}`,
  // The quick tier leaves the other cores to the unit tests that run beside it.
  workers: isFull ? browserWorkerCount() : 2,
  fullyParallel: true,
  // Tests tagged @full take minutes, and run only with FULL=1.
  ...(isFull ? {} : { grepInvert: /@full/ }),
  forbidOnly: process.env.CI !== undefined,
  retries: 0,
  // The timeouts are generous because the tests may share two slow cores with other work.
  timeout: 90_000,
  expect: { timeout: 20_000, toHaveScreenshot: { pathTemplate: '{testDir}/pictures/{arg}{ext}' } },
  reporter: report === undefined ? [['list']] : [['list'], ['json', { outputFile: report }]],
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    launchOptions: {
      args: [...browserArguments(), `--js-flags=${v8Flags.join(' ')}`],
      // A pause after each input finds a test that passes only if it is faster than the page.
      slowMo: Number(process.env.SLOW_INPUT ?? 0),
      ...(executablePath === null ? {} : { executablePath }),
    },
    // Block the service worker so that it caches nothing for a later visit. offline.spec.ts enables it for itself.
    serviceWorkers: 'block',
    screenshot: 'only-on-failure',
  },
  projects: [
    { name: 'desktop', testIgnore: '**/*.mobile.spec.ts', use: { viewport: { width: 1440, height: 900 }, contextOptions } },
    {
      name: 'mobile',
      testMatch: '**/*.mobile.spec.ts',
      use: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true, deviceScaleFactor: 2, contextOptions },
    },
  ],
  webServer: {
    command: 'node tools/serve.mjs',
    cwd: '..',
    timeout: 120_000,
    wait: { stdout: /Serving on port (?<site_port>\d+)/ },
  },
});
