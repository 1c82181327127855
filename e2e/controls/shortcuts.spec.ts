/** Browser tests of the shortcuts and Find results that no feature's own journey uses. */
import { FreePlayPage } from '../support/freePlayPage.ts';
import { composeText, pressInLayout } from '../support/keyboardLayouts.ts';
import { Playground, SPEED_BUTTON } from '../support/playground.ts';
import { expect, test } from '../support/test.ts';

test('keys and Find move through time', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const { cluster } = playground;
  await cluster.step({ campaign: 'S1' });
  await cluster.run(500);
  await playground.find('0.25 s', 'Go to 0.25 s');
  await page.getByRole('slider', { name: 'Playhead' }).click({ button: 'right', position: { x: 30, y: 20 } });
  expect((await cluster.now()).time, 'a right click doesn’t move the playhead').toBe(250);
  await playground.find('event 1', 'Go to event 1');
  expect((await cluster.now()).event).toBe(1);
  await playground.key('j');
  expect((await cluster.now()).event).toBe(2);

  await test.step('Shift and an arrow go by the selected node’s events', async () => {
    await playground.find('event 1', 'Go to event 1');
    await playground.choose('Select S3');
    await playground.key('Shift+ArrowRight');
    // The node's second event is the write of its vote.
    await playground.key('Shift+ArrowRight');
    const voted = await cluster.now();
    expect(voted.nodes['S3']).toMatchObject({ votedFor: 'S1', log: [] });
    await playground.key('Shift+ArrowRight');
    expect((await cluster.now()).nodes['S3']?.log).toHaveLength(1);
    await playground.key('Shift+ArrowLeft');
    expect((await cluster.now()).event).toBe(voted.event);
  });

  await playground.find('5x');
  await playground.key('[');
  await expect(playground.button(SPEED_BUTTON)).toHaveAccessibleName(/^2× speed/);
});

test('keys and Find act on the selected node and on the network', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const { cluster } = playground;
  await cluster.step({ campaign: 'S1' });
  await cluster.run(200);
  await playground.key('3');
  await playground.key('l');
  expect((await cluster.run(200)).leader).toBe('S3');
  await playground.key('l');
  expect((await cluster.run(200)).leader).toBe('S1');
  await playground.choose('Take a snapshot on the selected node');
  expect((await cluster.now()).nodes['S3']).toMatchObject({ snapshotIndex: 3 });
  for (const [action, role] of [
    ['learner', 'learner'],
    ['voter', 'follower'],
  ] as const) {
    await playground.choose(`Make the selected node a ${action}`);
    await cluster.run(300);
    await playground.expectRole('S3', role);
  }
  await playground.choose('Partition: Leader alone');
  await expect(playground.node('S1')).toHaveAccessibleName(/no link to S2 and S3$/);
  await playground.key('h');
  await playground.choose('Remove the selected node');
  expect((await cluster.run(300)).nodes['S1']).toMatchObject({ config: { voters: ['S1', 'S2'] } });
});

test('Find changes the page’s look, and opens other modes', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  await playground.choose('What the leader knows');
  await expect(page.getByText('nextIndex').first()).toBeVisible();
  await playground.choose('Text size: 125');
  await expect(page.locator('#root')).toHaveCSS('zoom', '1.25');
  await playground.choose('Paste log lines');
  await page.getByRole('dialog', { name: 'Paste log lines' }).getByRole('button', { name: 'Close' }).click();
  await playground.find('raftos by hand', /by hand/);
  await expect(page).toHaveURL(/#lab/);
  await playground.find('first election', /^Lesson/);
  await expect(page).toHaveURL(/#lesson=/);

  await test.step('Q returns from the inspector to the lesson', async () => {
    await playground.find('Select S2', 'Select S2');
    await expect(playground.inspector).toBeVisible();
    await playground.key('q');
    await expect(page.getByRole('region', { name: 'Lesson' }).getByRole('heading', { level: 2 })).toBeFocused();
  });

  await page.keyboard.press('Shift+W');
  await expect(page.locator('.cm-content')).toBeVisible();
});

test('shortcuts work on a Mac with a Russian layout, and leave an input method’s keys alone', { tag: '@full' }, async ({ page }) => {
  await page.addInitScript(() => Object.defineProperty(navigator, 'platform', { value: 'MacIntel' }));
  const playground = await Playground.openDefault(page, './#lesson=figure-8&at=1');
  await expect.soft(page.getByRole('button', { name: /^Find/ })).toHaveAccessibleName('Find Cmd K');

  // Autofill sends an event without a key.
  await page.evaluate(() => document.body.dispatchEvent(new Event('keydown', { bubbles: true })));
  expect(await page.pageErrors()).toEqual([]);

  await page.keyboard.press('Meta+k');
  const search = page.getByRole('combobox', { name: 'Find anything' });
  await expect(search).toBeFocused();
  await composeText(page, '选举', 'Enter');
  await composeText(page, '日志', 'Escape');
  await expect.soft(search).toHaveValue('选举');
  await page.keyboard.press('Escape');
  await expect(search).toBeHidden();

  await pressInLayout(page, 'KeyK', 'л', 'Control');
  await search.fill('Present');
  await page.getByRole('option', { name: /Shift P$/ }).click();
  const slide = page.getByRole('region', { name: 'Slide' });
  for (const text of ['Three leaders', 'S1 leads again']) {
    await expect(slide).toContainText(text);
    await playground.idle();
    await page.keyboard.press('PageDown');
  }
  await expect(slide).toContainText('Can entry 2 still disappear?');
  await pressInLayout(page, 'KeyA', 'ф');
  await page.keyboard.type('17');
  await expect(slide).toContainText('17 hands');
});

test('a held key acts once, unless it moves through time or types', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const { cluster } = playground;
  const hold = async (key: string) => {
    for (let i = 0; i < 4; i++) {
      await page.keyboard.down(key);
      await playground.idle();
    }
    await page.keyboard.up(key);
  };
  await cluster.step({ campaign: 'S1' });
  await cluster.run(500);
  await hold('a');
  expect.soft(Object.keys((await cluster.now()).nodes)).toEqual(['S1', 'S2', 'S3', 'S4']);

  await cluster.run(500);
  await playground.key('Home');
  await playground.key('ArrowRight');
  const afterOneStep = (await cluster.now()).time;
  await playground.key('Home');
  await hold('ArrowRight');
  expect((await cluster.now()).time).toBeGreaterThan(afterOneStep);

  const everything = page.getByRole('switch', { name: 'Show everything' });
  await everything.focus();
  await hold('Enter');
  await expect.soft(everything).toBeChecked();

  // S moves the focus to the key's field.
  await hold('s');
  await expect.soft(page.locator('input:focus')).toHaveValue('');
  await hold('x');
  await expect(page.locator('input:focus')).toHaveValue('xxxx');
});

test('shortcuts work after a click on a slider or splitter, and Space toggles a checkbox', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.leader();
  const everything = page.getByRole('switch', { name: 'Show everything' });
  await page.getByRole('slider', { name: 'Playhead' }).click();
  await playground.key('Shift+E');
  await expect.soft(everything).toBeChecked();
  await everything.check();

  await page.getByRole('tab', { name: 'Fuzz test' }).click();
  await page.getByRole('checkbox', { name: 'crashes' }).focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Space');
  await expect.soft(page.getByRole('checkbox', { name: 'freezes' })).not.toBeChecked();

  await page.locator('[role=separator][tabindex]').first().click();
  await page.keyboard.press('Shift+E');
  await expect(everything).not.toBeChecked();
});
