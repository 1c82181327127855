/** Browser tests of the smaller controls of "Write Raft": around the editor, between exercises, and in a coding homework. */
import { writeRaftCourseWords as words } from '../../src/i18n/en/writeRaftWords.ts';
import { writeCodeTaskLink } from '../../src/session/homework/codeHomework.ts';
import { WHOLE_RAFT } from '../../src/userCode/sources/wholeRaft.ts';
import { builtInRaftLineOf, EditorPageObject } from '../support/editorPage.ts';
import { pressInLayout } from '../support/keyboardLayouts.ts';
import { keepNotices } from '../support/notices.ts';
import { expect, type Locator, type Page, test } from '../support/test.ts';

const button = (within: Page | Locator, name: string | RegExp) => within.getByRole('button', { name, exact: true });

/** Checks that the cursor is in a line that contains `code`. */
async function expectCursorAt({ page, text }: EditorPageObject, code: string): Promise<void> {
  await expect(text).toBeFocused();
  const line = () =>
    page.evaluate(
      () => [...document.querySelectorAll('.cm-line')].find((each) => each.contains(getSelection()?.focusNode ?? null))?.textContent,
    );
  await expect.poll(line).toContain(code);
}

test('the editor’s buttons lead through a run, and repair a mistake', { tag: '@full' }, async ({ page }) => {
  const editor = await EditorPageObject.open(page);
  const { playground, text, strip, diagnostic } = editor;
  await editor.toFirstLeader();

  await test.step('other calls of a handler, and rounds of a loop', async () => {
    await button(strip, /^The last time/).click();
    await expect(editor.decided).toContainText('2 > 2.5 no');
    await button(strip, /^The next time/).click();
    await expect(editor.decided).toContainText('3 > 2.5 yes');
    await button(page, /^↓ \d+ more ran/).click();
    const line = text.locator('.cm-line', { hasText: 'function sendEntries' });
    await line.getByTitle('The round before').click();
    await expect(line).toContainText('3 of 4');
    await line.getByText('function').click();
    await page.keyboard.press('Alt+Comma');
    await expect(line).toContainText('2 of 4');
    await pressInLayout(page, 'Period', '≥', 'Alt');
    await expect(line).toContainText('3 of 4');
  });

  await test.step('Option and a comma type <, as on a Czech Mac', async () => {
    await pressInLayout(page, 'Comma', '<', 'Alt');
    await expectCursorAt(editor, '<');
    await page.keyboard.press('Backspace');
  });

  await test.step('a misspelt name is found and fixed', async () => {
    await editor.change('if (voteGranted) {', 'if (voteGrantd) {');
    await text.press('ControlOrMeta+Home');
    await button(page, `Line ${builtInRaftLineOf('if (voteGranted) {')}`).click();
    await expectCursorAt(editor, 'voteGrantd');
    await text.press('ControlOrMeta+End');
    await text.press('Shift+F8');
    await expectCursorAt(editor, 'voteGrantd');
    await button(diagnostic, 'Use voteGranted').click();
    await expect(diagnostic).toBeHidden();
    expect(await editor.downloadSource()).toBe(WHOLE_RAFT);
  });

  await test.step('a stopped node is restarted', async () => {
    await editor.change('node.currentTerm += 1;', 'node.currentTerm += node.log[9].term;');
    await expect(playground.node('S2')).toHaveAccessibleName(/down|stopped/);
    await button(diagnostic, 'Restart S2').click();
    await expect(playground.node('S2')).toHaveAccessibleName(/follower/);
    await editor.choose(/^Reset/);
    await playground.idle();
    await editor.toFirstLeader();
  });

  await test.step('the suggested edit, and the way to its violation', async () => {
    await playground.cluster.crash('S1');
    await button(page, /^Go to line/).click();
    await expectCursorAt(editor, 'term <= node');
    await editor.change('term <= node', 'term < node');
    await expect(playground.node('S1')).toHaveAccessibleName(/down/);
    await button(strip, 'Go there').click();
    await expect(playground.node('S1')).toHaveAccessibleName(/follower/);
    await expect(strip).toContainText('One Vote');
  });

  await test.step('the list of tests opens a group, and leads to a cluster', async () => {
    await page.locator('[data-tests=failed]').click();
    const tests = page.getByRole('region', { name: 'Tests' });
    const passing = tests.locator('li[data-status=passed]');
    await expect(passing).toHaveCount(0);
    await button(tests, /^\w+ Vote \d/).click();
    await expect(passing.first()).toBeVisible();
    await button(tests, 'Watch a cluster').click();
    await expect(page.getByRole('banner')).toContainText(words.cluster.all);
  });
});

test('in a rule’s exercise, the Undo of a reset outlasts the verdict, and Ctrl Z does the same', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const editor = await EditorPageObject.prepare(page);
  const { playground, text } = editor;
  await page.goto('./#write=rule/quorumSize');
  await expect(text).toBeFocused();
  await page.keyboard.insertText('return voters + 7;');
  await expect(page.getByText('Your rule differs from the correct one.')).toBeVisible();
  await editor.choose(/^Reset/);
  await expect(text).not.toContainText('voters + 7');
  await expect(page.getByText('Your rule differs from the correct one.')).toBeHidden();
  await playground.idle();
  await expect(button(playground.messages, 'Undo')).toBeVisible();
  await page.keyboard.press('Control+z');
  await expect(text).toContainText('voters + 7');
  await expect(button(playground.messages, 'Undo')).toBeHidden();
});

test('replaced code comes back by Undo or from the list of versions', { tag: '@full' }, async ({ page }) => {
  await keepNotices(page);
  const editor = await EditorPageObject.open(page);
  const { playground, text } = editor;
  const anns = WHOLE_RAFT.replace('A whole Raft', 'Ann’s Raft');
  const undo = async (notice: string): Promise<void> => {
    await button(playground.messages.getByRole('listitem').filter({ hasText: notice }), 'Undo').click();
    expect(await editor.downloadSource()).toBe(anns);
  };
  await editor.change('A whole Raft', 'Ann’s Raft');
  await editor.choose(/^Reset/);
  await undo('as it was at the start');

  await test.step('a long file folds the functions that didn’t run', async () => {
    const chooser = page.waitForEvent('filechooser');
    await editor.choose('Open a file…');
    await (await chooser).setFiles({ name: 'long.js', mimeType: 'text/plain', buffer: Buffer.from(WHOLE_RAFT + '//\n'.repeat(250)) });
    await expect(playground.messages).toContainText('long.js');
    await playground.idle();
    await editor.toFirstLeader();
    await expect(editor.decided).toBeInViewport();
    await expect(text.locator('.cm-line', { hasText: 'function onRequestVote(' })).toContainText('{⋯}');
  });
  await undo('long.js');

  await test.step('looking at versions changes nothing', async () => {
    await editor.choose('Earlier versions…');
    const dialog = page.getByRole('dialog', { name: 'Earlier versions' });
    await dialog.locator('label').last().click();
    await expect(dialog.getByRole('radio').last()).toBeChecked();
    await expect(dialog.locator('.cm-line.cm-tone-decided')).toHaveText([/A whole Raft/]);
    await page.keyboard.press('Escape');
    expect(await editor.downloadSource()).toBe(anns);
  });

  await test.step('the menu leads to the exercises and back', async () => {
    await editor.choose('Start with one rule');
    await expect(page).toHaveURL(/#write=rule\/quorumSize$/);
    await editor.choose('Go to my Raft');
    await expect(page).toHaveURL(/#write$/);
    await editor.choose('Write it step by step');
    await expect(page).toHaveURL(/#write=stand$/);
    const exercise = await editor.downloadSource();
    await editor.choose(/^Make this my Raft/);
    await expect(button(page, 'my-raft.js')).toBeVisible();
    expect(await editor.downloadSource()).toBe(exercise);
    await undo('This is your Raft now.');
  });
});

test('the course’s menus lead between steps, and a step is presented with a clicker', { tag: '@full' }, async ({ page }) => {
  const { playground, text } = await EditorPageObject.prepare(page);
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#write');
  const column = page.getByRole('region', { name: 'Task' });
  const slide = page.getByRole('region', { name: 'Slide' });
  const { stand, vote, terms } = words.steps;

  await test.step('between steps', async () => {
    await button(page, 'Write it step by step').click();
    await expect(column).toContainText(stand.question);
    await page.getByTitle('Parts').click();
    await page.getByRole('menu').getByText('Vote', { exact: true }).click();
    await expect(column).toContainText(vote.question);
    await playground.chooseFromMore('Next step');
    await expect(column).toContainText(terms.question);
    await button(column, 'Back').click();
    await expect(column).toContainText(vote.question);
    await playground.chooseFromMore('Watch your code on all five nodes');
    await expect(page.getByTestId('who-runs')).toHaveText('All five nodes run this.');
  });

  await test.step('the failing test and its run', async () => {
    await playground.chooseFromMore('Present to a room');
    const failure = await slide.getByRole('heading', { level: 3 }).innerText();
    await expect(slide.locator('h3, dd').last()).toBeInViewport({ ratio: 1 });
    await page.keyboard.press('PageDown');
    await expect(page.getByRole('banner')).toContainText(failure);
    await expect(slide.getByRole('definition').last()).toBeInViewport({ ratio: 1 });
  });

  await test.step('the hints and the solution', async () => {
    for (const hint of vote.hints) {
      await page.keyboard.press('PageDown');
      await expect(slide).toContainText(hint.replaceAll('`', ''));
    }
    await page.keyboard.press('PageDown');
    await expect(text).toContainText('isUpToDate');
    await expect(slide).toContainText(/All \d+ tests pass/);
  });

  await test.step('on to the next step and back, which leaves no solution behind', async () => {
    await page.keyboard.press('PageDown');
    await expect(slide).toContainText(terms.question);
    await page.keyboard.press('PageUp');
    await expect(slide).toContainText(vote.question);
    await button(page, 'Leave').click();
    await expect(column.locator('[data-tests]')).toHaveAttribute('data-tests', 'failed');
    await expect(text).not.toContainText('isUpToDate');
  });
});

test('a student corrects their name, and takes their code to a reworded task', { tag: '@full' }, async ({ page }) => {
  const editor = await EditorPageObject.prepare(page);
  const column = page.getByRole('region', { name: 'Task' });
  await page.goto(`./${writeCodeTaskLink({ title: 'Vote', text: '', stage: 'vote' })}`);
  await editor.write('// My idea');
  for (const name of ['An', 'Ann']) {
    await column.getByRole('textbox', { name: 'Your name' }).fill(name);
    await button(column, 'Hand in').click();
    await expect(column).toContainText(words.homework.handed(name));
    await button(column, 'Change the name').click();
  }
  await page.goto(`./${writeCodeTaskLink({ title: 'Voting', text: '', stage: 'vote' })}`);
  await button(column, 'Continue with that code').click();
  await expect(editor.text).toContainText('// My idea');
  await button(column, 'Start again').click();
  await expect(editor.text).not.toContainText('// My idea');
  await expect(column).toContainText(words.homework.earlierCode('Vote'));
});
