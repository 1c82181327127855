import { keepNotices } from './support/notices.ts';
import { paceFrames } from './support/pace.ts';
import { expect, type Page, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

/** Opens the list of properties, and returns the entry with this name. */
async function invariant(page: Page, name: string) {
  await page.getByTestId('invariants-pill').click();
  return page.getByRole('region', { name: 'List of properties' }).getByRole('listitem').filter({ hasText: name });
}

const chip = (page: Page) => page.getByRole('button', { name: /^bug on: / });

test('a known bug breaks its property, and the same run without it is clean', async ({ page }) => {
  const playground = await Playground.openDefault(page, './#bug=half-is-enough');
  await expect(chip(page)).toHaveAccessibleName('bug on: half-is-enough');
  await playground.key('End');
  expect((await playground.cluster.now()).leaders).toHaveLength(2);
  expect(await playground.cluster.checkProperties()).toMatchObject({ verdict: 'violated' });
  await page.getByRole('button', { name: /^Why/ }).click();
  await expect(page.getByRole('group', { name: 'After the violation' })).toContainText('Election Safety');
  await chip(page).click();
  await page.getByRole('button', { name: 'Same run without the bug', exact: true }).click();
  await expect(chip(page)).toBeHidden();
  await playground.key('End');
  expect(await playground.cluster.now()).toMatchObject({ leaders: [], violations: [] });
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a bug’s property is shown as violated, and holds in the same run without the bug', async ({ page }) => {
    test.slow();
    await keepNotices(page);
    await paceFrames(page, 'fast');
    const playground = await Playground.open(page);
    await playground.setSpeed();
    for (const { bug, name, breaks } of [
      { bug: 'half-is-enough', name: /^21 Counts half of four as a majority/, breaks: 'Election Safety' },
      { bug: 'lease-without-drift', name: /^22 A lease with no room for drift/, breaks: 'Linearizability' },
    ]) {
      await playground.openFromLibrary(name);
      await expect(chip(page)).toHaveText(`bug on: ${bug}`);
      await expect(page.getByTestId('invariants-pill')).not.toContainText('violated');
      await playground.goToChapter(new RegExp(`${breaks}, event`));
      await playground.idle();
      await expect(page.getByTestId('invariants-pill')).toContainText('violated');
      await expect((await invariant(page, breaks)).first()).toContainText('violated');
      await page.keyboard.press('Escape');

      await chip(page).click();
      await page.getByRole('button', { name: 'Same run without the bug' }).click();
      await expect(chip(page)).toBeHidden();
      await expect(playground.messages).toContainText(`The same run without ${bug}`);
      await playground.key('End');
      await expect(page.getByTestId('invariants-pill')).toContainText('hold');
      await expect((await invariant(page, breaks)).first()).toContainText('holds');
      await page.keyboard.press('Escape');

      await page.getByRole('button', { name: 'Put the bug back' }).click();
      await expect(page.getByTestId('invariants-pill')).toContainText('violated');
      await expect(chip(page)).toHaveText(`bug on: ${bug}`);
    }
  });

  test('Compare both shows a run with and without its bug, and New run can enable a bug', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.openFromLibrary(/^21 Counts half of four/);
    await chip(page).click();
    await page.getByRole('button', { name: 'Compare both' }).click();
    const pills = page.getByTestId('invariants-pill');
    await expect(pills).toHaveCount(2);
    await playground.key('End');
    await expect(pills.first()).toContainText('violated');
    await expect(pills.last()).not.toContainText('violated');
    await expect(page.getByRole('region', { name: 'Cluster B, no bug' })).toBeVisible();
    await page.getByRole('button', { name: 'Leave' }).click();

    await playground.key('n');
    const dialog = page.getByRole('dialog', { name: 'New run' });
    await dialog.getByRole('button', { name: 'More settings' }).click();
    await dialog.getByText('none on: the correct rules').click();
    await dialog.getByRole('switch', { name: '4 clears-its-vote' }).click();
    await dialog.getByRole('button', { name: 'Start' }).click();
    await expect(dialog).toBeHidden();
    await playground.idle();
    await expect(chip(page)).toHaveText('bug on: clears-its-vote');
  });
});
