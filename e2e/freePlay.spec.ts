/**
 * Browser tests of free play as new visitors get it: it has few controls, its layout never shifts on its own,
 * and every panel can still be reached.
 */
import { userActionWords } from '../src/i18n/en/actionWords.ts';
import { accessibilityViolations } from './support/axe.ts';
import { FrameClock } from './support/frameClock.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { Playground } from './support/playground.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { narrationWords } from '../src/i18n/en/narration.ts';

const CONTROLS = 'button, a, input, select, textarea, summary, [role=button], [role=slider], [role=tab]';

function partsOf(page: Page) {
  return {
    now: page.getByRole('region', { name: 'Now' }),
    logs: page.getByRole('tabpanel', { name: 'Logs' }),
    lanes: page.getByRole('button', { name: 'Timeline', expanded: true }),
    everything: page.getByRole('switch', { name: 'Show everything' }),
    button: (name: string | RegExp) => page.getByRole('button', { name, exact: true }),
  };
}

function placesOf(elements: Locator): Promise<string[]> {
  return elements.evaluateAll((all) =>
    all.map((each) => each.getBoundingClientRect()).map(({ x, y }) => `${Math.round(x)} ${Math.round(y)}`),
  );
}

/** Clicks the same pixel twice, near the right edge of `first`. The second click must hit `second`. */
async function clickTwice(playground: Playground, first: Locator, second: Locator, afterwards?: () => Promise<void>): Promise<void> {
  await playground.waitUntilClickable(first);
  const { x, y } = await first.evaluate((element) => {
    const { right, top, height } = element.getBoundingClientRect();
    return { x: right - 14, y: top + height / 2 };
  });
  await playground.page.mouse.click(x, y);
  await playground.waitUntilClickable(second);
  await playground.page.mouse.click(x, y);
  await expect(second).toBeHidden();
  await afterwards?.();
  await playground.idle();
}

type ActionName = keyof typeof userActionWords.names;

/** Actions that open no panel or dialog, or that belong to a lesson or story. Other tests cover them. */
type NeedsNoPart =
  | `${'step' | 'node' | 'theme' | 'copy'}${string}`
  | `${string}Chapter`
  | 'toggle'
  | 'finer'
  | 'coarser'
  | 'skipWait'
  | 'end'
  | 'start'
  | 'undo'
  | 'redo'
  | 'slower'
  | 'faster'
  | 'selectNode'
  | 'crash'
  | 'pause'
  | 'timeout'
  | 'heal'
  | 'stopClients'
  | 'lesson'
  | 'endComparison'
  | 'export'
  | 'schedule'
  | 'clear'
  | 'palette';

test('a first visit has few controls, no layout shift, and panels that open when needed', async ({ page }) => {
  test.slow();
  const playground = await Playground.openDefault(page);
  const { now, logs, lanes, everything, button } = partsOf(page);
  const { cluster, inspector } = playground;

  await test.step('at most twelve controls are visible, and only Start is black', async () => {
    await expect(now).toContainText('Five computers are about to choose a leader.');
    await expect(page.locator('[data-first]')).toHaveText('times out in 186 ms');
    const controls = page.locator(CONTROLS).filter({ visible: true });
    expect(await controls.count()).toBeLessThanOrEqual(12);
    const black = await controls.evaluateAll((all) =>
      all.filter((each) => /^rgb\(\d\d?, \d\d?, \d\d?\)$/.test(getComputedStyle(each).backgroundColor)).map((each) => each.textContent),
    );
    expect(black).toEqual(['Start']);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  await test.step('the layout doesn’t shift in the first 500 ms of virtual time', async () => {
    const frame = page
      .locator('[data-focus=node] > g > circle:first-child, h1')
      .or(button(/^(Start|Play|Learn|Explore|Help)$/))
      .or(everything);
    const before = await placesOf(frame);
    expect(before).toHaveLength(11);
    const frames = await FrameClock.hold(page);
    await clickTwice(playground, button('Start'), button('Pause'), () => frames.release());
    for (const until of [190, 260, 500]) {
      await cluster.until(({ time }) => time >= until);
      await playground.idle();
      expect(await placesOf(frame)).toEqual(before);
    }
    await expect(now).toContainText(narrationWords.canWrite);
    await expect(logs.or(lanes)).toHaveCount(0);
  });

  await test.step('? opens the legend', async () => {
    await page.keyboard.press('?');
    const names = page.getByRole('dialog', { name: 'What the marks mean' });
    await expect(names).toContainText(/The number is the term.*A filled disc is the leader.*The ring is a timer/);
    expect(await accessibilityViolations(page, '[role=dialog]')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(names).toBeHidden();
  });

  await test.step('a write opens the logs, and asking why shows the leader’s matchIndex', async () => {
    await playground.takeSuggestedAction('Write x = apple');
    await expect(logs).toContainText('x appears here once it’s committed and applied.');
    await expect(logs).not.toContainText('matchIndex');
    await button('Why isn’t x = apple committed yet?').click();
    await expect(now.getByTestId('why')).toContainText('committed yet?');
    await logs.getByTitle(/matchIndex\[S1\]/).hover();
    await expect(page.getByRole('dialog', { name: 'matchIndex' })).toContainText('S2’s matchIndex[S1] = 1');
    await button(/^Back: x\s=\sapple is waiting/).click();
    await expect(page.getByRole('dialog')).toBeHidden();
    await cluster.agreement();
  });

  await test.step('the inspector scrolls to the top when the selection changes', async () => {
    await playground.key('2');
    await now.getByText('Everything that S2 stores').click();
    await inspector.getByRole('row').last().scrollIntoViewIfNeeded();
    await expect(inspector.getByRole('heading', { level: 2 })).not.toBeInViewport();
    await playground.key('3');
    await expect(inspector.getByRole('heading', { level: 2 })).toBeInViewport();
    expect(await accessibilityViolations(page)).toEqual([]);
    await playground.key('Escape');
  });

  await test.step('going back opens the timeline', async () => {
    await playground.key('ArrowLeft');
    await expect(lanes).toBeVisible();
    await expect(now.getByRole('list', { name: 'Your writes' })).toContainText('x = apple committed');
    expect(await accessibilityViolations(page)).toEqual([]);
    await button('Causes').click();
    await page.getByRole('menu').getByText('All messages').click();
    await expect(page.getByRole('menu')).toBeHidden();
  });
});

test('a second click undoes the first, and a closed side panel stays closed', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const { logs, lanes, everything, button } = partsOf(page);
  const { cluster } = playground;
  await cluster.leader();
  await playground.takeSuggestedAction('Write x = apple');
  await cluster.agreement();

  await test.step('clicking the same position again reverses the action', async () => {
    await clickTwice(playground, button('Partition the network'), button('Heal the network'));
    await clickTwice(playground, button('Crash S2'), button('Restart S2'));
    await clickTwice(playground, everything, page.getByRole('switch', { name: 'Show everything', checked: true }));
    await cluster.leader();
  });

  await playground.key('ArrowLeft');
  await expect(lanes).toBeVisible();

  await test.step('the side panel stays closed, even after a shared link has shown it', async () => {
    await playground.key('End');
    await page.keyboard.press('Shift+S');
    const link = await page.getByRole('dialog', { name: 'Share' }).getByRole('textbox', { name: 'Link' }).inputValue();
    await page.keyboard.press('Escape');
    await button('Close the side panel').click();
    await page.goto('about:blank');
    await Playground.openDefault(page, link);
    await expect(logs).toBeVisible();
    await page.goto('about:blank');
    await Playground.openDefault(page);
    await expect(lanes).toBeVisible();
    await cluster.leader();
    await playground.takeSuggestedAction(/^Write x/);
    await expect(button('Logs')).toBeVisible();
  });
});

test('the offered question is answered while the request form is open', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3 });
  await playground.elect();
  await playground.send({ key: 'x', value: '1' });
  await playground.button('Why isn’t x = 1 committed yet?').click();
  await expect(playground.narration.getByTestId('why')).toContainText('committed yet?');

  // While the request form is open, clicking a node only sets the target node.
  await playground.openRequestForm();
  await playground.node('S3').locator('circle').first().click({ force: true });
  await expect(page.getByRole('combobox', { name: 'Target node' })).toHaveValue('node S3');

  // This question is about a node. It is offered only if the write was decided before the crash.
  await playground.cluster.agreement();
  await playground.cluster.crash(await playground.leader());
  await playground.cluster.leader();
  await playground.button(/^Why did S\d win/).click();
  await expect(playground.narration.getByTestId('why')).toBeVisible();
});

test(
  'a network link opens in the inspector, a cut can start on the headline, and a violation offers a run without the bug',
  { tag: '@full' },
  async ({ page }) => {
    const playground = await Playground.openDefault(page);
    const { now } = partsOf(page);
    await playground.cluster.open({ nodes: 4, bugs: ['half-is-enough'] });
    // A horizontal link has no height, so Playwright considers it hidden.
    const [one, other] = [await playground.positionOf('S1'), await playground.positionOf('S2')];
    await page.mouse.click((one.x + other.x) / 2, one.y);
    await expect(now.getByRole('slider').first()).toBeVisible();
    await playground.key('Escape');
    await playground.elect();

    await playground.key('Shift+E');
    await playground.key('x');
    await playground.headline.hover();
    const [left, bottomRight] = [await playground.positionOf('S1'), await playground.positionOf('S3')];
    const middle = (left.x + bottomRight.x) / 2;
    await page.mouse.move(middle + 10, 66);
    await page.mouse.down();
    await page.mouse.move(middle + 10, bottomRight.y + 40, { steps: 4 });
    await page.mouse.up();
    await expect(page.locator('[data-cut=both]')).toHaveCount(4);

    await playground.key('Shift+E');
    await playground.cluster.until(({ violations }) => violations.length > 0);
    await expect(now.getByRole('button', { name: /without the bug/i })).toBeInViewport();
    expect(await accessibilityViolations(page)).toEqual([]);
  },
);

test('the actions in Find work without Show everything', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = await Playground.openDefault(page);
  const { now, logs, lanes, everything, button } = partsOf(page);
  const dialog = (name: string | RegExp) => page.getByRole('dialog', { name });
  await playground.elect();

  // Every new action must be listed in `passing`, `staying` or `NeedsNoPart`.
  const passing = {
    why: now.getByTestId('why'),
    slice: now.getByText('Drag a line across the links').first(),
    client: now.locator('input[name=key]:focus'),
    members: dialog(/Members/),
    partition: dialog('Partition'),
    addClient: dialog(/client/i),
    newRun: dialog('New run'),
    changeRun: dialog('Settings of this run').getByRole('textbox', { name: 'Seed' }),
    compare: dialog(/Compare/),
    share: dialog('Share'),
    clip: dialog('Clip for slides'),
    marks: dialog('What the marks mean'),
    help: dialog('How this page works'),
    explore: page.getByRole('heading', { name: 'What do you want to do?' }),
    open: page.getByRole('heading', { name: 'Library', exact: true }),
    course: page.getByRole('heading', { name: 'Learn', exact: true }),
    numbers: page.getByRole('heading', { name: 'Which election timeout?' }),
    homework: page.locator('[data-over]').getByRole('heading').first(),
  };
  const staying: Record<
    Exclude<ActionName, NeedsNoPart | keyof typeof passing | 'everything' | 'present' | 'record' | 'write' | `autopilot${string}`>,
    Locator
  > = {
    logs,
    timeline: lanes,
    crashLeader: button('Restart S2'),
    addNode: playground.node('S6'),
    hunt: page.getByTestId('hunt'),
  };
  const find = async (name: string) => playground.find(name, new RegExp(`^${name}`));
  const labelOf = (id: string) => userActionWords.names[id as ActionName].split(': ')[0] ?? '';
  const windows = [
    ['Properties', dialog(/./).getByText('Election Safety').first()],
    ['Network and disks', dialog(/./).getByRole('slider').first()],
  ] as const;
  for (const [name, shown] of [...Object.entries(passing).map(([id, part]) => [labelOf(id), part] as const), ...windows]) {
    await find(name);
    await expect(shown, name).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(shown, name).toBeHidden();
  }
  for (const [id, shown] of Object.entries(staying)) {
    await find(labelOf(id));
    await expect(shown, id).toBeVisible();
  }
  // The autopilot starts playback, so the page never becomes idle.
  await button(/^Find/).click();
  await page.getByRole('option', { name: labelOf('autopilotCalm') }).click();
  const autopilot = page.getByRole('group', { name: /autopilot/i });
  await expect(autopilot).toBeVisible();
  await button('Pause').press('Enter');
  await find(labelOf('autopilotOff'));
  await expect(autopilot).toBeHidden();
  await expect(everything).not.toBeChecked();
  await find(labelOf('present'));
  await expect(now).toBeHidden();
  await expect(playground.page.getByTestId('node-S1').filter({ visible: true })).toBeVisible();
});

test('the More menu adds a node and opens the members', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.cluster.write('x', '1');
  await playground.chooseFromMore('Add node');
  await expect(playground.node('S6')).toBeVisible();
  await playground.chooseFromMore('Members…');
  await expect(page.getByRole('dialog')).toContainText('S6');
});

test('an action in a paused run says that it waits for Play', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const hint = page.getByText(narrationWords.paused);
  await playground.elect();
  await expect(hint).toBeHidden();
  await playground.takeSuggestedAction('Write x = apple');
  await expect(hint).toBeInViewport();
  await playground.cluster.agreement();
  await expect(hint).toBeHidden();
  await playground.takeSuggestedAction('Crash S2');
  await expect(hint).toBeInViewport();
  // With every node down, playing would show nothing.
  for (const id of ['S1', 'S3', 'S4', 'S5']) await playground.cluster.crash(id);
  await playground.cluster.run(1000);
  await playground.cluster.partition(['S1', 'S2'], ['S3', 'S4', 'S5']);
  await expect(hint).toBeHidden();
});

test('a button under the mouse is highlighted', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  const help = page.getByRole('button', { name: 'Help' });
  await expect(help).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await help.hover();
  await expect(help).not.toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
});
