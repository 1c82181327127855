import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';

const background = (page: Page): Promise<string> => page.evaluate(() => getComputedStyle(document.body).backgroundColor);

async function choose(page: Page, theme: string): Promise<void> {
  await page.getByRole('button', { name: 'Explore' }).click();
  await page.getByRole('button', { name: 'Theme', exact: true }).click();
  await page.getByRole('menuitem', { name: theme }).click();
}

test('the theme follows the system until Find chooses one', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const light = await background(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(() => background(page)).not.toBe(light);
  await playground.find('theme light', /^Theme\W*light/);
  await expect.poll(() => background(page)).toBe(light);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the theme follows the system, can be chosen, and is remembered', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light' });
    await Playground.open(page);
    const light = await background(page);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect.poll(() => background(page)).not.toBe(light);
    const dark = await background(page);
    await choose(page, 'Light');
    await expect.poll(() => background(page)).toBe(light);
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
    expect(await background(page)).toBe(light);
    await choose(page, 'Dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await expect.poll(() => background(page)).toBe(dark);
    await choose(page, 'As the system');
    await expect.poll(() => background(page)).toBe(light);
  });
});
