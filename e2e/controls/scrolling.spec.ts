/** Browser tests on a small laptop: scrollbars that take up space, a mouse without a sideways wheel, and a trackpad. */
import { dropFiles } from '../support/dropFiles.ts';
import { centerOf, Playground } from '../support/playground.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

test.use({
  // About what a browser shows of a 1366×768 screen at 125 %.
  viewport: { width: 1093, height: 530 },
  launchOptions: [({ launchOptions }, use) => use({ ...launchOptions, ignoreDefaultArgs: ['--hide-scrollbars'] }), { scope: 'worker' }],
});

const hiddenWidth = (element: Locator) => element.evaluate((each) => each.scrollWidth - each.clientWidth);
const scrollbarHeight = (element: Locator) => element.evaluate((each: HTMLElement) => each.offsetHeight - each.clientHeight);

/** Sends a wheel event to the pointer's position. Returns false if the browser may also zoom the page or go back. */
async function isWheelConsumed(page: Page, dx: number, dy: number): Promise<boolean> {
  const next = await page.evaluateHandle(() => ({
    event: new Promise<Event>((resolve) =>
      addEventListener('wheel', (event) => requestAnimationFrame(() => resolve(event)), { once: true, capture: true }),
    ),
  }));
  await page.mouse.wheel(dx, dy);
  return next.evaluate(async ({ event }) => (await event).defaultPrevented);
}

/** Pinches on a trackpad, which browsers report as wheel events with Ctrl. */
async function pinch(page: Page, factor: number): Promise<void> {
  const steps = 4;
  await page.keyboard.down('Control');
  for (let i = 0; i < steps; i += 1) expect(await isWheelConsumed(page, 0, (-100 * Math.log(factor)) / steps)).toBe(true);
  await page.keyboard.up('Control');
}

test.describe('a trackpad', { tag: '@full' }, () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('zooms a run’s timeline, and not the page when that is fully zoomed out', async ({ page }) => {
    const playground = await Playground.openDefault(page);
    await playground.elect();
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    const timeline = page.getByRole('group', { name: 'Timeline', exact: true });
    const scale = () => timeline.evaluate((each) => Number(each.style.getPropertyValue('--k')));
    for (let i = 0; i < 30; i += 1) await timeline.getByRole('button', { name: 'Zoom out' }).press('Enter');
    await timeline.hover();
    await pinch(page, 0.5);
    const before = await scale();
    await pinch(page, 2);
    await expect.poll(async () => (await scale()) / before).toBeCloseTo(2, 1);
  });

  test('zooms a comparison from the range that is shown', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#comparison=pre-vote');
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
    await playground.idle();
    await playground.key('End');
    const slider = page.getByRole('slider', { name: 'Playhead' });
    await expect(slider).toHaveAttribute('aria-valuenow', '2250');
    await slider.hover();
    await pinch(page, 3);
    await slider.click({ position: { x: 168, y: 50 } });
    await expect(slider).toHaveAttribute('aria-valuenow', /^1(49|50)\d$/);
  });

  test('zooms and pans imported logs, and not the page', async ({ page }) => {
    await Playground.openDefault(page);
    const lines = Array.from({ length: 41 }, (_, i) => `@raft ${JSON.stringify({ t: 1000 * i, n: 'A', role: 'follower', term: i + 1 })}\n`);
    await dropFiles(page, [{ name: 'a.log', text: lines.join('') }]);
    const timeline = page.getByRole('group', { name: 'The nodes over time' });
    const { x, y } = await centerOf(timeline);
    const termAt = async (dx: number): Promise<number> => {
      await page.mouse.click(x + dx, y);
      return Number(/term=(\d+)/.exec(await page.locator('[id^=line-][aria-selected=true]').innerText())?.[1]);
    };
    const [left, middle] = [await termAt(-300), await termAt(0)];
    await pinch(page, 2);
    const zoomedLeft = await termAt(-300);
    expect(Math.abs(zoomedLeft - (left + middle) / 2)).toBeLessThanOrEqual(1);
    expect(await isWheelConsumed(page, -300, 2)).toBe(true);
    expect(await termAt(0)).toBe(zoomedLeft);
  });
});

test.describe('a small laptop', { tag: '@full' }, () => {
  test('shows every node of a comparison', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#comparison=pre-vote&at=b');
    await expect(page.getByRole('region', { name: 'Cluster B, PreVote on' })).toBeVisible();
    await expect(playground.node('S3').first()).toBeInViewport({ ratio: 0.99 });
  });

  test('shows every node’s data, and every tab', async ({ page }) => {
    const playground = await Playground.openDefault(page);
    await playground.elect();
    await playground.cluster.write('x', 'apple');
    await playground.key('Shift+E');
    await expect.soft(page.getByRole('tab', { name: 'Fuzz test' })).toBeInViewport({ ratio: 0.99 });
    await expect.poll(() => hiddenWidth(page.getByRole('table', { name: 'Data' }))).toBe(0);

    // The recorder adds three tabs. Only the longest label may be shortened.
    await playground.find('Record', /^Record a scenario test/);
    await expect(page.getByRole('tab')).toHaveCount(9);
    for (const label of await page.getByRole('tab').filter({ hasNotText: 'Terminals and files' }).locator('span').all()) {
      await expect(label).toBeInViewport({ ratio: 0.99 });
      expect(await hiddenWidth(label), await label.innerText()).toBe(0);
    }
  });

  test('has a scrollbar for the library’s sections in half of the screen', async ({ page }) => {
    await page.setViewportSize({ width: 620, height: 700 });
    await (await Playground.openDefault(page)).key('o');
    const sections = page.getByRole('navigation', { name: 'Contents' });
    expect(await hiddenWidth(sections)).toBeGreaterThan(0);
    expect(await scrollbarHeight(sections)).toBeGreaterThan(4);
  });

  test('keeps up with the logs when they are resized, until their scrollbar is dragged', async ({ page }) => {
    const playground = await Playground.openDefault(page);
    await playground.elect();
    await playground.key('Shift+E');
    for (let i = 2; i <= 16; i += 1) await playground.cluster.write(`key${i}`, 'apple');
    await page.setViewportSize({ width: 1093, height: 900 });
    await expect(playground.cell('S2', 16)).toBeInViewport();
    // The browser scrolls back when the grid gets wider. Measuring it makes the scroll event arrive before the new size does.
    await page.getByRole('grid').evaluate((grid) => {
      grid.style.minWidth = `${grid.clientWidth + 100}px`;
      grid.getBoundingClientRect();
      return new Promise<void>((resolve) => grid.addEventListener('scroll', () => resolve(), { once: true }));
    });
    await page.getByRole('grid').evaluate((grid) => grid.style.removeProperty('min-width'));
    for (let i = 17; i <= 20; i += 1) await playground.cluster.write(`key${i}`, 'apple');
    await expect(playground.cell('S2', 20)).toBeInViewport();
    const { left, right, bottom } = await page.getByRole('grid').evaluate((each) => each.getBoundingClientRect().toJSON() as DOMRect);
    await page.mouse.move(right - 60, bottom - 4);
    await page.mouse.down();
    await page.mouse.move(left, bottom - 4, { steps: 4 });
    await page.mouse.up();
    await playground.cluster.write('last', 'apple');
    await expect(playground.cell('S2', 1)).toBeInViewport();
  });
});

// Narrower logs can be shorter. If a scrollbar took width from them, it would appear and disappear in every frame.
for (const [place, address, key] of [
  ['the side panel', '#scenario=figure-8-overwritten&at=d'],
  ['the presenter', '#scenario=figure-8-overwritten&at=d', 'Shift+P'],
  ['the editor', '#write=rule/stepsDown'],
] as const) {
  test(`the logs in ${place} have the same width with and without a scrollbar`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const playground = await Playground.openDefault(page, `./${address}`);
    await expect(page.getByRole('grid')).toBeVisible();
    if (key !== undefined) await playground.key(key);
    const grid = page.locator(key === undefined ? 'body' : '[data-presenter]').getByRole('grid');
    const [short, tall] = await grid.evaluate((each: HTMLElement) =>
      [1, 3000].map((height) => {
        each.style.height = `${height}px`;
        return each.offsetWidth;
      }),
    );
    expect(tall).toBe(short);
  });
}
