/** Browser tests of going elsewhere while the editor still checks, reruns or grades the code. */
import { courseStepInstructions } from '../src/i18n/en/courseTasks.ts';
import { STUDENT_VOTE_HANDLER } from './support/editorPage.ts';
import { mouseInput } from './support/lessons.ts';
import {
  expectRunWithWrongQuorum,
  expectStep,
  openRuleAfterAnother,
  openVoteStep,
  releaseBehindExplore,
  VOTES_FOR_ANYONE,
  WRONG_QUORUM,
} from './support/exercises.ts';
import { holdRepliesTo } from './support/sandboxReplies.ts';
import { expect, type Page, test } from './support/test.ts';
import { Visitor } from './support/visitor.ts';
import { solve, solveAndContinue } from './support/writeCourse.ts';

test.describe('a rerun that ends late', { tag: '@full' }, () => {
  test('leaves each exercise its own address, also if the next has the same code', async ({ page }) => {
    test.slow();
    const visitor = await Visitor.arrive(page, mouseInput, 'sparse');
    // After “append” is solved, the solution of “apply” is the code that “repair” starts with.
    await page.goto('./#write=append');
    await solveAndContinue(visitor, 'append');
    await expectStep(page, 'apply');
    const rerun = await holdRepliesTo(page, 'remake');
    await solve(visitor, 'apply');
    await rerun.arrived();
    await visitor.press('Next', page.getByRole('region', { name: 'Task' }));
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
  const waysBack: Record<string, (page: Page) => Promise<void>> = {
    Back: (page) => page.evaluate(() => history.back()),
    Undo: (page) => page.keyboard.press('ControlOrMeta+z'),
  };
  for (const [name, goBack] of Object.entries(waysBack)) {
    test(`on a step doesn’t replace the run that ${name} is reopening`, async ({ page }) => {
      const editor = await openVoteStep(page);
      const verdict = await holdRepliesTo(page, 'judge');
      const rerun = await holdRepliesTo(page, 'remake');
      await editor.write(VOTES_FOR_ANYONE);
      await rerun.release();
      await verdict.arrived();
      const back = await holdRepliesTo(page, 'reopen');
      // In the code, the shortcut would undo the typing.
      if (name === 'Undo') await editor.text.blur();
      await goBack(page);
      await back.arrived();
      await verdict.release();
      await expect(page.locator('[data-tests=failed]')).toBeVisible();
      await back.release();
      await editor.playground.idle();
      await expectStep(page, 'count');
    });
  }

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

  for (const [awaited, request] of [
    ['verdict', 'rule'],
    ['run', 'reopen'],
  ] as const) {
    test(`on a rule doesn’t close Explore, opened while the ${awaited} is awaited, and its run appears afterwards`, async ({ page }) => {
      const editor = await openRuleAfterAnother(page);
      const reply = await holdRepliesTo(page, request);
      await editor.write(WRONG_QUORUM);
      await releaseBehindExplore(editor, reply);
      await expectRunWithWrongQuorum(page);
    });
  }
});
