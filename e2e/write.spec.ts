/** Browser tests of "Write Raft", the code editor beside the stage. Its main journey is in everywhere.spec.ts. */
import { WHOLE_RAFT } from '../src/userCode/sources/wholeRaft.ts';
import { accessibilityViolations, accessibilityViolationsInBothThemes } from './support/axe.ts';
import { expect, test } from './support/test.ts';
import { builtInRaftLineOf, EditorPageObject } from './support/editorPage.ts';
import { editorWords } from '../src/i18n/en/editorWords.ts';

test.use({ everything: true });

test.describe('a new visitor', () => {
  test.use({ everything: false });

  test('the status of a syntax error can be read in full beside a task', { tag: '@full' }, async ({ page }) => {
    const desk = await EditorPageObject.prepare(page);
    await page.setViewportSize({ width: 1440, height: 900 });
    await page.goto('./#write=vote');
    await desk.retype('export function onRequestVote(', 'export function onRequestVote((');
    await expect(desk.whoRuns).toHaveText(editorWords.who.lastWhole);
    await expect(desk.whoRuns).toBeVisible();
    for (const width of [1440, 1024, 1152, 1200, 1280, 1366, 1920]) {
      await page.setViewportSize({ width, height: 900 });
      await expect
        .poll(
          () => desk.whoRuns.evaluate((text) => [text.scrollWidth - text.clientWidth, text.scrollHeight - text.clientHeight]),
          `${width}`,
        )
        .toEqual([0, 0]);
    }
  });

  test('changes one line, sees the rule and the tests that this breaks, and gets the edit back after a reset', async ({ page }) => {
    const desk = await EditorPageObject.open(page);
    await desk.toFirstLeader();
    await desk.change('term <= node', 'term < node');
    await expect(desk.strip).toContainText('One Vote');
    await expect(page.locator('[data-tests]')).toHaveAttribute('data-tests', 'failed');

    await desk.choose(/^Reset/);
    await desk.choose('Earlier versions…');
    await page.getByRole('button', { name: 'Go back to this version' }).click();
    expect(await desk.downloadSource()).toBe(WHOLE_RAFT.replace('term <= node', 'term < node'));
  });

  test('is told when a link would lack the latest edit', { tag: '@full' }, async ({ page }) => {
    const editor = await EditorPageObject.open(page);
    const dialog = page.getByRole('dialog', { name: 'Share' });
    for (const [from, to, warnings] of [
      ['term <= node', 'term <=< node', 1],
      ['term <=< node', 'term < node', 0],
    ] as const) {
      await editor.change(from, to);
      await page.keyboard.press('Escape');
      await page.keyboard.press('Shift+S');
      await expect(dialog).toContainText('the code, seed');
      await expect(dialog.getByText('differs from the code in the editor')).toHaveCount(warnings);
      await page.keyboard.press('Escape');
    }
  });
});

test('a leader’s “What if” choices fit into the editor’s narrow column', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.open(page);
  await desk.toFirstLeader();
  await desk.playground.node('S2').click();
  const whatIf = page.getByTestId('what-if');
  await expect(whatIf.getByRole('radio', { name: 'sent heartbeats' })).toBeVisible();
  const row = whatIf.locator('> div').first();
  expect(await row.evaluate(({ scrollWidth, clientWidth }) => scrollWidth - clientWidth)).toBe(0);
});

test('the editor annotates an event’s executed lines, with keyboard and screen reader support', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.open(page);
  const { playground, strip, text } = desk;
  await desk.toFirstLeader();
  await expect(strip).toContainText(/S2 gets S\d’s vote/);
  await expect(desk.decided).toContainText(/3 > 2\.5 yes: S2 leads/);
  await expect(page.getByText(/Line \d+: 3 > 2\.5, yes, S2 leads\./)).toBeAttached();
  expect(await accessibilityViolationsInBothThemes(page)).toEqual([]);

  await text.focus();
  await playground.key('Alt+ArrowUp');
  await expect(desk.decided).toContainText('2 > 2.5 no');
  await expect(text).toBeFocused();

  // In the editor, letters are typed as text. After Esc they are shortcuts again, and Tab leaves the editor.
  await page.keyboard.press('ControlOrMeta+End');
  await page.keyboard.type('node.vot');
  await expect(page.getByRole('listbox', { name: 'Suggestions' }).getByRole('option')).toHaveText(['votedFor', 'votes']);
  // Undo would remove only what was typed since the last pause. Tab would then reach the button in the line's error message.
  for (const key of ['Escape', 'Shift+Home', 'Backspace']) await page.keyboard.press(key);
  await playground.idle();
  await expect(desk.diagnostic).toHaveCount(0);
  await page.keyboard.press('Escape');
  expect(await page.locator('[data-editor]:focus').evaluate((editor) => getComputedStyle(editor, '::after').borderTopStyle)).toBe('solid');
  await page.keyboard.press('Tab');
  await expect(page.locator('[data-editor]:focus-within')).toHaveCount(0);
  // Tab has focused the request form, which would capture the W shortcut.
  await playground.key('Escape');
  await playground.key('w');
  await expect(page.getByRole('group', { name: 'Inspector' })).toBeFocused();
});

test('code errors are shown inline, and an edit can be applied as a rolling upgrade', { tag: '@full' }, async ({ page }) => {
  const desk = await EditorPageObject.open(page);
  const { playground, diagnostic, whoRuns } = desk;
  await desk.toFirstLeader();
  await desk.change('if (voteGranted) {', 'if (voteGranted {');
  await expect(diagnostic).toContainText(editorWords.slips.meanwhile);
  await expect(page.locator('.cm-lineNumbers .cm-tone-warn').first()).toHaveText(String(builtInRaftLineOf('if (voteGranted) {')));
  await expect(playground.facts).toContainText('S2');

  // The draft with the syntax error survives a reload.
  await page.reload();
  await expect(whoRuns).toHaveText(editorWords.who.lastWhole);
  await playground.key('F8');
  await expect(diagnostic).toBeInViewport();
  await desk.change('if (voteGranted {', 'while (voteGranted) {');
  await expect(diagnostic).toContainText(/S\d stopped here\./);
  expect(await accessibilityViolations(page, 'main')).toEqual([]);
  await diagnostic.getByRole('button', { name: 'Undo my last change' }).click();
  await expect(whoRuns).toHaveText(editorWords.who.run(['S1', 'S2', 'S3', 'S4', 'S5'], 5));
  await expect(playground.facts).toContainText('S2');

  await desk.change('term <= node', 'term < node');
  await expect(desk.strip).toContainText('One Vote');
  await page.getByRole('button', { name: 'Apply as a rolling upgrade' }).click();
  await page.getByRole('menuitem', { name: 'Give it to S3 only' }).click();
  await expect(whoRuns).toHaveText('S3 runs this.');
  await expect(desk.strip).not.toContainText('One Vote');
});

test(
  'user code is recoverable after a reset, an opened file or a shared link, and syncs to another tab',
  { tag: '@full' },
  async ({ page, context, browser }) => {
    test.slow();
    const desk = await EditorPageObject.open(page);
    await desk.change('A whole Raft', 'Ann’s Raft');
    // Several lines in one input, far from the first line that the editor has drawn.
    await desk.change('// ── Replication', '// a\n// b');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Shift+S');
    const link = await page.getByRole('dialog', { name: 'Share' }).getByRole('textbox', { name: 'Link' }).inputValue();
    await expect(page.getByRole('dialog', { name: 'Share' })).toContainText('the code, seed');
    await page.keyboard.press('Escape');
    const anns = WHOLE_RAFT.replace('A whole Raft', 'Ann’s Raft').replace('// ── Replication', '// a\n// b');

    await desk.choose(/^Reset/);
    await expect(desk.text).toContainText('// ── Replication');
    await desk.choose('Earlier versions…');
    await page.getByRole('button', { name: 'Go back to this version' }).click();
    expect(await desk.downloadSource()).toBe(anns);

    const tab = await EditorPageObject.open(await context.newPage());
    await tab.change('Ann’s Raft', 'Ann’s newer Raft');
    const chooser = tab.page.waitForEvent('filechooser');
    await tab.choose('Open a file…');
    const saved = `\uFEFF${WHOLE_RAFT.replace('A whole Raft', 'From a file').replaceAll('\n', '\r\n')}`;
    await (await chooser).setFiles({ name: 'raft.ts', mimeType: 'text/plain', buffer: Buffer.from(saved, 'utf16le') });
    await expect.poll(() => desk.downloadSource()).toBe(WHOLE_RAFT.replace('A whole Raft', 'From a file'));
    await tab.choose('Earlier versions…');
    await tab.page.getByRole('button', { name: 'Go back to this version' }).first().click();
    expect(await tab.downloadSource()).toBe(anns.replace('Ann’s Raft', 'Ann’s newer Raft'));
    // Close both pages, because each runs tests and the fuzzer in the background.
    await Promise.all([tab.page.close(), page.close()]);

    const bob = await EditorPageObject.open(await browser.newPage());
    await bob.change('A whole Raft', 'Bob’s Raft');
    await bob.page.goto(link);
    const held = bob.page.getByRole('dialog', { name: 'This run comes with code' });
    await expect(held).toContainText(/except for lines 1, \d+ and \d+/);
    await expect(held).toContainText('Ann’s Raft');
    await held.getByRole('button', { name: 'Run it', exact: true }).click();
    // The editor shows Bob's own code until the shared run has opened.
    const goToMyRaft = bob.page.getByRole('button', { name: 'Go to my Raft' });
    await expect(goToMyRaft).toBeVisible();
    await bob.change('Ann’s Raft', 'Ann’s changed Raft');
    await goToMyRaft.click();
    await expect(bob.page.getByRole('button', { name: 'my-raft.js' })).toBeVisible();
    expect(await bob.downloadSource()).toBe(WHOLE_RAFT.replace('A whole Raft', 'Bob’s Raft'));
    await bob.page.close();
  },
);
