/** Browser tests for a tab that crashes while user code is running: nothing is lost, and no other tab runs that code without a click. */
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { answerLinksOf, raftWithTimeoutCode, openHomeworkAnswers } from './support/codeAnswers.ts';
import { disableLongTimers } from './support/pace.ts';
import { Playground } from './support/playground.ts';
import { expect, type Page, test } from './support/test.ts';
import { EditorPageObject } from './support/editorPage.ts';

test.use({ fresh: true });

/** Kills the tab's process like an out-of-memory crash, without `pagehide`. */
async function crash(page: Page): Promise<void> {
  const session = await page.context().newCDPSession(page);
  const crashed = page.waitForEvent('crash');
  session.send('Page.crash').catch(() => undefined);
  await crashed;
  await page.close();
}

/** Keeps the code's probation period and the timeouts from expiring, however slow the machine is. */
const withoutLongTimers = (page: Page): Promise<void> => disableLongTimers(page, 10_000);

test('user code that was running when its tab crashed needs confirmation in a new tab', { tag: '@full' }, async ({ context }) => {
  test.slow();
  const first = await context.newPage();
  await withoutLongTimers(first);
  const desk = await EditorPageObject.open(first);
  await desk.change('A whole Raft', 'A hungry Raft');
  await crash(first);

  const next = await context.newPage();
  const { text } = await EditorPageObject.prepare(next);
  await next.goto('./#write');
  const held = next.getByRole('dialog', { name: 'Run this code again?' });
  await expect(held).toContainText('A hungry Raft');
  await expect(next.locator('iframe')).toHaveCount(0);
  await held.getByRole('button', { name: 'Run it', exact: true }).click();
  await expect(text).toContainText('A hungry Raft');
  await new Playground(next).pause();
  await expect(next.getByText(/didn’t come back|\bhung\b/)).toHaveCount(0);
});

test('navigating away isn’t treated as a crash, even if a listener is aborted as in Firefox', { tag: '@full' }, async ({ page }) => {
  await withoutLongTimers(page);
  const { cluster } = await Playground.open(page, { nodes: 3, code: { text: `${WHOLE_RAFT}// Mine.` } });
  const leader = await cluster.leader();
  const link = await cluster.link();
  await page.evaluate(() => {
    // A page can't abort a script, so an exception does it: once, when the code on probation is read.
    const getItem = localStorage.getItem.bind(localStorage);
    let isAborted = false;
    Reflect.set(Storage.prototype, 'getItem', (key: string) => {
      if (isAborted || !key.endsWith('codeOnTrial')) return getItem(key);
      isAborted = true;
      return Symbol('not a text');
    });
  });
  await page.goto('about:blank');
  await page.goto(`./${link}`);
  await expect(page.getByTestId(`node-${leader}`)).toHaveAccessibleName(/leader/);
});

test('grades and seed survive a tab crash, and the answer being graded isn’t run again', { tag: '@full' }, async ({ context }) => {
  test.slow();
  const first = await context.newPage();
  await withoutLongTimers(first);
  await Playground.openDefault(first);
  await openHomeworkAnswers(
    first,
    answerLinksOf({ Ann: WHOLE_RAFT, Ben: raftWithTimeoutCode("/(a+)+b/.test('a'.repeat(60));"), Cy: `${WHOLE_RAFT};` }),
  );
  await first.getByRole('textbox', { name: 'Seed' }).fill('4711');
  await first.getByRole('button', { name: 'Run them' }).click();
  await expect(first.getByRole('row', { name: 'Ann' })).toContainText('passed', { timeout: 120_000 });
  await crash(first);

  const next = await context.newPage();
  await Playground.openDefault(next);
  await openHomeworkAnswers(next);
  await expect(next.getByRole('textbox', { name: 'Seed' })).toHaveValue('4711');
  await expect(next.getByRole('row', { name: 'Ann' })).toContainText('passed');
  await next.getByRole('button', { name: 'Run it', exact: true }).click();
  await expect(next.getByRole('row', { name: 'Cy' })).toContainText('passed', { timeout: 120_000 });
  await expect(next.getByRole('row', { name: 'Ben' })).toContainText('not judged');
  await expect(next.getByRole('button', { name: 'Try the code of Ben again' })).toBeVisible();
});
