/**
 * Browser tests that use the page as a screen reader user does: they read only roles, accessible names and live regions, and
 * press only keys.
 */
import { courseLessons } from '../src/scenarios/course.ts';
import { assertDefined } from '../src/base/assert.ts';
import { accessibilityViolations } from './support/axe.ts';
import { keyboardInput, scrollToEndOfText } from './support/lessons.ts';
import { disableLongTimers, paceFrames } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { expect, type Locator, type Page, test } from './support/test.ts';

/** Presses `key` until the control has the focus, at most `limit` times. */
async function moveTo(control: Locator, key = 'Tab', limit = 40): Promise<void> {
  await expect(control).toBeAttached();
  for (let left = limit; left > 0 && !(await control.evaluate((element) => element === document.activeElement)); left -= 1)
    await control.page().keyboard.press(key);
  await expect(control).toBeFocused();
}

async function activate(control: Locator, key = 'Tab', limit = 40): Promise<void> {
  await moveTo(control, key, limit);
  await control.page().keyboard.press('Enter');
}

const nodeNamed = (page: Page, name: RegExp) => page.getByRole('group', { name: /^Nodes/ }).getByRole('button', { name });

/** Locates the node's log cells with this accessible name. */
const cellsOf = (page: Page, node: string, name: RegExp) =>
  page.getByRole('row', { name: new RegExp(`^${node}, `) }).getByRole('gridcell', { name });

/** Plays the first screen up to a committed write, checking what is announced. Returns the means to go on. */
async function startAndWrite(page: Page) {
  test.slow();
  // Disable delayed announcements, so that each one below must be made as soon as playback has stopped.
  await disableLongTimers(page, 400);
  const playground = await Playground.openDefault(page);
  const now = page.getByRole('region', { name: 'Now', exact: true });
  const announced = (text: string | RegExp) => now.locator('[aria-live]').filter({ hasText: text });
  const play = page.getByRole('region', { name: 'Time' }).getByRole('button', { name: /^(Start|Play|Pause)$/ });
  const playUntil = (reached: Locator) =>
    playground.playUntil(
      async () => (await reached.count()) > 0,
      () => activate(play),
      () => page.keyboard.press('Enter'),
    );
  const headline = (name: RegExp) => now.getByRole('heading', { level: 2, name });
  /** Activates a suggested action, and checks that it is only a few Tab presses from the play button. */
  const take = async (name: RegExp) => {
    await moveTo(play);
    await activate(page.getByRole('button', { name: 'Skip to your turn' }), 'Tab', 1);
    await activate(now.getByRole('group', { name: 'Your turn' }).getByRole('button', { name }), 'Tab', 3);
    await playground.idle();
  };

  await test.step('start', async () => {
    await expect(announced('Five computers')).toHaveCount(1);
    await playUntil(nodeNamed(page, /^S\d, leader/));
    await expect(announced('S2 leads term 1.')).toHaveCount(1);
    await expect(announced('Five computers')).toHaveCount(0);
    await expect(page.getByRole('group', { name: /^Nodes/ })).toHaveAccessibleName(/arrow keys/);
    // Play faster from here on.
    await page.keyboard.type(']]');
  });

  await test.step('write', async () => {
    await take(/^Write x = apple/);
    await expect(announced(/apple is waiting/)).toHaveCount(1);
    await expect(cellsOf(page, 'S2', /entry 2, term 1: .*apple .*not committed/)).toHaveCount(1);
    await expect(page.getByRole('img', { name: /^Client of S2: .*apple, waiting$/ })).toHaveCount(1);
    await playUntil(headline(/is committed/));
    await expect(announced(/apple is committed/)).toHaveCount(1);
    await expect(cellsOf(page, 'S2', /entry 2, term 1: .*apple committed/)).toHaveCount(1);
  });
  return { announced, headline, playUntil, take };
}

test('a first election and write are announced', async ({ page }) => {
  await startAndWrite(page);
  await page.keyboard.press('3');
  await expect(page.locator('[aria-live]', { hasText: 'S3 is selected.' })).toHaveCount(1);
  await page.keyboard.press('.');
  await expect(page.locator('[aria-live]', { hasText: 'Step by decision.' })).toHaveCount(1);
  await page.keyboard.press(']');
  await expect(page.locator('[aria-live]', { hasText: 'Speed, 1/2×' })).toHaveCount(1);
  await page.keyboard.press('Escape');
  expect(await accessibilityViolations(page)).toEqual([]);
});

test('the first minute: write, crash the leader, partition and heal', { tag: '@full' }, async ({ page }) => {
  const { announced, headline, playUntil, take } = await startAndWrite(page);

  await test.step('partition, and write in the minority', async () => {
    await take(/^Partition/);
    await expect(announced('S2 and S3 are partitioned from the rest.')).toHaveCount(1);
    await expect(page.getByRole('img', { name: 'Network partitioned: S1, S4 and S5; S2 and S3' })).toHaveCount(1);
    await expect(nodeNamed(page, /^S2, /)).toHaveAccessibleName(/, no link to S1, S4 and S5$/);
    await expect(nodeNamed(page, /^S4, /)).toHaveAccessibleName(/, no link to S2 and S3$/);
    await take(/^Write x = pear/);
    await playUntil(headline(/can no longer be committed/));
    await expect(cellsOf(page, 'S3', /entry 3, term 1: .*pear not committed, will be overwritten/)).toHaveCount(1);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  await test.step('heal', async () => {
    await take(/^Heal/);
    await expect(page.getByRole('img', { name: /^Network/ })).toHaveCount(0);
    await expect(nodeNamed(page, /no link/)).toHaveCount(0);
    await playUntil(headline(/is gone/));
    await expect(announced(/pear is gone/)).toHaveCount(1);
    const deleted = /former entry 3, term 1: .*pear deleted at \d\.\d{3} s$/;
    await expect(page.getByRole('gridcell', { name: deleted })).toHaveCount(2);
    for (const node of ['S2', 'S3']) await expect(cellsOf(page, node, deleted)).toHaveCount(1);
    expect(await accessibilityViolations(page)).toEqual([]);
  });

  await test.step('crash the leader', async () => {
    await expect(announced('You can write now.')).toHaveCount(1);
    await take(/^Crash/);
    await expect(announced('The leader is down.')).toHaveCount(1);
    await expect(announced('You can write now.')).toHaveCount(0);
    const beginning = await announced('The leader is down.').evaluateHandle((region) => region.firstChild);
    await playUntil(nodeNamed(page, /^S\d, candidate/));
    // A text node that stays as it is isn't announced again.
    expect(await beginning.evaluate((text) => text?.isConnected && text.textContent?.trim())).toBe('The leader is down.');
    await playUntil(nodeNamed(page, /^S\d, leader/));
    await expect(announced('took over from')).toHaveCount(1);
  });
});

test('lesson 1 can be completed with the keyboard and accessible names', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const { id, steps, card } = assertDefined(courseLessons[0], 'lesson 1');
  const premiseOf = (at: number) => (steps[at]?.kind === 'predict' ? steps[at].words : 'a prediction');
  await paceFrames(page, 'fast');
  const playground = await Playground.openDefault(page, `#lesson=${id}`);
  const lesson = page.getByRole('region', { name: 'Lesson' });
  const heading = lesson.getByRole('heading', { level: 2 });
  const button = (name: string) => lesson.getByRole('button', { name, exact: true });
  const proceed = async (name: string) => {
    await scrollToEndOfText(lesson, keyboardInput);
    await expect(button(name)).toBeEnabled();
    await activate(button(name));
  };
  await expect(heading).toHaveAccessibleDescription(/\w/);
  await proceed('Next');

  await test.step('a question has its premise as its accessible description', async () => {
    await expect(heading).toHaveAccessibleName(/^How many nodes can be down/);
    await expect(heading).toBeFocused();
    await expect(heading).toHaveAccessibleDescription(premiseOf(1));
    for (const [size, answer] of Object.entries({ three: '1', four: '1', five: '2' })) {
      await moveTo(lesson.getByRole('textbox', { name: `of ${size} nodes` }));
      await page.keyboard.type(answer);
    }
    await activate(button('Find out'));
    await expect(heading).toHaveAccessibleName(/^1, 1 and 2 is right\./);
    await expect(heading).toBeFocused();
    await expect(heading).toHaveAccessibleDescription(/\w/);
    await proceed('Next');
    await expect(heading).toHaveAccessibleName('What did you see?');
    await moveTo(lesson.getByRole('group', { name: 'What did you see?' }).getByRole('button').first());
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Space');
    await expect(lesson.getByRole('button', { pressed: true })).toHaveAccessibleName(/^S1 and S2 have the second write/);
    await proceed('Next');
  });

  await test.step('the task’s button names its node', async () => {
    await expect(lesson.getByRole('checkbox', { checked: false })).toHaveCount(3);
    await expect(heading).toHaveAccessibleDescription(/\w/);
    await playground.idle();
    await moveTo(nodeNamed(page, /^S1, /));
    await activate(nodeNamed(page, /^S3, down/), 'ArrowRight', 2);
    await activate(page.getByRole('button', { name: 'Restart S3', exact: true }), 'Tab', 3);
    await activate(page.getByRole('button', { name: 'Play', exact: true }));
    await expect(lesson.getByRole('checkbox', { checked: false })).toHaveCount(0);
    await proceed('Next');
  });

  await test.step('the verdict’s letter is in the name of an option', async () => {
    await expect(heading).toHaveAccessibleDescription(premiseOf(4));
    await expect(page.getByRole('img', { name: 'Network partitioned: S1 and S2; S3 and S4' })).toHaveCount(1);
    await expect(lesson.getByRole('radio', { name: /^B Both / })).toHaveCount(1);
    await moveTo(lesson.getByRole('radio', { name: /^A / }));
    await page.keyboard.press('Space');
    await activate(button('Find out'));
    await expect(heading).toHaveAccessibleName(/\bB\b.* Both /);
    await proceed('Finish');
    await expect(heading).toHaveAccessibleName(card.title);
    await expect(heading).toBeFocused();
  });
});
