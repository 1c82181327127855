/** What axe has to say of a page, in a form that a failing test shows well. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from 'playwright/test';

/** Rules whose answer depends on the theme. */
const ofColours = ['color-contrast', 'link-in-text-block'];

/** The version of axe that `@axe-core/playwright` depends on. */
function minifiedAxe(): string {
  const builder = createRequire(import.meta.url).resolve('@axe-core/playwright');
  return readFileSync(createRequire(builder).resolve('axe-core/axe.min.js'), 'utf8');
}

export async function complaints(page: Page, within = 'html', rules?: string[]): Promise<string[]> {
  const hasAxe = await page.evaluate(() => {
    // What is still fading in has too little contrast.
    for (const animation of document.getAnimations()) if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
    return 'axe' in window;
  });
  // AxeBuilder would evaluate the unminified source twice for every check. It gets an empty script, and the page gets axe once.
  if (!hasAxe) await page.evaluate(`${minifiedAxe()}; undefined`);
  const { AxeBuilder } = await import('@axe-core/playwright');
  // With frames, and with details of all that passes, a check takes three times as long.
  const axe = new AxeBuilder({ page, axeSource: 'undefined' }).include(within).setLegacyMode(true);
  const { violations } = await axe.options({ resultTypes: ['violations'], ...(rules === undefined ? {} : { runOnly: rules }) }).analyze();
  return violations.flatMap(({ id, help, nodes }) =>
    nodes.map((node) => `${id}: ${help}: ${node.target.join(' ')}: ${node.html.slice(0, 160)}`),
  );
}

/** In the light theme, and then of the colours of the dark one. */
export async function complaintsInBothThemes(page: Page, within = 'html'): Promise<string[]> {
  const light = await complaints(page, within);
  await page.emulateMedia({ colorScheme: 'dark' });
  const dark = await complaints(page, within, ofColours);
  await page.emulateMedia({ colorScheme: 'light' });
  return [...light, ...dark.map((complaint) => `dark: ${complaint}`)];
}
