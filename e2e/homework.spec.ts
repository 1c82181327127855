/** Homework is set from a run, done on a phone, and judged by pasting the link that came back. */
import { expect, showEverything, test } from './support/test.ts';
import { complaints } from './support/axe.ts';
import { Playground } from './support/playground.ts';

// Text from a stranger is text.
const NAME = 'Ben <b>Osei</b>';

test('a task from this run, done on a phone, comes back as a link and is judged', async ({ page, browser, baseURL }) => {
  test.slow();
  const playground = await Playground.open(page);
  const leader = await playground.elect();
  await playground.find('homework', /set a task/);
  const form = page.getByRole('form', { name: 'Task' });
  await form.getByRole('textbox', { name: 'title' }).fill('Another leader');
  const add = form.getByRole('combobox', { name: 'Add a goal' });
  await add.selectOption({ label: 'one node is leader' });
  await expect(form.getByRole('status')).toHaveText(/already reached at the start/);
  await add.selectOption({ label: `${leader} is down` });
  expect(await complaints(page)).toEqual([]);
  await form.getByRole('button', { name: 'Copy the task’s link' }).click();
  const taskLink = await form.getByRole('textbox', { name: 'Link' }).inputValue();

  const phone = await browser.newContext({
    ...(baseURL === undefined ? {} : { baseURL }),
    viewport: { width: 390, height: 844 },
    hasTouch: true,
    isMobile: true,
  });
  await showEverything(phone);
  const student = new Playground(await phone.newPage());
  await student.page.goto(taskLink);
  const sheet = student.page.getByRole('region', { name: 'Homework' });
  await sheet.getByRole('textbox', { name: 'Your name' }).fill(NAME);
  await sheet.getByRole('button', { name: 'Begin' }).tap();
  const goals = sheet.getByRole('list', { name: 'Goals' });
  await expect(goals.getByRole('checkbox', { name: 'one node is leader' })).toBeChecked();
  await student.idle();
  expect(await complaints(student.page)).toEqual([]);
  await student.node(leader).locator('circle').first().tap({ force: true });
  await student.page.getByRole('group', { name: 'What you can do' }).getByRole('button', { name: 'Crash' }).tap();
  await expect(goals.getByRole('checkbox', { name: `${leader} is down` })).toBeChecked();
  await student.setSpeed();
  await student.play();
  await expect(sheet).toContainText('You’ve reached all goals.');
  await student.pause();
  await sheet.getByRole('button', { name: 'Hand in' }).tap();
  await expect(sheet).toContainText('Passed with 1 action');
  const answer = await sheet.getByRole('textbox', { name: 'Link' }).inputValue();
  await phone.close();

  await page.getByRole('textbox', { name: 'Links or a table' }).fill(`Dear teacher,\n${answer}\nhttps://example.org/nothing`);
  await page.getByRole('button', { name: 'Judge answers' }).click();
  await expect(page.getByRole('row', { name: NAME })).toContainText('passed');
  await expect(page.getByRole('row', { name: 'row 3' })).toContainText('unreadable');
  expect(await complaints(page)).toEqual([]);
  await page.getByRole('button', { name: `Open the run of ${NAME}` }).click();
  const told = page.getByRole('region', { name: 'Homework' });
  await expect(told).toContainText(`${NAME}’s answer`);
  await expect(told).toContainText('Passed with 1 action');
  await playground.idle();
  await playground.expectRole(leader, 'crashed');
});
