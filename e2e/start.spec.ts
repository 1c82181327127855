/** Browser tests of the first minute under *Show everything*: stepping, the current event, and the glossary. */
import { FreePlayPage } from './support/freePlayPage.ts';
import { keepNotices } from './support/notices.ts';
import { expect, test, type Page } from './support/test.ts';
import { Playground } from './support/playground.ts';
import { statusLineWords } from '../src/i18n/en/appWords.ts';

const happened = (page: Page) => page.getByRole('group', { name: 'What just happened' });

test('stepping moves by the selected unit, and the inspector follows', async ({ page }) => {
  await keepNotices(page);
  const playground = await (await FreePlayPage.open(page)).showEverything();
  await playground.stepBy('decision');
  await playground.key('ArrowRight');
  await expect(happened(page)).toContainText(/S\d hears of no leader|S\d.*term 1/);
  await happened(page).getByRole('button', { name: /^Why/ }).click();
  await expect(playground.inspector).toContainText('term 1');
  await playground.key('.');
  await page.getByRole('button', { name: 'Next commit' }).click();
  await playground.idle();
  await expect(playground.fact('commit index')).toHaveText('1');
  await expect(happened(page)).toContainText(/S\d commits entry 1/);
  await expect(playground.inspector).toContainText('commits entry 1');
  await playground.stepBy('election');
  await playground.key('ArrowLeft');
  await expect(playground.fact('leader')).toHaveText(/^S\d$/);
  await expect(playground.fact('commit index')).toHaveText('0');
  await playground.stepBy('commit');
  await playground.key('ArrowRight');
  await playground.key('ArrowRight');
  await expect(page.getByRole('alert').filter({ hasText: 'No commit ahead' })).toBeVisible();
  await expect(playground.fact('commit index')).toHaveText('1');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('the page starts paused and shows glossary popovers; Play elects the node whose timer the headline said would expire first', async ({
    page,
  }) => {
    const playground = await Playground.open(page);
    await expect(page.getByTestId('clock')).toHaveText('0.000 s');
    await expect(happened(page)).toContainText(statusLineWords.nothingYet);
    await expect(playground.headline).toHaveText(/^No node leads yet\. S\d’s timer runs out first, at 0\.\d{3} s\.$/);
    const first = (await playground.headline.innerText()).match(/S\d/)?.[0] ?? '';

    // Glossary popovers open on hover, one at a time, and close with Escape.
    const meaning = (name: string) => page.getByRole('dialog', { name, exact: true });
    await page.getByRole('button', { name: 'commit index', exact: true }).hover();
    await expect(meaning('commit index')).toContainText('Now: 0');
    await page.getByRole('button', { name: 'leader', exact: true }).first().hover();
    await expect(meaning('leader')).toBeVisible();
    await expect(meaning('commit index')).toBeHidden();
    await page.keyboard.press('Escape');
    await expect(meaning('leader')).toBeHidden();

    await playground.playUntil(
      async () => (await playground.fact('leader').innerText()) !== 'none',
      async () => {
        await playground.play();
        await playground.setSpeed();
      },
    );
    await expect(playground.fact('leader')).toHaveText(first);
    await expect(playground.fact('leader')).toHaveCSS('color', 'rgb(47, 94, 145)');
  });

  test('the violation bar appears at the violating event, and not before it', async ({ page }) => {
    const playground = await Playground.open(page);
    const document = {
      version: 1,
      cluster: { nodes: ['S1', 'S2', 'S3', 'S4'], bugs: ['half-is-enough'] },
      network: { mode: 'manual' },
      steps: [
        {
          partition: [
            ['S1', 'S2'],
            ['S3', 'S4'],
          ],
        },
        { campaign: 'S1' },
        { settle: true },
        { campaign: 'S3' },
        { settle: true },
      ],
    };
    await playground.openFile('halves.json', JSON.stringify(document));
    await playground.idle();
    await playground.stepBy('violation');
    await playground.key('ArrowRight');
    const bar = page.getByRole('group', { name: 'After the violation' });
    await expect(bar).toContainText('Election Safety');
    for (const name of ['Why', 'Keep playing', 'Without the bug', 'Compare both'])
      await expect(bar.getByRole('button', { name })).toBeVisible();
    await playground.stepBy('event');
    await playground.key('ArrowLeft');
    await expect(bar).toBeHidden();
    await playground.key('ArrowRight');
    await expect(bar).toBeVisible();
  });
});

test('a definition stays open on a click after a hover, and opens on Tab after a click', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const words = playground.facts.locator('[data-glossary]');
  await words.first().hover();
  await expect(page.getByRole('dialog')).toBeVisible();
  await words.first().click();
  expect(await words.first().getAttribute('aria-expanded')).toBe('true');
  await page.keyboard.press('Tab');
  await expect(words.nth(1)).toHaveAttribute('aria-expanded', 'true');
  await expect(words.first()).toHaveAttribute('aria-expanded', 'false');
});

test('the first definition of a visit opens where it fits', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.elect();
  await page.getByRole('button', { name: 'majority', exact: true }).click();
  await expect(page.getByRole('dialog').getByText('§5.2')).toBeInViewport({ ratio: 1 });
});
