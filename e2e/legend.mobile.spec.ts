/** Browser tests of the legend on a phone, where it numbers the symbols and lists their descriptions. */
import { assertDefined } from '../src/base/assert.ts';
import { helpWords } from '../src/i18n/en/helpWords.ts';
import { accessibilityViolations } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

test('the legend leaves the stage visible, and a tap on a link offers to cut it', async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  const stage = assertDefined(await page.locator('[data-part=stage]').boundingBox(), 'the stage’s box');
  await page.getByRole('button', { name: 'Help', exact: true }).tap();
  const legend = page.getByRole('dialog', { name: helpWords.marksTitle });
  const symbols = ['term', 'leader', 'timer', 'reply', 'link', 'time'] as const;
  await expect(legend.getByRole('listitem')).toHaveText(symbols.map((symbol, i) => `${i + 1}${helpWords.marks[symbol].join(' ')}`));
  await expect(legend.locator('> span')).toHaveText(symbols.map((_, i) => String(i + 1)));
  expect((await legend.getByRole('list').boundingBox())?.y).toBeGreaterThanOrEqual(stage.y + stage.height);
  expect(await accessibilityViolations(page, '[role=dialog]')).toEqual([]);

  const end = assertDefined(await legend.locator('circle').nth(symbols.indexOf('link')).boundingBox(), 'the end of the link’s line');
  await page.touchscreen.tap(end.x + end.width / 2, end.y + end.height / 2);
  await expect(legend).toBeHidden();
  await expect(page.getByRole('button', { name: 'Cut both ways' })).toBeVisible();
});
