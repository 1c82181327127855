import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

test('Figure 2 shows whether each rule has fired, up to the playhead', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await playground.button('Logs').click();
  await playground.showView('Figure 2');
  const panel = page.getByRole('region', { name: 'Figure 2, at work' });
  const rule = panel.getByRole('button', { name: /^Lead with a majority of all voters/ });
  await expect(rule).toHaveAccessibleName(/now fired once$/);
  await expect(panel.getByRole('button', { name: /^Count copies only of entries from your own term/ })).toContainText('never');
  await playground.key('Home');
  await expect(rule).toContainText('never');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a selected rule stays in view when its details open below the list', async ({ page }) => {
    await Playground.open(page);
    await page.getByRole('tab', { name: 'Figure 2' }).click();
    const rule = page.getByRole('button', { name: /^Count copies only of entries from your own term/ });
    await rule.evaluate((row) => row.scrollIntoView({ block: 'end' }));
    await rule.click();
    await expect(page.getByRole('button', { name: 'Watch it break' })).toBeAttached();
    await expect(rule).toBeInViewport({ ratio: 0.9 });
  });

  test('the closed section is marked and in view when a rule beyond Figure 2 decides', async ({ page }) => {
    const playground = await Playground.open(page);
    await page.getByRole('tab', { name: 'Figure 2' }).click();
    const summary = page.getByText('Beyond Figure 2', { exact: true });
    const isMarked = () => summary.evaluate((element) => getComputedStyle(element, '::before').content !== 'none');
    const leader = await playground.cluster.leader();
    await playground.idle();
    expect(await isMarked()).toBe(false);

    await playground.cluster.step({ transfer: { from: leader, to: leader === 'S1' ? 'S2' : 'S1' } });
    await expect.poll(isMarked).toBe(true);
    await expect(summary).toBeInViewport({ ratio: 0.9 });
    await summary.click();
    await expect.poll(isMarked).toBe(false);
  });

  test('Figure 2 highlights the rule that fired, and shows the outcome with that rule off', async ({ page }) => {
    test.slow();
    const playground = await Playground.open(page);
    await playground.openFromLibrary(/^Figure 8: an entry on a majority, overwritten/);
    await page.getByRole('tab', { name: 'Figure 2' }).click();
    const panel = page.getByRole('region', { name: 'Figure 2, at work' });
    const rule = panel.getByRole('button', { name: /^Count copies only of entries from your own term/ });
    await expect(rule).toContainText('never');

    await playground.goToChapter(/On three of five, not committed/);
    await playground.idle();
    await expect(rule).toContainText('now');

    await rule.click();
    await playground.idle();
    await expect(panel).toContainText('S1 may not commit entry 2 by counting');
    const off = panel.getByRole('region', { name: 'The same moment with this rule off' });
    await expect(off).toContainText('S1 commits entries 1–2');

    // Rules are counted up to the playhead, so none has fired before the first event.
    await page.keyboard.press('Escape');
    await playground.key('Home');
    await expect(rule).toContainText('never');

    await off
      .or(panel.getByRole('region', { name: 'Who got this rule wrong' }))
      .getByRole('button', { name: 'Watch it break' })
      .click();
    await expect(page.getByRole('button', { name: /^bug on: commits-old-term/ })).toBeVisible();

    // The count of rules seen persists across runs.
    await page.getByRole('button', { name: 'Learn', exact: true }).click();
    await expect(page.getByRole('region', { name: 'Rules you have seen at work' })).toContainText(/[1-9]\d* of 52/);
  });
});
