/**
 * Browser tests of the "Write Raft" course: solving a single-rule exercise, presenting it with a clicker, and handing in a Raft
 * as homework.
 */
import { accessibilityViolations } from './support/axe.ts';
import { Playground } from './support/playground.ts';
import { expect, test } from './support/test.ts';
import { STUDENT_VOTE_HANDLER, EditorPageObject } from './support/editorPage.ts';
import { writeRaftCourseWords } from '../src/i18n/en/writeRaftWords.ts';

test.use({ everything: true });

test('one rule: a wrong answer shows its failure and who had it, the right one a clean rerun', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.prepare(page);
  await page.goto('./#write=rule/followerCommit');
  const verdict = page.locator('[data-verdict]');
  const rail = page.getByRole('region', { name: 'Task' });
  await expect(verdict).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  await expect(desk.text).toBeFocused();
  await page.keyboard.insertText('return Math.min(leaderCommit, lastIndex);');
  await expect(verdict).toContainText('Your rule gives 4, and should give 2. In this run that breaks State Machine Safety.');
  await expect(page.getByRole('banner')).toContainText('State Machine Safety');
  await expect(page.getByRole('listitem').filter({ hasText: 'ScyllaDB' })).toContainText('#9965');
  expect(await accessibilityViolations(page)).toEqual([]);

  // Hints, then the solution, which gives way to the reader's text again.
  for (const name of ['Hint', 'Hint', 'Solution']) await rail.getByRole('button', { name, exact: true }).click();
  await expect(verdict).toContainText('That’s right.');
  await rail.getByRole('button', { name: 'Bring my text back' }).click();
  await expect(verdict).toHaveAttribute('data-verdict', 'wrong');
  await desk.text.getByText('Math').click();
  await page.keyboard.press('End');
  await page.keyboard.press('Shift+Home');
  await page.keyboard.insertText('return lastNew < leaderCommit ? lastNew : leaderCommit;');
  await expect(verdict).toContainText('right in all');
  await expect(page.getByRole('banner')).toContainText('properties hold');
  await expect(page.getByText('ScyllaDB')).toBeHidden();
  await desk.beforeAnyCheck(async () => {
    await page.keyboard.insertText(' ');
    await expect(verdict).toHaveAttribute('data-verdict', 'stale');
    await expect(verdict).not.toContainText('That’s right.');
    await expect(rail.getByRole('button', { name: 'Next' })).toBeHidden();
  });

  await rail.getByRole('button', { name: 'Next' }).click();
  await expect(page).toHaveURL(/#write=rule\/mayCommit$/);
  await expect(verdict).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  await desk.playground.idle();
  await rail.getByRole('button', { name: 'Show to a class' }).click();
  const room = page.locator('[data-presenter]');
  await expect(room).toContainText(writeRaftCourseWords.rules.mayCommit.question);
  await page.keyboard.press('PageDown');
  await expect(room).toContainText('LogCabin');
  await page.keyboard.press('PageUp');
  await expect(room).toContainText(writeRaftCourseWords.rule.headlines.unwritten);
  await room.getByRole('button', { name: /End|Leave/ }).click();

  // One step back, however many runs the rule has shown.
  await expect(rail).toBeVisible();
  await desk.playground.idle();
  await page.goBack();
  await expect(desk.text).toContainText('lastNew < leaderCommit');
  await expect(verdict).toContainText('That’s right.');
  await rail.getByRole('button', { name: 'All stages' }).click();
  await expect(page.getByRole('button', { name: /One rule/ })).toContainText('1 of 20');
});

test('Next leads on even while the run of the accepted solution is still opening', { tag: '@full' }, async ({ page }) => {
  const { playground } = await EditorPageObject.prepare(page);
  await page.goto('./#write=rule/quorumSize');
  const rail = page.getByRole('region', { name: 'Task' });
  for (const name of ['Hint', 'Hint']) await rail.getByRole('button', { name, exact: true }).click();
  await playground.idle();
  // The click is queued when Skip becomes Next, so it comes after the page has asked for the run and before a worker can answer.
  await rail.getByRole('button', { name: 'Skip' }).evaluate((button: HTMLElement) => {
    new MutationObserver((_changes, observer) => {
      observer.disconnect();
      setTimeout(() => button.click());
    }).observe(button, { characterData: true, childList: true, subtree: true });
  });
  await rail.getByRole('button', { name: 'Solution' }).click();
  await expect(page).toHaveURL(/#write=rule\/stepsDown$/);
  await playground.idle();
  await expect(page.locator('[data-verdict]')).toHaveAttribute('data-verdict', 'unwritten');
  await page.goBack();
  await expect(page).toHaveURL(/#write=rule\/quorumSize$/);
});

test(
  'a stage as homework comes back as a link, and its code runs only at the teacher’s click',
  { tag: '@full' },
  async ({ page, browser, baseURL }) => {
    test.slow();
    const playground = await Playground.open(page);
    await playground.find('homework', /set a task/);
    const form = page.getByRole('form', { name: 'Task' });
    await form.getByRole('radio', { name: 'Hand in a Raft' }).click();
    await form.getByRole('combobox', { name: 'what they write' }).selectOption({ label: 'Stage 2: Vote' });
    await form.getByRole('button', { name: 'Copy the task’s link' }).click();
    const taskLink = await form.getByRole('textbox', { name: 'Link' }).inputValue();

    const home = await browser.newContext({ ...(baseURL === undefined ? {} : { baseURL }), viewport: { width: 1280, height: 720 } });
    const student = await EditorPageObject.prepare(await home.newPage());
    await student.page.goto(taskLink);
    const rail = student.page.getByRole('region', { name: 'Task' });
    const handIn = async (name: string, verdict: RegExp): Promise<string> => {
      await rail.getByRole('textbox', { name: 'Your name' }).fill(name);
      await rail.getByRole('button', { name: 'Hand in' }).click();
      await expect(rail.getByRole('status')).toHaveText(verdict);
      return rail.getByRole('textbox', { name: 'Link' }).inputValue();
    };
    await student.write(STUDENT_VOTE_HANDLER);
    const half = await handIn('Ann', /^\d+ of \d+ tests pass/);
    await student.retype(
      "// The message's own handler runs after this.",
      "if (term > node.currentTerm) Object.assign(node, { currentTerm: term, votedFor: null, role: 'follower' });",
    );
    const whole = await handIn('Ben', /^All \d+ tests pass/);
    await student.beforeAnyCheck(async () => {
      await student.retype('if (yes) node.votedFor = from;', '// No vote is noted.');
      await handIn('Ben', /^Testing/);
    });
    await home.close();

    await page.getByRole('textbox', { name: 'Links or a table' }).fill(`${half}\n${whole}`);
    await page.getByRole('button', { name: 'Judge answers' }).click();
    await expect(page.getByRole('row', { name: 'Ben' })).toContainText('not run');
    await page.getByRole('button', { name: 'Open the code of Ben' }).click();
    await page.getByRole('button', { name: 'Run it', exact: true }).click();
    const told = page.getByRole('region', { name: 'Task' });
    await expect(told).toContainText('Ben’s answer');
    await expect(told.getByRole('status')).toHaveText(/^All \d+ tests pass/);
    await told.getByRole('button', { name: 'All answers' }).click();
    await page.getByRole('button', { name: 'Run them' }).click();
    await expect(page.getByRole('row', { name: 'Ann' })).toContainText(/not yet.*first to fail/);
    await expect(page.getByRole('row', { name: 'Ben' })).toContainText('passed');
    expect(await accessibilityViolations(page)).toEqual([]);
  },
);
