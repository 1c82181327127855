/**
 * Browser tests of the library: searching by paper section, opening by keyboard, remembering which runs were seen, and returning
 * to an unchanged run.
 */
import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground } from './support/playground.ts';

test('a search by section finds Figure 8, which opens as a story', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const library = await playground.openLibrary();
  await page.getByRole('textbox', { name: 'Search the library' }).fill('§5.4.2');
  const first = library.getByRole('listitem').getByRole('button').first();
  await expect(first).toHaveAccessibleName(/^Figure 8: an entry on a majority/);
  await first.click();
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('Figure 8');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a story is found and opened by keyboard and stays marked as seen; Esc returns to the run', async ({ page }) => {
    test.slow();
    const playground = await Playground.open(page);
    await playground.key('o');
    const search = page.getByRole('textbox', { name: 'Search the library' });
    await expect(search).toBeVisible();
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);

    await page.keyboard.press('/');
    await page.keyboard.type('§5.4.2');
    const cards = page.getByRole('region', { name: 'Runs', exact: true }).getByRole('listitem').getByRole('button');
    await expect(cards.first()).toHaveAccessibleName(/^Figure 8: an entry on a majority/);
    await page.keyboard.press('ArrowDown');
    await expect(cards.first()).toBeFocused();
    await page.keyboard.press('ArrowRight');
    await expect(cards.nth(1)).toBeFocused();
    await page.keyboard.press('ArrowLeft');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('region', { name: 'Story' })).toContainText('Figure 8');
    await playground.idle();
    await playground.key('End');

    await playground.load();
    await playground.key('ArrowRight');
    const clock = await page.getByTestId('clock').innerText();
    await playground.openLibrary();
    // Take the last match, because the run is also listed under Recent.
    await expect(cards.filter({ hasText: 'Figure 8: an entry on a majority' }).last()).toHaveAccessibleName(/ seen$/);
    await page.keyboard.press('Escape');
    await expect(playground.headline).toBeVisible();
    expect(await page.getByTestId('clock').innerText()).toBe(clock);
  });
});
