/**
 * Browser tests of lessons, which ask for a prediction before they show the result. They cover right answers, common wrong
 * answers and hands-on tasks.
 */
import { FrameClock } from './support/frameClock.ts';
import { expect, type Page, showEverything, test } from './support/test.ts';
import { challengeLessons, courseLessons } from '../src/scenarios/course.ts';
import { accessibilityViolations } from './support/axe.ts';
import { keyboardInput, scrollToEndOfText } from './support/lessons.ts';
import { Playground } from './support/playground.ts';
import { teachingWords } from '../src/i18n/en/teachingWords.ts';
import firstElection from '../src/scenarios/lessons/02-first-election.json' with { type: 'json' };
import oldLeaderReturns from '../src/scenarios/lessons/08-old-leader-returns.json' with { type: 'json' };
import figure8 from '../src/scenarios/lessons/11-figure-8.json' with { type: 'json' };
import { assertDefined } from '../src/base/assert.ts';

const panel = (page: Page) => page.getByRole('region', { name: 'Lesson' });
const question = (page: Page) => panel(page).getByRole('heading', { level: 2 });
const row = (page: Page, name: RegExp) => page.getByRole('main').getByRole('button', { name });

/** Returns the question or title of a step, as the lesson's document has it. */
const headingOf = ({ steps }: { steps: readonly { question?: string; title?: string }[] }, index: number): string =>
  assertDefined(steps[index]?.question ?? steps[index]?.title, 'the heading of a step');

async function press(page: Page, ...keys: string[]): Promise<void> {
  for (const key of keys) await page.keyboard.press(key);
}

/** Opens a lesson from the course list with the keyboard. */
async function begin(playground: Playground, name: RegExp): Promise<void> {
  const { page } = playground;
  await press(page, 'u');
  await expect(row(page, name)).toBeVisible();
  // The next lesson to start or continue has the focus.
  await expect(page.locator(':focus')).toHaveAccessibleName(/Start$|Continue$/);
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

test('wrong answers get specific feedback, and Show solution completes the task', async ({ page }) => {
  test.slow();
  const playground = await Playground.openDefault(page);
  await begin(playground, /First election/);
  await press(page, 'Enter');
  await expect(question(page)).toHaveText(headingOf(firstElection, 1));
  await press(page, '1', 'Enter');
  await expect(panel(page)).toContainText('The answer is S3.');
  await expect(panel(page)).toContainText('S1 did ask first');
  await press(page, 'Enter');
  await expect(question(page)).toHaveText(teachingWords.lesson.whatSeen);
  await press(page, '1');
  await expect(panel(page)).toContainText('Look again.');
  await expect(panel(page).getByRole('button', { name: 'Next' })).toHaveAttribute('aria-disabled', 'true');
  await press(page, '2', 'Enter');

  await expect(question(page)).toHaveText(headingOf(firstElection, 3));
  await press(page, 'Tab');
  await page.keyboard.type('3');
  await press(page, 'Tab');
  await page.keyboard.type('1');
  await press(page, 'Enter');
  await expect(panel(page)).toContainText('The answer is 2 and 2.');
  await expect(panel(page)).toContainText('It seems that one of them has to win.');
  await press(page, 'Enter');
  await tabTo(page, 'Show solution');
  await press(page, 'Enter');
  await expect(panel(page).getByRole('checkbox', { name: 'Three of four vote for it' })).toBeChecked();
  await panel(page).getByRole('button', { name: 'Back' }).click();
  await expect(panel(page)).toContainText('Step 4 of 5');
});

test('a second lesson opens from the course, and corrects a wrong log prediction', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  await begin(playground, /First election/);
  await press(page, 'Escape');
  await begin(playground, /The old leader returns/);
  await press(page, 'Enter');
  await expect(question(page)).toHaveText(headingOf(oldLeaderReturns, 1));
  await press(page, 'Tab', '1', '1', 'Enter');
  await expect(panel(page)).toContainText('The answer is 1 1 1.');
  await expect(panel(page)).toContainText('A leader does go back one entry at a time');
});

test(
  'the Figure 8 lesson hides spoilers, accepts the right answers and the task, and is marked done',
  { tag: '@full' },
  async ({ page }) => {
    test.slow();
    const playground = await Playground.openDefault(page);
    await begin(playground, /Figure 8(?! by hand)/);
    await press(page, 'Enter');

    await expect(question(page)).toHaveText(headingOf(figure8, 1));
    await expect(question(page)).toBeFocused();
    await playground.idle();
    // While the question is open, the page must not give away the answer.
    for (const given of [
      'will be overwritten',
      'needs an entry from term',
      'S5 has',
      'S1 has other entries',
      'committed together with the first',
    ])
      await expect(page.getByText(given)).toHaveCount(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    await press(page, 'd', 'Enter');

    await expect(panel(page)).toContainText(teachingWords.lesson.verdict(true, { mark: 'D', text: '' }));
    await playground.idle();
    await expect(playground.headline).toContainText('S5 leads');
    await expect(page.getByRole('region', { name: 'Time' }).getByRole('button', { name: /^Moment/ })).toHaveText(['1', '2']);
    expect(await accessibilityViolations(page)).toEqual([]);
    await press(page, 'Enter');
    await expect(question(page)).toHaveText(teachingWords.lesson.whatSeen);
    await press(page, '2', 'Enter');

    await expect(question(page)).toHaveText(headingOf(figure8, 3));
    await playground.idle();
    // Solve the task with keyboard shortcuts: write, crash, heal, and trigger an election.
    await press(page, 'Escape', 's');
    await expect(page.getByRole('textbox', { name: 'key' })).toBeFocused();
    await page.keyboard.type('x');
    await press(page, 'Tab', '4', 'Enter', 'Escape');
    await playground.idle();
    const space = () => press(page, 'Space');
    await playground.playUntil(
      () => panel(page).getByRole('checkbox', { name: 'The leader commits entry 2 with it' }).isChecked(),
      space,
      space,
    );
    for (const key of ['1', 'c', 'h', '2', 't']) await playground.key(key);
    await playground.playUntil(() => panel(page).getByText('Done in').first().isVisible(), space, space);
    await expect(panel(page)).toContainText(teachingWords.lesson.done(4, 3));
    await press(page, 'q');
    await expect(question(page)).toBeFocused();
    await press(page, 'Enter');

    await expect(question(page)).toHaveText(headingOf(figure8, 4));
    await press(page, 'b', 'Enter');
    await expect(panel(page)).toContainText(teachingWords.lesson.verdict(true, { mark: 'B', text: '' }));
    await press(page, 'Enter');
    await expect(question(page)).toHaveText('A majority isn’t enough.');
    await press(page, 'Escape', 'u');
    await expect(row(page, /Figure 8.*done/)).toBeVisible();
  },
);

test('with everything shown, a lesson’s markers appear in the panels and are cleared later', { tag: '@full' }, async ({ page }) => {
  const playground = new Playground(page);
  await showEverything(page.context());
  await page.goto('./#lesson=figure-8&at=3');
  await expect(question(page)).toContainText(headingOf(figure8, 2));
  await playground.idle();
  await expect(page.getByText('was entry 2 until')).toHaveCount(2);
  const moments = page.getByRole('group', { name: 'Timeline' }).getByRole('button', { name: /^Moment/ });
  await expect(moments).toHaveText(['1', '2']);
  expect(await accessibilityViolations(page)).toEqual([]);
  await moments.last().click();
  await expect(page.getByTestId('moment-at-S2')).toHaveText('2');
  await expect(page.getByText('was entry 2 until')).toHaveCount(0);

  await scrollToEndOfText(panel(page), keyboardInput);
  await panel(page).getByRole('button', { name: 'Next' }).click();
  await panel(page).getByRole('button', { name: 'Skip' }).click();
  await expect(question(page)).toHaveText(headingOf(figure8, 3));
  await expect(moments).toHaveCount(0);
  await expect(page.getByTestId('goal')).toHaveText(['goal', 'goal: committed']);
  await panel(page).getByRole('button', { name: 'Show solution' }).click();
  await expect(panel(page)).toContainText(teachingWords.lesson.solved);
  await expect(page.getByTestId('goal')).toHaveCount(0);
});

test('every kind of task can be solved by mouse, with the controls of its step', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const playground = await Playground.openDefault(page, './#lesson=why-agree-at-all&at=5');
  const acts = page.getByRole('group', { name: 'What you can do' });
  const form = page.getByRole('form', { name: 'Client request' });
  const task = async (id: string, solve: () => Promise<void>): Promise<void> => {
    const steps = [...courseLessons, ...challengeLessons].find((lesson) => lesson.id === id)?.steps ?? [];
    const step = steps.find((each) => each.kind === 'do');
    if (step === undefined) throw new Error(`${id} has no task`);
    await playground.goTo(`lesson=${id}&at=${steps.indexOf(step) + 1}`);
    await expect(question(page)).toHaveText(step.title);
    await playground.idle();
    await solve();
    await playground.idle();
    await playground.cluster.run(2000);
    await expect(panel(page)).toContainText('Done in');
  };
  const choose = async (node: string, ...inMenu: (string | RegExp)[]): Promise<void> => {
    const { x, y } = await playground.positionOf(node);
    await page.mouse.click(x, y);
    if (inMenu.length > 0) await acts.getByRole('button', { name: 'More actions' }).click();
    for (const name of inMenu) await page.getByRole('menuitem', { name }).click();
    await playground.idle();
  };

  // A question step has no tools. The violation appears with the answer, as a plain headline.
  await expect(question(page)).toHaveText('Which replies will the two clients get?');
  await expect(acts.or(form).or(page.getByRole('toolbar')).or(page.getByRole('grid'))).toHaveCount(0);
  await page.getByRole('button', { name: 'Just watch' }).click();
  await expect(playground.headline).toHaveText('x is 1 on S1 and 2 on S3.');

  await task('why-agree-at-all', async () => {
    await expect(form).toHaveCount(0);
    await choose('S3');
    await acts.getByRole('button', { name: 'Restart' }).click();
    await acts.getByRole('button', { name: 'Why?' }).click();
    await expect(playground.inspector).toBeVisible();
    await page.getByRole('button', { name: /^Back: / }).click();
  });
  await task('cut-in-two', () => playground.partition(['S1', 'S2', 'S3', 'S4', 'S5']));
  await task('late-and-twice', async () => {
    await playground.send({ key: 'e', value: '5' });
    await playground.cluster.run(4);
    await playground.messageInFlight(/S1 to S2, 1 entry/).click();
    expect(await accessibilityViolations(page)).toEqual([]);
    await acts.getByRole('button', { name: 'Drop' }).click();
  });
  await task('reads', async () => {
    await expect(form.getByRole('textbox', { name: 'key' })).toHaveValue('');
    await form.getByRole('combobox', { name: 'Operation' }).selectOption('read');
    await form.getByRole('textbox', { name: 'key' }).fill('x');
    for (const [node, mode] of Object.entries({ S1: 'local', S2: 'readIndex' })) {
      await form.locator('[data-mode]').selectOption(mode);
      await form.getByRole('combobox', { name: 'Target node' }).selectOption(`node ${node}`);
      await form.getByRole('button', { name: 'Read', exact: true }).click();
    }
  });
  await task('snapshots', async () => {
    await choose('S1', /snapshot/);
    await playground.healAll();
  });
  await task('new-members', async () => {
    await choose('S4', 'Make voter');
    await playground.cluster.run(120);
    await acts.getByRole('button', { name: 'Trigger timeout' }).click();
  });
  await task('far-apart', async () => {
    await page
      .getByRole('toolbar')
      .getByRole('button', { name: /latency/i })
      .click();
    for (const end of [0, 1]) await page.getByRole('dialog').getByRole('slider').nth(end).press('Home');
    await press(page, 'Escape');
  });
  await task('elect-s4', () => choose('S1', /^Hand over/, /S4/));

  await page.getByRole('button', { name: 'Leave' }).click();
  await expect(page.getByRole('button', { name: 'Start' })).toBeVisible();
});

test.describe('with motion', { tag: '@full' }, () => {
  test.use({ reducedMotion: 'no-preference' });

  test('a reload keeps the answer, and plays the rest of the outcome', async ({ page }) => {
    const playground = await Playground.openDefault(page, './#lesson=snapshots&at=1');
    await expect(question(page)).toBeFocused();
    await press(page, 'a', 'Enter');
    await expect(playground.playButton('Pause')).toBeVisible();
    // Autosave needs a moment to switch to a newly opened step, which plays from 425 to 435 ms.
    const clock = page.getByRole('region', { name: 'Time' }).getByRole('slider');
    await expect.poll(async () => Number(await clock.getAttribute('aria-valuenow')), { intervals: [100] }).toBeGreaterThan(428);
    // The first reload is during the playback, and the second after it.
    for (let i = 0; i < 2; i += 1) {
      await page.reload();
      await expect(question(page)).toContainText('The answer is C.', { timeout: 20_000 });
      await expect(panel(page)).toContainText('The snapshot does replace everything up to 5.');
    }
  });

  test('submitting a prediction plays the outcome, and the verdict appears when it ends', async ({ page }) => {
    const playground = new Playground(page);
    const clock = page.getByRole('region', { name: 'Time' }).getByRole('slider');
    await page.goto('./#lesson=first-election&at=4');
    await expect(question(page)).toHaveText(headingOf(firstElection, 3));
    await expect(clock).toHaveAttribute('aria-valuenow', '10');
    await panel(page).getByRole('textbox').first().fill('2');
    await panel(page).getByRole('textbox').last().fill('2');
    await playground.idle();
    const frames = await FrameClock.hold(page);
    await press(page, 'Enter');
    await expect(question(page)).toHaveText(teachingWords.lesson.watch);
    await frames.runUntil(() => playground.playButton('Pause').isVisible());
    await expect(question(page)).toHaveText(teachingWords.lesson.watch);
    // The inspector of a node that is selected meanwhile must not open over the verdict.
    await press(page, 'Escape', '2');
    await frames.runUntil(async () => (await question(page).innerText()) !== teachingWords.lesson.watch, 3);
    await expect(question(page)).toHaveText(teachingWords.lesson.verdict(true, { mark: teachingWords.lesson.numbers([2, 2]), text: '' }));
    await frames.release();
    await playground.idle();
    await expect(clock).toHaveAttribute('aria-valuenow', '45');
    await expect(playground.inspector).toBeHidden();

    // Again replays the outcome, and Space skips to its end.
    const again = page.getByRole('button', { name: 'Again', exact: true });
    await playground.waitUntilClickable(again);
    await playground.playUntil(
      () => playground.playButton('Pause').isVisible(),
      () => again.click(),
      () => press(page, 'Space'),
    );
    await expect(clock).toHaveAttribute('aria-valuenow', '45');
    await expect(question(page)).toHaveText(teachingWords.lesson.verdict(true, { mark: teachingWords.lesson.numbers([2, 2]), text: '' }));
  });
});

test('a step shows its conclusion only after playing, and a task says when to press Play', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=why-agree-at-all&at=1');
  const ending = panel(page).getByText('now S3 leads').first();
  await expect(panel(page)).toContainText('Watch S1');
  await playground.key('End');
  await expect(ending).toBeVisible();
  await playground.key('Home');
  await expect(ending).toBeHidden();

  await playground.goTo('lesson=why-agree-at-all&at=4');
  await expect(panel(page).getByRole('list', { name: 'Goals' })).toBeVisible();
  await expect(panel(page)).not.toContainText(teachingWords.lesson.paused(null));
  await playground.cluster.restart('S3');
  await expect(panel(page)).toContainText(teachingWords.lesson.paused(null));
  await playground.cluster.run(200);
  await expect(panel(page)).toContainText('Done in one action');
  await expect(panel(page)).not.toContainText(teachingWords.lesson.paused(null));
});

test('a step whose run was changed says so, plays on, and returns to its text', { tag: '@full' }, async ({ page }) => {
  const { changed } = teachingWords.lesson;
  const playground = await Playground.openDefault(page, './#lesson=cut-in-two&at=1');
  const claim = panel(page).getByText('No node has crashed.');
  // A crash at the end extends the run, and an earlier one starts a branch.
  for (const key of ['End', 'Home']) {
    await expect(claim).toBeVisible();
    await playground.key(key);
    await playground.cluster.crash('S3');
    await expect(question(page)).toHaveText(changed.title);
    await expect(claim).toBeHidden();
    await expect(playground.playButton('Play')).toBeVisible();
    await panel(page).getByRole('button', { name: changed.back }).click();
    await expect(claim).toBeVisible();
    await playground.idle();
    await expect(page.getByTestId('node-S3')).not.toContainText('down');
  }
});

test('an unfinished task shows its unmet goal and a restart, even on a phone', { tag: '@full' }, async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const playground = await Playground.openDefault(page, './#lesson=a-write&at=4');
  const restart = panel(page).getByRole('button', { name: teachingWords.lesson.resetShort });
  await expect(question(page)).toContainText('Crash S1 now');
  await playground.cluster.run(100);
  await expect(panel(page).getByText('Goal not met: “S1 is down').first()).toBeInViewport();
  await expect(restart).toBeInViewport({ ratio: 1 });
  await restart.click();
  await expect(restart).toBeHidden();
  await expect(question(page)).toBeInViewport();
  await playground.cluster.crash('S1');
  await playground.cluster.run(600);
  await expect(panel(page)).toContainText('Done in one action');
  await expect(restart).toBeHidden();
});

test('the last lesson shows a clock’s rate in full, and leads on to the challenges', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=the-limits&at=3');
  await expect(page.getByTestId('node-S3').locator('tspan').last()).toHaveText(/clock 20×$/);
  await playground.goTo(`lesson=the-limits&at=${courseLessons.at(-1)?.steps.length}`);
  await panel(page).getByRole('button', { name: 'Skip' }).click();
  await expect(panel(page).getByRole('button', { name: teachingWords.lesson.afterLast.write })).toBeVisible();
  await panel(page).getByRole('button', { name: teachingWords.lesson.afterLast.challenges }).click();
  await expect(page).toHaveURL(new RegExp(`lesson=${challengeLessons[0]?.id}`));
});

test('a challenge ticks goals already met, and selecting a node closes “Select a node first”', { tag: '@full' }, async ({ page }) => {
  // The notice's timer must not be what closes it.
  await page.addInitScript(() => {
    const setTimeout = window.setTimeout.bind(window);
    Object.assign(window, { setTimeout: (run: () => void, ms = 0) => (ms > 2500 ? 0 : setTimeout(run, ms)) });
  });
  const playground = await Playground.openDefault(page, './#lesson=lose-a-write');
  await expect(panel(page).getByRole('checkbox', { name: 'Nodes and links were left alone' })).toBeChecked();
  await playground.key('Escape');
  await playground.key('t');
  const notice = page.getByText(/^Select a node first/);
  await expect(notice).toBeVisible();
  await playground.key('2');
  await expect(notice).toBeHidden();
});

test('“What did you see?” keeps its options and their numbers, and arrow keys submit nothing', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#lesson=snapshots&at=2');
  await panel(page).getByRole('button', { name: 'Next' }).click();
  await expect(question(page)).toBeFocused();
  const options = panel(page).getByRole('group', { name: 'What did you see?' }).getByRole('button');
  await press(page, 'Tab', 'ArrowDown', 'ArrowDown', 'ArrowUp');
  await expect(options.nth(1)).toBeFocused();
  await expect(panel(page).getByRole('button', { pressed: true })).toHaveCount(0);
  await press(page, 'Enter');
  await expect(panel(page)).toContainText('Right.');
  await press(page, '1', '2', '3');
  await expect(options.nth(2)).toHaveAttribute('aria-pressed', 'true');
});

test('a task that can’t be solved any more says why, until that is undone', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=handing-over&at=3');
  await expect(question(page)).toContainText('Make S3 the leader');
  await playground.cluster.crash('S2');
  await expect(panel(page)).toContainText('Goal not met: “No node was crashed, frozen or cut off”. It’s too late');
  await expect(panel(page)).not.toContainText('Press Play');
  await page.getByRole('banner').getByRole('button', { name: 'More' }).click();
  await page.getByRole('menuitem', { name: 'Undo your last action' }).click();
  await expect(panel(page)).not.toContainText('too late');
});

test('a solved task stays solved as the run goes on, but not in a run without the solution', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=why-agree-at-all&at=4');
  await expect(question(page)).toContainText('Get the second client');
  await playground.cluster.restart('S3');
  await playground.cluster.run(200);
  await expect(panel(page)).toContainText('Done in one action');
  await playground.cluster.crash('S3');
  await expect(page.getByTestId('node-S3')).toContainText('down');
  await expect(panel(page)).toContainText('Done in one action');
  await expect(panel(page).getByRole('checkbox', { checked: false })).toHaveCount(0);
  for (let i = 0; i < 2; i += 1) await playground.key('ControlOrMeta+z');
  await playground.cluster.crash('S2');
  await playground.cluster.run(3000);
  await expect(panel(page)).toContainText('Not there yet');
});

test('Continue, Back and Next return to the work in a task', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=why-agree-at-all&at=4');
  await expect(question(page)).toContainText('Get the second client');
  await playground.cluster.crash('S2');
  for (const name of ['Explore', /step 4 of/, 'Leave', 'Explore', /step 4 of/]) {
    await page.getByRole('button', { name }).first().click();
    await playground.idle();
  }
  await expect(panel(page)).toContainText('Your actions: 1');
  const leaveAndReturn = async (away: string, ...back: string[]): Promise<void> => {
    await panel(page).getByRole('button', { name: away }).click();
    await expect(question(page)).not.toContainText('Get the second client');
    for (const name of back) await panel(page).getByRole('button', { name }).click();
    await expect(question(page)).toContainText('Get the second client');
    await playground.idle();
  };
  await leaveAndReturn('Skip', 'Back');
  await expect(panel(page)).toContainText('Your actions: 1');
  await playground.cluster.restart('S4');
  await playground.cluster.run(200);
  await expect(panel(page)).toContainText(teachingWords.lesson.otherWay);
  await leaveAndReturn('Back', 'Next', 'Skip');
  await expect(panel(page)).toContainText(teachingWords.lesson.otherWay);
  await playground.chooseFromMore(teachingWords.lesson.reset);
  await expect(panel(page)).toContainText('Your actions: 0');
  await leaveAndReturn('Back', 'Next', 'Skip');
  await expect(panel(page)).toContainText('Your actions: 0');
});

test('an action before the start of a task leaves the task', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=why-agree-at-all&at=4');
  await expect(question(page)).toBeFocused();
  await press(page, 'Escape', 'Home');
  await expect(playground.node('S4')).not.toHaveAccessibleName(/down/);
  await expect(panel(page)).toContainText('Your actions: 0');
  await playground.cluster.crash('S2');
  await panel(page).getByRole('button', { name: 'Return to the lesson' }).click();
  await expect(playground.node('S4')).toHaveAccessibleName(/down/);
});
