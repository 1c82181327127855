/** Prepares the simulated browser and loads the page's code, once per process, before any DOM test. */
import { afterEach, vi } from 'vitest';
// The order matters: React and the page's modules read the browser's globals when they load.
import './browser.ts';
import './loadModules.ts';
import { closePage } from './page.tsx';

afterEach(async () => {
  try {
    await closePage();
  } finally {
    // A lazy component keeps the export that it first loaded, even if that is a spy. Resetting makes the spy call the original.
    vi.resetAllMocks();
    vi.restoreAllMocks();
    vi.unstubAllGlobals();
  }
});
