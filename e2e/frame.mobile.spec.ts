/** Browser tests of the frame on a phone: the first minute, the order of the parts, and the budget of controls. */
import { crowdedStates } from './support/crowdedStates.ts';
import { Fingers } from './support/fingers.ts';
import { controlNames, expectWithinBudget, frameParts } from './support/frame.ts';
import { ModeNavigator } from './support/modes.ts';
import { keepNotices } from './support/notices.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

const BUDGET = 10;

test('free play on a phone stays within the control budget, and the nodes and play button don’t move', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  expect(await controlNames(page)).toEqual(['Explore', 'Help', 'Start']);
  const places = async () => {
    const { x, y } = (await page.getByRole('button', { name: /^(Start|Play)$/ }).boundingBox()) ?? {};
    return [x, y, await playground.positionOf('S1'), await playground.positionOf('S3')];
  };
  const before = await places();
  await playground.elect();
  await playground.takeSuggestedAction('Write x = apple');
  await playground.cluster.agreement();
  await expect(page.getByRole('heading', { name: /^x\s=\sapple is committed\.$/ })).toBeInViewport();
  await expect(page.getByRole('button', { name: /^Why / })).toBeInViewport({ ratio: 0.9 });
  expect(await places()).toEqual(before);
  expect(await frameParts(page)).toEqual(['bar', 'column', 'stage', 'time']);
  await expectWithinBudget(page, BUDGET);

  const actions = page.getByRole('group', { name: 'Your turn' });
  await actions.getByRole('button', { name: 'Write something else' }).tap();
  await expect(actions).toBeHidden();
  await page
    .locator('[data-region=client]')
    .getByRole('button', { name: /^Close/ })
    .tap();
  await expect(actions).toBeInViewport({ ratio: 1 });

  await page.getByRole('button', { name: 'Logs', exact: true }).tap();
  await expect(playground.cell('S1', 2)).toBeInViewport();
  expect(await frameParts(page)).toEqual(['bar', 'column', 'side', 'time']);
  await expect(page.getByRole('tab')).toHaveCount(0);
});

for (const address of ['#scenario=figure-8-overwritten&at=c', '#lesson=a-write', '#comparison=pre-vote&at=b']) {
  test(`${address} stays within the budget, with the stage above the text`, { tag: '@full' }, async ({ page }) => {
    await Playground.openDefault(page, `./${address}`);
    await expectWithinBudget(page, BUDGET);
    const [stage, column] = [await page.locator('[data-part=stage]').boundingBox(), await page.locator('[data-part=column]').boundingBox()];
    expect((stage?.y ?? NaN) + (stage?.height ?? NaN)).toBeLessThanOrEqual(column?.y ?? NaN);
  });
}

for (const mode of ['homework', 'editor', 'lab', 'presenter', 'experiments', 'importedLogs'] as const) {
  test(`${mode} opens within the control budget`, { tag: '@full' }, async ({ page }) => {
    const modes = await ModeNavigator.open(page, mode === 'presenter' ? './#lesson=first-election&at=4' : './');
    await modes.playground.idle();
    await modes.enter(mode, 'freePlay');
    // A phone starts the editor with its task, and not with the code by which `arriveAt` recognises it.
    if (mode === 'editor') await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
    else await modes.arriveAt({ mode });
    await expectWithinBudget(page, BUDGET);
  });
}

for (const { name, visit } of crowdedStates) {
  test(`${name}: the controls stay within the budget`, { tag: '@full' }, ({ page }) =>
    visit({ page, phone: true, check: () => expectWithinBudget(page, BUDGET) }),
  );
}

test('a step of Write Raft with a failed test stays within the budget', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#write=repair');
  await expect(page.getByRole('button', { name: 'Replay test' })).toBeVisible({ timeout: 60_000 });
  const controls = await controlNames(page);
  expect(controls.length, controls.join(', ')).toBeLessThanOrEqual(BUDGET);
});

// These are the viewports that Safari leaves of 390×844 and 375×667 screens, beside its toolbars and the notch.
for (const [width, height] of [
  [390, 664],
  [375, 553],
  [750, 342],
] as const) {
  test.describe(`in a ${width}×${height} viewport`, { tag: '@full' }, () => {
    test.use({ viewport: { width, height } });

    test('the explanation is in view, and the request form leaves the play button free', async ({ page }) => {
      const playground = await Playground.openDefault(page);
      await playground.elect();
      await expect(page.getByText(/^A majority voted/).first()).toBeInViewport({ ratio: 1 });
      if (height > 600) await expect(page.getByRole('button', { name: /^Why / })).toBeInViewport({ ratio: 0.9 });
      await page.getByRole('button', { name: 'Write something else' }).tap();
      await expect(page.getByPlaceholder('key')).toBeInViewport({ ratio: 1 });
      await page.getByRole('button', { name: 'Write', exact: true }).tap();
      await expect(page.locator('[data-region=client]').getByRole('alert')).toBeInViewport({ ratio: 1 });
      await page.getByRole('button', { name: 'Play', exact: true }).tap();
      await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
    });

    test('the answer to a question comes into view', async ({ page }) => {
      const playground = await Playground.openDefault(page);
      await playground.elect();
      await page.getByRole('button', { name: 'Why did S2 win?' }).tap();
      await expect(playground.inspector.getByText(/^S2 won the election/)).toBeInViewport({ ratio: 1 });
    });

    test('a lesson’s task shows its tools, and the actions for a tapped node', async ({ page }) => {
      const playground = await Playground.openDefault(page, './#lesson=figure-8&at=4');
      await expect(page.getByRole('toolbar').getByRole('button').first()).toBeInViewport({ ratio: 0.9 });
      await expect(playground.node('S3').locator('circle').first()).toBeInViewport({ ratio: 0.9 });
      await playground.node('S2').locator('circle').first().tap({ force: true });
      await expect(page.getByRole('button', { name: 'Crash S2' })).toBeInViewport({ ratio: 0.9 });
    });
  });
}

test('on its side, a phone tells two clusters apart and fits its dialogs', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 750, height: 342 });
  await Playground.openDefault(page, './#comparison=backtracking');
  const title = page.getByRole('heading', { name: 'Fast backtracking off', exact: true });
  expect.soft(await title.evaluate((h2) => h2.scrollWidth <= h2.clientWidth && h2.scrollHeight <= h2.clientHeight + 1)).toBe(true);
  const dialog = page.getByRole('dialog');
  await page.keyboard.press('Shift+S');
  expect.soft(await dialog.boundingBox()).toMatchObject({ x: 0, width: 750 });
  await page.keyboard.press('Escape');
  await expect(dialog).toBeHidden();
  await page.keyboard.press('Control+k');
  expect.soft((await dialog.getByRole('listbox').boundingBox())?.width).toBeLessThanOrEqual((await dialog.boundingBox())?.width ?? NaN);
  // No style sheet has safe-area insets, so the page must not ask to be drawn under the notch.
  await expect(page.locator('meta[name=viewport]')).not.toHaveAttribute('content', /viewport-fit/);
});

test('a swipe that starts on a menu’s button leaves the menu closed, and a tap toggles it', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  await page.getByRole('button', { name: 'Explore' }).tap();
  const button = page.getByRole('button', { name: /^All questions/ });
  await button.tap();
  await expect(page.getByRole('menu')).toBeVisible();
  await button.tap();
  await expect(page.getByRole('menu')).toBeHidden();
  const { x = NaN, y = NaN } = (await button.boundingBox()) ?? {};
  await (await Fingers.on(page)).drag({ x: x + 100, y: y + 20 }, 0, -80);
  await expect.poll(async () => (await button.boundingBox())?.y).toBeLessThan(y);
  expect(await button.getAttribute('aria-expanded')).toBe('false');
});

test.describe('on a small phone’s side', { tag: '@full' }, () => {
  test.use({ viewport: { width: 750, height: 342 } });

  test('a vertical swipe over a slider scrolls, and a sideways one changes its value', async ({ page }) => {
    const playground = await Playground.openDefault(page);
    await playground.find('latency', /^Network and disks/);
    const handle = page.getByRole('dialog').getByRole('slider').nth(1);
    const fingers = await Fingers.on(page);
    const drag = async (offset: number, dx: number, dy: number) => {
      const { x = NaN, y = NaN } = (await handle.boundingBox()) ?? {};
      await fingers.drag({ x: x + offset, y: y + 10 }, dx, dy);
      return y;
    };
    const value = async () => (await handle.getAttribute('aria-valuenow')) ?? '';
    const first = await value();
    await drag(10, 50, 0);
    await expect(handle).not.toHaveAttribute('aria-valuenow', first);
    await playground.idle();
    const second = await value();
    const y = await drag(80, 0, -50);
    await expect.poll(async () => (await handle.boundingBox())?.y).toBeLessThan(y);
    await expect(handle).toHaveAttribute('aria-valuenow', second);
  });

  test('a task’s buttons stay in the text column', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#lesson=figure-8&at=4');
    await playground.node('S2').locator('circle').first().tap({ force: true });
    await page.getByRole('button', { name: 'Crash S2' }).tap();
    const row = page.getByRole('button', { name: 'Restart step' }).locator('..');
    expect(await row.evaluate((element) => element.scrollWidth - element.clientWidth)).toBe(0);
  });

  test('an exercise shows the verdict below the code', async ({ page }) => {
    await page.goto('./#write=rule/quorumSize');
    await page.getByRole('button', { name: 'Code', exact: true }).tap();
    await expect(page.locator('[data-verdict]').getByText('Your function returns nothing yet.')).toBeInViewport({ ratio: 1 });
  });

  test('the form for a new run keeps clear of its border, and scrolls as a whole', async ({ page }) => {
    await (await Playground.openDefault(page)).elect();
    await page.getByRole('button', { name: 'More', exact: true }).tap();
    await page.getByRole('menuitem', { name: 'New run…' }).tap();
    const heading = await page.getByRole('heading', { name: 'How many nodes?' }).boundingBox();
    const dialog = await page.getByRole('dialog').boundingBox();
    expect((heading?.x ?? NaN) - (dialog?.x ?? NaN)).toBeGreaterThan(8);
    await page.getByRole('button', { name: 'More settings' }).tap();
    const settings = page.getByRole('dialog').getByText(/^Start from/);
    const shownHeight = await settings.evaluate((label) => {
      let least = Infinity;
      for (let box = label.parentElement; box !== null; box = box.parentElement)
        if (getComputedStyle(box).overflowY === 'auto') least = Math.min(least, box.clientHeight);
      return least;
    });
    expect(shownHeight).toBeGreaterThan(200);
  });
});

test('a definition opens on the first tap, stays when it is touched, and closes on a tap outside', { tag: '@full' }, async ({ page }) => {
  await page.clock.install();
  await Playground.openDefault(page, './#lesson=a-write');
  await page.locator('[data-glossary]').first().tap();
  const definition = page.getByRole('dialog');
  await definition.tap();
  await page.clock.runFor(1000);
  await expect(definition).toBeVisible();
  await page.touchscreen.tap(5, 100);
  await expect(definition).toBeHidden();
});

// Safari on iOS zooms in on a field whose font is smaller than 16 px.
test('the request form’s fields have 16 px text, and stay in view', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 553 });
  await (await Playground.openDefault(page)).elect();
  await page.getByRole('button', { name: 'Write something else' }).tap();
  const form = page.locator('[data-region=client]');
  for (const operation of ['append', 'read', 'cas']) {
    await form.locator('[data-operation]').selectOption(operation);
    for (const field of await form.locator('select, input').all()) {
      await expect(field).toHaveCSS('font-size', '16px');
      await expect(field).toBeInViewport({ ratio: 1 });
    }
  }
  await form.locator('[data-operation]').selectOption('read');
  await expect(form.getByText('nothing sent yet')).toBeInViewport({ ratio: 1 });
  const cutOffWidth = await form.locator('[data-mode]').evaluate((select) => {
    const width = select.clientWidth;
    select.style.minWidth = 'max-content';
    return select.clientWidth - width;
  });
  expect(cutOffWidth).toBe(0);
});

test('a tapped button doesn’t stay highlighted', { tag: '@full' }, async ({ page }) => {
  await (await Playground.openDefault(page)).elect();
  await page.addStyleTag({ content: 'button { transition: none !important }' });
  const write = page.getByRole('button', { name: /^Write x/ });
  const background = await write.evaluate((button) => getComputedStyle(button).backgroundColor);
  await write.tap();
  await expect(write.and(page.locator(':hover'))).toHaveCSS('background-color', background);
});

test('the fuzzer’s start button is in view, and doesn’t cover a focused field', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 664 });
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await playground.chooseFromMore('Fuzz test');
  const panel = page.getByTestId('hunt');
  const start = panel.getByRole('button').last();
  await expect(start).toBeInViewport({ ratio: 1 });
  for (const field of await panel.getByRole('checkbox').all()) {
    await field.focus();
    expect((await field.boundingBox())?.y).toBeLessThan(((await start.boundingBox())?.y ?? 0) - 16);
  }
});

test('a tablet shows the whole speed', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 768, height: 954 });
  await (await Playground.openDefault(page)).elect();
  expect(await page.getByText('1/20 speed').evaluate((button) => button.scrollWidth - button.clientWidth)).toBe(0);
});

test('an answer about a node never leaves its buttons in view without its name', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const old = await playground.elect();
  await playground.cluster.cutOff(old);
  await playground.cluster.leader();
  await page.getByRole('button', { name: `Why does ${old} still think it leads?` }).tap();
  await expect(page.getByTestId('why')).toBeInViewport({ ratio: 0.9 });
  await expect(page.getByTestId('inspector').getByRole('button', { name: 'Crash' })).not.toBeInViewport();
});

test('a tap on a disabled button says why, until it is enabled', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const playground = await Playground.openDefault(page);
  await playground.cluster.step({ crash: await playground.elect() });
  const write = page.getByRole('button', { name: /^Write x/ });
  await expect(write).toBeDisabled();
  await expect(playground.messages).toHaveText('');
  await write.tap({ force: true });
  await expect(playground.messages).toContainText('There’s no leader right now.');
  await playground.elect();
  await expect(playground.messages).toHaveText('');
});
