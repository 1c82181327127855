/** Browser tests of what the user does after pressing Skip, while the next exercise is still opening. */
import { EditorPageObject } from './support/editorPage.ts';
import {
  expectRunWithWrongQuorum,
  expectStep,
  openRuleAfterAnother,
  openVoteStep,
  releaseBehindExplore,
  VOTES_FOR_ANYONE,
} from './support/exercises.ts';
import { type HeldReplies, holdRepliesTo } from './support/sandboxReplies.ts';
import { expect, type Page, test } from './support/test.ts';

/** Presses `button`, and returns once the exercise that it opens is waiting for `job`. */
async function startOpening(page: Page, job: string, button = 'Skip'): Promise<HeldReplies> {
  const reply = await holdRepliesTo(page, job);
  await page.getByRole('button', { name: button, exact: true }).click();
  await reply.arrived();
  return reply;
}

async function goBackToCount({ page, playground }: EditorPageObject): Promise<void> {
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expectStep(page, 'count');
  // This step's run stops by itself.
  await playground.idle();
}

/** Opens the step before “vote”, with code saved for “vote”. Saved code is checked before its step opens. */
async function openStepBeforeSavedCode(page: Page): Promise<EditorPageObject> {
  const editor = await openVoteStep(page);
  await editor.write(VOTES_FOR_ANYONE);
  await expect(page.locator('[data-tests=failed]')).toBeVisible();
  await goBackToCount(editor);
  return editor;
}

test.describe('Leave is final', { tag: '@full' }, () => {
  async function expectEditorLeft({ page, playground, text }: EditorPageObject): Promise<void> {
    await playground.idle();
    await expect(page).not.toHaveURL(/#write/);
    await expect(text).toBeHidden();
  }

  async function skipAndLeave(editor: EditorPageObject, job: string): Promise<void> {
    const reply = await startOpening(editor.page, job);
    await editor.page.getByRole('button', { name: 'Leave' }).click();
    await expect(editor.text).toBeHidden();
    await reply.release();
    await expectEditorLeft(editor);
  }

  test('while a rule opens', async ({ page }) => {
    await skipAndLeave(await openRuleAfterAnother(page), 'rule');
    await page.evaluate(() => history.back());
    await expect(page).toHaveURL(/quorumSize$/);
    await expect(page.getByRole('heading', { name: 'How many nodes are a majority?' })).toBeVisible();
  });

  test('while a step’s saved code is checked', async ({ page }) => {
    await skipAndLeave(await openStepBeforeSavedCode(page), 'checkCode');
  });
});

test.describe('Explore stays open', { tag: '@full' }, () => {
  test('while a rule opens behind it', async ({ page }) => {
    const editor = await openRuleAfterAnother(page);
    await releaseBehindExplore(editor, await startOpening(page, 'rule'));
    await expect(page).toHaveURL(/stepsDown$/);
    await expect(page.locator('[data-verdict=unwritten]')).toBeVisible();
    await page.evaluate(() => history.back());
    await expect(page).toHaveURL(/quorumSize$/);
  });

  test('while a step opens behind it, paused', async ({ page }) => {
    // With its starter code, the run of “vote” never stops by itself.
    const editor = await openVoteStep(page);
    await goBackToCount(editor);
    await releaseBehindExplore(editor, await startOpening(page, 'reopen'));
    await expectStep(page, 'vote');
    await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  });
});

test('a menu stays open while a step opens', { tag: '@full' }, async ({ page }) => {
  const editor = await openVoteStep(page);
  await goBackToCount(editor);
  const reply = await startOpening(page, 'reopen');
  await page.getByRole('banner').getByRole('button', { name: 'More', exact: true }).click();
  await reply.release();
  await expectStep(page, 'vote');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(page.getByRole('menu')).toBeFocused();
  await page.getByRole('menuitem', { name: 'Next step' }).click();
  await expectStep(page, 'terms');
  await expect(editor.text).toBeFocused();
});

test.describe('typing isn’t interrupted', { tag: '@full' }, () => {
  test('while a rule opens, and the rule is graded', async ({ page }) => {
    const { playground, text } = await openRuleAfterAnother(page);
    await page.getByRole('button', { name: 'Skip' }).click();
    await expect(page).toHaveURL(/stepsDown$/);
    await playground.idle();
    const reply = await startOpening(page, 'rule', 'Back');
    await text.locator('.cm-line:has-text("function quorumSize") + .cm-line').click();
    await page.keyboard.insertText('return 1');
    await reply.release();
    await expect(page).toHaveURL(/quorumSize$/);
    await expectRunWithWrongQuorum(page);
    await page.keyboard.insertText(';');
    await expect(text).toContainText('return 1;');
  });

  test('while a step opens, and the run gets the edit', async ({ page }) => {
    const editor = await openVoteStep(page);
    await goBackToCount(editor);
    const reply = await startOpening(page, 'reopen');
    await editor.text.locator('.cm-line:has-text("voteGranted }).") + .cm-line').click();
    await page.keyboard.insertText('// Soon');
    const rerun = await holdRepliesTo(page, 'remake');
    await reply.release();
    await expectStep(page, 'vote');
    await rerun.release();
    await page.keyboard.insertText(' done');
    await expect(editor.text).toContainText('// Soon done');
  });

  test('while the user’s own Raft opens, and the run gets the edit', async ({ page }) => {
    const editor = await openVoteStep(page);
    const reply = await holdRepliesTo(page, 'open');
    await editor.choose('Go to my Raft');
    await reply.arrived();
    await editor.text.focus();
    await page.keyboard.insertText('// Mine\n');
    const rerun = await holdRepliesTo(page, 'remake');
    await reply.release();
    await rerun.release();
    await expect(page).toHaveURL(/#write$/);
    await expect(editor.whoRuns).toContainText('All five nodes run this.');
  });
});

test('on a phone, the next step starts at its task, and code that the user opens stays open', { tag: '@full' }, async ({ page }) => {
  const { playground, text } = await EditorPageObject.prepare(page);
  const code = page.getByRole('button', { name: 'Code', exact: true });
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#write=count');
  await expectStep(page, 'count');
  await playground.idle();
  await code.click();
  await expect(text).toBeVisible();

  const reply = await holdRepliesTo(page, 'reopen');
  await playground.chooseFromMore('Next step');
  await reply.arrived();
  await expect(text).toBeHidden();
  await code.click();
  await reply.release();
  await expect(page).toHaveURL(/#write=vote$/);
  await expect(text).toBeFocused();
});
