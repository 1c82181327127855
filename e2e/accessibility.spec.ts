import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test, type Page } from './support/test.ts';
import { accessibilityViolations, accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground, SPEED_BUTTON } from './support/playground.ts';

async function busyPage(page: Page): Promise<Playground> {
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  const [away = ''] = await playground.others(leader);
  await playground.crash(away);
  await playground.key('Escape');
  await playground.send({ key: 'x', value: '1' });
  await playground.cluster.agreement();
  await playground.expectDicts([leader], 'x', '1');
  await playground.send({ key: 'y', value: '2' });
  await playground.key('ArrowRight');
  return playground;
}

// The first-visit test in freePlay.spec.ts runs axe on four more screens of free play.
test('axe finds nothing on the page with all panels, in the light theme', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.cluster.write('x', '1');
  await playground.showEverything();
  expect(await accessibilityViolations(page)).toEqual([]);
});

test('axe finds nothing in free play with its logs and timeline, light or dark', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.elect();
  await playground.takeSuggestedAction('Write x = apple');
  await playground.cluster.agreement();
  await playground.key('ArrowLeft');
  await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('axe finds nothing on the page, light or dark', async ({ page }) => {
    const playground = await busyPage(page);
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
    await playground.select(await playground.leader());
    expect(await accessibilityViolationsInBothThemes(page, '[data-testid=inspector]')).toEqual([]);
    await playground.tab('Events').click();
    await expect(page.getByTestId(/^event-\d+$/).first()).toBeVisible();
    expect(await accessibilityViolationsInBothThemes(page, '[data-region=right]')).toEqual([]);
    await playground.tab('Terminals and files').click();
    await expect(page.getByRole('log').first()).toBeVisible();
    expect(await accessibilityViolationsInBothThemes(page, '[data-region=right]')).toEqual([]);
  });

  test('axe finds nothing in dialogs and popovers, light or dark', async ({ page }) => {
    const playground = await busyPage(page);
    for (const [key, title] of [
      ['n', 'New run'],
      ['g', 'Partition'],
      ['?', 'How this page works'],
      ['Control+k', 'Find anything'],
    ] as const) {
      await playground.key(key);
      // The first ? opens the legend, and the second opens the help dialog.
      if (key === '?') await playground.key(key);
      const dialog = page.getByRole('dialog', { name: title });
      await expect(dialog).toBeVisible();
      expect(await accessibilityViolationsInBothThemes(page, '[role=dialog]')).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(dialog).toBeHidden();
    }
    for (const name of [/properties hold$/, /^Network: /, /y = 2 waiting for a majority/, SPEED_BUTTON]) {
      await page.getByRole('button', { name }).click();
      await expect(page.getByRole('dialog')).toBeVisible();
      expect(await accessibilityViolationsInBothThemes(page, '[role=dialog]')).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    }
  });
});
