/** Browser tests of going elsewhere while the editor still checks, reruns or grades the code. */
import { courseStepInstructions } from '../src/i18n/en/courseTasks.ts';
import { EditorPageObject, STUDENT_VOTE_HANDLER } from './support/editorPage.ts';
import { mouseInput } from './support/lessons.ts';
import { type HeldReplies, holdRepliesTo } from './support/sandboxReplies.ts';
import { expect, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';
import { solveAndContinue } from './support/writeCourse.ts';

const VOTES_FOR_ANYONE = "node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted: true });";
const WRONG_QUORUM = 'return 1;';

async function expectStep(page: Page, id: keyof typeof courseStepInstructions): Promise<void> {
  await expect(page.getByRole('heading', { name: courseStepInstructions[id].question })).toBeVisible();
  await expect(page).toHaveURL(new RegExp(`#write=${id}$`));
}

/** Opens the step “vote” from the step before it, with the run paused and the cursor in the function to write. */
async function openVoteStep(page: Page): Promise<EditorPageObject> {
  const editor = await EditorPageObject.prepare(page);
  await page.goto('./#write=count');
  await page.getByRole('button', { name: 'Skip' }).click();
  await expectStep(page, 'vote');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await editor.playground.pause();
  await editor.text.focus();
  return editor;
}

/** Opens a rule's exercise from the one before it, with the cursor in the function to write. */
async function openRuleAfterAnother(page: Page): Promise<EditorPageObject> {
  const editor = await EditorPageObject.prepare(page);
  await page.goto('./#write=rule/stepsDown');
  await expect(page.locator('[data-verdict=unwritten]')).toBeVisible();
  await editor.playground.idle();
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expect(page).toHaveURL(/quorumSize$/);
  await editor.playground.idle();
  return editor;
}

/** Checks that the run uses `WRONG_QUORUM`, with which a candidate's own vote elects it. */
async function expectRunWithWrongQuorum(page: Page): Promise<void> {
  await expect(page.locator('[data-verdict=wrong]')).toBeVisible();
  await expect(page.getByRole('group', { name: 'Cluster of 4 nodes' }).getByRole('button', { name: /^S1, leader, term 1/ })).toBeVisible();
}

/** Opens Explore, checks that it stays open when `verdict` arrives, and closes it. */
async function releaseBehindExplore({ page, playground }: EditorPageObject, verdict: HeldReplies): Promise<void> {
  const explore = page.locator('[data-over]');
  await verdict.arrived();
  await page.getByRole('button', { name: 'Explore' }).click();
  await expect(explore).toBeVisible();
  await verdict.release();
  await playground.idle();
  await expect(explore).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(explore).toBeHidden();
}

test.describe('a rerun that ends late', { tag: '@full' }, () => {
  test('leaves each exercise its own address, also if the next has the same code', async ({ page }) => {
    test.slow();
    const visitor = await Visitor.arrive(page, mouseInput, 'sparse');
    // After “append” is solved, the solution of “apply” is the code that “repair” starts with.
    await page.goto('./#write=append');
    await solveAndContinue(visitor, 'append');
    await expectStep(page, 'apply');
    const rerun = await holdRepliesTo(page, 'remake');
    await solveAndContinue(visitor, 'apply');
    await expect(page.getByRole('heading', { name: courseStepInstructions.repair.question })).toBeVisible();
    const repair = await holdRepliesTo(page, 'reopen');
    await rerun.release();
    await repair.release();
    await expectStep(page, 'repair');

    await page.evaluate(() => history.back());
    await expectStep(page, 'apply');
  });

  test('leaves the experiments open, at their address', async ({ page }) => {
    const editor = await openVoteStep(page);
    const rerun = await holdRepliesTo(page, 'remake');
    await editor.write(STUDENT_VOTE_HANDLER);
    await rerun.arrived();
    await editor.text.blur();
    await page.keyboard.press('Shift+N');
    await expect(page).toHaveURL(/#ask/);
    await rerun.release();
    await editor.playground.idle();
    await expect(page).toHaveURL(/#ask/);
  });
});

test.describe('a late verdict', { tag: '@full' }, () => {
  test('on a step doesn’t undo Back', async ({ page }) => {
    const editor = await openVoteStep(page);
    const verdict = await holdRepliesTo(page, 'judge');
    const rerun = await holdRepliesTo(page, 'remake');
    await editor.write(VOTES_FOR_ANYONE);
    await rerun.release();
    await verdict.arrived();
    const back = await holdRepliesTo(page, 'reopen');
    await page.evaluate(() => history.back());
    await back.arrived();
    await verdict.release();
    await expect(page.locator('[data-tests=failed]')).toBeVisible();
    await back.release();
    await editor.playground.idle();
    await expectStep(page, 'count');
  });

  test('on a rule doesn’t undo Back', async ({ page }) => {
    const editor = await openRuleAfterAnother(page);
    const verdict = await holdRepliesTo(page, 'rule');
    await editor.write(WRONG_QUORUM);
    await verdict.arrived();
    const back = await holdRepliesTo(page, 'reopen');
    await page.evaluate(() => history.back());
    await back.arrived();
    await verdict.release();
    await expect(page.locator('[data-verdict=wrong]')).toBeVisible();
    await back.release();
    await editor.playground.idle();
    await expect(page).toHaveURL(/stepsDown$/);
  });

  test('on a rule doesn’t reopen the editor after Leave, and its run appears on return', async ({ page }) => {
    const editor = await openRuleAfterAnother(page);
    const verdict = await holdRepliesTo(page, 'rule');
    await editor.write(WRONG_QUORUM);
    await verdict.arrived();
    await page.getByRole('button', { name: 'Leave' }).click();
    await expect(editor.text).toBeHidden();
    await verdict.release();
    await editor.playground.idle();
    await expect(page).not.toHaveURL(/#write/);
    await expect(editor.text).toBeHidden();

    await page.evaluate(() => history.back());
    await expectRunWithWrongQuorum(page);
  });

  test('on a step doesn’t close Explore, and its run appears afterwards', async ({ page }) => {
    const editor = await openVoteStep(page);
    const verdict = await holdRepliesTo(page, 'judge');
    await editor.write(VOTES_FOR_ANYONE);
    await releaseBehindExplore(editor, verdict);
    await expect(editor.strip).toContainText('S2 replies to S3’s request for a vote');
    await expect(editor.playground.headline).toHaveText('Test result: S3 won the election.');
  });

  test('on a rule doesn’t close Explore, and its run appears afterwards', async ({ page }) => {
    const editor = await openRuleAfterAnother(page);
    const verdict = await holdRepliesTo(page, 'rule');
    await editor.write(WRONG_QUORUM);
    await releaseBehindExplore(editor, verdict);
    await expectRunWithWrongQuorum(page);
  });
});

test.describe('an exercise that opens late', { tag: '@full' }, () => {
  /** Skips to the next exercise and leaves the editor while that exercise waits for `job`. */
  async function skipAndLeave({ page, playground, text }: EditorPageObject, job: string): Promise<void> {
    const reply = await holdRepliesTo(page, job);
    await page.getByRole('button', { name: 'Skip' }).click();
    await reply.arrived();
    await page.getByRole('button', { name: 'Leave' }).click();
    await expect(text).toBeHidden();
    await reply.release();
    await playground.idle();
    await expect(page).not.toHaveURL(/#write/);
    await expect(text).toBeHidden();
  }

  test('doesn’t undo Leave, if it is a rule', async ({ page }) => {
    await skipAndLeave(await openRuleAfterAnother(page), 'rule');
    await page.evaluate(() => history.back());
    await expect(page).toHaveURL(/quorumSize$/);
    await expect(page.getByRole('heading', { name: 'How many nodes are a majority?' })).toBeVisible();
  });

  test('doesn’t undo Leave, if it is a step with saved code', async ({ page }) => {
    const editor = await openVoteStep(page);
    await editor.write(VOTES_FOR_ANYONE);
    await expect(page.locator('[data-tests=failed]')).toBeVisible();
    await page.getByRole('button', { name: 'Back', exact: true }).click();
    await expectStep(page, 'count');
    await editor.playground.idle();
    await skipAndLeave(editor, 'checkCode');
  });
});
