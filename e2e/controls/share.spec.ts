/** A journey through the options of the Share dialog and the clip's preview. */
import { FrameClock } from '../support/frameClock.ts';
import { FreePlayPage } from '../support/freePlayPage.ts';
import { expect, test } from '../support/test.ts';

test('the options of Share change the QR code, the embed, the picture and the clip', { tag: '@full' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await playground.button('Share').click();

  await test.step('the QR code fills the page, and Esc returns to Share', async () => {
    await playground.button('Larger').click();
    const code = page.getByRole('dialog', { name: 'Scan to open this run' }).getByRole('img', { name: 'QR code' });
    await expect(code).toBeInViewport({ ratio: 1 });
    expect((await code.boundingBox())?.height).toBeGreaterThan(700);
    await page.keyboard.press('Escape');
  });

  await test.step('an embed keeps at least one part', async () => {
    const embed = page.getByRole('region', { name: 'Embed' });
    await embed.getByLabel('Timeline').check();
    for (const name of ['Stage', 'Logs']) await embed.getByLabel(name).uncheck();
    await expect(embed.getByLabel('Timeline')).toBeDisabled();
    await expect(embed.getByRole('textbox')).toHaveValue(/show=timeline#/);
  });

  await test.step('the copied picture has the chosen theme and width', async () => {
    const picture = page.getByRole('region', { name: 'Picture' });
    await picture.getByRole('radio', { name: 'Dark' }).click();
    await picture.getByLabel('Width').fill('40');
    await expect(picture.getByLabel('Width')).toHaveAttribute('aria-invalid');
    await picture.getByLabel('Width').fill('400');
    await expect(picture.locator('img')).toHaveJSProperty('naturalWidth', 400);
    const hasQrModules = async () => (await picture.locator('img').getAttribute('src'))?.includes('h1v1h-1z');
    await expect.poll(hasQrModules).toBe(true);
    await picture.getByRole('checkbox', { name: 'QR code' }).uncheck();
    await expect.poll(hasQrModules).toBe(false);
    await playground.button('Copy picture').click();
    await expect(picture.getByRole('status')).toContainText(/^Copied/);
    expect(await page.evaluate(describeCopiedPicture)).toEqual({ width: 400, isDark: true });
  });

  await test.step('the slider moves the clip’s end, and the preview plays and stops', async () => {
    await playground.button('Make a clip…').click();
    const dialog = page.getByRole('dialog', { name: 'Clip for slides' });
    await dialog.getByLabel('To (s)').fill('0.1');
    await dialog.getByRole('slider').last().press('End');
    await expect(dialog.getByLabel('To (s)')).not.toHaveValue('0.1');
    const drawn = page.locator('[data-layer]').last();
    const end = `${Number(await dialog.getByLabel('To (s)').inputValue()).toFixed(3)} s`;
    await expect(drawn).toContainText(end);
    const frames = await FrameClock.hold(page);
    await dialog.getByRole('button', { name: 'Preview' }).click();
    const captions = new Set<string | null>();
    await frames.runUntil(async () => captions.add(await drawn.textContent()).size > 2);
    await dialog.getByRole('button', { name: 'Stop' }).click();
    await frames.release();
    await expect(drawn).toContainText(end);
  });
});

/** Runs in the page. */
async function describeCopiedPicture() {
  const [item] = await navigator.clipboard.read();
  const image = await createImageBitmap((await item?.getType('image/png')) ?? new Blob());
  const context = new OffscreenCanvas(4, 4).getContext('2d');
  context?.drawImage(image, 0, 0);
  const [red = 255, , , alpha] = context?.getImageData(3, 3, 1, 1).data ?? [];
  return { width: image.width, isDark: alpha === 255 && red < 128 };
}
