/** Browser tests of the recorder. package.spec.ts runs an exported test in a fresh project. */
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { RecorderPage } from './support/recorder.ts';
import { expect, test } from './support/test.ts';

test('an action becomes a step, an assertion about it passes, and a step can be moved', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const recorder = new RecorderPage(page);
  await playground.leader();
  await recorder.start();
  await playground.takeSuggestedAction('Crash S2');
  await recorder.press('Add assertion');
  await recorder.press('no leader can commit');
  await expect(recorder.steps).toContainText(['Call the leader “old”', 'Crash “old”', 'Assert that no leader can commit']);
  await expect(page.getByTestId('verdict')).toContainText('The assertion passes in this run.');

  await recorder.press('Add a step', 'Run for 500 ms');
  await expect(recorder.steps.last()).toContainText('Run for 500 ms');
  const count = await recorder.steps.count();
  await recorder.press(`Change step ${count - 2}`, 'Move down');
  await expect(recorder.steps).toContainText(['Assert that no leader can commit', 'Crash “old”', 'Run for 500 ms']);
  await recorder.press(`Change step ${count}`, 'Move up');
  await expect(recorder.steps.last()).toContainText('Crash “old”');
  await recorder.press('Undo');
  await expect(recorder.steps.last()).toContainText('Run for 500 ms');
  await recorder.press('Redo');
  await expect(recorder.steps.last()).toContainText('Crash “old”');
});

test('a reload keeps a recording and its undo history, and so does stopping it', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordLostWrite();
  const steps = await recorder.steps.allTextContents();
  await page.reload();
  await expect(recorder.steps).toHaveText(steps);
  await recorder.press('Undo');
  await expect(recorder.steps.last()).toContainText('Assert that x = apple is absent');
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
  await page.keyboard.press('ControlOrMeta+Shift+z');
  await expect(recorder.steps).toHaveText(steps);
  await recorder.press('Stop recording');
  await expect(page.getByText('Recording stopped.').first()).toBeVisible();
  await recorder.start();
  await expect(recorder.steps).toHaveText(steps);
});

test('leaving a story returns to the recording that it interrupted', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  const steps = await recorder.steps.allTextContents();
  await page.goto('./#scenario=figure-8-overwritten');
  await recorder.press('Leave');
  await expect(recorder.steps).toHaveText(steps);
  await recorder.press('Undo');
  await expect(recorder.steps).not.toHaveCount(steps.length);
});

test('steps are edited, moved and deleted, and an invalid edit changes nothing', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  const clock = async () => Math.round((await recorder.playground.cluster.now()).time);
  await recorder.press('500 ms');
  const field = page.getByRole('textbox', { name: 'New value for 500 ms' });
  await expect(field).toHaveAttribute('autocapitalize', 'off');
  await field.fill('soon');
  await field.press('Enter');
  await expect(page.getByRole('listitem').getByRole('alert')).toContainText(/Step 3: expected .* found "soon"/);
  await expect.poll(clock).toBe(741);
  for (const name of ['JSON', 'Steps', 'Playwright']) await page.getByRole('tab', { name }).click();
  await recorder.press('Stop recording');
  await expect(field).toHaveValue('soon');
  await field.fill('100,0');
  await field.press('Enter');
  await expect.poll(clock).toBe(341);

  await recorder.press('Step 2');
  await expect.poll(clock).toBe(241);
  await page.keyboard.press('Alt+ArrowUp');
  await expect(recorder.button('Step 1')).toBeFocused();
  await expect(page.getByText('No effect. There is no leader.')).toBeVisible();
  await recorder.button('Step 1').dragTo(recorder.steps.last());
  await expect(recorder.steps).toHaveText([/^Wait/, /^Run/, /^Write/]);
  await recorder.button('Step 3').press('Delete');
  await expect(recorder.steps).toHaveCount(2);

  await recorder.press('5 nodes');
  await page.getByRole('radio', { name: '3', exact: true }).click();
  await recorder.press('Apply');
  await expect(recorder.button('3 nodes')).toBeVisible();
  await expect(recorder.steps).toHaveCount(2);

  await recorder.press('Change step 2', 'Edit as JSON');
  for (const text of ['{"crash": ', 'null', '{"crash": "S9"}']) {
    await page.getByRole('textbox', { name: 'Edit as JSON' }).fill(text);
    await recorder.press('Save');
    await expect(page.getByRole('listitem').getByRole('alert')).toContainText('Nothing was changed.');
  }
});

test('a click on a node, an entry, a value or the headline offers assertions', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  const { playground } = recorder;
  await recorder.recordWrite();
  for (const [subject, offer] of [
    [playground.node('S2'), 'a leader exists that can commit'],
    [playground.cell('S1', 2), 'x = apple is in the log of every node that is up'],
    [playground.dict('S3', 'x'), 'x is apple on every node that is up'],
    [page.getByRole('heading', { name: /is committed/ }), 'x is apple on every node that is up'],
  ] as const) {
    await recorder.press('Add assertion');
    await subject.click();
    await page.getByRole('menuitem').first().click();
    await expect(recorder.steps.last()).toHaveText(`Assert that ${offer}`);
  }
  await expect(page.getByTestId('verdict')).toContainText('All four assertions pass in this run.');
});

test('a story opens in the recorder, and plays with a new chapter', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#scenario=figure-8-overwritten');
  const recorder = new RecorderPage(page);
  await recorder.press('More', /edit the steps/);
  await recorder.press('Change step 1', 'Add a chapter text');
  await page.getByLabel('Chapter title').fill('My start');
  await page.getByLabel('What the reader sees').fill('Watch S1.');
  await recorder.press('Save');
  await page.reload();
  await expect(recorder.button('My start Watch S1.')).toBeVisible();
  await recorder.press('Stop recording');
  await recorder.playground.key('PageDown');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('Watch S1.');
});

test('unsaved forms survive other tabs, edits and a reload, and stopping saves them', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  const text = page.getByLabel('What the reader sees');
  await recorder.press('Change step 1', 'Edit as JSON');
  await page.getByRole('textbox', { name: 'Edit as JSON' }).fill('{"run": 777}');
  await recorder.press('Change step 3', 'Add a chapter text');
  await page.getByLabel('Chapter title').fill('x'.repeat(41));
  await text.fill('Watch S1.');
  await page.getByLabel('Chapter title').press('Enter');
  const error = page.getByRole('listitem').getByRole('alert');
  await expect(error).toBeInViewport({ ratio: 0.9 });
  for (const name of ['JSON', 'Steps']) await page.getByRole('tab', { name }).click();
  await expect(text).toHaveValue('Watch S1.');
  await recorder.press('Change step 2', 'Delete');
  await page.reload();
  await expect(page.getByRole('listitem').filter({ has: text })).toContainText('Run for 500 ms');

  await page.getByRole('tab', { name: 'JSON' }).click();
  await recorder.press('Stop recording');
  await expect(error).toContainText('at most 40 characters');
  await expect(error).toBeInViewport({ ratio: 0.9 });
  await page.getByLabel('Chapter title').fill('Short');
  await recorder.press('Stop recording');
  await recorder.playground.key('PageDown');
  await expect(page.getByRole('region', { name: 'Story' })).toContainText('Watch S1.');
  expect((await recorder.playground.cluster.now()).time).toBe(1277);
});

test('Back leaves a recording in one step, and Forward brings it back', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const recorder = new RecorderPage(page);
  await playground.leader();
  await recorder.start();
  await playground.takeSuggestedAction('Crash S2');
  await playground.takeSuggestedAction('Restart S2');
  await page.evaluate(() => history.back());
  await expect(recorder.button('Record')).toBeVisible();
  await page.evaluate(() => history.forward());
  await expect(recorder.steps.last()).toHaveText('Restart “old”');
});

test('the headline is shown once, and a selected leader can be partitioned and written to', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const recorder = new RecorderPage(page);
  await playground.leader();
  await recorder.start();
  await expect(page.getByRole('heading', { name: /^S2 leads/ })).toHaveCount(1);
  await playground.node('S2').click();
  await expect(page.getByTestId('inspector')).toBeVisible();
  await playground.takeSuggestedAction('Partition the leader');
  await playground.takeSuggestedAction('Write x = apple to S2');
  await expect(recorder.steps).toContainText(['Partition “old” from the rest', 'Write x = apple to “old”']);
});
