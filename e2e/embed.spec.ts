/**
 * Browser tests of embedding. They serve docs/embed.html from another origin, where the host page's buttons control three runs in
 * iframes.
 */
import { readFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Fingers } from './support/fingers.ts';
import { centerOf } from './support/playground.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, showEverything, test, type FrameLocator, type Page } from './support/test.ts';

let server: Server;
let course: string;

test.beforeAll(async ({ baseURL }) => {
  const text = await readFile(new URL('../docs/embed.html', import.meta.url), 'utf8');
  const page = text.replace('<base href="./" />', `<base href="${baseURL}" />`);
  const manual = await readFile(new URL('../docs/teach/embedding.md', import.meta.url), 'utf8');
  const [sandbox] = /(?<=`)sandbox="[^"]+"/.exec(manual) ?? [];
  const sandboxed = page.replaceAll('<iframe', `<iframe ${sandbox}`);
  server = createServer(({ url }, response) =>
    response.setHeader('content-type', 'text/html').end(url === '/sandboxed' ? sandboxed : page),
  );
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  course = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
});

test.afterAll(() => {
  server.closeAllConnections();
  server.close();
});

/** Scrolls the iframe with this title into view, and returns it once it is idle. */
async function frameOf(page: Page, title: string): Promise<FrameLocator> {
  const element = page.getByTitle(title, { exact: true });
  await element.scrollIntoViewIfNeeded();
  const frame = element.contentFrame();
  await expect(frame.getByRole('group', { name: 'Time', exact: true })).toBeVisible();
  await idle(frame);
  return frame;
}

async function idle(frame: FrameLocator): Promise<void> {
  await expect(frame.locator('html')).toHaveAttribute('data-idle', 'true');
}

/** Opens the host page with these panels in its first frame. */
async function openWithPanels(page: Page, panels: string): Promise<FrameLocator> {
  await page.goto(course);
  const title = 'Figure 8 of the Raft paper at (c)';
  const element = page.getByTitle(title);
  await element.evaluate((frame: HTMLIFrameElement, show) => (frame.src = frame.src.replace('#', `&show=${show}#`)), panels);
  await expect(element.contentFrame().getByRole('main')).toHaveAttribute('data-shows', panels.replaceAll(',', ' '));
  return frameOf(page, title);
}

function headline(frame: FrameLocator) {
  return frame.getByRole('heading', { level: 2 }).first();
}

test('the host page controls an embedded run by postMessage, and receives its headline and errors', async ({ page }) => {
  await page.goto(course);
  const frame = await frameOf(page, 'An old leader returns');
  const told = page.locator('output');
  await page.getByRole('button', { name: 'the others elect S3' }).click();
  await expect(frame.getByRole('button', { name: '(c) The others elect S3' })).toHaveAttribute('aria-current', 'step');
  await expect(headline(frame)).toContainText('S3 leads term 2.');
  await expect(told).toHaveText(await headline(frame).innerText());
  await page.getByRole('button', { name: 'Play on' }).click();
  // Playback continues to the end of the next chapter.
  await expect(frame.getByRole('button', { name: '(d) S1 follows, and its entry is gone' })).toHaveAttribute('aria-current', 'step');
  await page.evaluate(() => {
    const { contentWindow } = document.getElementById('figure') as HTMLIFrameElement;
    contentWindow?.postMessage({ raftPlayground: 1, type: 'crash', node: 'S1' }, '*');
  });
  await expect(told).toHaveText('message.type: expected one of "play", "pause", "seek", "chapter" or "speed", found "crash"');
});

test('an embed with autoplay plays without a click', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  // The default run has no end, so it can't stop before the assertion.
  await page.goto('./?embed=1&show=stage&autoplay=1');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
});

test(
  'embedded runs open at their linked positions, use no storage, and leave keys and focus to the host page',
  { tag: '@full' },
  async ({ page }) => {
    test.slow();
    await page.goto(course);
    const figure8 = await frameOf(page, 'Figure 8 of the Raft paper at (c)');
    await expect(headline(figure8)).toContainText('S1 leads term 4.');
    await expect(figure8.getByRole('button', { name: '(c) On three of five, not committed' })).toHaveAttribute('aria-current', 'step');
    const linked = await frameOf(page, 'Five nodes whose leader has just crashed');
    await expect(headline(linked)).toContainText('No node leads term 1.');
    await expect(linked.getByRole('status')).toHaveText('');
    const before = await headline(linked).innerText();
    await frameOf(page, 'An old leader returns');

    expect(await page.evaluate(() => document.activeElement?.tagName)).toBe('BODY');
    await page.keyboard.press('Space');
    await page.keyboard.press('ArrowRight');
    await idle(linked);
    expect(await headline(linked).innerText()).toBe(before);
    const kept = await linked
      .locator('html')
      .evaluate(async () => [localStorage.length, sessionStorage.length, (await indexedDB.databases()).length]);
    expect(kept).toEqual([0, 0, 0]);

    // A focused iframe forwards key presses to the host page, which may use them to change slides.
    await page.evaluate(() => addEventListener('keydown', ({ key }) => (document.title = key)));
    await figure8.getByRole('button', { name: /^\(d\)/ }).click();
    await expect(figure8.getByRole('button', { name: /^\(d\)/ })).toHaveAttribute('aria-current', 'step');
    await page.keyboard.press('ArrowRight');
    await expect(page).toHaveTitle('ArrowRight');

    const opened = page.waitForEvent('popup');
    await figure8.getByRole('link', { name: 'Open in Raft Playground' }).click();
    const whole = await opened;
    await expect(whole).toHaveURL(/\/#scenario=figure-8-overwritten&at=d$/);
  },
);

test('frames with the sandbox that the manual advises open a tab that can save files', { tag: '@full' }, async ({ page }) => {
  await showEverything(page.context());
  await page.goto(`${course}sandboxed`);
  const figure8 = await frameOf(page, 'Figure 8 of the Raft paper at (c)');
  const opened = page.waitForEvent('popup');
  await figure8.getByRole('link', { name: 'Open in Raft Playground' }).click();
  const whole = await opened;
  const saved = whole.waitForEvent('download');
  await whole.getByRole('button', { name: 'More', exact: true }).click();
  await whole.getByRole('menuitem', { name: 'Download the scenario' }).click();
  expect((await saved).suggestedFilename()).toMatch(/\.json$/);
});

test('every panel of an embed is drawn, and Figure 8 says which entry counts', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 720, height: 620 });
  await page.goto('./?embed=1&show=stage,logs,timeline#scenario=figure-8-overwritten&at=c');
  await expect(page.getByRole('grid')).toBeInViewport();
  await expect(page.getByRole('region', { name: 'Timeline' }).locator('canvas')).toBeInViewport({ ratio: 0.9 });
  await expect(page.getByRole('banner')).toContainText('Entry 3 needs 2 more copies to commit. Older entries wait.');
});

test('an embedded bug names its violation at its end, and plays again with one click', { tag: '@full' }, async ({ page }) => {
  await page.goto('./?embed=1#bug=clears-its-vote&at=d');
  await expect(page.getByRole('heading', { level: 2 })).toContainText('Election Safety was violated');
  await expect(page.getByRole('banner')).toContainText('bug on: clears-its-vote');
  await page.getByRole('button', { name: 'Play again from the beginning' }).click();
  await expect(page.getByRole('heading', { level: 2 })).not.toContainText('violated');
  await expect(page.getByRole('heading', { level: 2 })).toContainText('leads term 1');
});

test('an embedded lesson waits for Play, and an embedded comparison names its cluster', { tag: '@full' }, async ({ page }) => {
  // With reduced motion, a lesson jumps to the end of its step instead of playing.
  await page.emulateMedia({ reducedMotion: 'no-preference' });
  await page.goto('./?embed=1#lesson=first-election');
  await expect(page.getByRole('banner')).toContainText('Press play and watch.');
  await expect(page.locator('html')).toHaveAttribute('data-idle', 'true');
  await expect(page.getByRole('banner')).toContainText('S3’s timer runs out first');
  await page.goto('./?embed=1&show=stage#comparison=failed-node');
  await expect(page.getByRole('banner')).toContainText('Replacing a failed node, cluster A');
});

test('the host page seeks by time and by event, and hears of a run that can’t be opened', { tag: '@full' }, async ({ page }) => {
  await page.goto(course);
  const frame = await frameOf(page, 'An old leader returns');
  const figure = page.locator('#figure');
  const heard = await figure.evaluateHandle((iframe: HTMLIFrameElement) => {
    const messages: unknown[] = [];
    addEventListener('message', ({ source, data }) => source === iframe.contentWindow && messages.push(data));
    return messages;
  });
  const latest = () => heard.evaluate((messages) => messages.at(-1));
  const show = (address: string) => figure.evaluate((iframe: HTMLIFrameElement, src) => (iframe.src = src), address);
  await show('./?embed=1&show=stage#scenario=clients-retry');
  await expect.poll(() => heard.jsonValue()).toContainEqual(expect.objectContaining({ type: 'ready' }));
  for (const position of [{ ms: 300 }, { event: 7 }]) {
    const message = { raftPlayground: 1, type: 'seek', ...position };
    await figure.evaluate((iframe: HTMLIFrameElement, sent) => iframe.contentWindow?.postMessage(sent, '*'), message);
    await expect.poll(latest).toMatchObject({ type: 'moment', playing: false, ...position });
  }
  await show('./?embed=1&show=logs#scenario=no-such-story');
  await expect(frame.getByRole('alert')).toContainText('no-such-story');
  await expect.poll(latest).toMatchObject({ type: 'error' });
});

const failedDownloads = [
  { script: 'library', hash: '#scenario=figure-7', error: 'couldn’t be fetched' },
  { script: 'scenarioDocuments', hash: '#scenario=figure-7', error: 'couldn’t be fetched' },
  { script: 'engineWorker', hash: '', error: 'Check your connection' },
];
for (const { script, hash, error } of failedDownloads) {
  test(
    `the host page and the reader are told that a script can’t be downloaded: ${script}`,
    { tag: '@full' },
    async ({ page, baseURL }) => {
      await page.route(await scriptOfChunk(script), (route) => route.abort());
      await page.goto('./between-tests');
      const firstMessage = await page.evaluate((src) => {
        document.body.append(Object.assign(document.createElement('iframe'), { src, width: 800, height: 420 }));
        return new Promise((resolve) => addEventListener('message', ({ data }) => resolve(data)));
      }, `${baseURL}?embed=1${hash}`);
      expect(firstMessage).toEqual({ raftPlayground: 1, type: 'error', error: expect.stringContaining(error) });
      const alert = page.frameLocator('iframe').getByRole('alert');
      await expect(alert).toContainText(error);
      await expect(alert.getByRole('button', { name: 'Reload' })).toBeVisible();
    },
  );
}

test('over a timeline, the wheel scrolls the host page, and zooms with Ctrl', { tag: '@full' }, async ({ page }) => {
  const playhead = (await openWithPanels(page, 'timeline')).getByRole('slider');
  const before = await centerOf(playhead);
  await page.mouse.move(before.x - 100, before.y - 100);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, -100);
  await page.keyboard.up('Control');
  await expect.poll(async () => (await centerOf(playhead)).x).toBeGreaterThan(before.x + 20);
  await page.mouse.wheel(0, 100);
  await expect.poll(() => page.evaluate(() => scrollY)).toBe(100);
});

test('the host page gets the focus back after any use of the mouse but selecting text', { tag: '@full' }, async ({ page }) => {
  const frame = await openWithPanels(page, 'stage,timeline');
  const expectFocusOn = (tag: string) => expect.poll(() => page.evaluate(() => document.activeElement?.tagName)).toBe(tag);
  const selectText = async () => {
    await headline(frame).getByText('term').dblclick();
    await expectFocusOn('IFRAME');
  };
  await selectText();
  await frame.getByRole('button', { name: 'Step forward' }).click();
  await expectFocusOn('BODY');
  await selectText();
  const { x, y } = await centerOf(frame.getByRole('region', { name: 'Timeline' }));
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x - 50, y);
  await page.mouse.up();
  await expectFocusOn('BODY');
  await selectText();
  await frame.getByRole('region', { name: 'Cluster' }).dblclick();
  await expectFocusOn('BODY');
});

test('a frame without an origin names the permission that the host page must add', { tag: '@full' }, async ({ page, baseURL }) => {
  await page.goto(course);
  await page.setContent(`<iframe sandbox="allow-scripts" src="${baseURL}?embed=1"></iframe>`);
  await expect(page.frameLocator('iframe').getByText('allow-same-origin')).toBeVisible();
});

test.describe('on a phone', { tag: '@full' }, () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('a button switches Figure 8 to all five logs, and is gone where both panels fit', async ({ page }) => {
    await page.goto(course);
    const frame = await frameOf(page, 'Figure 8 of the Raft paper at (c)');
    const [logs, button] = [
      frame.getByRole('region', { name: 'Logs', exact: true }),
      frame.getByRole('button', { name: 'Logs', exact: true }),
    ];
    const nodes = frame.getByRole('img', { name: /5 nodes|five nodes/i });
    await expect(logs).toBeHidden();
    await button.tap();
    await expect(nodes).toBeHidden();
    await expect(logs.getByText('S5', { exact: true })).toBeVisible();
    expect(await logs.locator('> div').evaluate((list) => list.scrollHeight - list.clientHeight)).toBe(0);

    await page.setViewportSize({ width: 1000, height: 844 });
    await expect(button).toBeHidden();
    await expect(nodes).toBeVisible();
    await expect(logs).toBeVisible();
  });
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ hasTouch: true });

  for (const panels of ['stage', 'timeline']) {
    test(`on the playhead under the ${panels}, a finger seeks by a tap or sideways, or scrolls the host page`, async ({ page }) => {
      const frame = await openWithPanels(page, panels);
      const playhead = frame.getByRole('slider');
      const position = async () => Number(await playhead.getAttribute('aria-valuenow'));
      const fingers = await Fingers.on(page);
      const { x, y } = await centerOf(playhead);
      const start = await position();
      await page.touchscreen.tap(x + 60, y);
      await expect.poll(position).toBeGreaterThan(start);
      await fingers.drag({ x: x + 60, y }, -140, 0);
      await expect.poll(position).toBeLessThan(start);
      await fingers.drag({ x: x + 60, y }, 5, -120);
      await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(50);
      await idle(frame);
      expect(await position()).toBeLessThan(start);
    });
  }

  test('over a timeline, one finger scrolls the host page or pans, and two zoom', async ({ page }) => {
    await page.goto(course);
    const title = 'Figure 8 of the Raft paper at (c)';
    await page.getByTitle(title).evaluate((frame: HTMLIFrameElement) => (frame.src = frame.src.replace('#', '&show=timeline#')));
    const playhead = page.getByTitle(title).contentFrame().getByRole('region', { name: 'Timeline' }).getByRole('slider');
    await expect(playhead).toBeVisible();
    await frameOf(page, title);
    const fingers = await Fingers.on(page);
    const middle = await centerOf(page.getByTitle(title));
    const before = await centerOf(playhead);
    await fingers.pinch({ x: before.x - 50, y: middle.y }, 2);
    await expect.poll(async () => (await centerOf(playhead)).x).toBeGreaterThan(before.x + 20);
    await fingers.drag(middle, -120, 10);
    await expect.poll(async () => (await centerOf(playhead)).x).toBeLessThan(before.x);
    await fingers.drag(middle, 10, -120);
    await expect.poll(async () => (await centerOf(playhead)).y).toBeLessThan(before.y - 50);
  });
});
