// Browser tests of rendering cost: a paused page draws no frames, and large numbers of messages are drawn on a canvas during playback.
import { timelineWords } from '../src/i18n/en/timelineWords.ts';
import type { AnimationFrameTiming } from '../src/session/page/animationFrameLoop.ts';
import { FrameClock } from './support/frameClock.ts';
import { Playground } from './support/playground.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { FreePlayPage } from './support/freePlayPage.ts';

test.use({ contextOptions: { reducedMotion: 'no-preference' } });

/** Runs in the page. Resolves after ten screen refreshes in a row in which the page drew nothing and no animation ran. */
async function untilQuiet(): Promise<void> {
  const newestFrame = () => (window as unknown as { frameTimings(): AnimationFrameTiming[] }).frameTimings().at(-1);
  for (let quiet = 0, before = newestFrame(); quiet < 10; before = newestFrame()) {
    await new Promise(requestAnimationFrame);
    quiet = newestFrame() === before && document.getAnimations().every(({ playState }) => playState !== 'running') ? quiet + 1 : 0;
  }
}

/** Runs in the page. Returns the fraction of non-background pixels that differ clearly between two screenshots. */
async function differingInk(pictures: readonly number[][]): Promise<number> {
  const [a = [], b = []] = await Promise.all(
    pictures.map(async (bytes) => {
      const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
      const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
      context?.drawImage(image, 0, 0);
      // The red channel is enough to distinguish the blue term colour from the white background.
      return context?.getImageData(0, 0, image.width, image.height).data.filter((_, i) => i % 4 === 0) ?? [];
    }),
  );
  const inked = Array.from(a, (red, i) => [red, b[i] ?? 0] as const).filter((reds) => Math.min(...reds) < 160);
  return inked.filter(([one, other]) => Math.abs(one - other) > 80).length / inked.length;
}

const canvasOf = (page: Page) => page.getByTestId('message-canvas');

test('during playback, many messages are drawn on a clickable canvas that matches the SVG; a paused page draws no frames', async ({
  page,
}) => {
  const playground = await Playground.openDefault(page);
  const { cluster } = playground;
  await cluster.open({ options: { electionTimeoutMs: [2000, 4000], heartbeatMs: 80 }, network: { latencyMs: [400, 600] } });
  await cluster.write('x', '1');
  const { inFlight } = await cluster.run(100);
  const marks = page.locator('[data-message]');
  await expect(marks).toHaveCount(inFlight.length);
  expect(inFlight.length).toBeGreaterThan(30);
  await page.evaluate(untilQuiet);
  const clip = await page.getByRole('group', { name: 'Messages', exact: true }).boundingBox();
  if (clip === null) throw new Error('the messages have no place');
  const inSvg = await page.screenshot({ clip });
  const mark = await marks
    .nth(inFlight.length >> 1)
    .locator('circle')
    .first()
    .boundingBox();
  if (mark === null) throw new Error('the message has no place');

  // Time moves only in frames, so the canvas shows the same moment.
  const frames = await FrameClock.hold(page);
  await page.keyboard.press('Space');
  await expect(canvasOf(page)).toBeVisible();
  await expect(marks).toHaveCount(0);
  const onCanvas = await page.screenshot({ clip });
  expect(await page.evaluate(differingInk, [[...inSvg], [...onCanvas]])).toBeLessThan(0.01);

  await page.mouse.click(mark.x + mark.width / 2, mark.y + mark.height / 2);
  await expect(marks).toHaveAttribute('aria-pressed', 'true');
  const picture = () => canvasOf(page).evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
  await frames.run(1);
  const before = await picture();
  await frames.runUntil(async () => (await picture()) !== before);

  await page.keyboard.press('Space');
  await frames.release();
  await playground.idle();
  await expect(canvasOf(page)).toHaveCount(0);
  await expect(marks).toHaveCount((await cluster.now()).inFlight.length);
  await page.evaluate(untilQuiet);
});

test(
  'paused timelines are repainted on another screen, and after the browser lost their pixels',
  { tag: '@full' },
  async ({ page, context }) => {
    const playground = await FreePlayPage.open(page, { nodes: 3 });
    await playground.leader();
    const devtools = await context.newCDPSession(page);
    const softly = expect.configure({ soft: true });
    const expectRepaints = async (canvas: Locator, deviceScaleFactor: number) => {
      await expect(canvas).toBeVisible();
      await page.evaluate(untilQuiet);
      await devtools.send('Emulation.setDeviceMetricsOverride', {
        width: 0,
        height: 0,
        ...page.viewportSize(),
        mobile: false,
        deviceScaleFactor,
      });
      // Chromium's emulation of a resolution doesn't evaluate media queries again, but a change of the media type does.
      await page.emulateMedia({ media: 'screen' });
      await page.emulateMedia({ media: null });
      const resolution = () => canvas.evaluate((element: HTMLCanvasElement) => element.width / element.getBoundingClientRect().width);
      await softly.poll(resolution).toBeCloseTo(deviceScaleFactor, 1);

      const pixels = () => canvas.evaluate((element: HTMLCanvasElement) => element.toDataURL());
      const before = await pixels();
      await canvas.evaluate((element: HTMLCanvasElement) => {
        element.getContext('2d')?.reset();
        element.dispatchEvent(new Event('contextrestored'));
      });
      await softly.poll(async () => (await pixels()) === before).toBe(true);
    };
    const timeBar = page.getByRole('slider', { name: 'Playhead' });
    for (const factor of [2, 3]) await expectRepaints(timeBar.locator('canvas'), factor);
    await playground.key('Shift+T');
    await expect(timeBar.locator('canvas')).toHaveCount(0);
    await expectRepaints(page.locator('canvas'), 1);
  },
);

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the timeline’s playhead moves in every frame of playback, even while no event happens', async ({ page }) => {
    const { cluster } = await Playground.open(page);
    await cluster.open({ options: { electionTimeoutMs: [2000, 4000] } });
    const playhead = page.getByRole('slider', { name: timelineWords.playhead });
    const position = async () => (await playhead.boundingBox())?.x ?? NaN;
    const frames = await FrameClock.hold(page);
    await page.keyboard.press('Space');
    await frames.run(3);
    for (let frame = 0; frame < 5; frame += 1) {
      const before = await position();
      await frames.run(1);
      expect(await position()).toBeGreaterThan(before);
    }
  });
});
