import { defineConfig } from 'playwright/test';
import { findOther, otherBrowsers } from '../tools/browsers/found.mjs';
import chromium from './playwright.config.ts';

/** The same tests in the browsers that people have besides Chromium: `npm run browsers -- --project=webkit time.spec.ts`. */
export default defineConfig({
  ...chromium,
  // These browsers belong to the full tier, so the tag @full makes no difference.
  grepInvert: [],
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
