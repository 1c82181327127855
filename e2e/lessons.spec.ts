/** Lessons ask before they show. Nothing here touches the mouse: one is played by right answers, others by what people believe. */
import { expect, type Page, test } from './support/test.ts';
import { complaints } from './support/axe.ts';
import { Playground } from './support/playground.ts';

const panel = (page: Page) => page.getByRole('region', { name: 'Lesson' });
const question = (page: Page) => panel(page).getByRole('heading', { level: 2 });
const row = (page: Page, name: RegExp) => page.getByRole('main').getByRole('button', { name });

test.use({ contextOptions: { reducedMotion: 'reduce' } });

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Opens a lesson from the course, by its place there. */
async function begin(playground: Playground, name: RegExp): Promise<void> {
  const { page } = playground;
  await press(page, 'u');
  await expect(row(page, name)).toBeVisible();
  // Where the course goes on has the focus.
  await expect(page.locator(':focus')).toHaveAccessibleName(/Begin|Go on/);
  const rows = await page.getByRole('main').getByRole('listitem').allInnerTexts();
  const at = await page.evaluate(() =>
    [...document.querySelectorAll('main li')].findIndex((item) => item.contains(document.activeElement)),
  );
  const to = rows.findIndex((text) => name.test(text.replaceAll('\n', ' ')));
  for (let i = 0; i < Math.abs(to - at); i += 1) await press(page, to > at ? 'ArrowDown' : 'ArrowUp');
  await press(page, 'Enter');
  await expect(panel(page)).toContainText('Step 1 of');
  await playground.idle();
}

async function tabTo(page: Page, name: string): Promise<void> {
  const wanted = panel(page).getByRole('button', { name, exact: true });
  await expect(wanted).toBeVisible();
  for (let i = 0; i < 30 && !(await wanted.evaluate((element) => element === document.activeElement)); i += 1) await press(page, 'Tab');
  await expect(wanted).toBeFocused();
}

test('Figure 8 by right answers: quiet while it asks, then why, then by hand, and done in the course', async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  await begin(playground, /Figure 8/);
  await press(page, 'Enter');

  await expect(question(page)).toHaveText('Can entry 2 still disappear?');
  await expect(question(page)).toBeFocused();
  await playground.idle();
  // The page tells what is so, and nothing that follows from it.
  for (const given of ['will be overwritten', 'needs an entry of term', 'S5 has', 'S1 has others', 'committed together with the first'])
    await expect(page.getByText(given)).toHaveCount(0);
  expect(await complaints(page)).toEqual([]);
  await press(page, 'd', 'Enter');

  await expect(panel(page)).toContainText('D is right.');
  await playground.idle();
  await expect(playground.fact('leader')).toHaveText('S5');
  await press(page, '2', 'Enter');

  await expect(question(page)).toHaveText('Now save entry 2.');
  await playground.idle();
  // The page's own keys do it: a write, a crash, whole links, and an election.
  await press(page, 'Escape', 's');
  await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
  await page.keyboard.type('x');
  await press(page, 'Tab', '4', 'Enter', 'Escape', 'Space');
  await expect(panel(page).getByRole('checkbox', { name: 'S1 commits entry 2 with it' })).toBeChecked();
  await press(page, 'Space', '1', 'c', 'h', '2', 't', 'Space');
  await expect(panel(page)).toContainText('Done in 4 actions. The shortest way we know takes 3.');
  await press(page, 'Space', 'q');
  await expect(question(page)).toBeFocused();
  await press(page, 'Enter');

  await expect(question(page)).toHaveText('What will S2 and S3 say this time?');
  await press(page, 'b', 'Enter');
  await expect(panel(page)).toContainText('B is right.');
  await press(page, 'Enter');
  await expect(question(page)).toHaveText('A majority isn’t enough.');
  await press(page, 'Escape', 'u');
  await expect(row(page, /Figure 8.*done/)).toBeVisible();
});

test('by what people believe: told what is right in it, shown again, helped to the end', async ({ page }) => {
  test.slow();
  const playground = await Playground.open(page);
  await begin(playground, /First election/);
  await press(page, 'Enter');
  await expect(question(page)).toHaveText('Who leads term 2?');
  await press(page, '1', 'Enter');
  await expect(panel(page)).toContainText('It’s S3.');
  await expect(panel(page)).toContainText('S1 did ask first');
  await press(page, '1');
  await expect(panel(page)).toContainText('Look again.');
  await expect(panel(page).getByRole('button', { name: 'Next' })).toHaveAttribute('aria-disabled', 'true');
  await press(page, '2', 'Enter');

  await expect(question(page)).toHaveText('How many votes will each of them have?');
  await press(page, 'Tab');
  await page.keyboard.type('3');
  await press(page, 'Tab');
  await page.keyboard.type('1');
  await press(page, 'Enter');
  await expect(panel(page)).toContainText('It’s 2 and 2.');
  await expect(panel(page)).toContainText('It seems that one of them has to win.');
  await press(page, 'Enter');
  await tabTo(page, 'Solve');
  await press(page, 'Enter');
  await expect(panel(page).getByRole('checkbox', { name: 'Three of four vote for it' })).toBeChecked();
  await press(page, 'Escape');

  await begin(playground, /The old leader returns/);
  await press(page, 'Enter');
  await expect(question(page)).toHaveText('What is S1’s log after one second of heartbeats?');
  await press(page, 'Tab', '1', '1', 'Enter');
  await expect(panel(page)).toContainText('It’s 1 1 1.');
  await expect(panel(page)).toContainText('A leader does go back one entry at a time');
});

test('what a lesson speaks of stands in the panels, and goes with it', async ({ page }) => {
  const playground = new Playground(page);
  await page.goto('./#lesson=figure-8&at=3');
  await expect(question(page)).toHaveText('Gone, with every disk intact.');
  await playground.idle();
  await expect(page.getByText('was here until')).toHaveCount(2);
  const moments = page.getByRole('group', { name: 'Timeline' }).getByRole('button', { name: /^Moment/ });
  await expect(moments).toHaveText(['1', '2']);
  expect(await complaints(page)).toEqual([]);
  await moments.last().click();
  await expect(page.getByTestId('moment-at-S2')).toHaveText('2');
  await expect(page.getByText('was here until')).toHaveCount(0);

  await panel(page).getByRole('button', { name: 'Skip' }).click();
  await expect(question(page)).toHaveText('Now save entry 2.');
  await expect(moments).toHaveCount(0);
  await expect(page.getByTestId('goal')).toHaveText(['t4goal', 'goal: committed']);
  await panel(page).getByRole('button', { name: 'Solve' }).click();
  await expect(panel(page)).toContainText('Done. This is one way to do it.');
  await expect(page.getByTestId('goal')).toHaveCount(0);
});

test.describe('for who likes motion', () => {
  test.use({ contextOptions: { reducedMotion: 'no-preference' } });

  test('what comes of a question plays at once, and what there is to say comes with its end', async ({ page }) => {
    const playground = new Playground(page);
    const clock = page.getByTestId('clock');
    await page.goto('./#lesson=first-election&at=4');
    await expect(question(page)).toHaveText('How many votes will each of them have?');
    await expect(clock).toHaveText(/^0\.010/);
    await panel(page).getByRole('textbox').first().fill('2');
    await panel(page).getByRole('textbox').last().fill('2');
    await press(page, 'Enter');
    await expect(question(page)).toHaveText('Watch what happens.');
    await expect(playground.playButton('Pause')).toBeVisible();
    await expect(question(page)).toHaveText('2 and 2 is right.');
    await playground.idle();
    await expect(clock).toHaveText(/^0\.045/);

    // The same stretch once more; Space is at its end at once.
    await panel(page).getByRole('button', { name: 'Again', exact: true }).click();
    await expect(clock).not.toHaveText(/^0\.045/);
    await press(page, 'Space');
    await playground.idle();
    await expect(clock).toHaveText(/^0\.045/);
    await expect(question(page)).toHaveText('2 and 2 is right.');
  });
});
