/** Tests the page for a user who prefers reduced motion. browsers.config.ts starts Firefox and WebKit with that setting for this file. */
import { Playground, SPEED_BUTTON } from './support/playground.ts';
import { expect, test } from './support/test.ts';

test.use({ everything: true });

test('with reduced motion a write is replicated, and nothing is animated', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  expect(await page.evaluate(() => matchMedia('(prefers-reduced-motion: reduce)').matches)).toBe(true);
  const leader = await playground.elect();
  await playground.send({ key: 'x', value: '1' });
  await playground.cluster.agreement();
  await playground.expectDicts([leader], 'x', '1');
  await playground.select(leader);
  const moving = () =>
    document
      .getAnimations()
      .filter(({ playState, effect }) => playState === 'running' && Number(effect?.getComputedTiming().duration ?? 0) > 1).length;
  expect(await page.evaluate(moving)).toBe(0);
  const width = await page.getByRole('group', { name: 'Inspector' }).evaluate((panel) => panel.getBoundingClientRect().width);
  expect(width).toBeGreaterThan(300);
  // A duration of zero isn't enough: a popover that waits for its animation to end might never close.
  await page.getByRole('button', { name: SPEED_BUTTON }).click();
  const popover = page.getByRole('dialog', { name: 'Speed' });
  expect(await popover.evaluate((panel) => getComputedStyle(panel).animationName)).toBe('none');
  await page.keyboard.press('Escape');
  await expect(popover).toBeHidden();
});
