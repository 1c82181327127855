import { expect, type Locator, type Page, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground } from './support/playground.ts';

const side = (page: Page, letter: 'A' | 'B'): Locator => page.getByRole('region', { name: `Cluster ${letter}, ` });
const figure = (page: Page, label: string): Locator => page.getByRole('row', { name: label }).getByRole('cell');

/** Opens a ready-made comparison and goes to its end. */
async function ready(page: Page, name: RegExp): Promise<Playground> {
  const playground = await Playground.openCalm(page);
  await playground.openFromLibrary(name);
  await expect(side(page, 'B')).toBeVisible();
  await playground.idle();
  await playground.key('End');
  await playground.idle();
  return playground;
}

test('fast and slow backtracking, side by side: the figures differ', async ({ page }) => {
  const playground = await ready(page, /^Fast backtracking, off and on/);
  await expect(side(page, 'A').getByRole('heading', { name: 'Fast backtracking off' })).toBeVisible();
  await expect(side(page, 'B').getByRole('heading', { name: 'Fast backtracking on' })).toBeVisible();
  await expect(figure(page, 'Steps back')).toHaveText(['24', '2']);
  // Both go back together, and before the first refusal they were the same.
  await playground.key('Home');
  await playground.idle();
  await expect(figure(page, 'Steps back')).toHaveText(['0', '0']);
  await page.getByRole('button', { name: 'Close the comparison' }).click();
  await expect(side(page, 'A')).toBeHidden();
  await expect(page.getByRole('region', { name: 'Cluster' })).toBeVisible();
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('PreVote keeps a leader that would have been deposed', async ({ page }) => {
    await ready(page, /^PreVote, off and on/);
    await expect(figure(page, 'Leaders elected')).toHaveText(['2', '1']);
    await expect(side(page, 'B').getByRole('heading', { name: 'S1 leads term 1.' })).toBeVisible();
  });

  test('one option switched by hand; commands go to both, each has its own Why', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    await playground.key('v');
    const dialog = page.getByRole('dialog', { name: 'Compare with a second cluster' });
    await dialog.getByRole('switch', { name: 'PreVote' }).click();
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    await expect(side(page, 'B')).toBeVisible();
    await playground.idle();
    await side(page, 'B')
      .getByRole('button', { name: /^Crash S\d$/ })
      .click();
    await playground.idle();
    for (const letter of ['A', 'B'] as const) {
      await expect(side(page, letter).getByRole('button', { name: /crashed/ })).toHaveCount(1);
    }
    await side(page, 'B')
      .getByRole('button', { name: /crashed/ })
      .click();
    await expect(playground.inspector).toHaveCount(1);
    await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('PreVote on');
    await side(page, 'A')
      .getByRole('button', { name: /crashed/ })
      .click();
    await expect(page.getByRole('complementary', { name: 'Inspector' })).toContainText('PreVote off');
  });

  test('axe finds nothing in the comparison, light or dark', async ({ page }) => {
    const playground = await ready(page, /^CheckQuorum, off and on/);
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
    await playground.key('v');
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await accessibilityViolationsInBothThemes(page, '[role=dialog]')).toEqual([]);
  });
});
