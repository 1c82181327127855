/** Browser tests of comparisons: built-in ones, which are told as stories, and those that the user starts. */
import { readFile } from 'node:fs/promises';
import { expect, type Locator, type Page, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { visibleControls } from './support/controls.ts';
import { Playground } from './support/playground.ts';
import { RecorderPage } from './support/recorder.ts';

const side = (page: Page, letter: 'A' | 'B'): Locator => page.getByRole('region', { name: `Cluster ${letter}, ` });
const metric = (page: Page, label: string): Locator => page.getByRole('row', { name: label }).getByRole('cell');
const column = (page: Page): Locator => page.getByRole('region', { name: 'Comparison' });
const downNode = (page: Page, letter: 'A' | 'B'): Locator => side(page, letter).getByRole('button', { name: /, down\b/ });

/** Opens a built-in comparison and goes to its end. */
async function openAtEnd(page: Page, id: string): Promise<Playground> {
  const playground = await Playground.openDefault(page, `./#comparison=${id}`);
  await expect(side(page, 'B')).toBeVisible();
  await playground.idle();
  await playground.key('End');
  await playground.idle();
  return playground;
}

/** Switches an option in the Compare dialog, and starts the comparison. */
async function compareWith(page: Page, playground: Playground, option: string): Promise<void> {
  await playground.key('v');
  const dialog = page.getByRole('dialog', { name: 'Compare with a second cluster' });
  await dialog.getByRole('switch', { name: option }).click();
  await dialog.getByRole('button', { name: 'Compare', exact: true }).click();
  await expect(column(page)).toContainText(new RegExp(`What differs: .*${option}`));
  await playground.idle();
}

test('a built-in comparison shows its chapter, both clusters and the metrics that differ; the user starts another', async ({ page }) => {
  const playground = await openAtEnd(page, 'backtracking');
  await expect(column(page)).toContainText('One goes back 2 steps, the other 24');
  await expect(side(page, 'A').getByRole('heading', { name: 'Fast backtracking off' })).toBeVisible();
  await expect(side(page, 'B').getByRole('heading', { name: 'Fast backtracking on' })).toBeVisible();
  await expect(metric(page, 'nextIndex backoffs')).toHaveText(['24', '2']);
  await expect(metric(page, 'Highest term')).toHaveCount(0);
  expect((await visibleControls(page)).slice(18)).toEqual([]);
  await page.getByRole('button', { name: 'All metrics' }).click();
  await expect(metric(page, 'Highest term')).toHaveText(['5', '5']);
  // Both clusters go back together, and they were the same before the first refusal.
  await playground.key('Home');
  await playground.idle();
  await expect(metric(page, 'nextIndex backoffs')).toHaveText(['0', '0']);
  await page.getByRole('button', { name: 'Leave' }).click();
  await expect(side(page, 'A')).toBeHidden();
  await expect(page.getByRole('region', { name: 'Cluster' })).toBeVisible();

  await compareWith(page, playground, 'PreVote');
  await expect(side(page, 'B').getByRole('heading', { name: 'PreVote on' })).toBeVisible();
});

test('a comparison that the user starts acts on both clusters, and explains either', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await compareWith(page, playground, 'PreVote');
  await playground.takeSuggestedAction(/^Crash S\d$/);
  await playground.idle();
  for (const letter of ['A', 'B'] as const) await expect(downNode(page, letter)).toHaveCount(1);
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Download B' }).click();
  expect(await readFile(await (await download).path(), 'utf8')).toMatch(/"preVote": ?true/);
  await downNode(page, 'B').click();
  await expect(playground.inspector).toHaveCount(1);
  await expect(page.getByRole('complementary')).toContainText('PreVote on');
  await downNode(page, 'A').click();
  await expect(page.getByRole('complementary')).toContainText('PreVote off');
});

test('a built-in comparison loses its story when the user changes a setting', { tag: '@full' }, async ({ page }) => {
  const playground = await openAtEnd(page, 'pre-vote');
  await compareWith(page, playground, 'CheckQuorum');
  await expect(column(page)).not.toContainText('PreVote keeps a working leader in place');
});

test.describe('a comparison of a wrong and a right procedure', { tag: '@full' }, () => {
  const verdict = (page: Page, letter: 'A' | 'B'): Locator => page.getByRole('region', { name: `Verdict for ${letter}` });

  test('each side has a verdict, which rewinds and survives a reload', async ({ page }) => {
    const playground = await openAtEnd(page, 'failed-node');
    await expect(verdict(page, 'A')).toContainText(/x\s=\s1 on S2, S3.*operator broke an assumption.*Leader Completeness/);
    await expect(verdict(page, 'B')).toContainText(/x\s=\s2 on S2, S3.*B: No property is violated/);
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
    await column(page).getByRole('button', { name: 'Back' }).click();
    await playground.idle();
    await expect(page).toHaveURL(/#comparison=failed-node&at=c$/);
    await page.reload();
    await expect(verdict(page, 'A')).toContainText('assumption of Raft. No property is violated');
    await expect(verdict(page, 'B')).toContainText('on S1, S2, S3');
    await playground.chooseFromMore('All metrics');
    await expect(metric(page, 'Highest term')).toHaveText(['1', '1']);
  });

  for (const letter of ['A', 'B'] as const) {
    test(`${letter} opens alone at the same moment, and from there in the recorder`, async ({ page }) => {
      const playground = await Playground.openDefault(page, './#comparison=failed-node&at=0.85s');
      await expect(verdict(page, 'B')).toContainText('on S1, S2, S3');
      await playground.idle();
      const recorder = new RecorderPage(page);
      await recorder.press(`Open ${letter} alone`);
      await expect(side(page, 'B')).toBeHidden();
      expect((await playground.cluster.now()).time).toBe(850);
      await page.goBack();
      await expect(verdict(page, 'B')).toContainText('on S1, S2, S3');
      await recorder.press(`Open ${letter} alone`);
      await expect(page.getByRole('region', { name: 'Story' })).toContainText('on its own');
      await playground.chooseFromMore(/^Record/);
      await expect(recorder.steps.filter({ hasText: letter === 'A' ? /Wipe/ : /Replace/ })).toHaveCount(1);
      await expect(page.getByTestId('verdict')).toContainText(/assertions pass in this run/);
    });
  }

  test('a link keeps both clusters after the user has intervened', async ({ page, context }) => {
    const playground = await Playground.openDefault(page, './#comparison=failed-node&at=b');
    await expect(verdict(page, 'B')).toContainText('on S1, S2');
    await playground.idle();
    await playground.cluster.crash('S1');
    await playground.chooseFromMore(/^Share/);
    for (const hasView of [true, false]) {
      await page.getByRole('checkbox', { name: /^View/ }).setChecked(hasView);
      const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
      expect(link).toContain('#v1.');
      const other = await context.newPage();
      await other.goto(link);
      await expect(downNode(other, 'A')).toHaveCount(3);
      await expect(verdict(other, 'B')).toContainText('2 on S2');
      await other.close();
    }
  });
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('PreVote keeps a leader that would have been deposed, and the tools act on both clusters', async ({ page }) => {
    const playground = await openAtEnd(page, 'pre-vote');
    await expect(metric(page, 'Leaders elected')).toHaveText(['2', '1']);
    await expect(side(page, 'B').getByRole('heading', { name: 'S1 leads term 1.' })).toBeVisible();
    await side(page, 'B').getByRole('button', { name: 'Crash S1' }).click();
    await playground.idle();
    for (const letter of ['A', 'B'] as const) await expect(downNode(page, letter)).toHaveCount(1);
  });

  test('axe finds nothing in the comparison, light or dark', async ({ page }) => {
    const playground = await openAtEnd(page, 'check-quorum');
    expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);
    await playground.key('v');
    await expect(page.getByRole('dialog')).toBeVisible();
    expect(await accessibilityViolationsInBothThemes(page, '[role=dialog]')).toEqual([]);
  });
});

test('the suggested write reaches both leaders, and both values stay in view', { tag: '@full' }, async ({ page }) => {
  const playground = await openAtEnd(page, 'failed-node');
  await side(page, 'A')
    .getByRole('button', { name: /^S1, down/ })
    .press('Enter');
  await page
    .locator('[data-region=inspector]')
    .getByRole('button', { name: /^Restart/ })
    .first()
    .press('Enter');
  await page.getByRole('button', { name: /Comparison$/ }).click();
  await column(page).getByRole('button', { name: 'Write x = apple at S2, S3' }).press('Enter');
  // Playback pauses at each of A's violations.
  const values = page
    .getByRole('region', { name: /^Verdict for/ })
    .getByText(/^Applied: x\s=\sapple on/)
    .filter({ visible: true });
  await expect(async () => {
    if (await playground.playButton('Play').isVisible()) await playground.playButton('Play').click();
    expect(await values.count()).toBe(2);
  }).toPass();
});
