import { readFileSync } from 'node:fs';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';

test('a hunt finds a bug of the zoo, and its run opens with the mistake, without it, and side by side', async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  const pill = page.getByTestId('invariants-pill').first();
  await playground.find('fuzzing', /^Hunt for a bug/);
  const panel = page.getByTestId('hunt');
  const button = (name: string | RegExp) => panel.getByRole('button', { name });

  await panel.getByRole('radio', { name: 'Plain Raft' }).click();
  await button('Start the hunt').click();
  await expect(panel.getByRole('row', { name: /^Stories/ })).toBeVisible();
  await button('Cancel').click();
  await expect(panel.getByRole('heading')).toHaveText(/^Cancelled after \d+ runs?\. Nothing had broken\.$/);

  await button('Change').click();
  await panel.getByRole('radio', { name: 'A bug of the zoo' }).click();
  await panel.getByLabel('Bug').selectOption('votes-blindly');
  await button('Start the hunt').click();
  await expect(button('Hunt again')).toBeVisible({ timeout: 60_000 });
  await expect(panel.getByRole('heading')).toContainText('leads without the committed entry');
  // The stage is the reader's until they ask.
  await expect(pill).toContainText('hold');

  await button('Show it').click();
  await expect(pill).toContainText('Leader Completeness');
  await button(/refuses its vote here/).click();
  await expect(pill).toContainText('hold');

  await button('Without the mistake').click();
  await expect(button('With the mistake')).toBeVisible();
  await playground.idle();
  await expect(pill).toContainText('hold');

  await button('Keep').click();
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('menuitem', { name: /scenario/ }).click()]);
  expect(JSON.parse(readFileSync(await download.path(), 'utf8'))).toMatchObject({ cluster: { bugs: ['votes-blindly'] } });

  await button('Side by side').click();
  await expect(page.getByTestId('invariants-pill')).toHaveText([/Leader Completeness/, /hold|5\/5/]);
  await page.getByRole('button', { name: 'Close the comparison' }).click();
  await button('Back to my run').click();
  await expect(page.getByRole('button', { name: /^bug on: / })).toBeHidden();
  expect(await playground.nodes()).toHaveLength(5);
});
