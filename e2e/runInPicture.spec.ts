/**
 * Browser tests of exported images, which embed their run: dropping one on the page restores the run, and an image without that
 * data is reported.
 */
import { readFile } from 'node:fs/promises';
import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, showEverything, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { ExperimentsPageObject, smallExperiment } from './support/experimentsPage.ts';
import { ClipDialogDriver } from '../src/cli/bench/clipDialogDriver.ts';
import { createExperimentInput, experimentHash } from '../src/session/experiments/experimentInput.ts';

/** Downloads the image from the Share dialog, and returns its bytes as a Latin-1 string. */
async function savePicture(page: Page, format: 'PNG' | 'SVG', view?: string): Promise<string> {
  await page.keyboard.press('Shift+S');
  const picture = page.getByRole('dialog', { name: 'Share' }).getByRole('region', { name: 'Picture' });
  if (view !== undefined) await picture.getByRole('radio', { name: view }).click();
  await picture.getByRole('radio', { name: format }).click();
  const download = page.waitForEvent('download');
  await picture.getByRole('button', { name: 'Save' }).click();
  const file = await download;
  expect(file.suggestedFilename()).toMatch(new RegExp(`\\.raft\\.${format.toLowerCase()}$`));
  await page.keyboard.press('Escape');
  return readFile(await file.path(), 'latin1');
}

async function drop(page: Page, name: string, type: string, content: string): Promise<void> {
  const carried = await page.evaluateHandle(
    ([called, as, text]) => {
      const transfer = new DataTransfer();
      transfer.items.add(new File([Uint8Array.from(text, (letter) => letter.charCodeAt(0))], called, { type: as }));
      return transfer;
    },
    [name, type, content] as const,
  );
  await page.getByRole('main').dispatchEvent('drop', { dataTransfer: carried });
}

/** Returns the displayed state as text, to compare runs and positions. */
async function shown({ page, facts, headline }: Playground): Promise<string> {
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  return [await page.getByTestId('clock').innerText(), await headline.innerText(), await facts.innerText(), await logs.ariaSnapshot()].join(
    '\n',
  );
}

test('dropping an exported PNG restores its run and position', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  const there = await playground.cluster.crash(leader);
  const png = await savePicture(page, 'PNG');
  await playground.cluster.open({ nodes: 1 });
  await drop(page, 'run.raft.png', 'image/png', png);
  await playground.expectRole(leader, 'down');
  expect(await playground.cluster.now()).toEqual(there);
});

test('a picture of the logs has their notes, and one of a comparison names its cluster', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#scenario=figure-7&at=b');
  await expect(page.getByRole('grid')).toContainText('has other entries');
  expect(await savePicture(page, 'SVG', 'Logs')).toContain('1 of 7 copies');
  await page.goto('./#comparison=failed-node&at=d');
  await expect(page.getByRole('region', { name: /^Verdict for/ })).toHaveCount(2);
  expect(await savePicture(page, 'SVG')).toContain('Replacing a failed node, cluster A');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('[data-print]')).toContainText('those of cluster A');
});

test('a picture has its theme’s colours, also in high-contrast mode', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await playground.cluster.run(300);
  const savedColours = async () => (await savePicture(page, 'SVG', 'Whole')).match(/(?:fill|stroke)="(?!url)[^"]+"/g);
  const usual = await savedColours();
  expect(usual, 'the colour of term 1').toContain('fill="#3a6ea5"');
  await page.emulateMedia({ forcedColors: 'active' });
  expect(await savedColours()).toEqual(usual);
});

test('a picture can’t be saved before its timeline has loaded', { tag: '@full' }, async ({ page }) => {
  await FreePlayPage.open(page, { nodes: 3 });
  await page.keyboard.press('Shift+S');
  const picture = page.getByRole('region', { name: 'Picture' });
  const save = picture.getByRole('button', { name: 'Save' });
  await expect(save).toBeEnabled();
  // Record the preview at every moment at which it can be saved.
  const previews = await save.evaluateHandle((button: HTMLButtonElement) => {
    const seen: string[] = [];
    const record = () =>
      button.ariaDisabled === 'true' || seen.push(decodeURIComponent(button.closest('section')?.querySelector('img')?.src ?? ''));
    new MutationObserver(record).observe(document.body, { subtree: true, childList: true, attributes: true });
    return seen;
  });
  await picture.getByRole('radio', { name: 'Whole' }).click();
  await new Playground(page).idle();
  await expect(save).toBeEnabled();
  expect(new Set(await previews.evaluate((seen) => seen.map((svg) => ['>S1', '>S2', '>S3'].every((node) => svg.includes(node)))))).toEqual(
    new Set([true]),
  );
});

test('a picture’s sentences keep their width where the viewer has other fonts', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await playground.cluster.write('x', 'שלום');
  await playground.cluster.run(300);
  const svg = Buffer.from(await savePicture(page, 'SVG', 'Whole'), 'latin1').toString();
  const viewer = await page.context().newPage();
  const measure = async (markup: string, hasText: string) => {
    await viewer.setContent(markup);
    return viewer
      .locator('text[lengthAdjust]', { hasText })
      .first()
      .evaluate((text: SVGTextElement) => text.getBBox().width);
  };
  for (const text of ['leads', 'שלום']) {
    const natural = await measure(svg.replaceAll(/ textLength="[^"]*"/g, ''), text);
    const substituted = await measure(`<style>text { font-family: monospace }</style>${svg}`, text);
    expect(Math.abs(substituted / natural - 1), text).toBeLessThan(0.1);
  }
});

test('an SVG keeps the nodes’ labels in place, without the attributes that LibreOffice misreads', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  const svg = await savePicture(page, 'SVG');
  expect(svg.match(/<text[^>]* dy=/g)).toBeNull();
  expect(svg.match(/<tspan[^>]* dx=[^>]*text-anchor/g)).toBeNull();

  await page.keyboard.press('Shift+S');
  const viewer = await page.context().newPage();
  await viewer.setContent(svg);
  const startOf = (text: SVGTextElement) => ({ x: text.getStartPositionOfChar(0).x, y: text.getStartPositionOfChar(0).y });
  // A node's name with its role, and the number of its term.
  for (const hasText of [/^S1[a-z]/, /^1$/]) {
    const original = await page.locator('[data-shows=stage] text', { hasText }).first().evaluate(startOf);
    const copy = await viewer.locator('g[transform] text', { hasText }).first().evaluate(startOf);
    expect.soft(Math.hypot(copy.x - original.x, copy.y - original.y), String(hasText)).toBeLessThan(1);
  }
});

/** Imitates fingerprinting protection: flips the bits of `mask` in every byte that the page reads from a canvas. */
function falsifyPixels(mask: number): void {
  const { prototype } = CanvasRenderingContext2D;
  prototype.getImageData = new Proxy(Reflect.get(prototype, 'getImageData'), {
    apply(read, context, area) {
      const image = Reflect.apply(read, context, area) as ImageData;
      image.data.set(image.data.map((byte) => byte ^ mask));
      return image;
    },
  });
}

test('fingerprinting protection that would garble a file is reported, and slight noise is not', { tag: '@full' }, async ({ page }) => {
  const blocked = 'fingerprinting protection would garble this file';
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await page.evaluate(falsifyPixels, 3);
  expect(await savePicture(page, 'PNG')).toContain('IHDR');
  await page.evaluate(falsifyPixels, 128);
  expect(await savePicture(page, 'SVG')).toContain('leads');

  const downloads: string[] = [];
  page.on('download', (file) => downloads.push(file.suggestedFilename()));
  const picture = page.getByRole('region', { name: 'Picture' });
  for (const name of ['Save', 'Copy picture']) {
    await page.keyboard.press('Shift+S');
    await picture.getByRole('button', { name }).click();
    await expect.soft(picture.getByRole('status')).toContainText(blocked);
    await page.keyboard.press('Escape');
  }
  const clip = await ClipDialogDriver.open(page);
  await clip.saveButton.click();
  await expect.soft(clip.dialog).toContainText(blocked);
  await page.keyboard.press('Escape');

  await page.goto(`./${experimentHash(createExperimentInput(smallExperiment))}`);
  await new ExperimentsPageObject(page).waitForResult();
  await page.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('menuitem', { name: 'PNG' }).click();
  await expect(playground.messages).toContainText(blocked);
  expect(downloads).toEqual([]);
});

test('a handout has all its pages, and a column for each index', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#scenario=figure-7');
  await page.emulateMedia({ media: 'print' });
  await expect(page.locator('[data-print] table').first().getByRole('columnheader')).toHaveCount(12);
  const countPages = async () => (await page.pdf({ width: '210mm', height: '100mm' })).toString('latin1').match(/\/Type \/Page\b/g)?.length;
  const pages = await countPages();
  expect(pages).toBeGreaterThan(2);
  await page.emulateMedia({ media: null });
  await expect(page.locator('[data-print]')).toHaveCount(0);
  expect(await countPages()).toBe(pages);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('an exported PNG or SVG restores its run in another browser context; a PNG stripped of its metadata shows an error', async ({
    page,
    browser,
    baseURL,
  }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.crash(leader);
    const there = await shown(playground);
    const png = await savePicture(page, 'PNG');
    const svg = await savePicture(page, 'SVG');

    const elsewhere = await browser.newContext(baseURL === undefined ? {} : { baseURL });
    await showEverything(elsewhere);
    const colleague = await Playground.open(await elsewhere.newPage());
    const stripped = png.replaceAll('iTXt', 'iXXt');
    await drop(colleague.page, 'sent.png', 'image/png', stripped);
    await expect(colleague.messages).toContainText('This picture contains no run. Some programs remove the run when they send pictures.');
    const before = await shown(colleague);
    for (const [name, type, content] of [
      ['run.raft.png', 'image/png', png],
      ['run.raft.svg', 'image/svg+xml', svg],
    ] as const) {
      await drop(colleague.page, name, type, content);
      await colleague.expectRole(leader, 'down');
      await colleague.idle();
      expect(await shown(colleague)).toBe(there);
      await colleague.newRun({ size: 3 });
    }
    expect(before).not.toBe(there);
    await elsewhere.close();
  });

  test('an exported SVG names every node and the leader, and doesn’t depend on the page’s CSS', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    const svg = await savePicture(page, 'SVG');
    expect(svg).not.toMatch(/var\(|foreignObject|class=|style=/);
    // Parse in a blank page, because the app's Trusted Types policy blocks DOMParser.
    const elsewhere = await page.context().newPage();
    const texts = await elsewhere.evaluate((text) => {
      const picture = new DOMParser().parseFromString(text, 'image/svg+xml');
      return [...picture.querySelectorAll('text')].map(({ textContent }) => textContent).join(' ');
    }, svg);
    for (const node of await playground.nodes()) expect(texts).toContain(node);
    expect(texts).toMatch(new RegExp(`${await playground.leader()} ?leader`));
  });
});

test('a dropped clip is said to contain no run', { tag: '@full' }, async ({ page }) => {
  for (const type of ['image/gif', 'video/mp4']) {
    const playground = await Playground.openDefault(page);
    await drop(page, type.replace('/', '.'), type, 'frames');
    await expect(playground.messages).toContainText('A GIF or a video doesn’t contain a run.');
  }
});

test('a picture can’t be saved while its width is invalid', { tag: '@full' }, async ({ page }) => {
  await FreePlayPage.open(page, { nodes: 3 });
  await page.keyboard.press('Shift+S');
  const picture = page.getByRole('region', { name: 'Picture' });
  const save = picture.getByRole('button', { name: 'Save' });
  await expect(save).toBeEnabled();
  await picture.getByRole('textbox', { name: 'Width' }).fill('abc');
  await expect(save).toBeDisabled();
});
