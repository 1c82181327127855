/** Opens exercises of Write Raft and checks what they show, for tests of the order in which things happen in the editor. */
import { courseStepInstructions } from '../../src/i18n/en/courseTasks.ts';
import { EditorPageObject } from './editorPage.ts';
import type { HeldReplies } from './sandboxReplies.ts';
import { expect, type Page } from './test.ts';

export const VOTES_FOR_ANYONE = "node.send(from, { type: 'RequestVoteReply', term: node.currentTerm, voteGranted: true });";
export const WRONG_QUORUM = 'return 1;';

export async function expectStep(page: Page, id: keyof typeof courseStepInstructions): Promise<void> {
  await expect(page.getByRole('heading', { name: courseStepInstructions[id].question })).toBeVisible();
  await expect(page).toHaveURL(new RegExp(`#write=${id}$`));
}

/** Opens the step “vote” from the step before it, with the run paused and the cursor in the function to write. */
export async function openVoteStep(page: Page): Promise<EditorPageObject> {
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
export async function openRuleAfterAnother(page: Page): Promise<EditorPageObject> {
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
export async function expectRunWithWrongQuorum(page: Page): Promise<void> {
  await expect(page.locator('[data-verdict=wrong]')).toBeVisible();
  await expect(page.getByRole('group', { name: 'Cluster of 4 nodes' }).getByRole('button', { name: /^S1, leader, term 1/ })).toBeVisible();
}

/** Opens Explore, checks that it stays open when `reply` arrives, and closes it. */
export async function releaseBehindExplore({ page, playground }: EditorPageObject, reply: HeldReplies): Promise<void> {
  const explore = page.locator('[data-over]');
  await reply.arrived();
  await page.getByRole('button', { name: 'Explore' }).click();
  await expect(explore).toBeVisible();
  await reply.release();
  await playground.idle();
  await expect(explore).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(explore).toBeHidden();
}
