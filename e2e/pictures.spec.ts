/**
 * Screenshot tests that compare ten moments, each in four variants (light, dark, projector, phone), with the reference images in
 * e2e/pictures/. After an intended visual change, run `FULL=1 npm run e2e -- pictures --update-snapshots=all` and inspect the
 * changed images.
 */
import { disableLongTimers } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { type RendererMatch, compareRenderer } from './support/renderer.ts';
import { expect, type Page, test } from './support/test.ts';

/** The URL hash of each screenshot. Runs are deterministic, so a hash always gives the same state. */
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

/** Two variants use the default page, and two use *Show everything*. */
const looks = {
  light: { viewport: { width: 1440, height: 900 } },
  dark: { viewport: { width: 1440, height: 900 }, colorScheme: 'dark', everything: true },
  projector: { viewport: { width: 1280, height: 720 }, everything: true },
  phone: { viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true },
} as const;

type Moment = keyof typeof moments;

/** The quick tier compares these moments, in the light variant. */
const SAMPLE: readonly Moment[] = ['beginning', 'cut-in-two'];

/**
 * `threshold` is how far the colour of a pixel may be off, from 0 to 1. At half size, Chromium's dotted underlines were seen to vary by
 * 7 of 255 between runs; 0.04 allows 10.
 */
const tolerances = {
  'same pixels': { threshold: 0.04, maxDiffPixels: 0 },
  'same layout': { threshold: 0.2, maxDiffPixelRatio: 0.02 },
};

// Chromium usually repaints only the part of a tile that changed, and the pixels at that part's edge depend on the order of the changes.
test.use({
  launchOptions: ({ launchOptions }, use) => use({ ...launchOptions, args: [...(launchOptions.args ?? []), '--disable-partial-raster'] }),
});

let likeness: RendererMatch;
test.beforeAll(async ({ browser }) => {
  likeness = await compareRenderer(browser);
});

for (const [look, options] of Object.entries(looks)) {
  test.describe(look, () => {
    test.use({ ...options, deviceScaleFactor: 0.5, contextOptions: { reducedMotion: 'reduce' } });
    const quick = look === 'light' ? SAMPLE : [];
    const others = (Object.keys(moments) as Moment[]).filter((name) => !quick.includes(name));
    if (quick.length > 0) test(`${quick.length} screenshots match: ${look}`, ({ page }) => compare(page, look, quick));
    test(`${others.length} screenshots match: ${look}`, { tag: '@full' }, ({ page }) => compare(page, look, others));
  });
}

async function compare(page: Page, look: string, names: readonly Moment[]): Promise<void> {
  if (likeness === 'other fonts') return test.skip(true, 'Screenshots are compared only with the Liberation fonts, as on Debian.');
  if (likeness === 'same layout') {
    const description =
      'Screenshots were allowed to differ by 2 %, because e2e/pictures was recorded with another Chromium or other fonts.';
    test.info().annotations.push({ type: 'warning', description });
  }
  test.slow();
  const tolerance = tolerances[likeness];
  // Keep notices from timing out, however slow the machine is.
  await disableLongTimers(page, 2500);
  for (const name of names) {
    await page.goto('about:blank');
    await page.goto(`./${moments[name]}`, { waitUntil: 'networkidle' });
    await expect(
      page
        .getByTestId(/^node-S1$/)
        .or(page.getByRole('grid'))
        .first(),
    ).toBeVisible();
    await new Playground(page).idle();
    await expect(page.locator('[data-fresh]')).toHaveCount(0);
    // Retry, because toHaveScreenshot fails once the page is stable, even if a part is still loading.
    await expect
      .soft(() => expect(page).toHaveScreenshot([look, `${name}.png`], { scale: 'device', ...tolerance }))
      .toPass({ timeout: 20_000, intervals: [1000, 4000] });
  }
}
