import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

test('a command is typed into Find, undone and redone', async ({ page }) => {
  await keepNotices(page);
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const [follower = ''] = await playground.others(await playground.leader());
  await playground.choose(`Crash ${follower}`);
  await playground.expectRole(follower, 'down');
  await playground.key('Control+z');
  await playground.expectRole(follower, 'follower');
  await expect(playground.messages).toContainText(`Undone: crash ${follower}`);
  await playground.key('Control+Shift+Z');
  await playground.expectRole(follower, 'down');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('partition presets, command palette searches, undo, redo and focus restoration work', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const [follower = ''] = await playground.others(leader);
    const find = async (typed: string): Promise<void> => {
      await page.keyboard.press('Control+k');
      await page.getByRole('combobox', { name: 'Find anything' }).fill(typed);
      // Results for content that can be opened load asynchronously.
      await expect(page.getByRole('option').first()).toBeVisible();
      await page.keyboard.press('Enter');
      await playground.idle();
    };

    await test.step('partitions', async () => {
      await playground.chooseFromPartitionMenu('Leader alone');
      for (const other of await playground.others(leader)) await expect(playground.link(leader, other)).toHaveAttribute('data-cut', 'both');
      await playground.healAll();
      await expect(playground.link(leader, follower)).toHaveAttribute('data-cut', 'none');
    });

    await test.step('the palette, undo and redo', async () => {
      await find(`crash ${follower.toLowerCase()}`);
      await playground.expectRole(follower, 'down');
      await playground.key('Control+z');
      await playground.expectRole(follower, 'follower');
      await expect(playground.messages).toContainText(`Undone: crash ${follower}`);
      await playground.key('Control+Shift+Z');
      await playground.expectRole(follower, 'down');
      await find('x = 1');
      await page.getByTestId(`client-${leader}`).locator('[data-requests]').click();
      await expect(page.getByRole('region', { name: 'Requests sent by hand' })).toContainText('x = 1');
      await find('log');
      await expect(playground.tab('Logs')).toHaveAttribute('aria-selected', 'true');
      await find('latency');
      await expect(page.getByRole('dialog').getByRole('slider').first()).toBeVisible();
      await playground.key('Escape');
      await find('what is a majority');
      await expect(page.getByRole('dialog')).toContainText(/more than half/i);
      await playground.key('Escape');
      await find('1/100');
      await expect(page.getByRole('button', { name: '1/100 speed' })).toBeVisible();
      await find('figure 8 overwritten');
      await expect(page.getByText('Figure 8: an entry on a majority, overwritten').first()).toBeVisible();
    });

    await test.step('closing a dialog, a menu, the inspector or the library restores focus', async () => {
      const opener = page.getByRole('button', { name: 'Help', exact: true });
      await opener.focus();
      await page.keyboard.press('Enter');
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(opener).toBeFocused();

      const partition = page.getByRole('button', { name: 'Partition', exact: true });
      await playground.chooseFromPartitionMenu('Ring');
      await expect(partition).toBeFocused();
      await page.keyboard.press('1');
      await page.keyboard.press('w');
      await expect(page.getByRole('group', { name: 'Inspector' })).toBeFocused();
      await page.keyboard.press('Escape');
      await expect(partition).toBeFocused();
      // The button was focused by mouse, so Space controls playback instead of opening its menu.
      await playground.key('Space');
      await expect(page.getByRole('menu')).toBeHidden();

      await playground.openLibrary();
      await page.keyboard.press('Escape');
      await expect(page.getByRole('button', { name: 'Explore', exact: true })).toBeFocused();
    });
  });

  test('the autopilot starts playback and can be stopped; the Partition dialog pauses playback while open', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.chooseFromMoreTools('Autopilot: wild');
    await expect(playground.playButton('Pause')).toBeVisible();
    const bar = page.getByRole('group', { name: 'Autopilot' });
    await expect(bar).toContainText('The autopilot is on (wild)');
    await page.keyboard.press('g');
    await expect(page.getByRole('dialog', { name: 'Partition' })).toBeVisible();
    await playground.idle();
    await page.keyboard.press('Escape');
    await expect(playground.playButton('Pause')).toBeVisible();
    await bar.getByRole('button', { name: 'Stop it' }).click();
    await expect(bar).toBeHidden();
  });
});

test(
  'Events numbers the events of a run without a clock, and a comparison says why it has no such view',
  { tag: '@full' },
  async ({ page }) => {
    const openEvents = async (): Promise<void> => {
      await page.getByRole('button', { name: /^Find/ }).click();
      await page.getByRole('option', { name: /^Events/ }).click();
    };
    await page.goto('./#bug=votes-blindly&at=b');
    await expect(page.getByRole('main')).toContainText('violated');
    await openEvents();
    await expect(page.getByTestId('event-7')).toContainText('#7');
    await page.goto('./#comparison=failed-node&at=d');
    await expect(page.getByRole('region', { name: /^Verdict for/ })).toHaveCount(2);
    await openEvents();
    await expect(page.locator('body')).toContainText('A comparison has no room for this view');
  },
);
