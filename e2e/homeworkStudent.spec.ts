/** Browser tests of a student's work on a homework task, from its link to handing it in. */
import { expect, type Locator, test } from './support/test.ts';
import { studentActionKinds, type HomeworkTask } from '../src/session/homework/task.ts';
import { gradeRunAnswer } from '../src/session/homework/gradeRunAnswer.ts';
import { readAnswerLink, writeTaskLink } from '../src/session/homework/taskLinks.ts';
import { makeTask } from '../src/session/homework/class.testkit.ts';
import { writeCodeTaskLink } from '../src/session/homework/codeHomework.ts';
import { Playground } from './support/playground.ts';
import { homeworkWords } from '../src/i18n/en/homeworkWords.ts';
import { commonWords } from '../src/i18n/en/appWords.ts';
import { noticeWords } from '../src/i18n/en/noticeWords.ts';

test.describe('a student', () => {
  test.use({ everything: false });

  /** Opens a task whose goal is that a follower becomes leader, and gives that follower's name. */
  async function begin(playground: Playground, rules: Partial<HomeworkTask>): Promise<{ sheet: Locator; follower: string; link: string }> {
    const task = await makeTask({ ownSeeds: false, ...rules });
    const [leaderIsDown] = task.goals;
    const follower = leaderIsDown?.kind === 'down' && leaderIsDown.node === 'S1' ? 'S2' : 'S1';
    const link = `./${writeTaskLink({ ...task, goals: [{ kind: 'leader', node: follower }] })}`;
    await playground.page.goto(link);
    const sheet = playground.page.getByRole('region', { name: 'Homework' });
    await sheet.getByRole('textbox', { name: 'Your name' }).fill('Ann');
    await sheet.getByRole('button', { name: 'Start', exact: true }).click();
    await expect(sheet).toContainText('your actions 0');
    await playground.idle();
    const { x, y } = await playground.positionOf(follower);
    await playground.page.mouse.click(x, y);
    return { sheet, follower, link };
  }

  test('can’t do what the task forbids, by button, menu or key, and is told why', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: ['timeout'] });
    const acts = page.getByRole('group', { name: 'What you can do' });
    await expect(acts.getByRole('button')).toHaveText(['Trigger timeout', '', 'Why?']);
    await acts.getByRole('button', { name: 'More actions' }).click();
    await expect(page.getByRole('menuitem', { name: 'Crash' })).toContainText('not allowed in this task');
    await expect(page.getByRole('menuitem', { disabled: false })).toHaveText([/^Trigger timeout/]);
    await page.keyboard.press('Escape');
    await page.reload();
    await playground.idle();
    await playground.key('c');
    await expect(playground.messages).toContainText(noticeWords.text({ kind: 'forbiddenByTask' }));
    await expect(sheet).toContainText('your actions 0');

    await page.getByRole('button', { name: /^Network: latency/ }).click();
    await expect(page.getByRole('dialog').getByRole('switch')).toBeDisabled();
    await expect(page.locator('[role=slider][data-disabled]')).toHaveCount(6);
    await expect(page.getByRole('dialog')).toContainText(commonWords.forbiddenByTask);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog').getByRole('switch')).toBeHidden();

    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(100);
    await expect(sheet).toContainText(homeworkWords.task.done);
  });

  test('is offered only the allowed actions, and a new action hides the outdated answer link', { tag: '@full' }, async ({ page }) => {
    const { sheet } = await begin(new Playground(page), { allowed: ['pause', 'cut'] });
    const acts = page.getByRole('group', { name: 'What you can do' });
    await expect(acts.getByRole('button', { disabled: false })).toHaveText(['Freeze', 'Isolate', '', 'Why?']);
    await sheet.getByRole('button', { name: 'Hand in' }).click();
    await expect(sheet.getByRole('textbox', { name: 'Link' })).toBeVisible();
    await acts.getByRole('button', { name: 'Isolate' }).click();
    await expect(acts.getByRole('button', { name: 'Reconnect' })).toBeEnabled();
    await expect(sheet.getByRole('button', { name: 'Hand in again' })).toBeEnabled();
    await expect(sheet.getByRole('textbox', { name: 'Link' })).toBeHidden();
  });

  test('keeps the answer link while time passes, until the verdict changes', async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: ['timeout'] });
    const link = sheet.getByRole('textbox', { name: 'Link' });
    const handIn = async (): Promise<string> => {
      await sheet.getByRole('button', { name: 'Hand in' }).click();
      return gradeRunAnswer(readAnswerLink(new URL(await link.inputValue()).hash)).kind;
    };
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await expect(sheet).toContainText('your actions 1');
    expect(await handIn()).toBe('notYet');
    await playground.cluster.run(100);
    await expect(sheet.getByRole('checkbox', { name: `${follower} is leader` })).toBeChecked();
    await expect(link).toBeHidden();
    await expect(sheet).not.toContainText('Not yet');
    await expect(sheet).toContainText(homeworkWords.task.done);

    expect(await handIn()).toBe('passed');
    await playground.cluster.run(100);
    await playground.idle();
    await expect(link).toBeVisible();
  });

  test('keeps the answer link after a reload or rewind, and is told what a new one leaves out', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: studentActionKinds });
    const link = sheet.getByRole('textbox', { name: 'Link' });
    const rewind = async (): Promise<void> => {
      await sheet.getByRole('heading').click();
      await playground.key('ControlOrMeta+z');
      await expect(sheet).toContainText('your actions 0');
    };
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(100);
    await sheet.getByRole('button', { name: 'Hand in' }).click();
    const handedIn = await link.inputValue();
    await page.reload();
    await expect(link).toHaveValue(handedIn);
    await playground.idle();
    // A reload must not overwrite the clipboard.
    await expect(sheet.getByRole('button', { name: /^Copy/ })).not.toBeFocused();
    await rewind();
    await expect(link).toHaveValue(handedIn);
    await expect(sheet).toContainText(homeworkWords.task.rewound);
    await sheet.getByRole('button', { name: homeworkWords.task.toEnd }).click();
    await expect(sheet).not.toContainText(homeworkWords.task.rewound);
    await expect(link).toHaveValue(handedIn);
    await rewind();
    await playground.chooseFromNodeMenu(follower, 'Crash');
    await expect(sheet).toContainText(homeworkWords.task.outdated);
    const notice = await playground.messages.getByRole('listitem').last().boundingBox();
    const acts = await page.getByRole('group', { name: 'What you can do' }).getByRole('button').first().boundingBox();
    expect(notice && notice.y + notice.height, 'the notice of the new branch is above the buttons').toBeLessThan(acts?.y ?? 0);
  });

  test('on a phone sees that the task is passed, and gets the link back by undoing a restart', { tag: '@full' }, async ({ page }) => {
    await page.setViewportSize({ width: 390, height: 844 });
    const playground = new Playground(page);
    const { sheet } = await begin(playground, { allowed: ['timeout'], text: 'A long task.\n'.repeat(12) });
    await page.getByRole('button', { name: 'Trigger timeout' }).click();
    await expect(sheet).toContainText('your actions 1');
    await playground.cluster.run(100);
    const done = sheet.getByText(homeworkWords.task.done).and(page.locator('p:not([aria-live] *, [aria-live])'));
    // `toBeInViewport` would also pass while the footer covers the message.
    const isOnTop = await done.evaluate((message) => {
      const { x, y, height } = message.getBoundingClientRect();
      return document.elementFromPoint(x + 1, y + height - 1) === message;
    });
    expect(isOnTop).toBe(true);

    await sheet.getByRole('button', { name: 'Hand in' }).click();
    const link = sheet.getByRole('textbox', { name: 'Link' });
    const handedIn = await link.inputValue();
    await sheet.getByRole('button', { name: homeworkWords.task.reset }).click();
    await expect(sheet).toContainText(homeworkWords.task.outdated);
    await playground.key('ControlOrMeta+z');
    await expect(link).toHaveValue(handedIn);
    await expect(sheet.getByRole('button', { name: /^Cop/ })).toHaveText('Copy');
  });

  test('can continue their saved attempt from the task’s link', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower, link } = await begin(playground, { allowed: ['timeout'] });
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await expect(sheet).toContainText('your actions 1');
    // Checking the answer's link must not replace the attempt.
    await sheet.getByRole('button', { name: 'Hand in' }).click();
    await page.goto(await sheet.getByRole('textbox', { name: 'Link' }).inputValue());
    await expect(sheet).toContainText('Ann’s answer');
    await playground.idle();
    await page.goto('about:blank');
    await page.goto(link);
    await sheet.getByRole('button', { name: 'Continue as Ann' }).click();
    await expect(sheet).toContainText('your actions 1');
  });

  test('keeps the answer link after going to the start and back to a late action', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: studentActionKinds });
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(100);
    await playground.chooseFromNodeMenu(follower, 'Crash');
    await expect(sheet).toContainText(homeworkWords.task.doneEarlier);
    await sheet.getByRole('button', { name: 'Hand in' }).click();
    const link = sheet.getByRole('textbox', { name: 'Link' });
    await expect(link).toBeFocused();
    const answer = await link.inputValue();
    await page.getByRole('slider', { name: 'Playhead' }).press('Home');
    await sheet.getByRole('button', { name: homeworkWords.task.toEnd }).click();
    await expect(sheet).toContainText('your actions 2');
    await expect(link).toHaveValue(answer);
  });

  test('sees the time at which the task was passed, also after the limit', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: ['timeout'], most: { actions: null, ms: 500 } });
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(1000);
    await expect(sheet).toContainText(/0\.0[1-9]\d of 0\.500/);
  });

  test('sees whose attempt is open, and gets their own back by name', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: ['timeout'] });
    for (const [typed, shown, actions] of [
      ['Cara', 'Cara', 0],
      ['ann', 'Ann', 1],
      ['Cara', 'Cara', 1],
    ] as const) {
      await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
      await playground.idle();
      await sheet.getByRole('button', { name: 'Change the name' }).click();
      await sheet.getByRole('textbox', { name: 'Your name' }).fill(typed);
      await page.keyboard.press('Enter');
      await expect(sheet).toContainText(`${shown}’s homework`);
      await expect(sheet).toContainText(`your actions ${actions}`);
    }
  });

  test('is warned about acting before Start, and sees on a phone how many goals there are', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    await page.setViewportSize({ width: 390, height: 844 });
    await page.goto(`./${writeTaskLink(await makeTask({ text: 'A long text.\n'.repeat(12) }))}`);
    const name = page.getByRole('textbox', { name: 'Your name' });
    await name.waitFor();
    await playground.cluster.crash('S1');
    await expect(page.getByText('What you do before Start isn’t kept.')).toBeInViewport();
    await name.fill('Ann');
    await name.press('Enter');
    await expect(page.getByText('1 of 2 goals')).toBeInViewport();

    // Handing in sends nothing, so the instruction must not be covered, even on a small screen.
    await page.setViewportSize({ width: 320, height: 640 });
    await page.getByRole('button', { name: 'Hand in' }).click();
    const isOnTop = (text: Element): boolean => {
      const { x, y } = text.getBoundingClientRect();
      return document.elementFromPoint(x + 8, y + 8) === text;
    };
    await expect.poll(() => page.getByText('Send this link to your teacher.').last().evaluate(isOnTop)).toBe(true);
  });

  test('sees the limits on a phone, and why an attempt no longer counts', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    await page.setViewportSize({ width: 390, height: 844 });
    const { sheet } = await begin(playground, { text: 'A long text.\n'.repeat(12), most: { actions: 3, ms: 500 } });
    await expect(sheet.getByText('your actions 0 of 3')).toBeInViewport({ ratio: 1 });
    await playground.cluster.run(1000);
    const reason = sheet.getByTestId('rejection').getByText('This doesn’t count: longer than 0.500 s.');
    await expect(reason).toBeInViewport({ ratio: 1 });
    await expect(sheet.getByTestId('rejection').getByRole('button', { name: 'Restart the task' })).toBeInViewport({ ratio: 1 });
    await page.setViewportSize({ width: 320, height: 640 });
    await playground.key('ArrowLeft');
    await expect(reason).toBeInViewport({ ratio: 1 });
  });

  test('isn’t told that the answer is copied after Share has replaced it', { tag: '@full' }, async ({ page, context }) => {
    await context.grantPermissions(['clipboard-read', 'clipboard-write']);
    const handInAndShare = async (): Promise<void> => {
      await page.getByRole('button', { name: 'Hand in' }).click();
      await expect(page.getByRole('button', { name: 'Copied' })).toBeVisible();
      await page.keyboard.press('Shift+S');
      await expect(page.getByRole('dialog').getByRole('button', { name: 'Copied' })).toBeVisible();
      await page.keyboard.press('Escape');
      await expect(page.getByText('Copied', { exact: true })).toHaveCount(0);
    };
    await begin(new Playground(page), {});
    await handInAndShare();
    await page.goto(`./${writeCodeTaskLink({ title: 'Vote', text: '', stage: 'vote' })}`);
    await page.getByRole('textbox', { name: 'Your name' }).fill('Ann');
    await handInAndShare();
  });

  test('keeps their name and answer link for a coding task after a reload', { tag: '@full' }, async ({ page }) => {
    const name = page.getByRole('textbox', { name: 'Your name' });
    await page.goto(`./${writeCodeTaskLink({ title: 'Vote', text: '', stage: 'vote' })}`);
    await name.fill('Ann');
    await page.reload();
    await expect(name).toHaveValue('Ann');
    const storedWhenShown = await page.evaluateHandle(() => {
      const stored: string[] = [];
      const record = () => document.querySelector('input[aria-label=Link]') && stored.push(Object.values(sessionStorage).join());
      new MutationObserver(record).observe(document, { subtree: true, childList: true });
      return stored;
    });
    await name.press('Enter');
    const link = page.getByRole('textbox', { name: 'Link' });
    const handedIn = await link.inputValue();
    expect(await storedWhenShown.evaluate(([first]) => first?.includes('"name":"Ann"'))).toBe(true);
    await page.reload();
    await expect(link).toHaveValue(handedIn);
  });

  test('finds their coding task in a new tab that continues its run', { tag: '@full' }, async ({ page, context }) => {
    const playground = new Playground(page);
    await page.goto(`./${writeCodeTaskLink({ title: 'Vote', text: '', stage: 'vote' })}`);
    await expect(page.getByRole('textbox', { name: 'Your name' })).toBeVisible();
    await playground.playButton('Pause').click();
    await playground.cluster.run(100);
    await playground.key('Home');
    await playground.cluster.crash('S1');
    // The run is saved shortly after the last change.
    await page.waitForFunction(() => localStorage.getItem('raft-playground.run'));
    const other = await context.newPage();
    await other.goto('./');
    await expect(other.getByRole('textbox', { name: 'Your name' })).toBeVisible();
  });

  test('isn’t asked to hand in an answer that is over a limit, and can undo', { tag: '@full' }, async ({ page }) => {
    const playground = new Playground(page);
    const { sheet, follower } = await begin(playground, { allowed: studentActionKinds, most: { actions: 1, ms: 500 } });
    const handIn = sheet.getByRole('button', { name: 'Hand in' });
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(100);
    await expect(sheet.getByRole('checkbox', { name: `${follower} is leader` })).toBeChecked();
    await expect(sheet).toContainText('This doesn’t count: more than 1 action.');
    await expect(sheet).not.toContainText('Hand in your answer');
    await expect(handIn).toBeDisabled();

    await sheet.getByRole('button', { name: 'Undo the last action' }).click();
    await expect(handIn).toBeEnabled();
    await sheet.getByRole('button', { name: 'Restart the task' }).click();
    await expect(sheet).toContainText('your actions 0');
    await playground.cluster.run(600);
    await playground.chooseFromNodeMenu(follower, 'Trigger timeout');
    await playground.cluster.run(100);
    await expect(sheet).toContainText('This doesn’t count: longer than');
    await expect(sheet).not.toContainText('Hand in your answer');
    await expect(handIn).toBeDisabled();
  });
});
