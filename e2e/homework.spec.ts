/**
 * Browser tests of homework: a teacher creates a task from a run, a student solves it on a phone, and the teacher grades it by
 * pasting the student's link.
 */
import { expect, showEverything, test } from './support/test.ts';
import { writeTaskLink } from '../src/session/homework/taskLinks.ts';
import { makeAnswer, answerUrl, makeTask } from '../src/session/homework/class.testkit.ts';
import { accessibilityViolations } from './support/axe.ts';
import { openHomeworkAnswers } from './support/codeAnswers.ts';
import { paceFrames } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { keepTapsSeparate } from './support/taps.ts';
import { homeworkWords } from '../src/i18n/en/homeworkWords.ts';

test.use({ everything: true });

// HTML in a student's name must be shown as plain text.
const NAME = 'Ben <b>Osei</b>';

test('a task from this run, done on a phone, comes back as a link and is graded', { tag: '@full' }, async ({ page, browser, baseURL }) => {
  test.slow();
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.find('homework', /set a task/);
  const form = page.getByRole('form', { name: 'Task' });
  await form.getByRole('textbox', { name: 'title' }).fill('Another leader');
  const add = form.getByRole('combobox', { name: 'Add a goal' });
  for (const key of ['ArrowDown', 'End', 's']) {
    await add.press(key);
    await expect(form.getByRole('button', { name: /^Remove: / })).toHaveCount(0);
    await expect(form.locator('select:open')).toBeVisible();
    await page.keyboard.press('Escape');
  }
  for (const key of ['ArrowDown', 'ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await form.getByRole('button', { name: /^Remove: / }).click();
  await add.selectOption({ label: 'one node is leader' });
  await expect(form.getByRole('status')).toHaveText(/already reached at the start/);
  await add.selectOption({ label: `${leader} is down` });
  expect(await accessibilityViolations(page)).toEqual([]);
  await form.getByRole('button', { name: 'Copy the task’s link' }).click();
  const taskLink = await form.getByRole('textbox', { name: 'Link' }).inputValue();

  const phone = await browser.newContext({
    ...(baseURL === undefined ? {} : { baseURL }),
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });
  await showEverything(phone);
  await keepTapsSeparate(phone);
  const student = new Playground(await phone.newPage());
  await paceFrames(student.page, 'sparse');
  await student.page.goto(taskLink);
  const sheet = student.page.getByRole('region', { name: 'Homework' });
  await sheet.getByRole('textbox', { name: 'Your name' }).fill(NAME);
  await sheet.getByRole('button', { name: 'Start', exact: true }).tap();
  const goals = sheet.getByRole('list', { name: 'Goals' });
  await expect(goals.getByRole('checkbox', { name: 'one node is leader' })).toBeChecked();
  await student.idle();
  expect(await accessibilityViolations(student.page)).toEqual([]);
  await student.node(leader).locator('circle').first().tap({ force: true });
  await student.page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: 'Crash' }).tap();
  await expect(goals.getByRole('checkbox', { name: `${leader} is down` })).toBeChecked();
  await student.find('1x', /^Speed/);
  await student.play();
  await expect(sheet).toContainText(homeworkWords.task.done);
  await student.pause();
  await sheet.getByRole('button', { name: 'Hand in' }).tap();
  await expect(sheet).toContainText('Passed with 1 action');
  const answer = await sheet.getByRole('textbox', { name: 'Link' }).inputValue();
  await phone.close();

  await page.getByRole('textbox', { name: 'Links or a table' }).fill(`Dear teacher,\n${answer}\nhttps://example.org/nothing\n${answer}`);
  await page.getByRole('button', { name: 'Grade answers' }).click();
  await expect(page.getByRole('row', { name: NAME })).toContainText(['passed', 'not counted: same link as row 2']);
  await expect(page.getByText('1 of 2 passed', { exact: true })).toBeVisible();
  await expect(page.getByRole('row', { name: 'row 3' })).toContainText('unreadable');
  expect(await accessibilityViolations(page)).toEqual([]);
  await page
    .getByRole('button', { name: `Open run of ${NAME}` })
    .first()
    .click();
  const told = page.getByRole('region', { name: 'Homework' });
  await expect(told).toContainText(`${NAME}’s answer`);
  await expect(told).toContainText('Passed with 1 action');
  await playground.idle();
  await playground.expectRole(leader, 'down');
});

test('the grading table numbers its rows, marks a duplicate, and shows totals', { tag: '@full' }, async ({ page }) => {
  const task = await makeTask();
  const [ada = '', bob = ''] = [await makeAnswer(task, 'Ada'), await makeAnswer(task, 'Bob')].map(answerUrl);
  const playground = await Playground.open(page);
  await playground.find('homework', /set a task/);
  await page.getByRole('textbox', { name: 'Links or a table' }).fill([writeTaskLink(task), ada, ada, bob, bob.slice(0, -20)].join('\n'));
  await page.getByRole('button', { name: 'Grade answers' }).click();
  await expect(page.getByRole('main').getByRole('row')).toHaveText([/^row/, /^2Ada/, /^3Ada.*same link as row 2/, /^4Bob/, /^5/]);
  for (const total of ['2 of 3 passed', '0 not yet', '1 without a valid answer', '1 not counted'])
    await expect(page.getByText(total, { exact: true })).toBeVisible();
});

test('graded answers survive a reload, until others are pasted', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await openHomeworkAnswers(page, answerUrl(await makeAnswer(await makeTask(), 'Ada')));
  await expect(page.getByRole('row', { name: 'Ada' })).toBeVisible();
  await page.reload();
  await expect(page.getByRole('row', { name: 'Ada' })).toContainText('passed');
  await page.getByRole('button', { name: 'Paste others' }).click();
  await page.reload();
  await playground.idle();
  await expect(page.getByRole('textbox', { name: 'Links or a table' })).toBeEmpty();
});

test('the teacher gets their own run back after viewing an answer', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.chooseFromNodeMenu('S5', 'Crash');
  await openHomeworkAnswers(page, answerUrl(await makeAnswer(await makeTask(), 'Ada')));
  await page.getByRole('button', { name: 'Open run of Ada' }).click();
  await page.getByRole('button', { name: 'All answers' }).click();
  await page.getByRole('button', { name: 'Back to your run' }).click();
  await playground.expectRole('S5', 'down');
});

test('both kinds of unfinished task survive a reload', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await playground.elect();
  await playground.find('homework', /set a task/);
  const form = page.getByRole('form', { name: 'Task' });
  const title = form.getByRole('textbox', { name: 'title' });
  const link = async (): Promise<string> => {
    await form.getByRole('button', { name: 'Copy the task’s link' }).click();
    return form.getByRole('textbox', { name: 'Link' }).inputValue();
  };
  await title.fill('Crash it');
  await form.getByRole('combobox', { name: 'Add a goal' }).selectOption({ label: 'S1 is down' });
  const before = await link();
  await form.getByRole('radio', { name: homeworkWords.form.kinds.code }).click();
  await expect(title).toHaveValue('');
  await title.fill('Write it');
  await page.reload();
  await expect(title).toHaveValue('Write it');
  await form.getByRole('radio', { name: homeworkWords.form.kinds.run }).click();
  expect(await link()).toBe(before);
});

test('Leave returns a teacher who tries a task to its form, and a student to free play', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  const form = page.getByRole('form', { name: 'Task' });
  const title = form.getByRole('textbox', { name: 'title' });
  const leave = page.getByRole('button', { name: 'Leave' });
  await playground.find('homework', /set a task/);
  await form.getByRole('combobox', { name: 'Add a goal' }).selectOption({ label: 'S1 is down' });
  for (const kind of Object.values(homeworkWords.form.kinds)) {
    await form.getByRole('radio', { name: kind }).click();
    await expect(title).toHaveValue('');
    await title.fill(kind);
    await form.getByRole('button', { name: homeworkWords.form.tryIt }).click();
    await expect(form).toBeHidden();
    await expect(page.getByRole('heading', { name: kind }).last()).toBeVisible();
    await leave.click();
    await expect(title).toHaveValue(kind);
  }
  await page.goto(`/${writeTaskLink(await makeTask())}`);
  await expect(page.getByRole('textbox', { name: 'Your name' })).toBeVisible();
  await leave.click();
  await expect(leave).toBeHidden();
  await playground.idle();
  await expect(form).toBeHidden();
});

test('New task can be undone, and a task can be tried after copying its link', { tag: '@full' }, async ({ page }) => {
  const playground = await Playground.open(page);
  await openHomeworkAnswers(page);
  const form = page.getByRole('form', { name: 'Task' });
  const title = form.getByRole('textbox', { name: 'title' });
  await title.fill('Crash it');
  await form.getByRole('combobox', { name: 'Add a goal' }).selectOption({ label: 'S1 is down' });
  await form.getByRole('button', { name: 'New task' }).click();
  await expect(title).toBeEmpty();
  await playground.messages.getByRole('button', { name: 'Undo' }).click();
  await expect(title).toHaveValue('Crash it');
  for (const kind of Object.values(homeworkWords.form.kinds)) {
    await form.getByRole('radio', { name: kind }).click();
    await form.getByRole('button', { name: homeworkWords.form.copy }).click();
    await expect(form.getByRole('button', { name: homeworkWords.form.tryIt })).toBeEnabled();
  }
});
