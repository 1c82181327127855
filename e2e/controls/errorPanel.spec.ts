/** Tests the message that replaces a panel which has thrown an error. */
import { FreePlayPage } from '../support/freePlayPage.ts';
import { expect, test } from '../support/test.ts';

test.use({ permissions: ['clipboard-read', 'clipboard-write'] });

test('a panel that throws leaves the run alone, copies its error and can be tried again', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  const repair = await page.evaluateHandle(() => {
    const original = ResizeObserver;
    window.ResizeObserver = class extends original {
      override observe(): void {
        throw new Error('a planted error');
      }
    };
    return () => void (window.ResizeObserver = original);
  });
  await playground.key('Shift+L');
  const panel = page.getByRole('alert').filter({ hasText: 'a planted error' });
  await panel.getByRole('button', { name: /^Copy/ }).click();
  await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toContain('a planted error');
  await playground.expectRole(leader, 'leader');
  await repair.evaluate((run) => run());
  await panel.getByRole('button', { name: 'Try again' }).click();
  await expect(playground.row(leader)).toBeVisible();
});
