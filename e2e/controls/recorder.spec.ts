/** Journeys through the recorder's editing controls. */
import { readFileSync } from 'node:fs';
import { RecorderPage } from '../support/recorder.ts';
import { expect, test } from '../support/test.ts';

test('a recording gets another seed, name, node and chapter, and is saved as a test', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();

  await test.step('an assertion from a node’s menu', async () => {
    await recorder.press('Add assertion');
    await recorder.press('Cancel');
    await expect(recorder.steps).toHaveCount(3);
    await recorder.press('Add assertion');
    await page.getByRole('region', { name: 'Add assertion' }).getByRole('button', { name: 'S2', exact: true }).click();
    await page.getByRole('menuitem', { name: 'the leader is S2' }).click();
    await expect(page.getByTestId('verdict')).toContainText('The assertion passes in this run.');
  });

  await test.step('another node fails it, and the verdict leads to the step', async () => {
    await recorder.steps.last().getByRole('button', { name: 'S2' }).click();
    await page.keyboard.type('S4\n');
    await expect(recorder.steps.last()).toContainText('S4');
    await recorder.press('Step 1');
    await page.getByRole('tab', { name: 'Playwright' }).click();
    await recorder.press('Show step 4');
    await expect(page.locator('li[aria-current=step]')).toHaveAttribute('data-status', 'fails');
    await recorder.press('Delete');
    await expect(recorder.steps).toHaveCount(3);
    await recorder.press('the leader', 'S2');
    await expect(recorder.steps.nth(1)).toContainText('Write x = apple to S2');
  });

  await test.step('a chapter is edited and deleted', async () => {
    await recorder.press('Change step 1', 'Add a chapter text');
    await page.getByLabel('Chapter title').fill('Election');
    for (const [text, action, shown] of [
      ['One.', 'Save', 'One.'],
      ['Two.', 'Save', 'Two.'],
      ['Three.', 'Cancel', 'Two.'],
    ] as const) {
      await page.getByLabel('What the reader sees').fill(text);
      await recorder.press(action);
      await recorder.press(`Election ${shown}`);
    }
    await recorder.press('Delete the chapter');
    await expect(page.getByLabel('Chapter title')).toBeHidden();
    await expect(recorder.button('Election Two.')).toBeHidden();
  });

  await test.step('leaving a field saves it, and both buttons download the test', async () => {
    await recorder.press(/^seed \d+$/);
    await page.getByRole('textbox', { name: 'New value' }).fill('77');
    await recorder.press('unnamed');
    await page.getByRole('textbox', { name: 'New value for unnamed' }).fill('My write');
    await page.keyboard.press('Tab');
    await expect(page.getByRole('banner')).toContainText('My write');
    for (const name of [/^Playwright test/, 'Download']) {
      const [download] = await Promise.all([page.waitForEvent('download'), recorder.press(name)]);
      expect(download.suggestedFilename()).toMatch(/^my-write.*\.spec\.ts$/);
      expect(readFileSync(await download.path(), 'utf8')).toMatch(/test\('My write'.*seed: 77/s);
    }
  });
});

test('a long recording has pages, and a phone undoes, redoes and stops from its menu', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();

  await test.step('JSON completes a key and a node', async () => {
    await page.getByRole('tab', { name: 'JSON' }).click();
    await page.getByRole('textbox', { name: 'The scenario as JSON' }).press('ControlOrMeta+a');
    await page.keyboard.insertText(`{"version":1,"cluster":{"nodes":["Ann","Bob"]},"steps":[${'{"run":1},'.repeat(200)}\n{}]}`);
    for (const _ of '}]}') await page.keyboard.press('ArrowLeft');
    for (const name of ['crash', 'Bob']) {
      await page.keyboard.type(`"${name.slice(0, 2)}`);
      await page.getByRole('option', { name, exact: true }).click();
    }
    await page.getByRole('tab', { name: 'Steps' }).click();
    await expect(recorder.steps).toHaveText(['Crash Bob']);
  });

  await page.getByText('Earlier steps').click();
  await expect(recorder.steps).toHaveCount(200);
  await page.getByText('Later steps').click();
  await expect(recorder.steps).toHaveText(['Crash Bob']);

  await recorder.press('Add a step', 'Run for 500 ms');
  await page.setViewportSize({ width: 390, height: 844 });
  await recorder.press('Steps');
  await recorder.press('More', 'Undo');
  await expect(recorder.steps).toHaveCount(1);
  await recorder.press('More', 'Redo');
  await expect(recorder.steps).toHaveCount(2);
  await recorder.press('More', 'Stop recording');
  await expect(recorder.steps).toHaveCount(0);
  await expect(recorder.playground.node('Bob')).toBeVisible();
});
