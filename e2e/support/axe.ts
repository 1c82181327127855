/** What axe has to say of a page, in a form that a failing test shows well. */
import { AxeBuilder } from '@axe-core/playwright';
import type { Page } from 'playwright/test';

/** Rules whose answer depends on the theme. */
const ofColours = ['color-contrast', 'link-in-text-block'];

export async function complaints(page: Page, within = 'html', rules?: string[]): Promise<string[]> {
  // What is still fading in has too little contrast.
  await page.evaluate(() => {
    for (const animation of document.getAnimations()) if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish();
  });
  // Told of frames, and of all that is well, it takes three times as long.
  const axe = new AxeBuilder({ page }).include(within).setLegacyMode(true);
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
