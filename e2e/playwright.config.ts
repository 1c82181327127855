import { defineConfig } from 'playwright/test';
import { browserArguments, findBrowser } from '../tools/browser.mjs';
import { cacheFolder } from '../tools/bootstrap.mjs';

// The runner names the browser; whoever calls Playwright directly gets the one that would be found.
const executablePath = process.env.CHROMIUM_PATH || (await findBrowser());
const report = process.env.PLAYWRIGHT_JSON_OUTPUT_FILE;
// Workers read this file again, after the server has said its port.
const port = process.env.SITE_PORT ?? '0';
// Animations cost processor time. A test about motion asks for it: `test.use({ reducedMotion: 'no-preference' })`.
const contextOptions = { reducedMotion: 'reduce' } as const;

export default defineConfig({
  testDir: '.',
  outputDir: `${cacheFolder}/e2e-results`,
  workers: 2,
  fullyParallel: true,
  // Tests tagged @full take minutes, and run only with FULL=1.
  ...(process.env.FULL === '1' ? {} : { grepInvert: /@full/ }),
  forbidOnly: process.env.CI !== undefined,
  retries: 0,
  // Two slow cores may be shared with other work; a failing expectation may take its time.
  timeout: 90_000,
  expect: { timeout: 20_000, toHaveScreenshot: { pathTemplate: '{testDir}/pictures/{arg}{ext}' } },
  reporter: report === undefined ? [['list']] : [['list'], ['json', { outputFile: report }]],
  use: {
    baseURL: `http://127.0.0.1:${port}/`,
    launchOptions: { args: browserArguments(), ...(executablePath === null ? {} : { executablePath }) },
    // Nothing is kept for a next visit where there is none; offline.spec.ts has its own.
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
