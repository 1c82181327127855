/** Runs the axe accessibility checker on a page and formats its violations for test output. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright/test';
import { waitForSelector } from './waiting.ts';

/** The axe rules whose result depends on the theme. */
const COLOR_RULES = ['color-contrast', 'link-in-text-block'];

/**
 * Nodes and log cells show changing data instead of a label: a countdown, or `t1` for a term. Their names start with the node's
 * name and leave out the countdown, which a screen reader would keep repeating.
 */
const SHOWS_DATA = /\bdata-testid="node-|\brole="gridcell"/;

/** Returns the minified source of the axe version that `@axe-core/playwright` depends on. */
function minifiedAxe(): string {
  const builder = createRequire(import.meta.url).resolve('@axe-core/playwright');
  return readFileSync(createRequire(builder).resolve('axe-core/axe.min.js'), 'utf8');
}

/** Returns one line per accessibility violation inside the selector `within`. If `rules` is given, only those axe rules run. */
export async function accessibilityViolations(page: Page, within = 'html', rules?: string[]): Promise<string[]> {
  const hasAxe = await page.evaluate(() => {
    // Finish all finite animations first: an element that is still fading in fails the contrast check.
    for (const animation of document.getAnimations()) if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
    return 'axe' in window;
  });
  // AxeBuilder would evaluate the unminified source twice for every check. It gets an empty script, and the page gets axe once.
  // WebKit's driver evaluates only expressions.
  if (!hasAxe) await page.evaluate(`(() => { ${minifiedAxe()}\n})()`);
  const { AxeBuilder } = await import('@axe-core/playwright');
  // Skip frames and the details of passing rules, which would triple the time of a check.
  const axe = new AxeBuilder({ page, axeSource: 'undefined' }).include(within).setLegacyMode(true);
  const { violations } = await axe.options({ resultTypes: ['violations'], ...(rules === undefined ? {} : { runOnly: rules }) }).analyze();
  return violations.flatMap(({ id, help, nodes }) =>
    nodes
      .filter(({ html }) => id !== 'label-content-name-mismatch' || !SHOWS_DATA.test(html))
      .map((node) => `${id}: ${help}: ${node.target.join(' ')}: ${node.html.slice(0, 160)}`),
  );
}

/** Returns the violations in the light theme, followed by the colour violations in the dark theme. */
export async function accessibilityViolationsInBothThemes(page: Page, within = 'html'): Promise<string[]> {
  const light = await accessibilityViolations(page, within);
  await switchTheme(page, 'dark');
  const dark = await accessibilityViolations(page, within, COLOR_RULES);
  await switchTheme(page, 'light');
  return [...light, ...dark.map((violation) => `dark: ${violation}`)];
}

/**
 * Changes the system's colour scheme and waits until the page has followed it. The page only learns of the change in its next frame,
 * and the colour transitions that start then must exist before a check can finish them.
 */
async function switchTheme(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await waitForSelector(page, `html[data-theme=${colorScheme}]`);
}
