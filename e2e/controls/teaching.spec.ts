/** Browser tests of the smaller controls of lessons, lectures and homework. */
import { readFile } from 'node:fs/promises';
import { answerUrl, makeAnswer, makeTask } from '../../src/session/homework/class.testkit.ts';
import { readTaskLink } from '../../src/session/homework/taskLinks.ts';
import { WHOLE_RAFT } from '../../src/userCode/sources/wholeRaft.ts';
import { answerLinksOf, openHomeworkAnswers, raftWithTimeoutCode } from '../support/codeAnswers.ts';
import { keepNotices } from '../support/notices.ts';
import { disableLongTimers } from '../support/pace.ts';
import { Playground } from '../support/playground.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });

/** Clicks a button, and returns the text of the file that it downloads. */
async function download(page: Page, name: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, name).click()]);
  return readFile(await file.path(), 'utf8');
}

/** Chooses a row of Explore's section *Teach*. */
async function chooseFromTeach(page: Page, row: RegExp): Promise<void> {
  await button(page, 'Explore').click();
  await button(page, /^Present a lecture/).click();
  await button(page, row).click();
}

test('a lesson’s steps can be corrected, revisited and restarted', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page, './#lesson=old-leader-returns&at=2');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  const time = page.getByRole('region', { name: 'Time' });

  await test.step('a predicted log starts from a node’s own', async () => {
    const cells = lesson.getByRole('group', { name: /as you expect it/ }).locator('[data-term]');
    await button(lesson, 'S1’s log').click();
    await expect(cells).toHaveText(['t1', 't1', 't1']);
    await button(lesson, 'Remove the last entry').click();
    await expect(cells).toHaveText(['t1', 't1']);
    await button(lesson, 'Find out').click();
    await expect(lesson).toContainText('The answer is 1 1 1.');
  });

  await test.step('a moment’s number in the text and on the time bar goes to it', async () => {
    const now = async (): Promise<number> => Number(await time.getByRole('slider').getAttribute('aria-valuenow'));
    for (const place of [lesson, time]) {
      await playground.key('End');
      const end = await now();
      await button(place, 'Moment 1').click();
      await expect.poll(now).toBeLessThan(end);
    }
  });

  await test.step('Back leaves the follow-up question, and then the step', async () => {
    await button(lesson, 'Next').click();
    await expect(lesson).toContainText('What did you see?');
    await button(lesson, 'Back').click();
    await expect(lesson).toContainText('The answer is 1 1 1.');
    await button(lesson, 'Back').click();
    await expect(lesson).toContainText('Step 2 of');
  });

  await test.step('a task gets all tools, and is restarted', async () => {
    await playground.goTo('lesson=first-election&at=5');
    await expect(lesson).toContainText('Make S4 the leader.');
    await button(page.getByRole('banner'), 'More').click();
    await page.getByRole('menu').getByText('Show all tools').click();
    await button(page, 'Write or read').click();
    await playground.send({ key: 'x', value: '1', to: 'S1' });
    await expect(lesson).toContainText('Your actions: 1');
    await playground.chooseFromMore('Restart this step');
    await expect(lesson).toContainText('Your actions: 0');
  });
});

test('a lesson’s summary leads on, and progress is saved to a file and cleared', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const playground = await Playground.openDefault(page, './#lesson=first-election&at=5');
  const lesson = page.getByRole('region', { name: 'Lesson' });
  const fromSummary = async (name: string | RegExp): Promise<void> => {
    await expect(lesson).toContainText('Make S4 the leader.');
    await button(lesson, 'Skip').click();
    await expect(lesson).toContainText('Two nodes ask, and at most one wins.');
    await button(lesson, name).click();
  };

  await test.step('the summary’s buttons', async () => {
    await fromSummary('Back');
    await fromSummary('Next');
    await expect(page.getByRole('banner')).toContainText('Lesson 3');
    await playground.goTo('lesson=first-election&at=5');
    await fromSummary(/^A vote forgotten/);
    await expect(page).toHaveURL(/forgets-its-vote/);
    await playground.goTo('lesson=first-election&at=5');
    await fromSummary('All lessons');
    await expect(button(page, /First election/)).toBeVisible();
  });

  await test.step('an exercise is opened from its list, and solved', async () => {
    await page.goto('./#write=rule/stepsDown');
    const toList = async (): Promise<void> => {
      await page.getByTitle('Parts').click();
      await page.getByRole('menuitem', { name: 'All parts' }).click();
    };
    await toList();
    await page.getByRole('region', { name: 'Start with one rule' }).getByRole('button').first().click();
    await expect(page).toHaveURL(/quorumSize$/);
    for (const name of ['Hint', 'Hint', 'Solution']) await button(page, name).click();
    await expect(page.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'right');
    await playground.idle();
    await toList();
  });

  await test.step('Clear can be undone', async () => {
    const saved = await download(page, 'Save to a file');
    expect(JSON.parse(saved)).toMatchObject({ lessons: { 'first-election': {} }, written: ['rule/quorumSize'] });
    await button(page, 'Clear').click();
    await expect(button(page, 'Save to a file')).toBeDisabled();
    await button(playground.messages, 'Undo').click();
    expect(await download(page, 'Save to a file')).toBe(saved);
  });
});

test('a lecture goes back as well as on, with a second vote and a spotlight', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const slide = page.getByRole('region', { name: 'Slide' });
  const press = async (where: Page, name: string, says: string): Promise<void> => {
    await playground.idle();
    await button(where, name).click();
    await expect(slide).toContainText(says);
  };
  await chooseFromTeach(page, /^Your own run/);
  await expect(slide).toBeVisible();
  await button(page, 'Leave').click();
  await chooseFromTeach(page, /^50 minutes/);
  await expect(slide).toContainText('so S3 leads term 1');
  const [notes] = await Promise.all([page.waitForEvent('popup'), button(page, 'Notes').click()]);
  await expect(notes.getByText('lesson 1 of 5')).toBeVisible();
  await press(notes, 'Next', 'Here is a later election');

  await test.step('the spotlight dims the node that the slide doesn’t name', async () => {
    await page.keyboard.press('s');
    await expect(playground.node('S2')).toHaveCSS('opacity', '0.3');
    await expect(playground.node('S1')).toHaveCSS('opacity', '1');
    await page.keyboard.press('s');
    await expect(playground.node('S2')).toHaveCSS('opacity', '1');
  });

  await test.step('a count is corrected, and the class votes again', async () => {
    await press(page, 'Next', 'Who will lead term 2?');
    await page.keyboard.type('a5\n');
    await button(slide, /^A, S1:/).hover();
    await press(page, 'One hand less for: S1', '4 hands');
    await page.keyboard.type('vc9\n');
    await expect(notes.getByRole('main')).toContainText('Hands 0, 0, 9, 0. Before: 4, 0, 0, 0.');
    await press(page, 'Find out', '9 of 9 got it right.');
  });

  await test.step('R replays the answer, and Back retraces every slide', async () => {
    await playground.idle();
    await page.getByRole('slider').click({ position: { x: 20, y: 20 } });
    await expect(playground.node('S3')).not.toHaveAccessibleName(/, leader/);
    await page.keyboard.press('r');
    await expect(playground.node('S3')).toHaveAccessibleName(/, leader/);
    await press(page, 'Back', '9 hands');
    await expect(playground.node('S3')).toHaveAccessibleName(/candidate/);
    await press(notes, 'Back', 'Here is a later election');
    await press(page, 'Back', 'so S3 leads term 1');
  });

  await test.step('a click ends a blank screen, and F switches full screen', async () => {
    await notes.close();
    await page.keyboard.press('b');
    await button(page, /^The screen is blank/).click();
    await expect(button(page, /^The screen is blank/)).toBeHidden();
    for (const count of [1, 0]) {
      await page.keyboard.press('f');
      await expect(page.locator(':fullscreen')).toHaveCount(count);
    }
  });
});

test('every field of the homework form reaches the student', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.openDefault(page);
  const form = page.getByRole('form', { name: 'Task' });
  const field = (name: string) => form.getByRole('textbox', { name });
  await chooseFromTeach(page, /^Set homework/);
  await field('Title').fill('Crash it');
  await field('What to do').fill('Be quick.');
  await button(page, /^Back to/).click();
  await playground.cluster.run(100);
  await openHomeworkAnswers(page);
  await button(form, 'Start where the run is now').click();
  await expect(form).toContainText('0.100 s');
  await page.setViewportSize({ width: 1366, height: 625 });
  const addGoal = form.getByRole('combobox', { name: 'Add a goal' });
  for (const label of ['S1 is down', 'S3 is down']) await addGoal.selectOption({ label });
  const listBottom = await addGoal.evaluate((list) => list.getBoundingClientRect().bottom);
  expect((await button(form, 'Try it').boundingBox())?.y, 'the footer is below the list of goals').toBeGreaterThan(listBottom);
  await button(form, 'Remove: S1 is down').click();
  await form.getByRole('checkbox', { name: 'freeze' }).uncheck();
  await form.getByRole('checkbox', { name: /^wipe/ }).check();
  await form.getByRole('checkbox', { name: /^Different seed/ }).uncheck();
  await field('actions').fill('0');
  await expect(form.getByRole('status')).toContainText('Enter a limit above 0');
  await field('actions').fill('2');
  await field('virtual seconds').fill('1.5');
  await button(form, 'Copy the task’s link').click();
  expect(readTaskLink(new URL(await field('Link').inputValue()).hash)).toMatchObject({
    start: { run: { time: 100 } },
    goals: [{ kind: 'down', node: 'S3' }],
    most: { actions: 2, ms: 1500 },
    ownSeeds: false,
  });

  await button(form, 'Try it').click();
  const sheet = page.getByRole('region', { name: 'Homework' });
  await sheet.getByRole('textbox', { name: 'Your name' }).fill('Ann');
  await button(sheet, 'Start').click();
  for (const text of ['your actions 0 of 2', 'Be quick.', 'You may not use “freeze”.']) await expect(sheet).toContainText(text);
  await playground.cluster.run(1600);
  await playground.cluster.crash('S3');
  await button(sheet.getByTestId('rejection'), 'Restart the task').click();
  await expect(sheet).toContainText('your actions 0 of 2');

  await button(page, 'Leave').click();
  await form.getByRole('radio', { name: 'Hand in a Raft' }).click();
  await expect(field('What to do')).toHaveValue('');
  await field('What to do').fill('Due on Monday.');
  await button(form, 'Try it').click();
  await expect(page.getByRole('region', { name: 'Task' }).getByRole('paragraph').filter({ hasText: 'Due on Monday.' })).toBeVisible();
});

test('answers are read from a file, and their grades are saved as CSV', { tag: '@full' }, async ({ page }) => {
  // Without the watchdog's timer, only Stop ends the grading of code that hangs.
  await disableLongTimers(page, 10_000);
  await Playground.openDefault(page);
  await chooseFromTeach(page, /^Check students/);
  const openFile = async (text: string): Promise<void> => {
    const [chooser] = await Promise.all([page.waitForEvent('filechooser'), button(page, 'From files…').click()]);
    await chooser.setFiles({ name: 'class.csv', mimeType: 'text/csv', buffer: Buffer.from(text) });
  };

  await test.step('code, whose grading is stopped', async () => {
    await openFile(answerLinksOf({ Ann: WHOLE_RAFT, Ben: raftWithTimeoutCode("/(a+)+b/.test('a'.repeat(60));") }));
    await page.getByRole('textbox', { name: 'Seed' }).fill('4711');
    await button(page, 'Run them').click();
    await expect(page.getByText('Grading 2 of 2')).toBeVisible();
    await button(page, 'Stop').click();
    await expect(button(page, 'Run it')).toBeVisible();
    expect(await download(page, 'Save as CSV')).toMatch(/Ann,passed,.*4711.*\s+Ben,not run,/);
    await button(page, 'Paste others').click();
  });

  await test.step('a run, with the moment at which each goal was reached', async () => {
    await openFile(`name,link\r\nAda,${answerUrl(await makeAnswer(await makeTask(), 'Ada'))}\r\n`);
    expect(await download(page, 'Save as CSV')).toMatch(/name,verdict,actions.*\s+Ada,passed,1,/);
    await button(page, 'Open run of Ada').click();
    const nodes = (role: string) => button(page.getByRole('region', { name: 'Cluster' }), new RegExp(`^S\\d, ${role}`));
    await expect(nodes('leader')).toHaveCount(1);
    await button(page, /^Go to when this was reached: S\d is down/).click();
    await expect(nodes('leader')).toHaveCount(0);
    await expect(nodes('down')).toHaveCount(1);
    // There was a leader at the start too, but its successor is the one that passed the task.
    await button(page, /^Go to when this was reached: .*leader/).click();
    await expect(nodes('leader')).toHaveCount(1);
    await expect(nodes('down')).toHaveCount(1);
  });
});
