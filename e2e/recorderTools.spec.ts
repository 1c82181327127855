/** Browser tests of the recorder's JSON and Playwright tabs, of trying seeds, and of sharing a story. */
import { readFileSync } from 'node:fs';
import { fatalErrorWords } from '../src/i18n/en/failure.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { runGeneratedTest } from './support/generatedTest.ts';
import { RecorderPage } from './support/recorder.ts';
import { scriptOfChunk } from './support/scriptNames.ts';
import { expect, type Page, test } from './support/test.ts';

const elect = { until: { leader: { not: null } } };
const editorOf = (page: Page) => page.getByRole('textbox', { name: 'The scenario as JSON' });
const openTab = (page: Page, name: string) => page.getByRole('tab', { name, exact: true }).click();

async function typeScenario(page: Page, fields: object): Promise<void> {
  await openTab(page, 'JSON');
  await editorOf(page).press('ControlOrMeta+a');
  await page.keyboard.insertText(JSON.stringify({ version: 1, cluster: { nodes: ['S1', 'S2', 'S3'] }, ...fields }));
}

test('the Playwright test generated from a recorded lost write passes', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordLostWrite();
  await expect(page.getByRole('region', { name: /^Step \d+ in Playwright$/ })).toContainText('cluster.until');
  await openTab(page, 'Playwright');
  const source = (await page.getByRole('region', { name: 'The generated test' }).textContent()) ?? '';
  expect(source).toContain("test('x = apple is absent from the log of every node that is up',");
  expect(source).toContain('const old = await cluster.leader();');
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
  await runGeneratedTest(source, recorder.playground.cluster);
});

test('an invalid JSON draft keeps the run, survives a reload, and is fixed by autocomplete', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  const error = editorOf(page).getByRole('alert');
  await typeScenario(page, { cluster: { nodes: ['S1'], code: { text: '// mine' } } });
  await expect(error).toContainText('no user code');
  await recorder.press('Discard the edit');
  await expect(editorOf(page)).toContainText('{"run":500}');
  await typeScenario(page, { steps: [elect, { crash: { who: 'lea' } }] });
  await expect(error).toContainText('found "lea"');
  await page.reload();
  await expect(recorder.steps.last()).toContainText('Run for 500 ms');
  await openTab(page, 'JSON');
  await expect(page.locator('.cm-jsonError')).toHaveText('"who":"lea"');
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
  await editorOf(page).press('ControlOrMeta+End');
  for (const _ of '"}}]}') await page.keyboard.press('ArrowLeft');
  await page.keyboard.type('d');
  await page.getByRole('option', { name: 'leader' }).click();
  await openTab(page, 'Steps');
  await expect(recorder.steps.last()).toContainText('Crash the leader');
  await recorder.press('Undo');
  await openTab(page, 'JSON');
  await expect(editorOf(page)).toContainText('{"run":500}');
});

test('trying seeds can be cancelled, and opens a seed that fails', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  await typeScenario(page, { steps: [elect, { expect: { leader: 'S2' } }] });
  await openTab(page, 'Steps');
  await expect(recorder.steps.last()).toContainText('S2');
  // Both clicks happen in one task, so the worker can't finish in between.
  await recorder.button('Try 200 seeds').evaluate(async (button: HTMLElement) => {
    button.click();
    await Promise.resolve();
    button.click();
  });
  await expect(page.getByText('Stopped after 0 seeds.')).toBeVisible();
  await recorder.press('Try 200 seeds');
  await recorder.press(/^Open seed \d+$/);
  await expect(page.getByRole('heading', { name: /fails\.$/ })).toBeVisible();
  await expect(page.getByText(/^Step 2 fails with \d+ seeds\.$/)).toBeVisible();
  await recorder.press('Add a step', 'Run for 500 ms');
  await expect(page.getByText(/of 200 seeds/)).toBeHidden();
});

test('the result of trying seeds outlasts a change of tab, and offers a wait', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  await typeScenario(page, { steps: [{ run: 190 }, { expect: elect.until }] });
  await openTab(page, 'Steps');
  await expect(recorder.steps).toHaveCount(2);
  await recorder.press('Try 200 seeds');
  await openTab(page, 'Playwright');
  await openTab(page, 'Steps');
  await page.locator('[aria-live]', { hasText: 'If step 2 waits until it’s true, it passes with all 200 seeds.' }).waitFor();
  await recorder.press('Add the wait');
  await page.getByText('Every assertion passes with seeds 1 to 200.').waitFor();
});

test('the seeds and the JSON tab explain a failed download in their own place', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  for (const script of ['_virtual_sandboxScript', 'JsonTab']) await page.route(await scriptOfChunk(script), (route) => route.abort());
  await recorder.recordWrite();
  await recorder.press('Try 200 seeds');
  await expect.soft(page.getByRole('status').filter({ hasText: 'seeds couldn’t be run' }).first()).toContainText(fatalErrorWords.missing);
  await openTab(page, 'JSON');
  await expect(page.getByRole('alert', { name: 'JSON failed' })).toContainText(fatalErrorWords.missing);
});

test('a shared recording opens as a story with its chapters and assertions', { tag: '@full' }, async ({ page }) => {
  const recorder = new RecorderPage(page);
  await recorder.recordWrite();
  const story = {
    name: 'Week three',
    steps: [elect, { expect: { time: { atMost: 1 } } }],
    chapters: [{ name: 'Somebody wins', text: 'Watch the timers.' }],
  };
  await typeScenario(page, story);
  await expect(page.getByRole('banner')).toContainText('Week three');
  await recorder.press('Share');
  const link = await page.getByRole('dialog').getByRole('textbox').first().inputValue();
  await page.reload();
  await expect(recorder.steps).toHaveCount(2);

  await page.goto('about:blank');
  await page.goto(link);
  await recorder.playground.idle();
  await expect(page.getByRole('banner')).toContainText('Week three');
  await expect(recorder.button('Stop recording')).toBeHidden();
  expect((await recorder.playground.cluster.now()).event).toBe(0);
  await expect(recorder.playground.cluster.playToEnd()).rejects.toThrow('step 2 of 2');
  await expect(recorder.playground.headline).toContainText('The assertion in step 2 fails.');
  await expect(page.getByText('Watch the timers.').first()).toBeVisible();
  await page.keyboard.press('ControlOrMeta+k');
  await page.getByRole('combobox').fill('download scenario');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page
      .getByRole('option', { name: /^Download.*scenario/ })
      .first()
      .click(),
  ]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject(story);
});
