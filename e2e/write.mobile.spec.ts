/** Browser tests of the "Write Raft" code editor on a phone-sized screen. */
import { accessibilityViolations } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';
import { builtInRaftLineOf, EditorPageObject } from './support/editorPage.ts';

test.use({ everything: true });

test('tapping an executed line edits it, and the full source shows the edit', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.prepare(page);
  await Playground.openDefault(page);
  await page.getByRole('button', { name: 'Explore' }).tap();
  await page.getByRole('button', { name: 'Edit a finished Raft' }).tap();
  await desk.settle();
  const line = builtInRaftLineOf('term <= node');
  await page.getByRole('list', { name: 'The lines that ran' }).getByTitle(`Change line ${line}`).tap();
  const field = page.getByRole('textbox', { name: `Line ${line}` });
  await field.fill('if (term < node.currentTerm) return');
  await page.getByRole('group', { name: 'Signs and fields' }).getByRole('button', { name: ';' }).tap();
  await expect(field).toHaveValue('if (term < node.currentTerm) return;');
  await expect(field).toBeFocused();
  expect(await accessibilityViolations(page)).toEqual([]);
  await page.getByRole('button', { name: 'Done' }).tap();
  await expect(desk.strip).toContainText('One Vote');
  const fuzzerStatus = await page.getByTestId('hunt-status').boundingBox();
  expect(fuzzerStatus?.width, 'room for the fuzzer’s status').toBeGreaterThan(300);
  await page.getByRole('button', { name: 'Show the whole text' }).tap();
  await expect(desk.text).toContainText('  if (term < node.currentTerm) return;');

  // The extra keys also type into the whole text, for as long as it has the focus.
  const keys = page.getByRole('group', { name: 'Signs and fields' });
  await desk.retype('term < node.currentTerm', 'term < +');
  await keys.getByRole('button', { name: 'node.commitIndex' }).tap();
  await expect(desk.text).toContainText('if (term < +node.commitIndex) return;');
  await page.getByRole('button', { name: /^Show the stage/ }).tap();
  await expect(keys).toBeHidden();
});

test('a failed test replays above its explanation, and opening the code keeps the top bar in view', { tag: '@full' }, async ({ page }) => {
  const { playground } = await EditorPageObject.prepare(page);
  await page.goto('./#write=repair');
  await page.getByRole('button', { name: 'Replay test' }).tap();
  await expect(page.getByRole('heading', { name: 'S2’s log holds a1, b1 and x.' })).toBeVisible({ timeout: 60_000 });
  await expect(page.getByText('Expected', { exact: true })).toBeInViewport();
  await page.getByRole('button', { name: 'Code', exact: true }).tap();
  await expect(page.locator('.cm-content')).toBeFocused();
  await playground.idle();
  await expect(page.getByRole('banner')).toBeInViewport({ ratio: 1 });
});
