/** Browser tests of shared links: opening one restores the run with its branches, cursor position and selection. */
import { ClipDialogDriver } from '../src/cli/bench/clipDialogDriver.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, showEverything, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';

/** Opens Share, checks that the link was copied to the clipboard, and returns it. */
async function share(page: Page): Promise<string> {
  await page.keyboard.press('Shift+S');
  const dialog = page.getByRole('dialog', { name: 'Share' });
  await expect(dialog.getByRole('button', { name: 'Copied' })).toBeVisible();
  const link = await dialog.getByRole('textbox', { name: 'Link' }).inputValue();
  expect(await page.evaluate(() => navigator.clipboard.readText())).toBe(link);
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  return link;
}

/** Returns the displayed state as text, to compare runs and positions. */
async function pictureOf({ page, facts, headline }: Playground): Promise<string> {
  const logs = page.getByRole('region', { name: 'Logs', exact: true });
  const branch = page.getByRole('button', { name: /^Branch: / });
  return [
    await page.getByTestId('clock').innerText(),
    await headline.innerText(),
    await facts.innerText(),
    await branch.getAttribute('aria-label'),
    await logs.ariaSnapshot(),
  ].join('\n');
}

async function clockAndHeadline({ page, headline }: Playground): Promise<string> {
  return `${await page.getByTestId('clock').innerText()} ${await headline.innerText()}`;
}

test('a shared link restores the run and its position; a truncated link changes nothing', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  await playground.cluster.write('x', '1');
  const there = await playground.cluster.crash(leader);
  await playground.button('Share').click();
  const link = await page.getByRole('dialog', { name: 'Share' }).getByRole('textbox', { name: 'Link' }).inputValue();
  await expect(page.getByRole('dialog', { name: 'Share' })).toContainText('This address works only on this device.');
  await test.step('a part can be left out of the link', async () => {
    await page.getByRole('checkbox', { name: /^Moment/ }).uncheck();
    await expect(page.getByRole('textbox', { name: 'Link' })).not.toHaveValue(link);
  });
  await test.step('the speed of a clip sets its duration', async () => {
    await page.getByRole('button', { name: 'Make a clip' }).click();
    const { dialog } = new ClipDialogDriver(page);
    await dialog.getByRole('textbox', { name: 'From' }).fill('0');
    await dialog.getByRole('textbox', { name: 'To' }).fill('0.1');
    await dialog.getByRole('combobox', { name: 'Speed' }).selectOption({ label: '1/200 speed' });
    await expect(dialog.getByRole('status')).toHaveText(/^20\.0 seconds/);
  });
  await page.keyboard.press('Escape');
  await playground.cluster.open({ nodes: 1 });

  await page.goto(link);
  await playground.expectRole(leader, 'down');
  expect(await playground.cluster.now()).toEqual(there);
  await page.goto(link.slice(0, -20));
  await expect(playground.messages).toContainText('This link was cut off');
  expect(await playground.cluster.now()).toEqual(there);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('a shared link restores both branches of a run in another browser context', async ({ page, context, browser, baseURL }) => {
    test.slow();
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.cluster.until(({ inFlight }) => inFlight.some(({ type }) => type === 'AppendEntries'));
    await playground.key('c');
    await playground.expectRole(leader, 'down');
    await playground.key('ArrowRight');
    await playground.key('Control+z');
    await playground
      .messageInFlight(/^AppendEntries /)
      .first()
      .locator('circle')
      .first()
      .click();
    await playground.clickInInspector('Drop');
    const link = await share(page);
    expect(link.length).toBeLessThan(400);

    const elsewhere = await browser.newContext({
      ...(baseURL === undefined ? {} : { baseURL }),
      permissions: ['clipboard-read', 'clipboard-write'],
    });
    await showEverything(elsewhere);
    const colleague = new Playground(await elsewhere.newPage());
    await colleague.page.goto(link);
    await expect(colleague.headline).toBeVisible();
    await colleague.idle();
    expect(await pictureOf(colleague)).toBe(await pictureOf(playground));
    expect(await share(colleague.page)).toBe(link);
    await colleague.page.getByRole('button', { name: /^Branch: .* one of 2$/ }).click();
    await colleague.page.getByRole('menuitem', { name: /^main/ }).click();
    await colleague.idle();
    await colleague.expectRole(leader, 'down');
    await elsewhere.close();
  });

  test('an address names a scenario and its chapter; Back and Forward move between runs; a broken link changes nothing', async ({
    page,
  }) => {
    const playground = new Playground(page);
    await page.goto('./#scenario=figure-8-overwritten&at=c');
    await expect(page.getByRole('region', { name: 'Story' }).getByRole('heading', { name: 'On three of five' })).toBeVisible();
    await playground.idle();
    await playground.key('ArrowRight');
    const story = await clockAndHeadline(playground);

    await page.goto('./#bug=forgets-its-vote');
    await expect(page).toHaveTitle(/Raft Playground/);
    await expect.poll(() => clockAndHeadline(playground)).not.toBe(story);
    await playground.idle();
    const bug = await clockAndHeadline(playground);
    await page.goBack();
    await expect.poll(() => clockAndHeadline(playground)).toBe(story);
    await expect(page).toHaveURL(/#scenario=figure-8-overwritten&at=c$/);
    await page.goForward();
    await expect.poll(() => clockAndHeadline(playground)).toBe(bug);

    await page.goto('./#v1.r.ljKQjZZLCsAgDETv0nUKRkVzF3H');
    await expect(playground.messages).toContainText('This link was cut off: its end is missing.');
    await expect(page).toHaveURL(/#bug=forgets-its-vote$/);
    expect(await clockAndHeadline(playground)).toBe(bug);
  });

  test('a URL hash that is set before the history module has loaded still opens', async ({ page }) => {
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route(await scriptOfChunk('common'), async (route) => {
      await held;
      await route.continue();
    });
    await page.goto('./');
    await expect(page.getByTestId('clock')).toHaveText('0.000 s');
    await page.goto('./#scenario=first-election&at=b');
    await expect(page.getByTestId('clock')).toHaveText('0.000 s');
    release();
    await expect(page.getByTestId('clock')).toHaveText('0.289 s');
  });
});

test('text is copied without the Clipboard API, as over plain HTTP', { tag: '@full' }, async ({ page, context }) => {
  await context.grantPermissions(['clipboard-read']);
  await Playground.open(page);
  const clipboard = await page.evaluateHandle(() => navigator.clipboard);
  const read = () => clipboard.evaluate((real) => real.readText());
  await page.evaluate(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard') && Reflect.deleteProperty(window, 'ClipboardItem'));
  await page.getByRole('button', { name: 'More', exact: true }).click();
  await page.getByRole('menuitem', { name: 'Copy as Playwright test' }).click();
  await expect.poll(read).toContain('test(');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeFocused();
  expect(await read()).toBe(await page.getByRole('textbox', { name: 'Link' }).inputValue());
});
