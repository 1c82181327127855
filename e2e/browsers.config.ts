/** Configures Playwright to run the browser tests in the system's Firefox and WebKit. */
import { defineConfig } from 'playwright/test';
import { cacheFolder } from '../tools/bootstrap.mjs';
import { createBrowserLauncher, nonChromiumBrowsers } from '../tools/browsers/findBrowsers.mjs';
import chromium from './playwright.config.ts';

/** Preferences that save processor time. None of them changes process isolation, storage or what a page may do. */
const firefoxUserPrefs = {
  // Every frame is drawn in software.
  'layout.frame_rate': 20,
  // Under WebDriver, Firefox records a stack for every promise and callback.
  'javascript.options.asyncstack': false,
  // Pages are short-lived, so compile a function only when it is first called.
  'dom.script_loader.delazification.strategy': 0,
  // The server is on this machine, and no later test can use the cache or the list of visited pages.
  'network.http.accept-encoding.secure': 'identity',
  'browser.cache.disk.enable': false,
  'places.history.enabled': false,
};

/** Playwright can't emulate reduced motion over WebDriver BiDi, so these tests get a browser that is launched with the setting. */
const REDUCED_MOTION_TESTS = 'reducedMotion.spec.ts';
const reducedMotionOptions = {
  firefox: { firefoxUserPrefs: { ...firefoxUserPrefs, 'ui.prefersReducedMotion': 1 } },
  webkit: { args: ['--reduced-motion'] },
};

/** The Chromium configuration with projects for each browser found. Example: `npm run browsers -- --project=webkit time.spec.ts`. */
export default defineConfig({
  ...chromium,
  outputDir: `${cacheFolder}/e2e-results/browsers`,
  // These browsers belong to the full tier, so the tag @full makes no difference.
  grepInvert: [],
  // These browsers render in software, so they need longer timeouts.
  timeout: 180_000,
  expect: { ...chromium.expect, timeout: 60_000 },
  projects: nonChromiumBrowsers.flatMap((name) => {
    const executablePath = createBrowserLauncher(name);
    if (executablePath === null) return [];
    // Playwright drives both browsers as a Firefox that speaks WebDriver BiDi (see tools/browsers/).
    const use = { browserName: 'firefox', channel: 'moz-firefox', viewport: { width: 1440, height: 900 } } as const;
    const launchOptions = { executablePath, args: [], firefoxUserPrefs };
    return [
      { name, testIgnore: REDUCED_MOTION_TESTS, use: { ...use, launchOptions } },
      { name, testMatch: REDUCED_MOTION_TESTS, use: { ...use, launchOptions: { ...launchOptions, ...reducedMotionOptions[name] } } },
    ];
  }),
});
