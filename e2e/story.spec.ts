/** Browser tests of stories: the narration appears beside the stage, and playback stops at the end of each chapter. */
import { expect, type Page, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { storyWords } from '../src/i18n/en/story.ts';

const rail = (page: Page) => page.getByRole('region', { name: 'Story' });
const chapter = (page: Page, letter: string) =>
  rail(page)
    .getByRole('listitem')
    .filter({ has: page.getByRole('button', { name: new RegExp(`^\\(${letter}\\) `) }) });
const foot = (page: Page, name: string | RegExp) => rail(page).getByRole('button', { name });

/** Opens a scenario of the library by how its name begins. */
async function open(page: Page, name: RegExp): Promise<Playground> {
  const playground = await Playground.open(page);
  await playground.openFromLibrary(name);
  await expect(rail(page)).toBeVisible();
  return playground;
}

test('an address opens a story at a chapter; the reader leaves it by an action, and returns', async ({ page }) => {
  const playground = await Playground.openCalm(page, './#scenario=figure-8-overwritten&at=c');
  await expect(playground.headline).toContainText('S1 leads term 4.');
  await expect(rail(page)).toContainText('On three of five');
  await playground.chooseFromNodeMenu('S1', 'Crash');
  await expect(rail(page)).toContainText(storyWords.off.title);
  await expect(playground.node('S1')).toHaveAccessibleName(/^S1, crashed/);
  await playground.waitUntilClickable(foot(page, /^Return to/));
  await foot(page, /^Return to/).click();
  await expect(playground.headline).toContainText('S1 leads term 4.');
  await foot(page, 'Back').click();
  await expect(playground.headline).toContainText('S5 leads term 3.');
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('Figure 8 plays in chapters: play to (a), go on, jump to (c), act, return, and to the end', async ({ page }) => {
    test.slow();
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const playground = await open(page, /^Figure 8: an entry on a majority/);
    await expect(playground.headline).toHaveText('No node leads term 1.');
    await expect(chapter(page, 'a')).not.toHaveAttribute('aria-current', 'step');

    await page.getByRole('button', { name: /^Speed, / }).click();
    await page.getByRole('button', { name: 'As fast as it can' }).click();
    await page.keyboard.press('Escape');
    await playground.playButton('Play').click();
    await expect(chapter(page, 'a')).toHaveAttribute('aria-current', 'step');
    await playground.idle();
    await expect(chapter(page, 'a')).toHaveAttribute('aria-current', 'step');
    await expect(playground.cell('S2', 2)).toHaveText(/x←two/);
    await expect(playground.cell('S3', 2)).toHaveCount(0);

    // Slowly on, and then there at once.
    await playground.setSpeed('1/100×');
    await playground.playUntil(
      async () => (await chapter(page, 'b').getAttribute('aria-current')) === 'step',
      () => page.keyboard.press('PageDown'),
      () => foot(page, /^Skip ahead/).click(),
    );
    await expect(playground.fact('leader')).toHaveText('S5');

    // The first chapter's disc on the timeline, which shows the whole story.
    await page.getByRole('group', { name: 'Timeline' }).click({ position: { x: 72, y: 9 } });
    await playground.idle();
    await expect(chapter(page, 'a')).toHaveAttribute('aria-current', 'step');

    await chapter(page, 'c').getByRole('button').click();
    await playground.idle();
    await expect(playground.headline).toContainText('S1 leads term 4.');
    const look = chapter(page, 'c').getByRole('list', { name: 'Look at' }).getByRole('button').first();
    await look.hover();
    await expect(page.locator('[data-pointed]')).toHaveAttribute('data-testid', 'cell-S3-2');
    await look.click();
    await expect(playground.inspector).toBeVisible();
    await page.keyboard.press('Escape');

    await playground.crashLeader.click();
    await expect(rail(page)).toContainText(storyWords.off.title);
    await playground.expectRole('S1', 'crashed');
    await foot(page, 'Return to (c)').click();
    await playground.idle();
    await playground.expectRole('S1', 'leader');
    await expect(chapter(page, 'c')).toHaveAttribute('aria-current', 'step');

    await playground.key('End');
    await foot(page, /^Next: what you saw/).click();
    await expect(rail(page).getByRole('heading', { name: 'What you saw' })).toBeVisible();
    await expect(rail(page).getByRole('heading', { name: 'Try this' })).toBeVisible();
    await foot(page, 'Again').click();
    await playground.idle();
    await expect(playground.headline).toHaveText('No node leads term 1.');
  });

  test('what a run of the zoo violates stands in its story, and what is offered at the end opens', async ({ page }) => {
    const playground = await open(page, /^1 Commits an old term by counting/);
    await expect(rail(page)).toContainText(storyWords.asks);
    await foot(page, 'Commit Rule, event 35').click();
    await playground.idle();
    await expect(page.getByTestId('invariants-pill')).toContainText('Commit Rule');
    await expect(page.getByTestId('invariants-pill')).toContainText('violated');

    expect(await accessibilityViolationsInBothThemes(page, '[data-region=left]')).toEqual([]);

    await playground.key('End');
    await playground.key('PageDown');
    await expect(rail(page).getByRole('heading', { name: 'Try this' })).toBeVisible();
    await playground.playUntil(
      () => playground.playButton('Pause').isVisible(),
      () => rail(page).getByRole('button', { name: 'The same run without the bug' }).click(),
    );
    await expect(rail(page)).toContainText(storyWords.changed.title);
    await foot(page, 'Open the story again').click();
    await playground.idle();
    await expect(rail(page)).toContainText(storyWords.asks);
  });
});
