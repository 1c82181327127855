/**
 * Checks the isolation of the browser tests: they share a browser context (support/warmContext.ts), and no test may see state
 * left by another.
 */
import { assertDefined } from '../src/base/assert.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';
import { WarmContext } from './support/warmContext.ts';

test('after a reset the next tab is a first visit; a context that was changed is not reset', { tag: '@full' }, async ({ browser }) => {
  const warm = await WarmContext.of(await browser.newContext());
  const { context } = warm;
  const tab = () => assertDefined(context.pages()[0], 'a tab');
  const firstVisit = async () => {
    const page = tab();
    await Playground.openDefault(page);
    return {
      text: await page.getByRole('main').innerText(),
      ...(await page.evaluate(() => ({
        theme: document.documentElement.dataset['theme'],
        width: innerWidth,
        hasScript: 'leftOver' in window,
        hasOpener: window.opener !== null,
      }))),
    };
  };
  const first = await firstVisit();

  const used = tab();
  await used.addInitScript(() => Object.assign(window, { leftOver: true }));
  await used.setViewportSize({ width: 1100, height: 700 });
  const playground = await Playground.open(used);
  await playground.crash(await playground.elect());
  await playground.find('dark');
  await playground.key('n');
  await expect(used.locator('html')).toHaveAttribute('data-theme', 'dark');

  expect(await warm.reset()).toBe(true);
  expect(context.pages().map((page) => page.url())).toEqual(['about:blank']);
  expect(await tab().evaluate(async () => [localStorage.length, sessionStorage.length, await indexedDB.databases()])).toEqual([0, 0, []]);
  expect(await firstVisit()).toEqual(first);
  await context.close();

  const changed = await WarmContext.of(await browser.newContext());
  await changed.context.clock.setFixedTime(0);
  expect(await changed.reset()).toBe(false);
  await changed.context.close();
});

test('a reset gives up on a tab that doesn’t answer', { tag: '@full' }, async ({ browser }) => {
  const warm = await WarmContext.of(await browser.newContext());
  assertDefined(warm.context.pages()[0], 'a tab').unrouteAll = () => new Promise(() => undefined);
  expect(await warm.reset(0)).toBe(false);
  await warm.context.close();
});
