/**
 * Ten moments as somebody sees them, in four looks, beside the pictures that were looked at last. A change of taste is
 * reviewed by eye: `npx playwright test --config e2e/playwright.config.ts pictures --update-snapshots`, then look at what changed.
 */
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

/** By their short addresses: a run is the same every time. */
const moments = {
  beginning: '',
  election: '#scenario=first-election&at=9',
  'cut-in-two': '#scenario=partition-minority&at=b',
  'figure-8-c': '#scenario=figure-8-overwritten&at=c',
  'figure-8-end': '#scenario=figure-8-committed&at=e',
  'two-majorities': '#scenario=joint-consensus&at=b',
  snapshot: '#scenario=snapshot-chunks&at=b',
  'two-leaders': '#bug=forgets-its-vote&at=c',
  'side-by-side': '#comparison=pre-vote',
  question: '#lesson=figure-8&at=2',
};

/** Two looks have the calm page, and two show everything. */
const looks = {
  light: { viewport: { width: 1440, height: 900 } },
  dark: { viewport: { width: 1440, height: 900 }, colorScheme: 'dark', everything: true },
  projector: { viewport: { width: 1280, height: 720 }, everything: true },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
} as const;

for (const [look, options] of Object.entries(looks)) {
  test.describe(look, () => {
    // Half as large: letters of another font weigh less than what stands where.
    test.use({ ...options, deviceScaleFactor: 0.5, contextOptions: { reducedMotion: 'reduce' } });

    test(`ten moments look as they did: ${look}`, async ({ page }) => {
      test.slow();
      const playground = new Playground(page);
      for (const [name, address] of Object.entries(moments)) {
        await page.goto('about:blank');
        await page.goto(`./${address}`);
        await expect(page.getByTestId(/^node-S1$/).first()).toBeVisible();
        await playground.idle();
        await page.evaluate(() => document.fonts.ready);
        await expect.soft(page).toHaveScreenshot([look, `${name}.png`], { scale: 'device', threshold: 0.2, maxDiffPixelRatio: 0.02 });
      }
    });
  });
}
