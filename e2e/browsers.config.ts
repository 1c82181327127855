/** Configures Playwright to run the browser tests in the system's Firefox and WebKit. */
import { defineConfig } from 'playwright/test';
import { createBrowserLauncher, nonChromiumBrowsers } from '../tools/browsers/findBrowsers.mjs';
import chromium from './playwright.config.ts';

/** The Chromium configuration with one project per browser found. Example: `npm run browsers -- --project=webkit time.spec.ts`. */
export default defineConfig({
  ...chromium,
  // These browsers belong to the full tier, so the tag @full makes no difference.
  grepInvert: [],
  // These browsers render in software, so they need longer timeouts.
  timeout: 180_000,
  expect: { ...chromium.expect, timeout: 60_000 },
  projects: nonChromiumBrowsers.flatMap((name) => {
    const executablePath = createBrowserLauncher(name);
    if (executablePath === null) return [];
    // Playwright drives both browsers as a Firefox that speaks WebDriver BiDi (see tools/browsers/).
    return [
      {
        name,
        use: {
          browserName: 'firefox',
          channel: 'moz-firefox',
          launchOptions: { executablePath, args: [] },
          viewport: { width: 1440, height: 900 },
        },
      },
    ];
  }),
});
