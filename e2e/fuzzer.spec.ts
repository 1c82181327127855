import { readFileSync } from 'node:fs';
import { accessibilityViolations } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { RecorderPage } from './support/recorder.ts';
import { expect, test } from './support/test.ts';
import { builtInRaftLineOf, EditorPageObject } from './support/editorPage.ts';
import { fuzzWords } from '../src/i18n/en/fuzzWords.ts';
import { editorWords } from '../src/i18n/en/editorWords.ts';

test.use({ everything: true });

test.describe('a new visitor', () => {
  test.use({ everything: false });

  test('fuzzes a known bug, and is shown the failing run', async ({ page }) => {
    const playground = await Playground.openDefault(page);
    await playground.find('fuzzing', /^Fuzz test/);
    const panel = page.getByTestId('hunt');
    await panel.getByRole('radio', { name: 'A known bug' }).click();
    await panel.getByLabel('Bug').selectOption('votes-blindly');
    await panel.getByRole('button', { name: 'Start the fuzz test' }).click();
    await expect(panel.getByRole('button', { name: 'Test again' })).toBeVisible({ timeout: 60_000 });
    await expect(panel.getByRole('heading')).toContainText('leads without the committed entry');
    await expect(panel).toContainText(fuzzWords.find.notShown);
    await panel.getByRole('button', { name: 'Show it' }).click();
    await expect(panel).not.toContainText(fuzzWords.find.notShown);
    await expect.poll(async () => JSON.stringify((await playground.cluster.now()).violations)).toMatch(/Leader ?Completeness/i);
    await playground.idle();
    await expect(panel.getByRole('button', { name: 'Play it' })).toBeVisible();
    await expect(playground.node('S1').locator('[data-mark=squares]')).toBeVisible();
  });

  test('records a counterexample without progress as a test that fails', { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 1280, height: 720 });
    const playground = await Playground.openDefault(page);
    const recorder = new RecorderPage(page);
    await playground.find('fuzzing', /^Fuzz test/);
    await page.getByRole('radio', { name: 'A known bug' }).click();
    await page.getByTestId('hunt').getByLabel('Bug').selectOption('drops-stale-pre-votes');
    await recorder.press('Start the fuzz test');
    await expect(recorder.button('Test again')).toBeVisible({ timeout: 60_000 });
    await recorder.press('Show it');
    await recorder.start();
    await expect(page.getByText('Expected a leader that can commit, but there is none.').first()).toBeVisible();
    await recorder.press('Timeline');
    await expect(recorder.button(/^Playwright test/)).toBeInViewport({ ratio: 1 });
  });
});

test('fuzzing finds a known bug, and its run opens with the mistake, without it, and side by side', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  const pill = page.getByTestId('invariants-pill').first();
  await playground.find('fuzzing', /^Fuzz test/);
  const panel = page.getByTestId('hunt');
  const button = (name: string | RegExp) => panel.getByRole('button', { name });

  await panel.getByRole('radio', { name: 'Plain Raft' }).click();
  await panel.getByLabel('freezes').uncheck();
  await button('Start the fuzz test').click();
  await expect(panel.getByRole('row', { name: /^Scripts/ })).toBeVisible();
  await button('Cancel').click();
  await expect(panel.getByRole('heading')).toHaveText(/^Cancelled after \d+ runs?\. None had failed\.$/);
  await expect(panel.getByRole('code')).toContainText('--faults crashes,partitions,');
  await button('Test again').click();
  await button('Cancel').click();

  await button('Change').click();
  await panel.getByLabel('freezes').check();
  await panel.getByRole('radio', { name: 'A known bug' }).click();
  await panel.getByLabel('Bug').selectOption('votes-blindly');
  await button('Start the fuzz test').click();
  await expect(button('Test again')).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByRole('heading')).toContainText('leads without the committed entry');
  // The stage keeps the user's run until they click Show it.
  await expect(pill).toContainText('hold');

  await button('Show it').click();
  await expect(pill).toContainText('Leader Completeness');
  await button(/should refuse its vote here/).click();
  await expect(pill).toContainText('hold');

  await button('Without the mistake').click();
  await expect(button('With the mistake')).toBeVisible();
  await playground.idle();
  await expect(pill).toContainText('hold');

  await button('Keep').click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: /scenario/ }).click()]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ cluster: { bugs: ['votes-blindly'] } });
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  const copied = () => page.evaluate(() => navigator.clipboard.readText());
  for (const [name, text] of [
    ['Copy as a Playwright test', /test\(.*votes-blindly/s],
    ['Copy a link', /^http.*#/],
  ] as const) {
    await button('Keep').click();
    await page.getByRole('menuitem', { name }).click();
    await expect.poll(copied).toMatch(text);
  }

  await button('Compare both').click();
  await expect(page.getByTestId('invariants-pill')).toHaveText([/Leader Completeness/, /hold|5\/5/]);
  await page.getByRole('button', { name: 'Leave' }).click();
  await button('Back to my run').click();
  await expect(page.getByRole('button', { name: /^bug on: / })).toBeHidden();
  expect(await playground.nodes()).toHaveLength(5);
  await page.goto(await copied());
  await expect(pill).toContainText('Leader Completeness');
});

/** A fuzzing round's budget, enough to find the broken line. It counts events, so it doesn't depend on the machine's speed. */
const HUNT_EVENTS = 20_000;

test('a reload of the replay by the correct rules fuzzes the broken code again', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const desk = await EditorPageObject.open(page, HUNT_EVENTS);
  const column = page.getByTestId('found');
  await desk.change('isFree && isUpToDate', 'isFree && true');
  await page.getByRole('button', { name: /^Found in the background/ }).click({ timeout: 60_000 });
  await column.getByRole('button', { name: 'Without the mistake' }).click();
  await expect(page.getByTestId('who-runs')).toHaveText('No node runs this.');
  await desk.playground.idle();
  await page.reload();
  await expect(column).toBeVisible();
  expect(await column.textContent()).not.toContain(fuzzWords.background.nothing);
  await expect(column).toContainText(`Your line ${builtInRaftLineOf('isFree && isUpToDate')} did it.`, { timeout: 60_000 });
  await expect(page.getByTestId('who-runs')).toHaveText('No node runs this.');
});

test('the background fuzzer names the broken line, and says when it is fixed', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const desk = await EditorPageObject.open(page, HUNT_EVENTS);
  await desk.toFirstLeader();
  const status = page.getByTestId('hunt-status');
  const column = page.getByTestId('found');
  const button = (name: string | RegExp) => column.getByRole('button', { name });
  await desk.change('isFree && isUpToDate', 'isFree && true');
  const alarm = page.getByRole('region', { name: 'Cluster' }).getByRole('button', { name: 'A random run fails' });
  await expect(alarm).toBeVisible({ timeout: 60_000 });
  await expect(alarm).toHaveAccessibleDescription(/Leader Completeness/);
  expect(await desk.playground.nodes()).toHaveLength(5);

  await alarm.click();
  await expect(page.getByTestId('invariants-pill')).toContainText('Leader Completeness');
  await button('Close').click();
  await expect(column).toBeHidden();
  await expect(desk.playground.node('S5')).toBeVisible();
  await status.getByRole('button').click();
  await expect(column).toContainText(`Your line ${builtInRaftLineOf('isFree && isUpToDate')} did it.`);
  await expect(desk.text.locator('.cm-tone-blamed').first()).toContainText('isFree && true');
  await expect(page.getByTestId('invariants-pill')).toContainText('Leader Completeness');
  expect(await accessibilityViolations(page, '[data-testid=found]')).toEqual([]);
  await button('Keep as a test').click();
  await button('Without the mistake').click();
  await expect(page.getByTestId('invariants-pill')).toContainText('hold');
  await button('Compare both').click();
  await expect(page.getByTestId('invariants-pill')).toHaveText([/Leader Completeness/, /hold|5\/5/]);
  await page.getByRole('button', { name: 'Leave' }).click();

  await desk.beforeAnyCheck(async () => {
    await desk.retype('isFree && true', 'isFree && true && true');
    await expect(column).toHaveAttribute('data-stale');
  });
  await expect(column).toContainText(fuzzWords.background.still);
  await desk.change('true && true', 'isUpToDate');
  await expect(column.getByRole('heading')).toHaveText('Fixed');

  // "Fixed" applies only to the source that was checked, so the next edit clears it.
  await desk.beforeAnyCheck(async () => {
    await desk.retype('isFree && isUpToDate', 'isFree && true');
    await expect(column).not.toContainText('Fixed');
  });
  await expect(column).toContainText(`Your line ${builtInRaftLineOf('isFree && isUpToDate')} did it.`, { timeout: 60_000 });
  await desk.change('isFree && true', 'isFree && isUpToDate');
  await expect(column.getByRole('heading')).toHaveText('Fixed');
  await expect(button('Kept as a test')).toBeVisible();
  await button('Back to my run').click();
  await expect(desk.whoRuns).toHaveText(editorWords.who.run(['S1', 'S2', 'S3', 'S4', 'S5'], 5));
  await expect(status).toContainText(/\d runs in the background: no failure/);
  await desk.beforeAnyCheck(async () => {
    await desk.retype('isFree && isUpToDate', 'isFree');
    await expect(status).not.toContainText('no failure');
  });
});

test('a counterexample without progress opens at the suspected line, not at its last event', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const desk = await EditorPageObject.open(page, HUNT_EVENTS);
  await desk.toFirstLeader();
  await desk.change(String.raw`node.leaderId = from;\n  node.resetElectionTimer();`, 'node.leaderId = from;');
  await page.keyboard.press('ControlOrMeta+Home');
  await page.getByRole('button', { name: 'A random run fails' }).click({ timeout: 60_000 });
  await expect(page.getByTestId('found')).toContainText('onAppendEntries');
  await expect(desk.text.locator('.cm-line', { hasText: 'node.leaderId = from;' })).toBeInViewport();
});
