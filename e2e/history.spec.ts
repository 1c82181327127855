/**
 * Browser tests of Back, Forward and reload: screens that cover the run, such as the library, close and reopen, and the run
 * underneath is unchanged.
 */
import { readFile } from 'node:fs/promises';
import { dropFiles } from './support/dropFiles.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { expect, type Page, test } from './support/test.ts';
import { Playground } from './support/playground.ts';

const clock = (page: Page): Promise<string> => page.getByTestId('clock').innerText();

test('Back closes the library and leaves the run unchanged, and Forward reopens it', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  const there = await playground.cluster.now();
  const library = page.getByRole('heading', { name: 'Library', level: 2 });
  await playground.key('o');
  await expect(library).toBeVisible();
  await page.goBack();
  await expect(library).toBeHidden();
  await expect(playground.headline).toHaveText(`${there.leader} leads term 1.`);
  expect(await playground.cluster.now()).toEqual(there);
  await page.goForward();
  await expect(library).toBeVisible();
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('Back and Forward close and reopen the course and the library, and leave the run unchanged', async ({ page }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    const there = await clock(page);
    const library = page.getByRole('heading', { name: 'Library', level: 2 });
    const course = page.getByRole('heading', { name: 'Learn', level: 2 });

    await page.keyboard.press('u');
    await expect(course).toBeVisible();
    await page.goBack();
    await expect(playground.headline).toBeVisible();
    await expect(course).toBeHidden();
    expect([await clock(page), await playground.leader()]).toEqual([there, leader]);
    await page.goForward();
    await expect(course).toBeVisible();

    // Open the library from the course. "Back to your run" closes both.
    await page.keyboard.press('o');
    await expect(library).toBeVisible();
    await page.goBack();
    await expect(course).toBeVisible();
    await page.goForward();
    await expect(library).toBeVisible();
    await playground.backToRun();
    await page.goForward();
    await expect(course).toBeVisible();
    await page.goForward();
    await expect(library).toBeVisible();
    await page.reload();
    await expect(library).toBeVisible();

    // A story opened from the library adds a history entry, and Back closes any open dialog.
    await page
      .getByRole('main')
      .getByRole('button', { name: /^Figure 7/ })
      .first()
      .click();
    await expect(page.getByRole('region', { name: 'Story' })).toBeVisible();
    await playground.idle();
    await page.keyboard.press('?');
    await expect(page.getByRole('dialog')).toBeVisible();
    await page.goBack();
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(library).toBeVisible();
    await page.goBack();
    await expect(course).toBeVisible();
    await page.goBack();
    await expect(playground.headline).toBeVisible();
    expect([await clock(page), await playground.leader()]).toEqual([there, leader]);
  });

  test('imported logs and the selected line survive a reload; logs too large to store show a notice', async ({ page }) => {
    const playground = await Playground.open(page);
    const there = await clock(page);
    const names = ['n1.log', 'n2.log', 'n3.log'];
    const logs = await Promise.all(
      names.map(async (name) => ({
        name,
        text: await readFile(new URL(`../src/importers/samples/etcd-text/${name}`, import.meta.url), 'utf8'),
      })),
    );
    await dropFiles(page, logs);
    await page.getByRole('button', { name: 'n3 handed over to n1' }).click();
    await page.getByRole('button', { name: 'Verdicts' }).click();
    const line = page.getByRole('listbox', { name: 'Lines of the file' }).getByRole('option', { selected: true });
    await expect(line).toContainText('n1 became leader at term 4');
    await page.keyboard.press('ArrowLeft');
    await expect(line).not.toContainText('n1 became leader at term 4');
    const selected = await line.innerText();
    await page.reload();
    await expect(line).toHaveText(selected, { useInnerText: true });
    await expect(page.getByRole('banner')).toContainText('3 log files of etcd Raft');
    await page.goBack();
    await expect(playground.headline).toBeVisible();
    expect(await clock(page)).toBe(there);
    await page.reload();
    await expect(playground.headline).toBeVisible();
    await page.goForward();
    await expect(line).toHaveText(selected, { useInnerText: true });

    // Random digits compress poorly, so this file is too large to store.
    let seed = 1;
    const noise = Array.from({ length: 1_200_000 }, () => (seed = (seed * 48_271) % 2_147_483_647).toString(36)).join('\n');
    await dropFiles(page, [{ name: 'large.log', text: `${logs[0]?.text}\n${noise}` }]);
    await expect(page.getByRole('banner')).toContainText('large.log');
    await page.reload();
    await expect(playground.messages).toContainText('large.log is closed: it’s too large to stay open when the page is reloaded.');
    const chosen = page.waitForEvent('filechooser');
    await playground.messages.getByRole('button', { name: 'Choose files…' }).click();
    await (await chosen).setFiles({ name: 'n1.log', mimeType: 'text/plain', buffer: Buffer.from(logs[0]?.text ?? '') });
    await expect(page.getByRole('banner')).toContainText('n1.log');
  });

  test('a lecture keeps its plan and speaker notes after a reload, Escape and a back/forward cache restore', async ({ page }) => {
    await page.clock.setFixedTime('2026-03-02T10:00');
    await page.goto('./#talk=50');
    const slide = page.getByRole('region', { name: 'Slide' });
    await expect(slide).toBeVisible();
    const opened = page.waitForEvent('popup');
    await page.keyboard.press('n');
    const notes = await opened;
    const plan = notes.getByText(/lesson 1 of 5, until .*12/);
    const ended = notes.getByText('The presentation has ended').first();
    await expect(plan).toBeVisible();
    await page.clock.setFixedTime('2026-03-02T10:05');
    await page.reload();
    await expect(slide).toBeVisible();
    await expect(ended).toBeHidden();
    await expect(plan).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(ended).toBeVisible();
    const idle = (): Promise<void> => expect(page.locator('html')).toHaveAttribute('data-idle', 'true');
    await expect.poll(() => page.evaluate(() => history.state as unknown)).toMatchObject({ shows: 'run' });
    await page.reload();
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
    await idle();
    await page.keyboard.press('Shift+P');
    await expect(ended).toBeHidden();
    await expect(plan).toBeVisible();
    await expect(notes.getByText('5:00', { exact: true })).toBeVisible();
    await idle();
    const first = await slide.innerText();
    await page.keyboard.press('PageDown');
    await expect(slide).not.toHaveText(first);

    // Dispatch the events that browsers send for the back/forward cache.
    const passes = (event: string): Promise<boolean> =>
      page.evaluate((type) => dispatchEvent(new PageTransitionEvent(type, { persisted: true })), event);
    await passes('pagehide');
    await expect(ended).toBeVisible();
    await passes('pageshow');
    await expect(ended).toBeHidden();
    await idle();
    const before = await notes.getByRole('main').innerText();
    await page.keyboard.press('PageDown');
    await expect(notes.getByRole('main')).not.toHaveText(before, { useInnerText: true });

    await page.keyboard.press('Escape');
    await expect(page.getByRole('region', { name: 'Lesson' })).toBeVisible();
  });
});
