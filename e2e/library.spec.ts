/**
 * Browser tests of the library: searching by paper section, opening by keyboard, remembering which runs were seen, and returning
 * to an unchanged run.
 */
import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { dropFiles } from './support/dropFiles.ts';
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

test('the library is filtered, and crossed by its contents and by keys', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const library = await playground.openLibrary();
  const cards = library.locator('[data-card]');
  const search = page.getByRole('textbox', { name: 'Search the library' });
  const first = await cards.first().boundingBox();
  const count = await cards.count();
  await cards.first().press('ArrowDown');
  await expect(cards.first()).not.toBeFocused();
  expect((await library.locator(':focus').boundingBox())?.x).toBe(first?.x);

  await search.fill('§5.4.2');
  await library.getByRole('radio', { name: 'first steps' }).click();
  await expect(cards).toHaveCount(0);
  await playground.button('Show all').click();
  await expect(cards.first()).toContainText('Figure 8');
  await playground.button('Clear the search').click();
  await expect(cards).toHaveCount(count);

  await search.fill('§5.4.2');
  const knownBugs = page.getByRole('navigation', { name: 'Contents' }).getByRole('button', { name: 'Known bugs' });
  await knownBugs.click();
  await expect(library.getByRole('heading', { name: 'Known bugs' })).toBeInViewport();
  await expect(knownBugs).toHaveAttribute('aria-current');

  await search.fill('§5.4.2');
  await search.press('Enter');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('Figure 8');
  await playground.idle();
  await playground.key('End');
  await playground.openLibrary();
  await library.getByRole('radio', { name: 'Not seen' }).click();
  await expect(cards).toHaveCount(count - 1);
  await search.fill('vote');
  await search.press('Escape');
  await expect(search).toHaveValue('');
  await search.press('Escape');
  await expect(page.getByRole('region', { name: 'Story' })).toBeVisible();
});

test('a recent run stays pinned and renamed after a reload', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  for (const name of ['One', 'Two', 'Three', 'Four', 'Five']) {
    const text = JSON.stringify({ version: 1, name, cluster: { nodes: ['S1'] }, steps: [{ run: 300 }] });
    await dropFiles(page, [{ name: 'run.json', text }]);
    await expect(page.getByRole('banner')).toContainText(name);
    await playground.idle();
    await playground.key('End');
  }
  await playground.openLibrary();
  const recent = page.getByRole('region', { name: 'Recent' });
  await playground.button(/^Recent/).click();
  await expect(recent.getByRole('heading')).toBeInViewport();
  await expect(recent.getByRole('listitem')).toHaveCount(4);
  await playground.button('All 5').click();
  await playground.button('Pin One').click();
  await playground.button('Rename One').click();
  await page.keyboard.type('Oldest');
  // Leaving the field accepts the name.
  const search = page.getByRole('textbox', { name: 'Search the library' });
  await search.click();
  await expect(playground.button('Unpin Oldest')).toBeVisible();
  await expect(search).toBeFocused();

  await page.reload();
  await search.fill('Oldest');
  await playground.button('Unpin Oldest').click();
  await expect(playground.button('Pin Oldest')).toBeVisible();
});
