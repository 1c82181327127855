import { expect, test, type Page } from './support/test.ts';
import { experimentHash, createExperimentInput } from '../src/session/experiments/experimentInput.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { ExperimentsPageObject, smallExperiment } from './support/experimentsPage.ts';
import { FreePlayPage } from './support/freePlayPage.ts';
import { Fingers } from './support/fingers.ts';
import { Playground } from './support/playground.ts';

/** Shows a tab of the side panel in place of the stage, or the stage again. */
async function view(page: Page, name: string): Promise<void> {
  const close = page.getByRole('button', { name: 'Close the side panel' });
  if (name === 'Stage') return close.tap();
  if (!(await close.isVisible())) await page.getByTitle(/^Open the side panel/).tap();
  await page.getByTitle('Views', { exact: true }).tap();
  await page.getByRole('menuitem', { name: new RegExp(`${name}$`) }).tap();
}

async function noSidewaysScroll(page: Page): Promise<void> {
  const [content, window] = await page.evaluate(() => [document.documentElement.scrollWidth, innerWidth]);
  expect(content).toBeLessThanOrEqual(window ?? 0);
}

test('a write reaches every node, and the logs, inspector, timeline and What if fit the screen’s width', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const leader = await playground.elect();
  await page.getByRole('button', { name: 'Write something else' }).tap();
  await playground.send({ key: 'x', value: '1' });
  await playground.key('Escape');
  await view(page, 'Logs');
  await playground.cluster.agreement();
  for (const node of await playground.nodes()) await expect(playground.dict(node, 'x')).toHaveText('1');
  await noSidewaysScroll(page);
  await playground.cell(leader, 2).tap();
  await expect(playground.inspector).toContainText('x = 1');
  await noSidewaysScroll(page);
  await view(page, 'Timeline');
  await expect(page.getByRole('group', { name: 'Timeline' })).toBeVisible();
  await noSidewaysScroll(page);

  await view(page, 'Stage');
  await playground.node(leader).tap();
  const whatIf = playground.inspector.getByTestId('what-if');
  await whatIf.getByRole('radio', { name: 'crashed' }).tap();
  await expect(whatIf.getByRole('heading', { name: `What if ${leader} crashed now?` })).toBeVisible();
  await noSidewaysScroll(page);
});

test('the leader is crashed by touch, and another is elected', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const hasLeader = async () => /^S\d leads term \d+\.$/.test(await playground.headline.innerText());
  await playground.find('1x', /^Speed/);
  await playground.key('ArrowRight');
  await playground.playUntil(hasLeader);
  const leader = (await playground.headline.innerText()).slice(0, 2);
  await noSidewaysScroll(page);
  const crash = page.getByRole('button', { name: `Crash ${leader}` });
  await playground.waitUntilClickable(crash);
  await crash.tap();
  await playground.idle();
  await expect(playground.node(leader)).toHaveAccessibleName(/, down\b/);
  await playground.playUntil(hasLeader);
  await expect(playground.headline).not.toContainText(`${leader} leads`);
});

test('a long press opens a node’s menu, a tap moves the playhead, and the timeline opens Why', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const leader = await playground.elect();
  const { x, y } = await playground.positionOf(leader);
  const fingers = await Fingers.on(page);
  await fingers.press({ x, y });
  const menu = page.getByRole('menu', { name: `Actions on ${leader}` });
  await expect(menu).toBeVisible();
  await fingers.liftAll();
  await menu.getByRole('menuitem', { name: 'Freeze' }).tap();
  await expect(playground.node(leader)).toHaveAccessibleName(/frozen leader/);

  const strip = page.getByRole('slider', { name: 'Playhead' });
  const box = await strip.boundingBox();
  if (box === null) throw new Error('There is no strip.');
  await page.touchscreen.tap(box.x + 20, box.y + box.height / 2);
  await playground.idle();
  await expect(playground.headline).toContainText('No node leads');
  await view(page, 'Timeline');
  await page.getByRole('button', { name: 'Step forward' }).tap();
  await page.getByRole('group', { name: 'What just happened' }).getByRole('button', { name: /^Why/ }).tap();
  await expect(playground.inspector).toBeVisible();
});

test('touch targets are at least 44 px high in every view, and axe finds nothing', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  for (const name of ['Logs', 'Timeline', 'Stage', 'Why']) {
    if (name === 'Why') await playground.node('S1').tap();
    else await view(page, name);
    // The timeline loads on demand, and would be measured before its lanes exist.
    if (name === 'Timeline') await expect(page.getByRole('button', { name: 'S1, follower in term 1' })).toBeVisible();
    await playground.idle();
    const small = await page.locator('button:visible, select:visible, input:visible').evaluateAll((elements) =>
      elements
        .filter((element) => element.tabIndex >= 0)
        .map((element) => ({ element, box: element.getBoundingClientRect(), after: getComputedStyle(element, '::after') }))
        // A small button may enlarge its touch target with ::after.
        .filter(({ box, after }) => Math.max(box.height, Number.parseFloat(after.height) || 0) < 43.5 && box.width > 0)
        .map(({ element, box }) => `${element.getAttribute('aria-label') ?? element.textContent} is ${Math.round(box.height)} px high`),
    );
    expect(small, name).toEqual([]);
    expect(await accessibilityViolationsInBothThemes(page), name).toEqual([]);
  }
});

test('a link to a line of imported logs opens the log files in place of the nodes', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  const led = (node: string): string => `@raft {"n":"${node}","role":"leader","term":1}\n`;
  await new ExperimentsPageObject(page).dropFile('two.log', led('S1') + led('S2'));
  await page.getByRole('region', { name: 'Result of the checks' }).getByRole('button', { name: 'two.log:1' }).tap();
  await expect(page.getByRole('option', { selected: true })).toContainText('S1');
  await page.getByRole('button', { name: 'Log files' }).tap();
  await page.getByRole('menuitem', { name: 'Timeline' }).tap();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
  await expect(page.getByRole('group', { name: 'The nodes over time' })).toBeInViewport();
  await page.getByRole('button', { name: 'Close the side panel' }).tap();
  await expect(page.getByRole('img', { name: 'S1, leader, term 1' })).toBeInViewport();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
});

test('an experiment’s inputs collapse to a summary, and tapping a trial shows its run', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, `./${experimentHash(createExperimentInput(smallExperiment))}`);
  const desk = new ExperimentsPageObject(page);
  await desk.waitForResult();
  await expect(page.getByRole('textbox', { name: 'round trip' })).toBeHidden();
  await expect(page.getByText('round trip 20 ms', { exact: true })).toBeVisible();
  await page.getByText('Your numbers').tap();
  await expect(page.getByRole('textbox', { name: 'round trip' })).toHaveValue('20 ms');
  await page.getByRole('dialog').getByRole('button', { name: 'Close' }).tap();
  const { width = 0, height = 0 } = (await desk.plot.boundingBox()) ?? {};
  await desk.plot.tap({ position: { x: 0.83 * width, y: 0.5 * height } });
  await expect(desk.run.getByText('of 60 at 1,000 ms')).toBeInViewport();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
});

test('a notice stays above the prompt of the tool that cuts links', { tag: '@full' }, async ({ page }) => {
  const playground = await FreePlayPage.open(page, { nodes: 3, seed: 7 });
  await playground.cluster.leader();
  for (const key of ['a', 'x']) await playground.key(key);
  const notice = await page.getByRole('listitem').filter({ hasText: 'is outside the configuration' }).boundingBox();
  const cancel = await page.getByRole('button', { name: 'Cancel' }).boundingBox();
  expect((notice?.y ?? NaN) + (notice?.height ?? NaN)).toBeLessThanOrEqual(cancel?.y ?? NaN);
});

test('a narrow log cell shows a client’s sequence number whole or not at all', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await page.getByRole('button', { name: 'More', exact: true }).tap();
  await page.getByRole('menuitem', { name: 'Add client…' }).tap();
  await page.getByRole('dialog', { name: 'Add a client' }).getByRole('button', { name: 'Add client' }).tap();
  await playground.cluster.run(5000);
  await view(page, 'Logs');
  const label = page.getByText(/^t\d #\d\d$/).first();
  await expect(label).toBeAttached();
  expect(await label.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});
