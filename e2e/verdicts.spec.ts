/** Browser tests of test results for user code: they refer to the source currently in the editor, and hide no remark or skipped test. */
import { legalRaftVariants } from '../src/testing/userRafts/legalVariants.ts';
import { accessibilityViolations } from './support/axe.ts';
import { expect, test } from './support/test.ts';
import { EditorPageObject } from './support/editorPage.ts';
import { writeRaftCourseWords } from '../src/i18n/en/writeRaftWords.ts';

const VERDICTS = ['passed', 'remark', 'failed'].map((status) => `[data-status=${status}], [data-tests=${status}]`).join();

test('test results become stale on an edit, and stay stale when a result for older code arrives', { tag: '@full' }, async ({ page }) => {
  test.slow();
  const desk = await EditorPageObject.open(page);
  const status = page.locator('[data-tests]');
  const group = (name: string) => page.getByRole('button', { name: new RegExp(`${name} \\d+ of`) });
  await expect(status).toHaveAttribute('data-tests', 'passed');
  await expect(status).toContainText(writeRaftCourseWords.testList.longNotRun);

  await desk.beforeAnyCheck(async () => {
    // This starts the long tests.
    await status.click();
    await expect(group('Vote')).toContainText('12 of 12');
    await desk.retype('log[index].term === node.currentTerm', 'log[index].term === node.currenTerm');
    await expect(status).toHaveAttribute('data-tests', 'stale');
    await expect(page.locator(VERDICTS)).toHaveCount(0);
    await expect(group('Properties')).toContainText('2 of 2', { timeout: 150_000 });
    await expect(page.locator(VERDICTS)).toHaveCount(0);
    await expect(page.getByText(/tests pass/)).toHaveCount(0);
    expect(await accessibilityViolations(page)).toEqual([]);
    await page.getByRole('button', { name: 'Close the tests' }).click();
  });
  await expect(status).toHaveAttribute('data-tests', 'failed');

  await desk.change('currenTerm', 'currentTerm');
  await desk.change('node.currentTerm = term;', 'node.currentTerm = term; node.resetElectionTimer();');
  await expect(status).toHaveAttribute('data-tests', 'remark');
  await expect(status).toContainText(/^\d+ tests pass, 1 remark\./);
  await status.click();
  await expect(group('Vote')).toContainText('12 of 12, 1 remark');
  await expect(page.locator('[data-test=refusalKeepsTimer]')).toHaveAttribute('data-status', 'remark');
});

test('an exercise offers Next only for the code that passed, and counts skipped tests separately', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.prepare(page);
  await page.goto('./#write=copy');
  const column = page.getByRole('region', { name: 'Task' });
  const status = page.locator('[data-tests]');
  await expect(status).toHaveAttribute('data-tests', 'failed');
  await desk.text.focus();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText(legalRaftVariants['has terms of its own, like ballots in Paxos'] ?? '');
  await expect(status).toContainText(/^\d+ tests pass, \d+ skipped\.$/);
  const [passed = 0, skipped = 0] = (await status.innerText()).match(/\d+/g)?.map(Number) ?? [];
  expect(passed + skipped).toBe(12);
  await expect(column.locator('li[data-status=skipped]')).toHaveCount(skipped);
  await expect(column.getByRole('button', { name: 'Next' })).toBeVisible();
  await desk.beforeAnyCheck(async () => {
    await page.keyboard.insertText(' ');
    await expect(column.getByRole('button', { name: 'Next' })).toBeHidden();
    await expect(page.locator(VERDICTS)).toHaveCount(0);
  });
});
