/** Browser tests of what the homework form tells a teacher about a task's start. */
import { openHomeworkAnswers } from '../support/codeAnswers.ts';
import { Playground } from '../support/playground.ts';
import { expect, type Page, test } from '../support/test.ts';

async function draftTask(page: Page, goal: string) {
  await openHomeworkAnswers(page);
  const form = page.getByRole('form', { name: 'Task' });
  await form.getByRole('textbox', { name: 'title' }).fill('A task');
  await form.getByRole('combobox', { name: 'Add a goal' }).selectOption({ label: goal });
  return form;
}

test('warns of a task that passes by waiting', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page);
  const form = await draftTask(page, 'one node is leader');
  await form.getByRole('checkbox', { name: /^Different seed/ }).check();
  await form.getByLabel('virtual seconds').fill('0.01');
  await expect(form.getByRole('status')).toBeEmpty();
  await form.getByLabel('virtual seconds').fill('2');
  await expect(form.getByRole('status')).toContainText('Just pressing Play passes this task for 30 of 30 simulated students.');
  await form.getByRole('button', { name: 'Try it' }).click();
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ada');
  await page.keyboard.press('Enter');
  await expect(page.getByText('0.000 of 2.000 s')).toBeVisible();
});

test('says that nothing happens on its own in a manual run', { tag: '@full' }, async ({ page }) => {
  await Playground.openDefault(page, './#scenario=partition-minority');
  const form = await draftTask(page, 'S3 is leader');
  await expect(form).toContainText('Students deliver each message');
  await expect(form.getByRole('checkbox', { name: /^Different seed.*no random timing/ })).toBeDisabled();
  await form.getByRole('button', { name: 'Try it' }).click();
  await expect(page.getByText('Choose a node, or a message to deliver.')).toBeVisible();
});
