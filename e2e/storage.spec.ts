/** Browser tests of saved runs: a run is restored after a reload, in another tab, from the library and by undo. */
import { FreePlayPage } from './support/freePlayPage.ts';
import { FrameClock } from './support/frameClock.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { scenarioLibraryWords } from '../src/i18n/en/libraryWords.ts';
import { noticeWords } from '../src/i18n/en/noticeWords.ts';
import type { SavedRun } from '../src/session/contract/engineProtocol.ts';

const clock = async (page: Page): Promise<number> => Number.parseFloat(await page.getByTestId('clock').innerText());

/** Returns the displayed state, to compare runs and positions. */
async function shown(playground: Playground) {
  const { page, facts, headline } = playground;
  const rows = page.getByRole('region', { name: 'Logs', exact: true }).getByRole('button', { name: /^S\d, / });
  return {
    clock: await clock(page),
    facts: await facts.innerText(),
    headline: await headline.innerText(),
    rows: await rows.evaluateAll((all) => all.map((row) => row.getAttribute('aria-label'))),
    branches: await page.getByRole('button', { name: /^Branch/ }).allInnerTexts(),
  };
}

/**
 * Waits until the database has each tab's run at its current event, oldest run first. A headless tab is never hidden, so only a
 * timer saves it.
 */
async function waitUntilSaved(...tabs: [Playground, ...Playground[]]): Promise<void> {
  const [{ page }] = tabs;
  const events = await Promise.all(tabs.map(async ({ cluster }) => (await cluster.now()).event));
  // The page remembers the run's id after it has created the database.
  await page.waitForFunction(() => localStorage.getItem('raft-playground.run'));
  const savedEvents = async () => {
    const open = indexedDB.open('raft-playground');
    await new Promise((done) => (open.onsuccess = done));
    const read = open.result.transaction('runs').objectStore('runs').getAll();
    await new Promise((done) => (read.onsuccess = done));
    open.result.close();
    return read.result.flatMap((text) => (typeof text === 'string' ? [(JSON.parse(text) as { run: SavedRun }).run.events] : []));
  };
  await expect.poll(() => page.evaluate(savedEvents)).toEqual(events);
}

async function reload(playground: Playground): Promise<void> {
  await playground.page.reload();
  await expect(playground.playButton('Play')).toBeVisible();
  await expect(playground.messages).toContainText('Here’s your last run');
  await playground.idle();
}

test('a reload restores the run’s position and the user’s actions', async ({ page }) => {
  await keepNotices(page);
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  await playground.cluster.write('x', '1');
  await playground.takeSuggestedAction(`Crash ${leader}`);
  const there = await playground.cluster.now();
  await reload(playground);
  await playground.expectRole(leader, 'down');
  expect(await playground.cluster.now()).toEqual(there);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a reload during playback restores the position, selection and branches', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.key('Home');
    await playground.key('ArrowRight');
    await playground.crash(leader);
    const frames = await FrameClock.hold(page);
    await playground.play();
    const before = await clock(page);
    await frames.runUntil(async () => (await clock(page)) > before + 0.2, 10);
    const playing = await clock(page);
    await reload(playground);
    expect(await clock(page)).toBeGreaterThanOrEqual(playing);
    await expect(playground.messages).toContainText('Both futures are here.');
    await playground.expectRole(leader, 'down');
    await expect(playground.inspector.getByRole('heading', { name: new RegExp(`^${leader}, `) })).toBeVisible();

    await playground.key('ArrowLeft');
    await expect(playground.messages).not.toContainText('Here’s your last run');
    const there = await shown(playground);
    await reload(playground);
    expect(await shown(playground)).toEqual(there);
  });

  test('a comparison with an automatic client is restored, and continues', async ({ page }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    await playground.elect();
    await page.getByRole('button', { name: 'Add an automatic client' }).click();
    await page.getByRole('dialog', { name: 'Add a client' }).getByRole('button', { name: 'Add client' }).click();
    await playground.key('v');
    const dialog = page.getByRole('dialog', { name: 'Compare with a second cluster' });
    await dialog.getByRole('switch', { name: 'PreVote' }).click();
    await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
    const allMetrics = page.getByRole('button', { name: 'All metrics' });
    await allMetrics.click();
    const entries = page.getByRole('row', { name: 'Entries committed' }).getByRole('cell');
    await playground.cluster.run(1000);
    await expect(entries.last()).toHaveText(/^([3-9]|\d\d)$/);
    const figures = await entries.allInnerTexts();
    await reload(playground);
    await expect(page.getByRole('region', { name: 'Cluster B, ' })).toContainText('PreVote on');
    await allMetrics.click();
    await expect(entries).toHaveText(figures);
    await playground.cluster.run(1000);
    await expect(entries.last()).not.toHaveText(figures.at(-1) ?? '');
  });

  test('two tabs keep a run each; runs are opened, renamed and deleted from the library, and opening is undone', async ({
    page,
    context,
  }) => {
    await keepNotices(page);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const first = await clock(page);
    await waitUntilSaved(playground);
    const other = new Playground(await context.newPage());
    await keepNotices(other.page);
    await other.load();
    expect(await clock(other.page)).toBe(first);
    await other.crash(leader);
    await playground.key('ArrowLeft');
    const here = await shown(playground);

    const recent = other.page.getByRole('region', { name: 'Recent' });
    await other.openLibrary();
    await expect(recent.getByRole('listitem')).toHaveCount(2);
    await expect(recent.getByRole('listitem').filter({ hasText: 'open' })).toContainText('Untitled run (2)');
    await recent.getByRole('button', { name: 'Untitled run', exact: true }).focus();
    await other.page.keyboard.press('F2');
    await other.page.keyboard.type('Without a crash');
    await other.page.keyboard.press('Enter');
    await recent.getByRole('button', { name: 'Delete Without a crash' }).click();
    await expect(recent).toContainText(scenarioLibraryWords.recent.deleted('Without a crash'));
    await recent.getByRole('button', { name: 'Undo' }).click();
    await recent.getByRole('button', { name: 'Without a crash', exact: true }).click();
    await other.expectRole(leader, 'leader');
    await other.key('Control+z');
    await expect(other.messages).toContainText(noticeWords.text({ kind: 'backIn', title: null }));
    await other.expectRole(leader, 'down');

    await reload(playground);
    expect(await shown(playground)).toEqual(here);
  });

  test('when storage is unavailable, a notice appears once and offers Share', async ({ page }) => {
    await page.addInitScript(() => {
      Object.defineProperty(window, 'indexedDB', { get: () => undefined });
      for (const name of ['localStorage', 'sessionStorage']) {
        Object.defineProperty(window, name, {
          get: () => {
            throw new DOMException('The request was denied.', 'SecurityError');
          },
        });
      }
    });
    await keepNotices(page);
    const playground = await Playground.open(page);
    await expect(playground.messages).not.toContainText('This browser');
    await playground.key('ArrowRight');
    await expect(playground.messages).toContainText(noticeWords.text({ kind: 'notKept', why: 'noPlace' }));
    await playground.messages.getByRole('button', { name: 'Share' }).click();
    const dialog = page.getByRole('dialog', { name: 'Share' });
    await expect(dialog).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(dialog).toBeHidden();
    await playground.key('ArrowRight');
    await playground.newRun({ seed: 7 });
    await playground.key('ArrowRight');
    await expect(playground.messages).not.toContainText('This browser');
  });

  test('a scenario of nearly 5 MB evicts no saved run, and an unreadable record can be downloaded', async ({ page }) => {
    test.slow();
    await keepNotices(page);
    const playground = await Playground.open(page);
    await playground.elect();
    const steps = Array.from({ length: 600 }, (_, i) => ({ propose: { to: 'S1', set: ['x', `${i}`.padEnd(8000, '.')] } }));
    const text = JSON.stringify({
      version: 1,
      name: 'Large',
      cluster: { nodes: ['S1'] },
      steps: [{ campaign: 'S1' }, { run: 1 }, ...steps],
    });
    expect(text.length).toBeGreaterThan(4_800_000);
    await playground.openFile('large.json', text);
    await expect(playground.messages).toContainText('Opened “Large”');
    await playground.key('End');
    await page.evaluate(async () => {
      const open = indexedDB.open('raft-playground');
      await new Promise((done) => (open.onsuccess = done));
      const change = open.result.transaction('runs', 'readwrite');
      change.objectStore('runs').put({ id: 'z', title: 'later', usedAt: 1, size: 10, contents: 'x' }, ['row', 'z']);
      await new Promise((done) => (change.oncomplete = done));
    });
    const recent = page.getByRole('region', { name: 'Recent' });
    await playground.openLibrary();
    await expect(recent.getByRole('listitem')).toHaveCount(3);
    await expect(recent.getByRole('listitem').filter({ hasText: 'later' })).toContainText(scenarioLibraryWords.recent.unread);
    const download = page.waitForEvent('download');
    await recent.getByRole('button', { name: 'Save its file' }).click();
    expect((await download).suggestedFilename()).toBe('later.raft.json');
    await recent.getByRole('button', { name: 'Untitled run', exact: true }).click();
    await expect(playground.fact('leader')).toHaveText(/^S\d$/);
  });

  test('course progress is shared between two tabs', async ({ page, context }) => {
    const playground = await Playground.open(page);
    const other = new Playground(await context.newPage());
    await other.load();
    const finish = async ({ page: tab }: Playground, lesson: string): Promise<void> => {
      await tab.bringToFront();
      await tab.goto(`./#lesson=${lesson}&at=1`);
      await tab.getByRole('region', { name: 'Lesson' }).getByRole('button', { name: 'Next', exact: true }).click();
      await expect(tab.getByRole('region', { name: 'Lesson' })).toContainText('Step 2 of');
    };
    await finish(playground, 'figure-8');
    await finish(other, 'figure-7');
    for (const { page: tab } of [playground, other]) {
      await tab.bringToFront();
      await tab.keyboard.press('u');
      await expect(tab.getByRole('main').getByTitle(/^1 of \d steps/)).toHaveCount(2);
    }
  });
});

test('the notice about the restored run goes away when another page covers that run', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const playground = await Playground.open(page, { nodes: 3 });
  await playground.cluster.crash(await playground.cluster.leader());
  await waitUntilSaved(playground);
  await reload(playground);
  await page.getByRole('button', { name: 'Explore', exact: true }).click();
  await expect(playground.messages).toHaveText('');
});

test('over plain HTTP, a tab that was suspended doesn’t overwrite the run of a second tab', { tag: '@full' }, async ({ page, context }) => {
  await context.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'locks'));
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await waitUntilSaved(playground);

  // A page runs no tasks while it shows an alert.
  const opening = page.waitForEvent('dialog');
  const resumed = page.evaluate(() => window.alert());
  const alert = await opening;
  const other = new Playground(await context.newPage());
  await other.load();
  await other.crash(leader);
  await waitUntilSaved(other);

  await alert.dismiss();
  await resumed;
  await playground.key('ArrowLeft');
  await waitUntilSaved(other, playground);
});
