/**
 * Browser tests that reproduce the student's raftos lab report, which this project grew out of: as a story, on the lab's own
 * screen, and in free play with the mouse and form fields.
 */
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { paceFrames } from './support/pace.ts';
import { type ClientRequestForm, Playground } from './support/playground.ts';
import { playStory, shippedStory } from './support/stories.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';

/** The lab runs in real time, and rebuilding the log takes about 15 seconds. */
const SLOWLY = { timeout: 40_000 };
/** The controls that count towards a mode's limit. Nodes don't, in the diagram or as links in a sentence. */
const CONTROLS =
  ':is(button, a, input, select, textarea, summary, [role=button], [role=slider], [role=tab]):not(svg *, span[tabindex="-1"])';

/** Moves the focus to a button with the Tab key alone, and presses it. */
async function tabToAndPress(page: Page, name: string | RegExp): Promise<void> {
  const button = page.getByRole('button', { name, exact: true });
  await expect(button).toBeEnabled(SLOWLY);
  for (let presses = 0; !(await button.evaluate((element) => element === document.activeElement)); presses += 1) {
    expect(presses, `presses of Tab to reach ${String(name)}`).toBeLessThan(60);
    await page.keyboard.press('Tab');
  }
  await page.keyboard.press('Enter');
}

const doneSteps = (page: Page): Locator =>
  page.getByRole('list', { name: 'Steps of the lab' }).getByRole('listitem').filter({ hasText: 'Done:' });
const terminal = (page: Page, node: string): Locator => page.getByRole('log', { name: `Terminal of ${node}` });

test.describe('with motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('a new visitor plays the raftos lab as a story', async ({ page }) => {
    test.slow();
    await playStory(await Visitor.arrive(page), shippedStory('scenario/raftos-lab'), '10×');
  });
});

test('the lab can be finished with the keyboard and screen reader announcements', { tag: '@full' }, async ({ page }) => {
  test.slow();
  await paceFrames(page, 'sparse');
  await page.goto('./#lab');
  const hear = (text: string | RegExp) => expect(page.locator('[aria-live=polite]').filter({ hasText: text })).toHaveCount(1, SLOWLY);
  const entry = (name: string) => page.getByRole('table', { name: 'The .log files' }).getByRole('cell', { name, exact: true });
  const first = 'entry 2, term 1, BEST_HACKATHON = HashCode';

  await hear('Step 1 of 6: Start three nodes. Press Start.');
  await tabToAndPress(page, 'Start');
  await hear('Step 2 of 6: Write a value. Send it to S1');
  await tabToAndPress(page, 'Write a value');
  await hear('Step 3 of 6: Crash the leader. Crash S1');
  for (const node of ['S1', 'S2', 'S3']) await expect(entry(`${node}, ${first}, committed`)).toBeAttached();

  await tabToAndPress(page, 'Crash S1');
  await hear(/Step 4 of 6: Write a second value. Send it to S[23]/);
  await tabToAndPress(page, 'Write a second value');
  await hear('Step 5 of 6: Restart the old leader. Restart S1');
  await expect(entry('S1 has no entry 4')).toBeAttached();
  await tabToAndPress(page, 'Restart S1');
  await hear('Step 6 of 6: Watch its log being rebuilt. Slowed down');
  await hear(/S1’s log is rebuilt\. S[23] lowered nextIndex twice and sent entries 3 and 4/);

  await expect(page.getByRole('table', { name: 'Where do the logs match?' }).getByRole('row')).toHaveText([
    /nextIndex/,
    /^5.*no$/,
    /^4.*no$/,
    /^3.*yes$/,
  ]);
  await expect(
    page.getByRole('cell', { name: /^S1, entry 4, term \d, BEST_HACKATHON = HashCode 11.0; Go register!, committed$/ }),
  ).toBeAttached();
  await expect(terminal(page, 'S1')).toContainText('Refused AppendEntries');
  await expect(doneSteps(page)).toHaveCount(6);
  expect(await page.locator(CONTROLS).filter({ visible: true }).count()).toBeLessThanOrEqual(28);
});

/** Starts the nodes, writes the first value and pauses. */
async function doFirstTwoSteps(page: Page): Promise<void> {
  await tabToAndPress(page, 'Start');
  await tabToAndPress(page, 'Write a value');
  await expect(doneSteps(page)).toHaveCount(2);
  await tabToAndPress(page, 'Pause');
}

test('the lab is reached from its story, and keeps its progress after Back and Forward', { tag: '@full' }, async ({ page }) => {
  await paceFrames(page, 'sparse');
  await page.goto('./#scenario=raftos-lab');
  await tabToAndPress(page, 'Do the lab yourself');
  await expect(page).toHaveURL(/#lab$/);
  await doFirstTwoSteps(page);
  await page.goBack();
  await expect(page.getByRole('button', { name: 'Do the lab yourself' })).toBeVisible();
  await page.goForward();
  await expect(doneSteps(page)).toHaveCount(2);
  await expect(terminal(page, 'S1')).toContainText('Done writing BEST_HACKATHON');
});

test('a lab without a majority is restored by a reload and by a shared link', { tag: '@full' }, async ({ page, context }) => {
  test.slow();
  await paceFrames(page, 'sparse');
  await page.goto('./#lab');
  await doFirstTwoSteps(page);

  // With both followers down, a write can't be committed, and its cell says so.
  const playground = new Playground(page);
  for (const node of ['S2', 'S3']) await playground.cluster.crash(node);
  await tabToAndPress(page, 'Write another value');
  await expect(page.getByRole('cell', { name: /^S1, entry 3, .*, not committed$/ })).toBeVisible();
  await tabToAndPress(page, 'Pause');
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);

  await page.keyboard.press('Shift+S');
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.reload();
  const friend = await context.newPage();
  await friend.goto(link);
  for (const each of [page, friend]) {
    await expect(each.getByRole('heading', { name: 'There is no majority.' })).toBeVisible();
    await expect(doneSteps(each)).toHaveCount(2);
    await expect(terminal(each, 'S2')).toContainText('Crashed');
  }
  await friend.keyboard.press('Home');
  await expect(doneSteps(friend)).toHaveCount(0);
});

test.describe('on a phone', { tag: '@full' }, () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('the lab is finished with at most ten controls in view', async ({ page }) => {
    test.slow();
    await paceFrames(page, 'sparse');
    await page.goto('./#lab');
    const expectFewControls = async () => expect(await page.locator(CONTROLS).filter({ visible: true }).count()).toBeLessThanOrEqual(10);
    for (const [i, name] of ['Start', 'Write a value', 'Crash S1', 'Write a second value', 'Restart S1'].entries()) {
      await tabToAndPress(page, name);
      await expect(doneSteps(page).nth(i)).toBeAttached(SLOWLY);
      await expectFewControls();
    }
    await expect(doneSteps(page)).toHaveCount(6, SLOWLY);
    await expectFewControls();
    await page.getByRole('button', { name: 'Terminals and files' }).tap();
    await expect(page.getByRole('cell', { name: /^S1, entry 4, .*, committed$/ })).toBeInViewport();
    await expectFewControls();
  });
});

test('a new visitor repeats the raftos lab in free play', async ({ page }) => {
  test.slow();
  await doLab(await Playground.openDefault(page), defaultControls);
});

test.describe('with everything shown', () => {
  test.use({ everything: true });

  test('the raftos lab is repeated with the panels’ controls', { tag: '@full' }, async ({ page }) => {
    await doLab(await Playground.open(page), panelControls);
  });
});

/** The actions whose controls differ between the default layout and *Show everything*. */
interface Controls {
  show(playground: Playground, view: 'Terminals and files' | 'Logs'): Promise<void>;
  send(playground: Playground, request: ClientRequestForm): Promise<void>;
  crashLeader(playground: Playground, leader: string): Promise<void>;
  restart(playground: Playground, node: string): Promise<void>;
  showProperties(playground: Playground): Promise<void>;
}

const panelControls: Controls = {
  show: (playground, view) => playground.tab(view).click(),
  send: (playground, request) => playground.send(request),
  crashLeader: (playground) => playground.crashLeader.click(),
  restart: (playground, node) => playground.restart(node),
  showProperties: () => Promise.resolve(),
};

const defaultControls: Controls = {
  async show({ page }, view) {
    const [logs, views] = [page.getByRole('button', { name: 'Logs', exact: true }), page.getByRole('button', { name: 'More views' })];
    await expect(logs.or(views)).toBeVisible();
    if (await logs.isVisible()) await logs.click();
    await views.click();
    await page.getByRole('menu').getByText(view, { exact: true }).click();
    await expect(page.getByRole('menu')).toBeHidden();
  },
  async send(playground, request) {
    await playground.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { expanded: false }).click();
    await playground.send(request);
    await playground.idle();
    const open = playground.page.getByRole('group', { name: 'Your turn' }).getByRole('button', { expanded: true });
    if (await open.isVisible()) await open.click();
  },
  crashLeader: (playground, leader) => playground.takeSuggestedAction(`Crash ${leader}`),
  restart: (playground, node) => playground.takeSuggestedAction(`Restart ${node}`),
  async showProperties(playground) {
    const everything = playground.page.getByRole('switch', { name: 'Show everything', checked: false });
    await playground.waitUntilClickable(everything);
    await everything.click();
  },
};

async function doLab(playground: Playground, controls: Controls): Promise<void> {
  const { page } = playground;
  await playground.newRun({ size: 3, preset: 'raftos', seed: 1 });
  const nodes = await playground.nodes();
  expect(nodes).toEqual(['S1', 'S2', 'S3']);
  const tail = (node: string): Locator => terminal(page, node);
  const file = (node: string, name: string): Locator => page.getByRole('group', { name: `${node}${name}` });
  const entry = (node: string, value: string): Locator => page.getByRole('cell', { name: new RegExp(`^${node}, .* = ${value}`) });

  await test.step('three nodes start; all three consoles name the leader', async () => {
    await playground.elect();
    await controls.show(playground, 'Terminals and files');
    for (const node of nodes) await expect(tail(node)).toContainText(/Leader is now: S[123]/);
  });
  const old = await playground.leader();
  const survivors = await playground.others(old);
  for (const node of nodes) await expect(tail(node)).toContainText(`Leader is now: ${old}`);

  await test.step('a value is written; .log and .state_machine of each node have it', async () => {
    await controls.send(playground, { key: 'BEST_HACKATHON', value: 'HashCode 10.0' });
    await playground.cluster.agreement();
    for (const node of nodes) await expect(tail(node)).toContainText(/Applied \d+: BEST_HACKATHON = HashCode 10/);
    for (const node of nodes) {
      await expect(entry(node, 'HashCode 10.0')).toBeVisible();
      await expect(file(node, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 10.0"');
      await expect(file(node, '.storage')).toContainText('"currentTerm":');
    }
  });

  await test.step('the leader is killed; the others log no leader, then a new one', async () => {
    await controls.crashLeader(playground, old);
    await expect(tail(old)).toContainText('Crashed');
    await playground.elect();
    for (const node of survivors) {
      await expect(tail(node)).toContainText(new RegExp(`Leader is now: None.*Leader is now: (${survivors.join('|')})`, 's'));
    }
  });
  const next = await playground.leader();
  expect(survivors).toContain(next);

  await test.step('a second value is replicated to the survivors', async () => {
    await controls.send(playground, { key: 'BEST_HACKATHON', value: 'HashCode 11.0; Go register!' });
    await playground.cluster.agreement();
    for (const node of survivors) await expect(tail(node)).toContainText(/Applied \d+: BEST_HACKATHON = HashCode 11\.0; Go re/);
    for (const node of survivors) {
      await expect(file(node, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 11.0; Go register!"');
    }
    await expect(entry(old, 'HashCode 11.0')).toHaveCount(0);
  });

  await test.step('the old leader starts again, falls back to follower, and takes the new entries', async () => {
    await controls.show(playground, 'Logs');
    await controls.restart(playground, old);
    await playground.expectRole(old, 'follower');
    await playground.cluster.agreement();
    await playground.expectDicts([old], 'BEST_HACKATHON', 'HashCode 11.0; Go register!');
    await playground.expectRole(old, 'follower');
    expect((await playground.cluster.now()).nodes[old]?.term).toBe((await playground.cluster.now()).nodes[next]?.term);
    await controls.show(playground, 'Terminals and files');
    await expect(entry(old, 'HashCode 11.0; Go register!')).toBeVisible();
    await expect(file(old, '.state_machine')).toContainText('"BEST_HACKATHON": "HashCode 11.0; Go register!"');
    await expect(tail(old)).toContainText(`Leader is now: ${next}`);
  });
  await controls.showProperties(playground);
  await expect(page.getByTestId('invariants-pill')).toHaveText(/5\/5 properties hold/);
}
