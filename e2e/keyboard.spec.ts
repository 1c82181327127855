/** Browser tests that operate the page with the keyboard only. */
import { FreePlayPage } from './support/freePlayPage.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, test } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { helpWords } from '../src/i18n/en/helpWords.ts';
import { assertDefined } from '../src/base/assert.ts';

const termMark = assertDefined(helpWords.marks.term[0], 'the description of the term mark');

test('keyboard shortcuts write, select, crash, freeze, trigger a timeout and open the legend', async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  const leader = await playground.leader();
  await playground.key('s');
  await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
  await page.keyboard.type('x');
  for (const key of ['Tab', '1', 'Enter', 'Escape', 'Escape']) await page.keyboard.press(key);
  expect((await playground.cluster.answer()).status).toBe('ok');
  await playground.expectDicts([leader], 'x', '1');

  await playground.key(leader.slice(1));
  await expect(playground.inspector.getByRole('heading', { name: new RegExp(`^${leader}, leader of term`) })).toBeVisible();
  for (const [key, role] of [
    ['c', 'down'],
    ['c', 'follower'],
    ['p', 'frozen'],
    ['p', 'follower'],
    ['t', 'candidate'],
  ] as const) {
    await playground.key(key);
    await playground.expectRole(leader, role);
  }
  await playground.key('Escape');
  await expect(playground.inspector).toBeHidden();
  await playground.key('Shift+L');
  await expect(playground.row(leader)).toBeHidden();
  await playground.key('Shift+T');
  await expect(playground.button('Timeline')).toHaveAttribute('aria-expanded', 'true');
  await playground.key('?');
  await expect(page.getByRole('dialog', { name: 'What the marks mean' })).toContainText(termMark);
});

for (const [view, keys] of Object.entries({
  'the request form': ['s'],
  'the request form in the side panel': ['Shift+E', 's'],
  'the presenter': ['Shift+P'],
  'the experiments': ['Shift+N'],
  'the clip dialog': ['Enter'],
})) {
  test(`Esc returns the focus from ${view}`, { tag: '@full' }, async ({ page }) => {
    const playground = await FreePlayPage.open(page);
    await playground.leader();
    const share = page.getByRole('button', { name: 'Share' });
    for (const key of keys) await share.press(key);
    if (view === 'the clip dialog') {
      await page.getByRole('button', { name: 'Make a clip' }).press('Enter');
      await page.getByRole('dialog', { name: 'Clip for slides' }).waitFor();
    }
    await page.locator(':focus:not(button)').waitFor();
    await page.keyboard.press('Escape');
    await expect(share).toBeFocused();
  });
}

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('free play works with the keyboard alone', async ({ page }) => {
    const playground = new Playground(page);
    await playground.load();
    const press = (...names: string[]) => names.reduce((before, name) => before.then(() => page.keyboard.press(name)), Promise.resolve());
    const space = () => press('Space');
    const playUntil = (isReached: () => Promise<boolean>) => playground.playUntil(isReached, space, space);

    await press(']', ']', ']', ']');
    await playUntil(async () => (await playground.fact('commit index').innerText()) !== '0');
    await expect(playground.fact('leader')).toHaveText(/^S\d$/);
    await expect(playground.fact('commit index')).toHaveText('1');
    const leader = await playground.leader();

    await test.step('a client command', async () => {
      await press('s');
      await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
      await page.keyboard.type('x');
      await press('Tab');
      await page.keyboard.type('1');
      await press('Enter', 'Escape');
      await playground.idle();
      await playUntil(async () => Object.values((await playground.cluster.now()).nodes).every(({ state }) => 'x' in state));
      await playground.expectDicts(await playground.nodes(), 'x', '1');
    });

    await test.step('select by number, ask why, crash, restart', async () => {
      await press(leader.slice(1));
      await expect(playground.inspector.getByRole('heading', { name: new RegExp(`^${leader}, leader of term`) })).toBeVisible();
      await press('w');
      await expect(page.getByRole('group', { name: 'Inspector' })).toBeFocused();
      await press('c');
      await playground.expectRole(leader, 'down');
      await press('c');
      await playground.expectRole(leader, 'follower');
      await press('p');
      await playground.expectRole(leader, 'frozen');
      await press('p');
      await playground.expectRole(leader, 'follower');
      await press('t');
      await playground.expectRole(leader, 'candidate');
      await press('Escape');
      await expect(playground.inspector).toBeHidden();
    });

    await test.step('step between events', async () => {
      const clock = page.getByTestId('clock');
      const before = await clock.innerText();
      // Several events may share a millisecond.
      let steps = 0;
      for (; (await clock.innerText()) === before && steps < 20; steps += 1) await playground.key('ArrowRight');
      await expect(clock).not.toHaveText(before);
      for (; steps > 0; steps -= 1) await playground.key('ArrowLeft');
      await expect(clock).toHaveText(before);
      await press('Home');
      await expect(clock).toHaveText('0.000 s');
      await press('End');
      await expect(clock).not.toHaveText('0.000 s');
    });

    await test.step('help and the command palette', async () => {
      await press('?');
      await expect(page.getByRole('dialog', { name: 'What the marks mean' })).toContainText(termMark);
      await press('?');
      const help = page.getByRole('dialog', { name: 'How this page works' });
      await expect(help).toContainText('Play or pause.');
      await press('Escape');
      await expect(help).toBeHidden();
      await press('Control+k');
      await expect(page.getByRole('combobox', { name: 'Find anything' })).toBeFocused();
      await page.keyboard.type('new run');
      await press('Enter');
      await expect(page.getByRole('dialog', { name: 'New run' })).toBeVisible();
      await press('Escape');
      await expect(page.getByRole('dialog')).toBeHidden();
    });
  });

  test('Tab reaches every region, with a visible focus indicator', async ({ page }) => {
    const playground = await Playground.open(page);
    await playground.elect();
    await page.keyboard.press('Escape');
    const reached = new Set<string>();
    const unseen: string[] = [];
    for (let step = 0; step < 80; step += 1) {
      await page.keyboard.press('Tab');
      const at = await page.evaluate(() => {
        const focused = document.activeElement;
        if (focused === null || focused === document.body) return null;
        const region = focused.closest('section[aria-label],header,[data-region=client]');
        // Where content would cover an element's outline, its parent's ::after draws the focus ring.
        const framed = focused.parentElement === null ? 'none' : getComputedStyle(focused.parentElement, '::after').outlineStyle;
        const { outlineStyle } = getComputedStyle(focused);
        const name = focused.getAttribute('aria-label') ?? focused.textContent ?? focused.tagName;
        const inSvg = focused instanceof SVGElement;
        const field = focused.matches('input,select');
        return {
          name: name.slice(0, 60),
          region: region?.getAttribute('aria-label') ?? region?.getAttribute('data-region') ?? region?.tagName ?? '',
          // SVG elements and form fields indicate focus without an outline.
          marked: inSvg || field || outlineStyle !== 'none' || framed !== 'none',
        };
      });
      if (at === null) continue;
      if (!at.marked) unseen.push(at.name);
      reached.add(at.region).add(at.name);
    }
    for (const place of ['HEADER', 'Cluster', 'Side panel', 'client', 'Time', 'New run', 'Write', 'Playhead']) {
      expect([...reached]).toContain(place);
    }
    expect(unseen).toEqual([]);
  });

  test('arrow keys select log entries for the inspector; typing in a field or the command palette triggers no keyboard shortcuts', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    const leader = await playground.elect();
    await playground.send({ key: 'x', value: '1' });
    await playground.cluster.agreement();
    await playground.expectDicts(await playground.nodes(), 'x', '1');
    const grid = page.getByRole('grid', { name: /^Logs/ });
    await grid.focus();
    await page.keyboard.press('ArrowRight');
    await page.keyboard.press('End');
    await expect(grid.getByRole('gridcell', { selected: true })).toHaveText(/x = 1/);
    await expect(playground.inspector).toContainText('x = 1');
    await page.keyboard.press('ArrowLeft');
    await expect(grid.getByRole('gridcell', { selected: true })).toHaveText(/no-op/);
    await page.keyboard.press('Home');
    await page.keyboard.press(leader === 'S1' ? 'ArrowDown' : 'ArrowUp');
    await expect(grid.getByRole('gridcell', { selected: true })).not.toHaveAttribute('data-node', leader);

    const field = page.getByRole('textbox', { name: 'key' });
    await field.fill('');
    await page.keyboard.type('c p?1 x');
    await expect(field).toHaveValue('c p?1 x');
    await playground.expectRole(leader, 'leader');
    await expect(page.getByRole('dialog')).toBeHidden();
    await expect(playground.playButton('Play')).toBeVisible();

    // Keys typed while the command palette is still loading go to it too.
    const [other = ''] = await playground.others(leader);
    await playground.select(other);
    const { promise: held, resolve: release } = Promise.withResolvers<void>();
    await page.route(await scriptOfChunk('CommandPalette'), async (route) => {
      await held;
      await route.continue();
    });
    await page.keyboard.press('Control+k');
    await page.keyboard.type('cut');
    release();
    await expect(page.getByRole('combobox', { name: 'Find anything' })).toHaveValue('cut');
    await page.keyboard.press('Escape');
    await playground.expectRole(other, 'follower');
  });
});

test('a node’s menu cuts and heals one direction of a link', { tag: '@full' }, async ({ page }) => {
  await FreePlayPage.open(page, { nodes: 3 });
  const node = page.getByRole('group', { name: /^Nodes/ }).getByRole('button', { name: /^S3, / });
  const choose = async (action: RegExp) => {
    await node.press('Shift+F10');
    for (const name of ['Cut or heal one link…', 'Link S1–S3', action]) await page.getByRole('menuitem', { name }).press('Enter');
    await expect(node).toBeFocused();
  };
  await choose(/S3 → S1/);
  await expect(node).toHaveAccessibleName(/no link to S1$/);
  await choose(/^Heal/);
  await expect(node).not.toHaveAccessibleName(/S1/);
});

test('the playhead keeps the focus when it steps back', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.leader();
  const playhead = page.getByRole('slider', { name: 'Playhead' });
  await playhead.press('ArrowLeft');
  await page.getByRole('button', { name: 'Back to now' }).waitFor();
  await expect(playhead).toBeFocused();
});

test('the text gets the focus when a story or the recorder replaces the page', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page);
  await playground.leader();
  const focusedHeading = page.locator('[data-part=column] h2:focus');
  await page.getByRole('button', { name: 'Share' }).press('Control+k');
  await page.keyboard.type('vote once');
  await page.getByRole('option', { name: /vote/i }).first().waitFor();
  await page.keyboard.press('Enter');
  await expect(focusedHeading).toContainText(/vote/i);
  const leave = page.getByRole('button', { name: /^Leave/ });
  await leave.press('Enter');
  await expect(leave).toBeHidden();
  await expect(focusedHeading).toBeVisible();
  await page.keyboard.press('r');
  await page.getByRole('button', { name: 'Stop recording' }).waitFor();
  await expect(focusedHeading).toBeVisible();
});

test('closing an answer returns the focus to its question', { tag: '@full' }, async ({ page }) => {
  await (await FreePlayPage.open(page)).leader();
  const question = page.getByRole('button', { name: 'Why did S2 win?' });
  await question.press('Enter');
  await expect(page.locator('[data-region=inspector]')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(question).toBeFocused();
});

test('Space doesn’t press the first button of a popover that has just opened', { tag: '@full' }, async ({ page }) => {
  await (await FreePlayPage.open(page)).leader();
  const speed = page.getByText('1/20 speed');
  await speed.click();
  const popover = page.getByRole('dialog');
  await expect(popover).toBeFocused();
  await page.keyboard.press('Space');
  await popover.getByRole('slider').waitFor();
  await page.keyboard.press('Tab');
  await expect(popover.getByRole('slider')).toBeFocused();
  await expect(speed).toBeVisible();
});
