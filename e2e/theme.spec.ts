import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, test, type Locator, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';

const background = (page: Page): Promise<string> => page.evaluate(() => getComputedStyle(document.body).backgroundColor);

async function choose(page: Page, theme: string): Promise<void> {
  await page.getByRole('button', { name: 'Explore' }).click();
  await page.getByRole('button', { name: 'Theme', exact: true }).click();
  await page.getByRole('menuitem', { name: theme }).click();
}

test('the theme follows the system until Find chooses one', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  const light = await background(page);
  await page.emulateMedia({ colorScheme: 'dark' });
  await expect.poll(() => background(page)).not.toBe(light);
  await playground.find('theme light', /^Theme\W*light/);
  await expect.poll(() => background(page)).toBe(light);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the theme follows the system, can be chosen, and is remembered', async ({ page }) => {
    await page.emulateMedia({ colorScheme: 'light' });
    await Playground.open(page);
    const light = await background(page);
    await page.emulateMedia({ colorScheme: 'dark' });
    await expect.poll(() => background(page)).not.toBe(light);
    const dark = await background(page);
    await choose(page, 'Light');
    await expect.poll(() => background(page)).toBe(light);
    await page.reload();
    await expect(page.getByRole('heading', { name: 'Raft Playground' })).toBeVisible();
    expect(await background(page)).toBe(light);
    await choose(page, 'Dark');
    await page.emulateMedia({ colorScheme: 'light' });
    await expect.poll(() => background(page)).toBe(dark);
    await choose(page, 'As the system');
    await expect.poll(() => background(page)).toBe(light);
  });
});

test('a browser’s automatic dark mode leaves the light theme alone', { tag: '@full' }, async ({ page, context }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  const playground = await FreePlayPage.open(page);
  await playground.find('theme light', /^Theme\W*light/);
  await expect.poll(() => background(page)).toBe('rgb(255, 255, 255)');
  const corner = () => page.screenshot({ clip: { x: 0, y: 0, width: 4, height: 4 } });
  const light = await corner();
  await (await context.newCDPSession(page)).send('Emulation.setAutoDarkModeOverride', { enabled: true });
  expect.soft((await corner()).equals(light)).toBe(true);
  await expect(page.locator('meta[name=darkreader-lock]')).toBeAttached();
});

/** Expects `change` to alter the pixels of `element`. */
async function expectVisibleChange(element: Locator, change: () => Promise<unknown>): Promise<void> {
  const picture = () => element.screenshot({ animations: 'disabled' });
  const before = await picture();
  await change();
  expect.soft((await picture()).equals(before), `${String(element)} looks the same`).toBe(false);
}

test('high-contrast mode shows selections, switches and the time bar', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active', colorScheme: 'dark' });
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.cluster.step({ campaign: 'S1' });
  await playground.cluster.run(1000);
  // The light theme's dark shapes would vanish on the forced black background.
  await playground.find('theme light', /^Theme\W*light/);
  await expect.soft(page.locator('html')).toHaveAttribute('data-theme', 'dark');

  const timeBar = page.getByRole('slider', { name: 'Playhead' }).locator('canvas');
  const countWhitePixels = (canvas: HTMLCanvasElement) =>
    new Int32Array(canvas.getContext('2d')?.getImageData(canvas.width / 2, 0, 1, canvas.height).data.buffer ?? new ArrayBuffer(0)).filter(
      (rgba) => rgba === -1,
    ).length;
  await expect
    .configure({ soft: true })
    .poll(() => timeBar.evaluate(countWhitePixels))
    .toBeGreaterThan(3);

  await page.getByRole('button', { name: /^Find/ }).click();
  await page.getByRole('combobox', { name: 'Find anything' }).fill('Crash S');
  await expectVisibleChange(page.getByRole('option').nth(1), () => page.keyboard.press('ArrowDown'));
  await page.keyboard.press('Escape');

  await page.getByRole('button', { name: 'More', exact: true }).click();
  const item = page.getByRole('menuitem').nth(1);
  await expectVisibleChange(item, () => item.focus());
  await page.keyboard.press('Escape');

  await page.getByRole('switch', { name: 'Show everything' }).click();
  await expect.soft(page.getByRole('button', { name: /sees them/ })).toHaveCSS('color', 'rgb(255, 255, 255)');
  await page.getByRole('button', { name: /\d–\d+\sms/ }).click();
  const reordering = page.getByRole('switch', { name: 'Reordering' });
  const thumb = reordering.locator('span');
  await expect.soft(thumb).toHaveCSS('background-color', 'rgb(255, 255, 255)');
  const wasOn = await reordering.isChecked();
  await expectVisibleChange(reordering, async () => {
    await reordering.dispatchEvent('click');
    await expect(reordering).toBeChecked({ checked: !wasOn });
  });
});

test('in high-contrast mode, the Theme menu says why it offers no other theme', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await page.goto('./');
  await page.getByRole('button', { name: 'Explore' }).click();
  await page.getByRole('button', { name: 'Theme' }).click();
  const dark = page.getByRole('menuitem', { name: 'Dark' });
  await expect(dark).toBeDisabled();
  await expect(dark).toContainText('High-contrast mode is on');
  await page.emulateMedia({ forcedColors: 'none' });
  await expect(dark).toBeEnabled();
});

test('in high-contrast mode, Find says why it doesn’t change the theme', { tag: '@full' }, async ({ page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await Playground.openDefault(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('dark theme');
  await expect(page.getByRole('option').first()).toContainText('no effect while high-contrast mode is on');
});

test('a new term keeps the styles that a browser extension has added', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await page.evaluate(() => {
    const sheet = new CSSStyleSheet();
    sheet.replaceSync('body { letter-spacing: 2px }');
    document.adoptedStyleSheets.push(sheet);
  });
  await playground.elect();
  await expect(page.locator('html')).toHaveAttribute('data-terms', /1/);
  await expect(page.locator('body')).toHaveCSS('letter-spacing', '2px');
});
