/**
 * Determines whether this machine renders like the one that recorded the reference screenshots. The page uses system fonts, and
 * browser versions differ in their pixels.
 */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import type { Browser } from 'playwright/test';
import { test } from './test.ts';

interface Renderer {
  /** Chromium's major version. */
  readonly chromium: number;
  /** The width in px of a sample line in each of the page's fonts. If these differ, lines wrap elsewhere and the whole layout moves. */
  readonly textWidths: readonly number[];
  /** A hash of the pixels of the sample lines, including symbols that come from fallback fonts. */
  readonly specimen: string;
}

/** How closely this machine's rendering matches the reference screenshots, which decides how strictly they are compared. */
export type RendererMatch = 'same pixels' | 'same layout' | 'other fonts';

const RECORD = new URL('../pictures/renderer.json', import.meta.url);

/** Compares this browser with the one recorded in e2e/pictures/renderer.json. With `--update-snapshots`, records this browser first. */
export async function compareRenderer(browser: Browser): Promise<RendererMatch> {
  const here = await rendererOf(browser);
  if (['all', 'changed'].includes(test.info().config.updateSnapshots)) {
    const widths = here.textWidths.join(', ');
    writeFileSync(RECORD, `{\n  "chromium": ${here.chromium},\n  "textWidths": [${widths}],\n  "specimen": "${here.specimen}"\n}\n`);
  }
  const recorded = JSON.parse(readFileSync(RECORD, 'utf8')) as Renderer;
  if (here.textWidths.some((width, i) => !(Math.abs(width / (recorded.textWidths[i] ?? NaN) - 1) < 0.005))) return 'other fonts';
  return here.chromium === recorded.chromium && here.specimen === recorded.specimen ? 'same pixels' : 'same layout';
}

async function rendererOf(browser: Browser): Promise<Renderer> {
  const fonts = readFileSync(new URL('../../src/ui/styles/tokens.css', import.meta.url), 'utf8').match(/--font-(?:ui|data):[^;]+;/g);
  const lines = ['400 100px var(--font-ui)', '600 100px var(--font-ui)', '400 100px var(--font-data)'].map(
    (font) =>
      `<p style="font: ${font}; white-space: nowrap"><span style="position: fixed; visibility: hidden">Five nodes will elect a Leader: 0123456789</span>` +
      `<small style="font-size: 26px">Raft 01 → ← ↑ ↓ ✓ ✕ × − ≥ ≤ ≠ ∞ · … ‹ › ⌘ ⇧ ▶</small></p>`,
  );
  const page = await browser.newPage({
    viewport: { width: 800, height: 400 },
    deviceScaleFactor: 1,
    isMobile: false,
    colorScheme: 'light',
  });
  await page.setContent(`<style>:root { ${fonts?.join(' ')} } p { margin: 0 }</style>${lines.join('')}`);
  const textWidths = await page.locator('span').evaluateAll((all) => all.map((each) => Math.round(each.getBoundingClientRect().width)));
  const specimen = createHash('sha256').update(await page.screenshot());
  await page.close();
  return { chromium: Number.parseInt(browser.version()), textWidths, specimen: specimen.digest('hex').slice(0, 16) };
}
