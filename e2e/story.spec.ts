/** Browser tests of stories: the narration appears beside the stage, and playback stops at the end of each chapter. */
import { expect, type Page, test } from './support/test.ts';
import { accessibilityViolationsInBothThemes } from './support/axe.ts';
import { Fingers } from './support/fingers.ts';
import { centerOf, Playground, SPEED_BUTTON } from './support/playground.ts';
import { storyWords } from '../src/i18n/en/story.ts';

const column = (page: Page) => page.getByRole('region', { name: 'Story' });
const chapters = (page: Page) => page.getByRole('banner').getByTitle('Chapters');
const foot = (page: Page, name: string | RegExp) => column(page).getByRole('button', { name });

/** Opens the library scenario whose name matches. */
async function open(page: Page, name: RegExp): Promise<Playground> {
  const playground = await Playground.open(page);
  await playground.openFromLibrary(name);
  await expect(column(page)).toBeVisible();
  return playground;
}

test('an address opens a story at a chapter; the reader leaves it by an action, and returns', async ({ page }) => {
  const playground = await Playground.openDefault(page, './#scenario=figure-8-overwritten&at=c');
  await expect(playground.headline).toContainText('S1 leads term 4.');
  await expect(column(page)).toContainText('On three of five');
  await playground.chooseFromNodeMenu('S1', 'Crash');
  await expect(column(page)).toContainText(storyWords.off.title);
  await expect(playground.node('S1')).toHaveAccessibleName(/^S1, down/);
  await expect(column(page)).toContainText('Nothing happens on its own');
  const tools = page.getByRole('button', { name: /^(Write|Partition)$/ });
  await expect(tools).toHaveCount(2);
  await playground.waitUntilClickable(foot(page, /^Return to/));
  await foot(page, /^Return to/).click();
  await expect(playground.headline).toContainText('S1 leads term 4.');
  await expect(tools).toHaveCount(0);
  await foot(page, 'Back').click();
  await expect(playground.headline).toContainText('S5 leads term 3.');
});

test('Leave returns to the run that the story replaced', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await playground.cluster.write('x', 'mine');
  const mine = await playground.cluster.now();
  await playground.openFromLibrary(/^Figure 8: an entry on a majority/);
  await playground.openFromLibrary(/^First election/);
  await page.getByRole('button', { name: 'Leave' }).click();
  await expect(page.getByRole('region', { name: 'Now' })).toBeVisible();
  await playground.idle();
  expect(await playground.cluster.now()).toEqual(mine);
});

test.describe('with everything shown', { tag: '@full' }, () => {
  test.use({ everything: true });

  test('Figure 8 plays in chapters: play to (a), go on, jump to (c), act, return, and to the end', async ({ page }) => {
    test.slow();
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    const playground = await open(page, /^Figure 8: an entry on a majority/);
    await expect(playground.headline).toHaveText('No node leads term 1.');
    await expect(chapters(page)).toHaveText('Chapters');

    await page.getByRole('button', { name: SPEED_BUTTON }).click();
    await page.getByRole('button', { name: 'max: as fast as it can' }).click();
    await page.keyboard.press('Escape');
    await playground.playButton('Play').click();
    await expect(chapters(page)).toHaveText('1 of 5');
    await playground.idle();
    await expect(chapters(page)).toHaveText('1 of 5');
    await expect(playground.cell('S2', 2)).toHaveText(/x = two/);
    await expect(playground.cell('S3', 2)).toHaveCount(0);

    // Start the next chapter slowly, then skip to its end.
    await playground.setSpeed('1/100×');
    await playground.playUntil(
      async () => (await chapters(page).innerText()) === '2 of 5',
      () => page.keyboard.press('PageDown'),
      () => foot(page, /^Skip ahead/).click(),
    );
    await expect(playground.fact('leader')).toHaveText('S5');

    // Click the first chapter's marker on the timeline, which spans the whole story.
    await page.getByRole('group', { name: 'Timeline' }).click({ position: { x: 72, y: 9 } });
    await playground.idle();
    await expect(chapters(page)).toHaveText('1 of 5');

    await playground.goToChapter(/^\(c\)/);
    await playground.idle();
    await expect(playground.headline).toContainText('S1 leads term 4.');
    const look = column(page).getByRole('list', { name: 'Look at' }).getByRole('button').first();
    await look.hover();
    await expect(page.locator('[data-pointed]')).toHaveAttribute('data-testid', 'cell-S3-2');
    await look.click();
    await expect(playground.inspector).toBeVisible();
    await page.keyboard.press('Escape');

    await playground.crashLeader.click();
    await expect(column(page)).toContainText(storyWords.off.title);
    await playground.expectRole('S1', 'down');
    await foot(page, 'Return to the story').click();
    await playground.idle();
    await playground.expectRole('S1', 'leader');
    await expect(chapters(page)).toHaveText('3 of 5');

    await playground.key('End');
    await foot(page, 'Next').click();
    await expect(column(page).getByRole('heading', { name: 'What you saw' })).toBeVisible();
    await expect(column(page).getByRole('heading', { name: 'Try this' })).toBeVisible();
    await foot(page, 'Again').click();
    await playground.idle();
    await expect(playground.headline).toHaveText('No node leads term 1.');
  });

  test('a known bug’s story has a chapter for its violation, and ends by offering the run without the bug', async ({ page }) => {
    const playground = await open(page, /^1 Commits an old term by counting/);
    await expect(column(page)).toContainText(storyWords.asks);
    await playground.goToChapter(/^Commit Rule, event 35/);
    await playground.idle();
    await expect(page.getByTestId('invariants-pill')).toContainText('Commit Rule');
    await expect(page.getByTestId('invariants-pill')).toContainText('violated');

    expect(await accessibilityViolationsInBothThemes(page, '[data-region=left]')).toEqual([]);

    await playground.key('End');
    await playground.key('PageDown');
    await expect(column(page).getByRole('heading', { name: 'Try this' })).toBeVisible();
    await playground.playUntil(
      () => playground.playButton('Pause').isVisible(),
      () => column(page).getByRole('button', { name: 'The same run without the bug' }).click(),
    );
    await expect(column(page)).toContainText(storyWords.changed.title);
    await expect(column(page)).toContainText(storyWords.changed.notViolated('Commit Rule'));
    await foot(page, 'Open the story again').click();
    await playground.idle();
    await expect(column(page)).toContainText(storyWords.asks);
  });
});

test('on a phone, an action after the end of a manual story shows how to go on', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 667 });
  const playground = await Playground.openDefault(page, './#scenario=figure-8-overwritten&at=e');
  await playground.chooseFromNodeMenu('S5', 'Crash');
  await playground.idle();
  await expect(column(page).getByText(storyWords.manualRun)).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole('button', { name: 'Write or read' })).toBeVisible();
});

test('a projector shows all entries of Figure 7, and no note that is cut off', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#scenario=figure-7&at=b');
  await expect(page.locator('[data-node=S5][data-index="12"]')).toBeInViewport({ ratio: 1 });
  const notes = page.getByRole('grid').locator('p', { hasText: 'has other entries' });
  await expect(notes.first()).toHaveCSS('opacity', '0');
  await expect(notes.nth(2)).toHaveCSS('opacity', '1');
  await notes.first().scrollIntoViewIfNeeded();
  await expect(notes.first()).toHaveCSS('opacity', '1');
});

for (const [device, viewport] of Object.entries({ projector: { width: 1280, height: 720 }, phone: { width: 390, height: 844 } })) {
  test(`a ${device} shows the logs or the data that a story is about`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('./#scenario=figure-7&at=a');
    await expect(page.locator('[data-node=S7][data-index="11"]')).toBeInViewport();
    await page.goto('./#bug=keeps-old-keys&at=b');
    await expect(page.getByTestId('dict-S3-x')).toBeInViewport();
    await page.goto('./#scenario=clients-retry-blindly&at=d');
    const list = page.getByTestId('dict-S1-list');
    await expect(list).toContainText('Ben.4]');
    await expect(list).toBeInViewport();
    expect(await list.evaluate((cell) => [cell, ...cell.children].some((each) => each.scrollWidth > each.clientWidth))).toBe(false);
  });

  test(`on a ${device}, a link that names a node’s state shows that state`, { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize(viewport);
    for (const [story, link, topic] of [
      ['scenario=lease-read', /the lease/, 'lease'],
      ['scenario=vote-once', /its vote/, 'disk'],
      ['scenario=expired-session', /sessions/, 'sessions'],
      ['bug=writes-term-and-vote-apart', /disk/, 'disk'],
      ['bug=keeps-members-after-snapshot', /three voters/, 'voters'],
    ] as const) {
      await page.goto(`./#${story}&at=b`);
      await foot(page, link).click();
      await expect(page.locator(`[data-topic=${topic}]`)).toBeInViewport({ ratio: 0.9 });
      if (topic === 'lease') await expect(page.locator('[data-topic=lease]')).toContainText('ends');
    }
  });
}

test('a story’s header names the dissertation, and a known bug only in that bug’s story', { tag: '@full' }, async ({ page }) => {
  await page.goto('./#scenario=refused');
  await expect(column(page)).toContainText('§6, §8, dissertation §3.10');
  await page.goto('./#scenario=upgrade-prevote');
  await expect(column(page)).toContainText('Story · dissertation §9.6');
  await page.goto('./#bug=drops-stale-pre-votes');
  await expect(column(page)).toContainText('Known bug 14');
  await page.goto('./#comparison=rolling-upgrade');
  await expect(page.getByRole('region', { name: 'Comparison' })).toContainText('Story · ');
});

test.describe('on a touch screen', { tag: '@full' }, () => {
  test.use({ hasTouch: true });

  test('a swipe changes the chapter, and two resting fingers don’t', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#scenario=figure-8-overwritten&at=c');
    await expect(column(page)).toContainText('On three of five');
    const fingers = await Fingers.on(page);
    const { x, y } = await centerOf(column(page));
    await fingers.press({ x: x + 60, y });
    await fingers.press({ x: x - 60, y }, 1);
    await fingers.liftAll();
    await playground.idle();
    await expect(playground.headline).toContainText('S1 leads term 4.');
    await fingers.drag({ x, y }, 100, 0);
    await expect(playground.headline).toContainText('S5 leads term 3.');
  });
});
