/** Browser tests of the less common controls in the inspector, on the stage and in the side panel. In the default run, S2 leads term 1. */
import { readFile } from 'node:fs/promises';
import { centerOf, Playground } from '../support/playground.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

test.use({ everything: true });

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });
const menuItem = (page: Page, name: string) => page.getByRole('menuitem', { name });

test('the inspector answers other questions, follows a message, and transfers leadership', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const { inspector, cluster } = playground;
  await playground.elect();
  await test.step('another question', async () => {
    await playground.select('S1');
    await button(inspector, 'Why did S1 vote for S2?').click();
    await expect(inspector.getByTestId('why')).toHaveAccessibleName('Why did S1 vote for S2?');
  });
  await test.step('what if one of several messages arrived', async () => {
    await playground.select('S2');
    await inspector.getByRole('radio', { name: 'heard a message' }).click();
    await button(inspector.getByRole('list', { name: 'On the way to it' }), /S5$/).click();
    await expect(inspector.getByTestId('what-if').getByTestId('why')).toContainText('S5');
    await inspector.getByTitle('Show Figure 2 of the paper').click();
    await expect(page.getByRole('tab', { selected: true })).toHaveText('Figure 2');
    await playground.tab('Logs').click();
  });
  await test.step('an incoming message, and the moment of its arrival', async () => {
    const { time } = await cluster.now();
    await button(inspector.locator('details'), /S4/).first().click();
    await cluster.run(100);
    await playground.clickInInspector('Go to that moment');
    expect(Math.abs((await cluster.now()).time - time - 14)).toBeLessThan(1);
    await button(page, 'Back to now').click();
  });
  await test.step('leadership transfer, from either end', async () => {
    await playground.select('S1');
    await playground.clickInInspector('Transfer here');
    await cluster.until(({ nodes }) => nodes['S1']?.role === 'leader');
    await cluster.agreement();
    await playground.clickInInspector('Hand over');
    await menuItem(page, 'To S4').click();
    await expect(inspector.getByRole('row', { name: /transfer|hand/i })).toContainText('S4');
    await cluster.until(({ nodes }) => nodes['S4']?.role === 'leader');
    await cluster.agreement();
  });
  await test.step('the Members dialog adds a node', async () => {
    await playground.clickInInspector('Membership');
    await menuItem(page, 'Change several…').click();
    const dialog = page.getByRole('dialog', { name: 'Members' });
    await button(dialog, /^Add node/).click();
    await expect(dialog.getByRole('radiogroup', { name: 'Place of S6' })).toBeVisible();
  });
});

test('links are cut and healed in the inspector, by the ends of a cut line, and by presets', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const cut = page.locator('[data-cut=both]');
  const handle = page.locator('[data-handle]').last();
  await playground.elect();
  await test.step('both directions of one link', async () => {
    const { x, y } = await centerOf(playground.link('S4', 'S5'));
    await page.mouse.click(x, y);
    await menuItem(page, 'Inspect').click();
    await playground.clickInInspector('Cut both ways');
    await expect(playground.link('S4', 'S5')).toHaveAttribute('data-cut', 'both');
    await playground.clickInInspector('Heal both ways');
    await expect(playground.link('S4', 'S5')).toHaveAttribute('data-cut', 'none');
  });
  await test.step('moving the end of a line changes the cut, unless Escape cancels it', async () => {
    await playground.slice(['S3', 'S4']);
    const [from, to] = [await centerOf(handle), await centerOf(playground.link('S3', 'S4'))];
    for (const cancels of [true, false]) {
      await page.mouse.move(from.x, from.y);
      await page.mouse.down();
      await page.mouse.move(to.x - 30, to.y + 25, { steps: 3 });
      if (cancels) await page.keyboard.press('Escape');
      await page.mouse.up();
      await playground.idle();
      await expect(cut).toHaveCount(cancels ? 6 : 4);
    }
  });
  await test.step('the menu of a line heals its links', async () => {
    await handle.click({ button: 'right' });
    await menuItem(page, 'Heal these links').click();
    await expect(cut).toHaveCount(0);
  });
  await test.step('the Partition dialog', async () => {
    const dialog = await playground.chooseGroups();
    await button(dialog, 'Leader in the majority').click();
    await button(dialog, 'Apply').click();
    await expect(cut).toHaveCount(6);
    await expect(cut.and(page.getByTestId(/S2/))).toHaveCount(2);
    await button(await playground.chooseGroups(), 'Heal the network').click();
    await expect(dialog).toBeHidden();
    await expect(cut).toHaveCount(0);
  });
});

test('the event feed filters and follows, a terminal line opens its event, and a file is saved', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.cluster.write('x', 'apple');
  const { event } = await playground.cluster.run(500);
  await test.step('unfolding heartbeats, scrolling away and back', async () => {
    await playground.tab('Events').click();
    await page.getByTitle('Show every heartbeat', { exact: true }).last().click();
    await expect(page.getByTestId(`event-${event}`)).toBeInViewport();
    await page.mouse.wheel(0, -1500);
    await expect(page.getByTestId(`event-${event}`)).not.toBeInViewport();
    const later = await playground.cluster.run(50);
    await expect(page.getByTestId(`event-${later.event}`)).not.toBeInViewport();
    await button(page, 'To the cursor').click();
    await expect(page.getByTestId(`event-${later.event}`)).toBeInViewport();
    // A headless browser has no scrollbars. A press on one is reported on the list itself.
    await page.getByTestId('feed').dispatchEvent('pointerdown');
    await button(page, 'To the cursor').click();
  });
  await test.step('the events of one node', async () => {
    await button(page.getByRole('group', { name: 'Events of one node' }), 'S4').click();
    const rows = page.getByTestId(/^event-\d+$/);
    await expect(rows.filter({ hasNotText: 'S4' })).toHaveCount(0);
    await expect(rows.last()).toBeInViewport();
  });
  await test.step('other terminals, and the event behind a line', async () => {
    await playground.tab('Terminals and files').click();
    await page.getByRole('combobox', { name: 'Nodes shown' }).selectOption({ label: 'S3, S4, S5' });
    await page.getByRole('tabpanel').getByRole('log').last().locator('[data-tone]').last().dblclick();
    await expect(playground.inspector.getByRole('heading', { level: 2 })).toContainText('S5');
  });
  await test.step('downloading and copying a file', async () => {
    const download = page.waitForEvent('download');
    await button(page, 'Download or copy a file').click();
    await menuItem(page, 'Download S5.log').click();
    expect((await download).suggestedFilename()).toBe('S5.log');
    expect(await readFile(await (await download).path(), 'utf8')).toContain('apple');
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await button(page, 'Download or copy a file').click();
    await menuItem(page, 'Copy S4.state_machine').click();
    await expect.poll(() => page.evaluate(() => navigator.clipboard.readText())).toMatch(/^\{\s*"x": "apple"\s*\}/);
  });
});

test('the logs and the data scroll through more than a hundred keys', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const writes = Array.from({ length: 120 }, (_, i) => ({ propose: { to: 'S1', set: [`k${100 + i}`, `v${i}`] } }));
  const steps = [{ campaign: 'S1' }, { settle: true }, ...writes, { settle: true }];
  await playground.openFile('keys.json', JSON.stringify({ version: 1, cluster: { nodes: ['S1'] }, network: { mode: 'manual' }, steps }));
  await expect(playground.node('S1')).toBeVisible();
  await playground.idle();
  await playground.key('End');
  await test.step('the data, also when the panel opens with all keys present', async () => {
    await expect(playground.dict('S1', 'k100')).toBeInViewport();
    await playground.tab('Events').click();
    await playground.tab('Logs').click();
    await playground.dict('S1', 'k100').hover();
    await page.mouse.wheel(0, 5000);
    await expect(playground.dict('S1', 'k219')).toContainText('v119');
  });
  await test.step('the logs follow the commit index again', async () => {
    await playground.cell('S1', 121).hover();
    await page.mouse.wheel(-50_000, 0);
    await expect(playground.cell('S1', 1)).toBeInViewport();
    await button(page, 'follow').click();
    await expect(playground.cell('S1', 121)).toBeInViewport();
  });
  await test.step('whose knowledge is shown', async () => {
    await button(page, /on each disk$/).click();
    await expect(page.getByRole('grid')).not.toContainText('copies S1 knows');
    await button(page, /S1 sees them$/).click();
    await expect(page.getByRole('grid')).toContainText('copies S1 knows');
  });
});

test('a client with its own workload is added, examined, and stopped from the stage', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const operation = (number: number) => page.getByTestId(`operation-c1-${number}`);
  const detail = page.getByRole('region', { name: 'Chosen operation' });
  await playground.elect();
  await test.step('the workload', async () => {
    await page.getByRole('tab', { name: 'Clients' }).click();
    await button(page, 'Add client').click();
    const dialog = page.getByRole('dialog', { name: 'Add a client' });
    await dialog.getByRole('radio', { name: 'sets' }).click();
    await dialog.getByRole('radio', { name: 'ReadIndex' }).click();
    await dialog.getByRole('switch', { name: 'Session' }).click();
    await button(dialog, 'Add client').click();
    await playground.cluster.run(1500);
    await expect(page.getByRole('tabpanel')).toContainText('no session');
    await expect(operation(1)).toHaveAccessibleName(/list = c1\.1/);
    await expect(operation(2)).toHaveAccessibleName(/read list/);
    expect(await playground.cluster.scenario()).toContain('readIndex');
    await playground.idle();
  });
  await test.step('choosing an operation by a click near it, and by keys', async () => {
    const { x, y } = await centerOf(operation(2).locator('rect'));
    await page.mouse.click(x, y - 10);
    await expect(detail).toContainText('c1 #2');
    await page.keyboard.press('Tab');
    await operation(2).press('ArrowRight');
    await page.keyboard.press('Enter');
    await expect(detail).toContainText('c1 #3');
  });
  await test.step('a longer time span narrows the bars', async () => {
    const width = async () => Number(await operation(2).locator('rect').getAttribute('width'));
    const before = await width();
    await page.getByRole('radiogroup', { name: 'Time shown' }).getByRole('radio').last().click();
    await expect.poll(width).toBeLessThan(before / 2);
  });
  await test.step('the client’s menu', async () => {
    await playground.tab('Logs').click();
    for (const action of ['Show its history', 'Stop']) {
      await page.getByTestId('actor-c1').locator(':scope > rect').first().click({ button: 'right' });
      await menuItem(page, action).click();
    }
    await expect(detail).toBeVisible();
    await expect(page.getByTestId('actor-c1')).toHaveAccessibleName(/stopped$/);
  });
});

test('Figure 2 steps through a rule’s firings, opens an example, and compares with the rule off', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const panel = page.getByRole('region', { name: 'Figure 2, at work' });
  await playground.cluster.crash(await playground.elect());
  const second = await playground.leader();
  await page.getByRole('tab', { name: 'Figure 2' }).click();
  await test.step('earlier and later firings', async () => {
    await button(panel, /^Lead with a majority of all voters/).click();
    for (const [name, leader] of [
      ['The time before', 'S2'],
      ['The next time', second],
    ] as const) {
      await playground.idle();
      await button(panel, name).click();
      await expect(playground.fact('leader')).toHaveText(leader);
    }
  });
  await test.step('the comparison', async () => {
    await button(panel, 'Compare both').first().click();
    await expect(page.getByRole('region', { name: 'Cluster B, ' })).toContainText('half-is-enough');
    await button(page, /^Leave/).click();
  });
  await test.step('a rule that hasn’t fired', async () => {
    await playground.key('Home');
    await button(panel, /^Count copies only of entries from your own term/).click();
    await button(panel, 'A run in which it fires').click();
    await expect(page.getByRole('banner')).toContainText('Figure 8');
  });
});

test('a node’s menu fits a low window', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  const playground = await Playground.open(page);
  await playground.elect();
  await playground.node('S2').click({ button: 'right' });
  await expect(page.getByRole('menuitem').last()).toBeInViewport({ ratio: 0.9 });
});

test('stepping to a violation is offered once a disk is wiped', { tag: '@full' }, async ({ page }) => {
  const { cluster } = await Playground.open(page);
  const violation = page.getByRole('menu').locator('[role^=menuitem]', { hasText: /^violation/ });
  await page.getByTitle(/^How far a step goes/).click();
  await expect(violation).toBeDisabled();
  await cluster.crash('S1');
  await cluster.wipe('S1');
  await expect(violation).toBeEnabled();
});
