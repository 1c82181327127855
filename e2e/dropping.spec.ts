/** Browser tests of dragging a file onto the page. They use the DevTools protocol, so that the browser decides where the file lands. */
import { writeFile } from 'node:fs/promises';
import { appWords } from '../src/i18n/en/appWords.ts';
import { Playground } from './support/playground.ts';
import { expect, type Page, test } from './support/test.ts';

async function startDragging(page: Page) {
  const file = test.info().outputPath('dropped.json');
  await writeFile(file, JSON.stringify({ version: 1, cluster: { nodes: ['A', 'B', 'C'] }, steps: [] }));
  const browser = await page.context().newCDPSession(page);
  return (type: 'dragEnter' | 'dragOver' | 'drop' | 'dragCancel', x: number) =>
    browser.send('Input.dispatchDragEvent', { type, x, y: 500, data: { items: [], files: [file], dragOperationsMask: 1 } });
}

test('a file opens if it is dropped beside an open popover', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await playground.key('n');
  await expect(page.getByRole('dialog', { name: 'New run' })).toBeVisible();
  const drag = await startDragging(page);
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const) await drag(type, 1100);
  await expect(page.getByTestId('node-A')).toBeVisible();
});

test('a file opens if it is dropped the moment that it reaches another element', { tag: '@full' }, async ({ page }) => {
  await (await Playground.openDefault(page)).elect();
  const drag = await startDragging(page);
  for (const type of ['dragEnter', 'dragOver'] as const) await drag(type, 100);
  await expect(page.getByText(appWords.drop)).toBeVisible();
  await drag('drop', 1100);
  await expect(page.getByTestId('node-A')).toBeVisible();
  await expect(page.getByText(appWords.drop)).toBeHidden();
});

test('the hint to drop a file disappears when the file leaves the window', { tag: '@full' }, async ({ page }) => {
  await (await Playground.openDefault(page)).elect();
  const drag = await startDragging(page);
  await drag('dragEnter', 100);
  for (const x of [100, 700, 1100]) await drag('dragOver', x);
  await expect(page.getByText(appWords.drop)).toBeVisible();
  await drag('dragOver', -10);
  await expect(page.getByText(appWords.drop)).toBeHidden();
});
