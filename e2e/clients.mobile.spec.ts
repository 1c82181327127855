import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

test('on a phone, tapping a client on the stage opens its history in the side panel', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Add client…' }).click();
  const dialog = page.getByRole('dialog', { name: 'Add a client' });
  await dialog.getByRole('button', { name: 'Add client' }).click();
  await expect(dialog).toBeHidden();
  await playground.cluster.run(500);
  await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/^Client c1: append c1\.\d to list/);
  await page.getByTestId('actor-c1').locator(':scope > rect').first().tap();
  await expect(page.getByRole('region', { name: 'Chosen operation' })).toBeInViewport();
  await expect(
    page.getByRole('group', { name: 'Operations as intervals' }).getByRole('button', { name: /^c1 #\d+: append/ }),
  ).not.toHaveCount(0);
  await page.getByRole('button', { name: 'Stop c1' }).tap();
  await expect(page.getByRole('button', { name: 'Stop c1' })).toBeHidden();
});
