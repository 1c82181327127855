/** Browser tests of *Clip for slides*. They decode the saved files. */
import { readFile } from 'node:fs/promises';
import { ALL_FORMATS, BufferSource, Input } from 'mediabunny';
import { decode } from 'modern-gif';
import { assertDefined } from '../src/base/assert.ts';
import { ClipDialogDriver, playFailover } from '../src/cli/bench/clipDialogDriver.ts';
import { accessibilityViolations } from './support/axe.ts';
import { ExperimentsPageObject } from './support/experimentsPage.ts';
import { Playground } from './support/playground.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, type Page, test } from './support/test.ts';

const speed = '1/20 speed';

async function openFailover(page: Page) {
  const { cluster } = await Playground.openDefault(page);
  return { cluster, ...(await playFailover(cluster)) };
}

async function save(clip: ClipDialogDriver) {
  return new Uint8Array(await readFile(await (await clip.save()).path()));
}

/** Decodes the first and the last frame, and tells which terms' colours fill an area of the stage and of the logs. */
async function describeEnds(page: Page, file: Uint8Array, type: string) {
  // The app's Content Security Policy blocks video, so decode in a blank page.
  const viewer = await page.context().newPage();
  await viewer.route('**/viewer', (route) => route.fulfill({ contentType: 'text/html', body: '' }));
  await viewer.goto(new URL('viewer', page.url()).href);
  const ends = await viewer.evaluate(
    async ([base64, mime]) => {
      const data = Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0));
      const frameAt = async (progress: number): Promise<CanvasImageSource> => {
        if (mime === 'image/gif') {
          const decoder = new ImageDecoder({ type: mime, data });
          await Promise.all([decoder.tracks.ready, decoder.completed]);
          return (await decoder.decode({ frameIndex: progress * ((decoder.tracks.selectedTrack?.frameCount ?? 0) - 1) })).image;
        }
        const video = Object.assign(document.createElement('video'), { src: URL.createObjectURL(new Blob([data], { type: mime })) });
        const presented = () => new Promise((done) => video.requestVideoFrameCallback(done));
        await presented();
        if (progress === 0) return video;
        video.currentTime = video.duration - 0.01;
        await presented();
        return video;
      };
      const describe = (frame: CanvasImageSource) => {
        const context = new OffscreenCanvas(1280, 720).getContext('2d');
        context?.drawImage(frame, 0, 0, 1280, 720);
        const count = (box: [number, number, number, number], matches: (red: number, blue: number) => boolean): number =>
          new Uint32Array(context?.getImageData(...box).data.buffer ?? new ArrayBuffer(0)).filter((pixel) =>
            matches(pixel & 255, (pixel >> 16) & 255),
          ).length;
        // Term 1 is blue, and term 2 is orange.
        const terms = (left: number) =>
          [1, 2].filter((term) => count([left, 125, 640, 555], (red, blue) => (term === 1 ? blue - red : red - blue) > 60) > 2000);
        const dark = count([0, 0, 1, 1], (red) => red < 128) === 1;
        return { dark, headline: count([0, 0, 1280, 125], (red) => red < 128 !== dark) > 1000, stage: terms(0), logs: terms(640) };
      };
      return [describe(await frameAt(0)), describe(await frameAt(1))];
    },
    [Buffer.from(file).toString('base64'), type] as const,
  );
  await viewer.close();
  return ends;
}

const failoverEnds = (dark: boolean) => [
  { dark, headline: true, stage: [1], logs: [1] },
  { dark, headline: true, stage: [2], logs: [1, 2] },
];

test.describe('a clip', { tag: '@full' }, () => {
  test.slow();

  test('of ten seconds is a GIF of 200 frames under 3 MB, and leaves the run as it was', async ({ page }) => {
    const { cluster, writtenAt } = await openFailover(page);
    const before = [await cluster.now(), await cluster.scenario()];
    const workers = page.workers().length;
    const clip = await ClipDialogDriver.open(page);
    await clip.choose({ from: writtenAt, to: writtenAt + 500, speed });
    const file = await save(clip);
    await expect(clip.dialog.getByRole('status')).toContainText('.gif');
    expect(await accessibilityViolations(page, '[role=dialog]')).toEqual([]);
    expect(file.length).toBeLessThan(3e6);
    const { width, height, frames } = decode(file.buffer);
    expect([width, height, frames.length, frames.reduce((sum, { delay }) => sum + delay, 0)]).toEqual([1280, 720, 200, 10_000]);
    expect(await describeEnds(page, file, 'image/gif')).toEqual(failoverEnds(false));
    await page.keyboard.press('Escape');
    expect([await cluster.now(), await cluster.scenario()]).toEqual(before);
    await expect.poll(() => page.workers().length).toBeLessThanOrEqual(workers);
  });

  for (const withoutMp4 of [false, true]) {
    test(`is a dark video with every frame${withoutMp4 ? ', as WebM where MP4 is missing' : ''}`, async ({ page }) => {
      const { writtenAt } = await openFailover(page);
      const hasMp4 = await page.evaluate(async (removes) => {
        const ask = VideoEncoder.isConfigSupported.bind(VideoEncoder);
        if (removes)
          VideoEncoder.isConfigSupported = (config) =>
            config.codec.startsWith('avc') ? Promise.resolve({ supported: false }) : ask(config);
        return (await VideoEncoder.isConfigSupported({ codec: 'avc1.42e028', width: 1920, height: 1080 })).supported === true;
      }, withoutMp4);
      const clip = await ClipDialogDriver.open(page);
      await clip.choose({ from: writtenAt, to: writtenAt + 500, speed: '1/2 speed', format: 'Video', theme: 'Dark' });
      const file = await save(clip);
      const input = new Input({ source: new BufferSource(file), formats: ALL_FORMATS });
      const { mimeType } = await input.getFormat();
      expect(mimeType).toBe(hasMp4 ? 'video/mp4' : 'video/webm');
      const track = assertDefined(await input.getPrimaryVideoTrack(), 'the video track');
      expect([await track.getDisplayWidth(), (await track.computePacketStats()).packetCount]).toEqual([1920, 25]);
      expect(await describeEnds(page, file, mimeType)).toEqual(failoverEnds(true));
    });
  }

  test('is the same whatever moment the page shows, and with reduced motion', async ({ page }) => {
    const { writtenAt } = await openFailover(page);
    const files: Uint8Array[] = [];
    for (const reducedMotion of ['no-preference', 'reduce'] as const) {
      await page.emulateMedia({ reducedMotion });
      const clip = await ClipDialogDriver.open(page);
      await clip.choose({ from: writtenAt, to: writtenAt + 400, speed: '1/2 speed' });
      files.push(await save(clip));
      await page.keyboard.press('Escape');
      await expect(clip.dialog).toBeHidden();
      await page.keyboard.press('Home');
      await page.locator('[data-idle="true"]').waitFor();
    }
    expect(new Set(files.map((file) => Buffer.from(file).toString('base64'))).size).toBe(1);
  });

  test('has no stale pixels: an incremental repaint matches a full one', async ({ page }) => {
    const { writtenAt, recoveredAt } = await openFailover(page);
    const clip = await ClipDialogDriver.open(page);
    const picture = () => clip.preview.evaluate((canvas: HTMLCanvasElement) => canvas.toDataURL());
    const pixelsAfter = async (action: () => Promise<void>) => {
      const before = await picture();
      await action();
      await expect.poll(async () => (await picture()) !== before).toBe(true);
      return clip.preview.evaluateHandle(
        (canvas: HTMLCanvasElement) => canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height).data,
      );
    };
    for (const time of [writtenAt + 8, writtenAt + 16, writtenAt + 150, recoveredAt]) {
      const updated = await pixelsAfter(() => clip.dialog.getByRole('textbox', { name: 'To' }).fill(String(time / 1000)));
      // Switching the theme forces a full repaint.
      await pixelsAfter(() => clip.dialog.getByRole('radio', { name: 'Dark' }).click());
      const whole = await pixelsAfter(() => clip.dialog.getByRole('radio', { name: 'Light' }).click());
      // Anti-aliasing differs slightly where a repainted area ends.
      const wrong = await updated.evaluate((a, b) => a?.filter((value, i) => Math.abs(value - (b?.[i] ?? 0)) > 48).length, whole);
      expect(wrong, `at ${time} ms`).toBe(0);
    }
  });

  test('of a comparison names the one cluster that it shows', async ({ page }) => {
    await page.goto('./#comparison=pre-vote');
    await page.locator('section[aria-label=Comparison]').waitFor();
    await page.locator('[data-idle="true"]').waitFor();
    const clip = await ClipDialogDriver.open(page);
    await expect(clip.dialog).toContainText('only cluster A: PreVote off');
    await expect(page.locator('[data-layer]').last()).toContainText('PreVote off');
  });

  test('says that it doesn’t show imported logs', async ({ page }) => {
    await Playground.openDefault(page);
    await new ExperimentsPageObject(page).dropFile(
      'n2.log',
      await readFile(new URL('../src/importers/samples/etcd-text/n2.log', import.meta.url), 'utf8'),
    );
    await page.locator('[data-over] p[data-outcome]').waitFor();
    await page.keyboard.press('ControlOrMeta+k');
    await page.getByRole('dialog').getByRole('combobox').fill('Clip for slides');
    await page.getByRole('option', { name: 'Clip for slides' }).click();
    await expect(new ClipDialogDriver(page).dialog).toContainText('Imported logs can’t be saved as a clip');
  });

  test('of a story can be one chapter, and has no hint about the page', async ({ page }) => {
    await Playground.openDefault(page, './#scenario=figure-8-overwritten');
    const { dialog } = await ClipDialogDriver.open(page);
    const [from, to] = [dialog.getByLabel('From event'), dialog.getByLabel('To event')];
    await from.fill('00');
    await expect(page.locator('[data-layer]').last()).toContainText('event 0');
    await expect(page.locator('[data-layer] h2 + p')).toBeEmpty();
    const chapter = dialog.getByRole('combobox', { name: 'Chapter' });
    await expect(chapter.locator(':checked')).toHaveText('The whole story');
    await chapter.selectOption('(a) S1’s entry reaches only S2');
    const end = Number(await to.inputValue());
    await chapter.selectOption('(b) S5 leads term 3 and writes too');
    await expect(from).toHaveValue(String(end + 1));
    await from.fill('3');
    await expect(chapter.locator(':checked')).toHaveText('Custom stretch');
  });

  test('is made by encoders whose licences come with the site', async ({ request }) => {
    const licences = await (await request.get('./licenses.txt')).text();
    expect(licences).toMatch(/## mediabunny .*\s+Mozilla Public License Version 2\.0/);
    expect(licences).toContain('## gifenc');
  });

  test('opens from the recorder, rejects unsupported formats and invalid ranges, and can be cancelled', async ({ page }) => {
    await openFailover(page);
    await page.evaluate(() => Reflect.deleteProperty(window, 'VideoEncoder'));
    await page.keyboard.press('r');
    await page.getByRole('group', { name: 'Export as' }).getByRole('button', { name: 'Clip for slides' }).press('Enter');
    const clip = new ClipDialogDriver(page);
    const status = clip.dialog.getByRole('status');
    await clip.dialog.getByRole('radio', { name: 'Video' }).click();
    await expect(clip.dialog).toContainText('can’t encode MP4 or WebM');
    await clip.choose({ from: 300, to: 200, speed });
    await expect(status).toContainText('Choose a start and a later end');
    await clip.choose({ from: 0, to: 900, speed: '1/200 speed' });
    await expect(status).toContainText('A clip can last 120 seconds');
    await expect(clip.saveButton).toBeDisabled();

    // Holding back the encoder keeps the export running until it is cancelled.
    const { promise: released, resolve: release } = Promise.withResolvers<void>();
    await page.route(await scriptOfChunk('gifEncoder'), (route) => released.then(() => route.continue()));
    await clip.choose({ from: 0, to: 5, speed });
    await clip.saveButton.press('Enter');
    await expect(clip.dialog.getByRole('progressbar')).toBeVisible();
    await clip.dialog.getByRole('button', { name: 'Cancel' }).press('Enter');
    await clip.choose({ from: 0, to: 25, speed });
    const saved = save(clip);
    release();
    expect(decode((await saved).buffer).frames).toHaveLength(10);
  });
});
