/** Browser tests of layout: no labels overlap and nothing overflows its box, for any window size, cluster and node names. */
import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { keepNotices } from './support/notices.ts';
import { Playground } from './support/playground.ts';
import { RecorderPage } from './support/recorder.ts';

const sizes = [
  [2560, 1440],
  [1920, 1080],
  [1440, 900],
  [1280, 720],
  [1024, 768],
  [960, 540],
  [768, 1024],
  [720, 450],
  [640, 900],
  [390, 844],
  [320, 640],
] as const;

/** Returns a scenario that crowds the stage: two clients, a partition, two leaders, refused and pending requests, long values. */
function troubled(nodes: readonly string[]): string {
  const [first = '', ...others] = nodes;
  const last = nodes.at(-1) ?? first;
  const trouble =
    others.length === 0
      ? []
      : [{ partition: [nodes.slice(0, Math.floor(nodes.length / 2)), nodes.slice(Math.floor(nodes.length / 2))] }, { run: 400 }];
  const steps = [
    { campaign: first },
    { run: 100 },
    { startClient: { client: 'Ann', timeoutMs: 100, thinkMs: [20, 60] } },
    { startClient: { client: 'Ben-the-impatient', timeoutMs: 100, thinkMs: [20, 60] } },
    { propose: { to: first, set: ['the-basket-of-a-customer', 'far too long a value for any cell'] } },
    { run: 60 },
    ...trouble,
    { propose: { to: last, set: ['x', 'asked of the wrong one'] } },
    { propose: { to: first, set: ['y', 'another long value'] } },
    { run: 12 },
  ];
  return JSON.stringify({ version: 1, name: `Room for ${nodes.length} nodes, all of them in trouble`, seed: 3, cluster: { nodes }, steps });
}

/**
 * Runs in the page. Lists layout faults: stage labels that overlap each other or a node, or leave the stage,
 * and toolbar controls that overlap or overflow.
 */
function faults(): string[] {
  const found: string[] = [];
  const name = (element: Element) =>
    (element.textContent ?? element.tagName).trim().slice(0, 30) || (element.getAttribute('aria-label') ?? element.tagName);
  const shown = (element: Element) => element.getClientRects().length > 0 && getComputedStyle(element).visibility === 'visible';
  const meet = (a: DOMRect, b: DOMRect, by: number) =>
    Math.min(a.right, b.right) - Math.max(a.left, b.left) > by && Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > by;
  const within = (a: DOMRect, b: DOMRect) =>
    a.left >= b.left - 1 && a.right <= b.right + 1 && a.top >= b.top - 1 && a.bottom <= b.bottom + 1;

  const stage = document.querySelector('svg[data-tool]');
  if (stage !== null) {
    const nodes = [...stage.querySelectorAll('[data-node]')];
    // Line boxes are larger than their glyphs, so allow a small overlap.
    const loose = 3;
    const words = [...stage.querySelectorAll('[data-node] text, [data-testid^=client-] text, [data-testid^=actor-] text')].filter(
      (text) => shown(text) && (text.textContent ?? '') !== '',
    );
    const owner = (element: Element) => element.closest('[data-testid]');
    const discs = nodes.map((node) => ({ node, box: (node.querySelector('[class*=disc]') ?? node).getBoundingClientRect() }));
    const boxes = words.map((text) => ({ text, box: text.getBoundingClientRect() }));
    for (const [i, { text, box }] of boxes.entries()) {
      if (!within(box, stage.getBoundingClientRect())) found.push(`“${name(text)}” leaves the stage`);
      for (const other of boxes.slice(i + 1))
        if (owner(other.text) !== owner(text) && meet(box, other.box, loose)) found.push(`“${name(text)}” meets “${name(other.text)}”`);
      for (const { node, box: disc } of discs)
        if (node !== owner(text) && meet(box, disc, loose))
          found.push(`“${name(text)}” meets the disc of ${node.getAttribute('data-node')}`);
    }
  }
  // Measure only the visible part: clipping by an ancestor's overflow is intentional.
  const seen = (element: Element, bar: Element): DOMRect => {
    let { left, top, right, bottom } = element.getBoundingClientRect();
    for (let up = element.parentElement; up !== null && up !== bar; up = up.parentElement) {
      if (getComputedStyle(up).overflowX === 'visible') continue;
      const clip = up.getBoundingClientRect();
      [left, top, right, bottom] = [
        Math.max(left, clip.left),
        Math.max(top, clip.top),
        Math.min(right, clip.right),
        Math.min(bottom, clip.bottom),
      ];
    }
    return new DOMRect(left, top, Math.max(0, right - left), Math.max(0, bottom - top));
  };
  for (const bar of document.querySelectorAll(
    '[role=toolbar], header:has(h1), form[aria-label="Client request"], [data-part=time], div:has(> [role=tablist])',
  )) {
    const parts = [...bar.querySelectorAll('button, select, input, dt, dd, p.clip')]
      .filter(shown)
      .map((part) => ({ part, box: seen(part, bar) }))
      .filter(({ box }) => box.width > 1 && box.height > 1);
    for (const [i, { part, box }] of parts.entries()) {
      if (!within(box, bar.getBoundingClientRect())) found.push(`“${name(part)}” sticks out of its bar`);
      for (const other of parts.slice(i + 1))
        if (!part.contains(other.part) && meet(box, other.box, 2)) found.push(`“${name(part)}” meets “${name(other.part)}”`);
    }
  }
  for (const logs of document.querySelectorAll('[role=grid]')) {
    if (logs.scrollWidth > logs.clientWidth) continue;
    for (const said of [...logs.querySelectorAll('p')].filter(shown))
      if (!within(said.getBoundingClientRect(), logs.getBoundingClientRect())) found.push(`“${name(said)}” runs out of the logs`);
  }
  if (document.documentElement.scrollWidth > innerWidth) found.push('the page scrolls sideways');
  return found;
}

async function settled(page: Page): Promise<void> {
  // Wait two frames: one for components to measure themselves, and one for them to adapt.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
}

/** Resizes the window to each size in turn, and returns the faults found there. */
async function faultsAtEverySize(page: Page): Promise<string[]> {
  const wrong: string[] = [];
  for (const [width, height] of sizes) {
    await page.setViewportSize({ width, height });
    await settled(page);
    wrong.push(...(await page.evaluate(faults)).map((fault) => `${width}×${height}: ${fault}`));
  }
  return wrong;
}

test('free play has no overlap or overflow on a laptop and a tablet', async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.cluster.open({ scenario: troubled(['S1', 'S2', 'S3', 'S4', 'S5']) });
  await playground.key('End');
  for (const [width, height] of [
    [1280, 720],
    [768, 1024],
  ] as const) {
    await page.setViewportSize({ width, height });
    await settled(page);
    expect(await page.evaluate(faults), `${width}×${height}`).toEqual([]);
  }
});

test('free play with a bug on and logs closed has no overlap or overflow at any window size', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { bugs: ['half-is-enough'] });
  await playground.cluster.write('x', '1');
  await playground.idle();
  expect(await faultsAtEverySize(page)).toEqual([]);
});

test('the recorder has no overlap or overflow at any window size', { tag: '@full' }, async ({ page }) => {
  await new RecorderPage(page).recordWrite();
  expect(await faultsAtEverySize(page)).toEqual([]);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  for (const [label, counts, named] of [
    ['short', [1, 5, 9, 12], (i: number) => `S${i + 1}`],
    ['long', [3, 7, 12], (i: number) => `warehouse-eu-west-${i + 1}`],
  ] as const) {
    test(`nothing overlaps or overflows with ${label} node names`, async ({ page }) => {
      test.slow();
      const playground = await Playground.open(page);
      const wrong: string[] = [];
      for (const count of counts) {
        await page.setViewportSize({ width: 1440, height: 900 });
        await playground.openFile(`room-${count}.json`, troubled(Array.from({ length: count }, (_, i) => named(i))));
        await expect(page.locator('[data-node][data-testid]').and(page.locator('g'))).toHaveCount(count);
        await playground.idle();
        await playground.key('End');
        for (const [width, height] of sizes) {
          await page.setViewportSize({ width, height });
          await settled(page);
          wrong.push(...(await page.evaluate(faults)).map((fault) => `${count} at ${width}×${height}: ${fault}`));
        }
      }
      expect(wrong).toEqual([]);
    });
  }

  test('a story has no overlap or overflow at any window size', async ({ page }) => {
    await Playground.openDefault(page, './#scenario=joint-consensus&at=b');
    expect(await faultsAtEverySize(page)).toEqual([]);
  });

  test('selecting a node moves no node', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    for (const [width, height] of [
      [1440, 900],
      [1024, 768],
    ] as const) {
      await page.setViewportSize({ width, height });
      await settled(page);
      const positions = async () => Promise.all((await playground.nodes()).map((node) => playground.positionOf(node)));
      const before = await positions();
      const { x, y } = await playground.positionOf('S3');
      await page.mouse.click(x, y);
      await expect(playground.inspector).toBeVisible();
      expect(await positions()).toEqual(before);
      expect(await page.evaluate(faults)).toEqual([]);
      await playground.key('Escape');
      await expect(playground.inspector).toBeHidden();
    }
  });

  test('125 % text size enlarges all text, fits a projector, and survives a reload', async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const playground = await Playground.open(page);
    await page.getByRole('button', { name: 'Explore' }).click();
    await page.getByRole('button', { name: 'Text size' }).click();
    await page.getByRole('menuitem', { name: '125 %' }).click();
    await playground.backToRun();
    await settled(page);
    const smallest = () =>
      page.evaluate(() => {
        const scale = Number(getComputedStyle(document.documentElement).getPropertyValue('--scale'));
        const texts = [...document.querySelectorAll('#root *')].filter(
          (element) =>
            element.getClientRects().length > 0 &&
            [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent?.trim() !== ''),
        );
        return Math.min(...texts.map((element) => Number.parseFloat(getComputedStyle(element).fontSize) * scale));
      });
    expect(await smallest()).toBeGreaterThanOrEqual(13.74);
    expect(await page.evaluate(faults)).toEqual([]);
    // The last of the five log rows is still fully visible.
    await playground.elect();
    await expect(playground.row('S5')).toBeInViewport({ ratio: 1 });
    // A context menu opens at the pointer despite the scaling.
    const { x, y } = await playground.positionOf('S2');
    await page.mouse.click(x, y, { button: 'right' });
    const menu = page.getByRole('menu', { name: 'Actions on S2' });
    const box = await menu.boundingBox();
    expect(Math.abs((box?.x ?? 0) - x)).toBeLessThan(12);
    await page.keyboard.press('Escape');
    await page.reload();
    await expect(playground.playButton('Play')).toBeVisible();
    expect(await smallest()).toBeGreaterThanOrEqual(13.74);
  });

  test('resized and closed panels keep their state after a reload', async ({ page }) => {
    const playground = await Playground.open(page);
    const timeline = page.getByRole('separator', { name: 'Height of the timeline' });
    await timeline.focus();
    for (let i = 0; i < 3; i += 1) await page.keyboard.press('ArrowUp');
    await expect(timeline).toHaveAttribute('aria-valuenow', '264');
    await playground.select('S1');
    await page.getByRole('separator', { name: 'Width of the text column' }).press('ArrowRight');
    await page.getByRole('button', { name: 'Close the side panel' }).click();
    await expect(playground.tab('Logs')).toBeHidden();
    await page.reload();
    await expect(timeline).toHaveAttribute('aria-valuenow', '264');
    await expect(page.locator('[data-part=column]')).toHaveCSS('width', '352px');
    await page.getByRole('button', { name: 'Logs', exact: true }).click();
    await expect(playground.tab('Logs')).toHaveAttribute('aria-selected', 'true');
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await expect(timeline).toBeHidden();
    await expect(page.getByRole('slider', { name: 'Playhead' })).toBeVisible();
  });
});

for (const [width, height] of [
  [1440, 900],
  [390, 844],
] as const) {
  test(`a notice is readable, and starts over the stage at ${width}×${height}`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width, height });
    await keepNotices(page);
    const playground = await Playground.openDefault(page);
    await playground.goTo('#scenario=no-such-run');
    const notice = playground.messages.getByRole('listitem');
    await expect(notice).toBeInViewport({ ratio: 1 });
    const [box, views] = [await notice.boundingBox(), await page.locator('[data-part=views]').boundingBox()];
    expect(box?.width).toBeGreaterThan(300);
    expect(box?.x).toBeGreaterThan(views?.x ?? NaN);
    await page.setViewportSize({ width: 360, height: 800 });
    await expect(notice.getByRole('button').last()).toBeInViewport({ ratio: 1 });
  });
}

test('a notice covers neither the toolbar nor a phone’s suggested actions', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const playground = await Playground.openDefault(page, './#scenario=figure-8-overwritten&at=c');
  const expectNoticeAbove = async (controls: Locator): Promise<void> => {
    const gap = async (): Promise<number> => {
      const [notice, box] = [await playground.messages.getByRole('listitem').last().boundingBox(), await controls.boundingBox()];
      return notice && box ? box.y - notice.y - notice.height : NaN;
    };
    await expect.poll(gap).toBeGreaterThanOrEqual(0);
  };
  await playground.chooseFromNodeMenu('S1', 'Crash');
  await expectNoticeAbove(page.getByRole('toolbar').filter({ hasText: 'Partition' }));
  await page.setViewportSize({ width: 390, height: 844 });
  await playground.cluster.open({ nodes: 3, seed: 1 });
  await playground.cluster.write('x', '1');
  await playground.goTo('#scenario=no-such-run');
  await expectNoticeAbove(page.getByRole('group', { name: 'Your turn' }));
});

test('a line never starts with a unit, or with the punctuation after a glossary word', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=first-election');
  const text = page.getByRole('region', { name: 'Lesson' }).locator('p:has([data-glossary])').first();
  await expect(text).toContainText('the term.');
  expect(await text.evaluate(findLineStarts)).not.toContainEqual(expect.stringMatching(/^[,.]/));
  await page.getByRole('slider').press('Home');
  await expect(playground.headline).toContainText('at 0.167 s.');
  const starts = await playground.headline.evaluate(findLineStarts);
  expect(starts).toContain('0.');
  expect(starts).not.toContain('s.');
});

/** Runs in the page. Returns the first two characters of every line that `element` has at any of a range of widths. */
function findLineStarts(element: HTMLElement): string[] {
  const starts = new Set<string>();
  const range = new Range();
  for (let width = 140; width < 500; width += 2) {
    element.style.cssText = `display: block; width: ${width}px`;
    const walker = document.createTreeWalker(element, NodeFilter.SHOW_TEXT);
    let [index, lastLeft] = [0, 0];
    for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
      for (let i = 0; i < node.length; i += 1, index += 1) {
        if (node.data[i] === ' ') continue;
        range.setStart(node, i);
        range.setEnd(node, i + 1);
        const { left } = range.getBoundingClientRect();
        if (left < lastLeft) starts.add(element.textContent.slice(index, index + 2));
        lastLeft = left;
      }
    }
  }
  return [...starts];
}

test.describe('at 150 % text size', { tag: '@full' }, () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  async function openEnlarged(page: Page, address?: string): Promise<Playground> {
    const playground = await Playground.openDefault(page, address);
    await playground.find('Text size', '150 %');
    return playground;
  }
  const boxOf = (element: Locator) => element.evaluate((each) => each.getBoundingClientRect().toJSON() as DOMRect);

  test('the help overlay points at what it names', async ({ page }) => {
    const playground = await openEnlarged(page);
    const leader = await playground.positionOf(await playground.elect());
    await playground.key('?');
    const notes = page.getByRole('dialog').getByRole('listitem');
    await expect(notes.nth(1)).toContainText('is the leader');
    const end = await boxOf(page.getByRole('dialog').locator('circle').nth(1));
    expect(Math.hypot(end.x - leader.x, end.y - leader.y)).toBeLessThan(50);
    expect((await boxOf(notes.first())).width).toBeGreaterThan(300);
  });

  test('the help overlay skips log cells that are scrolled out of view', async ({ page }) => {
    const playground = await openEnlarged(page);
    await playground.elect();
    await playground.key('Shift+E');
    await expect(playground.cell('S1', 1)).toBeVisible();
    const form = await boxOf(page.getByPlaceholder('key'));
    await playground.key('?');
    const help = page.getByRole('dialog');
    await expect(help).toContainText('A box is an entry');
    const index = (await help.getByRole('listitem').allTextContents()).findIndex((text) => text.startsWith('A box'));
    expect((await boxOf(help.locator('circle').nth(index))).top).toBeLessThan(form.top);
  });

  test('the menu of assertions opens at the picked node', async ({ page }) => {
    const playground = await openEnlarged(page);
    await playground.elect();
    await playground.find('Record', /^Record/);
    await new RecorderPage(page).press('Add assertion');
    await playground.node('S1').press('Enter');
    const { left } = await boxOf(playground.node('S1'));
    await expect.poll(async () => Math.abs((await boxOf(page.getByRole('menu'))).left - left)).toBeLessThan(12);
  });

  test('a comparison shows its nodes and titles, and its lanes on request', async ({ page }) => {
    const playground = await openEnlarged(page, './#comparison=failed-node&at=d');
    const title = page.getByRole('heading', { name: 'The wrong way' });
    const isTitleCut = () => title.evaluate((each) => each.scrollWidth > each.clientWidth);
    expect.soft(await isTitleCut()).toBe(false);
    await expect(playground.node('S3').first()).toBeInViewport({ ratio: 0.99 });
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await expect(page.locator('[data-part=time]').getByText('The right way')).toBeInViewport();
    await page.getByRole('button', { name: 'Back to the clusters' }).click();
    await playground.key('Shift+E');
    await expect(page.getByPlaceholder('key')).toBeVisible();
    await expect(playground.node('S3').first()).toBeInViewport({ ratio: 0.99 });
    await playground.find('Present', /^Present/);
    await expect(page.getByRole('button', { name: 'Notes' })).toBeVisible();
    expect(await isTitleCut()).toBe(false);
  });

  test('the stage scrolls if the open timeline leaves it too little height', async ({ page }) => {
    const playground = await openEnlarged(page);
    await playground.elect();
    await playground.key('Shift+E');
    await page.getByRole('button', { name: 'Timeline', exact: true }).click();
    await page.getByRole('region', { name: 'Cluster' }).evaluate((stage) => stage.scrollBy(0, 90));
    await expect(playground.node('S3')).toBeInViewport({ ratio: 0.99 });
  });

  test('the fuzzer’s form and Figure 2’s header fit the side panel', async ({ page }) => {
    await openEnlarged(page, './#scenario=figure-8-overwritten&at=d');
    const playground = new FreePlayPage(page);
    await playground.showView('Fuzz test');
    expect.soft((await boxOf(page.getByRole('radio', { name: 'Plain Raft' }))).right).toBeLessThan(1280);
    await playground.showView('Figure 2');
    expect((await boxOf(page.getByText(/rules have fired/))).height).toBeLessThan(70);
  });

  test('the request form and the share dialog fit the side panel', async ({ page }) => {
    const playground = await openEnlarged(page);
    await playground.elect();
    await playground.key('Shift+E');
    expect.soft((await boxOf(page.getByRole('button', { name: 'Write', exact: true }))).right).toBeLessThan(1280);
    await page.getByRole('button', { name: 'Share' }).click();
    expect((await boxOf(page.getByRole('dialog').getByRole('table'))).width).toBeGreaterThan(280);
  });

  test('a narrow log cell shows a value of three letters in full', async ({ page }) => {
    const playground = await openEnlarged(page, './#scenario=figure-8-overwritten&at=d');
    const command = playground.cell('S1', 2).getByText('x = two');
    expect(await command.evaluate((each) => each.scrollWidth - each.clientWidth)).toBe(0);
  });
});
