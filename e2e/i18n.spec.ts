/**
 * Checks that all UI text comes from the message modules in src/i18n/, by switching to a pseudo-language that puts every message
 * in brackets.
 */
import { expect, test } from './support/test.ts';
import { findUntranslatedTexts } from './support/untranslatedTexts.ts';

/** Text that needs no translation: a shortcut, a key from the run, and units. */
const data = /^(\(Ctrl\+K\)|[\d–]+ ms|x|ms|s|kB)$/;

/** The number of hard-coded strings allowed on the first screen. Never raise it. */
const STILL_OUTSIDE = 1;

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the pseudo-locale covers the first screen (within an allowance), properties, lessons and stories', async ({ page }) => {
    await page.goto('./?lang=en-XA');
    // Wait for the lazy-loaded parts of the first screen.
    await page.waitForLoadState('networkidle');
    await expect(page.getByRole('heading', { level: 2 }).first()).toContainText('⟦');
    await expect(page.locator('html')).toHaveAttribute('data-idle', 'true');
    await expect(page.getByRole('grid')).toBeVisible();
    const outside = await findUntranslatedTexts(page, data);
    expect(outside.length, `outside of src/i18n:\n${outside.join('\n')}`).toBeLessThanOrEqual(STILL_OUTSIDE);

    // The invariants' sentences come from the checkers, and are translated where they are shown.
    await page.getByTestId('invariants-pill').press('Enter');
    await expect(page.locator('body')).toContainText('⟦Á térm háš át móšt óñé léádér');

    // Lessons and stories come in the page's language too.
    await page.goto('./?lang=en-XA#lesson=handing-over');
    await expect(page.locator('body')).toContainText('⟦S1 léádš térm 1, áñd áll lógš');
    await page.goto('./?lang=en-XA#scenario=first-election&at=a');
    await expect(page.locator('body')).toContainText('⟦S3 štártš térm 1');
  });
});
