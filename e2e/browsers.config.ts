import { defineConfig } from 'playwright/test';
import { findOther, otherBrowsers } from '../tools/browsers/found.mjs';
import chromium from './playwright.config.ts';

// Tags belong to a test and not to a project, so a test that is quick only in Chromium has to know where it runs.
process.env['OTHER_BROWSERS'] = '1';

/** The same tests in the browsers that people have besides Chromium: `npm run browsers -- --project=webkit time.spec.ts`. */
export default defineConfig({
  ...chromium,
  // They draw without a graphics card.
  timeout: 180_000,
  expect: { ...chromium.expect, timeout: 60_000 },
  projects: otherBrowsers.flatMap((name) => {
    const executablePath = findOther(name);
    if (executablePath === null) return [];
    // Playwright takes both for a Firefox.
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
